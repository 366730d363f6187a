/**
 * Draws the level in which the student plays a database replica an ocean away from its peers: the
 * ocean, a write that is still crossing it, and a stopwatch for the latency of the users' read.
 */

import { range } from 'd3-array';
import { area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { pathData } from '../../../viz/kit/paths';
import type { Mark } from '../../../viz/marks';
import { createTravelingMessage } from './replicaMessages';
import { type RunStage, STOPWATCH_HEIGHT } from './runStage';

const SHORE_GAP = 4;
const OCEAN_TOP = 28;
const WAVE = { length: 16, height: 5, inset: 12 };
/** The write travels this far above the wire. */
const WRITE_RISE = 46;
/** The stopwatch's track spans at least `millis`, so that the reads of a level share one scale. */
const TRACK = { millis: 170, height: 10, margin: 12, labelGap: 13 };

export function layoutOcean(stage: RunStage): Mark[] {
  const { run, texts, bounds, junction, own, size, fontSize, isWide } = stage;
  // End the ocean early enough to leave room for the value that the student's replica stores.
  const width = own.x - (isWide ? size : size / 2 + SHORE_GAP) - junction.x;
  const height = bounds.height - OCEAN_TOP - STOPWATCH_HEIGHT;
  const ocean = area(junction.x, bounds.y + OCEAN_TOP, width, height);
  const half = WAVE.length / 2;
  const path = range(half, width - WAVE.length, 2 * WAVE.length)
    .map((x) => pathData`M${x} ${WAVE.inset}q${half / 2} ${-WAVE.height} ${half} 0t${half} 0`)
    .join('');
  const { name = '', roundTripMillis = 0 } = run.peers[0] ?? {};
  const item = { id: `${run.lane}/ocean`, label: texts.roundTrip(name, roundTripMillis) };
  const text = (isWide ? texts.oneWay : texts.millis)(roundTripMillis / 2);
  return [
    createKitMark('frame', item, 'apiserver', ocean, {
      body: { radius: 8, fill: 'wash' },
      parts: [{ path, stroke: 'halo', strokeWidth: 2 }],
    }),
    createLabelMark(
      { id: `${run.lane}/distance`, text, style: 'middle strong tone', tone: 'apiserver' },
      { x: ocean.x + width / 2, y: ocean.y + height - fontSize },
      fontSize,
    ),
  ];
}

/** Until a write arrives, the student's replica only knows that one may be on its way. */
export function layoutWrite(stage: RunStage): Mark[] {
  const { run, read, texts, junction, own, size, fontSize, isWide } = stage;
  const { write } = run;
  const id = `${run.lane}/write/${read.key}`;
  const track = { fromX: junction.x, toX: own.x - size / 2 - SHORE_GAP, y: own.y - WRITE_RISE };
  if (stage.isVeiled && write?.progress !== 1) {
    const guess = { id, label: texts.maybeWriteLabel, text: texts.maybeWrite };
    const item = { ...guess, kind: 'response', tone: 'muted' } as const;
    const mark = createTravelingMessage(item, track, 0.05, fontSize);
    return [{ ...mark, parts: (mark.parts ?? []).map((part) => ({ ...part, dash: '3 3' })) }];
  }
  if (write === null) return [];
  const pair = `${read.key}=${write.value}`;
  const item = { id, label: texts.writeLabel(pair), text: isWide ? pair : write.value };
  const message = { ...item, kind: 'request', tone: 'etcd' } as const;
  return [createTravelingMessage(message, track, write.progress, fontSize)];
}

/** How long the users have waited, against their limit. */
export function layoutStopwatch({ run, read, texts, bounds, fontSize }: RunStage): Mark[] {
  const { limitMillis } = read;
  const id = `${run.lane}/stopwatch`;
  const y = bounds.y + bounds.height - (STOPWATCH_HEIGHT + TRACK.height) / 2;
  const track = area(bounds.x + TRACK.margin, y, bounds.width - 2 * TRACK.margin, TRACK.height);
  const pixelsPerMilli = track.width / Math.max(TRACK.millis, run.millis, limitMillis ?? 0);
  const tone = limitMillis !== null && run.millis > limitMillis ? 'fail' : 'ok';
  const waited = texts.waited(run.millis);
  const marks = [
    createBoxMark({ id, label: waited, variant: 'plain' }, track),
    createBoxMark(
      { id: `${id}/bar`, variant: 'solid', tone },
      { ...track, width: Math.max(2, run.millis * pixelsPerMilli) },
    ),
    createLabelMark(
      { id: `${id}/time`, text: waited, style: 'strong tone', tone, icon: 'clock' },
      { x: track.x, y: y + TRACK.height + TRACK.labelGap },
      fontSize,
    ),
  ];
  if (limitMillis === null) return marks;
  const x = track.x + limitMillis * pixelsPerMilli;
  const route = [y - 4, y + TRACK.height + 3].map((end) => ({ x, y: end }));
  const limit = { id: `${id}/limit`, text: texts.limit(limitMillis), style: 'middle strong' };
  return [
    ...marks,
    createLinkMark({ id: `${id}/line`, route, tone: 'ink' }),
    createLabelMark(limit, { x, y: y - TRACK.labelGap }, fontSize),
  ];
}
