/** The caption texts of the pod placement diagram, in English and Korean. */

import type { LocalizedText } from '../../../i18n/text';

const formatCpus = (cpus: number) => (cpus === 1 ? '1 CPU' : `${cpus} CPUs`);
const countPods = (count: number) => (count === 1 ? '1 pod' : `${count} pods`);

const en = {
  opening: 'The scheduler chooses a node for each new pod. Add one, and see where it goes.',

  added: (pod: string, cpus: number) =>
    `You added ${pod}, which requests ${cpus === 0 ? 'no CPU' : formatCpus(cpus)}. It needs a node.`,
  deleted: (pod: string) => `You deleted ${pod}.`,
  tainted: (node: string) =>
    `You tainted ${node}. Its pods stay, but new ones must tolerate the taint.`,
  untainted: (node: string) => `You removed a taint from ${node}.`,
  labeled: (node: string, label: string) =>
    `You labeled ${node} with ${label}. A pod’s rule can now ask for that label.`,
  unlabeled: (node: string) => `You removed a label from ${node}.`,
  reconfigured: 'You changed how the scheduler scores nodes. It restarts to read the change.',
  strategies: {
    LeastAllocated: 'The scheduler now spreads: emptier nodes score higher. Running pods stay.',
    MostAllocated: 'The scheduler now packs: fuller nodes score higher. Running pods stay.',
  },

  queued: (pod: string) => `${pod} has no node yet, so the scheduler looks for one.`,
  retried: (pod: string) => `${pod} is still waiting, and the scheduler tries again.`,
  nodes: (names: readonly string[]) =>
    names.length > 2 ? `${names.length} nodes` : names.join(' and '),
  /** For one node, and for several. */
  refusals: {
    cpu: ['has no room', 'have no room'],
    taint: ['is tainted', 'are tainted'],
    notReady: ['is NotReady', 'are NotReady'],
    label: ['lacks the label', 'lack the label'],
    antiAffinity: ['is ruled out by anti-affinity', 'are ruled out by anti-affinity'],
    other: ['fails a filter', 'fail a filter'],
  },
  noRoom: (cpus: number) => `No node has ${formatCpus(cpus)} free.`,
  noNodes: 'The scheduler knows of no node.',
  fitsAll: (pod: string) => `${pod} fits on each node that was checked.`,
  fitsOn: (nodes: string) => `The pod fits on ${nodes}.`,
  wins: (node: string, why: string, best: number, second: number) =>
    `${node} ${why}, so it scores highest: ${best} against ${second}.`,
  /** By the plugin that decided, or by the strategy of NodeResourcesFit. */
  advantages: {
    LeastAllocated: 'is emptier',
    MostAllocated: 'is fuller',
    NodeAffinity: 'has the preferred label',
    ImageLocality: 'already has the image',
    NodeResourcesBalancedAllocation: 'balances CPU and memory better',
    PodTopologySpread: 'spreads such pods more evenly',
    InterPodAffinity: 'has the preferred neighbors',
    TaintToleration: 'has fewer taints to avoid',
  } as Readonly<Record<string, string>>,
  otherAdvantage: (plugin: string) => `leads in ${plugin}`,
  tie: (nodes: string, total: number, node: string) =>
    `${nodes} tie at ${total}, so the scheduler picks ${node} at random.`,
  bound: (pod: string, node: string) => `The scheduler binds ${pod} to ${node}.`,
  boundBlindly: (pod: string, node: string) =>
    `The scheduler does not know that ${node} is unreachable, and binds ${pod} to it.`,
  preempts: (pod: string, victims: readonly string[], node: string) =>
    `${pod} has a higher priority, so the scheduler evicts ${victims.length > 1 ? countPods(victims.length) : victims[0]} from ${node}.`,

  pending: (pod: string) => `${pod} fits nowhere, so it stays Pending.`,
  remedies: {
    cpu: (node: string) => `Delete pods to make room on ${node}.`,
    taint: (node: string) => `Try removing the taint from ${node}.`,
    notReady: (): string => 'It waits for a Ready node.',
    label: (node: string) => `Try labeling ${node}.`,
    antiAffinity: (node: string) => `Try deleting the pods that keep it off ${node}.`,
    other: (): string => 'Click a verdict to see why.',
  },
  oversized: 'It is larger than any node: try a smaller pod.',
  runsOnOnly: (pod: string, node: string) => `${pod} runs on ${node}, the only node where it fit.`,
  runsOnTied: (pod: string, node: string) => `${pod} runs on ${node}, which won a tie at random.`,
  runsOnBest: (pod: string, node: string) => `${pod} runs on ${node}, which scored highest.`,
  keptOff: (nodes: string) => `A taint kept it off ${nodes}.`,
  cannotStart: (pod: string, node: string) =>
    `${pod} stays Pending on ${node}, because no kubelet there can start it.`,
  unnoticed: (node: string) =>
    `Until ${node} is marked NotReady, the scheduler does not know that it is unreachable.`,
  notReady: (node: string) => `${node} is now marked NotReady, so it gets no new pods.`,
  allOff: 'All nodes are off, so no pod runs. Switch one on.',
  stuck: (node: string) =>
    `Pods on ${node} stay Terminating until it is back. Only a controller would replace them.`,
  summary: (running: number, pending: number) =>
    `${countPods(running)} ${running === 1 ? 'runs' : 'run'}, and ${pending || 'none'} ${pending > 1 ? 'are' : 'is'} Pending.`,
};

