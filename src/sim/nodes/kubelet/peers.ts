/**
 * The client of an image's `asks`, which calls pods by label. Its host watches which peers are
 * ready, so it keeps calling a dead pod until the API server reports the change.
 */

import { getObjectKey } from '../../kube/api/api';
import { isConditionTrue } from '../../kube/api/conditions';
import { addNote, setProcessTimer } from '../../kube/api/processLifecycle';
import type { Pod } from '../../kube/api/types';
import { listCached, startInformer } from '../../kube/client/informer';
import type { PeerRequestSpec } from '../../kube/config/kubeletSpec';
import type { PeerCall, PodRequest, PodResponse } from '../../kube/contract/podMessages';
import { isRunning } from '../host/containerd';
import { getRuntimePod, type KubeletContext, setRuntimePod } from '../host/kubeletContext';
import type { KubeletState, RuntimePod } from '../host/kubeletTypes';
import { createGetRequest } from '../host/serving/getRequest';

/** Timer for a pod's next request. */
interface PeerRequestTimer {
  readonly type: 'ASK_POD';
  readonly uid: string;
  /** Number of requests sent so far. */
  readonly count: number;
}

function getPeerRequestSpec(
  { now }: KubeletContext,
  pod: RuntimePod | null,
): PeerRequestSpec | null {
  const client = pod?.containers.find(
    (container) => container.program.asks !== null && isRunning(container, now),
  );
  return client?.program.asks ?? null;
}

function getPeerInformerName(namespace: string, label: string): string {
  return `peers/${namespace}/${label}`;
}

export function watchPeers(ctx: KubeletContext, namespace: string, label: string): void {
  const name = getPeerInformerName(namespace, label);
  const query = `labelSelector=${encodeURIComponent(label)}`;
  // A node may not see other nodes' pods, so this watch uses the credentials of the EndpointSlice
  // controller that it replaces.
  const credentials = { account: 'endpointslice-controller' };
  if (ctx.state.connection.informers.get(name) === undefined)
    startInformer(ctx, name, { apiVersion: 'v1', resource: 'pods', namespace, query, credentials });
}

export function getReadyPeers(state: KubeletState, namespace: string, label: string): Pod[] {
  return listCached<Pod>(state, getPeerInformerName(namespace, label)).filter(
    ({ metadata, spec, status }) =>
      metadata.deletionTimestamp === undefined &&
      isConditionTrue(status?.conditions, 'Ready') &&
      state.reachableNodes.includes(spec.nodeName ?? ''),
  );
}

export function startPeerRequests(ctx: KubeletContext, uid: string): void {
  const pod = getRuntimePod(ctx, uid);
  const requestSpec = getPeerRequestSpec(ctx, pod);
  if (pod === null || requestSpec === null) return;
  watchPeers(ctx, pod.namespace, requestSpec.label);
  schedulePeerRequest(ctx, requestSpec, { type: 'ASK_POD', uid, count: 0 });
}

function schedulePeerRequest(
  ctx: KubeletContext,
  { every }: PeerRequestSpec,
  body: PeerRequestTimer,
): void {
  setProcessTimer(ctx, `ask/${body.uid}`, every, body);
}

/** Returns whether the event belonged to this module. */
export function handlePeerEvent(ctx: KubeletContext): boolean {
  const { body } = ctx.event;
  if (body.type === 'ASK_POD') sendPeerRequest(ctx, body as PeerRequestTimer);
  else if (body.type === 'PodResponse') recordRoundTrip(ctx, body as PodResponse & PeerCall);
  else return false;
  return true;
}

function sendPeerRequest(ctx: KubeletContext, { type, uid, count }: PeerRequestTimer): void {
  const pod = getRuntimePod(ctx, uid);
  const requestSpec = getPeerRequestSpec(ctx, pod);
  if (pod === null || requestSpec === null) return;
  schedulePeerRequest(ctx, requestSpec, { type, uid, count: count + 1 });
  const peers = getReadyPeers(ctx.state, pod.namespace, requestSpec.label);
  const peer = peers[count % peers.length];
  if (peer === undefined) return;
  // Port 0 is whichever port the peer listens on.
  const request = createGetRequest(peer.status?.podIP ?? '', 0, '/');
  const body: PodRequest = {
    type: 'PodRequest',
    id: uid,
    clientAddress: pod.sandbox?.address ?? '',
    request,
    pod: `${pod.namespace}/${pod.name}`,
    peer: getObjectKey(peer),
    askedAt: ctx.now,
  };
  ctx.effects.push({ kind: 'send', to: `kubelet/${peer.spec.nodeName}`, body });
}

function recordRoundTrip(ctx: KubeletContext, response: PodResponse & PeerCall): void {
  const { id, pod, peer, askedAt, reply } = response;
  const runtime = reply.kind === 'refused' ? null : getRuntimePod(ctx, id);
  if (runtime === null || getPeerRequestSpec(ctx, runtime) === null) return;
  const took = ctx.now - askedAt;
  const node = ctx.event.from.slice('kubelet/'.length);
  setRuntimePod(ctx, { ...runtime, answer: { peer, node, took } });
  addNote(ctx, 'roundTrip', { pod, peer, millis: took / 1_000 });
}
