import { figure, panel } from '../../panel';

/**
 * The cluster's objects, who keeps them in step, and the provider behind its border: a band for each ware. `calls` are
 * the newest of every band, `call` is that of the lowest while it is news.
 */
export const cloud = figure({
  name: 'cloud',
  layers: ['machines', 'routes', 'loadBalancers', 'volumes', 'call', 'calls', 'event'],
  asks: 'below',
  glides: true,
  load: () => import('./CloudFigure'),
  numbers: async () => (await import('./CloudFigure')).numbers,
});

export const cloudPanel = panel({
  name: 'cloud',
  title: { en: 'Cloud', ko: '클라우드' },
  area: 'main',
  least: { width: 580, height: 320 },
  half: { width: 340, height: 280 },
  insteadOf: 'cluster',
  givesWay: true,
  figure: 'cloud',
  isOnlyView: true,
  offered: ({ kube }) => kube?.cloud !== undefined,
  asked: {
    open: { en: 'Show the cloud provider', ko: '클라우드 업체 보기' },
    close: { en: 'Close the cloud', ko: '클라우드 닫기' },
    words: 'machine route LoadBalancer CSI outage quota 머신 라우트 로드밸런서 장애',
  },
  load: () => import('./CloudPanel'),
});
