/** At any size, what a figure draws and what it says it leaves out add up to what there is. */

import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, test } from 'vitest';
import { layoutStoresFigure } from '../../../../src/views/databases/stores/layoutStoresFigure';
import { area } from '../../../../src/viz/geometry';
import { contains } from '../../../support/geometry';
import { nightlyUnless } from '../../../support/nightly';
import {
  apply,
  createObject,
  createWorkload,
  listNames,
  playCloud,
  playGate,
  playGrowth,
  playSteps,
  playWrites,
  type Stop,
} from './lessonRuns';
import { countOmitted, drawStop, listKind, type Picture, readPods } from './picture';

// happy-dom keeps its elements until the event loop turns.
afterEach(() => setImmediate());

/** Returns the English pictures of a laptop and a phone, after checking their geometry and a Korean one's. */
async function drawChecked(stop: Stop, show: string[], figure?: string): Promise<Picture[]> {
  const pictures = [];
  for (const [screen, lang] of [
    ['laptop', 'en'],
    ['phone', 'en'],
    ['phone', 'ko'],
  ]) {
    const picture = await drawStop(stop, { screen, lang, show, figure });
    expect.soft(picture.problems, `${show} on a ${screen}, ${lang}`).toEqual([]);
    if (lang === 'en') pictures.push(picture);
  }
  return pictures;
}

function countAll(picture: Picture, kind: string): number {
  return listKind(picture, kind).length + countOmitted(picture, kind);
}

function listEntities({ things }: Picture, prefix: string) {
  return things.filter(({ entity }) => entity.startsWith(prefix));
}

for (const nodes of [1, 2, 3, 4, 5, 6, 7]) {
  const counts = [0, 4, 9, 22];

  test(`a chain accounts for its pods on ${nodes} nodes`, nightlyUnless(nodes === 7), async () => {
    for (const [i, stop] of playGrowth('owners', nodes, counts).entries()) {
      for (const picture of await drawChecked(stop, ['owner', 'chain', 'pods', 'news', 'images'])) {
        expect(countAll(picture, 'pod')).toBe(counts[i]);
        expect(countAll(picture, 'node')).toBe(Math.min(nodes, counts[i]));
      }
      for (const picture of await drawChecked(stop, ['wanted', 'nodes', 'pods'], 'replicas')) {
        const [pods, hosts] = [listKind(picture, 'pod'), listKind(picture, 'node')];
        expect([pods.length, hosts.length]).toEqual([counts[i], nodes]);
        // Fewer pods may stand in a row above their nodes.
        if (counts[i] < 9) continue;
        expect(pods.map((pod) => hosts.find((host) => contains(host, pod))?.text ?? '')).toEqual(
          pods.map(({ entity }) => stop.frame.objects.get(entity).node),
        );
      }
      for (const picture of await drawChecked(stop, ['wanted', 'pods'], 'replicas'))
        expect(listKind(picture, 'pod')).toHaveLength(counts[i]);
    }
  });

  test(
    `placement accounts for ${nodes} full nodes and a queue`,
    nightlyUnless(nodes === 4),
    async () => {
      const pods = 6 * nodes + 12;
      const [stop] = playGrowth('placement', nodes, [pods]);
      for (const layer of ['message', 'zones', 'use', 'memory', 'schedulers'])
        for (const picture of await drawChecked(stop, [
          'nodes',
          'waiting',
          'pods',
          'verdicts',
          layer,
        ])) {
          expect(countAll(picture, 'pod') + countOmitted(picture, 'waiting pod'), layer).toBe(pods);
          expect(countAll(picture, 'node'), layer).toBe(nodes);
          // Above a narrow node, the verdict names the resource, and the node has the amount.
          expect(picture.text, layer).toMatch(
            new RegExp(`only 0\\.4|filter result|^(CPU ){${nodes}}.*0\\.4 free`),
          );
        }
    },
  );

  test(
    `the cloud accounts for ${nodes + 4} Services and claims`,
    nightlyUnless(nodes === 3),
    async () => {
      const show = ['machines', 'routes', 'loadBalancers', 'volumes', 'calls'];
      for (const picture of await drawChecked(playCloud(nodes, nodes + 4), show)) {
        const balancers = listEntities(picture, 'service/').length;
        expect(balancers + countOmitted(picture, 'load balancer')).toBe(nodes + 4);
        const disks = listEntities(picture, 'disk/').map(({ text }) =>
          Number(/^[+×]?(\d+)/.exec(text)?.[1] ?? 1),
        );
        expect(disks.reduce((sum, count) => sum + count, countOmitted(picture, 'disk'))).toBe(
          nodes + 4,
        );
      }
    },
  );

  test(`a ring of ${nodes} accounts for four keys`, nightlyUnless(nodes === 3), async () => {
    for (const picture of await drawChecked(playWrites(nodes, 4), [
      'members',
      'clients',
      'values',
    ])) {
      expect(new Set(picture.text.match(/c\d=v/g)).size + countOmitted(picture, 'key')).toBe(4);
      expect(listEntities(picture, 'client/')).toHaveLength(4);
    }
  });
}

