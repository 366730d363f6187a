/**
 * API Priority and Fairness (apiserver pkg/util/flowcontrol). A FlowSchema assigns a request to a
 * priority level, which has seats and queues. The folder ../fairness has the algorithms.
 *
 * Simplified: Borrowing follows the rules of 1.31 in every release. Without request costs, a
 * request takes one seat, or none if it needs neither etcd nor a webhook.
 */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { type ApiRequest, buildApiPath, isReadMethod } from '../../../kube/api/api';
import { addNote, setProcessTimer, updateState } from '../../../kube/api/processLifecycle';
import { formatTimestamp } from '../../../kube/api/time';
import {
  adjustLimits,
  borrowsSeats,
  getSeatBounds,
  scheduleAdjustment,
} from '../fairness/borrowing';
import { advanceLedger, getVirtualFinish } from '../fairness/fairQueuing';
import { getOccupancy, updateOccupancy } from '../fairness/occupancy';
import { hasUnusedSeats, type QueueBacklog, rankQueues } from '../fairness/queueChoice';
import type { FairnessState, PriorityLevelState, RequestFlow, SeatBounds } from '../fairness/types';
import { flowSchemaKind, priorityLevelKind } from '../kinds/flowKinds';
import {
  createDanglingCondition,
  FLOW_CONSUMER,
  type FlowRule,
  type FlowSchema,
  type FlowSubject,
  MANDATORY_FLOW_OBJECTS,
  type PriorityLevel,
  type Queuing,
} from '../kinds/flowObjects';
import { estimateCost } from '../load/estimate';
import { cancelJob } from '../load/processor';
import { canTakeSeats, countSimultaneousCopies, getSeatsPerCopy, takeSeats } from '../load/seating';
import type {
  CacheChange,
  InFlightRequest,
  Reply,
  RequestInfo,
  StageResult,
  UserInfo,
} from '../types';
import type { ApiServerContext } from './etcdClient';
import { createLoopbackRequest } from './loopback';
import { APPLY_PATCH_TYPE } from './mediaTypes';
import { getRequestTimeout } from './options';
import { updateRequest } from './updates';
import { listCachedByPrefix } from './watchCache';

export const EMPTY_FAIRNESS_STATE: FairnessState = {
  schemas: [],
  levels: [],
  isQueuing: false,
  adjustedAt: 0,
};

export function isFlowControlChange({ key }: CacheChange): boolean {
  return key.startsWith(flowSchemaKind.prefix) || key.startsWith(priorityLevelKind.prefix);
}

/**
 * Rebuilds the schemas and levels from the stored objects. Returns the requests that update each
 * FlowSchema's Dangling condition.
 */
