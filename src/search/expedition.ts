import type { Parts } from '../components/contract';
import type { EtcdSpec } from '../components/etcd/types';
import { happenings, partsOf, tellAction } from '../components/list';
import { nearest, suggestion } from '../components/suggest';
import { writtenDuration } from '../components/values';
import { drawInteger } from '../kernel/draw';
import { canonicalJson } from '../kernel/json';
import { runUntil } from '../kernel/run';
import { sha256Hex } from '../kernel/sha256';
import type { Micros } from '../kernel/types';
import { ENGINE, type Link } from '../link/link';
import { compile } from '../scenario/compile';
import { lookUp, outcomeOf } from '../scenario/outcome';
import { pathText, readDocument } from '../scenario/read';
import type { Bilingual, Scenario, UserAction } from '../scenario/types';
import {
  AskError,
  type Goal,
  groundOf,
  type Kind,
  parseGoal,
  type Settings,
  type Written,
} from './goals';
import { MISCHIEF, type Mischief, mischiefIn } from './mischief';
import { asDone, groundName, nameOf, simplerThan, withSetting } from './plans';
import { type Plan, type Planned, play, type Trial } from './trials';

/**
 * A search is a row of expeditions, each of which depends on the question and on its own number alone. So they can be
 * dealt to any number of workers or machines, which need not know of each other and find the same.
 */

export const RULES = [
  'ownTermCommit',
  'oneVotePerTerm',
  'persistBeforeAnswer',
] as const satisfies readonly (keyof EtcdSpec['rules'])[];

/** A question as plain data. What is absent is as its ready question, or its kind of cluster, has it. */
export interface Ask {
  /** A sentence, as `parseGoal` reads it. */
  readonly goal: string;
  /** The scenario document in which it is asked; its timeline stays, its lesson does not. */
  readonly document?: Written;
  /** Runs in all, without those that shrink what was found. */
  readonly budget?: number;
  /** Of the search itself: another one looks elsewhere. */
  readonly seed?: number;
  /** Deeds that a run may have beside its timeline, at the most. */
  readonly deeds?: number;
  readonly kinds?: readonly Kind[];
  /** `{}` = no setting varies. */
  readonly settings?: Settings;
  /** The document's seed stays. */
  readonly keepsSeed?: boolean;
  /** Rules that are switched off. What is found has those on again that it does not need off. */
  readonly off?: readonly (typeof RULES)[number][];
}

/** The same with nothing left open. */
export interface Search extends Required<Omit<Ask, 'goal'>> {
  readonly sentence: string;
  readonly goal: Goal;
  readonly scenario: Scenario;
  /** Runs of each expedition; together the budget. */
  readonly expeditions: readonly number[];
}

/** A run that a search hands back. */
export interface Shown {
  /** Complete: settings, seed and deeds are written in it. */
  readonly document: Written;
  /** The telling instant: its time, the events before it, what is to be selected there, and the world's fingerprint. */
  readonly at: Micros;
  readonly step: number;
  readonly about: string;
  readonly fingerprint: string;
  /** What is so there; null = it is only the nearest. */
  readonly says: Bilingual | null;
  /** What the search has added to the timeline, and what it has set otherwise, rules included. */
  readonly deeds: readonly UserAction[];
  readonly settings: Written;
  /** 1 = it shows what was asked for; else only its order among others of the same search means anything. */
  readonly near: number;
}

export interface Report {
  readonly expedition: number;
  /** Runs of the budget that it has used: it ends with the first that shows what was asked for. */
  readonly runs: number;
  /** Further runs in which that one was shrunk, and how many deeds it had before. */
  readonly shrinking: number;
  readonly deedsBefore: number;
  /** What was found, else what came nearest. */
  readonly best: Shown;
  /** Paths of the sentence that led nowhere in any of its runs. */
  readonly blind: readonly string[];
}

export const MOST = { budget: 10_000_000, deeds: 20 } as const;
/** Of a document, what tells or judges its own run and not the ones that are made of it. */
const TELLING = [
  'lesson',
  'closing',
  'figure',
  'expect',
  'branches',
  'poster',
  'focus',
  'metadata',
];