test('a ring of three has room for two keys', async () => {
  for (const { text } of await drawChecked(playWrites(3, 2), ['members', 'clients', 'values']))
    expect(text.match(/c\d=v/g)).toHaveLength(6);
});

test('many pods of a StatefulSet read in order, each with its node', async () => {
  const spec = { replicas: 12, serviceName: 'db', podManagementPolicy: 'Parallel' };
  const [stop] = playSteps('owners', { nodes: 3 }, [
    [apply(createWorkload('StatefulSet', 'db', spec))],
  ]);
  const expected = listNames('db-', 12).map(
    (name) => `${name} ${stop.frame.objects.get(`pod/default/${name}`).node}`,
  );
  for (const picture of await drawChecked(stop, ['owner', 'chain', 'pods']))
    expect(readPods(picture)).toEqual(expected);
});

test('a chain sums up the images of pods that are too small to show them', async () => {
  const [stop] = playGrowth('owners', 3, [22]);
  for (const { text } of await drawChecked(stop, ['owner', 'chain', 'pods', 'images']))
    expect(text).toMatch(/: 22 pods/);
});

test('a grid of nodes accounts for their labels', async () => {
  const labels = { disk: 'ssd', rack: 'r1', team: 'a' };
  const nodes = listNames('n', 5).map((name) => ({ name, labels }));
  const [stop] = playSteps('placement', { nodes }, [[]], 1);
  for (const picture of await drawChecked(stop, ['nodes', 'labels'])) {
    expect(picture.text).toContain('disk: ssd');
    expect(listKind(picture, 'tag').length + countOmitted(picture, 'label')).toBe(15);
  }
});

test('the gate counts further bindings and pods, and names them on a click', async () => {
  const stop = playGate(5);
  for (const picture of await drawChecked(stop, ['stations', 'request', 'bindings']))
    expect(listEntities(picture, 'grant-').length / 3 + countOmitted(picture, 'binding')).toBe(5);
  const viewing = { screen: 'desktop', show: ['stations', 'accounts'] };
  expect(listEntities(await drawStop(stop, { ...viewing, lang: 'en' }), 'omissions')).toMatchObject(
    [
      {
        text: 'Not shown: 3 pods',
        label: 'The picture has no room for: 3 pods (dev2, dev3, dev4)',
      },
    ],
  );
  expect((await drawStop(stop, { ...viewing, lang: 'ko' })).text).toContain('생략: 파드 3개');
});

test('a ring counts the writes before the last two of its logs', async () => {
  for (const picture of await drawChecked(playWrites(3, 5), ['members', 'logs'])) {
    expect(new Set(picture.text.match(/c\d=v/g)).size).toBe(2);
    expect(countOmitted(picture, 'earlier write')).toBe(3);
  }
});

test('a pod shows the label that selects it, and the others are counted', async () => {
  const template = {
    metadata: { labels: { access: 'open', app: 'web', tier: 'front' } },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  };
  const set = createWorkload('ReplicaSet', 'web', { replicas: 2, template });
  const [stop] = playSteps('replicas', { nodes: 1 }, [[apply(set)]]);
  for (const picture of await drawChecked(stop, ['wanted', 'pods', 'labels'])) {
    expect(readPods(picture).filter((text) => text.includes('app=web'))).toHaveLength(2);
    expect(listEntities(picture, 'omissions')[0].label).toContain(
      '2 labels (access=open, tier=front)',
    );
  }
});

test.each([7, 16])('placement names %i narrow nodes, or counts the names', async (nodes) => {
  const [stop] = playGrowth('placement', nodes, [7]);
  for (const layer of ['zones', 'schedulers'])
    for (const picture of await drawChecked(stop, ['nodes', 'pods', layer])) {
      const named = listKind(picture, 'node').filter(({ text }) => text !== '');
      expect(named.length + countOmitted(picture, 'node name'), layer).toBe(nodes);
      if (nodes === 7) expect(new Set(picture.text.match(/node-[a-g]/g)).size, layer).toBe(7);
    }
});

