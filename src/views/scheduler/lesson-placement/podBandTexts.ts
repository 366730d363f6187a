/** What pods ask of nodes, and what the nodes answer, in the layers `capacity` and `selectors`. */

const en = {
  ruledOut: 'Ruled out',

  requestsHint: 'The pod requests these amounts, and needs all of them on one node.',
  feasible: 'Feasible',
  scored: (score: number) => `Feasible, score ${score}`,
  lacks: (resource: string) => `Too little ${resource}`,
  resourceNames: { cpu: 'CPU', memory: 'memory', 'ephemeral-storage': 'disk' },

  selects: (label: string) => `selects ${label}`,
  anyNode: 'any node',
  selectorHint: 'These are each pod’s request and nodeSelector.',
  matches: 'Matches',
  noRoom: 'No room',
  lacksKey: (key: string) => `No ${key} label`,
  otherValue: (key: string, value: string) => `${key} is ${value}`,
};

const ko: typeof en = {
  ruledOut: '탈락',

  requestsHint: '파드의 요청량이에요. 노드 하나에 모두 들어가야 해요.',
  feasible: '통과',
  scored: (score) => `통과, ${score}점`,
  lacks: (resource) => `${resource} 부족`,
  resourceNames: { cpu: 'CPU', memory: '메모리', 'ephemeral-storage': '디스크' },

  selects: (label) => `${label} 선택`,
  anyNode: '모든 노드',
  selectorHint: '파드 하나의 요청량과 nodeSelector예요.',
  matches: '일치',
  noRoom: '자리 없음',
  lacksKey: (key) => `${key} 없음`,
  otherValue: (key, value) => `${key} 값 ${value}`,
};

export const podBandTexts = { en, ko };
