import { expect, it } from 'vitest';
import { indexOf, isTracked } from '../../../src/components/controllers/sim/job/rules';
import { STRATEGIC } from '../../../src/components/controllers/sim/machinery/owning';
import { isActive } from '../../../src/components/controllers/sim/machinery/pods';
import { type BatchJob, endOf } from '../../../src/kube/jobs';
import type { KubeEvent, Pod, Status } from '../../../src/kube/types';
import { batchJob, KubeCluster, web } from '../../support/kubeCluster';

const JOBS = '/apis/batch/v1/namespaces/default/jobs';
const PODS = '/api/v1/namespaces/default/pods';
const INDEXED = { completionMode: 'Indexed', completions: 3, parallelism: 3 };

const booted = () => new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 4 });

/** Without a script its pods lie on a node that does not exist, and end when the test says so. */
function started(spec: object, script = '', pod: object = script ? {} : { nodeName: 'none' }) {
  const cluster = booted();
  cluster.create(JOBS, batchJob('j', script, spec, pod));
  cluster.for(0.2);
  const job = () => cluster.stored<BatchJob>('/registry/jobs/')[0] as BatchJob;
  const pods = () => cluster.stored<Pod>('/registry/pods/');
  const path = (index = 0) =>
    `${PODS}/${pods().findLast((one) => one.status.phase === 'Pending' && (indexOf(one) || 0) === index)?.metadata.name}`;
  const ask = (method: 'POST' | 'PATCH' | 'DELETE', to: string, body: object = {}) => {
    const answer = cluster.ask(method, to, body, method === 'PATCH' ? STRATEGIC : {});
    expect(answer.code).toBeLessThan(300);
    cluster.for(1.2);
    return answer;
  };
  return {
    cluster,
    job,
    pods,
    path,
    ask,
    exit: (exitCode: number, index = 0) => {
      const containerStatuses = [{ name: 'j', state: { terminated: { exitCode } } }];
      ask('PATCH', `${path(index)}/status`, {
        status: { phase: exitCode ? 'Failed' : 'Succeeded', containerStatuses },
      });
    },
    change: (wanted: object) => ask('PATCH', `${JOBS}/j`, { spec: wanted }),
    told: () => job().status.conditions?.map(({ type, reason }) => `${type} ${reason}`),
    events: () =>
      cluster
        .stored<KubeEvent>('/registry/events/')
        .filter(({ involvedObject }) => involvedObject.kind === 'Job')
        .map(({ reason }) => reason),
  };
}

// kubernetes/kubernetes#95433
it.each([
  ['Never', 2, 2, 'SuccessfulCreate'],
  ['OnFailure', 1, 0, 'SuccessfulDelete'],
])(
  'B1-08: backoffLimit 1 under %s takes %i pods and leaves %i',
  (restartPolicy, failed, left, second) => {
    const { cluster, job, pods, told, events } = started({ backoffLimit: 1 }, 'exit 1', {
      restartPolicy,
    });
    cluster.untilTrue(() => told() !== undefined);
    const restarts = pods().map(({ status }) => status.containerStatuses?.[0]?.restartCount);
    expect(restarts).toEqual(left ? [0, 0] : [1]);
    cluster.for(5);
    expect([job().status.failed, pods().length]).toEqual([failed, left]);
    expect(told()).toEqual(['FailureTarget BackoffLimitExceeded', 'Failed BackoffLimitExceeded']);
    expect(endOf(job())?.message).toBe('Job has reached the specified backoff limit');
    expect(events()).toEqual(['SuccessfulCreate', second, 'BackoffLimitExceeded']);
  },
);

