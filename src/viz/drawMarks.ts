/** Joins marks to SVG by their keys. */

import './kit/kit.css';
import { select } from 'd3-selection';
import { isEqual } from './equality';
import type { Handle, Mark, MarkPart, MarkText, PaintStyle } from './marks';
import { getOrCreateLayer, setAttr, setText } from './svg';

const DEFAULT_RADIUS = 4;

/** The mark that each group shows. Comparing with it is much cheaper than reading the DOM. */
const drawnMarks = new WeakMap<Element, Mark>();

export function drawMarks(
  svg: SVGSVGElement,
  { marks }: { readonly marks: readonly Mark[] },
): void {
  const layer = getOrCreateLayer(select(svg), 'marks');
  const groups: SVGGElement[] = [];
  // Much faster than iterating over `children`.
  for (let group = layer.node()?.firstElementChild; group; group = group.nextElementSibling)
    groups.push(group as SVGGElement);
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

/** Touches the DOM only for what differs from the previous mark. */
function drawMark(group: SVGGElement, mark: Mark, previous: Mark | undefined): void {
  const { target, x, y, parts = [], texts = [] } = mark;
  const differs = (field: keyof Mark) => !isEqual(previous?.[field], mark[field]);
  if (differs('className')) setAttr(group, 'class', mark.className);
  if (differs('x') || differs('y')) setAttr(group, 'transform', `translate(${x} ${y})`);
  if (differs('opacity')) setAttr(group, 'opacity', mark.opacity);
  const button = target?.isPointerOnly ? undefined : target;
  const hasNewTarget = differs('target');
  if (hasNewTarget) setAttr(group, 'role', button && 'button');
  if (hasNewTarget) setAttr(group, 'data-entity', target?.entity);
  if (differs('state')) setAttr(group, 'data-state', mark.state);
  if (differs('layer')) setAttr(group, 'data-layer', mark.layer);
  if (hasNewTarget) setAttr(group, 'aria-label', button?.label);
  if (mark.handle !== undefined && differs('handle')) describeHandle(group, mark.key, mark.handle);
  for (const name in mark.data) setAttr(group, `data-${name}`, mark.data[name]);
  if (differs('body') || differs('width') || differs('height')) drawBody(group.children[0], mark);
  drawChildren(group, 'path', 1, parts, previous?.parts ?? [], drawPart);
  drawChildren(group, 'text', 1 + parts.length, texts, previous?.texts ?? [], drawText);
}

function describeHandle(group: SVGGElement, key: string, handle: Handle): void {
  setAttr(group, 'data-handle', key);
  setAttr(group, 'role', handle.kind);
  setAttr(group, 'aria-label', handle.label);
  if (handle.kind === 'button') {
    setAttr(group, 'aria-disabled', handle.isDisabled || null);
    setAttr(group, 'aria-pressed', handle.isOn);
    setAttr(group, 'data-gesture', handle.gesture);
    return;
  }
  setAttr(group, 'aria-valuemin', 0);
  setAttr(group, 'aria-valuemax', handle.options.length - 1);
  setAttr(group, 'aria-valuenow', handle.index);
  setAttr(group, 'aria-valuetext', handle.options[handle.index]?.text);
}

/** Keeps one element for each item, from the child at `start` on. */
function drawChildren<T>(
  group: Element,
  tag: string,
  start: number,
  items: readonly T[],
  previous: readonly T[],
  draw: (element: Element | undefined, item: T) => void,
): void {
  const { children, namespaceURI, ownerDocument } = group;
  for (let i = previous.length - 1; i >= items.length; i -= 1) children[start + i]?.remove();
  for (const [i, item] of items.entries()) {
    if (i >= previous.length)
      group.insertBefore(
        ownerDocument.createElementNS(namespaceURI, tag),
        children[start + i] ?? null,
      );
    if (!isEqual(previous[i], item)) draw(children[start + i], item);
  }
}

function drawPart(element: Element | undefined, part: MarkPart): void {
  setAttr(element, 'd', part.path);
  paint(element, part.tone === undefined ? 'part' : `part tone-${part.tone}`, part);
}

function drawText(element: Element | undefined, { text, x, y, size, className }: MarkText): void {
  setAttr(element, 'class', className.replaceAll(/\w+/g, 'is-$&'));
  setAttr(element, 'x', x);
  setAttr(element, 'y', y + size * 0.35);
  setAttr(element, 'font-size', size);
  setText(element, text);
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
