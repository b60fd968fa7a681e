#!/usr/bin/env bash
# Builds the three Crossplane packages without a container engine, or pushes them.
# The same commit and the same Go version give the same bytes.
#
# usage: hack/xpkg.sh build FOLDER
#        hack/xpkg.sh push FOLDER REGISTRY     (REGISTRY is host/owner)
#
# VERSION            version and tag of the packages         (default: git describe)
# REVISION           commit recorded in the packages         (default: HEAD)
# ARCHITECTURES      CPU architectures, separated by spaces  (default: amd64 arm64)
# SOURCE_DATE_EPOCH  timestamp of every file in the packages (default: the commit's time)
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."

# The user's Go settings must not change the binaries.
unset GOFLAGS GOEXPERIMENT GOFIPS140
export GOWORK=off

# prepare sets the variables that the build functions use.
prepare() {
  : "${VERSION:=$(git describe --tags --always --dirty)}"
  : "${REVISION:=$(git rev-parse HEAD)}"
  : "${SOURCE_DATE_EPOCH:=$(git log -1 --format=%ct)}"
  export SOURCE_DATE_EPOCH
  xpkg=$(hack/tools/build.sh xpkg)
  tmp=$(mktemp -d)
  trap 'rm -rf "$tmp"' EXIT
}

# compile OS/ARCH COMMAND... builds static binaries into $tmp/OS/ARCH.
# Go does not link a binary again if it is already there.
compile() {
  GOOS=${1%/*} GOARCH=${1#*/} CGO_ENABLED=0 GOAMD64=v1 GOARM64=v8.0 \
    go build -buildvcs=false -trimpath -ldflags "-s -w -X main.version=$VERSION" -o "$tmp/$1/" "${@:2}"
}

# edit SCRIPT FILE... edits files in place. GNU and BSD sed disagree about -i.
edit() {
  local file
  for file in "${@:2}"; do
    sed "$1" "$file" >"$tmp/edited"
    cat "$tmp/edited" >"$file"
  done
}

# is_semantic VERSION succeeds for vX.Y.Z, and for a pre-release such as vX.Y.Z-rc.1.
is_semantic() {
  local number='(0|[1-9][0-9]*)'
  local part="($number|[0-9]*[A-Za-z-][0-9A-Za-z-]*)"
  local version="^v$number\.$number\.$number(-$part(\.$part)*)?$"
  [[ $1 =~ $version ]]
}

# copy_configuration writes the configuration's sources to $tmp/configuration. The copy depends on a
# provider and a function of at least VERSION, because older ones lack its newest fields.
copy_configuration() {
  cp -R package/configuration "$tmp/configuration"
  # Crossplane cannot compare other versions, such as the commit that git describe prints without a tag.
  is_semantic "$VERSION" || return 0
  edit "/^  dependsOn:/,\$ s|version: .*|version: \">=$VERSION\"|" "$tmp/configuration/crossplane.yaml"
}

# build_packages FOLDER CONFIGURATION writes the packages and their SBOMs to FOLDER.
# CONFIGURATION is the folder with the sources of the configuration package.
build_packages() {
  local arch build=("$xpkg" build --version "$VERSION" --revision "$REVISION" --out "$1")
  # Beside these, the package gets the examples in each folder that is named after a kind.
  local kind examples=(--examples examples/quickstart --examples examples/providerconfig --examples examples/ai-gateway)
  for kind in $(sed -n 's/^    singular: //p' package/crds/gateway.*.yaml | LC_ALL=C sort); do
    if [[ -d examples/$kind ]]; then examples+=(--examples "examples/$kind"); fi
  done
  mkdir -p "$1"
  rm -f "$1"/*.xpkg "$1"/*.spdx.json
  for arch in ${ARCHITECTURES:-amd64 arm64}; do
    compile "linux/$arch" ./cmd/provider ./cmd/function-apiplatform
    "${build[@]}" --meta package/crossplane.yaml --binary "$tmp/linux/$arch/provider" --objects package/crds "${examples[@]}"
    "${build[@]}" --meta package/function/crossplane.yaml --binary "$tmp/linux/$arch/function-apiplatform" --objects package/function
  done
  "${build[@]}" --meta "$2/crossplane.yaml" --objects "$2" --examples examples/access
}

# push_packages FOLDER REGISTRY pushes each package with all its architectures under one tag.
# The configuration goes last, so that it is never in the registry without its dependencies.
push_packages() {
  local name files
  for name in {provider,function,configuration}-apiplatform; do
    files=("$1/$name"*.xpkg)
    [[ -e ${files[0]} ]] || { echo "xpkg.sh: there is no package $name in $1; build it first" >&2; exit 1; }
    "$xpkg" push "$2/$name:$VERSION" "${files[@]}"
  done
}

# hack/release.sh sources this file for the functions above.
[[ ${BASH_SOURCE[0]} == "$0" ]] || return 0

usage="usage: xpkg.sh build FOLDER | push FOLDER REGISTRY"
case "${1:-}" in
  build)
    : "${2:?$usage}"
    prepare
    copy_configuration
    build_packages "$2" "$tmp/configuration"
    ;;
  push)
    : "${2:?$usage}" "${3:?$usage}"
    : "${VERSION:=$(git describe --tags --always --dirty)}"
    xpkg=$(hack/tools/build.sh xpkg)
    push_packages "$2" "$3"
    ;;
  *) echo "$usage" >&2; exit 2 ;;
esac
