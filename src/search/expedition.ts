import type { Parts } from '../components/contract';
import { partsOf } from '../components/list';
import { drawInteger } from '../kernel/draw';
import { compile } from '../scenario/compile';
import { outcomeOf } from '../scenario/outcome';
import { readDocument } from '../scenario/read';
import type { Scenario } from '../scenario/types';
import { type Doubts, doubtsOfAll, type Failed, FEW, type Shown } from './finds';
import { MISCHIEF, type Mischief, mischiefIn } from './mischief';
import { asDone, groundName, nameOf, simplerThan, withSetting } from './plans';
import { checkPath, documentOf, offOf, type Search } from './question';
import { shownOf } from './replay';
import { type Plan, type Planned, play, type Trial } from './trials';

/**
 * A search is a row of expeditions, each of which depends on the question and on its own number alone. So they can be
 * dealt to any number of workers or machines, which need not know of each other and find the same.
 */

export interface Report extends Doubts {
  readonly expedition: number;
  /** Runs of the budget that it has used: it ends with the first that shows what was asked for. */
  readonly runs: number;
  /** Further runs in which that one was shrunk, and how many deeds it had before. */
  readonly shrinking: number;
  readonly deedsBefore: number;
  /** What was found, else what came nearest. */
  readonly best: Shown;
}

/** Called after each run: whether it was one of the budget, and how near the nearest has come. */
export type OnRun = (progress: { readonly isShrinking: boolean; readonly near: number }) => void;

/** Makes one of a search's expeditions, counted from 0. Throws AskError. */
export async function explore(
  search: Search,
  number: number,
  onRun: OnRun = () => {},
): Promise<Report> {
  const { scenario, goal } = search;
  const parts = await partsOf(scenario.cluster, scenario);
  const { world } = compile({ scenario, seed: 1, actions: [] }, parts);
  const outcome = outcomeOf(world, { cluster: scenario.cluster, parts, cuts: [] });
  for (const { path } of goal.parts) if (path !== undefined) checkPath(path, outcome);
  return new Expedition(search, number, parts, onRun).report();
}

/** Runs that are kept to be varied. */
const KEPT = 12;
/** Variations that lead no nearer, after which it begins anew. */
const PATIENCE = 120;
/** For a find with more than a few deeds, so many expeditions' runs are spent on a shorter one. */
const AGAIN = 4;
/** Microseconds between a turn and the deed that follows it, and between a deed and what takes it back. */
const SOON = [0, 0, 0, 0, 2_000, 20_000, 200_000];
const LATER = [10_000, 100_000, 1_000_000, 3_000_000];

class Expedition {
  private draws = 0;
  private readonly mischief: readonly Mischief[];
  private readonly scenarios = new Map<string, Scenario | null>();
  /** Positions of the goal's parts that have had something to read. */
  private readonly read = new Set<number>();
  private runs = 0;
  private shrinking = 0;
  private nearest = 0;
  private isConstant = false;
  private failed: Failed | null = null;
  /** What is still to be drawn before any mischief comes a second time. */
  private deck: readonly Mischief[] = [];

  constructor(
    private readonly search: Search,
    private readonly number: number,
    private readonly parts: Parts,
    private readonly onRun: OnRun,
  ) {
    this.mischief = mischiefIn(search.scenario.cluster, search.kinds);
  }

  report(): Report {
    const { search, number } = this;
    const best = this.nearestOf(() => null);
    const shown = shownOf(best.peak.near < 1 ? best : this.shortest(best), search, this.parts);
    const blind = search.goal.parts.flatMap(({ path, event, text }, i) =>
      this.read.has(i) ? [] : (path ?? (event === undefined ? [] : text)),
    );
    const { runs, shrinking, failed, isConstant } = this;
    return {
      expedition: number,
      runs,
      shrinking,
      deedsBefore: best.done.length,
      best: shown,
      blind,
      failed,
      isConstant,
    };
  }

  private get budget(): number {
    return this.search.expeditions[this.number] ?? 0;
  }

  /** Climbs until something is found or the budget is spent, each time from the plan that `start` gives. */
  private nearestOf(start: () => Plan | null): Trial {
    let best = this.climb(start());
    while (best.peak.near < 1 && this.runs < this.budget) {
      const next = this.climb(start());
      if (byPromise(next, best) < 0) best = next;
    }
    return best;
  }

