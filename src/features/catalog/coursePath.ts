/**
 * The one path through the course. A chapter begins with its live picture, has each level after the
 * lesson that it practices, and ends with a typed lab, which may be skipped.
 */

import type { LocalizedText } from '../../i18n/text';
import { type LessonProgress, markLessonFinished } from '../../store/lessonProgress';
import type { Store } from '../../store/store';
import {
  getChapterLessons,
  getLessonLink,
  getNextLessonId,
  LESSON_PATH,
  listPlannedLessons,
} from './lessonPath';

export interface CourseStop {
  readonly kind: 'picture' | 'lesson' | 'level' | 'lab';
  /** For a picture, its key in the lesson progress. */
  readonly id: string;
  readonly chapter: string;
}

interface ChapterPicture {
  readonly link: string;
  readonly title: LocalizedText;
  /** The scenario whose first picture stands for it. */
  readonly thumbnail: string;
}

interface ChapterPractice {
  readonly picture?: ChapterPicture;
  /** By the lesson that they follow. */
  readonly levels?: Readonly<Record<string, readonly string[]>>;
  readonly lab: string;
}

function createPicture(link: string, thumbnail: string, title: LocalizedText): ChapterPicture {
  return { link: `#/s/${link}`, thumbnail, title };
}

const PRACTICE: Readonly<Record<string, ChapterPractice>> = {
  overview: {
    picture: createPicture('try-cluster', 'try-cluster', {
      en: 'Delete a pod',
      ko: '파드 삭제하기',
    }),
    lab: 'first-deployment',
  },
  filtering: {
    picture: createPicture('try-placement', 'taints', { en: 'Add a pod', ko: '파드 추가하기' }),
    levels: { 'requests-limits': ['be-scheduler-requests', 'be-scheduler-taint'] },
    lab: 'pending-pods',
  },
  scoring: {
    picture: createPicture('try-cluster?p=placement', 'zone-spread', {
      en: 'Open the scheduler',
      ko: '스케줄러 열어 보기',
    }),
    levels: {
      'zone-spread': ['be-scheduler-zones', 'be-scheduler-packing'],
      preemption: ['be-scheduler-preemption'],
    },
    lab: 'near-the-cache',
  },
  controllers: {
    picture: createPicture('try-cluster?p=loops', 'deployments', {
      en: 'Leave a controller out',
      ko: '컨트롤러 하나 빼기',
    }),
    levels: {
      'reconcile-loop': ['be-controller-count'],
      'work-queue': ['be-controller-expectations'],
      stateful: ['be-controller-rollout'],
    },
    lab: 'missing-backups',
  },
  nodes: {
    picture: createPicture('try-cluster?p=provider', 'cloud-load-balancers', {
      en: 'Delete a machine',
      ko: '머신 삭제하기',
    }),
    levels: { cloud: ['be-controller-cloud'] },
    lab: 'blocked-drain',
  },
  apiserver: {
    picture: createPicture('try-cluster?p=gates', 'options', {
      en: 'Send a request',
      ko: '요청 보내기',
    }),
    levels: { rbac: ['be-apiserver-access'], 'two-writers': ['be-apiserver-conflict'] },
    lab: 'forbidden-request',
  },
  etcd: {
    picture: createPicture('try-election', 'try-election', {
      en: 'Switch off the leader',
      ko: '리더 끄기',
    }),
    levels: {
      'first-election': ['be-member-vote'],
      'log-replication': ['be-member-log', 'be-member-commit'],
      'quorum-loss': ['be-member-read'],
    },
    lab: 'restore-etcd',
  },
  kubeadm: { lab: 'crashing-scheduler' },
  load: {
    picture: createPicture('try-cluster?p=raft', 'quorum-loss', {
      en: 'Lose the quorum',
      ko: '쿼럼 잃어 보기',
    }),
    lab: 'oncall-rush',
  },
  cap: {
    picture: createPicture('try-partition', 'try-partition', {
      en: 'Cut the network',
      ko: '네트워크 끊기',
    }),
    levels: {
      'ca-illusion': ['be-replica-cap'],
      'far-follower': ['be-replica-pacelc'],
      'sloppy-quorum': ['be-replica-quorum'],
    },
    lab: 'choose-quorums',
  },
};

