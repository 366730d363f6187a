import { expect, test } from 'vitest';
import { runFunctionCase } from './drivers/controllers/functions';

/**
 * Function cases in forms that the vectors' README allows and no vector has. Their values come from
 * the upstream table tests next to those that the vectors cite.
 */
const NOW = '2024-01-01T00:00:00Z';
const CLEANUP = ['service.kubernetes.io/load-balancer-cleanup'];
const withRestarts = (name: string, restartCount: number) => ({
  metadata: { name },
  spec: { initContainers: [{ name: 'side', restartPolicy: 'Always' }] },
  status: { phase: 'Running', initContainerStatuses: [{ name: 'side', restartCount }] },
});
const pods = [withRestarts('a', 0), withRestarts('b', 1), withRestarts('c', 2)];
const createdAt = (name: string, creationTimestamp: string | null) => ({
  metadata: { name, creationTimestamp },
});
const lease = {
  spec: { holderIdentity: 'ann', leaseDurationSeconds: 15, renewTime: NOW, leaseTransitions: 2 },
};
const election = { lease, observedAt: NOW, identity: 'ben', leaseDuration: '15s' };
const bucket = { qps: 10, burst: 2 };
const cpu = (usageMilli: number[], requests: number, more: object) => ({
  minReplicas: 2,
  maxReplicas: 6,
  currentReplicas: requests,
  usageMilli,
  requestMilli: Array(requests).fill(1000),
  ...more,
});
const available = { type: 'Progressing', status: 'True', reason: 'NewReplicaSetAvailable' };
const rollout = { progressDeadlineSeconds: 60, now: NOW, newRS: null };
const sized = (name: string, replicas: number, hour: number) => ({
  name,
  replicas,
  created: `2024-01-01T0${hour}:00:00Z`,
});