/** Fills in what a question leaves open. Throws AskError. */
export function searchOf(ask: Ask): Search {
  const goal = parseGoal(ask.goal);
  const [ready] = goal.ready;
  const given = ask.document ?? ready?.document ?? goal.ground.document;
  const kept = Object.entries(given).filter(([key]) => !TELLING.includes(key));
  let document: Written = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: {
      name: 'found',
      title: goal.parts.length === 1 && ready ? titleOf(ready.words) : ask.goal,
    },
    ...Object.fromEntries(kept),
  };
  const { cluster, moments, timeline } = scenarioOf(document);
  for (const { name, ground } of goal.ready)
    if (cluster.lab !== null || (ground.name === 'kubernetes' && cluster.kube === null))
      throw new AskError(
        `${name} is asked of a cluster with ${ground.name}`,
        'ask it without this scenario',
      );
  for (const client of new Set(goal.ready.flatMap(({ clients = [] }) => clients)))
    document = withValue(document, ['cluster', 'clients', String(client.name)], client, true);
  const named = [...Object.keys(moments), ...timeline.map(({ name }) => name).filter(Boolean)];
  for (const { event, moment } of goal.parts) {
    if (event !== undefined && !happenings().includes(event))
      throw new AskError(`there is no event "${event}"`, suggestion(event, happenings()));
    if (moment !== undefined && !named.includes(moment))
      throw new AskError(`the scenario has no moment "${moment}"`, suggestion(moment, named));
  }
  const ground = groundOf(cluster);
  const { budget = ground.budget, deeds = 5, seed = 1, keepsSeed = false, off = [] } = ask;
  for (const [name, value, least] of [
    ['budget', budget, 1],
    ['deeds', deeds, 0],
  ] as const)
    if (!Number.isInteger(value) || value < least || value > MOST[name])
      throw new AskError(
        `${name} cannot be ${value}`,
        `write a whole number from ${least} to ${MOST[name]}`,
      );
  const isValid = (path: string, value: unknown) =>
    'scenario' in readDocument(withSettings(document, { [path]: value }));
  const usual = Object.entries(
    cluster.lab === null ? { ...ground.settings, ...ready?.settings } : {},
  )
    // Machines that have names of their own are not counted anew.
    .filter(([path]) => !Array.isArray(lookUp(document, path)))
    .map(([path, values]) => [path, values.filter((value) => isValid(path, value))] as const)
    .filter(([, values]) => values.length > 0);
  for (const [path, values] of Object.entries(ask.settings ?? {}))
    for (const value of values) scenarioOf(withSettings(document, { [path]: value }));
  const size = ground.expedition;
  return {
    sentence: ask.goal,
    goal,
    document,
    scenario: scenarioOf(withSettings(document, offOf(off))),
    budget,
    seed,
    deeds,
    kinds: ask.kinds ?? ready?.kinds ?? ground.kinds,
    settings: ask.settings ?? Object.fromEntries(usual),
    keepsSeed,
    off,
    expeditions: Array.from({ length: Math.ceil(budget / size) }, (_, i) =>
      Math.min(size, budget - i * size),
    ),
  };
}

function titleOf({ en, ko }: { readonly en: string; readonly ko: string }) {
  return { en: `A run where ${en}`, ko };
}

function offOf(rules: readonly string[]): Written {
  return Object.fromEntries(rules.map((rule) => [`cluster.etcd.rules.${rule}`, false]));
}

function scenarioOf(document: Written): Scenario {
  const read = readDocument(document);
  if ('scenario' in read) return read.scenario;
  const [{ path = [], message = '', remedy = '' } = {}] = read.findings;
  throw new AskError(`${pathText(path)}: ${message}`, remedy);
}

function withSettings(document: Written, settings: Written): Written {
  return Object.entries(settings).reduce(
    (all, [path, value]) => withValue(all, path.split('.'), value),
    document,
  );
}

