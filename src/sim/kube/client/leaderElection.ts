import { randomFraction, randomUint32 } from '../../base/kernel/random';
import { type ChartState, createChart, setup } from '../../base/kernel/statechart';
import type { Body, Micros } from '../../base/kernel/types';
import { defineUpdate } from '../../base/kernel/update';
import { buildApiPath } from '../api/api';
import type { EventContext } from '../api/processLifecycle';
import { addNote, exitProcess, setProcessTimer, updateState } from '../api/processLifecycle';
import { formatMicroTime } from '../api/time';
import type { Lease } from '../api/types';
import type { LeaseTimes } from '../config/managerFlags';
import { type ApiResult, sendRequest } from './apiClient';
import { type RecordingState, recordEvent } from './recorder';

/**
 * Leader election: of several replicas of a process, only the holder of a Lease works (client-go
 * tools/leaderelection). A candidate trusts only its own clock, and measures from the time at which
 * it saw the record change.
 */
export interface Election {
  /** The host's name. */
  readonly identity: string;
  /**
   * The holder identity, such as `controller-manager_` plus a random ID generated at each start; ''
   * = not started.
   */
  readonly holder: string;
  /** Name of the Lease in `kube-system`. */
  readonly name: string;
  readonly times: LeaseTimes;
  readonly chart: ChartState<unknown>;
  /** The last observed record. */
  readonly seen: Lease | null;
  readonly leaseObservedAt: Micros;
  /** When the leader began its current renewal. It retries until the renew deadline. */
  readonly since: Micros;
  readonly tries: number;
}
export const DEFAULT_LEASE_TIMES: LeaseTimes = {
  duration: 15_000_000,
  renewDeadline: 10_000_000,
  retryPeriod: 2_000_000,
};
/**
 * A candidate waits up to this many extra periods between attempts (leaderelection.go,
 * JitterFactor).
 */
const JITTER_FACTOR = 1.2;

/** Stands in for the client's rate limiter, without which a tiny period would stall the run. */
const MIN_RETRY_PERIOD_MICROS = 100_000;

export type CandidateState = RecordingState & { readonly election: Election };

type ElectionEvent = { readonly type: 'ACQUIRED' | 'LOST' };

export const electionChart = createChart<unknown, ElectionEvent>(
  setup({ types: { context: {}, events: {} as ElectionEvent } }).createMachine({
    id: 'lease',
    context: {},
    initial: 'standby',
    states: {
      standby: { on: { ACQUIRED: 'leading' } },
      leading: { on: { LOST: 'lost' } },
      // Only a restart leaves this state, because the process's half-finished work is unknown.
      lost: { type: 'final' },
    },
  }),
);

export function createElection(
  identity: string,
  name: string,
  times = DEFAULT_LEASE_TIMES,
): Election {
  const start = electionChart.start({});
  const initial = { seen: null, leaseObservedAt: 0, since: 0, tries: 0 };
  return { identity, holder: '', name, times, chart: start, ...initial };
}

export function isLeading({ election }: Pick<CandidateState, 'election'>): boolean {
  return election.chart.value === 'leading';
}

type LeaseRecord = Lease['spec'];

/**
 * Returns the record that a candidate would write now, or null if another holds the lease. `seenAt`
 * is when it saw the record change.
 */
export function buildLeaseRecord(
  lease: Lease | null,
  {
    holder,
    times,
    epoch,
    now,
    seenAt,
  }: {
    readonly holder: string;
    readonly times: LeaseTimes;
    readonly epoch: Micros;
    readonly now: Micros;
    readonly seenAt: Micros;
  },
): LeaseRecord | null {
  const renewTime = formatMicroTime(epoch, now);
  const leaseDurationSeconds = Math.floor(times.duration / 1_000_000);
  const createRecord = (acquireTime: string, leaseTransitions: number) => ({
    holderIdentity: holder,
    leaseDurationSeconds,
    acquireTime,
    renewTime,
    leaseTransitions,
  });
  if (lease === null) return createRecord(renewTime, 0);
  const { holderIdentity = '', acquireTime = renewTime, leaseTransitions = 0 } = lease.spec;
  if (holderIdentity === holder) return createRecord(acquireTime, leaseTransitions);
  if (holderIdentity !== '' && isLeaseValid(lease, seenAt, now)) return null;
  return createRecord(renewTime, leaseTransitions + 1);
}

/** The duration comes from the record itself. */
function isLeaseValid({ spec }: Lease, seenAt: Micros, now: Micros): boolean {
  return seenAt + (spec.leaseDurationSeconds ?? 0) * 1_000_000 > now;
}

/** A single hung request must not cost the lease (resourcelock, NewFromKubeconfig). */
function getRequestTimeout({ renewDeadline }: LeaseTimes): Micros {
  return Math.max(Math.floor(renewDeadline / 2), 1_000_000);
}

const LEASE_RESOURCE = { apiVersion: 'coordination.k8s.io/v1', resource: 'leases' };
const LEASE_NAMESPACE = 'kube-system';

