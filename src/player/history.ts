/** `History`: the events and checkpoints of one run. */

import type { RunInput, UserAction } from '../scenario/format/types';
import { compileRun, withExtraAction } from '../scenario/run/compile';
import { mayChangePartition, updatePartitions } from '../scenario/run/partitions';
import { getRunCluster } from '../scenario/run/runCluster';
import { getRunEnd } from '../scenario/run/runEnd';
import { getNextEventTime, ModelError } from '../sim/base/kernel/deliver';
import { reportProgress } from '../sim/base/kernel/progress';
import { runUntil, type StopCondition } from '../sim/base/kernel/run';
import type { CurrentEvent, Micros, SimEvent } from '../sim/base/kernel/types';
import type { WhyAnswer } from '../sim/clients/kubectl/explainer';
import { loadComponents } from '../sim/cluster/assembly/registry';
import type { ClusterSpec } from '../sim/kube/config/spec';
import type {
  ClusterSystem,
  ClusterWorld,
  ComponentModule,
  ComponentModules,
  EventView,
  PartitionInterval,
  RefusedInput,
  RunContext,
  TimelineView,
  TransitionRecorder,
} from '../sim/kube/contract/contract';
import { inheritRunIndexes } from '../sim/kube/contract/eventIndex';
import { DigestCache } from './digestCache';
import { EVENTS_PER_PAGE, EventPages } from './eventPages';
import { toEventView } from './eventView';
import { nextTask } from './nextTask';
import type { ExceededLimit, LimitReport, RunLimits } from './runLimits';
import {
  createLimitReport,
  DEFAULT_RUN_LIMITS,
  findExceededLimit,
  formatLimitReport,
  getRetention,
  isLongRun,
} from './runLimits';
import { type RunLog, scanBeforeEviction } from './runLogs';
import { SampleLog, showsSamples } from './samples/sampleLog';
import type { StoredStart } from './stored-start/storedStart';
import { TimelineBuilder, truncateIntervals } from './timelineBuilder';

/** How far a live run appears to extend beyond its current time. */
const LIVE_LOOKAHEAD_MICROS = 5_000_000;

/** How long to compute before yielding to other work. */
const SLICE_MS = 8;
/** A reader of many events reports progress after this many. */
const READS_PER_REPORT = 64;

/** Ends a run that has exceeded its limits. */
class LimitExceededError extends Error {
  constructor(readonly limit: ExceededLimit) {
    super(limit.name);
  }
}

/**
 * Thrown so that a reader of a long run yields to other work. The caller retries, and reading
 * resumes where it stopped. A headless run has no other work, and never throws it.
 */
export class ReadInterruptedError extends Error {}

/**
 * Number of recently viewed worlds to cache, so that stepping back and forth replays only one
 * event.
 */
const RECENT_WORLDS = 12;

interface InheritedHistory {
  readonly world: ClusterWorld;
  readonly pages: EventPages;
  readonly digests: DigestCache;
  readonly cuts: readonly PartitionInterval[];
  readonly transitions: TransitionRecorder | null;
  readonly timeline: TimelineBuilder;
  readonly samples: SampleLog;
  readonly answers: GivenAnswer[];
}

interface GivenAnswer {
  readonly event: number;
  /** The question and its time. */
  readonly key: string;
  readonly answer: WhyAnswer;
}

/**
 * One run: its events and enough checkpoints to reach every instant again. It grows in slices
 * through `extend`, so that a long run can report progress, and computed parts are only replayed
 * from a checkpoint. A run of hours discards events far from the cursor and recomputes them on
 * demand.
 */
export class History {
  private readonly pages: EventPages;
  readonly digests: DigestCache;
  /** The highest event count whose world has been requested. */
  private viewedUntil = 0;
  private system: ClusterSystem;
  latestWorld: ClusterWorld;
  private recentWorlds: readonly ClusterWorld[] = [];
  private partitions: readonly PartitionInterval[] = [];
  /** Number of events already scanned for partitions. */
  private scannedEvents = 0;
  /** Recorded statechart transitions; null if no component records them. */
  readonly transitions: TransitionRecorder | null;
  private readonly timelineBuilder: TimelineBuilder;
  readonly samples: SampleLog;
  /** See `getRunLog`. */
  readonly logs = new Map<object, RunLog>();
  /** What `orrery why` has answered, so that a replayed event does not read the past again. */
  readonly answers: GivenAnswer[];
  /** It only tests what would have happened without some actions. */
  isReplay = false;
  /** Set if an assertion or a limit ended the run. `limitReport` is also set for a limit. */
  failure: { readonly message: string; readonly event: CurrentEvent } | null = null;
  limitReport: LimitReport | null = null;
  isComplete = false;
  /** How far a live run had been computed before it was last extended. */
  private previousLiveTime: Micros = -1;
  /** Events per slice. The wall clock only sets the slice size and never affects the events. */
  private sliceSize = 25;
  private readonly until: Micros;
  /** The scenario's cluster, with this branch's releases. */
  private readonly cluster: ClusterSpec;

