/** Reconstructs how requests passed through the API server's pipeline. */

import type { ClusterWorld, QueryContext, RunHistory } from '../contract';
import { createRunIndex, findLastNotedEvent } from '../eventIndex';
import { isSameJson } from '../kernel/json';
import type { SimEvent } from '../kernel/types';
import type { ApiRequest } from '../kube/api';
import type { KubeObject, Pod, Status } from '../kube/types';
import type { KubectlState } from '../kubectl/types';
import { parseServerOptions } from './server/options';
import { observeReplies } from './server/pipeline';
import { getNextStage } from './server/requestChart';
import { parseRequestInfo } from './server/requestInfo';
import type {
  ApiServerState,
  AuthorizerDecision,
  InFlightRequest,
  Reply,
  RequestStage,
} from './types';

/**
 * What happened to a request at each stage. A run stores nothing for this: the event that produced
 * the response is replayed with a listener attached.
 */
export interface RequestTrace extends Pick<ApiRequest, 'id' | 'method' | 'path'> {
  readonly verb: string;
  /** For example `create pods/web`. */
  readonly summary: string;
  /**
   * The presented token and certificate, the browser origin, and the user that the server
   * identified; '' = none.
   */
  readonly token: string;
  readonly certificate: string;
  readonly origin: string;
  readonly user: string;
  /** The user to impersonate; '' = none. */
  readonly impersonatedUser: string;
  /** True if the request was sent from kubectl. */
  readonly isManual: boolean;
  /** The resource as a role would name it, such as `pods/log`, or a non-resource path. */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
  /** What the request's pod specifies besides an image, such as `privileged: true`. */
  readonly detail: string;
  /** Decisions of the authorization modes, in the order in which they were consulted. */
  readonly decisions: readonly AuthorizerDecision[];
  /** The stage at which the request is waiting or was answered; null = it is not in a server. */
  readonly stage: TraceStage | null;
  readonly steps: readonly {
    readonly stage: TraceStage;
    readonly outcome: StageOutcome;
    /** Details in the server's wording, most important first. */
    readonly facts: readonly string[];
    readonly changes: readonly MutationDiff[];
  }[];
  /** The admission plugin that rejected the request; '' = none. */
  readonly rejectedBy: string;
  /** The error with which the client gave up. `isDown` = the server it called was not running. */
  readonly loss?: { readonly error: string; readonly isDown: boolean };
  readonly response: {
    readonly code: number;
    readonly reason: string;
    readonly message: string;
    /** Headers, warnings and body. The body of a list is omitted. */
    readonly verbatim: string;
    /** True if a browser would let a page of the request's origin read the response. */
    readonly isCorsAllowed: boolean;
  } | null;
}
export type TraceStage = Exclude<RequestStage, 'answered'>;
/** `idle` = the stage had nothing to do; `ahead` = the request has not reached it. */
export type StageOutcome = 'passed' | 'idle' | 'stopped' | 'waiting' | 'ahead';
interface MutationDiff {
  readonly by: string;
  readonly lines: readonly string[];
}

interface RequestArrival {
  readonly request: ApiRequest;
  readonly event: SimEvent;
  answered: { readonly event: number; readonly code: number } | null;
  /** Computed traces by changed flag; '' = no change. */
  traceCache?: Map<string, RequestTrace | null>;
  /** The server's state when the request arrived, looked up once. */
  server?: ApiServerState;
}

const getArrivalIndex = createRunIndex(
  () => ({ all: [] as RequestArrival[], open: new Map<string, RequestArrival>() }),
  ({ all, open }, event) => {
    if (!event.to.startsWith('apiserver/')) return;
    if (event.body.type === 'ApiRequest') {
      const arrival = { request: event.body as ApiRequest, event, answered: null };
      all.push(arrival);
      open.set(arrival.request.id, arrival);
    }
    for (const { reason, data } of event.notes) {
      const arrival = reason === 'replied' ? open.get(String(data.request)) : undefined;
      if (arrival === undefined) continue;
      arrival.answered = { event: event.id, code: Number(data.code) };
      open.delete(arrival.request.id);
    }
  },
);

function findLastArrival(
  { history, step }: QueryContext,
  predicate: (request: ApiRequest) => boolean,
) {
  return getArrivalIndex(history).all.findLast(
    ({ event, request }) => event.id < step && predicate(request),
  );
}

