/** The player that runs the simulation in the caller's thread. */

import { getFeed, getMilestones } from '../explain/feed/feed';
import './explainers';
import { observeCluster } from '../diagnosis/observeCluster';
import { loadNarrator } from '../explain/captions/narrators';
import { loadChangeMarker } from '../explain/standing-changes/changeMarker';
import { BranchCache, type PlayerQueryContext } from '../player/branchCache';
import { BreakpointScanner } from '../player/breakpoints';
import { toEventView } from '../player/eventView';
import { type History, ReadInterruptedError } from '../player/history';
import type { RunPosition } from '../player/moments';
import { nextTask } from '../player/nextTask';
import type { RunLimits } from '../player/runLimits';
import type { StoredStartLoader } from '../player/stored-start/loadStoredStart';
import { PANEL_MACHINES } from '../scenario/format/panelMachines';
import type { RunInput, UserAction } from '../scenario/format/types';
import { isMadeForTouch } from '../scenario/run/touch';
import { isSameJson } from '../sim/base/kernel/json';
import { loadComponents } from '../sim/cluster/assembly/registry';
import type { ViewObject } from '../sim/cluster/inspection/viewObject';
import type { ClusterWorld } from '../sim/kube/contract/contract';
import type { CoreQueryName, LazyQueryName } from './lazyQueries';
import { PENDING_STEP } from './lessons/lessonResolver';
import type {
  CursorMove,
  Frame,
  OpenOptions,
  OpenResult,
  PacedAdvance,
  Player,
  PlayerListener,
  Queries,
  QueryName,
} from './protocol/types';
import { ActiveRun } from './run/activeRun';
import { BackgroundWork } from './run/backgroundWork';
import type { ComparedRuns } from './run/comparedRuns';
import type { EventPacer } from './run/eventPacer';
import { findCalmEnd } from './run/findCalmEnd';
import { FrameBuilder } from './run/frameBuilder';
import type { HeadStart } from './run/headStart';

type QueryHandler<Q extends QueryName> = (
  request: Queries[Q]['request'],
) => Queries[Q]['response'] | Promise<Queries[Q]['response']>;
type QueryHandlers = { [Q in QueryName]: QueryHandler<Q> };

/** Queries that need the complete run. */
const WHOLE_RUN_QUERIES: ReadonlySet<QueryName> = new Set<QueryName>([
  'answer',
  'checksumMismatch',
  'lesson',
  'missedActions',
  'realCluster',
  'timeline',
  'trace',
  'traceHash',
]);

/** Queries that are answered at once, for a view that shows the run's future as it is computed. */
const FUTURE_QUERIES: ReadonlySet<QueryName> = new Set<QueryName>([
  'breaks',
  'chain',
  'charts',
  'notes',
  'objectLife',
]);

/**
 * A run that completes within this time is opened whole, so that its timeline does not visibly grow
 * for a few frames.
 */
const COMPLETE_RUN_BUDGET_MS = 40;
const MIN_BRANCH_BUDGET_MS = 3;
/** If reaching the target takes longer than this, the run opens at its start. */
const MAX_OPEN_WAIT_MS = 250;
/**
 * After an action, the old frame stays longer: an empty cluster at time 0 would look like the
 * action's result.
 */
const MAX_BRANCH_WAIT_MS = 5_000;

let captionQueries: typeof import('./queryCaptions') | undefined;
let lazyQueries: typeof import('./lazyQueries') | undefined;

/** The reference player: everything runs in the caller's thread. */
export class InProcessPlayer implements Player {
  private branchCache: BranchCache | null = null;
  private run: ActiveRun | null = null;
  private cursor: RunPosition = { at: 0, eventCount: 0 };
  private readonly frames = new FrameBuilder();
  private comparison: ComparedRuns | null = null;
  private world: ClusterWorld | null = null;
  /** Null until the run has been opened for a listener. */
  private background: BackgroundWork | null = null;
  private hasOpened = false;
  private omitsHiddenEvents = false;
  /** The active event-by-event playback; null after a seek. */
  private pacer: EventPacer | null = null;
  /** Counts opened runs, so that work for a run stops when the next one opens. */
  private openCount = 0;
  /** Counts the cursor's moves to another page, so that work for the previous one stops. */
  private detailCount = 0;

  constructor(
    private readonly bounds?: RunLimits,
    private readonly loadStoredStart?: StoredStartLoader,
    /** Called with the loading of a new scenario's code and data, which cannot report progress. */
    private readonly onLoading?: (loading: Promise<unknown>) => void,
  ) {}

