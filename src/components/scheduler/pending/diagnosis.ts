import { keyOf } from '../../../kube/api';
import type { Release } from '../../../kube/release';
import { classOf, type PersistentVolumeClaim, type StorageClass } from '../../../kube/storage';
import type { Node, Pod } from '../../../kube/types';
import { nearest } from '../../suggest';
import { reviewOf, snapshotFrom } from '../review';
import { DEFAULT_SCHEDULER, schedulerNameOf } from '../schedulerConfig';
import { findFeasibleNodes } from '../sim/algorithm';
import { textOf } from '../sim/fitError';
import { profileOf } from '../sim/profile';
import type { Review, Snapshot } from '../types';
import { allOf, type Dump, finished, isByHand, type Work } from './dump';
import { readLine, recognise } from './failedLine';
import { HURDLES, REASONS, type Recognised } from './knownReasons';
import { claimNameOf } from './menders';
import { type Remedy, remediesFor, rowsOf, type Search } from './remedies';

/** Why one pod of a dump waits, or that it does not; plain data. */
export interface Diagnosis {
  /** `default/web`. */
  readonly key: string;
  readonly state: PodState;
  /** The node that it has, that is kept for it, or that it would get; '' = none, or chance decides. */
  readonly node: string;
  /** What the state is about: the gates, the scheduler's name, what the kubelet says. */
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
  return { ...found, remedies: rowsOf(yield* remediesFor(search, found.review)) };
}

/** All but the remedies, which take many times as long. */
export function examine(dump: Dump, pod: Pod, search: Search): Diagnosis {
  const review = reviewOf(search.profile, search.pod, search.snapshot);
  const feasible = review.nodes
    .filter(({ refusals }) => refusals.length === 0)
    .map(({ name }) => name);
  const state = evidentState(dump, pod) ?? searchedState(pod, review);
  // Nodes that were not dumped are no nodes that do not exist.
  const message = review.nodes.length === 0 ? '' : textOf(review.wording);
  const said = recordedOf(pod);
  const gaps = gapsOf(dump, pod, search, review);
  const promised = state === 'nominated' ? pod.status.nominatedNodeName : review.preemption?.node;
  return {
    key: keyOf(pod),
    state,
    node: pod.spec.nodeName || promised || review.node,
    detail: detailOf(dump, pod, state),
    review,
    feasible,
    message,
    recorded:
      said === '' || state === 'gated' ? null : { message: said, differs: compared(said, message) },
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
export function checkable({ objects, kinds, problems }: Dump, pod: Pod): Pod {
  const isKnown = (volume: Readonly<Record<string, unknown>>) => {
    const name = claimNameOf(pod, volume);
    if (name === undefined) return true;
    const claim = allOf<PersistentVolumeClaim>(objects, 'PersistentVolumeClaim').find(
      (one) => keyOf(one) === `${pod.metadata.namespace}/${name}`,
    );
    // What is sought may be what could not be read.
    const isListed = (kind: string) => kinds.has(kind) && problems.length === 0;
    if (claim === undefined)
      return isListed('PersistentVolumeClaim') && !('ephemeral' in volume && isByHand(pod));
    const named = (kind: string, own: string) =>
      objects.find((one) => one.kind === kind && one.metadata.name === own);
    const { volumeName } = claim.spec;
    if (volumeName)
      return isListed('PersistentVolume') || named('PersistentVolume', volumeName) !== undefined;
    const own = named('StorageClass', classOf(claim)) as StorageClass | undefined;
    // No controller has had its chance with a claim that was written by hand.
    if (own?.volumeBindingMode !== 'WaitForFirstConsumer')
      return (
        !isByHand(claim) && (own !== undefined || classOf(claim) === '' || isListed('StorageClass'))
      );
    return own.provisioner !== 'kubernetes.io/no-provisioner' || kinds.has('PersistentVolume');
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
  return dump.objects.some(({ kind }) => kind === 'Node') ? null : 'noNodes';
}

function searchedState({ status }: Pod, { wording, preemption }: Review): PodState {
  if (wording.length === 0) return 'fits';
  const { nominatedNodeName } = status;
  const waits = readLine(textOf(wording))?.tail.some(({ id }) => id === 'waits');
  if (nominatedNodeName && (waits || preemption?.node === nominatedNodeName)) return 'nominated';
  return preemption === null ? 'unschedulable' : 'preempts';
}

function detailOf(dump: Dump, { spec, status }: Pod, state: PodState): string {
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

function gapsOf(dump: Dump, pod: Pod, { release }: Search, review: Review): Gap[] {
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
    broken: dump.problems.length > 0,
    rules: isForeign(dump, pod),
    budgets: review.preemption !== null && !kinds.has('PodDisruptionBudget'),
    owners:
      review.nodes.some(({ score }) => score !== null) &&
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
  /** What refuses it most often on nodes of the right kind, else on those where it comes furthest. */
  readonly reason: Recognised | null;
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
    const { feasible, refused, refusals } = findFeasibleNodes(
      search.profile,
      search.pod,
      search.snapshot,
    );
    if (feasible.length > 0)
      return { ...line, state: checkable(dump, pod) === pod ? 'fits' : null };
    const all = (refused ? [refused] : refusals).flatMap(({ reasons }) => reasons);
    const weight = (text: string) => {
      const { hurdle, yields } = REASONS[recognise(text).id];
      return yields
        ? HURDLES.length + all.filter((one) => one === text).length
        : HURDLES.indexOf(hurdle ?? 'pod');
    };
    const [reason = null] = [...new Set(all)].sort((a, b) => weight(b) - weight(a)).map(recognise);
    return { ...line, state: 'unschedulable', reason };
  });
  const rank = ({ isWaiting, state }: Listed) =>
    isWaiting ? (state === 'starting' ? 2 : Number(state !== 'unschedulable')) : 3;
  return listed.sort((a, b) => rank(a) - rank(b));
}