  /** Varies a plan, or else a run without deeds, for as long as that leads nearer. Returns the nearest. */
  private climb(from: Plan | null): Trial {
    const { search } = this;
    const own = { seed: search.scenario.seed, settings: offOf(search.off), deeds: [] };
    // The very first run is the document as it is.
    const isFirst = this.number === 0 && this.runs === 0;
    const first = this.play(from ?? (isFirst ? own : this.anew(own)), null) ?? this.play(own, null);
    if (first === null) throw new Error('the document of a search can be played');
    this.count(first);
    let [best, kept, due] = [first, [first], this.nextSteps(first)];
    const tried = new Set([nameOf(first.plan)]);
    for (
      let idle = 0;
      best.peak.near < 1 && idle < PATIENCE && this.runs < this.budget;
      idle += 1
    ) {
      // The nearest is varied most; the others keep it from being a dead end.
      const next = due.shift();
      const parent = (next === undefined && this.upTo(3) === 0 ? this.among(kept) : null) ?? best;
      const plan = next ?? this.varied(parent);
      const trial = tried.has(nameOf(plan)) ? null : this.play(plan, parent);
      tried.add(nameOf(plan));
      if (trial === null) continue;
      this.count(trial);
      if (trial.peak.near > best.peak.near) [idle, due] = [0, this.nextSteps(trial)];
      // A deed that has led no nearer is not kept, or plans would fill up with them.
      if (byPromise(trial, parent) < 0 || trial.done.length <= parent.done.length)
        kept = [trial, ...kept].sort(byPromise).slice(0, KEPT);
      best = kept[0] ?? best;
    }
    return best;
  }

  private count({ peak, failure, isConstant }: Trial): void {
    this.isConstant ||= isConstant;
    if (failure !== null)
      this.failed = doubtsOfAll(
        [this.failed, { ...failure, runs: 1 }].map((failed) => ({ failed, blind: [], isConstant })),
      ).failed;
    this.runs += 1;
    this.nearest = Math.max(this.nearest, peak.near);
    this.onRun({ isShrinking: false, near: this.nearest });
  }

  private upTo(count: number): number {
    this.draws += 1;
    return drawInteger(this.search.seed, `search/${this.number}`, this.draws, {
      min: 0,
      max: count - 1,
    });
  }

  private among<T>(all: readonly T[]): T | undefined {
    return all.length === 0 ? undefined : all[this.upTo(all.length)];
  }

  /** null = its settings do not go together. */
  private play(plan: Plan, parent: Trial | null): Trial | null {
    const key = groundName(plan);
    if (!this.scenarios.has(key)) {
      const read = readDocument(documentOf(this.search, plan));
      this.scenarios.set(key, 'scenario' in read ? read.scenario : null);
    }
    const scenario = this.scenarios.get(key) ?? null;
    if (scenario === null) return null;
    const shared = parent !== null && groundName(parent.plan) === key ? parent : null;
    const trial = play(plan, scenario, { goal: this.search.goal, parts: this.parts }, shared);
    for (const part of trial.read) this.read.add(part);
    return trial;
  }

  /** Another seed, and each setting as it is or as it may be. */
  private anew(plan: Plan): Plan {
    const paths = Object.keys(this.search.settings).filter(() => this.upTo(2) === 0);
    return paths.reduce((all, path) => this.withOther(all, path), this.reseeded(plan));
  }

  private reseeded(plan: Plan): Plan {
    return this.search.keepsSeed ? plan : { ...plan, seed: 1 + this.upTo(9_999) };
  }

  private withOther(plan: Plan, path: string): Plan {
    const values = [undefined, ...(this.search.settings[path] ?? [])];
    return withSetting(plan, path, this.among(values.filter((one) => one !== plan.settings[path])));
  }

  /**
   * What is tried first of a run that has come nearer: each deed at once at that turn, and the same deeds under other
   * settings. Runs of Kubernetes take too long for that.
   */
  private nextSteps(trial: Trial): Plan[] {
    const { scenario, deeds: most } = this.search;
    if (scenario.cluster.kube !== null) return [];
    const plan = asDone(trial);
    const at = trial.turns.find(({ state }) => state.world.step >= trial.peak.step);
    const turn = trial.peak.near > 0 ? at : trial.turns.find(({ what }) => what === 'leader');
    const struck = [0, 1, 2].flatMap((further) =>
      turn === undefined || plan.deeds.length >= most
        ? []
        : this.useful(plan)
            .map((mischief) => ({ mischief, what: turn.what, nth: turn.nth, plus: 0, further }))
            .map((deed) => ({ ...plan, deeds: [...plan.deeds, deed] }))
            .map((one) => ({ one, place: 1_000 * further + this.upTo(2_000) })),
    );
    const elsewhere = Array.from({ length: plan.deeds.length > 0 ? 12 : 0 }, () => ({
      one: this.anew(plan),
      place: this.upTo(2_000),
    }));
    return [...struck, ...elsewhere].sort((a, b) => a.place - b.place).map(({ one }) => one);
  }

  /** Nothing is taken back that has not been done. */
  private useful({ deeds }: Plan): Mischief[] {
    const takesBack = (name: string) => (one: Mischief) => one.undone === name;
    const done = deeds.map(({ mischief }) => mischief);
    return this.mischief.filter(
      ({ name }) => done.some(takesBack(name)) || !MISCHIEF.some(takesBack(name)),
    );
  }

