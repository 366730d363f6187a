import { memberId } from '../components/etcd/members';
import type { SimEvent } from '../kernel/types';
import type { MomentRef, RunInput, UserAction } from '../scenario/types';
import type { History } from './history';
import { GrowingLesson, isWhole, LONGEST_FLIGHT, resolveFacts, resolveMoment } from './lesson';
import type { Runs } from './runs';
import type { BreakHit, BreakSpec, Failure, Opening, RunView, SeekTarget } from './types';
import { viewEvent } from './viewEvent';

export interface Cursor {
  readonly at: number;
  readonly step: number;
}

/** Milliseconds of computing after which somebody else has a turn. */
const SLICE_MILLIS = 8;

/**
 * The run that is looked at, with the branches beside it, while they are being computed: the run itself first, then
 * the others, which can then take over its past.
 */
export class OpenRun {
  readonly history: History;
  /** Of the breakpoints that are set. */
  hits: Hits;
  /** By the names of their branches, as far as they have been begun. */
  private readonly begun: Map<string, History>;
  private readonly ahead: { readonly name: string; readonly actions: readonly UserAction[] }[];
  /** What is being computed; null = everything has been. */
  private underway: History | null;
  private readonly lesson: GrowingLesson;
  /** Events in a slice. The clock decides how many are computed at once, never what happens in them. */
  private slice = 200;
  private settle: () => void = () => {};
  /** Resolves when everything has been computed. */
  readonly whole = new Promise<void>((resolve) => {
    this.settle = resolve;
  });

  constructor(
    private readonly runs: Runs,
    private readonly input: RunInput,
    { branch, others, breaks }: Opening,
  ) {
    this.history = runs.begin(input.actions);
    this.hits = new Hits(breaks);
    this.begun = new Map([[branch, this.history]]);
    for (const [name, actions] of Object.entries(others)) {
      const known = runs.known(actions);
      if (known !== null) this.begun.set(name, known);
    }
    this.ahead = [
      ...Object.entries(others).map(([name, actions]) => ({ name, actions })),
      ...mentioned(input).map((letter) => ({ name: '', actions: ownActions(input, letter) })),
    ];
    this.lesson = new GrowingLesson(this.history, this.branchOf);
    this.underway = this.history;
    this.pass();
  }

  get isComplete(): boolean {
    return this.underway === null;
  }

  /** Computes some more. */
  grow(): void {
    if (this.underway === null) return;
    // Breakpoints are looked for in what there is, before any of it is forgotten.
    if (this.hits.read(this.history) && !this.underway.isComplete) {
      const from = performance.now();
      this.underway.extend(this.slice);
      const pace = SLICE_MILLIS / Math.max(0.1, performance.now() - from);
      this.slice = Math.ceil(this.slice * Math.min(2, Math.max(0.1, pace)));
    }
    this.pass();
  }

  /** A run that goes on elsewhere has gone on: there is more to compute. */
  goOn(history: History): void {
    if (!history.isComplete) this.underway ??= history;
  }

  /** Whether everything has been computed that a step of the lesson shows: messages also arrive after it. */
  hasScene(step: number): boolean {
    if (this.history.isComplete) return true;
    const stop = this.lesson.steps(false)[step]?.at ?? null;
    const hasFlights = this.input.scenario.lesson[step]?.scene?.fly.length !== 0;
    return stop !== null && this.history.computedUntil >= stop + (hasFlights ? LONGEST_FLIGHT : 0);
  }

  /** Whether its numbers are known as well, and when its question is answered. */
  hasStep(step: number): boolean {
    const [written, found] = [this.input.scenario.lesson[step], this.lesson.steps(false)[step]];
    if (this.isComplete || written === undefined || found === undefined) return true;
    return isWhole(written, found) && this.hasScene(step);
  }

  /** Goes on to the next branch when one has been computed. */
  private pass(): void {
    while (this.underway?.isComplete === true && this.hits.read(this.history)) {
      const next = this.ahead.shift();
      this.underway = next === undefined ? null : this.runs.begin(next.actions);
      if (next !== undefined && next.name !== '' && this.underway !== null)
        this.begun.set(next.name, this.underway);
    }
    if (this.underway === null) this.settle();
  }

  /** The run of some actions, computed to its end if need be; without any the one that is looked at. */
  branch(actions: readonly UserAction[] | undefined): History {
    return actions === undefined ? this.history : this.runs.open(actions);
  }

  /** A ready-made branch of the scenario by its letter; A is the run without anything done to it. */
  readonly branchOf = (letter: string | undefined): History | null =>
    letter === undefined ? null : this.runs.open(ownActions(this.input, letter));

  /** Somebody else is looked at now: nobody has to wait for the rest. */
  leave(): void {
    this.settle();
  }

  get failure(): Failure | null {
    return failureOf(this.history);
  }

  /** As far as one can go now. */
  get frontier(): Cursor {
    const at = Math.max(0, this.history.computedUntil);
    return { at, step: this.history.stepAt(at) };
  }

  /** What is known by now. */
  get view(): RunView {
    const { history } = this;
    const isComplete = this.isComplete && this.input.now === undefined;
    const timelines = [...this.begun].map(([name, run]) => [name, run.timeline] as const);
    const { closing } = this.input.scenario;
    this.hits.read(this.history);
    return {
      computedUntil: Math.max(0, history.computedUntil),
      isComplete,
      end: { at: history.endAt, step: history.length },
      failure: this.failure,
      timelines: Object.fromEntries(timelines),
      lesson: {
        steps: this.lesson.steps(isComplete),
        poster: this.find('poster', { at: 0, step: 0 }),
        ...(isComplete &&
          closing !== null && { closing: resolveFacts(history, this.branchOf, closing.facts) }),
      },
      hits: [...this.hits.found],
      ...(history.refused.length > 0 && { refused: history.refused }),
    };
  }

