import { useOrreryState } from '../../hooks/useOrrery';
import { createTranslator, type Translate } from '../../hooks/useTexts';

/**
 * English and Korean texts for the home page, kept separate so that scenario pages do not load
 * them.
 */
const en = {
  'home.model':
    'A working model of Kubernetes, in this page. Stop it, cut its network, turn back time.',
  'home.modelShort': 'A working model of Kubernetes: stop it, cut it, turn back time.',
  'home.next': 'Next: {{question}}',
  'home.allDone': 'You have seen all of it.',
  'home.search': 'Search a lesson or a word',
  'home.otherLang': '한국어',
  'home.loading': 'Reading the lessons',
  'home.failed': 'The list of lessons could not be read.',
  'home.retry': 'Try again',
  'home.notKept':
    'This browser’s storage is full or denied: your progress and settings last until this page is closed.',
  'home.begin': 'Begin',
  'home.enter': 'Press Enter',
  'home.whatThen': 'What happens when you press Enter?',
  'home.goOn': 'Go on',
  'home.again': 'Once more',
  'home.first': 'first lesson, {{count}} min',
  'home.lesson': '{{title}}, {{count}} min',
  'path.label': 'Chapters',
  'path.one': '1 lesson, {{minutes}} min',
  'path.lessons': '{{count}} lessons, {{minutes}} min',
  'path.left': '{{done}} of {{count}}, {{minutes}} min left',
  'path.done': 'done',
  'lesson.minutes': '{{count}} min',
  'lesson.beside': 'extra',
  'lesson.done': 'done',
  'lesson.next': 'next',
  'jump.label': 'Or straight to',
  'jump.examples': 'Examples',
  'jump.examplesAre': 'Runs to explore, without a lesson',
  'jump.file': 'I have a file',
  'jump.note': 'The study note',
  'note.title': 'The study note, line by line.',
  'note.question': 'Which line do you want to see at work?',
  'note.others': 'In no chapter',
  'more.label': 'More',
  'more.theme': 'Theme',
  'more.light': 'Light',
  'more.dark': 'Dark',
  'more.projector': 'Projector',
  'more.keys': 'Keyboard shortcuts',
  'more.open': 'Open a file…',
  'more.classroom': 'Use offline, or download…',
} as const;

const ko: Readonly<Record<keyof typeof en, string>> = {
  'home.notKept':
    '브라우저 저장 공간이 가득 찼거나 막혀 있어요. 진도와 설정은 이 페이지를 닫을 때까지만 남아요.',
  'home.model': '이 페이지 안에서 움직이는 쿠버네티스 모형이에요. 멈추고, 끊고, 되감아 보세요.',
  'home.modelShort': '움직이는 쿠버네티스 모형이에요. 멈추고, 끊고, 되감아 보세요.',
  'home.next': '다음: {{question}}',
  'home.allDone': '모두 다 봤어요.',
  'home.search': '레슨, 용어 찾기',
  'home.otherLang': 'English',
  'home.loading': '레슨을 읽고 있어요',
  'home.failed': '레슨 목록을 읽지 못했어요.',
  'home.retry': '다시 시도',
  'home.begin': '시작하기',
  'home.enter': 'Enter 누르기',
  'home.whatThen': 'Enter를 누르면 무슨 일이 일어날까요?',
  'home.goOn': '이어서 하기',
  'home.again': '다시 보기',
  'home.first': '첫 레슨, {{count}}분',
  'home.lesson': '{{title}}, {{count}}분',
  'path.label': '챕터',
  'path.one': '레슨 1개, {{minutes}}분',
  'path.lessons': '레슨 {{count}}개, {{minutes}}분',
  'path.left': '{{count}}개 중 {{done}}개, {{minutes}}분 남음',
  'path.done': '완료',
  'lesson.minutes': '{{count}}분',
  'lesson.beside': '더 알기',
  'lesson.done': '완료',
  'lesson.next': '다음',
  'jump.label': '바로 가기',
  'jump.examples': '예제',
  'jump.examplesAre': '레슨 없이 둘러보는 실행',
  'jump.file': '파일이 있어요',
  'jump.note': '공부 노트',
  'note.title': '공부 노트를 한 줄씩 볼 수 있어요.',
  'note.question': '어느 줄을 직접 보고 싶나요?',
  'note.others': '챕터 밖',
  'more.label': '더 보기',
  'more.theme': '테마',
  'more.light': '밝게',
  'more.dark': '어둡게',
  'more.projector': '프로젝터',
  'more.keys': '단축키',
  'more.open': '파일 열기…',
  'more.classroom': '오프라인으로 쓰기, 내려받기…',
};

const translators = { en: createTranslator(en), ko: createTranslator(ko) };

export function useHomeTranslate(): Translate<keyof typeof en> {
  return translators[useOrreryState(({ view }) => view.lang)];
}
