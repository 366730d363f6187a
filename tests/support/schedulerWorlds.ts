import fc from 'fast-check';
import type { KubeObject, Node, Pod } from '../../src/sim/kube/api/types';

/**
 * A small, crowded cluster for scheduler property tests. It has few labels and sizes, so that rules
 * often interact.
 */
export interface SchedulerWorld {
  readonly nodes: readonly Node[];
  /** None is bound to a node yet. */
  readonly pods: readonly Pod[];
  readonly budgets: readonly KubeObject[];
}

export const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';

const app = fc.constantFrom('web', 'db', 'job');
const selector = app.map((name) => ({ matchLabels: { app: name } }));
const term = fc.record({ topologyKey: fc.constantFrom(ZONE, HOSTNAME), labelSelector: selector });

/** Generates the fields one time in five, and an empty object otherwise. */
function rarely(fields: fc.Arbitrary<object>): fc.Arbitrary<object> {
  return fc.oneof({ arbitrary: fc.constant({}), weight: 4 }, { arbitrary: fields, weight: 1 });
}

function mergeArbitraries(...parts: fc.Arbitrary<object>[]): fc.Arbitrary<object> {
  return fc.tuple(...parts).map((all) => Object.assign({}, ...all));
}

const nodeArbitrary = fc.record({
  cpu: fc.constantFrom('2', '3', '4'),
  memory: fc.constantFrom('4Gi', '8Gi'),
  pods: fc.constantFrom('3', '110'),
  labels: mergeArbitraries(
    fc.constantFrom({ [ZONE]: 'a' }, { [ZONE]: 'b' }, { [ZONE]: 'c' }, {}),
    fc.constantFrom({ disk: 'ssd' }, {}),
  ),
  images: fc.subarray(['web:1', 'db:1']),
  spec: rarely(
    fc.constantFrom(
      { unschedulable: true },
      ...['NoSchedule', 'PreferNoSchedule'].map((effect) => ({ taints: [{ key: 'own', effect }] })),
    ),
  ),
});

const rules = fc.oneof(
  term.map((item) => ({ requiredDuringSchedulingIgnoredDuringExecution: [item] })),
  term.map((podAffinityTerm) => ({
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, podAffinityTerm }],
  })),
);

const spread = mergeArbitraries(
  term,
  fc.record({
    maxSkew: fc.constantFrom(1, 2),
    whenUnsatisfiable: fc.constantFrom('DoNotSchedule', 'ScheduleAnyway'),
    nodeTaintsPolicy: fc.constantFrom('Ignore', 'Honor'),
  }),
);

const podArbitrary = fc.record({
  app,
  cpu: fc.constantFrom('500m', '1000m', '2000m'),
  memory: fc.constantFrom('0Gi', '1Gi', '3Gi'),
  container: rarely(fc.constant({ ports: [{ containerPort: 80, hostPort: 80 }] })),
  spec: mergeArbitraries(
    fc.record({ priority: fc.constantFrom(0, 10, 100, 1000) }),
    rarely(fc.constant({ nodeSelector: { disk: 'ssd' } })),
    rarely(fc.constant({ tolerations: [{ key: 'own', operator: 'Exists' }] })),
    rarely(spread.map((item) => ({ topologySpreadConstraints: [item] }))),
    fc.record({
      affinity: mergeArbitraries(
        rarely(fc.record({ podAffinity: rules })),
        rarely(fc.record({ podAntiAffinity: rules })),
      ),
    }),
  ),
});

function createObject<O>(kind: string, metadata: object, rest: object): O {
  // The object has only the fields that the scheduler reads.
  return structuredClone({ apiVersion: 'v1', kind, metadata, ...rest }) as O;
}

export const schedulerWorlds: fc.Arbitrary<SchedulerWorld> = fc
  .tuple(
    fc.array(nodeArbitrary, { minLength: 1, maxLength: 6 }),
    fc.array(podArbitrary, { minLength: 1, maxLength: 30, size: 'max' }),
    fc.array(fc.tuple(selector, fc.constantFrom(0, 0, 1)), { maxLength: 2 }),
  )
  .map(([nodeSpecs, pods, budgets]) => ({
    nodes: nodeSpecs.map(({ labels, spec, images, ...allocatable }, i) =>
      createObject<Node>(
        'Node',
        { name: `n${i}`, labels: { ...labels, [HOSTNAME]: `n${i}` } },
        {
          spec,
          status: {
            allocatable,
            images: images.map((item) => ({ names: [item], sizeBytes: 8e8 })),
          },
        },
      ),
    ),
    pods: pods.map(({ app, container, spec, ...requests }, i) => {
      const containers = [{ name: app, image: `${app}:1`, resources: { requests }, ...container }];
      const metadata = { name: `${app}-${i}`, namespace: 'default', labels: { app } };
      return createObject<Pod>('Pod', metadata, { spec: { ...spec, containers }, status: {} });
    }),
    budgets: budgets.map(([selector, disruptionsAllowed], i) =>
      createObject<KubeObject>(
        'PodDisruptionBudget',
        { name: `b${i}`, namespace: 'default' },
        { apiVersion: 'policy/v1', spec: { selector }, status: { disruptionsAllowed } },
      ),
    ),
  }));
