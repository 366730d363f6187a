/** Writes the `cluster` field of the scenario that runs an app. */

import type { Manifest } from '../../sim/kube/api/types';
import { listServices } from './services';
import { GIBIBYTE, sizeCluster } from './sizeCluster';
import { listWorkloads } from './workloads';

export interface AppSettings {
  /** The Service that users call, as `namespace/name`, or '' if there is none. */
  readonly service: string;
  readonly nodes: number;
  readonly zones: number;
}

const ADDABLE_NODES = 2;

export function createAppCluster(
  manifests: readonly Manifest[],
  { service, nodes, zones }: AppSettings,
): object {
  const { machine, extended, pools, zoneNames } = sizeCluster(listWorkloads(manifests));
  const zoneCount = Math.min(zones, nodes, zoneNames.length);
  return {
    etcd: { members: 3 },
    nodes: Array.from({ length: nodes + ADDABLE_NODES }, (_, i) => {
      const labels = pools[i % pools.length] ?? {};
      return {
        name: getNodeName(i),
        zone: zoneNames[Math.min(zoneCount - 1, Math.floor((i * zoneCount) / nodes))],
        cpu: machine.cpu / 1_000,
        memory: `${machine.memory / GIBIBYTE}Gi`,
        ...(Object.keys(extended).length > 0 && { resources: extended }),
        ...(Object.keys(labels).length > 0 && { labels }),
        ...(i >= nodes && { addable: true }),
      };
    }),
    cloud: { carriesTraffic: listServices(manifests, ['LoadBalancer']).includes(service) },
    storage: 'csi',
    ...(manifests.some(({ kind }) => kind === 'HorizontalPodAutoscaler') && { metrics: true }),
  };
}

export function getNodeName(index: number): string {
  return `node-${String.fromCharCode('a'.charCodeAt(0) + index)}`;
}
