import { beforeAll, describe, expect, test } from 'vitest';
import { findLessonOpening } from '../../../../src/features/home/poster';
import {
  layoutLessonAreas,
  layoutSummaryAreas,
} from '../../../../src/features/lesson/lessonLayout';
import type { Lang } from '../../../../src/i18n/text';
import { InProcessPlayer } from '../../../../src/player/inProcessPlayer';
import { ScenePlayback } from '../../../../src/player/sceneTiming';
import { observeWorld } from '../../../../src/sim/observer';
import { layoutCluster } from '../../../../src/views/apiserver/clusterLayout';
import {
  type Area,
  type ClusterMarks,
  collectClusterViews,
  estimateLabelWidth,
  type MapLabel,
} from '../../../../src/views/apiserver/clusterMarks';
import { clusterTexts } from '../../../../src/views/apiserver/clusterTexts';
import { clusterPanelTexts } from '../../../../src/views/apiserver/objectTexts';
import { layoutPodJourney } from '../../../../src/views/apiserver/podJourneyLayout';
import { getComponentModules } from '../../../support/components';
import { KubeCluster, webDeployment } from '../../../support/kubeCluster';
import { SHIPPED } from '../../scenario/shipped';

const LANGS = ['en', 'ko'] as const;
const PLAIN = { arrivedMessages: [], reducedMotion: false, selection: null };
const getShipped = (id: string) =>
  SHIPPED.find((item) => item.id === id) ?? expect.fail(`no ${id}`);

const findMarks = ({ shapes, capsules }: ClusterMarks, look: string) =>
  [...shapes, ...capsules].filter((item) => item.className.includes(look));
const readLabels = (marks: ClusterMarks, look: string) =>
  findMarks(marks, look).map(({ textLabels }) => textLabels.map(({ text }) => text).join(' | '));

function getTextArea({ x, y, text, size, anchor }: MapLabel): Area {
  const width = estimateLabelWidth(text, size);
  const before = anchor === undefined ? 0 : anchor === 'end' ? width : width / 2;
  return { x: x - before, y: y - size * 0.8, width, height: size };
}
const intersects = (a: Area, b: Area) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const contains = (a: Area, b: Area) =>
  a.x <= b.x && a.y <= b.y && a.x + a.width >= b.x + b.width && a.y + a.height >= b.y + b.height;

/**
 * Lists what leaves the drawing or overlaps something else. Only text and pods may be inside
 * another mark.
 */
function findClashes({ shapes, textLabels, width, height }: ClusterMarks): string[] {
  const all = [
    ...shapes.map((item) => ({
      ...item,
      name: item.id,
      isInner: item.className.startsWith('pod'),
    })),
    ...[...textLabels, ...shapes.flatMap((item) => item.textLabels)].map((item) => ({
      ...getTextArea(item),
      name: item.text,
      isInner: true,
    })),
  ];
  return all.flatMap((item, i) => [
    ...(contains({ x: 0, y: 0, width, height }, item) ? [] : [`${item.name} is outside`]),
    ...all
      .slice(0, i)
      .filter((other) => intersects(item, other) && !(item.isInner && contains(other, item)))
      .map((other) => `${item.name} touches ${other.name}`),
  ]);
}

describe('the map of apply-journey', () => {
  const scenario = getShipped('apply-journey');
  const films: ScenePlayback[] = [];
  beforeAll(async () => {
    const player = new InProcessPlayer();
    await player.load({ scenario, seed: scenario.seed, actions: [] });
    for (const step of scenario.lesson.keys())
      films.push(
        new ScenePlayback((await player.query('scene', { step })) ?? expect.fail('no scene'), 0),
      );
  }, 60_000);
  const createFigureSize = (width: number, height: number) => ({
    size: { width, height },
    bounds: layoutLessonAreas({ width, height }, 'below').bounds,
  });
  const layoutStepEnd = (step: number, stage = createFigureSize(1366, 526), lang: Lang = 'en') => {
    const { objects, at } =
      films[step - 1]?.getFrame(Number.POSITIVE_INFINITY) ?? expect.fail('no step');
    const show = new Set(scenario.lesson[step - 1]?.scene?.show);
    return layoutPodJourney({
      ...PLAIN,
      ...stage,
      world: collectClusterViews(objects),
      now: at,
      show,
      texts: clusterTexts[lang],
    });
  };

  test('a request stays in the API server until it is answered', () => {
    expect(readLabels(layoutStepEnd(1), 'held')).toEqual(['Deployment']);
    expect(readLabels(layoutStepEnd(3), 'held')).toEqual([]);
  });

  test('stored objects appear beside etcd, and the container on its node only once it runs', () => {
    expect(readLabels(layoutStepEnd(2), 'record')).toEqual(['Deployment | web']);
    expect(readLabels(layoutStepEnd(3), 'record')).toEqual(['Deployment | web', 'no pod yet']);
    expect(readLabels(layoutStepEnd(4), 'record').slice(1)).toEqual([
      expect.stringMatching(/^ReplicaSet \| web-/),
      'pod | Pending',
    ]);
    expect(readLabels(layoutStepEnd(6), 'record')[2]).toMatch(/^pod \| node-/);
    expect([6, 7].map((step) => readLabels(layoutStepEnd(step), 'pod ready'))).toEqual([
      [],
      ['container'],
    ]);
  });

  test('every component but kubectl is shown with a watch', () => {
    const looks = layoutStepEnd(8).wires.map(({ className }) => className);
    expect(looks.filter((look) => look.startsWith('watch'))).toEqual([
      'watch of-controllers',
      'watch of-scheduler',
      'watch of-kubelet',
    ]);
  });

  test.each([
    [1440, 660],
    [1366, 526],
    [1280, 480],
    [1024, 500],
    [390, 556],
  ])('nothing overlaps in a figure of %i×%i, or beside the summary', (width, height) => {
    for (const lang of LANGS) {
      for (const step of films.keys())
        expect(findClashes(layoutStepEnd(step + 1, createFigureSize(width, height), lang))).toEqual(
          [],
        );
      expect(
        findClashes(layoutStepEnd(8, layoutSummaryAreas({ width, height }, 'below'), lang)),
      ).toEqual([]);
    }
  });
});

