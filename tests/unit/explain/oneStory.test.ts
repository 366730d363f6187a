/** A button and the command that does the same tell the same consequences, and the same ending. */

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { mapNarrator } from '../../../src/explain/captions/map/narrator';
import { listCommandSteps } from '../../../src/explain/command-steps/commandSteps';
import { describeStep } from '../../../src/explain/command-steps/describeStep';
import { joinParts } from '../../../src/explain/wording/describeFact';
import { listCaptions, runTouches } from '../../support/captions';

const SHOP = 'deployment/shop';
const POD = 'shop-6b77cd899b-h8jm5';
const ACTION_SECOND = 32;

const typed = (command) => ({ do: 'kubectl', command: `kubectl ${command}` });
const off = (target) => ({ do: 'crash', target });
const scale = (replicas) => [
  { do: 'scale', object: SHOP, replicas },
  `scale ${SHOP} --replicas=${replicas}`,
];
const remove = (object) => [{ do: 'delete', object }, `delete ${object}`];
const setImage = (image) => [
  { do: 'setImage', object: SHOP, image },
  `set image ${SHOP} '*=${image}'`,
];
const drain = (node) => [
  { do: 'drain', node, ignoreDaemonSets: true },
  `drain ${node} --ignore-daemonsets`,
];
const taint = (change) => [
  { do: 'taint', node: 'node-a', changes: [change] },
  `taint node node-a ${change}`,
];
const create = (object, command) => [{ do: 'apply', objects: [object] }, command];
const createPod = (image) =>
  create(
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'solo' },
      spec: { containers: [{ name: 'solo', image }] },
    },
    `run solo --image=${image}`,
  );
const expose = [
  { do: 'expose', object: SHOP, service: 'outlet', port: 80, type: 'LoadBalancer' },
  `expose ${SHOP} --name=outlet --port=80 --type=LoadBalancer`,
];
const JOB_POD = {
  restartPolicy: 'Never',
  containers: [{ name: 'report', image: 'busybox', command: ['sleep', '5'] }],
};
const createJob = create(
  {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'report' },
    spec: { template: { spec: JOB_POD } },
  },
  'create job report --image=busybox -- sleep 5',
);
const STATEFUL_SET = {
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  metadata: { name: 'db' },
  spec: {
    selector: { matchLabels: { app: 'db' } },
    template: {
      metadata: { labels: { app: 'db' } },
      spec: { containers: [{ name: 'db', image: 'nginx' }] },
    },
  },
};
const WITH_DB = [{ do: 'apply', objects: [STATEFUL_SET] }];

