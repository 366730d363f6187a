/** Turns a lane's measurements into the text that the consistency cluster panel shows. */

import { capitalize } from '../../i18n/capitalize';
import type { NetworkView } from '../../sim/base/network/types';
import type {
  LaneLetters,
  LaneOperationView,
  LaneView,
  TallyRow,
} from '../../sim/databases/laneView';
import type { ProtocolSpec } from '../../sim/kube/config/consistencySpec';
import { formatGroupedNumber, formatRunTime } from '../../worker/lessons/narration';
import type { ObjectSource } from '../etcd/raftWorld';
import type { ConsistencyTexts, LetterTexts } from './consistencyTexts';

/**
 * Describes a configuration in standard terms, such as `raft, 5 nodes, linearizable reads`. These
 * are setting names, so they are not translated.
 */
export function describeConfiguration(spec: ProtocolSpec, nodes: number): string {
  return [...getConfigurationParts(spec, nodes)].filter((part) => part !== '').join(', ');
}

function getConfigurationParts(spec: ProtocolSpec, nodes: number): readonly string[] {
  const nodeCount = `${nodes} nodes`;
  switch (spec.kind) {
    case 'raft':
      return [
        'raft',
        nodeCount,
        `${spec.reads} reads`,
        spec.sessionReads ? 'session' : '',
        spec.commitWait > 0 ? `commit wait ${formatSpan(spec.commitWait)}` : '',
      ];
    case 'leaderless':
      return [
        'leaderless',
        `N=${spec.n} R=${spec.r} W=${spec.w}`,
        spec.sloppy ? 'sloppy' : '',
        spec.resolve === 'lww' ? 'lww' : 'version vectors',
        spec.readRepair === 'off' ? '' : `${spec.readRepair} repair`,
      ];
    case 'single':
      return ['single copy', `${nodes} clients`];
    case 'primary2pc':
      return [
        '2pc to all',
        nodeCount,
        spec.fencing ? 'fencing' : '',
        spec.heuristic ? 'heuristic decisions' : '',
      ];
    case 'primary':
      return [
        `primary, w=${spec.w}`,
        nodeCount,
        `${spec.reads} reads`,
        spec.failover === 'quorumElection' ? 'election' : spec.failover,
        spec.minReplicas > 0 ? `min replicas ${spec.minReplicas}` : '',
      ].filter((part) => part !== 'none');
    case 'timeline':
      return ['record timeline', nodeCount, `${spec.reads} reads`, `${spec.mastership} master`];
    case 'multiMaster':
      return ['multi-master', nodeCount, spec.merge, `sync ${formatSpan(spec.syncEvery)}`];
  }
}

/**
 * One PACELC letter with its evidence. The state is derived from the numbers again, so that a chip
 * never claims more than they show.
 */
export interface LetterChip {
  readonly letter: 'C' | 'A' | 'L';
  readonly state: 'yes' | 'no' | 'unknown';
  /** `C`, `not C`, `C?`. */
  readonly label: string;
  readonly evidence: string;
}

interface LetterRow {
  readonly letter: 'P' | 'E';
  readonly chips: readonly LetterChip[];
  /** Shown instead of chips while there is no data. */
  readonly placeholder: string | null;
}

/** A store is available if this fraction of scheduled requests succeeded on every side. */
const AVAILABILITY_THRESHOLD = 0.99;

export function getLetterRows(letters: LaneLetters, texts: LetterTexts): readonly LetterRow[] {
  const { partition, healthy } = letters;
  return [
    {
      letter: 'P',
      chips:
        partition === null
          ? []
          : [getConsistencyChip(partition, texts), getAvailabilityChip(partition, texts)],
      placeholder: partition === null ? texts.noPartition : null,
    },
    {
      letter: 'E',
      chips:
        healthy === null
          ? []
          : [getConsistencyChip(healthy, texts), getLatencyChip(healthy, texts)],
      placeholder: healthy === null ? texts.noHealthy : null,
    },
  ];
}

