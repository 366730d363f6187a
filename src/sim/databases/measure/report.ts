/** Builds the numeric report of each lane of a consistency cluster run. */

import type { Micros } from '../../base/kernel/types';
import type { ConsistencySpec, LaneSpec } from '../../kube/config/consistencySpec';
import type { ClusterWorld, PartitionInterval } from '../../kube/contract/contract';
import type { LaneView, TallyRow } from '../laneView';
import type { LaneClientState } from '../runtime/workloadTypes';
import { groupRangesBySide, viewLane } from './lane';
import { checkLane } from './laneChecker';
import { buildLaneTable } from './laneOutcome';
import { getClientNode, getLaneClients } from './recordColumns';

/** A period in which the partition did not change. Times are inclusive, in milliseconds. */
interface ReportWindow {
  readonly kind: 'healthy' | 'cut' | 'healed';
  readonly from: number;
  readonly to: number;
  /** Hosts by the letter of their side; `all` if there is no partition. */
  readonly sides: Readonly<Record<string, readonly string[]>>;
}

type ByKind<T> = Readonly<Record<'write' | 'read', T>>;
/** One record per window, by side. */
type ByWindow<T> = readonly Readonly<Record<string, T>>[];

/**
 * A lane's run in numbers. Latencies and ages are in milliseconds; null means that there is nothing
 * to measure.
 */
export interface LaneReport {
  readonly sides: ReportWindow['sides'];
  readonly windows: readonly ReportWindow[];
  /** ok ÷ offered. Errors and timeouts both reduce it and are listed separately. */
  readonly availability: ByWindow<
    ByKind<
      Pick<TallyRow, 'offered' | 'sent' | 'ok' | 'refused' | 'timedOut'> & { share: number | null }
    >
  >;
  readonly latency: ByWindow<ByKind<{ readonly p50: number | null; readonly p99: number | null }>>;
  readonly violations: Pick<
    LaneView['verdict'],
    | 'linearizable'
    | 'stale'
    | 'inversion'
    | 'phantom'
    | 'readYourWrites'
    | 'monotonicReads'
    | 'reads'
  > & {
    /** True if the history is not linearizable although no single read is anomalous. */
    readonly noSingleCulprit: boolean;
  };
  readonly staleness: {
    readonly max: number | null;
    readonly p99: number | null;
    readonly versionsBehindMax: number | null;
    /**
     * Number of reads stale for more than the previous bound and at most `upTo` milliseconds; null
     * is unbounded.
     */
    readonly histogram: readonly { readonly upTo: number | null; readonly reads: number }[];
  };
  /**
   * Acknowledged elements of the set workload, and those in no running replica; null without that
   * workload.
   */
  readonly durability: LaneView['durability'];
  /**
   * For each partition, by side: the time from its start until a write called after that succeeded;
   * null if none did.
   */
  readonly recovery: readonly {
    readonly from: number;
    readonly firstWrite: Readonly<Record<string, number | null>>;
  }[];
  readonly letters: LaneView['letters'];
}

const HISTOGRAM_BOUNDS_MS = [1, 10, 100, 1_000, 10_000] as const;

function reportLane(
  world: ClusterWorld,
  consistency: ConsistencySpec,
  lane: LaneSpec,
  at: number,
  cuts: readonly PartitionInterval[],
): LaneReport {
  const clients = getLaneClients(world, consistency, lane, 'c');
  const check = checkLane(clients, at);
  const { verdict, durability, letters } = viewLane(world, consistency, lane, at, cuts);
  const { linearizable, stale, inversion, phantom, readYourWrites, monotonicReads, reads } =
    verdict;
  const windows = splitIntoWindows(consistency.nodes, cuts, at);
  const tables = windows.map(({ from, to, cut }) =>
    groupRowsBySide(
      buildLaneTable(
        groupRangesBySide(clients, cut?.sides ?? [], from, to),
        check.labels?.marks ?? new Map(),
      ).rows,
    ),
  );
  return {
    sides: windows.findLast(({ kind }) => kind === 'cut')?.sides ?? { all: consistency.nodes },
    windows: windows.map(({ cut: _cut, from, to, ...rest }) => ({
      ...rest,
      from: from / 1_000,
      to: to / 1_000,
    })),
    availability: tables.map((table) =>
      mapRows(table, ({ offered, sent, ok, refused, timedOut }) => ({
        offered,
        sent,
        ok,
        refused,
        timedOut,
        share: offered === 0 ? null : ok / offered,
      })),
    ),
    latency: tables.map((table) =>
      mapRows(table, ({ p50, p99 }) => ({ p50: toMillis(p50), p99: toMillis(p99) })),
    ),
    violations: {
      linearizable,
      stale,
      inversion,
      phantom,
      readYourWrites,
      monotonicReads,
      reads,
      noSingleCulprit: linearizable === false && stale + inversion + phantom === 0,
    },
    staleness: {
      max: toMillis(verdict.staleForMax),
      p99: toMillis(verdict.staleForP99),
      versionsBehindMax: verdict.versionsBehindMax,
      histogram: buildHistogram([...(check.labels?.ages ?? [])]),
    },
    durability,
    recovery: windows.flatMap(({ cut, from, to }) =>
      cut === null
        ? []
        : [{ from: from / 1_000, firstWrite: getRecoveryTimes(clients, cut, from, to) }],
    ),
    letters,
  };
}

