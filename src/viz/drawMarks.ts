/** Joins marks to SVG by their keys. */

import './kit/kit.css';
import { select } from 'd3-selection';
import type { Mark, MarkPart, MarkText, PaintStyle } from './marks';
import { getOrCreateLayer, setAttr, setText } from './svg';

const DEFAULT_RADIUS = 4;

/** The mark that each group shows. Comparing with it is much cheaper than reading the DOM. */
const drawnMarks = new WeakMap<Element, Mark>();

export function drawMarks(
  svg: SVGSVGElement,
  { marks }: { readonly marks: readonly Mark[] },
): void {
  const layer = getOrCreateLayer(select(svg), 'marks');
  const groups = [...(layer.node()?.children ?? [])] as SVGGElement[];
  // Only the marks between an unchanged start and an unchanged end need a join.
  const isKept = (i: number) => {
    const [group, mark] = [groups.at(i), marks.at(i)];
    if (!group || !mark || drawnMarks.get(group)?.key !== mark.key) return false;
    updateMark(group, mark);
    return true;
  };
  const count = Math.min(groups.length, marks.length);
  let [head, tail] = [0, 0];
  while (head < count && isKept(head)) head += 1;
  while (head + tail < count && isKept(-1 - tail)) tail += 1;
  if (head === groups.length && head === marks.length) return;
  // The first mark of the end takes part, so that new marks are inserted before it.
  const end = tail > 1 ? 1 - tail : undefined;
  layer
    .selectAll<SVGGElement, Mark>(() => groups.slice(head, end))
    .data(marks.slice(head, end), ({ key }) => key)
    .join((enter) =>
      enter.append('g').each(function appendBody({ className, target }) {
        select(this)
          .attr('tabindex', target === undefined ? null : -1)
          .append(className.startsWith('line') ? 'line' : 'rect');
      }),
    )
    .each(function draw(mark) {
      updateMark(this, mark);
    });
}

function updateMark(group: SVGGElement, mark: Mark): void {
  const previous = drawnMarks.get(group);
  if (previous === mark) return;
  if (!isEqual(previous, mark)) drawMark(group, mark, previous);
  drawnMarks.set(group, mark);
}

function drawMark(group: SVGGElement, mark: Mark, previous: Mark | undefined): void {
  const { target, parts = [], texts = [] } = mark;
  setAttr(group, 'class', mark.className);
  setAttr(group, 'transform', `translate(${mark.x} ${mark.y})`);
  setAttr(group, 'opacity', mark.opacity);
  const button = target?.isPointerOnly ? undefined : target;
  setAttr(group, 'role', button && 'button');
  setAttr(group, 'data-entity', target?.entity);
  setAttr(group, 'data-state', mark.state);
  setAttr(group, 'data-layer', mark.layer);
  setAttr(group, 'aria-label', button?.label);
  for (const name in mark.data) setAttr(group, `data-${name}`, mark.data[name]);
  drawBody(group.children[0], mark);
  if (!isEqual(previous?.parts, mark.parts))
    select(group)
      .selectChildren<SVGPathElement, MarkPart>('path')
      .data(parts)
      .join((enter) => enter.insert('path', 'text'))
      .each(function drawPart(part, i) {
        if (isEqual(previous?.parts?.[i], part)) return;
        setAttr(this, 'd', part.path);
        paint(this, part.tone === undefined ? 'part' : `part tone-${part.tone}`, part);
      });
  if (!isEqual(previous?.texts, mark.texts))
    select(group)
      .selectChildren<SVGTextElement, MarkText>('text')
      .data(texts)
      .join('text')
      .each(function drawText(item, i) {
        if (isEqual(previous?.texts?.[i], item)) return;
        const { text, x, y, size, className } = item;
        setAttr(this, 'class', className.replaceAll(/\w+/g, 'is-$&'));
        setAttr(this, 'x', x);
        setAttr(this, 'y', y + size * 0.35);
        setAttr(this, 'font-size', size);
        setText(this, text);
      });
}

function drawBody(element: Element | undefined, mark: Mark): void {
  const { width, height, body = {} } = mark;
  paint(element, 'body', body);
  if (element?.localName === 'line') {
    setAttr(element, 'x2', width);
    setAttr(element, 'y2', height);
  } else {
    setAttr(element, 'width', width);
    setAttr(element, 'height', height);
    // An attribute, because Safari before 17.4 ignores the radius in CSS.
    setAttr(element, 'rx', mark.body?.radius ?? DEFAULT_RADIUS);
  }
}

function paint(element: Element | undefined, className: string, style: PaintStyle): void {
  const fill = style.fill === undefined ? '' : ` fill-${style.fill}`;
  const stroke = style.stroke === undefined ? '' : ` stroke-${style.stroke}`;
  setAttr(element, 'class', className + fill + stroke);
  setAttr(element, 'stroke-width', style.strokeWidth);
  setAttr(element, 'stroke-dasharray', style.dash);
}

/** Compares plain data by value. It runs for every mark in every frame, so it allocates nothing. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Array.isArray(a) && Array.isArray(b)) {
    for (let i = 0; i < a.length; i += 1) if (!isEqual(a[i], b[i])) return false;
    return a.length === b.length;
  }
  const left = a as Record<string, unknown>;
  const right = b as Record<string, unknown>;
  for (const key in left) if (!isEqual(left[key], right[key])) return false;
  for (const key in right) if (!(key in left)) return false;
  return true;
}
