/**
 * Follows a throwaway fork of a run, until it is not expected to change any more.
 *
 * After the last action and every known countdown, no aspect's value may change for 20 s, or 8 s
 * without Kubernetes. Backoffs and CronJobs never end, so only their first wait counts. Following
 * stops 15 minutes after the last action (1 minute without Kubernetes), or after 60,000 more
 * events. A countdown that ends later is not awaited, nor is a scenario's action more than 15
 * minutes after the user's. If that leaves the result open, the sentence says how long was
 * compared.
 */

import { readStatus } from '../../diagnosis/clusterStatus';
import { readEtcdStatus } from '../../diagnosis/etcd/etcdStatus';
import { isStarting } from '../../diagnosis/pods/starts';
import { History } from '../../player/history';
import { nextTask } from '../../player/nextTask';
import { getScriptEnd } from '../../scenario/run/scriptEnd';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros, SimEvent } from '../../sim/base/kernel/types';
import type { ClientState } from '../../sim/clients/etcdctl/types';
import type { WaitKind } from '../../sim/cluster/inspection/controller-manager/waits';
import { getNewestStore, listMembers } from '../../sim/control-plane/etcd/members';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { listStates } from '../../sim/kube/contract/entities';
import { findWorkWait } from '../captions/map/workWaits';
import { NO_STORY } from '../captions/story';
import { getStateAt, type StateChange, StateLog } from '../facts/states/stateLog';
import { ASPECTS } from './aspects/aspects';

const LIMITS = {
  /**
   * The quiet time outlasts a Lease's renew deadline and a readiness probe's period. The cap covers
   * a lost node's grace period, its pods' toleration and the forced detach of their disks.
   */
  kubernetes: { quiet: 20 * SECOND, cap: 900 * SECOND },
  /** The quiet time outlasts a client's timeout, and a failover. */
  stores: { quiet: 8 * SECOND, cap: 60 * SECOND },
};
/** The comparison ends early if a run has this many more events after the last action. */
const MAX_EVENTS = 60_000;
/** A scenario's action that comes later than this after the user's last is not awaited. */
const SCRIPT_LOOKAHEAD_MICROS = 900 * SECOND;
/**
 * Backoffs and schedules repeat forever, so the comparison waits only for those that it sees within
 * this time after the last action.
 */
const REPEATING_WAIT_MICROS = 20 * SECOND;
/** A command, a retry or a pod that is ending is awaited for this long. */
const BUSY_MICROS = 90 * SECOND;
/** An image pull or a Job is awaited for this long. */
const LONG_WORK_MICROS = 300 * SECOND;
/** Covers an autoscaler's default stabilization window plus one sync. */
const AUTOSCALER_MICROS = 330 * SECOND;
const ALWAYS_AWAITED_KINDS: readonly WaitKind[] = ['nodeGrace', 'eviction', 'lease'];
/** The number of events (a few milliseconds of work) before yielding to the worker's other tasks. */
const EVENTS_PER_SLICE = 100;

export class AbandonedError extends Error {}

export class FollowedRun {
  /** The time up to which `states` is complete. */
  at: Micros;
  /** Whether a limit or an error keeps it from being followed any further. */
  isCutShort = false;
  /** Whether it waits for something that comes after the limit. */
  awaitsTooLong = false;
  readonly states: StateLog;
  private readonly limits: (typeof LIMITS)['kubernetes'];
  private eventCount: number;
  private eventLimit = Number.POSITIVE_INFINITY;
  private changedAt: Micros;
  private awaitedUntil: Micros;

  private constructor(
    readonly history: History,
    private readonly from: Micros,
    private lastInputAt: Micros,
    private readonly isAbandoned: () => boolean,
  ) {
    this.states = new StateLog(history, from);
    this.limits = getLimits(history);
    this.eventCount = history.getEventCountAt(from - 1);
    this.at = from;
    this.changedAt = from;
    this.awaitedUntil = from;
  }

