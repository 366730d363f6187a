import { sha256Hex } from '../../../kernel/sha256';
import { type ApiRequest, pathOf } from '../../../kube/api';
import { note, wake } from '../../../kube/daemon';
import { timestamp } from '../../../kube/time';
import { flowSchemaKind, priorityLevelKind } from '../kinds/flowKinds';
import {
  dangling,
  type FlowRule,
  type FlowSchema,
  type FlowSubject,
  MANDATORY,
  type PriorityLevel,
  type Queuing,
} from '../kinds/flowObjects';
import type {
  CacheChange,
  Fairness,
  Flow,
  InFlight,
  Level,
  Reply,
  RequestInfo,
  User,
  Verdict,
} from '../types';
import { objectsUnder } from './cache';
import type { ServerTurn } from './etcd';
import { ownRequest } from './loopback';
import { patienceOf } from './options';

/**
 * Priority and fairness (apiserver pkg/util/flowcontrol): a FlowSchema names the level of a request, a level has seats
 * and queues. Who sits and who waits is read off the requests in flight, so no way to end can keep a seat.
 */

export const NO_FAIRNESS: Fairness = { schemas: [], levels: [], isQueuing: false };

export function concernsFairness({ key }: CacheChange): boolean {
  return key.startsWith(flowSchemaKind.prefix) || key.startsWith(priorityLevelKind.prefix);
}

/** Reads the objects anew. Returns the requests that tell FlowSchemas whether their level exists. */
export function shareSeats(turn: ServerTurn): ApiRequest[] {
  const { options, fairness } = turn.state;
  const [reads, writes] = [
    options['max-requests-inflight'],
    options['max-mutating-requests-inflight'],
  ];
  const level = (name: string, seats: number | null, queuing: Queuing | null = null): Level => ({
    ...(fairness.levels.find((one) => one.name === name) ?? UNUSED),
    name,
    seats,
    queuing,
  });
  if (!options['enable-priority-and-fairness']) {
    setFairness(turn, {
      levels: [level('readOnly', reads || null), level('mutating', writes || null)],
    });
    return [];
  }
  const stored = withMandatory<PriorityLevel>(turn, priorityLevelKind);
  const sharesOf = ({ spec }: PriorityLevel) =>
    (spec.limited ?? spec.exempt)?.nominalConcurrencyShares ?? 0;
  const sum = stored.reduce((all, one) => all + sharesOf(one), 0);
  const levels = stored.map((one) => {
    const { limited } = one.spec;
    // Even without a share it serves one at a time (queueset.go, canAccommodateSeatsLocked).
    const seats = Math.max(1, Math.ceil(((reads + writes) * sharesOf(one)) / sum));
    return level(one.metadata.name, limited ? seats : null, limited?.limitResponse?.queuing);
  });
  const levelOf = ({ spec }: FlowSchema) =>
    stored.find(({ metadata }) => metadata.name === spec.priorityLevelConfiguration.name);
  const all = withMandatory<FlowSchema>(turn, flowSchemaKind);
  const schemas = all
    .filter(levelOf)
    // Equals stay in the order of their names.
    .sort((a, b) => a.spec.matchingPrecedence - b.spec.matchingPrecedence)
    .map((one) => ({
      name: one.metadata.name,
      spec: one.spec,
      headers: {
        'x-kubernetes-pf-flowschema-uid': one.metadata.uid ?? '',
        'x-kubernetes-pf-prioritylevel-uid': levelOf(one)?.metadata.uid ?? '',
      },
    }));
  setFairness(turn, { schemas, levels });
  return all.flatMap((one) => statusFor(turn, one, levelOf(one) === undefined));
}

const UNUSED = { served: -1, rejected: 0, retryAfter: 1, raisedAt: -1, drops: [] };

/** `exempt` and `catch-all` hold even while they are not stored. */
function withMandatory<O>(turn: ServerTurn, { kind, prefix }: typeof flowSchemaKind): O[] {
  const lacking = MANDATORY.filter(
    (one) => one.kind === kind && !turn.state.cache.objects.has(prefix + one.metadata.name),
  );
  return [...objectsUnder(turn, prefix), ...lacking] as O[]; // all are of that kind
}

function statusFor(turn: ServerTurn, { metadata, spec, status }: FlowSchema, isMissing: boolean) {
  const wanted = dangling(spec.priorityLevelConfiguration.name, isMissing);
  if (status?.conditions?.some(({ message }) => message === wanted.message)) return [];
  const { cache, epoch } = turn.state;
  return ownRequest(turn, `${turn.self}#${metadata.name}@${cache.revision}`, {
    method: 'PATCH',
    path: pathOf(flowSchemaKind, { name: metadata.name, sub: 'status' }),
    headers: { 'content-type': 'application/merge-patch+json' },
    body: {
      status: { conditions: [{ ...wanted, lastTransitionTime: timestamp(epoch, turn.now) }] },
    },
  });
}

