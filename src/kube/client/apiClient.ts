import type { ChartState } from '../../kernel/machine';
import type { SortedMap } from '../../kernel/sortedMap';
import type { Body, EntityId, EventId, Micros } from '../../kernel/types';
import type {
  ApiClientHears,
  ApiHangUp,
  ApiRequest,
  ApiResponse,
  Credentials,
  Method,
  Resource,
} from '../api';
import type { ProcessState, Turn } from '../daemon';
import { wake } from '../daemon';
import type { KubeObject, Status } from '../types';

/** A process's connection to the API server (client-go rest), with the requests that wait on it. */

export interface Connection {
  readonly credentials: Credentials;
  /** API servers that it may talk to; behind a load balancer all of them. */
  readonly servers: readonly EntityId[];
  /** Position of the one that it talks to. */
  readonly at: number;
  /** Servers that have accepted its connection. */
  readonly open: readonly EntityId[];
  /** Requests sent so far, by this process and those before it. */
  readonly sent: number;
  readonly calls: readonly Call[];
  readonly informers: Readonly<Record<string, Informer>>;
}

/** What an answer is for, in the words of whoever asked. */
export type Purpose = Body;

/** A request on its way. */
export interface Call {
  readonly request: ApiRequest;
  readonly to: EntityId;
  readonly what: Purpose;
  /** It goes out as soon as there is a connection. */
  readonly isWaiting: boolean;
  /** The event in which it was asked. */
  readonly because: EventId;
  /** How often it may still be sent again. */
  readonly retries: number;
}

/** What a request needs to say; the connection adds the rest. */
export interface Ask extends Pick<ApiRequest, 'standsIn'> {
  readonly method: Method;
  readonly path: string;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** In place of the connection's own. */
  readonly credentials?: Credentials;
  /** It gives up after so long; absent = it waits as long as the connection stands. In microseconds. */
  readonly timeout?: number;
  /** How often it is sent again when the server says Retry-After; absent = 10 (rest/request.go, maxRetries). */
  readonly retries?: number;
}

interface TimeoutBody extends Body {
  readonly id: string;
}

/** How a request went. Without an answer `code` is 0 and `error` says why, in Go's words. */
export interface Answer {
  readonly what: Purpose;
  readonly request: ApiRequest;
  readonly code: number;
  readonly body: unknown;
  /** '' = it went well; else the message of the Status, or what became of the connection. */
  readonly error: string;
  /** Texts of its `Warning` headers. */
  readonly warnings: readonly string[];
}

/** A cache of one kind of object that follows the API server; `informer.ts` keeps it. What it holds may be old. */
export interface Informer extends Wanted {
  /** Of its reflector. */
  readonly chart: ChartState<unknown>;
  /** By `keyOf`. */
  readonly objects: SortedMap<KubeObject>;
  /** The newest resourceVersion that it has heard of; '' = none. */
  readonly version: string;
  /** When it heard something last. */
  readonly heardAt: Micros;
  /** It has listed once: whoever decides by it waits for that. */
  readonly hasSynced: boolean;
  /** Failures in a row. */
  readonly failures: number;
  /** Id of the request whose stream it reads; '' = none. */
  readonly stream: string;
}
export interface Wanted extends Resource, Pick<Ask, 'credentials' | 'standsIn'> {
  /** All namespaces without one. */
  readonly namespace?: string;
  /** `fieldSelector=spec.nodeName%3Dnode-a`; '' = all. */
  readonly query: string;
}

export type Connected = ProcessState & { readonly connection: Connection };

export function connect(
  credentials: Credentials,
  servers: readonly EntityId[],
  at = 0,
): Connection {
  const none = { sent: 0, open: [], calls: [], informers: {} };
  return { credentials, servers, at: at % servers.length, ...none };
}

/** A process that starts again knows its servers and nothing else; its requests have new numbers. */
export function reconnected({ credentials, servers, at, sent }: Connection): Connection {
  return { credentials, servers, at, sent, open: [], calls: [], informers: {} };
}

const PROGRAMS: Readonly<Record<string, string>> = {
  controllers: 'kube-controller-manager',
  cloud: 'cloud-controller-manager',
  scheduler: 'kube-scheduler',
};

/** client-go calls itself by the file that was started (rest.DefaultKubernetesUserAgent). */
function programOf(entity: EntityId): string {
  const kind = entity.slice(0, entity.indexOf('/'));
  return PROGRAMS[kind] ?? kind;
}