test('a click on a pod too small for a block selects that pod', async () => {
  const pod = createObject('Pod', 'tiny', { containers: [{ name: 'c', image: 'nginx' }] });
  const [stop] = playSteps('placement', { nodes: 2 }, [[apply(pod)]]);
  for (const picture of await drawChecked(stop, ['nodes', 'pods']))
    expect(listKind(picture, 'pod').map(({ entity }) => entity)).toEqual(['pod/default/tiny']);
});

test('a full gate counts its evidence, and shows it for a selected stage', async () => {
  const stop = playGate(5);
  const viewing = { screen: 'phone', lang: 'en', show: ['stations', 'request', 'bindings'] };
  for (const layers of [['bindings'], ['bindings', 'filled'], ['file', 'token-auth-file']]) {
    const [laptop, phone] = await drawChecked(stop, ['stations', 'request', ...layers]);
    for (const picture of [laptop, phone])
      expect(countOmitted(picture, 'request detail') > 0, `${layers}`).toBe(
        listEntities(picture, 'evidence-').length === 0,
      );
  }
  expect(countOmitted(await drawStop(stop, viewing), 'request detail')).toBeGreaterThan(0);
  const selected = await drawStop(stop, { ...viewing, selection: 'station-authorization' });
  expect(listEntities(selected, 'evidence-')).not.toEqual([]);
  expect(selected.problems).toEqual([]);
});

function playStores(laneCount: number, nodes: number, workload: object, more = {}): Stop {
  const lanes = listNames('a', laneCount).map((name) => ({ name, preset: 'cassandra-one' }));
  const lab = { nodes, lanes, workload: { every: '1s', ...workload }, ...more };
  return playSteps('stores', { lab }, [[]], 1)[0];
}

test('of five readers, a store draws the one at each end, and names the others', async () => {
  const stop = playStores(1, 5, { readers: ['n1', 'n2', 'n3', 'n4', 'n5'] });
  for (const picture of await drawChecked(stop, ['readers'])) {
    const readers = picture.things.filter(({ text }) => text.includes('get x'));
    expect(readers.map(({ label }) => label.match(/n\d/)[0])).toEqual(['n1', 'n5']);
    expect(listEntities(picture, 'omissions')[0].label.match(/n\d/g)).toEqual(['n2', 'n3', 'n4']);
  }
});

test.each([
  [1, 7],
  [2, 3],
  [2, 5],
])('%i stores of %i nodes account for the clients of each layer', async (lanes, nodes) => {
  const stop = playStores(lanes, nodes, { reads: 0, readers: ['n2'] });
  for (const [layers, clients] of [
    [[], 0],
    [['readers'], 1],
    [['writers'], nodes - 1],
    [['readers', 'writers'], nodes],
  ])
    for (const picture of await drawChecked(stop, ['names', 'values', 'answers', ...layers]))
      expect(countAll(picture, 'client'), `${layers}`).toBe(lanes * clients);
});

test('two sites with a workload account for an inner reader', async () => {
  const sites = [
    { en: 'Seoul', ko: '서울' },
    { en: 'Paris', ko: '파리' },
  ];
  const stop = playStores(1, 3, { readers: ['n2'] }, { sites, regions: [['n1', 'n2'], ['n3']] });
  for (const picture of await drawChecked(stop, ['readers']))
    expect(countAll(picture, 'client')).toBe(1);
});

test.each([
  [3, 3],
  [4, 5],
  [3, 7],
])('a phone pages through %i stores of %i nodes, with labels of 12 px', async (lanes, nodes) => {
  const stop = playStores(lanes, nodes, { reads: 0, readers: ['n2'] });
  const show = ['names', 'values', 'answers', 'readers', 'writers'];
  for (const lang of ['en', 'ko']) {
    const picture = await drawStop(stop, { screen: 'phone', lang, show });
    expect(picture.problems).toEqual([]);
    expect(listEntities(picture, 'next-stores')).toHaveLength(1);
  }
  const input = {
    instant: stop.frame,
    bounds: area(6, 0, 358, 328),
    show: new Set(show),
    arrivedMessages: [],
    variant: 'article',
    lang: 'en',
  };
  const keys = [0, 1, 2].flatMap((turns) =>
    layoutStoresFigure(input, turns).marks.map(({ key }) => key),
  );
  expect(new Set(keys.filter((key) => key.endsWith(' title'))).size).toBe(lanes);
});

test('etcd shows a stored Deployment in a low map', async () => {
  const [stop] = playSteps('cluster', { nodes: 2 }, [
    [apply(createWorkload('Deployment', 'web', {}))],
  ]);
  for (const picture of await drawChecked(stop, ['apiserver', 'etcd', 'place', 'controllers']))
    expect(listKind(picture, 'object').map(({ text }) => text)).toContain('Deployment web');
});
