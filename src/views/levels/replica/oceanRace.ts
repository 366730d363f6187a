/**
 * Draws the level in which the student plays a database replica an ocean away from its peers: the
 * distance, a write that is still crossing it, and a stopwatch for the latency of the users' read.
 */

import { area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import { createTravelingMessage } from './replicaMessages';
import type { RunStage } from './runStage';

/** In font sizes. The distance stands under the replicas' captions and the handles. */
const DISTANCE_DROP = 4.6;
/** The stopwatch's track spans at least `millis`, so that the reads of a level share one scale. */
const TRACK = { millis: 170, height: 10, margin: 12, labelGap: 13 };

/** The one-way latency, under the wire between the sites. */
export function createDistance(stage: RunStage): Mark {
  const { run, texts, own, geometry, fontSize } = stage;
  const { name = '', roundTripMillis = 0 } = run.peers[0] ?? {};
  const item = {
    id: `${run.lane}/distance`,
    text: texts.oneWay(roundTripMillis / 2),
    label: texts.roundTrip(name, roundTripMillis),
    style: 'middle strong',
  };
  const at = {
    x: (stage.getPlace(name).x + own.x) / 2,
    y: own.y + geometry.r + DISTANCE_DROP * fontSize,
  };
  return createLabelMark(item, at, fontSize);
}

/** Until a write arrives, the student's replica only knows that one may be on its way. */
export function layoutWrite(stage: RunStage): Mark[] {
  const { run, read, texts, own, geometry, fontSize, isWide } = stage;
  const { write } = run;
  const id = `${run.lane}/write/${read.key}`;
  // The write takes the wire above, so that it does not meet the student's question.
  const y = own.y - geometry.r - geometry.arcHeight;
  const track = { fromX: geometry.nodes[0]?.x ?? 0, toX: own.x - geometry.r, y };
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
export function layoutStopwatch({
  run,
  read,
  texts,
  stopwatch: bounds,
  fontSize,
}: RunStage): Mark[] {
  const { limitMillis } = read;
  const id = `${run.lane}/stopwatch`;
  const y = bounds.y + (bounds.height - TRACK.height) / 2;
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