/** The stage: a seat, a place in a queue, or 429. */
export function seat(turn: ServerTurn, from: InFlight): Verdict {
  if (from.flow !== undefined) return { event: 'PASSED' };
  const user = from.user as User; // authentication has found one
  const isFair = turn.state.options['enable-priority-and-fairness'];
  const flight = isFair ? classified(turn, from, user) : limited(from);
  const { flow } = flight;
  const level = turn.state.fairness.levels.find(({ name }) => name === flow?.level);
  if (flow === undefined || level === undefined || hasRoom(turn, level))
    return { event: 'PASSED', flight };
  // The plain limit lets administrators pass, so that somebody can mend things (server/filters/maxinflight.go).
  if (!isFair && user.groups.includes('system:masters')) return { event: 'PASSED' };
  if (level.queuing === null)
    return { event: 'ANSWERED', flight, reply: turnAway(turn, flow, 'concurrency-limit') };
  const waiting = waitingAt(turn, level.name);
  const hand = handOf(flow, level.queuing);
  const queues = waiting.map((one) => one.flow?.queue);
  const lengths = hand.map((queue) => queues.filter((one) => one === queue).length);
  const shortest = Math.min(...lengths);
  if (shortest >= level.queuing.queueLengthLimit)
    return { event: 'ANSWERED', flight, reply: turnAway(turn, flow, 'queue-full') };
  const queued = { ...flow, queue: hand[lengths.indexOf(shortest)] ?? 0 };
  const over: QueueOver = { type: 'QUEUE_OVER', id: flight.request.id };
  // A quarter of its time, and a minute at most (filters/priority-and-fairness.go, getRequestWaitContext).
  const after = Math.min(Math.floor(patienceOf(turn.state.options, flight.info) / 4), 60_000_000);
  wake(turn, `queue/${over.id}`, after, over);
  note(turn, 'enqueued', { request: over.id, ...queued });
  setFairness(turn, { isQueuing: true });
  return { event: 'WAITS', flight: { ...flight, flow: queued } };
}

export interface QueueOver {
  readonly type: 'QUEUE_OVER';
  readonly id: string;
}

function limited(flight: InFlight): InFlight {
  if (flight.info.verb === 'watch') return flight;
  const level = flight.request.method === 'GET' ? 'readOnly' : 'mutating';
  return { ...flight, flow: { schema: '', level, distinguisher: '', queue: -1 } };
}

function classified({ state }: ServerTurn, flight: InFlight, user: User): InFlight {
  const { info, request } = flight;
  const schema = state.fairness.schemas.find(({ spec }) =>
    spec.rules?.some(
      (rule) => rule.subjects?.some((one) => isSubject(one, user)) && covers(rule, info, request),
    ),
  );
  if (schema === undefined) return flight;
  const { distinguisherMethod: by, priorityLevelConfiguration } = schema.spec;
  const distinguisher = by === undefined ? '' : by.type === 'ByUser' ? user.name : info.namespace;
  return {
    ...flight,
    flow: { schema: schema.name, level: priorityLevelConfiguration.name, distinguisher, queue: -1 },
    headers: flight.headers ? { ...flight.headers, ...schema.headers } : schema.headers,
  };
}

function isSubject({ user, group, serviceAccount }: FlowSubject, { name, groups }: User): boolean {
  if (user !== undefined) return user.name === '*' || user.name === name;
  if (group !== undefined) return group.name === '*' || groups.includes(group.name);
  const within = `system:serviceaccount:${serviceAccount?.namespace}:`;
  return serviceAccount?.name === '*'
    ? name.startsWith(within)
    : name === within + serviceAccount?.name;
}

function has(names: readonly string[] | undefined, name: string): boolean {
  return names !== undefined && (names[0] === '*' || names.includes(name));
}

/** util/flowcontrol/rule.go. */
function covers(rule: FlowRule, info: RequestInfo, { method }: ApiRequest) {
  const { verb, group, resource, subresource, namespace, path } = info;
  if (!info.isResource)
    return rule.nonResourceRules?.some(
      ({ verbs, nonResourceURLs: urls }) =>
        has(verbs, method.toLowerCase()) &&
        (has(urls, path) || urls?.some((url) => path.startsWith(url.replace(/\/?\*?$/, '/')))),
    );
  return rule.resourceRules?.some(
    (one) =>
      has(one.verbs, verb) &&
      has(one.apiGroups, group) &&
      has(one.resources, subresource === '' ? resource : `${resource}/${subresource}`) &&
      (namespace === '' ? one.clusterScope : has(one.namespaces, namespace)),
  );
}