/** Returns the trace of a request, which may still be in transit. */
export function getRequestTrace(moment: QueryContext, request: ApiRequest): RequestTrace {
  const { history, world, step } = moment;
  const arrival = findLastArrival(moment, ({ id }) => id === request.id);
  if (arrival === undefined) return addClientError(moment, buildTrace(request));
  const { answered } = arrival;
  if (answered === null || answered.event >= step)
    return addClientError(moment, tracePendingRequest(world, arrival));
  const replayed = getCachedTrace(arrival, '', () => {
    // Compute the preceding world first, so that the listener does not observe that replay.
    history.worldAt(answered.event);
    return captureTrace(request, () => history.rerun(answered.event));
  });
  return replayed ?? buildTrace(request);
}

const getLostRequests = createRunIndex(
  () => new Map<unknown, { event: SimEvent; error: string }>(),
  (losses, event) => {
    for (const { reason, data } of event.notes)
      if (reason === 'unanswered') losses.set(data.request, { event, error: String(data.error) });
  },
);

function addClientError({ history, step }: QueryContext, trace: RequestTrace): RequestTrace {
  const lost = getLostRequests(history).get(trace.id);
  if (lost === undefined || lost.event.id >= step) return trace;
  const isDown = lost.event.causes
    .flatMap((id) => history.event(id)?.notes ?? [])
    .some(({ reason, data }) => reason === 'dropped' && data.reason === 'stopped');
  return { ...trace, loss: { error: lost.error, isDown } };
}

function getCachedTrace(
  arrival: RequestArrival,
  option: string,
  compute: () => RequestTrace | null,
) {
  arrival.traceCache ??= new Map();
  if (!arrival.traceCache.has(option)) arrival.traceCache.set(option, compute());
  return arrival.traceCache.get(option) ?? null;
}

export function getApiServerState(world: ClusterWorld, id: string): ApiServerState {
  return world.entities.get(id)?.state as ApiServerState; // server IDs come from the run
}

function tracePendingRequest(
  world: ClusterWorld,
  { request, event }: RequestArrival,
): RequestTrace {
  return buildTrace(
    request,
    getApiServerState(world, event.to).inFlight.find(
      (pending) => pending.request.id === request.id,
    ),
  );
}

function captureTrace(request: ApiRequest, play: () => void): RequestTrace | null {
  let trace: RequestTrace | null = null;
  observeReplies((inFlight, reply) => {
    if (inFlight.request.id === request.id) trace = buildTrace(request, inFlight, reply);
  }, play);
  return trace;
}

/**
 * A what-if run continues until the response, but no longer than a write may take and for no more
 * than this many events.
 */
const WHAT_IF_LIMITS = { micros: 35_000_000, events: 20_000 };

/**
 * Replays the whole cluster from the request's arrival as if the server had been started with
 * `--name=value`.
 */
function traceWhatIf(
  history: RunHistory,
  arrival: RequestArrival,
  option: string,
): RequestTrace | null {
  const { request, event } = arrival;
  const before = history.worldAt(event.id);
  const server = getApiServerState(before, event.to);
  const [, name = '', value = ''] = /^--([^=]+)=(.*)$/.exec(option) ?? [];
  const parsedOptions = parseServerOptions({
    ...server.machine,
    flags: { ...server.machine.flags, [name]: value },
  });
  const slot = before.entities.get(event.to);
  if (typeof parsedOptions === 'string' || slot === undefined) return null;
  // Keep the loaded tokens: the file may have been edited since startup, which would be a second
  // change.
  const options =
    name === 'token-auth-file'
      ? parsedOptions
      : { ...parsedOptions, tokens: server.options.tokens };
  let world = {
    ...before,
    entities: before.entities.with(event.to, { ...slot, state: { ...server, options } }),
  };
  const trace = captureTrace(request, () => {
    world = history.simulateWhatIf(world, {
      at: event.at + WHAT_IF_LIMITS.micros,
      step: event.id + WHAT_IF_LIMITS.events,
      when: ({ notes }) =>
        notes.some(({ reason, data }) => reason === 'replied' && data.request === request.id),
    });
  });
  return trace ?? tracePendingRequest(world, arrival);
}