  /** Where a target lies as seen from a cursor; null = the run has not been computed so far. */
  find(to: SeekTarget, cursor: Cursor): Cursor | null {
    const { history } = this;
    const { step } = cursor;
    const { isComplete, length } = history;
    if (typeof to === 'object') {
      if ('lessonStep' in to) return this.momentOf(this.input.scenario.lesson[to.lessonStep]?.stop);
      if ('at' in to) return this.between(to.at, to.step);
      return to.step <= length || isComplete ? this.behind(to.step) : null;
    }
    switch (to) {
      case 'poster':
        return this.momentOf(this.input.scenario.poster);
      case 'here':
        return cursor;
      case 'start':
        return this.between(0);
      case 'end':
        return isComplete ? { at: history.computedUntil, step: length } : null;
      case 'nextRaw':
        return step < length || isComplete ? this.behind(step + 1) : null;
      case 'previousRaw':
        return this.behind(step - 1);
      case 'next':
        return this.visibleFrom(step, 1) ?? (isComplete ? this.behind(length) : null);
      case 'previous':
        return this.visibleFrom(step - 2, -1) ?? this.behind(0);
    }
  }

  private between(time: number, behind = Number.POSITIVE_INFINITY): Cursor | null {
    const { history } = this;
    const last = history.isComplete ? history.computedUntil : history.endAt;
    const at = Math.min(Math.max(0, Math.round(time)), last);
    const isKnown = history.isComplete || at <= history.computedUntil;
    return isKnown ? { at, step: Math.min(behind, history.stepAt(at)) } : null;
  }

  /** A moment that never comes is looked for in the frame that the scenario opens with. */
  private momentOf(ref: MomentRef | undefined): Cursor | null {
    const { history } = this;
    const found = ref === undefined ? null : resolveMoment(history, ref);
    if (found !== null) return this.between(found.at);
    if (!history.isComplete) return null;
    return this.between(resolveMoment(history, this.input.scenario.poster)?.at ?? 0);
  }

  private behind(step: number): Cursor {
    const inside = Math.min(Math.max(0, step), this.history.length);
    return { at: this.history.timeOf(inside), step: inside };
  }

  /** Cursor behind the nearest visible event from position `id` on, in a direction. */
  private visibleFrom(id: number, direction: 1 | -1): Cursor | null {
    const { history } = this;
    const { events, detailed } = history.isLong
      ? history.timeline
      : { events: null, detailed: null };
    // Hours of heartbeats are not computed again to see that nothing happens in them.
    if (events !== null && detailed === undefined) {
      const next =
        direction > 0 ? events.find((one) => one.id >= id) : events.findLast((one) => one.id <= id);
      return next === undefined ? null : this.behind(next.id + 1);
    }
    for (let i = id; i >= 0 && i < history.length; i += direction) {
      const event = history.event(i);
      if (event !== undefined && viewEvent(event).visible) return this.behind(i + 1);
    }
    return null;
  }
}

/** Letters of the ready-made branches that the lesson speaks of. */
function mentioned({ scenario }: RunInput): readonly string[] {
  const letters = JSON.stringify(scenario.lesson).matchAll(/"branch":"([A-D])"/g);
  return [...new Set([...letters].map(([, letter]) => letter ?? 'A'))];
}

/** What is done in a ready-made branch. */
function ownActions({ scenario }: RunInput, letter: string): readonly UserAction[] {
  return letter === 'A' ? [] : (scenario.branches[letter.charCodeAt(0) - 66]?.actions ?? []);
}

function failureOf({ failure, excess }: History): Failure | null {
  if (failure === null) return null;
  const { message, event } = failure;
  return { message, event: viewEvent({ ...event, notes: [] }), at: event.at, excess };
}

/** Every event of a run at which one of the conditions is met, as far as the run has been read. */
export class Hits {
  readonly found: BreakHit[] = [];
  private lookedAt = 0;
  private committed = 0;

  constructor(private readonly specs: readonly BreakSpec[]) {}

  /** Reads on, but no more than one page that was forgotten. Returns whether it has read all there is. */
  read(history: History): boolean {
    if (this.specs.length === 0) return true;
    const { violations } = history.last.witness as {
      readonly violations: readonly { readonly events: readonly number[] }[];
    };
    const broken = new Set(violations.map(({ events }) => events.at(-1)));
    for (const event of history.all(this.lookedAt)) {
      const reached = commitOf(event);
      const advances = reached > this.committed;
      this.committed = Math.max(this.committed, reached);
      this.specs.forEach((spec, i) => {
        const meets =
          spec.kind === 'commit'
            ? advances
            : spec.kind === 'invariant'
              ? broken.has(event.id)
              : noted(event, spec);
        if (meets)
          this.found.push({
            spec: i,
            event: event.id,
            at: event.at,
            label: viewEvent(event).label,
          });
      });
      this.lookedAt += 1;
      if (!history.holds(this.lookedAt)) return false;
    }
    return true;
  }
}

function commitOf(event: SimEvent): number {
  return event.notes.reduce(
    (most, { reason, data }) => (reason === 'commit' ? Math.max(most, Number(data.to)) : most),
    0,
  );
}

function noted(event: SimEvent, spec: BreakSpec): boolean {
  return event.notes.some(({ reason, about, data }) => {
    switch (spec.kind) {
      case 'leader':
        return reason === 'role' && data.to === 'leader';
      case 'failed':
        return reason === 'answer' && data.outcome !== 'ok';
      case 'state':
        return reason === 'role' && memberId(about) === spec.entity && data.to === spec.state;
      default:
        return false;
    }
  });
}
