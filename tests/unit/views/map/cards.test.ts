import { describe, expect, test } from 'vitest';
import { observeCluster } from '../../../../src/diagnosis/observeCluster';
import { mapNarrator } from '../../../../src/explain/captions/map/narrator';
import type { Caption } from '../../../../src/explain/captions/types';
import type { Lang } from '../../../../src/i18n/text';
import type { History } from '../../../../src/player/history';
import { memoizeByIdentity } from '../../../../src/sim/base/kernel/memoize';
import { buildMatrixView } from '../../../../src/sim/cluster/inspection/scheduler/matrixView';
import { reviewAttemptAtEvent } from '../../../../src/sim/cluster/inspection/scheduler/review';
import { findChosenWorkload } from '../../../../src/store/chosenWorkload';
import { followDeployment, followWorkload } from '../../../../src/views/charts/folded/chartRequest';
import { buildMapModel } from '../../../../src/views/map/buildMapModel';
import { buildPlacement } from '../../../../src/views/map/buildSteps';
import { findCaptionWork } from '../../../../src/views/map/cardWork';
import { addCaption } from '../../../../src/views/map/layoutCaption';
import { addCardWork } from '../../../../src/views/map/layoutCardWork';
import { layoutMap, type MapLayout } from '../../../../src/views/map/layoutMap';
import { getDetails } from '../../../../src/views/map/mapCaption';
import type { MapOptions } from '../../../../src/views/map/mapContext';
import { fitMap } from '../../../../src/views/map/mapGeometry';
import { MAP_COMPONENTS, type MapModel } from '../../../../src/views/map/mapModel';
import { areasOverlap, containsArea } from '../../../../src/viz/geometry';
import { listCaptions, runTouches } from '../../../support/captions';
import { PICTURE_BOXES } from '../../../support/claims';
import { findPlaneProblems, LANGS, readTexts } from './mapChecks';

type Box = (typeof PICTURE_BOXES)[number];

const [LAPTOP, , , , PHONE] = PICTURE_BOXES;
const FEW = ['db', 'redis', 'result', 'vote', 'worker'];
const MANY = [
  ...['ads', 'basket', 'checkout', 'currency', 'mail', 'payments', 'prices', 'shipping'],
  ...['product-recommendation-service-canary', 'search', 'vote', 'warehouse'],
];

const toScenario = (cluster: object, timeline: readonly object[] = []) =>
  JSON.stringify(
    {
      apiVersion: 'orrery/v1',
      kind: 'Scenario',
      metadata: { name: 'app', title: 'App' },
      until: '60s',
      cluster,
      timeline,
    },
    null,
    1,
  );

function describePods(name: string) {
  const labels = { app: name };
  const spec = { containers: [{ name: 'main', image: 'nginx' }] };
  return { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } };
}

/** Users call `vote`, through a Service of another name. */
function runApp(names: readonly string[], touches: Parameters<typeof runTouches>[1] = []) {
  const objects = [
    ...names.map((name) => ({
      apiVersion: 'apps/v1',
      kind: name === 'db' ? 'StatefulSet' : 'Deployment',
      metadata: { name },
      spec: { replicas: name === 'vote' ? 2 : 1, ...describePods(name) },
    })),
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'front' },
      spec: { selector: { app: 'vote' }, ports: [{ port: 80 }] },
    },
  ];
  const timeline = [
    { at: '10s', do: 'apply', objects },
    { at: '20s', do: 'traffic', service: 'front', rate: 1 },
  ];
  return runTouches(toScenario({ nodes: 4, cloud: {} }, timeline), touches, 35);
}

function observe(history: History, eventCount = history.length) {
  const world = history.worldAt(eventCount);
  return observeCluster(world, world.at, (id) => history.event(id), history.runContext);
}

function draw(model: MapModel, [width, height, variant]: Box, options: Partial<MapOptions> = {}) {
  const { canvas } = fitMap({ width, height }, variant === 'projector');
  return layoutMap(model, canvas, { lang: 'en', canOpen: true, ...options });
}