interface PartitionWindow extends ReportWindow {
  readonly cut: PartitionInterval | null;
}

/** Splits the run at each network change. Times are in microseconds. */
function splitIntoWindows(
  nodes: readonly string[],
  cuts: readonly PartitionInterval[],
  at: number,
): PartitionWindow[] {
  const pastPartitions = cuts.filter(({ from }) => from <= at);
  const windows: PartitionWindow[] = [];
  const addConnectedWindow = (from: number, to: number) => {
    const kind = windows.length === 0 ? 'healthy' : 'healed';
    if (from <= to) windows.push({ kind, from, to, sides: { all: nodes }, cut: null });
  };
  let healedAt = 0;
  for (const cut of pastPartitions) {
    addConnectedWindow(healedAt, cut.from - 1);
    const to = Math.min(at, (cut.to ?? at + 1) - 1);
    healedAt = to + 1;
    const sides = Object.fromEntries(cut.sides.map(({ letter, members }) => [letter, members]));
    windows.push({ kind: 'cut', from: cut.from, to, sides, cut });
  }
  addConnectedWindow(healedAt, at);
  return windows;
}

type RowsBySide = Readonly<Record<string, ByKind<TallyRow>>>;

function groupRowsBySide(rows: readonly TallyRow[]): RowsBySide {
  const table: Record<string, Record<string, TallyRow>> = {};
  for (const row of rows) {
    const side = row.side === '' ? 'all' : row.side;
    table[side] = { ...table[side], [row.f]: row };
  }
  // `buildLaneTable` returns both kinds for each side.
  return table as RowsBySide;
}

function mapRows<T>(table: RowsBySide, transform: (row: TallyRow) => T): Record<string, ByKind<T>> {
  return Object.fromEntries(
    Object.entries(table).map(([side, { write, read }]) => [
      side,
      { write: transform(write), read: transform(read) },
    ]),
  );
}

function getRecoveryTimes(
  clients: readonly LaneClientState[],
  { sides }: PartitionInterval,
  from: number,
  to: number,
) {
  return Object.fromEntries(
    sides.map(({ letter, members }) => {
      const ends = clients
        .filter((client) => members.includes(getClientNode(client)))
        .flatMap(({ done }) => {
          for (const { f, outcome, call, ret } of done)
            if (f === 'write' && outcome === 'ok' && call >= from && ret <= to) return [ret];
          return [];
        });
      return [letter, ends.length === 0 ? null : (Math.min(...ends) - from) / 1_000];
    }),
  );
}

function buildHistogram(ages: readonly number[]): LaneReport['staleness']['histogram'] {
  const bounds = [...HISTOGRAM_BOUNDS_MS, null];
  return bounds.map((upTo, i) => {
    const above = (bounds[i - 1] ?? -1) * 1_000;
    const reads = ages.filter((age) => age > above && (upTo === null || age <= upTo * 1_000));
    return { upTo, reads: reads.length };
  });
}

function toMillis(micros: number | null): number | null {
  return micros === null ? null : micros / 1_000;
}

/**
 * Reports all lanes up to an instant, by name. It is a separate module because no page needs it.
 */
export function reportLanes(
  world: ClusterWorld,
  consistency: ConsistencySpec,
  at: Micros,
  cuts: readonly PartitionInterval[],
): Readonly<Record<string, LaneReport>> {
  return Object.fromEntries(
    consistency.lanes.map((lane) => [lane.name, reportLane(world, consistency, lane, at, cuts)]),
  );
}