/** A name, the button's action, the command, a pattern for the ending, and earlier actions. */
const CASES = [
  ['one more pod', ...scale(4), /works, and 4 pods are Ready/],
  ['three more pods', ...scale(6), /works, and 6 pods are Ready/],
  ['one pod fewer', ...scale(2), /works, and 2 pods are Ready/],
  ['no pods', ...scale(0), /has no pod to run/],
  ['more pods than fit', ...scale(14), /2 pods stay Pending/],
  [
    'a deleted pod',
    ...remove(`pod/${POD}`),
    /A new pod has replaced the deleted one, so 3 are Ready/,
  ],
  [
    'three deleted pods',
    { do: 'delete', object: 'pods', selector: 'app=shop' },
    'delete pods -l app=shop',
    /3 new pods have replaced the deleted ones, so 3 are Ready/,
  ],
  ['a deleted ReplicaSet', ...remove('replicaset/shop-6b77cd899b'), /3 pods are Ready/],
  ['a deleted Deployment', ...remove(SHOP), /has no pod to run/],
  ['a deleted Service', ...remove('service/shop'), /Service shop does not exist/],
  [
    'a new image',
    ...setImage('nginx:1.28'),
    /The rollout is over, and 3 pods are Ready|3 pods are Ready/,
  ],
  [
    'a broken image',
    ...setImage('nginx:broken'),
    /new image cannot be pulled, so the rollout stops/,
  ],
  [
    'a rollback',
    { do: 'rollBack', object: SHOP },
    `rollout undo ${SHOP}`,
    /The rollout is over/,
    [setImage('nginx:broken')[0]],
  ],
  ['a cordon', { do: 'cordon', node: 'node-a' }, 'cordon node-a', /3 pods are Ready/],
  [
    'an uncordon',
    { do: 'uncordon', node: 'node-a' },
    'uncordon node-a',
    /4 pods are Ready/,
    [...['a', 'b', 'c'].map((node) => typed(`cordon node-${node}`)), scale(4)[0]],
  ],
  ['a drain', ...drain('node-a'), /has replaced the deleted one/],
  ['a NoSchedule taint', ...taint('gpu=true:NoSchedule'), /3 pods are Ready/],
  ['a NoExecute taint', ...taint('gpu=true:NoExecute'), /has replaced the deleted one/],
  [
    'a label',
    { do: 'label', node: 'node-a', changes: ['disk=ssd'] },
    'label node node-a disk=ssd',
    /3 pods are Ready/,
  ],
  ['a pod', ...createPod('nginx'), /4 pods are Ready/],
  [
    'a pod without its image',
    ...createPod('nginx:broken'),
    /cannot pull an image, so 1 pod is not Ready/,
  ],
  ['a Job', ...createJob, /3 pods are Ready/],
  ['a load balancer', ...expose, /3 pods are Ready/],
  [
    'a larger StatefulSet',
    { do: 'scale', object: 'statefulset/db', replicas: 2 },
    'scale statefulset/db --replicas=2',
    /5 pods are Ready/,
    WITH_DB,
  ],
  [
    'a smaller StatefulSet',
    { do: 'scale', object: 'statefulset/db', replicas: 0 },
    'scale statefulset/db --replicas=0',
    /3 pods are Ready/,
    WITH_DB,
  ],
  [
    'a new image for a paused Deployment',
    ...setImage('nginx:1.27'),
    /Deployment is paused/,
    [typed(`rollout pause ${SHOP}`)],
  ],
  [
    'scaling without the scheduler',
    ...scale(4),
    /scheduler is off, so 1 pod stays Pending/,
    [off('scheduler')],
  ],
  [
    'scaling without the controller manager',
    ...scale(4),
    /stays at 3 instead of 4/,
    [off('controller-manager')],
  ],
  [
    'a load balancer without its manager',
    ...expose,
    /address of outlet stays <pending>/,
    [off('cloud-controller-manager')],
  ],
  [
    'scaling beyond a quota',
    ...scale(4),
    /quota allows no more pods/,
    [typed('create quota q --hard=pods=3')],
  ],
  [
    'scaling onto cordoned nodes',
    ...scale(4),
    /are cordoned/,
    ['a', 'b', 'c'].map((node) => typed(`cordon node-${node}`)),
  ],
];

/** What a step tells of a request, a write or a pod's state, the story leaves to its picture. */
const CONSEQUENCES = new Set(
  `replicasCreated replicasDeleted statefulPodCreated jobPodsCreated daemonsCreated podsDeleted bound
  unschedulable preempted started evicted collected podsCollected jobCompleted jobFailed autoscaled
  balancerCreated balancerDeleted provisioned`.split(/\s+/),
);

const WITH_METRICS = readFileSync('public/examples/try-cluster.yaml', 'utf8').replace(
  'storage: csi',
  'metrics: true',
);

function play(earlier, action, scenario = 'try-cluster') {
  const before = earlier.map((other, i) => [22 + i, other]);
  return runTouches(scenario, [...before, [ACTION_SECOND, action]], 130);
}

function readStory(history) {
  const captions = listCaptions(mapNarrator, history).filter(({ at }) => at >= ACTION_SECOND * 1e6);
  const kinds = captions.flatMap(({ claim }) => /^fact\.(\w+)/.exec(claim?.key)?.[1] ?? []);
  const ending = captions.findLast(({ sentence }) => sentence).sentence.en;
  return {
    consequences: [...new Set(kinds.filter((kind) => CONSEQUENCES.has(kind)))].sort(),
    // Only the map has users to speak of.
    ending: ending.replace(/ (Users are served|Some requests fail|No user is served)\.$/, ''),
  };
}

function readSteps(history) {
  const [{ steps, ending }] = listCommandSteps(history, ACTION_SECOND * 1e6);
  const kinds = steps.flatMap(({ rows }) => rows.map(({ kind }) => kind));
  const context = { lang: 'en', lanes: [], podNames: new Map() };
  return {
    consequences: [...new Set(kinds.filter((kind) => CONSEQUENCES.has(kind)))].sort(),
    ending: ending?.en ?? joinParts(describeStep(steps.at(-1), context).sentence),
  };
}

