/**
 * Draws the read set and the write set in the level in which the student plays a database replica.
 * The student sees that a read is fresh when the two sets overlap (R + W > N).
 */

import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { type RunStage, STORE_TONE } from './runStage';

const PADDING = 4;
/** The width of the stored value that is shown at the left of a peer. */
const COPY_WIDTH = { wide: 50, narrow: 36 };

function getPeerArea({ getPlace, peerSize, isWide }: RunStage, name: string): Area {
  const { x, y } = getPlace(name);
  const halfSize = peerSize / 2 + PADDING;
  const copyWidth = isWide ? COPY_WIDTH.wide : COPY_WIDTH.narrow;
  return area(x - halfSize - copyWidth, y - halfSize, 2 * halfSize + copyWidth, 2 * halfSize);
}

/** Tints the background of each replica that is read, which always includes the student's own. */
export function layoutReadSet(stage: RunStage): Mark[] {
  const { run, own, size, fontSize, awaited } = stage;
  const createBackground = (name: string, bounds: Area) =>
    createKitMark('frame', { id: `${run.lane}/read/${name}` }, STORE_TONE, bounds, {
      body: { radius: 8, fill: 'tint' },
    });
  const halfSize = size / 2 + PADDING;
  const ownArea = area(
    own.x - halfSize,
    own.y - halfSize,
    2 * halfSize,
    2 * halfSize + 2.2 * fontSize,
  );
  return [
    createBackground(run.own.name, ownArea),
    ...run.peers
      .filter(({ name, state }) => state === 'counted' || awaited.includes(name))
      .map(({ name }) => createBackground(name, getPeerArea(stage, name))),
  ];
}

/** A ring surrounds each peer that is known to have the last write. A stale read missed them all. */
export function layoutWriteSet(stage: RunStage): Mark[] {
  const { run, texts, isVeiled, awaited } = stage;
  if (run.result === 'waiting') return [];
  return run.peers
    .filter(({ value, state }) => value === run.latest && (!isVeiled || state === 'counted'))
    .flatMap(({ name }) => {
      const bounds = getPeerArea(stage, name);
      const ring = createKitMark('box', { id: `${run.lane}/written/${name}` }, 'etcd', bounds, {
        body: { radius: 8, stroke: 'tone', strokeWidth: 2.5 },
      });
      if (run.result !== 'stale' || awaited.includes(name)) return [ring];
      const id = `${run.lane}/missed/${name}`;
      const tag = { id, text: texts.notRead, tone: 'fail', isSolid: true } as const;
      const y = stage.getPlace(name).y - measureTag(tag).height / 2;
      return [ring, createTagMark(tag, { x: bounds.x + bounds.width + PADDING, y })];
    });
}
