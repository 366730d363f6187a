/** Texts for the node columns, and for the levels in which the student plays kube-scheduler. */

import type { PreemptionTieBreaker } from '../../../sim/control-plane/scheduler/types';

type TieBreakerTexts = Readonly<Record<PreemptionTieBreaker | 'only', string>>;

/** A text whose key ends in `Label` is the explanation shown when a drawn shape is clicked. */
const en = {
  you: 'You: kube-scheduler',
  youLabel:
    'The scheduling queue. You place its first pod, and see the nodes as the scheduler does.',
  place: (pod: string, cpu: string) =>
    `The new pod \`${pod}\` asks for ${cpu}. Drag it to a node, or let it wait.`,
  placeAgain: (pod: string, cpu: string) => `\`${pod}\` still waits for ${cpu}. Drag it to a node.`,
  placeNext: (pod: string, cpu: string) => `Next comes \`${pod}\`, with ${cpu}. Where does it go?`,
  makeRoom: (pod: string, cpu: string) =>
    `The urgent pod \`${pod}\` needs ${cpu} on one node, and none has room. Evict a pod.`,
  makeMoreRoom: (pod: string) => `\`${pod}\` still fits nowhere. Evict another pod.`,
  wait: 'Let it wait',
  taint: (key: string) => `taint: ${key}`,
  budgetKeeps: (needed: number) => `keep ${needed}`,
  budgetLeft: (left: number, needed: number) => `${left} of ${needed} left`,
  budgetLabel: (name: string, needed: number) =>
    `The PodDisruptionBudget ${name} asks that ${needed} of its pods keep running.`,
  leavePending: 'Leave it Pending',
  evict: (pod: string) => `Evict \`${pod}\``,
  later: 'arrives later',
  joining: 'joining',
  resources: { memory: 'memory', 'ephemeral-storage': 'disk' },
  /** From the longest wording to the shortest. */
  freeAmount: (amount: string, resource: string) => [
    `${amount} ${resource} free`,
    `${amount} free`,
    amount,
  ],
  gaugeLabel: (node: string, resource: string, free: string, total: string) =>
    `${node} offers ${total} of ${resource} to pods, and their requests leave ${free}.`,
  announced: (pod: string) => `${pod} arrives later. The real scheduler cannot know that.`,
  freeCpu: (cpus: number) => (cpus < 0 ? `${-cpus} CPU over` : `${cpus} CPU free`),
  free: (cpus: number) => (cpus < 0 ? `${-cpus} over` : `${cpus} free`),
  busy: (percent: number) => `${percent} % busy`,
  busyLabel: (node: string, percent: number) =>
    `kubectl top says that ${node} uses ${percent} % of its CPU. The scheduler does not read this.`,
  zone: (name: string) => (name === '' ? 'No zone' : `Zone ${name}`),
  zoneLabel: (name: string, nodes: string) => `Zone ${name} has ${nodes}.`,
  outage: 'The power is off. The control plane takes almost a minute to notice.',
  off: 'power off',
  machineDeleted: 'deleted',
  priority: (value: number) => `priority ${value}`,
  tolerates: (key: string) => `tolerates ${key}`,
  taintLabel: (node: string, taint: string) => `${node} has the taint ${taint}.`,
  nodeLabel: (node: string, cpus: number, requested: number) =>
    `${node} has ${cpus} CPU, of which its pods request ${requested}.`,
  podLabel: (pod: string, cpu: string, status: string) =>
    `${pod} requests ${cpu}. Status: ${status}.`,
  nothingPending: 'No pod is waiting.',
  arriving: (pod: string) => `${pod} is on its way`,
  morePods: (count: number) => `+${count}`,
  morePodsLabel: (names: string) => `Also Pending: ${names}`,
  onlyFree: (cpus: number) => `only ${cpus} free`,
  fits: 'fits',
  tooSmall: 'too small',
  noToleration: 'no toleration',
  moreImportant: 'matters more',
  lessImportant: 'matters less',

  running: (count: number, total: number) => `${count} of ${total} run`,
  rejected: (pod: string, node: string, status: string) =>
    `The kubelet of \`${node}\` rejected \`${pod}\`: \`${status}\`.`,
  lostPower: (nodes: string, survivors: string) =>
    `The power is off on ${nodes}. Still running: ${survivors || 'no pod'}.`,
  runs: (pod: string, node: string) => `\`${pod}\` runs on \`${node}\`.`,
  gone: (node: string) => `That makes room on \`${node}\`.`,
  pending: (pod: string) => `\`${pod}\` waits: it is Pending.`,

  youBound: (pod: string, node: string) => `You sent \`${pod}\` to \`${node}\`.`,
  youLeft: (pod: string) => `You left \`${pod}\` Pending.`,
  youEvicted: (pod: string) => `You evicted \`${pod}\`.`,
  chose: (node: string) => `kube-scheduler would choose \`${node}\`.`,
  choseNone: 'kube-scheduler would leave it Pending, because its filters rejected every node.',
  filteredOut: (node: string, reason: string) => `A filter rejected \`${node}\`: \`${reason}\`.`,
  outscored: (best: number, other: number, plugin: string) =>
    `That node scored ${best} against ${other}, mostly because of \`${plugin}\`.`,
  pluginAims: {
    NodeResourcesFit: 'By default, it favors the emptier node.',
    PodTopologySpread: 'It favors the place with fewer pods of the same kind.',
  } as Readonly<Record<string, string>>,
  passedFilters: 'That node passed every filter.',
  choseVictims: (victims: string, node: string) =>
    `kube-scheduler evicted ${victims} on \`${node}\`.`,
  tieBreakers: {
    only: 'Only there does evicting pods of lower priority make room.',
    violations: 'That breaks fewer budgets than on the next best node.',
    highestPriority: 'Its most important victim has the lowest priority.',
    prioritySum: 'Its victims have the lowest sum of priorities.',
    victims: 'That takes the fewest victims.',
    startTime: 'Its victims started most recently.',
    first: 'The nodes were equal, so it took the first.',
  } satisfies TieBreakerTexts,
  price: (node: string, workload: string, yours: number, theirs: number) =>
    `If \`${node}\` fails, you lose ${yours} \`${workload}\` pods. kube-scheduler loses ${theirs}.`,
};

