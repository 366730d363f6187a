/** What the notes must say, and what the run behind each "Show me" and caption must show. */

/** One row for each fact that the notes teach: its section, and words that the section must have. */
export const FACTS = [
  { section: 'etc', en: [/\/etc/, /distributed/], ko: [/\/etc/, /distributed/] },
  {
    section: 'cap',
    en: [/Consistency/, /Availability/, /Partition tolerance/, /linearizable/, /without an error/],
    ko: [/일관성/, /가용성/, /분할 허용성/, /선형화/, /오류 없이/],
  },
  {
    section: 'databases',
    en: [/RDBMS/, /MongoDB/, /HBase/, /Redis/, /CouchDB/, /Cassandra/, /DynamoDB/, /Riak/],
    ko: [/RDBMS/, /MongoDB/, /HBase/, /Redis/, /CouchDB/, /Cassandra/, /DynamoDB/, /Riak/],
  },
  {
    section: 'pacelc',
    en: [/PC\/EC/, /gives up availability and latency/, /same system/],
    ko: [/PC\/EC/, /가용성과 지연 시간을 양보/, /같은 시스템/],
  },
  { section: 'raft', en: [/Raft/, /consensus/, /quorum/], ko: [/Raft/, /합의/, /쿼럼/] },
  {
    section: 'key-value',
    en: [/key-value store/, /\/registry/],
    ko: [/키-값 저장소/, /\/registry/],
  },
  {
    section: 'requests',
    en: [/API server first/, /stores the new state/, /watch/],
    ko: [/먼저 API 서버로/, /새 상태를 저장/, /watch/],
  },
  {
    section: 'checks',
    en: [/Authentication.*Authorization.*Mutating admission.*Validation.*Validating admission/s],
    ko: [/인증.*인가.*변형 어드미션.*요청 검증.*검증 어드미션/s],
  },
  {
    section: 'options',
    en: [/admission/, /address/, /privileged/, /apiserver-count/, /CORS/, /TLS/, /token/, /inputs/],
    ko: [/어드미션/, /주소/, /특권/, /apiserver-count/, /CORS/, /TLS/, /토큰/, /입력값/],
  },
  { section: 'filtering', en: [/Filtering/, /feasible/], ko: [/필터링/, /피지블/] },
  {
    section: 'requests-limits',
    en: [/Requests decide/, /limits take no part/],
    ko: [/request만/, /limit은 따지지 않/],
  },
  { section: 'node-selector', en: [/label/, /is a filter/], ko: [/레이블/, /필터예요/] },
  {
    section: 'node-affinity',
    en: [/required rule filters/, /preferred rule scores/],
    ko: [/필수 규칙은 필터링/, /선호 규칙은 스코어링/],
  },
  {
    section: 'anti-affinity',
    en: [/different nodes/, /third replica/, /Pending/],
    ko: [/서로 다른 노드/, /세 번째 레플리카/, /Pending/],
  },
  {
    section: 'taints',
    en: [/\bNoSchedule/, /PreferNoSchedule/, /NoExecute/, /toleration/, /blocks scheduling/],
    ko: [/\bNoSchedule/, /PreferNoSchedule/, /NoExecute/, /톨러레이션/, /스케줄링도 막/],
  },
  {
    section: 'network-topology',
    en: [/subnet/, /bandwidth/, /Pod affinity/],
    ko: [/서브넷/, /대역폭/, /파드 어피니티/],
  },
  {
    section: 'spreading',
    en: [/single point of failure/, /topology spread constraint/, /never moves/],
    ko: [/단일 장애 지점/, /토폴로지 분배 제약 조건/, /옮기지 않/],
  },
  {
    section: 'custom-scheduler',
    en: [/custom scheduler/, /schedulerName/],
    ko: [/커스텀 스케줄러/, /schedulerName/],
  },
  { section: 'node-controller', en: [/health/, /heartbeat/], ko: [/헬스 체크/, /하트비트/] },
  {
    section: 'replication-controller',
    en: [/number of pods/, /prepares no nodes/],
    ko: [/파드 수를 유지/, /노드는 준비하지 않/],
  },
  {
    section: 'controllers',
    en: [
      /Deployment.*ReplicaSet.*Replication.*StatefulSet.*Job.*CronJob/s,
      /Node.*Endpoints.*Namespace.*ServiceAccount.*PV binder.*PV protection/s,
    ],
    ko: [
      /디플로이먼트.*레플리카셋.*레플리케이션.*스테이트풀셋.*잡.*크론잡/s,
      /노드.*엔드포인트.*네임스페이스.*서비스어카운트.*PV 바인더.*PV 보호/s,
    ],
  },
  {
    section: 'one-process',
    en: [/separate process/, /complexity/, /one binary/, /one process/],
    ko: [/개별 프로세스/, /복잡성/, /바이너리 하나/, /프로세스 하나/],
  },
  { section: 'manager-options', en: [/kubectl/, /command line/], ko: [/kubectl/, /명령줄/] },
  {
    section: 'work-queue',
    en: [/structure/, /its own queue/, /keys of objects/],
    ko: [/구조체/, /컨트롤러마다 따로/, /오브젝트의 키/],
  },
  {
    section: 'cloud-nodes',
    en: [/cloud node controller/, /stopped/, /shutdown/, /deleted/],
    ko: [/클라우드 노드 컨트롤러/, /정지/, /shutdown/, /삭제/],
  },
  {
    section: 'routes',
    en: [/route controller/, /cloud’s network/],
    ko: [/라우트 컨트롤러/, /클라우드 네트워크/],
  },
  {
    section: 'load-balancers',
    en: [/service controller/, /load balancer/, /creates.*updates.*deletes/s],
    ko: [/서비스 컨트롤러/, /로드밸런서/, /생성.*갱신.*삭제/s],
  },
  {
    section: 'volumes',
    en: [/volume controller/, /created, attached.*mounted/, /CSI/],
    ko: [/볼륨 컨트롤러/, /만들고.*붙이고.*마운트/, /CSI/],
  },
  { section: 'providers', en: [/Each cloud company maintains/], ko: [/각 클라우드 회사가.*관리/] },
];

