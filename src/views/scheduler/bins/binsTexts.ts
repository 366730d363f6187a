/** English and Korean texts of the interactive scheduling picture (BinsPicture.tsx). */

const en = {
  caption: 'A pod to add, the scheduler, and the nodes with their pods',
  draftLabel: (name: string) => `${name} does not exist yet. Choose its size, and add it.`,
  requests: 'It requests',
  noRequest: 'nothing',
  addRule: '+ A rule for this pod',
  ruleCount: (count: number) => `${count} rules`,
  back: 'Back',
  rules: {
    nodeSelector: 'Only disk=ssd',
    nodeAffinity: 'Prefer disk=ssd',
    podAntiAffinity: 'Away from shop',
    tolerations: 'Tolerate the taint',
    priorityClassName: 'High priority',
  },
  removeRule: (rule: string) => `Remove the rule: ${rule}`,
  strategy: 'Spread or pack',
  strategies: { LeastAllocated: 'Spread', MostAllocated: 'Pack' },
  customStrategy: 'Custom',
  add: 'Add the pod',

  taint: '+ Taint',
  tainted: 'Tainted',
  label: '+ Label',
  addMark: (node: string, text: string) => `Add ${text} to ${node}`,
  removeMark: (node: string, text: string) => `Remove ${text} from ${node}`,
  noNodes: 'The cluster has no nodes.',
  nodeRange: (first: number, last: number, count: number) => `Nodes ${first}–${last} of ${count} ›`,
  nextNodes: 'Show the next nodes',
  cannotStart: 'cannot start',

  schedulerLabel: 'kube-scheduler chooses a node for each pod that waits here.',
  notWorking: 'not scheduling',
  morePods: (count: number) => `+${count}`,
  morePodsLabel: (names: string) => `Also Pending: ${names}`,
  /** Each list goes from the longest wording to the shortest. */
  onlyFree: (cpus: number) =>
    cpus === 0 ? ['no CPU free', 'full'] : [`only ${cpus} CPU free`, `only ${cpus} free`],
  score: (total: number) => [`fits · score ${total}`, `score ${total}`],
  evict: (victims: string) => [`evict ${victims}`, 'evict'],
  fits: 'fits',
  causes: {
    cpu: 'no room',
    taint: 'tainted',
    notReady: 'NotReady',
    label: 'no label',
    antiAffinity: 'anti-affinity',
  },
  fitsNowhere: 'no node fits',
  passes: (node: string) => `${node} passed every filter.`,
  scoreScale: 'Each plugin gives 0 to 100 points, times its weight, and the highest sum wins:',
};

export type BinsTexts = typeof en;

const ko: BinsTexts = {
  caption: '추가할 파드, 스케줄러, 노드와 그 안의 파드',
  draftLabel: (name) => `${name} 파드는 아직 없어요. 크기를 정하고 추가해 보세요.`,
  requests: '요청량',
  noRequest: '없음',
  addRule: '+ 이 파드의 규칙',
  ruleCount: (count) => `규칙 ${count}개`,
  back: '뒤로',
  rules: {
    nodeSelector: 'disk=ssd 필수',
    nodeAffinity: 'disk=ssd 선호',
    podAntiAffinity: 'shop 파드 피하기',
    tolerations: '테인트 허용',
    priorityClassName: '높은 우선순위',
  },
  removeRule: (rule) => `규칙 제거: ${rule}`,
  strategy: '분산 또는 집중',
  strategies: { LeastAllocated: '분산', MostAllocated: '집중' },
  customStrategy: '기타',
  add: '파드 추가',

  taint: '+테인트',
  tainted: '테인트',
  label: '+레이블',
  addMark: (node, text) => `${node}에 ${text} 추가`,
  removeMark: (node, text) => `${node}에서 ${text} 제거`,
  noNodes: '클러스터에 노드가 없어요.',
  nodeRange: (first, last, count) => `노드 ${first}–${last} / ${count} ›`,
  nextNodes: '다음 노드 보기',
  cannotStart: '시작 불가',

  schedulerLabel: 'kube-scheduler가 여기서 기다리는 파드마다 노드를 골라요.',
  notWorking: '동작 안 함',
  morePods: (count) => `+${count}개`,
  morePodsLabel: (names) => `그 밖의 Pending 파드: ${names}`,
  onlyFree: (cpus) => (cpus === 0 ? ['여유 없음'] : [`여유 ${cpus} CPU뿐`, `여유 ${cpus}뿐`]),
  score: (total) => [`배치 가능 · ${total}점`, `${total}점`],
  evict: (victims) => [`${victims} 축출`, '축출'],
  fits: '배치 가능',
  causes: {
    cpu: '자리 없음',
    taint: '테인트 있음',
    notReady: 'NotReady',
    label: '레이블 없음',
    antiAffinity: '안티어피니티',
  },
  fitsNowhere: '맞는 노드 없음',
  passes: (node) => `${node} 노드는 모든 필터를 통과했어요.`,
  scoreScale: '플러그인마다 0~100점을 주고 가중치를 곱해요. 합이 가장 큰 노드가 뽑혀요:',
};

export const binsTexts = { en, ko };
