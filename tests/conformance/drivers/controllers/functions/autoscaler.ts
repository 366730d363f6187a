/** Runs the HorizontalPodAutoscaler vectors through the controller's sync function. */

import { OrderedMap } from '../../../../../src/sim/base/kernel/orderedMap';
import { SortedMap } from '../../../../../src/sim/base/kernel/sortedMap';
import type { AutoscalerStates } from '../../../../../src/sim/control-plane/controller-manager/autoscaling';
import { autoscalerController } from '../../../../../src/sim/control-plane/controller-manager/controllers/podautoscaler';
import type { Autoscaler } from '../../../../../src/sim/kube/api/autoscalers';
import { formatTimestamp } from '../../../../../src/sim/kube/api/time';
import type { SyncContext } from '../../../../../src/sim/kube/controller-runtime/controller';
import { DEFAULT_FLAGS } from './inputs';

interface AutoscalerInput {
  readonly minReplicas?: number;
  readonly maxReplicas: number;
  readonly currentReplicas: number;
  readonly cpuTargetUtilization: number;
  /** CPU usage by pod. A pod with null, or past the end of the array, has no sample. */
  readonly usageMilli?: readonly (number | null)[];
  readonly requestMilli?: readonly (number | null)[];
  readonly ready?: readonly boolean[];
  readonly inCpuInitializationPeriod?: readonly boolean[];
  readonly failedPods?: number;
  readonly stabilizationElapsed?: boolean;
}

const [KEY, NOW] = ['default/web', 3_600_000_000];

/** Runs one full sync of the controller, answering its requests from the case's input. */
export function desiredReplicas(input: AutoscalerInput) {
  const {
    minReplicas = 1,
    maxReplicas,
    usageMilli = [],
    requestMilli = [],
    failedPods = 0,
  } = input;
  const pods = [...requestMilli, ...Array(failedPods).fill(1_000)].map((milli, i) => {
    const time = formatTimestamp(0, input.inCpuInitializationPeriod?.[i] ? NOW : 0);
    return {
      metadata: { name: `web-${i}`, labels: { app: 'web' } },
      spec: {
        containers: [
          { name: 'app', resources: { requests: milli === null ? {} : { cpu: `${milli}m` } } },
        ],
      },
      status: {
        phase: i < requestMilli.length ? 'Running' : 'Failed',
        startTime: time,
        conditions: [
          {
            type: 'Ready',
            status: input.ready?.[i] === false ? 'False' : 'True',
            lastTransitionTime: time,
          },
        ],
      },
    };
  });
  const items = usageMilli.flatMap((milli, i) =>
    milli === null
      ? []
      : {
          metadata: { name: `web-${i}` },
          timestamp: formatTimestamp(0, NOW),
          window: '60s',
          containers: [{ name: 'app', usage: { cpu: `${milli}m` } }],
        },
  );
  const resource = { name: 'cpu', target: { averageUtilization: input.cpuTargetUtilization } };
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const hpa = {
    metadata: { name: 'web', namespace: 'default' },
    spec: { scaleTargetRef, minReplicas, maxReplicas, metrics: [{ type: 'Resource', resource }] },
    status: {} as Autoscaler['status'],
  };
  const scale = { spec: { replicas: input.currentReplicas }, status: { selector: 'app=web' } };
  const cache = (all: readonly { metadata: { name: string } }[]) => ({
    objects: all.reduce(
      (map, item) => map.with(`default/${item.metadata.name}`, item),
      SortedMap.of<object>(),
    ),
  });
  const fresh: AutoscalerStates = SortedMap.of();
  const noop = () => {};
  const sync = autoscalerController.sync({
    key: KEY,
    now: NOW,
    epoch: 0,
    flags: DEFAULT_FLAGS,
    caches: {
      informers: OrderedMap.of([
        ['pods', cache(pods)],
        ['horizontalpodautoscalers', cache([hpa])],
      ]),
    },
    memory:
      input.stabilizationElapsed === false ? fresh : fresh.with(KEY, { recommended: [] } as never),
    updateMemory: noop,
    enqueue: noop,
    recordEvent: noop,
    note: noop,
  } as unknown as SyncContext);
  for (let effect = sync.next().value; effect?.type === 'ask'; ) {
    const { path, body } = effect.request;
    const target = path.endsWith('/scale') ? scale : path.endsWith('/status') ? hpa : { items };
    effect = sync.next({ code: 200, error: '', body: Object.assign(target, body) }).value;
  }
  const getConditionReason = (type: string) =>
    hpa.status.conditions?.find((item) => item.type === type)?.reason;
  return {
    desired: scale.spec.replicas,
    ableToScale: getConditionReason('AbleToScale'),
    scalingLimited: getConditionReason('ScalingLimited'),
    scalingActive: getConditionReason('ScalingActive'),
  };
}
