import { printNumber, printTime } from '../../../ui/narration';
import type { ObjectSource } from '../../etcd/page/world';
import type { NetworkView } from '../../network/types';
import type { LabLetters, LabOperationView, LabRow, LaneView } from '../laneView';
import type { ProtocolSpec } from '../types';
import type { CapTexts, LetterTexts } from './texts';

/**
 * A configuration in the field's own terms, such as `raft, 5 nodes, linearizable reads`. These words are
 * names of settings, so they are the same in both languages.
 */
export function configurationOf(spec: ProtocolSpec, nodes: number): string {
  return [...wordsOf(spec, nodes)].filter((word) => word !== '').join(', ');
}

function wordsOf(spec: ProtocolSpec, nodes: number): readonly string[] {
  const all = `${nodes} nodes`;
  switch (spec.kind) {
    case 'raft':
      return [
        'raft',
        all,
        `${spec.reads} reads`,
        spec.sessionReads ? 'session' : '',
        spec.commitWait > 0 ? `commit wait ${printSpan(spec.commitWait)}` : '',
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
        all,
        spec.fencing ? 'fencing' : '',
        spec.heuristic ? 'heuristic decisions' : '',
      ];
    case 'primary':
      return [
        `primary, w=${spec.w}`,
        all,
        `${spec.reads} reads`,
        spec.failover === 'quorumElection' ? 'election' : spec.failover,
        spec.minReplicas > 0 ? `min replicas ${spec.minReplicas}` : '',
      ].filter((word) => word !== 'none');
    case 'timeline':
      return ['record timeline', all, `${spec.reads} reads`, `${spec.mastership} master`];
    case 'multiMaster':
      return ['multi-master', all, spec.merge, `sync ${printSpan(spec.syncEvery)}`];
  }
}

/** One letter with what it rests on. It is read from the numbers again: no chip may say more than they do. */
export interface Chip {
  readonly letter: 'C' | 'A' | 'L';
  readonly state: 'yes' | 'no' | 'unknown';
  /** `C`, `not C`, `C?`. */
  readonly says: string;
  readonly evidence: string;
}

interface LetterRow {
  readonly letter: 'P' | 'E';
  readonly chips: readonly Chip[];
  /** Instead of chips while there is nothing to tell them by. */
  readonly missing: string | null;
}

/** Available means this share of what was offered, on every side (cap-pacelc.md §3). */
const AVAILABLE = 0.99;

export function lettersOf(letters: LabLetters, texts: LetterTexts): readonly LetterRow[] {
  const { partition, healthy } = letters;
  return [
    {
      letter: 'P',
      chips: partition === null ? [] : [consistent(partition, texts), available(partition, texts)],
      missing: partition === null ? texts.noPartition : null,
    },
    {
      letter: 'E',
      chips: healthy === null ? [] : [consistent(healthy, texts), quick(healthy, texts)],
      missing: healthy === null ? texts.noHealthy : null,
    },
  ];
}

type Checked = Pick<NonNullable<LabLetters['partition']>, 'consistent' | 'violations' | 'reads'>;

function consistent(given: Checked, texts: LetterTexts): Chip {
  const { violations } = given;
  const state =
    violations > 0 || given.consistent === false
      ? 'no'
      : given.consistent === 'unknown'
        ? 'unknown'
        : 'yes';
  const reads = printCount(given.reads);
  const evidence =
    state === 'unknown'
      ? texts.unchecked(reads)
      : state === 'no' && violations === 0
        ? texts.noOrder(reads)
        : texts.violations(printCount(violations), reads);
  return chip('C', state, evidence, texts);
}

function available(
  { available, sides }: NonNullable<LabLetters['partition']>,
  texts: LetterTexts,
): Chip {
  // A side that nobody asked tells nothing.
  const asked = sides.filter(({ offered }) => offered > 0);
  const holds = available && asked.every(({ ok, offered }) => ok / offered >= AVAILABLE);
  const evidence = asked.map(({ side, ok, offered }) =>
    texts.share(side, printShare(ok / offered), printCount(offered)),
  );
  const state = asked.length === 0 ? 'unknown' : holds ? 'yes' : 'no';
  return chip('A', state, evidence.join(', '), texts);
}

function quick(
  { quick, p50, majorityRoundTrip }: NonNullable<LabLetters['healthy']>,
  texts: LetterTexts,
): Chip {
  if (p50 === null) return chip('L', 'unknown', texts.noLatency, texts);
  const bar = majorityRoundTrip / 2;
  const holds = quick && p50 < bar;
  const [own, other] = unlike(p50, bar);
  const evidence = `p50 ${own} ${p50 < bar ? '<' : '≥'} ${other}`;
  return chip('L', holds ? 'yes' : 'no', evidence, texts);
}

