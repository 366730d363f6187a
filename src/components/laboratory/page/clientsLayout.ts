import { timeTicks } from '../../../ui/axis';
import { printTime } from '../../../ui/narration';
import type { LabClientView, LabOperationView, LaneView } from '../laneView';
import { printMillis, shortLabel } from './sentences';
import type { CapTexts } from './texts';

/** What each client did, one row each, on an axis that all lanes share. Reference units. */
export interface ClientsMarks {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  /** Where the axis' zero stands. */
  readonly origin: number;
  readonly rows: readonly RowMark[];
  /** Between the sides of a cut. */
  readonly edges: readonly { readonly id: string; readonly y: number }[];
  readonly bars: readonly BarMark[];
  /** The read that no order allows, and what it contradicts. */
  readonly proof: ProofMark | null;
  readonly axis: {
    readonly y: number;
    readonly ticks: readonly { readonly x: number; readonly text: string }[];
  };
}

interface RowMark {
  readonly id: string;
  readonly name: string;
  readonly y: number;
  readonly label: string;
}

interface ProofMark {
  readonly boxes: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly width: number;
  }[];
  /** End of the one, start of the read, and the rows they stand in. */
  readonly from: number;
  readonly to: number;
  readonly y: number;
  /** Length of the line down (or up) to the measure. */
  readonly rise: number;
  readonly gap: string;
  /** Where its words stand: behind the read, or before the measure when there is no room. */
  readonly words: { readonly x: number; readonly anchor: 'start' | 'end' };
}

interface ClientsInput {
  readonly lane: LaneView;
  readonly span: Span;
  readonly width: number;
  readonly selection: string | null;
  readonly texts: CapTexts;
}

/** Place of the first row, its distance to the next, and what a cut adds. */
const FIRST = 22;
const ROW = 33;
const EDGE = 29;
const LEFT = 26;
/** Before the first moment, so that its words have room. */
const INSET = 6;
/** Width that a tick's words need. */
const TICK_ROOM = 72;

export function layoutClients(input: ClientsInput): ClientsMarks {
  const { lane, span, width, selection, texts } = input;
  const scale = (width - LEFT - INSET) / (span.to - span.from);
  const { rows, edges, last } = rowsOf(lane, texts);
  const { proof } = lane.verdict;
  const pair = proof === null ? null : { read: proof.read.id, against: proof.against.id };
  const bars = lane.recent.clients.flatMap((client, i) =>
    barsOf({ client, y: rows[i]?.y ?? FIRST, span, scale, selection, proof: pair, texts }),
  );
  return {
    width,
    height: last + 35,
    left: LEFT,
    origin: LEFT + INSET - span.from * scale,
    rows,
    edges,
    bars,
    proof: proofOf(lane, bars, scale, span.to * scale),
    axis: {
      y: last + 10,
      ticks: timeTicks(span.from, span.to, TICK_ROOM / scale).map(({ at, text }) => ({
        x: at * scale,
        text,
      })),
    },
  };
}

function rowsOf({ recent }: LaneView, texts: CapTexts) {
  const edges: { id: string; y: number }[] = [];
  let y = FIRST - ROW;
  const rows = recent.clients.map(({ name, side }, i): RowMark => {
    const isNext = i > 0 && recent.clients[i - 1]?.side !== side;
    if (isNext) edges.push({ id: name, y: y + 16 });
    y += isNext ? ROW + EDGE : ROW;
    return { id: name, name, y, label: texts.clients.client(name, side) };
  });
  return { rows, edges, last: Math.max(FIRST, y) };
}

/** Boxes around both operations and the measured time between them; null while one of them is out of sight. */
function proofOf(
  { verdict }: LaneView,
  bars: readonly BarMark[],
  scale: number,
  edge: number,
): ProofMark | null {
  const { proof } = verdict;
  const read = bars.find(({ operation }) => operation === proof?.read.id);
  const against = bars.find(({ operation }) => operation === proof?.against.id);
  if (proof === null || read === undefined || against === undefined) return null;
  const from = proof.against.ret === null ? against.x : proof.against.ret * scale;
  const isBelow = read.y >= against.y;
  const gap = printMillis(proof.gap);
  const isTight = read.x + 5 + widthOf(gap) > edge;
  const y = isBelow ? read.y - 24 : read.y + 12;
  return {
    boxes: [against, read].map(({ id, x, y, width, words }) => ({
      id,
      x: x - 5,
      y: y - 15,
      width: width + 10 + (words.anchor === 'start' ? 4 + widthOf(words.text) : 0),
    })),
    from,
    to: read.x,
    y,
    rise: read.y === against.y ? 0 : y - (against.y + (isBelow ? 5 : -16)),
    gap,
    words: isTight ? { x: from - 5, anchor: 'end' } : { x: read.x + 5, anchor: 'start' },
  };
}

/** One operation. Places along time are counted from the axis' own zero, so that a moving window moves one group. */
export interface BarMark {
  /** `event/118`: picking a bar asks why it happened. */
  readonly id: string;
  readonly operation: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly look: 'write' | 'read' | 'suspect' | 'refused';
  /** How far it reaches on, when nobody knows when or whether it took effect; null = it was answered. */
  readonly tail: { readonly x: number; readonly width: number; readonly faint: number } | null;
  readonly words: Words;
  /** Where a pointer finds it. */
  readonly reach: number;
  readonly selected: boolean;
  readonly label: string;
}