describe('a story', () => {
  const web = (replicas) => [typed(`create deploy web --image=nginx --replicas=${replicas}`)];
  const scaleDb = (replicas) => ({ do: 'scale', object: 'statefulset/db', replicas });

  it.each([
    ['The StatefulSet controller created 3 pods in all.', WITH_DB, scaleDb(4)],
    ['The StatefulSet controller deleted 2 pods in all.', [...WITH_DB, scaleDb(3)], scaleDb(1)],
    ['The ReplicaSet controller created 3 pods in all.', web(6), taint('x=y:NoExecute')[0]],
    ['The ReplicaSet controller created 2 pods in all.', web(2), typed('delete pod -l app=web')],
    [undefined, [], scale(6)[0]],
    [undefined, [], setImage('nginx:1.27')[0]],
  ])('counts the pods that it has not told: %s', (total, earlier, action) => {
    const told = listCaptions(mapNarrator, play(earlier, action))
      .filter(({ at }) => at >= ACTION_SECOND * 1e6)
      .flatMap(({ sentence }) => (sentence?.en.endsWith(' in all.') ? sentence.en : []));

    expect(told).toEqual(total ? [total] : []);
  });

  const tell = (actions) =>
    listCaptions(mapNarrator, runTouches('try-cluster', [[22, WITH_DB[0]], ...actions], 130))
      .map(({ sentence }) => sentence?.en)
      .join(' ');

  it('counts a pod that is created twice under one name', () => {
    const story = tell([
      [35, scaleDb(5)],
      [38, typed('delete pod db-1')],
    ]);

    expect(story).toContain('The StatefulSet controller created 5 pods in all.');
  });

  it('credits the deletion of a lost node’s pod to the pod garbage collector alone', () => {
    const story = tell([
      [23, scaleDb(6)],
      [45, typed('delete node node-a')],
    ]);

    expect(story).toMatch(/The pod garbage collector removes db-\d/);
    expect(story).not.toContain('The StatefulSet controller deletes');
  });
});

describe('the steps of a command', () => {
  const tell = (history, second) =>
    listCommandSteps(history, second * 1e6)
      .flatMap(({ steps }) => steps)
      .map((step) => describeStep(step, { lang: 'en', lanes: [], podNames: new Map() }))
      .map(({ sentence }) => joinParts(sentence))
      .join(' ');

  it('count the endpoints up to the last pod', () => {
    const actions = [
      [22, typed('autoscale deploy/shop --min=1 --max=3 --cpu=50%')],
      [60, typed('scale deploy/shop --replicas=12')],
    ];

    expect(tell(runTouches(WITH_METRICS, actions, 100), 60)).toContain('Ready endpoints: 12.');
  });

  it('do not take a pod that is already gone for a problem', () => {
    const actions = [
      [22, WITH_DB[0]],
      [23, { do: 'scale', object: 'statefulset/db', replicas: 6 }],
      [45, typed('delete node node-a')],
    ];
    const steps = tell(runTouches('try-cluster', actions, 130), 45);

    expect(steps).toContain('The pod garbage collector removes');
    expect(steps).not.toContain('not found');
  });

  it('name each Deployment that stops short', () => {
    const history = play(
      [
        typed('create deploy web --image=nginx --replicas=2'),
        typed('create quota q --hard=pods=8'),
      ],
      typed('scale deploy/shop deploy/web --replicas=6'),
    );
    const { ending } = readSteps(history);

    expect(`${tell(history, ACTION_SECOND)} ${ending}`).toMatch(
      /the Deployment (shop|web) wants 6/,
    );
  });
});

describe('a button and its command', () => {
  it.each(CASES)('tell %s alike', (_, action, command, ending, earlier = []) => {
    const steps = readSteps(play(earlier, typed(command)));

    expect(readStory(play(earlier, action))).toEqual(steps);
    expect(steps.ending).toMatch(ending);
  });

  it.each([1, 8])('end alike after an autoscaler has answered a scaling to %i', (replicas) => {
    const earlier = [typed('autoscale deploy/shop --min=2 --max=5 --cpu=50%')];
    const [action, command] = scale(replicas);
    const steps = readSteps(play(earlier, typed(command), WITH_METRICS));

    expect(steps.consequences).toContain('autoscaled');
    // It returns to its highest recommendation of the last five minutes.
    expect(steps.ending).toMatch(/3 (pods )?are Ready/);
    expect(steps).toEqual(readStory(play(earlier, action, WITH_METRICS)));
  });

  it('wait for each further answer of an autoscaler', () => {
    const earlier = [
      typed('set resources deploy/shop --requests=cpu=100m'),
      typed('autoscale deploy/shop --min=1 --max=20 --cpu=50%'),
    ];
    const load = { do: 'load', label: 'app=shop', cpu: '1500m' };
    const actions = [
      ...earlier.map((action, i) => [12 + i, action]),
      [31, load],
      [32, typed(scale(1)[1])],
    ];

    expect(readSteps(runTouches(WITH_METRICS, actions, 200)).ending).toMatch(
      /20 (pods )?are Ready/,
    );
  });
});
