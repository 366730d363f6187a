/**
 * Pure rules for which pods a DaemonSet needs on which nodes (pkg/controller/daemon: update.go,
 * util).
 */

import { isReady } from '../../../../kube/api/conditions';
import { matchesRequiredNodeAffinity } from '../../../../kube/api/helpers/nodeAffinity';
import { podToleratesTaint } from '../../../../kube/api/helpers/taints';
import { isPodTerminal } from '../../../../kube/api/pods';
import { parseTime } from '../../../../kube/api/time';
import type {
  DaemonSet,
  Node,
  Pod,
  PodSpec,
  PodTemplate,
  Toleration,
} from '../../../../kube/api/types';
import type { SyncContext } from '../../../../kube/controller-runtime/controller';
import { getTimeUntilAvailable, isPodActive } from '../../../../kube/controller-runtime/pods';
import { getRevisionHash, REVISION_HASH_LABEL } from '../controllerRevisions';
import { resolveIntOrPercent } from '../deployment/rollout';

/** Whether a daemon pod should start on a node, and whether an existing one may stay. */
interface NodeFit {
  readonly shouldRun: boolean;
  /** A NoSchedule taint blocks new pods but lets an existing one stay. */
  readonly shouldContinueRunning: boolean;
}

/** A node and the daemon pods that target it: bound pods first, then by age. */
export interface DaemonNodeEntry extends NodeFit {
  readonly node: string;
  /** The node no longer exists, but pods still target it. */
  readonly isGone: boolean;
  readonly pods: readonly Pod[];
}

/** The inputs of one sync. */
export interface DaemonSetSnapshot extends Pick<SyncContext, 'now' | 'epoch'> {
  readonly daemonSet: DaemonSet;
  /** Hash of the current template. */
  readonly hash: string;
  readonly nodeEntries: readonly DaemonNodeEntry[];
}

export interface DaemonPodPlan {
  /** Names of the nodes that need a pod. */
  readonly create: readonly string[];
  readonly remove: readonly Pod[];
}

/** Resources and ports are left to the scheduler (NodeShouldRunDaemonPod). */
export function checkNodeFit(template: PodSpec, node: Node): NodeFit {
  const pod = { spec: withDaemonTolerations(template) };
  const matchesNode =
    ['', node.metadata.name].includes(template.nodeName ?? '') &&
    matchesRequiredNodeAffinity(pod, node);
  const effects = (node.spec?.taints ?? [])
    .filter((taint) => !podToleratesTaint(pod, taint))
    .map(({ effect }) => effect);
  const shouldContinueRunning = matchesNode && !effects.includes('NoExecute');
  return {
    shouldRun: shouldContinueRunning && !effects.includes('NoSchedule'),
    shouldContinueRunning,
  };
}

const DAEMON_TOLERATIONS = [
  ['not-ready', 'NoExecute'],
  ['unreachable', 'NoExecute'],
  ['disk-pressure', 'NoSchedule'],
  ['memory-pressure', 'NoSchedule'],
  ['pid-pressure', 'NoSchedule'],
  ['unschedulable', 'NoSchedule'],
  ['network-unavailable', 'NoSchedule'],
] as const;

/**
 * A daemon pod is useless on any other node, so it tolerates its node's problems indefinitely
 * (AddOrUpdateDaemonPodTolerations).
 */
function withDaemonTolerations(spec: PodSpec): PodSpec {
  const tolerations = [...(spec.tolerations ?? [])];
  for (const [name, effect] of DAEMON_TOLERATIONS) {
    if (name === 'network-unavailable' && spec.hostNetwork !== true) continue;
    const key = `node.kubernetes.io/${name}`;
    const isSame = (toleration: Toleration) =>
      toleration.key === key && toleration.effect === effect && toleration.operator === 'Exists';
    const index = tolerations.findIndex(isSame);
    tolerations[index < 0 ? tolerations.length : index] = { key, operator: 'Exists', effect };
  }
  return { ...spec, tolerations };
}

const TEMPLATE_GENERATION_LABEL = 'pod-template-generation';
const REQUIRED_AFFINITY = 'requiredDuringSchedulingIgnoredDuringExecution';

function getTemplateGeneration({ metadata }: DaemonSet): string | undefined {
  return metadata.annotations?.['deprecated.daemonset.template.generation'];
}

/**
 * Builds a pod template whose node affinity allows only one node. The scheduler binds the pod like
 * any other.
 */
export function buildDaemonPodTemplate(
  { daemonSet, hash }: DaemonSetSnapshot,
  node: string,
): PodTemplate {
  const { metadata, spec } = daemonSet.spec.template;
  const generation = getTemplateGeneration(daemonSet);
  const labels = {
    ...metadata?.labels,
    [REVISION_HASH_LABEL]: hash,
    ...(generation !== undefined && { [TEMPLATE_GENERATION_LABEL]: generation }),
  };
  const term = { matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] } as const;
  const nodeAffinity = {
    ...spec.affinity?.nodeAffinity,
    [REQUIRED_AFFINITY]: { nodeSelectorTerms: [term] },
  };
  return {
    metadata: { ...metadata, labels },
    spec: { ...withDaemonTolerations(spec), affinity: { ...spec.affinity, nodeAffinity } },
  };
}