  /** `sources` are both runs, of which the fork takes over what has been computed. */
  static async open(
    source: History,
    sources: readonly History[],
    from: Micros,
    isAbandoned: () => boolean,
  ): Promise<FollowedRun> {
    const lastInputAt = Math.max(from, ...sources.map((it) => findLastTimedInput(it, from)));
    const scenarioEnd = Math.max(...sources.map(({ input }) => input.scenario.until));
    const limit = Math.max(lastInputAt, scenarioEnd) + getLimits(source).cap;
    const end = source.input.now === undefined ? { until: limit } : { now: limit };
    const input = { ...source.input, ...end };
    const forkAt = Math.min(limit, source.computedUntil + 1);
    const history = forkAt > 1 ? source.fork(input, forkAt) : new History(input, source.modules);
    while (history.computedUntil < from - 1 && !history.isComplete) {
      history.extend(EVENTS_PER_SLICE);
      await pause(isAbandoned);
    }
    return new FollowedRun(history, from, lastInputAt, isAbandoned);
  }

  /** Follows the run at least until `earliest`, and then until it is quiet, or until `latest`. */
  async settle(earliest: Micros, latest: Micros): Promise<void> {
    const { quiet, cap } = this.limits;
    // This puts two reviews into each quiet time.
    const interval = quiet / 2;
    while (!this.isCutShort) {
      const quietAt = Math.max(this.lastInputAt, this.awaitedUntil, this.changedAt) + quiet;
      const target = Math.min(Math.max(quietAt, earliest), latest);
      if (this.at >= target) return;
      const reviewAt = this.at + interval - ((this.at - this.from) % interval);
      const limit = Math.min(this.lastInputAt + cap, this.history.input.now ?? this.history.endAt);
      await this.advanceTo(Math.min(target, reviewAt, limit));
      if (this.at === reviewAt) this.review();
      this.isCutShort ||= this.at >= limit;
    }
  }

  private async advanceTo(at: Micros): Promise<void> {
    const { history } = this;
    for (let event = this.peek(); event !== undefined && event.at <= at; event = this.peek()) {
      if (event.at <= this.lastInputAt) this.eventLimit = event.id + MAX_EVENTS;
      if (event.id > this.eventLimit) return this.cutShort(event.at - 1);
      if (this.states.read(event).some((change) => this.isNews(change))) this.changedAt = event.at;
      this.eventCount += 1;
      if (this.eventCount % EVENTS_PER_SLICE === 0) await pause(this.isAbandoned);
    }
    this.at = at;
    if (history.failure !== null && history.endAt <= at) this.cutShort(history.endAt);
  }

  /** Computes one event at a time, so that the world after it is at hand for the readers. */
  private peek(): SimEvent | undefined {
    if (this.eventCount === this.history.length) this.history.extend(1);
    return this.history.event(this.eventCount);
  }

  private cutShort(at: Micros): void {
    this.at = Math.max(this.from, at);
    this.isCutShort = true;
  }

  private isNews({ kind, subject, before, after }: StateChange): boolean {
    const first = getStateAt(this.states.getTracks(kind).get(subject) ?? [], this.from - 1);
    return ASPECTS[kind].some((aspect) => {
      const [a, b] = [before, after].map((it) => (it === null ? '' : aspect.getValue(it, first)));
      return a !== b;
    });
  }

  /** Looks for actions that may still come, and for timers that are running. */
  private review(): void {
    const { at, limits, history } = this;
    // The world after the next event is at hand, whereas the one before it would take a replay.
    const world = history.worldAt(this.eventCount + 1);
    if (awaitsInput(history, world, at)) {
      this.lastInputAt = Math.max(this.lastInputAt, at + limits.quiet / 2);
      this.eventLimit = this.eventCount + MAX_EVENTS;
    }
    const elapsed = at - this.lastInputAt;
    if (elapsed <= 0 || (elapsed > REPEATING_WAIT_MICROS && at < this.awaitedUntil)) return;
    const times = listAwaitedTimes(this, world, this.lastInputAt);
    const reachable = times.filter((time) => time + limits.quiet < this.lastInputAt + limits.cap);
    this.awaitedUntil = Math.max(this.awaitedUntil, ...reachable);
    this.awaitsTooLong = reachable.length < times.length;
  }
}