function expectRoom(drawIn: (box: Box, lang: Lang) => MapLayout): void {
  for (const box of PICTURE_BOXES)
    for (const lang of LANGS)
      expect(findPlaneProblems(drawIn(box, lang)), `${box} ${lang}`).toEqual([]);
}

const toState = (history: History, workload = '') => ({
  instant: { objects: observe(history) },
  selection: null,
  workload,
});

describe('workloads', () => {
  const few = runApp(FEW);
  const many = buildMapModel(observe(runApp(MANY)));
  const vote = { selectedWorkload: 'deployment/default/vote' };

  test('the one that users call is chosen at first, even when it has no pods', () => {
    const emptied = runApp(FEW, [[25, { do: 'scale', object: 'deployment/vote', replicas: 0 }]]);
    expect(findChosenWorkload(toState(few))?.name).toBe('vote');
    expect(findChosenWorkload(toState(emptied))?.name).toBe('vote');
    expect(findChosenWorkload(toState(few, 'deployment/default/redis'))?.name).toBe('redis');
    expect(findChosenWorkload(toState(few, 'deployment/default/gone'))?.name).toBe('vote');
  });

  test('the statechart follows the controller of the chosen one', () => {
    expect(followWorkload(toState(few))).toEqual({
      machine: 'replicaSet',
      subject: expect.stringMatching(/^default\/vote-/),
    });
    expect(followWorkload(toState(few, 'statefulset/default/db'))).toEqual({
      machine: 'statefulSet',
      subject: 'default/db',
    });
    expect(followWorkload(toState(runApp(['vote'])))).toBeNull();
    expect(followDeployment(toState(few))).toEqual({
      machine: 'deployment',
      subject: 'default/vote',
    });
    expect(followDeployment(toState(few, 'statefulset/default/db'))).toBeNull();
  });

  test('the count of an autoscaled one is not put down to the user', () => {
    const command = 'kubectl autoscale deployment vote --max=3';
    const scaled = buildMapModel(observe(runApp(['vote'], [[25, { do: 'kubectl', command }]])));
    const read = (model: MapModel) => JSON.stringify(draw(model, LAPTOP, vote).marks);
    expect(read(buildMapModel(observe(runApp(['vote']))))).toContain('You asked for');
    expect(read(scaled)).toContain('Autoscaled:');
    expect(read(scaled)).not.toContain('You asked for');
  });

  test('each has a chip, and − and + belong to the chosen one', () => {
    const map = draw(buildMapModel(observe(few)), LAPTOP, vote);
    expect(readTexts(map, 'listed ').sort()).toEqual([
      'db 1',
      'redis 1',
      'result 1',
      'vote 2',
      'worker 1',
    ]);
    const keys = map.marks.flatMap(({ key, handle }) =>
      key.startsWith('increase/') || (handle?.kind === 'button' && handle.isOn) ? key : [],
    );
    expect(keys).toEqual(['increase/vote', 'choose/deployment/default/vote']);
  });

  test('in a low card, the chosen one’s chip follows its count', () => {
    const map = draw(buildMapModel(observe(few)), PHONE, vote);
    expect(readTexts(map, 'listed ')[0]).toBe('vote 2');
  });

  test('a single one has none', () => {
    expect(readTexts(draw(buildMapModel(observe(runApp(['vote']))), LAPTOP), 'listed ')).toEqual(
      [],
    );
  });

  test('many fold into a count, but not the chosen one or one that lacks pods', () => {
    const workloads =
      many.workloads?.map((it) => (it.name === 'search' ? { ...it, ready: 0 } : it)) ?? [];
    for (const box of [LAPTOP, PHONE]) {
      const map = draw({ ...many, workloads }, box, vote);
      const chips = readTexts(map, 'listed ');
      expect(chips).toEqual(expect.arrayContaining(['vote 2', 'search 0/1']));
      expect(readTexts(map, 'workloads/more words')).toEqual([`+${MANY.length - chips.length}`]);
    }
  });

  test('the chips fit beside unscheduled pods, whichever is chosen', () => {
    const pending = many.nodes
      .flatMap(({ pods }) => pods)
      .filter(({ workload }) => workload === 'vote')
      .map((pod) => ({ ...pod, id: `${pod.id}-new` }));
    const failing = many.workloads?.map(({ id }) => id) ?? [];
    for (const model of [many, { ...many, failing, scheduler: { ...many.scheduler, pending } }])
      for (const selectedWorkload of failing)
        expectRoom((box, lang) => draw(model, box, { lang, selectedWorkload }));
  });
});

