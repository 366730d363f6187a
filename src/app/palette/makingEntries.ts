import { BUILDER, NEW_LESSON } from '../../store/place';
import { changeView, type State } from '../../store/store';
import { fork } from '../sharing/runAsFile';
import type { Entry } from './entry';

/** What the palette offers to those who make something of their own: the builder, and files of what is on the stage. */
export function makingEntries({ place, run }: State): Entry[] {
  return [
    ...(place.page === 'build' ? [] : [build]),
    writeLesson,
    findRun,
    classroomFile,
    ...(run === null
      ? []
      : [forkThis, ...files.filter(({ id }) => id !== 'save/print' || place.page === 'lesson')]),
  ];
}

const build: Entry = {
  id: 'build',
  group: 'commands',
  title: BUILDER.title,
  words: 'builder new scenario drafts yaml 빌더 새 시나리오 초안',
  run: ({ follow }) => follow(BUILDER.link),
};

const writeLesson: Entry = {
  id: 'write-lesson',
  group: 'commands',
  title: NEW_LESSON.title,
  words: 'new own lecture template guide editor 새 레슨 수업 강의 템플릿 안내 편집기',
  run: ({ follow }) => follow(NEW_LESSON.link),
};

const findRun: Entry = {
  id: 'find-run',
  group: 'commands',
  title: { en: 'Find me a run where …', ko: '이런 실행을 찾아 주세요…' },
  words: 'search counterexample fuzz shrink 검색 탐색 반례 찾기',
  run: ({ store }) => changeView(store, { findOpen: true }),
};

const classroomFile: Entry = {
  id: 'classroom-file',
  group: 'commands',
  title: { en: 'Download for classroom…', ko: '수업용 파일 내려받기…' },
  words: 'offline install html usb no network 오프라인 설치 교실 다운로드',
  run: ({ store }) => changeView(store, { offlineOpen: true }),
};

const forkThis: Entry = {
  id: 'fork',
  group: 'commands',
  title: { en: 'Fork this in the builder', ko: '빌더로 가져가 고치기' },
  words: 'edit copy scenario yaml 포크 복사 편집 시나리오',
  // The dialog has the same button, and a place to say what went wrong.
  run: ({ store, library }) =>
    void fork(store, library, true).catch(() => changeView(store, { shareOpen: true })),
};

const files = (
  [
    ['svg', { en: 'Save a picture: SVG, PNG…', ko: '그림 저장: SVG, PNG…' }],
    ['csv', { en: 'Save a table: CSV, JSON…', ko: '표 저장: CSV, JSON…' }],
    ['print', { en: 'Print the lesson as a handout, PDF…', ko: '레슨을 유인물로 인쇄, PDF…' }],
    ['film', { en: 'Save a video: WebM, GIF…', ko: '영상 저장: WebM, GIF…' }],
    ['jsonl', { en: 'Save the trace: JSONL…', ko: '트레이스 저장: JSONL…' }],
  ] as const
).map(
  ([kind, title]): Entry => ({
    id: `save/${kind}`,
    group: 'commands',
    title,
    words: 'export download spreadsheet slide 스프레드시트 슬라이드 내보내기 내려받기 다운로드',
    run: ({ store }) => changeView(store, { shareOpen: kind }),
  }),
);
