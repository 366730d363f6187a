/**
 * Layout of the latency chart: requests that finished before the cursor, and those still waiting at
 * it.
 */

import { bisectRight, median } from 'd3-array';
import type {
  ClientView,
  CompletedRequest,
  OperationOutcome,
  SentRequest,
} from '../../sim/client/types';
import { getTimeTicks, type Tick } from '../../viz/axis';
import type { LatencyTexts } from './latencyTexts';

/** The requests that have been sent up to an instant. */
export interface RequestsAtCursor {
  /** Completed requests in ascending time order. */
  readonly completed: readonly CompletedRequest[];
  readonly waiting: readonly SentRequest[];
}

/**
 * Splits requests into completed and waiting. `completed` covers the whole run; requests that are
 * never answered come from the client views, which hold the latest operations.
 */
export function getRequestsAt(
  now: number,
  completed: readonly CompletedRequest[],
  clients: readonly ClientView[],
): RequestsAtCursor {
  const count = bisectRight(
    completed.map(({ at }) => at),
    now,
  );
  const answeredLater = completed.slice(count).filter(({ sentAt }) => sentAt <= now);
  const answeredKeys = new Set(completed.map(getRequestKey));
  const neverAnswered = clients.flatMap(({ name, operations }) =>
    operations
      .filter(({ outcome }) => outcome === 'waiting')
      .map(({ label, member, sentAt }): SentRequest => ({ client: name, label, member, sentAt }))
      .filter((request) => !answeredKeys.has(getRequestKey(request))),
  );
  return { completed: completed.slice(0, count), waiting: [...answeredLater, ...neverAnswered] };
}

const getRequestKey = ({ client, label, sentAt }: SentRequest) => `${client} ${sentAt} ${label}`;

export interface RequestMark {
  readonly key: string;
  /** What a click selects: the response event, or the waiting client. */
  readonly id: string;
  readonly outcome: OperationOutcome;
  readonly x: number;
  readonly y: number;
  /** Horizontal distance from the send time to the end time. */
  readonly tailLength: number;
  readonly isSelected: boolean;
  /** True if another client is selected. */
  readonly isDimmed: boolean;
  readonly label: string;
}

interface PlacedLabel {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}

export interface LatencyMarks {
  readonly width: number;
  readonly height: number;
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly durationTicks: readonly PlacedLabel[];
  readonly timeTicks: readonly PlacedLabel[];
  readonly cursorX: number;
  readonly median: PlacedLabel | null;
  readonly requests: readonly RequestMark[];
}

interface LatencyInput {
  readonly requests: RequestsAtCursor;
  readonly now: number;
  /** End time of the run. */
  readonly end: number;
  readonly width: number;
  readonly height: number;
  readonly selection: string | null;
  readonly texts: LatencyTexts;
}

/** In reference pixels. */
const PLOT_MARGIN = { left: 46, right: 10, top: 12, bottom: 22 };
const MIN_TICK_SPACING = 64;
/**
 * The axis is logarithmic, so that both in-datacenter responses and timeouts of seconds are
 * readable.
 */
const AXIS_MIN_MICROS = 1_000;
const AXIS_MAX_MICROS = 10_000_000;
const MIN_SAMPLES_FOR_MEDIAN = 8;
/**
 * Requests with the same client and outcome in one cell share a mark, which keeps runs with
 * thousands of requests fast.
 */
const MERGE_CELL_PX = 4;

export function layoutLatency(input: LatencyInput): LatencyMarks {
  const { requests, now, end, width, height, texts } = input;
  const { completed, waiting } = requests;
  const left = PLOT_MARGIN.left;
  const right = Math.max(left + 1, width - PLOT_MARGIN.right);
  const bottom = height - PLOT_MARGIN.bottom;
  const latencies = completed.map(({ at, sentAt }) => at - sentAt);
  const longest = Math.max(
    AXIS_MAX_MICROS,
    ...waiting.map(({ sentAt }) => now - sentAt),
    findMax(latencies),
  );
  const decades = Math.ceil(Math.log10(longest / AXIS_MIN_MICROS) - 1e-9);
  const x = (at: number) => left + (Math.min(at, end) / Math.max(1, end)) * (right - left);
  const y = (micros: number) => {
    const share = Math.log10(Math.max(AXIS_MIN_MICROS, micros) / AXIS_MIN_MICROS) / decades;
    return bottom - share * (bottom - PLOT_MARGIN.top);
  };
  const medianLatency = latencies.length < MIN_SAMPLES_FOR_MEDIAN ? undefined : median(latencies);
  return {
    width,
    height,
    left,
    right,
    top: PLOT_MARGIN.top,
    bottom,
    durationTicks: Array.from({ length: decades + 1 }, (_, i) => {
      const micros = AXIS_MIN_MICROS * 10 ** i;
      return { x: left - 8, y: y(micros), text: texts.duration(micros) };
    }),
    timeTicks: getTimeTicks(0, end, (MIN_TICK_SPACING * end) / (right - left)).map(
      ({ at, text }: Tick) => ({
        x: x(at),
        y: height - 4,
        text,
      }),
    ),
    cursorX: x(now),
    median:
      medianLatency === undefined
        ? null
        : { x: right, y: y(medianLatency), text: texts.median(texts.duration(medianLatency)) },
    requests: layoutRequestMarks(input, x, y),
  };
}

/** Avoids `Math.max(...values)`, which can overflow the stack with thousands of arguments. */
function findMax(values: readonly number[]): number {
  return values.reduce((max, value) => Math.max(max, value), 0);
}

type Scale = (value: number) => number;

function layoutRequestMarks({ requests, now, selection, texts }: LatencyInput, x: Scale, y: Scale) {
  const selectedClient = selection?.startsWith('client/')
    ? selection.slice('client/'.length)
    : null;
  const cells = new Map<string, { readonly newest: CompletedRequest; readonly count: number }>();
  for (const answer of requests.completed) {
    const { at, sentAt, client, outcome } = answer;
    const cell = [x(at), y(at - sentAt)].map((pixel) => Math.round(pixel / MERGE_CELL_PX));
    const key = `${client} ${outcome} ${cell.join(' ')}`;
    const existing = cells.get(key);
    // A merged mark represents the selected request if it contains it.
    const keepsSelected = existing !== undefined && selection === `event/${existing.newest.event}`;
    cells.set(key, {
      newest: keepsSelected ? existing.newest : answer,
      count: (existing?.count ?? 0) + 1,
    });
  }
  const ended = [...cells].map(([key, { newest, count }]): RequestMark => {
    const { at, sentAt, client, event, outcome } = newest;
    return {
      key,
      id: `event/${event}`,
      outcome,
      x: x(at),
      y: y(at - sentAt),
      tailLength: x(at) - x(sentAt),
      isSelected: selection === `event/${event}`,
      isDimmed: selectedClient !== null && selectedClient !== client,
      label: texts.completedRequest(newest, count - 1),
    };
  });
  const waiting = requests.waiting.map((request, i): RequestMark => {
    const { client, sentAt } = request;
    return {
      key: `waiting ${i} ${getRequestKey(request)}`,
      id: `client/${client}`,
      outcome: 'waiting',
      x: x(now),
      y: y(now - sentAt),
      tailLength: x(now) - x(sentAt),
      isSelected: selectedClient === client,
      isDimmed: selectedClient !== null && selectedClient !== client,
      label: texts.pendingRequest(request, now - sentAt),
    };
  });
  return [...ended, ...waiting];
}
