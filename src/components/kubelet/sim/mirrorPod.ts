import { draw } from '../../../kernel/draw';
import { pathOf } from '../../../kube/api';
import { type Answer, type Ask, call } from '../../../kube/client/apiClient';
import { cachedOne } from '../../../kube/client/informer';
import { wake } from '../../../kube/daemon';
import { timestamp } from '../../../kube/time';
import type { Node, Pod, PodStatus } from '../../../kube/types';
import type { StaticPod } from '../types';
import type { KubeletTurn } from './kubeletTurn';

/**
 * A static pod is run from a file. What stands in the API is only its picture: deleting that stops nothing, and the
 * kubelet puts it back (pkg/kubelet/pod/mirror_client.go, config/common.go).
 */
const MIRROR = 'kubernetes.io/config.mirror';
const PODS = { apiVersion: 'v1', resource: 'pods' };
/** After a refusal; as often as statuses are sent again. */
const AGAIN = 10_000_000;

export function isMirror({ metadata }: Pod): boolean {
  return metadata.annotations?.[MIRROR] !== undefined;
}

/** One step towards a true picture; its echo in the cache leads to the next. */
export function tendMirror(turn: KubeletTurn): void {
  const { staticPod, spec, connection } = turn.state;
  if (staticPod === undefined || connection.informers.pods?.hasSynced !== true) return;
  const node = cachedOne<Node>(turn.state, 'nodes', spec.name);
  const next = node && stepFor(turn, staticPod, node);
  if (next !== null) call(turn, next, { type: 'MIRROR' });
}

export function hearMirror(turn: KubeletTurn, { what, error }: Answer): boolean {
  if (what.type !== 'MIRROR') return false;
  if (error !== '') wake(turn, 'mirror', AGAIN, what);
  return true;
}

function stepFor(turn: KubeletTurn, own: StaticPod, node: Node): Ask | null {
  const wanted = mirrorOf(own, node);
  const { namespace, name, annotations } = wanted.metadata;
  const found = cachedOne<Pod>(turn.state, 'pods', `${namespace}/${name}`);
  if (found === null) return { method: 'POST', path: pathOf(PODS, { namespace }), body: wanted };
  const { uid, deletionTimestamp } = found.metadata;
  if (
    deletionTimestamp !== undefined ||
    found.metadata.annotations?.[MIRROR] !== annotations[MIRROR]
  ) {
    const body = { gracePeriodSeconds: 0, preconditions: { uid } };
    return { method: 'DELETE', path: pathOf(PODS, { namespace, name }), body };
  }
  const status = { ...found.status, ...statusOf(turn, own) };
  if (gistOf(status) === gistOf(found.status)) return null;
  return {
    method: 'PUT',
    path: pathOf(PODS, { namespace, name, sub: 'status' }),
    body: { ...found, status },
  };
}

function mirrorOf({ manifest: { metadata, spec } }: StaticPod, { metadata: { name, uid } }: Node) {
  const text = JSON.stringify([spec, name]);
  const hash = [0, 1, 2, 3].map((n) => draw(0, text, n).toString(16).padStart(8, '0')).join('');
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name: `${metadata.name}-${name}`,
      annotations: {
        'kubernetes.io/config.hash': hash,
        [MIRROR]: hash,
        'kubernetes.io/config.source': 'file',
      },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid, controller: true }],
    },
    spec: { ...spec, nodeName: name, tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] },
  };
}

function statusOf(
  { state: { epoch, address }, now }: KubeletTurn,
  { container }: StaticPod,
): PodStatus {
  const lastTransitionTime = timestamp(epoch, now);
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

function gistOf({ conditions, containerStatuses }: PodStatus): string {
  return JSON.stringify([
    conditions?.map(({ status }) => status),
    containerStatuses?.map(({ restartCount, state }) => [
      restartCount,
      Object.keys(state),
      state.waiting?.reason,
    ]),
  ]);
}
