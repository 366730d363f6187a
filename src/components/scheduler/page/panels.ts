import { figure, panel } from '../../panel';

/** Every verdict and every score for one pod, and the queue. It takes the inspector's column. */
export const board = panel({
  name: 'scheduler',
  title: { en: 'Scheduler', ko: '스케줄러' },
  area: 'main',
  least: { width: 680, height: 420 },
  half: { width: 340, height: 340 },
  isLong: true,
  insteadOf: 'cluster',
  offered: ({ kube }) => kube !== null,
  asked: {
    open: { en: 'Show the scheduler’s board', ko: '스케줄러 보드 보기' },
    close: { en: 'Close the scheduler’s board', ko: '스케줄러 보드 닫기' },
    words: 'pending filter score queue packing topology 필터 점수 큐 토폴로지',
  },
  load: () => import('./board/BoardPanel'),
});

/** The figure below, on the viewer's branch. */
export const picture = panel({
  name: 'placement',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  figure: 'placement',
  offered: ({ kube }) => kube !== null,
  load: () => import('./placement/PlacementPanel'),
});

/** Pods that look for a node, nodes that say why not, and the points of those that could. */
export const placement = figure({
  name: 'placement',
  layers: [
    'nodes',
    'waiting',
    'pods',
    'needs',
    'rules',
    'field',
    'labels',
    'taints',
    'soft',
    'tolerations',
    'priorities',
    'asked',
    'verdicts',
    'message',
    'totals',
    'rope',
    'room',
    'image',
    'pull',
    'weights',
    'sums',
    'nomination',
    'grace',
    'countdown',
    'later',
    'kubectl',
    'zones',
    'free',
    'talk',
    'spread',
    'counts',
    'reasons',
    'use',
    'seats',
    'schedulers',
    'events',
  ],
  asks: 'below',
  glides: true,
  load: () => import('./placement/PlacementFigure'),
  numbers: async () => (await import('./placement/placementWords')).numbersOf,
});
