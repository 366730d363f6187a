import { castOf } from '../components/cluster';
import type { Moment, Parts } from '../components/contract';
import type { Micros } from '../kernel/types';
import { endOf } from '../scenario/runEnd';
import type { RunInput, Scenario, UserAction } from '../scenario/types';
import { BOUNDS, type Bounds } from './bounds';
import { History } from './history';
import { partingTime } from './parting';

/** Runs that are kept at once: four branches, and as many that undo may ask back … */
const KEPT = 8;
/** … unless they are long: then the four branches alone. */
const EVENTS_KEPT = 1_000_000;

/** Virtual time for which one sees what would become of a branch of a run that goes on. */
const A_WHILE = 60_000_000;

/**
 * All branches of one scenario and seed. A branch is its list of actions; what two of them share is
 * computed once.
 */
export class Runs {
  /** Least recently used first. */
  private kept: { readonly key: string; readonly history: History }[] = [];
  /** The one that goes on elsewhere; null = there is none. */
  private readonly followed: History | null;
  private readonly name: string;

  constructor(
    private readonly scenario: Scenario,
    private readonly seed: number,
    private readonly parts: Parts,
    private readonly bounds: Bounds = BOUNDS,
    /** What was done in the run that goes on elsewhere, and how far it has come. */
    live: Required<Pick<RunInput, 'actions' | 'now'>> | null = null,
  ) {
    this.name = nameOf(scenario, seed);
    this.followed =
      live === null ? null : new History({ scenario, seed, ...live }, parts, null, bounds);
  }

  /** Whether an input is a branch of this very scenario and seed. */
  holds({ scenario, seed }: RunInput): boolean {
    return nameOf(scenario, seed) === this.name;
  }

  /** The run that goes on elsewhere has gone on. */
  follow(done: readonly UserAction[], now: Micros): History | null {
    this.followed?.follow(done, now);
    return this.followed;
  }

  /** The complete run of a branch. */
  open(actions: readonly UserAction[]): History {
    const history = this.begin(actions);
    history.complete();
    return history;
  }

  /** The run of a branch that was looked at lately; null = it was not. */
  known(actions: readonly UserAction[]): History | null {
    const key = JSON.stringify(actions);
    if (key === JSON.stringify(this.followed?.input.actions)) return this.followed;
    return this.kept.find((one) => one.key === key)?.history ?? null;
  }

  /** The run of a branch as far as it has been computed. */
  begin(actions: readonly UserAction[]): History {
    const key = JSON.stringify(actions);
    if (this.followed !== null && this.known(actions) === this.followed) return this.followed;
    const known = this.kept.find((one) => one.key === key);
    const history = known?.history ?? this.fork(actions);
    this.kept = [...this.kept.filter((one) => one !== known), { key, history }].slice(-KEPT);
    const events = this.kept.reduce((sum, one) => sum + one.history.length, 0);
    if (events > EVENTS_KEPT) this.kept = this.kept.slice(-KEPT / 2);
    return history;
  }

  /** A branch of a run that goes on does so for a while by itself. */
  private get branchable(): Scenario {
    const { scenario, followed } = this;
    return followed === null ? scenario : { ...scenario, until: followed.computedUntil + A_WHILE };
  }

  private fork(actions: readonly UserAction[]): History {
    const input: RunInput = { scenario: this.branchable, seed: this.seed, actions };
    const cast = this.castOf(actions);
    let best: { readonly history: History; readonly at: number } | null = null;
    for (const history of [...this.kept.map((one) => one.history), this.followed ?? []].flat()) {
      if (this.castOf(history.input.actions) !== cast) continue;
      const parting = partingTime(history.input, input) ?? Number.POSITIVE_INFINITY;
      // The instant at which a run has failed is not whole.
      const known = history.computedUntil + (history.failure === null ? 1 : 0);
      const at = Math.min(parting, known, endOf(input.scenario, actions) + 1);
      if (at > (best?.at ?? 1)) best = { history, at };
    }
    return best === null
      ? new History(input, this.parts, null, this.bounds)
      : best.history.fork(input, best.at);
  }

  /** Who is there from the start decides the first world. */
  private castOf(actions: readonly UserAction[]): string {
    const { timeline, cluster } = this.scenario;
    const done = [...timeline, ...actions].map(({ action }) => action);
    return castOf(cluster, this.parts, done);
  }
}

function nameOf(scenario: Scenario, seed: number): string {
  return `${seed} ${JSON.stringify(scenario)}`;
}

/** Where the run stood when it was asked, and the branches beside it. */
export interface Place extends Moment {
  readonly history: History;
  readonly branchOf: BranchOf;
  /** The run of some actions. */
  readonly branch: (actions: readonly UserAction[]) => History;
}

/** The run of a ready-made branch by its letter; null = the branch on the stage. */
export type BranchOf = (letter: string | undefined) => History | null;
