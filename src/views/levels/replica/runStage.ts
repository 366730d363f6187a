/**
 * Computes positions for one simulated read in the levels in which the student plays a database
 * replica: the peers at the left, then the student's (`own`) replica, then the users. Also chooses
 * the result to show for the read, and its color.
 */

import { isHarmful } from '../../../scenario/levels/roles/readNeeds';
import type { PictureRead, PictureRun } from '../../../scenario/levels/roles/replica';
import type { Area, Point } from '../../../viz/geometry';
import type { Tone } from '../../../viz/marks';
import type { ReplicaLevelTexts } from './replicaTexts';

/** Cassandra's color in the picture of a partition. */
export const STORE_TONE = 'w5';
export const STOPWATCH_HEIGHT = 58;
const TITLE_HEIGHT = 24;
const MAX_PEER_PITCH = 96;
/** `peerX` is measured from the left edge, and `ownX` and `usersX` from the right edge. */
const LAYOUTS = {
  wide: { fontSize: 14, size: 52, peerX: 132, bend: 30, fork: 56, ownX: 206, usersX: 52 },
  narrow: { fontSize: 12, size: 38, peerX: 63, bend: 20, fork: 32, ownX: 136, usersX: 34 },
};

interface ShownRun {
  readonly run: PictureRun;
  readonly read: PictureRead;
  /** Only what the student's replica knows is shown. */
  readonly isVeiled: boolean;
}

interface RunInput extends ShownRun {
  readonly texts: ReplicaLevelTexts;
  readonly bounds: Area;
  readonly isWide: boolean;
  /** The student picks how many peers to wait for, so each has a wire of its own. */
  readonly isCounting: boolean;
  readonly hasOcean: boolean;
  /** The peers that the student has picked. */
  readonly awaited: readonly string[];
}

export interface RunStage extends RunInput {
  readonly fontSize: number;
  readonly size: number;
  readonly peerSize: number;
  readonly own: Point;
  readonly users: Point;
  /** The peers' wires bend at `bendX`, and meet at `junction`. */
  readonly bendX: number;
  readonly junction: Point;
  /** No peer can be reached. */
  readonly isCut: boolean;
  getPlace(peer: string): Point;
}

export function createRunStage(input: RunInput): RunStage {
  const { run, bounds, isWide, isCounting, hasOcean } = input;
  const { fontSize, size, ...offsets } = LAYOUTS[isWide ? 'wide' : 'narrow'];
  const height = bounds.height - TITLE_HEIGHT - (hasOcean ? STOPWATCH_HEIGHT : 0);
  const middle = bounds.y + TITLE_HEIGHT + height / 2;
  // The users' caption has two lines, or three in a narrow row.
  const y = Math.min(middle, bounds.y + bounds.height - (isWide ? 4 : 5.2) * fontSize);
  const pitch = Math.min(MAX_PEER_PITCH, height / run.peers.length);
  const right = bounds.x + bounds.width;
  const own = { x: right - offsets.ownX, y };
  const peerX = bounds.x + offsets.peerX;
  return {
    ...input,
    fontSize,
    size,
    own,
    peerSize: Math.min(size, 0.82 * pitch),
    users: { x: right - offsets.usersX, y },
    bendX: isCounting ? (peerX + own.x) / 2 : peerX + offsets.bend,
    junction: { x: isCounting ? own.x - size / 2 : peerX + offsets.fork, y },
    isCut: run.peers.every(({ state }) => state === 'cut'),
    getPlace(peer) {
      const index = run.peers.findIndex(({ name }) => name === peer);
      return { x: peerX, y: middle + (index - (run.peers.length - 1) / 2) * pitch };
    },
  };
}

/** `answered`: the replica returned its local value, and cannot tell yet whether that was stale. */
export type ShownResult = PictureRun['result'] | 'answered';

export function getShownResult({ run, read, isVeiled }: ShownRun): ShownResult {
  if (read.required !== 1) return run.result;
  const isUnknown = run.result === 'waiting' || (isVeiled && run.write?.progress !== 1);
  return isUnknown ? 'answered' : run.result;
}

/** Red is for a result that the users cannot accept. */
export function getResultTone(read: PictureRead, result: ShownResult): Tone {
  if (result === 'waiting') return 'ink';
  if (result === 'answered' || result === 'fresh') return 'ok';
  if (isHarmful(read.need, result)) return 'fail';
  return result === 'stale' ? 'stale' : 'muted';
}
