import { parseTime } from '../../../../kube/time';
import type {
  DaemonSet,
  Node,
  Pod,
  PodSpec,
  PodTemplate,
  Toleration,
} from '../../../../kube/types';
import { isWanted } from '../../../scheduler/sim/plugins/nodeAffinity';
import { tolerates } from '../../../scheduler/sim/taints';
import { hashOf, REVISION_HASH } from '../controllerRevisions';
import { partOf } from '../deployment/rollout';
import { hasEnded, isActive, isReady, untilAvailable } from '../machinery/pods';
import type { SyncContext } from '../machinery/syncing';

/** Which pods a DaemonSet wants where: rules without requests (pkg/controller/daemon: update.go, util). */

interface Fit {
  readonly shouldRun: boolean;
  /** A NoSchedule taint keeps new pods off, and leaves the one that is there. */
  readonly shouldContinueRunning: boolean;
}

/** A node with the pods that are meant for it: those that are bound first, then by age. */
export interface Post extends Fit {
  readonly node: string;
  /** Only pods still name it. */
  readonly isGone: boolean;
  readonly pods: readonly Pod[];
}

/** What one sync goes by. */
export interface Survey extends Pick<SyncContext, 'now' | 'epoch'> {
  readonly set: DaemonSet;
  /** Of its template as it is now. */
  readonly hash: string;
  readonly posts: readonly Post[];
}

export interface Plan {
  /** Names of nodes. */
  readonly create: readonly string[];
  readonly remove: readonly Pod[];
}

/** Room and ports are for the scheduler to judge (NodeShouldRunDaemonPod). */
export function fitOf(template: PodSpec, node: Node): Fit {
  const pod = { spec: hardened(template) };
  const isMeant = ['', node.metadata.name].includes(template.nodeName ?? '') && isWanted(pod, node);
  const effects = (node.spec?.taints ?? [])
    .filter((taint) => !tolerates(pod, taint))
    .map(({ effect }) => effect);
  const shouldContinueRunning = isMeant && !effects.includes('NoExecute');
  return {
    shouldRun: shouldContinueRunning && !effects.includes('NoSchedule'),
    shouldContinueRunning,
  };
}

const BORNE = [
  ['not-ready', 'NoExecute'],
  ['unreachable', 'NoExecute'],
  ['disk-pressure', 'NoSchedule'],
  ['memory-pressure', 'NoSchedule'],
  ['pid-pressure', 'NoSchedule'],
  ['unschedulable', 'NoSchedule'],
  ['network-unavailable', 'NoSchedule'],
] as const;

/** It would be of no use elsewhere, so it bears its node's troubles for ever (AddOrUpdateDaemonPodTolerations). */
function hardened(spec: PodSpec): PodSpec {
  const tolerations = [...(spec.tolerations ?? [])];
  for (const [name, effect] of BORNE) {
    if (name === 'network-unavailable' && spec.hostNetwork !== true) continue;
    const key = `node.kubernetes.io/${name}`;
    const isSame = (one: Toleration) =>
      one.key === key && one.effect === effect && one.operator === 'Exists';
    const at = tolerations.findIndex(isSame);
    tolerations[at < 0 ? tolerations.length : at] = { key, operator: 'Exists', effect };
  }
  return { ...spec, tolerations };
}

const GENERATION = 'pod-template-generation';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

function generationOf({ metadata }: DaemonSet): string | undefined {
  return metadata.annotations?.['deprecated.daemonset.template.generation'];
}

/** The scheduler binds it like any other: its affinity leaves one node only. */
export function templateFor({ set, hash }: Survey, node: string): PodTemplate {
  const { metadata, spec } = set.spec.template;
  const generation = generationOf(set);
  const labels = {
    ...metadata?.labels,
    [REVISION_HASH]: hash,
    ...(generation !== undefined && { [GENERATION]: generation }),
  };
  const term = { matchFields: [{ key: 'metadata.name', operator: 'In', values: [node] }] } as const;
  const nodeAffinity = {
    ...spec.affinity?.nodeAffinity,
    [REQUIRED]: { nodeSelectorTerms: [term] },
  };
  return {
    metadata: { ...metadata, labels },
    spec: { ...hardened(spec), affinity: { ...spec.affinity, nodeAffinity } },
  };
}

