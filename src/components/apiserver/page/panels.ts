import { figure, panel } from '../../panel';
import { FLAG_NAMES } from '../optionNames';

/** The control plane: everybody around the gate, and the nodes with their pods. */
export const cluster = panel({
  name: 'cluster',
  title: { en: 'Cluster', ko: '클러스터' },
  area: 'main',
  least: { width: 560, height: 340 },
  half: { width: 480, height: 340 },
  offered: ({ kube }) => kube !== null,
  asked: {
    open: { en: 'Show the whole cluster', ko: '클러스터 전체 보기' },
    close: { en: 'Close the cluster map', ko: '클러스터 지도 닫기' },
    words: 'control plane map apiserver scheduler nodes pods 컨트롤 플레인 지도 노드 파드',
  },
  load: () => import('./ClusterPanel'),
});

/** The same map as a lesson's picture. */
export const map = figure({
  name: 'cluster',
  layers: ['kubectl', 'apiserver', 'etcd', 'place', 'controllers', 'scheduler', 'nodes'],
  usual: ['kubectl', 'apiserver', 'etcd', 'controllers', 'scheduler', 'nodes'],
  asks: 'below',
  load: () => import('./ClusterFigure'),
});

/** Every stage that a request has passed, and why. */
export const pipeline = panel({
  name: 'pipeline',
  title: { en: 'Requests', ko: '요청' },
  area: 'main',
  least: { width: 680, height: 420 },
  half: { width: 340, height: 340 },
  isLong: true,
  givesWay: true,
  insteadOf: 'cluster',
  offered: ({ kube }) => kube !== null,
  asked: {
    open: { en: 'Show the way of requests', ko: '요청 파이프라인 보기' },
    close: { en: 'Close the way of requests', ko: '요청 파이프라인 닫기' },
    words: 'pipeline apiserver refused forbidden rbac admission 거절 인증 인가 승인',
  },
  load: () => import('./gate/PipelinePanel'),
});

/** The same in five stations. A layer that is called as a switch points at it. */
export const gate = figure({
  name: 'gate',
  layers: [
    'stations',
    'request',
    'rights',
    'quota',
    'names',
    'switches',
    'file',
    'filled',
    ...FLAG_NAMES,
  ],
  asks: 'below',
  glides: true,
  load: () => import('./gate/GateFigure'),
});

/** That figure, on the viewer's branch. */
export const stations = panel({
  name: 'gate',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 260 },
  insteadOf: 'cluster',
  givesWay: true,
  figure: 'gate',
  offered: ({ kube }) => kube !== null,
  load: async () => ({ default: (await import('./gate/GateFigure')).GatePicture }),
});