/** Sends a request; its answer comes out of `listen` with `what`. Returns the request's id. */
export function call<S extends Connected>(turn: Turn<S>, ask: Ask, what: Purpose): string {
  const { connection } = turn.state;
  const { credentials, servers, at, sent, open, calls } = connection;
  const to = servers[at] as EntityId; // `connect` keeps it within the list
  const id = `${turn.self}#${sent + 1}`;
  const { timeout, retries = 10, ...asked } = ask;
  const request: ApiRequest = {
    type: 'ApiRequest',
    id,
    client: turn.self,
    agent: programOf(turn.self),
    credentials,
    ...asked,
  };
  const isWaiting = !open.includes(to);
  const own = { request, to, what, isWaiting, retries, because: turn.event.id };
  setConnection(turn, { ...connection, sent: sent + 1, calls: [...calls, own] });
  if (!isWaiting) turn.effects.push({ kind: 'send', to, body: request });
  else if (!calls.some((one) => one.isWaiting && one.to === to)) dial(turn, to, DIAL.first);
  if (timeout !== undefined) {
    const late: TimeoutBody = { type: 'API_TIMEOUT', id };
    wake(turn, `timeout/${id}`, timeout, late);
  }
  return id;
}

/** Linux sends the first packet of a connection again after 1, 2, 4 … s; Go gives up after 30 s (net/http, Dialer). */
const DIAL = { first: 1_000_000, most: 16_000_000 };

interface DialBody extends Body {
  readonly type: 'API_DIAL';
  readonly to: EntityId;
  readonly wait: Micros;
}

function dial<S extends Connected>(turn: Turn<S>, to: EntityId, wait: Micros): void {
  turn.effects.push({ kind: 'send', to, body: { type: 'ApiDial' } });
  const body: DialBody = { type: 'API_DIAL', to, wait };
  wake(turn, `dial/${to}`, wait, body);
}

/** There is a connection: what has waited for it goes out. */
function accepted<S extends Connected>(turn: Turn<S>, from: EntityId): void {
  close(turn, from);
  const { connection } = turn.state;
  const calls = connection.calls.map((one) => {
    if (!one.isWaiting || one.to !== from) return one;
    turn.effects.push({ kind: 'send', to: from, body: one.request, causes: [one.because] });
    return { ...one, isWaiting: false };
  });
  setConnection(turn, { ...connection, open: [...connection.open, from], calls });
}

/** There is none, and nobody tries to open one. */
function close<S extends Connected>(turn: Turn<S>, server: EntityId): void {
  const { connection } = turn.state;
  const open = connection.open.filter((one) => one !== server);
  setConnection(turn, { ...connection, open });
  turn.effects.push({ kind: 'cancel', key: `dial/${server}` });
}

export interface CallBody extends Body {
  readonly type: 'API_CALL';
  readonly ask: Ask;
  readonly what: Purpose;
}

/** Sends a request in a while: the client is throttled, or tries once more. `listen` does it. */
export function callAfter<S extends Connected>(
  turn: Turn<S>,
  after: Micros,
  ask: Ask,
  what: Purpose,
): void {
  const { connection } = turn.state;
  const sent = connection.sent + 1;
  const body: CallBody = { type: 'API_CALL', ask, what };
  setConnection(turn, { ...connection, sent });
  wake(turn, `call/${sent}`, after, body);
}

/** Closes a request that is not wanted any more, such as a watch. */
export function hangUp<S extends Connected>(turn: Turn<S>, id: string): void {
  const found = turn.state.connection.calls.find(({ request }) => request.id === id);
  if (found === undefined) return;
  const body: ApiHangUp = { type: 'ApiHangUp', id };
  turn.effects.push({ kind: 'send', to: found.to, body });
  forget(turn, [found]);
}

/** The machine closes what was open when the process ends: the server hears it. */
export function closeConnection<S extends Connected>(turn: Turn<S>): void {
  for (const { request } of turn.state.connection.calls) hangUp(turn, request.id);
}

export function setConnection<S extends Connected>(turn: Turn<S>, connection: Connection): void {
  turn.state = { ...turn.state, connection };
}

export function forget<S extends Connected>(turn: Turn<S>, done: readonly Call[]): void {
  const { connection } = turn.state;
  const calls = connection.calls.filter((one) => !done.includes(one));
  setConnection(turn, { ...connection, calls });
  for (const { request } of done)
    turn.effects.push({ kind: 'cancel', key: `timeout/${request.id}` });
}

