/**
 * The geometry checker. Its rules work on plain shapes, which are read from a layout's marks, from a
 * rendered SVG (svgShapes.ts), or from a page in a browser (tests/e2e/support/pageShapes.ts).
 */

import { type Area, area, containsPoint, getCenter } from '../../src/viz/geometry';
import type { Mark } from '../../src/viz/marks';
import { measureText } from '../../src/viz/text';

export interface Shape extends Area {
  /** A text's words, or else a key. */
  readonly name: string;
  /** `text`, `handle`, or a kind of the kit, such as `pod`. */
  readonly kind: string;
  /** For a text: its size on screen, and the index of the shape that it belongs to. */
  readonly fontSize?: number;
  readonly owner?: number;
  /** It is filled or outlined, so what belongs to it must stay inside. */
  readonly hasBody?: boolean;
}

export interface Drawn {
  readonly marks: readonly Mark[];
  readonly width: number;
  readonly height: number;
  /** Pixels on screen for each unit of the drawing. */
  readonly scale?: number;
}

/** The size of a text is an estimate, so this many pixels may cross an edge. */
const TOLERANCE = 1;

export function findGeometryProblems(
  allShapes: readonly Shape[],
  bounds: Area,
  minFontSize = 0,
): string[] {
  const getOwner = ({ owner }: Shape) => (owner === undefined ? undefined : allShapes[owner]);
  const handles = allShapes.filter(({ kind }) => kind === 'handle');
  // A read-only picture leaves out its handles, and shows what stands in for them.
  const isStandIn = (shape: Shape) =>
    handles.some(
      (handle) =>
        handle !== shape &&
        contains(handle, shape) &&
        handle !== getOwner(shape) &&
        (contains(getOwner(shape) ?? shape, handle) ||
          allShapes.some((other) => other.name === shape.name && getOwner(other) === handle)),
    );
  const shapes = allShapes.filter((shape) => !isStandIn(shape));
  // A message passes over whatever is on its way.
  const still = shapes.filter((shape) => (getOwner(shape) ?? shape).kind !== 'message');
  const texts = still.filter(({ kind }) => kind === 'text');
  const labeled = [...new Set(texts.flatMap((text) => getOwner(text) ?? []))].filter(
    // A label's body only clears its background.
    ({ hasBody, kind }) => hasBody && kind !== 'label',
  );
  const nodes = still.filter(({ kind }) => kind === 'node');
  const findParent = (shape: Shape) => {
    if (shape.kind === 'pod') return nodes.find((node) => containsPoint(node, getCenter(shape)));
    const owner = getOwner(shape);
    // A frame's title may stand above it.
    return owner?.hasBody && owner.kind !== 'frame' ? owner : undefined;
  };
  const problems: string[] = [];
  for (const shape of shapes) {
    const { x, y, width, height, fontSize = Infinity } = shape;
    const parent = findParent(shape);
    if (![x, y, width, height].every(Number.isFinite) || width < 0 || height < 0)
      problems.push(`${quote(shape)} has no proper size`);
    else if (!contains(bounds, shape)) problems.push(`${quote(shape)} is outside the drawing`);
    else if (parent && !contains(parent, shape))
      problems.push(`${quote(shape)} is outside ${quote(parent)}`);
    if (fontSize < minFontSize - 0.05)
      problems.push(`${quote(shape)} has only ${fontSize.toFixed(1)} px`);
  }
  for (const [first, second] of [...listOverlaps(texts), ...listOverlaps(labeled)]) {
    const isNested = first.kind !== 'text' && (contains(first, second) || contains(second, first));
    // A tag may stand on the border of what it belongs to.
    const isAttached = (first.kind === 'tag') !== (second.kind === 'tag');
    if (!isNested && !isAttached) problems.push(`${quote(first)} overlaps ${quote(second)}`);
  }
  for (const cover of still.filter(({ kind }) => kind === 'handle' || kind === 'tag'))
    for (const text of texts)
      if (getOwner(text) !== cover && covers(cover, text))
        problems.push(`the ${cover.kind} ${cover.name} covers ${quote(text)}`);
  return problems;
}

/** Checks a layout before it is drawn. */
export function findMarkProblems({ marks, scale = 1, ...size }: Drawn, minFontSize = 0): string[] {
  const keys = new Set<string>();
  const shapes: Shape[] = [];
  for (const mark of marks.filter(({ opacity }) => opacity !== 0)) {
    const { key, className, body, handle, x, y, width, height } = mark;
    const owner = shapes.length;
    const kind = handle ? 'handle' : getKitKind(className);
    shapes.push({ name: key, kind, x, y, width, height, hasBody: !!(body?.fill ?? body?.stroke) });
    for (const { text, size: fontSize, ...line } of mark.texts ?? []) {
      const box = getTextBox(text, x + line.x, y + line.y, fontSize, line.className);
      if (text !== '')
        shapes.push({ name: text, kind: 'text', fontSize: fontSize * scale, owner, ...box });
    }
  }
  return [
    ...marks.flatMap(({ key }) => (keys.size === keys.add(key).size ? `${key} is repeated` : [])),
    ...findGeometryProblems(shapes, { x: 0, y: 0, ...size }, minFontSize),
  ];
}

export function getKitKind(className: string): string {
  return /\bkit-([\w-]+)/.exec(className)?.[1] ?? '';
}

/** `x` is the text's anchor, and `y` the middle of its line. */
export function getTextBox(text: string, x: number, y: number, size: number, style: string): Area {
  const width = measureText(text, size, style);
  const share = style.includes('middle') ? 0.5 : Number(style.includes('right'));
  return area(x - share * width, y - size / 2, width, size);
}

function quote({ name, kind }: Shape): string {
  return kind === 'text' ? `"${name}"` : name;
}

function listOverlaps(shapes: readonly Shape[]): [Shape, Shape][] {
  const pairs: [Shape, Shape][] = [];
  for (const [i, first] of shapes.entries())
    for (const second of shapes.slice(i + 1))
      if (overlaps(first, second)) pairs.push([first, second]);
  return pairs;
}

export function contains(outer: Area, inner: Area): boolean {
  return (
    inner.x >= outer.x - TOLERANCE &&
    inner.y >= outer.y - TOLERANCE &&
    inner.x + inner.width <= outer.x + outer.width + TOLERANCE &&
    inner.y + inner.height <= outer.y + outer.height + TOLERANCE
  );
}

function overlaps(a: Area, b: Area): boolean {
  const across = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
  const down = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y);
  return across > TOLERANCE && down > TOLERANCE;
}

/** A square handle is drawn round, so its corners cover nothing. */
function covers(handle: Area, text: Area): boolean {
  if (Math.abs(handle.width - handle.height) > 0.01) return overlaps(handle, text);
  const { x, y } = getCenter(handle);
  const across = Math.max(text.x - x, x - text.x - text.width, 0);
  const down = Math.max(text.y - y, y - text.y - text.height, 0);
  return Math.hypot(across, down) < handle.width / 2 - TOLERANCE;
}
