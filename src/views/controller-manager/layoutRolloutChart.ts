/**
 * Draws a chart of a rollout over time: the ready pods of each ReplicaSet, and the periods in which
 * a pod waited for a node.
 */

import { SECOND } from '../../sim/base/kernel/time';
import type { RolloutChartView } from '../../sim/cluster/inspection/controller-manager/rolloutChartView';
import { type Area, area } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { createLabelMark } from '../../viz/kit/label';
import { createSpanMark, createTimeScale, placeSpan } from '../../viz/kit/lanes';
import { assignLayer, type Mark, type Tone } from '../../viz/marks';
import type { texts } from './workloadTexts';

interface RolloutChartInput {
  readonly view: RolloutChartView;
  readonly now: number;
  readonly desired: number;
  /** The ReplicaSets, oldest first. */
  readonly sets: readonly { readonly name: string; readonly tone: Tone }[];
  readonly labels: (typeof texts)['en'];
}

export const ROLLOUT_CHART_HEIGHT = 62;
const WAIT_HEIGHT = 18;
const NAME_WIDTH = 94;
/** Shorter waits are not drawn: the pod was only waiting for a terminating pod to go away. */
const MIN_WAIT_MICROS = 3_000_000;
/** Narrower columns are not drawn: they are only the brief states between two writes. */
const MIN_WIDTH = 2;

export function layoutRolloutChart(input: RolloutChartInput, bounds: Area): Mark[] {
  const { view, now, desired, sets, labels } = input;
  const top = bounds.y + WAIT_HEIGHT + 2;
  const track = area(
    NAME_WIDTH,
    top,
    bounds.width - NAME_WIDTH - 2,
    bounds.height - WAIT_HEIGHT - 4,
  );
  const range = { from: view.from, to: view.until, second: SECOND };
  const scale = createTimeScale(range, track.x, track.x + track.width);
  const place = (lane: Area, from: number, to: number | null = null): Area =>
    placeSpan(scale, lane, Math.min(from, now), Math.min(to ?? now, now));
  const unit = track.height / Math.max(1, desired);
  const label = labels.roundsHint;
  const columns = view.samples.flatMap(({ at, ready }, i) => {
    const { x, width } = place(track, at, view.samples[i + 1]?.at);
    if (width < MIN_WIDTH) return [];
    let filled = 0;
    // The rest of a column is the pods that are missing.
    return [...sets, null].flatMap((set, level) => {
      const count = Math.min(desired - filled, set ? (ready[set.name] ?? 0) : desired);
      filled += count;
      if (count === 0) return [];
      return createBoxMark(
        {
          id: `round ${i} ${level}`,
          label,
          variant: set ? 'tinted' : 'solid',
          tone: set?.tone ?? 'fail',
        },
        area(x, top + track.height - filled * unit, width, count * unit),
      );
    });
  });
  const waits = view.waits
    .filter(({ from, to }) => (to ?? now) - from >= MIN_WAIT_MICROS)
    .map(({ from, to }) => {
      const wordings = to === null ? [labels.noNode] : [labels.waited, labels.noNode];
      return createSpanMark(
        { id: `wait ${from}`, label: labels.waitHint, variant: 'solid', tone: 'fail', wordings },
        place({ ...bounds, height: WAIT_HEIGHT }, from, to),
      );
    });
  const toSeconds = (at: number): number => Math.round(Math.max(0, at - view.from) / 1e6);
  const newest = sets.at(-1)?.name ?? '';
  const done = view.samples.find(({ at, ready }) => at > view.from && ready[newest] === desired);
  const clock = done
    ? labels.doneAt(toSeconds(done.at))
    : labels.clock(toSeconds(now), toSeconds(view.until));
  const layoutTick = (count: number, y: number): Mark =>
    createLabelMark(
      { id: `tick ${y}`, text: String(count), label, style: 'right quiet' },
      { x: track.x - 4, y },
    );
  return assignLayer('deadline', [
    createLabelMark(
      { id: 'rounds', text: labels.readyPods, label, style: 'strong' },
      { x: 2, y: top + 10 },
    ),
    createLabelMark({ id: 'clock', text: clock, label, style: 'quiet' }, { x: 2, y: top + 29 }),
    createBoxMark({ id: 'track', variant: 'empty', label }, track),
    ...columns,
    createBoxMark(
      { id: 'desired line', variant: 'solid', tone: 'ink' },
      area(track.x, top - 0.5, track.width, 1),
    ),
    layoutTick(desired, top + 2),
    layoutTick(0, top + track.height - 7),
    ...waits,
  ]);
}
