/**
 * The cluster map's captions for a node that stops sending heartbeats: failed requests, NotReady,
 * eviction, and the node's recovery.
 */

import type { Activity } from '../../../explain/activity/types';
import { isReady } from '../../../sim/kube/conditions';
import type { Node } from '../../../sim/kube/types';
import type { TypedNote } from '../notes';
import type { Wait } from '../story';
import { createCountdown, createLostMessage, createMessage } from './details';
import { LABELS } from './labels';
import type { ClusterTeller } from './memory';
import { getSubject, isWorking, type Part } from './parts';
import { findNodePart, getParts, getPodId, isAvailable, type Status } from './status';
import { say } from './texts';
import { findPodIds, rememberLostPod } from './workloads';

/** The registered nodes that are off or cut off. */
export function listLostNodes(status: Status): Part[] {
  const registered = new Set(status.nodes.map(({ metadata }) => metadata.name));
  return getParts(status, 'node').filter((part) => !isWorking(part) && registered.has(part.name));
}

/** Adds a caption for the first user request that times out because its pod's node is down. */
export function readFailedRequest(teller: ClusterTeller, { reason, data }: TypedNote): void {
  if (reason !== 'requestEnded') return;
  const { source, result, destination } = data;
  if (source !== 'load' || result?.outcome !== 'timeout' || !destination) return;
  if (!teller.isNews(`failed on ${destination.node}`, 1)) return;
  const part = findNodePart(teller.status, destination.node);
  if (part === undefined || isWorking(part) || !teller.isNews('requestFailed', 1)) return;
  const node = getSubject(part);
  teller.tell({
    kind: 'requestFailed',
    sentence: say('requestFailed', { node: part.name }),
    subjects: ['users', 'service', node, `pod/${destination.pod}`],
    details: { message: createLostMessage('service', node, LABELS.request) },
  });
}

export function readNodeActivity(teller: ClusterTeller, activity: Activity): void {
  const { kind, node = '', names: [pod = ''] = [], values } = activity;
  const manager = ['controller-manager', 'apiserver'];
  if (kind === 'evicted') rememberLostPod(teller, { name: pod, outcome: 'nodeLossRepaired' });
  if (kind === 'nodeSilent' && teller.isNews('notReady'))
    teller.tell({
      kind: 'notReady',
      sentence: say('notReady', { node, seconds: Number(values?.seconds) }),
      subjects: [...manager, `node/${node}`],
      details: { message: createMessage('controller-manager', 'apiserver', LABELS.notReady(node)) },
    });
  else if (kind === 'evicted' && teller.isNews(kind))
    teller.tell({
      kind: 'evict',
      sentence: say('evicted', { node }),
      subjects: [...manager, `node/${node}`, ...findPodIds(teller.status, pod)],
      details: { message: createMessage('controller-manager', 'apiserver', LABELS.evict) },
    });
  else if (kind === 'evictionCanceled' && isCanceledByReturn(teller, pod) && teller.isNews(kind))
    teller.tell({
      kind,
      sentence: say('evictionCanceled'),
      subjects: ['controller-manager', ...findPodIds(teller.status, pod)],
      details: { note: { on: 'controller-manager', text: LABELS.noEviction } },
    });
  else if ((kind === 'nodesBack' || kind === 'nodesReady') && teller.isNews('nodeReady'))
    teller.tell({
      kind: 'nodeReady',
      sentence: say('nodeReady', { node }),
      subjects: [`node/${node}`, 'apiserver'],
      details: { message: createMessage(`node/${node}`, 'apiserver', LABELS.heartbeat) },
    });
}

/**
 * Whether the pod's node is Ready again. An eviction is also canceled when its pod is deleted, or
 * when the last node fails.
 */
function isCanceledByReturn({ status }: ClusterTeller, name: string): boolean {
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
  if (!isAvailable(status, 'controller-manager')) return null;
  const wait = status.waits.find(({ kind }) => kind === 'nodeGrace' || kind === 'eviction');
  if (wait?.kind === 'nodeGrace') {
    const node = `node/${wait.subject}`;
    return {
      kind: 'awaitNotReady',
      sentence: say('awaitsNotReady', { node: wait.subject }),
      subjects: [node, 'controller-manager', 'users', 'service'],
      details: { note: { on: 'controller-manager', text: LABELS.noHeartbeat(wait.subject) } },
      countdown: createCountdown(LABELS.untilNotReady, wait.until),
    };
  }
  const pod = status.pods.find(({ metadata }) => metadata.name === wait?.subject);
  if (wait !== undefined && pod !== undefined) {
    const node = pod.spec.nodeName ?? '';
    return {
      kind: 'awaitEviction',
      sentence: say('awaitsEviction', { node }),
      subjects: [`node/${node}`, getPodId(pod), 'controller-manager'],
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
  return wait === undefined ? null : { kind: 'awaitWork', subjects: ['controller-manager'] };
}
