/** The picture alone says why a try ended as it did, even on a phone. */

import { expect, test } from 'vitest';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { area, containsArea } from '../../../../../src/viz/geometry';
import { runExperiment } from '../../../../../src/worker/experiments/experimentRun';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { SHIPPED } from '../../../scenario/shipped/shipped';

const INPUTS = SHIPPED.map((scenario) => ({ scenario, seed: scenario.seed, actions: [] }));

/** Returns the verdict of each node, and the words inside it, at the end of the run. */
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
        .filter(
          (mark) =>
            containsArea(node, mark) ||
            mark.target?.entity === node.key.replace('node/', 'verdict/'),
        )
        .flatMap(({ texts = [] }) => texts.map(({ text }) => text))
        .join('|'),
    );
}

test.each([
  ['taints', 'NoExecute a100 any', [/score.*evicted: web/, /score.*train.*web.*replacement/]],
  ['taints', 'NoSchedule t4 gpu', [/^tainted.*type: gpu.*web.*stays/, /^lacks type: gpu/]],
  ['taints', 'PreferNoSchedule none any', [/score \d\d\|.*web.*stays/, /score \d{3}\|.*train/]],
  ['taints', 'PreferNoSchedule none gpu', [/^fits.*web.*stays\|train/, /^lacks/]],
  [
    'zone-spread',
    '1 ScheduleAnyway',
    [/power off/, /^b-large(\|shop){4}$/, /^c-small(\|shop){2}$/],
  ],
  ['anti-affinity', 'required 1 0', Array(3).fill(/^anti-affinity.*Must stay/)],
  ['near-data', 'node required', [/^Pod affinity/, /^Pod affinity/, /^no CPU free.*cache/]],
])('%s with %s', async (id, choices, patterns) => {
  expect(await readNodes(id, choices)).toEqual(patterns.map((item) => expect.stringMatching(item)));
});
