import { escaped } from '../../ui/escaped';
import { later } from '../../ui/later';
import { type Box, colour, frame, tag } from './stillBoxes';

/**
 * What stands on the page as an SVG that needs nothing of it: every look is written at its mark, the words and boxes
 * around the drawings become marks too, and the slices of the typefaces that it uses lie in the file.
 */

export interface Still {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
}

/** What is collected on the way. */
interface Sheet {
  readonly part: Element;
  readonly origin: DOMRect;
  /** Patterns, markers and clips. The page's names for them differ from visit to visit, so they are counted. */
  readonly defs: string[];
  readonly names: Map<string, string>;
  /** The letters that are written, by the list of typefaces that they ask for. */
  readonly letters: Map<string, string>;
}

type Looks = Readonly<Record<string, string>>;

/** With what each is when nobody says it. A mark says only where it differs from the one around it. */
const INHERITED: Looks = {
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
const OWN: Looks = {
  opacity: '1',
  'clip-path': 'none',
  mask: 'none',
  filter: 'none',
  'vector-effect': 'none',
  'stop-color': 'rgb(0, 0, 0)',
  'stop-opacity': '1',
};
/** These have no attribute. */
const OF_WORDS: Looks = {
  'font-variant-numeric': 'normal',
  'font-variant-ligatures': 'normal',
  'text-decoration-line': 'none',
  'text-transform': 'none',
  'white-space': 'normal',
};
const GEOMETRY =
  /^(?:[xy][12]?|[cdr][xy]|r|d|width|height|points|offset|transform|viewBox|orient|ref[XY]|textLength|lengthAdjust|pathLength|preserveAspectRatio|\w+Units|(?:pattern|gradient)Transform|marker(?:Width|Height))$/;
const MARGIN = 16;

/** The line above a picture that says what it is of. */
const HEADING = 40;

const fonts = later(() => import('../../ui/styles/fonts'));

/** Whoever is quick would else get a picture that was measured in another typeface. */
async function measured(part: Element) {
  await fonts();
  // Slices are asked for when their letters are laid out.
  part.getBoundingClientRect();
  await document.fonts.ready;
  return atOwnSize(() => {
    const origin = part.getBoundingClientRect();
    const sheet: Sheet = { part, origin, defs: [], names: new Map(), letters: new Map() };
    const body = [...part.children].map((child) => painted(child, sheet)).join('');
    return { origin, sheet, body, bottom: lowest(part) };
  });
}

/** What stands inside an SVG, for a document of many that has their `typefaces` once. Its ids are `d0`, `d1`, … */
export async function marksOf(part: Element) {
  const { body, sheet } = await measured(part);
  return { marks: body + tag('defs', {}, sheet.defs.join('')), letters: sheet.letters };
}

/** With a `heading`, that stands above it. */
export async function stillOf(part: Element, title: string, heading = ''): Promise<Still> {
  const { origin, sheet, body, bottom } = await measured(part);
  // A slide has its own margins.
  const margin = part.matches('.slide') ? 0 : MARGIN;
  const isScrolled = getComputedStyle(part).overflowY !== 'visible';
  const width = Math.ceil(origin.width) + 2 * margin;
  const above = heading === '' ? 0 : HEADING;
  const height = Math.ceil(isScrolled ? origin.height : bottom - origin.top) + 2 * margin + above;
  const paper = { x: -margin, y: -margin - above, width, height };
  const line = { x: MARGIN - margin, y: -above, width, height: 24 };
  const head = {
    xmlns: 'http://www.w3.org/2000/svg',
    width,
    height,
    viewBox: Object.values(paper).join(' '),
    'text-rendering': 'geometricPrecision',
  };
  const inside = [
    tag('title', {}, escaped(title)),
    tag('rect', { ...paper, fill: getComputedStyle(document.body).backgroundColor }),
    above === 0 ? '' : words(heading, line, getComputedStyle(document.body), sheet),
    body,
    tag('defs', {}, sheet.defs.join('')),
    tag('style', {}, escaped(await typefaces(sheet.letters))),
  ];
  return { svg: `${tag('svg', head, `\n${inside.join('\n')}\n`)}\n`, width, height };
}

/** On a wall boxes are measured enlarged and letters are not: for this moment the page has its own size. */
function atOwnSize<T>(measure: () => T): T {
  const { style, offsetWidth } = document.body;
  Object.assign(style, { width: `${offsetWidth}px`, zoom: '1' });
  try {
    return measure();
  } finally {
    Object.assign(style, { width: '', zoom: '' });
  }
}

function lowest(part: Element): number {
  const { top, bottom } = part.getBoundingClientRect();
  return Math.max(bottom, top + part.scrollHeight);
}

/** Browsers refuse a canvas with a longer side. */
const LONGEST_SIDE = 16_000;

/** Decoded; its letters may still be on their way: see `lettered`. */
export async function imageOf({ svg }: Still): Promise<HTMLImageElement> {
  const image = new Image();
  image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }));
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  return image;
}