  constructor(
    public input: RunInput,
    /** The cluster's component modules. */
    readonly modules: ComponentModules,
    /** An already computed prefix of this run, so that it need not run again. */
    inherited: InheritedHistory | null = null,
    private readonly bounds: RunLimits = DEFAULT_RUN_LIMITS,
    /** Instead of `inherited`, the run's start as the build computed it; see `canContinueFrom`. */
    storedStart: StoredStart | null = null,
  ) {
    const firstWorld = inherited?.pages.start ?? storedStart?.worlds[0];
    const { system, world } = compileRun(input, modules, firstWorld, this);
    this.answers = inherited?.answers ?? [];
    this.cluster = getRunCluster(input.scenario, input.actions);
    this.system = { ...system, bounds };
    this.until = getRunEnd(input.scenario, input.actions, input.until);
    this.timelineBuilder = inherited?.timeline ?? new TimelineBuilder();
    this.samples = inherited?.samples ?? new SampleLog(!bounds.isHeadless && showsSamples(input));
    this.latestWorld = inherited?.world ?? storedStart?.worlds.at(-1) ?? world;
    this.transitions =
      inherited?.transitions ??
      findInModules(modules, (componentModule) => componentModule.transitions?.());
    this.pages = new EventPages(
      world,
      this.sampleInterval,
      (from, eventCount, onEvent) => this.recompute(from, eventCount, onEvent),
      bounds.closeCheckpointEvents,
    );
    this.digests =
      inherited?.digests.fork(this.pages, inherited.world.eventCount) ??
      new DigestCache(this.pages, storedStart?.digests.slice());
    if (storedStart !== null) {
      this.pages.restore(storedStart);
      this.samples.restore(storedStart);
    }
    if (inherited === null) return;
    this.pages.inherit(inherited.pages, inherited.world);
    // The cursor is about to go just past this world.
    this.recentWorlds = [inherited.world];
    this.partitions = inherited.cuts;
    this.scannedEvents = inherited.world.eventCount;
  }

  /**
   * Creates a run whose actions differ from `at` on. It inherits the shared prefix: events,
   * checkpoints and the world before `at`.
   */
  fork(input: RunInput, at: number): History {
    const eventCount = this.getEventCountAt(at - 1);
    const inherited = {
      world: this.worldAt(eventCount),
      pages: this.pages,
      digests: this.digests,
      cuts: truncateIntervals(this.cuts, at),
      transitions: this.transitions?.until(eventCount) ?? null,
      timeline: this.timelineBuilder.copyPrefix(eventCount),
      samples: this.samples.copyPrefix(at, !this.bounds.isHeadless && showsSamples(input)),
      answers: this.answers.filter(({ event }) => event < eventCount),
    };
    const branch = new History(input, this.modules, inherited, this.bounds);
    inheritRunIndexes(this, branch, eventCount);
    for (const [key, log] of this.logs) branch.logs.set(key, log.copyPrefix(eventCount));
    return branch;
  }

  /** Computes discarded events, or the worlds between a stored start's, again. */
  private recompute(
    from: ClusterWorld,
    eventCount: number,
    onEvent: (event: SimEvent, world: ClusterWorld) => void,
  ): void {
    runUntil(this.system, from, { eventCount }, onEvent);
  }

  /** Extends a live run with its new actions and its current time. */
  follow(newActions: readonly UserAction[], now: Micros): void {
    if (this.isComplete) this.previousLiveTime = this.computedUntil;
    for (const extraAction of newActions) this.system = withExtraAction(this.system, extraAction);
    this.input = { ...this.input, actions: [...this.input.actions, ...newActions], now };
    this.isComplete = this.failure !== null;
  }

  /** The sampling interval if the run has too many events to inspect each; otherwise null. */
  get sampleInterval(): Micros | null {
    return findInModules(this.modules, (componentModule) => componentModule.sampleInterval);
  }

  /** Model time at which the run ends. */
  get endAt(): number {
    if (this.failure !== null) return this.latestWorld.at;
    const { now } = this.input;
    // A live run always extends somewhat past its current time.
    return now === undefined ? this.until : now + LIVE_LOOKAHEAD_MICROS;
  }

  /** Nothing later than this can be known. */
  private get knownUntil(): number {
    return this.input.now ?? this.until;
  }

  /** The time up to which all events are known. The latest instant may still get more events. */
  get computedUntil(): number {
    if (this.isComplete) return this.failure === null ? this.knownUntil : this.latestWorld.at;
    return Math.max(this.previousLiveTime, this.latestWorld.at - 1);
  }

