/**
 * Texts for the verdict above a node, and for the points behind its score. A list has alternative
 * wordings, from the longest to the shortest.
 */

type TextsByName = Readonly<Record<string, string>>;

const en = {
  fits: (): string[] => ['fits'],
  score: (total: number) => [`fits · score ${total}`, `score ${total}`, `${total}`],
  evict: (victims: string) => [`evict ${victims}`, 'evict'],
  onlyFree: (cpus: number) =>
    cpus === 0 ? ['no CPU free', 'full'] : [`only ${cpus} CPU free`, `only ${cpus} free`, 'CPU'],
  onlyAmount: (amount: string, resource: string) => `only ${amount} ${resource} free`,
  tooLittle: (resources: string) => [`too little ${resources}`, resources],
  resources: { cpu: 'CPU', memory: 'memory', 'ephemeral-storage': 'disk' } as TextsByName,
  lacks: (label: string) => `lacks ${label}`,
  fitsNowhere: 'no node fits',
  causes: {
    cpu: 'no room',
    memory: 'no memory',
    zoneSkew: 'zone skew',
    reserved: 'reserved',
    taint: 'tainted',
    cordon: 'cordoned',
    cordonTaint: 'leftover taint',
    notReadyTaint: 'leftover taint',
    notReady: 'NotReady',
    label: 'no label',
    antiAffinity: 'anti-affinity',
  },
  /** For a narrow node. */
  shortCauses: {
    cordon: 'cordon',
    cordonTaint: 'taint',
    notReadyTaint: 'taint',
    antiAffinity: 'affinity',
    zoneSkew: 'zone',
    label: 'label',
  },

  shareLeft: (cpus: number, size: number) => `${cpus}/${size} CPU left`,
  shareTaken: (cpus: number, size: number) => `${cpus}/${size} CPU taken`,
  /** By plugin, for a narrow node. */
  shortScoreNames: {
    NodeAffinity: 'Affinity',
    ImageLocality: 'Image',
    PodTopologySpread: 'Spread',
    NodeResourcesBalancedAllocation: 'Balance',
    TaintToleration: 'Taints',
  } as TextsByName,
  others: 'Others',
  sum: ['Sum'],
  sumAndShared: ['Sum + other plugins', 'Sum + others'],
  sumHint: (plugins: string) =>
    `The sum of the points above. These plugins rate all nodes equally: ${plugins}.`,
  scale: 'A plugin gives 0 to 100 points, times its weight.',
  /** By plugin, or by the strategy of NodeResourcesFit. */
  scoreHints: {
    LeastAllocated: 'It scores the share of CPU and memory that would stay free.',
    MostAllocated: 'It scores the share of CPU and memory that would be requested.',
    ImageLocality: 'It scores the images that the node has already pulled.',
    NodeAffinity: 'It scores each preferred term that the node matches in full.',
    PodTopologySpread: 'The fewer matching pods a domain has, the higher it scores.',
  } as TextsByName,
};

export type VerdictTexts = typeof en;

const ko: VerdictTexts = {
  fits: () => ['배치 가능', '가능'],
  score: (total) => [`배치 가능 · ${total}점`, `${total}점`, `${total}`],
  evict: (victims) => [`${victims} 축출`, '축출'],
  onlyFree: (cpus) =>
    cpus === 0 ? ['CPU 여유 없음', 'CPU'] : [`여유 ${cpus} CPU뿐`, `여유 ${cpus}뿐`, 'CPU'],
  onlyAmount: (amount, resource) => `${resource} 여유 ${amount}뿐`,
  tooLittle: (resources) => [`${resources} 부족`, resources],
  resources: { cpu: 'CPU', memory: '메모리', 'ephemeral-storage': '디스크' },
  lacks: (label) => `${label} 없음`,
  fitsNowhere: '맞는 노드 없음',
  causes: {
    cpu: '자리 없음',
    memory: '메모리 부족',
    zoneSkew: '영역 쏠림',
    reserved: '예약됨',
    taint: '테인트 있음',
    notReady: 'NotReady',
    label: '레이블 없음',
    antiAffinity: '안티어피니티',
    cordon: '스케줄링 막힘',
    cordonTaint: '남은 테인트',
    notReadyTaint: '남은 테인트',
  },
  shortCauses: {
    cordon: '막힘',
    cordonTaint: '테인트',
    notReadyTaint: '테인트',
    antiAffinity: '규칙',
    zoneSkew: '영역',
    label: '레이블',
  },

  shareLeft: (cpus, size) => `CPU ${cpus}/${size} 남음`,
  shareTaken: (cpus, size) => `CPU ${cpus}/${size} 예약`,
  shortScoreNames: {
    NodeAffinity: '어피니티',
    ImageLocality: '이미지',
    PodTopologySpread: '분배',
    NodeResourcesBalancedAllocation: '균형',
    TaintToleration: '테인트',
  },
  others: '나머지',
  sum: ['합계'],
  sumAndShared: ['합계 + 다른 플러그인', '합계 + 기타'],
  sumHint: (plugins) => `위 점수의 합이에요. 모든 노드에 같은 점수를 준 플러그인: ${plugins}.`,
  scale: '플러그인마다 0~100점에 가중치를 곱해요.',
  scoreHints: {
    LeastAllocated: '새 파드를 넣고도 남는 CPU와 메모리의 비율이 점수가 돼요.',
    MostAllocated: '새 파드까지 넣었을 때 예약된 CPU와 메모리의 비율이 점수가 돼요.',
    ImageLocality: '노드가 이미 내려받은 이미지에 점수를 줘요.',
    NodeAffinity: '노드가 조건을 모두 만족한 선호 항목마다 점수를 줘요.',
    PodTopologySpread: '같은 앱의 파드가 적은 곳일수록 점수가 높아요.',
  },
};

export const verdictTexts = { en, ko };