describe('the map in Explore', () => {
  const containers = [{ name: 'web', image: 'nginx:1', resources: { requests: { cpu: '1500m' } } }];
  const full = new KubeCluster({
    cluster: { nodes: 3 },
    objects: [webDeployment(7, '', { containers })],
    ready: 12,
  });
  const layoutMap = (
    { world, spec }: KubeCluster,
    size = { width: 752, height: 640 },
    lang: Lang = 'en',
  ) => {
    const objects = observeWorld(world, world.at, () => undefined, {
      cluster: spec,
      modules: getComponentModules(spec),
      cuts: [],
    });
    return layoutCluster({
      ...PLAIN,
      world: collectClusterViews(objects),
      now: world.at,
      size,
      texts: clusterTexts[lang],
      panelTexts: clusterPanelTexts[lang],
    });
  };

  test('every component shows its status', () => {
    const map = layoutMap(full);
    expect(readLabels(map, 'box')).toEqual([
      'kubectl',
      'controllers | web: 7 wanted, 6 ready',
      'scheduler | 1 pod Pending',
    ]);
    expect(readLabels(map, 'machine')[0]).toBe('node-a | 1 CPU free');
    expect(map.textLabels[1]?.text).toContain(`${readLabels(map, 'leads')} leads, revision `);
  });

  test('a taint is shown, and so is the count of pending pods that are not drawn', () => {
    const cluster = full.fork();
    cluster.request('PATCH', '/api/v1/nodes/node-a', {
      spec: { taints: [{ key: 'team', effect: 'NoSchedule' }] },
    });
    cluster.runAction({ do: 'apply', objects: [webDeployment(12, '', { containers })] } as never);
    cluster.runFor(2);
    for (const width of [752, 480, 358]) {
      const map = layoutMap(cluster, { width, height: 500 });
      expect(readLabels(map, 'tainted')).toEqual(['node-a | tainted']);
      expect(map.textLabels.map(({ text }) => text)).toContain(
        `+${12 - findMarks(map, 'pod').length}`,
      );
      expect(findClashes(map)).toEqual([]);
    }
  });

  test('a pod is as wide as its request, also while it waits', () => {
    const map = layoutMap(full);
    const shares = findMarks(map, 'pod').map(
      ({ width }) => width / (findMarks(map, 'machine')[0]?.width ?? 0),
    );
    expect(shares).toEqual(Array(7).fill(expect.closeTo(1.5 / 4, 1)));
  });

  test.each([
    [752, 640],
    [678, 500],
    [650, 300],
    [560, 316],
    [480, 316],
    [358, 500],
  ])('nothing overlaps in %i×%i', (width, height) => {
    for (const lang of LANGS)
      expect(findClashes(layoutMap(full, { width, height }, lang))).toEqual([]);
  });

  test.each(['node-b', 'scheduler', 'e2'])(
    'only %s is shown as cut off when it is isolated',
    (target) => {
      const cluster = full.fork();
      cluster.runAction({ do: 'isolate', target } as never);
      cluster.runFor(3);
      expect(findMarks(layoutMap(cluster), 'severed').map(({ label }) => label)).toEqual([
        `${target} is cut off`,
      ]);
    },
  );

  test("the scheduler's watch event for a pod names the node as soon as it has one", () => {
    const cluster = new KubeCluster({ ready: 8 });
    cluster.runAction({ do: 'apply', objects: [webDeployment(1)] } as never);
    const labels = new Set<string>();
    cluster.runUntilTrue(() => {
      for (const text of readLabels(layoutMap(cluster), 'capsule of-scheduler'))
        if (text.startsWith('pod')) labels.add(text);
      return labels.size === 2;
    }, 2);
    expect([...labels]).toEqual(['pod, no node', 'pod, node-a']);
  });

  test("the lesson's challenge: without a scheduler a new pod is created but gets no node", () => {
    const cluster = new KubeCluster({ objects: [webDeployment(1)], ready: 8 });
    cluster.runAction({ do: 'crash', target: 'scheduler', signal: 'KILL' } as never);
    cluster.request(
      'DELETE',
      `/api/v1/namespaces/default/pods/${cluster.listStored('/registry/pods/')[0]?.metadata.name}`,
    );
    cluster.runFor(8);
    expect(findMarks(layoutMap(cluster), 'pod').map(({ className }) => className)).toEqual([
      'pod pending',
    ]);
    expect(readLabels(layoutMap(cluster), 'box of-scheduler')).toEqual(['scheduler | stopped']);
  });
});

test("the home page's command names an existing pod, with another seed too", () => {
  const scenario = { ...getShipped('replicas-heal'), seed: 7 };
  const { command, objects } =
    findLessonOpening(scenario, getComponentModules(scenario.cluster)) ??
    expect.fail('nothing is typed');
  const pods = collectClusterViews(objects).pods.filter(({ isEnding }) => !isEnding);
  expect(pods.map(({ name }) => `kubectl delete pod ${name}`)).toContain(command);
});
