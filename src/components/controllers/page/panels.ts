import { figure, panel } from '../../panel';

/** How many pods are wanted, how many there are, and on which nodes. */
export const replicas = figure({
  name: 'replicas',
  layers: ['wanted', 'nodes', 'pods', 'controller', 'labels', 'surplus'],
  usual: ['wanted', 'nodes', 'pods'],
  asks: 'below',
  load: () => import('./ReplicasFigure'),
});

/** An update of a Deployment: old and new pods between what it may have at most and at least. */
export const rollout = figure({
  name: 'rollout',
  layers: ['pods', 'most', 'least', 'sets', 'spare', 'deadline', 'nodes'],
  usual: ['pods', 'most', 'least', 'sets', 'spare', 'deadline'],
  asks: 'beside',
  load: () => import('./RolloutFigure'),
});

/** From an owner down to its pods and their nodes, with what each has reported. */
export const owners = figure({
  name: 'owners',
  layers: ['owner', 'age', 'news', 'chain', 'pods', 'warning', 'retry', 'quota', 'needs'],
  asks: 'below',
  glides: true,
  load: () => import('./OwnersFigure'),
});

/** The figure above, on the viewer's branch. */
export const ownersPicture = panel({
  name: 'owners',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  givesWay: true,
  figure: 'owners',
  offered: ({ kube }) => kube !== null,
  load: async () => ({ default: (await import('./OwnersFigure')).OwnersPanel }),
});

/** Any workload's pods over time, between its bounds, with the sum that decides what comes next. */
export const workload = panel({
  name: 'workload',
  title: { en: 'Workload', ko: '워크로드' },
  area: 'main',
  // It leaves the inspector its column: the why stands beside it.
  least: { width: 580, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  givesWay: true,
  offered: ({ kube }) => kube !== null,
  asked: {
    open: { en: 'Show a workload over time', ko: '워크로드의 경과 보기' },
    close: { en: 'Close the workload view', ko: '워크로드 보기 닫기' },
    words:
      'rollout maxSurge maxUnavailable partition backoffLimit hpa autoscaler 롤아웃 오토스케일러',
  },
  load: () => import('./WorkloadPanel'),
});

/** A Job's tries on a time line, or the minutes of a CronJob. */
export const jobs = figure({
  name: 'jobs',
  layers: ['deployment', 'tries', 'limit', 'schedule', 'minutes', 'warning'],
  asks: 'below',
  glides: true,
  load: () => import('./JobsFigure'),
});

export const jobsPicture = panel({
  ...ownersPicture,
  name: 'jobs',
  figure: 'jobs',
  isOnlyView: true,
  load: async () => ({ default: (await import('./JobsFigure')).JobsPanel }),
});

/** From any Service's selector to its endpoints and its load balancer. */
export const services = panel({
  ...workload,
  name: 'services',
  title: { en: 'Services', ko: '서비스' },
  asked: {
    open: { en: 'Show Services and their endpoints', ko: '서비스와 엔드포인트 보기' },
    close: { en: 'Close the Services', ko: '서비스 닫기' },
    words: 'kubectl expose selector EndpointSlice LoadBalancer 셀렉터 로드 밸런서',
  },
  load: () => import('./services/ServicesPanel'),
});

/** A namespace with such a Service in it, and the APIs that are asked before it may go. */
export const namespace = figure({
  name: 'namespace',
  layers: ['account', 'service', 'endpoints', 'held', 'apis', 'backend', 'conditions', 'retry'],
  asks: 'below',
  glides: true,
  load: () => import('./services/NamespaceFigure'),
});

export const namespacePicture = panel({
  ...jobsPicture,
  name: 'namespace',
  figure: 'namespace',
  load: async () => ({ default: (await import('./services/NamespaceFigure')).NamespacePanel }),
});

/** Controllers as lanes of one process. */
export const lanes = panel({
  name: 'controllers',
  title: { en: 'Controllers', ko: '컨트롤러' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 340 },
  isLong: true,
  givesWay: true,
  insteadOf: 'cluster',
  offered: ({ kube }) => kube !== null,
  asked: {
    open: { en: 'Show the controllers and their queues', ko: '컨트롤러와 큐 보기' },
    close: { en: 'Close the controllers', ko: '컨트롤러 닫기' },
    words: 'lanes work queue worker backoff cache lease 작업 큐 워커 캐시 리스',
  },
  load: () => import('./lanes/LanesPanel'),
});

/** One of these lanes, from near by. Without `keys` the queue does not tell what is in it. */
export const queue = figure({
  name: 'queue',
  layers: ['changes', 'queue', 'keys', 'worker', 'counts', 'server', 'ladder'],
  usual: ['changes', 'queue', 'keys', 'worker'],
  asks: 'below',
  glides: true,
  load: () => import('./lanes/QueueFigure'),
});

export const queuePicture = panel({
  ...ownersPicture,
  name: 'queue',
  figure: 'queue',
  load: async () => ({ default: (await import('./lanes/QueueFigure')).QueuePanel }),
});

/** The process around the lanes, a second copy of it, and their lease. */
export const managers = figure({
  name: 'managers',
  layers: ['process', 'second', 'lease', 'countdown', 'pods', 'turns', 'options'],
  asks: 'below',
  glides: true,
  load: () => import('./lanes/ManagersFigure'),
});

export const managersPicture = panel({
  ...ownersPicture,
  name: 'managers',
  figure: 'managers',
  load: async () => ({ default: (await import('./lanes/ManagersFigure')).ManagersPanel }),
});
