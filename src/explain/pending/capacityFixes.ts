/** Suggests fixes for a pod that needs a port, resources or a volume that a node cannot provide. */

import { getPodPriority, withoutPod } from '../../sim/control-plane/scheduler/framework/nodeCache';
import type { Snapshot } from '../../sim/control-plane/scheduler/types';
import { getPodRequests, isScalarResource } from '../../sim/kube/api/helpers/podRequests';
import { toMilliValue, toWholeUnits } from '../../sim/kube/api/quantity';
import type { Pod, Resources } from '../../sim/kube/api/types';
import type { ExplanationValues } from '../../sim/kube/contract/explanation';
import { formatResourceAmount } from '../refusalTexts';
import { applyEditsToObject, createEdit, type FieldPath, formatKubectlCommand } from './edits';
import { isDescribed } from './paste/describedObjects';
import {
  createFix,
  REQUIRED_AFFINITY,
  type RefusalContext,
  type SuggestedFix,
} from './suggestedFix';

export function getContainersWithPaths({ spec }: Pod) {
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({ container, path: ['spec', list, i] })),
  );
}

export function suggestFreeingPort(ctx: RefusalContext): SuggestedFix | null {
  const { pod, refusal } = ctx;
  const port = Number(refusal.operands[0]?.port);
  const portValues = { port, holder: `${refusal.operands[0]?.pod} (${ctx.nodeInfo.name})` };
  const edits = getContainersWithPaths(pod).flatMap(({ container: { ports = [] }, path }) =>
    ports.flatMap(({ hostPort }, i) =>
      hostPort === port ? createEdit(pod, [...path, 'ports', i, 'hostPort']) : [],
    ),
  );
  if (pod.spec.hostNetwork !== true) return createFix('port', portValues, edits);
  // With hostNetwork, every container port is a host port.
  const hostNetworkOff = createEdit(pod, ['spec', 'hostNetwork']);
  return (
    suggestMovingPods(ctx, { port }) ??
    createFix('port', portValues, [hostNetworkOff, ...edits], { isLastResort: true })
  );
}

export function suggestFreeingResources(ctx: RefusalContext): SuggestedFix | null {
  const { pod, refusal } = ctx;
  const reductions = refusal.operands.map((shortage) => suggestSmallerRequest(pod, shortage));
  const needsEviction = reductions.some((fix) => fix?.type !== 'less');
  // Moving pods cannot free more than the node's allocatable amount.
  const oversized = reductions.find(
    (fix) => Number(fix?.values.request) > Number(fix?.values.allocatable),
  );
  return oversized ?? (needsEviction ? suggestMovingPods(ctx) : null) ?? reductions[0] ?? null;
}