/** Returns '' if the pod targets no node or several (GetTargetNodeName). */
function getTargetNodeName({ spec }: Pod): string {
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED_AFFINITY]?.nodeSelectorTerms ?? [];
  const nameRequirement = terms
    .flatMap(({ matchFields = [] }) => matchFields)
    .find(({ key, operator }) => key === 'metadata.name' && operator === 'In');
  const [only = '', ...others] = nameRequirement?.values ?? [];
  return spec.nodeName || (others.length === 0 ? only : '');
}

export function isNotTerminating({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp === undefined;
}

export function groupDaemonPodsByNode(
  daemonSet: DaemonSet,
  nodes: readonly Node[],
  pods: readonly Pod[],
): DaemonNodeEntry[] {
  const byNode = new Map<string, Pod[]>(nodes.map(({ metadata }) => [metadata.name, []]));
  // A deleted pod still counts until its containers have terminated.
  for (const pod of pods
    .filter((candidate) => isNotTerminating(candidate) || !isPodTerminal(candidate))
    .sort(compareBoundThenOldest)) {
    const node = getTargetNodeName(pod);
    if (node !== '') byNode.set(node, [...(byNode.get(node) ?? []), pod]);
  }
  return [...byNode].map(([name, nodePods], i) => {
    const node = nodes[i];
    const fit =
      node === undefined
        ? { shouldRun: false, shouldContinueRunning: false }
        : checkNodeFit(daemonSet.spec.template.spec, node);
    return { ...fit, node: name, isGone: node === undefined, pods: nodePods };
  });
}

function compareBoundThenOldest(a: Pod, b: Pod): number {
  return (
    Number(!a.spec.nodeName) - Number(!b.spec.nodeName) ||
    parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp) ||
    (a.metadata.name < b.metadata.name ? -1 : 1)
  );
}

function isUpdated({ daemonSet, hash }: DaemonSetSnapshot, pod: Pod): boolean {
  const generation = getTemplateGeneration(daemonSet);
  return (
    getRevisionHash(pod) === hash ||
    (generation !== undefined && pod.metadata.labels?.[TEMPLATE_GENERATION_LABEL] === generation)
  );
}

function isAvailable(snapshot: DaemonSetSnapshot, pod: Pod | undefined): boolean {
  return (
    pod !== undefined &&
    getTimeUntilAvailable(pod, snapshot.daemonSet.spec.minReadySeconds ?? 0, snapshot) === 0
  );
}

/** A node may have one pod of the current template and one older pod. `extra` holds any others. */
function splitPodsByRevision(snapshot: DaemonSetSnapshot, pods: readonly Pod[]) {
  const updated = pods.find((pod) => isUpdated(snapshot, pod));
  const old = pods.find((pod) => !isUpdated(snapshot, pod));
  return { updated, old, extra: pods.filter((pod) => pod !== updated && pod !== old) };
}

/**
 * Resolves maxSurge and maxUnavailable. Percentages refer to the desired node count and round up.
 */
export function resolveDaemonUpdateLimits(
  { spec: { updateStrategy } }: DaemonSet,
  desired: number,
) {
  const { type, rollingUpdate = {} } = updateStrategy;
  const { maxSurge = 0, maxUnavailable = 0 } = type === 'RollingUpdate' ? rollingUpdate : {};
  const surge = resolveIntOrPercent(maxSurge, desired, Math.ceil) ?? 0;
  const unavailable = resolveIntOrPercent(maxUnavailable, desired, Math.ceil) ?? 0;
  return { surge, unavailable };
}

/** If both limits are 0, one node at a time is updated (updatedDesiredNodeCounts). */
export function getDaemonUpdateLimits(daemonSet: DaemonSet, desired: number) {
  const { surge, unavailable } = resolveDaemonUpdateLimits(daemonSet, desired);
  return { surge, unavailable: desired > 0 && surge + unavailable === 0 ? 1 : unavailable };
}

/**
 * Plans one pod per node, of any revision (podsShouldBeOnNode). The caller handles terminated pods.
 */
export function planOnePodPerNode(snapshot: DaemonSetSnapshot): DaemonPodPlan {
  const maySurge = getDaemonUpdateLimits(snapshot.daemonSet, 1).surge > 0;
  const needsPod = ({ shouldRun, pods }: DaemonNodeEntry) =>
    shouldRun && (maySurge ? !pods.some(isPodActive) : pods.length === 0);
  const getExcessPods = ({ isGone, shouldContinueRunning, pods }: DaemonNodeEntry): Pod[] => {
    // The pod garbage collector deletes the bound ones.
    if (isGone) return pods.filter(({ spec }) => !spec.nodeName);
    if (!shouldContinueRunning) return pods.filter(isNotTerminating);
    if (!maySurge) return pods.filter(isPodActive).slice(1);
    const { updated, old, extra } = splitPodsByRevision(snapshot, pods.filter(isPodActive));
    return updated && old && (!isReady(old) || isAvailable(snapshot, updated))
      ? [...extra, old]
      : extra;
  };
  return {
    create: snapshot.nodeEntries.filter(needsPod).map(({ node }) => node),
    remove: snapshot.nodeEntries.flatMap(getExcessPods),
  };
}

