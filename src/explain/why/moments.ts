/**
 * Gives the search for a cause the cluster's state (a `Scope`) at any time, either in the user's
 * run or in a replay without some actions. The events that this takes are charged to its budget.
 */

import type { Action } from '../../actions/registry';
import { getFirstRecentEvent } from '../../diagnosis/recentEvents';
import { getAction } from '../../player/directActions';
import type { History } from '../../player/history';
import type { Micros, SimEvent } from '../../sim/base/kernel/types';
import { type Budget, readInSlices, type Work } from './budget';
import { listActionEvents } from './candidates';
import { translatePodNames, withoutGeneratedNames } from './podNames';
import { getForkTime, type Omission, startReplay } from './replay';
import type { Scope } from './scope';
import { createScope } from './symptoms';

/**
 * A replay yields after this many events. A count, unlike a duration, is the same on any device.
 */
const EVENTS_PER_STEP = 100;

/** The run that the user has asked about. */
export class RealRun {
  private continuation: Replay | undefined;

  constructor(
    readonly present: Scope,
    readonly budget: Budget,
  ) {}

  /** Returns the state at `at`. A future time gives what happens if the user does nothing more. */
  *open(at: Micros): Work<Scope | null> {
    if (at <= this.present.at) return this.openPast(at);
    this.continuation ??= new Replay(this, []);
    return yield* this.continuation.open(at);
  }

  openPast(at: Micros): Scope {
    const { history } = this.present;
    if (at === this.present.at) return this.present;
    this.budget.spendOnMoment();
    this.payForEventsBefore(at);
    return createScope(history, Math.max(0, at));
  }

  /** Charges the budget for the events just before `at`, which the checks read. */
  payForEventsBefore(at: Micros): void {
    const { history } = this.present;
    this.budget.spendOnPast(getFirstRecentEvent(history, at), history.getEventCountAt(at - 1));
  }
}

/** The run, simulated again without some actions, and only up to the latest time requested. */
export class Replay {
  private history: History;
  /** The actions ahead that name a generated pod, earliest first. */
  private readonly actionsNamingPods: SimEvent[];

  constructor(
    private readonly real: RealRun,
    omissions: readonly Omission[],
  ) {
    const { history, at: now } = real.present;
    const forkAt = getForkTime(history, omissions, now);
    real.budget.spendOnFork();
    real.payForEventsBefore(forkAt);
    this.history = startReplay(history, omissions, now);
    this.actionsNamingPods = listActionEvents(real.present).filter(
      (event) => event.at > forkAt && namesGeneratedPod(event),
    );
  }

  /** Returns null if the replay fails before that time, as by exceeding a limit of runs. */
  *open(at: Micros): Work<Scope | null> {
    for (const event of this.actionsNamingPods.filter((next) => next.at <= at)) {
      this.actionsNamingPods.shift();
      yield* this.renamePodsInAction(event);
    }
    return yield* this.computeUntil(at);
  }

  private *computeUntil(at: Micros): Work<Scope | null> {
    const { history } = this;
    const { budget } = this.real;
    history.follow([], Math.max(at, history.latestWorld.at));
    while (!history.isComplete) {
      const before = history.length;
      history.extend(EVENTS_PER_STEP);
      budget.spend(history.length - before);
      yield;
    }
    budget.spendOnMoment();
    return history.failure === null ? createScope(history, at) : null;
  }

  /** Generated pod names may differ in a replay, so rewrite the action to use the replay's. */
  private *renamePodsInAction(event: SimEvent): Work<void> {
    const replayed = yield* this.computeUntil(event.at - 1);
    if (!replayed?.kube) return;
    const original = this.real.openPast(event.at - 1);
    const json = JSON.stringify(getAction(event));
    const translated = yield* readInSlices(() => translatePodNames(json, original, replayed));
    if (translated === json) return;
    const standIn: Action = JSON.parse(translated);
    this.history = startReplay(this.history, [{ event, standIn }], this.real.present.at);
  }
}

/** An action with causes was queued by a condition, so its time in a replay is not known. */
function namesGeneratedPod(event: SimEvent): boolean {
  const json = JSON.stringify(getAction(event));
  return event.causes.length === 0 && withoutGeneratedNames(json) !== json;
}
