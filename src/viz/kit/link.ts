/** Lines between things: a network link, and an arrow that shows an order or a reference. */

import {
  type Area,
  area,
  clamp,
  getBounds,
  getCenter,
  getRoutePosition,
  type Point,
} from '../geometry';
import type { Mark, MarkPart, Tone } from '../marks';
import { BASE_FONT_SIZE, createKitMark, type KitItem } from './kitMark';
import { buildArrowHead, buildCircle, buildPolyline, buildRoundedPolyline } from './paths';

export interface LinkItem extends KitItem {
  /** The corners of the line, from the client to the server. */
  readonly route: readonly Point[];
  /** `cut`: a gap between two slashes. `unused`: one end is absent or down. */
  readonly state?: 'healthy' | 'cut' | 'unused';
  /** A link that the current command has used is stronger, and has this color. */
  readonly tone?: Tone | undefined;
  /** Draws a port in this color at the end of the route. */
  readonly portTone?: Tone;
  /** Where the gap of a cut is, as a fraction of the route. Defaults to the middle. */
  readonly cutAt?: number;
}

export function createLinkMark(link: LinkItem, fontSize = BASE_FONT_SIZE): Mark {
  const { state = 'healthy', portTone, tone } = link;
  const unit = fontSize / BASE_FONT_SIZE;
  const { bounds, route } = toLocalRoute(link.route);
  const line = {
    path: buildPolyline(route),
    stroke: tone ? 'tone' : 'edge',
    strokeWidth: (tone ? 2.2 : 1.5) * unit,
  } as const;
  const parts: MarkPart[] =
    state === 'cut'
      ? createCutParts(line, route, link.cutAt ?? 0.5, unit)
      : [state === 'unused' ? { ...line, dash: '2 4' } : line];
  const end = route.at(-1);
  if (portTone && end)
    parts.push({ path: buildCircle(end, 3.2 * unit), fill: 'tone', tone: portTone });
  // A wide invisible stroke takes the clicks, because the bounds of a bent line cover other marks.
  if (link.label !== undefined) parts.push({ path: line.path, strokeWidth: 14 });
  return createKitMark('link', link, tone ?? 'muted', bounds, { parts });
}

/** A line that leaves the bottom of `parent`, and branches to the top of each child below it. */
export function createTreeMark(item: KitItem, parent: Area, children: readonly Area[]): Mark {
  const tips = children.map((child) => ({ x: getCenter(child).x, y: child.y }));
  const span = getBounds(tips);
  const top = parent.y + parent.height;
  const margin = Math.min(BASE_FONT_SIZE, parent.width / 2);
  const x = clamp(getCenter(span).x, parent.x + margin, parent.x + parent.width - margin);
  const y = (top + span.y) / 2;
  const branches = tips.flatMap((tip) => [{ x: tip.x, y }, tip, { x: tip.x, y }]);
  return createLinkMark({ ...item, route: [{ x, y: top }, { x, y }, ...branches] });
}

function createCutParts(
  line: MarkPart,
  route: readonly Point[],
  at: number,
  unit: number,
): MarkPart[] {
  const length = route.reduce((sum, { x, y }, i) => {
    const previous = route[i - 1] ?? { x, y };
    return sum + Math.hypot(x - previous.x, y - previous.y);
  }, 0);
  const gap = Math.min(20 * unit, 0.4 * length);
  const { x, y, direction } = getRoutePosition(route, at);
  const slashes = [-0.5, 0.5].map((side) =>
    buildPolyline(
      [-unit, unit].map((end) => {
        const along = side * gap + 4 * end;
        return {
          x: x + along * direction.x + 9 * end * direction.y,
          y: y + along * direction.y - 9 * end * direction.x,
        };
      }),
    ),
  );
  return [
    { ...line, dash: [Math.max(0, at * length - gap / 2), gap, length].map(Math.round).join(' ') },
    { path: slashes.join(''), stroke: 'fail', strokeWidth: 2.4 * unit },
  ];
}

export interface ArrowItem extends KitItem {
  readonly route: readonly Point[];
  readonly tone?: Tone;
  readonly isDashed?: boolean;
  /** Where many arrows meet, the ones that matter are strong and the others faint. */
  readonly weight?: 'strong' | 'faint';
  /** Round corners show which lines join and which only cross. */
  readonly cornerRadius?: number;
}

export function createArrowMark(arrow: ArrowItem, fontSize = BASE_FONT_SIZE): Mark {
  const unit = fontSize / BASE_FONT_SIZE;
  const { bounds, route } = toLocalRoute(arrow.route);
  const tip = getRoutePosition(route, 1);
  const { weight, cornerRadius } = arrow;
  const strokeWidth = (weight === 'strong' ? 2.6 : weight === 'faint' ? 1 : 1.3) * unit;
  const style = { stroke: weight === 'faint' ? 'edge' : 'tone', strokeWidth } as const;
  const path = cornerRadius ? buildRoundedPolyline(route, cornerRadius) : buildPolyline(route);
  return createKitMark('link', arrow, arrow.tone ?? 'muted', bounds, {
    parts: [
      { ...style, path, ...(arrow.isDashed && { dash: '4 3' }) },
      { ...style, path: buildArrowHead(tip, tip.direction, 4.5 * unit) },
    ],
  });
}

function toLocalRoute(points: readonly Point[]) {
  const bounds = points.length === 0 ? area(0, 0, 0, 0) : getBounds(points);
  return { bounds, route: points.map(({ x, y }) => ({ x: x - bounds.x, y: y - bounds.y })) };
}