export function syncFlowControl(ctx: ApiServerContext): ApiRequest[] {
  const { options, fairness } = ctx.state;
  const [maxReads, maxWrites] = [
    options['max-requests-inflight'],
    options['max-mutating-requests-inflight'],
  ];
  const buildLevel = (
    name: string,
    seats: number | null,
    queuing: Queuing | null = null,
    bounds: SeatBounds = { nominal: seats ?? 0, lower: seats ?? 0, upper: seats ?? 0 },
  ): PriorityLevelState => ({
    ...(fairness.levels.find((flowObject) => flowObject.name === name) ?? INITIAL_LEVEL_STATS),
    name,
    seats,
    queuing,
    bounds,
  });
  if (!options['enable-priority-and-fairness']) {
    setFairness(ctx, {
      levels: [buildLevel('readOnly', maxReads || null), buildLevel('mutating', maxWrites || null)],
    });
    return [];
  }
  const storedLevels = withMandatory<PriorityLevel>(ctx, priorityLevelKind);
  const getShares = ({ spec }: PriorityLevel) =>
    (spec.limited ?? spec.exempt)?.nominalConcurrencyShares ?? 0;
  const totalShares = storedLevels.reduce((all, flowObject) => all + getShares(flowObject), 0);
  const levels = storedLevels.map((flowObject) => {
    const { limited } = flowObject.spec;
    const nominal = Math.ceil(((maxReads + maxWrites) * getShares(flowObject)) / totalShares);
    // A level with no shares still serves one request at a time (queueset.go,
    // canAccommodateSeatsLocked).
    const seats = Math.max(1, nominal);
    return buildLevel(
      flowObject.metadata.name,
      limited ? seats : null,
      limited?.limitResponse?.queuing,
      getSeatBounds(flowObject, nominal, maxReads + maxWrites),
    );
  });
  const findLevel = ({ spec }: FlowSchema) =>
    storedLevels.find(({ metadata }) => metadata.name === spec.priorityLevelConfiguration.name);
  const all = withMandatory<FlowSchema>(ctx, flowSchemaKind);
  const schemas = all
    .filter(findLevel)
    // Schemas with equal precedence stay in name order.
    .sort((a, b) => a.spec.matchingPrecedence - b.spec.matchingPrecedence)
    .map((flowObject) => ({
      name: flowObject.metadata.name,
      spec: flowObject.spec,
      headers: {
        'x-kubernetes-pf-flowschema-uid': flowObject.metadata.uid ?? '',
        'x-kubernetes-pf-prioritylevel-uid': findLevel(flowObject)?.metadata.uid ?? '',
      },
    }));
  setFairness(ctx, { schemas, levels });
  if (borrowsSeats(ctx.state)) adjustLimits(ctx, ctx.now);
  return all.flatMap((flowObject) =>
    syncDanglingCondition(ctx, flowObject, findLevel(flowObject) === undefined),
  );
}

const INITIAL_LEVEL_STATS = {
  peakDemand: 0,
  smoothedDemand: 0,
  lastServedQueue: -1,
  rejected: 0,
  retryAfter: 1,
  raisedAt: -1,
  recentRejections: [],
};

/** `exempt` and `catch-all` apply even while they are not stored. */
function withMandatory<O>(ctx: ApiServerContext, { kind, prefix }: typeof flowSchemaKind): O[] {
  const missing = MANDATORY_FLOW_OBJECTS.filter(
    (object) => object.kind === kind && !ctx.state.cache.objects.has(prefix + object.metadata.name),
  );
  return [...listCachedByPrefix(ctx, prefix), ...missing] as O[]; // all have the given kind
}

function syncDanglingCondition(
  ctx: ApiServerContext,
  { metadata, spec, status }: FlowSchema,
  isMissing: boolean,
) {
  const desired = createDanglingCondition(spec.priorityLevelConfiguration.name, isMissing);
  if (status?.conditions?.some(({ message }) => message === desired.message)) return [];
  const { cache, epoch } = ctx.state;
  return createLoopbackRequest(ctx, `${ctx.self}#${metadata.name}@${cache.revision}`, {
    method: 'PATCH',
    path: `${buildApiPath(flowSchemaKind, { name: metadata.name, sub: 'status' })}?fieldManager=${FLOW_CONSUMER}&force=true`,
    headers: { 'content-type': APPLY_PATCH_TYPE },
    body: {
      apiVersion: flowSchemaKind.apiVersion,
      kind: flowSchemaKind.kind,
      metadata: { name: metadata.name },
      status: { conditions: [{ ...desired, lastTransitionTime: formatTimestamp(epoch, ctx.now) }] },
    },
  });
}

