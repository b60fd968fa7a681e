#!/usr/bin/env bash
# Builds function-patch-and-transform, and pushes it to the registry of the sandbox that kubectl
# points at. The sandbox's Crossplane looks there for every package of xpkg.crossplane.io.
#
# usage: hack/sandbox-function.sh
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
name=function-patch-and-transform

if ! registry=$(kubectl get imageconfig sandbox-registry -o jsonpath='{.spec.rewriteImage.prefix}'); then
  echo "sandbox-function.sh: kubectl does not point at a sandbox with Crossplane; run make sandbox CORE=1, and paste its export lines" >&2
  exit 1
fi
binary=$("$here/tools/build.sh" "$name")
crane=$("$here/tools/build.sh" crane)
version=$(go version -m "$binary" | awk '$1 == "mod" {print $3}')
image=$registry/crossplane-contrib/$name:$version

layer=$(mktemp -d)
trap 'rm -rf "$layer"' EXIT
cp "$binary" "$layer/function"
cp "${binary%/*}/package/crossplane.yaml" "$layer/package.yaml"
tar -C "$layer" -cf "$layer/layer.tar" function package.yaml

# Crane logs each blob.
quietly() { "$@" >"$layer/log" 2>&1 || { cat "$layer/log" >&2; return 1; }; }
quietly "$crane" append --oci-empty-base --new_layer "$layer/layer.tar" --new_tag "$image"
quietly "$crane" mutate --entrypoint /function --set-platform "linux/$(go env GOARCH)" "$image"
echo "The sandbox has $name $version."