/** A copy with another value at a path. Elements of lists go by their position or name; `isListed` = the last step is into one. */
function withValue(
  within: unknown,
  path: readonly string[],
  value: unknown,
  isListed = false,
): Written {
  const [key = '', ...rest] = path;
  const inner = (old: unknown) =>
    rest.length === 0 ? value : withValue(old, rest, value, isListed);
  if (!Array.isArray(within) && !(isListed && rest.length === 0)) {
    const fields = typeof within === 'object' ? (within as Written) : {};
    return { ...fields, [key]: inner(fields?.[key]) };
  }
  const list: Written[] = Array.isArray(within) ? within : [];
  const place = list.findIndex((one, i) =>
    [String(i), one?.name, lookUp(one, 'metadata.name')].includes(key),
  );
  const changed =
    place < 0 ? [...list, inner(undefined)] : list.with(place, inner(list[place]) as Written);
  return changed as unknown as Written; // only the document itself is always a map
}

/** The link that opens a run at its telling instant, with the proof that it is the same run. */
export function linkOfShown({ document, step, about, fingerprint }: Shown): Link {
  const view = { k: step, ...(about && { focus: about }), fingerprint, engine: ENGINE };
  return { route: { kind: 'custom', document }, view };
}

/** The order in which runs are worth showing: the nearest, of these the simplest. */
export function byWorth(a: Shown, b: Shown): number {
  const changes = ({ settings }: Shown) => Object.keys(settings).length;
  return (
    b.near - a.near || a.deeds.length - b.deeds.length || changes(a) - changes(b) || a.at - b.at
  );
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

/** Much of an outcome comes to be during a run: beyond its first word, only what looks misspelt is refused. */
function checkPath(path: string, outcome: object): void {
  const keys = path.split('.');
  const [root = ''] = keys;
  if (!Object.hasOwn(outcome, root))
    throw new AskError(
      `no path of this cluster begins with "${root}"`,
      suggestion(root, Object.keys(outcome)),
    );
  const value = lookUp(outcome, path);
  if (typeof value === 'object' && value !== null)
    throw new AskError(
      `${path} is no single value`,
      `go on with one of: ${Object.keys(value).slice(0, 12).join(', ')}`,
    );
  const wrong = keys.findIndex(
    (_, i) => lookUp(outcome, keys.slice(0, i + 1).join('.')) === undefined,
  );
  const within = keys.slice(0, wrong).join('.');
  const key = keys[wrong] ?? '';
  const meant =
    /^[a-z]+$/i.test(key) && nearest(key, Object.keys(lookUp(outcome, within) ?? {}), 1);
  if (meant) throw new AskError(`${within} has no "${key}"`, `did you mean "${meant}"?`);
}

/** Runs that are kept to be varied. */
const KEPT = 12;
/** Variations that lead no nearer, after which it begins anew. */
const PATIENCE = 120;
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
    let best = this.climb();
    while (best.peak.near < 1 && this.runs < this.budget) {
      const next = this.climb();
      if (byPromise(next, best) < 0) best = next;
    }
    const shown = this.shown(best.peak.near < 1 ? best : this.shrunk(best));
    const blind = search.goal.parts.flatMap(({ path }, i) =>
      path && !this.read.has(i) ? path : [],
    );
    const { runs, shrinking } = this;
    return {
      expedition: number,
      runs,
      shrinking,
      deedsBefore: best.done.length,
      best: shown,
      blind,
    };
  }

  private get budget(): number {
    return this.search.expeditions[this.number] ?? 0;
  }

  /** Varies a run without deeds for as long as that leads nearer. Returns the nearest. */
  private climb(): Trial {
    const { search } = this;
    const own = { seed: search.scenario.seed, settings: offOf(search.off), deeds: [] };
    // The very first run is the document as it is.
    const isFirst = this.number === 0 && this.runs === 0;
    const first = (!isFirst && this.play(this.anew(own), null)) || this.play(own, null);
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

  private count({ peak }: Trial): void {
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

  private documentOf({ seed, settings }: Plan): Written {
    return { ...withSettings(this.search.document, settings), seed };
  }

  /** null = its settings do not go together. */
  private play(plan: Plan, parent: Trial | null): Trial | null {
    const key = groundName(plan);
    if (!this.scenarios.has(key)) {
      const read = readDocument(this.documentOf(plan));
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

  /** A deed, and sometimes the one that takes it back. */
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
    const undoing = MISCHIEF.find(({ name }) => name === mischief.undone);
    if (undoing === undefined || this.upTo(3) > 0) return [deed];
    return [deed, { ...deed, mischief: undoing, plus: plus + (this.among(LATER) ?? 0) }];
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
        this.shrinking += 1;
        this.onRun({ isShrinking: true, near: 1 });
        if (trial?.peak.near !== 1 || (isEarlier && trial.peak.at >= best.peak.at)) continue;
        simpler = trial;
        break;
      }
      if (simpler === null) return best;
      best = simpler;
    }
  }

  /** Written down, and played once more from that document as anybody will who opens it. */
  private shown({ plan, done, peak }: Trial): Shown {
    const plain = this.documentOf(plan);
    const own = Array.isArray(plain.timeline) ? plain.timeline : [];
    const added = done.filter(({ at }) => at <= peak.at);
    // Long enough to see what comes of it.
    const until = writtenDuration(
      Math.max(Math.ceil(peak.at / 1e6) * 1e6 + 3e6, this.search.scenario.until),
    );
    const { en, ko } = this.search.scenario.title;
    const title =
      peak.near === 1
        ? { en, ko }
        : { en: `Not found, only the nearest: ${en}`, ko: `찾지 못함, 가장 가까운 것: ${ko}` };
    const document = {
      ...plain,
      metadata: { name: 'found', title },
      until,
      timeline: [...own, ...added.map(({ entry }) => entry)],
    };
    const scenario = scenarioOf(document);
    const { system, world } = compile({ scenario, seed: plan.seed, actions: [] }, this.parts);
    const there = runUntil(system, world, { step: peak.step });
    if (there.at !== peak.at)
      throw new Error('a run that was found plays otherwise from its document');
    const { at, step, about, near } = peak;
    const deeds = scenario.timeline
      .slice(own.length)
      .map(({ at, action }) => ({ at: at ?? 0, action }));
    const settings = Object.fromEntries(
      Object.entries(plan.settings).filter(
        ([path, value]) => value !== lookUp(this.search.document, path),
      ),
    );
    const said = (lang: keyof Bilingual) =>
      peak.says.map((one) => one[lang]).join('; ') || this.search.sentence;
    const says = near === 1 ? { en: said('en'), ko: said('ko') } : null;
    const fingerprint = sha256Hex(canonicalJson(there)).slice(0, 8);
    const changed = Object.entries(settings).map(
      ([path, value]) => `${path}: ${JSON.stringify(value)}`,
    );
    return summarised(
      { document, at, step, about, near, says, fingerprint, deeds, settings },
      () => changed,
    );
  }
}

