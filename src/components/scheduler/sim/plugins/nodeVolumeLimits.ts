import { type CSINode, claimsOf, driverOf, MIGRATED } from '../../../../kube/storage';
import type { Pod } from '../../../../kube/types';
import type { NodeInfo, Refusal, Snapshot } from '../../types';
import { type PluginFactory, unschedulable } from '../framework';
import { FILTERS, type PluginDefinition } from '../pluginDefinition';
import { claimIn, classIn, isOwnClaim, volumeIn } from '../volumes';

/** A driver attaches only so many volumes to a node, as its CSINode says (plugins/nodevolumelimits/csi.go). */
export const nodeVolumeLimits: PluginFactory = () => ({
  name: 'NodeVolumeLimits',
  wokenBy: [
    { resource: 'CSINode', actions: ['Add'] },
    {
      resource: 'CSINode',
      actions: ['Update'],
      hint: (_, { before, after }) =>
        [...limitsOf(after as CSINode)].some(
          ([driver, limit]) => limit > (limitsOf(before as CSINode).get(driver) ?? 0),
        ),
    },
    {
      resource: 'AssignedPod',
      actions: ['Delete'],
      hint: (_, { before }) => attaches(before as Pod),
    },
    { resource: 'PersistentVolumeClaim', actions: ['Add'], hint: isOwnClaim },
  ],
  preFilter: (pod, snapshot) => {
    if (!attaches(pod)) return 'skip';
    const own = attachmentsOf(pod, snapshot);
    return { filter: (node) => excess(own, node, snapshot) };
  },
});

interface Attachment {
  readonly driver: string;
  /** Pods that share a volume count it once. */
  readonly handle: string;
}

function attaches(pod: Pod): boolean {
  return (
    claimsOf(pod).length > 0 || (pod.spec.volumes ?? []).some((one) => oldDisks(one).length > 0)
  );
}

function oldDisks(volume: object): Attachment[] {
  const found = MIGRATED.find(([field]) => field in volume);
  if (found === undefined) return [];
  const [field, id, , driver] = found;
  return [{ driver, handle: String(Object(volume)[field]?.[id]) }];
}

function attachmentsOf(pod: Pod, snapshot: Snapshot): Attachment[] {
  const claimed = claimsOf(pod).flatMap(({ key }): Attachment | Attachment[] => {
    const claim = claimIn(snapshot, key);
    const spec = volumeIn(snapshot, claim?.spec.volumeName)?.spec;
    if (spec !== undefined)
      return spec.csi ? { driver: spec.csi.driver, handle: spec.csi.volumeHandle } : oldDisks(spec);
    // A volume that is still to be made will be its class's.
    const maker = claim && classIn(snapshot, claim);
    return maker ? { driver: driverOf(maker), handle: `claim ${key}` } : [];
  });
  return [...claimed, ...(pod.spec.volumes ?? []).flatMap(oldDisks)];
}

function limitsOf({ spec }: CSINode): ReadonlyMap<string, number> {
  return new Map(
    (spec.drivers ?? []).flatMap(({ name, allocatable }) =>
      allocatable?.count === undefined ? [] : [[name, allocatable.count]],
    ),
  );
}

function excess(own: readonly Attachment[], node: NodeInfo, snapshot: Snapshot): Refusal | null {
  const drivers = snapshot.objects.csinodes.get(node.name) as CSINode | undefined;
  if (drivers === undefined || own.length === 0) return null;
  const attached = node.pods.flatMap((other) => attachmentsOf(other, snapshot));
  const over = [...limitsOf(drivers)].flatMap(([driver, limit]) => {
    const count = (all: readonly Attachment[]) =>
      new Set(all.filter((one) => one.driver === driver).map(({ handle }) => handle)).size;
    const used = count(attached);
    const request = count([...attached, ...own]) - used;
    return request > 0 && used + request > limit
      ? { why: 'limit', driver, used, request, limit }
      : [];
  });
  return over.length === 0 ? null : unschedulable('node(s) exceed max volume count', ...over);
}

export const nodeVolumeLimitsDefinition = {
  name: 'NodeVolumeLimits',
  isDefault: true,
  points: FILTERS,
  optionalPoints: ['preFilter'],
  create: nodeVolumeLimits,
} as const satisfies PluginDefinition;
