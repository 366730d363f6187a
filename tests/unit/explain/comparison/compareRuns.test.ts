import { afterAll, describe, expect, it } from 'vitest';
import { compareRuns } from '../../../../src/explain/comparison/compareRuns';
import type { History } from '../../../../src/player/history';
import { createHistory } from '../../../support/components';
import { branch } from '../../../support/gestures';
import { webAutoscaler, webDeployment } from '../../../support/kubeCluster';
import { writeManyApps } from '../../../support/manyApps';
import { NIGHTLY, nightlyUnless } from '../../../support/nightly';
import { listSeeds } from '../../../support/seeds';
import { findFalseClauses, findUntoldShortage } from './claimChecks';
import {
  type Compared,
  compare,
  compareAction,
  compareNamed,
  playUntil,
  readAction,
  readSource,
  type Written,
} from './comparedRuns';

interface Setting {
  readonly source: string | object;
  readonly seconds: number;
  readonly picture: string;
}

const pod = (name: string, spec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name, image: 'nginx' }], ...spec },
});
const off = (target: string) => ({ do: 'crash', target, signal: 'KILL' });
const atFifteen = (action: object, cluster: object = {}, objects: object[] = []): Setting => ({
  source: {
    until: '20s',
    cluster: { nodes: 1, etcd: { members: 1 }, ...cluster },
    objects,
    timeline: [{ at: '15s', ...action }],
  },
  seconds: 12,
  picture: 'cluster',
});

const SHOP: Setting = { source: 'try-cluster', seconds: 22, picture: 'cluster' };
const RING: Setting = { source: 'try-election', seconds: 3, picture: 'raft' };
const STORES: Setting = { source: 'try-partition', seconds: 3, picture: 'cap' };
const MANY_APPS: Setting = {
  source: JSON.parse(writeManyApps(6, 4)),
  seconds: 30,
  picture: 'cluster',
};
const NEW_POD = { ...atFifteen({ do: 'apply', objects: [pod('new')] }), picture: 'placement' };

/** A comparison leaves its runs as they were, so the tests of a setting share one. */
const runs = new Map<string, History>();
afterAll(() => runs.clear());

function play({ source, seconds }: Setting, seed?: number): History {
  const key = JSON.stringify([source, seconds, seed]);
  const { scenario } = readSource(source);
  const input = { scenario, seed: seed ?? scenario.seed, actions: [] };
  const run = runs.get(key) ?? playUntil(input, seconds * 1e6);
  runs.set(key, run);
  return run;
}

async function ask(setting: Setting, written: Written, seed?: number): Promise<Compared> {
  const action = readAction(readSource(setting.source), written);
  return compareAction(play(setting, seed), setting.seconds * 1e6, action, setting.picture);
}

async function expectTrueSentence(setting: Setting, written: Written, kind: string, words: RegExp) {
  const compared = await ask(setting, written);
  expect(compared.difference.sentence.en).toMatch(words);
  expect(compared.difference.kind).toBe(kind);
  expect(findFalseClauses(compared)).toEqual([]);
}

function askDuringWrite(target: string, getTime: (write) => number): Promise<Compared> {
  const setting = { source: 'log-replication', seconds: 5, picture: 'ring' };
  const run = play(setting);
  const write = run.latestWorld.entities.get('client/writer').state.done.at(-1);
  return compareAction(
    run,
    getTime(write),
    readAction(readSource(setting.source), off(target)),
    'ring',
  );
}

