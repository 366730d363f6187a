import { expect, test } from 'vitest';
import { jobController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/job/index';
import {
  compareActivePods,
  findMetSuccessRule,
  getFinishedTime,
  matchPodFailurePolicy,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/job/rules';
import type { BatchJob } from '../../../../../../src/sim/kube/api/jobs';
import { parseTime } from '../../../../../../src/sim/kube/api/time';
import { lacking, testSyncs } from '../../../../../support/controllerBench';
import {
  ago,
  annotated,
  createdAgo,
  DELETING,
  meta,
  onNode,
  ownedBy,
  patched,
  phase,
  pod,
  ready,
  spec,
  status,
  stored,
  UNREADY,
  WORKLOAD,
} from '../../../../../support/kubeObjects';

const job = (fields: object = {}, ...more: object[]) =>
  stored<BatchJob>(
    'Job',
    'web',
    WORKLOAD,
    spec({ template: spec({ restartPolicy: 'Never' }), ...fields }),
    ...more,
  );
const TRACKED = patched(ownedBy(job()), meta({ finalizers: ['batch.kubernetes.io/job-tracking'] }));
const worker = (name: string, ...more: object[]) => pod(name, TRACKED, ...more);
const exited = (exitCode: number, seconds = 900) =>
  status({
    phase: exitCode === 0 ? 'Succeeded' : 'Failed',
    conditions: [],
    containerStatuses: [
      { name: 'app', state: { terminated: { exitCode, finishedAt: ago(seconds) } } },
    ],
  });
const index = (at: number) => annotated({ 'batch.kubernetes.io/job-completion-index': String(at) });
const STATUS = 'PUT jobs/web/status';
const reports = (fields: unknown) => ({ sent: { [STATUS]: { status: fields } } });
/** A Job ends with two conditions: FailureTarget and then Failed, or those of a success. */
const endsAs = (reason: string) => reports({ conditions: [{ reason }, { reason }] });
const INDEXED = { completionMode: 'Indexed', completions: 2, parallelism: 2 };
const onExit = (action: string, operator: string, values: number[], more = {}) => ({
  podFailurePolicy: { rules: [{ action, onExitCodes: { operator, values, ...more } }] },
});

testSyncs(jobController, 'default/web', [
  [
    'a failure delays the next pod by 10 s',
    [job(), worker('a', exited(1, 4))],
    { writes: [STATUS, 'PATCH pods/a', STATUS], queued: ['default/web +6'] },
  ],
  [
    'a deleted pod counts as failed',
    [job(), worker('a', DELETING)],
    reports({ failed: 1, terminating: 1 }),
  ],
  [
    'an ignored failure does not count toward backoffLimit',
    [job({ backoffLimit: 0, ...onExit('Ignore', 'In', [1]) }), worker('a', exited(1))],
    reports(lacking('failed')),
  ],
  [
    'a Job fails only after its pods have terminated',
    [job({ activeDeadlineSeconds: 5 }, status({ startTime: ago(5) })), worker('a')],
    reports({ failed: 1, terminating: 1, conditions: [{ type: 'FailureTarget' }] }),
  ],
  [
    'a Job is synced again at its deadline',
    [job({ activeDeadlineSeconds: 9 }, status({ startTime: ago(5) })), worker('a')],
    { queued: ['default/web +4'] },
  ],
  [
    'a suspended Job has no deadline',
    [job({ activeDeadlineSeconds: 1, suspend: true }, status({ startTime: ago(5) }))],
    reports({ conditions: [{ type: 'Suspended' }] }),
  ],
  [
    'a Job that begins suspended has no start time',
    [job({ suspend: true })],
    reports(lacking('startTime')),
  ],
  ['parallelism 0 starts no pod', [job({ parallelism: 0 })], [STATUS]],
  [
    'restarts count only under OnFailure',
    [
      job({ backoffLimit: 1 }),
      worker('a', status({ containerStatuses: [{ name: 'app', restartCount: 5 }] })),
    ],
    reports(lacking('conditions')),
  ],
  [
    'restarts of init containers count',
    [
      job({ backoffLimit: 1, template: spec({ restartPolicy: 'OnFailure' }) }),
      worker('a', status({ initContainerStatuses: [{ name: 'i', restartCount: 1 }] })),
    ],
    reports({ conditions: [{ reason: 'BackoffLimitExceeded' }] }),
  ],
  [
    'a failure is remembered after its pod is gone',
    [
      job(
        {},
        status({
          conditions: [{ type: 'FailureTarget', status: 'True', reason: 'PodFailurePolicy' }],
        }),
      ),
    ],
    endsAs('PodFailurePolicy'),
  ],
  [
    'a pod that is listed as uncounted is not counted twice',
    [
      job({ completions: 2 }, status({ uncountedTerminatedPods: { succeeded: ['uid-a'] } })),
      worker('a', exited(0)),
    ],
    { writes: expect.arrayContaining(['POST pods']), ...reports({ succeeded: 1 }) },
  ],
  [
    'a pod is not counted while its finalizer cannot be removed',
    [job(), worker('a', exited(0))],
    { failed: true, ...reports(lacking('succeeded')) },
    { replies: { 'PATCH pods/a': 500 } },
  ],
  [
    'an excess pod loses its finalizer before it is deleted, and the unready one goes',
    [job(), worker('a'), worker('b', UNREADY)],
    ['PATCH pods/b', 'DELETE pods/b', STATUS],
  ],
  [
    'a second pod for an index is deleted',
    [job(INDEXED), worker('a', index(0)), worker('b', index(0), UNREADY)],
    ['PATCH pods/b', 'DELETE pods/b', STATUS],
  ],
  [
    'an index succeeds once',
    [job(INDEXED), worker('a', index(0), exited(0)), worker('b', index(0), exited(0))],
    {
      sent: {
        [STATUS]: status({ succeeded: 1, completedIndexes: '0' }),
        'POST pods': spec({ hostname: 'web-1' }),
      },
    },
  ],
  [
    'FailIndex ends an index without retries, and the Job fails when all have ended',
    [
      job({ ...INDEXED, backoffLimitPerIndex: 5, ...onExit('FailIndex', 'In', [1]) }),
      worker('a', index(0), exited(1)),
      worker('b', index(1), exited(0)),
    ],
    endsAs('FailedIndexes'),
  ],
  [
    'maxFailedIndexes must be exceeded',
    [
      job({ ...INDEXED, backoffLimitPerIndex: 0, maxFailedIndexes: 1 }),
      worker('a', index(0), exited(1)),
    ],
    reports(lacking('conditions')),
  ],
  [
    'a finished Job is left alone',
    [job({}, status({ conditions: [{ type: 'Failed', status: 'True' }] }))],
    [],
  ],
  [
    'the built-in name in managedBy is no other controller',
    [job({ managedBy: 'kubernetes.io/job-controller' })],
    ['POST pods', STATUS],
  ],
]);

const onCondition = {
  podFailurePolicy: {
    rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget', status: 'True' }] }],
  },
};
const disrupted = (value: string) =>
  status({ conditions: [{ type: 'DisruptionTarget', status: value }] });

test.each([
  ['NotIn matches another code', onExit('FailJob', 'NotIn', [2]), exited(1), 'FailJob'],
  ['NotIn does not match a listed code', onExit('FailJob', 'NotIn', [1]), exited(1), 'Count'],
  ['exit code 0 never matches', onExit('FailJob', 'NotIn', [2]), exited(0), 'Count'],
  [
    'containerName restricts a rule',
    onExit('FailJob', 'In', [1], { containerName: 'other' }),
    exited(1),
    'Count',
  ],
  [
    'init containers are matched',
    onExit('FailJob', 'In', [1]),
    status({ initContainerStatuses: [{ name: 'i', state: { terminated: { exitCode: 1 } } }] }),
    'FailJob',
  ],
  ['a condition matches by type and status', onCondition, disrupted('True'), 'Ignore'],
  ['a false condition does not match', onCondition, disrupted('False'), 'Count'],
])('podFailurePolicy: %s', (_, policy, state, action) => {
  expect(matchPodFailurePolicy(job(policy).spec, worker('a', state)).action).toBe(action);
});

test.each([
  [{ succeededIndexes: '0-1' }, [0, 2], -1],
  [{ succeededIndexes: '0-1' }, [0, 1], 0],
  [{ succeededCount: 2 }, [3], -1],
  [{ succeededCount: 2 }, [1, 3], 0],
  [{ succeededIndexes: '1-3', succeededCount: 2 }, [0, 1], -1],
  [{ succeededIndexes: '1-3', succeededCount: 2 }, [1, 3], 0],
])('the success rule %j with the indexes %j gives rule %i', (rule, done, met) => {
  expect(
    findMetSuccessRule(
      job({ ...INDEXED, completions: 5, successPolicy: { rules: [rule] } }).spec,
      new Set(done),
    ),
  ).toBe(met);
});

test.each([
  ['unassigned', onNode(null)],
  ['Pending', phase('Pending')],
  ['ready for a shorter time', ready('True', 1)],
  ['restarted more often', status({ containerStatuses: [{ name: 'app', restartCount: 1 }] })],
  ['younger', createdAgo(1)],
])('an excess pod that is %s goes first', (_, difference) => {
  expect(compareActivePods(worker('a', difference), worker('b'))).toBeLessThan(0);
});

test.each([
  ['its containers finished', exited(1, 7), 7],
  ['it became unready', ready('False', 8), 8],
  [
    'its deletion was requested',
    meta({ deletionTimestamp: ago(-21), deletionGracePeriodSeconds: 30 }),
    9,
  ],
  ['it was created, if nothing else is known', {}, 3_600],
])('the backoff counts from when %s', (_, state, seconds) => {
  expect(getFinishedTime(worker('a', state))).toBe(parseTime(ago(seconds)));
});

testSyncs(jobController, 'orphan:default/a', [
  ['a pod without its Job loses the finalizer', [worker('a')], ['PATCH pods/a']],
  ['a pod of a running Job keeps it', [job(), worker('a')], []],
  [
    'a pod of a finished Job loses it',
    [job({}, status({ conditions: [{ type: 'Complete', status: 'True' }] })), worker('a')],
    ['PATCH pods/a'],
  ],
]);