/** Whoever opens its link reads there what is set otherwise, what was done and what came of it, a line for each. */
export function summarised(
  shown: Shown,
  settings: (lang: keyof Bilingual) => readonly string[],
): Shown {
  const { document, deeds, at, says } = shown;
  const time = (micros: number) => `${(Math.floor(micros / 1_000) / 1_000).toFixed(3)} s`;
  const told = (lang: keyof Bilingual) =>
    [
      ...settings(lang),
      ...deeds.map((deed) => `${time(deed.at)}: ${tellAction(deed.action, lang)}`),
      ...(says === null ? [] : [`${time(at)}: ${says[lang]}`]),
    ]
      .join('\n')
      // As long as a document may have it.
      .slice(0, 2_000) || '–';
  const metadata = { ...Object(document.metadata), summary: { en: told('en'), ko: told('ko') } };
  return { ...shown, document: { ...document, metadata } };
}

/** Nearer first; of two that are as near, the one that has stayed there, then the one with fewer deeds. */
function byPromise(a: Trial, b: Trial): number {
  const stayed = ({ peak }: Trial) =>
    peak.near === 0 ? 0 : Math.round(Math.log10(1 + peak.until - peak.at) / 2);
  return b.peak.near - a.peak.near || stayed(b) - stayed(a) || a.done.length - b.done.length;
}