describe('the consequence of an action', () => {
  it('is said in both languages, and ringed on both sides', async () => {
    const { difference } = await ask(NEW_POD, 'taint node node-a gpu=true:NoSchedule');
    expect(difference.sentence).toEqual({
      en: 'With your taint, no node takes the pod new. Without it, new runs on node-a.',
      ko: '이 테인트가 있으면 new 파드를 받아 주는 노드가 없어요. 테인트가 없으면 new 파드가 node-a에서 실행돼요.',
    });
    expect(difference.highlights.own[0]).toEqual(['pod/default/new']);
    expect(difference.highlights.other[0]).toEqual(['pod/default/new']);
    expect(difference.until).toBeNull();
  });

  it('is what a deletion does for another pod, and not that the deleted one is gone', async () => {
    const large = (name: string) =>
      pod(name, { containers: [{ name, image: 'nginx', resources: { requests: { cpu: '3' } } }] });
    const cluster = { nodes: [{ name: 'node-a', cpu: 4 }] };
    const full = atFifteen({ do: 'apply', objects: [large('new')] }, cluster, [large('old')]);
    const words = /new runs on node-a\. Without it, no node takes the pod new/;
    await expectTrueSentence({ ...full, seconds: 17 }, 'delete pod old', 'pods', words);
  });

  it.each([
    ['e1', 1_000, /x=1 at e1 gets no OK and is not committed\. Without it, .* succeeds/],
    ['e1', 10_000, /x=1 at e1 gets no OK, yet is committed\. Without it, .* succeeds/],
    ['e2', 3_000, /x=1 at e1 takes \d+ ms/],
  ])('is the fate of a write, if %s stops %i µs after it', async (target, micros, words) => {
    const compared = await askDuringWrite(target, ({ sentAt }) => sentAt + micros);
    expect(compared.difference.sentence.en).toMatch(words);
    expect(findFalseClauses(compared)).toEqual([]);
  });

  it('says that a write survives a leader that has sent its OK', async () => {
    const compared = await askDuringWrite('e1', ({ answeredAt }) => answeredAt - 1);
    expect(compared.difference.sentence.en).toMatch(/e1 leads\. The write x=1 is committed either/);
    expect(findFalseClauses(compared)).toEqual([]);
  });

  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'data' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  };
  const expose = {
    do: 'kubectl',
    command: 'kubectl expose deployment web --port=80 --type=LoadBalancer',
  };
  const put = { do: 'put', client: 'you', member: 'leader', key: 'x', value: '2' };
  const cases: readonly [Setting, Written, string, RegExp][] = [
    [SHOP, 'delete service shop', 'users', /every request to shop fails\. .* are served/],
    [SHOP, off('etcd'), 'outage', /accepts no changes.*Users are served either way/],
    [SHOP, off('scheduler'), 'direct', /the scheduler is off\. Nothing comes of it/],
    [SHOP, 'drain node-a --ignore-daemonsets', 'placement', /shop has no pod on node-a/],
    [
      SHOP,
      { do: 'delete', object: 'pod', selector: 'app=shop', first: 1 },
      'pods',
      /2 ready pods for [\d.]+ s/,
    ],
    [
      SHOP,
      'set image deployment/shop *=nginx:1.28',
      'version',
      /runs nginx:1\.28\. .*runs nginx\./,
    ],
    [
      SHOP,
      'set image deployment/shop *=nginx:broken',
      'pods',
      /1 pod of shop is not ready because the kubelet cannot pull an image\./,
    ],
    [SHOP, 'create configmap mode', 'object', /ConfigMap mode exists/],
    [SHOP, 'get pods --as=bob', 'request', /rejected \(Forbidden\)/],
    [RING, off('leader'), 'leader', /no leader for [\d.]+ s, then another member leads/],
    [RING, put, 'value', /etcd holds x=2\. .*no key x/],
    [STORES, { do: 'isolate', target: 'n1' }, 'leader', /another node leads etcd/],
    [
      atFifteen(expose, { cloud: {} }, [webDeployment(1)]),
      off('cloud-controller-manager'),
      'cloud',
      /web has no load balancer/,
    ],
    [
      atFifteen({ do: 'apply', objects: [claim] }, { cloud: {}, storage: 'csi' }),
      'create quota none --hard=persistentvolumeclaims=0',
      'request',
      /rejected \(Forbidden\).*succeeds/,
    ],
    [
      atFifteen({ do: 'kubectl', command: 'true' }, { cloud: {}, storage: 'csi' }, [claim]),
      'delete pvc data',
      'volume',
      /no claim data/,
    ],
    [atFifteen({ do: 'kubectl', command: 'true' }), off('node-a'), 'node', /node-a is NotReady/],
    [NEW_POD, 'create job once --image=busybox -- sleep 3', 'pods', /once has completed/],
  ];
  for (const [setting, written, kind, words] of cases)
    it(`${JSON.stringify(written)} is about ${kind}`, () =>
      expectTrueSentence(setting, written, kind, words));

  it('is awaited through a lost node’s grace period and its pods’ toleration', async () => {
    const setting = atFifteen({ do: 'kubectl', command: 'true' }, { nodes: 2 }, [webDeployment(2)]);
    const compared = await ask(setting, { do: 'isolate', target: 'node-a' });
    expect(compared.difference.sentence.en).toMatch(/web has \w+ ready pod for 5 min/);
    expect(compared.difference.settledAt).toBeGreaterThan(350e6);
    expect(findFalseClauses(compared)).toEqual([]);
  });

  it('includes how long the users of an app with many workloads fail', NIGHTLY, () =>
    expectTrueSentence(MANY_APPS, off('node-1'), 'users', /requests to storefront fail for \d+ s/),
  );

  it('says how long was compared if a countdown outlasts the cap', async () => {
    const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 3_600 }];
    const setting = atFifteen({ do: 'kubectl', command: 'true' }, {}, [pod('db', { tolerations })]);
    const { difference } = await ask(setting, 'taint node node-a a=b:NoExecute');
    expect(difference.sentence.en).toMatch(/Only \d+ s were compared\.$/);
  });
});

