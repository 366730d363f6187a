import { expect, test } from 'vitest';
import { autoscalerController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/podautoscaler/index';
import { ControllerBench } from '../../../../../support/controllerBench';
import {
  ago,
  DELETING,
  patched,
  phase,
  pod,
  ready,
  spec,
  status,
  stored,
  TEMPLATE,
} from '../../../../../support/kubeObjects';

const autoscaler = (fields: object = {}) =>
  stored(
    'HorizontalPodAutoscaler',
    'web',
    spec({
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
      minReplicas: 1,
      maxReplicas: 50,
      metrics: [metric('cpu')],
      ...fields,
    }),
  );

function metric(name: string) {
  return {
    type: 'Resource',
    resource: { name, target: { type: 'Utilization', averageUtilization: 50 } },
  };
}

const container = {
  name: 'app',
  image: 'web:1',
  resources: { requests: { cpu: '1', memory: '1' } },
};

/** A pod's CPU usage in percent of its request, or null without metrics, and its state. */
type Sample = number | null | readonly [number, object];

/** Returns a function that syncs an autoscaler at a time, and gives the size of its target. */
function start(fields: object = {}) {
  const replies: Record<string, object> = {};
  const bench = new ControllerBench(autoscalerController, [autoscaler(fields)], { replies });
  return (seconds: number, samples: readonly Sample[]) => {
    const items = samples.flatMap((sample, i) => {
      const [percent, state] = Array.isArray(sample) ? sample : [sample, {}];
      bench.see(
        pod(`p${i}`, spec({ containers: [container] }), status({ startTime: ago(900) }), state),
      );
      const containers = [{ name: 'app', usage: { cpu: `${percent * 10}m` } }];
      return percent === null
        ? []
        : { metadata: { name: `p${i}` }, timestamp: ago(0), window: '30s', containers };
    });
    replies['GET pods'] = { items };
    replies['GET deployments/web/scale'] = {
      ...spec({ replicas: samples.length }),
      ...status({ selector: 'app=web' }),
    };
    return (
      Object(bench.at(seconds).sync('default/web').sent['PUT deployments/web/scale']).spec
        ?.replicas ?? samples.length
    );
  };
}

/** This many pods, each with this CPU usage. */
const podsAt = (count: number, percent: number) => Array<number>(count).fill(percent);
const justStarted = (readySeconds: number) =>
  patched(ready('True', readySeconds), status({ startTime: ago(60) }));
const NO_STABILIZATION = { behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } };
const POLICIES = [
  { type: 'Pods', value: 1, periodSeconds: 60 },
  { type: 'Percent', value: 25, periodSeconds: 60 },
];
const limited = (direction: string, selectPolicy: string) => ({
  behavior: { [direction]: { stabilizationWindowSeconds: 0, selectPolicy, policies: POLICIES } },
});

test.each<[title: string, samples: Sample[], replicas: number, fields?: object]>([
  ['a ratio of 1.1 is tolerated', [55, 55], 2],
  ['a ratio above 1.1 rounds up', [56, 56], 3],
  ['a ratio of 0.9 is tolerated', podsAt(20, 45), 20, NO_STABILIZATION],
  ['a ratio below 0.9 is not', podsAt(20, 44), 18, NO_STABILIZATION],
  ['a pod without metrics counts as idle in a scale-up', [70, 70, null], 3],
  [
    'a pod without metrics counts as fully used in a scale-down',
    [5, 5, 5, null],
    3,
    NO_STABILIZATION,
  ],
  ['missing metrics never reverse the direction', [60, null, null, null], 4, NO_STABILIZATION],
  ['a terminating pod is ignored', [50, [500, DELETING]], 2],
  ['a Pending pod counts as idle in a scale-up', [100, [500, phase('Pending')]], 2],
  [
    'an unready pod is left out of a scale-down',
    [25, 25, [500, phase('Pending')]],
    1,
    NO_STABILIZATION,
  ],
  ['a sample from before a new pod was ready is set aside', [50, [150, justStarted(29)]], 2],
  ['a sample from after it was ready counts', [50, [150, justStarted(31)]], 4],
  ['a pod that was ready once still counts', [50, [150, ready('False', 10)]], 4],
  ['a pod that has never been ready does not', [50, [150, ready('False', 890)]], 2],
  ['a container without a request stops scaling', [150, [150, TEMPLATE]], 2],
  [
    "a sidecar's request counts",
    [[100, spec({ initContainers: [{ ...container, name: 's', restartPolicy: 'Always' }] })]],
    1,
  ],
  ['without behavior, one step reaches at most four pods', [500], 4],
  ['without behavior, one step at most doubles a larger target', podsAt(3, 500), 6],
  ['maxReplicas caps the proposal', podsAt(3, 500), 5, { maxReplicas: 5 }],
  ['minReplicas is the floor', podsAt(4, 1), 2, { ...NO_STABILIZATION, minReplicas: 2 }],
  [
    'a failing metric prevents a scale-down',
    podsAt(4, 1),
    4,
    { ...NO_STABILIZATION, metrics: [metric('cpu'), metric('memory')] },
  ],
  [
    'a failing metric does not prevent a scale-up',
    [100],
    2,
    { metrics: [metric('memory'), metric('cpu')] },
  ],
  [
    'Max takes the larger step up, and a percentage rounds up',
    podsAt(10, 500),
    13,
    limited('scaleUp', 'Max'),
  ],
  ['Min takes the smaller step up', podsAt(10, 500), 11, limited('scaleUp', 'Min')],
  [
    'Max takes the larger step down, which rounds up too',
    podsAt(10, 1),
    7,
    limited('scaleDown', 'Max'),
  ],
  ['Min takes the smaller step down', podsAt(10, 1), 9, limited('scaleDown', 'Min')],
  ['Disabled stops a direction', podsAt(10, 1), 10, limited('scaleDown', 'Disabled')],
])('%s', (_, samples, replicas, fields) => {
  const sync = start(fields);
  // A first sync at the target of 50 % records the present size as a recommendation.
  sync(-1, podsAt(samples.length, 50));
  expect(sync(0, samples)).toBe(replicas);
});

test('a scale-down follows the highest recommendation of five minutes', () => {
  const sync = start();
  expect([
    sync(0, podsAt(4, 50)),
    sync(100, podsAt(4, 25)),
    sync(299, podsAt(4, 1)),
    sync(301, podsAt(4, 1)),
  ]).toEqual([4, 4, 4, 2]);
});

test('a scale-up follows the lowest recommendation of its window', () => {
  const sync = start({ behavior: { scaleUp: { stabilizationWindowSeconds: 60 } } });
  expect([sync(0, [50]), sync(30, [100]), sync(61, [200])]).toEqual([1, 1, 2]);
});

test('a policy counts the changes of its period', () => {
  const sync = start(limited('scaleUp', 'Min'));
  sync(-1, [50]);
  expect([sync(0, [500]), sync(59, [500, 500]), sync(61, [500, 500])]).toEqual([2, 2, 3]);
});
