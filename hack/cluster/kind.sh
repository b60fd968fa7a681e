#!/usr/bin/env bash
# Runs a command beside a new kind cluster, and then deletes the cluster. The command gets the
# variables that test/cluster/doc.go describes.
#
# usage: hack/cluster/kind.sh COMMAND...
#
# Needs Docker on Linux, where the machine and the Pods both reach Docker's bridge.
set -euo pipefail

kind() { go run sigs.k8s.io/kind@v0.33.0 "$@"; }

name=provider-apiplatform-$$
node=$name-control-plane
dir=$(mktemp -d)
end() {
  [[ -z ${LOG_DIR:-} ]] || kind export logs --name "$name" "$LOG_DIR" || true
  kind delete cluster --name "$name" --kubeconfig "$dir/kubeconfig"
  rm -rf "$dir"
}
trap end EXIT

kind create cluster --name "$name" --kubeconfig "$dir/kubeconfig" --wait 5m

# containerd uses HTTPS for a registry unless this file says otherwise.
registry=$(docker inspect --format '{{.NetworkSettings.Networks.kind.Gateway}}' "$node"):5000
docker exec "$node" mkdir -p "/etc/containerd/certs.d/$registry"
docker exec -i "$node" tee "/etc/containerd/certs.d/$registry/hosts.toml" <<<"server = \"http://$registry\"" >/dev/null

manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
CLUSTER_KUBECONFIG=$dir/kubeconfig SERVE_REGISTRY=$registry \
  STOP_API_SERVER="docker exec $node mv $manifest /root" START_API_SERVER="docker exec $node mv /root/${manifest##*/} $manifest" \
  "$@"