export const COURSE_STOPS: readonly CourseStop[] = LESSON_PATH.flatMap((chapter) => {
  const { picture, levels = {}, lab } = PRACTICE[chapter.slug] ?? {};
  const toStop = (kind: CourseStop['kind'], id: string) => ({ kind, id, chapter: chapter.slug });
  return [
    ...(picture ? [toStop('picture', `picture-${chapter.slug}`)] : []),
    ...getChapterLessons(chapter)
      .filter(({ isOptional }) => !isOptional)
      .flatMap(({ id }) => [
        toStop('lesson', id),
        ...(levels[id] ?? []).map((level) => toStop('level', level)),
      ]),
    ...(lab ? [toStop('lab', lab)] : []),
  ];
});

export function getStopPicture({ kind, chapter }: CourseStop): ChapterPicture | undefined {
  return kind === 'picture' ? PRACTICE[chapter]?.picture : undefined;
}

export function isPictureStop(id: string): boolean {
  return COURSE_STOPS[getStopIndex(id)]?.kind === 'picture';
}

function getStopIndex(id: string | undefined): number {
  return COURSE_STOPS.findIndex((stop) => stop.id === id);
}

/** An optional lesson is no stop, and leads to the next lesson. So does any lesson of a `plan`. */
export function findStopAfter(id: string): CourseStop | undefined {
  const index = getStopIndex(id);
  return index < 0 || listPlannedLessons().includes(id)
    ? findLessonAfter(id)
    : COURSE_STOPS[index + 1];
}

export function findLessonAfter(id: string): CourseStop | undefined {
  const next = getNextLessonId(id);
  return next === null ? undefined : { kind: 'lesson', id: next, chapter: '' };
}

/** The picture or required lesson that was opened last. Levels and labs keep no order of visits. */
export function findLatestStop(
  visits: LessonProgress,
  stops = COURSE_STOPS,
): CourseStop | undefined {
  const latest = visits.findLast(({ lesson }) => stops.some(({ id }) => id === lesson));
  return stops.find(({ id }) => id === latest?.lesson);
}

/** Whether the path has led to this level or lab. One that was chosen from a list goes on in that list. */
export function isReachedByPath(id: string, visits: LessonProgress): boolean {
  const [latest, index] = [getStopIndex(findLatestStop(visits)?.id), getStopIndex(id)];
  const between = COURSE_STOPS.slice(latest + 1, index + 1);
  return (
    latest >= 0 &&
    between.length > 0 &&
    between.every(({ kind }) => kind === 'level' || kind === 'lab')
  );
}

/**
 * Returns the unfinished stop, else the next one, else one that was passed over. A lab that was
 * passed over has been skipped. Undefined if all are done.
 */
export function findStopToResume(
  visits: LessonProgress,
  isDone: (stop: CourseStop) => boolean,
  stops = COURSE_STOPS,
): CourseStop | undefined {
  const latest = findLatestStop(visits, stops);
  const index = latest ? stops.indexOf(latest) : 0;
  const passed = stops.slice(0, index).filter(({ kind }) => kind !== 'lab');
  return [...stops.slice(index), ...passed].find((stop) => !isDone(stop));
}

export function getStopLink(stop: CourseStop, visits: LessonProgress): string {
  if (stop.kind === 'lesson') return getLessonLink(stop.id, visits);
  return getStopPicture(stop)?.link ?? `#/lab/${stop.id}`;
}

/**
 * A picture has no end, so it is done once the path has led there. That is recorded after the click,
 * because recording it changes the link's target to the next stop.
 */
export function recordStopVisit(store: Store, stop: CourseStop): void {
  if (stop.kind === 'picture') setTimeout(() => markLessonFinished(store, stop.id));
}

/** Opens a stop at its start. After the last one comes the course's page. */
export function openStop(store: Store, stop: CourseStop | undefined): void {
  if (stop) recordStopVisit(store, stop);
  location.hash = stop ? getStopLink(stop, []) : '#/course';
}
