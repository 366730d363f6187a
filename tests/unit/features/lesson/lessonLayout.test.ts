import { expect, test } from 'vitest';
import {
  findStatechartArea,
  getSummaryStageHeight,
  layoutLesson,
  layoutSummary,
} from '../../../../src/features/lesson/lessonLayout';
import type { LessonStep } from '../../../../src/scenario/types';
import { areasOverlap } from '../../../../src/viz/geometry';

const DESKTOP = { width: 1_366, height: 528 };
const PHONE = { width: 390, height: 556 };
/** A plain step, a question, a step with a command's output, and one with an object's YAML. */
const STEPS = {
  '.': { ask: null },
  '?': { ask: {} },
  $: { ask: null, real: [{ command: 'kubectl get pods' }] },
  Y: { ask: null, real: [{ object: 'deployment/web' }] },
};

/** Each character of `steps` is a key of `STEPS`. */
function createLesson(steps: string) {
  const lesson = [...steps].map((key) => STEPS[key as keyof typeof STEPS] as LessonStep);
  return { figure: 'cluster' as const, lesson };
}

test.each([
  ['.$..?$.$.', false],
  ['$$?$..', true],
  ['Y.?$..', true],
  ['..?YYY', false],
  ['Y..?.....', false],
])('the steps %s have a side panel: %s', (steps, expected) => {
  expect(layoutLesson(DESKTOP, createLesson(steps)).hasSidePanel).toBe(expected);
  expect(layoutLesson(DESKTOP, createLesson(steps), { isPresenting: true }).hasSidePanel).toBe(
    false,
  );
});

test.each([DESKTOP, PHONE])(
  'one question keeps its room free in the whole lesson at %j',
  (stage) => {
    for (const steps of ['....?', '$$$$?']) {
      const { bounds, aside } = layoutLesson(stage, createLesson(steps));
      expect(bounds.y + bounds.height).toBeLessThanOrEqual(aside.y);
    }
    const { bounds, aside } = layoutLesson(stage, createLesson('.....'));
    expect(bounds.height).toBeGreaterThan(aside.y);
  },
);

test('the summary leaves the figure in place beside a side panel and on a phone', () => {
  const lesson = createLesson('$$?$');
  const [desktop, phone] = [layoutLesson(DESKTOP, lesson), layoutLesson(PHONE, lesson)];
  expect(layoutSummary(DESKTOP, desktop).bounds).toEqual(desktop.bounds);
  const stage = { ...PHONE, height: getSummaryStageHeight(phone) };
  expect(layoutSummary(stage, phone).bounds).toEqual(phone.bounds);
});

test('the statechart covers neither the figure nor the options of a step', () => {
  for (const figure of ['ring', 'replicas'] as const)
    for (const steps of ['.?..', 'Y?YY'])
      for (const stage of [DESKTOP, { width: 844, height: 400 }, PHONE]) {
        const lesson = createLesson(steps).lesson.map((step) => ({
          ...step,
          scene: { show: ['statechart'] } as never,
        }));
        const layout = layoutLesson(stage, { figure, lesson });
        const areas = lesson.map((_, step) => findStatechartArea(layout, lesson, step));
        expect(areasOverlap(areas[3] ?? expect.fail(), layout.bounds)).toBe(false);
        for (const area of areas.slice(1, 3))
          expect(area && areasOverlap(area, layout.aside)).toBe(stage === PHONE ? null : false);
      }
});
