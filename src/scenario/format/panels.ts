/**
 * Definitions of Explore's panels: name, title, placement and size. The components are in
 * `src/views`.
 */

import { definePanel, type Panel } from './panel';

/** The control plane map: the components around the API server, and the nodes with their pods. */
const clusterPanel = definePanel({
  name: 'cluster',
  title: { en: 'Components', ko: '컴포넌트' },
  minHeight: 200,
  isAvailable: ({ kube }) => kube !== null,
});

const machinesPanel = definePanel({
  ...clusterPanel,
  name: 'machines',
  title: { en: 'Machines', ko: '머신' },
});

const chartsPanel = definePanel({
  ...clusterPanel,
  name: 'charts',
  title: { en: 'Charts', ko: '차트' },
  minHeight: 240,
});

/** Shows each stage that a request passed through, and why. */
const pipelinePanel = definePanel({
  name: 'pipeline',
  inside: 'apiserver',
  title: { en: 'Requests', ko: '요청' },
  minHeight: 340,
  isScrollable: true,
  isAvailable: ({ kube }) => kube !== null,
});

/** The pictures into which three components open in a scenario with tries. */
const gatesPanel = definePanel({
  name: 'gates',
  inside: 'apiserver',
  title: { en: 'Gates', ko: '관문' },
  minHeight: 260,
  isAvailable: ({ kube }) => kube !== null,
});

const loopsPanel = definePanel({
  ...gatesPanel,
  name: 'loops',
  inside: 'controller-manager',
  title: { en: 'Picture', ko: '그림' },
});

const providerPanel = definePanel({
  ...loopsPanel,
  name: 'provider',
  inside: 'cloud-controller-manager',
  isAvailable: ({ kube }) => kube?.cloud !== undefined,
});

/** The `gate` figure as a panel, on the viewer's branch. */
const gatePanel = definePanel({
  name: 'gate',
  title: { en: 'Picture', ko: '그림' },
  minHeight: 260,
  isScrollable: true,
  figure: 'gate',
  isAvailable: ({ kube }) => kube !== null,
});

/** Panel that plots client latency over the run. */
const latencyPanel = definePanel({
  name: 'latency',
  title: { en: 'Latency', ko: '지연 시간' },
  minHeight: 216,
  isAvailable: ({ lab }) => lab === null,
});

const cloudPanel = definePanel({
  name: 'cloud',
  inside: 'cloud-controller-manager',
  title: { en: 'Cloud', ko: '클라우드' },
  minHeight: 370,
  figure: 'cloud',
  isOnlyView: true,
  isAvailable: ({ kube }) => kube?.cloud !== undefined,
});

/** The `owners` figure as a live panel on the viewer's branch. */
const ownersPanel = definePanel({
  name: 'owners',
  title: { en: 'Picture', ko: '그림' },
  minHeight: 200,
  figure: 'owners',
  isAvailable: ({ kube }) => kube !== null,
});

/**
 * Panel that charts any workload's pods over time between its bounds, with the calculation behind
 * the next step.
 */
const workloadPanel = definePanel({
  name: 'workload',
  inside: 'controller-manager',
  title: { en: 'Workload', ko: '워크로드' },
  minHeight: 200,
  isAvailable: ({ kube }) => kube !== null,
});

const jobsPanel = definePanel({
  ...ownersPanel,
  name: 'jobs',
  figure: 'jobs',
  isOnlyView: true,
});

/** Panel that traces any Service from its selector to its endpoints and load balancer. */
const servicesPanel = definePanel({
  ...workloadPanel,
  name: 'services',
  figure: 'services',
  title: { en: 'Services', ko: '서비스' },
});

const namespacePanel = definePanel({
  ...jobsPanel,
  name: 'namespace',
  figure: 'namespace',
});

/** Panel that shows one controller's loop, from its informer to its reconcile. */
const controllersPanel = definePanel({
  name: 'controllers',
  inside: 'controller-manager',
  title: { en: 'Controllers', ko: '컨트롤러' },
  figure: 'reconcile',
  minHeight: 340,
  isScrollable: true,
  isAvailable: ({ kube }) => kube !== null,
});

const queuePanel = definePanel({
  ...ownersPanel,
  name: 'queue',
  minHeight: controllersPanel.minHeight,
  isScrollable: true,
  figure: 'queue',
});

const managersPanel = definePanel({
  ...ownersPanel,
  name: 'managers',
  figure: 'managers',
});

/** The ring of members. */
const raftPanel = definePanel({
  name: 'raft',
  inside: 'etcd',
  title: { en: 'Raft', ko: 'Raft' },
  minHeight: 150,
  isAvailable: ({ lab }) => lab === null,
});

const logsPanel = definePanel({
  ...raftPanel,
  name: 'logs',
  minHeight: 240,
  title: { en: 'Logs', ko: '로그' },
});

/** Keys, revisions, watches and leases of one member. */
const storePanel = definePanel({
  name: 'etcd',
  inside: 'etcd',
  tabTitle: { en: 'Keys', ko: '키' },
  title: { en: 'Store', ko: '저장소' },
  minHeight: 240,
  isScrollable: true,
  isAvailable: ({ lab }) => lab === null,
});

