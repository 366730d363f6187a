import { assert } from '../../../kernel/assert';
import type { ApiRequest, ApiResponse } from '../../../kube/api';
import { note, wake } from '../../../kube/daemon';
import type { KubeList, KubeObject, Status } from '../../../kube/types';
import { plainRange } from '../../etcd/mvcc/keys';
import type { RangeResponse, TxnResponse } from '../../etcd/mvcc/types';
import type { ResponseBody } from '../../etcd/types';
import { goDuration } from '../flags';
import { KINDS, kindAt, VERSIONS } from '../kinds';
import type { EtcdCall, InFlight, Reply, Stage, Verdict } from '../types';
import { authenticate } from './access/authentication';
import { authorize, impersonate, overreach } from './access/authorization';
import { questionRule } from './access/reviews';
import { admit } from './admission/chain';
import { aggregating } from './aggregator';
import { audit, recordAnswer } from './audit';
import { unseenBy } from './cache';
import { cors } from './cors';
import { customKindAt, customKinds } from './definitions';
import { collectionDone, deletionWarning } from './deleting';
import { describeServer } from './discovery';
import { askEtcd, decode, dropCalls, type ServerTurn, withVersion } from './etcd';
import { seat, setFlight } from './fairness';
import { HEALTH, health } from './health';
import { checkOptions, negotiate } from './negotiation';
import { describeObjects } from './openapi';
import { patienceOf } from './options';
import { page, read, registryKey } from './reading';
import { nextStage, type StageEvent } from './requestChart';
import { infoOf } from './requestInfo';
import {
  badRequest,
  NO_METHOD,
  NO_RESOURCE,
  qualified,
  refusal,
  refuse,
  timeout,
  unknownError,
} from './status';
import { withoutHost } from './subresources';
import { formOf, partialOf, tableOf } from './table';
import { conclude, decodeBody, intend, matchNames, store, validate } from './writing';

type Rule = (turn: ServerTurn, flight: InFlight) => Verdict;

const PASSED: Verdict = { event: 'PASSED' };

/** One rule for each stage. */
const RULES: Readonly<Record<Exclude<Stage, 'answered'>, Rule>> = {
  cors: ({ state }, flight) => badTimeout(flight) ?? cors(state.options, flight),
  // A balancer sends nobody to a server that is not ready yet: here they wait.
  authentication: (turn, flight) =>
    turn.state.isServing || flight.request.client === turn.self || HEALTH.test(flight.info.path)
      ? authenticate(turn, flight)
      : { event: 'WAITS' },
  audit,
  impersonation: impersonate,
  fairness: seat,
  authorization: authorize,
  routing: aggregating(route),
  negotiation: (_turn, flight) => {
    const refused = negotiate(flight) ?? checkOptions(flight);
    if (refused !== null) return refuse(refused);
    return ['get', 'list', 'watch'].includes(flight.info.verb) ? { event: 'READS' } : PASSED;
  },
  decoding: decodeBody,
  naming: matchNames,
  mutation: intend,
  validation: (turn, flight) => {
    const refused = overreach(turn, flight);
    return refused === null ? validate(turn, flight) : refuse(refused);
  },
  admission: admit,
  storage: store,
  reading: read,
};

/** Handlers of writes give up before the server does (endpoints/handlers/create.go, requestTimeoutUpperBound). */
const WRITE_MOST = 34_000_000;

function timeFor({ state }: ServerTurn, { info, stage }: InFlight): number {
  const patience = patienceOf(state.options, info);
  return stage === 'reading' || stage === 'fairness' ? patience : Math.min(patience, WRITE_MOST);
}

/** One timer serves all requests: it rings no later than one that comes now could be due. */
function watchDeadlines(turn: ServerTurn, due: readonly number[] = []): void {
  const after = Math.min(turn.state.options['request-timeout'], WRITE_MOST, ...due);
  wake(turn, 'deadline', Math.max(0, after), { type: 'DEADLINE' });
}

function badTimeout({ info: { query, verb } }: InFlight): Verdict | null {
  const asked = query.timeout && verb !== 'watch' ? goDuration(query.timeout) : 0;
  if (typeof asked === 'number') return null;
  return refuse(badRequest(`invalid timeout specified in the request URL - ${asked.message}`));
}

