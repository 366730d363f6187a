/**
 * The study note's claims, restated in the note's order, each with a remark if practice differs. A
 * lesson step demonstrates each of them.
 */

import type { LocalizedText } from '../../i18n/text';

interface Claim {
  readonly code: string;
  /** The claim's title in the note index. */
  readonly topic: LocalizedText;
  readonly claim: LocalizedText;
  /** The false part of the claim. Absent if it is true or merely oversimplified. */
  readonly incorrectPart?: LocalizedText;
  readonly remark: LocalizedText | null;
}
interface NoteChapter {
  readonly title: string;
  readonly claims: readonly Claim[];
}

const etcd: readonly Claim[] = [
  {
    code: 'E1',
    topic: { en: 'Where the name comes from', ko: 'etcd의 어원' },
    claim: {
      en: 'The name etcd joins the Unix folder /etc, where one machine keeps its configuration, with “distributed”.',
      ko: 'etcd라는 이름은 설정을 담는 /etc 폴더에 distributed를 붙인 것이다.',
    },
    remark: null,
  },
  {
    code: 'E2',
    topic: { en: 'CAP', ko: 'CAP' },
    claim: {
      en: 'Of consistency, availability and partition tolerance only two can be had. Networks cannot be trusted, so P is kept and one chooses between C and A.',
      ko: 'CAP에서는 셋 중 둘만 보장할 수 있다. 네트워크는 믿을 수 없으니 P를 두고 C와 A 중 하나를 고른다.',
    },
    remark: {
      en: 'C means linearizable: as if there were one copy. An error answer does not count as available. P is an event to survive, not a feature to pick.',
      ko: 'C는 선형화 가능, 곧 복사본이 하나인 것처럼 보인다는 뜻이에요. 오류 응답은 가용성으로 치지 않아요. P는 고르는 기능이 아니라 견뎌야 할 사건이에요.',
    },
  },
  {
    code: 'E3',
    topic: { en: 'CA, CP, AP', ko: 'CA, CP, AP' },
    claim: {
      en: 'CA: relational databases. CP: MongoDB, HBase, Redis. AP: CouchDB, Cassandra, DynamoDB, Riak.',
      ko: 'CA는 RDBMS, CP는 MongoDB·HBase·Redis, AP는 CouchDB·Cassandra·DynamoDB·Riak이다.',
    },
    remark: {
      en: 'A product is not a point: configuration and operation decide. “CA” means that replication was left out.',
      ko: '제품은 한 점이 아니에요. 설정과 연산이 정해요. “CA”는 복제를 뺐다는 뜻이에요.',
    },
  },
  {
    code: 'E4',
    topic: { en: 'PACELC', ko: 'PACELC' },
    claim: {
      en: 'PACELC completes CAP: under a partition choose A or C, else choose latency or consistency. etcd is PC/EC and gives great weight to availability.',
      ko: 'PACELC는 분할이 없을 때 지연 시간과 일관성 중 무엇을 고르는지까지 말한다. etcd는 CP/EC이고 가용성을 크게 챙긴다.',
    },
    incorrectPart: { en: 'and gives great weight to availability', ko: '가용성을 크게 챙긴다' },
    remark: {
      en: 'PC/EC gives up availability and latency for consistency. E is the same system at times without a partition.',
      ko: 'PC/EC는 일관성을 위해 가용성과 지연 시간을 내줘요. E는 분할이 없을 때의 같은 시스템이에요.',
    },
  },
  {
    code: 'E5',
    topic: { en: 'The Raft algorithm', ko: 'Raft 알고리즘' },
    claim: { en: 'etcd agrees by the Raft algorithm.', ko: 'etcd는 Raft 알고리즘을 쓴다.' },
    remark: null,
  },
  {
    code: 'E6',
    topic: { en: 'A key-value store', ko: 'key-value로 된 저장소' },
    claim: { en: 'So etcd is a key-value store.', ko: 'etcd는 키-값 저장소다.' },
    remark: null,
  },
];

const apiserver: readonly Claim[] = [
  {
    code: 'A1',
    topic: { en: 'Every request passes it first', ko: '모든 요청이 먼저 지나는 곳' },
    claim: {
      en: 'kube-apiserver lets one use the cluster’s API; every request passes it first and is then handed on.',
      ko: '모든 요청은 apiserver를 먼저 거쳐 다른 곳으로 전달된다.',
    },
    incorrectPart: { en: 'and is then handed on', ko: '다른 곳으로 전달된다' },
    remark: {
      en: 'It does not hand requests on: it stores the new state, and the others watch.',
      ko: '요청을 넘겨주지는 않아요. 새 상태를 저장하면 다른 쪽이 지켜보다가 알아채요.',
    },
  },
  {
    code: 'A2',
    topic: { en: 'It judges requests', ko: '요청의 유효성 판단' },
    claim: {
      en: 'kube-apiserver judges whether a request is valid.',
      ko: 'apiserver는 들어온 요청이 유효한지 판단한다.',
    },
    remark: null,
  },
  {
    code: 'A3',
    topic: { en: 'Its options', ko: 'API 서버의 옵션' },
    claim: {
      en: 'Its options cover admission, addresses, privileged containers, the number of apiservers, CORS, certificates and a token file.',
      ko: '옵션으로 승인 제어, 접근 주소, privileged 허용, apiserver 개수, CORS 허용 목록, TLS 인증서 경로, 토큰 인증 파일 등을 다룬다.',
    },
    remark: null,
  },
];