/** The `owners` figure as a live panel on the viewer's branch. */
const copiesPanel = definePanel({
  name: 'copies',
  title: { en: 'Picture', ko: '그림' },
  minHeight: 200,
  figure: 'copies',
  isAvailable: ({ kube }) => kube !== null,
});

const heartbeatsPanel = definePanel({
  name: 'heartbeats',
  inside: 'node',
  title: { en: 'Heartbeats', ko: '하트비트' },
  minHeight: 340,
  figure: 'heartbeats',
  isOnlyView: true,
  isAvailable: ({ kube }) => kube !== null,
});

/** Several stores side by side: their clients' results and the resulting classification. */
const consistencyPanel = definePanel({
  name: 'cap',
  title: { en: 'Consistency lab', ko: '일관성 실험실' },
  minHeight: 150,
  isAvailable: ({ lab }) => lab !== null,
});

/** Shows links, their traffic and partitions. Available for every cluster. */
const networkPanel = definePanel({
  name: 'network',
  linkName: 'net',
  title: { en: 'Network', ko: '네트워크' },
  minHeight: 150,
  isAvailable: () => true,
});

const zonesPanel = definePanel({
  name: 'zones',
  inside: 'node',
  title: { en: 'Zones', ko: '영역' },
  minHeight: 200,
  figure: 'zones',
  isOnlyView: true,
  // With more nodes, the pods would be too small to read.
  isAvailable: ({ kube }) => kube?.zones !== undefined && kube.kubelets.length <= 9,
});

/**
 * Panel with every filter result and score for one pod, and the queue.
 */
const schedulerBoardPanel = definePanel({
  name: 'scheduler',
  inside: 'scheduler',
  tabTitle: { en: 'Filters', ko: '필터' },
  tabs: [
    { title: { en: 'Scoring', ko: '스코어링' }, values: ['scoring', 'profiles'] },
    { title: { en: 'Queue', ko: '큐' }, values: ['queue'] },
  ],
  title: { en: 'Scheduler', ko: '스케줄러' },
  minHeight: 340,
  isScrollable: true,
  isAvailable: ({ kube }) => kube !== null,
});

/** The nodes as bins, with a pod to add. A lesson with the placement figure keeps that figure. */
const placementPanel = definePanel({
  name: 'placement',
  inside: 'scheduler',
  title: { en: 'Placement', ko: '배치' },
  minHeight: 200,
  figure: 'placement',
  isOnlyView: true,
  isAvailable: ({ kube }) => kube !== null,
});

const disksPanel = definePanel({
  ...workloadPanel,
  name: 'disks',
  title: { en: 'Disks', ko: '디스크' },
  figure: 'disks',
  isOnlyView: true,
});

const watchCachePanel = definePanel({
  name: 'cache',
  inside: 'apiserver',
  title: { en: 'Watch cache', ko: '감시 캐시' },
  minHeight: 200,
  isScrollable: true,
  isAvailable: ({ kube }) => kube !== null,
});

const kubeletPanel = definePanel({
  ...watchCachePanel,
  name: 'kubelet',
  inside: 'node',
  title: { en: 'kubelet', ko: 'kubelet' },
});

/** A controller's statechart, with the path of one object's reconcile. */
const reconcilePanel = definePanel({
  ...watchCachePanel,
  name: 'reconcile',
  inside: 'controller-manager',
  title: { en: 'Reconcile', ko: '조정' },
});

const cloudReconcilePanel = definePanel({
  ...watchCachePanel,
  name: 'cloud-reconcile',
  inside: 'cloud-controller-manager',
  title: reconcilePanel.title,
  isAvailable: cloudPanel.isAvailable,
});

const attemptsPanel = definePanel({
  ...watchCachePanel,
  name: 'attempts',
  inside: 'scheduler',
  title: { en: 'Attempts', ko: '시도' },
  figure: 'attempts',
});

/** The two `LAB_PICTURES`. */
const binsPanel = definePanel({
  name: 'bins',
  title: { en: 'Pods', ko: '파드' },
  minHeight: 150,
  isAvailable: ({ kube }) => kube !== null,
});

const objectsPanel = definePanel({
  ...binsPanel,
  name: 'objects',
  title: { en: 'Workloads', ko: '워크로드' },
});

/**
 * Registry of all panels. Scenarios, links, the palette and Explore read names, titles and order
 * from here. A panel's code is loaded when it is shown.
 */
export const PANELS = [
  clusterPanel,
  machinesPanel,
  chartsPanel,
  raftPanel,
  logsPanel,
  networkPanel,
  consistencyPanel,
  storePanel,
  latencyPanel,
  controllersPanel,
  reconcilePanel,
  workloadPanel,
  servicesPanel,
  namespacePanel,
  schedulerBoardPanel,
  attemptsPanel,
  placementPanel,
  pipelinePanel,
  disksPanel,
  watchCachePanel,
  kubeletPanel,
  heartbeatsPanel,
  cloudPanel,
  cloudReconcilePanel,
  zonesPanel,
  queuePanel,
  managersPanel,
  gatePanel,
  ownersPanel,
  jobsPanel,
  copiesPanel,
  gatesPanel,
  loopsPanel,
  providerPanel,
  binsPanel,
  objectsPanel,
] as const;

export type PanelName = (typeof PANELS)[number]['name'];

export function findPanel(name: string): Panel<PanelName> | null {
  return PANELS.find((panel) => panel.name === name) ?? null;
}
