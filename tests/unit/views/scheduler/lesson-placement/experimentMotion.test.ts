/** What an experiment draws before and during its run is as true as its last picture. */

import { range } from 'd3-array';
import { expect, test } from 'vitest';
import { isBindingScoredPod } from '../../../../../src/views/scheduler/lesson-placement/placementContext';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { interpolateStages } from '../../../../../src/views/scheduler/node-columns/pictureMotion';
import { area, containsArea, getCenter } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { getMark, hasMark, readText } from '../../../../support/drawnMarks';
import { EXPERIMENTS, playSettings } from '../../../scenario/shipped/shippedExperiments';

/** Ten frames for each second, on a phone. */
async function drawFrames(id: string, setting: readonly number[]): Promise<Mark[][]> {
  const shipped = EXPERIMENTS.find(({ scenario }) => scenario.id === id);
  const [{ scene }] = await playSettings(shipped, [setting]);
  const playback = new ScenePlayback(scene, 0);
  const show = new Set(shipped.experiment.show);
  const input = { bounds: area(0, 0, 358, 280), show, allLayers: show, selection: null };
  return range(0, playback.timing.totalMillis, 100).map((millis) => {
    const frame = playback.getFrame(millis);
    const now = { ...input, lang: 'en', instant: frame } as const;
    const { objects, share = 0 } = frame.transition ?? { objects: frame.objects };
    const from = layoutPlacement(now);
    const to = layoutPlacement({ ...now, instant: { ...frame, objects } });
    if (!isBindingScoredPod(now, objects)) return interpolateStages([from, to], share);
    const decided = layoutPlacement({ ...now, show: new Set([...show, 'sums']) });
    return interpolateStages([from, decided, to], share);
  });
}

const listPods = (marks: readonly Mark[]) =>
  marks.filter(({ className }) => className.includes('kit-pod'));

test('every frame of a rolling update agrees with the pods that it shows', async () => {
  const frames = await drawFrames('anti-affinity', [0, 0, 1]);
  const [readyPod] = listPods(frames[0]);
  for (const marks of frames) {
    const pods = listPods(marks);
    const ready = pods.filter(({ body }) => body.fill === readyPod.body.fill);
    expect(readText(marks, 'ready-count')).toBe(`Pods serving users: ${ready.length}`);
    expect(ready.length).toBeGreaterThanOrEqual(2);
    for (const tag of marks.filter(({ key }) => key.startsWith('area-'))) {
      const floor = area(getCenter(tag).x, getCenter(readyPod).y, 1, 1);
      const pod = pods.find((mark) => containsArea(mark, floor));
      expect(tag.texts[0].text).toBe(`Has ${pod?.texts[0].text}`);
    }
    for (const { texts, width } of pods)
      for (const { x } of texts.filter(({ text }) => text === 'Pending'))
        expect(width - x).toBeCloseTo(8);
  }
  const opened = frames.flat().filter(({ key }) => key.startsWith('open-'));
  expect(new Set(opened.map(({ key }) => key)).size).toBe(3);
});

test('a scored pod leaves the queue only once every node shows its total', async () => {
  const frames = await drawFrames('score', [1, 0]);
  const findPod = (marks: readonly Mark[]) =>
    listPods(marks).find(({ target }) => target?.entity === 'pod/default/model');
  const departure = frames.find((marks) => findPod(marks).y > findPod(frames[0]).y);
  const totals = departure.filter(
    ({ texts, opacity = 1 }) => /score \d+$/.test(texts?.[0]?.text ?? '') && opacity === 1,
  );
  expect(totals).toHaveLength(2);
});

test('a stuck update says why the old pods stay', async () => {
  const frames = await drawFrames('anti-affinity', [0, 0, 0]);
  expect(hasMark(frames[0], 'deadlock')).toBe(false);
  expect(readText(frames.at(-1), 'deadlock')).toContain('maxUnavailable 0');
  expect(readText(frames.at(-1), 'held-node-1')).toBe('Must stay');
});

test('a replica that waited before the update is old, and uses up maxUnavailable', async () => {
  const frames = await drawFrames('anti-affinity', [0, 0, 1, 1]);
  const names = listPods(frames[0]).map(({ texts }) => texts[0].text);
  expect(names).toEqual(Array(4).fill('old web'));
  expect(hasMark(frames[0], 'deadlock')).toBe(false);
  expect(readText(frames.at(-1), 'deadlock')).toContain('maxUnavailable 1');
});

test('a pod waits in the queue of the scheduler that it names', async () => {
  const [marks] = await drawFrames('custom-scheduler', [0, 1, 0]);
  const listWaiting = (scheduler: string) =>
    listPods(marks)
      .filter((pod) => containsArea(getMark(marks, `desk-${scheduler}`), pod))
      .map(({ texts }) => texts[0].text);
  expect(['default-scheduler', 'packer'].map(listWaiting)).toEqual([
    ['backup', 'report'],
    ['batch'],
  ]);
});

test('the chosen area fits its node before the run', async () => {
  const [marks] = await drawFrames('near-data', [0, 1]);
  const { y } = getMark(marks, 'outline-area-node-b2-0');
  expect(y).toBeCloseTo(getMark(marks, 'node/node-b2').y);
});
