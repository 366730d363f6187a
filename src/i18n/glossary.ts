/**
 * The glossary: one name and definition for each concept, used in narration, figures and Explore,
 * in the order in which the lessons introduce them. The file is long because it is a single list.
 */

import type { LocalizedText } from './text';
import type { Topic } from './topic';

export interface GlossaryEntry {
  readonly name: LocalizedText;
  /** Completes a sentence that starts with the term's name. */
  readonly definition: LocalizedText;
  /** The id of the lesson that shows it. */
  readonly lesson: string;
  /** Other forms of the term, in either language. */
  readonly aliases?: readonly string[];
  /** Restricts the term to one topic, because the word means something else elsewhere. */
  readonly topic?: Topic;
}

export const GLOSSARY: readonly GlossaryEntry[] = [
  {
    name: { en: 'pod', ko: '파드' },
    definition: {
      en: 'runs containers together on one node.',
      ko: '컨테이너를 한 노드에서 함께 돌려요.',
    },
    lesson: 'replicas-heal',
  },
  {
    name: { en: 'Terminating', ko: 'Terminating' },
    definition: {
      en: 'marks a deleted pod that is still shutting down.',
      ko: '지웠지만 아직 끝나는 중인 파드예요.',
    },
    lesson: 'replicas-heal',
  },
  {
    name: { en: 'Pending', ko: 'Pending' },
    definition: {
      en: 'marks a pod that waits for a node, or for its containers to start.',
      ko: '노드나 컨테이너 시작을 기다리는 파드예요.',
    },
    lesson: 'replicas-heal',
  },
  {
    name: { en: 'node', ko: '노드' },
    definition: { en: 'gives pods a place to run.', ko: '파드가 돌 자리를 줘요.' },
    lesson: 'apply-journey',
  },
  {
    name: { en: 'container', ko: '컨테이너' },
    definition: {
      en: 'holds one program with all that it needs.',
      ko: '프로그램 하나와 거기에 필요한 것을 함께 담아요.',
    },
    lesson: 'apply-journey',
  },
  {
    name: { en: 'control plane', ko: '컨트롤 플레인' },
    definition: {
      en: 'decides and remembers, and runs no app of yours.',
      ko: '결정하고 기억해요. 내 앱을 돌리지는 않아요.',
    },
    lesson: 'apply-journey',
  },
  {
    name: { en: 'kubectl', ko: 'kubectl' },
    definition: {
      en: 'carries your request to the API server.',
      ko: '내 요청을 API 서버에 전해요.',
    },
    lesson: 'apply-journey',
  },
  {
    name: { en: 'API server', ko: 'API 서버' },
    definition: {
      en: 'checks every change, stores it and tells who watches.',
      ko: '모든 변경을 검사하고 저장하고, 지켜보는 쪽에 알려요.',
    },
    lesson: 'apply-journey',
    aliases: ['kube-apiserver'],
  },
  {
    name: { en: 'etcd', ko: 'etcd' },
    definition: {
      en: "keeps the cluster's state on several members.",
      ko: '클러스터의 상태를 여러 멤버에 보관해요.',
    },
    lesson: 'etc-to-etcd',
  },
  {
    name: { en: 'scheduler', ko: '스케줄러' },
    definition: {
      en: "writes a node's name on pods that have none.",
      ko: '노드가 없는 파드에 노드 이름을 적어요.',
    },
    lesson: 'apply-journey',
    aliases: ['kube-scheduler'],
  },
  {
    name: { en: 'controller', ko: '컨트롤러' },
    definition: {
      en: 'turns what is into what should be.',
      ko: '실제 상태를 원하는 상태로 맞춰요.',
    },
    lesson: 'replicas-heal',
  },
  {
    name: { en: 'controller-manager', ko: 'controller-manager' },
    definition: {
      en: 'runs the controllers in one process.',
      ko: '컨트롤러들을 한 프로세스로 돌려요.',
    },
    lesson: 'apply-journey',
    aliases: ['kube-controller-manager'],
  },
  {
    name: { en: 'kubelet', ko: 'kubelet' },
    definition: {
      en: 'starts and stops the pods of its node.',
      ko: '자기 노드의 파드를 띄우고 멈춰요.',
    },
    lesson: 'apply-journey',
  },
  {
    name: { en: 'ReplicaSet', ko: '레플리카셋' },
    definition: { en: 'keeps a number of equal pods.', ko: '똑같은 파드의 수를 지켜요.' },
    lesson: 'replicas-heal',
  },
  {
    name: { en: 'Deployment', ko: '디플로이먼트' },
    definition: {
      en: 'moves pods from one version to the next.',
      ko: '파드를 다음 버전으로 옮겨요.',
    },
    lesson: 'rollout',
  },
  {
    name: { en: 'StatefulSet', ko: '스테이트풀셋' },
    definition: {
      en: 'gives each pod a lasting name and disk.',
      ko: '파드마다 오래가는 이름과 디스크를 줘요.',
    },
    lesson: 'stateful',
  },
  {
    name: { en: 'Job', ko: '잡' },
    definition: {
      en: 'runs pods until the work has succeeded.',
      ko: '일이 성공할 때까지 파드를 돌려요.',
    },
    lesson: 'jobs',
    topic: 'controllers',
  },
  {
    name: { en: 'CronJob', ko: '크론잡' },
    definition: { en: 'starts a Job at set times.', ko: '정해진 시각에 잡을 시작해요.' },
    lesson: 'jobs',
  },
  {
    name: { en: 'service account', ko: '서비스 어카운트' },
    definition: {
      en: 'tells the API server who a pod is.',
      ko: '파드가 누구인지 API 서버에 알려 줘요.',
    },
    lesson: 'quiet-controllers',
  },
  {
    name: { en: 'condition', ko: '컨디션' },
    definition: {
      en: 'says in an object’s status whether something holds, and why.',
      ko: '오브젝트의 상태에 무엇이 참인지와 그 이유를 적어요.',
    },
    lesson: 'quiet-controllers',
    topic: 'controllers',
  },
  {
    name: { en: 'add-on', ko: '애드온' },
    definition: {
      en: 'extends a cluster, and runs in pods like any app.',
      ko: '여느 앱처럼 파드에서 돌면서 클러스터에 기능을 더해요.',
    },
    lesson: 'quiet-controllers',
  },
  {
    name: { en: 'ConfigMap', ko: 'ConfigMap' },
    definition: { en: 'holds settings for pods.', ko: '파드가 읽을 설정을 담아요.' },
    lesson: 'quiet-controllers',
  },
  {
    name: { en: 'endpoint', ko: '엔드포인트' },
    definition: {
      en: 'names the address of one pod behind a Service.',
      ko: '서비스 뒤에 있는 파드 하나의 주소를 가리켜요.',
    },
    lesson: 'quiet-controllers',
  },
  {
    name: { en: 'Service', ko: '서비스' },
    definition: {
      en: 'leads requests to pods that are ready.',
      ko: '준비된 파드로 요청을 보내요.',
    },
    lesson: 'quiet-controllers',
    topic: 'controllers',
  },
  {
    name: { en: 'namespace', ko: '네임스페이스' },
    definition: { en: 'keeps names and quotas apart.', ko: '이름과 쿼터를 따로 나눠요.' },
    lesson: 'quiet-controllers',
  },
  {
    name: { en: 'claim', ko: '클레임' },
    definition: { en: 'holds a disk for a pod.', ko: '파드가 쓸 디스크를 잡아 둬요.' },
    lesson: 'stateful',
    aliases: ['PersistentVolumeClaim', 'PVC'],
    topic: 'controllers',
  },
  {
    name: { en: 'volume', ko: '볼륨' },
    definition: { en: 'stands for one real disk.', ko: '실제 디스크 하나를 나타내요.' },
    lesson: 'stateful',
    topic: 'controllers',
  },
  {
    name: { en: 'owner', ko: '소유자' },
    definition: {
      en: 'makes other objects and looks after them.',
      ko: '다른 오브젝트를 만들고 돌봐요.',
    },
    lesson: 'zero-of-three',
    topic: 'controllers',
  },
  {
    name: { en: 'label', ko: '라벨' },
    definition: { en: 'lets others find an object.', ko: '다른 쪽이 오브젝트를 찾게 해 줘요.' },
    lesson: 'replicas-heal',
    topic: 'controllers',
  },
  {
    name: { en: 'event', ko: '이벤트' },
    definition: {
      en: 'tells what was tried and why it failed.',
      ko: '무엇을 시도했고 왜 안 됐는지 알려요.',
    },
    lesson: 'zero-of-three',
    topic: 'controllers',
  },
  {
    name: { en: 'finalizer', ko: '파이널라이저' },
    definition: {
      en: 'holds a deleted object until somebody has finished with it.',
      ko: '지운 오브젝트를 정리가 끝날 때까지 붙잡아요.',
    },
    lesson: 'stateful',
  },
  {
    name: { en: 'feasible node', ko: '피지블 노드' },
    definition: { en: 'can take this pod.', ko: '이 파드를 받을 수 있어요.' },
    lesson: 'feasible',
  },
  {
    name: { en: 'filter', ko: '필터링' },
    definition: { en: 'removes nodes that cannot.', ko: '받을 수 없는 노드를 빼요.' },
    lesson: 'feasible',
    topic: 'scheduler',
  },
  {
    name: { en: 'score', ko: '점수 매기기' },
    definition: { en: 'ranks the nodes that can.', ko: '받을 수 있는 노드의 순위를 정해요.' },
    lesson: 'score',
    topic: 'scheduler',
  },
  {
    name: { en: 'request', ko: 'request' },
    definition: { en: 'reserves cpu and memory on a node.', ko: '노드의 CPU와 메모리를 예약해요.' },
    lesson: 'requests-limits',
    topic: 'scheduler',
  },
  {
    name: { en: 'limit', ko: 'limit' },
    definition: {
      en: 'caps a container; the scheduler does not look at it.',
      ko: '컨테이너 사용량에 한도를 둬요. 스케줄러는 보지 않아요.',
    },
    lesson: 'requests-limits',
    topic: 'scheduler',
  },
  {
    name: { en: 'nodeSelector', ko: 'nodeSelector' },
    definition: { en: 'admits only nodes with a label.', ko: '라벨이 있는 노드만 받아들여요.' },
    lesson: 'node-selector',
  },
  {
    name: { en: 'affinity', ko: '어피니티' },
    definition: {
      en: 'draws a pod to nodes or to other pods.',
      ko: '파드를 노드나 다른 파드 쪽으로 끌어요.',
    },
    lesson: 'near-data',
  },
  {
    name: { en: 'anti-affinity', ko: '안티어피니티' },
    definition: { en: 'keeps a pod away from others.', ko: '파드를 다른 파드와 떼어 놓아요.' },
    lesson: 'anti-affinity',
  },
  {
    name: { en: 'taint', ko: '테인트' },
    definition: { en: 'keeps pods away from a node.', ko: '파드가 노드에 못 오게 해요.' },
    lesson: 'taints',
  },
  {
    name: { en: 'toleration', ko: '톨러레이션' },
    definition: { en: 'lets a pod in despite a taint.', ko: '테인트가 있어도 파드를 들여보내요.' },
    lesson: 'taints',
  },
  {
    name: { en: 'zone', ko: '존' },
    definition: {
      en: 'marks machines that can fail together.',
      ko: '함께 고장 날 수 있는 머신을 묶어요.',
    },
    lesson: 'near-data',
    topic: 'scheduler',
  },
  {
    name: { en: 'maxSkew', ko: 'maxSkew' },
    definition: {
      en: 'limits how far one zone may be ahead.',
      ko: '한 존이 얼마나 앞설 수 있는지 정해요.',
    },
    lesson: 'zone-spread',
  },
  {
    name: { en: 'preemption', ko: '선점' },
    definition: {
      en: 'ends less important pods to make room.',
      ko: '덜 중요한 파드를 끝내 자리를 만들어요.',
    },
    lesson: 'preemption',
    aliases: ['preempt'],
  },
  {
    name: { en: 'eviction', ko: '축출' },
    definition: {
      en: 'sends a running pod away from its node.',
      ko: '도는 파드를 노드에서 내보내요.',
    },
    lesson: 'taints',
    aliases: ['evicts', 'evicted'],
  },
  {
    name: { en: 'work queue', ko: '작업 큐' },
    definition: {
      en: 'remembers which objects to look at, each once.',
      ko: '살펴볼 오브젝트를 한 번씩만 적어 둬요.',
    },
    lesson: 'work-queue',
  },
  {
    name: { en: 'worker', ko: '워커' },
    definition: {
      en: 'is the part of a controller that handles one key at a time.',
      ko: '컨트롤러 안에서 키를 한 번에 하나씩 처리해요.',
    },
    lesson: 'work-queue',
    topic: 'controllers',
  },
  {
    name: { en: 'leader election', ko: '리더 선출' },
    definition: {
      en: 'lets only the copy with the lease work.',
      ko: '리스를 쥔 사본만 일하게 해요.',
    },
    lesson: 'one-binary',
    topic: 'controllers',
  },
  {
    name: { en: 'lease', ko: '리스' },
    definition: { en: 'runs out unless somebody renews it.', ko: '갱신하지 않으면 끝나요.' },
    lesson: 'one-binary',
  },
  {
    name: { en: 'cloud-controller-manager', ko: 'cloud-controller-manager' },
    definition: {
      en: 'keeps nodes, routes and load balancers in step with the cloud.',
      ko: '노드, 라우트, 로드밸런서를 클라우드와 맞춰요.',
    },
    lesson: 'cloud',
  },
  {
    name: { en: 'provider', ko: '클라우드 업체' },
    definition: {
      en: 'rents out machines, networks and disks.',
      ko: '머신과 네트워크, 디스크를 빌려줘요.',
    },
    lesson: 'cloud',
  },
  {
    name: { en: 'route', ko: '라우트' },
    definition: {
      en: 'tells a network which machine has a range of addresses.',
      ko: '어느 주소 범위가 어느 머신에 있는지 네트워크에 알려 줘요.',
    },
    lesson: 'cloud',
    topic: 'controllers',
  },
  {
    name: { en: 'load balancer', ko: '로드밸런서' },
    definition: {
      en: 'takes requests at one outside address and spreads them over the nodes.',
      ko: '바깥 주소 하나로 요청을 받아 노드들에 나눠 줘요.',
    },
    lesson: 'cloud',
  },
  {
    name: { en: 'CSI driver', ko: 'CSI 드라이버' },
    definition: {
      en: 'is a storage vendor’s program that makes, attaches and mounts its disks.',
      ko: '디스크를 만들고 붙이고 마운트하는 스토리지 업체의 프로그램이에요.',
    },
    lesson: 'cloud',
  },
  {
    name: { en: 'token', ko: '토큰' },
    definition: {
      en: 'is a secret word that proves who asks.',
      ko: '누가 요청하는지 증명하는 비밀 문자열이에요.',
    },
    lesson: 'rejected',
    topic: 'apiserver',
  },
  {
    name: { en: 'authentication', ko: '인증' },
    definition: { en: 'finds out who asks.', ko: '누가 요청했는지 알아내요.' },
    lesson: 'rejected',
  },
  {
    name: { en: 'authorization', ko: '인가' },
    definition: { en: 'decides whether they may.', ko: '해도 되는지 정해요.' },
    lesson: 'rejected',
  },
  {
    name: { en: 'request validation', ko: '요청 검증' },
    definition: { en: 'finds what is badly written.', ko: '잘못 적힌 곳을 찾아요.' },
    lesson: 'rejected',
  },
  {
    name: { en: 'admission', ko: '승인 제어' },
    definition: { en: 'completes a request, or refuses it.', ko: '요청을 채워 주거나 거절해요.' },
    lesson: 'rejected',
    topic: 'apiserver',
  },
  {
    name: { en: 'quota', ko: '쿼터' },
    definition: {
      en: 'limits what a namespace may use.',
      ko: '네임스페이스가 쓸 수 있는 양에 한도를 둬요.',
    },
    lesson: 'zero-of-three',
  },
  {
    name: { en: 'privileged', ko: 'privileged' },
    definition: {
      en: 'gives a container all rights on its node.',
      ko: '컨테이너에 노드의 모든 권한을 줘요.',
    },
    lesson: 'options',
  },
  {
    name: { en: 'CORS', ko: 'CORS' },
    definition: {
      en: 'tells a browser which other sites may read an answer.',
      ko: '다른 사이트 중 어디가 답을 읽어도 되는지 브라우저에 알려요.',
    },
    lesson: 'options',
  },
  {
    name: { en: 'watch', ko: '워치' },
    definition: { en: 'tells every change as it happens.', ko: '변경이 생길 때마다 알려요.' },
    lesson: 'apply-journey',
    aliases: ['watches', 'watching', '지켜보고'],
  },
  {
    name: { en: 'revision', ko: '리비전' },
    definition: { en: 'numbers every change in etcd.', ko: 'etcd의 모든 변경에 번호를 매겨요.' },
    lesson: 'revisions-watch',
  },
  {
    name: { en: 'resourceVersion', ko: 'resourceVersion' },
    definition: { en: 'says how new a copy is.', ko: '사본이 얼마나 새것인지 말해 줘요.' },
    lesson: 'two-writers',
  },
  {
    name: { en: 'compaction', ko: '컴팩션' },
    definition: { en: 'forgets old revisions.', ko: '오래된 리비전을 잊어요.' },
    lesson: 'revisions-watch',
  },
  {
    name: { en: 'member', ko: '멤버' },
    definition: { en: "keeps one copy of etcd's store.", ko: 'etcd 저장소의 사본 하나를 지켜요.' },
    lesson: 'etc-to-etcd',
  },
  {
    name: { en: 'Raft', ko: 'Raft' },
    definition: {
      en: 'makes members agree on one leader and one order of writes.',
      ko: '멤버들이 리더와 쓰기 순서에 합의하게 해요.',
    },
    lesson: 'first-election',
  },
  {
    name: { en: 'leader', ko: '리더' },
    definition: { en: 'puts all writes into one order.', ko: '모든 쓰기를 한 줄로 세워요.' },
    lesson: 'first-election',
  },
  {
    name: { en: 'follower', ko: '팔로워' },
    definition: { en: 'copies what the leader sends.', ko: '리더가 보낸 것을 복사해요.' },
    lesson: 'log-replication',
  },
  {
    name: { en: 'candidate', ko: '후보' },
    definition: { en: 'asks for votes.', ko: '표를 달라고 해요.' },
    lesson: 'first-election',
  },
  {
    name: { en: 'term', ko: '임기' },
    definition: {
      en: 'gives each election a number, and one leader at most.',
      ko: '선거마다 번호를 붙여요. 리더는 많아야 하나예요.',
    },
    lesson: 'first-election',
  },
  {
    name: { en: 'heartbeat', ko: '하트비트' },
    definition: { en: 'says that the leader is there.', ko: '리더가 있다고 알려요.' },
    lesson: 'first-election',
  },
  {
    name: { en: 'pre-vote', ko: '사전 투표' },
    definition: {
      en: 'asks first whether an election would help.',
      ko: '선거를 해도 될지 먼저 물어요.',
    },
    lesson: 'disturbing-rejoin',
    aliases: ['pre-votes'],
  },
  {
    name: { en: 'majority', ko: '과반수' },
    definition: {
      en: 'decides; two majorities always share a member.',
      ko: '결정해요. 두 과반수에는 늘 겹치는 멤버가 있어요.',
    },
    lesson: 'log-replication',
  },
  {
    name: { en: 'quorum', ko: '쿼럼' },
    definition: {
      en: 'is how many must agree: in etcd, a majority.',
      ko: '동의해야 하는 수예요. etcd에서는 과반수예요.',
    },
    lesson: 'quorum-loss',
  },
  {
    name: { en: 'commit', ko: '커밋' },
    definition: { en: 'makes a write final.', ko: '쓰기를 확정해요.' },
    lesson: 'log-replication',
    aliases: ['committed', 'commits'],
  },
  {
    name: { en: 'strict read', ko: '엄격한 읽기' },
    definition: {
      en: 'asks until the value is surely the newest.',
      ko: '최신 값이 확실할 때까지 물어봐요.',
    },
    lesson: 'quorum-loss',
    aliases: ['strict reader', '선형화 가능'],
  },
  {
    name: { en: 'local read', ko: '로컬 읽기' },
    definition: { en: 'takes what the nearest member has.', ko: '가까운 멤버가 가진 값을 받아요.' },
    lesson: 'quorum-loss',
    aliases: ['local reader'],
  },
  {
    name: { en: 'partition', ko: '네트워크 분할' },
    definition: {
      en: 'leaves machines alive and out of reach.',
      ko: '머신은 살아 있는데 서로 닿지 않게 해요.',
    },
    lesson: 'minority-leader',
    aliases: ['partitioned', '분할'],
  },
  {
    name: { en: 'consistency', ko: '일관성' },
    definition: {
      en: 'lets no read miss a finished write.',
      ko: '끝난 쓰기를 놓치는 읽기가 없게 해요.',
    },
    lesson: 'cap-side-by-side',
  },
  {
    name: { en: 'availability', ko: '가용성' },
    definition: {
      en: 'gives everyone an answer that is no error.',
      ko: '모두에게 오류가 아닌 답을 줘요.',
    },
    lesson: 'cap-side-by-side',
  },
  {
    name: { en: 'CP', ko: 'CP' },
    definition: {
      en: 'keeps consistency in a partition, and gives up availability.',
      ko: '네트워크 분할 때 일관성을 지키고 가용성을 포기해요.',
    },
    lesson: 'cap-side-by-side',
  },
  {
    name: { en: 'AP', ko: 'AP' },
    definition: {
      en: 'keeps availability in a partition, and gives up consistency.',
      ko: '네트워크 분할 때 가용성을 지키고 일관성을 포기해요.',
    },
    lesson: 'cap-side-by-side',
  },
  {
    name: { en: 'latency', ko: '지연 시간' },
    definition: { en: 'makes you wait for the answer.', ko: '답을 기다리게 해요.' },
    lesson: 'pacelc-else',
  },
  {
    name: { en: 'time-out', ko: '시간 초과' },
    definition: {
      en: 'ends the waiting, and leaves open what happened.',
      ko: '기다림을 끝내요. 어떻게 됐는지는 알 수 없어요.',
    },
    lesson: 'minority-leader',
    aliases: ['timed out'],
  },
  {
    name: { en: 'failover', ko: '장애 조치' },
    definition: {
      en: 'lets another copy take over from one that is lost.',
      ko: '잃어버린 사본의 일을 다른 사본이 이어받게 해요.',
    },
    lesson: 'bad-tuesday',
  },
];
