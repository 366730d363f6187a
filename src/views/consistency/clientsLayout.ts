import { formatRunTime } from '../../player/narration';
import type { LabClientView, LabOperationView, LaneView } from '../../sim/consistency/laneView';
import { getTimeTicks } from '../../viz/axis';
import type { LabPanelTexts } from './labTexts';
import { formatRoundedLatency, formatShortOperation } from './laneSummary';

/**
 * Layout of the clients' operations, one row per client, on a time axis that all lanes share. In
 * reference units.
 */
export interface ClientsMarks {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  /** Position of time 0. */
  readonly origin: number;
  readonly rows: readonly RowMark[];
  /** Separators between the sides of a partition. */
  readonly separators: readonly { readonly id: string; readonly y: number }[];
  readonly bars: readonly BarMark[];
  /** The read that violates linearizability, and the operation that it contradicts. */
  readonly violation: ProofMark | null;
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
  /**
   * End of the contradicted operation, start of the read, and the y of the line that measures the
   * gap.
   */
  readonly from: number;
  readonly to: number;
  readonly y: number;
  /** Length of the vertical line to the measuring line. */
  readonly connectorHeight: number;
  readonly gapLabel: string;
  /** Position of the gap's label: after the read, or before the line if there is no space. */
  readonly labelPosition: { readonly x: number; readonly anchor: 'start' | 'end' };
}

interface ClientsInput {
  readonly lane: LaneView;
  readonly span: TimeSpan;
  readonly width: number;
  readonly selection: string | null;
  readonly texts: LabPanelTexts;
}

/** Position of the first row, the row spacing, and the extra gap at a partition. */
const FIRST_ROW_Y = 22;
const ROW_SPACING = 33;
const PARTITION_GAP = 29;
const LEFT_MARGIN = 26;
/** Space before the first instant, for its tick label. */
const AXIS_INSET = 6;
/** Width that a tick label needs. */
const MIN_TICK_SPACING = 72;

export function layoutClients(input: ClientsInput): ClientsMarks {
  const { lane, span, width, selection, texts } = input;
  const scale = (width - LEFT_MARGIN - AXIS_INSET) / (span.to - span.from);
  const { rows, edges, last } = layoutRows(lane, texts);
  const { proof } = lane.verdict;
  const pair = proof === null ? null : { read: proof.read.id, against: proof.against.id };
  const bars = lane.recent.clients.flatMap((client, i) =>
    layoutBars({
      client,
      y: rows[i]?.y ?? FIRST_ROW_Y,
      span,
      scale,
      selection,
      violation: pair,
      texts,
    }),
  );
  return {
    width,
    height: last + 35,
    left: LEFT_MARGIN,
    origin: LEFT_MARGIN + AXIS_INSET - span.from * scale,
    rows,
    separators: edges,
    bars,
    violation: layoutProof(lane, bars, scale, span.to * scale),
    axis: {
      y: last + 10,
      ticks: getTimeTicks(span.from, span.to, MIN_TICK_SPACING / scale).map(({ at, text }) => ({
        x: at * scale,
        text,
      })),
    },
  };
}

function layoutRows({ recent }: LaneView, texts: LabPanelTexts) {
  const edges: { id: string; y: number }[] = [];
  let y = FIRST_ROW_Y - ROW_SPACING;
  const rows = recent.clients.map(({ name, side }, i): RowMark => {
    const startsNewSide = i > 0 && recent.clients[i - 1]?.side !== side;
    if (startsNewSide) edges.push({ id: name, y: y + 16 });
    y += startsNewSide ? ROW_SPACING + PARTITION_GAP : ROW_SPACING;
    return { id: name, name, y, label: texts.clients.client(name, side) };
  });
  return { rows, edges, last: Math.max(FIRST_ROW_Y, y) };
}

/**
 * Boxes both operations and measures the time between them. Returns null while either is out of
 * view.
 */