/** Starts trying to acquire the lease, and keeps retrying. */
export function startCampaign<S extends CandidateState>(ctx: EventContext<S>): void {
  const { seed, starts, election } = ctx.state;
  const digits = [0, 1, 2, 3].map((n) =>
    randomUint32(seed, `${ctx.self}/identity`, starts * 4 + n)
      .toString(16)
      .padStart(8, '0'),
  );
  const uuid = digits.join('').replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-a$4-');
  const retryPeriod = Math.max(election.times.retryPeriod, MIN_RETRY_PERIOD_MICROS);
  updateElection(ctx, {
    holder: `${election.identity}_${uuid}`,
    times: { ...election.times, retryPeriod },
  });
  tryAcquireOrRenew(ctx);
}

/** With `leaderElect: false`, the process works without a lease, even if others do too. */
export function leadWithoutElection<S extends CandidateState>(ctx: EventContext<S>): void {
  updateElection(ctx, {
    chart: electionChart.transition(ctx.state.election.chart, { type: 'ACQUIRED' }),
  });
}

/**
 * Starts releasing the lease (leaderelection.go, release). Returns false if the process holds none.
 */
export function startLeaseRelease<S extends CandidateState>(ctx: EventContext<S>): boolean {
  if (!isLeading(ctx.state) || ctx.state.election.seen === null) return false;
  getLease(ctx, 'LEASE_SEEN_LAST');
  return true;
}

/**
 * Handles a result during the release, and returns true when the release is over. A failure is not
 * retried, so the lease just expires.
 */
export function handleReleaseResult<S extends CandidateState>(
  ctx: EventContext<S>,
  result: ApiResult,
): boolean {
  const { name, holder, times } = ctx.state.election;
  const { what, error } = result;
  if (what.type === 'LEASE_RELEASED') {
    if (error === '') addNote(ctx, 'leaseReleased', { lease: name, identity: holder });
    return true;
  }
  if (what.type !== 'LEASE_SEEN_LAST') return false;
  const lease = result.body as Lease; // the request was for a Lease
  if (error !== '' || lease.spec.holderIdentity !== holder) return true;
  const now = formatMicroTime(ctx.state.epoch, ctx.now);
  const releasedSpec = {
    holderIdentity: '',
    leaseDurationSeconds: 1,
    acquireTime: now,
    renewTime: now,
  };
  const body = { ...lease, spec: { ...lease.spec, ...releasedSpec } };
  const path = buildApiPath(LEASE_RESOURCE, { namespace: LEASE_NAMESPACE, name });
  const timeout = getRequestTimeout(times);
  sendRequest(ctx, { method: 'PUT', path, body, timeout }, { type: 'LEASE_RELEASED' });
  return false;
}

/** The current holder updates the record directly. Every other candidate reads it first. */
function tryAcquireOrRenew<S extends CandidateState>(ctx: EventContext<S>): void {
  const { seen, leaseObservedAt, holder, tries } = ctx.state.election;
  updateElection(ctx, { tries: tries + 1 });
  const isHolder = seen !== null && seen.spec.holderIdentity === holder;
  if (isHolder && isLeaseValid(seen, leaseObservedAt, ctx.now)) writeLease(ctx, seen, true);
  else getLease(ctx);
}

function getLease<S extends CandidateState>(ctx: EventContext<S>, type = 'LEASE_SEEN'): void {
  const { name, times } = ctx.state.election;
  const path = buildApiPath(LEASE_RESOURCE, { namespace: LEASE_NAMESPACE, name });
  sendRequest(ctx, { method: 'GET', path, timeout: getRequestTimeout(times) }, { type });
}

interface LeaseWritePurpose extends Body {
  readonly type: 'LEASE_WRITTEN';
  /** True if the write was not preceded by a read. */
  readonly isBlind: boolean;
}

/** `current` is the record to replace. A concurrent update makes this write fail. */
function writeLease<S extends CandidateState>(
  ctx: EventContext<S>,
  current: Lease | null,
  isBlind = false,
): void {
  const { election, epoch } = ctx.state;
  const { holder, times, leaseObservedAt, name } = election;
  const spec = buildLeaseRecord(current, {
    holder,
    times,
    epoch,
    now: ctx.now,
    seenAt: leaseObservedAt,
  });
  if (spec === null) {
    scheduleRetry(ctx);
    return;
  }
  const timeout = getRequestTimeout(times);
  const purpose: LeaseWritePurpose = { type: 'LEASE_WRITTEN', isBlind };
  if (current === null) {
    const metadata = { name, namespace: LEASE_NAMESPACE };
    const body = { apiVersion: LEASE_RESOURCE.apiVersion, kind: 'Lease', metadata, spec };
    const path = buildApiPath(LEASE_RESOURCE, { namespace: LEASE_NAMESPACE });
    sendRequest(ctx, { method: 'POST', path, body, timeout }, purpose);
    return;
  }
  const path = buildApiPath(LEASE_RESOURCE, { namespace: LEASE_NAMESPACE, name });
  sendRequest(ctx, { method: 'PUT', path, body: { ...current, spec }, timeout }, purpose);
}

