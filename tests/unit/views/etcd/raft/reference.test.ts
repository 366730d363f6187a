import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { drawLog } from '../../../../../src/views/etcd/drawLog';
import { drawRing } from '../../../../../src/views/etcd/drawRing';
import { layoutLog } from '../../../../../src/views/etcd/logLayout';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { layoutRing } from '../../../../../src/views/etcd/ringLayout';
import { expectReference } from '../../reference';
import { NOW, WORLDS } from './worlds';

// @vitest-environment happy-dom

/**
 * Compares pictures of fixed worlds with committed references. UPDATE=1 rewrites them; review them
 * before committing.
 */
const FOLDER = 'tests/unit/views/etcd/raft/reference';
const WIDTH = 752;
// In a standalone picture the drawing is the root element, so the selectors are adjusted.
const css = ['viz/drawing', 'views/etcd/raft']
  .map((name) => readFileSync(`src/${name}.css`, 'utf8').replaceAll('.raft svg ', '.raft '))
  .join('');
const tokens = readFileSync('src/styles/tokens.css', 'utf8');

function renderWorld(name: string, theme: 'light' | 'dark'): string {
  const world = readRaftWorld({ values: () => WORLDS[name] ?? [] });
  const ring = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const marks = layoutRing({
    world,
    now: NOW,
    width: WIDTH,
    height: null,
    selection: 'etcd/e1',
    changedEntityIds: new Set(),
    texts: raftTexts.en,
    reducedMotion: false,
  });
  drawRing(ring as unknown as SVGSVGElement, marks);
  const log = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const rows = layoutLog({
    world,
    width: WIDTH,
    selection: 'etcd/e1/104',
    changedEntityIds: new Set(),
    texts: raftTexts.en,
    form: 'full',
  });
  drawLog(log as unknown as SVGSVGElement, rows);
  const height = marks.height + rows.height + 24;
  const hatch =
    '<pattern id="raft-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><line class="hatch-line" x2="0" y2="6"/></pattern>';
  return `<svg xmlns="http://www.w3.org/2000/svg" class="raft" data-theme="${theme}" width="${WIDTH + 48}" height="${height + 48}" viewBox="-24 -24 ${WIDTH + 48} ${height + 48}">
<style>${tokens}${css}</style><defs>${hatch}</defs><rect x="-24" y="-24" width="100%" height="100%" fill="var(--bg)"/>
<g class="raft-ring">${tidy(ring.innerHTML)}</g>
<g class="raft-log" transform="translate(0 ${marks.height + 16})">${tidy(log.innerHTML)}</g>
</svg>
`;
}

function tidy(markup: string): string {
  return markup.replaceAll('><g', '>\n<g').replaceAll(/(\d+\.\d{2})\d+/g, '$1');
}

describe.each(Object.keys(WORLDS))('the world %s', (name) => {
  test.each(['light', 'dark'] as const)('matches its reference, %s', (theme) => {
    expectReference(`${FOLDER}/${name}-${theme}.svg`, renderWorld(name, theme));
  });

  test('keeps members apart and in bounds, and labels each of them', () => {
    const world = readRaftWorld({ values: () => WORLDS[name] ?? [] });
    for (const width of [752, 434, 350]) {
      const {
        members,
        width: w,
        height,
      } = layoutRing({
        world,
        now: NOW,
        width,
        height: null,
        selection: null,
        changedEntityIds: new Set(),
        texts: raftTexts.ko,
        reducedMotion: true,
      });
      members.forEach((a, i) => {
        expect(a.x - 44).toBeGreaterThanOrEqual(0);
        expect(a.x + 44).toBeLessThanOrEqual(w);
        expect(a.y + 44).toBeLessThanOrEqual(height);
        expect(a.label).toContain(a.name);
        for (const b of members.slice(i + 1))
          expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(80);
      });
    }
  });
});

test('the commit line passes through every row', () => {
  const world = readRaftWorld({ values: () => WORLDS['two-leaders'] ?? [] });
  const { commitLine, rows } = layoutLog({
    world,
    width: WIDTH,
    selection: null,
    changedEntityIds: new Set(),
    texts: raftTexts.en,
    form: 'full',
  });
  expect(commitLine.match(/V/g)).toHaveLength(rows.length);
  expect(commitLine.startsWith('M')).toBe(true);
  expect(commitLine.match(/M/g)).toHaveLength(1);
});

test('after a far jump the same elements are reused for other cells, at the right positions', () => {
  const world = readRaftWorld({ values: () => WORLDS['two-leaders'] ?? [] });
  const given = { world, width: WIDTH, selection: null, changedEntityIds: new Set<string>() };
  const marks = layoutLog({ ...given, texts: raftTexts.en, form: 'full' });
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const drawShifted = (further: number) => {
    const cells = marks.cells.map((item) => ({
      ...item,
      id: item.id + further,
      x: item.x + further,
    }));
    drawLog(svg, { ...marks, origin: marks.origin - further, cells });
    const strip = svg.querySelector('.cells')?.getAttribute('transform') ?? '';
    const origin = Number.parseFloat(strip.slice('translate('.length));
    const plates = [...svg.querySelectorAll('.cell .plate')];
    expect(
      plates.map((item) => [
        item.parentElement?.dataset.entity,
        origin + Number(item.getAttribute('x')),
      ]),
    ).toEqual(marks.cells.map(({ id, x }) => [id + further, marks.origin + x]));
    return plates[0];
  };
  const first = drawShifted(0);
  for (const further of [5_000, 5_040, 80]) expect(drawShifted(further)).toBe(first);
});
