import { SortedMap } from '../../../kernel/sortedMap';
import type { Component } from '../../../kernel/types';
import { closeConnection, reconnected } from '../../../kube/client/apiClient';
import { type Change, cachedOne, follow, listen } from '../../../kube/client/informer';
import { hearRecorder, recorder } from '../../../kube/client/recorder';
import { note, processOf } from '../../../kube/daemon';
import { unitsOf } from '../../../kube/quantity';
import { timestamp } from '../../../kube/time';
import type { Node, Pod } from '../../../kube/types';
import { type Powered, PROVIDER } from '../../cloud/types';
import type {
  AfflictBody,
  FillBody,
  KillContainerBody,
  KubeletState,
  Load,
  PodWorker,
  StaticPod,
} from '../types';
import { hearFetched, registerDriver, unmountDisks } from './claimedVolumes';
import { watchConfigMaps } from './configMaps';
import { afflicting, booted, killing } from './containerd';
import type { KubeletTurn } from './kubeletTurn';
import { changeWorker, runtimeOf, say, setMachine, setRuntime, workerOf } from './kubeletTurn';
import { hearMirror, isMirror, tendMirror } from './mirrorPod';
import { refusalOf } from './nodeAdmission';
import { hearNode, NEW_NODE, startNode, tendNode, tickNode } from './nodeStatus';
import { gatesOf } from './podStatus';
import { answerCall, beginAsking, hearAsking } from './podTalk';
import {
  closePod,
  expectChange,
  isEnding,
  newWorker,
  stateOf,
  syncPod,
  tickPod,
} from './podWorker';
import {
  available,
  NO_PRESSURE,
  oomVictim,
  refusalUnder,
  synchronize,
  tendPressure,
} from './pressure';
import { askProbe, tendProbes } from './prober';
import { hearStatus, reconcileStatus, resendStatuses, setStatus } from './statusManager';
import { answerScrape, watchLoadOn, watchLoads, withLoad } from './usage';

/**
 * A kubelet: it watches for pods that are bound to its node, and runs them. Its memory ends with it; its machine goes
 * on, unless it was the machine that has died.
 */
export const kubeletProcess: Component<KubeletState> = {
  react: (state, event) =>
    event.body.type === 'PodCall'
      ? [state, answerCall(state, event)]
      : living.react(withOutside(state, event.body), event),
};

/** On a cloud's machine: whoever switches it on or off, the provider sees it. */
export function rented(kubelet: Component<KubeletState>): Component<KubeletState> {
  return {
    react(state, event) {
      const [next, effects] = kubelet.react(state, event);
      const isOn = event.body.type === 'START';
      if (!isOn && (event.body as { readonly signal?: string }).signal !== 'KILL')
        return [next, effects];
      const body: Powered = { type: 'POWER', machine: state.spec.name, isOn };
      // Containers that have outlived their kubelet do not outlive their machine.
      const machine = { ...next.machine, offSince: next.machine.offSince ?? event.at };
      return [
        isOn ? next : { ...next, machine },
        [...effects, { kind: 'call', to: PROVIDER, body }],
      ];
    },
  };
}

/** Files and loads change whether or not the process runs. */
function withOutside(state: KubeletState, body: { readonly type: string }): KubeletState {
  if (body.type === 'LOAD') return withLoad(state, body as Load);
  return body.type === 'StaticPod' ? { ...state, staticPod: body as StaticPod } : state;
}

const living = processOf<KubeletState>({
  fresh: (state) => ({
    ...state,
    connection: reconnected(state.connection),
    recorder: recorder(state.recorder.source),
    node: NEW_NODE,
    pressure: NO_PRESSURE,
    workers: SortedMap.of(),
    fetched: {},
    backoffs: SortedMap.of(),
    unsent: [],
    sending: '',
    pullsUntil: 0,
  }),
  start: (turn) => {
    const { machine, spec } = turn.state;
    if (machine.offSince !== null) setMachine(turn, booted(machine, turn.now));
    turn.state = { ...turn.state, startedAt: turn.now };
    const query = `fieldSelector=metadata.name%3D${spec.name}`;
    follow(turn, 'nodes', { apiVersion: 'v1', resource: 'nodes', query });
    startNode(turn);
    watchLoads(turn);
    for (const uid of machine.pods.keys()) beginAsking(turn, uid);
  },
  hear,
  close: (turn) => {
    const { signal } = turn.event.body as { readonly signal?: string };
    // Asked to end, the process closes its connections. A machine without power says nothing to anybody.
    if (signal === 'TERM') closeConnection(turn);
    else setMachine(turn, { ...turn.state.machine, offSince: turn.now });
  },
});