/** A request arrives. */
export function receive(turn: ServerTurn, request: ApiRequest): void {
  const flight: InFlight = {
    request,
    since: turn.now,
    stage: 'cors',
    info: infoOf(request),
    user: null,
    kind: null,
    object: null,
    existing: null,
    isCurrent: false,
    namespace: null,
    sent: null,
    mutations: [],
    refusedBy: '',
    annotations: {},
    paused: null,
    awaits: '',
    waits: 0,
    heard: undefined,
    unconfirmed: null,
    revision: null,
    tries: 0,
    warnings: [],
  };
  const { inFlight } = turn.state;
  if (inFlight.length === 0) watchDeadlines(turn);
  if (flight.info.query.timeout)
    wake(turn, `deadline/${request.id}`, timeFor(turn, flight), { type: 'DEADLINE' });
  turn.state = { ...turn.state, inFlight: [...inFlight, flight] };
  advance(turn, flight);
}

/** Stages whose answers depend on what is stored. */
const JUDGING = new Set<Stage>(['mutation', 'validation', 'admission', 'storage']);

/** Leads a request from stage to stage until it has its answer or has to wait. */
export function advance(turn: ServerTurn, from: InFlight): void {
  let flight = from;
  while (flight.stage !== 'answered') {
    const verdict = (questionRule(flight) ?? RULES[flight.stage])(turn, flight);
    flight = ('flight' in verdict ? verdict.flight : undefined) ?? flight;
    if (verdict.event === 'WAITS') {
      keep(turn, flight);
      for (const request of verdict.requests ?? []) receive(turn, request);
      return;
    }
    if (verdict.event !== 'ANSWERED') flight = moved(flight, verdict.event);
    // What the cache says means nothing until etcd has confirmed it (storage/etcd3/store.go, GuaranteedUpdate).
    else if (JUDGING.has(flight.stage) && flight.existing !== null && !flight.isCurrent) {
      keep(turn, { ...flight, unconfirmed: verdict.reply });
      askObject(turn, flight);
      return;
    } else {
      reply(turn, flight, verdict.reply);
      return;
    }
  }
}

/** Reads what lies in etcd under the key of a request. */
export function askObject(turn: ServerTurn, { kind, info, request }: InFlight): void {
  assert(kind !== null, 'a request for an object has a kind');
  const key = registryKey(kind, info.namespace, info.name);
  askEtcd(turn, plainRange({ key, end: '' }), 'object', request.id);
}

function moved(flight: InFlight, event: StageEvent['type']): InFlight {
  return { ...flight, stage: nextStage(flight.stage, event) };
}

function keep(turn: ServerTurn, flight: InFlight): void {
  setFlight(turn, flight.request, flight);
}

type Listener = (flight: InFlight, answer: Reply) => void;
let listener: Listener | null = null;

/** Tells of each request that is answered during `play`. No world and no event depends on it. */
export function overhear(listen: Listener, play: () => void): void {
  listener = listen;
  try {
    play();
  } finally {
    listener = null;
  }
}

/** The answer leaves, and the request is over. */
export function reply(turn: ServerTurn, flight: InFlight, answer: Reply): void {
  const { request, stage, warnings } = flight;
  const { code, body, headers } = presented(turn, flight, answer);
  setFlight(turn, request, null);
  listener?.(flight, answer);
  const why =
    code >= 400
      ? {
          stage,
          message: typeof body === 'string' ? body.trim() : ((body as Status).message ?? ''),
        }
      : {};
  note(turn, 'replied', {
    request: request.id,
    method: request.method,
    path: request.path,
    code,
    ...why,
  });
  recordAnswer(turn, flight, answer);
  // What it has asked itself it does not send over the network.
  if (request.client === turn.self) {
    if (resumeWaiting(turn, request.id, answer)) return;
    const collection = collectionDone(turn, flight);
    if (collection !== null) reply(turn, collection.flight, collection.reply);
    return;
  }
  const response: ApiResponse = {
    type: 'ApiResponse',
    id: request.id,
    code,
    body,
    ...((headers ?? flight.headers) && { headers: { ...flight.headers, ...headers } }),
    ...(warnings.length > 0 && { warnings }),
  };
  turn.effects.push({ kind: 'send', to: request.client, body: response });
}

