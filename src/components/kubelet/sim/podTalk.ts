import type { Effect, Micros, Occurrence } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import { cached, follow } from '../../../kube/client/informer';
import { note, wake } from '../../../kube/daemon';
import type { PodCall } from '../../../kube/endpoints';
import type { Pod } from '../../../kube/types';
import type { Asking, KubeletState, PodMessage, RuntimePod } from '../types';
import { isRunning } from './containerd';
import { type KubeletTurn, runtimeOf, setRuntime } from './kubeletTurn';
import { isHung } from './software';

/**
 * Pods that ask each other, by messages between their machines. The asking machine watches who is ready, as its
 * kube-proxy would watch endpoints: so it goes on asking a dead pod until the API server knows better.
 */

interface AskBody {
  readonly type: 'ASK_POD';
  readonly uid: string;
  /** How often it has asked before. */
  readonly count: number;
}

function askingOf({ now }: KubeletTurn, pod: RuntimePod | null): Asking | null {
  const asker = pod?.containers.find((one) => one.program.asks !== null && isRunning(one, now));
  return asker?.program.asks ?? null;
}

function cacheName(namespace: string, label: string): string {
  return `peers/${namespace}/${label}`;
}

export function watchPeers(turn: KubeletTurn, namespace: string, label: string): void {
  const name = cacheName(namespace, label);
  const query = `labelSelector=${encodeURIComponent(label)}`;
  // No node may see the pods of others: this watch stands in for the controller that makes endpoints of them.
  const credentials = { account: 'endpointslice-controller' };
  if (turn.state.connection.informers[name] === undefined)
    follow(turn, name, { apiVersion: 'v1', resource: 'pods', namespace, query, credentials });
}

export function readyPeers(state: KubeletState, namespace: string, label: string): Pod[] {
  return cached<Pod>(state, cacheName(namespace, label)).filter(
    ({ metadata, spec, status }) =>
      metadata.deletionTimestamp === undefined &&
      status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') &&
      state.neighbours.includes(spec.nodeName ?? ''),
  );
}

export function beginAsking(turn: KubeletTurn, uid: string): void {
  const pod = runtimeOf(turn, uid);
  const asks = askingOf(turn, pod);
  if (pod === null || asks === null) return;
  watchPeers(turn, pod.namespace, asks.label);
  askLater(turn, asks, { type: 'ASK_POD', uid, count: 0 });
}

function askLater(turn: KubeletTurn, { every }: Asking, body: AskBody): void {
  wake(turn, `ask/${body.uid}`, every, body);
}

/** Returns whether the event was for this. */
export function hearAsking(turn: KubeletTurn): boolean {
  const { body } = turn.event;
  if (body.type === 'ASK_POD') ask(turn, body as AskBody);
  else if (body.type === 'PodQuestion') answer(turn, body as PodMessage);
  else if (body.type === 'PodAnswer') measure(turn, body as PodMessage);
  else return false;
  return true;
}

function ask(turn: KubeletTurn, { type, uid, count }: AskBody): void {
  const pod = runtimeOf(turn, uid);
  const asks = askingOf(turn, pod);
  if (pod === null || asks === null) return;
  askLater(turn, asks, { type, uid, count: count + 1 });
  const peers = readyPeers(turn.state, pod.namespace, asks.label);
  const peer = peers[count % peers.length];
  if (peer === undefined) return;
  const body: PodMessage = {
    type: 'PodQuestion',
    pod: `${pod.namespace}/${pod.name}`,
    uid,
    peer: keyOf(peer),
    peerUid: peer.metadata.uid,
    askedAt: turn.now,
  };
  turn.effects.push({ kind: 'send', to: `kubelet/${peer.spec.nodeName}`, body });
}

function listens(pod: RuntimePod | null, now: Micros, port = 0): boolean {
  return (pod?.containers ?? []).some(
    (one) =>
      isRunning(one, now) &&
      (port === 0 || one.program.ports.length === 0 || one.program.ports.includes(port)) &&
      one.program.answers !== null &&
      now >= one.startedAt + one.program.answers,
  );
}

function hangs(pod: RuntimePod | null, now: Micros): boolean {
  return (pod?.containers ?? []).some(
    (one) => isRunning(one, now) && isHung(one.program, now - one.startedAt),
  );
}

/** The API server calls a pod: that needs a machine with power, and no kubelet. */
export function answerCall(
  { machine, address }: KubeletState,
  { body, from, at }: Occurrence,
): Effect[] {
  const { ip, port } = body as PodCall;
  if (machine.offSince !== null) return [];
  // The machine's own address is that of each pod with `hostNetwork`.
  const pods = [...machine.pods.values()].filter(
    ({ sandbox }) => ip === address || ip === sandbox?.address,
  );
  if (pods.some((pod) => listens(pod, at, port) && hangs(pod, at))) return [];
  const reply = {
    ...body,
    type: 'PodReply',
    isRefused: !pods.some((pod) => listens(pod, at, port)),
  };
  return [{ kind: 'send', to: from, body: reply }];
}

function answer(turn: KubeletTurn, question: PodMessage): void {
  const { now, event } = turn;
  const peer = runtimeOf(turn, question.peerUid);
  if (listens(peer, now) && !hangs(peer, now))
    turn.effects.push({ kind: 'send', to: event.from, body: { ...question, type: 'PodAnswer' } });
}

function measure(turn: KubeletTurn, { pod, uid, peer, askedAt }: PodMessage): void {
  const runtime = runtimeOf(turn, uid);
  if (runtime === null || askingOf(turn, runtime) === null) return;
  const took = turn.now - askedAt;
  const node = turn.event.from.slice('kubelet/'.length);
  setRuntime(turn, { ...runtime, answer: { peer, node, took } });
  note(turn, 'roundTrip', { pod, peer, millis: took / 1_000 });
}
