/**
 * D3 helpers that write only what has changed: `selection.call(setAttrs, { x: … }).call(setTexts,
 * …)`. D3's `attr` and `text` always write, and a browser restyles an element even if the value is
 * unchanged; with a thousand marks at 60 fps that takes most of a frame. For newly created elements
 * D3's own methods are just as good.
 */

import { pathRound } from 'd3-path';
import type { BaseType, Selection } from 'd3-selection';

type AttrValue = string | number | boolean | null | undefined;
type AttrAccessor<D> = (datum: D, index: number, nodes: ArrayLike<unknown>) => AttrValue;

/** Sets attributes. A null value removes the attribute. */
export function setAttrs<E extends BaseType, D>(
  selection: Selection<E, D, BaseType, unknown>,
  values: Readonly<Record<string, AttrValue | AttrAccessor<D>>>,
): void {
  const names = Object.keys(values);
  selection.each(function write(datum, index, nodes) {
    if (!(this instanceof Element)) return;
    for (const name of names) setAttr(this, name, resolveValue(values[name], datum, index, nodes));
  });
}

function resolveValue<D>(
  value: AttrValue | AttrAccessor<D>,
  datum: D,
  index: number,
  nodes: ArrayLike<unknown>,
): AttrValue {
  return typeof value === 'function' ? value(datum, index, nodes) : value;
}

/** Sets one attribute on one element, for hot paths where a selection is too expensive. */
export function setAttr(element: Element | undefined, name: string, value: AttrValue): void {
  if (element === undefined) return;
  if (value === null || value === undefined) {
    if (element.hasAttribute(name)) element.removeAttribute(name);
  } else if (element.getAttribute(name) !== String(value))
    element.setAttribute(name, String(value));
}

/** Reuses the existing text node, because replacing it would trigger a new layout. */
export function setText(element: Element | undefined, text: string): void {
  if (element === undefined) return;
  const { firstChild } = element;
  if (!(firstChild instanceof Text) || firstChild.nextSibling !== null) element.textContent = text;
  else if (firstChild.data !== text) firstChild.data = text;
}

export type Layer = Selection<SVGGElement, unknown, BaseType, unknown>;

/** Caches the layers of each SVG, to avoid a DOM query in every frame. */
const layersBySvg = new WeakMap<SVGSVGElement, Map<string, Layer>>();

export function getOrCreateLayer(
  root: Selection<SVGSVGElement, unknown, null, undefined>,
  name: string,
): Layer {
  // The caller always passes a non-empty selection.
  const svg = root.node() as SVGSVGElement;
  const layersByName = layersBySvg.get(svg) ?? new Map<string, Layer>();
  layersBySvg.set(svg, layersByName);
  let group = layersByName.get(name);
  if (group === undefined) {
    group = root.append('g').call(setAttrs, { class: name }) as unknown as Layer; // The group has no bound data.
    layersByName.set(name, group);
  }
  return group;
}

/**
 * Builds the SVG path of a clockwise arc around a point. Angles are in degrees from the top; the
 * default is a full circle.
 */
export function buildArcPath(
  { x, y }: { readonly x: number; readonly y: number },
  radius: number,
  from = 0,
  to = 360,
): string {
  if (to <= from) return '';
  const toRadians = (degrees: number) => ((degrees - 90) * Math.PI) / 180;
  const path = pathRound(2);
  path.arc(x, y, radius, toRadians(from), toRadians(to));
  return path.toString();
}