function splitNodesByRevision(snapshot: DaemonSetSnapshot) {
  return snapshot.nodeEntries
    .filter(({ shouldRun, pods }) => shouldRun || pods.length > 0)
    .map((entry) => ({
      ...entry,
      ...splitPodsByRevision(snapshot, entry.pods.filter(isNotTerminating)),
    }));
}

/** Counts the nodes that do not have exactly one pod that is available. */
export function countUnavailableNodes(snapshot: DaemonSetSnapshot): number {
  return splitNodesByRevision(snapshot).filter(({ pods }) => {
    const [only, ...others] = pods.filter(isNotTerminating);
    return others.length > 0 || !isAvailable(snapshot, only);
  }).length;
}

/**
 * Plans the next step of a RollingUpdate. An unavailable old pod is replaced regardless of the
 * limits.
 */
export function planRollingUpdate(snapshot: DaemonSetSnapshot): DaemonPodPlan {
  const desired = snapshot.nodeEntries.filter(({ shouldRun }) => shouldRun).length;
  const { surge, unavailable } = getDaemonUpdateLimits(snapshot.daemonSet, desired);
  const pairs = splitNodesByRevision(snapshot);
  const withoutExtras = pairs.filter(({ extra }) => extra.length === 0);
  const outdated = withoutExtras.filter(
    ({ old, updated }) => old !== undefined && updated === undefined,
  );
  const unavailableOld = outdated.filter(({ old }) => !isAvailable(snapshot, old));
  const availableOld = outdated.filter(({ old }) => isAvailable(snapshot, old));
  const getOldPods = (entries: typeof pairs) => entries.flatMap(({ old }) => old ?? []);
  if (surge === 0)
    return {
      create: [],
      remove: getOldPods([
        ...unavailableOld,
        ...takeUpTo(unavailable - countUnavailableNodes(snapshot), availableOld),
      ]),
    };
  const withBothPods = withoutExtras.filter(
    ({ old, updated }) => old !== undefined && updated !== undefined,
  );
  const replaced = withBothPods.filter(({ updated }) => isAvailable(snapshot, updated));
  const surging = pairs.length - withoutExtras.length + withBothPods.length - replaced.length;
  // A node that should no longer run the pod keeps it until enough pods are available elsewhere.
  const spare =
    withoutExtras.filter(({ old, updated }) => isAvailable(snapshot, old ?? updated)).length -
    desired;
  const pickNodes = (budget: number, shouldRun: boolean) => [
    ...unavailableOld.filter((entry) => entry.shouldRun === shouldRun),
    ...takeUpTo(
      budget,
      availableOld.filter((entry) => entry.shouldRun === shouldRun),
    ),
  ];
  return {
    create: pickNodes(surge - surging, true).map(({ node }) => node),
    remove: getOldPods([...replaced, ...pickNodes(spare, false)]),
  };
}

function takeUpTo<T>(count: number, items: readonly T[]): T[] {
  return items.slice(0, Math.max(0, count));
}

/** Each node counts by its first pod. Three of the counts are omitted when 0, as in Go. */
export function calculateDaemonSetStatus(
  snapshot: DaemonSetSnapshot,
  observedGeneration = 0,
): DaemonSet['status'] {
  const { nodeEntries, daemonSet } = snapshot;
  const desired = nodeEntries.filter(({ shouldRun }) => shouldRun);
  const pods = desired.flatMap(({ pods: [firstPod] }) => firstPod ?? []);
  const updatedCount = pods.filter((pod) => isUpdated(snapshot, pod)).length;
  const available = pods.filter((pod) => isAvailable(snapshot, pod)).length;
  const { collisionCount, conditions } = daemonSet.status ?? {};
  return {
    currentNumberScheduled: pods.length,
    numberMisscheduled: nodeEntries.filter(
      (entry) => !entry.isGone && !entry.shouldRun && entry.pods.length > 0,
    ).length,
    desiredNumberScheduled: desired.length,
    numberReady: pods.filter(isReady).length,
    ...(observedGeneration > 0 && { observedGeneration }),
    ...(updatedCount > 0 && { updatedNumberScheduled: updatedCount }),
    ...(available > 0 && { numberAvailable: available }),
    ...(available < desired.length && { numberUnavailable: desired.length - available }),
    ...(collisionCount !== undefined && { collisionCount }),
    ...(conditions !== undefined && { conditions }),
  };
}