/** Beside the bar, or above it; no text where there is no room. */
interface Words {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle';
}

/** A bar is at least this wide, however quick its answer was. */
const LEAST = { read: 5, write: 6, add: 6 } as const;
/** Widths of words in 12 px figures, roughly; what is too long is left out rather than laid over the next. */
const LETTER = 7.4;
const SPACE = 3.4;
const HANGUL = 12;

interface BarInput {
  readonly client: LabClientView;
  readonly y: number;
  readonly span: Span;
  readonly scale: number;
  readonly selection: string | null;
  /** The newest proof: its read is boxed and measured, so it needs no sign; the other keeps its words. */
  readonly proof: { readonly read: string; readonly against: string } | null;
  readonly texts: CapTexts;
}

function barsOf(input: BarInput): readonly BarMark[] {
  const { client, span } = input;
  const shown = client.operations.filter(
    ({ call, ret }) => call <= span.to && (ret === null || ret >= span.from),
  );
  return shown.map((operation, i) => barOf(operation, shown[i + 1] ?? null, input));
}

function barOf(
  operation: LabOperationView,
  next: LabOperationView | null,
  input: BarInput,
): BarMark {
  const { span, scale, y, texts, selection } = input;
  const start = Math.max(operation.call, span.from) * scale;
  const end = Math.min(operation.ret ?? span.to, span.to) * scale;
  const edge = span.to * scale;
  const until = next === null ? edge : Math.max(start, next.call * scale);
  // Whoever gave up has heard nothing either, whenever that was.
  const isOpen = operation.ret === null || !['ok', 'fail'].includes(operation.outcome);
  const width = Math.max(LEAST[operation.f], isOpen ? 0 : end - start);
  const id = `event/${operation.event}`;
  const selected = selection === id;
  const { proof } = input;
  const isNamed = selected || proof?.against === operation.id;
  const needsSign = operation.mark !== null && proof?.read !== operation.id;
  const words = isOpen
    ? openWords(operation, { start, until, y, texts })
    : barWords(operation, { start, width, until, y, isNamed, needsSign });
  const wanted = width + 8 + widthOf(words.text);
  return {
    id,
    operation: operation.id,
    x: start,
    y,
    width,
    look: lookOf(operation),
    tail: isOpen
      ? { x: start, width: Math.max(0, until - start - 2), faint: Math.max(0, edge - until) }
      : null,
    words,
    reach: isOpen ? until - start : Math.max(width, Math.min(until - start, wanted)),
    selected,
    label: barLabel(operation, texts),
  };
}

/** Over the dashes: what was called when, or what alone. */
function openWords(
  operation: LabOperationView,
  { start, until, y, texts }: { start: number; until: number; y: number; texts: CapTexts },
): Words {
  const brief = shortLabel(operation);
  const whole = texts.clients.noAnswer(brief, printTime(operation.call));
  const text = [whole, brief].find((text) => widthOf(text) <= until - start - 4) ?? '';
  return { text, x: start + (until - start) / 2, y: y - 12, anchor: 'middle' };
}

/** Beside the bar if there is room. What no order allows keeps its sign above it, and what is named its words. */
function barWords(
  operation: LabOperationView,
  given: {
    start: number;
    width: number;
    until: number;
    y: number;
    isNamed: boolean;
    needsSign: boolean;
  },
): Words {
  const { start, width, until, y, isNamed, needsSign } = given;
  const text = `${shortLabel(operation)}${operation.mark === null ? '' : ' ?'}`;
  if (widthOf(text) <= until - start - width - 6)
    return { text, x: start + width + 4, y: y - 1, anchor: 'start' };
  const above = isNamed ? text : needsSign ? '?' : '';
  return { text: above, x: start + width / 2, y: y - (isNamed ? 18 : 12), anchor: 'middle' };
}

function lookOf({ f, outcome, mark }: LabOperationView): BarMark['look'] {
  if (mark !== null) return 'suspect';
  if (outcome === 'fail') return 'refused';
  return f === 'read' ? 'read' : 'write';
}

function widthOf(text: string): number {
  return [...text].reduce((all, letter) => all + widthOfLetter(letter), 0);
}

function widthOfLetter(letter: string): number {
  if (letter === ' ' || letter === '\u00a0') return SPACE;
  return letter >= '\u1100' ? HANGUL : LETTER;
}

/** Everything about one operation in a sentence. */
function barLabel(operation: LabOperationView, texts: CapTexts): string {
  const { clients, f } = texts;
  const { call, ret, outcome, mark } = operation;
  return clients.operation({
    client: operation.client,
    f: f[operation.f],
    value: operation.value ?? '–',
    called: printTime(call),
    outcome:
      outcome === 'ok' && ret !== null
        ? clients.took(printMillis(ret - call))
        : clients.outcome[outcome],
    mark: mark === null ? '' : `, ${clients.mark[mark]}`,
  });
}

/** The stretch of time that every lane's clients are drawn over. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** One axis for all lanes, so that the eye compares by position; null = there is no lane. */
export function sharedSpan(lanes: readonly Pick<LaneView, 'recent'>[]): Span | null {
  if (lanes.length === 0) return null;
  const from = Math.min(...lanes.map(({ recent }) => recent.from));
  const to = Math.max(...lanes.map(({ recent }) => recent.to));
  return to > from ? { from, to } : null;
}