/** Requests that this input ends, with how they went. A watch that has begun goes on. */
export function settled<S extends Connected>(
  turn: Turn<S>,
  body: ApiClientHears | { readonly type: string },
): readonly Answer[] {
  const { calls } = turn.state.connection;
  if (body.type === 'ApiResponse') {
    const response = body as ApiResponse;
    const found = calls.find(({ request }) => request.id === response.id);
    if (found === undefined || triesAgain(turn, found, response)) return [];
    if (!isWatch(found.request) || response.code >= 400) forget(turn, [found]);
    return [answerOf(found, response)];
  }
  if (body.type === 'API_RETRY') {
    for (const { request, to } of calls.filter(
      (one) => one.request.id === (body as TimeoutBody).id,
    ))
      turn.effects.push({ kind: 'send', to, body: request });
    return [];
  }
  if (body.type === 'ApiAccepted') {
    accepted(turn, turn.event.from);
    return [];
  }
  const ended = endedBy(turn, body);
  if (body.type === 'API_DIAL' && (body as DialBody).wait < DIAL.most) {
    const { to, wait } = body as DialBody;
    if (ended.calls.length > 0) dial(turn, to, wait * 2);
    return [];
  }
  if (body.type === 'ApiRefused') close(turn, turn.event.from);
  if (body.type === 'UNREACHABLE') close(turn, turn.event.from);
  if (ended.calls.length === 0) return [];
  forget(turn, ended.calls);
  if (ended.isLost) nextServer(turn);
  return ended.calls.map((one) => ({
    ...answerOf(one, { code: 0, body: null }),
    error: ended.error(one),
  }));
}

/** Whoever has asked hears nothing of it, and its timeout runs on (rest/with_retry.go). */
function triesAgain<S extends Connected>(
  turn: Turn<S>,
  found: Call,
  { id, code, headers }: ApiResponse,
): boolean {
  const seconds = code === 429 || code >= 500 ? headers?.['retry-after'] : undefined;
  if (seconds === undefined || found.retries === 0) return false;
  const { connection } = turn.state;
  const calls = connection.calls.map((one) =>
    one === found ? { ...one, retries: one.retries - 1 } : one,
  );
  setConnection(turn, { ...connection, calls });
  const again: TimeoutBody = { type: 'API_RETRY', id };
  wake(turn, `again/${id}`, Number(seconds) * 1_000_000, again);
  return true;
}

/** Which requests have come to nothing, and why in the words of Go's net/http. */
function endedBy<S extends Connected>(turn: Turn<S>, body: { readonly type: string }) {
  const { calls } = turn.state.connection;
  const { id, peer, why } = body as {
    readonly id?: string;
    readonly why?: string;
    readonly peer?: string;
  };
  const said = (why: string) => (one: Call) =>
    `${verbOf(one.request.method)} "${one.request.path}": ${why}`;
  switch (body.type) {
    case 'API_TIMEOUT':
      return {
        calls: calls.filter(({ request }) => request.id === id),
        isLost: false,
        error: said('context deadline exceeded'),
      };
    case 'ApiRefused':
      return {
        calls: calls.filter(({ request, to }) =>
          id === '' ? to === turn.event.from : request.id === id,
        ),
        isLost: true,
        error: (one: Call) =>
          said(
            why ?? (id === '' && !one.isWaiting ? 'EOF' : 'dial tcp: connect: connection refused'),
          )(one),
      };
    case 'UNREACHABLE':
      return {
        calls: calls.filter(({ to }) => to === peer),
        isLost: true,
        error: said('http2: client connection lost'),
      };
    case 'API_DIAL':
      return {
        calls: calls.filter(({ isWaiting, to }) => isWaiting && to === (body as DialBody).to),
        isLost: true,
        error: said('dial tcp: i/o timeout'),
      };
    default:
      return { calls: [], isLost: false, error: () => '' };
  }
}

/** `POST` as Go writes it: `Post`. */
function verbOf(method: Method): string {
  return method.charAt(0) + method.slice(1).toLowerCase();
}

function nextServer<S extends Connected>(turn: Turn<S>): void {
  const { connection } = turn.state;
  setConnection(turn, { ...connection, at: (connection.at + 1) % connection.servers.length });
}

export function isWatch({ path }: ApiRequest): boolean {
  return /[?&]watch=(true|1)(&|$)/.test(path);
}

/** The server says it in plain text, and the client makes a Status of it (NewGenericServerResponse). */
const GENERIC: Readonly<Record<number, Pick<Status, 'reason' | 'message'>>> = {
  429: {
    reason: 'TooManyRequests',
    message: 'the server has received too many requests and has asked us to try again later',
  },
  503: {
    reason: 'ServiceUnavailable',
    message: 'the server is currently unable to handle the request',
  },
};

function answerOf(
  { what, request }: Call,
  { code, body: said, warnings = [] }: Pick<ApiResponse, 'code' | 'body' | 'warnings'>,
): Answer {
  const body =
    typeof said === 'string' && code in GENERIC ? { kind: 'Status', ...GENERIC[code], code } : said;
  const error = code < 400 ? '' : ((body as Status | null)?.message ?? String(body));
  return { what, request, code, body, error, warnings };
}
