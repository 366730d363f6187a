import type { Note, SimEvent } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import { type BatchJob, type CronJob, endOf } from '../../../kube/jobs';
import type { KubeEvent, KubeObject, Pod } from '../../../kube/types';
import { storedObjects } from '../../apiserver/objects';
import type { Moment } from '../../contract';
import { membersIn, newestStore } from '../../etcd/members';
import { runIndex } from '../../noted';
import { calendarOf, secondsOf } from '../sim/cronjob/calendar';
import { controllerOf } from '../sim/machinery/caches';

/** What the figure `jobs` draws: the first of each kind that nobody owns. Times are seconds since 1970 UTC. */
export interface JobsView {
  readonly kind: 'jobs';
  readonly now: number;
  /** No API server runs. */
  readonly isOff: boolean;
  readonly deployment: Work | null;
  readonly job: Work | null;
  readonly cron: Timetable | null;
}

export interface Work {
  readonly id: string;
  readonly name: string;
  readonly since: number;
  /** Of a Job: `Complete`, `Failed` or '', and its failures against its backoffLimit. */
  readonly end: string;
  readonly failed: number;
  readonly limit: number;
  /** The oldest first. */
  readonly pods: readonly {
    readonly id: string;
    readonly name: string;
    readonly phase: string;
    readonly from: number;
    readonly to: number;
  }[];
}

export interface Timetable {
  readonly id: string;
  readonly name: string;
  readonly schedule: string;
  readonly deadline: number | null;
  /** The full hour with which the picture begins. */
  readonly since: number;
  /** Also Jobs that have been cleared away since. */
  readonly started: readonly Start[];
  /** Stretches of minutes that were due and have no Job, each within an hour. */
  readonly missed: readonly { readonly from: number; readonly minutes: number }[];
  readonly warning: Pick<KubeEvent, 'reason' | 'message'> | null;
}

/** The note `cronStarted`; `missed` counts its own time too. */
export interface Start {
  readonly job: string;
  readonly due: number;
  readonly missed: number;
  /** Whole seconds after it was due. */
  readonly late: number;
}

const HOUR = 3_600;
/** An evening, a night and a morning. */
const HOURS = 16;

export function jobsAt(moment: Moment): JobsView | null {
  const { world, history, at } = moment;
  const objects = storedObjects(newestStore(membersIn(world)));
  const now = ((history.watched.cluster.kube?.epoch ?? 0) + at) / 1e6;
  const [deployment, job, cron] = ['Deployment', 'Job', 'CronJob'].map((kind) =>
    objects.find((one) => one.kind === kind && controllerOf(one) === null),
  );
  if (job === undefined && cron === undefined) return null;
  return {
    kind: 'jobs',
    now,
    isOff: ![...world.entities].some(
      ([id, { state }]) => id.startsWith('apiserver/') && Object(state).status === 'running',
    ),
    deployment: deployment ? workOf(deployment, objects, now) : null,
    job: job ? workOf(job, objects, now) : null,
    cron: cron ? timetableOf(cron as CronJob, objects, now, moment) : null,
  };
}

function named(object: KubeObject) {
  return { id: `${object.kind.toLowerCase()}/${keyOf(object)}`, name: object.metadata.name };
}

function workOf(owner: KubeObject, objects: readonly KubeObject[], now: number): Work {
  const job = owner.kind === 'Job' ? (owner as BatchJob) : null;
  const podsOf = ({ metadata }: KubeObject): Pod[] =>
    objects
      .filter((one) => controllerOf(one)?.uid === metadata.uid)
      .flatMap((one) => (one.kind === 'Pod' ? (one as Pod) : podsOf(one)));
  const pods = podsOf(owner).map((pod) => {
    const ended = pod.status.containerStatuses?.[0]?.state.terminated?.finishedAt;
    const from = secondsOf(pod.metadata.creationTimestamp);
    return {
      ...named(pod),
      phase: pod.status.phase ?? '',
      from,
      to: ended ? secondsOf(ended) : now,
    };
  });
  return {
    ...named(owner),
    since: secondsOf(owner.metadata.creationTimestamp),
    end: (job && endOf(job)?.type) ?? '',
    failed: job?.status.failed ?? 0,
    limit: job?.spec.backoffLimit ?? 0,
    pods: pods.sort((a, b) => a.from - b.from),
  };
}

/** Asked for with every frame, and a night with the machines on has hundreds of thousands of events. */
const startsOf = runIndex(
  () => [] as (Pick<SimEvent, 'id' | 'at'> & Pick<Note, 'data'>)[],
  (starts, { id, at, notes }) => {
    for (const { reason, data } of notes)
      if (reason === 'cronStarted') starts.push({ id, at, data });
  },
);

function timetableOf(
  cron: CronJob,
  objects: readonly KubeObject[],
  now: number,
  { history, step, at }: Moment,
): Timetable {
  const created = secondsOf(cron.metadata.creationTimestamp);
  const since = Math.max(Math.floor(created / HOUR), Math.floor(now / HOUR) - HOURS + 1) * HOUR;
  const started = startsOf(history)
    .filter(
      ({ id, data }) => id < step && data.cronjob === keyOf(cron) && Number(data.due) >= since,
    )
    .map(
      ({ data, at: then }): Start => ({
        job: String(data.job),
        due: Number(data.due),
        missed: Number(data.missed),
        late: Math.floor(now - (at - then) / 1e6 - Number(data.due)),
      }),
    );
  const read = calendarOf(cron.spec);
  const next = typeof read === 'string' ? () => Infinity : read;
  const met = new Set(started.map(({ due }) => due - (due % 60)));
  const missed: { from: number; minutes: number }[] = [];
  // A Job that is made within a second is in time.
  for (let due = next(Math.max(created, since - 1)); due <= now - 1; due = next(due)) {
    const from = due - (due % 60);
    if (met.has(from)) continue;
    met.add(from);
    const last = missed.at(-1);
    if (last && from % HOUR > 0 && last.from + last.minutes * 60 === from) last.minutes += 1;
    else missed.push({ from, minutes: 1 });
  }
  const warning = (objects.filter(({ kind }) => kind === 'Event') as KubeEvent[]).findLast(
    ({ type, involvedObject }) => type === 'Warning' && involvedObject.uid === cron.metadata.uid,
  );
  return {
    ...named(cron),
    schedule: cron.spec.schedule,
    deadline: cron.spec.startingDeadlineSeconds ?? null,
    since,
    started,
    missed,
    warning: warning ? { reason: warning.reason, message: warning.message } : null,
  };
}
