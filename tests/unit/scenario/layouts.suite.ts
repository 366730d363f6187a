/**
 * Draws the end of every step of every lesson as the lesson page does, and checks the geometry.
 * The browser tests measure real text and the HTML around the figure.
 */

import { setImmediate } from 'node:timers/promises';
import { createElement } from 'react';
import { afterEach, describe, expect, test } from 'vitest';
import {
  getFigureVariant,
  hasUsersBand,
  layoutLesson,
} from '../../../src/features/lesson/lessonLayout';
import { findFigure } from '../../../src/scenario/figures';
import type { Scenario } from '../../../src/scenario/types';
import { FIGURE_LOADERS } from '../../../src/views/figureLoaders';
import { MIN_LABEL_SIZES } from '../../../src/viz/labelSize';
import { renderInNode } from '../../support/renderInNode';
import { sampleSweep } from '../../support/sampleSweep';
import { findSvgProblems } from '../../support/svgShapes';
import { SHIPPED } from './shipped';
import { getFinalFrame } from './shippedScenes';

/**
 * The picture's size in windows of 390×664, 1366×640 and, presented, 1024×768. The browser's lesson
 * walks check that the page gives it that much.
 */
const SCREENS = {
  phone: { width: 370, height: 328 },
  laptop: { width: 1_180, height: 348 },
  projector: { width: 992, height: 452 },
};
const BAND_HEIGHT = 44;
const SCALE_NOTE_HEIGHT = 22;

const LESSONS = SHIPPED.filter(({ figure }) => figure !== null);

/** What a step's sentence is about, and its picture must therefore show. */
const SUBJECTS: Readonly<Record<string, RegExp>> = {
  'static-pods/mirror-pod': /new mirror pod/,
  'persistent-volumes/binding': /5Gi RWO\nclass: manual/,
  'pacelc-point/where-point-moves': /^n3$/m,
  'zone-spread/max-skew': /2 pods/,
  'service-endpoints/endpoint-slice': /EndpointSlice controller/,
  'quiet-controllers/pod-ready': /EndpointSlice controller/,
  'node-dies/pod-evicted': /taint eviction controller/,
};

/**
 * What would answer a step's question. No rule finds these in general, because most questions ask
 * the student to reason from what is drawn.
 */
const GIVEAWAYS: Readonly<Record<string, RegExp>> = {
  'pacelc-else/can-be-stale': /^x=\d/m,
  'certificates/renewal': /not ready|no leader/,
  'etc-to-etcd/member-dies': /port=/,
  'upgrades/node-version': /v1\.36/,
};

function findTextProblems(container: Element, step: string): string[] {
  const text = [...container.querySelectorAll('text')].map((item) => item.textContent).join('\n');
  return [
    ...(SUBJECTS[step]?.test(text) === false ? [`${SUBJECTS[step]} is not drawn`] : []),
    ...(GIVEAWAYS[step]?.test(text) ? [`${GIVEAWAYS[step]} gives the answer away`] : []),
  ];
}

async function readSteps(
  scenario: Scenario,
  screen: string,
  lang: 'en' | 'ko',
  read,
): Promise<string[]> {
  const figure = findFigure(scenario.figure ?? '') ?? expect.fail('the lesson has no figure');
  const { default: Figure } = await FIGURE_LOADERS[figure.name]();
  const allLayers = new Set(scenario.lesson.flatMap(({ scene }) => scene?.show ?? []));
  const isPresented = screen === 'projector';
  const { width, height } = SCREENS[screen];
  const below =
    (hasUsersBand(scenario) ? BAND_HEIGHT : 0) +
    (scenario.cluster.kube?.standsFor ? SCALE_NOTE_HEIGHT : 0);
  const { size, bounds } = layoutLesson({ width, height: height - below }, scenario, isPresented);
  const variant = getFigureVariant(width, isPresented);
  return scenario.lesson.flatMap(({ id, scene }, index) => {
    const frame = getFinalFrame(scenario, index);
    const element = createElement(Figure, {
      ...{ size, bounds, variant, allLayers, lang },
      instant: frame,
      show: new Set(scene?.show),
      arrivedMessages: frame.arrivedMessages,
      titles: scenario.titles,
      reducedMotion: true,
      selection: null,
      onSelect: () => undefined,
    });
    return renderInNode(element, (container) =>
      read(container, { size, variant, step: `${scenario.id}/${id}` }),
    ).map((problem) => `${lang}, step ${index + 1}: ${problem}`);
  });
}

describe('lesson layouts', () => {
  // happy-dom holds elements in WeakRefs, which keep them until the event loop turns. Vitest does
  // not turn it between tests, and all drawings together do not fit in memory.
  afterEach(() => setImmediate());

  const cases = LESSONS.flatMap(({ id }) =>
    Object.keys(SCREENS).map((screen) => `${id} on a ${screen}`),
  );
  const sample = sampleSweep('lesson layouts', cases, 3);
  for (const scenario of LESSONS)
    for (const screen of Object.keys(SCREENS)) {
      const name = `${scenario.id} on a ${screen}`;
      test(`${name} is legible and fits in every step`, sample(name), async () => {
        for (const lang of ['en', 'ko'] as const)
          expect(
            await readSteps(scenario, screen, lang, (container, { size, variant }) =>
              findSvgProblems(container, size, MIN_LABEL_SIZES[variant]),
            ),
          ).toEqual([]);
      });
    }

  const described = Object.keys({ ...SUBJECTS, ...GIVEAWAYS }).map((step) => step.split('/')[0]);
  test.each([...new Set(described)])('%s shows its subjects, and no answer', async (id) => {
    const scenario = LESSONS.find((lesson) => lesson.id === id) ?? expect.fail(`there is no ${id}`);
    const read = (container, { step }) => findTextProblems(container, step);
    expect(await readSteps(scenario, 'laptop', 'en', read)).toEqual([]);
  });

  test('the check measures a label as it is on the screen', () => {
    const problems = renderInNode(null, (container) => {
      container.innerHTML =
        '<svg viewBox="0 0 100 100" width="50" height="50"><text x="50" y="50" font-size="20">a</text></svg>';
      return findSvgProblems(container, { width: 50, height: 50 }, 12);
    });
    expect(problems).toEqual(['"a" has only 10.0 px']);
  });

  test.each([
    ['<g transform="translate(95 0)"><rect width="10" height="10"/></g>', /outside the drawing/],
    ['<circle cx="50" cy="95" r="10"/>', /outside the drawing/],
    ['<path d="M0,NaN"/>', /not finite/],
    ['<text x="50" y="50">a</text><text x="52" y="50">b</text>', /"a" overlaps "b"/],
    ['<g class="marks"><g><text x="60" y="50" font-size="20">too long</text></g></g>', /outside/],
  ])('the check reports %s', (markup, problem) => {
    const problems = renderInNode(null, (container) => {
      container.innerHTML = `<svg viewBox="0 0 100 100" width="100" height="100">${markup}</svg>`;
      return findSvgProblems(container, { width: 100, height: 100 });
    });
    expect(problems).toEqual([expect.stringMatching(problem)]);
  });
});
