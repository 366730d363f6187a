/**
 * The cluster map's captions for a node that stops sending heartbeats: NotReady,
 * eviction, and the node's recovery.
 */

import type { FeedItem } from '../../../explain/feed/types';
import { isReady } from '../../../sim/kube/api/conditions';
import type { Node } from '../../../sim/kube/api/types';
import type { Wait } from '../story';
import { createCountdown, createMessage } from './details';
import { LABELS } from './labels';
import type { MapTeller } from './memory';
import { getSubject, isWorking, type Part } from './parts';
import {
  getParts,
  getPodId,
  hasPods,
  isAvailable,
  isControllerLeftOut,
  isNodeReady,
  type Status,
} from './status';
import { nameNodes, say } from './texts';
import { findPodIds, rememberLostPod } from './workloads';

/** The registered nodes that are off or cut off. */
export function listLostNodes(status: Status): Part[] {
  const registered = new Set(status.nodes.map(({ metadata }) => metadata.name));
  return getParts(status, 'node').filter((part) => !isWorking(part) && registered.has(part.name));
}

/** The lost nodes that still count as Ready. */
export function listSilentNodes(status: Status): string[] {
  return listLostNodes(status)
    .map(({ name }) => name)
    .filter((name) => isNodeReady(status, name));
}

/** The controller manager updates the nodes of one pass within this time of each other. */
const NODE_BURST_MICROS = 20_000;
/** Evictions are told before the first of their pods is replaced. */
const EVICTION_BURST_MICROS = 2_000;

export function readNodeFeedItem(teller: MapTeller, feedItem: FeedItem): void {
  const { kind, node = '', names: [pod = ''] = [], values } = feedItem;
  if (kind === 'evicted') rememberLostPod(teller, { name: pod, outcome: 'nodeLossRepaired' });
  if (kind === 'nodeSilent') {
    teller.remember({ graceSeconds: Number(values?.seconds) });
    teller.postpone('notReady', node, NODE_BURST_MICROS);
  } else if (kind === 'evicted' && teller.isNews(`evicted ${node}`))
    teller.postpone('evict', node, EVICTION_BURST_MICROS);
  else if (kind === 'evictionCanceled' && isCanceledByReturn(teller, pod) && teller.isNews(kind))
    teller.tell({
      kind,
      sentence: say('evictionCanceled'),
      subjects: ['controller-manager', ...findPodIds(teller.status, pod)],
      details: { note: { on: 'controller-manager', text: LABELS.noEviction } },
    });
  else if (kind === 'nodesBack' || kind === 'nodesReady')
    teller.postpone('nodeReady', node, NODE_BURST_MICROS);
}

/** Tells what has happened to several nodes at once. */
export function tellNodes(teller: MapTeller, kind: string, items: readonly string[]): void {
  const { status, memory } = teller;
  const names = [...new Set(items)].sort();
  const node = nameNodes(names);
  const subjects = ['apiserver', ...names.map((name) => `node/${name}`)];
  const manager = 'controller-manager';
  if (kind === 'notReady') {
    teller.remember({ isReroutingDue: true });
    teller.tell({
      kind,
      sentence: say('notReady', { node, seconds: memory.graceSeconds }),
      subjects: [manager, ...subjects],
      details: { message: createMessage(manager, 'apiserver', LABELS.notReady(names)) },
    });
  } else if (kind === 'evict') {
    const pods = status.pods.filter(({ spec }) => names.includes(spec.nodeName ?? ''));
    teller.remember({ evictedNodes: [...memory.evictedNodes, ...names] });
    teller.tell({
      kind,
      sentence: say('evicted', { node }),
      subjects: [manager, ...subjects, ...pods.map(getPodId)],
      details: { message: createMessage(manager, 'apiserver', LABELS.evict) },
    });
  } else if (!listLostNodes(status).some(({ name }) => names.includes(name))) {
    const isAwaited = teller.story.shown.kind === 'awaitNode';
    if (!teller.isNews(kind) && !isAwaited) return;
    teller.tell({
      kind,
      sentence: say('nodeReady', { node }),
      subjects,
      details: { message: createMessage(`node/${names[0]}`, 'apiserver', LABELS.heartbeat) },
    });
  }
}