/** A request of the server's own is answered, or a time is over. Returns whether anybody has waited for that. */
export function resumeWaiting(turn: ServerTurn, id: string, heard?: Reply): boolean {
  const waiting = turn.state.inFlight.filter(({ awaits }) => awaits === id);
  for (const flight of waiting) advance(turn, { ...flight, awaits: '', heard });
  return waiting.length > 0;
}

/** In the form that the client has asked for. */
function presented(turn: ServerTurn, { kind, info, request }: InFlight, reply: Reply): Reply {
  if (kind === null || reply.code >= 400) return reply;
  const { shown, custom } = kind;
  const form = formOf(request.headers?.accept);
  if (form === '' && shown === null) return reply;
  // Whatever else is answered to a resource's path is a Status.
  const body = reply.body as KubeObject & KubeList;
  const isList = body.kind === (custom?.listKind ?? `${kind.kind}List`);
  if (body.kind !== kind.kind && !isList) return reply;
  if (form === '' && shown !== null)
    return { ...reply, body: isList ? { ...body, items: body.items.map(shown) } : shown(body) };
  if (form === 'Table') return { ...reply, body: tableOf(turn, kind, info, body) };
  const partial = partialOf(form, kind, body);
  return partial.code < 400 ? { ...reply, body: partial.body } : partial;
}

/** etcd has answered what a request needed. */
export function resume(turn: ServerTurn, call: EtcdCall, answer: ResponseBody): void {
  const flight = turn.state.inFlight.find(({ request }) => request.id === call.for);
  if (flight === undefined) return;
  const { response, error } = answer;
  if (call.what === 'page') {
    const found = page(flight, error, response as RangeResponse | undefined);
    if (flight.info.verb !== 'deletecollection' || found.code >= 400) reply(turn, flight, found);
    else advance(turn, { ...flight, object: found.body as KubeObject, isCurrent: true });
    return;
  }
  if (!answer.ok) {
    reply(turn, flight, refusal(unknownError(error)));
    return;
  }
  if (call.what === 'write') {
    written(turn, flight, response as TxnResponse); // requests send nothing else
    return;
  }
  const { kvs, rev } = response as RangeResponse;
  const found = kvs[0] === undefined ? null : decode(kvs[0]);
  if (call.what === 'namespace') advance(turn, { ...flight, namespace: { found } });
  else if (call.what === 'revision') advance(turn, { ...flight, revision: rev });
  else confirm(turn, flight, found);
}

/** Nobody is asked twice about the same object: a webhook that does not answer would take its time again. */
function confirm(turn: ServerTurn, flight: InFlight, found: KubeObject | null): void {
  const { unconfirmed, existing, stage } = flight;
  const current = { ...flight, existing: found, isCurrent: true, unconfirmed: null };
  if (unconfirmed === null) advance(turn, current);
  else if (found?.metadata.resourceVersion === existing?.metadata.resourceVersion)
    reply(turn, current, unconfirmed);
  else advance(turn, { ...current, refusedBy: '', stage: nextStage(stage, 'CONFLICTED') });
}

function written(turn: ServerTurn, flight: InFlight, { succeeded, responses, rev }: TxnResponse) {
  if (succeeded) {
    if (flight.kind?.allocated && flight.object !== null)
      turn.state = { ...turn.state, unseen: [...unseenBy(turn), withVersion(flight.object, rev)] };
    const done = conclude(turn, flight, rev);
    if ('code' in done) reply(turn, flight, done);
    else advance(turn, done);
    return;
  }
  const [first] = responses;
  const there = first?.op === 'range' ? first.kvs[0] : undefined;
  const existing = there === undefined ? null : decode(there);
  const again = { ...flight, existing, isCurrent: true, tries: flight.tries + 1 };
  advance(turn, moved(again, 'CONFLICTED'));
}

