/** Diagnoses why a pod in a cluster dump is pending. */

import { findClosestMatch } from '../../sim/base/text/suggest';
import {
  buildSnapshotFromObjects,
  reviewScheduling,
} from '../../sim/cluster/inspection/scheduler/review';
import { findFeasibleNodes } from '../../sim/control-plane/scheduler/framework/algorithm';
import { joinMessageParts } from '../../sim/control-plane/scheduler/framework/fitError';
import { getPodPriority } from '../../sim/control-plane/scheduler/framework/nodeCache';
import { buildProfile } from '../../sim/control-plane/scheduler/framework/profile';
import type { SchedulingReview, Snapshot } from '../../sim/control-plane/scheduler/types';
import { getObjectKey } from '../../sim/kube/api/api';
import { DEFAULT_VERSION, type Release } from '../../sim/kube/api/release';
import {
  getPodClaims,
  type PersistentVolumeClaim,
  SELECTED_NODE_ANNOTATION,
} from '../../sim/kube/api/storage';
import { parseTime } from '../../sim/kube/api/time';
import type { Node, Pod } from '../../sim/kube/api/types';
import { getDaemonPodNode } from './capacityFixes';
import {
  type CommonCause,
  findCommonCause,
  formatFirstFew,
  getQuickDiagnosis,
} from './commonCause';
import { type DeferredResize, findDeferredResizes } from './deferredResizes';
import { type Dump, filterByKind, isHandwritten, type ProgressTask, runToCompletion } from './dump';
import {
  type DumpGap,
  findGaps,
  findProfile,
  findUncheckedReason,
  getRecordedMessage,
  getRecordedReasons,
  HARMLESS_GAPS,
  STAGES_HIDDEN_BY_GAP,
  usesUnknownScheduler,
  withoutUncheckableVolumes,
} from './dumpGaps';
import { parseFailedMessage, recognizeReason } from './failedMessage';
import { KNOWN_REASONS, type RecognizedReason } from './knownReasons';
import { isDescribed } from './paste/describedObjects';
import { type AnsweredSubject, findPodEvents } from './paste/pasteAnswer';
import {
  findRemedies,
  groupIdenticalRemedies,
  type Remedy,
  type SchedulingSearch,
} from './remedies';

/** Why one pod of a dump is pending, or that it is not, as plain data. */
export interface Diagnosis {
  /** Pod key, such as `default/web`. */
  readonly key: string;
  readonly state: DiagnosedState;
  /**
   * The node that the pod is bound to, is nominated for, or would get. '' if there is none or the
   * choice is random.
   */
  readonly node: string;
  /**
   * Detail of the state: the gates, the scheduler name, the kubelet's reason, the victims, or the
   * recorded reason.
   */
  readonly detail: string;
  /** A bound pod is reviewed as if it were being scheduled again. */
  readonly review: SchedulingReview;
  readonly feasible: readonly string[];
  readonly message: string;
  /**
   * The message of the pod's own PodScheduled condition, or null unless that condition is False.
   */
  readonly recorded: {
    readonly message: string;
    /** `unknown` if the dump has no nodes, so that there is no message to compare it with. */
    readonly differs: 'no' | 'inWords' | 'yes' | 'unknown';
  } | null;
  /** The pod's events and status, if they say more than the diagnosis. */
  readonly events: AnsweredSubject | null;
  readonly cause: CommonCause | null;
  /** Other pods' deferred resizes, which take up what the pod lacks. */
  readonly resizes: readonly DeferredResize[];
  /** The only node that a DaemonSet's pod can use, otherwise ''. */
  readonly ownNode: string;
  /** The recorded reason could not be checked, so any remedy or winning node would be a guess. */
  readonly isWithheld: boolean;
  /** The pod exists in the cluster, but no scheduler has written to it. */
  readonly isUnseen: boolean;
  /** The pod names a node that is not among the dump's, and no kubelet has reported on it. */
  readonly isNodeMissing: boolean;
  /**
   * The dump has the kinds that only the long command fetches, so suggesting that command would add
   * nothing.
   */
  readonly isFullDump: boolean;
  /** Smallest first. Nodes that need the same remedy share a row. */
  readonly remedies: readonly (readonly Remedy[])[];
  readonly gaps: readonly DumpGap[];
  /** Whether no gap can hide a rejection. */
  readonly isCertain: boolean;
  /**
   * Replicas that the pod's workload manifest requests, or null if it is not from such a manifest.
   */
  readonly wanted: number | null;
}