/** Both in milliseconds, or finer where rounding would make them the same. */
function unlike(p50: number, bar: number): readonly [string, string] {
  const [own, other] = [printMillis(p50), printMillis(bar)];
  if (own !== other || p50 === bar) return [own, other];
  return [printMicros(p50), printMicros(bar)];
}

function chip(
  letter: Chip['letter'],
  state: Chip['state'],
  evidence: string,
  texts: LetterTexts,
): Chip {
  const says = { yes: letter, no: texts.not(letter), unknown: texts.unknown(letter) }[state];
  return { letter, state, says, evidence };
}

/** Unbreakable, so that a number never parts from its unit. */
const SPACE = '\u00a0';

export function printCount(count: number): string {
  return printNumber(Math.round(count));
}

/** `2.9 ms`, `1 000 ms`; what is too short for a tenth, but not nothing, says so. */
export function printMillis(micros: number): string {
  const tenths = Math.round(micros / 100);
  if (tenths === 0 && micros > 0) return `<0.1${SPACE}ms`;
  if (tenths === 0) return `0${SPACE}ms`;
  return `${tenths < 100 ? (tenths / 10).toFixed(1) : printCount(micros / 1000)}${SPACE}ms`;
}

/** A length of time in the unit that fits it: `640 ms`, `10 s`, `12.5 s`. */
export function printSpan(micros: number): string {
  if (micros < 1_000_000) return printMillis(micros);
  return `${Math.round(micros / 100_000) / 10}${SPACE}s`;
}

function printMicros(micros: number): string {
  return `${printCount(micros)}${SPACE}µs`;
}

/**
 * Whole percent; near all of it tenths that are cut and not rounded, so that 98.96 does not read as the 99
 * that make a side available. 0 only for none.
 */
export function printShare(share: number): string {
  if (share > 0 && share < 0.005) return `<1${SPACE}%`;
  const percent = share >= 0.9 ? Math.floor(share * 1000 + 1e-9) / 10 : Math.round(share * 100);
  return `${percent}${SPACE}%`;
}

/** Both kinds of operation of one side together. */
interface SideTally {
  readonly side: string;
  readonly rows: readonly LabRow[];
  readonly offered: number;
  readonly sent: number;
  readonly ok: number;
  readonly refused: number;
  readonly timedOut: number;
  readonly stale: number;
}

/** Rows summed up by side, in the order in which the sides come. */
export function tallySides(rows: readonly LabRow[]): readonly SideTally[] {
  return [...new Set(rows.map(({ side }) => side))].map((side) => {
    const own = rows.filter((row) => row.side === side);
    const sum = (of: (row: LabRow) => number) => own.reduce((all, row) => all + of(row), 0);
    return {
      side,
      rows: own,
      offered: sum(({ offered }) => offered),
      sent: sum(({ sent }) => sent),
      ok: sum(({ ok }) => ok),
      refused: sum(({ refused }) => refused),
      timedOut: sum(({ timedOut }) => timedOut),
      stale: sum(({ stale }) => stale ?? 0),
    };
  });
}

/** Reads that were answered, and those of them that were stale, within the window. */
export function answeredReads({ rows }: Pick<LaneView, 'rows'>): {
  readonly ok: number;
  readonly stale: number;
} {
  const reads = rows.filter(({ f }) => f === 'read');
  return {
    ok: reads.reduce((all, { ok }) => all + ok, 0),
    stale: reads.reduce((all, { stale }) => all + (stale ?? 0), 0),
  };
}

/** The sentence under the table, from its rows alone: `A: 300 of 300 ok. B: 20 of 20 timed out, 0 stale.` */
export function verdictOf({ rows }: Pick<LaneView, 'rows'>, texts: CapTexts): string {
  return tallySides(rows)
    .map((tally) => {
      const words = sideWords(tally, texts).join(', ');
      return tally.side === '' ? `${capital(words)}.` : `${tally.side}: ${words}.`;
    })
    .join(' ');
}

/**
 * What one side got. `ok` divides by what was offered; a side that answered nothing says how its requests
 * ended instead, of those that were sent. Stale reads are counted aloud where there are any, and where a side
 * is short of answers, because that is what it is short for.
 */
function sideWords(tally: SideTally, { verdict }: CapTexts): readonly string[] {
  const { offered, sent, ok, refused, timedOut, stale } = tally;
  if (offered === 0) return [verdict.nothing];
  const [of, open] = [printCount(sent), sent - ok - refused - timedOut];
  const ends =
    ok === 0 && timedOut > 0 && refused === 0
      ? [verdict.allTimedOut(printCount(timedOut), of)]
      : ok === 0 && refused > 0 && timedOut === 0
        ? [verdict.allRefused(printCount(refused), of)]
        : [
            verdict.ok(printCount(ok), printCount(offered)),
            refused > 0 ? verdict.refused(printCount(refused)) : '',
            timedOut > 0 ? verdict.timedOut(printCount(timedOut)) : '',
          ];
  return [
    ...ends,
    ok === 0 && open > 0 ? verdict.open(printCount(open)) : '',
    stale > 0 || ok < offered ? verdict.stale(printCount(stale)) : '',
  ].filter((words) => words !== '');
}

