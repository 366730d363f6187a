import { describe, expect, test } from 'vitest';
import { capIndexTexts, layoutCapIndex } from '../../../../src/views/databases/capIndexLayout';
import { getSharedSpan, layoutClients } from '../../../../src/views/databases/clientsLayout';
import { consistencyTexts } from '../../../../src/views/databases/consistencyTexts';
import { layoutPlane } from '../../../../src/views/databases/planeLayout';
import { layoutDatabaseStores } from '../../../../src/views/databases/stores/layoutDatabaseStores';
import { drawMarks } from '../../../../src/viz/drawMarks';
import { area } from '../../../../src/viz/geometry';
import { expectReference } from '../reference';
import { WORLDS } from './worlds';

// @vitest-environment happy-dom

/**
 * Compares pictures of fixed worlds with committed references. UPDATE=1 rewrites them; review them
 * before committing.
 */
const FOLDER = 'tests/unit/views/databases/reference';
const WIDTH = 392;
const CSS = '@import url(/src/styles/tokens.css);@import url(/src/viz/kit/kit.css);';

interface Sized {
  readonly width: number;
  readonly height: number;
}

/** Renders one drawing as a nested SVG. */
function renderNested<M extends Sized>(
  at: { readonly className: string; readonly x: number; readonly y: number },
  marks: M,
  draw: (svg: SVGSVGElement, marks: M) => void,
): string {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  draw(svg as unknown as SVGSVGElement, marks);
  const inner = svg.innerHTML
    .replaceAll('&nbsp;', '&#160;')
    .replaceAll('><g', '>\n<g')
    .replaceAll(/(\d+\.\d{3})\d+/g, '$1');
  return `<svg class="${at.className}" x="${at.x}" y="${at.y}" width="${marks.width}" height="${marks.height}">${inner}</svg>`;
}

function renderWorld(name: string, theme: 'light' | 'dark'): string {
  const lanes = WORLDS[name] ?? [];
  const span = getSharedSpan(lanes) ?? { from: 0, to: 1 };
  const parts = lanes.flatMap((lane, position) => {
    const x = position * (WIDTH + 30);
    const size = { width: WIDTH, height: 186 };
    const instant = { at: 0, objects: new Map([[lane.id, lane]]) };
    const strip = {
      ...size,
      ...layoutDatabaseStores({ instant, size, variant: 'study', lang: 'en' }),
    };
    const clients = layoutClients({
      lane,
      span,
      width: WIDTH,
      texts: consistencyTexts.en,
    });
    return [
      `<g class="lane-${position}">`,
      renderNested({ className: 'cap-stores', x, y: 0 }, strip, drawMarks),
      renderNested({ className: 'cap-clients', x, y: 200 }, clients, drawMarks),
      '</g>',
    ];
  });
  const plane = layoutPlane({
    lanes,
    view: name === 'calm' ? 'healthy' : 'pacelc',
    bounds: area(0, 0, 284, 340),
    fontSize: 12,
    lang: 'en',
    texts: consistencyTexts.en.plane,
  });
  const width = lanes.length * (WIDTH + 30) + 284;
  return `<svg xmlns="http://www.w3.org/2000/svg" class="cap" data-theme="${theme}" width="${width + 48}" height="460" viewBox="-24 -24 ${width + 48} 460">
<style>${CSS}</style><rect x="-24" y="-24" width="100%" height="100%" fill="var(--bg)"/>
${parts.join('\n')}
${renderNested({ className: 'cap-scatter', x: lanes.length * (WIDTH + 30), y: 0 }, { width: 284, height: 340, marks: plane }, drawMarks)}
</svg>
`;
}

describe.each(Object.keys(WORLDS))('the world %s', (name) => {
  test.each(['light', 'dark'] as const)('matches its reference, %s', (theme) => {
    expectReference(`${FOLDER}/${name}-${theme}.svg`, renderWorld(name, theme));
  });
});

test.each(['light', 'dark'] as const)('the CAP index matches its reference, %s', (theme) => {
  const marks = layoutCapIndex(false, capIndexTexts.en);
  expectReference(
    `${FOLDER}/note-${theme}.svg`,
    `<svg xmlns="http://www.w3.org/2000/svg" class="cap" data-theme="${theme}" width="668" height="268" viewBox="-24 -24 668 268">
<style>${CSS}</style><rect x="-24" y="-24" width="100%" height="100%" fill="var(--bg)"/>
${renderNested({ className: 'cap-index', x: 0, y: 0 }, marks, drawMarks)}
</svg>
`,
  );
});

test('drawing the same instant twice changes nothing', () => {
  const [lane] = WORLDS['cut-in-two'] ?? [];
  if (lane === undefined) throw new Error('the world has a lane');
  const span = getSharedSpan([lane]) ?? { from: 0, to: 1 };
  const marks = layoutClients({ lane, span, width: WIDTH, texts: consistencyTexts.en });
  const svg = document.createElementNS(
    'http://www.w3.org/2000/svg',
    'svg',
  ) as unknown as SVGSVGElement;
  drawMarks(svg, marks);
  const once = svg.innerHTML;
  drawMarks(svg, marks);
  expect(svg.innerHTML).toBe(once);
});
