import type { Bilingual } from '../../scenario/types';
import { type Done, isFinished, type Visit, visitOf } from '../../store/done';

/**
 * The way through all lessons, from what one sees to what one must believe. Title, minutes and questions come from the
 * lessons' own documents; a new lesson is one line here.
 */

export interface Chapter {
  readonly name: Bilingual;
  readonly promise: Bilingual;
  /** Ids of scenarios, in order. `○` in front: beside the path, for those who want to know why. */
  readonly lessons: readonly string[];
}

export const PATH: readonly Chapter[] = [
  {
    name: { en: 'A cluster, alive', ko: '살아 있는 클러스터' },
    promise: {
      en: 'You say what you want, and it is kept true.',
      ko: '원하는 것을 말하면 쿠버네티스가 계속 그렇게 만들어요.',
    },
    lessons: ['replicas-heal', 'apply-journey', 'rollout', 'zero-of-three', '○break-rollout'],
  },
  {
    name: { en: 'Where may a pod run?', ko: '파드는 어디서 돌 수 있을까' },
    promise: {
      en: 'Every node that refuses a pod says why.',
      ko: '파드를 거절하는 노드는 이유를 말해요.',
    },
    lessons: ['feasible', 'node-selector', 'taints', 'anti-affinity', 'requests-limits'],
  },
  {
    name: { en: 'Which place is best?', ko: '어디가 가장 좋을까' },
    promise: {
      en: 'Among the nodes that can, points decide.',
      ko: '가능한 노드 사이에서는 점수가 정해요.',
    },
    lessons: [
      'score',
      'affinity',
      'near-data',
      'zone-spread',
      'preemption',
      'custom-scheduler',
      'two-of-six',
    ],
  },
  {
    name: { en: 'Who keeps it so?', ko: '누가 계속 지킬까' },
    promise: {
      en: 'Small loops compare what is with what should be.',
      ko: '작은 루프들이 실제 상태와 원하는 상태를 비교해요.',
    },
    lessons: ['work-queue', 'jobs', 'stateful', 'quiet-controllers'],
  },
  {
    name: { en: 'When machines die', ko: '머신이 죽으면' },
    promise: {
      en: 'Telling silence from death takes time.',
      ko: '조용한 것과 죽은 것을 가리는 데는 시간이 걸려요.',
    },
    lessons: ['node-dies', 'one-binary', 'cloud'],
  },
  {
    name: { en: 'The gate and the memory', ko: '관문과 기억' },
    promise: {
      en: 'Every change is judged, and gets a number.',
      ko: '모든 변경은 API 서버를 지나 etcd에서 번호를 받아요.',
    },
    lessons: [
      'rejected',
      'options',
      'etc-to-etcd',
      'revisions-watch',
      '○lease-expires',
      'two-writers',
    ],
  },
  {
    name: { en: 'One truth, several copies', ko: '진실은 하나, 사본은 여럿' },
    promise: {
      en: 'etcd’s members agree by majority; that is Raft.',
      ko: 'etcd 멤버들은 과반수로 합의해요. 그것이 Raft예요.',
    },
    lessons: [
      'first-election',
      '○split-vote',
      'log-replication',
      'minority-leader',
      'quorum-loss',
      '○stale-read',
      '○slow-disk',
      '○replace-member',
      '○figure-8',
      '○own-term',
      '○break-raft',
      'disturbing-rejoin',
    ],
  },
  {
    name: { en: 'When the network breaks', ko: '네트워크가 끊기면' },
    promise: {
      en: 'A store can be right, or answer everyone.',
      ko: '옳은 답이냐 모두에게 답하느냐, 그 선택이 눈에 보여요.',
    },
    lessons: [
      'cap-side-by-side',
      'ca-illusion',
      'pacelc-else',
      'far-follower',
      '○pacelc-point',
      '○clock-skew',
      '○sloppy-quorum',
      'lost-acks',
      'bad-tuesday',
    ],
  },
];

export interface Lesson {
  readonly id: string;
  /** Not needed to go on. */
  readonly isBeside: boolean;
}

export function lessonsOf({ lessons }: Chapter): readonly Lesson[] {
  return lessons.map((line) => ({ id: line.replace('○', ''), isBeside: line.startsWith('○') }));
}

const all = PATH.flatMap(lessonsOf);

/** What stands nowhere on it comes behind the others. */
export function placeOnPath(id: string): number {
  const place = all.findIndex((lesson) => lesson.id === id);
  return place < 0 ? all.length : place;
}

/** Where everybody begins. */
export const FIRST_LESSON = all[0]?.id ?? '';

/**
 * The next lesson on the path, past those beside it; who is beside it already goes on with the neighbour. null = this
 * was the last, or it stands nowhere on it. A window whose address has a `plan` follows that one where it is on it.
 */
export function nextLesson(id: string, search = globalThis.location?.search): string | null {
  const named = new Set(new URLSearchParams(search).get('plan')?.split(','));
  const plan = [...named].filter((one) => placeOnPath(one) < all.length);
  if (plan.includes(id)) return plan[plan.indexOf(id) + 1] ?? null;
  const [here, ...after] = all.slice(placeOnPath(id));
  return after.find(({ isBeside }) => !isBeside || here?.isBeside)?.id ?? null;
}

/** Where somebody goes on: what was left unfinished, else what comes next, else what was passed over; null = all is done. */
export function lessonToGoOn(done: Done, among: readonly Lesson[] = all): string | null {
  const latest = done.findLast((visit) => among.some(({ id }) => id === visit.lesson));
  if (latest !== undefined && !latest.isFinished) return latest.lesson;
  const place = among.findIndex(({ id }) => id === latest?.lesson);
  const inTurn = [...among.slice(place + 1), ...among.slice(0, place + 1)];
  return inTurn.find(({ id, isBeside }) => !isBeside && !isFinished(done, id))?.id ?? null;
}

/** A lesson's link; one that was left in its midst opens there. */
export function linkOfLesson(id: string, done: Done): string {
  const visit: Visit | null = visitOf(done, id);
  return visit === null || visit.isFinished || visit.step === 0
    ? `#/s/${id}`
    : `#/s/${id}?step=${visit.step + 1}`;
}
