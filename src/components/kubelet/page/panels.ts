import { figure, panel } from '../../panel';

/** Signs of life on a time axis, and what follows when they stop. `stateful` and `namesakes` are a StatefulSet's `pods` and `heirs`. */
export const heartbeats = figure({
  name: 'heartbeats',
  layers: [
    'beats',
    'clock',
    'pods',
    'grace',
    'taints',
    'toleration',
    'heirs',
    'stateful',
    'namesakes',
    'zones',
  ],
  asks: 'below',
  glides: true,
  load: () => import('./HeartbeatsFigure'),
});

export const heartbeatsPanel = panel({
  name: 'heartbeats',
  title: { en: 'Heartbeats', ko: '생존 신호' },
  area: 'main',
  least: { width: 580, height: 360 },
  half: { width: 340, height: 340 },
  insteadOf: 'cluster',
  givesWay: true,
  figure: 'heartbeats',
  isOnlyView: true,
  offered: ({ kube }) => kube !== null,
  asked: {
    open: { en: 'Show the nodes’ signs of life', ko: '노드의 생존 신호 보기' },
    close: { en: 'Close the signs of life', ko: '생존 신호 닫기' },
    words: 'heartbeat NotReady unreachable tolerationSeconds eviction 하트비트 축출',
  },
  load: async () => ({ default: (await import('./HeartbeatsFigure')).HeartbeatsPanel }),
});
