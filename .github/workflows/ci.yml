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
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    # A run without caches builds the tools first.
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
        - {stage: check, tools: lint}
        - {stage: test, tools: ""}
        - {stage: race, tools: ""}
        - {stage: integration, tools: integration}
        - {stage: e2e, tools: e2e}
    steps:
    - uses: actions/checkout@v7
      with:
        # Versions are named after tags.
        fetch-depth: 0
        persist-credentials: false
    - uses: ./.github/actions/setup
      with:
        tools: ${{ matrix.tools }}
        go-cache: ${{ matrix.stage }}
        save-go-cache: true
    # Contributors run the same script locally.
    - run: .ci/run ${{ matrix.stage }}
