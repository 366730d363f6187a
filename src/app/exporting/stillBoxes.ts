import { escaped } from '../../ui/escaped';

/** The boxes of a page, their grounds and borders, as SVG. */

export type Box = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** Its ground and its borders. */
export function frame(style: CSSStyleDeclaration, box: Box, defs: string[]): string {
  const { x, y, width, height } = box;
  const radius = style.borderTopLeftRadius;
  const rx = Math.min(
    width / 2,
    height / 2,
    radius.endsWith('%') ? width : Number.parseFloat(radius),
  );
  const fill = colour(style.backgroundColor);
  const ground =
    (isClear(fill) ? '' : tag('rect', { ...box, rx, fill })) + gradients(style, box, defs);
  const pens = ['top', 'right', 'bottom', 'left'].map((side) => {
    const read = (what: string) => style.getPropertyValue(`border-${side}-${what}`);
    const thick = Number.parseFloat(read('width'));
    const dashes = { dashed: `${3 * thick} ${2 * thick}`, dotted: `${thick}` }[read('style')];
    return { stroke: colour(read('color')), 'stroke-width': thick, 'stroke-dasharray': dashes };
  });
  const [top = 0, right = 0, bottom = 0, left = 0] = pens.map((pen) => pen['stroke-width'] / 2);
  if (top > 0 && new Set(pens.map((pen) => JSON.stringify(pen))).size === 1) {
    const inner = { x: x + top, y: y + top, width: width - 2 * top, height: height - 2 * top };
    return ground + tag('rect', { ...inner, rx, fill: 'none', ...pens[0] });
  }
  const sides = [
    { x1: x, x2: x + width, y1: y + top, y2: y + top },
    { x1: x + width - right, x2: x + width - right, y1: y, y2: y + height },
    { x1: x, x2: x + width, y1: y + height - bottom, y2: y + height - bottom },
    { x1: x + left, x2: x + left, y1: y, y2: y + height },
  ];
  const drawn = pens.map((pen, i) =>
    pen['stroke-width'] > 0 && !isClear(pen.stroke) ? tag('line', { ...sides[i], ...pen }) : '',
  );
  return ground + drawn.join('');
}

/** Ticks, crosses and hatches of the page are layers of linear gradients. */
function gradients(style: CSSStyleDeclaration, box: Box, defs: string[]): string {
  const layers = parted(style.backgroundImage, ',').map((image, i) => {
    const [, repeating, inside] = /^(repeating-)?linear-gradient\((.*)\)$/.exec(image) ?? [];
    if (inside === undefined) return '';
    const of = (list: string) =>
      parted(parted(list, ',').at(i % parted(list, ',').length) ?? '', ' ');
    const [wide = 'auto', high = 'auto'] = of(style.backgroundSize);
    const [left = '', top = ''] = of(style.backgroundPosition);
    const width = lengthOf(wide, box.width) ?? box.width;
    const height = lengthOf(high, box.height) ?? box.height;
    const x = box.x + (lengthOf(left, box.width - width) ?? 0);
    const y = box.y + (lengthOf(top, box.height - height) ?? 0);
    const id = `d${defs.length}`;
    defs.push(gradient(id, parted(inside, ','), { width, height }, repeating !== undefined));
    const tile = tag('rect', { width, height, fill: `url(#${id})` });
    if (of(style.backgroundRepeat)[0] === 'no-repeat')
      return tag('g', { transform: `translate(${x.toFixed(2)} ${y.toFixed(2)})` }, tile);
    defs.push(
      tag('pattern', { id: `${id}p`, x, y, width, height, patternUnits: 'userSpaceOnUse' }, tile),
    );
    return tag('rect', { ...box, fill: `url(#${id}p)` });
  });
  return layers.reverse().join('');
}

const TOWARDS: Readonly<Record<string, number>> = { 'to top': 0, 'to right': 90, 'to left': 270 };

/** CSS Images 3, §3.1.1. */
function gradient(
  id: string,
  said: string[],
  { width, height }: Omit<Box, 'x' | 'y'>,
  repeats: boolean,
): string {
  const way = /^to |deg$/.test(said[0] ?? '') ? (said.shift() ?? '') : '180';
  const angle = ((TOWARDS[way] ?? Number.parseFloat(way)) * Math.PI) / 180;
  const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
  const whole = Math.abs(width * dx) + Math.abs(height * dy);
  const stops = said.map((stop, i) => {
    const [ink = '', at = ''] = parted(stop, ' ');
    return { ink, at: lengthOf(at, whole) ?? (whole * i) / Math.max(1, said.length - 1) };
  });
  const length = (repeats && stops.at(-1)?.at) || whole || 1;
  const [x1, y1] = [(width - dx * whole) / 2, (height - dy * whole) / 2];
  const line = { x1, y1, x2: x1 + dx * length, y2: y1 + dy * length };
  const inks = stops.map(({ ink, at }) =>
    tag('stop', { offset: at / length, 'stop-color': colour(ink) }),
  );
  const spreadMethod = repeats ? 'repeat' : undefined;
  return tag(
    'linearGradient',
    { id, ...line, gradientUnits: 'userSpaceOnUse', spreadMethod },
    inks.join(''),
  );
}

/** `3px`, `50%` or `calc(50% - 3px)`; null = it is none. */
function lengthOf(text: string, whole: number): number | null {
  const terms = [...text.replaceAll(' ', '').matchAll(/(-?[\d.]+)(%|px)/g)];
  if (terms.length === 0) return null;
  return terms.reduce((sum, [, n, unit]) => sum + Number(n) * (unit === '%' ? whole / 100 : 1), 0);
}

/** Parts a list where no bracket is open. */
function parted(text: string, sign: string): string[] {
  const parts = [''];
  let depth = 0;
  for (const letter of text) {
    depth += Number(letter === '(') - Number(letter === ')');
    if (letter === sign && depth === 0) parts.push('');
    else parts[parts.length - 1] += letter;
  }
  return parts.map((part) => part.trim());
}

const mixed = new Map<string, string>();

/** Mixed colours are computed in spaces that only browsers read. */
export function colour(value: string): string {
  if (!/^(?:color|(?:ok)?l(?:ab|ch))\(/.test(value)) return value;
  const known = mixed.get(value);
  const pen = known === undefined ? new OffscreenCanvas(1, 1).getContext('2d') : null;
  if (pen === null) return known ?? value;
  const [, alpha = '1'] = /\/ ([\d.]+)\)$/.exec(value) ?? [];
  pen.fillStyle = value.replace(/ \/ [\d.]+\)$/, ')');
  pen.fillRect(0, 0, 1, 1);
  const plain = `rgba(${pen.getImageData(0, 0, 1, 1).data.slice(0, 3).join(', ')}, ${alpha})`;
  mixed.set(value, plain);
  return plain;
}

function isClear(value: string): boolean {
  return /^rgba\(.*, 0\)$/.test(value);
}

/** Written as text: the page's policy would complain of a style in any document that it makes. */
export function tag(
  name: string,
  attributes: Readonly<Record<string, string | number | undefined>>,
  inside = '',
): string {
  const said = Object.entries(attributes).map(([key, value]) => {
    if (value === undefined) return '';
    const text =
      typeof value === 'number' ? `${+value.toFixed(2)}` : escaped(value.replaceAll('"', "'"));
    return ` ${key}="${text}"`;
  });
  return `<${name}${said.join('')}${inside === '' ? '/>' : `>${inside}</${name}>`}`;
}