  /** Whether the user is waiting for the run to reach its first target, so that other work should wait. */
  get isAwaitingTarget(): boolean {
    return this.background?.isAwaitingTarget === true;
  }

  /**
   * Runs an input to its end and puts the cursor at the start. For callers that show nothing in the
   * meantime.
   */
  async load(input: RunInput): Promise<Frame> {
    const run = await this.startRun(input, {
      at: 'start',
      branch: 'A',
      otherBranches: {},
      breaks: [],
    });
    while (!run.isComplete) run.computeSlice();
    return this.buildFrame(run.resolveTarget('start', this.cursor), true);
  }

  /** Computes as much of a run as the first two steps of its lesson need, or else its poster. */
  async computeHeadStart(input: RunInput): Promise<HeadStart> {
    const run = await this.startRun(input, {
      at: 'start',
      branch: 'A',
      otherBranches: {},
      breaks: [],
    });
    const hasScenes = input.scenario.figure !== null;
    // Without a figure, Next plays the run itself, so only the first step is needed.
    const first = hasScenes ? [0, 1] : [0];
    while (!first.every((lessonStep) => run.hasLessonStep(lessonStep))) run.computeSlice();
    const target = input.scenario.lesson.length > 0 ? { lessonStep: 0 } : 'poster';
    while (!run.isComplete && run.resolveTarget(target, this.cursor) === null) run.computeSlice();
    const frame = this.buildFrame(run.resolveTarget(target, this.cursor), true);
    const [panel = 'cluster'] = input.scenario.panels;
    const machine = input.scenario.tries && PANEL_MACHINES[panel];
    // How much further the run was computed depends on the machine, so it is omitted.
    return {
      frame: { ...frame, end: { ...frame.end, eventCount: frame.eventCount } },
      steps: run.view.lesson.steps.map((step, i) => (first.includes(i) ? step : PENDING_STEP)),
      scenes: hasScenes
        ? await Promise.all(first.map((lessonStep) => this.query('scene', { lessonStep })))
        : [],
      ...(input.scenario.tries && { captions: await this.readOpeningCaptions(run) }),
      ...(machine && { statechart: await this.query('foldedChart', { machine }) }),
    };
  }

  private async readOpeningCaptions(run: ActiveRun): Promise<Queries['captions']['response']> {
    const [panel = 'cluster'] = run.history.input.scenario.panels;
    const { lookaheadMicros } = await this.query('captions', { panel, after: -1, until: 0 });
    const until = Math.min(this.cursor.at + lookaheadMicros, run.history.endAt);
    while (!run.isComplete && run.history.computedUntil < until) run.computeSlice();
    for (;;) {
      const batch = await this.query('captions', { panel, after: -1, until });
      if (batch.readUntil >= Math.min(until, run.history.endAt)) return batch;
    }
  }

  /**
   * Computes a run until another one is opened. If that is the same run, the computed part is
   * reused.
   */
  async precompute(input: RunInput): Promise<void> {
    const { tries, panels, cluster } = input.scenario;
    // The first touch needs the narrator. Its query loads it again, and reports a failure.
    if (tries && panels[0]) loadNarrator(panels[0], cluster).catch(() => undefined);
    const run = await this.startRun(input, {
      at: 'start',
      branch: 'A',
      otherBranches: {},
      breaks: [],
      computesOnDemand: true,
    });
    for (run.approach('poster'); run === this.run && run.needsComputing; run.approach('poster')) {
      run.computeSlice();
      await nextTask();
    }
  }

