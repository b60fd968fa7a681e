name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  check:
    uses: ./.github/workflows/ci.yml
    permissions:
      contents: read

  release:
    needs: check
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: write # Create the GitHub release.
      packages: write # Push to ghcr.io.
      id-token: write # Sign as this workflow, without a key.
    env:
      VERSION: ${{ github.ref_name }}
    steps:
    - uses: actions/checkout@v7
      with:
        persist-credentials: false
    - uses: actions/setup-go@v7
      with:
        # The newest patch; go.mod names the oldest.
        go-version: "1.27"
        check-latest: true
        # Nothing that another run has cached goes into a release.
        cache: false
    - run: make vulncheck
    - name: Log in to ghcr.io
      env:
        GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
      run: docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
    - name: Publish and sign the release
      # Repository names in a registry are lower case.
      run: make release REGISTRY="ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" SIGN_WITH=keyless
    - name: Create the GitHub release
      env:
        GH_TOKEN: ${{ secrets.GITHUB_TOKEN }}
        GH_REPO: ${{ github.repository }}
        PRERELEASE: ${{ contains(github.ref_name, '-') }}
      # The pattern matches the assets and leaves out the folder with the packages.
      run: gh release create "$VERSION" --verify-tag --generate-notes --prerelease="$PRERELEASE" _output/release/*.*
