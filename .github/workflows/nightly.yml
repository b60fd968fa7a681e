name: Nightly

on:
  schedule:
  - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  nightly:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        include:
        - name: test-nightly
          run: make test-nightly
        - name: fuzz
          run: make fuzz
        - name: test-long
          run: make test-long
        - name: test-cluster
          run: make test-cluster
        - name: vulncheck
          run: make vulncheck
        - name: mutants
          run: make tools mutants
        - name: upgrade-from-42fa501
          run: |
            make tools
            git worktree add "$RUNNER_TEMP/old" 42fa501
            ARCHITECTURES=amd64 make -C "$RUNNER_TEMP/old" xpkg VERSION=v0.1.0
            UPGRADE_FROM="$RUNNER_TEMP/old/_output/xpkg" go test ./test/crossplane -run TestUpgradeFromRelease -timeout 30m
        - name: upgrade-from-072bba6
          run: |
            make tools
            git worktree add "$RUNNER_TEMP/old" 072bba6
            ARCHITECTURES=amd64 make -C "$RUNNER_TEMP/old" xpkg VERSION=v0.1.0
            UPGRADE_FROM="$RUNNER_TEMP/old/_output/xpkg" go test ./test/crossplane -run TestUpgradeFromRelease -timeout 30m
    steps:
    - uses: actions/checkout@v7
      with:
        # The upgrade starts from an earlier commit.
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-go@v7
      with:
        # The newest patch; go.mod names the oldest.
        go-version: "1.26"
        check-latest: true
        cache-dependency-path: "**/go.sum"
    - uses: actions/cache@v5
      with:
        path: ~/.cache/provider-apiplatform/tools
        key: tools-${{ runner.os }}-${{ runner.arch }}-${{ hashFiles('hack/tools/**', 'internal/sandbox/binaries/**') }}
    - run: ${{ matrix.run }}
