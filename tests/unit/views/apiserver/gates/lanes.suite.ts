import { expect, test } from 'vitest';
import { buildLaneModel } from '../../../../../src/views/apiserver/gates/lanes/laneModel';
import { layoutLanes } from '../../../../../src/views/apiserver/gates/lanes/layoutLanes';
import { areasOverlap, containsArea } from '../../../../../src/viz/geometry';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { readButtonLesson } from '../../../../support/buttonLessons';
import { getMark } from '../../../../support/drawnMarks';
import { SHIPPED } from '../../../scenario/shipped/shipped';
import { playSettings } from '../../../scenario/shipped/shippedExperiments';

/** The lanes of a lesson's choice, at a share of its film. */
async function getModel(id: string, share: number, choice = 'tempting') {
  // Only an earlier edition of rejected draws CPU limits.
  const scenario =
    id === 'cpuLimits' ? readButtonLesson('rejected') : SHIPPED.find((it) => it.id === id);
  const lessonStep = scenario.lesson.findIndex(({ experiment }) => experiment);
  const { experiment } = scenario.lesson[lessonStep];
  const shipped = { scenario, lessonStep, experiment, file: '' };
  const [{ scene }] = await playSettings(shipped, [experiment.showMe[choice]]);
  const gate = new ScenePlayback(scene, 0).getFrame(Infinity).objects.get('gate');
  return buildLaneModel({ gate, topic: experiment.show[0], lang: 'en' }, share);
}

test.each([
  [0.55, { fields: ['request 2', 'no limit'], quotaUsage: 0, verdict: null }],
  [0.9, { fields: ['request 2', '+ limit 2'], quotaUsage: 0, verdict: null }],
  [1, { entity: 'pod/team/db', quotaUsage: 2, state: 'rejected' }],
])('at %d, the lanes of CPU limits show only what has happened', async (share, db) => {
  expect((await getModel('cpuLimits', share)).lanes).toMatchObject([
    { state: 'stored', quotaUsage: 2 },
    db,
  ]);
});

test.each([
  [0.5, 1],
  [1, 2],
])('at %d, the quota of rejected counts %i pods: web, and those stored', async (share, used) => {
  const { rules, resident } = await getModel('rejected', share, 'right');
  expect([resident, rules.admission]).toEqual(['web', `quota: ${used}\u00a0of\u00a02\u00a0used`]);
});

test('the lanes of rejected tell the two causes of a 403 apart', async () => {
  const { lanes } = await getModel('rejected', 1, 'right');
  expect(lanes.map(({ verdict }) => verdict?.wordings[0])).toEqual([
    '403: may not create',
    undefined,
    '403: quota full',
  ]);
});

test('the lanes of options mark only the unwanted rejection as a failure', async () => {
  const { lanes } = await getModel('options', 1);
  expect(lanes.map(({ state, verdict }) => [state, verdict?.isFailure])).toEqual([
    ['rejected', true],
    ['rejected', false],
    ['rejected', false],
  ]);
});

test('the lanes of options name the namespace of each rule', async () => {
  expect((await getModel('options', 0, 'right')).rules).toMatchObject({
    authorization: 'Bob: only team',
    admission: 'PodSecurity: ban in\u00a0team',
  });
});

test.each([354, 700])('%d px wide, each lane stops at its own gate', async (width) => {
  const model = await getModel('rejected', 1, 'right');
  const marks = layoutLanes({ ...model, width, height: 274, lang: 'en', controls: [] });
  const getBar = (lane: number, gate: string) =>
    getMark(marks, `${lane === 0 ? '' : `track ${lane} `}bar ${gate}`);
  expect(
    [0, 1, 2].map((i) => `${getBar(i, 'authentication').state} ${getBar(i, 'admission').state}`),
  ).toEqual(['open ahead', 'open open', 'open ahead']);
  const axis = width < 540 ? 'y' : 'x';
  for (const [lane, before, gate] of [
    [0, 'authentication', 'authorization'],
    [2, 'validation', 'admission'],
  ] as const) {
    const sheet = getMark(marks, `lane/${lane}`);
    expect(sheet[axis]).toBeGreaterThan(getBar(lane, before)[axis] - 5);
    expect(sheet[axis]).toBeLessThan(getBar(lane, gate)[axis]);
    expect(areasOverlap(sheet, getMark(marks, `lane/${lane} verdict`))).toBe(false);
  }
});

test.each([540, 578, 596, 640])(
  '%d px wide, the gates of the lanes are inside the frame',
  async (width) => {
    const model = await getModel('cpuLimits', 1);
    const marks = layoutLanes({ ...model, width, height: 330, lang: 'en', controls: [] });
    const gates = marks.filter(({ key }) => key.startsWith('gate/'));
    expect(gates.filter((gate) => containsArea(getMark(marks, 'server'), gate))).toHaveLength(5);
  },
);