describe('a shortage is told whole', () => {
  const cluster = { nodes: 3, metrics: true };
  const scale = (replicas: number) => ({ do: 'scale', object: 'deployment/web', replicas });

  /** Compares a run that has all of these actions with one that has none. */
  async function tell(objects: object[], steps: readonly (readonly [number, Written])[]) {
    const source = readSource({ until: '45s', cluster, objects });
    const actions = steps.map(([seconds, it]) => ({
      at: seconds * 1e6,
      action: readAction(source, it),
    }));
    const from = actions[0].at;
    const other = playUntil({ scenario: source.scenario, seed: 1, actions: [] }, from);
    const own = branch(other, { ...other.input, actions }, from);
    const compared = await compareNamed(own, other, 'cluster', from);
    expect([...findFalseClauses(compared), ...findUntoldShortage(compared)]).toEqual([]);
    return compared.difference;
  }

  it('also for the time in which fewer pods were wanted', async () => {
    const { sentence } = await tell([webDeployment(3), webAutoscaler(3, 5)], [[40, scale(1)]]);
    expect(sentence.en).toBe('Try 2: web has 1 ready pod for 6.9 s. Try 1: web has 3 ready pods.');
  });

  it('with several dips', async () => {
    const steps = [
      [20, scale(2)],
      [23, scale(3)],
      [30, scale(2)],
      [35, scale(3)],
    ] as const;
    const { sentence, since, until } = await tell([webDeployment(3)], steps);
    expect(sentence).toEqual({
      en: 'Try 2: web has 2 ready pods for 10 s in total. Try 1: web has 3 ready pods.',
      ko: '시도 2: 모두 합쳐 10초 동안 준비된 web 파드가 2개예요. 시도 1: 준비된 web 파드가 3개예요.',
    });
    expect([since, until].map((at) => Math.round(at / 1e6))).toEqual([20, 36]);
  });

  it('with several levels', async () => {
    const steps = [
      [20, scale(2)],
      [24, scale(1)],
      [31, scale(3)],
    ] as const;
    const { sentence } = await tell([webDeployment(3)], steps);
    expect(sentence.en).toMatch(/^Try 2: web is short of ready pods for 12 s\./);
  });
});

describe('a run that settles first', () => {
  it('is followed further, so that what happens late in both is no difference', async () => {
    const containers = [{ name: 'late', image: 'busybox', command: ['sleep', '45'] }];
    const late = pod('late', { containers, restartPolicy: 'Never', nodeName: 'node-b' });
    const setting = atFifteen({ do: 'kubectl', command: 'true' }, { nodes: 2 }, [late]);
    await expectTrueSentence(setting, off('node-a'), 'node', /node-a is NotReady/);
  });

  it('gives the same result however far the runs had been computed', async () => {
    const { own, other, from, difference } = await ask(SHOP, 'delete pods -l app=shop');
    const [ownAhead, otherAhead] = [own, other].map(({ input }) => playUntil(input, 60e6));
    const sides = { kind: 'action', action: own.input.actions[0] } as const;
    expect(await compareRuns(ownAhead, otherAhead, { from, sides, picture: 'cluster' })).toEqual(
      difference,
    );
  });
});

describe('a harmless action', () => {
  // Pods are placed, rolled out and served meanwhile, so shifted random draws have every chance.
  const busy: Setting = {
    ...SHOP,
    seconds: 9.9,
    source: {
      ...readSource('try-cluster').document,
      timeline: [
        ...readSource('try-cluster').document.timeline,
        {
          at: '20s',
          do: 'setImage',
          object: 'deployment/shop',
          container: '*',
          image: 'nginx:1.28',
        },
      ],
    },
  };
  for (const [index, seed] of listSeeds(12).entries())
    it(`has no consequence with seed ${seed}`, nightlyUnless(index === 0), async () => {
      const sentences = [
        await ask(busy, 'get pods', seed),
        await ask({ ...busy, seconds: 20.1 }, 'label node node-a team=a', seed),
        await ask(RING, { do: 'get', client: 'you', member: 'follower', key: 'x' }, seed),
      ].map(({ difference }) => difference.sentence.en);
      expect(sentences).toEqual([
        'Your command makes no difference here: both runs behave the same.',
        'Only your label itself differs: node-a has the label team=a. Nothing comes of it here.',
        expect.stringMatching(/^The read of x at e\d finds no value\. Nothing else differs\.$/),
      ]);
    });
});

