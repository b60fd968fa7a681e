#!/usr/bin/env bash
# Prints the path of a development tool, and builds the tool first if it is not cached.
# The cache key covers the tool's go.mod, go.sum and own source, and the Go version.
#
# usage: hack/tools/build.sh TOOL, one of those listed below
#
# KUBEBUILDER_ASSETS  a folder of binaries that are used instead, if it has the tool
# TOOLS_CACHE         the cache (default: provider-apiplatform/tools in the user's cache folder)
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
name=${1:?usage: build.sh TOOL}

ldflags="-s -w"
case "$name" in
  # These come prebuilt where possible, by the code that an installed sandbox uses too.
  etcd | kube-apiserver | kube-controller-manager | kubectl) exec go -C "$here/../.." run ./hack/binaries "$name" ;;

  # fetch.sh installs these.
  actionlint | cosign | mkdocs | mermaid | node) module= ;;

  golangci-lint)           module=golangci-lint; package=github.com/golangci/golangci-lint/v2/cmd/golangci-lint ;;
  crossplane-core)         module=crossplane-core; package=github.com/crossplane/crossplane/v2/cmd/crossplane ;;
  promql)                  module=promql;        package=. ;;
  gitops)                  module=gitops;        package=. ;;
  openai)                  module=openai;        package=. ;;
  xds)                     module=xds;           package=. ;;
  crossplane-cli)          module=crossplane-cli; package=github.com/crossplane/cli/v2/cmd/crossplane ;;
  function-patch-and-transform) module=$name;    package=github.com/crossplane-contrib/$name ;;
  crane)                   module=crane;         package=github.com/google/go-containerregistry/cmd/crane ;;
  xpkg)                    module=xpkg;          package=. ;;
  helm)                    module=helm;          package=helm.sh/helm/v4/cmd/helm ;;
  govulncheck)             module=govulncheck;   package=golang.org/x/vuln/cmd/govulncheck ;;
  *) echo "build.sh: no tool named $name under hack/tools" >&2; exit 2 ;;
esac

if [[ -n "${KUBEBUILDER_ASSETS:-}" && -x "${KUBEBUILDER_ASSETS}/$name" ]]; then
  echo "${KUBEBUILDER_ASSETS}/$name"
  exit 0
fi

# The same folder as Go's os.UserCacheDir.
if [[ $(uname) == Darwin ]]; then user_cache=$HOME/Library/Caches; else user_cache=${XDG_CACHE_HOME:-$HOME/.cache}; fi
cache=${TOOLS_CACHE:-$user_cache/provider-apiplatform/tools}
mkdir -p "$cache"
cache=$(cd "$cache" && pwd)

# A coverage or race setting meant for the product must not change a tool.
unset GOFLAGS
export GOWORK=off CGO_ENABLED=0
[[ -n $module ]] || exec "$here/fetch.sh" "$name" "$cache"
cd "$here/$module"

if [[ $name == crossplane-core ]]; then
  # The RBAC manager has no flag for where it serves metrics; on one machine the usual
  # port is soon taken. This is where it serves them unless told otherwise.
  ldflags+=" -X sigs.k8s.io/controller-runtime/pkg/metrics/server.DefaultBindAddress=127.0.0.1:0"
  # Without a version it is compatible with no package.
  version=$(awk '$1 == "github.com/crossplane/crossplane/v2" {print $2; exit}' go.mod)
  [[ $version == v* ]] || { echo "build.sh: no version of crossplane in $PWD/go.mod" >&2; exit 1; }
  ldflags+=" -X github.com/crossplane/crossplane-runtime/v2/pkg/version.version=$version"
fi

# copy_beside FOLDER copies a folder of the tool's module next to its binary.
copy_beside() {
  local copy=${binary%/*}/$1 source
  source=$(go list -f '{{.Module.Dir}}' "$package")
  rm -rf "$copy"
  cp -R "$source/$1" "$copy"
  chmod -R u+w "$copy"
}

shopt -s nullglob
key=$({ cat go.mod go.sum ./*.go; go env GOVERSION GOOS GOARCH; echo "$ldflags $package"; } | { sha256sum 2>/dev/null || shasum -a 256; } | cut -c1-16)
binary=$cache/$name-$key/$name
if [[ ! -x $binary ]]; then
  # Test packages run side by side and ask for the same tool; one of them builds it.
  mkdir -p "$(dirname "$binary")"
  if command -v flock >/dev/null; then
    exec 9>"$(dirname "$binary")/.lock"
    flock 9
  fi
  if [[ ! -x $binary ]]; then
    echo "building $name from source into $cache (once)" >&2
    started=$SECONDS
    # Nobody debugs these, and the compiler is the faster the less garbage it collects.
    GOGC=400 "$here/../gobuild.sh" -gcflags=all=-dwarf=false -buildvcs=false -trimpath -ldflags "$ldflags" -o "$binary.$$" "$package" >&2 9>&- || { rm -f "$binary.$$"; exit 1; }
    case "$name" in
      crossplane-core)              copy_beside cluster ;; # CRDs, webhooks and the chart.
      function-patch-and-transform) copy_beside package ;; # Metadata and the schema of its input.
    esac
    mv "$binary.$$" "$binary"
    echo "built $name in $((SECONDS - started)) s" >&2
  fi
fi
echo "$binary"
