/** `ActiveRun`: computes the viewed run and its lesson's branches in slices, and resolves its lesson. */

import type { BranchCache } from '../../player/branchCache';
import { BreakpointScanner } from '../../player/breakpoints';
import { toEventView } from '../../player/eventView';
import { type History, ReadInterruptedError } from '../../player/history';
import type { RunPosition } from '../../player/moments';
import { startsTraffic } from '../../player/samples/sampleLog';
import { hasSteadyTraffic } from '../../player/samples/userTotals';
import { findMomentPosition, resolveRunTarget } from '../../player/seek';
import type { RunInput, UserAction } from '../../scenario/format/types';
import { isPlayground } from '../../scenario/run/runEnd';
import { isMadeForTouch } from '../../scenario/run/touch';
import { memoizeByIdentity } from '../../sim/base/kernel/memoize';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';
import type { TimelineView } from '../../sim/kube/contract/contract';
import { readTraffic } from '../../sim/nodes/kube-proxy/users';
import {
  isFullyResolved,
  LessonResolver,
  MAX_FLIGHT_MICROS,
  resolveFacts,
} from '../lessons/lessonResolver';
import type { OpenOptions, RunFailure, RunView, SeekTarget } from '../protocol/types';

/**
 * A run that is computed on demand stays this far ahead of the cursor, so that stepping and playback
 * start at once. It is topped up only when half is used, to spare a report for every frame.
 */
const LOOKAHEAD_MICROS = 4 * SECOND;
const START: RunPosition = { at: 0, eventCount: 0 };

/**
 * The viewed run and the preset branches that its lesson refers to, while they are computed. The
 * viewed run comes first, so that the others can inherit its prefix.
 */
export class ActiveRun {
  readonly history: History;
  breakpoints: BreakpointScanner;
  /** See `OpenOptions`. */
  omitsHiddenEvents = false;
  /** The actions of the preset branches that have yet to be computed. */
  private readonly pendingBranches: (readonly UserAction[])[];
  /** The history being computed; null when all are complete. */
  private computingHistory: History | null;
  private readonly lesson: LessonResolver;
  /** How far the viewed run is needed. The preset branches are needed once it is complete. */
  private neededUntil: Micros;
  private resolveCompleted: () => void = () => {};
  /** Resolves when the run and its lesson's branches are computed. */
  readonly completed = new Promise<void>((resolve) => {
    this.resolveCompleted = resolve;
  });

  constructor(
    private readonly branchCache: BranchCache,
    private readonly input: RunInput,
    { breaks, computesOnDemand }: OpenOptions,
  ) {
    const isOnDemand = computesOnDemand && breaks.length === 0 && waitsForUser(input);
    this.neededUntil = isOnDemand ? 0 : Number.POSITIVE_INFINITY;
    this.history = branchCache.getOrCreate(input.actions);
    // Each fresh start of a picture with tries would otherwise leave a long run in memory.
    if (input.scenario.tries && input.actions.at(-1)?.isTouch)
      branchCache.dropLargerRuns(this.history);
    this.breakpoints = new BreakpointScanner(breaks);
    this.pendingBranches = getMentionedBranches(input).map((letter) =>
      getPresetBranchActions(input, letter),
    );
    this.lesson = new LessonResolver(this.history, this.getPresetBranch);
    this.computingHistory = this.history;
    this.advanceToNextBranch();
  }

  get isComplete(): boolean {
    return this.computingHistory === null;
  }

  /** Whether the run is unfinished, but computed as far as it is needed. */
  private get isIdle(): boolean {
    if (!this.history.isComplete) return this.history.computedUntil >= this.neededUntil;
    // Touches can extend a run by hours, through which the preset branches need not follow.
    return !this.isComplete && !this.isWhollyNeeded && isMadeForTouch(this.input);
  }

  get isWhollyNeeded(): boolean {
    return this.neededUntil === Number.POSITIVE_INFINITY;
  }

  get needsComputing(): boolean {
    return !this.isComplete && !this.isIdle;
  }

  /** Notes that the run is needed up to a time; without one, whole and with its branches. */
  require(until = Number.POSITIVE_INFINITY): void {
    this.neededUntil = Math.max(this.neededUntil, until);
  }

  lookAheadFrom(at: Micros): void {
    // Captions ask for their own future, which the next touch may discard at any moment.
    if (this.input.actions.at(-1)?.isTouch) return;
    if (this.history.computedUntil < at + LOOKAHEAD_MICROS / 2) this.require(at + LOOKAHEAD_MICROS);
  }

  /** Resolves the target at which the run is opened. Until that succeeds, more of the run is needed. */
  approach(to: SeekTarget): RunPosition | null {
    const target = this.resolveTarget(to, START);
    if (target === null) this.require(this.history.computedUntil + 1);
    else this.lookAheadFrom(target.at);
    return target;
  }

  computeSlice(): void {
    if (this.computingHistory === null) return;
    // Scan for breakpoints first, before any events are discarded.
    if (this.breakpoints.scan(this.history)) this.computingHistory.extendBySlice();
    this.advanceToNextBranch();
  }

  /** Resumes computing after a live run was extended. */
  resume(history: History): void {
    if (!history.isComplete) this.computingHistory ??= history;
  }

  /**
   * Whether everything that a lesson step shows has been computed, including messages that arrive
   * after its stop.
   */
  hasScene(index: number): boolean {
    if (this.history.isComplete) return true;
    const stop = this.lesson.resolveLessonSteps(false)[index]?.at ?? null;
    const hasFlights = this.input.scenario.lesson[index]?.scene?.fly.length !== 0;
    return (
      stop !== null && this.history.computedUntil >= stop + (hasFlights ? MAX_FLIGHT_MICROS : 0)
    );
  }