const POD = 'objects.pods.default';
const REFUSAL = 'events.reasons.FailedScheduling.message';

/**
 * The tests that the run of each "Show me" must pass at the figure's stop, written like a lesson's
 * `if`. A key is a section and the claim's position in it, counted from 1.
 */
export const DECISIONS = {
  // Behind the cut, one store does not answer, and the other answers wrongly.
  'cap/1': [
    { path: 'lab.etcd.sent.cart.minority.read.ok', equals: 0 },
    { path: 'lab.etcd.sent.cart.minority.read.failed', atLeast: 1 },
    { path: 'lab.always.sent.cart.minority.read.stale', atLeast: 1 },
  ],
  'cap/2': [
    { path: 'lab.etcd.values.n1', equals: 'milk' },
    { path: 'lab.etcd.values.n5', equals: 'empty' },
    { path: 'lab.etcd.sent.cart.all.read.stale', equals: 0 },
  ],
  // Bob gets a prompt error, and his tea is stored nowhere.
  'availability/1': [
    { path: 'lab.always.requests.1.result', equals: 'ok' },
    { path: 'lab.always.requests.2.result', equals: 'failed' },
    { path: 'lab.always.values.n1', equals: 'milk' },
    { path: 'lab.always.values.n5', equals: 'milk' },
  ],
  // Requests 1 and 2 are the airport's writes, and request 3 is the city's read.
  'databases/1': [
    { path: 'lab.store.requests.2.result', equals: 'ok' },
    { path: 'lab.store.requests.3.result', equals: 'failed' },
  ],
  'databases/2': [
    { path: 'lab.store.requests.3.node', equals: 'n1' },
    { path: 'lab.store.requests.3.result', equals: 'stale' },
  ],
  'databases/3': [
    { path: 'lab.store.requests.1.result', equals: 'failed' },
    { path: 'lab.store.requests.2.result', equals: 'failed' },
  ],
  // Request 3 is Frankfurt's read.
  'pacelc/1': [
    { path: 'lab.etcd.requests.3.node', equals: 'n3' },
    { path: 'lab.etcd.requests.3.result', equals: 'ok' },
    { path: 'lab.etcd.requests.3.took', atLeast: 80 },
  ],
  'pacelc/2': [
    { path: 'lab.etcd.cutOff', equals: 0 },
    { path: 'lab.etcd.requests.3.result', equals: 'ok' },
    { path: 'lab.etcd.requests.3.took', atLeast: 80 },
  ],
  // Request 9 is Seoul's read in the partition, and request 6 its read before that.
  'pc-ec/1': [
    { path: 'lab.etcd.cutOff', equals: 1 },
    { path: 'lab.etcd.requests.9.node', equals: 'n1' },
    { path: 'lab.etcd.requests.9.result', equals: 'failed' },
    { path: 'lab.etcd.requests.6.took', atLeast: 80 },
  ],
  // The pod is stored without a node, and a watch event has gone to the scheduler.
  'requests/1': [
    { path: 'pods.total', equals: 1 },
    { path: 'pods.scheduled', equals: 0 },
    { moment: 'seen' },
  ],
  'checks/1': [
    { path: 'objects.resourcequotas.team/q.status.used.pods', equals: '1' },
    { path: 'objects.resourcequotas.team/q.status.hard.pods', equals: '1' },
    { path: 'objects.pods.team/shop', exists: false },
  ],
  'options/1': [{ moment: 'invalid' }, { path: 'pods.total', equals: 0 }],
  'requests-limits/1': [
    { path: 'machines.node-1.cpu.free', at: { moment: 'sent' }, atMost: 1 },
    { path: `${POD}/shop.spec.containers.0.resources.requests.cpu`, atMost: 0.5 },
    { path: `${POD}/shop.spec.containers.0.resources.limits.cpu`, atLeast: 2 },
    { path: `${POD}/shop.spec.nodeName`, equals: 'node-1' },
  ],
  'node-selector/1': [
    { path: 'pods.labels.app=db.pending', equals: 1 },
    { path: 'machines.node-1.cpu.free', atLeast: 1 },
    { path: 'machines.node-2.cpu.free', atLeast: 2 },
    { path: REFUSAL, contains: "didn't match Pod's node affinity/selector" },
  ],
  'node-affinity/1': [
    { path: `${POD}/search-2.status.phase`, equals: 'Pending' },
    { path: 'machines.node-2.cpu.free', atLeast: 1 },
    { path: REFUSAL, contains: "didn't match Pod's node affinity/selector" },
  ],
  'ignored-during-execution/1': [
    { path: 'objects.nodes.node-3.metadata.labels.type', exists: false },
    { path: `${POD}/search-2.spec.nodeName`, equals: 'node-3' },
    { path: `${POD}/search-2.status.phase`, equals: 'Running' },
  ],
  'anti-affinity/1': [
    { path: 'pods.pending', equals: 1 },
    { path: 'reallyRunning.total', equals: 2 },
    { path: REFUSAL, contains: "2 node(s) didn't match pod anti-affinity rules" },
  ],
  'taints/1': [
    { path: `${POD}/train.status.phase`, equals: 'Pending' },
    { path: `${POD}/train.spec.nodeName`, exists: false },
    { moment: 'evicted' },
    { path: 'select.pods on gpu-node with app=web.active', equals: 0 },
  ],
  'network-topology/1': [
    { path: `${POD}/web.spec.nodeName`, equals: 'node-a1' },
    { path: 'machines.node-b1.cpu.free', atLeast: 1 },
  ],
  'no-rule/1': [
    { path: `${POD}/web.spec.affinity`, exists: false },
    { path: `${POD}/web.spec.nodeName`, equals: 'node-a1' },
    { path: 'machines.node-b1.cpu.free', atLeast: 1 },
  ],
  // The new zone is still empty, and none of the seven pods was scheduled again.
  'rebalancing/1': [
    { moment: 'joined' },
    { path: 'select.pods on d-small.running', equals: 0 },
    { path: 'pods.running', equals: 7 },
    { path: 'events.reasons.Scheduled.count', equals: 7 },
  ],
  'replication-controller/1': [
    { path: 'pods.labels.app=web.active', equals: 3 },
    { path: 'objects.nodes.node-d.kind', equals: 'Node' },
    { path: 'select.pods on node-d.total', equals: 0 },
  ],
  'manager-options/1': [
    {
      path: 'objects.pods.kube-system/kube-controller-manager-node-b.spec.containers.0.command.*',
      equals: '--leader-elect=true',
    },
  ],
  // A Job still has no pod, although the other controller has workers to spare.
  'work-queue/1': [
    { path: 'queues.replicaset-controller.workers', equals: 3 },
    { path: 'queues.job-controller.waiting', atLeast: 1 },
    { path: 'pods.total', atMost: 10 },
  ],
  // The manager has crashed, and a CSI driver has created a disk since.
  'csi/1': [
    { before: ['down', 'claim'] },
    { path: 'cloud.volumes.length', at: { moment: 'down' }, equals: 0 },
    { path: 'cloud.volumes.length', equals: 1 },
    { path: 'cloud.loadBalancers.shop.hosts.length', equals: 2 },
    { path: 'select.persistentvolumes.items.*.spec.csi.driver', exists: true },
  ],
};

