/** Finds the way of each token that is in another state than in the previous drawing. */

import { type FoldedEdge, getEdgeId } from '../../../sim/kube/contract/foldedChart';
import { getCenter, type Point } from '../../../viz/geometry';
import type { MachineDrawing } from './layoutMachine';

/** A token travels as a dot, because its badge would not fit between two states. */
export interface TokenTrip {
  readonly token: string;
  readonly radius: number;
  readonly route: readonly Point[];
}

/** In font sizes. */
const DOT_RADIUS = 0.5;

/** A token whose way is unknown, as after a seek, has no trip: it appears in its new state. */
export function findTokenTrips(before: MachineDrawing, after: MachineDrawing): TokenTrip[] {
  if (!hasSameGrid(before, after)) return [];
  return after.marks.flatMap((mark) => {
    if (mark.data?.token === undefined) return [];
    const token = String(mark.data.token);
    const start = before.marks.find(({ data }) => data?.token === token);
    if (start === undefined || start.key === mark.key) return [];
    const source = String(start.data?.['token-state']);
    const target = String(mark.data['token-state']);
    const arrows = findEdges(token, { source, target }, after).flatMap(
      (edge) => after.routes[getEdgeId(edge)] ?? [],
    );
    if (arrows.length === 0) return [];
    const route = [getCenter(start), ...arrows, getCenter(mark)];
    return { token, radius: DOT_RADIUS * after.fontSize, route };
  });
}

export function hasSameGrid(before: MachineDrawing, after: MachineDrawing): boolean {
  return JSON.stringify(before.routes) === JSON.stringify(after.routes);
}

function findEdges(
  token: string,
  move: FoldedEdge,
  { machine, occupancy }: MachineDrawing,
): readonly FoldedEdge[] {
  const path = occupancy.path.filter(
    ({ subject }) => token === subject || token === `pod/${subject}`,
  );
  const start = path.findLastIndex(({ source }) => source === move.source);
  if (start >= 0 && path.at(-1)?.target === move.target) return path.slice(start);
  // Members change roles before their path arrives, and several at a time. They take the direct
  // arrow, unless they may have passed through a pre-vote.
  const mayHavePreVoted =
    getEdgeId(move) === 'follower>candidate' && occupancy.unusedState === undefined;
  return machine === 'raft' && !mayHavePreVoted ? [move] : [];
}
