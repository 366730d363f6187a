import { randomUint32 } from '../kernel/random';
import { buildApiPath } from '../kube/api';
import { type ApiResult, type RequestOptions, sendRequest } from '../kube/client/apiClient';
import { getCached } from '../kube/client/informer';
import { setProcessTimer } from '../kube/processLifecycle';
import { formatTimestamp } from '../kube/time';
import type { Node, Pod, PodStatus } from '../kube/types';
import type { KubeletContext } from './kubeletContext';
import type { StaticPod } from './types';

/**
 * A static pod runs from a file, and the API holds only its mirror pod. Deleting the mirror stops
 * nothing, and the kubelet recreates it (pkg/kubelet/pod/mirror_client.go, config/common.go).
 */
const MIRROR_ANNOTATION = 'kubernetes.io/config.mirror';
const PODS = { apiVersion: 'v1', resource: 'pods' };
/** Delay after a rejected request, equal to the status resend period. */
const RETRY_DELAY_MICROS = 10_000_000;

export function isMirrorPod({ metadata }: Pod): boolean {
  return metadata.annotations?.[MIRROR_ANNOTATION] !== undefined;
}

/** Sends one request toward a correct mirror pod. The resulting cache update triggers the next. */
export function syncMirrorPod(ctx: KubeletContext): void {
  const { staticPod, spec, connection } = ctx.state;
  if (staticPod === undefined || connection.informers.get('pods')?.hasSynced !== true) return;
  const node = getCached<Node>(ctx.state, 'nodes', spec.name);
  const request = node && getNextMirrorRequest(ctx, staticPod, node);
  if (request !== null) sendRequest(ctx, request, { type: 'MIRROR' });
}

export function handleMirrorResponse(ctx: KubeletContext, { what, error }: ApiResult): boolean {
  if (what.type !== 'MIRROR') return false;
  if (error !== '') setProcessTimer(ctx, 'mirror', RETRY_DELAY_MICROS, what);
  return true;
}

function getNextMirrorRequest(
  ctx: KubeletContext,
  staticPod: StaticPod,
  node: Node,
): RequestOptions | null {
  const desired = buildMirrorPod(staticPod, node);
  const { namespace, name, annotations } = desired.metadata;
  const existing = getCached<Pod>(ctx.state, 'pods', `${namespace}/${name}`);
  if (existing === null)
    return { method: 'POST', path: buildApiPath(PODS, { namespace }), body: desired };
  const { uid, deletionTimestamp } = existing.metadata;
  if (
    deletionTimestamp !== undefined ||
    existing.metadata.annotations?.[MIRROR_ANNOTATION] !== annotations[MIRROR_ANNOTATION]
  ) {
    const body = { gracePeriodSeconds: 0, preconditions: { uid } };
    return { method: 'DELETE', path: buildApiPath(PODS, { namespace, name }), body };
  }
  const status = { ...existing.status, ...buildMirrorStatus(ctx, staticPod) };
  if (getStatusFingerprint(status) === getStatusFingerprint(existing.status)) return null;
  return {
    method: 'PUT',
    path: buildApiPath(PODS, { namespace, name, sub: 'status' }),
    body: { ...existing, status },
  };
}

function buildMirrorPod(
  { manifest: { metadata, spec } }: StaticPod,
  { metadata: { name, uid } }: Node,
) {
  const text = JSON.stringify([spec, name]);
  const hash = [0, 1, 2, 3]
    .map((n) => randomUint32(0, text, n).toString(16).padStart(8, '0'))
    .join('');
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name: `${metadata.name}-${name}`,
      annotations: {
        'kubernetes.io/config.hash': hash,
        [MIRROR_ANNOTATION]: hash,
        'kubernetes.io/config.source': 'file',
      },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid, controller: true }],
    },
    spec: { ...spec, nodeName: name, tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] },
  };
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
