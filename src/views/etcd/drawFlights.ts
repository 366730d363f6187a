/** Draws the in-flight messages of the Raft ring. */

import { select } from 'd3-selection';
import { type Layer, setAttr, setAttrs, setText } from '../../viz/svg';
import type { CrowdMark, FlightMark } from './flightLayout';
import { MAX_INDIVIDUAL_FLIGHTS } from './flightLayout';
import { getTrailPath, type Route, roundToTenth } from './ringGeometry';

/** One or more messages, drawn as one path of trails and one path of glyphs. */
interface FlightBundle {
  /** The message's ID, or the class name that all messages in the bundle share. */
  readonly id: string;
  readonly className: string;
  readonly trails: string;
  readonly glyphs: string;
  /** Empty for a bundle of several messages. */
  readonly title: string;
  /** What a click selects; null for a bundle of several messages. */
  readonly entity: string | null;
  readonly fade: FlightMark['fade'];
}

/** Draws each in-flight message at its position, with the trail that it has traveled. */
export function drawFlights(
  root: Layer,
  flights: readonly FlightMark[],
  crowds: readonly CrowdMark[],
): void {
  root
    .selectAll<SVGGElement, FlightBundle>('g.in-flight')
    .data(
      flights.length > MAX_INDIVIDUAL_FLIGHTS
        ? bundleByStyle(flights)
        : flights.map(toSingleBundle),
      ({ id }) => id,
    )
    .join((enter) => {
      // Inserted below the captions and counts, which stay on top.
      const group = enter.insert('g', 'g.crowd, text.caption');
      group.append('path').attr('class', 'trail');
      group.append('path').attr('class', 'glyph');
      group
        .filter(({ title }) => title !== '')
        .append('title')
        .text(({ title }) => title);
      group.filter(({ fade }) => fade !== undefined).each(addFade);
      return group;
    })
    .call(setAttrs, { 'data-entity': ({ entity }) => entity })
    .each(function draw({ className, trails, glyphs, fade }) {
      const { children } = this;
      setAttr(this, 'class', `in-flight ${className}`);
      setAttr(children[0], 'd', trails);
      setAttr(children[1], 'd', glyphs);
      if (fade !== undefined) drawFade(this.lastElementChild, fade);
    });
  drawCrowds(root, crowds);
  drawCaptions(root, flights);
}

/** Adds the gradient that fades a trail toward the sender. */
function addFade(this: SVGGElement, { id }: FlightBundle): void {
  const name = `fade-${id.replaceAll(/\W/g, '-')}`;
  const fade = select(this)
    .append('linearGradient')
    .attr('id', name)
    .attr('gradientUnits', 'userSpaceOnUse');
  fade.append('stop').attr('stop-opacity', 0);
  fade.append('stop').attr('offset', 1);
  select(this).select('.trail').style('stroke', `url(#${name})`);
}

function drawFade(gradient: Element | null, { from, to }: NonNullable<FlightMark['fade']>): void {
  if (gradient === null) return;
  setAttr(gradient, 'x1', roundToTenth(from.x));
  setAttr(gradient, 'y1', roundToTenth(from.y));
  setAttr(gradient, 'x2', roundToTenth(to.x));
  setAttr(gradient, 'y2', roundToTenth(to.y));
}

function toSingleBundle(mark: FlightMark): FlightBundle {
  return {
    id: mark.id,
    className: getFlightClassName(mark),
    trails:
      mark.fade === undefined
        ? getTrailPath(mark.route, mark.progress)
        : getStraightPath(mark.fade),
    glyphs: mark.outline ?? getGlyphPath(mark),
    title: mark.title,
    entity: mark.event < 0 ? null : `event/${mark.event}`,
    fade: mark.fade,
  };
}

function getStraightPath({ from, to }: NonNullable<FlightMark['fade']>): string {
  return `M${roundToTenth(from.x)} ${roundToTenth(from.y)}L${roundToTenth(to.x)} ${roundToTenth(to.y)}`;
}

function getFlightClassName({
  shape,
  isDropped,
  isSmall,
  hasArrived,
  isQuery,
}: FlightMark): string {
  return `${shape}${isDropped ? ' ended' : ''}${isSmall ? ' small' : ''}${hasArrived ? ' over' : ''}${isQuery ? ' asking' : ''}`;
}

/**
 * Creates one bundle per class name. For messages of one class on one route, only the longest trail
 * is drawn.
 */
function bundleByStyle(flights: readonly FlightMark[]): FlightBundle[] {
  const byClassName = new Map<string, { readonly ways: Map<Route, number>; glyphs: string }>();
  for (const mark of flights) {
    const className = getFlightClassName(mark);
    const bundle = byClassName.get(className) ?? { ways: new Map<Route, number>(), glyphs: '' };
    byClassName.set(className, bundle);
    bundle.ways.set(mark.route, Math.max(bundle.ways.get(mark.route) ?? 0, mark.progress));
    bundle.glyphs += getGlyphPath(mark);
  }
  return [...byClassName]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([className, { ways, glyphs }]) => ({
      id: className,
      className,
      trails: [...ways].map(([route, progress]) => getTrailPath(route, progress)).join(''),
      glyphs,
      title: '',
      entity: null,
      fade: undefined,
    }));
}

