import { reviewOf, snapshotFrom } from '../../components/scheduler/review';
import { DEFAULT_SCHEDULER, schedulerNameOf } from '../../components/scheduler/schedulerConfig';
import { findFeasibleNodes } from '../../components/scheduler/sim/algorithm';
import { textOf } from '../../components/scheduler/sim/fitError';
import { priorityOf } from '../../components/scheduler/sim/nodeCache';
import { profileOf } from '../../components/scheduler/sim/profile';
import type { Review, Snapshot } from '../../components/scheduler/types';
import { nearest } from '../../components/suggest';
import { keyOf } from '../../kube/api';
import type { Release } from '../../kube/release';
import {
  claimsOf,
  classOf,
  type PersistentVolumeClaim,
  SELECTED_NODE,
  type StorageClass,
} from '../../kube/storage';
import { parseTime } from '../../kube/time';
import type { Node, Pod } from '../../kube/types';
import { type Cause, causeOf, few, glance } from './commonCause';
import { allOf, type Dump, finished, hasLostObjects, isByHand, isListed, type Work } from './dump';
import { readLine, recognise } from './failedLine';
import { type Hurdle, REASONS, type Recognised } from './knownReasons';
import { claimNameOf, ownNodeOf } from './menders';
import { type Remedy, remediesFor, rowsOf, type Search } from './remedies';

/** Why one pod of a dump waits, or that it does not; plain data. */
export interface Diagnosis {
  /** `default/web`. */
  readonly key: string;
  readonly state: PodState;
  /** The node that it has, that is kept for it, or that it would get; '' = none, or chance decides. */
  readonly node: string;
  /** What the state is about: the gates, the scheduler's name, what the kubelet says, who leaves, the recorded reason. */
  readonly detail: string;
  /** Of a pod that has a node: as if it came anew. */
  readonly review: Review;
  readonly feasible: readonly string[];
  readonly message: string;
  /** Its own condition PodScheduled; null = it has none that says no. */
  readonly recorded: {
    readonly message: string;
    readonly differs: 'no' | 'inWords' | 'yes';
  } | null;
  readonly cause: Cause | null;
  /** Of a DaemonSet's pod, which is of use on no other; else ''. */
  readonly ownNode: string;
  /** Its recorded reason could not be checked: any change or winner would be a guess. */
  readonly isWithheld: boolean;
  /** It is in the cluster, and no scheduler has written a word on it. */
  readonly isUnseen: boolean;
  /** The dump has the kinds that only the long command brings: asking for that again would add nothing. */
  readonly isFullDump: boolean;
  /** The smallest first; nodes that need the same share a row. */
  readonly remedies: readonly (readonly Remedy[])[];
  readonly gaps: readonly Gap[];
  /** None of them can hide a refusal. */
  readonly isCertain: boolean;
  /** Replicas that its manifest asks for; null = it is no such manifest. */
  readonly wanted: number | null;
}

export type PodState =
  | 'unschedulable'
  | 'fits'
  /** Nothing here refuses it, but its own condition does, for a reason that could not be checked. */
  | 'refused'
  /** It has waited, and no scheduler has looked at it. */
  | 'unseen'
  /** Others would have to leave for it, or were told to. */
  | 'preempts'
  | 'nominated'
  | 'gated'
  /** It names a scheduler of which the dump shows no trace, or one that is at work by rules of its own. */
  | 'noScheduler'
  | 'otherScheduler'
  | 'noNodes'
  /** Pending, although it has a node. */
  | 'starting'
  | 'placed'
  | 'ended'
  | 'deleted';

/** What could not be checked. */
export type Gap =
  | 'volumes'
  | 'ownClaims'
  | 'attach'
  | 'namespaces'
  | 'devices'
  | 'admission'
  | 'pods'
  | 'broken'
  | 'configuration'
  | 'rules'
  | 'budgets'
  | 'owners'
  | 'release';
