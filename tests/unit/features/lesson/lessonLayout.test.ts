import { expect, test } from 'vitest';
import {
  getSummaryStageHeight,
  layoutLesson,
  layoutSummary,
} from '../../../../src/features/lesson/lessonLayout';
import type { LessonStep } from '../../../../src/scenario/types';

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
