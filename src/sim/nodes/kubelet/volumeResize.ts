/**
 * Grows the file system of a disk that its driver has enlarged: when the disk is mounted, or at the
 * next periodic sync of a pod that has it mounted (pkg/volume/util/operationexecutor, NodeExpander).
 */

import type { Body, Micros } from '../../base/kernel/types';
import { buildApiPath } from '../../kube/api/api';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import {
  buildResizeStatusPatch,
  getPodClaims,
  isFileSystemResizePending,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../kube/api/storage';
import type { Pod } from '../../kube/api/types';
import { type ApiResult, sendRequest } from '../../kube/client/apiClient';
import { type KubeletContext, recordKubeletEvent } from '../host/kubeletContext';
import type { KubeletState } from '../host/kubeletTypes';

/** syncFrequency. */
const SYNC_PERIOD_MICROS: Micros = 60_000_000;

/** A resize reads the claim and its volume, and then writes the claim's status. */
interface ResizeRequestTag extends Body {
  readonly type: 'RESIZE_READ_CLAIM' | 'RESIZE_READ_VOLUME' | 'RESIZE_WRITTEN';
  readonly key: string;
  readonly claim?: PersistentVolumeClaim;
}

export function withResizingClaim(state: KubeletState, key: string): KubeletState {
  return { ...state, resizingClaims: [...new Set(state.resizingClaims).add(key)] };
}

export function scheduleResizes(ctx: KubeletContext): void {
  const { resizingClaims, startedAt } = ctx.state;
  if (!resizingClaims?.length) return;
  const delay = SYNC_PERIOD_MICROS - ((ctx.now - startedAt) % SYNC_PERIOD_MICROS);
  setProcessTimer(ctx, 'resize', delay, { type: 'RESIZE' });
}

/** A claim stays in the list until it is resized or unused, so a failure is retried a period later. */
export function resizeMountedClaims(ctx: KubeletContext): void {
  for (const key of ctx.state.resizingClaims ?? []) {
    if (findPod(ctx, key) !== undefined) readClaim(ctx, key);
    else if (ctx.state.connection.informers.get('pods')?.hasSynced) forgetClaim(ctx, key);
  }
  scheduleResizes(ctx);
}

export function resizeOnMount(
  ctx: KubeletContext,
  key: string,
  claim: PersistentVolumeClaim,
): void {
  if (!isFileSystemResizePending(claim)) return;
  ctx.state = withResizingClaim(ctx.state, key);
  readClaim(ctx, key);
  scheduleResizes(ctx);
}

function findPod({ state }: KubeletContext, key: string): Pod | undefined {
  return [...state.workers.values()].find(
    ({ pod }) =>
      !/^(Succeeded|Failed)$/.test(pod.status?.phase ?? '') &&
      getPodClaims(pod).some((claim) => claim.key === key),
  )?.pod;
}

function forgetClaim(ctx: KubeletContext, key: string): void {
  const { resizingClaims = [] } = ctx.state;
  ctx.state = { ...ctx.state, resizingClaims: resizingClaims.filter((other) => other !== key) };
}

function readClaim(ctx: KubeletContext, key: string): void {
  const [namespace, name = ''] = key.split('/');
  const path = buildApiPath(
    { apiVersion: 'v1', resource: 'persistentvolumeclaims' },
    { namespace, name },
  );
  const tag: ResizeRequestTag = { type: 'RESIZE_READ_CLAIM', key };
  sendRequest(ctx, { method: 'GET', path }, tag);
}

/** Returns whether the response belonged to this module. */
export function handleResizeResponse(
  ctx: KubeletContext,
  { what, body, error }: ApiResult,
): boolean {
  if (!what.type.startsWith('RESIZE_')) return false;
  if (error !== '') return true;
  const { type, key, claim = body as PersistentVolumeClaim } = what as ResizeRequestTag;
  const { volumeName: name = '' } = claim.spec;
  if (type === 'RESIZE_WRITTEN') {
    const message = `MountVolume.NodeExpandVolume succeeded for volume "${name}" ${ctx.state.spec.name}`;
    for (const object of [findPod(ctx, key), claim])
      if (object) recordKubeletEvent(ctx, object, 'Normal', 'FileSystemResizeSuccessful', message);
  } else if (!isFileSystemResizePending(claim)) forgetClaim(ctx, key);
  else if (type === 'RESIZE_READ_CLAIM') {
    const path = buildApiPath({ apiVersion: 'v1', resource: 'persistentvolumes' }, { name });
    const tag: ResizeRequestTag = { type: 'RESIZE_READ_VOLUME', key, claim };
    sendRequest(ctx, { method: 'GET', path }, tag);
  } else {
    const { capacity } = (body as PersistentVolume).spec;
    const tag: ResizeRequestTag = { type: 'RESIZE_WRITTEN', key };
    sendRequest(ctx, buildResizeStatusPatch(claim, { capacity }), tag);
  }
  return true;
}
