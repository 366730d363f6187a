/** Texts of the cloud figure, panel and cards. */

import type { CloudItemState } from '../../sim/cluster/inspection/cloud-controller-manager/queries';
import type { CloudCallName } from '../../sim/control-plane/cloud-controller-manager/types';

/** A short name such as `a` needs the word before it, and `zone-a` does not. */
const formatZone = (word: string, zone: string) => (/zone/i.test(zone) ? zone : `${word} ${zone}`);

/** A label in the figure, with the explanation shown when it is clicked. */
function labelWithHint(text: string, explanation: string) {
  return [text, explanation] as const;
}

/** For each state: the explanation, then for a Node the labels on its machine, longest first. */
type StateTexts = Record<CloudItemState, (name: string, ...facts: string[]) => readonly string[]>;

const en = {
  caption: 'The cluster and its cloud provider',
  empty: labelWithHint('This cluster has no cloud.', 'Add cloud: {} to the scenario to get one.'),
  hint: 'Click anything to see why; click a machine to stop or delete it.',
  stopped: 'not running',
  stillReady: ['its Node is still Ready', 'Node: Ready', 'Ready'],
  providerExplanation:
    'The real resources are here. The cluster learns of them only through API calls.',
  outage: ['outage'],
  outageExplanation: 'Every call returns 503. Existing resources keep working.',
  slow: (seconds: number) => [`${seconds} s a call`],
  manager:
    'The cloud-controller-manager watches objects and calls the provider’s API. Each provider maintains its own implementation.',
  noManager: 'No instance is running: new nodes stay tainted, and no load balancer is created.',
  resourceTypes: {
    machines: 'machines',
    routes: 'routes',
    loadBalancers: 'load balancers',
    volumes: 'disks',
  },
  /** The explanation, then the labels. */
  hidden: [
    'The provider reports no machines to this account.',
    'hidden from the account',
    'hidden',
  ],
  denied: ['The account gets the error 403 when it asks about them.', 'denied'],
  quota: (used: number, max: number) => [
    `The account’s quota is ${max}; one more is rejected with 429.`,
    `${used} of ${max}`,
  ],
  drivers: {
    csi: labelWithHint(
      'CSI driver',
      'A separate program, outside the cloud-controller-manager. It creates and attaches disks.',
    ),
    'in-tree': labelWithHint(
      'volume controller',
      'The former in-tree design: the provider’s code is compiled into kube-controller-manager, which creates and attaches disks.',
    ),
    nobody: labelWithHint(
      'no CSI driver',
      'No component creates disks here. storage: csi installs a driver.',
    ),
  },
  controllerNotRunning: 'This controller is not running.',
  event: 'An Event, as kubectl get events prints it.',
  lost: labelWithHint('lost', 'The call did not reach the provider.'),
  waiting: (seconds: number) =>
    labelWithHint(`no response for ${seconds} s`, 'No response has arrived.'),
  ago: (seconds: number) => `That was ${seconds} s ago.`,
  resultDescriptions: {
    'InstanceExists true': 'it exists',
    'InstanceExists false': 'no such machine',
    'InstanceShutdown true': 'it is off',
    'InstanceShutdown false': 'it is on',
    'InstanceMetadata ok': 'zone, type, address',
  } as Readonly<Record<string, string>>,
  /** Translations of the simulated provider's errors, by their message. */
  errors: { 'the provider is unavailable': 'the provider is unavailable' } as Readonly<
    Record<string, string>
  >,
  calls: {
    InstanceExists: 'Does this machine exist? Only nodes that are not ready are checked.',
    InstanceShutdown: 'Is the machine switched off?',
    InstanceMetadata: 'Which zone, type and addresses does the machine have?',
    ListRoutes: 'Which routes exist? Each sync begins with this call.',
    CreateRoute: 'Send this node’s pod addresses to its machine.',
    DeleteRoute: 'No node needs this route any more.',
    GetLoadBalancer: 'Does this Service have a load balancer?',
    EnsureLoadBalancer: 'Create a load balancer for this Service, unless it has one.',
    UpdateLoadBalancer: 'The nodes have changed: these are its hosts now.',
    EnsureLoadBalancerDeleted: 'Delete its load balancer, if it has one.',
    CreateVolume: 'Create a disk for a claim.',
    DeleteVolume: 'Delete this disk.',
    ControllerExpandVolume: 'Make this disk larger.',
    ControllerPublishVolume: 'Attach this disk to a machine.',
    ListVolumes: 'Which disks are on which machines? Asked each minute.',
    ControllerUnpublishVolume: 'Detach this disk from its machine.',
  } satisfies Record<CloudCallName, string>,
  states: {
    ready: (name, zone) => [
      `${name} is ready, so the controller does not ask whether its machine exists. Its zone came from the provider.`,
      `Ready, ${formatZone('zone', zone)}`,
      formatZone('zone', zone),
    ],
    uninitialized: (name) => [
      `${name} has the taint uninitialized: ordinary pods are not scheduled there until the provider identifies its machine.`,
      'uninitialized',
      'zone ?',
    ],
    notReady: (name) => [`${name} is not ready, so the provider is asked about it.`, 'NotReady'],
    off: (name) => [
      `${name} has the taint shutdown: its machine exists but is off. The Node stays.`,
      'NotReady, shutdown',
      'shutdown',
    ],
    unregistered: (name) => [`No kubelet has registered ${name}.`, 'no Node'],
    deleted: (_, event) => [
      `${event}. Its kubelet registers again only when it starts.`,
      'Node deleted',
      'no Node',
    ],
    running: (name, zone, id) => [`${name} runs in zone ${zone}. Its providerID is ${id}.`],
    unseen: (name) => [`${name} runs, but the account is not shown it.`],
    shutdown: (name) => [`${name} is switched off, but still exists.`],
    scrapped: (name) => [`${name} was deleted. The provider sends no notification.`],
    noMachine: (name) => [`The provider has no machine ${name}.`],
    range: (name, range) => [`${name} gives its pods addresses from ${range}.`],
    unrouted: (name, range) => [
      `${name} is NetworkUnavailable: the route for ${range} could not be made.`,
    ],
    noRange: (name) => [`No Node ${name} has this range. A later sync deletes the route.`],
    route: (name, range) => [`Packets for ${range} are sent to ${name}.`],
    blackhole: (name, range) => [`${range} leads to ${name}, which is gone.`],
    noRoute: (_, range) => [`The provider’s network does not know ${range}.`],
    served: (name, ip) => [`${name} has the EXTERNAL-IP ${ip}, that of its load balancer.`],
    pending: (name) => [`${name} has no EXTERNAL-IP until its load balancer is there.`],
    refused: (_, _ip, warning) => [`${warning}. The controller retries with exponential backoff.`],
    deleting: (name) => [`${name} is held by a finalizer until its load balancer is gone.`],
    noService: (name) => [`No Service ${name} asks for this load balancer any more.`],
    balancer: (name, ip, ...hosts) => [
      `${ip} passes requests for ${name} on to ${formatHostList(hosts) || 'no node'}. It knows nodes, not pods.`,
    ],
    noBalancer: (name) => [`The provider has created no load balancer for ${name}.`],
    bound: (name) => [`${name} is bound to the volume that stands for this disk.`],
    unbound: (name) => [`${name} has no volume yet.`],
    noClaim: () => ['No claim holds this disk any more.'],
    attached: (name, zone, machine) => [
      `${name} is in zone ${zone} and is attached to ${machine}.`,
    ],
    free: (name, zone) => [`${name} is in zone ${zone}, on no machine.`],
    noVolume: () => ['The provider has created no disk for this claim.'],
  } satisfies StateTexts as StateTexts,
  numbers: {
    caption: 'Cluster and provider',
    columns: ['what', 'in the cluster', 'at the provider', 'calls', 'errors'],
  },
  /** Short button labels by available-action ID. The palette's labels are too long for one row. */
  actions: {
    outage: 'Outage',
    recover: 'End outage',
    slow: 'Slow',
    quick: 'Fast',
    limit: 'Balancer quota',
    lift: 'Lift quota',
    deny: 'Deny machines',
    hide: 'Hide machines',
    grant: 'Grant access',
  } as Readonly<Record<string, string>>,
  createLoadBalancer: 'Create a load balancer',
  card: {
    description: 'Provides machines, routes, load balancers and disks.',
    settings: 'Account resources',
    actions: 'Inject faults',
    calls: 'Recent calls',
  },
};

