/** Decides how the zones or nodes of its volumes keep a pod from being scheduled. */

import type { RunSnapshot } from '../../sim/cluster/inspection/controller-manager/workloads';
import {
  canNodeAccessVolume,
  getPodClaims,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../sim/kube/api/storage';
import type { Node, Pod } from '../../sim/kube/api/types';

const DISK_REASON =
  /PersistentVolume's node affinity|volume node affinity|no available volume zone/;
const TOPOLOGY_LABEL = /^(?:topology|failure-domain\.beta)\.kubernetes\.io\/(zone|region)$/;

interface Disk {
  readonly claim: string;
  readonly volume: PersistentVolume;
  /** The nodes that can reach it. */
  readonly nodes: readonly Node[];
}

export interface TopologyConflict {
  /**
   * `unreachable`: no node reaches these disks. `apart`: none reaches them all. `confined`: only
   * `commonNodes` do, which the scheduler has refused for another reason.
   */
  readonly cause: 'unreachable' | 'apart' | 'confined';
  readonly disks: readonly Disk[];
  readonly commonNodes: readonly string[];
}

/** Returns null unless the scheduler's `message` blames a volume's node affinity or zone. */
export function findTopologyConflict(
  run: RunSnapshot,
  pod: Pod,
  message: string,
): TopologyConflict | null {
  const disks = DISK_REASON.test(message) ? listRestrictedDisks(run, pod) : [];
  if (disks[0] === undefined) return null;
  const unreachable = disks.filter(({ nodes }) => nodes.length === 0);
  if (unreachable.length > 0) return { cause: 'unreachable', disks: unreachable, commonNodes: [] };
  const commonNodes = disks[0].nodes
    .filter((node) => disks.every(({ nodes }) => nodes.includes(node)))
    .map(({ metadata }) => metadata.name);
  return { cause: commonNodes.length > 0 ? 'confined' : 'apart', disks, commonNodes };
}

/** Returns the pod's bound volumes that some node cannot reach. */
function listRestrictedDisks(run: RunSnapshot, pod: Pod): Disk[] {
  const allNodes = run.objects.filter((object): object is Node => object.kind === 'Node');
  return getPodClaims(pod).flatMap(({ key, name }) => {
    const claim = run.get<PersistentVolumeClaim>(`persistentvolumeclaim/${key}`);
    const stored = run.get<PersistentVolume>(`persistentvolume/${claim?.spec.volumeName}`);
    if (stored === undefined) return [];
    const volume = withLabelsAsAffinity(stored);
    const nodes = allNodes.filter((node) => canNodeAccessVolume(node, volume));
    return nodes.length < allNodes.length ? { claim: name, volume, nodes } : [];
  });
}

/**
 * Converts the zone and region labels of an older volume to node affinity. A value `a__b` means two
 * zones.
 */
function withLabelsAsAffinity(volume: PersistentVolume): PersistentVolume {
  const matchExpressions = Object.entries(volume.metadata.labels ?? {})
    .filter(([key]) => TOPOLOGY_LABEL.test(key))
    .map(([key, value]) => ({
      key: key.replace(TOPOLOGY_LABEL, 'topology.kubernetes.io/$1'),
      operator: 'In' as const,
      values: value.split('__'),
    }));
  if (volume.spec.nodeAffinity || matchExpressions.length === 0) return volume;
  const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  return { ...volume, spec: { ...volume.spec, nodeAffinity } };
}