  async open(input: RunInput, options: OpenOptions, listener: PlayerListener): Promise<OpenResult> {
    this.omitsHiddenEvents = options.omitsHiddenEvents === true;
    const isBranch = this.hasOpened && this.branchCache?.matchesScenario(input) === true;
    const run = await this.startRun(input, options);
    this.hasOpened = true;
    const since = performance.now();
    const wait = isBranch && !options.isReplay ? MAX_BRANCH_WAIT_MS : MAX_OPEN_WAIT_MS;
    const timeout = options.waitForTarget ? Number.POSITIVE_INFINITY : wait;
    let target = run.approach(options.at);
    const from = run.history.computedUntil;
    // The user is waiting for an action's result, so give up as soon as the run falls behind.
    const getBudget = () =>
      isBranch
        ? Math.max(MIN_BRANCH_BUDGET_MS, COMPLETE_RUN_BUDGET_MS * getProgress(run.history, from))
        : COMPLETE_RUN_BUDGET_MS;
    const needsOnlyTarget = isMadeForTouch(input);
    while (run.needsComputing && !(needsOnlyTarget && target !== null)) {
      if (performance.now() - since > (target === null ? timeout : getBudget())) break;
      run.computeSlice();
      target ??= run.approach(options.at);
      await nextTask();
      this.assertCurrent(run);
    }
    // A replay shows how far it has got. Going back to the start of a stored run would cost time.
    const interim = target ?? (options.isReplay ? run.furthestPosition : null);
    const frame = this.buildFrame(interim ?? run.resolveTarget('start', this.cursor), true);
    const { view } = run;
    const pending = target === null ? { to: options.at, since, timeline: view.timeline } : null;
    // While a run has no frame but its start, the caller may show a stored picture instead.
    if (target === null) this.frames.reset();
    this.background = new BackgroundWork(run, (grown) => listener.onProgress(grown), pending);
    this.background.resume();
    // Compare is on offer from now on. A load that fails is tried again, and reported, at its press.
    if (input.actions.at(-1)?.isTouch && input.scenario.lab === undefined)
      import('./run/comparedRuns').catch(() => undefined);
    const shown = (await this.comparison?.addFrames(frame)) ?? frame;
    return { frame: shown, run: view, isTargetPending: target === null };
  }

  async seek(to: CursorMove, within = Number.POSITIVE_INFINITY): Promise<Frame> {
    const frame = await this.moveCursor(to, within);
    return this.comparison?.addFrames(frame) ?? frame;
  }

  private async moveCursor(to: CursorMove, within: number): Promise<Frame> {
    const run = this.requireRun();
    if (to === 'computed') {
      const target = run.resolveTarget(this.background?.pendingTarget?.to ?? 'here', this.cursor);
      return this.buildFrame(target ?? run.furthestPosition, false);
    }
    if (this.background !== null) this.background.pendingTarget = null;
    if (typeof to === 'object' && 'screenMillis' in to) return this.advancePaced(run, to);
    this.pacer = null;
    const target = run.resolveTarget(to, this.cursor) ?? run.furthestPosition;
    const frame = this.buildFrame(
      target.at <= within ? target : run.resolveTarget({ at: within }, target),
      false,
    );
    const findsCalmEnd = typeof to === 'object' && 'findsCalmEnd' in to;
    return findsCalmEnd ? { ...frame, calmUntil: findCalmEnd(run.history, frame) } : frame;
  }

  async query<Q extends QueryName>(
    name: Q,
    request: Queries[Q]['request'],
  ): Promise<Queries[Q]['response']> {
    const run = this.requireRun();
    const hidesFuture = name === 'charts' && (request as Queries['charts']['request']).hidesFuture;
    if (WHOLE_RUN_QUERIES.has(name) || (FUTURE_QUERIES.has(name) && !hidesFuture)) {
      run.require();
      this.background?.resume();
    }
    if (WHOLE_RUN_QUERIES.has(name)) {
      await run.completed;
      this.assertCurrent(run);
    }
    if (name === 'scene') {
      const { lessonStep } = request as Queries['scene']['request'];
      while (!run.hasScene(lessonStep)) {
        await nextTask();
        this.assertCurrent(run);
      }
    }
    return this.answer(run, name, request);
  }

  async follow(newActions: readonly UserAction[], now: number): Promise<void> {
    const history = this.branchCache?.follow(newActions, now) ?? null;
    if (history === null) return;
    this.run?.resume(history);
    this.background?.resume();
  }

  close(): void {
    this.abandonRun();
    this.run = null;
    this.branchCache = null;
    this.openCount += 1;
    this.frames.reset();
    this.closeComparison();
  }

  private closeComparison(): void {
    this.comparison?.close();
    this.comparison = null;
  }

  /** Runs a query's handler, again and again while it interrupts itself to let other work run. */
  private async answer<Q extends QueryName>(
    run: ActiveRun,
    name: Q,
    request: Queries[Q]['request'],
  ): Promise<Queries[Q]['response']> {
    const { background } = this;
    let hasExtended = false;
    const handle = this.getHandler(name, () => {
      hasExtended = true;
      background?.onSlice();
    });
    try {
      for (;;) {
        try {
          return await handle(request);
        } catch (error) {
          if (!(error instanceof ReadInterruptedError)) throw error;
        }
        await nextTask();
        this.assertCurrent(run);
      }
    } finally {
      if (hasExtended) background?.finish();
      else background?.resume();
    }
  }

