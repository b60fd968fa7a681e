name: Set up
description: Installs Go and a set of tools, and restores their caches.

inputs:
  tools:
    description: The set of tools, which is lint, integration or e2e. A job that needs only Go names none.
    default: ""
  go-cache:
    description: The stage of .ci/run whose Go modules and build cache the job starts from.
    required: true
  save-go-cache:
    description: Only the job that runs that stage may say true, because the first job to save a key fills it for good.
    default: "false"

runs:
  using: composite
  steps:
  - id: go
    uses: actions/setup-go@v7
    with:
      # The newest patch; go.mod names the oldest.
      go-version: "1.27"
      check-latest: true
      # Its cache has one key for all jobs.
      cache: false

  # For Mermaid, which make docs installs.
  - if: inputs.tools == 'lint'
    uses: actions/setup-node@v6
    with:
      node-version: 26

  # With micromamba, Kubernetes is the version that the tests have run on, and neither
  # kube-controller-manager nor cosign is built from source.
  - if: inputs.tools != ''
    uses: mamba-org/setup-micromamba@v3
    with:
      init-shell: none

  - if: inputs.tools != ''
    id: tools
    uses: actions/cache/restore@v5
    with:
      path: ~/.cache/provider-apiplatform/tools
      # hack/tools/build.sh builds a tool again for each version of Go.
      key: tools-${{ inputs.tools }}-${{ runner.os }}-${{ runner.arch }}-go${{ steps.go.outputs.go-version }}-${{ hashFiles('Makefile', 'hack/tools/**', 'internal/sandbox/binaries/**') }}
      restore-keys: tools-${{ inputs.tools }}-${{ runner.os }}-${{ runner.arch }}-go${{ steps.go.outputs.go-version }}-

  - if: inputs.tools != '' && steps.tools.outputs.cache-hit != 'true'
    name: Build the tools
    shell: bash
    # The tools' modules and compiled packages would fill the runner's disk, and the tests need neither.
    run: |
      make "tools-$TOOLS"
      go clean -cache -modcache
    env:
      TOOLS: ${{ inputs.tools }}

  # The set is complete now. Saving it before the tests keeps it if they fail or time out.
  - if: inputs.tools != '' && steps.tools.outputs.cache-hit != 'true'
    uses: actions/cache/save@v5
    with:
      path: ~/.cache/provider-apiplatform/tools
      key: ${{ steps.tools.outputs.cache-primary-key }}

  - if: inputs.save-go-cache == 'true'
    uses: actions/cache@v5
    with:
      path: |
        ~/go/pkg/mod
        ~/.cache/go-build
      key: go-${{ inputs.go-cache }}-${{ runner.os }}-${{ runner.arch }}-go${{ steps.go.outputs.go-version }}-${{ hashFiles('go.sum') }}

  - if: inputs.save-go-cache != 'true'
    uses: actions/cache/restore@v5
    with:
      path: |
        ~/go/pkg/mod
        ~/.cache/go-build
      key: go-${{ inputs.go-cache }}-${{ runner.os }}-${{ runner.arch }}-go${{ steps.go.outputs.go-version }}-${{ hashFiles('go.sum') }}
