#!/usr/bin/env bash
# Builds a release and publishes it.
#
# usage: hack/release.sh archives FOLDER           binary archives, their SBOMs, a krew manifest and checksums.txt
#        hack/release.sh build FOLDER REGISTRY     also the roles, and the chart and the packages for REGISTRY
#        hack/release.sh publish FOLDER REGISTRY   build, then push the packages and the chart
#
# The files in FOLDER are the release assets; the packages are in FOLDER/packages.
# REGISTRY is host/owner. To authenticate, run `docker login` first.
#
# VERSION        vX.Y.Z or vX.Y.Z-pre (archives accepts any version, and defaults to git describe)
# PLATFORMS      of the archives (default: linux/amd64 linux/arm64 darwin/amd64 darwin/arm64)
# ARCHITECTURES  of the packages (default: the architectures in PLATFORMS)
# GITHUB_REPOSITORY  whose release the krew manifest points at (default: crossplane-contrib/provider-apiplatform)
# SIGN_WITH      makes publish sign the release and add its provenance: keyless, a KMS URI, or
#                a cosign key file, whose password is in COSIGN_PASSWORD (default: unsigned)
# TRANSPARENCY_LOG  true records the signatures in Sigstore's public log (default: only if keyless)
#
# REVISION and SOURCE_DATE_EPOCH work as in hack/xpkg.sh.
set -euo pipefail

fail() { echo "release.sh: $*" >&2; exit 2; }

case "${1:-}:$#" in
  archives:2 | build:3 | publish:3) command=$1 out=${2:?FOLDER is empty} registry=${3:-} ;;
  *) fail "usage: release.sh archives FOLDER | build FOLDER REGISTRY | publish FOLDER REGISTRY" ;;
esac
[[ $out == /* ]] || out=$PWD/$out
[[ $command == publish ]] || SIGN_WITH=
[[ ${SIGN_WITH:=} == /* || $SIGN_WITH == keyless || ! -f $SIGN_WITH ]] || SIGN_WITH=$PWD/$SIGN_WITH
: "${PLATFORMS:=linux/amd64 linux/arm64 darwin/amd64 darwin/arm64}"
: "${ARCHITECTURES:=$(tr -s ' ' '\n' <<<"$PLATFORMS" | cut -d/ -f2 | sort -u)}"

# shellcheck source=hack/xpkg.sh
source "$(dirname "${BASH_SOURCE[0]}")/xpkg.sh"
source hack/sign.sh

# The registry that the sources and the examples name.
upstream=xpkg.crossplane.io/crossplane-contrib

# check_arguments refuses a version or a registry that Helm or Crossplane would refuse later.
check_arguments() {
  local example="For example: make release VERSION=v0.2.0 REGISTRY=ghcr.io/acme"
  local word='[[:lower:][:digit:]]+'
  local repository="^$word(-+$word)*(\.$word(-+$word)*)+(:[0-9]+)?(/$word(([._]|__|-+)$word)*)+$"
  is_semantic "${VERSION:-}" ||
    fail "VERSION must be vX.Y.Z or a pre-release such as vX.Y.Z-rc.1, but is '${VERSION:-}'. $example"
  [[ $registry =~ $repository ]] ||
    fail "REGISTRY must be host/owner in lower case, with a dot in the host, but is '$registry'. $example"
}

# assets lists the files that this script writes to the current folder, except checksums.txt and its signature.
assets() {
  local file
  for file in *-apiplatform_*.tar.gz *-apiplatform_*.spdx.json provider-apiplatform-*.tgz apiplatform-roles.yaml apiplatform.yaml provenance.intoto.json; do
    [[ ! -e $file ]] || echo "$file"
  done
}

build_archives() {
  local platform
  for platform in $PLATFORMS; do
    compile "$platform" ./cmd/provider ./cmd/sandbox ./cmd/kubectl-apiplatform
    "$xpkg" archive --meta package/crossplane.yaml --version "$VERSION" --revision "$REVISION" --out "$out" \
      "$tmp/$platform/provider" "$tmp/$platform/sandbox" "$tmp/$platform/kubectl-apiplatform"
  done
}

sha256=(sha256sum)
command -v sha256sum >/dev/null || sha256=(shasum -a 256)

# krew_manifest prints the manifest with which krew installs the plugin from the archives.
krew_manifest() {
  local home=https://github.com/${GITHUB_REPOSITORY:-crossplane-contrib/provider-apiplatform} platform archive sum
  cat <<END
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: apiplatform
spec:
  version: "$VERSION"
  homepage: $home
  shortDescription: Export and preview WSO2 API Platform gateways
  description: |
    Exports a WSO2 API Platform gateway as manifests for its Crossplane provider,
    converts files and OpenAPI documents, previews changes and checks a gateway.
    It never writes to a gateway, and to a cluster only to report a leaked token.
  platforms:
END
  for platform in $PLATFORMS; do
    archive=provider-apiplatform_${VERSION}_${platform/\//_}.tar.gz
    sum=$("${sha256[@]}" <"$out/$archive")
    cat <<END
  - selector:
      matchLabels: {os: ${platform%/*}, arch: ${platform#*/}}
    uri: $home/releases/download/$VERSION/$archive
    sha256: "${sum%% *}"
    bin: kubectl-apiplatform
    files:
    - {from: kubectl-apiplatform, to: .}
    - {from: LICENSE, to: .}
