/**
 * The parts of the election timeline for a run in which the leader freezes or crashes: those
 * outages, the followers' timers during them, and the timeout measured in round trips.
 */

import { range } from 'd3-array';
import { type Area, getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import {
  createMomentLine,
  createSpanMark,
  layoutDuration,
  placeSpan,
} from '../../../viz/kit/lanes';
import { pathData } from '../../../viz/kit/paths';
import type { Mark } from '../../../viz/marks';
import { splitStack } from '../../../viz/stack';
import { type Context, getRoundTrip, placeBar } from './timelineParts';
import { timelineTexts } from './timelineTexts';

/** Draws a member's outages: past ones as solid bars, and future ones as outlines. */
export function layoutOutages(context: Context, id: string, name: string): Mark[] {
  const { view, outages, instant, lang, fontSize } = context;
  const texts = timelineTexts[lang];
  const label = texts.outageWhy(name);
  const leader = context.spans.find(({ role, end }) => role === 'leader' && end === instant.at);
  const past = outages
    .filter(({ member }) => member === name)
    .map(({ kind, at, end }) => ({
      item: { id: `${id} ${kind} ${at}`, label, variant: 'solid', tone: 'ink' } as const,
      words: [texts.outages[kind]],
      box: placeBar(context, name, at, end),
    }));
  const coming = view.plannedOutages.flatMap(({ member, kind, at, end }) => {
    const hasBegun = at <= instant.at;
    const victim = hasBegun
      ? outages.find((outage) => outage.at === at)?.member
      : member === 'leader'
        ? (leader ?? outages.find((outage) => outage.end === instant.at))?.member
        : member;
    if (victim !== name) return [];
    return {
      item: { id: `${id} planned ${at}`, label, variant: 'empty', tone: 'ink' } as const,
      words: hasBegun ? [] : [texts.plannedOutages[kind]],
      box: placeBar(context, name, Math.max(at, instant.at), end ?? view.until),
    };
  });
  return [...past, ...coming]
    .filter(({ box }) => box.width >= 1)
    .map(({ item, words, box }) => createSpanMark({ ...item, wordings: words }, box, fontSize));
}

/** Draws a member's timers: filled as far as they have run, and an outline for the rest. */
export function layoutTimers(context: Context, id: string, name: string): Mark[] {
  const { timers, instant, lang, fontSize, formatTime } = context;
  const texts = timelineTexts[lang];
  const label = texts.timerWhy(name);
  return timers
    .filter(({ member }) => member === name)
    .flatMap(({ at, ranUntil, end, dueAt, timeout }) => {
      const [run, rest] = [
        placeBar(context, name, at, ranUntil),
        placeBar(context, name, ranUntil, end),
      ];
      const arrow = end < dueAt ? ' →' : '';
      const time = formatTime(timeout) + (rest.width < 1 ? arrow : '');
      const restWords = ranUntil < instant.at ? [texts.reset + arrow, arrow] : [arrow];
      const parts = [
        { key: 'timer', variant: 'tinted', box: run, words: [`${texts.timer} ${time}`, time] },
        { key: 'rest', variant: 'empty', box: rest, words: restWords.map((it) => it.trim()) },
      ] as const;
      return parts
        .filter(({ box }) => box.width >= 1)
        .map(({ key, variant, box, words }) =>
          createSpanMark(
            { id: `${id} ${key} ${at}`, label, variant, wordings: words },
            box,
            fontSize,
          ),
        );
    });
}

/** Measures the time from the last outage to the end of the timeline, where the run is judged. */
export function layoutTimeLimit(context: Context, row: Area, bottom: number): Mark[] {
  const { view, scale, lang, fontSize, formatTime } = context;
  const last = view.plannedOutages.at(-1);
  if (last === undefined || context.show.has('standalone')) return [];
  const text = timelineTexts[lang].timeLimit(formatTime(view.until - last.at));
  return [
    ...layoutDuration({ id: 'limit', text }, scale, [last.at, view.until], row.y, fontSize),
    createMomentLine({ id: 'limit line', tone: 'ink' }, scale, view.until, [
      row.y + row.height,
      bottom,
    ]),
  ];
}

/** Draws the timeout from the first outage on, divided into round trips. */
export function layoutTimeoutRuler(context: Context, box: Area): Mark[] {
  const { world, view, scale, lang, fontSize, formatTime } = context;
  const [member] = world.members;
  const roundTrip = getRoundTrip(context);
  if (member === undefined || !roundTrip) return [];
  const texts = timelineTexts[lang];
  const { electionTimeout: timeout, customTimeouts } = member;
  const start = (view.plannedOutages[0] ?? view.outages[0])?.at ?? 0;
  const [barRow, nameRow] = splitStack(box, [{ grow: 1 }, { grow: 1 }]);
  const place = (from: number, to: number) => placeSpan(scale, barRow, start + from, start + to);
  const [bar, extra] = [place(0, timeout), place(timeout, customTimeouts?.max ?? 2 * timeout)];
  const trips = Math.round(timeout / roundTrip);
  const dividers = range(1, trips).map(
    (i) => pathData`M${scale.toX(start + i * roundTrip) - bar.x} 0v${bar.height}`,
  );
  const label = texts.roundTripWhy(formatTime(roundTrip));
  const text = texts.timeoutInTrips(formatTime(timeout), trips);
  const at = { x: bar.x, y: getCenter(nameRow).y };
  return [
    {
      ...createSpanMark({ id: 'timeout', label, variant: 'tinted' }, bar, fontSize),
      parts: [{ path: dividers.join(''), stroke: 'tone', strokeWidth: 1 }],
    },
    ...(extra.width > 0
      ? [
          createSpanMark(
            { id: 'extra wait', variant: 'empty', wordings: [texts.extra] },
            extra,
            fontSize,
          ),
        ]
      : []),
    createLabelMark({ id: 'timeout name', text }, at, fontSize, box.x + box.width - at.x),
  ];
}
