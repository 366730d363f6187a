/**
 * Bridges real HTTP to the simulated API server. Each request becomes an action in the run, and the
 * response is whatever the simulated client receives.
 */

import type { IncomingMessage, ServerResponse } from 'node:http';
import { Http2ServerResponse } from 'node:http2';
import { loadYamlParser, parseBody } from '../../sim/apiserver/server/bodyText';
import type { ApiResponse, ApiWatch, Method } from '../../sim/kube/api';
import type { KubeList, Pod, Status } from '../../sim/kube/types';
import { addModelWarnings } from '../../sim/kubectl/cli/modelWarnings';
import type { Exchange, LiveRun, Responder } from './liveRun';
import { withDescriptions } from './openApiDescriptions';
import { decodeProtobuf, isProtobuf, UnreadableBodyError } from './protobuf';
import { type ClientIdentity, sealResponseToken, unsealRequestToken } from './tokens';

/** --max-request-body-bytes of the real server (apiserver pkg/server/config.go, MaxRequestBodyBytes). */
const MAX_BODY_BYTES = 3 * 1024 * 1024;

type ServedMethod = Exclude<Method, 'OPTIONS'>;
const METHODS: readonly string[] = [
  'GET',
  'POST',
  'PUT',
  'PATCH',
  'DELETE',
] satisfies ServedMethod[];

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
  const { method = 'GET', url = '/', headers } = request;
  if (!METHODS.includes(method)) {
    sendErrorStatus(response, 405, 'MethodNotAllowed', `${method} is not supported`);
    return;
  }
  const body = await readRequestBytes(request);
  if (body === null) {
    const message = `Request entity too large: limit is ${MAX_BODY_BYTES}`;
    sendErrorStatus(response, 413, 'RequestEntityTooLarge', message);
    return;
  }
  await loadYamlParser();
  let parsedBody: unknown;
  try {
    parsedBody = unsealRequestToken(identity, url, decodeBody(body, headers['content-type'] ?? ''));
  } catch (error) {
    if (!(error instanceof UnreadableBodyError)) throw error;
    sendErrorStatus(response, 400, 'BadRequest', error.message);
    return;
  }
  const requestLine = { method: method as ServedMethod, path: url };
  const { kube } = live.input.scenario.cluster;
  const encode = url.startsWith('/openapi/v3/') ? withDescriptions : toWireFormat;
  const responder = createResponder(response, onSent, (responseBody) =>
    encode(sealResponseToken(identity, url, responseBody)),
  );
  const { token } = identity;
  const exchange: Exchange = live.request(
    {
      do: 'request',
      ...(token !== undefined && { by: { token } }),
      ...requestLine,
      ...(parsedBody !== undefined && { body: parsedBody }),
      headers: pickForwardedHeaders(headers, parsedBody !== undefined),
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
 * Keeps only the headers that the simulated server reads. JSON is the default in both directions.
 */
function pickForwardedHeaders(headers: IncomingMessage['headers'], hasBody: boolean) {
  const accept = chooseMediaType(headers.accept ?? '');
  const type = headers['content-type'] ?? JSON_TYPE;
  const [agent = ''] = (headers['user-agent'] ?? '').split('/');
  return {
    ...Object.fromEntries(
      Object.entries(headers).flatMap(([name, value]) =>
        name.startsWith('impersonate-') ? [[name, String(value)]] : [],
      ),
    ),
    ...(accept !== JSON_TYPE && { accept }),
    ...(hasBody && agent !== 'kubectl' && { 'user-agent': agent }),
    // Protobuf bodies have already been converted to JSON.
    ...(hasBody && type !== JSON_TYPE && !isProtobuf(type) && { 'content-type': type }),
  };
}
const JSON_TYPE = 'application/json';

/** Picks the first supported media type; clients list them in order of preference. */
function chooseMediaType(accept: string): string {
  const mediaTypes = accept.split(',').map((mediaType) => mediaType.trim());
  return mediaTypes.find((mediaType) => mediaType.startsWith(JSON_TYPE)) ?? JSON_TYPE;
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

function decodeBody(body: Buffer, type: string): unknown {
  if (body.length === 0) return undefined;
  if (isProtobuf(type)) return decodeProtobuf(body);
  const text = body.toString('utf8');
  const parsed = parseBody(text, type.includes('yaml'));
  // Pass a malformed body on as text, so that the API server reports the error after authorization.
  const isPlain =
    typeof parsed !== 'string' && parsed.doubts.length === 0 && typeof parsed.value === 'object';
  return isPlain ? parsed.value : text;
}

/** `encode` transforms each object before it is written. */
function createResponder(
  response: ServerResponse,
  onSent: () => void,
  encode: (body: object) => object,
): Responder {
  return {
    onResponse(apiResponse) {
      writeHead(response, apiResponse);
      const isStream = apiResponse.body === null;
      // Clients wait for a watch's headers before any event occurs.
      if (isStream) response.flushHeaders();
      else response.end(serializeResponse(apiResponse, encode), onSent);
    },
    onWatchEvents({ events, ends }: ApiWatch) {
      const lines = events
        .map((event) => `${JSON.stringify({ ...event, object: encode(event.object) })}\n`)
        .join('');
      if (ends === true) response.end(lines, onSent);
      else if (lines !== '') response.write(lines, onSent);
    },
    // Drop the connection, as when the server has gone away.
    onConnectionLost: () =>
      (response instanceof Http2ServerResponse ? response.stream.session : response)?.destroy(),
  };
}

function writeHead(response: ServerResponse, { code, body, headers, warnings = [] }: ApiResponse) {
  const type = typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json';
  if (warnings.length > 0)
    response.setHeader(
      'warning',
      // Warnings quote object names, and Node needs header values as bytes without DEL.
      warnings.map((text) =>
        Buffer.from(`299 - ${JSON.stringify(text).replaceAll('\x7f', '')}`).toString('latin1'),
      ),
    );
  response.writeHead(code, {
    'content-type': type,
    'cache-control': 'no-cache, private',
    ...headers,
  });
}

function serializeResponse({ code, body }: ApiResponse, encode: (body: object) => object): string {
  if (typeof body === 'string') return body;
  // An error is always a Status, whatever format was requested.
  return `${JSON.stringify(code < 400 ? encode(body as object) : body)}\n`;
}

/** List items omit `apiVersion` and `kind`, which the list carries. */
function toWireFormat(body: object): object {
  const { kind = '', items } = body as Partial<KubeList>;
  if (items === undefined) return kind === 'Pod' ? withNullProbeTimes(body as Pod) : body;
  const wireItems = items.map((item) => {
    if (`${item.kind}List` !== kind || kind === 'PartialObjectMetadataList') return item;
    const { apiVersion: _version, kind: _kind, ...rest } = item;
    return item.kind === 'Pod' ? withNullProbeTimes(rest as Pod) : rest;
  });
  return { ...body, items: wireItems };
}

/** Conditions are never probed, and Go writes a zero time as null. */
function withNullProbeTimes(pod: Partial<Pod>): object {
  // A watch bookmark is a Pod with only a resourceVersion.
  const conditions = pod.status?.conditions;
  if (conditions === undefined) return pod;
  const wireConditions = conditions.map((condition) => ({ lastProbeTime: null, ...condition }));
  return { ...pod, status: { ...pod.status, conditions: wireConditions } };
}

/** Sends an error without involving the run. */
export function sendErrorStatus(
  response: ServerResponse,
  code: number,
  reason: string,
  message: string,
): void {
  const status: Status = {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason,
    code,
  };
  response.writeHead(code, { 'content-type': 'application/json' });
  response.end(`${JSON.stringify(status)}\n`);
}
