import { isSameJson } from '../../kernel/json';
import type { SimEvent } from '../../kernel/types';
import type { ApiRequest } from '../../kube/api';
import type { KubeObject, Pod, Status } from '../../kube/types';
import type { ClusterWorld, Moment, Past } from '../contract';
import type { KubectlState } from '../kubectl/types';
import { lastNoted, runIndex } from '../noted';
import { optionsOf } from './sim/options';
import { overhear } from './sim/pipeline';
import { nextStage } from './sim/requestChart';
import { infoOf } from './sim/requestInfo';
import type { ApiServerState, Decision, InFlight, Reply, Stage } from './types';

/**
 * What became of a request, stage by stage. A run keeps nothing for this: the event in which it was answered is played
 * once more while somebody listens.
 */
export interface Passage extends Pick<ApiRequest, 'id' | 'method' | 'path'> {
  readonly verb: string;
  /** `create pods/web`. */
  readonly wish: string;
  /** What it shows, the site whose script has sent it, and whom the server takes it for; '' = none. */
  readonly token: string;
  readonly certificate: string;
  readonly origin: string;
  readonly user: string;
  /** Whom it wants to act as; '' = itself. */
  readonly as: string;
  /** It was sent by hand. */
  readonly isMine: boolean;
  /** What it is about, as a role would name it: `pods/log`, or a path. */
  readonly resource: string;
  readonly namespace: string;
  readonly name: string;
  /** What its pod asks for beside an image: `privileged: true`. */
  readonly detail: string;
  /** Of the modes of authorization, in the order in which they were asked. */
  readonly decisions: readonly Decision[];
  /** Where it waits or was answered; null = it is in no server. */
  readonly stage: Step | null;
  readonly steps: readonly {
    readonly stage: Step;
    readonly fate: Fate;
    /** In the server's words, what matters most first. */
    readonly facts: readonly string[];
    readonly changes: readonly Difference[];
  }[];
  /** The admission plugin that has refused it; '' = none. */
  readonly refuser: string;
  /** Its client has given up with this error; `isDown` = it has called a server that does not run. */
  readonly loss?: { readonly error: string; readonly isDown: boolean };
  readonly answer: {
    readonly code: number;
    readonly reason: string;
    readonly message: string;
    /** Headers, warnings and body; a list is left out. */
    readonly verbatim: string;
    /** A browser lets a page of that origin read it. */
    readonly isForPage: boolean;
  } | null;
}
export type Step = Exclude<Stage, 'answered'>;
/** `idle` = there was nothing to do, `ahead` = it has not come so far. */
export type Fate = 'passed' | 'idle' | 'stopped' | 'waiting' | 'ahead';
interface Difference {
  readonly by: string;
  readonly lines: readonly string[];
}

interface Arrival {
  readonly request: ApiRequest;
  readonly event: SimEvent;
  answered: { readonly event: number; readonly code: number } | null;
  /** What was computed of it, by the option that was changed; '' = none. */
  known?: Map<string, Passage | null>;
  /** As it found it; looked up once. */
  server?: ApiServerState;
}