async function pause(isAbandoned: () => boolean): Promise<void> {
  await nextTask();
  if (isAbandoned()) throw new AbandonedError();
}

function getLimits({ input }: History): (typeof LIMITS)['kubernetes'] {
  return LIMITS[input.scenario.cluster.kube ? 'kubernetes' : 'stores'];
}

function findLastTimedInput({ input }: History, from: Micros): Micros {
  const { scenario, actions } = input;
  const scriptEnd = getScriptEnd(input) ?? Number.POSITIVE_INFINITY;
  const actedAt = actions.at(-1)?.at ?? 0;
  const horizon = Math.min(scriptEnd, Math.max(from, actedAt) + SCRIPT_LOOKAHEAD_MICROS);
  const scripted = scenario.timeline.map(({ at }) => at ?? 0).filter((at) => at <= horizon);
  return Math.max(actedAt, ...scripted);
}

/**
 * Whether an action may still come. A timeline entry that waits for a condition may fire at any
 * time until the scenario ends.
 */
function awaitsInput({ input }: History, { script, queue }: ClusterWorld, at: Micros): boolean {
  const until = getScriptEnd(input) ?? input.scenario.until;
  // The script lists the conditional entries first. The rest are moments, which only mark a time.
  const entryCount = input.scenario.timeline.filter(({ when }) => when !== null).length;
  return (
    (at < until && script.waiting.some((index) => index < entryCount)) ||
    [...queue.items()].some(({ kind }) => kind === 'action')
  );
}

/**
 * Lists the times at which the timers known at `at` expire. Ongoing work without a timer is listed
 * as `at`.
 */
function listAwaitedTimes(run: FollowedRun, world: ClusterWorld, lastInputAt: Micros): Micros[] {
  const { history, states, at } = run;
  const elapsed = at - lastInputAt;
  const isBusy = (holds: boolean): Micros => (holds && elapsed < BUSY_MICROS ? at : 0);
  if (history.runContext.cluster.kube === null) {
    const { running, leader } = readEtcdStatus(world);
    const clients = listStates<ClientState>(world, 'client');
    const leases = [...(getNewestStore(listMembers(world))?.leases.values() ?? [])];
    return [
      isBusy(!leader && running.some(({ reachesMajority }) => reachesMajority)),
      isBusy(clients.some(({ waiting }) => waiting.some((sent) => !sent.isFromLoadLoop))),
      ...leases.map(({ ttl }) => lastInputAt + ttl * SECOND),
    ];
  }
  const status = readStatus(history, world.eventCount, at);
  const waits = status.waits.filter(
    ({ kind }) =>
      ALWAYS_AWAITED_KINDS.includes(kind) ||
      (kind !== 'progressDeadline' && elapsed <= REPEATING_WAIT_MICROS),
  );
  const work = findWorkWait({ status, now: at, story: { ...NO_STORY, actedAt: lastInputAt } });
  const isPreparing = status.pods.some(
    (pod) => pod.status.phase === 'Pending' && pod.status.startTime && isStarting(pod),
  );
  // A CronJob always has another Job to come.
  const hasOpenJob = [...states.getTracks('job').values()]
    .map((track) => getStateAt(track, at))
    .some((job) => job?.progress === 'running' && !job.hasOwner);
  const hasAutoscaler = [...states.getTracks('object').values()].some(
    (track) => getStateAt(track, at)?.kind === 'HorizontalPodAutoscaler',
  );
  return [
    ...waits.map(({ until }) => until),
    work?.countdown?.until ?? isBusy(work !== null),
    isPreparing && elapsed < LONG_WORK_MICROS ? at : 0,
    isBusy(status.terminatingPods.length > 0),
    hasOpenJob ? (elapsed < LONG_WORK_MICROS ? at : Number.POSITIVE_INFINITY) : 0,
    isBusy(status.commands.some(({ endedAt, isStreaming }) => endedAt === null && !isStreaming)),
    hasAutoscaler ? lastInputAt + AUTOSCALER_MICROS : 0,
  ];
}