export type DiagnosedState =
  | 'unschedulable'
  | 'fits'
  /**
   * No filter rejects the pod here, but its own condition does, for a reason that could not be
   * checked.
   */
  | 'refused'
  /** The pod has waited, and no scheduler has looked at it. */
  | 'unseen'
  /** Other pods would have to be preempted for it, or already are. */
  | 'preempts'
  | 'nominated'
  | 'gated'
  /**
   * The pod names a scheduler that the dump shows no trace of, or one that is active with unknown
   * rules.
   */
  | 'noScheduler'
  | 'otherScheduler'
  | 'noNodes'
  /** Pending although it has a node. */
  | 'starting'
  | 'placed'
  | 'ended'
  | 'deleted';

const DEFAULT_RELEASE: Release = { ...DEFAULT_VERSION, featureGates: {} };

export function getDumpRelease(dump: Dump): Release {
  return dump.release ?? DEFAULT_RELEASE;
}

/** Returns the dump's pods, and those that its workloads would create. */
export function getDumpPods({ objects, templates }: Dump): readonly Pod[] {
  return [...filterByKind<Pod>(objects, 'Pod'), ...templates.map(({ pod }) => pod)];
}

/**
 * Finds a pod by `web`, `shop/web`, `pod/web` or `deployment/web`. Without a unique match, returns
 * the keys of likely candidates.
 */
