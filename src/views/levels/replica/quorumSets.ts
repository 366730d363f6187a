/**
 * Draws the read set and the write set in the level in which the student plays a database replica.
 * The student sees that a read is fresh when the two sets overlap (R + W > N).
 */

import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createNoteMark } from '../../../viz/kit/note';
import type { Mark } from '../../../viz/marks';
import { type RunStage, STORE_TONE } from './runStage';

const PADDING = 4;
/** The room for the lines under a replica, in font sizes. */
const CAPTIONS_HEIGHT = 3.2;

/** A replica with its captions. */
export function getReplicaArea({ getPlace, geometry, fontSize }: RunStage, name: string): Area {
  const { x, y } = getPlace(name);
  const reach = geometry.r + PADDING;
  const width = Math.min(geometry.slotWidth - 2, 2 * reach + 2 * fontSize);
  return area(x - width / 2, y - reach, width, 2 * reach + CAPTIONS_HEIGHT * fontSize);
}

/** Tints the background of each replica that is read, which always includes the student's own. */
export function layoutReadSet(stage: RunStage): Mark[] {
  const { run, awaited } = stage;
  const peers = run.peers.filter(
    ({ name, state }) => state === 'counted' || awaited.includes(name),
  );
  return [run.own, ...peers].map(({ name }) => {
    const item = { id: `${run.lane}/read/${name}` };
    const body = { radius: 8, fill: 'tint' } as const;
    return createKitMark('frame', item, STORE_TONE, getReplicaArea(stage, name), { body });
  });
}

/** A ring surrounds each peer that is known to have the last write. A stale read missed them all. */
export function layoutWriteSet(stage: RunStage): Mark[] {
  const { run, texts, isVeiled, awaited } = stage;
  if (run.result === 'waiting') return [];
  return run.peers
    .filter(({ value, state }) => value === run.latest && (!isVeiled || state === 'counted'))
    .flatMap(({ name }) => {
      const bounds = getReplicaArea(stage, name);
      const ring = createKitMark('box', { id: `${run.lane}/written/${name}` }, 'etcd', bounds, {
        body: { radius: 8, stroke: 'tone', strokeWidth: 2.5 },
      });
      if (run.result !== 'stale' || awaited.includes(name)) return [ring];
      const paragraphs = [[texts.notRead, 'strong middle no'] as const];
      const below = { ...bounds, y: bounds.y + bounds.height + PADDING };
      const item = { id: `${run.lane}/missed/${name}`, paragraphs };
      return [ring, createNoteMark(item, below, stage.fontSize)];
    });
}
