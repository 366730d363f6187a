/** Renders the backgrounds and borders of HTML boxes as SVG. */

import { escapeHtml } from '../escapeHtml';

export type Box = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

/** Renders a box's background and borders. */
export function renderBox(style: CSSStyleDeclaration, box: Box, defs: string[]): string {
  const { x, y, width, height } = box;
  const radius = style.borderTopLeftRadius;
  const rx = Math.min(
    width / 2,
    height / 2,
    radius.endsWith('%') ? width : Number.parseFloat(radius),
  );
  const fill = toRgbColor(style.backgroundColor);
  const background =
    (isTransparent(fill) ? '' : renderTag('rect', { ...box, rx, fill })) +
    renderGradients(style, box, defs);
  const borders = ['top', 'right', 'bottom', 'left'].map((side) => {
    const read = (property: string) => style.getPropertyValue(`border-${side}-${property}`);
    const borderWidth = Number.parseFloat(read('width'));
    const dashes = { dashed: `${3 * borderWidth} ${2 * borderWidth}`, dotted: `${borderWidth}` }[
      read('style')
    ];
    return {
      stroke: toRgbColor(read('color')),
      'stroke-width': borderWidth,
      'stroke-dasharray': dashes,
    };
  });
  const [top = 0, right = 0, bottom = 0, left = 0] = borders.map(
    (border) => border['stroke-width'] / 2,
  );
  if (top > 0 && new Set(borders.map((border) => JSON.stringify(border))).size === 1) {
    const inner = { x: x + top, y: y + top, width: width - 2 * top, height: height - 2 * top };
    return background + renderTag('rect', { ...inner, rx, fill: 'none', ...borders[0] });
  }
  const sides = [
    { x1: x, x2: x + width, y1: y + top, y2: y + top },
    { x1: x + width - right, x2: x + width - right, y1: y, y2: y + height },
    { x1: x, x2: x + width, y1: y + height - bottom, y2: y + height - bottom },
    { x1: x + left, x2: x + left, y1: y, y2: y + height },
  ];
  const borderLines = borders.map((border, i) =>
    border['stroke-width'] > 0 && !isTransparent(border.stroke)
      ? renderTag('line', { ...sides[i], ...border })
      : '',
  );
  return background + borderLines.join('');
}

/** The page draws check marks, crosses and hatching as layers of linear gradients. */
function renderGradients(style: CSSStyleDeclaration, box: Box, defs: string[]): string {
  const layers = splitTopLevel(style.backgroundImage, ',').map((image, i) => {
    const [, repeating, inside] = /^(repeating-)?linear-gradient\((.*)\)$/.exec(image) ?? [];
    if (inside === undefined) return '';
    const getLayerValues = (list: string) =>
      splitTopLevel(splitTopLevel(list, ',').at(i % splitTopLevel(list, ',').length) ?? '', ' ');
    const [sizeX = 'auto', sizeY = 'auto'] = getLayerValues(style.backgroundSize);
    const [left = '', top = ''] = getLayerValues(style.backgroundPosition);
    const width = parseLength(sizeX, box.width) ?? box.width;
    const height = parseLength(sizeY, box.height) ?? box.height;
    const x = box.x + (parseLength(left, box.width - width) ?? 0);
    const y = box.y + (parseLength(top, box.height - height) ?? 0);
    const id = `d${defs.length}`;
    defs.push(
      renderGradient(id, splitTopLevel(inside, ','), { width, height }, repeating !== undefined),
    );
    const tile = renderTag('rect', { width, height, fill: `url(#${id})` });
    if (getLayerValues(style.backgroundRepeat)[0] === 'no-repeat')
      return renderTag('g', { transform: `translate(${x.toFixed(2)} ${y.toFixed(2)})` }, tile);
    defs.push(
      renderTag(
        'pattern',
        { id: `${id}p`, x, y, width, height, patternUnits: 'userSpaceOnUse' },
        tile,
      ),
    );
    return renderTag('rect', { ...box, fill: `url(#${id}p)` });
  });
  return layers.reverse().join('');
}

