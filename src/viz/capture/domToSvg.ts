/**
 * Converts part of the page into a self-contained SVG. Styles are inlined, HTML text and boxes
 * become SVG elements, and the font slices in use are embedded.
 */

import { lazyImport } from '../../hooks/lazyModule';
import { escapeHtml } from '../escapeHtml';
import { type Box, renderBox, renderTag, toRgbColor } from './boxToSvg';

export interface SvgImage {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

/** State collected while walking the DOM. */
interface CaptureContext {
  readonly root: Element;
  readonly origin: DOMRect;
  /**
   * Patterns, markers and clip paths. Their ids on the page differ between visits, so they are
   * renumbered.
   */
  readonly defs: string[];
  readonly defIds: Map<string, string>;
  /** The characters used, by font-family list. */
  readonly charsByFont: Map<string, string>;
}

type StyleMap = Readonly<Record<string, string>>;

/**
 * Inherited properties and their defaults. An element sets only those that differ from its
 * parent's.
 */
const INHERITED_DEFAULTS: StyleMap = {
  fill: 'rgb(0, 0, 0)',
  'fill-opacity': '1',
  'fill-rule': 'nonzero',
  stroke: 'none',
  'stroke-width': '1px',
  'stroke-opacity': '1',
  'stroke-dasharray': 'none',
  'stroke-dashoffset': '0px',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'marker-start': 'none',
  'marker-end': 'none',
  'paint-order': 'normal',
  'shape-rendering': 'auto',
  visibility: 'visible',
  'font-family': '',
  'font-size': '',
  'font-weight': '400',
  'font-style': 'normal',
  'letter-spacing': 'normal',
  'text-anchor': 'start',
  'dominant-baseline': 'auto',
};
const NON_INHERITED_DEFAULTS: StyleMap = {
  opacity: '1',
  'clip-path': 'none',
  mask: 'none',
  filter: 'none',
  'vector-effect': 'none',
  'stop-color': 'rgb(0, 0, 0)',
  'stop-opacity': '1',
};
/** These properties have no SVG attribute and go into `style`. */
const TEXT_STYLE_DEFAULTS: StyleMap = {
  'font-variant-numeric': 'normal',
  'font-variant-ligatures': 'normal',
  'text-decoration-line': 'none',
  'text-transform': 'none',
  'white-space': 'normal',
};
const GEOMETRY_ATTRIBUTE =
  /^(?:[xy][12]?|[cdr][xy]|r|d|width|height|points|offset|transform|viewBox|orient|ref[XY]|textLength|lengthAdjust|pathLength|preserveAspectRatio|\w+Units|(?:pattern|gradient)Transform|marker(?:Width|Height))$/;
const MARGIN = 16;

/** Height of the caption above a picture. */
const HEADING_HEIGHT = 40;

const loadFonts = lazyImport(() => import('../../styles/fonts'));

/** Waits for the fonts first, or an early export would be measured in a fallback font. */
async function captureElement(root: Element) {
  await loadFonts();
  // Force a layout, which is what triggers loading of the font slices.
  root.getBoundingClientRect();
  await document.fonts.ready;
  return withoutScale(root, () => {
    const origin = root.getBoundingClientRect();
    const ctx: CaptureContext = {
      root,
      origin,
      defs: [],
      defIds: new Map(),
      charsByFont: new Map(),
    };
    const body = [...root.children].map((child) => renderElement(child, ctx)).join('');
    return { origin, ctx, body, bottom: getContentBottom(root) };
  });
}

/**
 * Returns the inner markup of an SVG, for a document that embeds the fonts once for many pictures.
 * Its ids are `d0`, `d1`, …
 */
export async function captureSvgContent(root: Element) {
  const { body, ctx } = await captureElement(root);
  return { marks: body + renderTag('defs', {}, ctx.defs.join('')), charsByFont: ctx.charsByFont };
}

/** A `heading` is drawn above the picture. */
export async function captureSvgImage(
  root: Element,
  title: string,
  heading = '',
): Promise<SvgImage> {
  const { origin, ctx, body, bottom } = await captureElement(root);
  // A slide has its own margins.
  const margin = root.matches('.slide') ? 0 : MARGIN;
  const isScrolled = getComputedStyle(root).overflowY !== 'visible';
  const width = Math.ceil(origin.width) + 2 * margin;
  const headingHeight = heading === '' ? 0 : HEADING_HEIGHT;
  const height =
    Math.ceil(isScrolled ? origin.height : bottom - origin.top) + 2 * margin + headingHeight;
  const background = { x: -margin, y: -margin - headingHeight, width, height };
  const line = { x: MARGIN - margin, y: -headingHeight, width, height: 24 };
  const svgAttributes = {
    xmlns: 'http://www.w3.org/2000/svg',
    width,
    height,
    viewBox: Object.values(background).join(' '),
    'text-rendering': 'geometricPrecision',
  };
  const content = [
    renderTag('title', {}, escapeHtml(title)),
    renderTag('rect', { ...background, fill: getComputedStyle(document.body).backgroundColor }),
    headingHeight === 0 ? '' : renderText(heading, line, getComputedStyle(document.body), ctx),
    body,
    renderTag('defs', {}, ctx.defs.join('')),
    renderTag('style', {}, escapeHtml(await embedFonts(ctx.charsByFont))),
  ];
  return {
    svg: `${renderTag('svg', svgAttributes, `\n${content.join('\n')}\n`)}\n`,
    width,
    height,
  };
}

/**
 * Boxes are measured in window pixels but fonts in layout pixels, so the scales around the element
 * are removed while measuring.
 */
function withoutScale<T>(element: Element, measure: () => T): T {
  const inlineScales = new Map<HTMLElement, string>();
  for (let node = element.parentElement; node !== null; node = node.parentElement)
    if (Number(getComputedStyle(node).scale) > 0) inlineScales.set(node, node.style.scale);
  for (const { style } of inlineScales.keys()) style.scale = '1';
  try {
    return measure();
  } finally {
    for (const [{ style }, scale] of inlineScales) style.scale = scale;
  }
}

function getContentBottom(root: Element): number {
  const { top, bottom } = root.getBoundingClientRect();
  return Math.max(bottom, top + root.scrollHeight);
}

/** Browsers reject a canvas with a longer side. */
const MAX_CANVAS_SIDE = 16_000;

/** The image is decoded, but its fonts may still be loading; see `waitForImageFonts`. */
export async function decodeImage({ svg }: SvgImage): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  return image;
}