  /** A lazy handler keeps the cursor at which it was asked. */
  private getHandler<Q extends QueryName>(name: Q, onExtended: () => void): QueryHandler<Q> {
    // The casts are safe: the name determines the types, and a query that is not core is lazy.
    const coreHandler = (this.coreHandlers as Partial<QueryHandlers>)[name];
    if (coreHandler !== undefined) return coreHandler;
    const context = { ...this.getQueryContext(), onExtended };
    return async (request) => {
      lazyQueries ??= await import('./lazyQueries');
      const response = await lazyQueries.runLazyQuery(
        context,
        name as LazyQueryName,
        request as never,
      );
      return response as Queries[Q]['response'];
    };
  }

  /** Plays event by event. At `until`, messages return to their true positions. */
  private async advancePaced(
    run: ActiveRun,
    { screenMillis, until }: PacedAdvance,
  ): Promise<Frame> {
    const { EventPacer } = await import('./run/eventPacer');
    this.assertCurrent(run);
    this.pacer ??= new EventPacer(run.history, this.cursor);
    const { pacer } = this;
    pacer.advance(screenMillis);
    const { cursor } = pacer;
    if (cursor.at < until)
      return this.buildFrame(cursor, false, (objects) => pacer.positionMessages(objects));
    this.pacer = null;
    return this.buildFrame(run.resolveTarget({ at: until }, this.cursor), false);
  }

  private async startRun(input: RunInput, options: OpenOptions): Promise<ActiveRun> {
    this.openCount += 1;
    const ticket = this.openCount;
    const isNewScenario = this.branchCache?.matchesScenario(input) !== true;
    const loading = Promise.all([
      isNewScenario ? this.loadStoredStart?.(input) : null,
      loadComponents(input.scenario.cluster, [input, options.otherBranches]),
      input.actions.length > 0 && loadChangeMarker(input),
    ]);
    if (isNewScenario) this.onLoading?.(loading);
    const [storedStart, modules] = await loading;
    if (ticket !== this.openCount) throw new SupersededError();
    // Branches of one scenario share their prefix, so they are kept together.
    if (isNewScenario || this.branchCache === null)
      this.branchCache = new BranchCache(
        input.scenario,
        input.seed,
        modules,
        this.bounds,
        getLiveState(input, options),
        storedStart,
      );
    this.branchCache.extendedUntil = input.until;
    if (isNewScenario || !isSameJson(input.actions, this.run?.history.input.actions))
      this.closeComparison();
    this.abandonRun();
    this.run = new ActiveRun(this.branchCache, input, options);
    this.run.omitsHiddenEvents = this.omitsHiddenEvents;
    this.cursor = { at: 0, eventCount: 0 };
    this.world = null;
    this.pacer = null;
    return this.run;
  }

  private abandonRun(): void {
    this.run?.abandon();
    this.background?.stop();
    this.background = null;
  }

  /**
   * After a far seek, recomputes the events that the timeline lists around the cursor. It starts after
   * the frame is sent and takes one page at a time, so that neither this seek nor the next waits for it.
   */
  private async loadTimelineDetail(run: ActiveRun): Promise<void> {
    this.detailCount += 1;
    const ticket = this.detailCount;
    for (let pages = 0; ; pages += 1) {
      await nextTask();
      if (run !== this.run || ticket !== this.detailCount) return;
      if (run.history.loadTimelineDetail()) continue;
      if (pages > 0) this.background?.report();
      return;
    }
  }

  private requireRun(): ActiveRun {
    if (this.run === null) throw new Error('open a run first');
    return this.run;
  }

  private assertCurrent(run: ActiveRun): void {
    if (run !== this.run) throw new SupersededError();
  }

  private buildFrame(
    cursor: RunPosition | null,
    isComplete: boolean,
    move?: (objects: Map<string, ViewObject>) => void,
  ): Frame {
    const run = this.requireRun();
    const { history } = run;
    this.cursor = cursor ?? this.cursor;
    const { at, eventCount } = this.cursor;
    const hasOtherDetail = history.setCursor(eventCount);
    run.lookAheadFrom(at);
    this.background?.resume();
    this.world = history.worldAt(eventCount);
    // When a run is opened, the caller gets this view in the result instead.
    if (hasOtherDetail && !isComplete) this.background?.report();
    if (hasOtherDetail) void this.loadTimelineDetail(run);
    if (isComplete) this.frames.reset();
    return this.frames.build(history, { at, eventCount }, move);
  }

