import { draw, drawFraction } from '../../kernel/draw';
import { type ChartState, chart, setup } from '../../kernel/machine';
import type { Body, Micros } from '../../kernel/types';
import { pathOf } from '../api';
import type { Turn } from '../daemon';
import { exit, note, wake } from '../daemon';
import { microTime } from '../time';
import type { Lease } from '../types';
import { type Answer, call } from './apiClient';
import { type Reporting, report } from './recorder';

/**
 * Of several copies of a process one works: the one that holds a Lease (client-go tools/leaderelection). A challenger
 * trusts its own clock alone: it measures from the moment at which it saw the record change.
 */
export interface Election {
  /** Of its machine. */
  readonly identity: string;
  /** How it signs the lease: `controller-manager_` and a number that it draws at each start; '' = it has not begun. */
  readonly holder: string;
  /** Name of the Lease in `kube-system`. */
  readonly name: string;
  readonly times: LeaseTimes;
  readonly chart: ChartState<unknown>;
  /** The record as it was seen last. */
  readonly seen: Lease | null;
  readonly seenAt: Micros;
  /** When the leader began to renew it: it tries until that has taken too long. */
  readonly since: Micros;
  readonly tries: number;
}
/** In microseconds. */
export interface LeaseTimes {
  readonly duration: Micros;
  readonly renewDeadline: Micros;
  readonly retryPeriod: Micros;
}
export const LEASE_TIMES: LeaseTimes = {
  duration: 15_000_000,
  renewDeadline: 10_000_000,
  retryPeriod: 2_000_000,
};
/** A challenger waits up to so many periods more between two tries (leaderelection.go, JitterFactor). */
const JITTER = 1.2;

export type Standing = Reporting & { readonly election: Election };

type ElectionEvent = { readonly type: 'ACQUIRED' | 'LOST' };

const electionChart = chart<unknown, ElectionEvent>(
  setup({ types: { context: {}, events: {} as ElectionEvent } }).createMachine({
    id: 'lease',
    context: {},
    initial: 'standby',
    states: {
      standby: { on: { ACQUIRED: 'leading' } },
      leading: { on: { LOST: 'lost' } },
      // There is no way back but a new start: nobody knows what it has left half done.
      lost: { type: 'final' },
    },
  }),
);

export function candidate(identity: string, name: string, times = LEASE_TIMES): Election {
  const [start] = electionChart.start({});
  const before = { seen: null, seenAt: 0, since: 0, tries: 0 };
  return { identity, holder: '', name, times, chart: start, ...before };
}

export function isLeading({ election }: Pick<Standing, 'election'>): boolean {
  return election.chart.value === 'leading';
}

type Claim = Lease['spec'];

/** What a candidate writes into the record now; null = somebody else holds it. `seenAt` = when it saw the record change. */
export function claim(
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
): Claim | null {
  const renewTime = microTime(epoch, now);
  const leaseDurationSeconds = Math.floor(times.duration / 1_000_000);
  const fresh = { holderIdentity: holder, leaseDurationSeconds };
  if (lease === null) return { ...fresh, acquireTime: renewTime, renewTime, leaseTransitions: 0 };
  const { holderIdentity = '', acquireTime = renewTime, leaseTransitions = 0 } = lease.spec;
  if (holderIdentity === holder) return { ...fresh, acquireTime, renewTime, leaseTransitions };
  if (holderIdentity !== '' && isValid(lease, seenAt, now)) return null;
  return { ...fresh, acquireTime: renewTime, renewTime, leaseTransitions: leaseTransitions + 1 };
}

/** The record itself says how long it holds. */
function isValid({ spec }: Lease, seenAt: Micros, now: Micros): boolean {
  return seenAt + (spec.leaseDurationSeconds ?? 0) * 1_000_000 > now;
}

/** One request that hangs must not cost the lease (resourcelock, NewFromKubeconfig). */
function patienceOf({ renewDeadline }: LeaseTimes): Micros {
  return Math.max(Math.floor(renewDeadline / 2), 1_000_000);
}

