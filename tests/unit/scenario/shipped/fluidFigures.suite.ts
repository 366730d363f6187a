/** Checks the fluid figures at the end of every lesson step, on their smallest canvases. */

import { expect, test } from 'vitest';
import { observeCluster } from '../../../../src/diagnosis/observeCluster';
import { resolveMoment } from '../../../../src/player/moments';
import type { MomentRef } from '../../../../src/scenario/format/types';
import { loadQueryHandlersForCluster } from '../../../../src/sim/cluster/assembly/registry';
import { sheets as fairness } from '../../../../src/views/apiserver/fairness/FairnessFigure';
import { sheets as cloud } from '../../../../src/views/cloud-controller-manager/provider/CloudProviderFigure';
import { sheets as jobs } from '../../../../src/views/controller-manager/JobsFigure';
import { sheets as managers } from '../../../../src/views/controller-manager/leader-election/ManagersFigure';
import { sheets as owners } from '../../../../src/views/controller-manager/objects/OwnersFigure';
import { sheets as replicas } from '../../../../src/views/controller-manager/objects/ReplicasFigure';
import { sheets as rollout } from '../../../../src/views/controller-manager/RolloutFigure';
import { sheets as namespace } from '../../../../src/views/controller-manager/services/NamespaceFigure';
import { sheets as services } from '../../../../src/views/controller-manager/services/ServicesFigure';
import { sheets as copies } from '../../../../src/views/kubectl/CopiesFigure';
import { sheets as fields } from '../../../../src/views/kubectl/FieldsFigure';
import { getFluidSize } from '../../../../src/viz/fluidCanvas';
import { area, areasOverlap, containsArea } from '../../../../src/viz/geometry';
import type { Mark } from '../../../../src/viz/marks';
import { getVisibleMarks } from '../../../../src/viz/SheetFigure';
import { measureText } from '../../../../src/viz/text';
import { diagnosisFigureHandlers } from '../../../../src/worker/lessons/diagnosisFigures';
import { createFigureViewBuilder } from '../../../../src/worker/lessons/scene';
import { getCachedRun, SHIPPED } from './shipped';

const FIGURES = {
  cloud,
  copies,
  fairness,
  fields,
  jobs,
  managers,
  namespace,
  owners,
  replicas,
  rollout,
  services,
};
const components = [...(await loadQueryHandlersForCluster()), diagnosisFigureHandlers];

function getTextBoxes(marks: readonly Mark[]) {
  return marks.flatMap((mark) =>
    (mark.texts ?? []).map(({ text, x, y, size, className }) => {
      const width = measureText(text, size, className);
      const offset = className.includes('middle')
        ? width / 2
        : className.includes('right')
          ? width
          : 0;
      return { text, ...area(mark.x + x - offset, mark.y + y - size / 2, width, size) };
    }),
  );
}

function findProblems(marks: readonly Mark[], isNarrow: boolean): string[] {
  const { width, height } = getFluidSize({ isNarrow });
  const canvas = area(-1, -1, width + 2, height + 2);
  const boxes = getTextBoxes(marks);
  return [
    ...marks
      .filter((mark, i) => marks.findIndex(({ key }) => key === mark.key) < i)
      .map(({ key }) => `${key} twice`),
    ...marks.filter((mark) => !containsArea(canvas, mark)).map(({ key }) => `${key} outside`),
    ...boxes.flatMap((a, i) =>
      boxes
        .slice(0, i)
        .filter((b) => areasOverlap(a, b))
        .map((b) => `${a.text} over ${b.text}`),
    ),
  ];
}

/** `stops` replaces the stops of the lesson's steps. */
function getStepEnds(id: string, figure: string, stops?: readonly MomentRef[]) {
  const scenario = SHIPPED.find((item) => item.id === id) ?? expect.fail(`there is no ${id}`);
  const { history } = getCachedRun(scenario, scenario.seed);
  const steps = stops?.map((stop) => ({ stop, scene: null })) ?? scenario.lesson;
  return steps.map(({ stop, scene }) => {
    const { at, eventCount } = resolveMoment(history, stop) ?? expect.fail('a step does not end');
    const world = history.worldAt(eventCount);
    const objects = new Map([
      ...observeCluster(world, at, (event) => history.event(event), history.runContext),
      ...createFigureViewBuilder(history, figure, components)({ history, at, eventCount, world }),
    ]);
    return { instant: { at, objects }, show: new Set(scene?.show) };
  });
}

const LESSONS = Object.entries(FIGURES).flatMap(([figure, sheets]) =>
  SHIPPED.filter((item) => item.figure === figure).map(({ id }) => ({ id, figure, sheets })),
);

test.each(LESSONS)('$id has no overlapping text and nothing outside', ({ id, figure, sheets }) => {
  const problems = getStepEnds(id, figure).flatMap((end, i) =>
    [false, true].flatMap((isNarrow) =>
      (['en', 'ko'] as const).flatMap((lang) => {
        const marks = getVisibleMarks(sheets, { ...end, lang, isNarrow }).filter(
          ({ waypoints }) => !waypoints,
        );
        return findProblems(marks, isNarrow).map(
          (problem) => `${i + 1} ${isNarrow ? 'narrow' : 'wide'} ${lang}: ${problem}`,
        );
      }),
    ),
  );
  expect(problems).toEqual([]);
});

test('field-ownership shows each field with the manager that the narration names', () => {
  const steps = getStepEnds('field-ownership', 'fields').map((end) =>
    getTextBoxes(getVisibleMarks(fields, { ...end, lang: 'en', isNarrow: false }))
      .map(({ text }) => text)
      .join(' '),
  );
  const [applied, updated, patched, asked, rejected, shared, forced] = steps;
  expect(applied).toMatch(/Field managers ci ci accepted: 201$/);
  expect(updated).toMatch(/^Update .* managers ci ci kubectl-replace accepted/);
  expect(patched).toMatch(
    /^Patch kubectl-patch replicas 5 Deployment .* kubectl-patch ci kubectl-replace/,
  );
  expect(asked).toMatch(/^Server-side apply ci replicas 3 image shop:2 .* kubectl-replace$/);
  expect(rejected).toMatch(/replicas 5 image shop:1 .* rejected: 409 .* "kubectl-patch"/);
  expect(shared).toMatch(/^Server-side apply ci image shop:2 .* replicas 5 image shop:2 team shop/);
  expect(forced).toMatch(/^Forced apply .* web replicas 3 .* managers ci ci kubectl-replace/);
});

test('the services figure follows a pod that becomes ready, and can hide the EndpointSlice', () => {
  const ends = getStepEnds('quiet-controllers', 'services', [
    { moment: 'exposed', plus: 300_000 },
    { moment: 'ready', plus: 300_000 },
  ]);
  const getText = (step: number, layers: readonly string[]) => {
    const { instant } = ends[step] ?? expect.fail('there is no such step');
    const marks = getVisibleMarks(services, {
      instant,
      show: new Set(layers),
      lang: 'en',
      isNarrow: false,
    });
    expect(findProblems(marks, false)).toEqual([]);
    return getTextBoxes(marks)
      .map(({ text }) => text)
      .join(' ');
  };
  expect(getText(0, ['service'])).not.toContain('EndpointSlice');
  expect(getText(0, ['service', 'endpoints'])).toMatch(
    /EndpointSlice · 1 of 2 ready [\d.]+ ready [\d.]+ not ready$/,
  );
  expect(getText(1, ['service', 'endpoints'])).toContain('EndpointSlice · 2 of 2 ready');
});