it('a suspended Job loses its pods without a failure, and its deadline counts anew', () => {
  const { cluster, job, change, exit, told, events } = started({ activeDeadlineSeconds: 6 });
  change({ suspend: true });
  exit(137);
  cluster.for(2);
  change({ suspend: false });
  expect([told(), job().status.failed]).toEqual([['Suspended JobResumed'], undefined]);
  cluster.for(3);
  expect(told()).toHaveLength(1);
  cluster.for(3);
  expect(told()?.at(-1)).toBe('FailureTarget DeadlineExceeded');
  exit(137);
  expect(job().status.failed).toBe(1);
  expect(events().filter((one) => !one.startsWith('Successful'))).toEqual([
    'Suspended',
    'Resumed',
    'DeadlineExceeded',
  ]);
});

// So did kube-controller-manager 1.34.3: it looks at the deadline before it sets the new startTime.
it('but one that is resumed after its old deadline fails at once', () => {
  const { change, told } = started({ activeDeadlineSeconds: 1 });
  change({ suspend: true });
  expect(told()).toEqual(['Suspended JobSuspended']);
  change({ suspend: false });
  expect(told()).toEqual(['Suspended JobSuspended', 'FailureTarget DeadlineExceeded']);
});

it('a pod counts though the manager dies between its finalizer and the number', () => {
  const { cluster, job, pods, path } = started({}, '', { schedulerName: 'none' });
  cluster.ask('PATCH', `${path()}/status`, { status: { phase: 'Succeeded' } }, STRATEGIC);
  cluster.untilTrue(() => !pods().some(isTracked));
  cluster.act({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  cluster.for(1);
  expect(job().status.succeeded).toBeUndefined();
  cluster.act({ do: 'restart', target: 'controller-manager' });
  cluster.for(22);
  expect([job().status.succeeded, pods().length]).toEqual([1, 1]);
});

it.each([
  ['TerminatingOrFailed', 1],
  ['Failed', undefined],
])('podReplacementPolicy %s, while a deleted pod is still there', (podReplacementPolicy, count) => {
  const { cluster, job, ask, path } = started({ podReplacementPolicy });
  ask('DELETE', path());
  cluster.for(10);
  const { active, failed, terminating } = job().status;
  expect([active, failed, terminating]).toEqual([count, count, 1]);
});

const onExit = (action: string, operator: string, code: number) => ({
  action,
  onExitCodes: { operator, values: [code] },
});

it('the first rule that fits decides what a failure means', () => {
  const rules = [
    { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] },
    onExit('FailJob', 'NotIn', 1),
  ];
  const { cluster, job, ask, path, exit } = started({
    backoffLimit: 0,
    podFailurePolicy: { rules },
  });
  ask('PATCH', `${path()}/status`, {
    status: { conditions: [{ type: 'DisruptionTarget', status: 'True' }] },
  });
  exit(137);
  cluster.for(9);
  exit(42);
  expect(job().status.failed).toBe(1);
  expect(endOf(job())?.message).toMatch(
    /^Container j for pod default\/j-\w{5} failed with exit code 42 matching FailJob rule at index 1$/,
  );
});

it.each([
  [2, 'Failed FailedIndexes'],
  [1, 'Failed MaxFailedIndexesExceeded'],
])('each index has tries of its own, and %i may fail', (maxFailedIndexes, end) => {
  const podFailurePolicy = { rules: [onExit('FailIndex', 'In', 42)] };
  const { cluster, job, pods, exit, told } = started({
    ...INDEXED,
    backoffLimitPerIndex: 1,
    maxFailedIndexes,
    podFailurePolicy,
  });
  for (const [index, code] of [1, 0, 42].entries()) exit(code, index);
  expect(pods().map(isTracked)).toEqual([true, false, false]);
  cluster.for(7);
  const annotations = { 'batch.kubernetes.io/job-index-failure-count': '1' };
  expect(pods().filter(isActive)).toMatchObject([
    {
      metadata: { generateName: 'j-0-', annotations },
      spec: { hostname: 'j-0', containers: [{ env: [{ name: 'JOB_COMPLETION_INDEX' }] }] },
    },
  ]);
  exit(1);
  expect(job().status).toMatchObject({
    completedIndexes: '1',
    failedIndexes: '0,2',
    succeeded: 1,
    failed: 3,
  });
  expect(told()?.at(-1)).toBe(end);
});

it('a successPolicy ends the other pods, and they have not failed', () => {
  const { job, exit, told } = started({
    ...INDEXED,
    successPolicy: { rules: [{ succeededIndexes: '1-2', succeededCount: 1 }] },
  });
  exit(0, 0);
  expect(told()).toBeUndefined();
  exit(0, 2);
  expect(told()).toEqual(['SuccessCriteriaMet SuccessPolicy']);
  exit(137, 1);
  expect([endOf(job())?.message, job().status.failed]).toEqual([
    'Matched rules at index 0',
    undefined,
  ]);
});

// As kube-apiserver 1.34.3 answered.
it.each([
  [{}, 'at least one of succeededCount or succeededIndexes must be specified'],
  [{ succeededIndexes: '7' }, 'error parsing succeededIndexes: too large index: "7"'],
  [{ succeededIndexes: '2,1' }, 'non-increasing order, previous: 2, current: 1'],
  [{ succeededIndexes: '1-2', succeededCount: 3 }, 'equal to 2 (the number of indexes in'],
])('the rule of success %j is refused', (rule, words) => {
  const { body } = booted().ask(
    'POST',
    JOBS,
    batchJob('j', '', { ...INDEXED, successPolicy: { rules: [rule] } }),
  );
  expect((body as Status).message).toContain(words);
});

it('an Indexed Job that shrinks gives up its highest indexes', () => {
  const { pods, change } = started(INDEXED);
  change({ completions: 1, parallelism: 1 });
  expect(pods().filter(isActive).map(indexOf)).toEqual([0]);
});

it('the finalizer goes with a pod that is released, and comes with one that is adopted', () => {
  const { pods, ask, path } = started({ parallelism: 1 });
  const [first, labels] = [path(), pods()[0]?.metadata.labels];
  ask('PATCH', first, { metadata: { labels: null } });
  expect(pods().map(isTracked).sort()).toEqual([false, true]);
  ask('PATCH', `${first}/status`, { status: { phase: 'Succeeded' } });
  ask('PATCH', first, { metadata: { labels } });
  expect(ask('PATCH', `${JOBS}/j`).body).toMatchObject({ status: { succeeded: 1 } });
});

it('a Job that another controller manages is left alone', () => {
  const { job, pods } = started({ managedBy: 'kueue.x-k8s.io/multikueue' });
  expect([job().status, pods()]).toEqual([{}, []]);
});

it('a finished Job goes with its pods when its time, as last said, is over', () => {
  const { cluster, job, pods, exit, change } = started({ ttlSecondsAfterFinished: 2 });
  exit(0);
  change({ ttlSecondsAfterFinished: 5 });
  cluster.for(3);
  expect(pods()).toHaveLength(1);
  cluster.for(1);
  expect([job(), pods()]).toEqual([undefined, []]);
});

it.each([
  ['', [false], [expect.stringMatching(/^child pods are preserved by default/)]],
  ['?propagationPolicy=Orphan', [false], undefined],
  ['?propagationPolicy=Foreground', [], undefined],
  ['?orphanDependents=false', [], undefined],
])('DELETE%s of a Job leaves no finalizer behind', (query, left, warnings) => {
  const { job, pods, ask } = started({}, '', { schedulerName: 'none' });
  expect(ask('DELETE', `${JOBS}/j${query}`).warnings).toEqual(warnings);
  expect([job(), pods().map(isTracked)]).toEqual([undefined, left]);
});

it('a ReplicationController, too, leaves its pods, and says nothing', () => {
  const [cluster, path] = [booted(), '/api/v1/namespaces/default/replicationcontrollers'];
  cluster.create(path, { metadata: { name: 'r' }, spec: { template: web(1).spec.template } });
  const { body, warnings } = cluster.ask('DELETE', `${path}/r`);
  expect([body, warnings]).toMatchObject([{ metadata: { finalizers: ['orphan'] } }, undefined]);
});
