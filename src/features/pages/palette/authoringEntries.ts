import { BUILDER_PAGE, NEW_LESSON_PAGE } from '../../../store/appLocation';
import { changeView, type State } from '../../../store/store';
import { forkIntoBuilder } from '../../tools/share/runAsFile';
import { openShare } from './openRun';
import type { PaletteEntry } from './paletteEntry';

/** Palette entries for the builder, the run search and exports. */
export function getAuthoringEntries({ place, run }: State): PaletteEntry[] {
  return [
    ...(place.page === 'build' ? [] : [BUILDER_ENTRY]),
    WRITE_LESSON_ENTRY,
    FIND_RUN_ENTRY,
    CLASSROOM_FILE_ENTRY,
    ...(run === null ? [] : [FORK_ENTRY]),
    // A lab has nothing to export, because its run would give the fault away.
    ...(place.page === 'lab' ? [] : EXPORT_ENTRIES),
  ];
}

const BUILDER_ENTRY: PaletteEntry = {
  id: 'build',
  group: 'commands',
  title: BUILDER_PAGE.title,
  keywords: 'builder new scenario drafts yaml 빌더 새 시나리오 초안',
  run: ({ navigate }) => navigate(BUILDER_PAGE.link),
};

const WRITE_LESSON_ENTRY: PaletteEntry = {
  id: 'write-lesson',
  group: 'commands',
  title: NEW_LESSON_PAGE.title,
  keywords: 'new own lecture template guide editor 새 레슨 수업 강의 템플릿 안내 편집기',
  run: ({ navigate }) => navigate(NEW_LESSON_PAGE.link),
};

const FIND_RUN_ENTRY: PaletteEntry = {
  id: 'find-run',
  group: 'commands',
  title: { en: 'Find me a run where …', ko: '이런 실행을 찾아 주세요…' },
  keywords: 'search counterexample fuzz shrink 검색 탐색 반례 찾기',
  run: ({ store }) => changeView(store, { findOpen: true }),
};

const CLASSROOM_FILE_ENTRY: PaletteEntry = {
  id: 'classroom-file',
  group: 'commands',
  title: { en: 'Download for classroom…', ko: '수업용 파일 내려받기…' },
  keywords: 'use offline or install html usb no network 오프라인으로 쓰기 설치 교실 다운로드',
  run: ({ store }) => changeView(store, { offlineOpen: true }),
};

const FORK_ENTRY: PaletteEntry = {
  id: 'fork',
  group: 'commands',
  title: { en: 'Fork this in the builder', ko: '빌더로 가져가 고치기' },
  keywords: 'edit copy scenario yaml 포크 복사 편집 시나리오',
  // Fall back to the Share dialog, which has the same button and can show errors.
  run: (context) =>
    void forkIntoBuilder(context, true).catch(() =>
      changeView(context.store, { shareOpen: 'yaml' }),
    ),
};

const EXPORT_ENTRIES = (
  [
    ['svg', { en: 'Save a picture: SVG, PNG…', ko: '그림 저장: SVG, PNG…' }],
    ['csv', { en: 'Save a table: CSV, JSON…', ko: '표 저장: CSV, JSON…' }],
    ['print', { en: 'Print the lesson as a handout, PDF…', ko: '레슨을 유인물로 인쇄, PDF…' }],
    ['film', { en: 'Save a video: GIF, WebM, MP4…', ko: '영상 저장: GIF, WebM, MP4…' }],
    ['yaml', { en: 'Save the objects: YAML…', ko: '오브젝트 저장: YAML…' }],
    ['jsonl', { en: 'Save the trace: JSONL…', ko: '트레이스 저장: JSONL…' }],
  ] as const
).map(
  ([kind, title]): PaletteEntry => ({
    id: `save/${kind}`,
    group: 'commands',
    title,
    keywords:
      'export download spreadsheet slide mermaid sequence diagram xstate 시퀀스 다이어그램 스프레드시트 슬라이드 내보내기 내려받기 다운로드',
    run: (context) => void openShare(context, kind),
  }),
);
