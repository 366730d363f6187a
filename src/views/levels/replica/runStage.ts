/**
 * Places one simulated read in the levels in which the student plays a database replica. The
 * replicas stand in a store's usual row, from the farthest peer to the student's own, and the users
 * at its end. Also chooses the result to show for the read, and its color.
 */

import { isHarmful } from '../../../scenario/levels/roles/readNeeds';
import type { PictureRead, PictureRun } from '../../../scenario/levels/roles/replica';
import type { Area, Point } from '../../../viz/geometry';
import type { Tone } from '../../../viz/marks';
import { splitStack } from '../../../viz/stack';
import type { StoreGeometry } from '../../databases/stores/storeGeometry';
import { placeRow } from '../../databases/stores/storeRows';
import type { ReplicaLevelTexts } from './replicaTexts';

/** Cassandra's color in the picture of a partition. */
export const STORE_TONE = 'w5';
const HEIGHTS = { stopwatch: 58, picks: 64, users: 40 };
/** `ownX` and `usersX` are measured from the right edge. `lead` is the way to the student's site. */
const LAYOUTS = {
  wide: { fontSize: 14, peerX: 56, lead: 90, ownX: 212, usersX: 52 },
  narrow: { fontSize: 12, peerX: 25, lead: 60, ownX: 136, usersX: 34 },
  stacked: { fontSize: 14, peerX: 34, lead: 60, ownX: 46, usersX: 54 },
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
  /** The student picks how many peers to wait for, and all replicas share a plate. */
  readonly isCounting: boolean;
  readonly hasOcean: boolean;
  /** The peers that the student has picked. */
  readonly awaited: readonly string[];
}

type PlacedReplica = Point & { readonly name: string };

export interface RunStage extends RunInput {
  readonly fontSize: number;
  readonly geometry: StoreGeometry<PlacedReplica>;
  readonly stopwatch: Area;
  readonly own: PlacedReplica;
  readonly users: Point;
  /** A narrow row of all replicas takes the whole width, so the users stand under it. */
  readonly hasUsersBelow: boolean;
  /** No peer can be reached. */
  readonly isCut: boolean;
  getPlace(peer: string): PlacedReplica;
}

export function createRunStage(input: RunInput): RunStage {
  const { run, bounds, isWide, isCounting, hasOcean } = input;
  const hasUsersBelow = isCounting && !isWide;
  const { fontSize, peerX, lead, ownX, usersX } =
    LAYOUTS[isWide ? 'wide' : hasUsersBelow ? 'stacked' : 'narrow'];
  const [plates, stopwatch] = splitStack(bounds, [{}, hasOcean ? HEIGHTS.stopwatch : 0]);
  const peers = run.peers.toReversed();
  const picksHeight = HEIGHTS.picks + (hasUsersBelow ? HEIGHTS.users : 0);
  const geometry = placeRow(isCounting ? [[...peers, run.own]] : [peers, [run.own]], {
    plates,
    fontSize,
    lead,
    margins: [peerX, ownX],
    // A low wire keeps the write that travels on it clear of the title.
    arcHeight: hasOcean ? 1.3 * fontSize : undefined,
    height: plates.height - (isCounting ? picksHeight : hasOcean ? 3 * fontSize : 0),
  });
  const getPlace = (name: string): PlacedReplica =>
    geometry.nodes.find((node) => node.name === name) ?? { ...plates, name };
  const own = getPlace(run.own.name);
  // The users' caption has two lines, or three in a narrow row.
  const lowestY = plates.y + plates.height - (isWide || hasUsersBelow ? 4 : 5.2) * fontSize;
  const usersY = hasUsersBelow ? lowestY : Math.min(own.y, lowestY);
  return {
    ...input,
    fontSize,
    geometry,
    stopwatch,
    own,
    getPlace,
    hasUsersBelow,
    users: { x: bounds.x + bounds.width - usersX, y: usersY },
    isCut: run.peers.every(({ state }) => state === 'cut'),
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