/** '' = it names none, or several (GetTargetNodeName). */
function targetOf({ spec }: Pod): string {
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [];
  const named = terms
    .flatMap(({ matchFields = [] }) => matchFields)
    .find(({ key, operator }) => key === 'metadata.name' && operator === 'In');
  const [only = '', ...more] = named?.values ?? [];
  return spec.nodeName || (more.length === 0 ? only : '');
}

export function isStaying({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp === undefined;
}

export function postsOf(set: DaemonSet, nodes: readonly Node[], pods: readonly Pod[]): Post[] {
  const byNode = new Map<string, Pod[]>(nodes.map(({ metadata }) => [metadata.name, []]));
  // One that was deleted holds its place until its containers have ended.
  for (const pod of pods.filter((one) => isStaying(one) || !hasEnded(one)).sort(bySeniority)) {
    const node = targetOf(pod);
    if (node !== '') byNode.set(node, [...(byNode.get(node) ?? []), pod]);
  }
  return [...byNode].map(([name, own], i) => {
    const node = nodes[i];
    const fit =
      node === undefined
        ? { shouldRun: false, shouldContinueRunning: false }
        : fitOf(set.spec.template.spec, node);
    return { ...fit, node: name, isGone: node === undefined, pods: own };
  });
}

function bySeniority(a: Pod, b: Pod): number {
  return (
    Number(!a.spec.nodeName) - Number(!b.spec.nodeName) ||
    parseTime(a.metadata.creationTimestamp) - parseTime(b.metadata.creationTimestamp) ||
    (a.metadata.name < b.metadata.name ? -1 : 1)
  );
}

function isUpdated({ set, hash }: Survey, pod: Pod): boolean {
  const generation = generationOf(set);
  return (
    hashOf(pod) === hash ||
    (generation !== undefined && pod.metadata.labels?.[GENERATION] === generation)
  );
}

function isAvailable(survey: Survey, pod: Pod | undefined): boolean {
  return (
    pod !== undefined && untilAvailable(pod, survey.set.spec.minReadySeconds ?? 0, survey) === 0
  );
}

/** A node may have one pod of the newest template and one of another; `extra` are the rest. */
function pairOf(survey: Survey, pods: readonly Pod[]) {
  const fresh = pods.find((pod) => isUpdated(survey, pod));
  const old = pods.find((pod) => !isUpdated(survey, pod));
  return { fresh, old, extra: pods.filter((pod) => pod !== fresh && pod !== old) };
}

/** Percentages of the nodes that should run it, rounded up. */
export function boundsOf({ spec: { updateStrategy } }: DaemonSet, desired: number) {
  const { type, rollingUpdate = {} } = updateStrategy;
  const { maxSurge = 0, maxUnavailable = 0 } = type === 'RollingUpdate' ? rollingUpdate : {};
  const surge = partOf(maxSurge, desired, Math.ceil) ?? 0;
  const unavailable = partOf(maxUnavailable, desired, Math.ceil) ?? 0;
  return { surge, unavailable: desired > 0 && surge + unavailable === 0 ? 1 : unavailable };
}

/** One pod for each node, of whichever version (podsShouldBeOnNode). Those that have ended are the caller's. */
export function staffing(survey: Survey): Plan {
  const maySurge = boundsOf(survey.set, 1).surge > 0;
  const isVacant = ({ shouldRun, pods }: Post) =>
    shouldRun && (maySurge ? !pods.some(isActive) : pods.length === 0);
  const surplus = ({ isGone, shouldContinueRunning, pods }: Post): Pod[] => {
    // The bound ones are for the pod garbage collector.
    if (isGone) return pods.filter(({ spec }) => !spec.nodeName);
    if (!shouldContinueRunning) return pods.filter(isStaying);
    if (!maySurge) return pods.filter(isActive).slice(1);
    const { fresh, old, extra } = pairOf(survey, pods.filter(isActive));
    return fresh && old && (!isReady(old) || isAvailable(survey, fresh)) ? [...extra, old] : extra;
  };
  return {
    create: survey.posts.filter(isVacant).map(({ node }) => node),
    remove: survey.posts.flatMap(surplus),
  };
}

function pairsOf(survey: Survey) {
  return survey.posts
    .filter(({ shouldRun, pods }) => shouldRun || pods.length > 0)
    .map((post) => ({ ...post, ...pairOf(survey, post.pods.filter(isStaying)) }));
}

/** Nodes that do not have exactly one pod, an available one. */
export function countUnavailable(survey: Survey): number {
  return pairsOf(survey).filter(({ pods }) => {
    const [only, ...more] = pods.filter(isStaying);
    return more.length > 0 || !isAvailable(survey, only);
  }).length;
}

/** The next step of a RollingUpdate. An old pod that does no work anyway need not wait for its turn. */
export function rolling(survey: Survey): Plan {
  const desired = survey.posts.filter(({ shouldRun }) => shouldRun).length;
  const { surge, unavailable } = boundsOf(survey.set, desired);
  const pairs = pairsOf(survey);
  const tidy = pairs.filter(({ extra }) => extra.length === 0);
  const due = tidy.filter(({ old, fresh }) => old !== undefined && fresh === undefined);
  const broken = due.filter(({ old }) => !isAvailable(survey, old));
  const working = due.filter(({ old }) => isAvailable(survey, old));
  const oldOf = (some: typeof pairs) => some.flatMap(({ old }) => old ?? []);
  if (surge === 0)
    return {
      create: [],
      remove: oldOf([...broken, ...upTo(unavailable - countUnavailable(survey), working)]),
    };
  const doubled = tidy.filter(({ old, fresh }) => old !== undefined && fresh !== undefined);
  const relieved = doubled.filter(({ fresh }) => isAvailable(survey, fresh));
  const surging = pairs.length - tidy.length + doubled.length - relieved.length;
  // A node that is to have none any more keeps its pod until enough are available elsewhere.
  const spare = tidy.filter(({ old, fresh }) => isAvailable(survey, old ?? fresh)).length - desired;
  const first = (room: number, shouldRun: boolean) => [
    ...broken.filter((post) => post.shouldRun === shouldRun),
    ...upTo(
      room,
      working.filter((post) => post.shouldRun === shouldRun),
    ),
  ];
  return {
    create: first(surge - surging, true).map(({ node }) => node),
    remove: oldOf([...relieved, ...first(spare, false)]),
  };
}

function upTo<T>(count: number, all: readonly T[]): T[] {
  return all.slice(0, Math.max(0, count));
}

/** Each node counts by its senior pod. Three of the numbers are left out when they are 0, as Go writes them. */
export function statusOf(survey: Survey, observedGeneration = 0): DaemonSet['status'] {
  const { posts, set } = survey;
  const wanted = posts.filter(({ shouldRun }) => shouldRun);
  const pods = wanted.flatMap(({ pods: [senior] }) => senior ?? []);
  const updated = pods.filter((pod) => isUpdated(survey, pod)).length;
  const available = pods.filter((pod) => isAvailable(survey, pod)).length;
  const { collisionCount, conditions } = set.status ?? {};
  return {
    currentNumberScheduled: pods.length,
    numberMisscheduled: posts.filter((one) => !one.isGone && !one.shouldRun && one.pods.length > 0)
      .length,
    desiredNumberScheduled: wanted.length,
    numberReady: pods.filter(isReady).length,
    ...(observedGeneration > 0 && { observedGeneration }),
    ...(updated > 0 && { updatedNumberScheduled: updated }),
    ...(available > 0 && { numberAvailable: available }),
    ...(available < wanted.length && { numberUnavailable: wanted.length - available }),
    ...(collisionCount !== undefined && { collisionCount }),
    ...(conditions !== undefined && { conditions }),
  };
}
