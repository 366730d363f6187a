/** Texts of the filter and score matrix. */

export const matrixTexts = {
  en: {
    caption: (pod: string) => `Filter results and scores of each node for ${pod}`,
    node: 'Node',
    zone: 'Zone',
    fits: 'Fits',
    reason: 'Reason',
    scores: 'Score',
    unscored: 'feasible; scoring failed',
    formula: {
      mean: 'mean',
      deviation: 'std. deviation',
      balanceChange: (after: string, before: string) =>
        `balance with the pod ${after}, without it ${before}`,
      taints: (taints: string) => `soft taints not tolerated: ${taints || 'none'}`,
      image: (image: string, nodes: number) => `${image} × ${nodes}/all nodes`,
      images: (sum: string) => `${sum}; 23Mi gives 0, 1000Mi a container 100`,
      pods: (count: number, domain: string) => `${count} in ${domain}`,
    },
    points: (raw: number, score: number, weight: number) =>
      `${raw === score ? '' : `raw ${raw}, normalized `}${score} × weight ${weight} = ${score * weight}`,
    filterOutcome: {
      passed: 'passed',
      refused: 'rejected here',
      wouldRefuse: 'would reject too',
      notRun: 'not run',
      skipped: 'skipped for this pod',
      unasked: 'not evaluated',
    },
    changed: 'changed',
    inOrder: 'Scheduler’s order',
    bestFirst: 'Best first',
    showAll: (shown: number, total: number) => `${shown} of ${total} nodes: show all`,
    hint: 'Select a cell to see why.',
    tie: 'tie',
    tieExplanation: (count: number) =>
      `${count} nodes share the highest total: one is chosen at random.`,
    nominated: 'nominated',
    onlyOne: 'feasible; one node alone is not scored',
    soFar: 'passes what was checked',
    wouldFit: 'not evaluated; would fit',
    feasible: 'No filter rejects it.',
    resolvable: 'Fewer pods there might help.',
    unresolvable: 'Evicting pods would not help.',
    earlierFilterRejected: (plugin: string) => `Not run: ${plugin} had already rejected the node.`,
    podRefused: (plugin: string) =>
      `Not evaluated: ${plugin} rejected the pod before any node was checked.`,
    wentToNominated: 'Not evaluated: the pod fits on the node that was cleared for it.',
    excludedByPreFilter: (plugins: string) =>
      `Not evaluated: ${plugins} limited the search to other nodes.`,
    enoughFeasibleNodes: (count: number) =>
      `Not evaluated: ${count} feasible nodes were enough (percentageOfNodesToScore).`,
    wouldRefuse: 'It would reject the node:',
    wouldPass: 'It would pass.',
    refusedBefore: 'In the previous attempt, it rejected this node.',
    passedBefore: 'In the previous attempt, it accepted this node.',
    filterPassed: 'It accepts this node.',
    skipped: 'Skipped.',
    nothingToCheck: 'The pod has nothing for it to check.',
  },
  ko: {
    caption: (pod: string) => `${pod}에 대한 노드별, 플러그인별 판정`,
    node: '노드',
    zone: '영역',
    fits: '배치 가능',
    reason: '이유',
    scores: '점수',
    unscored: '배치 가능, 스코어링 실패',
    formula: {
      mean: '평균',
      deviation: '표준편차',
      balanceChange: (after: string, before: string) =>
        `파드 배치 후 균형 ${after}, 배치 전 ${before}`,
      taints: (taints: string) => `톨러레이션이 없는 약한 테인트: ${taints || '없음'}`,
      image: (image: string, nodes: number) => `${image} × ${nodes}/전체 노드 수`,
      images: (sum: string) => `${sum}, 23Mi면 0점, 컨테이너당 1000Mi면 100점`,
      pods: (count: number, domain: string) => `${domain}에 ${count}개`,
    },
    points: (raw: number, score: number, weight: number) =>
      `${raw === score ? '' : `원점수 ${raw}, 정규화 `}${score} × 가중치 ${weight} = ${score * weight}`,
    filterOutcome: {
      passed: '통과',
      refused: '여기서 거부',
      wouldRefuse: '실행했다면 거부',
      notRun: '실행 안 함',
      skipped: '이 파드는 건너뜀',
      unasked: '평가하지 않음',
    },
    changed: '바뀜',
    inOrder: '스케줄러 순서로',
    bestFirst: '좋은 순서로',
    showAll: (shown: number, total: number) => `노드 ${total}개 중 ${shown}개: 모두 보기`,
    hint: '칸을 고르면 이유가 나와요.',
    tie: '동점',
    tieExplanation: (count: number) =>
      `노드 ${count}개가 최고점으로 같아서 무작위로 하나를 골라요.`,
    nominated: '지명됨',
    onlyOne: '배치 가능, 하나뿐이라 스코어링 안 함',
    soFar: '확인한 필터는 통과',
    wouldFit: '평가하지 않음, 배치는 가능',
    feasible: '거부하는 필터가 없어요.',
    resolvable: '그곳의 파드가 줄면 풀릴 수 있어요.',
    unresolvable: '파드를 내보내도 소용없어요.',
    earlierFilterRejected: (plugin: string) => `${plugin}에서 이미 거부해서 실행하지 않았어요.`,
    podRefused: (plugin: string) => `노드를 보기도 전에 ${plugin}에서 파드를 거부했어요.`,
    wentToNominated: '파드를 위해 비운 노드에 들어갈 수 있어서 평가하지 않았어요.',
    excludedByPreFilter: (plugins: string) =>
      `${plugins}에서 평가할 노드를 미리 좁혀서 평가하지 않았어요.`,
    enoughFeasibleNodes: (count: number) =>
      `배치 가능한 노드 ${count}개로 충분해서 평가하지 않았어요(percentageOfNodesToScore).`,
    wouldRefuse: '실행했다면 거부했을 거예요:',
    wouldPass: '실행했다면 통과했을 거예요.',
    refusedBefore: '이전 시도에서는 이 필터에 걸렸어요.',
    passedBefore: '이전 시도에서는 이 필터에 걸리지 않았어요.',
    filterPassed: '이 노드를 거부할 이유가 없어요.',
    skipped: '건너뛰었어요.',
    nothingToCheck: '이 파드에는 검사할 것이 없어요.',
  },
};