END
  done
}

# build_for_registry builds the packages and the chart from copies that point at the registry.
build_for_registry() {
  local public=$registry function_name sbom name
  # xpkg.crossplane.io is a front for ghcr.io. Crossplane matches dependencies by name, so a
  # Provider installed from the examples satisfies the configuration only under this name.
  [[ $registry != ghcr.io/crossplane-contrib ]] || public=$upstream

  # Crossplane names a dependency after its repository path, shortened to a DNS label.
  function_name=$(cut -c1-63 <<<"${public#*/}/function-apiplatform" | sed 's|[./]|-|g; s|_||g; s|-*$||')
  copy_configuration
  edit "s|$upstream/|$public/|" "$tmp/configuration/crossplane.yaml"
  edit "s|name: crossplane-contrib-function-apiplatform\$|name: $function_name|" "$tmp"/configuration/*/composition.yaml
  build_packages "$out/packages" "$tmp/configuration"
  for sbom in "$out"/packages/*.spdx.json; do
    name=$(basename "$sbom" .spdx.json)
    mv "$sbom" "$out/${name%-*}_${VERSION}_linux_${name##*-}.xpkg.spdx.json"
  done

  # A package cannot carry ClusterRoles or admission policies.
  { cat examples/access/roles.yaml; echo ---; cat examples/access/policy.yaml; echo ---; cat examples/access/owner.yaml; } >"$out/apiplatform-roles.yaml"

  cp -R cluster/charts/provider-apiplatform "$tmp/chart"
  edit "s|$upstream/|$public/|" "$tmp/chart/values.yaml" "$tmp/chart/README.md"
  "$helm" package "$tmp/chart" --version "${VERSION#v}" --app-version "${VERSION#v}" --destination "$out"
}

write_checksums() {
  (cd "$out" && assets | LC_ALL=C sort | xargs "${sha256[@]}" >checksums.txt)
}

publish() {
  # A registry on this machine has no TLS. The xpkg tool detects that; Helm needs a flag.
  local plain_http=false images
  [[ $registry != 127.0.0.1[:/]* ]] || plain_http=true
  push_packages "$out/packages" "$registry" | tee "$tmp/pushed-packages"
  "$helm" push "$out/provider-apiplatform-${VERSION#v}.tgz" "oci://$registry/charts" --plain-http="$plain_http" 2>&1 | tee "$tmp/pushed-chart"
  [[ -n $SIGN_WITH ]] || return 0

  # Sign the digests that the pushes printed, because another client may have moved a tag since.
  # shellcheck disable=SC2207 # A reference has no spaces or wildcards.
  images=(
    $(sed -n "s|:$VERSION@|@|p" "$tmp/pushed-packages")
    $(sed -n "s|^Digest: |$registry/charts/provider-apiplatform@|p" "$tmp/pushed-chart")
  )
  ((${#images[@]} == 4)) || fail "cannot sign: the pushes printed ${#images[@]} digests for three packages and a chart"
  sign_release "${images[@]}"
}

if [[ $command != archives ]]; then
  check_arguments
  helm=$(hack/tools/build.sh helm)
fi
[[ -z $SIGN_WITH ]] || prepare_signing
prepare
mkdir -p "$out"
(cd "$out" && assets | xargs rm -f checksums.txt checksums.txt.sigstore.json)
build_archives
krew_manifest >"$out/apiplatform.yaml"
[[ $command == archives ]] || build_for_registry
write_checksums
[[ $command != publish ]] || publish