/**
 * Returns a glyph's path at its position. The rotation is part of the path, because an element
 * transform costs a layer in every frame.
 */
function getGlyphPath(mark: FlightMark): string {
  return `M${roundToTenth(mark.x)} ${roundToTenth(mark.y)}${getRotatedOutline(mark)}`;
}

/**
 * Outlines relative to the message's position, by shape and whole degrees. There are at most a few
 * hundred.
 */
const outlineCache = new Map<string, string>();

function getRotatedOutline(mark: FlightMark): string {
  const { shape, isDropped, isSmall, isRejected, angle } = mark;
  const degrees = isDropped || shape === 'beat' ? 0 : Math.round(angle);
  const key = `${shape} ${isDropped} ${isSmall} ${isRejected} ${degrees}`;
  let outline = outlineCache.get(key);
  if (outline === undefined) {
    outline =
      !isDropped && shape === 'beat'
        ? getCirclePath(isSmall ? 2.4 : 4.5)
        : getRotatedPath(mark, degrees);
    outlineCache.set(key, outline);
  }
  return outline;
}

function getCirclePath(r: number): string {
  return `m${-r} 0a${r} ${r} 0 1 0 ${2 * r} 0a${r} ${r} 0 1 0 ${-2 * r} 0Z`;
}

/** Coordinate pairs. An extra trailing 0 marks a closed shape. */
type Polyline = readonly number[];

function getRotatedPath(mark: FlightMark, degrees: number): string {
  const radians = (degrees * Math.PI) / 180;
  const cos = Math.cos(radians);
  const sin = Math.sin(radians);
  // Relative path commands continue from the end of the previous line.
  let cursor = { x: 0, y: 0 };
  const stepTo = (x: number, y: number) => {
    const next = { x: roundToTenth(x * cos - y * sin), y: roundToTenth(x * sin + y * cos) };
    const step = `${roundToTenth(next.x - cursor.x)} ${roundToTenth(next.y - cursor.y)}`;
    cursor = next;
    return step;
  };
  return getGlyphLines(mark)
    .map((line) => {
      const steps: string[] = [];
      for (let i = 0; i + 1 < line.length; i += 2)
        steps.push(stepTo(line[i] ?? 0, line[i + 1] ?? 0));
      const closed = line.length % 2 === 1;
      if (closed) stepTo(line[0] ?? 0, line[1] ?? 0);
      return `m${steps.join('l')}${closed ? 'z' : ''}`;
    })
    .join('');
}

/**
 * Returns a glyph pointing right. A dropped message is a cross, a rejection gets an extra stroke,
 * and a response is small.
 */
function getGlyphLines({ shape, isDropped, isSmall, isRejected }: FlightMark): Polyline[] {
  if (isDropped)
    return [
      [-5, -5, 5, 5],
      [5, -5, -5, 5],
    ];
  const scale = isSmall ? 0.62 : 1;
  switch (shape) {
    case 'append':
      return [
        [8 * scale, 0, -5 * scale, -6.5 * scale, -5 * scale, 6.5 * scale, 0],
        ...(isRejected ? [[-9 * scale, -6 * scale, -9 * scale, 6 * scale]] : []),
      ];
    case 'vote':
      return [
        [7 * scale, 0, 0, 6 * scale, -7 * scale, 0, 0, -6 * scale, 0],
        ...(isRejected ? [[-8, -8, 8, 8]] : []),
      ];
    case 'snapshot':
      return [[-6, -6, 3, -6, 7, -2, 7, 6, -6, 6, 0]];
    case 'client-message':
      return [[7 * scale, 0, -5 * scale, -5 * scale, -5 * scale, 5 * scale, 0]];
    default:
      return [
        [-5, -5, 3, 0, -5, 5],
        [1, -5, 9, 0, 1, 5],
      ];
  }
}

function drawCrowds(root: Layer, crowds: readonly CrowdMark[]): void {
  root
    .selectAll<SVGGElement, CrowdMark>('g.crowd')
    .data(crowds, ({ id }) => id)
    .join((enter) => {
      const group = enter.insert('g', 'text.caption').attr('class', 'crowd');
      group.append('path');
      group.append('text').attr('text-anchor', 'middle');
      return group;
    })
    .each(function draw({ path, count, x, y }) {
      const { children } = this;
      setAttr(children[0], 'd', path);
      setAttr(children[1], 'x', String(roundToTenth(x)));
      setAttr(children[1], 'y', String(roundToTenth(y - 6)));
      setText(children[1], String(count));
    });
}

function drawCaptions(root: Layer, flights: readonly FlightMark[]): void {
  root
    .selectAll<SVGTextElement, FlightMark>('text.caption')
    .data(
      flights.filter(({ label }) => label !== null),
      ({ id }) => id,
    )
    .join((enter) => enter.append('text').attr('class', 'caption'))
    .each(function draw({ label }) {
      if (label === null) return;
      setAttr(this, 'x', String(roundToTenth(label.x)));
      setAttr(this, 'y', String(roundToTenth(label.y)));
      setAttr(this, 'text-anchor', label.anchor);
      setText(this, label.text);
    });
}
