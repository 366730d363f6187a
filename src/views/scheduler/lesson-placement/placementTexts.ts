/** Texts of the placement figure. */

import { formatCount } from '../../../sim/base/text/plural';

const en = {
  caption: 'New pods and the nodes that they can run on',
  pod: (name: string, cpu: string, node: string) =>
    `${name} requests ${cpu} and ${node === '' ? 'has no node' : `is on ${node}`}.`,
  requested: (used: string, total: string) => `its pods request ${used} of ${total}.`,
  disrupted: (name: string, message: string) => `${name} is being removed: “${message}”`,
  passes: 'it passes every filter;',
  needs: 'Needs',
  memory: (amount: string) => `${amount} memory`,
  memoryAndDisk: (memory: string, disk: string) => `${memory} memory, ${disk} disk`,
  does: {
    filter: 'A node that does not match is filtered out.',
    score: 'A node that matches gets a higher score.',
  },
  fits: 'Fits',
  label: 'a label. Pods can select nodes that have it.',
  effects: {
    NoSchedule: 'no new pod is scheduled here unless it tolerates this taint.',
    PreferNoSchedule: 'this taint lowers the node’s score but rejects no pod.',
    NoExecute: 'pods that do not tolerate this taint are rejected or evicted.',
  },
  tolerates: (seconds?: number) =>
    seconds === undefined ? 'Tolerates it' : `Tolerates ${seconds} s`,
  priority: (value: number) => `Priority ${value}`,
  nominated: (node: string) =>
    `Preemption is freeing resources on ${node}. Pods with a lower priority cannot take them.`,
  left: (seconds: number, total: number) => `${seconds} of ${total} s left`,
  grace: (seconds: number) => `The pod is terminating. After ${seconds} s it is killed.`,
  toleration: (seconds: number) =>
    `tolerationSeconds: ${seconds}. The pod is then evicted if the taint is still there.`,
  later: (seconds: number) => `${seconds} s later`,
  event: (pod: string) => `Event of ${pod}: FailedScheduling`,
  counts: (nodes: string) => `This part counts ${nodes}.`,
  whenPlaced: 'the rule applies when the pod is scheduled.',
  whenRunning: 'once the pod runs, the scheduler does not check again.',

  surplus: (node: string) => `When ${node} got its top pod:`,
  imageTag: 'Has the image',
  hasImage: (name: string) => `this node has already pulled ${name}.`,
  sum: 'Total',
  scoresCaption: 'Scores, multiplied by their weights',
  cpuCaption: 'Requested and allocatable CPU',
  cpus: ['Requested', 'Allocatable'],
  plugin: 'Plugin',
  node: 'Node',
  verdicts: 'Filter results',

  desiredPod: 'The Deployment is about to create this pod.',
  spreadRule: 'Spread constraint',
  spreadHint: (key: string, skew: number) =>
    `Pods are counted by ${key}. With the new pod, a count may exceed the lowest by ${skew}.`,
  pods: (count: number) => formatCount(count, 'pod'),
  counted: (count: number) => `The constraint counts ${count} here, even if no pod can go here.`,
  notCounted: 'Not counted',
  honorHint: 'With nodeTaintsPolicy: Honor, a node with an untolerated taint is not counted.',
  /** From the longest wording to the shortest. */
  skew: (count: number, min: number) => [
    `skew ${count} − ${min} = ${count - min}`,
    `skew ${count - min}`,
  ],
  request: 'Request',
  response: 'Response',
  roundTrip: (pod: string, peer: string, took: string) =>
    `${pod} received the response from ${peer} after ${took}.`,
  noResponse: 'No response',
  peerDown: (peer: string) => `The node of ${peer} is off.`,

  usedAndRequested: (used: number, requested: number, total: string) =>
    `${used} used, ${requested} requested of ${total}`,
  uses: (pod: string, used: string, request: string) =>
    `${pod} uses ${used} and requests ${request}.`,
  usageHint: 'The CPU that the containers really use. The scheduler does not see it.',
  limitHint: 'A request reserves CPU. A limit only caps what the running pod may use.',

  memoryTotals: {
    used: {
      title: (sum: string) => `kubelet: ${sum} used`,
      line: 'Eviction threshold',
      hint: (limit: string) => `The kubelet evicts a pod once more than ${limit} is in use.`,
    },
    requested: {
      title: (sum: string) => `Scheduler: ${sum} requested`,
      line: 'Allocatable',
      hint: (limit: string) => `The scheduler keeps the sum of the requests within ${limit}.`,
    },
  },
  memoryUse: (used: string, request: string) => `${used && `uses ${used}, `}requests ${request}`,
  /** By the reason of the DisruptionTarget condition. */
  disruptions: {
    TerminationByKubelet: 'Evicted by the kubelet',
    PreemptionByScheduler: 'Preempted by the scheduler',
  } as Readonly<Record<string, string>>,

  strategies: {
    LeastAllocated: 'Prefers emptier nodes',
    MostAllocated: 'Prefers fuller nodes',
    RequestedToCapacityRatio: 'Has a custom curve',
  },
  schedulerHint: (name: string) => `It schedules only pods with schedulerName: ${name}.`,
  schedulerNameHint: (name: string) =>
    `Only a scheduler named ${name} schedules this pod. The default is default-scheduler.`,
  noScheduler: 'Does not exist',
  noSchedulerHint: (name: string) =>
    `No scheduler is named ${name}, and the API server does not check that.`,
  eventsHint: 'A scheduler records FailedScheduling after an attempt. Here there was no attempt.',
};