  get length(): number {
    return this.pages.length;
  }

  /** The estimated memory of all events if none were discarded. */
  get bytes(): number {
    return this.pages.bytes;
  }

  /** The timeline of the computed part of the run. */
  get timeline(): TimelineView {
    return this.timelineBuilder.build(this);
  }

  event(id: number): SimEvent | undefined {
    if (id % READS_PER_REPORT === 0) reportProgress();
    return this.pages.event(id);
  }

  get isLong(): boolean {
    return this.pages.retention !== null;
  }

  /** Whether an event is available without recomputing it. */
  isInMemory(id: number): boolean {
    return this.pages.isInMemory(id);
  }

  readSequentially(id: number, until = 0): SimEvent | undefined {
    if (this.isInMemory(id)) return this.event(id);
    if (id >= Math.max(this.viewedUntil, until)) return undefined;
    if (this.bounds.isHeadless) return this.event(id);
    this.pages.loadPageWith(id);
    throw new ReadInterruptedError();
  }

  /**
   * Calls `read`, and meanwhile keeps the discarded events that it computes again. A reader that
   * visits many moments would otherwise compute the same events again for each of them.
   */
  withEventsKept<Result>(read: () => Result): Result {
    const { extraBytes } = this.pages;
    this.pages.extraBytes = this.bounds.longRunBytes;
    try {
      return read();
    } finally {
      this.pages.extraBytes = extraBytes;
    }
  }

  /** Moves the cursor to after `eventCount` events. Returns whether that changes the timeline. */
  setCursor(eventCount: number): boolean {
    this.pages.cursor = eventCount;
    return this.timelineBuilder.setCursor(eventCount);
  }

  /**
   * Recomputes one of the discarded pages that the timeline lists around the cursor. Returns false if
   * none is missing.
   */
  loadTimelineDetail(): boolean {
    const id = this.timelineBuilder.findMissingDetail(this);
    if (id !== null) this.pages.loadTowards(id);
    return id !== null;
  }

  /** Describes an event for the timeline. */
  view(event: SimEvent): EventView {
    return toEventView(event);
  }

  /** Runs up to `slice` further events; sets `isComplete` at the end. */
  extend(slice: number): void {
    if (this.isComplete) return;
    const until = this.knownUntil;
    const target = this.latestWorld.eventCount + slice;
    this.transitions?.listen();
    try {
      runUntil(this.system, this.latestWorld, { at: until, eventCount: target }, (event, world) => {
        this.pages.append(event, this.latestWorld, world);
        this.samples.record(this.latestWorld, event.at);
        this.latestWorld = world;
        this.transitions?.record(event);
        const exceeded = findExceededLimit(world, this.pages, until, this.bounds);
        if (exceeded !== null) throw new LimitExceededError(exceeded);
        if (
          world.eventCount % EVENTS_PER_PAGE === 0 &&
          isLongRun(world, this.pages, until, this.bounds)
        )
          this.enableEviction();
      });
      this.isComplete =
        this.latestWorld.eventCount < target ||
        getNextEventTime(this.system, this.latestWorld) > until;
    } catch (error) {
      const event = error instanceof ModelError ? error.event : this.event(this.length - 1);
      // Without any event there is no partial run to keep.
      if (event === undefined) throw error;
      if (error instanceof LimitExceededError)
        this.limitReport = createLimitReport(error.limit, this.pages, this.input.scenario);
      const message = error instanceof Error ? error.message : String(error);
      this.failure = {
        message: this.limitReport === null ? message : formatLimitReport(this.limitReport),
        event,
      };
      this.isComplete = true;
    } finally {
      this.transitions?.stopListening();
    }
  }

  /** Runs further events for a few milliseconds. */
  extendBySlice(): void {
    const from = performance.now();
    this.extend(this.sliceSize);
    const speedFactor = SLICE_MS / Math.max(0.1, performance.now() - from);
    if (!this.isComplete)
      this.sliceSize = Math.ceil(this.sliceSize * Math.min(2, Math.max(0.1, speedFactor)));
  }

  /** Like `complete`, but lets other work run in between, and gives up once `isAbandoned`. */
  async completeInSlices(isAbandoned?: () => boolean): Promise<void> {
    for (this.extendBySlice(); !this.isComplete && !isAbandoned?.(); this.extendBySlice())
      await nextTask();
  }

  complete(): void {
    while (!this.isComplete) this.extend(Number.POSITIVE_INFINITY);
  }

  private enableEviction(): void {
    // The partition scan, timeline and activity log must read new events before they are discarded.
    this.scanPartitions();
    if (!this.bounds.isHeadless) {
      this.timelineBuilder.compact(this);
      scanBeforeEviction(this);
      this.digests.extendTo(this.length);
    }
    this.pages.retention = getRetention(this.latestWorld, this.input.scenario, this.bounds);
    this.pages.evict();
  }

