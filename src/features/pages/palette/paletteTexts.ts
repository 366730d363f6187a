/** English and Korean texts for the command palette. */

import type { Lang } from '../../../i18n/text';

export interface ExampleQuery {
  readonly query: string;
  readonly description: string;
}

const en = {
  label: 'Find an action, an entity or a scenario',
  placeholder: 'Action, entity, scenario, or: seed 7',
  /** Outside Explore there is nothing to act on. */
  placeholderHome: 'Ask “what if…”, or find a topic',
  groups: {
    typed: 'As typed',
    entities: 'Select',
    actions: 'Act at this moment',
    lesson: 'Lesson',
    branches: 'Branches',
    commands: 'Commands',
    buttons: 'Buttons',
    view: 'View',
    scenarios: 'Lessons and examples',
    answers: 'Answers',
    words: 'Glossary',
  },
  /** Shown when nothing matches. */
  noMatches: (query: string) => `Nothing fits “${query}”.`,
  actInExplore: 'To act on the cluster, go to Explore: Esc, then E.',
  wholeCluster: 'the whole cluster',
  tryHandle: (picture: string, handle: string) => `Try it in ${picture}: ${handle}`,
  /** The headings of results that do not cover the question. */
  noAnswer: 'Nothing here fits the whole question.',
  unknownWords: (quoted: string) => `Nothing here mentions ${quoted}.`,
  closest: 'These come closest.',
  openPicture: (picture: string) => `Open ${picture}`,
  seeHandles: 'See what you can do there.',
  /** The heading above the example queries. */
  examplesHeading: 'What can be typed',
  examples: [
    { query: 'seed 7', description: 'the same scenario with another seed' },
    { query: 't 4.1s', description: 'go to a time' },
    { query: 'event 118', description: 'go to an event' },
    { query: 'step 3', description: 'go to a lesson step' },
    { query: 'put x=5', description: 'write to etcd' },
    { query: 'crash e1', description: 'act on a member' },
  ],
  examplesHome: [
    { query: 'leader', description: 'find a lesson by a term or a command' },
    { query: 'dark', description: 'change the theme' },
    { query: '한국어', description: 'change the language' },
  ],
  keys: { move: 'move', choose: 'choose', close: 'close' },
};

const ko: typeof en = {
  label: '동작, 개체, 시나리오 찾기',
  placeholder: '동작, 개체, 시나리오 또는 시드 7',
  placeholderHome: '질문하거나 레슨, 용어 찾기',
  groups: {
    typed: '입력한 대로',
    entities: '선택',
    actions: '이 순간에 조작',
    lesson: '레슨',
    branches: '분기',
    commands: '명령',
    buttons: '버튼',
    view: '보기',
    scenarios: '레슨과 예제',
    answers: '답이 있는 곳',
    words: '용어',
  },
  noMatches: (query) => `“${query}”에 맞는 것이 없어요.`,
  actInExplore: '클러스터는 탐색에서 조작해요. Esc 다음 E를 누르세요.',
  wholeCluster: '클러스터 전체',
  tryHandle: (picture, handle) => `${picture}에서 해 보기: ${handle}`,
  noAnswer: '질문에 딱 맞는 내용이 없어요.',
  unknownWords: (quoted) => `${quoted}에 관한 내용은 없어요.`,
  closest: '가장 가까운 결과예요.',
  openPicture: (picture) => `${picture} 열기`,
  seeHandles: '거기서 무엇을 할 수 있는지 살펴보세요.',
  examplesHeading: '이렇게 입력할 수 있어요',
  examples: [
    { query: '시드 7', description: '같은 시나리오를 다른 시드로' },
    { query: '시간 4.1s', description: '그 시각으로 이동' },
    { query: '이벤트 118', description: '그 이벤트로 이동' },
    { query: '단계 3', description: '그 단계로 이동' },
    { query: 'put x=5', description: 'etcd에 쓰기' },
    { query: 'e1 정지', description: '멤버 조작' },
  ],
  examplesHome: [
    { query: '리더', description: '용어나 명령으로 레슨 찾기' },
    { query: '어둡게', description: '테마 바꾸기' },
    { query: 'English', description: '언어 바꾸기' },
  ],
  keys: { move: '이동', choose: '선택', close: '닫기' },
};

export const paletteTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
