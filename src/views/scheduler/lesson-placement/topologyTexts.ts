/**
 * The labels about pod affinity, topology spread and rollouts in the lessons'
 * scheduling figure. A list has alternative wordings, from the longest to the shortest.
 */

const en = {
  /** The names of topology domains, by the last part of the topology key. */
  domainNames: { hostname: 'node', zone: 'zone', region: 'region' } as Readonly<
    Record<string, string>
  >,
  /**
   * The tag on a topology domain, by the rule's effect. `peer` is the pod that the rule matches.
   */
  domainTags: {
    closed: (peer: string, domain: string) => [
      `${peer} closes this ${domain}`,
      `Closed by ${peer}`,
      `Has ${peer}`,
    ],
    blockedByExistingPod: (peer: string) => [`Closed by ${peer}’s rule`, `${peer}’s rule`],
    avoided: (peer: string) => [`Has ${peer}: avoided, but open`, 'Only avoided'],
    required: (peer: string, domain: string) => [`Only ${peer}’s ${domain}`, 'Only here'],
    preferred: (peer: string, domain: string) => [`Prefers ${peer}’s ${domain}`, 'Preferred'],
  },
  near: (app: string, domain: string) => `Same ${domain || 'node'} as ${app}`,
  apart: (app: string, domain: string) =>
    `No other ${app} ${domain ? `in its ${domain}` : 'on its node'}`,
  domainHint: (pods: string, label: string) => `The rule selects ${pods}, in the area ${label}.`,
  existingPodHint: (pods: string, label: string) =>
    `The rule of ${pods} keeps the new pod out of the area ${label}.`,
  domainEffects: {
    blockedByExistingPod: 'Required anti-affinity works both ways.',
    closed: 'Required anti-affinity filters out every node in it.',
    avoided: 'Preferred anti-affinity only lowers the scores of its nodes.',
    required: 'Required affinity filters out every node outside such an area.',
    preferred: 'Preferred affinity raises the scores of its nodes, and of no node nearby.',
  },
  together: (count: number) => `${count} on one node`,
  togetherHint: (node: string, workload: string, count: number) =>
    `If ${node} fails, ${count} ${workload} pods stop together.`,

  versions: { old: (name: string) => `old ${name}`, new: (name: string) => `new ${name}` },
  strengths: { required: 'required rule', preferred: 'preferred rule' },
  /** `open`, `held` and `openedLate` tag a node during a rolling update with anti-affinity. */
  open: 'Open',
  openHint: 'No pod is left here, so anti-affinity allows a new one.',
  held: 'Must stay',
  heldHint: 'Once maxUnavailable is used up, an old pod stops only after a new pod is ready.',
  deadlock: (limit: number) => `maxUnavailable ${limit}: old pods wait for a ready new pod`,
  openedLate: 'Opened too late',
  openedLateHint: 'An old pod still closed this node when the last new pod was placed.',
  serving: (count: number) => `Pods serving users: ${count}`,
  outage: 'Outage: no pod serves users',
  servingHint: 'A pod gets requests once it is ready, and until it is told to stop.',

  ceiling: (minCount: number, skew: number) =>
    `Ceiling: fewest pods (${minCount}) + maxSkew (${skew}) = ${minCount + skew}`,
  ceilingHint: 'With DoNotSchedule, no new pod is placed above this line.',
  noCeiling: 'ScheduleAnyway: no ceiling',
  noCeilingHint: 'More pods only lower a node’s score, and other scores can outweigh that.',
  countedWhileOff: (count: number) => `Off, counts as ${count}`,

  roundTrip: 'Round trip',
  target: (time: string) => `Target ${time}`,
  targetHint: 'The time from a request to its response. The scheduler does not measure it.',
};

const ko: typeof en = {
  domainNames: { hostname: '노드', zone: '영역', region: '리전' },
  domainTags: {
    closed: (peer, domain) => [
      `이 ${domain}에 ${peer} 있음: 배치 금지`,
      `${peer} 있어 금지`,
      `${peer} 있음`,
    ],
    blockedByExistingPod: (peer) => [`${peer}의 규칙에 막힘`, `${peer}의 규칙`],
    avoided: (peer) => [`${peer} 있음: 되도록 피할 뿐`, '되도록 피함'],
    required: (peer, domain) => [`${peer} 파드의 ${domain}에만`, '여기에만'],
    preferred: (peer, domain) => [`되도록 ${peer} 파드의 ${domain}에`, '되도록 여기에'],
  },
  near: (app, domain) => `${app} 파드와 같은 ${domain.replace(/^zone$/, '영역') || '노드'}`,
  apart: (app, domain) => `다른 ${app} 파드가 없는 ${domain.replace(/^zone$/, '영역') || '노드'}`,
  domainHint: (pods, label) => `규칙이 가리키는 ${pods} 파드가 ${label} 범위에 있어요.`,
  existingPodHint: (pods, label) =>
    `${pods} 파드의 규칙 때문에 새 파드는 ${label} 범위에 못 들어가요.`,
  domainEffects: {
    blockedByExistingPod: '필수 안티어피니티는 양쪽으로 작용해요.',
    closed: '필수 안티어피니티는 이 범위의 노드를 모두 제외해요.',
    avoided: '선호 안티어피니티는 이 범위에 있는 노드의 점수만 낮춰요.',
    required: '필수 어피니티는 이런 범위 밖의 노드를 모두 제외해요.',
    preferred: '선호 어피니티는 이 범위의 노드에만 점수를 더 줘요. 근처 노드는 받지 못해요.',
  },
  together: (count) => `한 노드에 ${count}개`,
  togetherHint: (node, workload, count) =>
    `${node} 노드가 고장 나면 ${workload} 파드 ${count}개가 한꺼번에 멈춰요.`,

  versions: { old: (name) => `이전 ${name}`, new: (name) => `새 ${name}` },
  strengths: { required: '필수 규칙', preferred: '선호 규칙' },
  open: '배치 가능',
  openHint: '남은 파드가 없어서 안티어피니티가 새 파드를 막지 않아요.',
  held: '내릴 수 없음',
  heldHint: 'maxUnavailable 한도를 다 쓰면 새 파드가 준비된 뒤에야 이전 파드를 내려요.',
  deadlock: (limit) => `maxUnavailable ${limit}: 새 파드가 준비돼야 이전 파드를 내림`,
  openedLate: '뒤늦게 열림',
  openedLateHint: '마지막 새 파드를 배치할 때까지도 이전 파드가 이 노드를 막고 있었어요.',
  serving: (count) => `요청을 받는 파드: ${count}개`,
  outage: '서비스 중단: 요청을 받을 파드 없음',
  servingHint: '파드는 준비된 뒤부터 종료가 시작될 때까지 요청을 받아요.',

  ceiling: (minCount, skew) =>
    `상한: 최소 파드 수(${minCount}) + maxSkew(${skew}) = ${minCount + skew}`,
  ceilingHint: 'DoNotSchedule이면 이 선 위로는 새 파드를 배치하지 않아요.',
  noCeiling: 'ScheduleAnyway: 상한 없음',
  noCeilingHint: '파드가 많은 곳은 점수만 낮아져요. 다른 점수가 높으면 그래도 선택돼요.',
  countedWhileOff: (count) => `꺼져도 ${count}개로 집계`,

  roundTrip: '왕복 시간',
  target: (time) => `목표 ${time}`,
  targetHint: '요청을 보내고 응답을 받기까지 걸린 시간이에요. 스케줄러는 이 시간을 재지 않아요.',
};

export const topologyTexts = { en, ko };