  /** Whether the step's scene, facts and reveal time are all known. */
  hasLessonStep(index: number): boolean {
    const [lessonStep, resolved] = [
      this.input.scenario.lesson[index],
      this.lesson.resolveLessonSteps(false)[index],
    ];
    if (this.isComplete || lessonStep === undefined || resolved === undefined) return true;
    return isFullyResolved(lessonStep, resolved) && this.hasScene(index);
  }

  /** Moves on to the next branch when the current one is complete. */
  private advanceToNextBranch(): void {
    while (this.computingHistory?.isComplete === true && this.breakpoints.scan(this.history)) {
      const next = this.pendingBranches.shift();
      this.computingHistory = next === undefined ? null : this.branchCache.getOrCreate(next);
    }
    if (this.computingHistory === null) this.resolveCompleted();
  }

  /**
   * Returns the complete run for some actions, or the viewed run if `actions` is undefined. While
   * that run is incomplete, each call computes a slice of it and throws `ReadInterruptedError`.
   */
  branch(actions: readonly UserAction[] | undefined): History {
    if (actions === undefined) return this.history;
    const history = this.branchCache.getOrCreate(actions);
    if (history === this.history) this.require();
    if (!history.isComplete) history.extendBySlice();
    if (!history.isComplete) throw new ReadInterruptedError();
    return history;
  }

  /**
   * Returns one of the scenario's preset branches by letter. A is the run without any user actions.
   */
  readonly getPresetBranch = (letter: string | undefined): History | null =>
    letter === undefined
      ? null
      : this.branchCache.getComplete(getPresetBranchActions(this.input, letter));

  /** Called when another run is opened, so that callers stop waiting for this one. */
  abandon(): void {
    this.resolveCompleted();
  }

  get failure(): RunFailure | null {
    return getRunFailure(this.history);
  }

  /** The furthest position that has been computed. */
  get furthestPosition(): RunPosition {
    const at = Math.max(0, this.history.computedUntil);
    return { at, eventCount: this.history.getEventCountAt(at) };
  }

  /** What is known of the run so far. */
  get view(): RunView {
    const { timeline } = this.history;
    return this.buildView(this.omitsHiddenEvents ? omitHiddenEvents(timeline) : timeline);
  }

  /** `timeline` may be that of an earlier view. */
  buildView(timeline: TimelineView): RunView {
    const { history } = this;
    const isComplete = this.isComplete && this.input.now === undefined;
    const { summary } = this.input.scenario;
    const traffic = readTraffic(history.latestWorld.entities);
    const hasUsers = startsTraffic(history.input) || hasSteadyTraffic(traffic);
    this.breakpoints.scan(this.history);
    return {
      computedUntil: Math.max(0, history.computedUntil),
      isComplete,
      ...(this.isIdle && { isIdle: true }),
      end: { at: history.endAt, eventCount: history.length },
      failure: this.failure,
      timeline,
      lesson: {
        steps: this.lesson.resolveLessonSteps(isComplete),
        openingCursor: this.resolveTarget('poster', START),
        ...(isComplete &&
          summary !== null && {
            summary: resolveFacts(history, this.getPresetBranch, summary.facts),
          }),
      },
      breakpoints: [...this.breakpoints.hits],
      ...(history.refusedInputs.length > 0 && { refusedInputs: history.refusedInputs }),
      ...(hasUsers && { hasUsers }),
    };
  }

  /**
   * Resolves a seek target relative to a cursor; null if the run has not been computed that far.
   */
  resolveTarget(to: SeekTarget, cursor: RunPosition): RunPosition | null {
    const { lesson, poster } = this.input.scenario;
    if (to === 'poster') return findMomentPosition(this.history, poster, poster);
    if (typeof to === 'object' && 'lessonStep' in to)
      return findMomentPosition(this.history, lesson[to.lessonStep]?.stop, poster);
    return resolveRunTarget(this.history, to, cursor);
  }
}

/**
 * Whether the run has no story of its own, whose course the timeline would show in advance. What
 * happens in a playground, in a Kubernetes lab or after a touch is up to the user's next action.
 */
function waitsForUser(input: RunInput): boolean {
  const { scenario, now } = input;
  if (now === undefined && isMadeForTouch(input)) return true;
  if (now !== undefined || scenario.lesson.length > 0 || scenario.cluster.kube === null)
    return false;
  return scenario.lab !== undefined || isPlayground(scenario);
}

/** An unchanged list keeps its identity, so that it is not compared again when it is sent. */
const getVisibleEvents = memoizeByIdentity((events: TimelineView['events']) =>
  events.filter(({ visible }) => visible),
);

function omitHiddenEvents(timeline: TimelineView): TimelineView {
  return { ...timeline, events: getVisibleEvents(timeline.events) };
}

/** Returns the letters of the preset branches that the lesson refers to. */
function getMentionedBranches({ scenario }: RunInput): readonly string[] {
  const letters = JSON.stringify([scenario.lesson, scenario.summary?.facts]).matchAll(
    /"branch":"([A-D])"/g,
  );
  return [...new Set([...letters].map(([, letter]) => letter ?? 'A'))];
}

function getPresetBranchActions({ scenario }: RunInput, letter: string): readonly UserAction[] {
  return letter === 'A' ? [] : (scenario.branches[letter.charCodeAt(0) - 66]?.actions ?? []);
}

export function getRunFailure({ failure, limitReport }: History): RunFailure | null {
  if (failure === null) return null;
  const { message, event } = failure;
  return {
    message,
    event: toEventView({ ...event, notes: [] }),
    at: event.at,
    excess: limitReport,
  };
}