describe('the component that acts', () => {
  const touch = (...actions: Record<string, unknown>[]) =>
    runTouches(
      'try-cluster',
      actions.map((action, i) => [22 + 5 * i, action]),
      45,
    );
  const scale = { do: 'scale', object: 'deployment/shop', replicas: 4 };
  const scaled = touch(scale);
  const closed = touch(
    ...['a', 'b', 'c'].map((it) => ({ do: 'cordon', node: `node-${it}` })),
    scale,
  );

  const getCaptions = memoizeByIdentity((history: History) => listCaptions(mapNarrator, history));

  /** Returns a function that draws the caption's moment in a box. */
  function prepareCaption(history: History, caption: Caption) {
    const { decision } = getDetails(caption);
    const review = decision === undefined ? null : reviewAttemptAtEvent(history, decision);
    const work = findCaptionWork(
      caption,
      review ? buildPlacement(buildMatrixView(review)) : undefined,
    );
    const model = buildMapModel(observe(history, caption.eventCount));
    return (box: Box = LAPTOP, lang: Lang = 'en') => {
      const map = draw(model, box, { lang });
      const marks = work ? addCardWork(map, work) : map.marks;
      return { ...map, marks: addCaption({ ...map, marks }, caption, []) };
    };
  }
  const findCaption = (history: History, kind: string) =>
    getCaptions(history).findLast((it) => it.kind === kind) ?? expect.fail(kind);
  const readWork = (history: History, kind: string, box?: Box) =>
    readTexts(prepareCaption(history, findCaption(history, kind))(box), 'card-work').filter(
      Boolean,
    );

  test.each(PICTURE_BOXES.slice(0, 3))('the scheduler shows the scores at %i × %i', (...box) => {
    const work = readWork(scaled, 'bind', box);
    const scores = work.filter((_, i) => i % 2 === 1).map(Number);
    const names = work.filter((_, i) => i % 2 === 0);
    expect(names).toEqual(['node-a', 'node-b', 'node-c']);
    const chosen = String(findCaption(scaled, 'bind').details?.node);
    expect(scores[names.indexOf(chosen)]).toBe(Math.max(...scores));
  });

  test('the scheduler shows why each node refuses', () => {
    expect(readWork(closed, 'unschedulable').join()).toBe(
      'node-a,cordoned,node-b,cordoned,node-c,cordoned',
    );
  });

  test('the controller manager shows what it wants and has, and no remark repeats it', () => {
    expect(readWork(scaled, 'compare')).toEqual(['wants', '4', 'has', '3']);
    const map = prepareCaption(scaled, findCaption(scaled, 'compare'))();
    expect(readTexts(map, 'remark')).toEqual([]);
  });

  test('the API server shows its checks, and etcd its commit', () => {
    expect(readWork(scaled, 'store')).toEqual([
      'every check passed',
      expect.stringMatching(/^commit.* \d+$/),
    ]);
  });

  test('a card that is too low for the nodes names the winner', () => {
    const bind = findCaption(scaled, 'bind');
    expect(readWork(scaled, 'bind', PHONE)).toEqual([`${bind.details?.node}: top score`]);
  });

  test('no scissors cover a remark', () => {
    const note = { on: 'controller-manager', text: { en: 'waits for node-b', ko: '' } };
    const caption = { ...findCaption(scaled, 'compare'), details: { note } };
    const map = draw(buildMapModel(observe(scaled)), [374, 270, 'article', 12]);
    const marks = addCaption(map, caption, []);
    const remark = marks.find(({ key }) => key === 'remark') ?? expect.fail('no remark');
    const listCovered = (all) =>
      all.filter((it) => it.key.startsWith('cut/') && areasOverlap(it, remark));
    expect(listCovered(map.marks)).not.toEqual([]);
    expect(listCovered(marks)).toEqual([]);
  });

  test('the work stays inside its card', () => {
    for (const history of [scaled, closed])
      for (const caption of getCaptions(history)) {
        const drawCaption = prepareCaption(history, caption);
        expectRoom((box, lang) => {
          const map = drawCaption(box, lang);
          const cards = Object.values(map.cards);
          for (const mark of map.marks.filter(({ className }) => className.includes('card-work')))
            expect(
              cards.some((card) => containsArea(card, mark)),
              mark.key,
            ).toBe(true);
          return { ...map, marks: map.marks.filter(({ key }) => key !== 'remark') };
        });
      }
  });
});