type ConsistencyCounts = Pick<
  NonNullable<LaneLetters['partition']>,
  'consistent' | 'violations' | 'reads'
>;

function getConsistencyChip(counts: ConsistencyCounts, texts: LetterTexts): LetterChip {
  const { violations } = counts;
  const state =
    violations > 0 || counts.consistent === false
      ? 'no'
      : counts.consistent === 'unknown'
        ? 'unknown'
        : 'yes';
  const reads = formatCount(counts.reads);
  const evidence =
    state === 'unknown'
      ? texts.unchecked(reads)
      : state === 'no' && violations === 0
        ? texts.noOrder(reads)
        : texts.violations(formatCount(violations), reads);
  return createChip('C', state, evidence, texts);
}

function getAvailabilityChip(
  { available, sides }: NonNullable<LaneLetters['partition']>,
  texts: LetterTexts,
): LetterChip {
  // A side without requests provides no evidence.
  const activeSides = sides.filter(({ offered }) => offered > 0);
  const holds =
    available && activeSides.every(({ ok, offered }) => ok / offered >= AVAILABILITY_THRESHOLD);
  const evidence = activeSides.map(({ side, ok, offered }) =>
    texts.share(side, formatPercent(ok / offered), formatCount(offered)),
  );
  const state = activeSides.length === 0 ? 'unknown' : holds ? 'yes' : 'no';
  return createChip('A', state, evidence.join(', '), texts);
}

function getLatencyChip(
  { quick, p50, majorityRoundTrip }: NonNullable<LaneLetters['healthy']>,
  texts: LetterTexts,
): LetterChip {
  if (p50 === null) return createChip('L', 'unknown', texts.noLatency, texts);
  const threshold = majorityRoundTrip / 2;
  const holds = quick && p50 < threshold;
  const [p50Text, thresholdText] = formatDistinctly(p50, threshold);
  const evidence = `p50 ${p50Text} ${p50 < threshold ? '<' : '≥'} ${thresholdText}`;
  return createChip('L', holds ? 'yes' : 'no', evidence, texts);
}

/** Formats both in milliseconds, or in microseconds if rounding would make them equal. */
function formatDistinctly(p50: number, threshold: number): readonly [string, string] {
  const [p50Text, thresholdText] = [formatRoundedLatency(p50), formatRoundedLatency(threshold)];
  if (p50Text !== thresholdText || p50 === threshold) return [p50Text, thresholdText];
  return [formatMicros(p50), formatMicros(threshold)];
}

function createChip(
  letter: LetterChip['letter'],
  state: LetterChip['state'],
  evidence: string,
  texts: LetterTexts,
): LetterChip {
  const label = { yes: letter, no: texts.not(letter), unknown: texts.unknown(letter) }[state];
  return { letter, state, label, evidence };
}

/** Keeps a number on the same line as its unit. */
const NBSP = '\u00a0';

export function formatCount(count: number): string {
  return formatGroupedNumber(Math.round(count));
}

/** Formats `2.9 ms` or `1 000 ms`. A nonzero time that rounds to zero is `<0.1 ms`. */
export function formatRoundedLatency(micros: number): string {
  const tenths = Math.round(micros / 100);
  if (tenths === 0 && micros > 0) return `<0.1${NBSP}ms`;
  if (tenths === 0) return `0${NBSP}ms`;
  return `${tenths < 100 ? (tenths / 10).toFixed(1) : formatCount(micros / 1000)}${NBSP}ms`;
}

/** Formats a duration in a suitable unit: `640 ms`, `10 s`, `12.5 s`. */
export function formatSpan(micros: number): string {
  if (micros < 1_000_000) return formatRoundedLatency(micros);
  return `${Math.round(micros / 100_000) / 10}${NBSP}s`;
}

function formatMicros(micros: number): string {
  return `${formatCount(micros)}${NBSP}µs`;
}

