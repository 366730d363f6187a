/** Picks the two clients that a lane's picture shows, and sums up the answers of one over time. */

import type { ClusterWorld, PartitionInterval } from '../../cluster/contract';
import type { Micros } from '../../kernel/types';
import type { AnswerCell, LaneView, LaneWitnesses } from '../laneView';
import type { LabClientState } from '../runtime/workloadTypes';
import type { LabSpec } from '../types';
import { checkLane, type LaneCheck } from './laneChecker';
import { viewReader } from './readers';
import { findAnomalyMark, getClientNode, getLaneClients, isFixedClient } from './recordColumns';

const CELL_COUNT = 40;
/** Cells grow with the run. With the longest, the strip shows only the latest part. */
const SHORT_CELLS_MICROS = [250_000, 500_000, 1_000_000];
const LONGEST_CELL_MICROS = 2_000_000;
/** A cell has the worst result of its requests. */
const RESULTS_BEST_FIRST = ['answered', 'rejected', 'noAnswer', 'stale'] as const;

/** The main witness is on the smaller side of the partition, and reads if any client there does. */
export function viewWitnesses(
  world: ClusterWorld,
  lab: LabSpec,
  lane: LaneView,
  at: Micros,
  partitions: readonly PartitionInterval[],
): LaneWitnesses | undefined {
  const clients = getLaneClients(world, lab, lane, 'c');
  const past = partitions.filter(({ from }) => from <= at);
  const minority = past
    .at(-1)
    ?.sides.toSorted((a, b) => b.members.length - a.members.length)
    .at(-1);
  const fixed = clients.filter(isFixedClient);
  const cutOff = fixed.filter(
    (client) => minority?.members.includes(getClientNode(client)) ?? true,
  );
  const main = cutOff.findLast(({ spec }) => spec.reads > 0) ?? cutOff.at(-1);
  if (main === undefined) return undefined;
  const others = fixed.filter((client) => (minority ? !cutOff.includes(client) : client !== main));
  const other = others.at(others[0] === fixed[0] ? 0 : -1);
  const changes = past
    .flatMap(({ from, to }) => [
      { at: from, isPartition: true },
      { at: to ?? Number.POSITIVE_INFINITY, isPartition: false },
    ])
    .filter((change) => change.at <= at);
  const cellMicros =
    SHORT_CELLS_MICROS.find((micros) => at <= CELL_COUNT * micros) ?? LONGEST_CELL_MICROS;
  const from = Math.max(0, Math.ceil(at / cellMicros) - CELL_COUNT) * cellMicros;
  const since = changes.at(-1)?.at ?? 0;
  return {
    readers: (other ? [main, other] : [main]).map((client) =>
      viewReader(lab, lane, client, clients, since),
    ),
    from,
    to: from + CELL_COUNT * cellMicros,
    cells: tallyCells(main, checkLane(clients, at), from, cellMicros),
    changes: changes.filter((change) => change.at >= from),
  };
}

/** Only what the checker has seen counts, so that a stale read never shows as a good one. */
function tallyCells(
  { done, spec }: LabClientState,
  check: LaneCheck,
  from: Micros,
  cellMicros: Micros,
) {
  const cells = new Array<AnswerCell | null>(CELL_COUNT).fill(null);
  for (let i = done.length - 1; i >= 0; i -= 1) {
    const record = done.at(i);
    if (record === undefined || record.ret < from) break;
    if (record.ret > check.until) continue;
    const isStale =
      check.labels !== null && findAnomalyMark(check.labels.marks, spec.name, record.id) !== null;
    const result = (
      { ok: isStale ? 'stale' : 'answered', fail: 'rejected', info: 'noAnswer' } as const
    )[record.outcome];
    const first = Math.max(0, Math.floor((record.call - from) / cellMicros));
    const last = Math.min(CELL_COUNT - 1, (record.ret - from) / cellMicros);
    for (let n = first; n <= last; n += 1)
      if (
        RESULTS_BEST_FIRST.indexOf(result) >= RESULTS_BEST_FIRST.indexOf(cells[n]?.result ?? result)
      )
        cells[n] = { result, event: record.ended };
  }
  return cells;
}
