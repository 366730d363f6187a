import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { layoutRevisionAxis } from '../../../../src/views/etcd/axisLayout';
import { drawRevisionAxis } from '../../../../src/views/etcd/RevisionAxis';
import { storeTexts } from '../../../../src/views/etcd/storeTexts';
import { expectReference } from '../reference';
import { ETCD_VIEW, findStore, LAGGING_VIEW } from './worlds';

// @vitest-environment happy-dom

/**
 * Compares pictures of fixed worlds with committed references. UPDATE=1 rewrites them; review them
 * before committing.
 */
const FOLDER = 'tests/unit/views/etcd/reference';
const WIDTH = 660;
const css = ['viz/drawing', 'views/etcd/store']
  .map((name) => readFileSync(`src/${name}.css`, 'utf8'))
  .join('');
const tokens = readFileSync('src/styles/tokens.css', 'utf8');
const HATCH =
  '<pattern id="etcd-hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><line class="hatch-line" x2="0" y2="6"/></pattern>';
const WORLDS = { compacted: { ...ETCD_VIEW, revision: 8 }, behind: LAGGING_VIEW };

test.each(
  Object.entries(WORLDS).flatMap(([name, view]) =>
    (['light', 'dark'] as const).map((theme) => ({ name, view, theme })),
  ),
)('the axis $name matches its reference, $theme', ({ name, view, theme }) => {
  const store = findStore(view, view.member);
  const marks = layoutRevisionAxis({
    view,
    store,
    width: WIDTH,
    selection: 'event/380',
    texts: storeTexts.en,
  });
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  drawRevisionAxis(svg as unknown as SVGSVGElement, marks);
  const inner = svg.innerHTML.replaceAll('><g', '>\n<g').replaceAll(/(\d+\.\d{3})\d+/g, '$1');
  expect(inner).not.toContain('NaN');
  expectReference(
    `${FOLDER}/${name}-${theme}.svg`,
    `<svg xmlns="http://www.w3.org/2000/svg" class="etcd etcd-axis" data-theme="${theme}" width="${WIDTH + 48}" height="${marks.height + 48}" viewBox="-24 -24 ${WIDTH + 48} ${marks.height + 48}">
<style>${tokens}${css}</style><defs>${HATCH}</defs><rect x="-24" y="-24" width="100%" height="100%" fill="var(--bg)"/>
<svg width="${WIDTH}" height="${marks.height}">${inner}</svg>
</svg>
`,
  );
});
