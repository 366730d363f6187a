/** The picture alone says why a try ended as it did, even on a phone. */

import { expect, test } from 'vitest';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { area, containsArea } from '../../../../../src/viz/geometry';
import { runExperiment } from '../../../../../src/worker/experiments/experimentRun';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { SHIPPED } from '../../../scenario/shipped/shipped';

const INPUTS = SHIPPED.map((scenario) => ({ scenario, seed: scenario.seed, actions: [] }));

/** Returns the words inside each node at the end of the run. */
async function readNodes(id: string, choices: string): Promise<string[]> {
  const input = INPUTS.find(({ scenario }) => scenario.id === id);
  const lessonStep = input.scenario.lesson.findIndex((step) => step.experiment);
  const { experiment } = input.scenario.lesson[lessonStep];
  const setting = choices
    .split(' ')
    .map((choice, i) => experiment.controls[i].values.findIndex(({ name }) => name === choice));
  const result = await runExperiment(input, { lessonStep, setting });
  if (!('scene' in result)) expect.fail(JSON.stringify(result));
  const show = new Set(experiment.show);
  const instant = new ScenePlayback(result.scene, 0).getFrame(Number.POSITIVE_INFINITY);
  const marks = layoutPlacement({
    instant,
    bounds: area(0, 0, 358, 280),
    show,
    allLayers: show,
    selection: null,
    lang: 'en',
  });
  return marks
    .filter(({ className }) => className.includes('kit-node'))
    .map((node) =>
      marks
        .filter((mark) => containsArea(node, mark))
        .flatMap(({ texts = [] }) => texts.map(({ text }) => text))
        .join('|'),
    );
}

test.each([
  [
    'taints',
    'NoExecute a100 any',
    [
      /evicted: web\|Allowed, lower score$/,
      /^large-node\|3 CPU free\|Best score\|train.*web.*replacement/,
    ],
  ],
  [
    'taints',
    'NoSchedule t4 gpu',
    [/type: gpu\|Blocked by the taint\|web.*stays/, /Lacks “type: gpu”$/],
  ],
  ['taints', 'PreferNoSchedule none any', [/Taint lowers the score\|web.*stays/, /Best score/]],
  [
    'taints',
    'PreferNoSchedule none gpu',
    [/Avoided, but allowed\|web.*stays\|train\|1 CPU$/, /Lacks/],
  ],
  ['zone-spread', '1 ScheduleAnyway', [/^(?!.*free)/, /\|28 CPU free/, /\|2 CPU free/]],
  ['near-data', 'node required', [/4 CPU free.*Outside/, /Outside/, /cache/]],
])('%s with %s', async (id, choices, patterns) => {
  expect(await readNodes(id, choices)).toEqual(patterns.map((item) => expect.stringMatching(item)));
});
