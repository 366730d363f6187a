import { figure, panel } from '../../panel';

/** Links, what they carry, and where they are cut. Any cluster has a network. */
export const network = panel({
  name: 'network',
  short: 'net',
  title: { en: 'Network', ko: '네트워크' },
  area: 'side',
  least: { width: 280, height: 368 },
  half: { width: 280, height: 368 },
  offered: () => true,
  load: () => import('./NetworkPanel'),
});

/**
 * Zones with their parts of the control plane and their nodes. `beliefs` = what the API server says of each pod, `count`
 * = how many it counts, `truth` = how many really run, `doubt` hides whether those behind a cut do,
 * `stateful` counts a StatefulSet's pods instead.
 */
export const zones = figure({
  name: 'zones',
  layers: [
    'parts',
    'pods',
    'changes',
    'clock',
    'beliefs',
    'doubt',
    'count',
    'truth',
    'stateful',
    'schedulers',
  ],
  usual: ['parts', 'pods'],
  asks: 'below',
  glides: true,
  load: () => import('./ZonesFigure'),
});

export const zonesPanel = panel({
  name: 'zones',
  title: { en: 'Zones', ko: '존' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  givesWay: true,
  figure: 'zones',
  isOnlyView: true,
  // Of more nodes no pod could be read.
  offered: ({ kube }) => kube?.zones !== undefined && kube.kubelets.length <= 9,
  asked: {
    open: { en: 'Show the zones and what really runs', ko: '존과 실제로 도는 것 보기' },
    close: { en: 'Close the zones', ko: '존 보기 닫기' },
    words: 'zones partition failover 존 분할',
  },
  load: async () => ({ default: (await import('./ZonesFigure')).ZonesPanel }),
});
