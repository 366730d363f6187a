/** Keeps one mirror pod in the API for each static pod (pkg/kubelet/pod/mirror_client.go). */

import { getObjectKey } from '../../kube/api/api';
import { isConditionTrue } from '../../kube/api/conditions';
import { isMirrorPod } from '../../kube/api/pods';
import type { Node, Pod } from '../../kube/api/types';
import { type RequestOptions, sendRequest } from '../../kube/client/apiClient';
import { getCached, listCached } from '../../kube/client/informer';
import { getNodeName, updatePodWorker } from '../../nodes/host/kubeletContext';
import type { KubeletState } from '../../nodes/host/kubeletTypes';
import {
  buildMirrorCreation,
  buildMirrorDeletion,
  getMirroredUid,
  isStaticPod,
} from '../../nodes/kubelet/mirrorPod';
import { enqueueStatus } from '../../nodes/kubelet/statusManager';
import { getSystem, type MachineContext, updateSystem } from './context';

/** `before` is the state before the current event. */
export function syncMirrorPods(ctx: MachineContext, before: KubeletState): void {
  const { state } = ctx;
  if (state.connection.informers.get('pods')?.hasSynced !== true) return;
  const requests = new Map<string, RequestOptions>();
  for (const mirror of listCached<Pod>(state, 'pods').filter(isMirrorPod)) {
    const uid = getMirroredUid(mirror);
    const worker = state.workers.get(uid);
    if (worker === undefined || mirror.metadata.deletionTimestamp !== undefined) {
      requests.set(mirror.metadata.uid, buildMirrorDeletion(mirror));
      continue;
    }
    const old = getCached<Pod>(before, 'pods', getObjectKey(mirror));
    const isOverwritten =
      old !== mirror &&
      worker.version === worker.sentVersion &&
      isConditionTrue(mirror.status.conditions, 'Ready') !==
        isConditionTrue(worker.status.conditions, 'Ready');
    if (old?.metadata.uid === mirror.metadata.uid && !isOverwritten) continue;
    updatePodWorker(ctx, uid, { version: worker.version + 1 });
    enqueueStatus(ctx, uid);
  }
  const node = getCached<Node>(state, 'nodes', getNodeName(state));
  for (const { pod, isGone } of state.workers.values())
    if (node && !isGone && isStaticPod(pod) && !getCached(state, 'pods', getObjectKey(pod)))
      requests.set(pod.metadata.uid, buildMirrorCreation(pod, node));
  const { mirrorRequests } = getSystem(ctx);
  for (const [uid, request] of requests) {
    const purpose = { type: 'MIRROR', uid };
    if (!mirrorRequests.includes(uid)) sendRequest(ctx, request, purpose);
  }
  if (requests.size + mirrorRequests.length > 0)
    updateSystem(ctx, { mirrorRequests: [...requests.keys()] });
}

/** Replaces a deleted mirror that a stale watch still shows, as after a restore of etcd. */
export function replaceDeletedMirror(ctx: MachineContext, { uid }: { readonly uid: string }): void {
  const { state } = ctx;
  const node = state.status === 'running' && getCached<Node>(state, 'nodes', getNodeName(state));
  for (const [key, { pod }] of Object.entries(getSystem(ctx).staticPods))
    if (node && getCached(state, 'pods', key)?.metadata.uid === uid)
      sendRequest(ctx, buildMirrorCreation(pod, node), { type: 'MIRROR' });
}