/** Gives the request a seat, queues it, or rejects it with 429. */
export function runFairnessStage(ctx: ApiServerContext, incoming: InFlightRequest): StageResult {
  // A request that has a flow comes from a queue.
  if (incoming.flow !== undefined) return { event: 'PASSED', flight: seat(ctx, incoming) };
  const user = incoming.user as UserInfo; // authentication has set the user
  const isFairnessEnabled = ctx.state.options['enable-priority-and-fairness'];
  const classified = isFairnessEnabled
    ? classifyByFlowSchema(ctx, incoming, user)
    : classifyByMethod(incoming);
  const inFlight = ctx.state.load
    ? updateRequest(classified, { cost: classified.cost ?? estimateCost(ctx, classified) })
    : classified;
  const { flow } = inFlight;
  const level = ctx.state.fairness.levels.find(({ name }) => name === flow?.level);
  if (flow === undefined || level === undefined || canSkipQueues(ctx, level, inFlight))
    return { event: 'PASSED', flight: seat(ctx, inFlight) };
  // With priority and fairness off, the max-in-flight limit exempts administrators, so that they
  // can fix an overload (server/filters/maxinflight.go).
  if (!isFairnessEnabled && user.groups.includes('system:masters')) return { event: 'PASSED' };
  if (level.queuing === null)
    return {
      event: 'ANSWERED',
      flight: inFlight,
      reply: rejectTooManyRequests(ctx, flow, 'concurrency-limit', inFlight.cost?.copies),
    };
  const ranked = rankQueues(ctx.state, flow, level.queuing);
  const isFull = (ranked[0]?.length ?? 0) >= level.queuing.queueLengthLimit;
  // The copies that return from a batch have had their place in the queue all along.
  const mayExceedLimit = () => inFlight.cost?.served || hasUnusedSeats(ctx.state, level);
  if (isFull && !mayExceedLimit())
    return {
      event: 'ANSWERED',
      flight: inFlight,
      reply: rejectTooManyRequests(ctx, flow, 'queue-full', inFlight.cost?.copies),
    };
  const queuedFlow = { ...flow, ...takePlaceInQueues(ctx, level, inFlight, ranked) };
  startWaiting(ctx, level, inFlight);
  addNote(ctx, 'enqueued', { request: inFlight.request.id, ...describeFlow(queuedFlow) });
  return { event: 'WAITS', flight: updateRequest(inFlight, { flow: queuedFlow }) };
}

/** Returns the fields of a flow that notes show. */
function describeFlow({ ticket: _ticket, wantedSeats: _wantedSeats, ...shown }: RequestFlow) {
  return shown;
}

/** Returns the fields that a request's flow gets when it joins the first of the `ranked` queues. */
function takePlaceInQueues(
  { state, now }: ApiServerContext,
  level: PriorityLevelState,
  inFlight: InFlightRequest,
  ranked: readonly QueueBacklog[],
): Partial<RequestFlow> {
  const copies = countSimultaneousCopies(inFlight);
  const seatsPerCopy = getSeatsPerCopy(state, level, inFlight);
  const queues = ranked.slice(0, copies).map(({ index }) => index);
  const { virtualTime } = advanceLedger(
    getOccupancy(state.occupancyByLevel, level.name),
    level,
    now,
  );
  return {
    queue: queues[0] ?? 0,
    ...(inFlight.cost && { seatsPerCopy, wantedSeats: copies * seatsPerCopy }),
    ticket: { queues, arrival: virtualTime },
  };
}

/** Sets the timer that ends a queued request's wait. */
export function startWaiting(
  ctx: ApiServerContext,
  level: PriorityLevelState,
  inFlight: InFlightRequest,
): void {
  const timeoutTimer: QueueTimeout = { type: 'QUEUE_OVER', id: inFlight.request.id };
  const after = inFlight.cost?.served
    ? getRemainingWait(ctx, inFlight, level)
    : getWaitLimit(ctx, inFlight);
  setProcessTimer(ctx, `queue/${timeoutTimer.id}`, after, timeoutTimer);
  setQueuing(ctx, { isQueuing: true });
}

function setQueuing(ctx: ApiServerContext, change: Pick<FairnessState, 'isQueuing'>): void {
  if (ctx.state.fairness.isQueuing === change.isQueuing) return;
  setFairness(ctx, change);
  scheduleAdjustment(ctx);
}

/**
 * A request waits for a quarter of its timeout, and at most a minute
 * (filters/priority-and-fairness.go, getRequestWaitContext).
 */
function getWaitLimit({ state }: ApiServerContext, { info }: InFlightRequest): number {
  return Math.min(Math.floor(getRequestTimeout(state.options, info) / 4), 60_000_000);
}

/** Real clients do not all send at the same instant, so even a level without queues gives them this long. */
const ARRIVAL_SPREAD_MICROS = 1_000_000;

