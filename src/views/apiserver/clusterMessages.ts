/**
 * Lays out the messages on the control plane map: those traveling to or from the API server, and
 * the requests that it holds.
 */

import type { FigureProps } from '../../hooks/viewProps';
import type { FlightView } from '../../sim/network/types';
import {
  type Area,
  type ClusterViews,
  estimateLabelWidth,
  getCenter,
  getColorClass,
  layoutLabelLines,
  type MapShape,
  type Point,
  type Typography,
  toPolylinePath,
  type Wire,
} from './clusterMarks';
import type { ClusterTexts } from './clusterTexts';

export interface ClusterLayoutInput
  extends Pick<FigureProps, 'size' | 'selection' | 'arrivedMessages' | 'reducedMotion'> {
  readonly world: ClusterViews;
  readonly now: number;
  readonly texts: ClusterTexts;
}
interface RouteMap {
  readonly apiServerArea: Area;
  /** The route from each component on the map to the API server, by entity ID. */
  readonly routes: ReadonlyMap<string, readonly Point[]>;
  readonly typography: Typography;
}

/**
 * A message is a labeled capsule, or a dot if it has no label. A delivered message leaves only its
 * trail.
 */
export function layoutMessages(
  { world, arrivedMessages, now, reducedMotion, texts }: ClusterLayoutInput,
  routeMap: RouteMap,
) {
  const trails: Wire[] = [];
  const capsules: MapShape[] = [];
  for (const message of [...arrivedMessages, ...world.flights]) {
    const route = getMessageRoute(message, routeMap);
    if (route === null) continue;
    const { id, type, label, reject, dropped, cause } = message;
    const hasLanded = arrivedMessages.includes(message);
    const fraction = hasLanded || reducedMotion ? 1 : getProgress(message, now);
    const at = getPointAlong(route.points, fraction);
    const tone = reject || dropped !== null ? 'refused' : route.tone;
    const from = reducedMotion || hasLanded ? 0 : Math.max(0, fraction - 0.6);
    trails.push({ className: `trail ${tone}`, path: getTrailPath(route.points, from, at) });
    const capsule = layoutCapsule(
      hasLanded || reducedMotion ? route.rest : at,
      describeMessage(message, texts),
      routeMap.typography,
    );
    // The last watch event stays visible if its wire has room for it.
    const isLast = message === arrivedMessages.at(-1) && world.flights.length === 0;
    const stays =
      isLast &&
      type === 'ApiWatch' &&
      capsule.x > routeMap.apiServerArea.x + routeMap.apiServerArea.width;
    if (hasLanded && !stays) continue;
    capsules.push({
      ...capsule,
      id: `event/${dropped === null ? cause : id.slice('flight/d'.length)}`,
      className: `capsule ${tone}`,
      label: `${type} ${label}`.trim(),
    });
  }
  return { trails, capsules };
}

/**
 * Shows the oldest pending write of each wire inside the API server. Clicking one opens the
 * server's card, which lists them all.
 */
export function layoutHeldRequests(
  { world, texts }: ClusterLayoutInput,
  { apiServerArea, routes, typography }: RouteMap,
  isShown: (label: string) => boolean = () => true,
): MapShape[] {
  const held = new Map<number, MapShape>();
  for (const { id, requests } of world.servers)
    for (const { from, label, stage } of requests) {
      const y = routes.get(from)?.at(-1)?.y;
      const text = describeWrite(label, texts);
      if (y === undefined || text === '' || held.has(y) || !isShown(label)) continue;
      held.set(y, {
        ...layoutCapsule({ x: getCenter(apiServerArea).x, y }, text, typography),
        id,
        className: `capsule held ${getColorClass(from)}`,
        label: `${label}: ${stage}`,
      });
    }
  return [...held.values()];
}

/** Lays out a component's wire to the API server, highlighted if it has an open watch. */
export function layoutWire({ servers }: ClusterViews, id: string, route: readonly Point[]): Wire {
  const isWatch = servers.some(({ watches }) => watches.some(({ client }) => client === id));
  return { className: isWatch ? `watch ${getColorClass(id)}` : '', path: toPolylinePath(route) };
}

