#!/usr/bin/env bash
# The first process of the node that node.sh starts. It runs in the node's namespaces and folder,
# and creates the file "ready" once Pods can run.
#
# usage: node-init.sh ADDRESS ARCHITECTURE
set -euo pipefail

address=$1 architecture=$2 dir=$PWD
services=10.96.0.0/16 pods=10.244.0.0/24
export PATH=$dir/tools/bin:$dir/tools/usr/bin:$dir/tools/usr/sbin:/usr/sbin:/usr/bin:/sbin:/bin
export HOME=$dir KUBECONFIG=$dir/admin.conf

start() { "$@" >>"log/$1.log" 2>&1 & }
await() { until "$@" >/dev/null 2>&1; do sleep 0.5; done; }

set_up_namespaces() {
  hostname node
  for folder in /run /var/lib; do mount -t tmpfs tmpfs $folder; done
  mount --bind log /var/log
  echo "127.0.0.1 localhost node" >hosts && mount --bind hosts /etc/hosts
  echo "nameserver $address" >resolv.conf && mount --bind resolv.conf /etc/resolv.conf
  # The kubelet passes volumes to the container runtime by mount propagation.
  mount --make-rshared /

  # Both ends of the link are here. Kubernetes only needs an address and a default route.
  ip link add node type veth peer name nowhere
  ip address add "$address/24" dev node
  for link in lo node nowhere; do ip link set $link up; done
  ip route add default dev node
}

start_control_plane() {
  local flags=(--cert-dir "$dir/pki" --apiserver-advertise-address "$address" --kubernetes-version "$(kubeadm version -o short)")
  kubeadm init phase certs all "${flags[@]}" --service-cidr $services
  kubeadm init phase kubeconfig all "${flags[@]}" --kubeconfig-dir "$dir"
  # Only a full kubeadm init gives admin.conf its permissions.
  mv super-admin.conf admin.conf

  start etcd --data-dir /var/lib/etcd --unsafe-no-fsync
  run_api_server &
  await kubectl get --raw /readyz
  start kube-controller-manager --kubeconfig controller-manager.conf --use-service-account-credentials \
    --service-account-private-key-file pki/sa.key --root-ca-file pki/ca.crt --leader-elect=false --secure-port 0
  start kube-scheduler --kubeconfig scheduler.conf --leader-elect=false --secure-port 0
}

# run_api_server keeps the API server running, except while the file "outage" exists.
run_api_server() {
  while true; do
    start kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address "$address" --service-cluster-ip-range $services \
      --tls-cert-file pki/apiserver.crt --tls-private-key-file pki/apiserver.key --client-ca-file pki/ca.crt \
      --kubelet-client-certificate pki/apiserver-kubelet-client.crt --kubelet-client-key pki/apiserver-kubelet-client.key \
      --kubelet-preferred-address-types InternalIP --authorization-mode Node,RBAC \
      --service-account-issuer https://kubernetes.default.svc.cluster.local \
      --service-account-key-file pki/sa.pub --service-account-signing-key-file pki/sa.key
    local server=$!
    await test -e outage
    kill -KILL $server
    await test ! -e outage
  done
}

start_containerd() {
  mkdir cni
  cat >cni/pods.conflist <<END
{"cniVersion": "0.4.0", "name": "pods", "plugins": [
  {"type": "ptp", "ipam": {"type": "host-local", "subnet": "$pods", "routes": [{"dst": "0.0.0.0/0"}]}}]}
END
  cat >containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "node.local/pause:1"
  disable_cgroup = true
  disable_apparmor = true
  disable_hugetlb_controller = true
  restrict_oom_score_adj = true
  cni = {bin_dir = "$dir/tools/usr/lib/cni", conf_dir = "$dir/cni"}
  registry.mirrors."$address:5000".endpoint = ["http://$address:5000"]
END
  start containerd --config containerd.toml
  await ctr version

  # Each Pod needs an image that only waits.
  mkdir pause
  tar -C tools/usr/bin -cf pause/layer.tar catatonit
  cat >pause/config.json <<END
{"os": "linux", "architecture": "$architecture", "config": {"Entrypoint": ["/catatonit", "-P"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum <pause/layer.tar | cut -c1-64)"]}}
END
  echo '[{"Config": "config.json", "RepoTags": ["node.local/pause:1"], "Layers": ["layer.tar"]}]' >pause/manifest.json
  tar -C pause -c layer.tar config.json manifest.json | ctr --namespace k8s.io images import -
}

# The kubelet and kube-proxy must not try to set limits that belong to the machine.
start_node() {
  cat >kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
featureGates: {KubeletInUserNamespace: true}
authentication: {x509: {clientCAFile: $dir/pki/ca.crt}}
clusterDNS: [$address]
clusterDomain: cluster.local
cgroupsPerQOS: false
enforceNodeAllocatable: []
makeIPTablesUtilChains: false
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: "0%"}
END
  cat >kube-proxy.yaml <<END
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
clientConnection: {kubeconfig: $KUBECONFIG}
mode: nftables
conntrack: {maxPerCore: 0, tcpEstablishedTimeout: 0s, tcpCloseWaitTimeout: 0s}
oomScoreAdj: 0
END
  cat >Corefile <<END
.:53 {
  bind $address
  kubernetes cluster.local {
    kubeconfig $KUBECONFIG kubernetes-super-admin@kubernetes
  }
}
END
  start kubelet --config kubelet.yaml --kubeconfig kubelet.conf --node-ip "$address"
  await kubectl wait node/node --for=condition=Ready
  LD_LIBRARY_PATH=$(echo "$dir"/tools/usr/lib/*-linux-gnu) start kube-proxy --config kube-proxy.yaml
  start coredns -conf Corefile
}

set_up_namespaces
start_control_plane
start_containerd
start_node
await kubectl get serviceaccount default
touch ready
wait
