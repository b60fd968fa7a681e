#!/usr/bin/env bash
# Prints the path of a tool that a package manager installs, and installs the tool first
# if it is not cached. hack/tools/build.sh runs this script.
#
# usage: hack/tools/fetch.sh actionlint|cosign|mkdocs|mermaid|node CACHE
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")"
name=${1:?usage: fetch.sh TOOL CACHE} cache=${2:?usage: fetch.sh TOOL CACHE}

actionlint_version=$(awk '$1 == "github.com/rhysd/actionlint" {print substr($2, 2)}' actionlint/go.mod)
cosign_version=3.0.4
node_conda=(kubernetes-server=1.34 kubernetes-node=1.34 kubernetes-client=1.34 etcd=3.4 coredns)
node_debian=(containerd runc containernetworking-plugins nftables libnftables1 catatonit)

fail() { echo "fetch.sh: $*" >&2; exit 1; }

# from_conda_forge fails without micromamba, and on a platform that lacks the package.
from_conda_forge() {
  command -v micromamba >/dev/null &&
    micromamba create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge "$@"
}

install_actionlint() {
  from_conda_forge --no-deps "actionlint==$actionlint_version" && return
  go -C actionlint build -buildvcs=false -o "$folder/bin/" github.com/rhysd/actionlint/cmd/actionlint
}

install_cosign() {
  from_conda_forge "cosign==$cosign_version" && return
  echo "building cosign from source, which takes minutes"
  GOBIN=$folder/bin go install -trimpath "github.com/sigstore/cosign/v3/cmd/cosign@v$cosign_version"
}

install_mkdocs() {
  from_conda_forge --file mkdocs/requirements.txt && return
  python3 -m venv --clear "$folder" || fail "cannot install mkdocs: install micromamba, or Python 3 with its venv module"
  "$folder/bin/pip" install --quiet --requirement mkdocs/requirements.txt
}

install_mermaid() {
  command -v npm >/dev/null || fail "cannot install mermaid, which draws the site's diagrams: install npm"
  mkdir "$folder"
  cp mermaid/package*.json "$folder"
  (cd "$folder" && npm ci --ignore-scripts --no-audit --no-fund)
}

# install_node collects the programs of a Kubernetes node. Debian's packages, and the libraries
# that this machine lacks, are only unpacked, so that nothing changes on the machine.
install_node() {
  from_conda_forge "${node_conda[@]}"
  local package apt=(apt-get -qq -o Dir::State::Lists="$folder/apt/lists" -o Dir::Cache="$folder/apt" -o Debug::NoLocking=1 -o APT::Sandbox::User=root)
  mkdir -p "$folder"/apt/{lists,archives}/partial
  "${apt[@]}" update
  "${apt[@]}" install --download-only --reinstall --no-install-recommends --yes "${node_debian[@]}"
  for package in "$folder"/apt/archives/*.deb; do dpkg-deb --extract "$package" "$folder"; done
  rm -r "$folder/apt"
}

case "$name" in
  actionlint) pins=$actionlint_version;        file=bin/actionlint ;;
  cosign)  pins=$cosign_version;               file=bin/cosign ;;
  mkdocs)  pins=$(<mkdocs/requirements.txt);   file=bin/mkdocs ;;
  mermaid) pins=$(<mermaid/package-lock.json); file=node_modules/@mermaid-js/tiny/dist/mermaid.tiny.js ;;
  node)    pins="${node_conda[*]} ${node_debian[*]}"; file=. ;;
  *) fail "no tool named $name" ;;
esac
folder=$cache/$name-$(echo "$pins $(uname -sm)" | { sha256sum 2>/dev/null || shasum -a 256; } | cut -c1-16)

# Test packages run side by side and ask for the same tool.
if command -v flock >/dev/null; then
  exec 9>"$folder.lock"
  flock 9
fi
# A Python environment cannot be moved into place, so a file marks a finished installation.
if [[ ! -e $folder/.installed ]]; then
  echo "installing $name into $cache (once)" >&2
  rm -rf "$folder"
  "install_$name" >&2 9>&-
  touch "$folder/.installed"
fi
echo "$folder/$file"