const DIRECTION_DEGREES: Readonly<Record<string, number>> = {
  'to top': 0,
  'to right': 90,
  'to left': 270,
};

/** CSS Images 3, §3.1.1. */
function renderGradient(
  id: string,
  args: string[],
  { width, height }: Omit<Box, 'x' | 'y'>,
  repeats: boolean,
): string {
  const direction = /^to |deg$/.test(args[0] ?? '') ? (args.shift() ?? '') : '180';
  const angle = ((DIRECTION_DEGREES[direction] ?? Number.parseFloat(direction)) * Math.PI) / 180;
  const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
  const lineLength = Math.abs(width * dx) + Math.abs(height * dy);
  const stops = args.map((stop, i) => {
    const [color = '', at = ''] = splitTopLevel(stop, ' ');
    return {
      color,
      at: parseLength(at, lineLength) ?? (lineLength * i) / Math.max(1, args.length - 1),
    };
  });
  const length = (repeats && stops.at(-1)?.at) || lineLength || 1;
  const [x1, y1] = [(width - dx * lineLength) / 2, (height - dy * lineLength) / 2];
  const line = { x1, y1, x2: x1 + dx * length, y2: y1 + dy * length };
  const stopTags = stops.map(({ color, at }) =>
    renderTag('stop', { offset: at / length, 'stop-color': toRgbColor(color) }),
  );
  const spreadMethod = repeats ? 'repeat' : undefined;
  return renderTag(
    'linearGradient',
    { id, ...line, gradientUnits: 'userSpaceOnUse', spreadMethod },
    stopTags.join(''),
  );
}

/** Parses `3px`, `50%` or `calc(50% - 3px)`; returns null for anything else. */
function parseLength(text: string, reference: number): number | null {
  const terms = [...text.replaceAll(' ', '').matchAll(/(-?[\d.]+)(%|px)/g)];
  if (terms.length === 0) return null;
  return terms.reduce(
    (sum, [, n, unit]) => sum + Number(n) * (unit === '%' ? reference / 100 : 1),
    0,
  );
}

/** Splits at separators that are outside parentheses. */
function splitTopLevel(text: string, separator: string): string[] {
  const parts = [''];
  let depth = 0;
  for (const char of text) {
    depth += Number(char === '(') - Number(char === ')');
    if (char === separator && depth === 0) parts.push('');
    else parts[parts.length - 1] += char;
  }
  return parts.map((part) => part.trim());
}

const rgbCache = new Map<string, string>();

/** Converts to RGB, because mixed colors compute to color spaces that only browsers support. */
export function toRgbColor(value: string): string {
  if (!/^(?:color|(?:ok)?l(?:ab|ch))\(/.test(value)) return value;
  const cached = rgbCache.get(value);
  const context = cached === undefined ? new OffscreenCanvas(1, 1).getContext('2d') : null;
  if (context === null) return cached ?? value;
  const [, alpha = '1'] = /\/ ([\d.]+)\)$/.exec(value) ?? [];
  context.fillStyle = value.replace(/ \/ [\d.]+\)$/, ')');
  context.fillRect(0, 0, 1, 1);
  const rgba = `rgba(${context.getImageData(0, 0, 1, 1).data.slice(0, 3).join(', ')}, ${alpha})`;
  rgbCache.set(value, rgba);
  return rgba;
}

function isTransparent(value: string): boolean {
  return /^rgba\(.*, 0\)$/.test(value);
}

/**
 * Builds markup as a string, because the page's CSP would reject inline styles in any document that
 * the page creates.
 */
export function renderTag(
  name: string,
  attributes: Readonly<Record<string, string | number | undefined>>,
  content = '',
): string {
  const serialized = Object.entries(attributes).map(([key, value]) => {
    if (value === undefined) return '';
    const text =
      typeof value === 'number' ? `${+value.toFixed(2)}` : escapeHtml(value.replaceAll('"', "'"));
    return ` ${key}="${text}"`;
  });
  return `<${name}${serialized.join('')}${content === '' ? '/>' : `>${content}</${name}>`}`;
}