describe('what people debug with', () => {
  const kubeadm = toScenario({ controlPlane: { nodes: 3 }, nodes: 2, cloud: {} });
  const broken = buildMapModel(
    observe(runTouches(kubeadm, [[50, { do: 'crash', target: 'cp-2' }]], 55)),
  );

  test('each instance of a component has a tag once one of them is down', () => {
    const map = draw(broken, LAPTOP);
    for (const component of ['controller-manager', 'scheduler', 'apiserver'] as const) {
      const keys = map.marks
        .filter((it) => containsArea(map.cards[component], it))
        .map(({ key }) => key);
      expect(keys).toEqual(expect.arrayContaining(broken[component].instances.map(({ id }) => id)));
      expect(broken[component].instances).toHaveLength(3);
    }
    expectRoom((box, lang) => draw(broken, box, { lang }));
  });

  test('a concealed component shows its job, and nothing of its state', () => {
    const map = draw(broken, LAPTOP, { concealed: MAP_COMPONENTS });
    const inside = map.marks.filter((it) =>
      Object.values(map.cards).some((card) => containsArea(card, it)),
    );
    expect(inside.map(({ key }) => key).filter((key) => !/^(card|job) /.test(key))).toEqual([]);
    expectRoom((box, lang) => draw(broken, box, { lang, concealed: MAP_COMPONENTS }));
  });

  test('an overloaded API server shows its queue', () => {
    const flooded = {
      ...broken,
      apiserver: { ...broken.apiserver, flood: { waiting: 240, senders: [] } },
    };
    for (const concealed of [[], MAP_COMPONENTS]) {
      expect(readTexts(draw(flooded, LAPTOP, { concealed }), 'flood count')).toEqual([
        '240 waiting',
      ]);
      expectRoom((box, lang) => draw(flooded, box, { lang, concealed }));
    }
  });

  test('a component that nobody has built is an outline', () => {
    const cluster = { controlPlane: { name: 'controlplane', empty: true }, nodes: 1 };
    const empty = buildMapModel(observe(runTouches(toScenario(cluster), [], 5)));
    expect(readTexts(draw(empty, LAPTOP), 'card scheduler')).toEqual([
      'kube-scheduler | not started',
    ]);
    expectRoom((box, lang) => draw(empty, box, { lang }));
  });

  test('a member of etcd that is cut off says so', () => {
    const model = buildMapModel(
      observe(runTouches('try-cluster', [[22, { do: 'isolate', target: 'e1' }]], 30)),
    );
    const member = draw(model, LAPTOP).marks.find(({ key }) => key === 'etcd/e1');
    expect(member?.target?.label).toMatch(/, Cut off$/);
    expectRoom((box, lang) => draw(model, box, { lang }));
  });
});
