import fc from 'fast-check';
import type { KubeObject, Node, Pod } from '../../src/kube/types';

/** Small, crowded clusters for properties of the scheduler: so few labels and sizes that rules often meet. */
export interface SchedulerWorld {
  readonly nodes: readonly Node[];
  /** None has a node yet. */
  readonly pods: readonly Pod[];
  readonly budgets: readonly KubeObject[];
}

export const ZONE = 'topology.kubernetes.io/zone';
const HOSTNAME = 'kubernetes.io/hostname';

const app = fc.constantFrom('web', 'db', 'job');
const selector = app.map((name) => ({ matchLabels: { app: name } }));
const term = fc.record({ topologyKey: fc.constantFrom(ZONE, HOSTNAME), labelSelector: selector });

/** Fields that one in five has. */
function rarely(fields: fc.Arbitrary<object>): fc.Arbitrary<object> {
  return fc.oneof({ arbitrary: fc.constant({}), weight: 4 }, { arbitrary: fields, weight: 1 });
}

function together(...parts: fc.Arbitrary<object>[]): fc.Arbitrary<object> {
  return fc.tuple(...parts).map((all) => Object.assign({}, ...all));
}

const machine = fc.record({
  cpu: fc.constantFrom('2', '3', '4'),
  memory: fc.constantFrom('4Gi', '8Gi'),
  pods: fc.constantFrom('3', '110'),
  labels: together(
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
  term.map((one) => ({ requiredDuringSchedulingIgnoredDuringExecution: [one] })),
  term.map((podAffinityTerm) => ({
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 50, podAffinityTerm }],
  })),
);

const spread = together(
  term,
  fc.record({
    maxSkew: fc.constantFrom(1, 2),
    whenUnsatisfiable: fc.constantFrom('DoNotSchedule', 'ScheduleAnyway'),
    nodeTaintsPolicy: fc.constantFrom('Ignore', 'Honor'),
  }),
);

const wishes = fc.record({
  app,
  cpu: fc.constantFrom('500m', '1000m', '2000m'),
  memory: fc.constantFrom('0Gi', '1Gi', '3Gi'),
  container: rarely(fc.constant({ ports: [{ containerPort: 80, hostPort: 80 }] })),
  spec: together(
    fc.record({ priority: fc.constantFrom(0, 10, 100, 1000) }),
    rarely(fc.constant({ nodeSelector: { disk: 'ssd' } })),
    rarely(fc.constant({ tolerations: [{ key: 'own', operator: 'Exists' }] })),
    rarely(spread.map((one) => ({ topologySpreadConstraints: [one] }))),
    fc.record({
      affinity: together(
        rarely(fc.record({ podAffinity: rules })),
        rarely(fc.record({ podAntiAffinity: rules })),
      ),
    }),
  ),
});

function objectOf<O>(kind: string, metadata: object, rest: object): O {
  // As much of it as the scheduler reads.
  return structuredClone({ apiVersion: 'v1', kind, metadata, ...rest }) as O;
}

export const schedulerWorlds: fc.Arbitrary<SchedulerWorld> = fc
  .tuple(
    fc.array(machine, { minLength: 1, maxLength: 6 }),
    fc.array(wishes, { minLength: 1, maxLength: 30, size: 'max' }),
    fc.array(fc.tuple(selector, fc.constantFrom(0, 0, 1)), { maxLength: 2 }),
  )
  .map(([machines, pods, budgets]) => ({
    nodes: machines.map(({ labels, spec, images, ...allocatable }, i) =>
      objectOf<Node>(
        'Node',
        { name: `n${i}`, labels: { ...labels, [HOSTNAME]: `n${i}` } },
        {
          spec,
          status: { allocatable, images: images.map((one) => ({ names: [one], sizeBytes: 8e8 })) },
        },
      ),
    ),
    pods: pods.map(({ app, container, spec, ...requests }, i) => {
      const containers = [{ name: app, image: `${app}:1`, resources: { requests }, ...container }];
      const metadata = { name: `${app}-${i}`, namespace: 'default', labels: { app } };
      return objectOf<Pod>('Pod', metadata, { spec: { ...spec, containers }, status: {} });
    }),
    budgets: budgets.map(([selector, disruptionsAllowed], i) =>
      objectOf<KubeObject>(
        'PodDisruptionBudget',
        { name: `b${i}`, namespace: 'default' },
        { apiVersion: 'policy/v1', spec: { selector }, status: { disruptionsAllowed } },
      ),
    ),
  }));
