name: CI

on:
  push:
    branches: [main, "release-*"]
  pull_request:
  # release.yml runs these checks before it publishes.
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v7
      with:
        # Versions are named after tags.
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
    # Contributors run the same script locally.
    - run: .ci/run