const scheduler: readonly Claim[] = [
  {
    code: 'S1',
    topic: { en: 'A node for each new pod', ko: '새 파드가 갈 노드' },
    claim: {
      en: 'The scheduler picks, for a new pod, a suitable node among those that can take it; such nodes are called feasible.',
      ko: '새 파드를 받을 수 있는 노드(피지블 노드) 가운데 알맞은 것을 고른다.',
    },
    remark: null,
  },
  {
    code: 'S2',
    topic: { en: 'Filtering and scoring', ko: '필터링과 스코어링' },
    claim: {
      en: 'Filtering checks resource needs (cpu, memory, storage), where requests and limits come in; scoring then looks for the best of what is left.',
      ko: '필터링은 리소스 요구를 확인하고(request와 limit), 스코어링은 남은 노드 중 최적을 찾는다.',
    },
    incorrectPart: { en: 'and limits', ko: '와 limit' },
    remark: {
      en: 'Requests decide; limits do not take part.',
      ko: 'request가 정해요. limit은 끼지 않아요.',
    },
  },
  {
    code: 'S3',
    topic: { en: 'Choosing by nodeSelector', ko: 'nodeSelector로 고르기' },
    claim: {
      en: 'nodeSelector: label nodes, name the label in the pod (listed under scoring).',
      ko: 'nodeSelector는 라벨로 노드를 지정한다(스코어링 항목).',
    },
    incorrectPart: { en: 'listed under scoring', ko: '스코어링 항목' },
    remark: { en: 'It is a filter.', ko: '필터예요.' },
  },
  {
    code: 'S4',
    topic: { en: 'Node affinity', ko: '노드 어피니티' },
    claim: {
      en: 'Node affinity: ‘required…’ leaves the pod unscheduled when no node fits, ‘preferred…’ places it anyway.',
      ko: 'required는 맞는 노드가 없으면 배치하지 않고, preferred는 없어도 어딘가에 둔다.',
    },
    remark: null,
  },
  {
    code: 'S5',
    topic: { en: 'Anti-affinity', ko: '안티어피니티' },
    claim: {
      en: 'Anti-affinity with two replicas puts the two pods on different nodes.',
      ko: 'anti-affinity를 주면 레플리카 두 개가 서로 다른 노드에 뜬다.',
    },
    remark: null,
  },
  {
    code: 'S6',
    topic: { en: 'Taints and tolerations', ko: '테인트와 톨러레이션' },
    claim: {
      en: 'Taint effects: NoSchedule keeps pods away; NoExecute schedules them but evicts; PreferNoSchedule keeps them away if possible. A toleration lets a pod run there nevertheless.',
      ko: 'taint 효과는 NoSchedule, NoExecute(뜨지만 축출), PreferNoSchedule이고 toleration이 있으면 뜬다.',
    },
    incorrectPart: { en: 'schedules them but', ko: '뜨지만' },
    remark: {
      en: 'NoExecute also blocks scheduling, and evicts what runs.',
      ko: 'NoExecute는 배치도 막고, 돌던 파드도 내보내요.',
    },
  },
  {
    code: 'S7',
    topic: { en: 'Network topology', ko: '네트워크 토폴로지' },
    claim: {
      en: 'Network topology is considered to improve bandwidth and latency, e.g. same subnet.',
      ko: '네트워크 토폴로지를 고려해 같은 서브넷에 배치한다.',
    },
    incorrectPart: { en: 'is considered', ko: '고려해 같은 서브넷에 배치한다' },
    remark: {
      en: 'Not by default: topology labels, affinity or an own plugin do it.',
      ko: '기본으로는 아니에요. 토폴로지 라벨과 어피니티, 또는 직접 만든 플러그인이 해요.',
    },
  },
  {
    code: 'S8',
    topic: { en: 'Spreading', ko: '분산' },
    claim: {
      en: 'Stability: spread containers over places to avoid a single point of failure.',
      ko: '여러 위치에 분산해 단일 장애 지점을 피한다.',
    },
    remark: null,
  },
  {
    code: 'S9',
    topic: { en: 'A custom scheduler', ko: '커스텀 스케줄러' },
    claim: {
      en: 'For special needs one can write a custom scheduler.',
      ko: '특별한 요구가 있으면 커스텀 스케줄러를 만든다.',
    },
    remark: null,
  },
];