/** Cuts the largest requests first, until the total fits. */
function suggestSmallerRequest(pod: Pod, shortage: ExplanationValues): SuggestedFix | null {
  const resource = String(shortage.resource);
  if (resource === 'pods') return null;
  const free = Math.max(0, Number(shortage.allocatable) - Number(shortage.used));
  const parse = resource === 'cpu' ? toMilliValue : toWholeUnits;
  const pageSize = /^hugepages-(.*)/.exec(resource)?.[1];
  const step =
    toWholeUnits(pageSize) ||
    (/^(memory|ephemeral-storage)$/.test(resource) && free >= MIB ? MIB : 1);
  const holders: { path: FieldPath; container: { readonly resources?: Resources } }[] = [
    ...getContainersWithPaths(pod),
    { container: pod.spec, path: ['spec'] },
  ];
  const requests = holders.map(({ container }) => parse(container.resources?.requests?.[resource]));
  const buildEdits = (caps: readonly number[]) =>
    holders.flatMap(({ container, path }, i) => {
      const cap = (caps[i] ?? 0) * step;
      if (cap >= (requests[i] ?? 0)) return [];
      // For resources that cannot be overcommitted, limit and request must be equal.
      const mustSetLimit =
        isScalarResource(resource) && container.resources?.limits?.[resource] !== undefined;
      return (mustSetLimit ? ['requests', 'limits'] : ['requests']).map((list) =>
        createEdit(
          pod,
          [...path, 'resources', list, resource],
          formatResourceAmount(resource, cap),
        ),
      );
    });
  const getTotalRequest = (caps: readonly number[]) => {
    const next = applyEditsToObject(pod, buildEdits(caps)) ?? pod;
    // Containers may not request more than their pod does.
    const variants = next.spec.resources
      ? [next, { ...next, spec: { ...next.spec, resources: {} } }]
      : [next];
    return Math.max(...variants.map((variant) => getPodRequests(variant).requests[resource] ?? 0));
  };
  const maxCap = Math.floor(free / step);
  const fits = (cap: number) => getTotalRequest(requests.map(() => cap)) <= free;
  // Usually cutting only the largest request is enough, and no search is needed.
  const guess = Math.floor((Math.max(...requests) - Number(shortage.request) + free) / step);
  const level =
    guess >= 0 && fits(guess) && !fits(guess + 1) ? guess : findHighest(0, maxCap, fits);
  let caps = requests.map(() => level);
  // An init container runs alone, so it may keep more than containers that run together.
  if (buildEdits(caps).length > 1)
    for (const i of requests.keys())
      caps = caps.with(
        i,
        findHighest(level, maxCap, (cap) => getTotalRequest(caps.with(i, cap)) <= free),
      );
  const remainingRequest = getTotalRequest(caps);
  if (remainingRequest > free) return null;
  const less = Number(shortage.request) - remainingRequest;
  return createFix(
    remainingRequest === 0 ? 'without' : 'less',
    { ...shortage, less },
    buildEdits(caps),
    {
      amount: less / Number(shortage.request),
      isLastResort: remainingRequest === 0,
    },
  );
}

const MIB = 1024 * 1024;

/**
 * Binary search for the highest integer in a range that satisfies a monotonic predicate. Returns
 * the lowest if none does.
 */
