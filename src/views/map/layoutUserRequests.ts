/**
 * Draws the application users' latest requests on the cluster map, as dots that move through the
 * Service along a path (lane) to a pod. A label gives the users' verdict. The motion is slowed down
 * to be seen: the simulated requests are much faster.
 *
 * A served request's dot is dropped once its pod stops serving.
 */

import { getRoutePosition, type Point } from '../../viz/geometry';
import {
  createFlowMark,
  createPersonMark,
  createRequestMark,
  type RequestState,
} from '../../viz/kit/flow';
import { createNoteMark } from '../../viz/kit/note';
import { assignLayer, type Journey, type Mark } from '../../viz/marks';
import { describeRequest, isFailed } from './layoutRequests';
import { LANE_WIDTH, type UsersPlace } from './layoutUsers';
import type { MapClock, MapContext } from './mapContext';
import type { MapRequest, MapService } from './mapModel';

/** How long a request is on screen, in virtual microseconds. A heavy load shortens it. */
const SHOWN_MICROS = 3_000_000;
const MAX_SHOWN_REQUESTS = 30;
/** An unanswered request is drawn as waiting only after this long. */
const WAITING_AFTER_MICROS = 200_000;
/** The share of its time that a dot takes from the users to the Service. */
const ENTRANCE_SHARE = 0.2;
/** Fractions of the way to the pod at which dots stand with reduced motion or fast playback. */
const STATIC_DOT_POSITIONS = [0.55, 0.8, 0.3];
const MAX_STOPPED_DOTS_PER_LANE = 3;
const STOPPED_PITCH = 13;
const DROPPED_LANE_OPACITY = 0.4;

interface Dot {
  readonly request: MapRequest;
  readonly state: RequestState;
  readonly at: Point;
  /** The lane on which the request has stopped. */
  readonly lane?: readonly Point[];
  readonly journey?: Journey;
}

export function layoutUserRequests(
  context: MapContext,
  place: UsersPlace,
  clock: MapClock,
): Mark[] {
  const { id } = place.service;
  if (place.people.length === 0) return assignLayer('nodes', [createSummary(context, place)]);
  const dots = context.hidesEffects ? [] : placeDots(context, place, clock);
  const marks = dots.map(({ request, state, at, journey }, i) => {
    // Keyed by place, so that a new request reuses the elements of an old one.
    const item = { id: `${id} request ${i}`, entity: request.entity };
    const mark = createRequestMark(
      { ...item, label: describeRequest(context, request) },
      state,
      at,
    );
    return journey ? { ...mark, journey } : mark;
  });
  const lanes = context.layers ? [] : layoutDroppedLanes(place.service, dots);
  return assignLayer('nodes', [...lanes, ...layoutPeople(context, place, dots), ...marks]);
}

/** For a Service without users: the result of its latest request, or else its endpoints. */
function createSummary(context: MapContext, { service, label }: UsersPlace): Mark {
  const { texts } = context;
  const { id, request, endpointCount } = service;
  const text = request
    ? texts.lastRequest(String(request.status || texts.outcomes[request.outcome]))
    : texts.endpoints(endpointCount);
  const isWrong = request ? isFailed(request) : endpointCount === 0;
  const target = request && { entity: request.entity, label: describeRequest(context, request) };
  const paragraphs = [[text, isWrong ? 'middle no' : 'middle quiet']] as const;
  return createNoteMark({ id: `${id} result`, paragraphs, ...target }, label);
}

function hasDropped({ endpoints, endpointCount, oldRoutes }: MapService, pod: string): boolean {
  if (oldRoutes?.some((route) => route.pod === pod)) return false;
  return endpoints.length === endpointCount && !endpoints.some(({ id }) => id === pod);
}

/** The lane of a former endpoint stays faintly for as long as requests are stuck on it. */
function layoutDroppedLanes(service: MapService, dots: readonly Dot[]): Mark[] {
  const routes = dots.flatMap(({ request, lane = [] }) =>
    lane.length > 0 && hasDropped(service, request.pod) ? [lane] : [],
  );
  if (routes.length === 0) return [];
  const id = `${service.id} dropped lanes`;
  const mark = createFlowMark({ id, routes, tone: 'fail', width: LANE_WIDTH });
  return [{ ...mark, opacity: DROPPED_LANE_OPACITY }];
}

function getState(request: MapRequest, now: number): RequestState {
  if (isFailed(request)) return 'failed';
  return request.outcome === 'open' && now - request.sentAt > WAITING_AFTER_MICROS
    ? 'waiting'
    : 'served';
}

