/**
 * The kubelet's heartbeat: it renews its node's Lease (component-helpers,
 * apimachinery/lease/controller.go). A renewal has at most two rounds of five writes. The first
 * starts from the Lease that the kubelet remembers, and the second from one that it has just read.
 */

import { randomFraction } from '../kernel/random';
import { SECOND } from '../kernel/time';
import type { Micros } from '../kernel/types';
import { buildApiPath } from '../kube/api';
import {
  type ApiResult,
  type RequestPurpose,
  sendRequest,
  sendRequestAfter,
} from '../kube/client/apiClient';
import { getCached } from '../kube/client/informer';
import { setProcessTimer } from '../kube/processLifecycle';
import { formatMicroTime } from '../kube/time';
import type { Lease, Node } from '../kube/types';
import type { KubeletContext } from './kubeletContext';
import { copyKubelet, copyNodeState } from './updates';

const LEASES = { apiVersion: 'coordination.k8s.io/v1', resource: 'leases' };
const LEASE_NAMESPACE = 'kube-node-lease';
/** nodeLeaseDurationSeconds. The Lease is renewed four times per duration. */
const LEASE_SECONDS = 40;
const RENEW_INTERVAL_MICROS: Micros = 10 * SECOND;
/** Each interval is longer by up to this share, so that the nodes do not renew together. */
const RENEW_JITTER_FACTOR = 0.04;
/** maxUpdateRetries. */
const MAX_WRITES_PER_ROUND = 5;
/** The wait after a failure to read or create the Lease, which doubles (backoffEnsureLease). */
const ENSURE_BACKOFF_MICROS = { initial: 200_000, max: 7 * SECOND };

/** How far a renewal has come. It travels with the renewal's requests. */
interface Renewal {
  readonly isLastRound: boolean;
  /** Failed updates in this round. */
  readonly failedWrites: number;
  /** Consecutive failures to read or create the Lease. */
  readonly failedEnsures: number;
}
interface LeaseRequestTag extends RequestPurpose {
  readonly type: 'LEASE_FOUND' | 'NODE_LEASE_WRITTEN';
  readonly renewal: Renewal;
}

const FIRST_ROUND: Renewal = { isLastRound: false, failedWrites: 0, failedEnsures: 0 };
const LAST_ROUND: Renewal = { ...FIRST_ROUND, isLastRound: true };

/** Updates the remembered Lease, or fetches it first if there is none. */
export function renewLease(ctx: KubeletContext): void {
  const { lease } = ctx.state.node;
  if (lease === null) fetchLease(ctx, LAST_ROUND);
  else updateLease(ctx, lease, FIRST_ROUND);
}

/** Returns whether the response belonged to this module. */
export function handleLeaseResponse(ctx: KubeletContext, response: ApiResult): boolean {
  const { what, request, code, error } = response;
  if (what.type !== 'LEASE_FOUND' && what.type !== 'NODE_LEASE_WRITTEN') return false;
  const { renewal } = what as LeaseRequestTag;
  if (error === '') {
    // A Lease that was just read is renewed now; one that was written waits for the next interval.
    const lease = response.body as Lease; // the request was for a Lease
    rememberLease(ctx, lease);
    if (request.method === 'GET') updateLease(ctx, lease, renewal);
    else scheduleRenewal(ctx);
  } else if (request.method === 'PUT') retryUpdate(ctx, response, renewal);
  else if (request.method === 'GET' && code === 404) createLease(ctx, renewal);
  else retryEnsure(ctx, renewal);
  return true;
}

function rememberLease(ctx: KubeletContext, lease: Lease | null): void {
  ctx.state = copyKubelet(ctx.state, { node: copyNodeState(ctx.state.node, { lease }) });
}

function retryUpdate(ctx: KubeletContext, { code, request }: ApiResult, renewal: Renewal): void {
  const next = { ...renewal, failedWrites: renewal.failedWrites + 1, failedEnsures: 0 };
  if (next.failedWrites < MAX_WRITES_PER_ROUND) {
    // After a conflict, only a newer version of the Lease can be written.
    if (code === 409) fetchLease(ctx, next);
    else updateLease(ctx, request.body as Lease, next);
  } else if (renewal.isLastRound) scheduleRenewal(ctx);
  else fetchLease(ctx, LAST_ROUND);
}

/** Tries again after a failure to read or create the Lease. */
function retryEnsure(ctx: KubeletContext, renewal: Renewal): void {
  const { initial, max } = ENSURE_BACKOFF_MICROS;
  // A kubelet that starts before its control plane skips the short waits, which would only add
  // failed requests to the start of every cluster.
  if (ctx.state.node.lease === null) {
    setProcessTimer(ctx, 'lease', max, { type: 'LEASE' });
    return;
  }
  const wait = Math.min(initial * 2 ** renewal.failedEnsures, max);
  fetchLease(ctx, { ...renewal, failedEnsures: renewal.failedEnsures + 1 }, wait);
}

function scheduleRenewal(ctx: KubeletContext): void {
  const { state, now, self } = ctx;
  const jitter = randomFraction(state.seed, `${self}/lease`, now);
  const wait = Math.round(RENEW_INTERVAL_MICROS * (1 + RENEW_JITTER_FACTOR * jitter));
  setProcessTimer(ctx, 'lease', wait, { type: 'LEASE' });
}

function getLeasePath({ state }: KubeletContext): string {
  return buildApiPath(LEASES, { namespace: LEASE_NAMESPACE, name: state.spec.name });
}

function fetchLease(ctx: KubeletContext, renewal: Renewal, after: Micros = 0): void {
  const request = { method: 'GET', path: getLeasePath(ctx) } as const;
  const tag: LeaseRequestTag = { type: 'LEASE_FOUND', renewal };
  if (after === 0) sendRequest(ctx, request, tag);
  else sendRequestAfter(ctx, after, request, tag);
}

function updateLease(ctx: KubeletContext, lease: Lease, renewal: Renewal): void {
  const renewTime = formatMicroTime(ctx.state.epoch, ctx.now);
  const body = { ...lease, spec: { ...lease.spec, renewTime } };
  const tag: LeaseRequestTag = { type: 'NODE_LEASE_WRITTEN', renewal };
  sendRequest(ctx, { method: 'PUT', path: getLeasePath(ctx), body }, tag);
}

function createLease(ctx: KubeletContext, renewal: Renewal): void {
  const { state, now } = ctx;
  const { name } = state.spec;
  const node = getCached<Node>(state, 'nodes', name);
  if (node === null) {
    // The Node owns the Lease, so it must exist first.
    rememberLease(ctx, null);
    scheduleRenewal(ctx);
    return;
  }
  const owner = { apiVersion: 'v1', kind: 'Node', name, uid: node.metadata.uid };
  const renewTime = formatMicroTime(state.epoch, now);
  const body = {
    apiVersion: LEASES.apiVersion,
    kind: 'Lease',
    metadata: { name, namespace: LEASE_NAMESPACE, ownerReferences: [owner] },
    spec: { holderIdentity: name, leaseDurationSeconds: LEASE_SECONDS, renewTime },
  };
  const path = buildApiPath(LEASES, { namespace: LEASE_NAMESPACE });
  const tag: LeaseRequestTag = { type: 'NODE_LEASE_WRITTEN', renewal };
  sendRequest(ctx, { method: 'POST', path, body }, tag);
}
