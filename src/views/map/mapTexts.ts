/** The words on the map. The Korean sentences put no particle after a name. */

import type { MapWrite } from './mapModel';

const count = (n: number, noun: string, plural = `${noun}s`) => `${n} ${n === 1 ? noun : plural}`;

const en = {
  caption: (pods: number, nodes: number) =>
    `Control plane with ${count(nodes, 'node')} and ${count(pods, 'pod')}`,
  controlPlane: 'Control plane',
  runsOn: (nodes: string) => `runs on ${nodes}`,
  runningComponents: (running: number, total: number) =>
    `${running} of ${total} components running`,
  workerNodes: 'Worker nodes',
  readyNodes: (ready: number, total: number) => `${ready} of ${total} Ready`,
  zone: (name: string) => (/^zone\b/i.test(name) ? name : `Zone ${name}`),
  noZone: 'No zone',
  jobs: {
    'controller-manager': 'Makes what exists match your spec.',
    scheduler: 'Chooses a node for each new pod.',
    apiserver: 'Checks every request. Only it talks to etcd.',
    'cloud-controller-manager': 'Keeps the cloud in step with the cluster.',
    etcd: 'Stores the cluster’s state, by majority.',
  },
  shortJobs: {
    'controller-manager': 'Runs the control loops.',
    scheduler: 'Chooses each pod’s node.',
    apiserver: 'Checks every request.',
    'cloud-controller-manager': 'Manages cloud resources.',
    etcd: 'Stores the cluster’s state.',
  },
  open: (name: string) => `Open ${name}`,
  close: 'Close',
  closeCard: (name: string) => `Close ${name}`,
  tabs: (name: string) => `Views of ${name}`,
  states: {
    running: 'Running',
    stopped: 'Stopped',
    paused: 'Paused',
    off: 'Powered off',
    notStarted: 'Not started',
  },
  leads: 'leads',
  standby: 'standby',
  cutOff: 'Cut off',
  absent: ['Not in this cluster, which has no cloud provider.', 'Not in this cluster'],
  notInRun: 'Not in this cluster',
  stopped: {
    'controller-manager': 'Stopped. Lost pods are not replaced.',
    scheduler: 'Stopped. New pods stay Pending.',
    apiserver: 'Stopped. Pods keep running, but nothing can change.',
    'cloud-controller-manager': 'Stopped. The cloud is not updated.',
    etcd: 'Stopped. Nothing can be stored.',
  },
  paused: 'Paused. It handles nothing until it resumes.',
  cutFromApiServer: 'Cut off from kube-apiserver.',
  cutFromEtcd: 'Cut off from etcd. No write can be stored.',
  waitsForLease: ['Waiting to acquire the leader Lease.', 'Waiting for the Lease'],
  link: (from: string, to: string, isCut: boolean) =>
    `Network link between ${from} and ${to}${isCut ? ': cut' : ''}`,
  write: ({ verb, subject, node }: MapWrite): string =>
    ({
      create: `Create ${subject}`,
      update: `Update ${subject}`,
      delete: `Delete ${subject}`,
      status: `Status of ${subject}`,
      evict: `Evict ${subject}`,
      bind: node ? `Bind ${subject} to ${node}` : `Bind ${subject}`,
    })[verb],

  workQueues: 'Each controller has a work queue.',
  replicas: (name: string, wanted: number, ready: number) =>
    `${name}: ${count(wanted, 'pod')} desired, ${ready} ready.`,
  otherControllers: 'The others keep watching.',
  noWorkloads: 'No workloads.',

  queue: 'Queue',
  waiting: (n: number) => (n === 0 ? 'empty' : `${n} waiting`),
  filtering: (pod: string) => `Checking which nodes fit ${pod}.`,
  scoring: (pod: string, fit: number, total: number) =>
    `${fit} of ${count(total, 'node')} fit ${pod}. Scoring them now.`,
  preempting: (pod: string) => `No node fits ${pod}. Trying preemption.`,
  binding: (pod: string, node: string) => `Binding ${pod} to ${node}.`,
  unschedulable: (pod: string, reason: string) => `${pod} waits: ${reason}`,
  waitingPods: (n: number) =>
    n === 0
      ? 'No pod is waiting for a node.'
      : `${count(n, 'pod is', 'pods are')} waiting for a node.`,
  pending: (n: number) => `${n} Pending`,

  checksPassed: 'every check passed',
  starting: ['Starting. It is filling its watch cache.', 'Starting'],
  notStarted: 'Not started yet.',
  outline: 'not started',
  workloadWaits: (workload: string) => `${workload} waits for this component.`,
  podsWait: (n: number) => `${count(n, 'pod has', 'pods have')} no node.`,
  startedBy: (starter: 'shell' | 'systemd', port: number | null): string =>
    `Started ${starter === 'shell' ? 'from the shell' : 'by systemd'}${port ? ` · port ${port}` : ''}`,
  waitsForEtcd: (write: string) => `“${write}” passed every check and went to etcd.`,
  waitsAt: (write: string, stage: string) => `“${write}” waits at ${stage}.`,
  writes: (n: number) => `${count(n, 'write')} in progress`,
  serving: (watches: number, revision: number) =>
    `Serving ${count(watches, 'watch', 'watches')}. Its cache is at revision ${revision}.`,
  watches: (n: number) => count(n, 'open watch', 'open watches'),

  provider: 'Cloud provider',
  outside: 'outside the cluster',
  resources: ['Machines', 'Routes', 'Load balancers', 'Disks'],
  shortResources: ['VMs', 'Routes', 'LBs', 'Disks'],
  cloudControllers: ['Node controller', 'Route controller', 'Service controller'],
  machines: (n: number) => `${count(n, 'machine')} running`,
  routes: (n: number) => `${count(n, 'pod range')} routed`,
  loadBalancers: (ips: readonly string[]) =>
    ips.length === 1 ? `load balancer at ${ips[0]}` : count(ips.length, 'load balancer'),
  calling: (call: string) => `Waiting for the cloud to answer ${call}.`,
  callFailed: (call: string, error: string) => `${call} failed: ${error}`,
  cutFromCloud: 'Cut off from the cloud provider.',
  syncing: (n: number) => `Syncing ${count(n, 'object')} with the cloud.`,
  balancersReady: (ips: readonly string[]) => [
    `Load balancer ready at ${ips.join(', ')}.`,
    'Load balancer ready',
  ],
  idle: 'idle',
  busy: 'busy',
  cloudIdle: ['Nothing to do: its work queues are empty.', 'Nothing to do'],

  roles: {
    leader: 'Leader',
    follower: 'Follower',
    candidate: 'Candidate',
    learner: 'Learner',
    down: 'Stopped',
  },
  term: (term: number) => `term ${term}`,
  entry: (index: number, member: string, isCommitted: boolean) =>
    `Log entry ${index} on ${member}: ${isCommitted ? 'committed' : 'not committed yet'}`,
  replicating: (index: number, copies: number, voters: number, quorum: number) =>
    `Log entry ${index} is on ${copies} of ${count(voters, 'member')}. It commits once ${quorum} ${quorum === 1 ? 'has' : 'have'} it.`,
  committed: (leader: string, index: number) =>
    `${leader} leads. The log is committed up to entry ${index}.`,
  leaderSummary: (leader: string, up: number, total: number) =>
    `${leader} leads, ${up} of ${total} up`,
  noQuorum: (up: number, voters: number) =>
    `Only ${up} of ${count(voters, 'member')} up: no majority, so no writes.`,
  electing: 'No leader. Writes wait for an election.',
  noLeader: 'No leader',
  noPodYet: 'no pod yet',
  noNode: 'no node',

  nodeJob: 'Its kubelet runs the pods that are bound to it.',
  old: 'old',
  noPods: 'no pods',
  podCount: (n: number) => count(n, 'pod'),
  cordoned: 'Cordoned',
  unregistered: 'Not registered',
  kubeletIs: {
    stopped: 'kubelet stopped',
    paused: 'kubelet paused',
    off: 'Powered off',
    notStarted: 'kubelet not started',
  },
  services: 'Services',
  noServices: 'none yet',
  served: (n: number) => `${n} served`,
  failed: (n: number) => `${n} failed`,
  request: (target: string, result: string) => `Request to ${target}: ${result}`,
  outcomes: {
    open: 'waiting',
    served: 'connected',
    refused: 'refused',
    timeout: 'timed out',
    error: 'failed',
  },
  endpointsNote: 'and their ready endpoints',
  endpoints: (n: number) => (n === 0 ? 'no endpoints' : count(n, 'ready endpoint')),
  more: (n: number) => `${n} more`,
};

