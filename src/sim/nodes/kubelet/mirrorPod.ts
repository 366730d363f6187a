import { randomUint32 } from '../../base/kernel/random';
import { buildApiPath, getObjectKey } from '../../kube/api/api';
import { MIRROR_POD_ANNOTATION } from '../../kube/api/pods';
import { addNote, setProcessTimer } from '../../kube/api/processLifecycle';
import { formatTimestamp } from '../../kube/api/time';
import type { Node, Pod, PodStatus } from '../../kube/api/types';
import { type ApiResult, type RequestOptions, sendRequest } from '../../kube/client/apiClient';
import { getCached } from '../../kube/client/informer';
import type { StaticPod } from '../../kube/contract/podMessages';
import type { KubeletContext } from '../host/kubeletContext';

/**
 * A static pod runs from a file, and the API holds only its mirror pod. Deleting the mirror stops
 * nothing, and the kubelet recreates it (pkg/kubelet/pod/mirror_client.go, config/common.go).
 */
export const HASH_ANNOTATION = 'kubernetes.io/config.hash';
export const SOURCE_ANNOTATION = 'kubernetes.io/config.source';
const PODS = { apiVersion: 'v1', resource: 'pods' };
/** Delay after a rejected request, equal to the status resend period. */
const RETRY_DELAY_MICROS = 10_000_000;
/** How long the watch gets to report a deletion. */
const WATCH_WAIT_MICROS = 1_000_000;

/** A pod from a file has its hash as its UID. */
export function isStaticPod({ metadata }: Pod): boolean {
  return (
    metadata.annotations !== undefined && metadata.annotations[HASH_ANNOTATION] === metadata.uid
  );
}

/** The UID under which the kubelet knows an API object. */
export function getMirroredUid({ metadata }: Pod): string {
  return metadata.annotations?.[MIRROR_POD_ANNOTATION] ?? metadata.uid;
}

/**
 * For `mirrorOn` of a managed control plane: sends one request toward a correct mirror pod. The
 * resulting cache update triggers the next.
 */
export function syncMirrorPod(ctx: KubeletContext): void {
  const { staticPod, spec, connection } = ctx.state;
  if (staticPod === undefined || connection.informers.get('pods')?.hasSynced !== true) return;
  const node = getCached<Node>(ctx.state, 'nodes', spec.name);
  const request = node && getNextMirrorRequest(ctx, staticPod, node);
  if (request !== null) sendRequest(ctx, request, { type: 'MIRROR' });
}

export function handleMirrorResponse(
  ctx: KubeletContext,
  { what, error, code, request }: ApiResult,
): boolean {
  if (what.type !== 'MIRROR') return false;
  if (ctx.state.os && error !== '' && code !== 409 && request.method === 'POST')
    addNote(ctx, 'mirrorRefused', { pod: getObjectKey(request.body as Pod), error });
  if (ctx.state.os && error === '' && request.method === 'DELETE') {
    const timer = { ...what, type: 'MIRROR_DELETED' };
    setProcessTimer(ctx, `mirror/${request.path}`, WATCH_WAIT_MICROS, timer);
  }
  if (error !== '') setProcessTimer(ctx, 'mirror', RETRY_DELAY_MICROS, what);
  return true;
}

function getNextMirrorRequest(
  ctx: KubeletContext,
  staticPod: StaticPod,
  node: Node,
): RequestOptions | null {
  const desired = toPod(staticPod, node.metadata.name);
  const { namespace, name, uid } = desired.metadata;
  const existing = getCached<Pod>(ctx.state, 'pods', `${namespace}/${name}`);
  if (existing === null) return buildMirrorCreation(desired, node);
  if (existing.metadata.deletionTimestamp !== undefined || getMirroredUid(existing) !== uid)
    return buildMirrorDeletion(existing);
  const status = { ...existing.status, ...buildMirrorStatus(ctx, staticPod) };
  if (getStatusFingerprint(status) === getStatusFingerprint(existing.status)) return null;
  return {
    method: 'PUT',
    path: buildApiPath(PODS, { namespace, name, sub: 'status' }),
    body: { ...existing, status },
  };
}

export function hashStaticPod(text: string): string {
  return [0, 1, 2, 3].map((n) => randomUint32(0, text, n).toString(16).padStart(8, '0')).join('');
}

function toPod({ manifest: { metadata, spec } }: StaticPod, nodeName: string): Pod {
  const uid = hashStaticPod(JSON.stringify([spec, nodeName]));
  return {
    metadata: { ...metadata, name: `${metadata.name}-${nodeName}`, uid },
    spec: { ...spec, nodeName, tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] },
  } as unknown as Pod;
}

export function buildMirrorCreation(
  { metadata: { uid: hash, ...metadata }, spec }: Pod,
  { metadata: { name, uid } }: Node,
): RequestOptions {
  const annotations = {
    ...metadata.annotations,
    [HASH_ANNOTATION]: hash,
    [MIRROR_POD_ANNOTATION]: hash,
    [SOURCE_ANNOTATION]: 'file',
  };
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name, uid, controller: true }];
  return {
    method: 'POST',
    path: buildApiPath(PODS, { namespace: metadata.namespace }),
    body: {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { ...metadata, annotations, ownerReferences },
      spec,
    },
  };
}

export function buildMirrorDeletion({ metadata: { namespace, name, uid } }: Pod): RequestOptions {
  const body = { gracePeriodSeconds: 0, preconditions: { uid } };
  return { method: 'DELETE', path: buildApiPath(PODS, { namespace, name }), body };
}

function buildMirrorStatus(
  { state: { epoch, address }, now }: KubeletContext,
  { container }: StaticPod,
): PodStatus {
  const lastTransitionTime = formatTimestamp(epoch, now);
  return {
    phase: 'Running',
    conditions: ['Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map((type) => ({
      type,
      status: container.ready || !type.endsWith('Ready') ? 'True' : 'False',
      lastTransitionTime,
    })),
    hostIP: address,
    podIP: address,
    containerStatuses: [container],
  };
}

function getStatusFingerprint({ conditions, containerStatuses }: PodStatus): string {
  return JSON.stringify([
    conditions?.map(({ status }) => status),
    containerStatuses?.map(({ restartCount, state }) => [
      restartCount,
      Object.keys(state),
      state.waiting?.reason,
    ]),
  ]);
}