  /**
   * Returns the world after `eventCount` events, replaying from the previous checkpoint or a
   * recently viewed world.
   */
  worldAt(eventCount: number): ClusterWorld {
    this.viewedUntil = Math.max(this.viewedUntil, eventCount);
    const start =
      eventCount >= this.latestWorld.eventCount
        ? this.latestWorld
        : this.pages.getCheckpointBefore(eventCount);
    if (start.eventCount >= eventCount) return start;
    const nearest = this.recentWorlds
      .filter((world) => world.eventCount <= eventCount && world.eventCount > start.eventCount)
      .reduce<ClusterWorld>(
        (best, world) => (world.eventCount > best.eventCount ? world : best),
        start,
      );
    if (nearest.eventCount === eventCount) return nearest;
    // Also cache the previous world, which is usually requested next.
    const before =
      nearest.eventCount < eventCount - 1
        ? runUntil(this.system, nearest, { eventCount: eventCount - 1 })
        : nearest;
    const world = runUntil(this.system, before, { eventCount });
    this.recentWorlds = [
      ...this.recentWorlds.filter((recent) => recent !== before),
      before,
      world,
    ].slice(-RECENT_WORLDS);
    return world;
  }

  /** Re-executes the event after `eventCount` events, so that listeners can observe it. */
  rerun(eventCount: number): void {
    runUntil(this.system, this.worldAt(eventCount), { eventCount: eventCount + 1 });
  }

  /** Simulates onward from a hypothetical world. The run itself is unchanged. */
  simulateWhatIf(
    world: ClusterWorld,
    limit: StopCondition,
    extraAction?: UserAction,
  ): ClusterWorld {
    return runUntil(
      extraAction ? withExtraAction(this.system, extraAction) : this.system,
      world,
      limit,
    );
  }

  /** The parts of the scenario that components have refused so far. */
  get refusedInputs(): readonly RefusedInput[] {
    const uniqueModules = new Set(Object.values(this.modules));
    const timeline = this.input.scenario.timeline.map(({ action }) => action);
    return [...uniqueModules].flatMap(
      (componentModule) =>
        componentModule.getRefusedInputs?.(
          this.latestWorld,
          timeline,
          this.input.scenario.cluster,
        ) ?? [],
    );
  }

  /**
   * Replays the events between two event counts, passing each event and the resulting world to
   * `onEvent`.
   */
  replay(from: number, to: number, onEvent: (event: SimEvent, world: ClusterWorld) => void): void {
    runUntil(this.system, this.worldAt(from), { eventCount: to }, onEvent);
  }

  /** The run's cluster spec, component modules and partitions so far. */
  get runContext(): RunContext {
    return { cluster: this.cluster, modules: this.modules, cuts: this.cuts };
  }

  /** Network partitions in ascending order. Healed ones have an end time. */
  get cuts(): readonly PartitionInterval[] {
    this.scanPartitions();
    return this.partitions;
  }

  private scanPartitions(): void {
    for (; this.scannedEvents < this.length; this.scannedEvents += 1) {
      const event = this.event(this.scannedEvents);
      if (event === undefined || !mayChangePartition(event)) continue;
      const context = { cluster: this.input.scenario.cluster, modules: this.modules };
      this.partitions = updatePartitions(this.partitions, this.worldAt(event.id + 1), context);
    }
  }

  /** Number of events at or before `at`. */
  getEventCountAt(at: number): number {
    return this.pages.getEventCountAt(at);
  }

  /** Returns the time of the last of the first `eventCount` events. */
  getTimeAfterEvents(eventCount: number): number {
    return this.event(eventCount - 1)?.at ?? 0;
  }

  /** Names and times of the script's entries and moments that have fired. */
  get firedEntries(): ClusterWorld['script']['fired'] {
    return this.latestWorld.script.fired;
  }

  get lastWorld(): ClusterWorld {
    return this.latestWorld;
  }

  *iterateEvents(from = 0): Generator<SimEvent> {
    for (let event = this.event(from); event !== undefined; event = this.event(event.id + 1))
      yield event;
  }
}

/** Returns the first defined value that `select` gives for a module, or null. */
function findInModules<T>(
  modules: ComponentModules,
  select: (componentModule: ComponentModule) => T | undefined,
): T | null {
  for (const componentModule of Object.values(modules)) {
    const value = select(componentModule);
    if (value !== undefined) return value;
  }
  return null;
}

/** Loads a run's component modules and creates its history. */
export async function createHistory(
  input: RunInput,
  limits: RunLimits = DEFAULT_RUN_LIMITS,
): Promise<History> {
  return new History(input, await loadComponents(input.scenario.cluster, input), null, limits);
}