const LEASES = { apiVersion: 'coordination.k8s.io/v1', resource: 'leases' };
const NAMESPACE = 'kube-system';

/** Tries to get the lease, now and from then on. */
export function campaign<S extends Standing>(turn: Turn<S>): void {
  const { seed, starts, election } = turn.state;
  const digits = [0, 1, 2, 3].map((n) =>
    draw(seed, `${turn.self}/identity`, starts * 4 + n)
      .toString(16)
      .padStart(8, '0'),
  );
  const uuid = digits.join('').replace(/^(.{8})(.{4}).(.{3}).(.{3})/, '$1-$2-4$3-a$4-');
  set(turn, { holder: `${election.identity}_${uuid}` });
  attempt(turn);
}

/** `leaderElect: false`: it works without a lease, whoever else does. */
export function leadUnopposed<S extends Standing>(turn: Turn<S>): void {
  set(turn, {
    chart: electionChart.transition(turn.state.election.chart, { type: 'ACQUIRED' })[0],
  });
}

/** Begins to give the lease up (leaderelection.go, release); false = it holds none. */
export function resign<S extends Standing>(turn: Turn<S>): boolean {
  if (!isLeading(turn.state) || turn.state.election.seen === null) return false;
  look(turn, 'LEASE_SEEN_LAST');
  return true;
}

/** An answer while it resigns; true = that is over. What fails is not tried again: the lease then runs out. */
export function hasResigned<S extends Standing>(turn: Turn<S>, answer: Answer): boolean {
  const { name, holder, times } = turn.state.election;
  const { what, error } = answer;
  if (what.type === 'LEASE_RELEASED') {
    if (error === '') note(turn, 'leaseReleased', { lease: name, identity: holder });
    return true;
  }
  if (what.type !== 'LEASE_SEEN_LAST') return false;
  const lease = answer.body as Lease; // what was asked for
  if (error !== '' || lease.spec.holderIdentity !== holder) return true;
  const now = microTime(turn.state.epoch, turn.now);
  const free = { holderIdentity: '', leaseDurationSeconds: 1, acquireTime: now, renewTime: now };
  const body = { ...lease, spec: { ...lease.spec, ...free } };
  const path = pathOf(LEASES, { namespace: NAMESPACE, name });
  const timeout = patienceOf(times);
  call(turn, { method: 'PUT', path, body, timeout }, { type: 'LEASE_RELEASED' });
  return false;
}

/** Whoever has written the record last writes over it at once; everybody else looks first. */
function attempt<S extends Standing>(turn: Turn<S>): void {
  const { seen, seenAt, holder, tries } = turn.state.election;
  set(turn, { tries: tries + 1 });
  const isOwn = seen !== null && seen.spec.holderIdentity === holder;
  if (isOwn && isValid(seen, seenAt, turn.now)) write(turn, seen, true);
  else look(turn);
}

function look<S extends Standing>(turn: Turn<S>, type = 'LEASE_SEEN'): void {
  const { name, times } = turn.state.election;
  const path = pathOf(LEASES, { namespace: NAMESPACE, name });
  call(turn, { method: 'GET', path, timeout: patienceOf(times) }, { type });
}

interface WrittenPurpose extends Body {
  readonly type: 'LEASE_WRITTEN';
  /** It was written without a look before. */
  readonly isBlind: boolean;
}

/** `over` = the record that it replaces: whoever has changed it meanwhile wins. */
function write<S extends Standing>(turn: Turn<S>, over: Lease | null, isBlind = false): void {
  const { election, epoch } = turn.state;
  const { holder, times, seenAt, name } = election;
  const spec = claim(over, { holder, times, epoch, now: turn.now, seenAt });
  if (spec === null) {
    tryAgain(turn);
    return;
  }
  const timeout = patienceOf(times);
  const what: WrittenPurpose = { type: 'LEASE_WRITTEN', isBlind };
  if (over === null) {
    const metadata = { name, namespace: NAMESPACE };
    const body = { apiVersion: LEASES.apiVersion, kind: 'Lease', metadata, spec };
    const path = pathOf(LEASES, { namespace: NAMESPACE });
    call(turn, { method: 'POST', path, body, timeout }, what);
    return;
  }
  const path = pathOf(LEASES, { namespace: NAMESPACE, name });
  call(turn, { method: 'PUT', path, body: { ...over, spec }, timeout }, what);
}