function formatHostList(names: readonly string[]): string {
  return names.slice(0, 4).join(', ') + (names.length > 4 ? ` +${names.length - 4}` : '');
}

export type CloudTexts = typeof en;

const ko: CloudTexts = {
  caption: '클러스터와 클라우드 공급자',
  empty: labelWithHint('이 클러스터에는 클라우드가 없어요.', '문서에 cloud: {}를 적으면 생겨요.'),
  hint: '무엇이든 누르면 이유를 알려 줘요. 머신을 누르면 끄거나 지울 수 있어요.',
  stopped: '실행 중이 아님',
  stillReady: ['노드는 아직 Ready', '노드: Ready', 'Ready'],
  providerExplanation: '실제 리소스는 여기에 있어요. 클러스터는 API를 호출해야만 알 수 있어요.',
  outage: ['장애'],
  outageExplanation: '모든 호출에 503으로 응답해요. 이미 있는 리소스는 계속 동작해요.',
  slow: (seconds) => [`호출마다 ${seconds}초`],
  manager: 'API 서버로 오브젝트를 지켜보고 공급자를 호출해요. 코드는 공급자마다 직접 관리해요.',
  noManager:
    '실행 중인 인스턴스가 없어요. 새 노드의 테인트가 제거되지 않고 로드밸런서도 만들어지지 않아요.',
  resourceTypes: {
    machines: '머신',
    routes: '라우트',
    loadBalancers: '로드밸런서',
    volumes: '디스크',
  },
  hidden: ['이 계정에는 하나도 없다고 답해요.', '계정에 안 보임', '안 보임'],
  denied: ['이 계정이 물으면 403 오류로 답해요.', '거부'],
  quota: (used, max) => [`쿼터는 ${max}개예요. 넘으면 429로 거부해요.`, `${used}/${max}`],
  drivers: {
    csi: labelWithHint(
      'CSI 드라이버',
      'cloud-controller-manager 밖에 있는 별도 프로그램이에요. 디스크를 만들고 연결해요.',
    ),
    'in-tree': labelWithHint(
      '볼륨 컨트롤러',
      '예전 방식이에요. 공급자의 코드가 kube-controller-manager에 들어 있어서 디스크를 만들고 연결해요.',
    ),
    nobody: labelWithHint(
      'CSI 드라이버 없음',
      '디스크를 만들 컴포넌트가 없어요. storage: csi로 드라이버를 설치해요.',
    ),
  },
  controllerNotRunning: '지금은 실행되지 않아요.',
  event: 'kubectl get events에 나오는 이벤트예요.',
  lost: labelWithHint('유실', '공급자에 닿지 못했어요.'),
  waiting: (seconds) => labelWithHint(`${seconds}초째 응답 없음`, '응답이 오지 않았어요.'),
  ago: (seconds) => `${seconds}초 전의 일이에요.`,
  resultDescriptions: {
    'InstanceExists true': '있어요',
    'InstanceExists false': '그런 머신 없음',
    'InstanceShutdown true': '꺼져 있어요',
    'InstanceShutdown false': '켜져 있어요',
    'InstanceMetadata ok': '영역, 종류, 주소',
  },
  errors: { 'the provider is unavailable': '공급자를 쓸 수 없어요' },
  calls: {
    InstanceExists: '그런 머신이 있나요? 준비되지 않은 노드만 물어봐요.',
    InstanceShutdown: '머신이 꺼져 있나요?',
    InstanceMetadata: '머신의 영역과 종류, 주소는 무엇인가요?',
    ListRoutes: '어떤 라우트가 있나요? 주기마다 먼저 물어요.',
    CreateRoute: '이 노드의 파드 주소를 그 머신으로 보내 주세요.',
    DeleteRoute: '이 라우트가 필요한 노드가 이제 없어요.',
    GetLoadBalancer: '이 서비스에 로드밸런서가 있나요?',
    EnsureLoadBalancer: '이 서비스에 로드밸런서가 없으면 만들어 주세요.',
    UpdateLoadBalancer: '노드가 바뀌었어요. 이제 이 노드들로 보내 주세요.',
    EnsureLoadBalancerDeleted: '로드밸런서가 있으면 지워 주세요.',
    CreateVolume: '클레임이 쓸 디스크를 만들어 주세요.',
    DeleteVolume: '이 디스크를 지워 주세요.',
    ControllerExpandVolume: '이 디스크를 키워 주세요.',
    ControllerPublishVolume: '이 디스크를 머신에 연결해 주세요.',
    ListVolumes: '어느 디스크가 어느 머신에 연결되어 있나요? 1분마다 물어요.',
    ControllerUnpublishVolume: '이 디스크를 머신에서 분리해 주세요.',
  },
  states: {
    ready: (name, zone) => [
      `${name}: 준비된 노드라서 머신이 있는지 묻지 않아요. 영역은 공급자가 알려 줬어요.`,
      `Ready, ${formatZone('영역', zone)}`,
      formatZone('영역', zone),
    ],
    uninitialized: (name) => [
      `${name}: uninitialized 테인트가 있어요. 어느 머신인지 공급자가 알려 줄 때까지 보통 파드는 오지 않아요.`,
      'uninitialized',
      '영역 ?',
    ],
    notReady: (name) => [`${name}: 준비되지 않아서 공급자에 물어봐요.`, 'NotReady'],
    off: (name) => [
      `${name}: shutdown 테인트가 있어요. 머신이 꺼졌을 뿐이라 노드는 남아요.`,
      'NotReady, shutdown',
      'shutdown',
    ],
    unregistered: (name) => [`${name} 노드를 등록한 kubelet이 없어요.`, '노드 없음'],
    deleted: (_, event) => [
      `${event}. kubelet은 다시 시작해야 새로 등록해요.`,
      '노드 삭제됨',
      '노드 없음',
    ],
    running: (name, zone, id) => [`${name}: 영역 ${zone}에서 실행 중이에요. providerID: ${id}`],
    unseen: (name) => [`${name}: 실행되고 있지만 이 계정에는 안 보여요.`],
    shutdown: (name) => [`${name}: 꺼졌지만 아직 있어요.`],
    scrapped: (name) => [`${name}: 지워졌어요. 공급자는 묻기 전에는 알려 주지 않아요.`],
    noMachine: (name) => [`공급자에 ${name} 머신이 없어요.`],
    range: (name, range) => [`${name}의 파드는 ${range}에서 주소를 받아요.`],
    unrouted: (name, range) => [`${name}: ${range} 라우트를 만들지 못해 NetworkUnavailable이에요.`],
    noRange: (name) => [`이 범위를 쓰는 ${name} 노드가 없어요. 라우트는 곧 지워져요.`],
    route: (name, range) => [`${range} 범위의 패킷은 ${name} 머신으로 가요.`],
    blackhole: (name, range) => [`${range} 범위가 사라진 ${name} 머신을 가리켜요.`],
    noRoute: (_, range) => [`공급자의 네트워크는 ${range} 범위를 몰라요.`],
    served: (name, ip) => [`${name}의 EXTERNAL-IP는 로드밸런서의 주소예요: ${ip}`],
    pending: (name) => [`${name}: 로드밸런서가 생겨야 EXTERNAL-IP를 받아요.`],
    refused: (_, _ip, warning) => [`${warning}. 간격을 늘려 가며 다시 시도해요.`],
    deleting: (name) => [`${name}: 로드밸런서가 사라질 때까지 파이널라이저가 붙잡아요.`],
    noService: (name) => [`이 로드밸런서를 원하는 ${name} 서비스가 이제 없어요.`],
    balancer: (name, ip, ...hosts) => [
      `${ip}: ${name}의 요청을 노드(${formatHostList(hosts) || '없음'})에 넘겨요. 파드는 몰라요.`,
    ],
    noBalancer: (name) => [`공급자가 ${name}의 로드밸런서를 만들지 않았어요.`],
    bound: (name) => [`${name}: 이 디스크를 나타내는 볼륨에 바인딩됐어요.`],
    unbound: (name) => [`${name}: 아직 볼륨이 없어요.`],
    noClaim: () => ['이 디스크를 잡고 있는 클레임이 이제 없어요.'],
    attached: (name, zone, machine) => [
      `${name}: 영역 ${zone}에 있고 ${machine}에 연결되어 있어요.`,
    ],
    free: (name, zone) => [`${name}: 영역 ${zone}에 있고 어느 머신에도 연결되지 않았어요.`],
    noVolume: () => ['공급자가 이 클레임의 디스크를 만들지 않았어요.'],
  },
  numbers: {
    caption: '클러스터와 공급자',
    columns: ['종류', '클러스터에', '공급자에', '호출', '오류'],
  },
  actions: {
    outage: '장애',
    recover: '장애 끝',
    slow: '느리게',
    quick: '빠르게',
    limit: '로드밸런서 제한',
    lift: '쿼터 풀기',
    deny: '머신 조회 거부',
    hide: '머신 숨기기',
    grant: '권한 주기',
  },
  createLoadBalancer: '로드밸런서 생성',
  card: {
    description: '머신과 라우트, 로드밸런서, 디스크를 제공해요.',
    settings: '계정의 리소스',
    actions: '장애 주입',
    calls: '최근 호출',
  },
};

export const cloudTexts = { en, ko };