/** `pixelRatio` is the number of image pixels per CSS pixel. */
export async function toPng(svgImage: SvgImage, pixelRatio: number): Promise<Blob> {
  const { width, height } = svgImage;
  const image = await decodeImage(svgImage);
  await waitForImageFonts(image);
  const scale = Math.min(pixelRatio, MAX_CANVAS_SIDE / Math.max(width, height));
  const canvas = document.createElement('canvas');
  canvas.width = width * scale;
  canvas.height = height * scale;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (png === null) throw new Error('the browser made no PNG');
  return png;
}

/**
 * An SVG image loads its fonts when first drawn and fires no event, so redraw it until the pixels
 * stop changing. Returns true if it was complete on the first draw.
 */
export async function waitForImageFonts(image: HTMLImageElement): Promise<boolean> {
  const context = new OffscreenCanvas(256, 256).getContext('2d', { willReadFrequently: true });
  let [previousPixels, stableCount, attempts] = ['', 0, 0];
  for (; context !== null && stableCount < 3 && attempts < 40; attempts += 1) {
    context.drawImage(image, 0, 0, 256, 256);
    const pixels = new Uint32Array(context.getImageData(0, 0, 256, 256).data.buffer).join();
    [previousPixels, stableCount] = [pixels, pixels === previousPixels ? stableCount + 1 : 0];
    await new Promise((resolve) => setTimeout(resolve, 40));
  }
  return attempts === stableCount + 1;
}

/** Renders an element and its descendants at their position on the page. */
function renderElement(element: Element, ctx: CaptureContext): string {
  const style = getComputedStyle(element);
  // Skip hidden elements, including text meant only for screen readers.
  if (style.display === 'none' || style.opacity === '0' || style.clipPath === 'inset(50%)')
    return '';
  const matrix = new DOMMatrix(style.transform);
  if (element instanceof HTMLElement && (matrix.b !== 0 || matrix.c !== 0))
    return renderRotated(element, matrix, ctx);
  const box = toLocalBox(element.getBoundingClientRect(), ctx);
  const isVisible = style.visibility === 'visible';
  const content = renderContent(element, style, box, ctx);
  const isClipped = style.overflow !== 'visible' && style.display !== 'inline' && content !== '';
  const markup =
    (isVisible
      ? [...element.getClientRects()].map((rect) =>
          renderBox(style, toLocalBox(rect, ctx), ctx.defs),
        )
      : []
    ).join('') +
    (isClipped ? renderTag('g', { 'clip-path': addClipPath(box, ctx) }, content) : content);
  return style.opacity === '1' || markup === ''
    ? markup
    : renderTag('g', { opacity: style.opacity }, markup);
}