function findHighest(from: number, to: number, predicate: (value: number) => boolean): number {
  if (predicate(to)) return to;
  let [low, high] = [from, Math.min(to, 2 ** 50)];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (predicate(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** pkg/apis/scheduling/types.go. */
const SYSTEM_CRITICAL_PRIORITY = 2_000_000_000;

/**
 * Static and DaemonSet pods would return to the same node, and the cluster needs critical pods.
 * `kubectl describe node` does not show whether a pod is one of these.
 */
function isMovable(pod: Pod): boolean {
  const { ownerReferences = [], annotations = {} } = pod.metadata;
  return (
    !isDescribed(pod) &&
    getPodPriority(pod) < SYSTEM_CRITICAL_PRIORITY &&
    !('kubernetes.io/config.mirror' in annotations) &&
    !ownerReferences.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node')
  );
}

function isOwnerless({ metadata }: Pod): boolean {
  return !metadata.ownerReferences?.some(({ controller }) => controller);
}

/** Returns the node that a DaemonSet created this pod for, or '' for any other pod. */
export function getDaemonPodNode({ metadata, spec }: Pod): string {
  if (!metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet')) return '';
  const [term] = spec.affinity?.nodeAffinity?.[REQUIRED_AFFINITY]?.nodeSelectorTerms ?? [];
  return term?.matchFields?.find(({ operator }) => operator === 'In')?.values?.[0] ?? '';
}

/**
 * Removes all movable pods, then puts back the important and small ones while the pod still fits.
 */
export function suggestMovingPods(
  { nodeInfo, refusal, recheck }: RefusalContext,
  portValues: ExplanationValues = {},
): SuggestedFix | null {
  const resource = String(refusal.operands.at(-1)?.resource);
  const getRequest = (pod: Pod) => getPodRequests(pod).requests[resource] ?? 0;
  const movable = nodeInfo.pods
    .filter(isMovable)
    .sort(
      (a, b) =>
        Number(isOwnerless(a)) - Number(isOwnerless(b)) ||
        getPodPriority(a) - getPodPriority(b) ||
        getRequest(b) - getRequest(a),
    );
  const isEnough = (removed: readonly Pod[]) =>
    recheck([], removed.reduce(withoutPod, nodeInfo)) === null;
  const singlePod = movable.find((pod) => isEnough([pod]));
  if (singlePod !== undefined) return createMoveFix([singlePod], portValues);
  if (!isEnough(movable)) return null;
  let removed = movable.slice(
    0,
    1 + findHighest(0, movable.length, (count) => !isEnough(movable.slice(0, count))),
  );
  for (const pod of removed.toReversed()) {
    const fewer = removed.filter((other) => other !== pod);
    if (isEnough(fewer)) removed = fewer;
  }
  return createMoveFix(removed, portValues);
}

function createMoveFix(pods: readonly Pod[], portValues: ExplanationValues = {}): SuggestedFix {
  const ownerless = pods.filter(isOwnerless).map(({ metadata }) => metadata.name);
  const values = {
    ...portValues,
    lost: ownerless.join(', '),
    count: pods.length,
    pod: pods[0]?.metadata.name ?? '',
  };
  return createFix(
    'move',
    values,
    pods.map((pod) => createEdit(pod, [])),
    {
      amount: 1 + pods.length + ownerless.length,
      commands: pods.map(({ metadata }) =>
        formatKubectlCommand('delete', 'pod', '-n', metadata.namespace ?? '', metadata.name),
      ),
    },
  );
}

/** Returns the name of a volume's claim, or undefined if it has none. */
export function getVolumeClaimName(
  { metadata }: Pod,
  volume: Readonly<Record<string, unknown>>,
): string | undefined {
  if (volume.ephemeral !== undefined) return `${metadata.name}-${volume.name}`;
  // It was decoded as a Volume.
  return (volume.persistentVolumeClaim as { readonly claimName: string } | undefined)?.claimName;
}

export function getPlacedPods({ nodes }: Snapshot): Pod[] {
  return [...nodes.values()].flatMap(({ pods }) => pods);
}

/** Handles a ReadWriteOncePod claim that is held by a pod on another node. */
export function suggestMovingClaimHolder({
  pod,
  snapshot,
  recheck,
}: RefusalContext): SuggestedFix | null {
  const getClaimNames = (candidate: Pod) =>
    (candidate.spec.volumes ?? []).flatMap((volume) => getVolumeClaimName(candidate, volume) ?? []);
  const podClaims = getClaimNames(pod);
  const holder = getPlacedPods(snapshot).find(
    (candidate) =>
      candidate.metadata.namespace === pod.metadata.namespace &&
      isMovable(candidate) &&
      getClaimNames(candidate).some((name) => podClaims.includes(name)) &&
      recheck([createEdit(candidate, [])]) === null,
  );
  return holder === undefined ? null : createMoveFix([holder]);
}

const LOCAL_VOLUME_TYPES = [
  'emptyDir',
  'configMap',
  'secret',
  'projected',
  'downwardAPI',
  'hostPath',
];

/** A volume cannot move, so on this node the pod runs without it or not at all. */
export function suggestDroppingVolume({ pod, recheck }: RefusalContext): SuggestedFix | null {
  const candidates = (pod.spec.volumes ?? []).flatMap((volume, i) =>
    LOCAL_VOLUME_TYPES.some((volumeType) => volumeType in volume)
      ? []
      : {
          volume,
          edit: createEdit(pod, ['spec', 'volumes', i], { name: volume.name, emptyDir: {} }),
        },
  );
  const blocking =
    candidates.find(
      (candidate) =>
        recheck(candidates.filter((other) => other !== candidate).map(({ edit }) => edit)) !== null,
    ) ?? candidates[0];
  if (blocking === undefined) return null;
  const claim = getVolumeClaimName(pod, blocking.volume) ?? String(blocking.volume.name);
  return createFix('volume', { claim }, [blocking.edit], { isLastResort: true, amount: 2 });
}