function placeDots({ model }: MapContext, place: UsersPlace, clock: MapClock): Dot[] {
  const { service, entrance, getLane } = place;
  const { now } = clock;
  const { requests = [], rate = 0 } = model.userRequests?.[service.id] ?? {};
  const duration = Math.min(SHOWN_MICROS, (MAX_SHOWN_REQUESTS * 1e6) / rate);
  const offNodes = model.nodes.filter(({ kubelet }) => kubelet === 'off').map(({ id }) => id);
  const counts = new Map<readonly Point[] | string, number>();
  const takeNextIndex = (key: readonly Point[] | string) => {
    const count = counts.get(key) ?? 0;
    counts.set(key, count + 1);
    return count;
  };
  const dots: Dot[] = [];
  const newestFirst = requests.toReversed();
  // Failures take their places first, so that no waiting request hides one.
  for (const request of [
    ...newestFirst.filter(isFailed),
    ...newestFirst.filter((candidate) => !isFailed(candidate)),
  ]) {
    const { node, pod, sentAt, endedAt } = request;
    const progress = (now - (isFailed(request) ? (endedAt ?? now) : sentAt)) / duration;
    const isLatest = rate > 0 && request === newestFirst[0];
    if (progress > 1 && !isLatest) continue;
    const state = getState(request, now);
    if (state !== 'served') {
      const lane = getLane(node, request.isUnreached || offNodes.includes(node) ? undefined : pod);
      const route = lane.length > 0 ? lane : entrance;
      const indexOnRoute = takeNextIndex(route);
      const fraction = 1 - ((indexOnRoute + 0.5) * STOPPED_PITCH) / measureRoute(route);
      if (indexOnRoute < MAX_STOPPED_DOTS_PER_LANE && fraction > 0)
        dots.push({ request, state, lane, at: getRoutePosition(route, fraction) });
      continue;
    }
    // A dot must not arrive at a pod that has stopped serving since it answered.
    if (hasDropped(service, pod) || offNodes.includes(node)) continue;
    const lane = getLane(node, pod);
    const isStatic = clock.reducedMotion || clock.isFast;
    const share = isStatic ? STATIC_DOT_POSITIONS[takeNextIndex(pod)] : Math.min(1, progress);
    if (share === undefined) continue;
    const dot = { request, state, at: getTravelPosition(entrance, lane, share) };
    if (clock.hasJourneys && !isStatic) {
      const stops = listStops(entrance, lane);
      dots.push({ ...dot, journey: { id: request.id, startAt: sentAt, duration, stops } });
    } else dots.push(dot);
  }
  return dots;
}

function getTravelPosition(
  entrance: readonly Point[],
  lane: readonly Point[],
  share: number,
): Point {
  if (lane.length === 0) return getRoutePosition(entrance, share);
  if (share < ENTRANCE_SHARE) return getRoutePosition(entrance, share / ENTRANCE_SHARE);
  return getRoutePosition(lane, (share - ENTRANCE_SHARE) / (1 - ENTRANCE_SHARE));
}

/** The corners of the way that `getTravelPosition` goes. */
function listStops(entrance: readonly Point[], lane: readonly Point[]): Journey['stops'] {
  const spread = (route: readonly Point[], from: number, to: number) => {
    const length = measureRoute(route) || 1;
    return route.map(({ x, y }, i) => {
      const fraction = measureRoute(route.slice(0, i + 1)) / length;
      return { x, y, share: from + (to - from) * fraction };
    });
  };
  if (lane.length === 0) return spread(entrance, 0, 1);
  return [...spread(entrance, 0, ENTRANCE_SHARE), ...spread(lane, ENTRANCE_SHARE, 1)];
}

function measureRoute(route: readonly Point[]): number {
  return route.reduce((sum, { x, y }, i) => {
    const previous = route[i - 1] ?? { x, y };
    return sum + Math.hypot(x - previous.x, y - previous.y);
  }, 0);
}

const SUMMARY_TONES = {
  allServed: 'ok',
  someWait: 'ok',
  someFail: 'fail',
  noneServed: 'fail',
  waiting: 'muted',
  idle: 'muted',
} as const;

function layoutPeople(
  { model, texts, hidesUserState }: MapContext,
  place: UsersPlace,
  dots: readonly Dot[],
): Mark[] {
  const { id } = place.service;
  const verdict = model.userRequests?.[id]?.verdict ?? 'idle';
  const isSlow = verdict === 'allServed' && dots.some(({ state }) => state === 'waiting');
  const summary = isSlow ? 'someWait' : verdict;
  const tone = SUMMARY_TONES[summary];
  const lines = [texts.users, hidesUserState ? '?' : texts.userStates[summary]];
  const paragraphs = lines.map((line) => [line, 'strong middle tone'] as const);
  // The first dot is the latest failure, if there is one.
  const target = {
    entity: dots[0]?.request.entity ?? id,
    label: lines.join(' '),
    isPointerOnly: true,
  };
  const people = place.people.map((at, i) => ({
    ...createPersonMark(
      { id: `${id} user ${i}` },
      summary === 'someFail' && i > 0 ? 'ok' : tone,
      at,
    ),
    target,
  }));
  return [...people, createNoteMark({ id: `${id} users`, paragraphs, tone }, place.label)];
}