/**
 * Whether the pod's node is Ready again. An eviction is also canceled when its pod is deleted, or
 * when the last node fails.
 */
function isCanceledByReturn({ status }: MapTeller, name: string): boolean {
  const pod = status.pods.find(({ metadata }) => metadata.name === name);
  return status.nodes.some((node) => node.metadata.name === pod?.spec.nodeName && isReady(node));
}

function hasUnreachableTaint({ spec }: Node): boolean {
  return (spec.taints ?? []).some(
    ({ key, effect }) => effect === 'NoExecute' && /\/(unreachable|not-ready)$/.test(key),
  );
}

/** Returns the wait for a running node that is not Ready yet, or is still tainted. */
export function findReturningNode(status: Status): Wait | null {
  const hasManager = isAvailable(status, 'controller-manager');
  const nodes = new Map(status.nodes.map((node) => [node.metadata.name, node]));
  for (const part of getParts(status, 'node').filter(isWorking)) {
    const node = nodes.get(part.name);
    // A new node becomes Ready only when the controller manager has given it a pod network.
    if (node && !node.spec.podCIDR && !hasManager) continue;
    const subjects = [getSubject(part), 'apiserver'];
    if (node === undefined ? nodes.size === 0 : !isReady(node))
      return { kind: 'awaitNode', sentence: say('awaitsNode', { node: part.name }), subjects };
    if (node && hasManager && hasUnreachableTaint(node)) return { kind: 'awaitUntaint', subjects };
  }
  return null;
}

/** Returns the wait until an unreachable node is marked NotReady, or its pods are evicted. */
export function findNodeWait(status: Status): Wait | null {
  if (!isAvailable(status, 'controller-manager') || isControllerLeftOut(status, 'node'))
    return null;
  const wait = status.waits.find(({ kind }) => kind === 'nodeGrace' || kind === 'eviction');
  if (wait?.kind === 'nodeGrace') {
    const names = [...new Set([wait.subject, ...listSilentNodes(status)])].sort();
    return {
      kind: 'awaitNotReady',
      sentence: say('awaitsNotReady', { node: nameNodes(names) }),
      subjects: [...names.map((name) => `node/${name}`), 'controller-manager', 'users', 'service'],
      details: { note: { on: 'controller-manager', text: LABELS.noHeartbeat(wait.subject) } },
      countdown: createCountdown(LABELS.untilNotReady, wait.until),
    };
  }
  // A pod that was deleted on a lost node has an eviction timer too, which may be the first.
  const pod = [...status.pods, ...status.terminatingPods].find(
    ({ metadata }) => metadata.name === wait?.subject,
  );
  const notReady = listLostNodes(status)
    .map(({ name }) => name)
    .filter((name) => !isNodeReady(status, name));
  const names = [...new Set([pod?.spec.nodeName ?? '', ...notReady])].filter((name) =>
    hasPods(status, name),
  );
  const [node] = names;
  if (wait !== undefined && pod !== undefined && node !== undefined) {
    return {
      kind: 'awaitEviction',
      sentence: say('awaitsEviction', { node: nameNodes(names.toSorted()) }),
      subjects: [...names.map((name) => `node/${name}`), getPodId(pod), 'controller-manager'],
      details: { note: { on: 'controller-manager', text: LABELS.waitsFor(node) } },
      countdown: createCountdown(LABELS.untilEviction, wait.until),
    };
  }
  // Between the two deadlines, a node waits for its taint. With no Ready node, it gets none.
  const lost = new Set(listLostNodes(status).map(({ name }) => name));
  const untainted = status.nodes.find(
    (node) => lost.has(node.metadata.name) && !hasUnreachableTaint(node),
  );
  if (untainted !== undefined && status.nodes.some(isReady))
    return { kind: 'awaitTaint', subjects: [`node/${untainted.metadata.name}`] };
  return wait === undefined || pod !== undefined
    ? null
    : { kind: 'awaitWork', subjects: ['controller-manager'] };
}