// biome-ignore format: a table
const CASES: readonly (readonly [fn: string, input: unknown, right: unknown, wrong: unknown])[] = [
  ['progressingCondition', { ...rollout, desired: 0, otherRSs: [{ specReplicas: 0 }] }, { reason: 'NewReplicaSetAvailable', message: 'Deployment "foo" has successfully progressed.' }, null],
  ['progressingCondition', { ...rollout, desired: 3, previousConditions: [available], previousStatus: { replicas: 3, updatedReplicas: 3, availableReplicas: 3 }, otherRSs: [{ specReplicas: 3, replicas: 3, availableReplicas: 3 }] }, available, { reason: 'ReplicaSetUpdated' }],
  ['isTimedOut', { progressDeadlineSeconds: 10, now: NOW, condition: null }, false, true],
  ['requeueAfterSeconds', { progressDeadlineSeconds: 60, desired: 3, status: {} }, -1, 0],
  ['oldPodsRunning', { newRS: null, podsByRS: null }, false, true],
  ['oldPodsRunning', { newRS: null, oldRSs: [{ statusReplicas: 1 }] }, true, false],
  ['newRSNewReplicas', { strategy: 'Recreate', replicas: 3, maxSurge: null, allReplicaSetReplicas: [5], newReplicas: 1 }, 3, 1],
  ['scaleDownOldForRollingUpdate', { replicas: 10, maxSurge: 0, maxUnavailable: 2, available: 10, oldReplicas: 0 }, { scaled: false, oldReplicas: 0 }, { scaled: true }],
  ['resolveFenceposts', { maxSurge: 1, desired: 3 }, { error: false, maxSurge: 1 }, { error: true }],
  ['scale', { replicas: 6, previousReplicas: 0, newRS: sized('c', 0, 2), oldRSs: [sized('b', 0, 1)] }, { c: 6, b: 0 }, { b: 6 }],
  ['scale', { replicas: 20, maxSurge: '10%', previousReplicas: 10, previousMaxSurge: '20%', newRS: sized('b', 6, 2), oldRSs: [sized('a', 6, 1)] }, { a: 11, b: 11 }, { a: 10 }],
  ['scale', { replicas: 3, previousReplicas: 2, newRS: null, oldRSs: null }, {}, { a: 3 }],
  ['cleanupHistory', { revisionHistoryLimit: 0, oldRSs: [{ name: 'a', deleting: true }] }, { deletions: 0 }, { deletions: 1 }],
  ['unavailableNumbers', { maxUnavailable: 0, nodes: ['ready', 'none'] }, { maxUnavailable: 0, numUnavailable: 1 }, { numUnavailable: 0 }],
  ['unavailableNumbers', { maxSurge: '50%', maxUnavailable: null, nodes: ['ready', 'notReady', null] }, { maxSurge: 2, numUnavailable: 2 }, { maxSurge: 1 }],
  ['nodeShouldRunDaemonPod', { podSpec: null, node: { name: 'n', unschedulable: true } }, { shouldRun: true }, { shouldRun: false }],
  ['sortActivePods', { pods }, ['c', 'b', 'a'], ['a', 'b', 'c']],
  ['sortActivePods', { pods: [createdAt('old', NOW), createdAt('undated', null)] }, ['undated', 'old'], ['old', 'undated']],
  ['podsToDelete', { pods, count: 2 }, { names: ['b', 'c'], ordered: false }, { names: ['a', 'c'], ordered: false }],
  ['comparePodsForDeletion', { a: { pod: {} }, b: { pod: { spec: { nodeName: 'n' } } } }, -1, 0],
  ['slowStartBatch', { count: 10, initialBatchSize: 3, succeedFirst: 5 }, { successes: 5, calls: 9, batches: [3, 6] }, { calls: 7 }],
  ['shouldPodBeInEndpoints', { pod: { spec: {} } }, false, true],
  ['shouldPodBeInEndpoints', { pod: { metadata: { deletionTimestamp: NOW }, status: { podIP: '1.2.3.4' } }, includeTerminating: false }, false, true],
  ['claimName', { template: 'data', set: 'db', ordinal: 2 }, 'data-db-2', 'db-data-2'],
  ['needsCleanup', { type: 'LoadBalancer', finalizers: CLEANUP, deleting: true }, true, false],
  ['needsCleanup', { type: 'LoadBalancer', finalizers: CLEANUP, deletionTimestamp: NOW }, true, false],
  ['needsCleanup', { finalizers: null, deletionTimestamp: NOW }, false, true],
  ['zoneState', { ready: 1, notReady: 3 }, 'PartialDisruption', 'Normal'],
  ['minTolerationSeconds', { tolerationSeconds: [] }, 0, -1],
  ['tryAcquireOrRenew', { ...election, now: '2024-01-01T00:00:10Z' }, { acquired: false, holder: 'ann', transitions: 2 }, { holder: 'ben' }],
  ['tryAcquireOrRenew', { ...election, observedAt: null, now: '2024-01-01T01:00:00Z' }, { acquired: false }, { acquired: true }],
  ['validateConfig', { leaseDuration: '15s', renewDeadline: '10s', retryPeriod: '9s' }, false, true],
  ['rateLimiter', { limiter: { type: 'itemExponential', base: '1m', max: '1000h' }, ops: ['when x', 'when x', 'skip x 1000', 'when x'] }, ['1m', '2m0s', null, '1000h'], ['1m', '2m', null, '1000s']],
  ['tokenBucketDelays', { ...bucket, count: 12 }, { 2: '0s', 3: '100ms', 12: '1s' }, { 3: '0s' }],
  ['tokenBucketDelays', { ...bucket, count: 3 }, ['0s', '0s', '0.1s'], '0s'],
  ['unmetScheduleTimes', { schedule: '0 * * * ?', created: NOW, now: '2024-01-11T00:00:00Z' }, { missed: 240, tooManyMissed: true }, { missed: 100 }],
  ['newBackoffRecord', { failedAt: [NOW] }, { failuresAfterLastSuccess: 1, lastFailureTime: NOW }, { lastFailureTime: null }],
  ['completedIndexes', { previous: null, completions: 3, pods: [{ index: '-', phase: 'Succeeded' }, { index: '-2', phase: 'Succeeded' }, { index: 2, phase: 'Succeeded' }] }, '2', '0,2'],
  ['ttlSecondsLeft', { finished: null, ttlSecondsAfterFinished: 10 }, 'error', 10],
  ['desiredReplicas', cpu([300, 500, 700], 3, { cpuTargetUtilization: 30, inCpuInitializationPeriod: [true] }), { desired: 4 }, { desired: 5 }],
  ['desiredReplicas', cpu([10, 95, 10], 3, { cpuTargetUtilization: 90 }), { desired: 2, scalingLimited: 'TooFewReplicas' }, { desired: 1 }],
  ['desiredReplicas', cpu([4000, 9500, 3000, 7000, 3200, 2000], 4, { cpuTargetUtilization: 100 }), { desired: 6, scalingLimited: 'TooManyReplicas' }, { desired: 8 }],
  ['desiredReplicas', cpu([400, 95], 4, { cpuTargetUtilization: 100 }), { desired: 3 }, { desired: 2 }],
  ['desiredReplicas', cpu([], 4, { cpuTargetUtilization: 100 }), { desired: 4, scalingActive: 'FailedGetResourceMetric' }, { desired: 2 }],
];

test.each(CASES)('%s accepts %j', (fn, input, right, wrong) => {
  expect(runFunctionCase({ fn, in: input, out: right })).toBeNull();
  expect(runFunctionCase({ fn, in: input, out: wrong })).not.toBeNull();
});