/** It has not worked, or it is not our turn. */
function tryAgain<S extends Standing>(turn: Turn<S>): void {
  const { self, now, state } = turn;
  const { times, tries, since } = state.election;
  const { retryPeriod } = times;
  if (!isLeading(state)) {
    const luck = drawFraction(state.seed, `${self}/election`, tries);
    tryAfter(turn, Math.round(retryPeriod * (1 + JITTER * luck)));
    return;
  }
  // A leader's tries follow the beat of its renewal; one that took longer is followed at once (wait.PollUntil…).
  const beat = now - since;
  tryAfter(turn, beat >= retryPeriod * tries ? 0 : retryPeriod * tries - beat);
}

function tryAfter<S extends Standing>(turn: Turn<S>, after: Micros): void {
  wake(turn, 'election', after, { type: 'ELECTION' });
}

/** `elected` and `lost` are news; `heard` = it was an input of the election's, and nothing has changed. */
export type ElectionNews = 'elected' | 'lost' | 'heard' | null;

/** The election's own timers. Who has lost the lease exits by itself, with this very instant. */
export function tickElection<S extends Standing>(turn: Turn<S>): ElectionNews {
  const { type } = turn.event.body;
  if (type === 'RENEW_DEADLINE') {
    tell(turn, 'LOST');
    exit(turn, 'leaderelection lost');
    return 'lost';
  }
  if (type !== 'ELECTION') return null;
  attempt(turn);
  return 'heard';
}

/** An answer to one of the election's own requests. */
export function hearElection<S extends Standing>(turn: Turn<S>, answer: Answer): ElectionNews {
  const { what, code, error } = answer;
  if (what.type === 'LEASE_SEEN') {
    if (code === 404) write(turn, null);
    else if (error === '') {
      // The server answers what was asked for.
      const lease = answer.body as Lease;
      observe(turn, lease);
      write(turn, lease);
    } else tryAgain(turn);
    return 'heard';
  }
  if (what.type !== 'LEASE_WRITTEN') return null;
  if (error !== '') {
    if ((what as WrittenPurpose).isBlind) look(turn);
    else tryAgain(turn);
    return 'heard';
  }
  observe(turn, answer.body as Lease);
  const wasLeading = isLeading(turn.state);
  if (!wasLeading) begin(turn);
  // The next renewal, and until when it must have worked.
  const { retryPeriod, renewDeadline } = turn.state.election.times;
  set(turn, { since: turn.now + retryPeriod, tries: 0 });
  tryAfter(turn, retryPeriod);
  wake(turn, 'renewDeadline', retryPeriod + renewDeadline, { type: 'RENEW_DEADLINE' });
  return wasLeading ? 'heard' : 'elected';
}

function begin<S extends Standing>(turn: Turn<S>): void {
  const { holder, seen } = turn.state.election;
  tell(turn, 'ACQUIRED');
  // It has just been written.
  report(turn, seen as Lease, 'Normal', 'LeaderElection', `${holder} became leader`);
}

function observe<S extends Standing>(turn: Turn<S>, lease: Lease): void {
  const { seen } = turn.state.election;
  const isNew = seen?.metadata.resourceVersion !== lease.metadata.resourceVersion;
  if (isNew) set(turn, { seen: lease, seenAt: turn.now });
}

function tell<S extends Standing>(turn: Turn<S>, type: ElectionEvent['type']): void {
  const { election } = turn.state;
  const [next] = electionChart.transition(election.chart, { type });
  set(turn, { chart: next });
  note(turn, type === 'ACQUIRED' ? 'elected' : 'leaseLost', {
    lease: election.name,
    identity: election.holder,
  });
}

function set<S extends Standing>(turn: Turn<S>, change: Partial<Election>): void {
  turn.state = { ...turn.state, election: { ...turn.state.election, ...change } };
}
