/**
 * The runs of a comparison. They follow the viewed run's cursor, and only this object holds them.
 *
 * A lesson's later actions would blur the difference, so both sides leave out its timeline after
 * `scriptEnd`. In a what-if, the first action already has that time. Anywhere else in a lesson,
 * both sides are new forks and the viewed run only supplies the clock, so its link and undo stay as
 * they were.
 *
 * A lesson may stop its users so that it can count their requests. The first action then has
 * `keepsUsers`, and they call again on both sides. `scriptEnd` is never inside a pause that the
 * lesson itself ends.
 */

import type { RunDifference } from '../../explain/comparison/types';
import { loadChangeMarker } from '../../explain/standing-changes/changeMarker';
import type { BranchCache } from '../../player/branchCache';
import { createHistory, type History } from '../../player/history';
import type { RunPosition } from '../../player/moments';
import { nextTask } from '../../player/nextTask';
import type { RunInput } from '../../scenario/format/types';
import { loadComponents } from '../../sim/cluster/assembly/registry';
import type { QueryContext } from '../../sim/kube/contract/contract';
import type { ComparedSide, ComparisonSpec } from '../protocol/comparisonQueries';
import type { Frame } from '../protocol/types';
import { FrameBuilder } from './frameBuilder';

interface SideRun {
  history: History;
  cursor: RunPosition;
  readonly frames: FrameBuilder;
}

/** A run that ends before the cursor is extended this far past it. */
const EXTENSION_MICROS = 60_000_000;

export class ComparedRuns {
  private difference: Promise<RunDifference | null> | null = null;
  private isClosed = false;

  private constructor(
    private readonly spec: ComparisonSpec,
    /** `own` is absent if the viewed run itself is compared. */
    private readonly sides: { readonly own?: SideRun; readonly other: SideRun },
  ) {}

  static async open(
    spec: ComparisonSpec,
    viewed: History,
    cache: BranchCache,
  ): Promise<ComparedRuns> {
    const { scriptEnd, other } = spec;
    const { usersFrom } = other;
    const changes = { until: viewed.endAt, scriptEnd: scriptEnd ?? other.scriptEnd, usersFrom };
    const input: RunInput = { scenario: viewed.input.scenario, seed: viewed.input.seed, ...other };
    await loadComponents(input.scenario.cluster, input);
    if (input.actions.length > 0) await loadChangeMarker(input);
    if (isChangeToShownRequest(spec, viewed)) {
      const { repeatRequest } = await import('./repeatedRequest');
      const pair = repeatRequest({ ...viewed.input, ...changes }, (added, until) => {
        const fork = (actions: RunInput['actions']): History =>
          cache.fork([...actions, ...added], { ...changes, until: Math.max(until, viewed.endAt) });
        return [fork(viewed.input.actions), fork(other.actions)];
      });
      if (pair)
        return new ComparedRuns(spec, { own: toSideRun(pair[0]), other: toSideRun(pair[1]) });
    }
    const history = other.scenario
      ? await createHistory({ ...input, ...changes })
      : cache.fork(other.actions, changes);
    return new ComparedRuns(spec, {
      ...(scriptEnd !== undefined && { own: toSideRun(cache.fork(viewed.input.actions, changes)) }),
      other: toSideRun(history),
    });
  }

  close(): void {
    this.isClosed = true;
  }

  /** Adds the sides' frames for the same time to a frame of the viewed run. */
  async addFrames(frame: Frame): Promise<Frame> {
    const { own, other } = this.sides;
    const compared = {
      ...(own && { own: await this.buildFrame(own, frame) }),
      other: await this.buildFrame(other, frame),
    };
    return this.isClosed ? frame : { ...frame, compared };
  }

  /** Returns a side at its latest frame, or null if that side is the viewed run. */
  getQueryContext(side: ComparedSide): (QueryContext & { readonly history: History }) | null {
    const run = this.sides[side];
    if (run === undefined) return null;
    const { history, cursor } = run;
    return { history, world: history.worldAt(cursor.eventCount), ...cursor };
  }

  findDifference(viewed: History): Promise<RunDifference | null> {
    const { own, other } = this.sides;
    const isClosed = (): boolean => this.isClosed;
    // Imported lazily, so that the first frames do not wait for this code to load.
    this.difference ??= import('../../explain/comparison/compareRuns').then(({ compareRuns }) =>
      compareRuns(own?.history ?? viewed, other.history, this.spec, isClosed),
    );
    return this.difference;
  }

  private async buildFrame(side: SideRun, { at, isFullState }: Frame): Promise<Frame> {
    if (at > side.history.endAt && side.history.failure === null) side.history = extend(side, at);
    const { history, frames } = side;
    while (history.computedUntil < at && !history.isComplete && !this.isClosed) {
      history.extendBySlice();
      if (history.computedUntil < at) await nextTask();
    }
    side.cursor = { at, eventCount: history.getEventCountAt(at) };
    history.setCursor(side.cursor.eventCount);
    if (isFullState) frames.reset();
    return frames.build(history, side.cursor);
  }
}

/**
 * Says whether the picture shows a lesson's API request, and the compared change is the user's
 * latest action.
 */
function isChangeToShownRequest(
  { picture, sides, from }: ComparisonSpec,
  { input }: History,
): boolean {
  return picture === 'gate' && sides.kind === 'action' && input.actions.at(-1)?.at === from;
}

function toSideRun(history: History): SideRun {
  return { history, cursor: { at: 0, eventCount: 0 }, frames: new FrameBuilder() };
}

function extend({ history }: SideRun, at: number): History {
  const input = { ...history.input, until: at + EXTENSION_MICROS };
  return history.fork(input, Math.max(0, history.computedUntil) + 1);
}
