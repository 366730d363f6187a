import { expect, it } from 'vitest';
import {
  getCompletionIndex,
  hasTrackingFinalizer,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/job/rules';
import { type BatchJob, getJobFinishedCondition } from '../../../../../src/sim/kube/api/jobs';
import type { KubeEvent, Pod, Status } from '../../../../../src/sim/kube/api/types';
import { STRATEGIC_PATCH_HEADERS } from '../../../../../src/sim/kube/controller-runtime/controllerRef';
import { isPodActive } from '../../../../../src/sim/kube/controller-runtime/pods';
import { batchJob, KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const JOBS = '/apis/batch/v1/namespaces/default/jobs';
const PODS = '/api/v1/namespaces/default/pods';
const INDEXED = { completionMode: 'Indexed', completions: 3, parallelism: 3 };

const createCluster = () =>
  new KubeCluster({ cluster: { nodes: 1, etcd: { members: 1 } }, ready: 4 });

/**
 * Starts a Job. Without a script, its pods are bound to a node that does not exist and end only
 * when the test says so.
 */
function startJob(spec: object, script = '', pod: object = script ? {} : { nodeName: 'none' }) {
  const cluster = createCluster();
  cluster.create(JOBS, batchJob('j', script, spec, pod));
  cluster.runFor(0.2);
  const job = () => cluster.listStored<BatchJob>('/registry/jobs/')[0] as BatchJob;
  const pods = () => cluster.listStored<Pod>('/registry/pods/');
  const path = (index = 0) =>
    `${PODS}/${pods().findLast((item) => item.status.phase === 'Pending' && (getCompletionIndex(item) || 0) === index)?.metadata.name}`;
  const ask = (method: 'POST' | 'PATCH' | 'DELETE', to: string, body?: object) => {
    const answer = cluster.request(
      method,
      to,
      body ?? (method === 'DELETE' ? undefined : {}),
      method === 'PATCH' ? STRATEGIC_PATCH_HEADERS : {},
    );
    expect(answer.code).toBeLessThan(300);
    cluster.runFor(1.2);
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
    change: (specPatch: object) => ask('PATCH', `${JOBS}/j`, { spec: specPatch }),
    getConditions: () => job().status.conditions?.map(({ type, reason }) => `${type} ${reason}`),
    events: () =>
      cluster
        .listStored<KubeEvent>('/registry/events/')
        .filter(({ involvedObject }) => involvedObject.kind === 'Job')
        .map(({ reason }) => reason),
  };
}

// kubernetes/kubernetes#95433
it.each([
  ['Never', 2, 2, 'SuccessfulCreate'],
  ['OnFailure', 1, 0, 'SuccessfulDelete'],
])(
  'backoffLimit 1 with restartPolicy %s counts %i failed pods and leaves %i',
  (restartPolicy, failed, left, second) => {
    const { cluster, job, pods, getConditions, events } = startJob({ backoffLimit: 1 }, 'exit 1', {
      restartPolicy,
    });
    cluster.runUntilTrue(() => getConditions() !== undefined);
    const restarts = pods().map(({ status }) => status.containerStatuses?.[0]?.restartCount);
    expect(restarts).toEqual(left ? [0, 0] : [1]);
    cluster.runFor(5);
    expect([job().status.failed, pods().length]).toEqual([failed, left]);
    expect(getConditions()).toEqual([
      'FailureTarget BackoffLimitExceeded',
      'Failed BackoffLimitExceeded',
    ]);
    expect(getJobFinishedCondition(job())?.message).toBe(
      'Job has reached the specified backoff limit',
    );
    expect(events()).toEqual(['SuccessfulCreate', second, 'BackoffLimitExceeded']);
  },
);

it('a suspended Job deletes its pods without counting failures, and its deadline restarts on resume', () => {
  const { cluster, job, change, exit, getConditions, events } = startJob({
    activeDeadlineSeconds: 6,
  });
  change({ suspend: true });
  exit(137);
  cluster.runFor(2);
  change({ suspend: false });
  expect([getConditions(), job().status.failed]).toEqual([['Suspended JobResumed'], undefined]);
  cluster.runFor(3);
  expect(getConditions()).toHaveLength(1);
  cluster.runFor(3);
  expect(getConditions()?.at(-1)).toBe('FailureTarget DeadlineExceeded');
  exit(137);
  expect(job().status.failed).toBe(1);
  expect(events().filter((item) => !item.startsWith('Successful'))).toEqual([
    'Suspended',
    'Resumed',
    'DeadlineExceeded',
  ]);
});

// kube-controller-manager 1.34.3 does the same: it checks the deadline before it sets the new
// startTime.
it('a Job that is resumed after its original deadline fails immediately', () => {
  const { change, getConditions } = startJob({ activeDeadlineSeconds: 1 });
  change({ suspend: true });
  expect(getConditions()).toEqual(['Suspended JobSuspended']);
  change({ suspend: false });
  expect(getConditions()).toEqual(['Suspended JobSuspended', 'FailureTarget DeadlineExceeded']);
});

it('a pod is counted even if the manager crashes between removing its finalizer and updating the count', () => {
  const { cluster, job, pods, path } = startJob({}, '', { schedulerName: 'none' });
  cluster.request(
    'PATCH',
    `${path()}/status`,
    { status: { phase: 'Succeeded' } },
    STRATEGIC_PATCH_HEADERS,
  );
  cluster.runUntilTrue(() => !pods().some(hasTrackingFinalizer));
  cluster.runAction({ do: 'crash', target: 'controller-manager', signal: 'KILL' });
  cluster.runFor(1);
  expect(job().status.succeeded).toBeUndefined();
  cluster.runAction({ do: 'restart', target: 'controller-manager' });
  cluster.runFor(22);
  expect([job().status.succeeded, pods().length]).toEqual([1, 1]);
});

it.each([
  ['TerminatingOrFailed', 1],
  ['Failed', undefined],
])(
  'podReplacementPolicy %s decides whether a terminating pod is replaced',
  (podReplacementPolicy, count) => {
    const { cluster, job, ask, path } = startJob({ podReplacementPolicy });
    ask('DELETE', path());
    cluster.runFor(10);
    const { active, failed, terminating } = job().status;
    expect([active, failed, terminating]).toEqual([count, count, 1]);
  },
);

const onExit = (action: string, operator: string, code: number) => ({
  action,
  onExitCodes: { operator, values: [code] },
});

it('the first matching podFailurePolicy rule decides how a failure is handled', () => {
  const rules = [
    { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] },
    onExit('FailJob', 'NotIn', 1),
  ];
  const { cluster, job, ask, path, exit } = startJob({
    backoffLimit: 0,
    podFailurePolicy: { rules },
  });
  ask('PATCH', `${path()}/status`, {
    status: { conditions: [{ type: 'DisruptionTarget', status: 'True' }] },
  });
  exit(137);
  cluster.runFor(9);
  exit(42);
  expect(job().status.failed).toBe(1);
  expect(getJobFinishedCondition(job())?.message).toMatch(
    /^Container j for pod default\/j-\w{5} failed with exit code 42 matching FailJob rule at index 1$/,
  );
});

it.each([
  [2, 'Failed FailedIndexes'],
  [1, 'Failed MaxFailedIndexesExceeded'],
])('each index has its own backoff limit, and %i may fail', (maxFailedIndexes, end) => {
  const podFailurePolicy = { rules: [onExit('FailIndex', 'In', 42)] };
  const { cluster, job, pods, exit, getConditions } = startJob({
    ...INDEXED,
    backoffLimitPerIndex: 1,
    maxFailedIndexes,
    podFailurePolicy,
  });
  for (const [index, code] of [1, 0, 42].entries()) exit(code, index);
  expect(pods().map(hasTrackingFinalizer)).toEqual([true, false, false]);
  cluster.runFor(7);
  const annotations = { 'batch.kubernetes.io/job-index-failure-count': '1' };
  expect(pods().filter(isPodActive)).toMatchObject([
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
  expect(getConditions()?.at(-1)).toBe(end);
});

it('a met successPolicy terminates the other pods without counting them as failed', () => {
  const { job, exit, getConditions } = startJob({
    ...INDEXED,
    successPolicy: { rules: [{ succeededIndexes: '1-2', succeededCount: 1 }] },
  });
  exit(0, 0);
  expect(getConditions()).toBeUndefined();
  exit(0, 2);
  expect(getConditions()).toEqual(['SuccessCriteriaMet SuccessPolicy']);
  exit(137, 1);
  expect([getJobFinishedCondition(job())?.message, job().status.failed]).toEqual([
    'Matched rules at index 0',
    undefined,
  ]);
});

// The expected messages come from kube-apiserver 1.34.3.
it.each([
  [{}, 'at least one of succeededCount or succeededIndexes must be specified'],
  [{ succeededIndexes: '7' }, 'error parsing succeededIndexes: too large index: "7"'],
  [{ succeededIndexes: '2,1' }, 'non-increasing order, previous: 2, current: 1'],
  [{ succeededIndexes: '1-2', succeededCount: 3 }, 'equal to 2 (the number of indexes in'],
])('the successPolicy rule %j is rejected', (rule, message) => {
  const { body } = createCluster().request(
    'POST',
    JOBS,
    batchJob('j', '', { ...INDEXED, successPolicy: { rules: [rule] } }),
  );
  expect((body as Status).message).toContain(message);
});

it('scaling down an Indexed Job deletes the pods with the highest indexes', () => {
  const { pods, change } = startJob(INDEXED);
  change({ completions: 1, parallelism: 1 });
  expect(pods().filter(isPodActive).map(getCompletionIndex)).toEqual([0]);
});

it('the tracking finalizer is removed from a released pod and added to an adopted one', () => {
  const { pods, ask, path } = startJob({ parallelism: 1 });
  const [first, labels] = [path(), pods()[0]?.metadata.labels];
  ask('PATCH', first, { metadata: { labels: null } });
  expect(pods().map(hasTrackingFinalizer).sort()).toEqual([false, true]);
  ask('PATCH', `${first}/status`, { status: { phase: 'Succeeded' } });
  ask('PATCH', first, { metadata: { labels } });
  expect(ask('PATCH', `${JOBS}/j`).body).toMatchObject({ status: { succeeded: 1 } });
});

it('a Job that another controller manages is left alone', () => {
  const { job, pods } = startJob({ managedBy: 'kueue.x-k8s.io/multikueue' });
  expect([job().status, pods()]).toEqual([{}, []]);
});

it('a finished Job is deleted with its pods when its latest ttlSecondsAfterFinished expires', () => {
  const { cluster, job, pods, exit, change } = startJob({ ttlSecondsAfterFinished: 2 });
  exit(0);
  change({ ttlSecondsAfterFinished: 5 });
  cluster.runFor(3);
  expect(pods()).toHaveLength(1);
  cluster.runFor(1);
  expect([job(), pods()]).toEqual([undefined, []]);
});

it.each([
  ['', [false], [expect.stringMatching(/^child pods are preserved by default/)]],
  ['?propagationPolicy=Orphan', [false], undefined],
  ['?propagationPolicy=Foreground', [], undefined],
  ['?orphanDependents=false', [], undefined],
])('DELETE%s of a Job leaves no finalizer behind', (query, left, warnings) => {
  const { job, pods, ask } = startJob({}, '', { schedulerName: 'none' });
  expect(ask('DELETE', `${JOBS}/j${query}`).warnings).toEqual(warnings);
  expect([job(), pods().map(hasTrackingFinalizer)]).toEqual([undefined, left]);
});

it('deleting a ReplicationController orphans its pods by default, without a warning', () => {
  const [cluster, path] = [createCluster(), '/api/v1/namespaces/default/replicationcontrollers'];
  cluster.create(path, {
    metadata: { name: 'r' },
    spec: { template: webDeployment(1).spec.template },
  });
  const { body, warnings } = cluster.request('DELETE', `${path}/r`);
  expect([body, warnings]).toMatchObject([{ metadata: { finalizers: ['orphan'] } }, undefined]);
});