function hasRoom({ state: { inFlight } }: ServerTurn, { name, seats }: Level): boolean {
  // Whoever asks is in flight too.
  if (seats === null || inFlight.length <= seats) return true;
  let free = seats;
  for (const { flow, stage } of inFlight)
    if (stage !== 'fairness' && flow?.level === name && --free === 0) return false;
  return true;
}

function waitingAt({ state }: ServerTurn, level: string): InFlight[] {
  return state.inFlight.filter(({ flow, stage }) => stage === 'fairness' && flow?.level === level);
}

/**
 * Shuffle sharding: a flow is always dealt the same few queues, so that one that fills its own leaves nearly every
 * other flow an empty one (util/shufflesharding). The hash is read as digits that each pick one of the cards left.
 */
export function handOf(
  flow: Pick<Flow, 'schema' | 'distinguisher'>,
  { queues, handSize }: Queuing,
): number[] {
  const bytes = sha256Hex(`${flow.schema}\0${flow.distinguisher}`).slice(0, 16).match(/../g) ?? [];
  let hash = BigInt(`0x${bytes.toReversed().join('')}`);
  const hand: number[] = [];
  while (hand.length < handSize) {
    const left = BigInt(queues - hand.length);
    let card = Number(hash % left);
    hash /= left;
    for (const taken of hand.toSorted((a, b) => a - b)) if (card >= taken) card += 1;
    hand.push(card);
  }
  return hand;
}

/** Who gets a seat that has become free: the queues of a level take turns. null = nobody. */
export function nextSeated(turn: ServerTurn): InFlight | null {
  const { fairness, inFlight } = turn.state;
  if (!fairness.isQueuing) return null;
  const names: string[] = [];
  for (const { stage, flow } of inFlight)
    if (stage === 'fairness' && !names.includes(flow?.level ?? '')) names.push(flow?.level ?? '');
  if (names.length === 0) setFairness(turn, { isQueuing: false });
  for (const name of names) {
    // A level that has been deleted holds nobody back.
    const level = fairness.levels.find((one) => one.name === name);
    if (level !== undefined && !hasRoom(turn, level)) continue;
    const waiting = waitingAt(turn, name);
    const queueOf = ({ flow }: InFlight) => flow?.queue ?? 0;
    const later = waiting.filter((one) => queueOf(one) > (level?.served ?? -1));
    const next = (later.length > 0 ? later : waiting).reduce((a, b) =>
      queueOf(b) < queueOf(a) ? b : a,
    );
    setLevel(turn, name, (one) => ({ ...one, served: queueOf(next) }));
    turn.effects.push({ kind: 'cancel', key: `queue/${next.request.id}` });
    return next;
  }
  return null;
}

/** `why` as the metric apiserver_flowcontrol_rejected_requests_total names it. */
export function turnAway(
  turn: ServerTurn,
  flow: Flow,
  why: 'concurrency-limit' | 'queue-full' | 'time-out',
): Reply {
  const second = Math.floor(turn.now / 1_000_000);
  setLevel(turn, flow.level, (one) => ({
    ...(flow.schema === '' ? one : dropped(one, second)),
    rejected: one.rejected + 1,
  }));
  const retryAfter =
    turn.state.fairness.levels.find(({ name }) => name === flow.level)?.retryAfter ?? 1;
  note(turn, 'turnedAway', { ...flow, why, retryAfter });
  const headers = { 'retry-after': String(retryAfter) };
  return { code: 429, body: 'Too many requests, please try again later.\n', headers };
}

const LONGEST_RETRY = 32;

/** Retry-After doubles while three or more a second are turned away, and sinks by one (dropped_requests_tracker.go). */
function dropped(level: Level, second: number): Level {
  const { drops, retryAfter, raisedAt } = level;
  const last = drops.at(-1);
  if (last?.second === second)
    return { ...level, drops: drops.with(-1, { second, count: last.count + 1 }) };
  const lately = drops.reduce(
    (sum, one) => sum + (second - one.second <= retryAfter ? one.count : 0),
    0,
  );
  const next = { ...level, drops: [...drops.slice(-LONGEST_RETRY), { second, count: 1 }] };
  if (lately >= 3 * retryAfter && second - raisedAt >= retryAfter)
    return { ...next, retryAfter: Math.min(2 * retryAfter, LONGEST_RETRY), raisedAt: second };
  return lately < retryAfter ? { ...next, retryAfter: Math.max(1, retryAfter - 1) } : next;
}

function setLevel(turn: ServerTurn, name: string, change: (level: Level) => Level): void {
  setFairness(turn, {
    levels: turn.state.fairness.levels.map((one) => (one.name === name ? change(one) : one)),
  });
}

function setFairness(turn: ServerTurn, change: Partial<Fairness>): void {
  turn.state = { ...turn.state, fairness: { ...turn.state.fairness, ...change } };
}
