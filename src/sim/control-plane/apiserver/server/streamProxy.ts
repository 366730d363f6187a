/** Relays the open streams of `logs`, `exec` and `attach` between clients and kubelets. */

import type { Body, EntityId } from '../../../base/kernel/types';
import type { ApiStream, ApiStreamInput, KubeletResponse } from '../../../kube/api/podStreams';
import { updateState } from '../../../kube/api/processLifecycle';
import type { ProxiedStream, Reply } from '../types';
import { recordAuditEvent } from './audit';
import type { ApiServerContext } from './etcdClient';
import { sendReply } from './pipeline';
import { type DialTimeout, scheduleDialTimeout, startStreaming } from './podSubresources';
import { createFailureStatus, internalErrorStatus, toErrorReply } from './status';

/** net/http, DefaultTransport.TLSHandshakeTimeout. */
const HANDSHAKE_TIMEOUT_MICROS = 10_000_000;

export type ProxyEvent = KubeletResponse | ApiStream | ApiStreamInput | DialTimeout;

export function handleProxyEvent(ctx: ApiServerContext, body: ProxyEvent): void {
  const stream = ctx.state.streams?.find(({ inFlight }) => inFlight.request.id === body.id);
  if (stream === undefined) {
    // The stream was closed, or this server has restarted since.
    if (body.type === 'ApiStream' && body.end === undefined) hangUp(ctx, ctx.event.from, body.id);
  } else if (body.type === 'KubeletResponse') onKubeletResponse(ctx, stream, body);
  else if (body.type === 'DIAL_OVER') failDial(ctx, stream, body.error);
  else if (body.type === 'ApiStreamInput') sendToPeer(ctx, stream.peer, body);
  else relayOutput(ctx, stream, body);
}

function onKubeletResponse(
  ctx: ApiServerContext,
  stream: ProxiedStream,
  { id, result }: KubeletResponse,
): void {
  ctx.effects.push({ kind: 'cancel', key: `dial/${id}` });
  switch (result.kind) {
    case 'stalled':
      scheduleDialTimeout(ctx, id, HANDSHAKE_TIMEOUT_MICROS, 'net/http: TLS handshake timeout');
      return;
    case 'refused':
      failDial(ctx, stream, `dial tcp ${stream.address}: connect: connection refused`);
      return;
    case 'handshakeFailed':
      failDial(ctx, stream, result.error);
      return;
    case 'text':
      replyAndClose(ctx, stream, { code: 200, body: result.text });
      return;
    case 'rejected':
      if (stream.kind === 'log')
        replyAndClose(ctx, stream, toRejectionReply(stream, result.code, result.message));
      else failSession(ctx, stream, `unable to upgrade connection: ${result.message}`);
      return;
    case 'stream': {
      const streams = (ctx.state.streams ?? []).map((other) =>
        other === stream ? { ...stream, isConnected: true } : other,
      );
      updateState(ctx, { streams });
      if (stream.kind !== 'log') return;
      if (isAwaitingReply(ctx, stream)) startStreaming(ctx, stream.inFlight, 200);
      else closeStreams(ctx, ({ inFlight }) => inFlight === stream.inFlight);
    }
  }
}

/** registry/generic/rest/response_checker.go drops the kubelet's text for a 401, a 404 and a 405. */
function toRejectionReply({ inFlight }: ProxiedStream, code: number, message: string): Reply {
  if (code === 401) {
    const text = `the server has asked for the client to provide credentials ( pods/log ${inFlight.info.name})`;
    return toErrorReply(createFailureStatus(401, 'Unauthorized', text));
  }
  if (code === 403) {
    const text = `${message} ( pods/log ${inFlight.info.name})`;
    return toErrorReply(createFailureStatus(403, 'Forbidden', text));
  }
  if (code === 405) {
    const text = `the server does not allow this method on the requested resource ( pods/log ${inFlight.info.name})`;
    return toErrorReply(createFailureStatus(405, 'MethodNotAllowed', text));
  }
  if (code === 500) return toErrorReply(internalErrorStatus(message));
  const notFound = `the server could not find the requested resource ( pods/log ${inFlight.info.name})`;
  return toErrorReply(
    code === 400
      ? createFailureStatus(400, 'BadRequest', message)
      : createFailureStatus(404, 'NotFound', notFound, {
          name: inFlight.info.name,
          kind: 'pods/log',
        }),
  );
}