/**
 * Formats a whole percentage. From 90 % on it shows tenths, truncated so that 98.96 does not read
 * as the 99 that makes a side available. Only zero is shown as 0.
 */
export function formatPercent(share: number): string {
  if (share > 0 && share < 0.005) return `<1${NBSP}%`;
  const percent = share >= 0.9 ? Math.floor(share * 1000 + 1e-9) / 10 : Math.round(share * 100);
  return `${percent}${NBSP}%`;
}

/** The reads and writes of one side together. */
interface SideTally {
  readonly side: string;
  readonly rows: readonly TallyRow[];
  readonly offered: number;
  readonly sent: number;
  readonly ok: number;
  readonly refused: number;
  readonly timedOut: number;
  readonly stale: number;
}

/** Sums the rows by side, in order of first appearance. */
function tallySides(rows: readonly TallyRow[]): readonly SideTally[] {
  return [...new Set(rows.map(({ side }) => side))].map((side) => {
    const sideRows = rows.filter((row) => row.side === side);
    const sum = (getCount: (row: TallyRow) => number) =>
      sideRows.reduce((total, row) => total + getCount(row), 0);
    return {
      side,
      rows: sideRows,
      offered: sum(({ offered }) => offered),
      sent: sum(({ sent }) => sent),
      ok: sum(({ ok }) => ok),
      refused: sum(({ refused }) => refused),
      timedOut: sum(({ timedOut }) => timedOut),
      stale: sum(({ stale }) => stale ?? 0),
    };
  });
}

/** Counts the answered reads and the stale ones within the window. */
export function countAnsweredReads({ rows }: Pick<LaneView, 'rows'>): {
  readonly ok: number;
  readonly stale: number;
} {
  const reads = rows.filter(({ f }) => f === 'read');
  return {
    ok: reads.reduce((total, { ok }) => total + ok, 0),
    stale: reads.reduce((total, { stale }) => total + (stale ?? 0), 0),
  };
}

/**
 * Returns the sentence under the table, from its rows alone: `A: 300 of 300 ok. B: 20 of 20 timed
 * out, 0 stale.`
 */
export function summarizeSides({ rows }: Pick<LaneView, 'rows'>, texts: ConsistencyTexts): string {
  return tallySides(rows)
    .map((tally) => {
      const summary = describeSide(tally, texts).join(', ');
      return tally.side === '' ? `${capitalize(summary)}.` : `${tally.side}: ${summary}.`;
    })
    .join(' ');
}

/**
 * Describes one side's results. `ok` is relative to the scheduled requests; a side without any
 * success instead reports how its sent requests ended. Stale reads are mentioned if there are any,
 * and also if the side missed responses, since avoiding stale reads is the reason for that.
 */
function describeSide(tally: SideTally, { verdict }: ConsistencyTexts): readonly string[] {
  const { offered, sent, ok, refused, timedOut, stale } = tally;
  if (offered === 0) return [verdict.nothing];
  const [sentText, open] = [formatCount(sent), sent - ok - refused - timedOut];
  const outcomes =
    ok === 0 && timedOut > 0 && refused === 0
      ? [verdict.allTimedOut(formatCount(timedOut), sentText)]
      : ok === 0 && refused > 0 && timedOut === 0
        ? [verdict.allRefused(formatCount(refused), sentText)]
        : [
            verdict.ok(formatCount(ok), formatCount(offered)),
            refused > 0 ? verdict.refused(formatCount(refused)) : '',
            timedOut > 0 ? verdict.timedOut(formatCount(timedOut)) : '',
          ];
  return [
    ...outcomes,
    ok === 0 && open > 0 ? verdict.open(formatCount(open)) : '',
    stale > 0 || ok < offered ? verdict.stale(formatCount(stale)) : '',
  ].filter((part) => part !== '');
}

