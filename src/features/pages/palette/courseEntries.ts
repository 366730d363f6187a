/** The palette's entries for lessons, examples, labs, review pages and the glossary. */

import { GLOSSARY } from '../../../i18n/glossary';
import type { LabEntry } from '../../../scenario/format/labTypes';
import {
  COURSE_PAGE,
  INSTRUCTORS_PAGE,
  LABS_PAGE,
  LEVELS_PAGE,
  NOTES_PAGE,
  TALK_PAGE,
} from '../../../store/appLocation';
import type { CatalogEntry, LessonDigest } from '../../../store/services/library';
import { HARD_WAY_PAGE } from '../../session/catalog/hardWayEntry';
import { buildHomeChapters } from '../../session/catalog/homeChapters';
import { reviewTexts } from '../review/reviewTexts';
import { formatLabTitle } from './answers/passages';
import type { PaletteEntry } from './paletteEntry';

/** Until the digests have loaded, a lesson is found by its title and the glossary's terms. */
export function getScenarioEntries(
  catalog: readonly CatalogEntry[],
  digests: readonly LessonDigest[],
  currentId: string | null,
): PaletteEntry[] {
  return catalog
    .filter(({ id }) => id !== currentId)
    .map(({ id, title, summary, isExample }) => {
      const digest = digests.find((candidate) => candidate.id === id);
      const detail = digest?.description ?? summary;
      return {
        id: `scenario/${id}`,
        group: 'scenarios',
        title,
        ...(detail && { detail }),
        keywords: `${id} ${digest?.question?.en ?? ''} ${digest?.question?.ko ?? ''} ${digest?.keywords ?? ''} scenario 시나리오${isExample ? ' example playground 예제' : ''}`,
        terms: listTerms(id, digest),
        run: ({ navigate }) => navigate(`/s/${id}`),
      };
    });
}

function listTerms(id: string, digest: LessonDigest | undefined): string[] {
  return [
    ...(digest?.terms ?? []).flatMap(({ name }) => [name.en, name.ko]),
    ...GLOSSARY.filter(({ lesson }) => lesson === id).flatMap(({ name, aliases = [] }) => [
      name.en,
      name.ko,
      ...aliases,
    ]),
    ...(digest?.commands ?? []),
  ];
}

const STATECHART_PICTURES = [
  { id: 'try-election', en: 'a Raft member', ko: 'Raft 멤버' },
  { id: 'try-cluster', en: 'the ReplicaSet controller', ko: '레플리카셋 컨트롤러' },
  { id: 'try-placement', en: 'the scheduler', ko: '스케줄러' },
];
const STATECHART_TERMS = [
  'statechart',
  'state machine',
  'XState',
  '상태 기계',
  '상태 머신',
  '상태도',
  '스테이트차트',
];

/** Each opens the picture beside which a statechart runs. */
export function getStatechartEntries(): PaletteEntry[] {
  return STATECHART_PICTURES.map(({ id, en, ko }) => ({
    id: `statechart/${id}`,
    group: 'scenarios',
    title: { en: `The state machine of ${en}`, ko: `${ko}의 상태도` },
    detail: {
      en: 'An XState statechart that runs beside its picture.',
      ko: '그림 옆에서 실제로 동작하는 XState 상태도예요.',
    },
    keywords: STATECHART_TERMS.join(' '),
    firstFor: STATECHART_TERMS,
    run: ({ navigate }) => navigate(`/s/${id}`),
  }));
}

/** Each term shows its definition and opens its lesson, if it has one. */
export function getGlossaryEntries(catalog: readonly CatalogEntry[]): PaletteEntry[] {
  return GLOSSARY.map(({ name, definition, lesson, aliases = [] }) => ({
    id: `word/${name.en}`,
    group: 'words',
    title: name,
    detail: definition,
    keywords: aliases.join(' '),
    run: ({ navigate }) => {
      if (catalog.some(({ id }) => id === lesson)) navigate(`/s/${lesson}`);
    },
  }));
}

export function getReviewEntries(catalog: readonly CatalogEntry[]): PaletteEntry[] {
  const { en, ko } = reviewTexts;
  return buildHomeChapters(catalog).map(({ slug, name }) => ({
    id: `review/${slug}`,
    group: 'scenarios',
    title: { en: `${en.review}: ${name.en}`, ko: `${ko.review}: ${name.ko}` },
    detail: { en: `${en.summary} · ${en.selfTest}`, ko: `${ko.summary} · ${ko.selfTest}` },
    keywords: 'quiz exam cheat sheet print 퀴즈 시험 인쇄',
    run: ({ navigate }) => navigate(`/review/${slug}`),
  }));
}

const LAB_PAGES = [
  { ...COURSE_PAGE, keywords: 'chapters syllabus contents 챕터 목차' },
  { ...NOTES_PAGE, keywords: 'article textbook 교재 읽을거리' },
  { ...LEVELS_PAGE, keywords: 'levels games 레벨 게임' },
  { ...INSTRUCTORS_PAGE, keywords: 'teachers lecturers 교사 교수' },
  { ...TALK_PAGE, keywords: 'lecture teach slides 수업 발표' },
  {
    ...LABS_PAGE,
    keywords:
      'hands-on exercises tasks troubleshooting guides tutorials markdown killercoda 가이드 튜토리얼 랩 과제 연습 문제 해결',
  },
  {
    ...HARD_WAY_PAGE,
    keywords:
      'hardway kubernetes-the-hard-way kthw k8s kelseyhightower from scratch jumpbox 쿠버네티스 더 하드 웨이 하드웨이 어려운 방법 수동 설치',
  },
  {
    link: '#/exam',
    title: { en: 'Exam practice', ko: '모의시험' },
    keywords: 'labs timed test CKA CKAD 실습 시험 연습',
  },
  {
    link: '#/assign',
    title: { en: 'Set an assignment', ko: '과제 내기' },
    keywords: 'labs homework instructor 실습 숙제 강사',
  },
  {
    link: '#/grade',
    title: { en: 'Grade hand-ins', ko: '제출물 채점' },
    keywords: 'assignment homework submissions marks 과제 숙제 성적',
  },
  {
    link: '#/write-a-lab',
    title: { en: 'Write a lab', ko: '실습 만들기' },
    keywords: 'new own template homework 새 과제 템플릿',
  },
];

export function getLabEntries(entries: readonly LabEntry[]): PaletteEntry[] {
  const labs = entries.map(({ id, title, summary, isGuide }) => ({
    link: `#/lab/${id}`,
    title: formatLabTitle(title, isGuide),
    detail: summary,
    keywords: id,
  }));
  return [...LAB_PAGES, ...labs].map(({ link, ...entry }) => ({
    ...entry,
    id: link.slice('#/'.length),
    firstFor: [entry.title.en, entry.title.ko],
    group: 'scenarios',
    run: ({ navigate }) => navigate(link),
  }));
}
