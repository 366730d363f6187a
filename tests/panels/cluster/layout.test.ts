import { beforeAll, describe, expect, test } from 'vitest';
import { openingOf } from '../../../src/app/gallery/poster';
import { besideEnd, sharesOf } from '../../../src/app/lesson/room';
import { layoutCluster } from '../../../src/components/apiserver/page/clusterLayout';
import {
  type Area,
  type ClusterMarks,
  readCluster,
  type Word,
  widthOf,
} from '../../../src/components/apiserver/page/clusterMarks';
import { texts } from '../../../src/components/apiserver/page/clusterTexts';
import { layoutJourney } from '../../../src/components/apiserver/page/journeyLayout';
import { exploreTexts } from '../../../src/components/apiserver/page/objectTexts';
import { observe } from '../../../src/components/observe';
import type { Lang } from '../../../src/i18n/text';
import { InProcessPlayer } from '../../../src/player/inProcess';
import { Film } from '../../../src/player/paced';
import { SHIPPED } from '../../scenario/shipped';
import { KubeCluster, web } from '../../support/kubeCluster';
import { partsFor } from '../../support/parts';

const LANGS = ['en', 'ko'] as const;
const PLAIN = { landed: [], still: false, selection: null };
const shipped = (id: string) => SHIPPED.find((one) => one.id === id) ?? expect.fail(`no ${id}`);

const marked = ({ things, capsules }: ClusterMarks, look: string) =>
  [...things, ...capsules].filter((one) => one.look.includes(look));
const read = (marks: ClusterMarks, look: string) =>
  marked(marks, look).map(({ words }) => words.map(({ text }) => text).join(' | '));

function areaOf({ x, y, text, size, anchor }: Word): Area {
  const width = widthOf(text, size);
  const before = anchor === undefined ? 0 : anchor === 'end' ? width : width / 2;
  return { x: x - before, y: y - size * 0.8, width, height: size };
}
const meets = (a: Area, b: Area) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const holds = (a: Area, b: Area) =>
  a.x <= b.x && a.y <= b.y && a.x + a.width >= b.x + b.width && a.y + a.height >= b.y + b.height;

/** What leaves the paper or touches something else. Only words and pods may stand in a thing. */
function clashesOf({ things, words, width, height }: ClusterMarks): string[] {
  const all = [
    ...things.map((one) => ({ ...one, name: one.id, isInner: one.look.startsWith('pod') })),
    ...[...words, ...things.flatMap((one) => one.words)].map((one) => ({
      ...areaOf(one),
      name: one.text,
      isInner: true,
    })),
  ];
  return all.flatMap((one, i) => [
    ...(holds({ x: 0, y: 0, width, height }, one) ? [] : [`${one.name} is outside`]),
    ...all
      .slice(0, i)
      .filter((other) => meets(one, other) && !(one.isInner && holds(other, one)))
      .map((other) => `${one.name} touches ${other.name}`),
  ]);
}

describe('the map of apply-journey', () => {
  const scenario = shipped('apply-journey');
  const films: Film[] = [];
  beforeAll(async () => {
    const player = new InProcessPlayer();
    await player.load({ scenario, seed: scenario.seed, actions: [] });
    for (const step of scenario.lesson.keys())
      films.push(new Film((await player.query('scene', { step })) ?? expect.fail('no scene'), 0));
  }, 60_000);
  const stageOf = (width: number, height: number) => ({
    size: { width, height },
    room: sharesOf({ width, height }, 'below').room,
  });
  const endOf = (step: number, stage = stageOf(1366, 526), lang: Lang = 'en') => {
    const { objects, at } =
      films[step - 1]?.shot(Number.POSITIVE_INFINITY) ?? expect.fail('no step');
    const show = new Set(scenario.lesson[step - 1]?.scene?.show);
    return layoutJourney({
      ...PLAIN,
      ...stage,
      world: readCluster(objects),
      now: at,
      show,
      texts: texts[lang],
    });
  };

  test('a request stands in the gate until it is answered', () => {
    expect(read(endOf(1), 'held')).toEqual(['Deployment']);
    expect(read(endOf(3), 'held')).toEqual([]);
  });

  test('what is stored stands by etcd, and the container on its node only when it is there', () => {
    expect(read(endOf(2), 'record')).toEqual(['Deployment | web']);
    expect(read(endOf(3), 'record')).toEqual(['Deployment | web', 'no pod yet']);
    expect(read(endOf(4), 'record').slice(1)).toEqual([
      expect.stringMatching(/^ReplicaSet \| web-/),
      'pod | Pending',
    ]);
    expect(read(endOf(6), 'record')[2]).toMatch(/^pod \| node-/);
    expect([6, 7].map((step) => read(endOf(step), 'pod ready'))).toEqual([[], ['container']]);
  });

  test('all but kubectl are seen to watch', () => {
    const looks = endOf(8).wires.map(({ look }) => look);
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
  ])('nothing clashes on a stage of %i×%i, nor beside the end', (width, height) => {
    for (const lang of LANGS) {
      for (const step of films.keys())
        expect(clashesOf(endOf(step + 1, stageOf(width, height), lang))).toEqual([]);
      expect(clashesOf(endOf(8, besideEnd({ width, height }, 'below'), lang))).toEqual([]);
    }
  });
});