function hear(turn: KubeletTurn): void {
  const { body } = turn.event;
  if (body.type === 'POD') tickPod(turn, (body as unknown as { uid: string }).uid);
  else if (body.type === 'PROBE') {
    if (askProbe(turn, body)) syncPod(turn, (body as unknown as { uid: string }).uid);
  } else if (body.type === 'STATUSES') resendStatuses(turn);
  else if (body.type === 'LOAD') watchLoads(turn);
  else if (body.type === 'Scrape') answerScrape(turn);
  else if (body.type === 'StaticPod' || body.type === 'MIRROR') tendMirror(turn);
  else if (body.type === 'KILL_CONTAINER') kill(turn, body as KillContainerBody);
  else if (body.type === 'POD_DEADLINE') syncPod(turn, (body as unknown as { uid: string }).uid);
  else if (body.type === 'AFFLICT') afflict(turn, body as AfflictBody);
  else if (body.type === 'FILL') fill(turn, body as FillBody);
  else if (body.type === 'PRESSURE') evict(turn);
  else if (body.type === 'OUT_OF_MEMORY') runOut(turn);
  else if (!tickNode(turn, body.type) && !hearAsking(turn)) hearApi(turn);
}

function hearApi(turn: KubeletTurn): void {
  const hadPods = hasSynced(turn, 'pods');
  const news = listen(turn);
  if (news === null) return;
  for (const answer of news.answers)
    if (
      !hearStatus(turn, answer) &&
      !hearNode(turn, answer) &&
      !hearFetched(turn, answer) &&
      !hearMirror(turn, answer)
    )
      hearRecorder(turn, answer);
  const pods = news.changes.filter(({ informer }) => informer === 'pods') as Change<Pod>[];
  if (news.changes.some(({ informer }) => informer === 'nodes')) tendNode(turn);
  for (const change of pods.sort(byAge)) hearPod(turn, change);
  if (turn.state.storage) tendDisks(turn, news.changes);
  if (!hadPods || news.changes.length > 0) tendMirror(turn);
  if (!hadPods && hasSynced(turn, 'pods')) {
    removeOrphans(turn);
    tendPressure(turn);
  }
  // A kubelet takes no pods before it has asked for its node.
  if (hasSynced(turn, 'nodes') && turn.state.connection.informers.pods === undefined) {
    const query = `fieldSelector=spec.nodeName%3D${turn.state.spec.name}`;
    follow(turn, 'pods', { apiVersion: 'v1', resource: 'pods', query });
  }
}

function tendDisks(turn: KubeletTurn, changes: readonly Change[]): void {
  for (const change of changes) registerDriver(turn, change);
  if (!hasSynced(turn, 'pods')) return;
  const isNews = changes.some(({ informer }) => informer !== 'pods');
  for (const [uid, { awaitedUntil }] of Object.entries(turn.state.disks ?? {}))
    if (!turn.state.workers.has(uid)) unmountDisks(turn, uid);
    else if (isNews && awaitedUntil !== null) syncPod(turn, uid);
}

function hasSynced({ state }: KubeletTurn, informer: string): boolean {
  return state.connection.informers[informer]?.hasSynced === true;
}

/** After a start the pods that were here first have the older right. */
function byAge({ object: a }: Change<Pod>, { object: b }: Change<Pod>): number {
  const [x, y] = [a.metadata.creationTimestamp, b.metadata.creationTimestamp];
  return x < y ? -1 : x > y ? 1 : 0;
}

function hearPod(turn: KubeletTurn, { type, object, before }: Change<Pod>): void {
  const { uid } = object.metadata;
  if (before !== null && !isMirror(before) && (type === 'deleted' || before.metadata.uid !== uid))
    forgetPod(turn, before.metadata.uid);
  if (type === 'deleted' || isMirror(object)) return;
  watchLoadOn(turn, object);
  const worker = workerOf(turn, uid);
  if (worker === null) {
    takePod(turn, object);
    return;
  }
  changeWorker(turn, uid, { pod: object });
  if (isNews(worker.pod, object)) syncPod(turn, uid);
  reconcileStatus(turn, worker.pod, object);
}

/** A status is the kubelet's own word: it learns nothing from it but what others say of its readiness gates. */
function isNews(before: Pod, pod: Pod): boolean {
  return (
    before.metadata.generation !== pod.metadata.generation ||
    before.metadata.deletionTimestamp !== pod.metadata.deletionTimestamp ||
    gatesOf(before).message !== gatesOf(pod).message
  );
}