describe('the sides', () => {
  it('swap if the action was removed', async () => {
    const { own, other, from } = await ask(NEW_POD, 'cordon node-a');
    const sides = { kind: 'removed', action: own.input.actions[0] } as const;
    const compared = await compare(other, own, { from, sides, picture: 'placement' });
    expect(compared.difference.sentence.en).toBe(
      'Without your cordon, new runs on node-a. With it, no node takes the pod new.',
    );
    expect(findFalseClauses(compared)).toEqual([]);
  });

  it('may be two scenarios, in which another pod’s name is no difference', async () => {
    const create = (replicas: number, seed: number) => {
      const cluster = { nodes: 1, etcd: { members: 1 } };
      const { scenario } = readSource({
        until: '10s',
        cluster,
        objects: [webDeployment(replicas)],
      });
      return createHistory({ scenario, seed, actions: [] });
    };
    const { difference } = await compareNamed(create(3, 1), create(2, 1), 'cluster');
    expect(difference.sentence.en).toBe(
      'Try 2: web has 3 ready pods. Try 1: web has 2 ready pods.',
    );
    expect(difference.action).toBeNull();
    expect((await compareNamed(create(2, 1), create(2, 7), 'cluster')).difference.kind).toBe(
      'none',
    );
  });

  it('stay as they were, and an abandoned comparison has no result', async () => {
    const history = play(RING);
    const { length, input } = history;
    const action = { at: 3e6, action: readAction(readSource(RING.source), off('leader')) };
    const request = { from: 3e6, sides: { kind: 'action', action }, picture: 'raft' } as const;
    expect(await compareRuns(history, history, request, () => true)).toBeNull();
    await compareRuns(history, history, request);
    expect([history.length, history.input]).toEqual([length, input]);
  });
});

describe('a key with dots', () => {
  const config = {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'app' },
    data: { 'app.properties': 'a' },
  };
  const setting = {
    ...atFifteen({ do: 'apply', objects: [pod('new')] }, {}, [config]),
    seconds: 8,
  };
  it.each([
    ['label configmap app app.kubernetes.io/name=x', /the label app\.kubernetes\.io\/name=x/],
    ['label ns default pod-security.kubernetes.io/warn=baseline', /the label pod-security\./],
    [`patch configmap app -p '{"data":{"app.properties":"b"}}'`, /has app\.properties: b/],
  ])('is compared and named whole after %s', async (command, words) => {
    expect((await ask(setting, command)).difference.sentence.en).toMatch(words);
  });
});

it('the sentence is about what the picture on screen shows', async () => {
  const scaling = { do: 'scale', object: 'deployment/shop', replicas: 0 };
  const tell = async (picture) => (await ask({ ...SHOP, picture }, scaling)).difference.sentence.en;

  expect(await tell('placement')).toMatch(/shop has no pod/);
  expect(await tell('services')).toMatch(/every request to shop fails/);
});

describe('an app with several pods', () => {
  const withApp = (kind: string, spec: object): Setting => {
    const labels = { app: 'db' };
    const template = {
      metadata: { labels },
      spec: { containers: [{ name: 'db', image: 'nginx' }] },
    };
    const app = {
      apiVersion: 'apps/v1',
      kind,
      metadata: { name: 'db' },
      spec: { selector: { matchLabels: labels }, template, ...spec },
    };
    return {
      source: { until: '30s', cluster: { nodes: 2, etcd: { members: 1 } }, objects: [app] },
      seconds: 25,
      picture: 'cluster',
    };
  };

  it.each([
    [1, 4, /db has 4 ready pods. Without it, db has 1 ready pod/],
    [3, 1, /db has 1 ready pod. Without it, db has 3 ready pods/],
    [1, 2, /db-1 runs on/],
  ])('is counted when its StatefulSet goes from %i to %i', async (from, replicas, sentence) => {
    const scaling = { do: 'scale', object: 'statefulset/db', replicas };
    const { difference } = await ask(withApp('StatefulSet', { replicas: from }), scaling);

    expect(difference.sentence.en).toMatch(sentence);
  });

  it.each([
    ['delete pod -l app=db', /, db (lacks|has|is)/],
    ['delete sts db', /, db has no pod/],
  ])('is named as a whole after %s', async (line, sentence) => {
    const command = { do: 'kubectl', command: `kubectl ${line}` };
    const { difference } = await ask(withApp('StatefulSet', { replicas: 3 }), command);

    expect(difference.sentence.en).toMatch(sentence);
  });

  it.each([1, 3])('has the downtime of %i told before its new image', async (replicas) => {
    const setting = withApp('Deployment', { replicas, strategy: { type: 'Recreate' } });
    const release = { do: 'setImage', object: 'deployment/db', image: 'nginx:1.27' };

    expect((await ask(setting, release)).difference.sentence.en).toMatch(/db has no ready pod for/);
  });
});
