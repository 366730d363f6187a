/** The millicores and MiB that the control plane's programs are assumed to use in a cluster at rest. */
export const IDLE_USAGE = {
  etcd: [25, 50],
  'kube-apiserver': [50, 250],
  'kube-controller-manager': [15, 50],
  'kube-scheduler': [5, 20],
  'cloud-controller-manager': [5, 20],
} as const;