/** `fineness` = its pixels for one of the page, along a side. */
export async function pngOf(still: Still, fineness: number): Promise<Blob> {
  const { width, height } = still;
  const image = await imageOf(still);
  await lettered(image);
  const scale = Math.min(fineness, LONGEST_SIDE / Math.max(width, height));
  const canvas = document.createElement('canvas');
  canvas.width = width * scale;
  canvas.height = height * scale;
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const png = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
  if (png === null) throw new Error('the browser made no PNG');
  return png;
}

/**
 * An image reads its typefaces when it is first drawn, and tells nobody when it has: it is looked at until it rests.
 * True = it was whole at the first look.
 */
export async function lettered(image: HTMLImageElement): Promise<boolean> {
  const pen = new OffscreenCanvas(256, 256).getContext('2d', { willReadFrequently: true });
  let [before, rested, looks] = ['', 0, 0];
  for (; pen !== null && rested < 3 && looks < 40; looks += 1) {
    pen.drawImage(image, 0, 0, 256, 256);
    const now = new Uint32Array(pen.getImageData(0, 0, 256, 256).data.buffer).join();
    [before, rested] = [now, now === before ? rested + 1 : 0];
    await new Promise((resolve) => setTimeout(resolve, 40));
  }
  return looks === rested + 1;
}

/** An element of the page with all that is in it, where it stands. */
function painted(element: Element, sheet: Sheet): string {
  const style = getComputedStyle(element);
  // What is there for screen readers is cut away completely.
  if (style.display === 'none' || style.opacity === '0' || style.clipPath === 'inset(50%)')
    return '';
  const matrix = new DOMMatrix(style.transform);
  if (element instanceof HTMLElement && (matrix.b !== 0 || matrix.c !== 0))
    return turned(element, matrix, sheet);
  const box = placed(element.getBoundingClientRect(), sheet);
  const isSeen = style.visibility === 'visible';
  const inside = contentOf(element, style, box, sheet);
  const isCut = style.overflow !== 'visible' && style.display !== 'inline' && inside !== '';
  const all =
    (isSeen
      ? [...element.getClientRects()].map((one) => frame(style, placed(one, sheet), sheet.defs))
      : []
    ).join('') + (isCut ? tag('g', { 'clip-path': clip(box, sheet) }, inside) : inside);
  return style.opacity === '1' || all === '' ? all : tag('g', { opacity: style.opacity }, all);
}

/** It is measured upright, for a moment in which nothing is drawn. */
function turned(element: HTMLElement, { a, b, c, d, e, f }: DOMMatrix, sheet: Sheet): string {
  const { transform } = element.style;
  const [left = 0, top = 0] = getComputedStyle(element)
    .transformOrigin.split(' ')
    .map(Number.parseFloat);
  element.style.transform = 'translate(0)';
  const { x, y } = placed(element.getBoundingClientRect(), sheet);
  // One that turns slowly is still turned, and would be measured for ever.
  for (const animation of element.getAnimations()) animation.cancel();
  const upright = painted(element, sheet);
  element.style.transform = transform;
  const about = new DOMMatrix()
    .translate(x + left, y + top)
    .multiply(new DOMMatrix([a, b, c, d, e, f]));
  return tag('g', { transform: matrixOf(about.translate(-x - left, -y - top)) }, upright);
}

function matrixOf({ a, b, c, d, e, f }: DOMMatrix): string {
  return `matrix(${[a, b, c, d, e, f].map((one) => +one.toFixed(4)).join(' ')})`;
}

/** What a sheet of style adds cannot be measured: an element with the same looks stands in for a moment. */
function added(element: Element, side: 'before' | 'after', sheet: Sheet): string {
  const style = getComputedStyle(element, `::${side}`);
  const [, text] = /^"(.*?)"/.exec(style.content) ?? [];
  if (text === undefined) return '';
  const standIn = Object.assign(document.createElement('span'), { textContent: text });
  for (const name of style) standIn.style.setProperty(name, style.getPropertyValue(name));
  element.setAttribute('data-stood-in', side);
  element[side === 'before' ? 'prepend' : 'append'](standIn);
  const drawn = painted(standIn, sheet);
  standIn.remove();
  element.removeAttribute('data-stood-in');
  return drawn;
}