const controllers: readonly Claim[] = [
  {
    code: 'C1',
    topic: { en: 'The node controller', ko: 'node-controller' },
    claim: {
      en: 'Node controller: watches the nodes’ health.',
      ko: 'node-controller는 노드를 헬스 체크한다.',
    },
    remark: null,
  },
  {
    code: 'C2',
    topic: { en: 'The replication controller', ko: 'replication controller' },
    claim: {
      en: 'Replication controller: takes node states from the apiserver and keeps spare nodes ready.',
      ko: 'replication controller는 노드 상태를 받아 대기 노드를 준비한다.',
    },
    incorrectPart: {
      en: 'takes node states from the apiserver and keeps spare nodes ready',
      ko: '노드 상태를 받아 대기 노드를 준비한다',
    },
    remark: {
      en: 'It keeps a number of pods; it prepares no nodes.',
      ko: '파드의 수를 지켜요. 노드를 준비하지는 않아요.',
    },
  },
  {
    code: 'C3',
    topic: { en: 'And many more controllers', ko: '그 밖의 컨트롤러' },
    claim: {
      en: 'There are many more controllers, for Deployments, ReplicaSets, Jobs, namespaces and others.',
      ko: '그 밖에 Deployment, ReplicaSet, Job, Namespace 등 많은 컨트롤러가 있다.',
    },
    remark: null,
  },
  {
    code: 'C4',
    topic: { en: 'One binary', ko: '바이너리 하나' },
    claim: {
      en: 'Controllers are logically separate, but compiled into one binary and run as one process.',
      ko: '논리적으로는 개별 프로세스지만 한 바이너리, 한 프로세스로 실행된다.',
    },
    remark: null,
  },
  {
    code: 'C5',
    topic: { en: 'Its options', ko: '옵션 보기' },
    claim: {
      en: 'kubectl shows the controller manager’s options.',
      ko: 'kubectl로 controller manager 옵션을 알 수 있다.',
    },
    remark: { en: 'From its pod’s command line.', ko: '그 파드의 명령줄에 적혀 있어요.' },
  },
  {
    code: 'C6',
    topic: { en: 'The queue', ko: '큐' },
    claim: {
      en: 'A new controller becomes a structure that is put into the manager’s queue and run.',
      ko: '새 컨트롤러의 구조체를 큐에 넣어 실행한다.',
    },
    remark: {
      en: 'Each controller has its own queue, and what stands in it are keys of objects.',
      ko: '큐는 컨트롤러마다 따로 있고, 그 안에는 오브젝트의 키가 들어가요.',
    },
  },
];

const cloud: readonly Claim[] = [
  {
    code: 'L1',
    topic: { en: 'Nodes in a cloud', ko: '클라우드의 노드' },
    claim: {
      en: 'Cloud node controller: manages nodes in the cloud service.',
      ko: '클라우드의 노드를 관리한다.',
    },
    remark: null,
  },
  {
    code: 'L2',
    topic: { en: 'Routes', ko: '라우팅' },
    claim: {
      en: 'Route controller: network routes inside the cloud infrastructure.',
      ko: '클라우드 안의 네트워크 라우팅을 관리한다.',
    },
    remark: null,
  },
  {
    code: 'L3',
    topic: { en: 'Load balancers', ko: '로드밸런서' },
    claim: {
      en: 'Service controller: creates, updates, deletes the provider’s load balancers.',
      ko: '로드밸런서를 생성·갱신·삭제한다.',
    },
    remark: null,
  },
  {
    code: 'L4',
    topic: { en: 'Volumes', ko: '볼륨' },
    claim: {
      en: 'Volume controller: creates volumes, attaches them to nodes and mounts them.',
      ko: '볼륨 컨트롤러: 볼륨을 만들어 노드에 붙이고 마운트한다.',
    },
    incorrectPart: { en: 'Volume controller:', ko: '볼륨 컨트롤러:' },
    remark: {
      en: 'Today that is CSI’s work, outside the cloud-controller-manager.',
      ko: '지금은 cloud-controller-manager 밖에서 CSI 드라이버가 해요.',
    },
  },
  {
    code: 'L5',
    topic: { en: 'Who keeps the code', ko: '코드를 관리하는 곳' },
    claim: {
      en: 'The provider’s code is kept by each cloud company.',
      ko: '관련 코드는 각 클라우드 회사가 관리한다.',
    },
    remark: null,
  },
];

export const noteChapters: readonly NoteChapter[] = [
  { title: 'etcd', claims: etcd },
  { title: 'kube-apiserver', claims: apiserver },
  { title: 'kube-scheduler', claims: scheduler },
  { title: 'kube-controller-manager', claims: controllers },
  { title: 'cloud-controller-manager', claims: cloud },
];

const claimsByCode: ReadonlyMap<string, Claim> = new Map(
  noteChapters.flatMap(({ claims }) => claims).map((claim) => [claim.code, claim]),
);

/** Returns null if the code refers to no claim. */
export function findClaim(code: string): Claim | null {
  return claimsByCode.get(code) ?? null;
}
