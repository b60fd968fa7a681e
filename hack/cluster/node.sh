#!/usr/bin/env bash
# Runs a command beside a Kubernetes node that needs no Docker, and then ends the node.
#
# usage: hack/cluster/node.sh COMMAND...
#
# The node has its own user, network, mount, PID, UTS and IPC namespaces, and no link to the
# machine's network. So it changes none of the machine's cgroups, sysctls or firewall rules, and
# it cannot pull images. The command runs in the node's network, with the variables that
# test/cluster/doc.go describes.
#
# Needs root to map the node's 65,536 user IDs, Debian's apt, iproute2 and micromamba.
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# No user of the machine has these IDs.
first_id=1000000000
address=172.30.0.1

fail() { echo "node.sh: $*" >&2; exit 1; }

[[ $(id -u) == 0 ]] || fail "a node without Docker needs root; run as root, install Docker, or set CLUSTER_KUBECONFIG and REGISTRY"
for command in apt-get ip micromamba nsenter unshare; do
  command -v "$command" >/dev/null || fail "a node without Docker needs $command; install it, install Docker, or set CLUSTER_KUBECONFIG and REGISTRY"
done
tools=$("$here/../tools/build.sh" node)

dir=$(mktemp -d)
started=()
end() {
  # The node's first process dies with unshare, and the kernel then ends all the others.
  { kill -KILL "${started[@]}" && wait "${started[@]}"; } 2>/dev/null || true
  if [[ -n ${LOG_DIR:-} ]]; then mkdir -p "$LOG_DIR" && cp -r "$dir/log/." "$LOG_DIR"; fi
  rm -rf "$dir"
}
trap end EXIT

# The node's root is nobody to the machine, and cannot read the cache in our home folder.
mkdir "$dir/log"
cp -a "$tools/." "$dir/tools"
cp "$here/node-init.sh" "$dir"
chown -hR $first_id:$first_id "$dir"

unshare --user sleep infinity &
users=$!
started+=("$users")
until [[ $(readlink /proc/$users/ns/user) != "$(readlink /proc/self/ns/user)" ]]; do sleep 0.1; done
echo "0 $first_id 65536" >/proc/$users/uid_map
echo "0 $first_id 65536" >/proc/$users/gid_map

env -i -C "$dir" nsenter --user --target $users \
  unshare --net --mount --uts --ipc --pid --fork --kill-child --mount-proc \
  bash node-init.sh $address "$(dpkg --print-architecture)" >"$dir/log/init.log" 2>&1 &
node=$!
started+=("$node")

echo "==> starting a node" >&2
for ((waited = 0; ; waited++)); do
  [[ ! -e $dir/ready ]] || break
  if ((waited > 300)) || ! kill -0 $node 2>/dev/null; then
    tail -n 5 "$dir"/log/*.log >&2
    fail "the node did not start"
  fi
  sleep 1
done

CLUSTER_KUBECONFIG=$dir/admin.conf SERVE_REGISTRY=$address:5000 NO_PROXY='*' no_proxy='*' \
  STOP_API_SERVER="touch '$dir/outage'" START_API_SERVER="rm '$dir/outage'" \
  nsenter --net --target $node "$@"