function layoutCapsule({ x, y }: Point, text: string, typography: Typography) {
  const height = text === '' ? 12 : typography.detail * 2;
  const width = text === '' ? 12 : estimateLabelWidth(text, typography.detail) + typography.inset;
  const area = { x: x - width / 2, y: y - height / 2, width, height };
  const markTexts = layoutLabelLines(getCenter(area), [text], {
    ...typography,
    name: typography.detail,
  });
  return { ...area, radius: height / 2, textLabels: markTexts };
}

function getProgress({ sentAt, dueAt, dropped }: FlightView, now: number): number {
  const fraction = Math.min(1, Math.max(0, (now - sentAt) / Math.max(1, dueAt - sentAt)));
  return Math.min(fraction, dropped?.fraction ?? 1);
}

/** Returns null for messages that this map does not show, such as those between etcd members. */
function getMessageRoute({ from, to, type }: FlightView, { apiServerArea, routes }: RouteMap) {
  const isInbound = to.startsWith('apiserver/');
  if (!isInbound && !from.startsWith('apiserver/')) return null;
  const other = isInbound ? from : to;
  const points = [...(routes.get(other) ?? [])];
  const end = points.at(-1);
  if (end === undefined) return null;
  const { x } = getCenter(apiServerArea);
  const rest = getPointAlong(points, 0.5);
  if (type !== 'ApiResponse') points.push({ x, y: end.y });
  // A watch event comes up from etcd.
  if (type === 'ApiWatch') points.push({ x, y: apiServerArea.y + apiServerArea.height });
  return { points: isInbound ? points : points.toReversed(), rest, tone: getColorClass(other) };
}

/** Returns the point at a fraction of the route, and the index of the last corner passed. */
function getPointAlong(
  points: readonly Point[],
  fraction: number,
): Point & { readonly passed: number } {
  const lengths = points.slice(1).map((point, i) => getDistance(points[i] ?? point, point));
  let remaining = fraction * lengths.reduce((sum, length) => sum + length, 0);
  for (const [i, length] of lengths.entries()) {
    const [from, to] = [points[i], points[i + 1]];
    if (from === undefined || to === undefined) break;
    if (remaining <= length || i === lengths.length - 1) {
      const segmentFraction = length === 0 ? 0 : Math.min(1, remaining / length);
      return {
        x: from.x + (to.x - from.x) * segmentFraction,
        y: from.y + (to.y - from.y) * segmentFraction,
        passed: i,
      };
    }
    remaining -= length;
  }
  return { x: points[0]?.x ?? 0, y: points[0]?.y ?? 0, passed: 0 };
}

function getDistance(point: Point, other: Point): number {
  return Math.hypot(other.x - point.x, other.y - point.y);
}

/** Returns the part of the route behind a message, following its corners. */
function getTrailPath(
  points: readonly Point[],
  from: number,
  to: ReturnType<typeof getPointAlong>,
): string {
  const start = getPointAlong(points, from);
  return toPolylinePath([start, ...points.slice(start.passed + 1, to.passed + 1), to]);
}

/** Labels a message in up to three words, based on its content rather than its recipient. */
function describeMessage({ type, label, to, node }: FlightView, texts: ClusterTexts): string {
  if (type === 'ApiRequest') return describeWrite(label, texts);
  if (type === 'ApiResponse') return label === '201' && to.startsWith('kubectl/') ? 'created' : '';
  const [, change, kind] = /^(ADDED|MODIFIED|DELETED) (\w+)/.exec(label) ?? [];
  if (type !== 'ApiWatch' || kind === undefined) return '';
  const name = texts.kinds[`${kind.toLowerCase()}s`] ?? kind;
  if (change === 'DELETED') return `${name}, ${texts.gone}`;
  return node === undefined ? name : `${name}, ${node || texts.noNode}`;
}

/** Labels a write request; '' for reads and routine writes. */
function describeWrite(label: string, texts: ClusterTexts): string {
  const [method, path = ''] = label.split(' ');
  const [resource = '', , subresource] = path
    .replace(/^.*?\/v1\/(namespaces\/[^/]+\/)?/, '')
    .split('/');
  if (method === 'GET') return '';
  if (subresource === 'binding' || subresource === 'status') return texts[subresource];
  const name = Object.hasOwn(texts.kinds, resource) ? (texts.kinds[resource] ?? '') : '';
  return method === 'DELETE' && name !== '' ? texts.remove(name) : name;
}