export type PlacementTexts = typeof en;

const ko: PlacementTexts = {
  caption: '새 파드와 파드를 실행할 수 있는 노드',
  pod: (name, cpu, node) =>
    `${name}: ${cpu}만큼 요청했고 ${node === '' ? '아직 노드가 없어요' : `${node}에 있어요`}.`,
  requested: (used, total) => `파드가 ${total} 중 ${used}만큼 요청했어요.`,
  disrupted: (name, message) => `${name} 파드를 내보내는 중이에요: “${message}”`,
  passes: '모든 필터를 통과해요.',
  needs: '필요 조건',
  memory: (amount) => `메모리 ${amount}`,
  memoryAndDisk: (memory, disk) => `메모리 ${memory}, 디스크 ${disk}`,
  does: {
    filter: '조건에 맞지 않는 노드는 제외돼요.',
    score: '조건에 맞는 노드는 점수를 더 받아요.',
  },
  fits: '배치 가능',
  label: '레이블이에요. 파드는 이 레이블이 있는 노드를 선택할 수 있어요.',
  effects: {
    NoSchedule: '톨러레이션이 없는 새 파드는 여기에 배치되지 않아요.',
    PreferNoSchedule: '노드의 점수를 낮출 뿐 파드를 거부하지는 않아요.',
    NoExecute: '톨러레이션이 없는 파드는 거부되거나 축출돼요.',
  },
  tolerates: (seconds) => (seconds === undefined ? '계속 허용' : `${seconds}초 허용`),
  priority: (value) => `우선순위 ${value}`,
  nominated: (node) =>
    `선점으로 ${node}의 리소스를 비우는 중이에요. 우선순위가 낮은 파드는 이 리소스를 쓸 수 없어요.`,
  left: (seconds, total) => `${total}초 중 ${seconds}초 남음`,
  grace: (seconds) => `파드가 종료 중이에요. ${seconds}초가 지나면 강제로 종료돼요.`,
  toleration: (seconds) => `tolerationSeconds: ${seconds}. 그때도 테인트가 있으면 축출돼요.`,
  later: (seconds) => `${seconds}초 뒤`,
  event: (pod) => `${pod}의 이벤트: FailedScheduling`,
  counts: (nodes) => `이 부분에 해당하는 노드: ${nodes}`,
  whenPlaced: '파드를 스케줄링할 때 적용하는 규칙이에요.',
  whenRunning: '파드가 실행된 뒤에는 스케줄러가 다시 확인하지 않아요.',

  surplus: (node) => `${node}의 맨 위 파드를 배치할 때:`,
  imageTag: '이미지 있음',
  hasImage: (name) => `이 노드는 ${name} 이미지를 이미 내려받았어요.`,
  sum: '합계',
  scoresCaption: '가중치를 곱한 점수',
  cpuCaption: '요청된 CPU와 할당 가능한 CPU',
  cpus: ['요청량', '할당 가능량'],
  plugin: '플러그인',
  node: '노드',
  verdicts: '필터 결과',

  desiredPod: '디플로이먼트가 곧 만들 파드예요.',
  spreadRule: '분배 제약 조건',
  spreadHint: (key, skew) =>
    `${key}별로 파드를 집계해요. 새 파드를 더해도 가장 적은 곳보다 ${skew}개까지만 많을 수 있어요.`,
  pods: (count) => `파드 ${count}개`,
  counted: (count) => `파드를 배치할 수 없는 곳이어도 여기를 ${count}개로 집계해요.`,
  notCounted: '집계 안 함',
  honorHint: 'nodeTaintsPolicy: Honor에서는 테인트로 파드를 막는 노드를 집계하지 않아요.',
  skew: (count, min) => [`차이 ${count} − ${min} = ${count - min}`, `차이 ${count - min}`],
  request: '요청',
  response: '응답',
  roundTrip: (pod, peer, took) => `${pod} 파드가 ${peer} 파드의 응답을 ${took} 뒤에 받았어요.`,
  noResponse: '응답 없음',
  peerDown: (peer) => `${peer} 파드의 노드가 꺼져 있어요.`,

  usedAndRequested: (used, requested, total) => `${total} 중 사용량 ${used}, 요청량 ${requested}`,
  uses: (pod, used, request) => `${pod}: ${request}만큼 요청했고 ${used}만큼 써요.`,
  usageHint: '컨테이너가 실제로 쓰는 CPU예요. 스케줄러는 이 값을 보지 않아요.',
  limitHint: '요청량은 CPU를 예약해요. limit은 실행 중인 파드의 사용량만 제한해요.',

  memoryTotals: {
    used: {
      title: (sum) => `kubelet: 사용량 ${sum}`,
      line: '축출 임계값',
      hint: (limit) => `사용량이 ${limit}보다 많아지면 kubelet이 파드를 축출해요.`,
    },
    requested: {
      title: (sum) => `스케줄러: 요청량 ${sum}`,
      line: '할당 가능',
      hint: (limit) => `스케줄러는 요청량의 합을 ${limit} 이하로 유지해요.`,
    },
  },
  memoryUse: (used, request) => `${used && `사용 ${used}, `}요청 ${request}`,
  disruptions: { TerminationByKubelet: 'kubelet이 축출', PreemptionByScheduler: '스케줄러가 선점' },

  strategies: {
    LeastAllocated: '덜 찬 노드 선호',
    MostAllocated: '더 찬 노드 선호',
    RequestedToCapacityRatio: '사용자 정의 곡선',
  },
  schedulerHint: (name) => `schedulerName: ${name}인 파드만 스케줄링해요.`,
  schedulerNameHint: (name) =>
    `이름이 ${name}인 스케줄러만 이 파드를 스케줄링해요. 기본값은 default-scheduler예요.`,
  noScheduler: '존재하지 않음',
  noSchedulerHint: (name) => `이름이 ${name}인 스케줄러는 없고, API 서버도 이를 검사하지 않아요.`,
  eventsHint: 'FailedScheduling은 스케줄러가 시도한 뒤에 기록해요. 여기서는 시도가 없었어요.',
};

export const texts = { en, ko };