function layoutProof(
  { verdict }: LaneView,
  bars: readonly BarMark[],
  scale: number,
  rightEdge: number,
): ProofMark | null {
  const { proof } = verdict;
  const read = bars.find(({ operation }) => operation === proof?.read.id);
  const against = bars.find(({ operation }) => operation === proof?.against.id);
  if (proof === null || read === undefined || against === undefined) return null;
  const from = proof.against.ret === null ? against.x : proof.against.ret * scale;
  const isBelow = read.y >= against.y;
  const gap = formatRoundedLatency(proof.gap);
  const isTight = read.x + 5 + estimateTextWidth(gap) > rightEdge;
  const y = isBelow ? read.y - 24 : read.y + 12;
  return {
    boxes: [against, read].map(({ id, x, y, width, caption }) => ({
      id,
      x: x - 5,
      y: y - 15,
      width: width + 10 + (caption.anchor === 'start' ? 4 + estimateTextWidth(caption.text) : 0),
    })),
    from,
    to: read.x,
    y,
    connectorHeight: read.y === against.y ? 0 : y - (against.y + (isBelow ? 5 : -16)),
    gapLabel: gap,
    labelPosition: isTight ? { x: from - 5, anchor: 'end' } : { x: read.x + 5, anchor: 'start' },
  };
}

/** One operation. Positions are relative to time 0, so a moving window moves a single group. */
export interface BarMark {
  /** The event that a click selects, such as `event/118`. */
  readonly id: string;
  readonly operation: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly variant: 'write' | 'read' | 'suspect' | 'refused';
  /** The dashed extension of an operation whose outcome is unknown; null if it was answered. */
  readonly tail: { readonly x: number; readonly width: number; readonly faintWidth: number } | null;
  readonly caption: BarLabel;
  /** Width of the pointer target. */
  readonly hitWidth: number;
  readonly selected: boolean;
  readonly label: string;
}

/** A label next to or above a bar. Its text is empty if there is no space. */
interface BarLabel {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle';
}

const MIN_BAR_WIDTH = { read: 5, write: 6, add: 6 } as const;
/**
 * Approximate character widths at 12 px. A label that is too long is omitted rather than overlap
 * the next.
 */
const CHAR_WIDTH = 7.4;
const SPACE_WIDTH = 3.4;
const HANGUL_WIDTH = 12;

interface BarInput {
  readonly client: LabClientView;
  readonly y: number;
  readonly span: TimeSpan;
  readonly scale: number;
  readonly selection: string | null;
  /**
   * The latest violation. Its read is boxed and needs no sign; the other operation keeps its label.
   */
  readonly violation: { readonly read: string; readonly against: string } | null;
  readonly texts: LabPanelTexts;
}

function layoutBars(input: BarInput): readonly BarMark[] {
  const { client, span } = input;
  const visibleOperations = client.operations.filter(
    ({ call, ret }) => call <= span.to && (ret === null || ret >= span.from),
  );
  return visibleOperations.map((operation, i) =>
    layoutBar(operation, visibleOperations[i + 1] ?? null, input),
  );
}

function layoutBar(
  operation: LabOperationView,
  next: LabOperationView | null,
  input: BarInput,
): BarMark {
  const { span, scale, y, texts, selection } = input;
  const start = Math.max(operation.call, span.from) * scale;
  const end = Math.min(operation.ret ?? span.to, span.to) * scale;
  const rightEdge = span.to * scale;
  const until = next === null ? rightEdge : Math.max(start, next.call * scale);
  // An operation that timed out got no response either.
  const isOpen = operation.ret === null || !['ok', 'fail'].includes(operation.outcome);
  const width = Math.max(MIN_BAR_WIDTH[operation.f], isOpen ? 0 : end - start);
  const id = `event/${operation.event}`;
  const selected = selection === id;
  const { violation } = input;
  const isNamed = selected || violation?.against === operation.id;
  const needsSign = operation.mark !== null && violation?.read !== operation.id;
  const caption = isOpen
    ? layoutOpenLabel(operation, { start, until, y, texts })
    : layoutBarLabel(operation, { start, width, until, y, isNamed, needsSign });
  const labeledWidth = width + 8 + estimateTextWidth(caption.text);
  return {
    id,
    operation: operation.id,
    x: start,
    y,
    width,
    variant: getBarVariant(operation),
    tail: isOpen
      ? {
          x: start,
          width: Math.max(0, until - start - 2),
          faintWidth: Math.max(0, rightEdge - until),
        }
      : null,
    caption,
    hitWidth: isOpen ? until - start : Math.max(width, Math.min(until - start, labeledWidth)),
    selected,
    label: describeOperation(operation, texts),
  };
}

