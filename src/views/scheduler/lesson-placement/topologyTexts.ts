/** Texts of the layers about where pods are. A list goes from the longest wording to the shortest. */

const en = {
  /** By the last part of a topology key. */
  domains: { hostname: 'node', zone: 'zone', region: 'region' } as Readonly<Record<string, string>>,
  areas: {
    closed: (peer: string, domain: string) => [
      `${peer} closes this ${domain}`,
      `Closed by ${peer}`,
    ],
    avoided: (peer: string) => [`Has ${peer}: avoided, but open`, 'Only avoided'],
    required: (peer: string, domain: string) => [`Only the ${domain} of ${peer}`, 'Only here'],
    preferred: (peer: string, domain: string) => [`Prefers the ${domain} of ${peer}`, 'Preferred'],
  },
  areaHint: (pods: string, label: string) => `The rule selects ${pods}, in the area ${label}.`,
  areaEffects: {
    closed: 'Required anti-affinity filters out every node in it.',
    avoided: 'Preferred anti-affinity only lowers the scores of its nodes.',
    required: 'Required affinity filters out every node outside such an area.',
    preferred: 'Preferred affinity raises the scores of its nodes, and of no node nearby.',
  },
  together: (count: number) => `${count} on one node`,
  togetherHint: (node: string, workload: string, count: number) =>
    `If ${node} fails, ${count} ${workload} pods stop at once.`,

  ceiling: (least: number, skew: number) =>
    `Ceiling: fewest ${least} + maxSkew ${skew} = ${least + skew}`,
  ceilingHint: 'With DoNotSchedule, no new pod is placed above this line.',
  noCeiling: 'ScheduleAnyway: no ceiling',
  noCeilingHint: 'More pods only lower a node’s score, and other scores can outweigh that.',
  countedWhileOff: (count: number) => `Off, counts as ${count}`,

  roundTrip: 'Round trip',
  target: (time: string) => `Target ${time}`,
  targetHint: 'The time from a request to its response. The scheduler does not measure it.',

  idle: 'No pod names it',
  lacksCpu: (pod: string, needed: number, free: number) => `${needed - free} CPU short for ${pod}`,
};

const ko: typeof en = {
  domains: { hostname: '노드', zone: '영역', region: '리전' },
  areas: {
    closed: (peer, domain) => [`이 ${domain}에 ${peer} 있음: 배치 금지`, `${peer} 있어 금지`],
    avoided: (peer) => [`${peer} 있음: 되도록 피할 뿐`, '되도록 피함'],
    required: (peer, domain) => [`${peer} 파드의 ${domain}에만`, '여기에만'],
    preferred: (peer, domain) => [`되도록 ${peer} 파드의 ${domain}에`, '되도록 여기에'],
  },
  areaHint: (pods, label) => `규칙이 가리키는 ${pods} 파드가 ${label} 범위에 있어요.`,
  areaEffects: {
    closed: '필수 안티어피니티는 이 범위의 노드를 모두 제외해요.',
    avoided: '선호 안티어피니티는 이 범위에 있는 노드의 점수만 낮춰요.',
    required: '필수 어피니티는 이런 범위 밖의 노드를 모두 제외해요.',
    preferred: '선호 어피니티는 이 범위의 노드에만 점수를 더 줘요. 근처 노드는 받지 못해요.',
  },
  together: (count) => `한 노드에 ${count}개`,
  togetherHint: (node, workload, count) =>
    `${node} 노드가 고장 나면 ${workload} 파드 ${count}개가 한꺼번에 멈춰요.`,

  ceiling: (least, skew) => `상한: 최소 ${least} + maxSkew ${skew} = ${least + skew}`,
  ceilingHint: 'DoNotSchedule이면 이 선 위로는 새 파드를 배치하지 않아요.',
  noCeiling: 'ScheduleAnyway: 상한 없음',
  noCeilingHint: '파드가 많은 곳은 점수만 낮아져요. 다른 점수가 높으면 그래도 선택돼요.',
  countedWhileOff: (count) => `꺼져도 ${count}개로 집계`,

  roundTrip: '왕복 시간',
  target: (time) => `목표 ${time}`,
  targetHint: '요청을 보내고 응답을 받기까지 걸린 시간이에요. 스케줄러는 이 시간을 재지 않아요.',

  idle: '맡은 파드 없음',
  lacksCpu: (pod, needed, free) => `${pod} 자리 ${needed - free} CPU 부족`,
};

export const topologyTexts = { en, ko };