/** How much longer the copies that earlier batches have not served may wait for a seat. */
export function getRemainingWait(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  { queuing }: PriorityLevelState,
): number {
  const limit = queuing === null ? ARRIVAL_SPREAD_MICROS : getWaitLimit(ctx, inFlight);
  return inFlight.since + limit - ctx.now;
}

/** The timer that fires when the request `id` has waited too long in its queue. */
export interface QueueTimeout {
  readonly type: 'QUEUE_OVER';
  readonly id: string;
}

function classifyByMethod(inFlight: InFlightRequest): InFlightRequest {
  if (inFlight.info.verb === 'watch') return inFlight;
  const level = isReadMethod(inFlight.request.method) ? 'readOnly' : 'mutating';
  return updateRequest(inFlight, { flow: { schema: '', level, distinguisher: '', queue: -1 } });
}

function classifyByFlowSchema(
  { state }: ApiServerContext,
  inFlight: InFlightRequest,
  user: UserInfo,
): InFlightRequest {
  const { info, request } = inFlight;
  const userRules = getUserRules(state.fairness.schemas)(user);
  const schema = userRules.find(({ rule }) => matchesRule(rule, info, request))?.schema;
  if (schema === undefined) return inFlight;
  const { distinguisherMethod, priorityLevelConfiguration } = schema.spec;
  const distinguisher =
    distinguisherMethod === undefined
      ? ''
      : distinguisherMethod.type === 'ByUser'
        ? user.name
        : info.namespace;
  return updateRequest(inFlight, {
    flow: { schema: schema.name, level: priorityLevelConfiguration.name, distinguisher, queue: -1 },
    headers: inFlight.headers ? { ...inFlight.headers, ...schema.headers } : schema.headers,
  });
}

/** Returns the rules whose subjects include a user, in matching order. */
const getUserRules = memoizeByIdentity((schemas: FairnessState['schemas']) =>
  memoizeByIdentity((user: UserInfo) =>
    schemas.flatMap((schema) =>
      (schema.spec.rules ?? [])
        .filter(({ subjects }) => subjects?.some((subject) => matchesSubject(subject, user)))
        .map((rule) => ({ schema, rule })),
    ),
  ),
);

function matchesSubject(
  { user, group, serviceAccount }: FlowSubject,
  { name, groups }: UserInfo,
): boolean {
  if (user !== undefined) return user.name === '*' || user.name === name;
  if (group !== undefined) return group.name === '*' || groups.includes(group.name);
  const accountPrefix = `system:serviceaccount:${serviceAccount?.namespace}:`;
  return serviceAccount?.name === '*'
    ? name.startsWith(accountPrefix)
    : name === accountPrefix + serviceAccount?.name;
}

function includesOrWildcard(names: readonly string[] | undefined, name: string): boolean {
  return names !== undefined && (names[0] === '*' || names.includes(name));
}

/** util/flowcontrol/rule.go. */
function matchesRule(rule: FlowRule, info: RequestInfo, { method }: ApiRequest) {
  const { verb, group, resource, subresource, namespace, path } = info;
  if (!info.isResource)
    return rule.nonResourceRules?.some(
      ({ verbs, nonResourceURLs: urls }) =>
        includesOrWildcard(verbs, method.toLowerCase()) &&
        (includesOrWildcard(urls, path) ||
          urls?.some((url) => path.startsWith(url.replace(/\/?\*?$/, '/')))),
    );
  const fullResource = subresource === '' ? resource : `${resource}/${subresource}`;
  return rule.resourceRules?.some(
    (resourceRule) =>
      includesOrWildcard(resourceRule.verbs, verb) &&
      includesOrWildcard(resourceRule.apiGroups, group) &&
      includesOrWildcard(resourceRule.resources, fullResource) &&
      (namespace === ''
        ? resourceRule.clusterScope
        : includesOrWildcard(resourceRule.namespaces, namespace)),
  );
}