/**
 * Labels the dashes with the operation and its call time, or only the operation if space is short.
 */
function layoutOpenLabel(
  operation: LabOperationView,
  { start, until, y, texts }: { start: number; until: number; y: number; texts: LabPanelTexts },
): BarLabel {
  const brief = formatShortOperation(operation);
  const full = texts.clients.noAnswer(brief, formatRunTime(operation.call));
  const text = [full, brief].find((text) => estimateTextWidth(text) <= until - start - 4) ?? '';
  return { text, x: start + (until - start) / 2, y: y - 12, anchor: 'middle' };
}

/**
 * Places the label next to the bar if it fits. Otherwise an anomalous read keeps its sign above the
 * bar, and a selected or contradicted operation its full label.
 */
function layoutBarLabel(
  operation: LabOperationView,
  options: {
    start: number;
    width: number;
    until: number;
    y: number;
    isNamed: boolean;
    needsSign: boolean;
  },
): BarLabel {
  const { start, width, until, y, isNamed, needsSign } = options;
  const text = `${formatShortOperation(operation)}${operation.mark === null ? '' : ' ?'}`;
  if (estimateTextWidth(text) <= until - start - width - 6)
    return { text, x: start + width + 4, y: y - 1, anchor: 'start' };
  const above = isNamed ? text : needsSign ? '?' : '';
  return { text: above, x: start + width / 2, y: y - (isNamed ? 18 : 12), anchor: 'middle' };
}

function getBarVariant({ f, outcome, mark }: LabOperationView): BarMark['variant'] {
  if (mark !== null) return 'suspect';
  if (outcome === 'fail') return 'refused';
  return f === 'read' ? 'read' : 'write';
}

function estimateTextWidth(text: string): number {
  return [...text].reduce((total, char) => total + getCharWidth(char), 0);
}

function getCharWidth(char: string): number {
  if (char === ' ' || char === '\u00a0') return SPACE_WIDTH;
  return char >= '\u1100' ? HANGUL_WIDTH : CHAR_WIDTH;
}

/** Describes one operation fully in a sentence. */
function describeOperation(operation: LabOperationView, texts: LabPanelTexts): string {
  const { clients, f } = texts;
  const { call, ret, outcome, mark } = operation;
  return clients.operation({
    client: operation.client,
    f: f[operation.f],
    value: operation.value ?? '–',
    called: formatRunTime(call),
    outcome:
      outcome === 'ok' && ret !== null
        ? clients.took(formatRoundedLatency(ret - call))
        : clients.outcome[outcome],
    mark: mark === null ? '' : `, ${clients.mark[mark]}`,
  });
}

/** The time range over which every lane's clients are drawn. */
export interface TimeSpan {
  readonly from: number;
  readonly to: number;
}

/**
 * Returns one time range for all lanes, so that they can be compared by position. Null if there is
 * none.
 */
export function getSharedSpan(lanes: readonly Pick<LaneView, 'recent'>[]): TimeSpan | null {
  if (lanes.length === 0) return null;
  const from = Math.min(...lanes.map(({ recent }) => recent.from));
  const to = Math.max(...lanes.map(({ recent }) => recent.to));
  return to > from ? { from, to } : null;
}
