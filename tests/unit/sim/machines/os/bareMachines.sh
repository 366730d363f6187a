# A cluster from nothing, in the blocks that bareMachines.test.ts runs by name. It is input for the
# simulated terminal, which starts on the jumpbox.

## download
printf '%s\n' '10.0.0.11 server' '10.0.0.21 node-0' '10.0.0.22 node-1' | tee machines >> /etc/hosts
K=https://dl.k8s.io/v1.37.0/bin/linux/arm64 G=https://github.com
printf '%s\n' $K/kube{ctl,let,-apiserver,-scheduler,-controller-manager} \
  $G/opencontainers/runc/releases/download/v1.3.0-rc.2/runc.arm64 \
  $G/containerd/containerd/releases/download/v2.1.4/containerd-2.1.4-linux-arm64.tar.gz \
  $G/containernetworking/plugins/releases/download/v1.7.1/cni-plugins-linux-arm64-v1.7.1.tgz \
  $G/etcd-io/etcd/releases/download/v3.6.0-rc.5/etcd-v3.6.0-rc.5-linux-arm64.tar.gz > urls
wget -q -N --https-only -P bin -i urls
mkdir cni; tar -C cni -xf bin/cni-*; rm bin/cni-*
for archive in bin/*.gz; do tar -C bin --strip-components 1 -xf $archive; rm $archive; done
mv bin/runc.arm64 bin/runc; chmod +x bin/*; cp bin/kubectl /usr/local/bin

## credentials
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout ca.key -out ca.crt
issue() {
  openssl req -new -newkey rsa:2048 -nodes -keyout $1.key -subj $2 -addext nsComment=test \
    -addext subjectAltName=DNS:$1,IP:127.0.0.1 |
    openssl x509 -req -CA ca.crt -CAkey ca.key -copy_extensions copy -out $1.crt
  export KUBECONFIG=$1.conf
  kubectl config set-cluster c --server https://server:6443 --certificate-authority ca.crt --embed-certs
  kubectl config set-credentials u --client-certificate $1.crt --client-key $1.key --embed-certs
  kubectl config set-context c --cluster c --user u; kubectl config use-context c
}
issue server /CN=api
for node in node-0 node-1; do issue $node /CN=system:node:$node/O=system:nodes; done
issue admin /CN=admin/O=system:masters
while read address name; do
  scp bin/* $name:/usr/local/bin; scp ca.crt admin.conf $name.* $name:/etc/k8s/
  ssh -n $name 'echo 10.0.0.21 node-0 >> /etc/hosts; echo 10.0.0.22 node-1 >> /etc/hosts'
  ssh $name 'cat >> /etc/hosts' <<< '10.0.0.11 server'
  ssh -n $name hostnamectl hostname $name
done < machines
unit() {
  printf '[Service]\nExecStart=/usr/local/bin/%s\nRestart=always\nRestartSec=2\n' "${*:2}" |
    ssh $1 "cat > /etc/systemd/system/$2.service"
  ssh -n $1 systemctl start $2
}

## control plane
unit server etcd --data-dir=/var/lib/etcd
unit server kube-apiserver --etcd-servers=http://127.0.0.1:2378 --authorization-mode=Node,RBAC \
  --client-ca-file=/etc/k8s/ca.crt --service-cluster-ip-range=10.96.0.0/24 \
  --{tls-cert-file,kubelet-client-certificate}=/etc/k8s/server.crt \
  --{tls-private-key-file,kubelet-client-key,service-account-{,signing-}key-file}=/etc/k8s/server.key \
  --service-account-issuer=https://server
sleep 8

## clients
unit server kube-controller-manager --kubeconfig=/etc/k8s/admin.conf
unit server kube-scheduler --kubeconfig=/etc/k8s/scheduler.conf
sleep 3

## workers
for n in 0 1; do
  ssh node-$n 'mkdir -p /etc/cni/net.d /opt/cni; cat > /etc/cni/net.d/pods.conf' <<< \
    '{"type":"bridge","isGateway":true,"ipMasq":true,"ipam":{"type":"host-local","subnet":"10.8.'$n'.0/24"}}'
  unit node-$n containerd
  unit node-$n kubelet --kubeconfig=/etc/k8s/node-$n.conf --client-ca-file=/etc/k8s/ca.crt \
    --authorization-mode=Webhook
done
scp -r cni node-0:/opt/cni/bin; ssh node-0 swapoff -a
sleep 5