/** Lists the single flag changes that could alter the outcome of a request. */
function listFlagAlternatives(
  { options }: ApiServerState,
  { origin, rejectedBy, steps }: RequestTrace,
): string[] {
  const [enabled, disabled] = [
    options['enable-admission-plugins'],
    options['disable-admission-plugins'],
  ];
  const involved = [rejectedBy, ...steps.flatMap(({ changes }) => changes.map(({ by }) => by))];
  const disablePlugin = (plugin: string) =>
    enabled.includes(plugin)
      ? `--enable-admission-plugins=${enabled.filter((name) => name !== plugin)}`
      : `--disable-admission-plugins=${[...disabled, plugin]}`;
  const candidates = [
    // Only admission plugins have capitalized names.
    ...involved.filter((by) => /^[A-Z]\w+$/.test(by)).map(disablePlugin),
    ...disabled.map(
      (plugin) => `--disable-admission-plugins=${disabled.filter((name) => name !== plugin)}`,
    ),
    ...['AlwaysPullImages']
      .filter((plugin) => ![...enabled, ...disabled].includes(plugin))
      .map((plugin) => `--enable-admission-plugins=${[...enabled, plugin]}`),
    `--allow-privileged=${!options['allow-privileged']}`,
    `--anonymous-auth=${!options['anonymous-auth']}`,
    ...['AlwaysAllow', 'AlwaysDeny', 'RBAC', 'Node,RBAC']
      .filter((modes) => modes !== options['authorization-mode'].join())
      .map((modes) => `--authorization-mode=${modes}`),
  ];
  if (options['token-auth-file'] !== '') candidates.push('--token-auth-file=');
  if (options['cors-allowed-origins'].length > 0) candidates.push('--cors-allowed-origins=');
  if (origin !== '') candidates.push(`--cors-allowed-origins=^${origin.replaceAll('.', '\\.')}$`);
  return [...new Set(candidates)];
}

export type RequestFilter = 'all' | 'refused' | 'changes' | 'mine';
export interface PipelineQuery {
  /** Request ID; '' = the newest, preferring kubectl's when the list is unfiltered. */
  readonly request: string;
  readonly among: RequestFilter;
  readonly search: string;
  /** One of the result's `options`; any other value means none. */
  readonly option: string;
}

/** Older requests can be found by searching. */
const MAX_LISTED_REQUESTS = 60;

const isFromKubectl = ({ client }: ApiRequest) => client.startsWith('kubectl/');

function listRequests({ history, step, world }: QueryContext, { among, search }: PipelineQuery) {
  const { all } = getArrivalIndex(history);
  const words = search.toLowerCase().match(/\S+/g) ?? [];
  const rows: { id: string; at: number; code: number | null; summary: string; sender: string }[] =
    [];
  for (let i = all.length - 1; i >= 0 && rows.length < MAX_LISTED_REQUESTS; i -= 1) {
    const { request, event, answered } = all[i] as RequestArrival; // the index is in range
    const { id, method, path } = request;
    const code = answered !== null && answered.event < step ? answered.code : null;
    const isRejected = (code ?? 0) >= 400;
    const filterMatches = {
      all: true,
      refused: isRejected,
      changes: method !== 'GET',
      mine: isFromKubectl(request),
    };
    // Hide the constant lease renewals.
    const isRoutine =
      path.includes('/leases') && !isRejected && !filterMatches.mine && words.length === 0;
    if (event.id >= step || !filterMatches[among] || isRoutine) continue;
    const sender = describeSender(request, code, getApiServerState(world, event.to));
    const row = { id, at: event.at, code, summary: summarizeRequest(request), sender };
    const text = `${code} ${row.summary} ${row.sender} ${path}`.toLowerCase();
    // List a retried request only once.
    if (words.every((word) => text.includes(word)) && !rows.some((other) => other.id === id))
      rows.push(row);
  }
  return rows;
}

/**
 * Returns the requests so far, newest first, the trace of one of them, and its what-if trace for a
 * changed flag.
 */
export function queryPipeline(moment: QueryContext, query: PipelineQuery) {
  const { history } = moment;
  const requests = listRequests(moment, query);
  const byId = (requestId = '') =>
    requestId === '' ? undefined : findLastArrival(moment, ({ id }) => id === requestId);
  const isUnfiltered = query.among === 'all' && query.search === '';
  const chosen = byId(query.request);
  const inTransit = chosen === undefined && isUnfiltered ? traceRequestInTransit(moment) : null;
  const arrival =
    chosen ??
    (isUnfiltered ? findLastArrival(moment, isFromKubectl) : undefined) ??
    byId(requests[0]?.id);
  if (inTransit !== null || arrival === undefined)
    return { requests, trace: inTransit, variant: null, option: '', options: [] as string[] };
  const trace = getRequestTrace(moment, arrival.request);
  arrival.server ??= getApiServerState(history.worldAt(arrival.event.id), arrival.event.to);
  // No flag affects a request that no server has read.
  const options =
    trace.loss && trace.stage === null ? [] : listFlagAlternatives(arrival.server, trace);
  const variant = options.includes(query.option)
    ? getCachedTrace(arrival, query.option, () => traceWhatIf(history, arrival, query.option))
    : null;
  return { requests, trace, variant, option: query.option, options };
}

