/**
 * Shapes for drawing traffic: a wide band along its route, a dot per request, and a person icon.
 */

import { area, getBounds, type Point } from '../geometry';
import type { Mark, Tone } from '../marks';
import { createIcon } from './icons';
import { createKitMark, type KitItem } from './kitMark';
import { buildCircle, buildPolyline, pathData } from './paths';

interface FlowItem extends KitItem {
  readonly routes: readonly (readonly Point[])[];
  readonly tone: Tone;
  readonly width: number;
}

export function createFlowMark(flow: FlowItem): Mark {
  const points = flow.routes.flat();
  const bounds = points.length === 0 ? area(0, 0, 0, 0) : getBounds(points);
  const toLocal = ({ x, y }: Point) => ({ x: x - bounds.x, y: y - bounds.y });
  const path = flow.routes.map((route) => buildPolyline(route.map(toLocal))).join('');
  return createKitMark('flow', flow, flow.tone, bounds, {
    parts: [{ path, stroke: 'halo', strokeWidth: flow.width }],
  });
}

export type RequestState = 'served' | 'waiting' | 'failed';

const DOT_RADIUS = 6;
const DOT_CENTER = { x: DOT_RADIUS, y: DOT_RADIUS };
const DOT_PARTS = {
  served: createIcon('dot', DOT_CENTER, 3),
  waiting: [...createIcon('dot', DOT_CENTER, 4), ...createIcon('dot', DOT_CENTER, 2.5, 'card')],
  failed: [
    ...createIcon('dot', DOT_CENTER, DOT_RADIUS),
    ...createIcon('cross', DOT_CENTER, 3.8, 'on-solid'),
  ],
};

export function createRequestMark(item: KitItem, state: RequestState, { x, y }: Point): Mark {
  const bounds = area(x - DOT_RADIUS, y - DOT_RADIUS, 2 * DOT_RADIUS, 2 * DOT_RADIUS);
  const tone = state === 'failed' ? 'fail' : 'ok';
  const mark = createKitMark('request', item, tone, bounds, { parts: DOT_PARTS[state] });
  return mark.target ? { ...mark, target: { ...mark.target, isPointerOnly: true } } : mark;
}

export function isRequestMark({ className }: Mark): boolean {
  return className.includes(' kit-request ');
}

const PERSON_PATH = buildCircle({ x: 9.5, y: 5.5 }, 5.5) + pathData`M0 23a9.5 10 0 0 1 19 0z`;

export function createPersonMark(item: KitItem, tone: Tone, { x, y }: Point): Mark {
  return createKitMark('person', item, tone, area(x - 9.5, y - 11.5, 19, 23), {
    parts: [{ path: PERSON_PATH, fill: 'tone' }],
  });
}
