/**
 * The kubelet's authorization mode Webhook: before serving a request, the kubelet sends a
 * SubjectAccessReview to check that the caller may use `nodes/proxy` (pkg/kubelet/server/auth.go).
 * Unlike the real kubelet, it does not cache the results.
 */

import { SECOND } from '../../base/kernel/time';
import type { Body, EntityId } from '../../base/kernel/types';
import { buildApiPath } from '../../kube/api/api';
import type { KubeletRequest, KubeletResponse, KubeletResult } from '../../kube/api/podStreams';
import { type ApiResult, sendRequest } from '../../kube/client/apiClient';
import { getNodeName, type KubeletContext } from '../host/kubeletContext';
import { copyKubelet } from '../host/updates';
import { handleServerEvent } from './kubeletServer';

export interface Caller {
  readonly user: string;
  readonly groups: readonly string[];
}

/** The context attached to a SubjectAccessReview request. It is returned as `ApiResult.what`. */
interface ReviewPurpose extends Body {
  readonly type: 'ACCESS_REVIEWED';
  readonly request: KubeletRequest;
  readonly server: EntityId;
  readonly user: string;
}

const REVIEWS = { apiVersion: 'authorization.k8s.io/v1', resource: 'subjectaccessreviews' };
/** An assumed timeout, in place of the real client's limit of five attempts. */
const REVIEW_TIMEOUT_MICROS = 10 * SECOND;

/** The API server reads logs with GET, and opens the other streams with POST. */
const getVerb = ({ options }: KubeletRequest) => (options.kind === 'log' ? 'get' : 'create');

export function reviewAccess(ctx: KubeletContext, request: KubeletRequest, caller: Caller): void {
  const resourceAttributes = {
    verb: getVerb(request),
    version: 'v1',
    resource: 'nodes',
    subresource: 'proxy',
    name: getNodeName(ctx.state),
  };
  const { apiVersion } = REVIEWS;
  const body = { apiVersion, kind: 'SubjectAccessReview', spec: { ...caller, resourceAttributes } };
  const purpose: ReviewPurpose = {
    type: 'ACCESS_REVIEWED',
    request,
    server: ctx.event.from,
    user: caller.user,
  };
  const path = buildApiPath(REVIEWS);
  sendRequest(ctx, { method: 'POST', path, body, timeout: REVIEW_TIMEOUT_MICROS }, purpose);
}

/**
 * Buffers a client's input or hang-up on a stream whose access review is still pending. Returns
 * whether the current event was buffered.
 */
export function holdStreamMessage(ctx: KubeletContext): boolean {
  const { connection, heldMessages = [] } = ctx.state;
  const body = ctx.event.body as Body & { readonly id: string };
  if (body.type !== 'ApiStreamInput' && body.type !== 'KubeletHangUp') return false;
  const isUnderReview = connection.calls.some(
    ({ what }) => what.type === 'ACCESS_REVIEWED' && (what as ReviewPurpose).request.id === body.id,
  );
  if (isUnderReview) ctx.state = copyKubelet(ctx.state, { heldMessages: [...heldMessages, body] });
  return isUnderReview;
}

/**
 * Serves or rejects the reviewed request. Returns false if `response` is not for an access review.
 */
export function handleReviewResponse(ctx: KubeletContext, response: ApiResult): boolean {
  if (response.what.type !== 'ACCESS_REVIEWED') return false;
  const { request, server, user } = response.what as ReviewPurpose;
  const { heldMessages = [] } = ctx.state;
  const streamMessages = heldMessages.filter(({ id }) => id === request.id);
  if (streamMessages.length > 0)
    ctx.state = copyKubelet(ctx.state, {
      heldMessages: heldMessages.filter((message) => !streamMessages.includes(message)),
    });
  const result = findRejection(response, `user=${user}, verb=${getVerb(request)}, resource=nodes`);
  if (result !== null) {
    const body: KubeletResponse = { type: 'KubeletResponse', id: request.id, result };
    ctx.effects.push({ kind: 'send', to: server, body });
    return true;
  }
  // Replay the request and its buffered messages as if they had just arrived from the API server
  // that sent them. That may not be the server that answered the review.
  for (const body of [request, ...streamMessages]) {
    const replayContext = { ...ctx, event: { ...ctx.event, from: server, body } };
    handleServerEvent(replayContext);
    ctx.state = replayContext.state;
  }
  return true;
}

function findRejection({ error, body }: ApiResult, subject: string): KubeletResult | null {
  const kind = 'rejected';
  if (error !== '')
    return { kind, code: 500, message: `Authorization error (${subject}, subresource=proxy)` };
  const { status } = body as { readonly status: { readonly allowed: boolean } };
  return status.allowed
    ? null
    : { kind, code: 403, message: `Forbidden (${subject}, subresource(s)=[proxy])` };
}
