import type { IncomingMessage, ServerResponse } from 'node:http';
import { Http2ServerResponse } from 'node:http2';
import { fetchYaml, parseBody } from '../../components/apiserver/sim/bodyText';
import { remarked } from '../../components/kubectl/cli/remarks';
import type { ApiResponse, ApiWatch, Method } from '../../kube/api';
import type { KubeList, Pod, Status } from '../../kube/types';
import type { Caller, Exchange, LiveRun } from './liveRun';
import { withProse } from './prose';
import { isProtobuf, UnreadableBody, unpackProtobuf } from './protobuf';
import { entering, leaving, type Visitor } from './tokens';

/**
 * The API server's port, as it really is: HTTP in, HTTP out. Each request becomes a deed of the run, and its answer is
 * whatever the simulated client hears.
 */

/** --max-request-body-bytes of the real server (apiserver pkg/server/config.go, MaxRequestBodyBytes). */
const BODY_MOST = 3 * 1024 * 1024;

type Served = Exclude<Method, 'OPTIONS'>;
const METHODS: readonly string[] = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'] satisfies Served[];

/** Takes a request that may be made, and answers it when the run does. `onSent` hears of each line that has left. */
export async function carry(
  live: LiveRun,
  visitor: Visitor,
  request: IncomingMessage,
  response: ServerResponse,
  onSent: () => void = () => {},
  isVerbatim = false,
): Promise<void> {
  const { method = 'GET', url = '/', headers } = request;
  if (!METHODS.includes(method)) {
    refuse(response, 405, 'MethodNotAllowed', `${method} is not supported`);
    return;
  }
  const body = await bodyOf(request);
  if (body === null) {
    const message = `Request entity too large: limit is ${BODY_MOST}`;
    refuse(response, 413, 'RequestEntityTooLarge', message);
    return;
  }
  await fetchYaml();
  let read: unknown;
  try {
    read = entering(visitor, url, readBody(body, headers['content-type'] ?? ''));
  } catch (error) {
    if (!(error instanceof UnreadableBody)) throw error;
    refuse(response, 400, 'BadRequest', error.message);
    return;
  }
  const asked = { method: method as Served, path: url };
  const { kube } = live.input.scenario.cluster;
  const form = url.startsWith('/openapi/v3/') ? withProse : onWire;
  const caller = callerOf(response, onSent, (said) => form(leaving(visitor, url, said)));
  const { token } = visitor;
  const exchange: Exchange = live.request(
    {
      do: 'request',
      ...(token !== undefined && { by: { token } }),
      ...asked,
      ...(read !== undefined && { body: read }),
      headers: told(headers, read !== undefined),
    },
    isVerbatim
      ? caller
      : { ...caller, hearAnswer: (answer) => caller.hearAnswer(remarked(asked, answer, kube)) },
  );
  // A client that has seen enough closes its side.
  response.on('close', () => live.hangUp(exchange));
}

/** Of the headers what the simulated server reads; without any it is JSON both ways. */
function told(headers: IncomingMessage['headers'], hasBody: boolean) {
  const accept = acceptedForm(headers.accept ?? '');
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
    // What came in another form is JSON by now.
    ...(hasBody && type !== JSON_TYPE && !isProtobuf(type) && { 'content-type': type }),
  };
}
const JSON_TYPE = 'application/json';

/** The first form that is served here: clients name the ones that they like best first. */
function acceptedForm(accept: string): string {
  const forms = accept.split(',').map((form) => form.trim());
  return forms.find((form) => form.startsWith(JSON_TYPE)) ?? JSON_TYPE;
}

/** null = it is too large. */
async function bodyOf(request: IncomingMessage): Promise<Buffer | null> {
  const parts: Buffer[] = [];
  let size = 0;
  for await (const part of request) {
    size += part.length;
    // The rest is read and forgotten: whoever still writes does not hear an answer.
    if (size <= BODY_MOST) parts.push(part);
  }
  return size > BODY_MOST ? null : Buffer.concat(parts);
}

function readBody(body: Buffer, type: string): unknown {
  if (body.length === 0) return undefined;
  if (isProtobuf(type)) return unpackProtobuf(body);
  const text = body.toString('utf8');
  const parsed = parseBody(text, type.includes('yaml'));
  // What is wrong with a text the API server says itself, to those who get so far.
  const isPlain =
    typeof parsed !== 'string' && parsed.doubts.length === 0 && typeof parsed.value === 'object';
  return isPlain ? parsed.value : text;
}

/** `form` = what is made of an object before it is written. */
function callerOf(
  response: ServerResponse,
  onSent: () => void,
  form: (body: object) => object,
): Caller {
  return {
    hearAnswer(answer) {
      writeHead(response, answer);
      const isStream = answer.body === null;
      // Clients wait for the head of a stream before anything has changed.
      if (isStream) response.flushHeaders();
      else response.end(written(answer, form), onSent);
    },
    hearStream({ events, ends }: ApiWatch) {
      const lines = events
        .map((event) => `${JSON.stringify({ ...event, object: form(event.object) })}\n`)
        .join('');
      if (ends === true) response.end(lines, onSent);
      else if (lines !== '') response.write(lines, onSent);
    },
    // As a connection ends whose other side has gone.
    lose: () =>
      (response instanceof Http2ServerResponse ? response.stream.session : response)?.destroy(),
  };
}

function writeHead(response: ServerResponse, { code, body, headers, warnings = [] }: ApiResponse) {
  const type = typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json';
  if (warnings.length > 0)
    response.setHeader(
      'warning',
      // Names are quoted in them, and Node takes a header as bytes, without DEL.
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

function written({ code, body }: ApiResponse, form: (body: object) => object): string {
  if (typeof body === 'string') return body;
  // Whoever is refused reads a Status, whatever he has asked for.
  return `${JSON.stringify(code < 400 ? form(body as object) : body)}\n`;
}

/** Items of a list do not say what they are: the list does. */
function onWire(body: object): object {
  const { kind = '', items } = body as Partial<KubeList>;
  if (items === undefined) return kind === 'Pod' ? withTimes(body as Pod) : body;
  const written = items.map((item) => {
    if (`${item.kind}List` !== kind || kind === 'PartialObjectMetadataList') return item;
    const { apiVersion: _version, kind: _kind, ...rest } = item;
    return item.kind === 'Pod' ? withTimes(rest as Pod) : rest;
  });
  return { ...body, items: written };
}

/** Nobody probes conditions, and Go writes a time that is none as null. */
function withTimes(pod: Partial<Pod>): object {
  // A watch's bookmark is a Pod with nothing but a version.
  const conditions = pod.status?.conditions;
  if (conditions === undefined) return pod;
  const written = conditions.map((one) => ({ lastProbeTime: null, ...one }));
  return { ...pod, status: { ...pod.status, conditions: written } };
}

/** What is said without asking the run: it is not about the cluster. */
export function refuse(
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
