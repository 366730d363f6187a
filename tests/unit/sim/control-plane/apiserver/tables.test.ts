import { expect, it, test } from 'vitest';
import { podKind } from '../../../../../src/sim/control-plane/apiserver/kinds/podKind';
import type { Table } from '../../../../../src/sim/control-plane/apiserver/server/table';
import { formatHumanDuration } from '../../../../../src/sim/kube/api/time';
import type {
  ContainerState,
  KubeObject,
  Pod,
  PodStatus,
} from '../../../../../src/sim/kube/api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

const SECOND = 1_000_000;
const [MINUTE, HOUR, DAY] = [60, 3_600, 86_400];

test.each([
  [-5, '<invalid>'],
  [-1, '0s'],
  [119, '119s'],
  [5 * MINUTE, '5m'],
  [5 * MINUTE + 3, '5m3s'],
  [179 * MINUTE, '179m'],
  [7 * HOUR + 5 * MINUTE, '7h5m'],
  [47 * HOUR, '47h'],
  [7 * DAY + 5 * HOUR, '7d5h'],
  [729 * DAY, '729d'],
  [(3 * 365 + 20) * DAY, '3y20d'],
  [9 * 365 * DAY, '9y'],
])('an age of %i s is printed as %s', (seconds, text) => {
  expect(formatHumanDuration(seconds * SECOND)).toBe(text);
});

/** Builds a pod from [container state, ready] pairs. */
function createPod(
  states: readonly (readonly [ContainerState, boolean])[],
  more: object = {},
): Pod {
  const containerStatuses = states.map(([state, ready], i) => ({
    name: `c${i}`,
    ready,
    state,
    restartCount: 0,
    lastState: {},
    image: '',
    imageID: '',
  }));
  const { status, ...rest } = more as { readonly status?: Partial<PodStatus> };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p', creationTimestamp: '2026-01-05T09:00:00Z' },
    spec: { containers: states.map((_, i) => ({ name: `c${i}` })) },
    ...rest,
    status: { phase: 'Running', containerStatuses, ...status },
  } as unknown as Pod;
}

const up: ContainerState = { running: { startedAt: '' } };
const waiting = (reason: string): ContainerState => ({ waiting: { reason } });
const ended = (exitCode: number, reason?: string): ContainerState => ({
  terminated: { exitCode, ...(reason !== undefined && { reason }) },
});
const withInitContainer = (state: ContainerState) => ({
  spec: { containers: [{ name: 'c0' }], initContainers: [{ name: 'i0' }, { name: 'i1' }] },
  status: {
    phase: 'Pending',
    initContainerStatuses: [{ name: 'i0', ready: false, restartCount: 2, state, lastState: {} }],
  },
});

test.each<[string, Pod]>([
  ['1/1 Running 0', createPod([[up, true]])],
  ['0/1 CrashLoopBackOff 0', createPod([[waiting('CrashLoopBackOff'), false]])],
  ['0/1 Error 0', createPod([[ended(1, 'Error'), false]])],
  ['0/1 ExitCode:3 0', createPod([[ended(3), false]])],
  // The first container with a reason decides the status. A completed container does not count
  // while another one runs.
  [
    '1/2 NotReady 0',
    createPod([
      [up, true],
      [ended(0, 'Completed'), false],
    ]),
  ],
  [
    '1/2 Running 0',
    createPod(
      [
        [up, true],
        [ended(0, 'Completed'), false],
      ],
      {
        status: { conditions: [{ type: 'Ready', status: 'True' }] },
      },
    ),
  ],
  ['0/0 Evicted 0', createPod([], { status: { phase: 'Failed', reason: 'Evicted' } })],
  [
    '1/1 Terminating 0',
    createPod([[up, true]], { metadata: { name: 'p', deletionTimestamp: '2026-01-05T09:00:30Z' } }),
  ],
  ['0/1 Init:0/2 2', createPod([[waiting('PodInitializing'), false]], withInitContainer(up))],
  [
    '0/1 Init:ErrImagePull 2',
    createPod([[waiting('PodInitializing'), false]], withInitContainer(waiting('ErrImagePull'))),
  ],
  [
    '0/1 Init:Error 2',
    createPod([[waiting('PodInitializing'), false]], withInitContainer(ended(1, 'Error'))),
  ],
])('a pod is printed as %s', (printed, pod) => {
  const cells = podKind.columns.map(({ cell }) => cell(pod, () => '5s', [pod]));
  expect(cells.slice(1, 4).join(' ')).toBe(printed);
});

it('returns lists and watches as tables when the Accept header asks for them', () => {
  const cluster = new KubeCluster({ cluster: { nodes: 1 }, ready: 12 });
  const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';
  const { body } = cluster.request('GET', '/api/v1/nodes?limit=500', undefined, { accept });
  const { columnDefinitions, rows } = body as Table;
  const shown = columnDefinitions.filter(({ priority }) => priority === 0);
  expect(shown.map(({ name }) => name)).toEqual(['Name', 'Status', 'Roles', 'Age', 'Version']);
  expect(rows).toHaveLength(1);
  expect(rows[0]?.cells.slice(0, 3)).toEqual(['node-a', 'Ready', '<none>']);
  expect(rows[0]?.object).toMatchObject({ kind: 'PartialObjectMetadata' });
  const since = (body as Table).metadata.resourceVersion;
  const path = `/api/v1/configmaps?watch=true&resourceVersion=${since}`;
  cluster.request('GET', path, undefined, { accept });
  cluster.create<KubeObject>('/api/v1/namespaces/default/configmaps', {
    metadata: { name: 'colours' },
    data: { sky: 'blue' },
  });
  cluster.runFor(1);
  const printed = cluster.events.flatMap(({ body: message }) =>
    message.type === 'ApiWatch'
      ? (message as unknown as { events: { object: Table }[] }).events
      : [],
  );
  const table = printed.map(({ object }) => object).find(({ kind }) => kind === 'Table');
  expect(table?.rows[0]?.cells.slice(0, 2)).toEqual(['colours', 1]);
});
