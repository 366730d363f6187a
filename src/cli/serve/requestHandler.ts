/**
 * Bridges real HTTP to the simulated API server. Each request becomes an action in the run, and the
 * response is whatever the simulated client receives.
 */

import type { IncomingMessage, ServerResponse } from 'node:http';
import { Http2ServerResponse } from 'node:http2';
import { loadApiDescriptions } from '../../sim/clients/kubectl/cli/descriptions';
import { addModelWarnings } from '../../sim/clients/kubectl/cli/modelWarnings';
import { withRemovedApiPaths } from '../../sim/clients/kubectl/cli/removedApis';
import { parseBody } from '../../sim/control-plane/apiserver/server/bodyText';
import {
  JSON_TYPE,
  negotiateOutput,
  PROTOBUF_TYPE,
  parseContentType,
  YAML_TYPE,
} from '../../sim/control-plane/apiserver/server/mediaTypes';
import { getTypeMetaError } from '../../sim/control-plane/apiserver/server/requestOptions';
import {
  createFailureStatus,
  METHOD_NOT_ALLOWED_STATUS,
} from '../../sim/control-plane/apiserver/server/status';
import {
  decodeProtobuf,
  UnreadableBodyError,
} from '../../sim/control-plane/apiserver/storage/protobuf';
import { type ApiResponse, type ApiWatch, METHODS, type Method } from '../../sim/kube/api/api';
import { CONTROL_PLANE_HEADER } from '../../sim/kube/api/podStreams';
import { parseRequestUrl } from '../../sim/kube/api/requestUrl';
import type { Exchange, LiveRun, Responder } from './liveRun';
import { toSavableBody } from './sessionFile';
import { type ClientIdentity, sealResponseToken, unsealRequestToken } from './tokens';
import { serializeResponse, toWireBody, type WireRequest } from './wireFormat';

/** --max-request-body-bytes of the real server (apiserver pkg/server/config.go, MaxRequestBodyBytes). */
export const MAX_BODY_BYTES = 3 * 1024 * 1024;
/** A client that leaves this much of a stream unread is disconnected. */
export const MAX_UNREAD_BYTES = 16 * 1024 * 1024;

/**
 * Handles an authenticated request and responds when the run does. `onSent` is called after each
 * write is flushed.
 */
export async function handleApiRequest(
  live: LiveRun,
  identity: ClientIdentity,
  request: IncomingMessage,
  response: ServerResponse,
  onSent: () => void = () => {},
  isVerbatim = false,
): Promise<void> {
  const { url = '/', headers } = request;
  const method = METHODS.find((known) => known === request.method);
  if (method === undefined) {
    sendErrorStatus(response, 405, 'MethodNotAllowed', METHOD_NOT_ALLOWED_STATUS.message ?? '');
    return;
  }
  const body = await readRequestBytes(request);
  if (body === null) {
    const message = `Request entity too large: limit is ${MAX_BODY_BYTES}`;
    sendErrorStatus(response, 413, 'RequestEntityTooLarge', message);
    return;
  }
  if (url.startsWith('/openapi/') || headers.accept?.includes('as=Table'))
    await loadApiDescriptions();
  let parsedBody: unknown;
  try {
    parsedBody = unsealRequestToken(
      identity,
      url,
      decodeBody(method, body, headers['content-type']),
    );
  } catch (error) {
    if (!(error instanceof UnreadableBodyError)) throw error;
    sendErrorStatus(response, 400, 'BadRequest', error.message);
    return;
  }
  const requestLine = { method, path: url };
  const { kube } = live.input.scenario.cluster;
  // kubectl's own lookups have a timeout, and `get --raw` has none.
  const isKubectlLookup =
    !isVerbatim &&
    url.startsWith('/openapi/v3?timeout=') &&
    /^kubectl\b/.test(headers['user-agent'] ?? '');
  const responder = createResponder(request, response, onSent, (responseBody) =>
    isKubectlLookup
      ? withRemovedApiPaths(responseBody)
      : sealResponseToken(identity, url, responseBody),
  );
  const { token } = identity;
  const exchange: Exchange = live.request(
    {
      do: 'request',
      ...(token !== undefined && { by: { token } }),
      ...requestLine,
      ...(parsedBody !== undefined && { body: toSavableBody(parsedBody) }),
      headers: {
        ...pickForwardedHeaders(method, headers, parsedBody !== undefined),
        ...(!isVerbatim && isLookupForLogs(request) && { [CONTROL_PLANE_HEADER]: 'true' }),
      },
    },
    isVerbatim
      ? responder
      : {
          ...responder,
          onResponse: (apiResponse) =>
            responder.onResponse(addModelWarnings(requestLine, apiResponse, kube)),
        },
  );
  // A client closes the connection when it stops watching.
  response.on('close', () => live.hangUp(exchange));
}

/**
 * Whether this may be how `kubectl logs` finds a component of the control plane: by name or by
 * label. `kubectl get` asks for a Table instead.
 */
function isLookupForLogs({ method, url = '/', headers }: IncomingMessage): boolean {
  const { target, query } = parseRequestUrl(url);
  const isRead = method === 'GET' && !query.watch && !headers.accept?.includes('as=');
  if (!isRead || target?.resource !== 'pods' || target.namespace !== 'kube-system') return false;
  return target.name !== '' || /\b(component|tier)\b/.test(query.labelSelector ?? '');
}