type LocalizedText = Readonly<Record<keyof typeof matrixTexts, string>>;
interface PluginTexts {
  /** Heading of the plugin's score column. */
  readonly scoreName?: LocalizedText;
  /** Text for a node that passes the plugin's filter, or null if the plugin has no column. */
  readonly passes?: LocalizedText | null;
  /** Why the plugin is skipped, if there is a specific reason. */
  readonly skips?: LocalizedText;
}

/** Optional labels by plugin name. A plugin without an entry is shown by its name, with generic sentences. */
export const PLUGIN_TEXTS: Readonly<Record<string, PluginTexts>> = {
  NodeUnschedulable: {
    passes: { en: 'No cordon keeps the pod away.', ko: '파드를 막는 통제가 없어요.' },
  },
  NodeName: {
    passes: { en: 'The pod names no other node.', ko: '파드가 다른 노드를 지정하지 않았어요.' },
  },
  TaintToleration: {
    scoreName: { en: 'Few soft taints', ko: '약한 테인트 적음' },
    passes: { en: 'No taint keeps the pod away.', ko: '파드를 막는 테인트가 없어요.' },
  },
  NodeAffinity: {
    scoreName: { en: 'Node affinity', ko: '노드 어피니티' },
    passes: {
      en: 'The node has the labels that the pod requires.',
      ko: '파드가 요구하는 레이블이 노드에 있어요.',
    },
    skips: {
      en: 'The pod requires no label of a node.',
      ko: '파드가 노드의 레이블을 요구하지 않아요.',
    },
  },
  NodePorts: {
    passes: { en: 'The pod’s host ports are free.', ko: '파드가 쓸 호스트 포트가 비어 있어요.' },
    skips: { en: 'The pod asks for no host port.', ko: '파드가 호스트 포트를 쓰지 않아요.' },
  },
  NodeResourcesFit: {
    scoreName: { en: 'Resources', ko: '리소스' },
    passes: { en: 'The node has enough unrequested resources.', ko: '리소스가 충분해요.' },
  },
  VolumeRestrictions: {
    passes: {
      en: 'No other pod holds its volumes exclusively.',
      ko: '볼륨을 독점한 다른 파드가 없어요.',
    },
  },
  NodeVolumeLimits: {
    passes: { en: 'The node can attach its volumes.', ko: '노드에 볼륨을 연결할 수 있어요.' },
  },
  VolumeBinding: {
    passes: {
      en: 'Each of its claims has, or can get, a volume here.',
      ko: '모든 클레임이 여기서 볼륨을 얻을 수 있어요.',
    },
  },
  VolumeZone: {
    passes: {
      en: 'None of its volumes is labeled for another zone.',
      ko: '다른 영역의 레이블이 붙은 볼륨이 없어요.',
    },
  },
  PodTopologySpread: {
    scoreName: { en: 'Topology spread', ko: '토폴로지 분배' },
    passes: {
      en: 'With the pod here, the skew stays within maxSkew.',
      ko: '여기에 두어도 차이가 maxSkew 이내예요.',
    },
    skips: {
      en: 'The pod has no DoNotSchedule constraint.',
      ko: '파드에 DoNotSchedule 제약이 없어요.',
    },
  },
  InterPodAffinity: {
    scoreName: { en: 'Pod affinity', ko: '파드 어피니티' },
    passes: {
      en: 'No required affinity or anti-affinity between pods is broken.',
      ko: '파드 사이의 필수 어피니티와 안티어피니티를 어기지 않아요.',
    },
    skips: {
      en: 'The pod requires nothing of other pods, and no pod’s anti-affinity applies to it.',
      ko: '다른 파드에 요구하는 것도, 이 파드를 피하는 파드도 없어요.',
    },
  },
  DynamicResources: { passes: null },
  NodeDeclaredFeatures: {
    passes: {
      en: 'The kubelet has the features that the pod uses.',
      ko: '파드가 쓰는 기능을 kubelet이 지원해요.',
    },
    skips: { en: 'The pod needs no declared feature.', ko: '파드에 필요한 노드 기능이 없어요.' },
  },
  NodeResourcesBalancedAllocation: {
    scoreName: { en: 'Resource balance', ko: '리소스 균형' },
  },
  ImageLocality: { scoreName: { en: 'Image locality', ko: '이미지 보유' } },
};