const KUBECTL_ID = 'kubectl/kubectl';

interface SentRequest {
  readonly event: number;
  readonly request: ApiRequest | undefined;
  readonly usesOwnCertificate: boolean;
  readonly world: ClusterWorld;
}
/** Cached by sending event, because a playing figure queries four times a second. */
const sentRequestCache = new WeakMap<object, SentRequest>();

/** Returns the last request sent with the `request` action. */
export function findLastSentRequest({ history, step }: QueryContext): SentRequest | null {
  const event = history.event(findLastNotedEvent(history, step, 'asked', 'kubectl') ?? -1);
  if (event === undefined) return null;
  const cached = sentRequestCache.get(event);
  if (cached !== undefined) return cached;
  const world = history.worldAt(event.id + 1);
  const id = event.notes.find(({ reason }) => reason === 'asked')?.data.request;
  const kubectl = world.entities.get(KUBECTL_ID)?.state as KubectlState; // kubectl exists, since it just sent the request
  const { calls, credentials } = kubectl.connection;
  const request = calls.find((call) => call.request.id === id)?.request;
  const sent = {
    event: event.id,
    request,
    world,
    usesOwnCertificate: request?.credentials === credentials,
  };
  sentRequestCache.set(event, sent);
  return sent;
}

/** Returns the trace of kubectl's last request if no server has received it. */
function traceRequestInTransit(moment: QueryContext): RequestTrace | null {
  const kubectl = moment.world.entities.get(KUBECTL_ID)?.state as KubectlState | undefined;
  // A request that never got a connection has already been removed from `calls`.
  const sent = findLastSentRequest(moment);
  const isNewest =
    sent !== null && sent.event > (findLastArrival(moment, isFromKubectl)?.event.id ?? -1);
  const request =
    kubectl?.connection.calls.at(-1)?.request ?? (isNewest ? sent.request : undefined);
  return request && !findLastArrival(moment, ({ id }) => id === request.id)
    ? getRequestTrace(moment, request)
    : null;
}

function summarizeRequest(request: ApiRequest): string {
  const { isResource, verb, resource, subresource, name, path } = parseRequestInfo(request);
  if (!isResource) return `${request.method.toLowerCase()} ${path}`;
  return `${verb} ${[resource, name || getNameFromBody(request), subresource].filter(Boolean).join('/')}`;
}

function getNameFromBody({ body }: ApiRequest): string {
  const { metadata } = (body ?? {}) as Partial<KubeObject>; // the body can be anything; only strings are used
  const name = metadata?.name || metadata?.generateName;
  return typeof name === 'string' ? name : '';
}

export function describePodDetail(body: unknown): string {
  // The body is not validated yet, so it is searched as text.
  const text = JSON.stringify((body as Partial<Pod> | null | undefined)?.spec ?? {});
  const [, name, value] = /"(privileged|containerPort)":(\w+)/.exec(text) ?? [];
  return name === undefined ? '' : `${name}: ${value}`;
}

function getPresentedCredentials({ credentials }: ApiRequest) {
  return {
    token: credentials !== null && 'token' in credentials ? credentials.token : '',
    certificate:
      credentials !== null && 'certificate' in credentials
        ? credentials.certificate.commonName
        : '',
  };
}

/**
 * Names a request's sender, such as `replicaset-controller` or `bob (--as)`. A token is resolved to
 * its user; '' = unknown.
 */
function describeSender(
  request: ApiRequest,
  code: number | null,
  { options }: ApiServerState,
): string {
  const { credentials, headers } = request;
  if (code === 401) return '';
  const shortenUser = (user: string) => user.replace(/^.*:/, '');
  const impersonated = headers?.['impersonate-user'];
  if (impersonated) return `${shortenUser(impersonated)} (--as)`;
  if (credentials !== null && 'account' in credentials) return credentials.account;
  const { token, certificate } = getPresentedCredentials(request);
  if (token === '') return shortenUser(certificate || 'anonymous');
  return shortenUser(
    options.tokens.find((tokenUser) => tokenUser.token === token)?.name ?? getTokenSubject(token),
  );
}

