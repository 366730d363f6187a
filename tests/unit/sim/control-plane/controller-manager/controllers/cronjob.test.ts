import { expect, test } from 'vitest';
import { cronJobController } from '../../../../../../src/sim/control-plane/controller-manager/controllers/cronjob/index';
import {
  formatZonedTime,
  parseCronJobSchedule,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/cronjob/schedule';
import { lacking, testSyncs } from '../../../../../support/controllerBench';
import {
  ago,
  createdAgo,
  EPOCH,
  labeled,
  meta,
  ownedBy,
  spec,
  status,
  stored,
  TEMPLATE,
  WEB,
} from '../../../../../support/kubeObjects';

const cronJob = (fields: object = {}, ...more: object[]) =>
  stored(
    'CronJob',
    'web',
    spec({
      schedule: '59 * * * *',
      jobTemplate: { ...labeled(WEB), ...spec({ template: TEMPLATE }) },
      ...fields,
    }),
    ...more,
  );
const job = (name: string, ...more: object[]) =>
  stored('Job', name, ownedBy(cronJob()), spec({ template: TEMPLATE }), ...more);
const ended = (type: string, seconds: number) =>
  status({
    startTime: ago(seconds),
    completionTime: ago(seconds),
    conditions: [{ type, status: 'True' }],
  });
const ACTIVE = status({ active: [{ name: 'a', uid: 'uid-a' }] });
const SUSPENDED = { suspend: true };
const STATUS = 'PUT cronjobs/web/status';
/** The Job of 11:59, one minute ago. */
const NAME = `web-${EPOCH / 60e6 - 1}`;
const CREATE = `POST jobs/${NAME}`;
const EXISTS = { replies: { [CREATE]: { kind: 'Status', code: 409, message: 'already exists' } } };

testSyncs(cronJobController, 'default/web', [
  [
    "a Job gets the template's labels, and the scheduled time is recorded",
    [cronJob()],
    {
      queued: ['default/web +3540.1'],
      sent: {
        [CREATE]: labeled(WEB),
        [STATUS]: status({ lastScheduleTime: ago(60), active: [{ name: NAME }] }),
      },
    },
  ],
  [
    'a run within startingDeadlineSeconds starts',
    [cronJob({ startingDeadlineSeconds: 61 })],
    [CREATE, STATUS],
  ],
  ['a run past startingDeadlineSeconds is skipped', [cronJob({ startingDeadlineSeconds: 59 })], []],
  [
    'Allow starts a Job beside a running one',
    [cronJob({}, ACTIVE), job('a')],
    { sent: { [STATUS]: status({ active: [{ name: 'a' }, { name: NAME }] }) } },
  ],
  [
    'Forbid starts a Job once the last has finished',
    [cronJob({ concurrencyPolicy: 'Forbid' }, ACTIVE), job('a', ended('Failed', 5))],
    { events: ['SawCompletedJob', 'SuccessfulCreate'] },
  ],
  [
    'Replace deletes the running Job with its pods',
    [cronJob({ concurrencyPolicy: 'Replace' }, ACTIVE), job('a')],
    {
      writes: ['DELETE jobs/a', CREATE, STATUS],
      sent: { 'DELETE jobs/a': { propagationPolicy: 'Background' } },
    },
  ],
  [
    'Replace starts nothing if it cannot delete',
    [cronJob({ concurrencyPolicy: 'Replace' }, ACTIVE), job('a')],
    { writes: ['DELETE jobs/a'], failed: true },
    { replies: { 'DELETE jobs/a': 500 } },
  ],
  [
    'a deleted Job leaves the active list',
    [cronJob(SUSPENDED, ACTIVE)],
    { events: ['MissingJob'], sent: { [STATUS]: { status: lacking('active') } } },
  ],
  [
    'a Job that only the server knows stays active',
    [cronJob(SUSPENDED, ACTIVE)],
    [],
    { replies: { 'GET jobs/a': job('a') } },
  ],
  [
    'a running Job that is not listed gets a warning',
    [cronJob(SUSPENDED), job('a')],
    { writes: [], events: ['UnexpectedJob'] },
  ],
  [
    'a stale CronJob starts nothing',
    [cronJob(), job('a')],
    { writes: [], events: [] },
    { replies: { 'GET cronjobs/web': cronJob({}, ACTIVE) } },
  ],
  [
    'lastSuccessfulTime is the latest success',
    [
      cronJob(SUSPENDED),
      job('a', ended('Complete', 5)),
      job('b', ended('Complete', 9)),
      job('c', ended('Failed', 1)),
    ],
    { sent: { [STATUS]: status({ lastSuccessfulTime: ago(5) }) } },
  ],
  [
    'the Job that started first leaves the history first',
    [cronJob(SUSPENDED), job('a', ended('Failed', 5)), job('b', ended('Failed', 9))],
    { events: ['SuccessfulDelete'], sent: { 'DELETE jobs/b': {} } },
  ],
  [
    "another owner's Jobs are no history",
    [
      cronJob({ ...SUSPENDED, failedJobsHistoryLimit: 0 }),
      job('a', ended('Failed', 5), meta({ ownerReferences: null })),
    ],
    [],
  ],
  [
    "another owner's Job of the same name is not listed",
    [cronJob(), job(NAME, meta({ ownerReferences: null }))],
    { writes: [CREATE], events: [], failed: false },
    EXISTS,
  ],
  [
    'a failed creation is retried',
    [cronJob()],
    { writes: [CREATE], events: ['FailedCreate'], failed: true },
    { replies: { [CREATE]: 403 } },
  ],
  [
    '100 missed runs get no warning',
    [cronJob({ schedule: '* * * * *' }, createdAgo(6_000))],
    { events: ['SuccessfulCreate'] },
  ],
  [
    '101 missed runs do',
    [cronJob({ schedule: '* * * * *' }, createdAgo(6_060))],
    { events: ['TooManyMissedTimes', 'SuccessfulCreate'] },
  ],
  [
    'two running Jobs are both expected',
    [
      cronJob(
        SUSPENDED,
        status({ active: ['a', 'b'].map((name) => ({ name, uid: `uid-${name}` })) }),
      ),
      job('a'),
      job('b'),
    ],
    { writes: [], events: [] },
  ],
  [
    'a run is not started twice',
    [
      cronJob({}, status({ active: ['a', NAME].map((name) => ({ name, uid: `uid-${name}` })) })),
      job('a'),
      job(NAME),
    ],
    [],
  ],
]);

test.each([
  ['0 0 13 * 5', '2026-01-02T00:00:00Z'],
  ['0 0 13 * *', '2026-01-13T00:00:00Z'],
  ['0 0 * * 0', '2026-01-04T00:00:00Z'],
  ['0 0 1 3 *', '2026-03-01T00:00:00Z'],
  ['0 12 * * *', '2026-01-02T12:00:00Z'],
  ['@every 90s', '2026-01-01T12:01:30Z'],
])('after noon on Thursday, 1 January, %s is next due at %s', (schedule, time) => {
  const next = parseCronJobSchedule({ schedule });
  expect(typeof next === 'string' ? next : formatZonedTime(next(EPOCH / 1e6))).toBe(time);
});
