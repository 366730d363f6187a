/** Texts of the heartbeats figure. */

import { withParticle } from '../../i18n/korean';
import { TIME_UNITS } from '../../viz/kit/lanes';

/** Pairs a label with the explanation shown when it is clicked. */
function labelWithHint(text: string, explanation: string) {
  return [text, explanation] as const;
}

function createTimeFormatter(minute: string, second: string) {
  return (time: number) => {
    const [minutes, seconds] = [Math.floor(time / 60), Number((time % 60).toFixed(2))];
    if (minutes === 0) return seconds + second;
    return seconds === 0 ? minutes + minute : `${minutes}${minute} ${seconds}${second}`;
  };
}

const en = {
  empty: labelWithHint(
    'The node controller knows of no nodes.',
    'A node appears here when its kubelet has registered it and a controller-manager runs.',
  ),
  hint: 'Each stroke is a heartbeat. Click anything to see why.',
  seconds: (seconds: number) => `${seconds} s`,
  time: createTimeFormatter(' min', ' s'),
  timeUnits: TIME_UNITS.en,
  axis: 'The time since the run began. The scale is linear.',
  controller: 'node controller',
  controllerHint: 'The figure shows what the node controller received. It cannot see the machines.',
  node: 'a machine. Its kubelet tells the API server that it is alive.',
  heartbeatsHint:
    'Each stroke is a heartbeat that arrived: a renewal of the node’s Lease, or occasionally a full status update.',
  silentFor: (time: string) => `silent for ${time}`,
  replacedAfter: (time: string) => `pod replaced after ${time}`,
  silenceTimerHint: (node: string) => `Counted from the last heartbeat that arrived from ${node}.`,
  grace: (time: string) =>
    labelWithHint(
      `grace period: ${time}`,
      `A node may be silent for ${time}: --node-monitor-grace-period, or --node-startup-grace-period before its first report.`,
    ),
  monitorPeriod: (time: string) =>
    ` The controller checks every ${time}, which causes the gaps at the ends.`,
  toleration: (time: string) =>
    labelWithHint(
      `tolerates it for ${time}`,
      `The pod may stay ${time} under the taint: its tolerationSeconds. If the taint is removed before then, it is not evicted.`,
    ),
  /** Each entry is the explanation followed by the label variants. */
  states: {
    Unknown: [
      'Its condition Ready is Unknown: it may be dead, or only cut off. kubectl prints NotReady.',
      'NotReady (Ready: Unknown)',
      'NotReady',
    ],
    False: ['Its kubelet itself says that it is not ready.', 'NotReady (Ready: False)', 'NotReady'],
    deleted: [
      'The Node was deleted. The pod garbage collector waits 40 to 60 s, then removes its pods.',
      'node deleted',
      'deleted',
      '✕',
    ],
    ready: [
      'Its kubelet last reported it as ready. That status remains until the node is NotReady.',
      'ready',
    ],
    unready: ['It is not ready, so no Service sends requests to it.', 'not ready'],
    forEver: [
      'Its toleration has no tolerationSeconds, so this taint never evicts it.',
      'tolerates it forever',
      '∞',
    ],
    ghost: [
      'The pod was deleted. It stays in the API until its kubelet confirms that it has stopped.',
      'Terminating',
    ],
  },
  evictor: labelWithHint(
    'taint eviction controller',
    'This controller deletes a pod when its toleration of a NoExecute taint expires.',
  ),
  taint: 'NoSchedule keeps new pods away. NoExecute also evicts those that are there.',
  pod: (owner: string): string =>
    owner ? `a pod on this node, owned by a ${owner}.` : 'a pod on this node, without an owner.',
  replacement: (node: string) =>
    labelWithHint(
      node ? `new pod on ${node}` : 'new pod, no node yet',
      'Pods never move. The same owner created this one as a replacement.',
    ),
  nameTaken: labelWithHint(
    'no new pod: the name is taken',
    'A StatefulSet has at most one pod of each name. The old one has to be gone first.',
  ),
  interruptedWait: (waited: number, time: string) => `${waited} of ${time}`,
  ended: labelWithHint('gone', 'The pod was removed, or its containers have exited.'),
  stillRunning: labelWithHint(
    'still runs!',
    'The pod is gone from the API, but its kubelet does not know. A pod with the same name may run at the same time.',
  ),
  countsAsReady: 'counts as ready',
  replacementQuestion: (pod: string) =>
    labelWithHint(`a new ${pod}?`, 'Guess first; then it is drawn here.'),
  noReplacement: labelWithHint('no new pod', 'No owner has created a replacement.'),
  morePods: (count: number) =>
    labelWithHint(
      `+ ${count} more on this node`,
      'Click the node’s name to see up to 30 of its pods.',
    ),
  moreNodes: (count: number, down: number) =>
    labelWithHint(
      `+ ${count} more, ${down} of them not ready`,
      'Nodes in trouble are drawn first. Choose any other in the toolbar to see it here.',
    ),
  zone: (name: string) => `zone ${name}`,
  noZone: 'no zone',
  readyCount: (ready: number, size: number) => `${ready} of ${size} ready`,
  evictionRate: (rate: number) => `eviction rate ${rate} nodes/s`,
  zoneRule:
    'FullDisruption: no node is ready. PartialDisruption: at least three are not, and their share has reached --unhealthy-zone-threshold.',
  evictionLimits: {
    allDown: labelWithHint(
      'Nothing is evicted: no node at all is ready.',
      'The controller’s own connection is the more likely fault, so it removes its NoExecute taints.',
    ),
    small: labelWithHint(
      'No further node loses its pods: too much of a small zone is down.',
      'Up to --large-cluster-size-threshold nodes the rate is 0 then. Taints that are there already stay.',
    ),
    slow: labelWithHint(
      'Eviction is slowed: too much of this zone is down.',
      'In a large zone --secondary-node-eviction-rate applies instead.',
    ),
    noRate: labelWithHint(
      'No further node loses its pods: the rate is set to 0.',
      'See --node-eviction-rate and --secondary-node-eviction-rate.',
    ),
    turns: labelWithHint(
      'Nodes wait for their turn to get NoExecute.',
      '--node-eviction-rate keeps all their pods from moving at the same time.',
    ),
  },
  noManager: 'No controller-manager leads: no heartbeat is checked, and no pod is evicted.',
  switchedOff: (name: string) => `${name} is switched off: missed heartbeats cause no eviction.`,
  timersRestart: 'When it works again, both timers restart.',
  off: (name: string) => `Switch ${name} off`,
  on: (name: string) => `Switch ${name} on`,
  outOfService: 'Taint out-of-service',
  inService: 'Remove out-of-service',
};