/** Called when an attempt failed or another candidate holds the lease. */
function scheduleRetry<S extends CandidateState>(ctx: EventContext<S>): void {
  const { self, now, state } = ctx;
  const { times, tries, since } = state.election;
  const { retryPeriod } = times;
  if (!isLeading(state)) {
    const jitter = randomFraction(state.seed, `${self}/election`, tries);
    scheduleAttempt(ctx, Math.round(retryPeriod * (1 + JITTER_FACTOR * jitter)));
    return;
  }
  // A leader retries at fixed intervals from the start of its renewal, and immediately after a slow
  // attempt (wait.PollUntil…).
  const elapsed = now - since;
  scheduleAttempt(ctx, elapsed >= retryPeriod * tries ? 0 : retryPeriod * tries - elapsed);
}

function scheduleAttempt<S extends CandidateState>(ctx: EventContext<S>, after: Micros): void {
  setProcessTimer(ctx, 'election', after, { type: 'ELECTION' });
}

/**
 * `elected` and `lost` report a change. `heard` = the election handled the input and nothing
 * changed; null = the input was not for the election.
 */
export type ElectionOutcome = 'elected' | 'lost' | 'heard' | null;

/** Handles the election's timers. A leader that loses the lease exits at the same instant. */
export function handleElectionTimer<S extends CandidateState>(
  ctx: EventContext<S>,
): ElectionOutcome {
  const { type } = ctx.event.body;
  if (type === 'RENEW_DEADLINE') {
    transitionElection(ctx, 'LOST');
    exitProcess(ctx, 'leaderelection lost');
    return 'lost';
  }
  if (type !== 'ELECTION') return null;
  tryAcquireOrRenew(ctx);
  return 'heard';
}

/** Handles the result of one of the election's requests. */
export function handleElectionResult<S extends CandidateState>(
  ctx: EventContext<S>,
  result: ApiResult,
): ElectionOutcome {
  const { what, code, error } = result;
  if (what.type === 'LEASE_SEEN') {
    if (code === 404) writeLease(ctx, null);
    else if (error === '') {
      // The request was for a Lease.
      const lease = result.body as Lease;
      setObservedRecord(ctx, lease);
      writeLease(ctx, lease);
    } else {
      // Only a process on a machine has a log for it.
      if (ctx.state.hosting) addNote(ctx, 'leaseUnread', { error });
      scheduleRetry(ctx);
    }
    return 'heard';
  }
  if (what.type !== 'LEASE_WRITTEN') return null;
  if (error !== '') {
    if ((what as LeaseWritePurpose).isBlind) getLease(ctx);
    else scheduleRetry(ctx);
    return 'heard';
  }
  setObservedRecord(ctx, result.body as Lease);
  const wasLeading = isLeading(ctx.state);
  if (!wasLeading) becomeLeader(ctx);
  // Schedule the next renewal and its deadline.
  const { retryPeriod, renewDeadline } = ctx.state.election.times;
  updateElection(ctx, { since: ctx.now + retryPeriod, tries: 0 });
  scheduleAttempt(ctx, retryPeriod);
  setProcessTimer(ctx, 'renewDeadline', retryPeriod + renewDeadline, { type: 'RENEW_DEADLINE' });
  return wasLeading ? 'heard' : 'elected';
}

function becomeLeader<S extends CandidateState>(ctx: EventContext<S>): void {
  const { holder, seen } = ctx.state.election;
  transitionElection(ctx, 'ACQUIRED');
  // The lease has just been written, so `seen` is set.
  recordEvent(ctx, seen as Lease, 'Normal', 'LeaderElection', `${holder} became leader`);
}

function setObservedRecord<S extends CandidateState>(ctx: EventContext<S>, lease: Lease): void {
  const { seen } = ctx.state.election;
  const isNew = seen?.metadata.resourceVersion !== lease.metadata.resourceVersion;
  if (isNew) updateElection(ctx, { seen: lease, leaseObservedAt: ctx.now });
}

function transitionElection<S extends CandidateState>(
  ctx: EventContext<S>,
  type: ElectionEvent['type'],
): void {
  const { election } = ctx.state;
  const next = electionChart.transition(election.chart, { type });
  updateElection(ctx, { chart: next });
  addNote(ctx, type === 'ACQUIRED' ? 'elected' : 'leaseLost', {
    lease: election.name,
    identity: election.holder,
  });
}

const updateElectionFields = defineUpdate<Election>((election) => ({
  identity: election.identity,
  holder: election.holder,
  name: election.name,
  times: election.times,
  chart: election.chart,
  seen: election.seen,
  leaseObservedAt: election.leaseObservedAt,
  since: election.since,
  tries: election.tries,
}));

function updateElection<S extends CandidateState>(
  ctx: EventContext<S>,
  change: Partial<Election>,
): void {
  updateState<CandidateState>(ctx, { election: updateElectionFields(ctx.state.election, change) });
}