/** These change which node is taken or who leaves it, or the words; the others may hide a refusal. */
const HARMLESS: readonly Gap[] = ['budgets', 'owners', 'release'];

const USUAL_RELEASE: Release = { minor: 34, patch: 9, featureGates: {} };

export function releaseIn(dump: Dump): Release {
  return dump.release ?? USUAL_RELEASE;
}

/** Its pods, and those that its workloads would make. */
export function podsIn({ objects, templates }: Dump): readonly Pod[] {
  return [...allOf<Pod>(objects, 'Pod'), ...templates.map(({ pod }) => pod)];
}

/** By `web`, `shop/web`, `pod/web` or `deployment/web`; else the keys of those that may be meant. */
export function findPod(dump: Dump, written: string): Pod | string[] {
  const pods = podsIn(dump);
  const name = written
    .replace(/(^|\/)(pods?|po)\//, '$1')
    .replace(/(^|\/)deploy\//, '$1deployment/');
  const bare = ({ metadata }: Pod) => metadata.name.replace(/.*\//, '');
  const ways: readonly ((pod: Pod) => boolean)[] = [
    (pod) => keyOf(pod) === written || keyOf(pod) === name,
    (pod) => pod.metadata.name === name,
    (pod) => bare(pod) === name || `${pod.metadata.namespace}/${bare(pod)}` === name,
  ];
  for (const way of ways) {
    const [first, ...others] = pods.filter(way);
    if (first !== undefined) return others.length === 0 ? first : [first, ...others].map(keyOf);
  }
  const last = name.replace(/.*\//, '');
  const near = nearest(last, pods.map(bare));
  return pods.filter((pod) => bare(pod) === near || bare(pod).includes(last)).map(keyOf);
}

export function diagnose(dump: Dump, pod: Pod, release = releaseIn(dump)): Diagnosis {
  const search = searchFor(dump, pod, release);
  return finished(withRemedies(examine(dump, pod, search), search));
}

export function* withRemedies(found: Diagnosis, search: Search): Work<Diagnosis> {
  if (found.isWithheld) return found;
  const remedies = yield* remediesFor(search, found.review);
  const first = new Set(found.cause?.nodes);
  const rank = ({ node, stuck }: Remedy) => Number(stuck !== null || !first.has(node));
  return { ...found, remedies: rowsOf(remedies.toSorted((a, b) => rank(a) - rank(b))) };
}

/** All but the remedies, which take many times as long. */
export function examine(dump: Dump, pod: Pod, search: Search): Diagnosis {
  const review = reviewOf(search.profile, search.pod, search.snapshot);
  const feasible = review.nodes
    .filter(({ refusals }) => refusals.length === 0)
    .map(({ name }) => name);
  const gaps = gapsOf(dump, pod, search, review);
  const unchecked = feasible.length > 0 ? uncheckedReason(dump, pod, gaps) : undefined;
  const state = evidentState(dump, pod) ?? (unchecked ? 'refused' : searchedState(pod, review));
  // Nodes that were not dumped are no nodes that do not exist.
  const message = review.nodes.length === 0 ? '' : textOf(review.wording);
  const said = recordedOf(pod);
  const promised = state === 'nominated' ? pod.status.nominatedNodeName : review.preemption?.node;
  const isWithheld =
    state === 'refused' ||
    (state === 'unschedulable' &&
      gaps.includes('volumes') &&
      recordedReasons(pod).some(({ id }) =>
        HIDDEN.volumes?.some((one) => one === REASONS[id].hurdle),
      ));
  return {
    key: keyOf(pod),
    state,
    node: state === 'refused' ? '' : pod.spec.nodeName || promised || review.node,
    detail: unchecked && state === 'refused' ? unchecked.reason : detailOf(dump, pod, state),
    review: isWithheld
      ? {
          ...review,
          node: '',
          tied: [],
          nodes: review.nodes.map((one) => ({ ...one, score: null })),
        }
      : review,
    ownNode: ownNodeOf(pod),
    isWithheld,
    feasible,
    message,
    recorded:
      said === '' || state === 'gated' ? null : { message: said, differs: compared(said, message) },
    cause: state === 'unschedulable' ? causeOf(dump, search, review) : null,
    isUnseen:
      ['unseen', 'fits', 'unschedulable', 'preempts'].includes(state) && isUnseen(dump, pod),
    // Every cluster has some of these.
    isFullDump: ['Namespace', 'PriorityClass', 'Service'].every((kind) => dump.kinds.has(kind)),
    remedies: [],
    gaps,
    isCertain: gaps.every((gap) => HARMLESS.includes(gap)),
    wanted: dump.templates.find((one) => one.pod === pod)?.wanted ?? null,
  };
}

const snapshots = new WeakMap<Dump, Snapshot>();

/** The pod as the scheduler would get it now, without the volumes of which the dump knows too little. */
export function searchFor(dump: Dump, given: Pod, release = releaseIn(dump)): Search {
  const { nodeName, ...spec } = checkable(dump, given).spec;
  const profile = profileOf(release, writtenFor(dump, given));
  if (nodeName) {
    const snapshot = snapshotFrom(dump.objects.filter((one) => one !== given));
    return { profile, release, pod: { ...given, spec, status: {} }, snapshot };
  }
  const snapshot = snapshots.get(dump) ?? snapshotFrom(dump.objects);
  snapshots.set(dump, snapshot);
  return { profile, release, pod: { ...given, spec }, snapshot };
}

function writtenFor({ profiles }: Dump, { spec }: Pod) {
  return profiles.find((one) => schedulerNameOf(one) === spec.schedulerName);
}

/** A claim that was not dumped is not a claim that is missing. The same pod where all can be checked. */
export function checkable(dump: Dump, pod: Pod): Pod {
  const { objects, kinds } = dump;
  const isRecorded = (id: Recognised['id'], name = '') =>
    recordedReasons(pod).some((one) => one.id === id && one.name === name);
  const isKnown = (volume: Readonly<Record<string, unknown>>) => {
    const name = claimNameOf(pod, volume);
    if (name === undefined) return true;
    const claims = allOf<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim');
    const claim = claims.find((one) => keyOf(one) === `${pod.metadata.namespace}/${name}`);
    if (claim === undefined)
      return (
        isRecorded('noClaim', name) ||
        (isListed(dump, 'PersistentVolumeClaim') && !('ephemeral' in volume && isByHand(pod)))
      );
    const named = (kind: string, own: string) =>
      objects.find((one) => one.kind === kind && one.metadata.name === own);
    const { volumeName } = claim.spec;
    if (volumeName)
      return (
        isListed(dump, 'PersistentVolume') || named('PersistentVolume', volumeName) !== undefined
      );
    const own = named('StorageClass', classOf(claim)) as StorageClass | undefined;
    // No controller has had its chance with a claim that was written by hand.
    if (own?.volumeBindingMode !== 'WaitForFirstConsumer')
      return (
        !isByHand(claim) &&
        (own !== undefined ||
          classOf(claim) === '' ||
          isListed(dump, 'StorageClass') ||
          isRecorded('unbound'))
      );
    if (own.provisioner !== 'kubernetes.io/no-provisioner' || kinds.has('PersistentVolume'))
      return true;
    // kubectl prints nothing of a kind that has no objects. Who dumps claims and classes has asked for volumes too,
    // unless a bound claim shows that there are some.
    if (hasLostObjects(dump) || claims.some(({ status }) => status?.phase === 'Bound'))
      return false;
    return isRecorded('noVolume') || !(isByHand(claim) || isByHand(own));
  };
  const { volumes = [] } = pod.spec;
  if (volumes.every(isKnown)) return pod;
  const known = volumes.map((one) => (isKnown(one) ? one : { name: one.name, emptyDir: {} }));
  return { ...pod, spec: { ...pod.spec, volumes: known } };
}

function isForeign(dump: Dump, pod: Pod): boolean {
  return (
    (pod.spec.schedulerName || DEFAULT_SCHEDULER) !== DEFAULT_SCHEDULER &&
    writtenFor(dump, pod) === undefined
  );
}

/** What can be told without asking a node. */
function evidentState(dump: Dump, pod: Pod): PodState | null {
  const { metadata, spec, status } = pod;
  if (status.phase === 'Succeeded' || status.phase === 'Failed') return 'ended';
  if (spec.nodeName) return status.phase === 'Pending' ? 'starting' : 'placed';
  if (metadata.deletionTimestamp !== undefined) return 'deleted';
  if (spec.schedulingGates !== undefined) return 'gated';
  if (isForeign(dump, pod)) {
    const isAtWork = allOf<Pod>(dump.objects, 'Pod').some(
      (one) =>
        one.spec.schedulerName === spec.schedulerName &&
        (one.spec.nodeName || (!one.spec.schedulingGates && recordedOf(one))),
    );
    return isAtWork ? 'otherScheduler' : 'noScheduler';
  }
  if (isUnseen(dump, pod) && hasWaited(dump, pod)) return 'unseen';
  return dump.objects.some(({ kind }) => kind === 'Node') ? null : 'noNodes';
}

function isUnseen({ objects }: Dump, pod: Pod): boolean {
  const { phase, conditions, nominatedNodeName } = pod.status;
  if (isByHand(pod) || phase !== 'Pending' || nominatedNodeName) return false;
  if (conditions?.some(({ type }) => type === 'PodScheduled')) return false;
  // While a volume is made for it, the scheduler has written on the claim alone.
  return !claimsOf(pod).some(({ key }) =>
    allOf<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim').some(
      (one) =>
        keyOf(one) === key && !one.spec.volumeName && one.metadata.annotations?.[SELECTED_NODE],
    ),
  );
}

/** Our choice: twice the 15 s of the lease, after which another copy of the scheduler takes over. */
const PATIENCE_MICROS = 30_000_000;
const newestTimes = new WeakMap<Dump, number>();

/** A dump does not say when it was made: not before its newest time. A deletionTimestamp may lie ahead. */
function hasWaited(dump: Dump, pod: Pod): boolean {
  const { objects } = dump;
  const newest =
    newestTimes.get(dump) ??
    [
      ...objects.map(({ metadata }) => metadata.creationTimestamp),
      ...allOf<Node>(objects, 'Node').flatMap(({ status }) =>
        status.conditions?.map((one) => one.lastHeartbeatTime),
      ),
      ...allOf<Pod>(objects, 'Pod').flatMap(({ status }) =>
        status.conditions?.map((one) => one.lastTransitionTime),
      ),
    ].reduce((most, time) => Math.max(most, parseTime(time ?? '') || 0), 0);
  newestTimes.set(dump, newest);
  return newest - parseTime(pod.metadata.creationTimestamp) >= PATIENCE_MICROS;
}

/** Where a gap may hide a refusal. */
const HIDDEN: Partial<Record<Gap, readonly Hurdle[]>> = {
  volumes: ['pod', 'disks', 'attach', 'volumes', 'zone'],
  namespaces: ['company'],
  devices: ['pod', 'devices'],
  pods: ['ports', 'room', 'disks', 'attach', 'company'],
  broken: ['ports', 'room', 'disks', 'attach', 'spread', 'company'],
};

/** A reason in the pod's own condition that this dump can neither confirm nor call past. */
function uncheckedReason(dump: Dump, pod: Pod, gaps: readonly Gap[]) {
  return recordedReasons(pod).find(({ id }) => {
    if (id === 'gated' || id === 'noNodes') return false;
    if (id === 'unknown' || id === 'storage') return true;
    if (id === 'enforced') return writtenFor(dump, pod) === undefined;
    if (id === 'attach' && !dump.kinds.has('CSINode')) return true;
    return gaps.some((gap) => HIDDEN[gap]?.some((hurdle) => hurdle === REASONS[id].hurdle));
  });
}

/** What is no list of reasons, such as an error of binding, is one unknown reason. */
function recordedReasons(pod: Pod): readonly (Recognised & { readonly reason: string })[] {
  const reason = recordedOf(pod);
  return reason === ''
    ? []
    : (readLine(reason)?.fragments ?? [{ id: 'unknown', name: '', reason }]);
}

function searchedState({ status }: Pod, { wording, preemption }: Review): PodState {
  if (wording.length === 0) return 'fits';
  const { nominatedNodeName } = status;
  const waits = readLine(textOf(wording))?.tail.some(({ id }) => id === 'waits');
  if (nominatedNodeName && (waits || preemption?.node === nominatedNodeName)) return 'nominated';
  return preemption === null ? 'unschedulable' : 'preempts';
}

function detailOf(dump: Dump, pod: Pod, state: PodState): string {
  const { spec, status } = pod;
  if (state === 'nominated') {
    const leaving = allOf<Pod>(dump.objects, 'Pod').filter(
      (one) =>
        one.spec.nodeName === status.nominatedNodeName &&
        one.metadata.deletionTimestamp !== undefined &&
        priorityOf(one) < priorityOf(pod),
    );
    return few(leaving.map(({ metadata }) => metadata.name));
  }
  if (state === 'gated') return (spec.schedulingGates ?? []).map(({ name }) => name).join(', ');
  if (state === 'noScheduler' || state === 'otherScheduler') return spec.schedulerName ?? '';
  if (state === 'ended') return status.reason ?? status.phase ?? '';
  if (state !== 'starting') return '';
  const nodes = allOf<Node>(dump.objects, 'Node');
  const node = nodes.find(({ metadata }) => metadata.name === spec.nodeName);
  if (node === undefined && nodes.length > 0) return `nodes "${spec.nodeName}" not found`;
  if (node?.status.conditions?.some((one) => one.type === 'Ready' && one.status !== 'True'))
    return 'NodeNotReady';
  const containers = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return containers.find((one) => one.state.waiting?.reason)?.state.waiting?.reason ?? '';
}

function recordedOf({ status }: Pod): string {
  const condition = status.conditions?.find(({ type }) => type === 'PodScheduled');
  return condition?.status === 'False' ? (condition.message ?? '') : '';
}

/** Releases differ in their words: what counts is how many nodes were refused for what. */
function compared(recorded: string, ours: string): 'no' | 'inWords' | 'yes' {
  const gist = (message: string) => {
    const line = readLine(message);
    const counts = new Map<string, number>();
    for (const { id, name, count } of line?.fragments ?? []) {
      const key = REASONS[id].hurdle === 'taints' ? 'taints' : `${id} ${name}`;
      if (id !== 'company') counts.set(key, (counts.get(key) ?? 0) + (count ?? line?.nodes ?? 0));
    }
    return line === null ? message : JSON.stringify([line.nodes, [...counts].sort()]);
  };
  return recorded === ours ? 'no' : gist(recorded) === gist(ours) ? 'inWords' : 'yes';
}

function gapsOf(dump: Dump, pod: Pod, { release }: Search, review?: Review): Gap[] {
  const { kinds, objects } = dump;
  const { spec, metadata } = pod;
  const pods = allOf<Pod>(objects, 'Pod');
  const isReal = allOf<Node>(objects, 'Node').some(({ status }) => status.nodeInfo?.bootID);
  const isChecked = checkable(dump, pod) === pod;
  const hasClaims = spec.volumes?.some((one) => claimNameOf(pod, one) !== undefined) === true;
  const asksNamespaces = ({ spec: { affinity } }: Pod) =>
    [affinity?.podAffinity, affinity?.podAntiAffinity]
      .flatMap((rules) => rules?.requiredDuringSchedulingIgnoredDuringExecution ?? [])
      .flatMap(({ namespaceSelector: { matchLabels = {}, matchExpressions = [] } = {} }) => [
        ...Object.keys(matchLabels),
        ...matchExpressions.map(({ key }) => key),
      ])
      .some((key) => key !== 'kubernetes.io/metadata.name');
  const found: Readonly<Record<Gap, boolean>> = {
    volumes: !isChecked,
    ownClaims: dump.templates.some((one) => one.pod === pod && one.hasOwnClaims),
    attach: isChecked && hasClaims && isReal && !kinds.has('CSINode'),
    namespaces: !kinds.has('Namespace') && [pod, ...pods].some(asksNamespaces),
    devices: 'resourceClaims' in spec,
    admission:
      isByHand(pod) &&
      (Boolean(spec.runtimeClassName) ||
        (Boolean(spec.priorityClassName) && spec.priority === undefined)),
    // A machine that was really booted has pods of kube-system, too.
    pods: isReal && new Set(pods.map((one) => one.metadata.namespace)).size < 2,
    broken: hasLostObjects(dump),
    configuration: dump.configurationFaults > 0 && writtenFor(dump, pod) === undefined,
    rules: isForeign(dump, pod),
    budgets: review?.preemption != null && !kinds.has('PodDisruptionBudget'),
    owners:
      review?.nodes.some(({ score }) => score !== null) === true &&
      metadata.ownerReferences !== undefined &&
      spec.topologySpreadConstraints === undefined &&
      !(kinds.has('ReplicaSet') && kinds.has('Service')),
    release: release.minor < 32 || release.minor > 34,
  };
  return (Object.keys(found) as Gap[]).filter((gap) => found[gap]);
}

/** One line of the list of pods. */
export interface Listed {
  readonly key: string;
  readonly name: string;
  readonly isWaiting: boolean;
  /** null = not looked into yet. */
  readonly state: PodState | null;
  /** What refuses it on the nearest nodes, or in its own condition. */
  readonly reason: Recognised | null;
  /** No node would have room even when empty. */
  readonly isTooLarge?: boolean;
}

/** Each costs a search; the others are looked into when they are picked. */
const GLANCED_MOST = 40;

/** Those that wait come first, and of them those without a node. */
export function listPods(dump: Dump): readonly Listed[] {
  const idle = new Set(dump.templates.filter(({ wanted }) => !wanted).map(({ pod }) => pod));
  let glanced = 0;
  const listed = podsIn(dump).map((pod): Listed => {
    const state = evidentState(dump, pod);
    const isWaiting =
      !idle.has(pod) && state !== 'placed' && state !== 'ended' && state !== 'deleted';
    const line = { key: keyOf(pod), name: pod.metadata.name, isWaiting, state, reason: null };
    if (state !== null || !isWaiting || glanced === GLANCED_MOST) return line;
    glanced += 1;
    const search = searchFor(dump, pod);
    const { feasible, refused } = findFeasibleNodes(search.profile, search.pod, search.snapshot);
    if (feasible.length > 0) {
      const reason = uncheckedReason(dump, pod, gapsOf(dump, pod, search));
      if (reason) return { ...line, state: 'refused', reason };
      return { ...line, state: checkable(dump, pod) === pod ? 'fits' : null };
    }
    if (pod.status.nominatedNodeName && examine(dump, pod, search).state === 'nominated')
      return { ...line, state: 'nominated' };
    const why = refused ? { reason: recognise(refused.reasons.join(', ')) } : glance(search);
    return { ...line, state: 'unschedulable', ...why };
  });
  const rank = ({ isWaiting, state }: Listed) =>
    isWaiting
      ? state === 'starting'
        ? 2
        : Number(state !== 'unschedulable' && state !== 'refused' && state !== 'unseen')
      : 3;
  return listed.sort((a, b) => rank(a) - rank(b));
}