const arrivalsOf = runIndex(
  () => ({ all: [] as Arrival[], open: new Map<string, Arrival>() }),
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

function newest({ history, step }: Moment, isMeant: (request: ApiRequest) => boolean) {
  return arrivalsOf(history).all.findLast(
    ({ event, request }) => event.id < step && isMeant(request),
  );
}

/** Of a request that may still be on its way. */
export function passageOf(moment: Moment, request: ApiRequest): Passage {
  const { history, world, step } = moment;
  const arrival = newest(moment, ({ id }) => id === request.id);
  if (arrival === undefined) return withLoss(moment, described(request));
  const { answered } = arrival;
  if (answered === null || answered.event >= step)
    return withLoss(moment, waitingIn(world, arrival));
  const heard = remembered(arrival, '', () => {
    // Reaching the world before it is not what is listened to.
    history.worldAt(answered.event);
    return answerDuring(request, () => history.rerun(answered.event));
  });
  return heard ?? described(request);
}

const lossesOf = runIndex(
  () => new Map<unknown, { event: SimEvent; error: string }>(),
  (all, event) => {
    for (const { reason, data } of event.notes)
      if (reason === 'unanswered') all.set(data.request, { event, error: String(data.error) });
  },
);

function withLoss({ history, step }: Moment, passage: Passage): Passage {
  const lost = lossesOf(history).get(passage.id);
  if (lost === undefined || lost.event.id >= step) return passage;
  const isDown = lost.event.causes
    .flatMap((id) => history.event(id)?.notes ?? [])
    .some(({ reason, data }) => reason === 'dropped' && data.reason === 'stopped');
  return { ...passage, loss: { error: lost.error, isDown } };
}

function remembered(arrival: Arrival, option: string, compute: () => Passage | null) {
  arrival.known ??= new Map();
  if (!arrival.known.has(option)) arrival.known.set(option, compute());
  return arrival.known.get(option) ?? null;
}

export function serverIn(world: ClusterWorld, id: string): ApiServerState {
  return world.entities.get(id)?.state as ApiServerState; // ids of servers come from the run
}

function waitingIn(world: ClusterWorld, { request, event }: Arrival): Passage {
  return described(
    request,
    serverIn(world, event.to).inFlight.find((one) => one.request.id === request.id),
  );
}

function answerDuring(request: ApiRequest, play: () => void): Passage | null {
  let passage: Passage | null = null;
  overhear((flight, reply) => {
    if (flight.request.id === request.id) passage = described(request, flight, reply);
  }, play);
  return passage;
}

/** A supposed run goes on until the answer, but no longer than any write may take, nor for more events than this. */
const SUPPOSED = { micros: 35_000_000, events: 20_000 };

/** The whole cluster plays on from the request's arrival, as if its server had been started with `--name=value`. */
function supposing(history: Past, arrival: Arrival, option: string): Passage | null {
  const { request, event } = arrival;
  const before = history.worldAt(event.id);
  const server = serverIn(before, event.to);
  const [, name = '', value = ''] = /^--([^=]+)=(.*)$/.exec(option) ?? [];
  const read = optionsOf({ ...server.machine, flags: { ...server.machine.flags, [name]: value } });
  const slot = before.entities.get(event.to);
  if (typeof read === 'string' || slot === undefined) return null;
  // The file may have been edited since it was read: that would be a second change.
  const options = name === 'token-auth-file' ? read : { ...read, tokens: server.options.tokens };
  let world = {
    ...before,
    entities: before.entities.with(event.to, { ...slot, state: { ...server, options } }),
  };
  const passage = answerDuring(request, () => {
    world = history.suppose(world, {
      at: event.at + SUPPOSED.micros,
      step: event.id + SUPPOSED.events,
      when: ({ notes }) =>
        notes.some(({ reason, data }) => reason === 'replied' && data.request === request.id),
    });
  });
  return passage ?? waitingIn(world, arrival);
}

/** Single changes of a server's command line that can decide about one request. */
function alternatives({ options }: ApiServerState, { origin, refuser, steps }: Passage): string[] {
  const [on, off] = [options['enable-admission-plugins'], options['disable-admission-plugins']];
  const involved = [refuser, ...steps.flatMap(({ changes }) => changes.map(({ by }) => by))];
  const without = (plugin: string) =>
    on.includes(plugin)
      ? `--enable-admission-plugins=${on.filter((one) => one !== plugin)}`
      : `--disable-admission-plugins=${[...off, plugin]}`;
  const offered = [
    // Only plugins have such names.
    ...involved.filter((by) => /^[A-Z]\w+$/.test(by)).map(without),
    ...off.map((plugin) => `--disable-admission-plugins=${off.filter((one) => one !== plugin)}`),
    ...['AlwaysPullImages']
      .filter((plugin) => ![...on, ...off].includes(plugin))
      .map((plugin) => `--enable-admission-plugins=${[...on, plugin]}`),
    `--allow-privileged=${!options['allow-privileged']}`,
    `--anonymous-auth=${!options['anonymous-auth']}`,
    ...['AlwaysAllow', 'AlwaysDeny', 'RBAC', 'Node,RBAC']
      .filter((modes) => modes !== options['authorization-mode'].join())
      .map((modes) => `--authorization-mode=${modes}`),
  ];
  if (options['token-auth-file'] !== '') offered.push('--token-auth-file=');
  if (options['cors-allowed-origins'].length > 0) offered.push('--cors-allowed-origins=');
  if (origin !== '') offered.push(`--cors-allowed-origins=^${origin.replaceAll('.', '\\.')}$`);
  return [...new Set(offered)];
}

export type Among = 'all' | 'refused' | 'changes' | 'mine';
export interface PipelineAsk {
  /** Its id; '' = the newest, and among all of them kubectl's. */
  readonly request: string;
  readonly among: Among;
  readonly search: string;
  /** One of the answer's `options`; anything else = none. */
  readonly option: string;
}

/** So many are listed; older ones are found by their words. */
const LISTED = 60;

const isMine = ({ client }: ApiRequest) => client.startsWith('kubectl/');

function listed({ history, step, world }: Moment, { among, search }: PipelineAsk) {
  const { all } = arrivalsOf(history);
  const words = search.toLowerCase().match(/\S+/g) ?? [];
  const rows: { id: string; at: number; code: number | null; wish: string; who: string }[] = [];
  for (let i = all.length - 1; i >= 0 && rows.length < LISTED; i -= 1) {
    const { request, event, answered } = all[i] as Arrival; // within the list
    const { id, method, path } = request;
    const code = answered !== null && answered.event < step ? answered.code : null;
    const isRefused = (code ?? 0) >= 400;
    const fits = {
      all: true,
      refused: isRefused,
      changes: method !== 'GET',
      mine: isMine(request),
    };
    // Leases are renewed all the time.
    const isRoutine = path.includes('/leases') && !isRefused && !fits.mine && words.length === 0;
    if (event.id >= step || !fits[among] || isRoutine) continue;
    const who = senderOf(request, code, serverIn(world, event.to));
    const row = { id, at: event.at, code, wish: wishOf(request), who };
    const text = `${code} ${row.wish} ${row.who} ${path}`.toLowerCase();
    // What was sent again stands once.
    if (words.every((word) => text.includes(word)) && !rows.some((one) => one.id === id))
      rows.push(row);
  }
  return rows;
}

/** Requests up to now, the newest first; one of them in full, and what another option would have made of it. */
export function pipelineOf(moment: Moment, ask: PipelineAsk) {
  const { history } = moment;
  const requests = listed(moment, ask);
  const byId = (wanted = '') =>
    wanted === '' ? undefined : newest(moment, ({ id }) => id === wanted);
  const isOpen = ask.among === 'all' && ask.search === '';
  const chosen = byId(ask.request);
  const coming = chosen === undefined && isOpen ? onItsWay(moment) : null;
  const arrival = chosen ?? (isOpen ? newest(moment, isMine) : undefined) ?? byId(requests[0]?.id);
  if (coming !== null || arrival === undefined)
    return { requests, passage: coming, variant: null, option: '', options: [] as string[] };
  const passage = passageOf(moment, arrival.request);
  arrival.server ??= serverIn(history.worldAt(arrival.event.id), arrival.event.to);
  // No option decides about what no server has read.
  const options =
    passage.loss && passage.stage === null ? [] : alternatives(arrival.server, passage);
  const variant = options.includes(ask.option)
    ? remembered(arrival, ask.option, () => supposing(history, arrival, ask.option))
    : null;
  return { requests, passage, variant, option: ask.option, options };
}

const KUBECTL = 'kubectl/kubectl';

interface Sent {
  readonly event: number;
  readonly request: ApiRequest | undefined;
  readonly isYours: boolean;
  readonly world: ClusterWorld;
}
/** By the event of its sending: a picture that plays asks four times a second. */
const sendings = new WeakMap<object, Sent>();

/** The request that was last sent with the verb `request`. */
export function lastSent({ history, step }: Moment): Sent | null {
  const event = history.event(lastNoted(history, step, 'asked', 'kubectl') ?? -1);
  if (event === undefined) return null;
  const known = sendings.get(event);
  if (known !== undefined) return known;
  const world = history.worldAt(event.id + 1);
  const id = event.notes.find(({ reason }) => reason === 'asked')?.data.request;
  const kubectl = world.entities.get(KUBECTL)?.state as KubectlState; // it has just asked
  const { calls, credentials } = kubectl.connection;
  const request = calls.find((one) => one.request.id === id)?.request;
  const sent = { event: event.id, request, world, isYours: request?.credentials === credentials };
  sendings.set(event, sent);
  return sent;
}

/** What kubectl has sent last, while no server has got it. */
function onItsWay(moment: Moment): Passage | null {
  const kubectl = moment.world.entities.get(KUBECTL)?.state as KubectlState | undefined;
  // One that has never got a connection is no call any more.
  const sent = lastSent(moment);
  const isNewest = sent !== null && sent.event > (newest(moment, isMine)?.event.id ?? -1);
  const request =
    kubectl?.connection.calls.at(-1)?.request ?? (isNewest ? sent.request : undefined);
  return request && !newest(moment, ({ id }) => id === request.id)
    ? passageOf(moment, request)
    : null;
}

function wishOf(request: ApiRequest): string {
  const { isResource, verb, resource, subresource, name, path } = infoOf(request);
  if (!isResource) return `${request.method.toLowerCase()} ${path}`;
  return `${verb} ${[resource, name || nameIn(request), subresource].filter(Boolean).join('/')}`;
}

function nameIn({ body }: ApiRequest): string {
  const { metadata } = (body ?? {}) as Partial<KubeObject>; // or anything else: only texts are taken
  const name = metadata?.name || metadata?.generateName;
  return typeof name === 'string' ? name : '';
}

export function detailOf(body: unknown): string {
  // Nobody has checked it yet, so it is read as text.
  const text = JSON.stringify((body as Partial<Pod> | null | undefined)?.spec ?? {});
  const [, name, value] = /"(privileged|containerPort)":(\w+)/.exec(text) ?? [];
  return name === undefined ? '' : `${name}: ${value}`;
}

function shownBy({ credentials }: ApiRequest) {
  return {
    token: credentials !== null && 'token' in credentials ? credentials.token : '',
    certificate:
      credentials !== null && 'certificate' in credentials
        ? credentials.certificate.commonName
        : '',
  };
}

/** In whose name it asks: `replicaset-controller`, `bob (--as)`. A token is no name; '' = nobody is known. */
function senderOf(request: ApiRequest, code: number | null, { options }: ApiServerState): string {
  const { credentials, headers } = request;
  if (code === 401) return '';
  const brief = (user: string) => user.replace(/^.*:/, '');
  const as = headers?.['impersonate-user'];
  if (as) return `${brief(as)} (--as)`;
  if (credentials !== null && 'account' in credentials) return credentials.account;
  const { token, certificate } = shownBy(request);
  if (token === '') return brief(certificate || 'anonymous');
  return brief(options.tokens.find((one) => one.token === token)?.name ?? subjectOf(token));
}

function subjectOf(token: string): string {
  const [, claims = ''] = token.split('.');
  try {
    return String(JSON.parse(atob(claims.replaceAll('-', '+').replaceAll('_', '/'))).sub);
  } catch {
    // From a token file that the server has forgotten since.
    return 'token';
  }
}

/** The stages that the chart leads a request through. */
function wayOf(isRead: boolean): Step[] {
  const way: Step[] = [];
  for (let stage: Stage = 'cors'; stage !== 'answered'; ) {
    way.push(stage);
    if (stage === 'storage' || stage === 'reading') break;
    stage = nextStage(stage, isRead && stage === 'negotiation' ? 'READS' : 'PASSED');
  }
  return way;
}

function described(request: ApiRequest, flight?: InFlight, reply?: Reply): Passage {
  const { id, method, path, headers } = request;
  const info = infoOf(request);
  const { verb, namespace, resource, subresource } = info;
  const way = wayOf(['get', 'list', 'watch'].includes(verb));
  const reached = way.indexOf(flight?.stage as Step); // -1 where it is in no server
  const end = flight && reply && isStoresWord(flight, reply) ? way.length - 1 : reached;
  const steps = way.map((stage, i): Passage['steps'][number] => {
    if (flight === undefined || i > end) return { stage, fate: 'ahead', facts: [], changes: [] };
    const isOver = i < end || (reply !== undefined && reply.code < 400);
    const facts = factsAt(stage, flight, i === end, reply).filter((fact): fact is string =>
      Boolean(fact),
    );
    const held = reply === undefined ? 'waiting' : 'stopped';
    const isSkipped = i >= reached && i < end && flight.tries === 0;
    const changes = changesAt(stage, flight);
    const passed =
      (isSkipped || OPTIONAL.includes(stage)) && facts.length + changes.length === 0
        ? 'idle'
        : 'passed';
    return { stage, fate: isOver ? passed : held, facts, changes };
  });
  return {
    ...{ id, method, path, verb, namespace, steps },
    ...shownBy(request),
    wish: wishOf(request),
    origin: headers?.origin ?? '',
    user: flight?.user?.name ?? '',
    as: headers?.['impersonate-user'] ?? '',
    isMine: isMine(request),
    resource: info.isResource ? `${resource}${subresource && '/'}${subresource}` : info.path,
    name: info.name || nameIn(request),
    detail: detailOf(request.body),
    decisions: end < way.indexOf('authorization') ? [] : (flight?.decisions ?? []),
    stage: way[end] ?? null,
    refuser: flight?.refusedBy ?? '',
    answer: flight === undefined || reply === undefined ? null : answerOf(flight, reply),
  };
}

/** Missing, taken or changed meanwhile: that is what etcd has said, though the model learns it at the start of a try. */
function isStoresWord({ stage, refusedBy }: InFlight, { code, body }: Reply): boolean {
  const isTry = stage === 'mutation' || stage === 'validation';
  // A conflict between field managers has causes.
  return (
    isTry && refusedBy === '' && (code === 404 || code === 409) && !(body as Status).details?.causes
  );
}

/** These work only for requests that give them a reason. */
const OPTIONAL: readonly Step[] = ['cors', 'audit', 'impersonation', 'fairness'];
const ALLOW_ORIGIN = 'access-control-allow-origin';

function factsAt(
  stage: Step,
  flight: InFlight,
  isLast: boolean,
  reply?: Reply,
): readonly (string | false | undefined)[] {
  const { request, info, identity, user, decisions = [], kind, flow } = flight;
  const { headers = {} } = request;
  const fact = (name: string, value: string | undefined) => value && `${name}: ${value}`;
  const decided = decisions
    .toReversed()
    .map(
      ({ mode, isAllowed, reason }) => reason || `${mode}: ${isAllowed ? 'Allow' : 'NoOpinion'}`,
    );
  const { metadata, details } = (reply?.body ?? {}) as Partial<KubeObject & Status>;
  switch (stage) {
    case 'cors':
      return [
        fact('origin', headers.origin),
        fact(ALLOW_ORIGIN, (flight.headers ?? reply?.headers)?.[ALLOW_ORIGIN]),
      ];
    case 'authentication':
      return [
        identity?.error,
        fact('user', identity?.user?.name),
        fact('groups', identity?.user?.groups.join(', ')),
        fact('by', identity?.by),
      ];
    case 'audit':
      return [fact('audit-id', flight.headers?.['audit-id'])];
    case 'impersonation':
      if (isLast) return decided.toReversed();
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
      return decided;
    case 'routing':
      return [kind === null ? info.path : `${kind.apiVersion} ${kind.kind} ${info.subresource}`];
    case 'negotiation':
      return [fact('content-type', headers['content-type']), fact('accept', headers.accept)];
    case 'decoding':
      return [fact('kind', flight.sent?.kind), fact('fieldValidation', info.query.fieldValidation)];
    case 'naming':
      return [fact('namespace', info.namespace), fact('name', info.name)];
    case 'mutation':
    case 'admission':
      return [isLast && fact('plugin', flight.refusedBy || flight.paused?.plugin)];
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

const REASONS: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  202: 'Accepted',
  204: 'No Content',
};

function answerOf(flight: InFlight, { code, body, headers: own }: Reply): Passage['answer'] {
  const headers = { ...flight.headers, ...own };
  const isText = typeof body === 'string';
  const { reason = '', message = '' } = (
    code < 400 ? {} : isText ? { message: body } : body
  ) as Partial<Status>;
  const lines = [
    ...Object.entries(headers).map(([name, value]) => `${name}: ${value}`),
    ...flight.warnings.map((text) => `warning: 299 - ${JSON.stringify(text)}`),
  ];
  if (code >= 400 || !['list', 'watch'].includes(flight.info.verb))
    lines.push(isText ? body : JSON.stringify(body, null, 2));
  return {
    code,
    reason: REASONS[code] ?? reason,
    message,
    verbatim: lines.join('\n'),
    isForPage: ALLOW_ORIGIN in headers,
  };
}

/** The strategy prepares an object right before it is validated; all others change it at mutating admission. */
function changesAt(stage: Step, { mutations, existing, info }: InFlight): Difference[] {
  return mutations.flatMap(({ by, object }, i) => {
    const before = mutations[i - 1]?.object ?? (info.verb === 'create' ? null : existing);
    if (before === null || stage !== (by === 'strategy' ? 'validation' : 'mutation')) return [];
    const lines = differences(before, object, '');
    return lines.length === 0 ? [] : [{ by, lines }];
  });
}

/** `+ spec.priority: 0`, field by field; a list that is new, item by item. */
function differences(before: unknown, after: unknown, path: string): string[] {
  if (isSameJson(before, after)) return [];
  // As long as the object itself; the answer has them.
  if (path === 'metadata.managedFields') return [`~ ${path}`];
  const from = before ?? (Array.isArray(after) ? [] : before);
  if (isNested(from) && isNested(after))
    return Object.keys({ ...from, ...after }).flatMap((key) =>
      differences(
        from[key],
        after[key],
        Array.isArray(after) ? `${path}[${key}]` : `${path}${path && '.'}${key}`,
      ),
    );
  const line = (sign: string, value: unknown) =>
    value === undefined ? [] : [`${sign} ${path}: ${inOneLine(value)}`];
  return [...line('-', before), ...line('+', after)];
}

function isNested(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}

function inOneLine(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(inOneLine).join(', ')}]`;
  if (!isNested(value)) return value === '' ? '""' : String(value);
  const fields = Object.entries(value).filter(([, one]) => one !== undefined);
  return `{${fields.map(([key, one]) => `${key}: ${inOneLine(one)}`).join(', ')}}`;
}
