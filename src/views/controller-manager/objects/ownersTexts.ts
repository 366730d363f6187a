/** The words in the figure of an owner and its pods. */

const en = {
  owner: (name: string, ready: number, desired: number) =>
    `${name} has ${ready} of ${desired} pods ready.`,
  count: (ready: number, desired: number) => `${ready}/${desired} ready`,
  age: (seconds: number) => `after ${seconds} s`,
  event: 'Event:',
  eventHint: (command: string, count: number) =>
    `${command} shows this event. It was reported ${count === 1 ? 'once' : `${count} times`}.`,
  retry: (seconds: number) => `retry in ${seconds} s`,
  pods: 'Pods',
  podsHint: 'The last owner asks the API server to create the pods.',
  nodes: 'Nodes',
  nodesHint: 'A pod gets its node only after it is stored.',
  neverStored: 'This pod was never stored, so there is nothing to describe and no log.',
  usage: (used: string, hard: string) => `${used} of ${hard}`,
  limits: (name: string) =>
    `${name} limits the total of this namespace. A pod without the CPU or memory requests that it counts is rejected, however much is free.`,
  noRequests: 'no resource requests',
};

const ko: typeof en = {
  owner: (name, ready, desired) => `${name}의 파드 ${desired}개 중 ${ready}개가 준비됐어요.`,
  count: (ready, desired) => `${ready}/${desired} 준비됨`,
  age: (seconds) => `${seconds}초 뒤`,
  event: '이벤트:',
  eventHint: (command, count) =>
    `${command} 명령으로 볼 수 있는 이벤트예요. ${count}번 보고됐어요.`,
  retry: (seconds) => `${seconds}초 뒤 재시도`,
  pods: '파드',
  podsHint: '마지막 소유자가 API 서버에 파드 생성을 요청해요.',
  nodes: '노드',
  nodesHint: '파드는 저장된 뒤에야 노드를 받아요.',
  neverStored: '이 파드는 저장된 적이 없어요. describe할 것도, 로그도 없어요.',
  usage: (used, hard) => `${used} / ${hard}`,
  limits: (name) =>
    `${name} 쿼터는 네임스페이스의 합계를 제한해요. 쿼터가 집계하는 CPU나 메모리 요청량이 없는 파드는 여유가 있어도 거부해요.`,
  noRequests: '요청량 없음',
};

export const ownersTexts = { en, ko };
