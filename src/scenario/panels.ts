import { type ObjectSource, type Panel, panel, type Variant } from './panel';

/** The control plane: everybody around the gate, and the nodes with their pods. */
const cluster = panel({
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
});

/** Every stage that a request has passed, and why. */
const pipeline = panel({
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
});

/** That figure, on the viewer's branch. */
const stations = panel({
  name: 'gate',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 260 },
  insteadOf: 'cluster',
  givesWay: true,
  figure: 'gate',
  offered: ({ kube }) => kube !== null,
});

/** How long clients waited for their answers, along the run. */
const latency = panel({
  name: 'latency',
  title: { en: 'Latency', ko: '지연 시간' },
  area: 'side',
  least: { width: 300, height: 216 },
  half: { width: 300, height: 216 },
  offered: ({ lab }) => lab === null,
  asked: {
    open: { en: 'Open latency over time', ko: '시간에 따른 지연 시간 열기' },
    close: { en: 'Close latency over time', ko: '시간에 따른 지연 시간 닫기' },
    words:
      'latency client request duration slow median panel 지연 클라이언트 요청 응답 중앙값 패널',
  },
});

const cloudPanel = panel({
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
});

/** The figure above, on the viewer's branch. */
const ownersPicture = panel({
  name: 'owners',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  givesWay: true,
  figure: 'owners',
  offered: ({ kube }) => kube !== null,
});

/** Any workload's pods over time, between its bounds, with the sum that decides what comes next. */
const workload = panel({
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
});

const jobsPicture = panel({
  ...ownersPicture,
  name: 'jobs',
  figure: 'jobs',
  isOnlyView: true,
});

/** From any Service's selector to its endpoints and its load balancer. */
const services = panel({
  ...workload,
  name: 'services',
  title: { en: 'Services', ko: '서비스' },
  asked: {
    open: { en: 'Show Services and their endpoints', ko: '서비스와 엔드포인트 보기' },
    close: { en: 'Close the Services', ko: '서비스 닫기' },
    words: 'kubectl expose selector EndpointSlice LoadBalancer 셀렉터 로드 밸런서',
  },
});

const namespacePicture = panel({
  ...jobsPicture,
  name: 'namespace',
  figure: 'namespace',
});

/** Controllers as lanes of one process. */
const lanes = panel({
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
});

const queuePicture = panel({
  ...ownersPicture,
  name: 'queue',
  figure: 'queue',
});

const managersPicture = panel({
  ...ownersPicture,
  name: 'managers',
  figure: 'managers',
});

/** The members' ring, with their logs under it. */
const raft = panel({
  name: 'raft',
  title: { en: 'Raft', ko: 'Raft' },
  area: 'main',
  least: { width: 336, height: 324 },
  half: { width: 404, height: 324 },
  most: 392,
  offered: ({ lab }) => lab === null,
  foot: {
    title: { en: 'Logs', ko: '로그' },
    least: (objects, variant) => ({ width: 300, height: heightOfLogs(objects, variant) }),
  },
});

/** Keys, revisions, watches and leases of one member. */
const store = panel({
  name: 'etcd',
  title: { en: 'Store', ko: '저장소' },
  area: 'main',
  least: { width: 504, height: 240 },
  half: { width: 404, height: 240 },
  isLong: true,
  offered: ({ lab }) => lab === null,
  asked: {
    open: {
      en: 'Look into the etcd store: keys and revisions',
      ko: 'etcd 저장소 보기: 키와 리비전',
    },
    close: { en: 'Close the etcd browser', ko: 'etcd 브라우저 닫기' },
    words: 'etcd browser key value store panel 브라우저 키 값 패널',
  },
});

/** The figure above, on the viewer's branch. */
const copiesPicture = panel({
  name: 'copies',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  figure: 'copies',
  offered: ({ kube }) => kube !== null,
});

const heartbeatsPanel = panel({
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
});

/** Several stores side by side: what their clients got, and what that makes of them. */
const laboratory = panel({
  name: 'cap',
  title: { en: 'Laboratory', ko: '실험실' },
  area: 'main',
  // Two stores beside one another.
  least: { width: 630, height: 480 },
  half: { width: 404, height: 480 },
  isLong: true,
  offered: ({ lab }) => lab !== null,
});

/** Links, what they carry, and where they are cut. Any cluster has a network. */
const network = panel({
  name: 'network',
  short: 'net',
  title: { en: 'Network', ko: '네트워크' },
  area: 'side',
  least: { width: 280, height: 368 },
  half: { width: 280, height: 368 },
  offered: () => true,
});

const zonesPanel = panel({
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
});

/** Every verdict and every score for one pod, and the queue. It takes the inspector's column. */
const board = panel({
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
});

/** The figure below, on the viewer's branch. */
const picture = panel({
  name: 'placement',
  title: { en: 'Picture', ko: '그림' },
  area: 'main',
  least: { width: 680, height: 360 },
  half: { width: 340, height: 200 },
  insteadOf: 'cluster',
  figure: 'placement',
  offered: ({ kube }) => kube !== null,
});

const disksPanel = panel({
  ...workload,
  name: 'disks',
  title: { en: 'Disks', ko: '디스크' },
  figure: 'disks',
  isOnlyView: true,
  asked: {
    open: { en: 'Show claims and their volumes', ko: '클레임과 볼륨 보기' },
    close: { en: 'Close the disks', ko: '디스크 보기 닫기' },
    words: 'disks storage pvc pv attachment finalizer 디스크 스토리지 파이널라이저',
  },
});

/**
 * Every panel there is. Scenarios, links, the palette and the stage read names, titles and order from here;
 * the code of a panel is fetched when it is shown.
 */
export const PANELS = [
  cluster,
  raft,
  network,
  laboratory,
  store,
  latency,
  workload,
  services,
  namespacePicture,
  board,
  picture,
  pipeline,
  disksPanel,
  lanes,
  heartbeatsPanel,
  cloudPanel,
  zonesPanel,
  queuePicture,
  managersPicture,
  stations,
  ownersPicture,
  jobsPicture,
  copiesPicture,
] as const;

export type PanelName = (typeof PANELS)[number]['name'];

/** The record of a name, in the list that ships or in another one. */
export function panelOf(name: string, panels: readonly Panel[] = PANELS): Panel | null {
  return panels.find((panel) => panel.name === name) ?? null;
}

/** A head, the line of indices, a row for each member, and on a desk a legend. */
function heightOfLogs(objects: ObjectSource, variant: Variant): number {
  const members = [...objects.values()].filter(({ kind }) => kind === 'member').length;
  const drawing = 52 + 32 * members;
  return variant === 'projector' ? 32 + 1.5 * drawing : 24 + drawing + 42;
}
