/** The labels with which the lessons' scheduling figure compares a pod with labels and taints. */

const en = {
  erasedHint: (label: string) =>
    `The node no longer has “${label}”. A key has one value, so setting a new value erases the old one.`,

  compared: (wanted: string, actual: string, isMatch: boolean) =>
    `“${wanted}” ${isMatch ? 'matches' : 'does not match'} “${actual}”.`,
  none: 'none',
  any: 'any',

  toleration: (pod: string) => `toleration of ${pod}`,
  timed: (toleration: string, seconds: number) => `${toleration}: ${seconds} s only`,
  noToleration: (pod: string) => `${pod} has no toleration`,
  tolerationAndTaint: (pod: string) => `${pod}’s toleration vs. the taint`,
  taint: 'the node’s taint',
  anyField: { key: 'any key', value: 'any value', effect: 'any effect' },
  taintFields: {
    key: 'The toleration needs the taint’s key. One without a key matches every key.',
    value:
      'With operator: Equal, the default, the values must be the same. Exists matches any value.',
    effect: 'The toleration needs the taint’s effect. One without an effect matches all three.',
  },
  stays: 'already here: stays',
  replacement: 'replacement',
  evicted: (pods: string) => `evicted: ${pods}`,
  evictedHint: (pods: string) => `A NoExecute taint evicted ${pods} from this node.`,
};

const ko: typeof en = {
  erasedHint: (label) =>
    `“${label}” 레이블은 이제 없어요. 키마다 값이 하나라서 새 값을 쓰면 이전 값은 지워져요.`,

  compared: (wanted, actual, isMatch) =>
    `파드의 “${wanted}”, 노드의 “${actual}”: ${isMatch ? '일치' : '불일치'}.`,
  none: '없음',
  any: '무관',

  toleration: (pod) => `${pod}의 톨러레이션`,
  timed: (toleration, seconds) => `${toleration}: ${seconds}초만`,
  noToleration: (pod) => `${pod}의 톨러레이션 없음`,
  tolerationAndTaint: (pod) => `${pod}의 톨러레이션과 테인트`,
  taint: '노드의 테인트',
  anyField: { key: '모든 키', value: '모든 값', effect: '모든 효과' },
  taintFields: {
    key: '톨러레이션과 테인트의 키가 같아야 해요. 키를 생략하면 모든 키에 맞아요.',
    value: '기본값인 operator: Equal에서는 값이 같아야 해요. Exists는 값을 따지지 않아요.',
    effect: '톨러레이션과 테인트의 효과가 같아야 해요. 효과를 생략하면 세 효과에 모두 맞아요.',
  },
  stays: '기존 파드는 남음',
  replacement: '새로 만든 파드',
  evicted: (pods) => `${pods} 축출됨`,
  evictedHint: (pods) => `NoExecute 테인트 때문에 ${pods} 파드가 이 노드에서 축출됐어요.`,
};

export const comparisonTexts = { en, ko };