function failDial(ctx: ApiServerContext, stream: ProxiedStream, error: string): void {
  const { kind, url, peer, inFlight } = stream;
  if (error.endsWith('i/o timeout')) hangUp(ctx, peer, inFlight.request.id);
  if (kind === 'log')
    replyAndClose(ctx, stream, toErrorReply(internalErrorStatus(`Get "${url}": ${error}`)));
  else if (kind === 'portForward') failSession(ctx, stream, `error dialing backend: ${error}`);
  else failSession(ctx, stream, `error sending request: Post "${url}": ${error}`);
}

/** False if the request has timed out meanwhile. */
function isAwaitingReply({ state }: ApiServerContext, { inFlight }: ProxiedStream): boolean {
  return state.inFlight.some(({ request }) => request === inFlight.request);
}

function replyAndClose(ctx: ApiServerContext, stream: ProxiedStream, reply: Reply): void {
  removeStream(ctx, stream);
  if (isAwaitingReply(ctx, stream)) sendReply(ctx, stream.inFlight, reply);
}

function failSession(ctx: ApiServerContext, stream: ProxiedStream, error: string): void {
  if (stream.kind === 'portForward') {
    replyAndClose(ctx, stream, toErrorReply(internalErrorStatus(error)));
    return;
  }
  const end = { error: `Internal error occurred: ${error}` };
  relayOutput(ctx, stream, { type: 'ApiStream', id: stream.inFlight.request.id, chunks: [], end });
}

function relayOutput(ctx: ApiServerContext, stream: ProxiedStream, body: ApiStream): void {
  ctx.effects.push({ kind: 'send', to: stream.inFlight.request.client, body });
  if (body.end !== undefined) removeStream(ctx, stream);
}

function removeStream(ctx: ApiServerContext, stream: ProxiedStream): void {
  const { inFlight, kind, isConnected } = stream;
  updateState(ctx, { streams: (ctx.state.streams ?? []).filter((s) => s !== stream) });
  ctx.effects.push({ kind: 'cancel', key: `dial/${inFlight.request.id}` });
  const code = kind === 'log' ? 200 : 101;
  if (isConnected || kind === 'exec' || kind === 'attach')
    recordAuditEvent(ctx, inFlight, 'ResponseComplete', { code, body: '' });
}

/** Closes the matching streams on the kubelet's side, because their client is gone. */
export function closeStreams(
  ctx: ApiServerContext,
  shouldClose: (stream: ProxiedStream) => boolean,
): void {
  for (const stream of ctx.state.streams?.filter(shouldClose) ?? []) {
    hangUp(ctx, stream.peer, stream.inFlight.request.id);
    removeStream(ctx, stream);
  }
}

/** Ends the streams whose client or kubelet is unreachable. A dial waits for its own timeout. */
export function onStreamPeerLost(ctx: ApiServerContext, lost: EntityId): void {
  closeStreams(ctx, ({ inFlight }) => inFlight.request.client === lost);
  for (const stream of ctx.state.streams ?? []) {
    if (stream.peer !== lost || !stream.isConnected) continue;
    const { id } = stream.inFlight.request;
    relayOutput(ctx, stream, {
      type: 'ApiStream',
      id,
      chunks: [],
      end: { error: 'unexpected EOF' },
    });
  }
}

function hangUp(ctx: ApiServerContext, peer: EntityId, id: string): void {
  const body = { type: 'KubeletHangUp', id };
  sendToPeer(ctx, peer, body);
}

/** The hosts of the control plane have no kubelet, so their logs are read without the network. */
function sendToPeer({ state, effects }: ApiServerContext, to: EntityId, body: Body): void {
  if (!to.startsWith('kubelet/')) effects.push({ kind: 'call', to, body });
  else if (state.nodes.includes(to.slice('kubelet/'.length)))
    effects.push({ kind: 'send', to, body });
}
