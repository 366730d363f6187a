import { isSameJson } from '../../../base/kernel/json';
import {
  getStorageClassName,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../kube/api/storage';
import type { KubeObject } from '../../../kube/api/types';
import { type PluginFactory, unresolvable } from '../framework/framework';
import { getNodeLabel } from '../framework/nodeCache';
import { FILTER_POINTS, type PluginDefinition } from '../framework/pluginDefinition';
import {
  createMissingClaimRefusal,
  findClaim,
  findStorageClass,
  findVolume,
  getNonEphemeralClaims,
  isDelayedBinding,
  isEventForPodClaim,
} from '../framework/volumes';
import type { NodeInfo, Refusal, Snapshot } from '../types';

/**
 * Enforces the zone and region labels that located a volume before node affinity existed
 * (plugins/volumezone).
 */
export const volumeZone: PluginFactory = () => ({
  name: 'VolumeZone',
  eventsToRegister: [
    {
      resource: 'StorageClass',
      actions: ['Add'],
      hint: (_, { after }) => (after as StorageClass).volumeBindingMode === 'WaitForFirstConsumer',
    },
    { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'] },
    { resource: 'PersistentVolumeClaim', actions: ['Add', 'Update'], hint: isEventForPodClaim },
    {
      resource: 'PersistentVolume',
      actions: ['Add', 'Update'],
      hint: (_, { before, after }) =>
        !before || !after || !isSameJson(getVolumeTopologies(before), getVolumeTopologies(after)),
    },
  ],
  preFilter: (pod, snapshot) => {
    const topologies: (VolumeTopology & { readonly claim: string })[] = [];
    for (const { key, name } of getNonEphemeralClaims(pod)) {
      const claim = findClaim(snapshot, key);
      if (claim === undefined) return { refusal: createMissingClaimRefusal(name) };
      if (isDelayedBinding(snapshot, claim)) continue;
      const volume = findVolume(snapshot, claim.spec.volumeName);
      if (volume === undefined) return { refusal: createMissingVolumeRefusal(claim, snapshot) };
      topologies.push(
        ...getVolumeTopologies(volume).map((topology) => ({ ...topology, claim: name })),
      );
    }
    return topologies.length === 0
      ? 'skip'
      : { filter: (node) => checkVolumeZones(topologies, node) };
  },
});

const [BETA_PREFIX, STABLE_PREFIX] = [
  'failure-domain.beta.kubernetes.io',
  'topology.kubernetes.io',
];
const TOPOLOGY_LABELS = [BETA_PREFIX, STABLE_PREFIX].flatMap((prefix) => [
  `${prefix}/zone`,
  `${prefix}/region`,
]);

interface VolumeTopology {
  readonly volume: string;
  readonly key: string;
  readonly values: readonly string[];
}

/** `a__b` means two zones. A malformed label is ignored. */
function getVolumeTopologies({ metadata: { name, labels = {} } }: KubeObject): VolumeTopology[] {
  return TOPOLOGY_LABELS.map((key) => ({
    volume: name,
    key,
    values: (labels[key] ?? '').split('__'),
  })).filter(({ values }) => !values.includes(''));
}

function checkVolumeZones(topologies: readonly VolumeTopology[], node: NodeInfo): Refusal | null {
  // A single-zone cluster need not label its nodes.
  if (TOPOLOGY_LABELS.every((key) => getNodeLabel(node, key) === undefined)) return null;
  const unmet = topologies.flatMap(({ values, ...topology }) => {
    const has =
      getNodeLabel(node, topology.key) ??
      getNodeLabel(node, topology.key.replace(BETA_PREFIX, STABLE_PREFIX));
    if (values.includes(has ?? '')) return [];
    return {
      why: 'elsewhere',
      ...topology,
      operator: 'In',
      values: values.join(),
      ...(has !== undefined && { has }),
    };
  });
  return unmet.length === 0 ? null : unresolvable('node(s) had no available volume zone', ...unmet);
}

function createMissingVolumeRefusal(pvc: PersistentVolumeClaim, snapshot: Snapshot): Refusal {
  const [claim, volume, name] = [pvc.metadata.name, pvc.spec.volumeName, getStorageClassName(pvc)];
  if (volume)
    return unresolvable(`persistentvolume "${volume}" not found`, { why: 'lost', claim, volume });
  const unbound = { why: 'unbound', claim, class: name };
  if (name === '')
    return unresolvable('PersistentVolumeClaim had no pv name and storageClass name', unbound);
  return findStorageClass(snapshot, pvc) === undefined
    ? unresolvable(`storageclass.storage.k8s.io "${name}" not found`, {
        ...unbound,
        why: 'noClass',
      })
    : unresolvable('PersistentVolume had no name', unbound);
}

export const volumeZoneDefinition = {
  name: 'VolumeZone',
  isDefault: true,
  points: FILTER_POINTS,
  optionalPoints: ['preFilter'],
  create: volumeZone,
} as const satisfies PluginDefinition;
