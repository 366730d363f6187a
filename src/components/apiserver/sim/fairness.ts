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
  Seating,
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
  const { queues } = seatingAt(turn.state.seating, level.name);
  const hand = handOf(flow, level.queuing);
  const lengths = hand.map((queue) => queues[queue]?.length ?? 0);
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

function hasRoom({ state }: ServerTurn, { name, seats }: Level): boolean {
  // Whoever asks is in flight too.
  if (seats === null || state.inFlight.length <= seats) return true;
  return seatingAt(state.seating, name).taken < seats;
}

const NOBODY: Seating = { taken: 0, queues: {} };

/** A level may be called `constructor`. */
function seatingAt(all: Readonly<Record<string, Seating>>, level: string): Seating {
  return (Object.hasOwn(all, level) && all[level]) || NOBODY;
}

/** What has become of a request in flight; null = it is over. */
export function setFlight(turn: ServerTurn, request: ApiRequest, next: InFlight | null): void {
  const { inFlight, seating } = turn.state;
  // Mostly it has just come, or is among the oldest.
  const at =
    inFlight.at(-1)?.request === request
      ? inFlight.length - 1
      : inFlight.findIndex((one) => one.request === request);
  const before = inFlight[at];
  if (before === undefined) return;
  turn.state = {
    ...turn.state,
    inFlight: next === null ? inFlight.toSpliced(at, 1) : inFlight.with(at, next),
    seating: counted(counted(seating, before, -1), next, 1),
  };
}

function counted(all: Readonly<Record<string, Seating>>, flight: InFlight | null, by: 1 | -1) {
  if (flight?.flow === undefined) return all;
  const { level, queue } = flight.flow;
  const { taken, queues } = seatingAt(all, level);
  if (flight.stage !== 'fairness') return { ...all, [level]: { taken: taken + by, queues } };
  const before = queues[queue] ?? [];
  const after = by > 0 ? [...before, flight] : before.filter((one) => one !== flight);
  const next = { ...queues, [queue]: after };
  if (after.length === 0) delete next[queue];
  return { ...all, [level]: { taken, queues: next } };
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
  const { fairness, inFlight, seating } = turn.state;
  if (!fairness.isQueuing) return null;
  const crowded = Object.entries(seating).filter(
    ([, { queues }]) => Object.values(queues).length > 0,
  );
  if (crowded.length === 0) setFairness(turn, { isQueuing: false });
  const levelOf = (name?: string) => fairness.levels.find((one) => one.name === name);
  const open = crowded
    .map(([name]) => name)
    .filter((name) => {
      const level = levelOf(name);
      // A level that has been deleted holds nobody back.
      return level === undefined || hasRoom(turn, level);
    });
  // Of several levels, that which has been waited for longest.
  const name =
    open.length > 1
      ? inFlight.find(({ stage, flow }) => stage === 'fairness' && open.includes(flow?.level ?? ''))
          ?.flow?.level
      : open[0];
  if (name === undefined) return null;
  const { queues } = seatingAt(seating, name);
  const numbers = Object.keys(queues).map(Number);
  const last = levelOf(name)?.served ?? -1;
  const served = numbers.find((one) => one > last) ?? numbers[0] ?? 0;
  const next = queues[served]?.[0] as InFlight; // no queue is empty
  setLevel(turn, name, (one) => ({ ...one, served }));
  turn.effects.push({ kind: 'cancel', key: `queue/${next.request.id}` });
  return next;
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