function getTokenSubject(token: string): string {
  const [, claims = ''] = token.split('.');
  try {
    return String(JSON.parse(atob(claims.replaceAll('-', '+').replaceAll('_', '/'))).sub);
  } catch {
    // Not a JWT: the token came from a token file that the server no longer has.
    return 'token';
  }
}

/** Lists the stages that the statechart takes a read or a write through. */
function listStages(isRead: boolean): TraceStage[] {
  const stages: TraceStage[] = [];
  for (let stage: RequestStage = 'cors'; stage !== 'answered'; ) {
    stages.push(stage);
    if (stage === 'storage' || stage === 'reading') break;
    stage = getNextStage(stage, isRead && stage === 'negotiation' ? 'READS' : 'PASSED');
  }
  return stages;
}

function buildTrace(request: ApiRequest, inFlight?: InFlightRequest, reply?: Reply): RequestTrace {
  const { id, method, path, headers } = request;
  const info = parseRequestInfo(request);
  const { verb, namespace, resource, subresource } = info;
  const stages = listStages(['get', 'list', 'watch'].includes(verb));
  const reached = stages.indexOf(inFlight?.stage as TraceStage); // -1 if the request is not in a server
  const end = inFlight && reply && isStorageError(inFlight, reply) ? stages.length - 1 : reached;
  const steps = stages.map((stage, i): RequestTrace['steps'][number] => {
    if (inFlight === undefined || i > end)
      return { stage, outcome: 'ahead', facts: [], changes: [] };
    const isComplete = i < end || (reply !== undefined && reply.code < 400);
    const facts = getStageFacts(stage, inFlight, i === end, reply).filter((fact): fact is string =>
      Boolean(fact),
    );
    const haltedOutcome = reply === undefined ? 'waiting' : 'stopped';
    const isSkipped = i >= reached && i < end && inFlight.tries === 0;
    const changes = getStageDiffs(stage, inFlight);
    const passed =
      (isSkipped || CONDITIONAL_STAGES.includes(stage)) && facts.length + changes.length === 0
        ? 'idle'
        : 'passed';
    return { stage, outcome: isComplete ? passed : haltedOutcome, facts, changes };
  });
  return {
    ...{ id, method, path, verb, namespace, steps },
    ...getPresentedCredentials(request),
    summary: summarizeRequest(request),
    origin: headers?.origin ?? '',
    user: inFlight?.user?.name ?? '',
    impersonatedUser: headers?.['impersonate-user'] ?? '',
    isManual: isFromKubectl(request),
    resource: info.isResource ? `${resource}${subresource && '/'}${subresource}` : info.path,
    name: info.name || getNameFromBody(request),
    detail: describePodDetail(request.body),
    decisions: end < stages.indexOf('authorization') ? [] : (inFlight?.decisions ?? []),
    stage: stages[end] ?? null,
    rejectedBy: inFlight?.refusedBy ?? '',
    response:
      inFlight === undefined || reply === undefined ? null : describeResponse(inFlight, reply),
  };
}

/**
 * True for not-found, already-exists and conflict errors. They belong to the storage stage,
 * although the model detects them at the start of an attempt.
 */
function isStorageError({ stage, refusedBy }: InFlightRequest, { code, body }: Reply): boolean {
  const isWriteAttempt = stage === 'mutation' || stage === 'validation';
  // A field manager conflict, unlike these, has causes.
  return (
    isWriteAttempt &&
    refusedBy === '' &&
    (code === 404 || code === 409) &&
    !(body as Status).details?.causes
  );
}

/** Stages that act only on certain requests. */
const CONDITIONAL_STAGES: readonly TraceStage[] = ['cors', 'audit', 'impersonation', 'fairness'];
const ALLOW_ORIGIN = 'access-control-allow-origin';

