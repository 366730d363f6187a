import type { Autoscalers } from '../../../../src/components/controllers/autoscaling';
import { flagsOf } from '../../../../src/components/controllers/managerFlags';
import type { SyncContext } from '../../../../src/components/controllers/sim/machinery/syncing';
import { autoscalerController } from '../../../../src/components/controllers/sim/podautoscaler';
import { SortedMap } from '../../../../src/kernel/sortedMap';
import type { Autoscaler } from '../../../../src/kube/autoscalers';
import { timestamp } from '../../../../src/kube/time';

export interface Measured {
  readonly minReplicas: number;
  readonly maxReplicas: number;
  readonly currentReplicas: number;
  readonly cpuTargetUtilization: number;
  /** A pod beyond its end, or with null, has no sample. */
  readonly usageMilli: readonly (number | null)[];
  readonly requestMilli: readonly number[];
  readonly ready?: readonly boolean[];
  readonly inCpuInitializationPeriod?: readonly boolean[];
  readonly failedPods?: number;
  readonly stabilizationElapsed?: boolean;
}

const [KEY, NOW] = ['default/web', 3_600_000_000];

/** One whole sync of the real controller, with the answers that a case describes. */
export function desiredReplicas(given: Measured) {
  const { minReplicas, maxReplicas, requestMilli, failedPods = 0 } = given;
  const pods = [...requestMilli, ...Array(failedPods).fill(1_000)].map((milli, i) => {
    const time = timestamp(0, given.inCpuInitializationPeriod?.[i] ? NOW : 0);
    return {
      metadata: { name: `web-${i}`, labels: { app: 'web' } },
      spec: { containers: [{ name: 'app', resources: { requests: { cpu: `${milli}m` } } }] },
      status: {
        phase: i < requestMilli.length ? 'Running' : 'Failed',
        startTime: time,
        conditions: [
          {
            type: 'Ready',
            status: given.ready?.[i] === false ? 'False' : 'True',
            lastTransitionTime: time,
          },
        ],
      },
    };
  });
  const items = given.usageMilli.flatMap((milli, i) =>
    milli === null
      ? []
      : {
          metadata: { name: `web-${i}` },
          timestamp: timestamp(0, NOW),
          window: '60s',
          containers: [{ name: 'app', usage: { cpu: `${milli}m` } }],
        },
  );
  const resource = { name: 'cpu', target: { averageUtilization: given.cpuTargetUtilization } };
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const hpa = {
    metadata: { name: 'web', namespace: 'default' },
    spec: { scaleTargetRef, minReplicas, maxReplicas, metrics: [{ type: 'Resource', resource }] },
    status: {} as Autoscaler['status'],
  };
  const scale = { spec: { replicas: given.currentReplicas }, status: { selector: 'app=web' } };
  const cache = (all: readonly { metadata: { name: string } }[]) => ({
    objects: all.reduce(
      (map, one) => map.with(`default/${one.metadata.name}`, one),
      SortedMap.of<object>(),
    ),
  });
  const fresh: Autoscalers = SortedMap.of();
  const unheard = () => {};
  const sync = autoscalerController.sync({
    key: KEY,
    now: NOW,
    epoch: 0,
    flags: flagsOf({}, { minor: 34, patch: 9, featureGates: {} }),
    caches: { informers: { pods: cache(pods), horizontalpodautoscalers: cache([hpa]) } },
    memory:
      given.stabilizationElapsed === false ? fresh : fresh.with(KEY, { recommended: [] } as never),
    remember: unheard,
    queue: unheard,
    report: unheard,
    note: unheard,
  } as unknown as SyncContext);
  for (let wish = sync.next().value; wish?.type === 'ask'; ) {
    const { path, body } = wish.ask;
    const there = path.endsWith('/scale') ? scale : path.endsWith('/status') ? hpa : { items };
    wish = sync.next({ code: 200, error: '', body: Object.assign(there, body) }).value;
  }
  const reasonOf = (type: string) =>
    hpa.status.conditions?.find((one) => one.type === type)?.reason;
  return {
    desired: scale.spec.replicas,
    scalingLimited: reasonOf('ScalingLimited'),
    scalingActive: reasonOf('ScalingActive'),
  };
}