export type HeartbeatsTexts = typeof en;

const ko: HeartbeatsTexts = {
  empty: labelWithHint(
    '노드 컨트롤러가 아는 노드가 없어요.',
    'kubelet이 노드를 등록하고 컨트롤러 매니저가 돌면 여기에 나타나요.',
  ),
  hint: '세로줄 하나가 하트비트 하나예요. 무엇이든 누르면 이유가 나와요.',
  seconds: (seconds) => `${seconds}초`,
  time: createTimeFormatter('분', '초'),
  timeUnits: TIME_UNITS.ko,
  axis: '실행을 시작한 뒤 흐른 시간이에요. 줄여 그린 구간은 없어요.',
  controller: '노드 컨트롤러',
  controllerHint:
    '모두 노드 컨트롤러가 받은 정보대로 그렸어요. 컨트롤러는 머신을 직접 보지 못해요.',
  node: '머신이에요. kubelet이 살아 있다고 API 서버에 알려요.',
  heartbeatsHint: '세로줄은 도착한 하트비트예요. 노드의 리스 갱신이고, 가끔은 전체 상태 보고예요.',
  silentFor: (time) => `${time}째 하트비트 없음`,
  replacedAfter: (time) => `${time} 만에 파드 대체`,
  silenceTimerHint: (node) => `${node}에서 마지막 하트비트가 온 때부터 쟀어요.`,
  grace: (time) =>
    labelWithHint(
      `유예 기간 ${time}`,
      `노드는 ${time}까지 하트비트가 없어도 돼요. --node-monitor-grace-period이고, 첫 보고 전에는 --node-startup-grace-period예요.`,
    ),
  monitorPeriod: (time) => ` 컨트롤러가 ${time}마다 확인해서 양 끝에 틈이 생겨요.`,
  toleration: (time) =>
    labelWithHint(
      `${time} 동안 허용`,
      `파드는 테인트를 ${time} 동안 허용해요(tolerationSeconds). 그 전에 테인트가 사라지면 축출되지 않아요.`,
    ),
  states: {
    Unknown: [
      'Ready 컨디션이 Unknown이에요. 죽었는지 끊겼을 뿐인지 몰라요. kubectl에는 NotReady로 나와요.',
      'NotReady (Ready: Unknown)',
      'NotReady',
    ],
    False: ['kubelet이 스스로 준비되지 않았다고 알렸어요.', 'NotReady (Ready: False)', 'NotReady'],
    deleted: [
      '노드가 지워졌어요. 파드 가비지 수집기가 40~60초 기다린 뒤 그 파드들을 치워요.',
      '노드 삭제됨',
      '삭제됨',
      '✕',
    ],
    ready: [
      'kubelet이 마지막으로 알린 상태예요. 노드가 NotReady가 될 때까지 그대로예요.',
      '준비됨',
    ],
    unready: ['준비되지 않아서 서비스가 요청을 보내지 않아요.', '준비 안 됨'],
    forEver: [
      '톨러레이션에 tolerationSeconds가 없어서 이 테인트로는 축출되지 않아요.',
      '계속 허용',
      '∞',
    ],
    ghost: ['삭제된 파드예요. kubelet이 종료를 확인해야 API에서 사라져요.', 'Terminating'],
  },
  evictor: labelWithHint(
    '테인트 축출 컨트롤러',
    'NoExecute 테인트에 대한 톨러레이션이 만료되면 이 컨트롤러가 파드를 삭제해요.',
  ),
  taint: 'NoSchedule은 새 파드를 막고, NoExecute는 있던 파드도 축출해요.',
  pod: (owner) => `이 노드의 파드예요. ${owner ? `소유자: ${owner}.` : '소유자는 없어요.'}`,
  replacement: (node) =>
    labelWithHint(
      node ? `${node}에 새 파드` : '새 파드, 아직 노드 없음',
      '파드는 옮겨 가지 않아요. 같은 소유자가 그다음에 만든 파드예요.',
    ),
  nameTaken: labelWithHint(
    '새 파드 없음: 이름이 사용 중',
    '스테이트풀셋에는 이름마다 파드가 하나뿐이에요. 이전 파드가 먼저 사라져야 해요.',
  ),
  interruptedWait: (waited, time) => `${time} 중 ${waited}초`,
  ended: labelWithHint('끝남', '파드가 치워졌거나 프로그램이 완전히 끝났어요.'),
  stillRunning: labelWithHint(
    '아직 실행 중!',
    'API 서버에서는 사라졌지만 kubelet은 그 사실을 몰라요. 같은 이름의 파드와 동시에 실행될 수 있어요.',
  ),
  countsAsReady: '아직 Ready',
  replacementQuestion: (pod) =>
    labelWithHint(`새 ${pod}?`, '먼저 맞혀 보세요. 답은 여기에 그려져요.'),
  noReplacement: labelWithHint('새 파드 없음', '대신할 파드를 만든 소유자가 없어요.'),
  morePods: (count) =>
    labelWithHint(`+ 이 노드에 ${count}개 더`, '노드 이름을 누르면 파드를 30개까지 볼 수 있어요.'),
  moreNodes: (count, down) =>
    labelWithHint(
      `+ 노드 ${count}개 더, 그중 ${down}개는 준비 안 됨`,
      '문제가 있는 노드부터 그려요. 다른 노드는 도구 막대에서 고르면 나와요.',
    ),
  zone: (name) => `영역 ${name}`,
  noZone: '영역 없음',
  readyCount: (ready, size) => `${size}개 중 ${ready}개 준비됨`,
  evictionRate: (rate) => `축출 속도 초당 노드 ${rate}개`,
  zoneRule:
    'FullDisruption은 준비된 노드가 없을 때, PartialDisruption은 준비 안 된 노드가 셋 이상이고 비율이 --unhealthy-zone-threshold에 닿을 때예요.',
  evictionLimits: {
    allDown: labelWithHint(
      '아무것도 축출하지 않아요. 준비된 노드가 하나도 없어요.',
      '이럴 때는 자기 연결이 문제일 가능성이 더 커요. 붙였던 NoExecute도 거둬요.',
    ),
    small: labelWithHint(
      '노드를 더 비우지 않아요. 작은 영역에서 너무 많이 멈췄어요.',
      '노드 수가 --large-cluster-size-threshold 이하면 속도가 0이 돼요. 이미 붙은 테인트는 남아요.',
    ),
    slow: labelWithHint(
      '축출을 늦춰요. 이 영역에서 너무 많이 멈췄어요.',
      '큰 영역에서는 이때 --secondary-node-eviction-rate를 따라요.',
    ),
    noRate: labelWithHint(
      '노드를 더 비우지 않아요. 속도가 0으로 설정됐어요.',
      '--node-eviction-rate와 --secondary-node-eviction-rate를 보세요.',
    ),
    turns: labelWithHint(
      '노드들이 NoExecute를 받을 차례를 기다려요.',
      '--node-eviction-rate가 파드가 한꺼번에 몰리는 것을 막아요.',
    ),
  },
  noManager: '리더인 컨트롤러 매니저가 없어요. 하트비트 확인도, 축출도 하지 않아요.',
  switchedOff: (name) =>
    `${withParticle(name, '이/가')} 꺼져 있어서 하트비트가 끊겨도 축출하지 않아요.`,
  timersRestart: '다시 일하기 시작하면 두 타이머 모두 처음부터 다시 시작해요.',
  off: (name) => `${name} 끄기`,
  on: (name) => `${name} 켜기`,
  outOfService: 'out-of-service 붙이기',
  inService: 'out-of-service 떼기',
};

export const texts = { en, ko };
