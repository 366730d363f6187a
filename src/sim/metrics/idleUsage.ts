/** What the control plane's programs are assumed to use in a cluster at rest. */
export const IDLE_USAGE = {
  etcd: { milliCpu: 25, mebibytes: 50 },
  'kube-apiserver': { milliCpu: 50, mebibytes: 250 },
  'kube-controller-manager': { milliCpu: 15, mebibytes: 50 },
  'kube-scheduler': { milliCpu: 5, mebibytes: 20 },
  'cloud-controller-manager': { milliCpu: 5, mebibytes: 20 },
} as const;
