/** English and Korean texts of the header and the workspace. */

import { useOrreryState } from '../../hooks/useOrrery';

const en = {
  search: 'Search',
  otherLang: '한국어',
  more: 'More',
  display: 'Display',
  bothLanguages: 'Both languages',
  reducedMotion: 'Reduce motion',
  theme: 'Colors',
  themes: { light: 'Light', dark: 'Dark', projector: 'Projector' },
  teach: 'Teach',
  handout: 'Handout, video',
  speaker: 'Speaker view',
  class: 'Class on phones',
  qr: 'QR code',
  present: 'Present',
  stopPresenting: 'Stop presenting',
  run: 'This run',
  seed: 'Seed',
  seedHint: 'Another number is another run of the same scenario.',
  guided: 'Follow the lesson',
  export: 'Export…',
  views: 'View',
  picture: 'Lesson picture',
  objects: 'Objects',
  tableView: 'Show as table',
  maximized: 'Picture only',
  dock: 'Dock',
  tabs: { terminal: 'Terminal', activity: 'Activity', inspect: 'Inspect' },
  dockWidth: 'Width of the dock',
  maximizeDock: 'Maximize the dock',
  showDock: 'Show the dock',
  panelFailed: 'This panel cannot be shown.',
  retry: 'Try again',
};

const ko: typeof en = {
  search: '검색',
  otherLang: 'English',
  more: '더 보기',
  display: '화면',
  bothLanguages: '두 언어 함께',
  reducedMotion: '움직임 줄이기',
  theme: '색',
  themes: { light: '밝게', dark: '어둡게', projector: '프로젝터' },
  teach: '수업',
  handout: '유인물·영상',
  speaker: '발표자 화면',
  class: '휴대폰으로 함께 보기',
  qr: 'QR 코드',
  present: '발표',
  stopPresenting: '발표 끝내기',
  run: '현재 실행',
  seed: '시드',
  seedHint: '숫자를 바꾸면 같은 시나리오가 다르게 실행돼요.',
  guided: '레슨 따라가기',
  export: '내보내기…',
  views: '보기',
  picture: '레슨 그림',
  objects: '오브젝트',
  tableView: '표로 보기',
  maximized: '그림만 보기',
  dock: '도구 창',
  tabs: { terminal: '터미널', activity: '활동', inspect: '살펴보기' },
  dockWidth: '도구 창 너비',
  maximizeDock: '도구 창 최대화',
  showDock: '도구 창 열기',
  panelFailed: '이 패널을 표시하지 못했어요.',
  retry: '다시 시도',
};

export const workspaceTexts = { en, ko };

export function useWorkspaceTexts() {
  return workspaceTexts[useOrreryState(({ view }) => view.lang)];
}