function contentOf(element: Element, style: CSSStyleDeclaration, box: Box, sheet: Sheet): string {
  if (element instanceof SVGSVGElement) return `${mark(element, INHERITED, sheet)}\n`;
  if (element instanceof HTMLCanvasElement)
    return tag('image', { ...box, href: element.toDataURL() });
  if (element.matches('input, select, textarea')) return field(element, style, box, sheet);
  const isFolded = element instanceof HTMLDetailsElement && !element.open;
  const nodes = isFolded
    ? [...element.querySelectorAll(':scope > summary')]
    : [...element.childNodes];
  const own = nodes
    .map((node) => {
      if (node instanceof Element) return painted(node, sheet);
      return node instanceof Text && style.visibility === 'visible'
        ? lines(node, style, sheet)
        : '';
    })
    .join('');
  return added(element, 'before', sheet) + own + added(element, 'after', sheet);
}

function placed({ x, y, width, height }: DOMRect, { origin }: Sheet): Box {
  return { x: x - origin.x, y: y - origin.y, width, height };
}

function clip(box: Box, { defs }: Sheet): string {
  const id = `d${defs.length}`;
  defs.push(tag('clipPath', { id }, tag('rect', box)));
  return `url(#${id})`;
}

/** A field says what is in it. */
function field(element: Element, style: CSSStyleDeclaration, box: Box, sheet: Sheet): string {
  const { type, value, checked } = element as HTMLInputElement;
  if (type === 'range') return '';
  const chosen = element instanceof HTMLSelectElement ? element.selectedOptions[0]?.text : value;
  if (type === 'checkbox' || type === 'radio') return words(checked ? '☑' : '☐', box, style, sheet);
  const x = box.x + Number.parseFloat(style.paddingLeft);
  return words(chosen ?? '', { ...box, x }, style, sheet);
}