const stores = (pod: string, exists: boolean) => ({ path: `objects.pods.team/${pod}`, exists });
const evicts = (node: string, equals: number) => ({ path: `pods.nodes.${node}.ending`, equals });
const runsOn = (pod: string, equals: string) => ({ path: `${POD}/${pod}.spec.nodeName`, equals });
const waits = (pod: string) => ({ path: `${POD}/${pod}.spec.nodeName`, exists: false });
const NODE = 'objects.nodes.node-1';
const NOT_READY = { path: `${NODE}.status.conditions.Ready.status`, equals: 'Unknown' };
const LACKS_DISK = [
  { path: `${POD}/train.status.phase`, equals: 'Pending' },
  { path: REFUSAL, contains: 'Insufficient ephemeral-storage' },
];
const THREE_COUNT = { path: 'pods.labels.app=web.active', equals: 3 };
const STILL_WAITING = [{ moment: 'planned' }, evicts('node-2', 0), evicts('node-3', 0)];
const HOLDER = 'objects.leases.kube-system/kube-controller-manager.spec.holderIdentity';
/** The crashed instance still holds the Lease. */
const NO_LEADER = [{ moment: 'crash' }, { path: HOLDER, contains: 'controller-manager-1' }];

/** The same for each caption that the notes word themselves, by its section and its free value. */
export const CAPTIONS = {
  'checks/quota.2': [stores('demo', false), stores('shop', true), stores('copy', false)],
  'checks/quota.1': [stores('demo', false), stores('shop', false), stores('copy', false)],
  'checks/quota.3': [stores('demo', false), stores('shop', true), stores('copy', true)],
  'filtering/resource.cpu': LACKS_DISK,
  'filtering/resource.none': LACKS_DISK,
  'filtering/resource.memory': LACKS_DISK,
  'filtering/resource.disk': [
    { path: `${POD}/train.spec.nodeName`, equals: 'new-node' },
    { path: `${POD}/train.status.phase`, equals: 'Running' },
  ],
  'scoring/image.old': [{ path: `${POD}/model.spec.nodeName`, equals: 'node-2' }],
  'scoring/image.new': [{ path: `${POD}/model.spec.nodeName`, equals: 'node-1' }],
  'node-affinity/required.none': [runsOn('search-1', 'node-1'), runsOn('search-2', 'node-2')],
  'node-affinity/required.or': [runsOn('search-1', 'node-1'), runsOn('search-2', 'node-3')],
  'node-affinity/required.and': [runsOn('search-1', 'node-1'), waits('search-2')],
  'node-controller/seconds.30': [
    { path: 'pods.nodes.node-2.ending', atLeast: 1 },
    { ...evicts('node-3', 0), at: { moment: 'back' } },
  ],
  'node-controller/seconds.10': [{ ...evicts('node-3', 1), at: { moment: 'back' } }],
  'node-controller/seconds.90': STILL_WAITING,
  'node-controller/seconds.300': STILL_WAITING,
  'replication-controller/extra.pod': [
    THREE_COUNT,
    { path: `${POD}/mine.metadata.deletionTimestamp`, exists: true },
  ],
  'replication-controller/extra.nothing': [
    THREE_COUNT,
    { path: 'objects.replicasets.default/web.status.readyReplicas', equals: 2 },
  ],
  'replication-controller/extra.node': [
    THREE_COUNT,
    { path: 'objects.nodes.node-d.kind', equals: 'Node' },
    { path: 'select.pods on node-d.total', equals: 0 },
  ],
  'one-process/duration.8s': [{ before: ['crash', 'second'] }, { moment: 'second' }],
  'one-process/duration.15s': NO_LEADER,
  'one-process/duration.30s': NO_LEADER,
  'cloud-nodes/machine.stopped': [
    { path: `${NODE}.spec.taints.*.key`, equals: 'node.cloudprovider.kubernetes.io/shutdown' },
  ],
  'cloud-nodes/machine.unreachable': [
    NOT_READY,
    { path: 'cloud.machines.node-1.state', equals: 'running' },
  ],
  'cloud-nodes/machine.deleted': [{ path: NODE, exists: false }],
};
