/** Texts of the placement figure's zone and spread arrangements. */

export const zoneTexts = {
  en: {
    zone: (name: string) => `zone ${name}`,
    zoneNodes: (name: string, nodes: string) => `Zone ${name} has ${nodes}.`,
    off: 'off',
    outageUndetected: 'The power is gone. It takes the control plane most of a minute to notice.',
    desiredPod: 'The Deployment wants this pod. It is about to be created.',
    rule: 'spread rule',
    maxSkew: (skew: number) => `at most ${skew} ahead`,
    ruleHint: (key: string, skew: number) =>
      `Pods are counted by ${key}. With the new one, a count may exceed the lowest by ${skew}.`,
    pods: (count: number) => `${count} ${count === 1 ? 'pod' : 'pods'}`,
    counted: (count: number) => `The rule counts ${count} here, whether or not a pod can go here.`,
    notCounted: 'not counted',
    honorHint: 'With nodeTaintsPolicy: Honor, a node whose taint keeps the pod away is left out.',
    countVersusMin: (count: number, min: number) => [
      `${count} against ${min}`,
      `${count} to ${min}`,
    ],
    closed: 'closed',
    oldEvent: 'it said',
    question: 'question',
    answer: 'answer',
    roundTrip: (pod: string, peer: string, took: string) =>
      `${pod} asked ${peer} and had the answer ${took} later.`,
    noResponse: 'no answer',
    peerDown: (peer: string) => `The machine of ${peer} is off: nobody is there to answer.`,
  },
  ko: {
    zone: (name: string) => `존 ${name}`,
    zoneNodes: (name: string, nodes: string) => `존 ${name}의 노드: ${nodes}.`,
    off: '꺼짐',
    outageUndetected: '전원이 나갔어요. 컨트롤 플레인이 알아채는 데는 1분 가까이 걸려요.',
    desiredPod: '디플로이먼트가 원하는 파드예요. 곧 만들어져요.',
    rule: '분산 규칙',
    maxSkew: (skew: number) => `차이는 ${skew}개까지`,
    ruleHint: (key: string, skew: number) =>
      `${key}별로 파드를 세요. 새 파드를 더해도 가장 적은 곳보다 ${skew}개까지만 많을 수 있어요.`,
    pods: (count: number) => `파드 ${count}개`,
    counted: (count: number) => `파드가 올 수 있든 없든 규칙은 여기를 ${count}개로 세요.`,
    notCounted: '세지 않음',
    honorHint: 'nodeTaintsPolicy: Honor에서는 테인트로 파드를 막는 노드를 세지 않아요.',
    countVersusMin: (count: number, min: number) => [
      `두면 ${count} 대 ${min}`,
      `${count} 대 ${min}`,
    ],
    closed: '닫힘',
    oldEvent: '그때의 이유',
    question: '질문',
    answer: '답',
    roundTrip: (pod: string, peer: string, took: string) =>
      `${pod}에서 ${peer}에 묻고 ${took} 뒤에 답을 받았어요.`,
    noResponse: '답 없음',
    peerDown: (peer: string) => `${peer}의 머신이 꺼져서 답할 쪽이 없어요.`,
  },
};