export function findPod(dump: Dump, query: string): Pod | string[] {
  const pods = getDumpPods(dump);
  const name = query.replace(/(^|\/)(pods?|po)\//, '$1').replace(/(^|\/)deploy\//, '$1deployment/');
  const getBareName = ({ metadata }: Pod) => metadata.name.replace(/.*\//, '');
  const matchers: readonly ((pod: Pod) => boolean)[] = [
    (pod) => getObjectKey(pod) === query || getObjectKey(pod) === name,
    (pod) => pod.metadata.name === name,
    (pod) => getBareName(pod) === name || `${pod.metadata.namespace}/${getBareName(pod)}` === name,
  ];
  for (const matcher of matchers) {
    const [match, ...others] = pods.filter(matcher);
    if (match !== undefined)
      return others.length === 0 ? match : [match, ...others].map(getObjectKey);
  }
  const last = name.replace(/.*\//, '');
  const suggestion = findClosestMatch(last, pods.map(getBareName));
  return pods
    .filter((pod) => getBareName(pod) === suggestion || getBareName(pod).includes(last))
    .map(getObjectKey);
}

export function diagnose(dump: Dump, pod: Pod, release = getDumpRelease(dump)): Diagnosis {
  const search = buildSearch(dump, pod, release);
  return runToCompletion(withRemedies(diagnoseWithoutRemedies(dump, pod, search), search));
}

export function* withRemedies(
  diagnosis: Diagnosis,
  search: SchedulingSearch,
): ProgressTask<Diagnosis> {
  const { isWithheld, isNodeMissing, isUnseen, feasible } = diagnosis;
  // No change to a node helps a pod that waits for something else.
  if (isWithheld || isNodeMissing || (isUnseen && feasible.length > 0)) return diagnosis;
  const remedies = yield* findRemedies(search, diagnosis.review);
  const preferredNodes = new Set(diagnosis.cause?.nodes);
  const rank = ({ node, stuck }: Remedy) => Number(stuck !== null || !preferredNodes.has(node));
  return {
    ...diagnosis,
    remedies: groupIdenticalRemedies(remedies.toSorted((a, b) => rank(a) - rank(b))),
  };
}

/** Computes everything except the remedies, which take many times longer. */
export function diagnoseWithoutRemedies(dump: Dump, pod: Pod, search: SchedulingSearch): Diagnosis {
  const review = reviewScheduling(search.profile, search.pod, search.snapshot);
  const feasible = review.nodes
    .filter(({ refusals }) => refusals.length === 0)
    .map(({ name }) => name);
  const gaps = findGaps(dump, pod, search, review);
  const unchecked = feasible.length > 0 ? findUncheckedReason(dump, pod, gaps) : undefined;
  const state =
    getStateWithoutSearch(dump, pod) ?? (unchecked ? 'refused' : getStateFromReview(pod, review));
  // A dump without nodes does not mean that the cluster has none.
  const message = review.nodes.length === 0 ? '' : joinMessageParts(review.messageParts);
  const recordedMessage = getRecordedMessage(pod);
  const nominatedNode =
    state === 'nominated' ? pod.status.nominatedNodeName : review.preemption?.node;
  const isWithheld =
    state === 'refused' ||
    (state === 'unschedulable' &&
      gaps.includes('volumes') &&
      getRecordedReasons(pod).some(({ id }) =>
        STAGES_HIDDEN_BY_GAP.volumes?.some((item) => item === KNOWN_REASONS[id].stage),
      ));
  return {
    key: getObjectKey(pod),
    state,
    node: state === 'refused' ? '' : pod.spec.nodeName || nominatedNode || review.node,
    detail: unchecked && state === 'refused' ? unchecked.reason : getStateDetail(dump, pod, state),
    review: isWithheld
      ? {
          ...review,
          node: '',
          tied: [],
          nodes: review.nodes.map((item) => ({ ...item, score: null })),
        }
      : review,
    ownNode: getDaemonPodNode(pod),
    isWithheld,
    feasible,
    message,
    recorded:
      recordedMessage === '' || state === 'gated'
        ? null
        : {
            message: recordedMessage,
            differs:
              review.nodes.length === 0 ? 'unknown' : compareMessages(recordedMessage, message),
          },
    events: findPodEvents(dump, pod),
    cause: state === 'unschedulable' ? findCommonCause(dump, search, review) : null,
    resizes:
      state === 'unschedulable' || state === 'preempts'
        ? findDeferredResizes(review, search.snapshot)
        : [],
    isUnseen:
      ['unseen', 'fits', 'unschedulable', 'preempts'].includes(state) && isUnseen(dump, pod),
    isNodeMissing:
      state === 'starting' &&
      !pod.status.containerStatuses?.some(({ state }) => state?.waiting?.reason) &&
      review.nodes.length > 0 &&
      review.nodes.every(({ name }) => name !== pod.spec.nodeName),
    // Every cluster has objects of these kinds.
    isFullDump: ['Namespace', 'PriorityClass', 'Service'].every((kind) => dump.kinds.has(kind)),
    remedies: [],
    gaps,
    isCertain: gaps.every((gap) => HARMLESS_GAPS.includes(gap)),
    wanted: dump.templates.find((item) => item.pod === pod)?.replicasToCreate ?? null,
  };
}

const snapshotCache = new WeakMap<Dump, Snapshot>();

/**
 * Prepares the pod as the scheduler would get it now, without the volumes that the dump cannot
 * check.
 */
export function buildSearch(
  dump: Dump,
  original: Pod,
  release = getDumpRelease(dump),
): SchedulingSearch {
  const { nodeName, ...spec } = withoutUncheckableVolumes(dump, original).spec;
  const profile = buildProfile(release, findProfile(dump, original));
  if (nodeName) {
    const snapshot = buildSnapshotFromObjects(dump.objects.filter((object) => object !== original));
    return { profile, release, pod: { ...original, spec, status: {} }, snapshot };
  }
  const snapshot = snapshotCache.get(dump) ?? buildSnapshotFromObjects(dump.objects);
  snapshotCache.set(dump, snapshot);
  return { profile, release, pod: { ...original, spec }, snapshot };
}

/** Returns the state if it is evident without filtering nodes. */
function getStateWithoutSearch(dump: Dump, pod: Pod): DiagnosedState | null {
  const { metadata, spec, status } = pod;
  if (status.phase === 'Succeeded' || status.phase === 'Failed') return 'ended';
  if (spec.nodeName) return status.phase === 'Pending' ? 'starting' : 'placed';
  if (metadata.deletionTimestamp !== undefined) return 'deleted';
  if (spec.schedulingGates !== undefined) return 'gated';
  if (usesUnknownScheduler(dump, pod)) {
    const isActive = filterByKind<Pod>(dump.objects, 'Pod').some(
      (other) =>
        other.spec.schedulerName === spec.schedulerName &&
        (other.spec.nodeName || (!other.spec.schedulingGates && getRecordedMessage(other))),
    );
    return isActive ? 'otherScheduler' : 'noScheduler';
  }
  if (isUnseen(dump, pod) && hasWaited(dump, pod)) return 'unseen';
  return dump.objects.some(({ kind }) => kind === 'Node') ? null : 'noNodes';
}

function isUnseen({ objects, rows }: Dump, pod: Pod): boolean {
  const { name, namespace } = pod.metadata;
  if (isDescribed(pod))
    return rows.some(
      (row) => row.absence === 'unseen' && row.name === name && row.namespace === namespace,
    );
  const { phase, conditions, nominatedNodeName } = pod.status;
  if (isHandwritten(pod) || phase !== 'Pending' || nominatedNodeName) return false;
  if (conditions?.some(({ type }) => type === 'PodScheduled')) return false;
  // While a volume is being provisioned for the pod, the scheduler has written only to the claim.
  return !getPodClaims(pod).some(({ key }) =>
    filterByKind<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim').some(
      (claim) =>
        getObjectKey(claim) === key &&
        !claim.spec.volumeName &&
        claim.metadata.annotations?.[SELECTED_NODE_ANNOTATION],
    ),
  );
}

/** Chosen as twice the 15 s lease duration, after which another scheduler replica takes over. */
const UNSEEN_AFTER_MICROS = 30_000_000;
const newestTimes = new WeakMap<Dump, number>();

/**
 * A dump has no timestamp, so its latest time serves as a lower bound. deletionTimestamp is ignored
 * because it may be in the future.
 */
function hasWaited(dump: Dump, pod: Pod): boolean {
  const { objects } = dump;
  const newest =
    newestTimes.get(dump) ??
    [
      ...objects.map(({ metadata }) => metadata.creationTimestamp),
      ...filterByKind<Node>(objects, 'Node').flatMap(({ status }) =>
        status.conditions?.map((condition) => condition.lastHeartbeatTime),
      ),
      ...filterByKind<Pod>(objects, 'Pod').flatMap(({ status }) =>
        status.conditions?.map((condition) => condition.lastTransitionTime),
      ),
    ].reduce((max, time) => Math.max(max, parseTime(time ?? '') || 0), 0);
  newestTimes.set(dump, newest);
  return newest - parseTime(pod.metadata.creationTimestamp) >= UNSEEN_AFTER_MICROS;
}

function getStateFromReview(
  { status }: Pod,
  { messageParts, preemption }: SchedulingReview,
): DiagnosedState {
  if (messageParts.length === 0) return 'fits';
  const { nominatedNodeName } = status;
  const waitsForVictims = parseFailedMessage(joinMessageParts(messageParts))?.tail.some(
    ({ id }) => id === 'waits',
  );
  if (nominatedNodeName && (waitsForVictims || preemption?.node === nominatedNodeName))
    return 'nominated';
  return preemption === null ? 'unschedulable' : 'preempts';
}

function getStateDetail(dump: Dump, pod: Pod, state: DiagnosedState): string {
  const { spec, status } = pod;
  if (state === 'nominated') {
    const terminatingVictims = filterByKind<Pod>(dump.objects, 'Pod').filter(
      (other) =>
        other.spec.nodeName === status.nominatedNodeName &&
        other.metadata.deletionTimestamp !== undefined &&
        getPodPriority(other) < getPodPriority(pod),
    );
    return formatFirstFew(terminatingVictims.map(({ metadata }) => metadata.name));
  }
  if (state === 'gated') return (spec.schedulingGates ?? []).map(({ name }) => name).join(', ');
  if (state === 'noScheduler' || state === 'otherScheduler') return spec.schedulerName ?? '';
  if (state === 'ended') return status.reason ?? status.phase ?? '';
  if (state !== 'starting') return '';
  const nodes = filterByKind<Node>(dump.objects, 'Node');
  const node = nodes.find(({ metadata }) => metadata.name === spec.nodeName);
  if (node === undefined && nodes.length > 0) return `nodes "${spec.nodeName}" not found`;
  if (node?.status.conditions?.some((item) => item.type === 'Ready' && item.status !== 'True'))
    return 'NodeNotReady';
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return containers.find((item) => item.state.waiting?.reason)?.state.waiting?.reason ?? '';
}

/** Wording differs between releases, so compare how many nodes were rejected for each reason. */
function compareMessages(recorded: string, computed: string): 'no' | 'inWords' | 'yes' {
  const summarize = (message: string) => {
    const line = parseFailedMessage(message);
    const counts = new Map<string, number>();
    for (const { id, name, count } of line?.fragments ?? []) {
      const key = KNOWN_REASONS[id].stage === 'taints' ? 'taints' : `${id} ${name}`;
      if (id !== 'company') counts.set(key, (counts.get(key) ?? 0) + (count ?? line?.nodes ?? 0));
    }
    return line === null ? message : JSON.stringify([line.nodes, [...counts].sort()]);
  };
  return recorded === computed
    ? 'no'
    : summarize(recorded) === summarize(computed)
      ? 'inWords'
      : 'yes';
}

/** One row of the pod list. */
export interface PodListEntry {
  readonly key: string;
  readonly name: string;
  readonly isWaiting: boolean;
  /** Null if the pod has not been diagnosed yet. */
  readonly state: DiagnosedState | null;
  /** The reason from the closest nodes, or from the pod's own condition. */
  readonly reason: RecognizedReason | null;
  /** No node could fit the pod even when empty. */
  readonly isTooLarge?: boolean;
}

/** Each quick diagnosis costs a search. Other pods are diagnosed when selected. */
const MAX_QUICK_DIAGNOSES = 40;

/** Lists pending pods first, and among them those without a node. */
export function listPods(dump: Dump): readonly PodListEntry[] {
  const idle = new Set(
    dump.templates.filter(({ replicasToCreate }) => !replicasToCreate).map(({ pod }) => pod),
  );
  let diagnosedCount = 0;
  const entries = getDumpPods(dump).map((pod): PodListEntry => {
    const state = getStateWithoutSearch(dump, pod);
    const isWaiting =
      !idle.has(pod) && state !== 'placed' && state !== 'ended' && state !== 'deleted';
    const entry = {
      key: getObjectKey(pod),
      name: pod.metadata.name,
      isWaiting,
      state,
      reason: null,
    };
    if (state !== null || !isWaiting || diagnosedCount === MAX_QUICK_DIAGNOSES) return entry;
    diagnosedCount += 1;
    const search = buildSearch(dump, pod);
    const { feasible, refused } = findFeasibleNodes(search.profile, search.pod, search.snapshot);
    if (feasible.length > 0) {
      const reason = findUncheckedReason(dump, pod, findGaps(dump, pod, search));
      if (reason) return { ...entry, state: 'refused', reason };
      return { ...entry, state: withoutUncheckableVolumes(dump, pod) === pod ? 'fits' : null };
    }
    if (
      pod.status.nominatedNodeName &&
      diagnoseWithoutRemedies(dump, pod, search).state === 'nominated'
    )
      return { ...entry, state: 'nominated' };
    const quickDiagnosis = refused
      ? { reason: recognizeReason(refused.reasons.join(', ')) }
      : getQuickDiagnosis(search);
    return { ...entry, state: 'unschedulable', ...quickDiagnosis };
  });
  const rank = ({ isWaiting, state }: PodListEntry) =>
    isWaiting
      ? state === 'starting'
        ? 2
        : Number(state !== 'unschedulable' && state !== 'refused' && state !== 'unseen')
      : 3;
  return entries.sort((a, b) => rank(a) - rank(b));
}
