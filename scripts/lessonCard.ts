import { createRequire } from 'node:module';
import { Resvg, renderAsync } from '@resvg/resvg-js';
import { type Element, Window } from 'happy-dom';
import postcss from 'postcss';
import { escaped } from '../src/ui/escaped';
import { CARD } from './lessonArticle';

/**
 * The PNG that chats show of a lesson, without a browser. resvg knows neither custom properties nor the selectors of
 * today, so what the page's sheets say about each mark is written into it first.
 */

const PAINT =
  /^(?:fill|stroke|color$|font-(?:size|weight)|text-(?:anchor|decoration$)|opacity|paint-order|stop-color|display|visibility|r[xy]$)/;

const FONT = {
  loadSystemFonts: false,
  defaultFontFamily: 'Pretendard',
  fontFiles: ['Regular', 'SemiBold'].map((weight) =>
    createRequire(import.meta.url).resolve(
      `pretendard/dist/public/static/Pretendard-${weight}.otf`,
    ),
  ),
};

interface Rule {
  readonly selector: string;
  /** Classes without which it matches nothing: most rules need not be tried. */
  readonly needs: readonly string[];
  readonly weight: number;
  readonly paints: readonly (readonly [string, string])[];
}

/** Drawings one under the other, as content of an SVG, and the part of it in which something is drawn. */
export interface Flat {
  readonly svg: string;
  readonly box: { x: number; y: number; width: number; height: number };
}

const AIR = 12;
const MARGIN = 64;

/** `css` = tokens and the figures' sheets. */
export function createPainter(css: string) {
  const tokens = new Map<string, string>();
  const rules: Rule[] = [];
  postcss.parse(css).each((rule) => {
    if (rule.type !== 'rule') return;
    const all = rule.nodes.flatMap((one) =>
      one.type === 'decl' ? [[one.prop, one.value] as const] : [],
    );
    if (rule.selector === ':root') for (const [name, value] of all) tokens.set(name, value);
    const paints = all.filter(([name]) => PAINT.test(name) || name.startsWith('--'));
    if (paints.length === 0) return;
    for (const selector of rule.selectors.filter((one) => !/:(?:hover|focus|root|:)/.test(one))) {
      const needs = selector.replace(/\(.*\)/gs, '').match(/(?<=\.)[\w-]+/g) ?? [];
      // Of a list in brackets one counts; the first is taken for the heaviest.
      const one = selector.replace(/,[^)]*\)/g, ')');
      const count = (pattern: RegExp) => one.match(pattern)?.length ?? 0;
      const weight = 100 * count(/[.[]|:(?!is|not|has)/g) + count(/(?:^|[\s(])[a-z]/g);
      rules.push({ selector, needs, weight, paints });
    }
  });
  rules.sort((one, other) => one.weight - other.weight);
  const { document } = new Window();

  function flatten(markup: string): Flat {
    document.body.innerHTML = markup;
    // The ground has the card's own colour, and would count as drawn.
    for (const ground of document.body.querySelectorAll('path.piece, rect.plain')) ground.remove();
    const classes = new Set(markup.match(/[\w-]+/g));
    const looks = new Map<Element, Map<string, string>>();
    for (const { selector, needs, paints } of rules)
      if (needs.every((name) => classes.has(name)))
        for (const mark of document.body.querySelectorAll(selector))
          looks.set(mark, new Map([...(looks.get(mark) ?? []), ...paints]));
    const inherited = (mark: Element | null, name: string): string | undefined =>
      mark === null
        ? tokens.get(name)
        : (looks.get(mark)?.get(name) ?? inherited(mark.parentElement, name));
    const plain = (mark: Element, value: string): string =>
      value.replace(/var\(([\w-]+)(?:, ([^()]*(?:\([^()]*\))?))?\)/g, (_all, name, other) =>
        plain(mark, inherited(mark, name) ?? other ?? 'inherit'),
      );
    for (const [mark, look] of looks)
      for (const [name, value] of look)
        if (PAINT.test(name)) mark.setAttribute(name, mixed(plain(mark, value)));
    let top = 0;
    const drawings = [...document.body.querySelectorAll('svg')].map((drawing) => {
      const size = plain(drawing, inherited(drawing, 'font-size') ?? '14px');
      const group = `<g transform="translate(0 ${top})" font-size="${size}" fill="${drawing.getAttribute('fill') ?? tokens.get('--ink')}" color="${tokens.get('--ink')}">${drawing.innerHTML}</g>`;
      top += Number(drawing.getAttribute('height'));
      return group.replaceAll('&nbsp;', '\u00a0');
    });
    const read = new Resvg(documentOf(drawings.join('')), { font: FONT });
    // With its letters as outlines: setting them is what takes the time.
    const svg = read.toString().replace(/^<svg[^>]*>|<\/svg>\s*$/g, '');
    const box = read.getBBox();
    if (box === undefined) throw new Error('a first picture is empty');
    const [x, y] = [Math.floor(box.x) - AIR, Math.floor(box.y) - AIR];
    const [width, height] = [Math.ceil(box.width) + 2 * AIR, Math.ceil(box.height) + 2 * AIR];
    return { svg, box: { x, y, width, height } };
  }

  async function card(title: string, { svg, box }: Flat): Promise<Buffer> {
    const { width, height } = CARD;
    const head = 150;
    const scale = Math.min(2, (width - 2 * MARGIN) / box.width, (height - head - 32) / box.height);
    const x = width / 2 - scale * (box.x + box.width / 2);
    const y = (height + head) / 2 - scale * (box.y + box.height / 2);
    // Half an em for each letter is on the safe side.
    const size = Math.min(52, (2 * (width - 2 * MARGIN)) / title.length);
    const whole = `<rect y="${head}" width="${width}" height="${height}" fill="${tokens.get('--panel')}"/>
<text x="${MARGIN}" y="52" font-size="24" fill="${tokens.get('--ink2')}">Orrery</text>
<text x="${MARGIN}" y="114" font-size="${size}" font-weight="600" fill="${tokens.get('--ink')}">${escaped(title)}</text>
<g transform="translate(${x} ${y}) scale(${scale})">${svg}</g>`;
    const background = tokens.get('--bg') ?? '';
    return (await renderAsync(documentOf(whole), { font: FONT, background })).asPng();
  }

  return { flatten, card };
}

function documentOf(content: string): string {
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${CARD.width}" height="${CARD.height}" font-family="Pretendard">${content}</svg>`;
}

/** `color-mix()` of two colours in hex; anything else stays. */
function mixed(value: string): string {
  const [, one, share, other] =
    /^color-mix\(in srgb, #(\w{6}) (\d+)%, #(\w{6})\)$/.exec(value) ?? [];
  if (one === undefined || other === undefined) return value;
  const [first, second, part] = [
    Buffer.from(one, 'hex'),
    Buffer.from(other, 'hex'),
    Number(share) / 100,
  ];
  return `rgb(${[...first].map((own, i) => Math.round(own * part + (second[i] ?? 0) * (1 - part)))})`;
}
