import { isSameJson } from '../../../../kernel/json';
import { classOf, type PersistentVolumeClaim, type StorageClass } from '../../../../kube/storage';
import type { KubeObject } from '../../../../kube/types';
import type { NodeInfo, Refusal, Snapshot } from '../../types';
import { type PluginFactory, unresolvable } from '../framework';
import { labelOf } from '../nodeCache';
import { FILTERS, type PluginDefinition } from '../pluginDefinition';
import {
  claimIn,
  classIn,
  isDelayed,
  isOwnClaim,
  namedClaimsOf,
  noClaim,
  volumeIn,
} from '../volumes';

/** Before volumes had a node affinity, their labels said where they are (plugins/volumezone). */
export const volumeZone: PluginFactory = () => ({
  name: 'VolumeZone',
  wokenBy: [
    {
      resource: 'StorageClass',
      actions: ['Add'],
      hint: (_, { after }) => (after as StorageClass).volumeBindingMode === 'WaitForFirstConsumer',
    },
    { resource: 'Node', actions: ['Add', 'UpdateNodeLabel'] },
    { resource: 'PersistentVolumeClaim', actions: ['Add', 'Update'], hint: isOwnClaim },
    {
      resource: 'PersistentVolume',
      actions: ['Add', 'Update'],
      hint: (_, { before, after }) =>
        !before || !after || !isSameJson(placesOf(before), placesOf(after)),
    },
  ],
  preFilter: (pod, snapshot) => {
    const places: (Place & { readonly claim: string })[] = [];
    for (const { key, name } of namedClaimsOf(pod)) {
      const claim = claimIn(snapshot, key);
      if (claim === undefined) return { refusal: noClaim(name) };
      if (isDelayed(snapshot, claim)) continue;
      const volume = volumeIn(snapshot, claim.spec.volumeName);
      if (volume === undefined) return { refusal: noVolume(claim, snapshot) };
      places.push(...placesOf(volume).map((place) => ({ ...place, claim: name })));
    }
    return places.length === 0 ? 'skip' : { filter: (node) => elsewhere(places, node) };
  },
});

const [BETA, STABLE] = ['failure-domain.beta.kubernetes.io', 'topology.kubernetes.io'];
const KEYS = [BETA, STABLE].flatMap((prefix) => [`${prefix}/zone`, `${prefix}/region`]);

interface Place {
  readonly volume: string;
  readonly key: string;
  readonly values: readonly string[];
}

/** `a__b` is in two zones; a label that cannot be read says nothing. */
function placesOf({ metadata: { name, labels = {} } }: KubeObject): Place[] {
  return KEYS.map((key) => ({ volume: name, key, values: (labels[key] ?? '').split('__') })).filter(
    ({ values }) => !values.includes(''),
  );
}

function elsewhere(places: readonly Place[], node: NodeInfo): Refusal | null {
  // A cluster of one zone need not label its nodes.
  if (KEYS.every((key) => labelOf(node, key) === undefined)) return null;
  const unmet = places.flatMap(({ values, ...place }) => {
    const has = labelOf(node, place.key) ?? labelOf(node, place.key.replace(BETA, STABLE));
    if (values.includes(has ?? '')) return [];
    return {
      why: 'elsewhere',
      ...place,
      operator: 'In',
      values: values.join(),
      ...(has !== undefined && { has }),
    };
  });
  return unmet.length === 0 ? null : unresolvable('node(s) had no available volume zone', ...unmet);
}

function noVolume(given: PersistentVolumeClaim, snapshot: Snapshot): Refusal {
  const [claim, volume, name] = [given.metadata.name, given.spec.volumeName, classOf(given)];
  if (volume)
    return unresolvable(`persistentvolume "${volume}" not found`, { why: 'lost', claim, volume });
  const unbound = { why: 'unbound', claim, class: name };
  if (name === '')
    return unresolvable('PersistentVolumeClaim had no pv name and storageClass name', unbound);
  return classIn(snapshot, given) === undefined
    ? unresolvable(`storageclass.storage.k8s.io "${name}" not found`, {
        ...unbound,
        why: 'noClass',
      })
    : unresolvable('PersistentVolume had no name', unbound);
}

export const volumeZoneDefinition = {
  name: 'VolumeZone',
  isDefault: true,
  points: FILTERS,
  optionalPoints: ['preFilter'],
  create: volumeZone,
} as const satisfies PluginDefinition;