/** Whether a request of this flow would be served at once. */
export function canSeat(ctx: ApiServerContext, flow: RequestFlow | undefined): boolean {
  const level = ctx.state.fairness.levels.find(({ name }) => name === flow?.level);
  return level === undefined || hasFreeSeat(ctx, level);
}

/** Seats can be free while a wide request waits for more. A newcomer then queues like any other. */
function canSkipQueues(
  ctx: ApiServerContext,
  level: PriorityLevelState,
  inFlight: InFlightRequest,
): boolean {
  if (ctx.state.load === undefined) return hasFreeSeat(ctx, level);
  const { taken, queues } = getOccupancy(ctx.state.occupancyByLevel, level.name);
  return Object.keys(queues).length === 0 && canTakeSeats(ctx.state, level, taken, inFlight);
}

function seat(ctx: ApiServerContext, inFlight: InFlightRequest): InFlightRequest {
  const { state } = ctx;
  if (inFlight.cost === undefined) return inFlight;
  const level = state.fairness.levels.find(({ name }) => name === inFlight.flow?.level);
  if (level === undefined) return inFlight;
  const { taken } = getOccupancy(state.occupancyByLevel, level.name);
  const seated = takeSeats(state, level, taken, inFlight);
  const { flow } = seated;
  if (!flow || flow.ticket || !level.queuing) return seated;
  if (flow.seats === flow.wantedSeats) return seated;
  // The copies that found no seat wait in the queues while the others run.
  const place = takePlaceInQueues(ctx, level, seated, rankQueues(state, flow, level.queuing));
  return updateRequest(seated, { flow: { ...flow, ...place }, dispatchedAt: ctx.now });
}

function hasFreeSeat({ state }: ApiServerContext, { name, seats }: PriorityLevelState): boolean {
  // The current request is counted as in flight too.
  if (seats === null || state.inFlight.length <= seats) return true;
  return getOccupancy(state.occupancyByLevel, name).taken < seats;
}

/** Updates an in-flight request and the occupancy; null removes the request. */
export function setInFlight(
  ctx: ApiServerContext,
  request: ApiRequest,
  next: InFlightRequest | null,
): void {
  const { inFlight, occupancyByLevel } = ctx.state;
  // The request is usually the newest or one of the oldest.
  const at =
    inFlight.at(-1)?.request === request
      ? inFlight.length - 1
      : inFlight.findIndex((other) => other.request === request);
  const before = inFlight[at];
  if (before === undefined) return;
  if (next === null && before.cost?.progress === 'running') cancelJob(ctx, request.id);
  const keepsSeat = next?.flow === before.flow && before.stage !== 'fairness';
  updateState(ctx, {
    inFlight: next === null ? inFlight.toSpliced(at, 1) : inFlight.with(at, next),
    occupancyByLevel: keepsSeat
      ? occupancyByLevel
      : updateOccupancy(ctx.state, before, next, ctx.now),
  });
}

/** Picks the request that gets a free seat; null = none. */
export function dequeueNextRequest(ctx: ApiServerContext): InFlightRequest | null {
  const { fairness, inFlight, occupancyByLevel } = ctx.state;
  if (!fairness.isQueuing) return null;
  const levelsWithQueues = Object.entries(occupancyByLevel).filter(
    ([, { queues }]) => Object.values(queues).length > 0,
  );
  if (levelsWithQueues.length === 0) setQueuing(ctx, { isQueuing: false });
  const findLevel = (name?: string) => fairness.levels.find((item) => item.name === name);
  const dispatchable = levelsWithQueues
    .map(([name]) => name)
    .filter((name) => {
      const level = findLevel(name);
      // A deleted level has no limit.
      if (level === undefined) return true;
      if (ctx.state.load === undefined) return hasFreeSeat(ctx, level);
      const { taken } = getOccupancy(occupancyByLevel, name);
      return canTakeSeats(ctx.state, level, taken, pickQueue(ctx, name).head);
    });
  // Of several levels, pick the one with the oldest waiting request.
  const name =
    dispatchable.length > 1
      ? inFlight.find(
          ({ stage, flow }) => stage === 'fairness' && dispatchable.includes(flow?.level ?? ''),
        )?.flow?.level
      : dispatchable[0];
  if (name === undefined) return null;
  const { queue: served, head: next } = pickQueue(ctx, name);
  setLevel(ctx, name, (item) => ({ ...item, lastServedQueue: served }));
  ctx.effects.push({ kind: 'cancel', key: `queue/${next.request.id}` });
  return next;
}

