import * as v from 'valibot';
import type { Action } from '../actions/registry';
import type { ClusterSystem, ClusterWorld, Parts, Watched } from '../components/contract';
import { writtenDuration } from '../components/values';
import { ModelError, step } from '../kernel/step';
import type { Micros, SimEvent } from '../kernel/types';
import { alsoDoing, compile } from '../scenario/compile';
import { action } from '../scenario/schema';
import type { Bilingual, Scenario } from '../scenario/types';
import { compileProbe, type Read } from './compileProbe';
import type { Written } from './goals';
import type { Goal } from './grammar';
import { entryOf, type Mischief, turnOf } from './mischief';
import type { Probe, Reading } from './probes';

/** One run of a search: a plan is played, and judged after every event. */

/**
 * A deed by what it follows, not by the clock: "cut off the second who is elected". So it still means the same when
 * another deed, the seed or the number of members has changed.
 */
export interface Planned {
  readonly mischief: Mischief;
  /** The `nth` turn of this kind, from 1; and microseconds after it. */
  readonly what: string;
  readonly nth: number;
  readonly plus: Micros;
  /** 0 = to the machine at which that happened, 1 = to the next one, … */
  readonly further: number;
}

export interface Plan {
  readonly seed: number;
  /** Fields of the document that are set otherwise, by their paths. */
  readonly settings: Written;
  readonly deeds: readonly Planned[];
}

/** Everything that a run goes on from. */
interface State {
  readonly system: ClusterSystem;
  readonly world: ClusterWorld;
  readonly counts: Readonly<Record<string, number>>;
  readonly done: readonly Done[];
  readonly readings: readonly Reading<never>[];
  /** Since when all parts hold, of what, and with which event that began; null = they do not. */
  readonly held: { readonly since: Micros; readonly about: string; readonly began: number } | null;
  /** It has not held at some time: what is so from the start, such as that no pod is ready, is no find. */
  readonly isArmed: boolean;
  /** The nearest that it has been so far. */
  readonly peak: Peak;
}

interface Done {
  readonly planned: Planned;
  readonly at: Micros;
  readonly entry: Written;
}

export interface Peak {
  /** 1 = found. */
  readonly near: number;
  /** When it came so near, behind how many events, and until when it stayed there. */
  readonly at: Micros;
  readonly step: number;
  readonly until: Micros;
  /** As a link selects it. */
  readonly about: string;
  /** What the parts say of it, as far as they hold or are near. */
  readonly says: readonly Bilingual[];
}

export interface Turn {
  readonly what: string;
  readonly nth: number;
  readonly actor: string;
  readonly state: State;
}

export interface Trial {
  readonly plan: Plan;
  readonly peak: Peak;
  /** What was done before the run ended, ascending by time. */
  readonly done: readonly Done[];
  readonly turns: readonly Turn[];
  /** Positions of the goal's parts that have had something to read. */
  readonly read: readonly number[];
  /** What is sought was so from its start to its end. */
  readonly isConstant: boolean;
  /** Why it has ended before its time, and whether the model or the search has ended it; null = it has not. */
  readonly failure: { readonly message: string; readonly isOfModel: boolean } | null;
}

/** Turns of the clock in a run, for deeds that follow nothing in particular. */
const CLOCKS = 8;
/** Turns of one kind that are told apart: behind them a run repeats itself. */
const TURNS = 40;
/** A run that its deeds have made so restless is left. */
const EVENTS = 200_000;

/** `parent` has the same scenario and seed: what the two have in common is not run again. */
export function play(
  plan: Plan,
  scenario: Scenario,
  { goal, parts }: { readonly goal: Goal; readonly parts: Parts },
  parent: Trial | null,
): Trial {
  const watched: Watched = { cluster: scenario.cluster, parts, cuts: [] };
  const probes = goal.parts.map(({ criterion }) => compileProbe(criterion));
  const turns = parent === null ? [] : sharedTurns(parent, plan);
  const resumed = turns.at(-1);
  let state = resumed ? acted(resumed, plan, watched) : startOf(scenario, goal, parts);
  let failure: Trial['failure'] = null;
  while (state.peak.near < 1) {
    const { held, system, world, counts, peak } = state;
    // A run that has just come nearer gets time to come nearer still; what holds is followed for as long as it has to.
    const end = Math.max(scenario.until, Math.min(peak.at, scenario.until) + scenario.until / 2);
    const isBegun = held !== null && held.since <= end;
    const next = attempt(() => step(system, world, isBegun ? Number.POSITIVE_INFINITY : end));
    // Where nothing happens any more, what holds does so for good.
    if (next === null && isBegun) state = { ...state, peak: peakOf(1, state, goal) };
    if (next instanceof ModelError) failure = { message: next.message, isOfModel: true };
    else if (world.step >= EVENTS)
      failure = { message: `a run of a search has at most ${EVENTS} events`, isOfModel: false };
    if (next === null || next instanceof ModelError || failure !== null) break;
    state = judged(state, next[0], next[1], goal, probes, watched);
    const clocks = counts.clock ?? 0;
    const isDue = clocks < CLOCKS && next[1].at >= (clocks * scenario.until) / CLOCKS;
    const turned =
      turnOf(next[1], scenario.cluster) ?? (isDue ? { what: 'clock', actor: '' } : null);
    if (turned === null || next[1].at > end) continue;
    const nth = (counts[turned.what] ?? 0) + 1;
    if (nth > TURNS) continue;
    const turn = { ...turned, nth, state: { ...state, counts: { ...counts, [turned.what]: nth } } };
    turns.push(turn);
    state = acted(turn, plan, watched);
  }
  const { peak, readings, world } = state;
  const done = state.done.filter(({ at }) => at <= world.at).sort((a, b) => a.at - b.at);
  const read = readings.flatMap(({ memory }, i) => ((memory as Read | undefined)?.hasLed ? i : []));
  return { plan, peak, done, turns, read, failure, isConstant: !state.isArmed };
}

