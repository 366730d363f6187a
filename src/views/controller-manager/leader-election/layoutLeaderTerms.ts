/** Who has held the Lease over time: a lane for each instance, and one for network partitions. */

import type { Lang } from '../../../i18n/text';
import { SECOND } from '../../../sim/base/kernel/time';
import type { ManagersView } from '../../../sim/cluster/inspection/controller-manager/laneViews';
import { type Area, area } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import {
  createLaneLabel,
  createSpanMark,
  createTimeAxis,
  createTimeScale,
  placeSpan,
  TIME_AXIS_HEIGHT,
  TIME_UNITS,
} from '../../../viz/kit/lanes';
import type { Mark } from '../../../viz/marks';
import { formatFactDuration } from '../../../worker/lessons/narration';
import { texts } from './managersTexts';

const LANE = { pitch: 20, height: 17, labelWidth: 84 };
const INSTANCE_COUNT = 2;
const MIN_RANGE_MICROS = 40 * SECOND;
const MIN_SPAN_WIDTH = 4;

export function measureLeaderTerms(view: ManagersView): number {
  return countLanes(view) * LANE.pitch + TIME_AXIS_HEIGHT * BASE_FONT_SIZE;
}

function countLanes({ cuts }: ManagersView): number {
  return INSTANCE_COUNT + Number(cuts.length > 0);
}

/** Two leaders at once would be one above the other. */
export function layoutLeaderTerms(
  view: ManagersView,
  now: number,
  lang: Lang,
  bounds: Area,
): Mark[] {
  const labels = texts[lang];
  const start = view.turns[0]?.from ?? 0;
  const range = { from: start, to: Math.max(now, start + MIN_RANGE_MICROS), second: SECOND };
  const scale = createTimeScale(range, LANE.labelWidth, bounds.width - MIN_SPAN_WIDTH);
  const getLane = (row: number) => area(0, bounds.y + row * LANE.pitch, bounds.width, LANE.height);
  const place = (lane: Area, from: number, to: number | null) =>
    placeSpan(scale, lane, from, to ?? now, MIN_SPAN_WIDTH);

  const instanceLanes = { ...getLane(0), height: LANE.pitch + LANE.height };
  const gaps = view.turns.flatMap(({ to }, i) => {
    const end = view.turns[i + 1]?.from ?? now;
    if (to === null || end <= to) return [];
    const length = formatFactDuration(end - to);
    const item = { id: `gap-${to}`, label: labels.leaderlessGap, variant: 'empty' } as const;
    const wordings = [labels.noLeader(length), length];
    return createSpanMark({ ...item, wordings }, place(instanceLanes, to, end));
  });
  const turns = view.replicas.slice(0, INSTANCE_COUNT).flatMap(({ name, role }, i) => {
    const heading = { id: `row-${i}`, text: labels.replica(i + 1), label: labels.roles[role][1] };
    const spans = view.turns
      .filter(({ replica }) => replica === name)
      .map(({ from, to, isResigned }) => {
        const item = {
          id: `turn-${from}`,
          label: labels.ledFor(name, formatFactDuration((to ?? now) - from)),
          variant: 'solid',
          tone: isResigned ? 'fail' : 'controller-manager',
          ...(isResigned && { details: [labels.resigned] }),
        } as const;
        return createSpanMark(item, place(getLane(i), from, to));
      });
    return [createLaneLabel(heading, scale, getLane(i)), ...spans];
  });
  const cutLane = getLane(INSTANCE_COUNT);
  const [text, label] = labels.disconnected;
  const cuts = view.cuts.map(({ from, to }) =>
    createSpanMark({ id: `cut-${from}`, variant: 'tinted', label }, place(cutLane, from, to)),
  );
  return [
    ...gaps,
    ...turns,
    ...(cuts.length > 0 ? [createLaneLabel({ id: 'row-cuts', text, label }, scale, cutLane)] : []),
    ...cuts,
    createTimeAxis(
      { id: 'axis', label: labels.axis, units: TIME_UNITS[lang] },
      scale,
      getLane(countLanes(view)).y,
    ),
  ];
}
