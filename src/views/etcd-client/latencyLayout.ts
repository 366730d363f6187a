/**
 * Layout of the latency chart: requests that finished before the cursor, and those still waiting at
 * it.
 *
 * Unanswered requests are known only from each client's latest 16.
 */

import { bisectRight, max, median, range } from 'd3-array';
import { scaleLinear, scaleLog } from 'd3-scale';
import type {
  ClientView,
  CompletedRequest,
  OperationOutcome,
  SentRequest,
} from '../../sim/clients/etcdctl/types';
import { getTimeTicks } from '../../viz/axis';
import { area, type Point } from '../../viz/geometry';
import { createIcon } from '../../viz/kit/icons';
import { createKitMark, type KitItem } from '../../viz/kit/kitMark';
import { createLinkMark } from '../../viz/kit/link';
import { pathData } from '../../viz/kit/paths';
import { createPlotMarks } from '../../viz/kit/plot';
import { createTagMark, measureTag } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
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

export function layoutLatency(input: LatencyInput) {
  const { requests, now, end, width, height, texts } = input;
  const plot = area(52, 12, Math.max(1, width - 62), height - 38);
  const [right, bottom] = [plot.x + plot.width, plot.y + plot.height];
  const latencies = requests.completed.map(({ at, sentAt }) => at - sentAt);
  const waits = requests.waiting.map(({ sentAt }) => now - sentAt);
  const longest = Math.max(AXIS_MAX_MICROS, max([...latencies, ...waits]) ?? 0);
  const decades = Math.ceil(Math.log10(longest / AXIS_MIN_MICROS) - 1e-9);
  const durations = range(decades + 1).map((i) => AXIS_MIN_MICROS * 10 ** i);
  const x = scaleLinear([0, Math.max(1, end)], [plot.x, right]).clamp(true);
  const y = scaleLog([AXIS_MIN_MICROS, AXIS_MIN_MICROS * 10 ** decades], [bottom, plot.y]).clamp(
    true,
  );
  const marks = createPlotMarks(
    {
      x: { scale: x, ticks: getTimeTicks(0, end, (MIN_TICK_SPACING * end) / plot.width) },
      y: { scale: y, ticks: durations.map((at) => ({ at, text: texts.duration(at) })) },
    },
    plot,
  );
  const cursor = [plot.y - 6, bottom].map((top) => ({ x: x(now), y: top }));
  marks.push(createLinkMark({ id: 'cursor', route: cursor }));
  const typical = latencies.length < MIN_SAMPLES_FOR_MEDIAN ? undefined : median(latencies);
  if (typical !== undefined) {
    const tag = { id: 'median', text: texts.median(texts.duration(typical)) };
    const route = [plot.x, right].map((left) => ({ x: left, y: y(typical) }));
    marks.push(
      createLinkMark({ id: 'median line', route, state: 'unused' }),
      createTagMark(tag, { x: right - measureTag(tag).width, y: Math.max(0, y(typical) - 26) }),
    );
  }
  return { width, height, marks: [...marks, ...layoutRequests(input, x, y)] };
}

type Scale = (value: number) => number;

/** The last mark of each request. Returning the same object saves drawing it in every frame. */
const completedMarks = new WeakMap<CompletedRequest, { signature: string; mark: Mark }>();

function layoutRequests({ requests, now, selection, texts }: LatencyInput, x: Scale, y: Scale) {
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
  const dim = (mark: Mark, client: string) =>
    selection?.startsWith('client/') && selection !== `client/${client}`
      ? { ...mark, opacity: 0.3 }
      : mark;
  const ended = [...cells].map(([id, { newest, count }]) => {
    const { at, sentAt, client, event, outcome } = newest;
    const label = texts.completedRequest(newest, count - 1);
    const point = { x: x(at), y: y(at - sentAt) };
    const signature = `${label} ${point.x} ${point.y}`;
    const cached = completedMarks.get(newest);
    const mark =
      cached?.signature === signature
        ? cached.mark
        : createRequestMark({ id, entity: `event/${event}`, label }, outcome, point, x(sentAt));
    completedMarks.set(newest, { signature, mark });
    return dim(mark, client);
  });
  const waiting = requests.waiting.map((request, i) => {
    const { client, sentAt } = request;
    const item = {
      id: `waiting ${i} ${getRequestKey(request)}`,
      entity: `client/${client}`,
      label: texts.pendingRequest(request, now - sentAt),
    };
    return dim(
      createRequestMark(item, 'waiting', { x: x(now), y: y(now - sentAt) }, x(sentAt)),
      client,
    );
  });
  return [...ended, ...waiting];
}

/** Each outcome has a shape of its own, and only the unsuccessful ones are red. */
export const OUTCOME_STYLES = {
  ok: { icon: 'dot', radius: 3, tone: 'ink' },
  failed: { icon: 'cross', radius: 6, tone: 'fail' },
  unknown: { icon: 'ring', radius: 5.5, tone: 'fail' },
  waiting: { icon: 'dashedRing', radius: 5.5, tone: 'ink' },
} as const;

/** Half the size of a request's pointer target. */
const HIT_RADIUS = 9;

/** A request ends at `at`, and its tail reaches back to where it was sent. */
function createRequestMark(item: KitItem, outcome: OperationOutcome, at: Point, sentX: number) {
  const { icon, radius, tone } = OUTCOME_STYLES[outcome];
  const bounds = area(at.x - HIT_RADIUS, at.y - HIT_RADIUS, 2 * HIT_RADIUS, 2 * HIT_RADIUS);
  const tail = pathData`M${HIT_RADIUS - radius} ${HIT_RADIUS}h${Math.min(0, sentX - at.x + radius)}`;
  return createKitMark(`request-${outcome}`, item, tone, bounds, {
    body: { radius: HIT_RADIUS },
    parts: [
      { path: tail, stroke: outcome === 'waiting' ? 'tone' : 'tint', strokeWidth: 2 },
      ...createIcon(icon, { x: HIT_RADIUS, y: HIT_RADIUS }, radius),
    ],
  });
}