  private getQueryContext(): PlayerQueryContext {
    const run = this.requireRun();
    const { history } = run;
    return {
      history,
      world: this.world ?? history.worldAt(this.cursor.eventCount),
      at: this.cursor.at,
      eventCount: this.cursor.eventCount,
      getPresetBranch: run.getPresetBranch,
      branch: (actions) => run.branch(actions),
      isAbandoned: () =>
        run !== this.run && !isSameJson(this.run?.history.input.actions, history.input.actions),
    };
  }

  private readonly coreHandlers: Pick<QueryHandlers, CoreQueryName> = {
    compute: async ({ until = Number.POSITIVE_INFINITY }) => {
      this.requireRun().require(until);
      await this.background?.computeUntil(until);
      return null;
    },
    captions: async (request) => {
      const run = this.requireRun();
      captionQueries ??= await import('./queryCaptions');
      return captionQueries.queryCaptions(run.history, request, (until) => {
        this.assertCurrent(run);
        run.require(until);
        this.background?.resume();
      });
    },
    hiddenEvents: ({ areListed }) => {
      this.omitsHiddenEvents = !areListed;
      this.requireRun().omitsHiddenEvents = !areListed;
      this.background?.report();
      return null;
    },
    timeline: ({ actions }) => this.requireRun().branch(actions).timeline,
    feed: ({ limit, hasRoutine }) => {
      const { history } = this.requireRun();
      return getFeed(history, this.cursor.eventCount, limit, hasRoutine);
    },
    milestones: ({ until, count, actor }) => {
      const { history } = this.requireRun();
      return getMilestones(history, until, count, actor);
    },
    compare: async (spec) => {
      this.closeComparison();
      const { run, branchCache } = this;
      if (spec === null || run === null || branchCache === null) return null;
      const { ComparedRuns } = await import('./run/comparedRuns');
      const comparison = await ComparedRuns.open(spec, run.history, branchCache);
      this.assertCurrent(run);
      this.comparison = comparison;
      return null;
    },
    difference: () => this.comparison?.findDifference(this.requireRun().history) ?? null,
    askSide: async ({ side, name, request }) => {
      if (this.comparison === null) throw new SupersededError();
      const context = { ...this.getQueryContext(), ...this.comparison.getQueryContext(side) };
      // The casts are safe: the page passes on what a picture has asked.
      if (name in this.coreHandlers) return this.query(name as QueryName, request as never);
      lazyQueries ??= await import('./lazyQueries');
      return lazyQueries.runLazyQuery(context, name as LazyQueryName, request as never);
    },
    view: ({ at }) => {
      const { history } = this.requireRun();
      const world = history.worldAt(history.getEventCountAt(at));
      return {
        objects: [...observeCluster(world, at, (id) => history.event(id), history.runContext)],
      };
    },
    before: ({ entity }) => {
      const { history } = this.requireRun();
      const eventCount = Math.max(0, this.cursor.eventCount - 1);
      const world = history.worldAt(eventCount);
      const previousObjects = observeCluster(
        world,
        history.getTimeAfterEvents(eventCount),
        (id) => history.event(id),
        history.runContext,
      );
      return previousObjects.get(entity) ?? null;
    },
    lesson: () => this.requireRun().view.lesson,
    breaks: async ({ specs, isSet }) => {
      const run = this.requireRun();
      const scanner = new BreakpointScanner(specs);
      if (isSet) run.breakpoints = scanner;
      while (!scanner.scan(run.history)) {
        await nextTask();
        this.assertCurrent(run);
      }
      return [...scanner.hits];
    },
    event: ({ id }) => {
      const { history } = this.requireRun();
      const event = history.event(id);
      if (event === undefined) return null;
      const causes = event.causes.flatMap((cause) => history.event(cause) ?? []).map(toEventView);
      return { event: toEventView(event), causes, body: event.body, notes: event.notes };
    },
  };
}

/** Returns how much of the time from `from` to the run's end is computed, from 0 to 1. */
function getProgress({ computedUntil, endAt }: History, from: number): number {
  return (computedUntil - from) / Math.max(1, endAt - from);
}

/**
 * Returns the actions and current time of a live run's main branch, or null if the run is not live.
 */
function getLiveState({ now, actions }: RunInput, { branch, otherBranches }: OpenOptions) {
  if (now === undefined) return null;
  return { now, actions: branch === 'A' ? actions : (otherBranches.A ?? []) };
}

/** Another run was opened before this one could respond. */
class SupersededError extends Error {
  constructor() {
    super('another run was opened');
  }
}
