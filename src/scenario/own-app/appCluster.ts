/** Writes the `cluster` field of the scenario that runs an app. */

import type { Manifest } from '../../sim/kube/api/types';
import { chooseStorage } from './claims';
import { listNodeContents } from './nodeContents';
import { HOSTNAME_LABEL, NODE_NAME } from './placementNeeds';
import { listServices } from './services';
import { DEFAULT_MAX_PODS, GIBIBYTE, MAX_APP_NODES, sizeCluster } from './sizeCluster';
import { listWorkloads } from './workloads';

export interface ClusterSettings {
  /** The Service that users call, as `namespace/name`, or '' if there is none. */
  readonly service: string;
  readonly nodes: number;
  readonly zones: number;
}

const ADDABLE_NODES = 2;

export function createAppCluster(
  manifests: readonly Manifest[],
  { service, nodes, zones }: ClusterSettings,
): object {
  const { machine, maxPods, extended, pools, zoneNames, hosts } = sizeCluster(
    listWorkloads(manifests),
  );
  const { images, paths } = listNodeContents(manifests);
  const hostNames = assignHostNames(hosts);
  const storage = chooseStorage(manifests);
  const zoneCount = Math.min(zones, nodes, zoneNames.length);
  return {
    etcd: { members: 3 },
    nodes: Array.from({ length: nodes + ADDABLE_NODES }, (_, i) => {
      const host = hostNames.get(getNodeName(i));
      const labels = { ...pools[i % pools.length], ...(host && { [HOSTNAME_LABEL]: host }) };
      return {
        name: getNodeName(i),
        zone: zoneNames[Math.min(zoneCount - 1, Math.floor((i * zoneCount) / nodes))],
        cpu: machine.cpu / 1_000,
        memory: `${machine.memory / GIBIBYTE}Gi`,
        ...(maxPods !== DEFAULT_MAX_PODS && { pods: maxPods }),
        ...(Object.keys(extended).length > 0 && { resources: extended }),
        ...(Object.keys(labels).length > 0 && { labels }),
        ...(images.length > 0 && { images }),
        ...(paths.length > 0 && { paths }),
        ...(i >= nodes && { addable: true }),
      };
    }),
    cloud: { carriesTraffic: listServices(manifests, ['LoadBalancer']).includes(service) },
    storage: Object.keys(storage).length > 0 ? { driver: 'csi', ...storage } : 'csi',
    ...(manifests.some(({ kind }) => kind === 'HorizontalPodAutoscaler') && { metrics: true }),
  };
}

/** Maps nodes to the host names of another cluster that they stand for. */
export function assignHostNames(hosts: readonly string[]): Map<string, string> {
  const foreign = hosts.filter((host) => !NODE_NAME.test(host));
  const free = Array.from({ length: MAX_APP_NODES }, (_, i) => getNodeName(i)).filter(
    (name) => !hosts.includes(name),
  );
  return new Map(free.slice(0, foreign.length).map((name, i) => [name, foreign[i] ?? name]));
}

export function getNodeName(index: number): string {
  return `node-${String.fromCharCode('a'.charCodeAt(0) + index)}`;
}