/** The checker's result: a sign that does not rely on color, the verdict, and its reason. */
interface CheckSummary {
  readonly sign: '✓' | '?';
  readonly tone: 'ok' | 'broken';
  readonly verdict: string;
  readonly reason: string;
}

export function summarizeCheck(
  { verdict }: Pick<LaneView, 'verdict'>,
  texts: ConsistencyTexts,
): CheckSummary {
  const { linearizable, open, proof } = verdict;
  const { check } = texts;
  if (linearizable)
    return { sign: '✓', tone: 'ok', verdict: check.yes, reason: check.orderFound(open) };
  const because =
    proof === null
      ? check.noProof
      : check.proof(
          formatShortOperation(proof.read),
          formatRoundedLatency(proof.gap),
          formatShortOperation(proof.against),
        );
  return { sign: '?', tone: 'broken', verdict: check.no, reason: because };
}

/** Formats the checker's nonzero counts, and the time up to which it has checked. */
export function formatCheckCounts(
  { verdict }: Pick<LaneView, 'verdict'>,
  texts: ConsistencyTexts,
): string {
  const { check } = texts;
  const formatIfAny = (count: number, format: (count: string) => string) =>
    count > 0 ? format(formatCount(count)) : '';
  const staleFor =
    verdict.staleForMax === null
      ? ''
      : check.staleFor(formatSpan(verdict.staleForMax), formatSpan(verdict.staleForP99 ?? 0));
  return [
    formatIfAny(verdict.stale, (count) => check.stale(count, formatCount(verdict.reads))),
    staleFor,
    formatIfAny(verdict.versionsBehindMax ?? 0, check.versionsBehind),
    formatIfAny(verdict.inversion, check.inversion),
    formatIfAny(verdict.phantom, check.phantom),
    formatIfAny(verdict.readYourWrites, check.readYourWrites),
    formatIfAny(verdict.monotonicReads, check.monotonicReads),
    check.until(formatRunTime(verdict.until)),
  ]
    .filter((format) => format !== '')
    .join(' · ');
}

/** Describes whether the replicas agree, and how many acknowledged elements are lost. */
export function summarizeReplicas(
  { durability, divergence }: Pick<LaneView, 'durability' | 'divergence'>,
  texts: ConsistencyTexts,
): { readonly copies: string; readonly lost: string | null; readonly isLossy: boolean } {
  return {
    copies: divergence > 1 ? texts.replicasDiffer(divergence) : texts.replicasAgree,
    lost:
      durability === null
        ? null
        : texts.durability(formatCount(durability.acknowledged), formatCount(durability.lost)),
    isLossy: (durability?.lost ?? 0) > 0,
  };
}

/**
 * Formats `w 435` or `r 434`. A read that found nothing gets a dash, and one without a response no
 * value.
 */
export function formatShortOperation({
  f,
  value,
  outcome,
}: Pick<LaneOperationView, 'f' | 'value' | 'outcome'>): string {
  const letter = { write: 'w', read: 'r', add: 'a' }[f];
  if (value === null) return outcome === 'ok' ? `${letter} –` : letter;
  return `${letter} ${value}`;
}

/** What the panel reads from a frame. */
interface ConsistencyObjects {
  /** In the scenario's order. */
  readonly lanes: readonly LaneView[];
  readonly network: NetworkView | null;
}

export function readConsistencyObjects(objects: ObjectSource): ConsistencyObjects {
  const lanes: LaneView[] = [];
  let network: NetworkView | null = null;
  for (const object of objects.values()) {
    if (object.kind === 'lane') lanes.push(object);
    else if (object.kind === 'network') network = object;
  }
  // Frame objects are ordered by key, not by scenario order.
  return { lanes: lanes.sort((a, b) => a.order - b.order), network };
}

/**
 * Returns the sorted letters of the sides that a lane's nodes are on; `['']` without a partition.
 */
export function getLaneSides({ nodes }: Pick<LaneView, 'nodes'>): readonly string[] {
  return [...new Set(nodes.map(({ side }) => side))].sort();
}