/** An assertion or a bound ends the run there, as on the page. */
function attempt<T>(run: () => T): T | ModelError {
  try {
    return run();
  } catch (error) {
    if (error instanceof ModelError) return error;
    throw error;
  }
}

function startOf(scenario: Scenario, { parts: sought }: Goal, parts: Parts): State {
  return {
    ...compile({ scenario, seed: scenario.seed, actions: [] }, parts),
    counts: {},
    done: [],
    readings: sought.map(() => ({ near: 0 })),
    held: null,
    isArmed: false,
    peak: { near: 0, at: 0, step: 0, until: 0, about: '', says: [] },
  };
}

const follows = (deed: Planned, { what, nth }: Turn) => deed.what === what && deed.nth === nth;

/** Up to the first at which the two plans do something else, or the last of all. */
function sharedTurns({ turns, plan: before }: Trial, plan: Plan): Turn[] {
  const differing = [...before.deeds, ...plan.deeds].filter(
    (deed) => !before.deeds.includes(deed) || !plan.deeds.includes(deed),
  );
  const first = turns.findIndex((turn) => differing.some((deed) => follows(deed, turn)));
  return turns.slice(0, first < 0 ? undefined : first + 1);
}

/** The state at a turn, with the deeds that follow it on their way. */
function acted(turn: Turn, { deeds }: Plan, watched: Watched): State {
  let { state } = turn;
  for (const planned of deeds) {
    if (!follows(planned, turn)) continue;
    const { actor } = turn;
    const entry = entryOf(
      planned.mischief,
      { actor, further: planned.further },
      state.world,
      watched,
    );
    // Behind the instant, all of which is then past.
    const at = state.world.at + 1 + planned.plus;
    const parsed = v.safeParse(action, entry);
    if (entry === null || !parsed.success) continue;
    state = {
      ...state,
      system: alsoDoing(state.system, { at, action: parsed.output as Action }),
      done: [...state.done, { planned, at, entry: { at: writtenDuration(at), ...entry } }],
    };
  }
  return state;
}

function judged(
  state: State,
  world: ClusterWorld,
  event: SimEvent,
  goal: Goal,
  probes: readonly Probe<never>[],
  watched: Watched,
) {
  const readings = probes.map((probe, i) =>
    probe(state.readings[i] ?? { near: 0 }, event, world, watched),
  );
  const mean = readings.reduce((sum, { near }) => sum + near, 0) / readings.length;
  const isArmed = state.isArmed || (mean < 1 && event.at > 0);
  const all = isArmed ? mean : 0;
  const about = readings.map((one) => one.about).join();
  const begun = { since: event.at, about, began: event.id };
  const held = all < 1 ? null : state.held?.about === about ? state.held : begun;
  // In quarters: what holds for an instant longer in passing is no nearer.
  const quarters = held === null ? 0 : Math.floor((4 * (event.at - held.since)) / goal.lasts);
  const near = goal.lasts === 0 ? all : (all + Math.min(1, quarters / 4)) / 2;
  const { peak } = state;
  const next = { ...state, world, readings, held, isArmed };
  if (near > peak.near) next.peak = peakOf(near, next, goal);
  else if (near === peak.near && peak.until >= state.world.at)
    next.peak = { ...peak, until: event.at };
  return next;
}

/** Of what has lasted, the event with which it began says more than whichever comes last. */
function peakOf(near: number, { world: { at, step }, readings, held }: State, goal: Goal): Peak {
  const event = goal.lasts > 0 && held !== null ? held.began : step - 1;
  const about = readings.find((one) => one.about !== undefined)?.about ?? `event/${event}`;
  return {
    near,
    at,
    step,
    until: at,
    about,
    says: readings.flatMap(({ near, says }) => (near > 0 && says) || []),
  };
}
