import { afterAll, expect, it } from 'vitest';
import type { ChartPathView } from '../../../../src/sim/cluster/inspection/chartPathView';
import { RECONCILE_CHARTS } from '../../../../src/sim/cluster/inspection/reconcileCharts';
import { attemptChart } from '../../../../src/sim/control-plane/scheduler/framework/attemptChart';
import { queueChart } from '../../../../src/sim/control-plane/scheduler/framework/queueChart';
import { buildPathChart } from '../../../../src/views/charts/buildPathChart';
import { layoutPath } from '../../../../src/views/charts/layoutPath';
import { area, areasOverlap, containsArea } from '../../../../src/viz/geometry';
import { createChartsLink } from '../../../support/chartsLesson';
import { openApp } from '../../../support/testApp';

const { session } = await openApp(`${await createChartsLink()}?free=1&t=1s`);
afterAll(() => session.close());

const show = new Set(['cache', 'queue', 'chart', 'path', 'values', 'notes', 'calls']);
const OPTIONS = { lang: 'en', tone: 'scheduler', show } as const;

async function queryAt(
  target: { readonly at: number } | { readonly eventCount: number },
  chart: string,
  key: string,
): Promise<ChartPathView> {
  session.pauseAndSeek(target);
  await session.waitUntilSettled();
  const name = chart.startsWith('scheduling') ? 'schedulingPath' : 'reconcilePath';
  return session.query(name, { chart, key });
}

const listStates = ({ pass }: ChartPathView) => pass?.visits.map(({ state }) => state);
const listCalls = (view: ChartPathView) =>
  buildPathChart(view, OPTIONS, 'whole').states.flatMap(({ calls }) =>
    calls.map(({ text }) => text),
  );

it('follows a reconcile that waits for a response, and steps to its end and back', async () => {
  const subject = ['deployment-controller', 'default/web'] as const;
  const waiting = await queryAt({ at: 10_020_000 }, ...subject);
  expect([waiting.pass?.status, listStates(waiting)?.at(-1)]).toEqual(['waiting', 'scale']);
  expect(listCalls(waiting)).toEqual(['PUT replicasets → …']);

  const done = await queryAt({ eventCount: waiting.nextEventCount ?? 0 }, ...subject);
  expect(done.pass).toMatchObject({ number: waiting.pass?.number, status: 'done' });
  expect(listCalls(done)).toEqual(['PUT replicasets → 200', 'PUT deployments/status → 200']);

  const previous = await queryAt({ eventCount: done.previousEventCount ?? 0 }, ...subject);
  expect(previous.pass?.number).toBe((done.pass?.number ?? 0) - 1);
  expect(previous.nextEventCount).toBe(waiting.nextEventCount);
});

it('lists no object before its first reconcile or attempt', async () => {
  expect(await queryAt({ at: 0 }, 'deployment-controller', '')).toMatchObject({
    keys: [],
    pass: null,
  });
  expect((await queryAt({ at: 11_000_000 }, 'scheduling', '')).keys).not.toContain('default/large');
});

it('shows the attempts of a pod that was bound and of one that fits nowhere', async () => {
  const rejected = await queryAt({ at: 13_000_000 }, 'scheduling', '');
  expect(rejected.key).toBe('default/large');
  expect(listStates(rejected)).toEqual(['idle', 'PreFilter', 'Filter', 'PostFilter', 'Requeue']);
  expect(rejected.pass?.visits[2]?.guards).toMatchObject([
    { guard: 'noFeasibleNode', answer: true, values: { feasible: 0, evaluated: 2 } },
  ]);
  expect(listCalls(rejected)).toEqual(['PATCH pods/status → 200']);

  const bound = await queryAt({ at: 13_000_000 }, 'scheduling', 'default/db-0');
  expect(listStates(bound)?.at(-1)).toBe('PostBind');
  expect(listCalls(bound)).toContain('POST pods/binding → 201');
});

it("splits a pod's way through the queues at each attempt", async () => {
  const subject = ['schedulingQueue', 'default/large'] as const;
  const second = await queryAt({ at: 13_000_000 }, ...subject);
  expect(listStates(second)).toEqual(['inFlight', 'unschedulablePods']);
  expect(second.pass).toMatchObject({ number: 2, status: 'waiting' });
  expect(second.queues.map(({ keys }) => keys)).toEqual([[], [], ['default/large'], []]);
  const first = await queryAt({ eventCount: second.previousEventCount ?? 0 }, ...subject);
  expect(listStates(first)).toEqual(['PreEnqueue', 'activeQ', 'inFlight']);
});

it("keeps the garbage collector's many caches in one row", async () => {
  const view = await queryAt({ at: 13_000_000 }, 'garbage-collector-controller', '');
  const fontSizes = { min: 12, max: 12 };
  const { marks } = layoutPath(view, {
    ...OPTIONS,
    width: 930,
    height: 300,
    fontSizes,
    details: ['whole'],
  });
  const sheets = marks.filter(({ key }) => key.startsWith('cache/'));
  expect(new Set(sheets.map(({ y }) => y)).size).toBe(1);
  expect(sheets.at(-1)?.texts?.[0]?.text).toBe(
    `${view.caches.length - sheets.length + 1} more kinds`,
  );
});

const SHAPES = [...RECONCILE_CHARTS, attemptChart, queueChart].map(({ shape }) => shape);

it.each(SHAPES)('draws $id with all its words, and nothing overlaps', async (shape) => {
  const view = { ...(await queryAt({ at: 0 }, 'scheduling', '')), chart: shape.id, shape };
  for (const [lang, width, size] of [
    ['en', 300, 13],
    ['ko', 930, 12],
    ['en', 960, 18],
  ] as const) {
    const fontSizes = { min: size, max: size };
    const layout = layoutPath(view, {
      ...OPTIONS,
      lang,
      width,
      height: 300,
      fontSizes,
      details: ['whole'],
    });
    const cards = layout.marks.filter(({ key }) => key.endsWith('/frame'));
    const arrows = layout.marks.filter(({ key }) => key.startsWith('arrow/'));
    expect([cards.length, arrows.length]).toEqual([shape.states.length, shape.transitions.length]);
    expect(cards.filter((a) => cards.some((b) => a !== b && areasOverlap(a, b)))).toEqual([]);
    const bounds = area(0, 0, layout.width, layout.height);
    expect(layout.marks.filter((mark) => !containsArea(bounds, mark))).toEqual([]);
    const names = layout.marks.filter(({ className }) => /kit-(stage|guard)/.test(className));
    const texts = names.flatMap((mark) => mark.texts?.map(({ text }) => text) ?? []);
    expect(texts.filter((text) => /^\??$|…/.test(text))).toEqual([]);
  }
});
