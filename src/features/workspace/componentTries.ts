import type { Scenario } from '../../scenario/types';
import type { PicturedComponent } from '../../store/panelSelectors';

/** What a scenario with tries suggests while one of its components is open. */
export const COMPONENT_TRIES: Readonly<
  Record<PicturedComponent, Pick<Scenario, 'tries' | 'relatedLesson'>>
> = {
  etcd: {
    relatedLesson: 'first-election',
    tries: [
      {
        text: { en: 'Press +, and find the new key', ko: '+를 누르고 새 키 찾기' },
        outcome: 'scaleCommitted',
      },
      {
        text: { en: 'Switch off two, and press +', ko: '멤버 둘을 끄고 + 누르기' },
        outcome: 'changeAwaitsQuorum',
      },
      { text: { en: 'Switch one on again', ko: '하나를 다시 켜기' }, outcome: 'etcdServing' },
    ],
  },
  scheduler: {
    relatedLesson: 'feasible',
    tries: [
      {
        text: { en: 'Press +. Where does the pod go?', ko: '+를 누르면 파드는 어디로 갈까요?' },
        outcome: 'podPlaced',
      },
      {
        text: { en: 'Taint a node, and press +', ko: '노드에 테인트를 걸고 + 누르기' },
        outcome: 'taintAvoided',
      },
      {
        text: { en: 'Add a pod that fits nowhere', ko: '어디에도 못 들어가는 파드 추가하기' },
        outcome: 'podPending',
      },
    ],
  },
};