/** A text as the browser has broken it into lines. */
function lines(node: Text, style: CSSStyleDeclaration, sheet: Sheet): string {
  if (node.data.trim() === '') return '';
  const range = document.createRange();
  const found: { text: string; box: DOMRect }[] = [];
  for (const { 0: letter, index } of node.data.matchAll(/./gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const box = [...range.getClientRects()].findLast(({ width }) => width > 0);
    const last = found.at(-1);
    if (box === undefined) continue;
    if (last !== undefined && Math.abs(last.box.y - box.y) < box.height / 2) last.text += letter;
    else found.push({ text: letter, box });
  }
  return found.map(({ text, box }) => words(text, placed(box, sheet), style, sheet)).join('');
}

function words(text: string, { x, y, height }: Box, style: CSSStyleDeclaration, sheet: Sheet) {
  note(text, style, sheet);
  const ofLetters = Object.entries(INHERITED).filter(([name]) => /^(?:font|letter)/.test(name));
  const looks = {
    x,
    y: y + height / 2,
    'dominant-baseline': 'central',
    fill: colour(style.color),
    ...differing(style, Object.fromEntries(ofLetters)),
    style: inline({ ...differing(style, OF_WORDS), 'white-space': 'pre' }),
  };
  return `${tag('text', looks, escaped(text))}\n`;
}

/** A mark of a drawing. `around` = the looks that it would have if it said nothing. */
function mark(element: Element, around: Looks, sheet: Sheet, id?: string): string {
  const style = getComputedStyle(element);
  // Whatever is only referred to is written when somebody does.
  const isHidden = style.display === 'none' || element.matches(REFERRED_TO);
  if (!(element instanceof SVGElement) || (isHidden && id === undefined)) return '';
  if (element instanceof SVGForeignObjectElement) return '';
  const geometry = [...element.attributes].filter(({ name }) => GEOMETRY.test(name));
  const said = differing(style, around);
  const looks = Object.entries({ ...said, ...differing(style, OWN) }).map(([name, value]) => [
    name,
    value.replace(/url\("[^#]*#(.+?)"\)/, (_, to: string) => `url(#${referred(to, sheet)})`),
  ]);
  const isWords = element instanceof SVGTextContentElement;
  const own = { ...around, ...said };
  const inside = [...element.childNodes].map((node) => {
    if (node instanceof Element) return mark(node, own, sheet);
    if (!isWords || !(node instanceof Text)) return '';
    note(node.data, style, sheet);
    return escaped(node.data);
  });
  const isDrawing = element instanceof SVGSVGElement && element.ownerSVGElement === null;
  const attributes = {
    id,
    ...(!isDrawing && Object.fromEntries(geometry.map(({ name, value }) => [name, value]))),
    ...Object.fromEntries(looks),
    // Sheets of style round corners and move marks as well.
    ...(element instanceof SVGRectElement && differing(style, { rx: 'auto', ry: 'auto' })),
    ...(element instanceof SVGCircleElement && differing(style, { r: '0px' })),
    ...(element instanceof SVGMarkerElement && { overflow: style.overflow }),
    ...(isDrawing && { opacity: undefined }),
    ...moved(element, style, sheet),
    ...(isWords && { style: inline(differing(style, OF_WORDS)) || undefined }),
  };
  return tag(isDrawing ? 'g' : element.localName, attributes, inside.join(''));
}

const REFERRED_TO =
  'defs, pattern, marker, clipPath, mask, linearGradient, radialGradient, title, desc, style';

function moved(element: SVGElement, style: CSSStyleDeclaration, { origin }: Sheet): Looks {
  if (!(element instanceof SVGGraphicsElement) || element.closest(REFERRED_TO) !== null) return {};
  const { parentElement: parent } = element;
  const isInside = parent instanceof SVGGraphicsElement;
  const moves = [style.transform, style.translate, style.scale, style.rotate];
  if (isInside && moves.every((one) => one === 'none')) return {};
  const from = isInside ? parent.getScreenCTM() : new DOMMatrix().translate(origin.x, origin.y);
  const to = element.getScreenCTM();
  if (from === null || to === null) return {};
  return {
    transform: matrixOf(DOMMatrix.fromMatrix(from).inverse().multiply(DOMMatrix.fromMatrix(to))),
  };
}

function referred(id: string, sheet: Sheet): string {
  const known = sheet.names.get(id);
  if (known !== undefined) return known;
  const place = sheet.defs.push('') - 1;
  const name = `d${place}`;
  sheet.names.set(id, name);
  // The page may have the same drawing, in other colours.
  const element = sheet.part.querySelector(`#${CSS.escape(id)}`) ?? document.getElementById(id);
  if (element !== null) sheet.defs[place] = mark(element, INHERITED, sheet, name);
  return name;
}

function differing(style: CSSStyleDeclaration, from: Looks): Looks {
  return Object.fromEntries(
    Object.entries(from).flatMap(([name, usual]) => {
      const value = colour(style.getPropertyValue(name));
      return value === usual || value === '' ? [] : [[name, value]];
    }),
  );
}

function note(text: string, { fontFamily }: CSSStyleDeclaration, { letters }: Sheet): void {
  letters.set(fontFamily, (letters.get(fontFamily) ?? '') + text);
}

/** The slices in which its letters lie. One that cannot be fetched fails the file: it would look otherwise. */
export async function typefaces(letters: Sheet['letters']): Promise<string> {
  const faces = [...document.styleSheets]
    .flatMap((one) => [...one.cssRules])
    .filter((rule) => rule instanceof CSSFontFaceRule);
  const used = new Set<CSSFontFaceRule>();
  for (const [families, text] of letters) {
    // Of two slices that have a letter, the later one is taken.
    const offered = families
      .split(',')
      .flatMap((family) =>
        faces.filter(({ style }) => bare(style.fontFamily) === bare(family)).reverse(),
      );
    for (const letter of new Set(text)) {
      const key = letter + families;
      const face = slices.get(key) ?? offered.find((one) => has(one, letter.codePointAt(0) ?? 0));
      slices.set(key, face);
      if (face !== undefined) used.add(face);
    }
  }
  const wanted = faces.filter((face) => used.has(face));
  await Promise.all(
    wanted.map(async (face) => rules.has(face) || rules.set(face, await embedded(face))),
  );
  return wanted.map((face) => rules.get(face)).join('\n');
}

/** A film asks for the same with each frame. */
const slices = new Map<string, CSSFontFaceRule | undefined>();
const rules = new Map<CSSFontFaceRule, string>();

function bare(family: string): string {
  return family.replace(/["']/g, '').trim();
}

function has({ style }: CSSFontFaceRule, code: number): boolean {
  return [...style.getPropertyValue('unicode-range').matchAll(/U\+(\w+)(?:-(\w+))?/gi)].some(
    ([, from = '', to = from]) =>
      code >= Number.parseInt(from, 16) && code <= Number.parseInt(to, 16),
  );
}

async function embedded({ style, parentStyleSheet }: CSSFontFaceRule): Promise<string> {
  const [, address = ''] = /url\("?([^")]+)/.exec(style.getPropertyValue('src')) ?? [];
  const answer = await fetch(new URL(address, parentStyleSheet?.href ?? document.baseURI));
  if (!answer.ok) throw new Error(`${address}: ${answer.status}`);
  const bytes = new Uint8Array(await answer.arrayBuffer());
  const data = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  const said = differing(style, { 'font-family': '', 'font-weight': '', 'unicode-range': '' });
  return `@font-face{${inline({ ...said, 'font-display': 'swap', src: `url(data:font/woff2;base64,${data})` })}}`;
}

function inline(looks: Looks): string {
  return Object.entries(looks)
    .map(([name, value]) => `${name}:${value}`)
    .join(';');
}
