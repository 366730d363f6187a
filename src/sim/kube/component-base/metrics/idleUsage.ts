/** The assumed CPU and memory usage of each control plane component in an idle cluster. */
export const IDLE_USAGE = {
  etcd: { milliCpu: 25, mebibytes: 50 },
  'kube-apiserver': { milliCpu: 50, mebibytes: 250 },
  'kube-controller-manager': { milliCpu: 15, mebibytes: 50 },
  'kube-scheduler': { milliCpu: 5, mebibytes: 20 },
  'cloud-controller-manager': { milliCpu: 5, mebibytes: 20 },
} as const;