export type PlacementSentences = typeof en;

const ko: PlacementSentences = {
  opening: '스케줄러는 새 파드마다 노드를 골라요. 파드를 추가하고 어디로 가는지 보세요.',

  added: (pod, cpus) =>
    `${cpus === 0 ? 'CPU를 요청하지 않는' : `CPU ${cpus}개를 요청하는`} ${pod} 파드를 추가했어요. 아직 노드가 없어요.`,
  deleted: (pod) => `${pod} 파드를 삭제했어요.`,
  tainted: (node) =>
    `${node}에 테인트를 추가했어요. 기존 파드는 남지만 새 파드는 톨러레이션이 필요해요.`,
  untainted: (node) => `${node}에서 테인트를 제거했어요.`,
  labeled: (node, label) =>
    `${node}에 ${label} 레이블을 붙였어요. 파드의 규칙으로 이 레이블을 요구할 수 있어요.`,
  unlabeled: (node) => `${node}에서 레이블을 제거했어요.`,
  reconfigured: '스코어링 방식을 바꿨어요. 스케줄러가 설정을 읽으려고 재시작해요.',
  strategies: {
    LeastAllocated: '이제 여유가 많은 노드가 점수를 더 받아요. 실행 중인 파드는 그대로예요.',
    MostAllocated: '이제 많이 찬 노드가 점수를 더 받아요. 실행 중인 파드는 그대로예요.',
  },

  queued: (pod) => `${pod} 파드에 아직 노드가 없어서 스케줄러가 노드를 찾아요.`,
  retried: (pod) => `스케줄러가 기다리던 ${pod} 파드의 노드를 다시 찾아요.`,
  nodes: (names) => (names.length > 2 ? `${names.length}개` : names.join(', ')),
  refusals: {
    cpu: ['노드에는 자리가 없어요', '노드에는 자리가 없어요'],
    taint: ['노드에는 테인트가 있어요', '노드에는 테인트가 있어요'],
    notReady: ['노드는 NotReady 상태예요', '노드는 NotReady 상태예요'],
    label: ['노드에는 레이블이 없어요', '노드에는 레이블이 없어요'],
    antiAffinity: ['노드는 안티어피니티로 제외돼요', '노드는 안티어피니티로 제외돼요'],
    other: ['노드는 필터에서 탈락해요', '노드는 필터에서 탈락해요'],
  },
  noRoom: (cpus) => `CPU가 ${cpus}개 남은 노드가 없어요.`,
  noNodes: '스케줄러가 아는 노드가 없어요.',
  fitsAll: (pod) => `${pod} 파드는 스케줄러가 확인한 모든 노드에 들어갈 수 있어요.`,
  fitsOn: (nodes) => `${nodes} 노드에는 들어갈 수 있어요.`,
  wins: (node, why, best, second) => `${node} 노드는 ${why} ${best} 대 ${second}점으로 앞서요.`,
  advantages: {
    LeastAllocated: '여유가 더 많아서',
    MostAllocated: '더 많이 차 있어서',
    NodeAffinity: '선호하는 레이블이 있어서',
    ImageLocality: '이미지가 이미 있어서',
    NodeResourcesBalancedAllocation: 'CPU와 메모리의 균형이 더 좋아서',
    PodTopologySpread: '같은 종류의 파드를 더 고르게 나눌 수 있어서',
    InterPodAffinity: '파드 간 선호 조건에 더 맞아서',
    TaintToleration: '피할 테인트가 더 적어서',
  },
  otherAdvantage: (plugin) => `${plugin} 점수가 더 높아서`,
  tie: (nodes, total, node) =>
    `${nodes} 노드가 ${total}점으로 같아서 스케줄러가 무작위로 ${node} 노드를 골라요.`,
  bound: (pod, node) => `스케줄러가 ${pod} 파드를 ${node}에 바인딩해요.`,
  boundBlindly: (pod, node) =>
    `스케줄러는 ${node} 노드가 응답하지 않는 것을 모르고 ${pod} 파드를 바인딩해요.`,
  preempts: (pod, victims, node) =>
    `${pod} 파드의 우선순위가 더 높아서 ${node}의 ${victims.length > 1 ? `${victims.length}개` : victims[0]} 파드를 축출해요.`,

  pending: (pod) => `${pod} 파드는 맞는 노드가 없어서 Pending 상태로 남아요.`,
  remedies: {
    cpu: (node) => `${node}의 파드를 삭제해 자리를 만들어 보세요.`,
    taint: (node) => `${node}의 테인트를 제거해 보세요.`,
    notReady: () => 'Ready 노드를 기다려요.',
    label: (node) => `${node}에 레이블을 붙여 보세요.`,
    antiAffinity: (node) => `${node} 배치를 막는 파드를 삭제해 보세요.`,
    other: () => '노드 위의 결과를 누르면 이유가 나와요.',
  },
  oversized: '어느 노드보다도 크니 더 작은 파드를 추가해 보세요.',
  runsOnOnly: (pod, node) => `${pod} 파드가 유일하게 조건에 맞은 ${node}에서 실행돼요.`,
  runsOnTied: (pod, node) => `${pod} 파드가 동점 중 무작위로 뽑힌 ${node}에서 실행돼요.`,
  runsOnBest: (pod, node) => `${pod} 파드가 점수가 가장 높았던 ${node}에서 실행돼요.`,
  keptOff: (nodes) => `${nodes} 노드는 테인트로 제외됐어요.`,
  cannotStart: (pod, node) =>
    `${node}의 kubelet이 시작해 주지 못해서 ${pod} 파드는 Pending 상태로 남아요.`,
  unnoticed: (node) => `${node} 노드가 NotReady로 표시될 때까지 스케줄러는 장애를 알지 못해요.`,
  notReady: (node) => `${node} 노드가 NotReady로 표시돼서 이제 새 파드를 받지 않아요.`,
  allOff: '노드가 모두 꺼져서 실행 중인 파드가 없어요. 노드를 하나 켜 보세요.',
  stuck: (node) =>
    `${node}의 파드는 노드가 돌아올 때까지 Terminating 상태예요. 컨트롤러가 있어야 대체돼요.`,
  summary: (running, pending) => `파드 ${running}개가 실행 중이고 ${pending}개가 Pending 상태예요.`,
};

/** Writes a sentence in both languages. */
export function localize(write: (texts: PlacementSentences) => string): LocalizedText {
  return { en: write(en), ko: write(ko) };
}