/** The cache has gone on: whoever waited for that is answered. */
export function resumeReaders(turn: ServerTurn): void {
  const { inFlight, etcd } = turn.state;
  const readers = inFlight.filter(({ stage }) => stage === 'reading');
  if (readers.length === 0) return;
  const asking = new Set(etcd.calls.map((call) => call.for));
  for (const flight of readers) if (!asking.has(flight.request.id)) advance(turn, flight);
}

/** Nobody waits for ever. */
export function expire(turn: ServerTurn): void {
  for (const flight of turn.state.inFlight) {
    const time = timeFor(turn, flight);
    // An answer to the server itself may have ended another one of these.
    if (flight.since + time > turn.now || !turn.state.inFlight.includes(flight)) continue;
    dropCalls(turn, flight.request.id);
    const message =
      time !== WRITE_MOST
        ? 'Timeout: request did not complete within the allotted timeout'
        : 'Timeout: request did not complete within requested timeout - context deadline exceeded';
    reply(turn, flight, refusal(timeout(message)));
  }
  const due = turn.state.inFlight.map((one) => one.since + timeFor(turn, one) - turn.now);
  if (due.length > 0) watchDeadlines(turn, due);
}

function route(turn: ServerTurn, flight: InFlight): Verdict {
  const { info } = flight;
  if (!info.isResource)
    return health(turn, flight) ?? { event: 'ANSWERED', reply: answerPath(turn, flight) };
  const apiVersion = info.group === '' ? info.version : `${info.group}/${info.version}`;
  const kind = kindAt(apiVersion, info.resource) ?? customKindAt(turn, info, flight.request);
  const { subresource, verb, namespace, name } = info;
  // Nobody can write them; reading them is not modelled.
  if (
    apiVersion === 'v1' &&
    info.resource === 'componentstatuses' &&
    verb !== 'get' &&
    verb !== 'list'
  )
    return refuse(NO_METHOD);
  const isServed =
    kind !== null &&
    (subresource === '' || kind.subresources.some((one) => one === subresource)) &&
    // Pods lie in a namespace, nodes in none.
    (kind.isNamespaced
      ? namespace !== '' || name === ''
      : namespace === '' || info.resource === 'namespaces');
  if (!isServed) return withoutHost(turn, flight, kind) ?? refuse(NO_RESOURCE);
  const isMany = name === '';
  if (kind.isQuestion && (!isMany || verb !== 'create'))
    return refuse(isMany ? NO_METHOD : NO_RESOURCE);
  const isCreated = ['binding', 'eviction', 'token'].includes(subresource);
  const isKnown = isMany
    ? !['update', 'patch'].includes(verb) &&
      (verb !== 'create' || !kind.isNamespaced || namespace !== '')
    : subresource === ''
      ? verb !== 'create'
      : isCreated === (verb === 'create') && verb !== 'delete';
  if (!isKnown) return refuse(NO_METHOD);
  const warning = kind.deprecation || deletionWarning(flight, kind);
  const warnings = warning ? [...flight.warnings, warning] : flight.warnings;
  return { event: 'PASSED', flight: { ...flight, kind, warnings } };
}

/** Paths that name no resource (pkg/server/mux: what nobody serves is told in plain text). */
function answerPath(turn: ServerTurn, { info, request }: InFlight): Reply {
  if (info.path === '/metrics') return { code: 200, body: metricsOf(turn.state) };
  const accept = request.headers?.accept ?? '';
  const kinds = [...VERSIONS, ...customKinds(turn)];
  return (
    describeServer(kinds, info.path, accept, turn.state.release) ??
    describeObjects(kinds, info.path) ?? { code: 404, body: '404 page not found\n' }
  );
}

/** Of the real server's hundreds of metrics, one. */
function metricsOf({ cache }: ServerTurn['state']): string {
  const name = 'apiserver_storage_objects';
  const lines = KINDS.filter((kind) => !kind.isQuestion).map((kind) => {
    const { length } = cache.objects.range(kind.prefix, `${kind.prefix.slice(0, -1)}0`);
    return `${name}{resource="${qualified(kind)}"} ${length}\n`;
  });
  return `# TYPE ${name} gauge\n${lines.sort().join('')}`;
}