/** Serves the queue with the earliest virtual finish time, and equal ones round-robin. */
function pickQueue({ state }: ApiServerContext, levelName: string) {
  const { queues, ledger } = getOccupancy(state.occupancyByLevel, levelName);
  const lastServed = state.fairness.levels.find(({ name }) => name === levelName)?.lastServedQueue;
  const heads = Object.entries(queues).map(([queue, waiting]) => ({
    queue: Number(queue),
    head: waiting[0] as InFlightRequest, // empty queues are omitted
  }));
  // A level has a ledger from its first ticket on.
  const ranks = heads.map(({ head }) => (ledger ? getVirtualFinish(ledger, head) : 0));
  const bestRank = Math.min(...ranks);
  const best = heads.filter((_, i) => ranks[i] === bestRank);
  const next = best.find(({ queue }) => queue > (lastServed ?? -1)) ?? best[0];
  return next as (typeof heads)[number]; // the level has a waiting request
}

/** `why` is the reason as the apiserver_flowcontrol_rejected_requests_total metric names it. */
export function rejectTooManyRequests(
  ctx: ApiServerContext,
  flow: RequestFlow,
  why: 'concurrency-limit' | 'queue-full' | 'time-out',
  copies = 1,
): Reply {
  const second = Math.floor(ctx.now / 1_000_000);
  setLevel(ctx, flow.level, (level) => ({
    ...(flow.schema === '' ? level : recordDrop(level, second)),
    rejected: level.rejected + copies,
  }));
  const retryAfter =
    ctx.state.fairness.levels.find(({ name }) => name === flow.level)?.retryAfter ?? 1;
  // A `turnedAway` note records a request that was rejected with 429.
  addNote(ctx, 'turnedAway', { ...describeFlow(flow), why, retryAfter });
  const headers = { 'retry-after': String(retryAfter) };
  return {
    code: 429,
    body: 'Too many requests, please try again later.\n',
    headers,
    rejectedFor: why,
  };
}

const MAX_RETRY_AFTER_SECONDS = 32;

/**
 * Retry-After doubles while three or more requests per second are rejected, and then decreases by
 * one (dropped_requests_tracker.go).
 */
function recordDrop(level: PriorityLevelState, second: number): PriorityLevelState {
  const { recentRejections, retryAfter, raisedAt } = level;
  const last = recentRejections.at(-1);
  if (last?.second === second)
    return {
      ...level,
      recentRejections: recentRejections.with(-1, { second, count: last.count + 1 }),
    };
  const recentDrops = recentRejections.reduce(
    (sum, drop) => sum + (second - drop.second <= retryAfter ? drop.count : 0),
    0,
  );
  const next = {
    ...level,
    recentRejections: [...recentRejections.slice(-MAX_RETRY_AFTER_SECONDS), { second, count: 1 }],
  };
  if (recentDrops >= 3 * retryAfter && second - raisedAt >= retryAfter)
    return {
      ...next,
      retryAfter: Math.min(2 * retryAfter, MAX_RETRY_AFTER_SECONDS),
      raisedAt: second,
    };
  return recentDrops < retryAfter ? { ...next, retryAfter: Math.max(1, retryAfter - 1) } : next;
}

function setLevel(
  ctx: ApiServerContext,
  name: string,
  change: (level: PriorityLevelState) => PriorityLevelState,
): void {
  setFairness(ctx, {
    levels: ctx.state.fairness.levels.map((level) => (level.name === name ? change(level) : level)),
  });
}

function setFairness(ctx: ApiServerContext, change: Partial<FairnessState>): void {
  updateState(ctx, { fairness: { ...ctx.state.fairness, ...change } });
}