export type MapTexts = typeof en;

const ko: MapTexts = {
  caption: (pods, nodes) => `노드 ${nodes}개와 파드 ${pods}개가 있는 컨트롤 플레인`,
  controlPlane: '컨트롤 플레인',
  runsOn: (nodes) => `${nodes}에서 실행`,
  workerNodes: '워커 노드',
  readyNodes: (ready, total) => `${total}개 중 ${ready}개 Ready`,
  zone: (name) => (/^zone\b/i.test(name) ? name : `영역 ${name}`),
  noZone: '영역 없음',
  jobs: {
    'controller-manager': '현재 상태를 의도한 상태에 맞춰요.',
    scheduler: '새 파드마다 노드를 골라요.',
    apiserver: '모든 요청을 검사해요. etcd와 통신하는 유일한 곳이에요.',
    'cloud-controller-manager': '클라우드를 클러스터에 맞춰요.',
    etcd: '클러스터의 상태를 과반수로 저장해요.',
  },
  shortJobs: {
    'controller-manager': '컨트롤 루프를 실행해요.',
    scheduler: '파드의 노드를 골라요.',
    apiserver: '모든 요청을 검사해요.',
    'cloud-controller-manager': '클라우드와 연동해요.',
    etcd: '상태를 저장해요.',
  },
  open: (name) => `${name} 열기`,
  close: '닫기',
  closeCard: (name) => `${name} 닫기`,
  tabs: (name) => `${name}의 보기`,
  states: {
    running: '실행 중',
    stopped: '중지됨',
    paused: '일시 정지',
    off: '전원 꺼짐',
    notStarted: '시작 전',
  },
  leads: '리더',
  standby: '대기',
  cutOff: '연결 끊김',
  absent: ['클라우드 공급자가 없는 클러스터라서 실행되지 않아요.', '이 클러스터에는 없어요'],
  notInRun: '이 클러스터에는 없어요',
  stopped: {
    'controller-manager': '중지됐어요. 사라진 파드를 대체하지 못해요.',
    scheduler: '중지됐어요. 새 파드는 Pending으로 남아요.',
    apiserver: '중지됐어요. 파드는 계속 실행되지만 아무것도 바꿀 수 없어요.',
    'cloud-controller-manager': '중지됐어요. 클라우드가 갱신되지 않아요.',
    etcd: '중지됐어요. 아무것도 저장할 수 없어요.',
  },
  paused: '일시 정지됐어요. 재개할 때까지 아무 일도 하지 않아요.',
  cutFromApiServer: 'kube-apiserver와 연결이 끊겼어요.',
  cutFromEtcd: 'etcd와 연결이 끊겨 쓰기를 저장할 수 없어요.',
  waitsForLease: ['리더 리스를 얻으려고 기다려요.', '리스 대기 중'],
  link: (from, to, isCut) => `${from}, ${to} 사이의 네트워크 링크${isCut ? ': 끊김' : ''}`,
  write: ({ verb, subject, node }) =>
    ({
      create: `${subject} 생성`,
      update: `${subject} 수정`,
      delete: `${subject} 삭제`,
      status: `${subject} 상태`,
      evict: `${subject} 축출`,
      bind: node ? `${node}에 ${subject} 바인딩` : `${subject} 바인딩`,
    })[verb],

  workQueues: '컨트롤러마다 작업 큐가 있어요.',
  replicas: (name, wanted, ready) => `${name}: 파드 ${wanted}개 중 ${ready}개 준비됨.`,
  otherControllers: '다른 컨트롤러는 지켜보고 있어요.',
  noWorkloads: '워크로드가 없어요.',

  queue: '큐',
  waiting: (n) => (n === 0 ? '비어 있음' : `${n}개 대기`),
  filtering: (pod) => `${pod}에 맞는 노드를 찾고 있어요.`,
  scoring: (pod, fit, total) => `노드 ${total}개 중 ${fit}개가 ${pod}에 맞아요. 점수를 매겨요.`,
  preempting: (pod) => `${pod}에 맞는 노드가 없어 선점을 시도해요.`,
  binding: (pod, node) => `${node}에 ${pod} 파드를 바인딩하고 있어요.`,
  unschedulable: (pod, reason) => `${pod} 대기 중: ${reason}`,
  waitingPods: (n) =>
    n === 0 ? '노드를 기다리는 파드가 없어요.' : `파드 ${n}개가 노드를 기다려요.`,
  pending: (n) => `Pending ${n}개`,

  checksPassed: '모든 검사 통과',
  starting: ['시작 중이에요. 워치 캐시를 채우고 있어요.', '시작 중'],
  notStarted: '아직 시작 전이에요.',
  outline: '시작 전',
  runningComponents: (running, total) => `컴포넌트 ${total}개 중 ${running}개 실행 중`,
  workloadWaits: (workload) => `${workload}: 이 컴포넌트를 기다려요.`,
  podsWait: (n) => `파드 ${n}개에 아직 노드가 없어요.`,
  startedBy: (starter, port) =>
    `${starter === 'shell' ? '셸에서' : 'systemd로'} 시작${port ? ` · 포트 ${port}` : ''}`,
  waitsForEtcd: (write) => `“${write}” 요청이 모든 검사를 통과해 etcd로 전달됐어요.`,
  waitsAt: (write, stage) => `“${write}” 요청이 ${stage} 단계에서 기다려요.`,
  writes: (n) => `쓰기 ${n}개 처리 중`,
  serving: (watches, revision) => `워치 ${watches}개에 변경을 알려요. 캐시 리비전: ${revision}.`,
  watches: (n) => `열린 워치 ${n}개`,

  provider: '클라우드 공급자',
  outside: '클러스터 바깥',
  resources: ['머신', '라우트', '로드밸런서', '디스크'],
  shortResources: ['머신', '라우트', 'LB', '디스크'],
  cloudControllers: ['노드 컨트롤러', '라우트 컨트롤러', '서비스 컨트롤러'],
  machines: (n) => `머신 ${n}대 실행 중`,
  routes: (n) => `파드 대역 ${n}개 라우팅`,
  loadBalancers: (ips) =>
    ips.length === 1 ? `로드밸런서 ${ips[0]}` : `로드밸런서 ${ips.length}개`,
  calling: (call) => `클라우드의 ${call} 응답을 기다려요.`,
  callFailed: (call, error) => `${call} 실패: ${error}`,
  cutFromCloud: '클라우드 공급자와 연결이 끊겼어요.',
  syncing: (n) => `오브젝트 ${n}개를 클라우드와 맞추고 있어요.`,
  balancersReady: (ips) => [`로드밸런서 준비됨: ${ips.join(', ')}`, '로드밸런서 준비됨'],
  idle: '대기',
  busy: '작업 중',
  cloudIdle: ['작업 큐가 비어서 할 일이 없어요.', '할 일 없음'],

  roles: { leader: '리더', follower: '팔로워', candidate: '후보', learner: '러너', down: '중지됨' },
  term: (term) => `임기 ${term}`,
  entry: (index, member, isCommitted) =>
    `${member}의 로그 엔트리 ${index}: ${isCommitted ? '커밋됨' : '아직 커밋되지 않음'}`,
  replicating: (index, copies, voters, quorum) =>
    `로그 ${index}번이 ${voters}대 중 ${copies}대에 있어요. ${quorum}대에 있으면 커밋돼요.`,
  committed: (leader, index) => `리더: ${leader}. 로그가 ${index}번까지 커밋됐어요.`,
  leaderSummary: (leader, up, total) => `리더 ${leader}, ${total}대 중 ${up}대 실행 중`,
  noQuorum: (up, voters) => `${voters}대 중 ${up}대만 실행 중이라 쓸 수 없어요.`,
  electing: '리더가 없어요. 쓰기는 선거를 기다려요.',
  noLeader: '리더 없음',
  noPodYet: '아직 파드 없음',
  noNode: '노드 없음',

  nodeJob: 'kubelet이 이 노드에 바인딩된 파드를 실행해요.',
  old: '이전',
  noPods: '파드 없음',
  podCount: (n) => `파드 ${n}개`,
  cordoned: 'cordon 상태',
  unregistered: '등록 안 됨',
  kubeletIs: {
    stopped: 'kubelet 중지됨',
    paused: 'kubelet 일시 정지',
    off: '전원 꺼짐',
    notStarted: 'kubelet 시작 전',
  },
  services: '서비스',
  noServices: '아직 없음',
  served: (n) => `성공 ${n}`,
  failed: (n) => `실패 ${n}`,
  request: (target, result) => `${target} 요청: ${result}`,
  outcomes: {
    open: '대기 중',
    served: '연결됨',
    refused: '거부됨',
    timeout: '시간 초과',
    error: '실패',
  },
  endpointsNote: '준비된 엔드포인트',
  endpoints: (n) => (n === 0 ? '엔드포인트 없음' : `준비된 엔드포인트 ${n}개`),
  more: (n) => `외 ${n}개`,
};

export const mapTexts = { en, ko };