function getStageFacts(
  stage: TraceStage,
  inFlight: InFlightRequest,
  isLast: boolean,
  reply?: Reply,
): readonly (string | false | undefined)[] {
  const { request, info, identity, user, decisions = [], kind, flow } = inFlight;
  const { headers = {} } = request;
  const fact = (name: string, value: string | undefined) => value && `${name}: ${value}`;
  const decisionLines = decisions
    .toReversed()
    .map(
      ({ mode, isAllowed, reason }) => reason || `${mode}: ${isAllowed ? 'Allow' : 'NoOpinion'}`,
    );
  const { metadata, details } = (reply?.body ?? {}) as Partial<KubeObject & Status>;
  switch (stage) {
    case 'cors':
      return [
        fact('origin', headers.origin),
        fact(ALLOW_ORIGIN, (inFlight.headers ?? reply?.headers)?.[ALLOW_ORIGIN]),
      ];
    case 'authentication':
      return [
        identity?.error,
        fact('user', identity?.user?.name),
        fact('groups', identity?.user?.groups.join(', ')),
        fact('by', identity?.by),
      ];
    case 'audit':
      return [fact('audit-id', inFlight.headers?.['audit-id'])];
    case 'impersonation':
      if (isLast) return decisionLines.toReversed();
      return 'impersonate-user' in headers
        ? [fact('user', user?.name), fact('groups', user?.groups.join(', '))]
        : [];
    case 'fairness':
      return [
        fact('level', flow?.level),
        fact('FlowSchema', flow?.schema),
        fact('flow', flow?.distinguisher),
      ];
    case 'authorization':
      return decisionLines;
    case 'routing':
      return [kind === null ? info.path : `${kind.apiVersion} ${kind.kind} ${info.subresource}`];
    case 'negotiation':
      return [fact('content-type', headers['content-type']), fact('accept', headers.accept)];
    case 'decoding':
      return [
        fact('kind', inFlight.sent?.kind),
        fact('fieldValidation', info.query.fieldValidation),
      ];
    case 'naming':
      return [fact('namespace', info.namespace), fact('name', info.name)];
    case 'mutation':
    case 'admission':
      return [isLast && fact('plugin', inFlight.refusedBy || inFlight.paused?.plugin)];
    case 'validation':
      return isLast
        ? (details?.causes ?? []).map(({ field, message }) => `${field}: ${message}`)
        : [];
    case 'storage':
    case 'reading':
      return [
        fact('dryRun', info.query.dryRun),
        fact('resourceVersion', metadata?.resourceVersion),
      ];
  }
}

const STATUS_TEXTS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
};

function describeResponse(
  inFlight: InFlightRequest,
  { code, body, headers: replyHeaders }: Reply,
): RequestTrace['response'] {
  const headers = { ...inFlight.headers, ...replyHeaders };
  const isText = typeof body === 'string';
  const { reason = '', message = '' } = (
    code < 400 ? {} : isText ? { message: body } : body
  ) as Partial<Status>;
  const lines = [
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ...inFlight.warnings.map((text) => `warning: 299 - ${JSON.stringify(text)}`),
  ];
  if (code >= 400 || !['list', 'watch'].includes(inFlight.info.verb))
    lines.push(isText ? body : JSON.stringify(body, null, 2));
  return {
    code,
    reason: STATUS_TEXTS[code] ?? reason,
    message,
    verbatim: lines.join('\n'),
    isCorsAllowed: ALLOW_ORIGIN in headers,
  };
}

/**
 * The strategy prepares an object just before validation. All other changes happen in mutating
 * admission.
 */
function getStageDiffs(
  stage: TraceStage,
  { mutations, existing, info }: InFlightRequest,
): MutationDiff[] {
  return mutations.flatMap(({ by, object }, i) => {
    const before = mutations[i - 1]?.object ?? (info.verb === 'create' ? null : existing);
    if (before === null || stage !== (by === 'strategy' ? 'validation' : 'mutation')) return [];
    const lines = diffJson(before, object, '');
    return lines.length === 0 ? [] : [{ by, lines }];
  });
}

/** Lists changed fields as lines such as `+ spec.priority: 0`. A new list is shown item by item. */
function diffJson(before: unknown, after: unknown, path: string): string[] {
  if (isSameJson(before, after)) return [];
  // managedFields is as long as the object itself, and the response shows it.
  if (path === 'metadata.managedFields') return [`~ ${path}`];
  const from = before ?? (Array.isArray(after) ? [] : before);
  if (isObjectOrArray(from) && isObjectOrArray(after))
    return Object.keys({ ...from, ...after }).flatMap((key) =>
      diffJson(
        from[key],
        after[key],
        Array.isArray(after) ? `${path}[${key}]` : `${path}${path && '.'}${key}`,
      ),
    );
  const line = (sign: string, value: unknown) =>
    value === undefined ? [] : [`${sign} ${path}: ${formatInline(value)}`];
  return [...line('-', before), ...line('+', after)];
}

function isObjectOrArray(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function formatInline(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(formatInline).join(', ')}]`;
  if (!isObjectOrArray(value)) return value === '' ? '""' : String(value);
  const fields = Object.entries(value).filter(([, fieldValue]) => fieldValue !== undefined);
  return `{${fields.map(([key, fieldValue]) => `${key}: ${formatInline(fieldValue)}`).join(', ')}}`;
}
