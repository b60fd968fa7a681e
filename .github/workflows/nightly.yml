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
        - {name: test-nightly, run: make test-nightly, tools: e2e, go-cache: e2e}
        - {name: race-contract, run: make test-race PKG=./test/contract TIMEOUT=3h, tools: integration, go-cache: race}
        - {name: fuzz, run: make fuzz, tools: integration, go-cache: test}
        - {name: test-long, run: make test-long, tools: integration, go-cache: integration}
        - {name: test-cluster, run: make test-cluster, tools: e2e, go-cache: e2e}
        - {name: vulncheck, run: make vulncheck, tools: "", go-cache: test}
        - {name: mutants, run: make mutants, tools: e2e, go-cache: integration}
        - {name: upgrade-from-oldest, run: "make test-upgrade FROM=$(awk 'NR == 1 {print $1}' hack/releases.txt)", tools: e2e, go-cache: e2e}
        - {name: upgrade-from-newest, run: make test-upgrade, tools: e2e, go-cache: e2e}
    steps:
    - uses: actions/checkout@v7
      with:
        # The upgrade starts from an earlier commit.
        fetch-depth: 0
        persist-credentials: false
    - uses: ./.github/actions/setup
      with:
        tools: ${{ matrix.tools }}
        go-cache: ${{ matrix.go-cache }}
    - run: ${{ matrix.run }}