const ko: typeof en = {
  you: '나: kube-scheduler',
  youLabel: '스케줄링 큐예요. 맨 앞의 파드를 직접 배치해요. 노드는 스케줄러가 아는 만큼만 보여요.',
  place: (pod, cpu) =>
    `새 \`${pod}\` 파드가 ${cpu}만큼 요청해요. 노드로 끌어 놓거나 기다리게 하세요.`,
  placeAgain: (pod, cpu) =>
    `\`${pod}\` 파드가 아직 ${cpu}만큼의 자리를 기다려요. 노드로 끌어 놓으세요.`,
  placeNext: (pod, cpu) => `다음은 ${cpu}만큼 요청하는 \`${pod}\` 파드예요. 어디에 둘까요?`,
  makeRoom: (pod, cpu) =>
    `급한 \`${pod}\` 파드에 한 노드의 ${cpu}만큼이 필요한데 자리가 없어요. 파드를 축출하세요.`,
  makeMoreRoom: (pod) => `아직 \`${pod}\` 파드의 자리가 없어요. 하나 더 축출하세요.`,
  wait: '기다리게 하기',
  taint: (key) => `테인트: ${key}`,
  budgetKeeps: (needed) => `${needed}개 유지`,
  budgetLeft: (left, needed) => `${needed}개 중 ${left}개`,
  budgetLabel: (name, needed) =>
    `${name} PodDisruptionBudget은 파드 ${needed}개가 계속 실행되기를 요구해요.`,
  leavePending: 'Pending으로 두기',
  evict: (pod) => `\`${pod}\` 축출`,
  later: '도착 예정',
  joining: '등록 중',
  resources: { memory: '메모리', 'ephemeral-storage': '디스크' },
  freeAmount: (amount, resource) => [`${resource} 여유 ${amount}`, `여유 ${amount}`, amount],
  gaugeLabel: (node, resource, free, total) =>
    `${node} 노드가 파드에 주는 ${resource} ${total} 중 요청량을 빼고 ${free} 남았어요.`,
  announced: (pod) => `${pod} 파드는 나중에 도착해요. 실제 스케줄러는 이를 미리 알 수 없어요.`,
  freeCpu: (cpus) => (cpus < 0 ? `CPU ${-cpus} 초과` : `CPU 여유 ${cpus}`),
  free: (cpus) => (cpus < 0 ? `${-cpus} 초과` : `여유 ${cpus}`),
  busy: (percent) => `사용률 ${percent}%`,
  busyLabel: (node, percent) =>
    `kubectl top으로 본 ${node} 노드의 CPU 사용률은 ${percent}%예요. 스케줄러는 이 값을 읽지 않아요.`,
  zone: (name) => (name === '' ? '영역 없음' : `영역 ${name}`),
  zoneLabel: (name, nodes) => `가용성 영역 ${name}의 노드: ${nodes}.`,
  outage: '전원이 나갔어요. 컨트롤 플레인이 알아채는 데는 1분 가까이 걸려요.',
  off: '전원 꺼짐',
  machineDeleted: '삭제됨',
  priority: (value) => `우선순위 ${value}`,
  tolerates: (key) => `${key} 허용`,
  taintLabel: (node, taint) => `${node} 노드에는 ${taint} 테인트가 있어요.`,
  nodeLabel: (node, cpus, requested) =>
    `${node} 노드의 CPU ${cpus}개 중 ${requested}개를 파드가 요청했어요.`,
  podLabel: (pod, cpu, status) => `${pod} 파드의 요청량: ${cpu}. 상태: ${status}.`,
  nothingPending: '대기 중인 파드가 없어요.',
  arriving: (pod) => `${pod} 오는 중`,
  morePods: (count) => `+${count}개`,
  morePodsLabel: (names) => `그 밖의 Pending 파드: ${names}`,
  onlyFree: (cpus) => `여유 ${cpus}뿐`,
  fits: '자리 있음',
  tooSmall: '자리 부족',
  noToleration: '테인트 위반',
  moreImportant: '더 중요함',
  lessImportant: '덜 중요함',

  running: (count, total) => `${total}개 중 ${count}개 실행`,
  rejected: (pod, node, status) =>
    `\`${node}\` 노드의 kubelet이 \`${pod}\` 파드를 거부했어요: \`${status}\`.`,
  lostPower: (nodes, survivors) =>
    `${nodes} 노드의 전원이 꺼졌어요. 남은 파드: ${survivors || '없음'}`,
  runs: (pod, node) => `\`${pod}\` 파드가 \`${node}\` 노드에서 실행돼요.`,
  gone: (node) => `\`${node}\` 노드에 자리가 생겨요.`,
  pending: (pod) => `\`${pod}\` 파드는 Pending 상태예요.`,

  youBound: (pod, node) => `나는 \`${pod}\` 파드를 \`${node}\` 노드로 보냈어요.`,
  youLeft: (pod) => `나는 \`${pod}\` 파드를 Pending으로 뒀어요.`,
  youEvicted: (pod) => `나는 \`${pod}\` 파드를 축출했어요.`,
  chose: (node) => `kube-scheduler는 \`${node}\` 노드를 골랐을 거예요.`,
  choseNone: 'kube-scheduler는 필터를 통과한 노드가 없어서 파드를 Pending으로 뒀을 거예요.',
  filteredOut: (node, reason) => `\`${node}\` 노드는 필터에서 탈락했어요: \`${reason}\`.`,
  outscored: (best, other, plugin) =>
    `점수가 ${best}점 대 ${other}점이었고, \`${plugin}\` 플러그인의 차이가 가장 컸어요.`,
  pluginAims: {
    NodeResourcesFit: '이 플러그인은 기본 설정에서 여유가 더 많은 노드를 선호해요.',
    PodTopologySpread: '이 플러그인은 같은 종류의 파드가 더 적은 곳을 선호해요.',
  },
  passedFilters: '그 노드는 모든 필터를 통과했어요.',
  choseVictims: (victims, node) =>
    `kube-scheduler는 \`${node}\` 노드에서 ${victims} 파드를 축출했어요.`,
  tieBreakers: {
    only: '우선순위가 더 낮은 파드를 축출해서 자리가 나는 노드는 그곳뿐이에요.',
    violations: '차선의 노드보다 PodDisruptionBudget을 덜 어겨요.',
    highestPriority: '가장 중요한 축출 대상의 우선순위가 가장 낮아요.',
    prioritySum: '축출 대상의 우선순위 합이 가장 낮아요.',
    victims: '축출할 파드가 가장 적어요.',
    startTime: '축출 대상이 가장 최근에 시작됐어요.',
    first: '노드의 조건이 같아서 첫 번째 노드를 골랐어요.',
  },
  price: (node, workload, yours, theirs) =>
    `\`${node}\` 노드에 장애가 나면 나는 \`${workload}\` 파드를 ${yours}개 잃고, kube-scheduler는 ${theirs}개 잃어요.`,
};

export const schedulerLevelTexts = { en, ko };
export type SchedulerLevelTexts = typeof en;
