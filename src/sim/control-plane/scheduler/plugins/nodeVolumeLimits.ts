import {
  type CSINode,
  getCsiDriverName,
  getPodClaims,
  MIGRATED_PLUGINS,
} from '../../../kube/api/storage';
import type { Pod } from '../../../kube/api/types';
import { type PluginFactory, unschedulable } from '../framework/framework';
import { FILTER_POINTS, type PluginDefinition } from '../framework/pluginDefinition';
import { findClaim, findStorageClass, findVolume, isEventForPodClaim } from '../framework/volumes';
import type { NodeInfo, Refusal, Snapshot } from '../types';

/**
 * Limits the volumes that a driver attaches to a node, as given by its CSINode
 * (plugins/nodevolumelimits/csi.go).
 */
export const nodeVolumeLimits: PluginFactory = () => ({
  name: 'NodeVolumeLimits',
  eventsToRegister: [
    { resource: 'CSINode', actions: ['Add'] },
    {
      resource: 'CSINode',
      actions: ['Update'],
      hint: (_, { before, after }) =>
        [...getDriverLimits(after as CSINode)].some(
          ([driver, limit]) => limit > (getDriverLimits(before as CSINode).get(driver) ?? 0),
        ),
    },
    {
      resource: 'AssignedPod',
      actions: ['Delete'],
      hint: (_, { before }) => mayAttachVolumes(before as Pod),
    },
    { resource: 'PersistentVolumeClaim', actions: ['Add'], hint: isEventForPodClaim },
  ],
  preFilter: (pod, snapshot) => {
    if (!mayAttachVolumes(pod)) return 'skip';
    const podAttachments = getAttachments(pod, snapshot);
    return { filter: (node) => checkVolumeLimits(podAttachments, node, snapshot) };
  },
});

interface Attachment {
  readonly driver: string;
  /** A volume shared by several pods counts once. */
  readonly handle: string;
}

function mayAttachVolumes(pod: Pod): boolean {
  return (
    getPodClaims(pod).length > 0 ||
    (pod.spec.volumes ?? []).some((volume) => getMigratedAttachments(volume).length > 0)
  );
}

function getMigratedAttachments(volume: object): Attachment[] {
  const migration = MIGRATED_PLUGINS.find(([field]) => field in volume);
  if (migration === undefined) return [];
  const [field, id, , driver] = migration;
  return [{ driver, handle: String(Object(volume)[field]?.[id]) }];
}

function getAttachments(pod: Pod, snapshot: Snapshot): Attachment[] {
  const claimed = getPodClaims(pod).flatMap(({ key }): Attachment | Attachment[] => {
    const claim = findClaim(snapshot, key);
    const spec = findVolume(snapshot, claim?.spec.volumeName)?.spec;
    if (spec !== undefined)
      return spec.csi
        ? { driver: spec.csi.driver, handle: spec.csi.volumeHandle }
        : getMigratedAttachments(spec);
    // A volume that is not provisioned yet will use its class's driver.
    const storageClass = claim && findStorageClass(snapshot, claim);
    return storageClass ? { driver: getCsiDriverName(storageClass), handle: `claim ${key}` } : [];
  });
  return [...claimed, ...(pod.spec.volumes ?? []).flatMap(getMigratedAttachments)];
}

function getDriverLimits({ spec }: CSINode): ReadonlyMap<string, number> {
  return new Map(
    (spec.drivers ?? []).flatMap(({ name, allocatable }) =>
      allocatable?.count === undefined ? [] : [[name, allocatable.count]],
    ),
  );
}

function checkVolumeLimits(
  podAttachments: readonly Attachment[],
  node: NodeInfo,
  snapshot: Snapshot,
): Refusal | null {
  const csiNode = snapshot.objects.csinodes.get(node.name) as CSINode | undefined;
  if (csiNode === undefined || podAttachments.length === 0) return null;
  const attached = node.pods.flatMap((other) => getAttachments(other, snapshot));
  const exceeded = [...getDriverLimits(csiNode)].flatMap(([driver, limit]) => {
    const count = (attachments: readonly Attachment[]) =>
      new Set(
        attachments
          .filter((attachment) => attachment.driver === driver)
          .map(({ handle }) => handle),
      ).size;
    const used = count(attached);
    const request = count([...attached, ...podAttachments]) - used;
    return request > 0 && used + request > limit
      ? { why: 'limit', driver, used, request, limit }
      : [];
  });
  return exceeded.length === 0
    ? null
    : unschedulable('node(s) exceed max volume count', ...exceeded);
}

export const nodeVolumeLimitsDefinition = {
  name: 'NodeVolumeLimits',
  isDefault: true,
  points: FILTER_POINTS,
  optionalPoints: ['preFilter'],
  create: nodeVolumeLimits,
} as const satisfies PluginDefinition;