/** What the checker says: a sign that needs no colour, the verdict, and what it rests on. */
interface CheckWords {
  readonly sign: '✓' | '?';
  readonly tone: 'ok' | 'broken' | 'unknown';
  readonly verdict: string;
  readonly because: string;
}

export function checkWords({ verdict }: Pick<LaneView, 'verdict'>, texts: CapTexts): CheckWords {
  const { linearizable, open, proof } = verdict;
  const { check } = texts;
  if (linearizable === 'unknown')
    return { sign: '?', tone: 'unknown', verdict: check.unknown, because: check.undecided };
  if (linearizable)
    return { sign: '✓', tone: 'ok', verdict: check.yes, because: check.orderFound(open) };
  const because =
    proof === null
      ? check.noProof
      : check.proof(shortLabel(proof.read), printMillis(proof.gap), shortLabel(proof.against));
  return { sign: '?', tone: 'broken', verdict: check.no, because };
}

/** Counts of the checker that are not zero, and how far it has come. */
export function checkCounts({ verdict }: Pick<LaneView, 'verdict'>, texts: CapTexts): string {
  const { check } = texts;
  const some = (count: number, words: (count: string) => string) =>
    count > 0 ? words(printCount(count)) : '';
  const staleFor =
    verdict.staleForMax === null
      ? ''
      : check.staleFor(printSpan(verdict.staleForMax), printSpan(verdict.staleForP99 ?? 0));
  return [
    some(verdict.stale, (count) => check.stale(count, printCount(verdict.reads))),
    staleFor,
    some(verdict.versionsBehindMax ?? 0, check.versionsBehind),
    some(verdict.inversion, check.inversion),
    some(verdict.phantom, check.phantom),
    some(verdict.readYourWrites, check.readYourWrites),
    some(verdict.monotonicReads, check.monotonicReads),
    check.until(printTime(verdict.until)),
  ]
    .filter((words) => words !== '')
    .join(' · ');
}

/** What is held by how many copies, and what of the acknowledged is gone. */
export function copyWords(
  { durability, divergence }: Pick<LaneView, 'durability' | 'divergence'>,
  texts: CapTexts,
): { readonly copies: string; readonly lost: string | null; readonly isLossy: boolean } {
  return {
    copies: divergence > 1 ? texts.differ(divergence) : texts.agree,
    lost:
      durability === null
        ? null
        : texts.durability(printCount(durability.acknowledged), printCount(durability.lost)),
    isLossy: (durability?.lost ?? 0) > 0,
  };
}

/** `w 435`, `r 434`; a dash for a read that found nothing, no value for one that heard nothing. */
export function shortLabel({
  f,
  value,
  outcome,
}: Pick<LabOperationView, 'f' | 'value' | 'outcome'>): string {
  const letter = { write: 'w', read: 'r', add: 'a' }[f];
  if (value === null) return outcome === 'ok' ? `${letter} –` : letter;
  return `${letter} ${value}`;
}

function capital(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/** What the panel reads from a frame. */
interface Lab {
  /** In the scenario's order. */
  readonly lanes: readonly LaneView[];
  readonly network: NetworkView | null;
}

export function readLab(objects: ObjectSource): Lab {
  const lanes: LaneView[] = [];
  let network: NetworkView | null = null;
  for (const object of objects.values()) {
    if (object.kind === 'lane') lanes.push(object);
    else if (object.kind === 'network') network = object;
  }
  // Objects come by key.
  return { lanes: lanes.sort((a, b) => a.order - b.order), network };
}

/** Letters of the sides in which a lane's nodes stand, in order; `['']` while nothing is cut. */
export function sidesOf({ nodes }: Pick<LaneView, 'nodes'>): readonly string[] {
  return [...new Set(nodes.map(({ side }) => side))].sort();
}

/** How the n-th lane is told apart wherever all lanes share a drawing; the shape repeats what the colour says. */
export const SHAPES = ['circle', 'square', 'diamond', 'triangle'] as const;
export type Shape = (typeof SHAPES)[number];

export function shapeOf(position: number): Shape {
  return SHAPES[position % SHAPES.length] ?? 'circle';
}

/** Of small words in drawings, in pixels: the height of a line, the width of a Latin and of a Korean letter. */
export const LINE = 15;
const LETTER = 6.2;
const WIDE = 11.5;

/** Between words, as few lines as possible. */
export function breakLines(title: string, most: number): readonly string[] {
  const lines: string[] = [];
  for (const word of title.split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && textWidth(`${last} ${word}`) <= most)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

export function textWidth(text: string): number {
  return [...text].reduce((all, letter) => all + (letter >= '\u1100' ? WIDE : LETTER), 0);
}
