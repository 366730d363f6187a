/** The pod network that stands for Flannel, Calico and the like. */

export const POD_NETWORK_PATH = '/opt/pod-network.yaml';
export const POD_NETWORK_IMAGE = 'orrery.example/pod-network';

export const POD_NETWORK_MANIFEST = `# A modeled pod network. Its agent writes a CNI configuration on each node, which makes
# the node Ready. Pods get addresses from their Node's podCIDR, or else from
# 192.168.0.0/16. Tunnels, routes and NetworkPolicy are not simulated.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: pod-network
  namespace: kube-system
  labels:
    k8s-app: pod-network
spec:
  selector:
    matchLabels:
      k8s-app: pod-network
  template:
    metadata:
      labels:
        k8s-app: pod-network
    spec:
      # The agent must start before there is a network, and on a node that is not Ready.
      hostNetwork: true
      tolerations:
      - operator: Exists
      priorityClassName: system-node-critical
      containers:
      - name: agent
        image: ${POD_NETWORK_IMAGE}:v1
        volumeMounts:
        - name: cni
          mountPath: /etc/cni/net.d
      volumes:
      - name: cni
        hostPath:
          path: /etc/cni/net.d
          type: DirectoryOrCreate
`;

const KNOWN_URL =
  /^https?:\/\/\S*(\/(kube-flannel|calico|canal|weave-daemonset-k8s[\w.-]*)\.ya?ml|weave\.works\/k8s\/net(\?\S*)?)$/;

/** For the manifest of a well-known network, returns what the user must know of the exchange. */
export function describeSubstitute(url: string): string | undefined {
  if (!KNOWN_URL.test(url)) return undefined;
  const flannel = url.includes('flannel')
    ? '. The real Flannel also needs kubeadm init --pod-network-cidr=10.244.0.0/16'
    : '';
  return `no request leaves this page, so a modeled pod network stands in for ${url}${flannel}`;
}
