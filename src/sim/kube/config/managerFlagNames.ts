/**
 * Names of kube-controller-manager's flags. Every page bundles the names; the flag definitions load
 * lazily with a cluster.
 */
export const MANAGER_FLAGS = [
  'controllers',
  'leader-elect',
  'leader-elect-lease-duration',
  'leader-elect-renew-deadline',
  'leader-elect-retry-period',
  'kube-api-qps',
  'kube-api-burst',
  'use-service-account-credentials',
  'min-resync-period',
  'node-monitor-period',
  'node-monitor-grace-period',
  'node-startup-grace-period',
  'node-eviction-rate',
  'secondary-node-eviction-rate',
  'unhealthy-zone-threshold',
  'large-cluster-size-threshold',
  'allocate-node-cidrs',
  'cluster-cidr',
  'node-cidr-mask-size',
  'terminated-pod-gc-threshold',
  'disable-force-detach-on-timeout',
  'horizontal-pod-autoscaler-sync-period',
  'horizontal-pod-autoscaler-tolerance',
  'horizontal-pod-autoscaler-downscale-stabilization',
  'horizontal-pod-autoscaler-cpu-initialization-period',
  'horizontal-pod-autoscaler-initial-readiness-delay',
  'concurrent-deployment-syncs',
  'concurrent-replicaset-syncs',
  'concurrent-rc-syncs',
  'concurrent-daemonset-syncs',
  'concurrent-statefulset-syncs',
  'concurrent-endpoint-syncs',
  'concurrent-service-endpoint-syncs',
  'concurrent-ephemeralvolume-syncs',
  'concurrent-gc-syncs',
  'concurrent-horizontal-pod-autoscaler-syncs',
  'concurrent-job-syncs',
  'concurrent-cron-job-syncs',
  'concurrent-namespace-syncs',
  'concurrent-resource-quota-syncs',
  'concurrent-ttl-after-finished-syncs',
] as const;
export type ManagerFlag = (typeof MANAGER_FLAGS)[number];

/** The value after each `--name=`. */
export type RawManagerFlags = { readonly [N in ManagerFlag]?: string };

export interface TargetedAction {
  readonly target?: string | undefined;
}

export const CONTROLLER_MANAGER = 'controller-manager';

export function targetsManager({ target }: TargetedAction): boolean {
  return target?.includes(CONTROLLER_MANAGER) === true;
}
