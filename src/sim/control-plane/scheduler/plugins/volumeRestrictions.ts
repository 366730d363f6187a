import type { Pod } from '../../../kube/api/types';
import { type PluginFactory, unschedulable } from '../framework/framework';
import { FILTER_POINTS, type PluginDefinition } from '../framework/pluginDefinition';
import {
  createMissingClaimRefusal,
  findClaim,
  getNonEphemeralClaims,
  isEventForPodClaim,
} from '../framework/volumes';
import type { NodeInfo } from '../types';

/**
 * Some disks allow only one pod per node, and ReadWriteOncePod claims only one pod per cluster
 * (plugins/volumerestrictions).
 */
export const volumeRestrictions: PluginFactory = () => ({
  name: 'VolumeRestrictions',
  eventsToRegister: [
    {
      resource: 'AssignedPod',
      actions: ['Delete'],
      hint: (pod, { before }) => sharesVolume(pod, before as Pod),
    },
    { resource: 'Node', actions: ['Add'] },
    { resource: 'PersistentVolumeClaim', actions: ['Add'], hint: isEventForPodClaim },
  ],
  preFilter: (pod, snapshot) => {
    const exclusive = new Set<string>();
    for (const { key, name } of getNonEphemeralClaims(pod)) {
      const claim = findClaim(snapshot, key);
      if (claim === undefined) return { refusal: createMissingClaimRefusal(name) };
      if (claim.spec.accessModes?.includes('ReadWriteOncePod')) exclusive.add(key);
    }
    const getHoldersOnNode = ({ pods, name: node }: NodeInfo) =>
      pods.flatMap((other) =>
        getNonEphemeralClaims(other)
          .filter(({ key }) => exclusive.has(key))
          .map(({ name }) => ({ why: 'held', claim: name, pod: other.metadata.name, node })),
      );
    const holders =
      exclusive.size === 0 ? [] : [...snapshot.nodes.values()].flatMap(getHoldersOnNode);
    const disks = getInlineDisks(pod);
    if (holders.length + disks.length === 0) return 'skip';
    return {
      filter: (info) => {
        const conflicts = info.pods.flatMap((other) => findDiskConflicts(disks, other));
        if (conflicts.length > 0)
          return unschedulable('node(s) had no available disk', ...conflicts);
        // Every node is rejected, but preemption can help only on the holder's node.
        const remainingHolders = [
          ...holders.filter(({ node }) => node !== info.name),
          ...getHoldersOnNode(info),
        ];
        return remainingHolders.length === 0
          ? null
          : unschedulable(CLAIM_IN_USE_REASON, ...remainingHolders);
      },
    };
  },
});

const CLAIM_IN_USE_REASON =
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod';

interface Disk {
  readonly id: string;
  /** Read-only users may share the disk. */
  readonly readOnly?: boolean | undefined;
}
type DiskSource<F extends string> = Readonly<Record<F, string>> & Pick<Disk, 'readOnly'>;
interface DiskSources {
  readonly gcePersistentDisk?: DiskSource<'pdName'>;
  readonly awsElasticBlockStore?: DiskSource<'volumeID'>;
  readonly iscsi?: DiskSource<'iqn'>;
  readonly rbd?: DiskSource<'image'> & {
    readonly pool?: string;
    readonly monitors?: readonly string[];
  };
}

function getInlineDisks({ spec }: Pod): Disk[] {
  return (spec.volumes ?? []).flatMap((volume): Disk | Disk[] => {
    const { gcePersistentDisk: gce, awsElasticBlockStore: ebs, iscsi, rbd } = volume as DiskSources;
    if (gce) return { id: `gce:${gce.pdName}`, readOnly: gce.readOnly };
    if (ebs) return { id: `ebs:${ebs.volumeID}` };
    if (iscsi) return { id: `iscsi:${iscsi.iqn}`, readOnly: iscsi.readOnly };
    // One shared monitor means that it is the same Ceph cluster.
    return (
      rbd?.monitors?.map((monitor) => ({
        id: `rbd:${monitor}/${rbd.pool ?? 'rbd'}/${rbd.image}`,
        readOnly: rbd.readOnly,
      })) ?? []
    );
  });
}

function findDiskConflicts(disks: readonly Disk[], other: Pod) {
  return disks
    .filter((a) => getInlineDisks(other).some((b) => a.id === b.id && !(a.readOnly && b.readOnly)))
    .map(({ id }) => ({ why: 'disk', disk: id, pod: other.metadata.name }));
}

function sharesVolume(pod: Pod, other: Pod): boolean {
  if (pod.metadata.namespace !== other.metadata.namespace) return false;
  const otherClaims = getNonEphemeralClaims(other).map(({ key }) => key);
  return (
    findDiskConflicts(getInlineDisks(pod), other).length > 0 ||
    getNonEphemeralClaims(pod).some(({ key }) => otherClaims.includes(key))
  );
}

export const volumeRestrictionsDefinition = {
  name: 'VolumeRestrictions',
  isDefault: true,
  points: FILTER_POINTS,
  create: volumeRestrictions,
} as const satisfies PluginDefinition;