/**
 * Keeps only the headers that the simulated server reads, and only if they change its response,
 * because each request is saved.
 */
export function pickForwardedHeaders(
  method: Method,
  headers: IncomingMessage['headers'],
  hasBody: boolean,
) {
  const { accept = '', 'content-type': type = '' } = headers;
  // Protobuf bodies have already been converted to JSON.
  const isJsonBody = [JSON_TYPE, PROTOBUF_TYPE].includes(parseContentType(type));
  const [agent = ''] = (headers['user-agent'] ?? '').split('/');
  return {
    ...Object.fromEntries(
      Object.entries(headers).flatMap(([name, value]) =>
        name.startsWith('impersonate-') ? [[name, String(value)]] : [],
      ),
    ),
    ...(!acceptsPlainJson(accept) && { accept }),
    ...(hasBody && { 'user-agent': agent }),
    ...(hasBody && (method === 'PATCH' || !isJsonBody) && { 'content-type': type }),
  };
}

/** True for the usual headers, which get the response that a request without one gets. */
function acceptsPlainJson(accept: string): boolean {
  const isUsual = /^$|(^|, *)(\*\/\*|application\/json)$/.test(accept) && !accept.includes(';');
  return isUsual && negotiateOutput(accept)?.mediaType !== YAML_TYPE;
}

/** Returns null if the body is too large. */
async function readRequestBytes(request: IncomingMessage): Promise<Buffer | null> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    // Read and discard the rest, because a client that is still writing would not see the response.
    if (size <= MAX_BODY_BYTES) chunks.push(chunk);
  }
  return size > MAX_BODY_BYTES ? null : Buffer.concat(chunks);
}

function decodeBody(method: Method, body: Buffer, header: string | undefined): unknown {
  if (body.length === 0) return ['POST', 'PUT', 'PATCH'].includes(method) ? '' : undefined;
  const type = parseContentType(header);
  if (type === PROTOBUF_TYPE) return decodeProtobuf(body);
  const text = body.toString('utf8');
  const parsed = parseBody(text, type.endsWith('yaml'));
  // Pass a malformed body on as text, so that the API server reports the error after authorization.
  const isPlain =
    typeof parsed !== 'string' &&
    parsed.duplicateFields.length === 0 &&
    typeof parsed.value === 'object' &&
    // This error quotes the start of the text.
    (method === 'PATCH' || getTypeMetaError(parsed.value ?? {}) === '');
  return isPlain ? parsed.value : text;
}

/** `seal` transforms the body of a successful response before it is written. */
export function createResponder(
  request: WireRequest,
  response: ServerResponse,
  onSent: () => void,
  seal: (body: object) => object,
): Responder {
  const { url = '/' } = request;
  // Drop the connection, as when the server has gone away.
  const onConnectionLost = () =>
    (response instanceof Http2ServerResponse ? response.stream.session : response)?.destroy();
  return {
    onResponse(apiResponse) {
      const { code, body } = apiResponse;
      if (body === null) {
        // Clients wait for a watch's headers before any event occurs.
        const isLog = parseRequestUrl(url).target?.subresource === 'log';
        writeHead(response, apiResponse, isLog ? 'text/plain' : JSON_TYPE);
        response.flushHeaders();
        return;
      }
      const sealed = code < 400 && typeof body === 'object' ? seal(body) : body;
      const { type, content } = serializeResponse(request, { ...apiResponse, body: sealed });
      // Go's http.Error forbids guessing the type of its text.
      const isTextError = code >= 400 && type.startsWith('text/plain');
      const headers = {
        ...apiResponse.headers,
        ...(isTextError && {
          'x-content-type-options': 'nosniff',
          'content-length': String(Buffer.byteLength(content)),
        }),
      };
      writeHead(response, { ...apiResponse, headers }, type);
      response.end(content, onSent);
    },
    onWatchEvents({ events, ends }: ApiWatch) {
      const lines = events
        .map(({ type, object }) => ({ type, object: toWireBody(url, object) }))
        .map((event) => `${JSON.stringify(event)}\n`)
        .join('');
      if (ends === true) response.end(lines, onSent);
      else if (lines !== '') response.write(lines, onSent);
    },
    onStreamOutput({ chunks, end }) {
      const text = chunks.map((chunk) => chunk.text).join('');
      if (response.writableLength > MAX_UNREAD_BYTES || (end && 'error' in end))
        response.destroy(new Error('the stream broke'));
      else if (end !== undefined) response.end(text, onSent);
      else if (text !== '') response.write(text, onSent);
    },
    onConnectionLost,
  };
}

function writeHead(
  response: ServerResponse,
  { code, headers, warnings = [] }: ApiResponse,
  type: string,
) {
  if (warnings.length > 0)
    response.setHeader(
      'warning',
      // Warnings quote object names, and Node needs header values as bytes without DEL.
      warnings.map((text) =>
        Buffer.from(`299 - ${JSON.stringify(text).replaceAll('\x7f', '')}`).toString('latin1'),
      ),
    );
  response.writeHead(code, {
    ...(code !== 204 && { 'content-type': type }),
    'cache-control': 'no-cache, private',
    ...headers,
  });
}

/** Sends an error without involving the run. */
export function sendErrorStatus(
  response: ServerResponse,
  code: number,
  reason: string,
  message: string,
): void {
  const status = createFailureStatus(code, reason, message);
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(`${JSON.stringify(status)}\n`);
}
