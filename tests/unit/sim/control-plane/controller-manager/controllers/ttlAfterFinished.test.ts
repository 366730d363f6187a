import { ttlAfterFinishedController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/ttlAfterFinished';
import { testSyncs } from '../../../../../support/controllerBench';
import { ago, DELETING, spec, status, stored, TEMPLATE } from '../../../../../support/kubeObjects';

const job = (ttlSecondsAfterFinished: number | null, type = 'Complete', ...more: object[]) =>
  stored(
    'Job',
    'web',
    spec({ template: TEMPLATE, ttlSecondsAfterFinished }),
    status({ conditions: [{ type, status: 'True', lastTransitionTime: ago(10) }] }),
    ...more,
  );

testSyncs(ttlAfterFinishedController, 'default/web', [
  [
    'an expired Job is deleted in the foreground, by its UID',
    [job(10)],
    {
      sent: {
        'DELETE jobs/web': { propagationPolicy: 'Foreground', preconditions: { uid: 'uid-web' } },
      },
    },
  ],
  ['a failed Job expires too', [job(0, 'Failed')], ['DELETE jobs/web']],
  ['the TTL counts from the end of the Job', [job(11)], { writes: [], queued: ['default/web +1'] }],
  ['a Job without a TTL stays', [job(null)], []],
  ['a suspended Job has not finished', [job(0, 'Suspended')], []],
  ['a Job that is being deleted is not deleted again', [job(0, 'Complete', DELETING)], []],
  [
    'a TTL that was extended on the server is honored',
    [job(10)],
    { writes: [], queued: ['default/web +50'] },
    { replies: { 'GET jobs/web': job(60) } },
  ],
  ['a Job that is already gone is no error', [job(10)], [], { replies: { 'GET jobs/web': 404 } }],
]);
