import { useOrreryState } from '../../../hooks/useOrrery';
import { createTranslator, type Translate } from '../../../hooks/useTexts';

/**
 * English and Korean texts for the home page, kept separate so that scenario pages do not load
 * them.
 */
const en = {
  'home.title': 'See inside the Kubernetes control plane',
  'home.start': 'Start',
  'home.continue': 'Continue',
  'home.next': 'Continue: {title}',
  'home.course': 'Continue the course',
  'home.review': 'Review',
  'home.learn': 'Guided learning',
  'home.pictures': 'Live pictures',
  'tab.try-cluster': 'The whole cluster',
  'shortTab.try-cluster': 'Cluster',
  'tab.try-election': 'Leader election',
  'shortTab.try-election': 'Election',
  'tab.try-partition': 'Partitions: CAP, PACELC',
  'shortTab.try-partition': 'Partitions',
  'tab.try-placement': 'Pod placement',
  'shortTab.try-placement': 'Placement',
  'tab.own-app': 'Your own app',
  'shortTab.own-app': 'Your app',
  'tab.stories': 'Stories',
  'shortTab.stories': 'Stories',
  'hour.short': 'First hour',
  'hour.start': 'Start the first hour',
  'hour.continue': 'Continue the first hour',
  'hour.ending': 'See what you found',
  'lesson.minutes': '{count} min',
} as const;

const ko: Readonly<Record<keyof typeof en, string>> = {
  'home.title': '쿠버네티스 컨트롤 플레인 들여다보기',
  'home.start': '시작하기',
  'home.continue': '이어서 하기',
  'home.next': '이어서 하기: {title}',
  'home.course': '코스 이어 하기',
  'home.review': '복습',
  'home.learn': '차근차근 배우기',
  'home.pictures': '직접 움직여 보는 그림',
  'tab.try-cluster': '클러스터 전체',
  'shortTab.try-cluster': '클러스터',
  'tab.try-election': '리더 선출',
  'shortTab.try-election': '리더 선출',
  'tab.try-partition': '네트워크 분할: CAP, PACELC',
  'shortTab.try-partition': '네트워크 분할',
  'tab.try-placement': '파드 배치',
  'shortTab.try-placement': '파드 배치',
  'tab.own-app': '내 앱',
  'shortTab.own-app': '내 앱',
  'tab.stories': '이야기',
  'shortTab.stories': '이야기',
  'hour.short': '첫 1시간',
  'hour.start': '첫 1시간 시작하기',
  'hour.continue': '첫 1시간 이어서 하기',
  'hour.ending': '배운 내용 보기',
  'lesson.minutes': '{count}분',
};

const translators = { en: createTranslator(en), ko: createTranslator(ko) };

export function useHomeTranslate(): Translate<keyof typeof en> {
  return translators[useOrreryState(({ view }) => view.lang)];
}
