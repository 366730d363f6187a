import { useOrreryState } from '../../hooks/useOrrery';
import { createTranslator, type Translate } from '../../hooks/useTexts';

/**
 * English and Korean texts for the home page, kept separate so that scenario pages do not load
 * them.
 */
const en = {
  'home.title': 'See inside the Kubernetes control plane',
  'home.subtitle':
    'A working simulation in your browser. Build it, run it yourself, break it, and rewind.',
  'home.map': 'Map of the control plane',
  'home.search': 'Search',
  'home.start': 'Start',
  'home.continue': 'Continue',
  'home.first': 'First lesson: {{title}}',
  'home.next': 'Continue: {{title}}',
  'home.again': 'Once more: {{title}}',
  'hour.new': 'No experience needed',
  'hour.part': 'You are in part {{number}} of {{count}}',
  'hour.ending': 'See what you found',
  'path.one': '1 lesson',
  'path.lessons': '{{count}} lessons',
  'path.some': '{{done}} of {{count}} lessons',
  'path.someShort': '{{done}} of {{count}}',
  'path.done': 'Done',
  'lesson.minutes': '{{count}} min',
  'door.label': 'More ways to learn',
  'door.course': '{{count}} chapters, about {{hours}} hours',
  'door.levels': 'Schedule, reconcile, vote',
  'door.solved': '{{done}} of {{count}} levels solved',
  'door.labs': 'Build a cluster, or repair one',
  'door.randomFault': 'Break something at random',
  'door.playground': 'Playground',
  'door.playgroundIs': 'A cluster of your own, with kubectl',
} as const;

const ko: Readonly<Record<keyof typeof en, string>> = {
  'home.title': '쿠버네티스 컨트롤 플레인 들여다보기',
  'home.subtitle':
    '브라우저에서 동작하는 시뮬레이션이에요. 직접 만들고, 운영하고, 고장 내고, 되감아 보세요.',
  'home.map': '컨트롤 플레인 지도',
  'home.search': '검색',
  'home.start': '시작하기',
  'home.continue': '이어서 하기',
  'home.first': '첫 레슨: {{title}}',
  'home.next': '이어서 하기: {{title}}',
  'home.again': '다시 보기: {{title}}',
  'hour.new': '처음이어도 괜찮아요',
  'hour.part': '파트 {{number}}/{{count}} 진행 중',
  'hour.ending': '배운 내용 보기',
  'path.one': '레슨 1개',
  'path.lessons': '레슨 {{count}}개',
  'path.some': '레슨 {{done}}/{{count}}개',
  'path.someShort': '{{done}}/{{count}} 완료',
  'path.done': '완료',
  'lesson.minutes': '{{count}}분',
  'door.label': '다른 학습 방법',
  'door.course': '챕터 {{count}}개, 약 {{hours}}시간',
  'door.levels': '스케줄링, 조정, 투표를 직접 해요',
  'door.solved': '레벨 {{count}}개 중 {{done}}개 해결',
  'door.labs': '클러스터를 만들거나 고쳐요',
  'door.randomFault': '무작위 장애 해결하기',
  'door.playground': '플레이그라운드',
  'door.playgroundIs': 'kubectl로 다루는 나만의 클러스터',
};

const translators = { en: createTranslator(en), ko: createTranslator(ko) };

export function useHomeTranslate(): Translate<keyof typeof en> {
  return translators[useOrreryState(({ view }) => view.lang)];
}