/** Temporarily removes the rotation to measure the element, between two paints. */
function renderRotated(
  element: HTMLElement,
  { a, b, c, d, e, f }: DOMMatrix,
  ctx: CaptureContext,
): string {
  const { transform } = element.style;
  const [left = 0, top = 0] = getComputedStyle(element)
    .transformOrigin.split(' ')
    .map(Number.parseFloat);
  element.style.transform = 'translate(0)';
  const { x, y } = toLocalBox(element.getBoundingClientRect(), ctx);
  // A transition would keep the element rotated and cause infinite recursion.
  for (const animation of element.getAnimations()) animation.cancel();
  const upright = renderElement(element, ctx);
  element.style.transform = transform;
  const rotation = new DOMMatrix()
    .translate(x + left, y + top)
    .multiply(new DOMMatrix([a, b, c, d, e, f]));
  return renderTag(
    'g',
    { transform: formatMatrix(rotation.translate(-x - left, -y - top)) },
    upright,
  );
}

function formatMatrix({ a, b, c, d, e, f }: DOMMatrix): string {
  return `matrix(${[a, b, c, d, e, f].map((value) => +value.toFixed(4)).join(' ')})`;
}

/**
 * Pseudo-elements cannot be measured, so a real element with the same styles temporarily replaces
 * one.
 */
function renderPseudoElement(
  element: Element,
  side: 'before' | 'after',
  ctx: CaptureContext,
): string {
  const style = getComputedStyle(element, `::${side}`);
  const [, text] = /^"(.*?)"/.exec(style.content) ?? [];
  if (text === undefined) return '';
  const standIn = Object.assign(document.createElement('span'), { textContent: text });
  for (const name of style) standIn.style.setProperty(name, style.getPropertyValue(name));
  element.setAttribute('data-stood-in', side);
  element[side === 'before' ? 'prepend' : 'append'](standIn);
  const markup = renderElement(standIn, ctx);
  standIn.remove();
  element.removeAttribute('data-stood-in');
  return markup;
}

function renderContent(
  element: Element,
  style: CSSStyleDeclaration,
  box: Box,
  ctx: CaptureContext,
): string {
  if (element instanceof SVGSVGElement)
    return `${renderSvgElement(element, INHERITED_DEFAULTS, ctx)}\n`;
  if (element instanceof HTMLCanvasElement)
    return renderTag('image', { ...box, href: element.toDataURL() });
  if (element.matches('input, select, textarea')) return renderFormField(element, style, box, ctx);
  const isFolded = element instanceof HTMLDetailsElement && !element.open;
  const nodes = isFolded
    ? [...element.querySelectorAll(':scope > summary')]
    : [...element.childNodes];
  const children = nodes
    .map((node) => {
      if (node instanceof Element) return renderElement(node, ctx);
      return node instanceof Text && style.visibility === 'visible'
        ? renderTextNode(node, style, ctx)
        : '';
    })
    .join('');
  return (
    renderPseudoElement(element, 'before', ctx) +
    children +
    renderPseudoElement(element, 'after', ctx)
  );
}

function toLocalBox({ x, y, width, height }: DOMRect, { origin }: CaptureContext): Box {
  return { x: x - origin.x, y: y - origin.y, width, height };
}

function addClipPath(box: Box, { defs }: CaptureContext): string {
  const id = `d${defs.length}`;
  defs.push(renderTag('clipPath', { id }, renderTag('rect', box)));
  return `url(#${id})`;
}

/** Renders a form field's current value. */
function renderFormField(
  element: Element,
  style: CSSStyleDeclaration,
  box: Box,
  ctx: CaptureContext,
): string {
  const { type, value, checked } = element as HTMLInputElement;
  if (type === 'range') return '';
  const displayValue =
    element instanceof HTMLSelectElement ? element.selectedOptions[0]?.text : value;
  if (type === 'checkbox' || type === 'radio')
    return renderText(checked ? '☑' : '☐', box, style, ctx);
  const x = box.x + Number.parseFloat(style.paddingLeft);
  return renderText(displayValue ?? '', { ...box, x }, style, ctx);
}