describe('the map in Explore', () => {
  const containers = [{ name: 'web', image: 'nginx:1', resources: { requests: { cpu: '1500m' } } }];
  const full = new KubeCluster({
    cluster: { nodes: 3 },
    objects: [web(7, '', { containers })],
    ready: 12,
  });
  const mapOf = (
    { world, spec }: KubeCluster,
    size = { width: 752, height: 640 },
    lang: Lang = 'en',
  ) => {
    const seen = observe(world, world.at, () => undefined, {
      cluster: spec,
      parts: partsFor(spec),
      cuts: [],
    });
    return layoutCluster({
      ...PLAIN,
      world: readCluster(seen),
      now: world.at,
      size,
      texts: texts[lang],
      said: exploreTexts[lang],
    });
  };

  test('everybody says how things stand', () => {
    const map = mapOf(full);
    expect(read(map, 'box')).toEqual([
      'kubectl',
      'controllers | web: 7 wanted, 6 ready',
      'scheduler | 1 pod Pending',
    ]);
    expect(read(map, 'machine')[0]).toBe('node-a | 1 CPU free');
    expect(map.words[1]?.text).toContain(`${read(map, 'leads')} leads, revision `);
  });

  test('a taint is seen, and so are waiting pods that find no room', () => {
    const cluster = full.fork();
    cluster.ask('PATCH', '/api/v1/nodes/node-a', {
      spec: { taints: [{ key: 'team', effect: 'NoSchedule' }] },
    });
    cluster.act({ do: 'apply', objects: [web(12, '', { containers })] } as never);
    cluster.for(2);
    for (const width of [752, 480, 358]) {
      const map = mapOf(cluster, { width, height: 500 });
      expect(read(map, 'tainted')).toEqual(['node-a | tainted']);
      expect(map.words.map(({ text }) => text)).toContain(`+${12 - marked(map, 'pod').length}`);
      expect(clashesOf(map)).toEqual([]);
    }
  });

  test('a pod is as wide as its request, also while it waits', () => {
    const map = mapOf(full);
    const shares = marked(map, 'pod').map(
      ({ width }) => width / (marked(map, 'machine')[0]?.width ?? 0),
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
  ])('nothing clashes in %i×%i', (width, height) => {
    for (const lang of LANGS) expect(clashesOf(mapOf(full, { width, height }, lang))).toEqual([]);
  });

  test.each(['node-b', 'scheduler', 'e2'])(
    'it is seen that %s is cut off, and nobody else',
    (target) => {
      const cluster = full.fork();
      cluster.act({ do: 'isolate', target } as never);
      cluster.for(3);
      expect(marked(mapOf(cluster), 'severed').map(({ label }) => label)).toEqual([
        `${target} is cut off`,
      ]);
    },
  );

  test('what the scheduler is told of a pod names the node as soon as it has one', () => {
    const cluster = new KubeCluster({ ready: 8 });
    cluster.act({ do: 'apply', objects: [web(1)] } as never);
    const told = new Set<string>();
    cluster.untilTrue(() => {
      for (const text of read(mapOf(cluster), 'capsule of-scheduler'))
        if (text.startsWith('pod')) told.add(text);
      return told.size === 2;
    }, 2);
    expect([...told]).toEqual(['pod, no node', 'pod, node-a']);
  });

  test('the lesson’s challenge: without a scheduler a new pod is made, and gets no node', () => {
    const cluster = new KubeCluster({ objects: [web(1)], ready: 8 });
    cluster.act({ do: 'crash', target: 'scheduler', signal: 'KILL' } as never);
    cluster.ask(
      'DELETE',
      `/api/v1/namespaces/default/pods/${cluster.stored('/registry/pods/')[0]?.metadata.name}`,
    );
    cluster.for(8);
    expect(marked(mapOf(cluster), 'pod').map(({ look }) => look)).toEqual(['pod pending']);
    expect(read(mapOf(cluster), 'box of-scheduler')).toEqual(['scheduler | stopped']);
  });
});

test('home’s command names a pod that is there, with another seed too', () => {
  const scenario = { ...shipped('replicas-heal'), seed: 7 };
  const { command, objects } =
    openingOf(scenario, partsFor(scenario.cluster)) ?? expect.fail('nothing is typed');
  const pods = readCluster(objects).pods.filter(({ isEnding }) => !isEnding);
  expect(pods.map(({ name }) => `kubectl delete pod ${name}`)).toContain(command);
});