  private varied(parent: Trial): Plan {
    const plan = asDone(parent);
    const { deeds } = plan;
    const roll = this.upTo(100);
    const path = this.among(Object.keys(this.search.settings));
    if (roll < 4) return this.reseeded(plan);
    if (roll < 12 && this.search.scenario.cluster.kube === null) return this.anew(plan);
    if (roll < 20 && path !== undefined) return this.withOther(plan, path);
    const dropped = roll < 35 || deeds.length >= this.search.deeds ? this.among(deeds) : undefined;
    const rest = deeds.filter((deed) => deed !== dropped);
    const more = roll >= 28 ? this.struck(parent) : [];
    return { ...plan, deeds: [...rest, ...more].slice(0, this.search.deeds) };
  }

  /** A deed, and sometimes its twin or the one that takes it back. */
  private struck({ turns, peak, plan }: Trial): Planned[] {
    // Mostly where the run has just come nearer. Otherwise each kind of turn is as likely, however often it comes.
    const next = turns.findIndex(({ state }) => state.world.step >= peak.step);
    // What holds controllers up has to be there before they act.
    const first = Math.max(0, next - (this.search.scenario.cluster.kube === null ? 0 : 3));
    const near = peak.near > 0 && next >= 0 ? turns.slice(first, next + 1 + this.upTo(3)) : [];
    const what = this.among([...new Set(turns.map((turn) => turn.what))]);
    const turn = this.among(
      near.length > 0 && this.upTo(4) > 0 ? near : turns.filter((one) => one.what === what),
    );
    const deck = this.deck.length > 0 ? this.deck : this.useful(plan);
    const mischief = this.among(deck);
    this.deck = deck.filter((one) => one !== mischief);
    if (turn === undefined || mischief === undefined) return [];
    const { until } = this.search.scenario;
    const plus =
      turn.what === 'clock' ? 1_000 * this.upTo(Math.ceil(until / 8_000)) : (this.among(SOON) ?? 0);
    const further = this.upTo(2) === 0 ? 0 : this.upTo(5);
    const deed = { mischief, what: turn.what, nth: turn.nth, plus, further };
    // What is to last may need a majority gone, and the first of two such faults leads no nearer.
    if (this.search.goal.lasts > 0 && this.upTo(4) === 0)
      return [deed, { ...deed, further: further + 1 }];
    const undoing = MISCHIEF.find(({ name }) => name === mischief.undone);
    if (undoing === undefined || this.upTo(3) > 0) return [deed];
    return [deed, { ...deed, mischief: undoing, plus: plus + (this.among(LATER) ?? 0) }];
  }

  /**
   * A deed that is left out moves the turns that the others follow, so a long find may be a dead end. Then the search
   * is made once more with one deed less, from the beginnings of that find, whose seed and settings are known to do.
   */
  private shortest(found: Trial): Trial {
    const best = this.shrunk(found);
    if (best.done.length <= FEW) return best;
    const { search, number } = this;
    const expeditions = search.expeditions.with(number, AGAIN * this.budget);
    const narrower = { ...search, expeditions, deeds: best.done.length - 1 };
    const again = new Expedition(narrower, number, this.parts, () => this.countShrinking());
    const deeds = best.done.map(({ planned }) => planned);
    const next = again.nearestOf(() => ({
      ...best.plan,
      deeds: deeds.slice(0, this.upTo(deeds.length)),
    }));
    return next.peak.near === 1 ? this.shortest(next) : best;
  }

  private countShrinking(): void {
    this.shrinking += 1;
    this.onRun({ isShrinking: true, near: 1 });
  }

  /** Takes each simpler plan that still shows it, until there is none. */
  private shrunk(found: Trial): Trial {
    const tried = new Set<string>();
    for (let best = found; ; ) {
      let simpler: Trial | null = null;
      for (const { plan, isEarlier } of simplerThan(best, this.search)) {
        if (tried.has(nameOf(plan))) continue;
        tried.add(nameOf(plan));
        const trial = this.play(plan, best);
        this.countShrinking();
        if (trial?.peak.near !== 1 || (isEarlier && trial.peak.at >= best.peak.at)) continue;
        simpler = trial;
        break;
      }
      if (simpler === null) return best;
      best = simpler;
    }
  }
}

/** Nearer first; of two that are as near, the one that has stayed there, then the one with fewer deeds. */
function byPromise(a: Trial, b: Trial): number {
  const stayed = ({ peak }: Trial) =>
    peak.near === 0 ? 0 : Math.round(Math.log10(1 + peak.until - peak.at) / 2);
  return b.peak.near - a.peak.near || stayed(b) - stayed(a) || a.done.length - b.done.length;
}