/** Renders a text node with the line breaks that the browser chose. */
function renderTextNode(node: Text, style: CSSStyleDeclaration, ctx: CaptureContext): string {
  if (node.data.trim() === '') return '';
  const range = document.createRange();
  const textLines: { text: string; box: DOMRect }[] = [];
  for (const { 0: letter, index } of node.data.matchAll(/./gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const box = [...range.getClientRects()].findLast(({ width }) => width > 0);
    const last = textLines.at(-1);
    if (box === undefined) continue;
    if (last !== undefined && Math.abs(last.box.y - box.y) < box.height / 2) last.text += letter;
    else textLines.push({ text: letter, box });
  }
  return textLines
    .map(({ text, box }) => renderText(text, toLocalBox(box, ctx), style, ctx))
    .join('');
}

function renderText(
  text: string,
  { x, y, height }: Box,
  style: CSSStyleDeclaration,
  ctx: CaptureContext,
) {
  recordChars(text, style, ctx);
  const fontProperties = Object.entries(INHERITED_DEFAULTS).filter(([name]) =>
    /^(?:font|letter)/.test(name),
  );
  const styles = {
    x,
    y: y + height / 2,
    'dominant-baseline': 'central',
    fill: toRgbColor(style.color),
    ...diffStyles(style, Object.fromEntries(fontProperties)),
    style: toInlineStyle({ ...diffStyles(style, TEXT_STYLE_DEFAULTS), 'white-space': 'pre' }),
  };
  return `${renderTag('text', styles, escapeHtml(text))}\n`;
}

/** `inherited` holds the styles that the element gets from its parent. */
function renderSvgElement(
  element: Element,
  inherited: StyleMap,
  ctx: CaptureContext,
  id?: string,
): string {
  const style = getComputedStyle(element);
  // Definitions are rendered only when something references them.
  const isHidden = style.display === 'none' || element.matches(DEFINITION_SELECTOR);
  if (!(element instanceof SVGElement) || (isHidden && id === undefined)) return '';
  if (element instanceof SVGForeignObjectElement) return '';
  const geometry = [...element.attributes].filter(({ name }) => GEOMETRY_ATTRIBUTE.test(name));
  const overrides = diffStyles(style, inherited);
  const styles = Object.entries({ ...overrides, ...diffStyles(style, NON_INHERITED_DEFAULTS) }).map(
    ([name, value]) => [
      name,
      value.replace(
        /url\("[^#]*#(.+?)"\)/,
        (_, defId: string) => `url(#${addDefinition(defId, ctx)})`,
      ),
    ],
  );
  const isText = element instanceof SVGTextContentElement;
  const effective = { ...inherited, ...overrides };
  const content = [...element.childNodes].map((node) => {
    if (node instanceof Element) return renderSvgElement(node, effective, ctx);
    if (!isText || !(node instanceof Text)) return '';
    recordChars(node.data, style, ctx);
    return escapeHtml(node.data);
  });
  const isDrawing = element instanceof SVGSVGElement && element.ownerSVGElement === null;
  const attributes = {
    id,
    ...(!isDrawing && Object.fromEntries(geometry.map(({ name, value }) => [name, value]))),
    ...Object.fromEntries(styles),
    // CSS can also set radii and transforms.
    ...(element instanceof SVGRectElement && diffStyles(style, { rx: 'auto', ry: 'auto' })),
    ...(element instanceof SVGCircleElement && diffStyles(style, { r: '0px' })),
    ...(element instanceof SVGMarkerElement && { overflow: style.overflow }),
    ...(isDrawing && { opacity: undefined }),
    ...getTransformAttribute(element, style, ctx),
    ...(isText && { style: toInlineStyle(diffStyles(style, TEXT_STYLE_DEFAULTS)) || undefined }),
  };
  return renderTag(isDrawing ? 'g' : element.localName, attributes, content.join(''));
}

const DEFINITION_SELECTOR =
  'defs, pattern, marker, clipPath, mask, linearGradient, radialGradient, title, desc, style';

function getTransformAttribute(
  element: SVGElement,
  style: CSSStyleDeclaration,
  { origin }: CaptureContext,
): StyleMap {
  if (!(element instanceof SVGGraphicsElement) || element.closest(DEFINITION_SELECTOR) !== null)
    return {};
  const { parentElement: parent } = element;
  const isInside = parent instanceof SVGGraphicsElement;
  const transforms = [style.transform, style.translate, style.scale, style.rotate];
  if (isInside && transforms.every((transform) => transform === 'none')) return {};
  const from = isInside ? parent.getScreenCTM() : new DOMMatrix().translate(origin.x, origin.y);
  const to = element.getScreenCTM();
  if (from === null || to === null) return {};
  return {
    transform: formatMatrix(
      DOMMatrix.fromMatrix(from).inverse().multiply(DOMMatrix.fromMatrix(to)),
    ),
  };
}

function addDefinition(id: string, ctx: CaptureContext): string {
  const existing = ctx.defIds.get(id);
  if (existing !== undefined) return existing;
  const index = ctx.defs.push('') - 1;
  const name = `d${index}`;
  ctx.defIds.set(id, name);
  // Prefer the definition inside the captured element: the page may have the same drawing in other
  // colors.
  const element = ctx.root.querySelector(`#${CSS.escape(id)}`) ?? document.getElementById(id);
  if (element !== null) ctx.defs[index] = renderSvgElement(element, INHERITED_DEFAULTS, ctx, name);
  return name;
}

function diffStyles(style: CSSStyleDeclaration, from: StyleMap): StyleMap {
  return Object.fromEntries(
    Object.entries(from).flatMap(([name, baseline]) => {
      const value = toRgbColor(style.getPropertyValue(name));
      return value === baseline || value === '' ? [] : [[name, value]];
    }),
  );
}

function recordChars(
  text: string,
  { fontFamily }: CSSStyleDeclaration,
  { charsByFont }: CaptureContext,
): void {
  charsByFont.set(fontFamily, (charsByFont.get(fontFamily) ?? '') + text);
}

/**
 * Embeds the font slices that cover the characters. Throws if one cannot be fetched, because the
 * file would look different.
 */
export async function embedFonts(charsByFont: CaptureContext['charsByFont']): Promise<string> {
  const faces = [...document.styleSheets]
    .flatMap((item) => [...item.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const used = new Set<CSSFontFaceRule>();
  for (const [families, text] of charsByFont) {
    // If two slices cover a character, the later one wins.
    const candidates = families
      .split(',')
      .flatMap((family) =>
        faces.filter(({ style }) => unquote(style.fontFamily) === unquote(family)).reverse(),
      );
    for (const letter of new Set(text)) {
      const key = letter + families;
      const face =
        fontSliceCache.get(key) ??
        candidates.find((item) => coversCodePoint(item, letter.codePointAt(0) ?? 0));
      fontSliceCache.set(key, face);
      if (face !== undefined) used.add(face);
    }
  }
  const usedFaces = faces.filter((face) => used.has(face));
  await Promise.all(
    usedFaces.map(
      async (face) => fontRuleCache.has(face) || fontRuleCache.set(face, await embedFontFace(face)),
    ),
  );
  return usedFaces.map((face) => fontRuleCache.get(face)).join('\n');
}

/** Cached, because a video needs the same slices for every frame. */
const fontSliceCache = new Map<string, CSSFontFaceRule | undefined>();
const fontRuleCache = new Map<CSSFontFaceRule, string>();

function unquote(family: string): string {
  return family.replace(/["']/g, '').trim();
}

function coversCodePoint({ style }: CSSFontFaceRule, code: number): boolean {
  return [...style.getPropertyValue('unicode-range').matchAll(/U\+(\w+)(?:-(\w+))?/gi)].some(
    ([, from = '', to = from]) =>
      code >= Number.parseInt(from, 16) && code <= Number.parseInt(to, 16),
  );
}

async function embedFontFace({ style, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const [, fontUrl = ''] = /url\("?([^")]+)/.exec(style.getPropertyValue('src')) ?? [];
  const response = await fetch(new URL(fontUrl, parentStyleSheet?.href ?? document.baseURI));
  if (!response.ok) throw new Error(`${fontUrl}: ${response.status}`);
  const bytes = new Uint8Array(await response.arrayBuffer());
  const data = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  const overrides = diffStyles(style, {
    'font-family': '',
    'font-weight': '',
    'unicode-range': '',
  });
  return `@font-face{${toInlineStyle({ ...overrides, 'font-display': 'swap', src: `url(data:font/woff2;base64,${data})` })}}`;
}

function toInlineStyle(styles: StyleMap): string {
  return Object.entries(styles)
    .map(([name, value]) => `${name}:${value}`)
    .join(';');
}
