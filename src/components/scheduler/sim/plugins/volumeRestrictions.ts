import type { Pod } from '../../../../kube/types';
import type { NodeInfo } from '../../types';
import { type PluginFactory, unschedulable } from '../framework';
import { FILTERS, type PluginDefinition } from '../pluginDefinition';
import { claimIn, isOwnClaim, namedClaimsOf, noClaim } from '../volumes';

/** Some disks serve one pod of a node, and some claims one pod of the whole cluster (plugins/volumerestrictions). */
export const volumeRestrictions: PluginFactory = () => ({
  name: 'VolumeRestrictions',
  wokenBy: [
    {
      resource: 'AssignedPod',
      actions: ['Delete'],
      hint: (pod, { before }) => shares(pod, before as Pod),
    },
    { resource: 'Node', actions: ['Add'] },
    { resource: 'PersistentVolumeClaim', actions: ['Add'], hint: isOwnClaim },
  ],
  preFilter: (pod, snapshot) => {
    const exclusive = new Set<string>();
    for (const { key, name } of namedClaimsOf(pod)) {
      const claim = claimIn(snapshot, key);
      if (claim === undefined) return { refusal: noClaim(name) };
      if (claim.spec.accessModes?.includes('ReadWriteOncePod')) exclusive.add(key);
    }
    const holdersOn = ({ pods, name: node }: NodeInfo) =>
      pods.flatMap((other) =>
        namedClaimsOf(other)
          .filter(({ key }) => exclusive.has(key))
          .map(({ name }) => ({ why: 'held', claim: name, pod: other.metadata.name, node })),
      );
    const holders = exclusive.size === 0 ? [] : [...snapshot.nodes.values()].flatMap(holdersOn);
    const disks = disksOf(pod);
    if (holders.length + disks.length === 0) return 'skip';
    return {
      filter: (info) => {
        const clashes = info.pods.flatMap((other) => clashing(disks, other));
        if (clashes.length > 0) return unschedulable('node(s) had no available disk', ...clashes);
        // Every node is refused, but only on the holder's own can preemption help.
        const left = [...holders.filter(({ node }) => node !== info.name), ...holdersOn(info)];
        return left.length === 0 ? null : unschedulable(IN_USE, ...left);
      },
    };
  },
});

const IN_USE =
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod';

interface Disk {
  readonly id: string;
  /** Readers may share it. */
  readonly readOnly?: boolean | undefined;
}
type Source<F extends string> = Readonly<Record<F, string>> & Pick<Disk, 'readOnly'>;
interface Sources {
  readonly gcePersistentDisk?: Source<'pdName'>;
  readonly awsElasticBlockStore?: Source<'volumeID'>;
  readonly iscsi?: Source<'iqn'>;
  readonly rbd?: Source<'image'> & {
    readonly pool?: string;
    readonly monitors?: readonly string[];
  };
}

function disksOf({ spec }: Pod): Disk[] {
  return (spec.volumes ?? []).flatMap((volume): Disk | Disk[] => {
    const { gcePersistentDisk: gce, awsElasticBlockStore: ebs, iscsi, rbd } = volume as Sources;
    if (gce) return { id: `gce:${gce.pdName}`, readOnly: gce.readOnly };
    if (ebs) return { id: `ebs:${ebs.volumeID}` };
    if (iscsi) return { id: `iscsi:${iscsi.iqn}`, readOnly: iscsi.readOnly };
    // One monitor in common makes it the same Ceph.
    return (
      rbd?.monitors?.map((at) => ({
        id: `rbd:${at}/${rbd.pool ?? 'rbd'}/${rbd.image}`,
        readOnly: rbd.readOnly,
      })) ?? []
    );
  });
}

function clashing(disks: readonly Disk[], other: Pod) {
  return disks
    .filter((a) => disksOf(other).some((b) => a.id === b.id && !(a.readOnly && b.readOnly)))
    .map(({ id }) => ({ why: 'disk', disk: id, pod: other.metadata.name }));
}

function shares(pod: Pod, other: Pod): boolean {
  if (pod.metadata.namespace !== other.metadata.namespace) return false;
  const held = namedClaimsOf(other).map(({ key }) => key);
  return (
    clashing(disksOf(pod), other).length > 0 ||
    namedClaimsOf(pod).some(({ key }) => held.includes(key))
  );
}

export const volumeRestrictionsDefinition = {
  name: 'VolumeRestrictions',
  isDefault: true,
  points: FILTERS,
  create: volumeRestrictions,
} as const satisfies PluginDefinition;