function forgetPod(turn: KubeletTurn, uid: string): void {
  changeWorker(turn, uid, { isGone: true });
  syncPod(turn, uid);
}

function takePod(turn: KubeletTurn, pod: Pod): void {
  const { metadata, status } = pod;
  const { uid } = metadata;
  const others = [...turn.state.workers.values()].filter(isActive).map((one) => one.pod);
  const worker = newWorker(pod, turn.now);
  turn.state = { ...turn.state, workers: turn.state.workers.with(uid, worker) };
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') {
    closePod(turn, uid);
    return;
  }
  const refusal =
    metadata.deletionTimestamp === undefined
      ? (refusalUnder(turn.state.pressure, pod) ??
        refusalOf(pod, others, nodeOf(turn), turn.state.release))
      : null;
  if (refusal === null) {
    watchConfigMaps(turn, pod);
    syncPod(turn, uid);
    return;
  }
  const { reason, message } = refusal;
  say(turn, pod, 'Warning', reason, message);
  closePod(turn, uid);
  const startTime = timestamp(turn.state.epoch, turn.now);
  const said = { reason, message: `Pod was rejected: ${message}`, startTime };
  setStatus(turn, uid, { ...status, phase: 'Failed', ...said });
}

function isActive(worker: PodWorker): boolean {
  return stateOf(worker) !== 'terminated';
}

/** As it stands in the API, or as the kubelet would register it. */
function nodeOf({ state }: KubeletTurn): Node {
  const { name, labels, capacity } = state.spec;
  const own = { metadata: { name, labels }, spec: {}, status: { allocatable: capacity } };
  return cachedOne<Node>(state, 'nodes', name) ?? (own as Node); // as much as admission reads
}

/** Containers of pods that went while the kubelet was away. */
function removeOrphans(turn: KubeletTurn): void {
  const { machine, workers } = turn.state;
  for (const { uid, namespace, name } of machine.pods.values()) {
    if (workers.has(uid)) continue;
    note(turn, 'orphan', { pod: `${namespace}/${name}` });
    const { machine: now } = turn.state;
    setMachine(turn, { ...now, pods: now.pods.without(uid) });
  }
}

/** Somebody on the machine kills a container's process. */
function kill(turn: KubeletTurn, { pod, container }: KillContainerBody): void {
  for (const runtime of turn.state.machine.pods.values()) {
    if (`${runtime.namespace}/${runtime.name}` !== pod) continue;
    setRuntime(turn, killing(runtime, turn.now, container ?? null));
    expectChange(turn, runtime.uid);
  }
}

function afflict(turn: KubeletTurn, { pod, namespace, to }: AfflictBody): void {
  const [key = '', value] = pod.split('=');
  for (const worker of turn.state.workers.values()) {
    const { uid, name, labels, namespace: own } = worker.pod.metadata;
    const isMeant = value === undefined ? name === pod : labels?.[key] === value;
    if (!isMeant || own !== namespace || isEnding(worker)) continue;
    const runtime = runtimeOf(turn, uid) ?? { uid, name, namespace, sandbox: null, containers: [] };
    setRuntime(turn, afflicting(runtime, to, turn.now));
    tendProbes(turn, uid);
    expectChange(turn, uid);
  }
  tendPressure(turn);
}

function fill(turn: KubeletTurn, { what, leaves }: FillBody): void {
  const { machine } = turn.state;
  const resource = what === 'disk' ? 'ephemeral-storage' : what;
  const free = available(turn, resource) + (machine.taken?.[resource] ?? 0);
  const bytes = leaves === 'all' ? 0 : Math.max(0, free - unitsOf(leaves));
  setMachine(turn, { ...machine, taken: { ...machine.taken, [resource]: bytes } });
  tendPressure(turn);
}

function evict(turn: KubeletTurn): void {
  for (const [{ metadata }, verdict] of synchronize(turn)) {
    changeWorker(turn, metadata.uid, { verdict });
    syncPod(turn, metadata.uid);
  }
  tendPressure(turn);
}

/** The kernel is quicker than the eviction manager: a container dies, and its pod stays. */
function runOut(turn: KubeletTurn): void {
  const victim = oomVictim(turn);
  const runtime = victim && runtimeOf(turn, victim.uid);
  if (victim && runtime) {
    setRuntime(turn, killing(runtime, turn.now, victim.name, 'OOMKilled'));
    expectChange(turn, victim.uid);
  }
  // Before it has heard of its pods there is nobody to choose from.
  if (victim || available(turn, 'memory') >= 0) tendPressure(turn);
}
