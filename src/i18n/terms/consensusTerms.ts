/** Glossary terms for etcd, Raft and the consistency of distributed databases. */

import type { GlossaryEntry } from './types';

export const CONSENSUS_TERMS: readonly GlossaryEntry[] = [
  {
    name: { en: 'key-value store', ko: '키-값 저장소' },
    definition: {
      en: 'is a database that stores and finds each value by its key.',
      ko: '값을 키로 저장하고 찾는 데이터베이스예요.',
    },
    lesson: 'etc-to-etcd',
  },
  {
    name: { en: 'revision', ko: '리비전' },
    definition: {
      en: 'is a version number. In etcd, every change to the store increases it.',
      ko: '버전 번호예요. etcd에서는 저장소가 바뀔 때마다 올라가요.',
    },
    lesson: 'revisions-watch',
  },
  {
    name: { en: 'compaction', ko: '컴팩션' },
    definition: {
      en: 'discards the history before a revision.',
      ko: '특정 리비전보다 오래된 이력을 버리는 일이에요.',
    },
    lesson: 'revisions-watch',
    aliases: ['compacts', 'compacted'],
  },
  {
    name: { en: 'snapshot', ko: '스냅샷' },
    definition: {
      en: 'is a copy of the whole store at one point, used for backups and for followers that are far behind.',
      ko: '한 시점의 저장소 전체를 담은 사본이에요. 백업이나 많이 뒤처진 팔로워를 따라잡게 할 때 써요.',
    },
    lesson: 'replace-member',
  },
  {
    name: { en: 'member', ko: '멤버' },
    definition: {
      en: 'is one server of an etcd cluster, with a full replica of the data. How many to run? An odd number: three survive one failure, and five survive two.',
      ko: 'etcd 클러스터의 서버 하나예요. 데이터 전체의 복제본을 가져요. 개수는 홀수로 해요. 3개는 장애 1개를, 5개는 2개를 견뎌요.',
    },
    lesson: 'etc-to-etcd',
  },
  {
    name: { en: 'consensus', ko: '합의' },
    definition: {
      en: 'means that several servers agree on the same values in the same order, even if some fail.',
      ko: '일부 서버에 장애가 나도 여러 서버가 같은 값을 같은 순서로 결정하는 일이에요.',
    },
    lesson: 'first-election',
  },
  {
    name: { en: 'Raft', ko: 'Raft' },
    definition: {
      en: 'is etcd’s consensus algorithm: the members elect a leader, which replicates its log.',
      ko: 'etcd가 쓰는 합의 알고리즘이에요. 멤버들이 리더를 뽑고, 리더가 로그를 복제해요.',
    },
    lesson: 'first-election',
  },
  {
    name: { en: 'leader', ko: '리더' },
    definition: {
      en: 'orders all writes and replicates them to the followers. If etcd’s leader fails, writes pause until a majority votes for a new one.',
      ko: '모든 쓰기의 순서를 정하고 팔로워에게 복제해요. etcd 리더에 장애가 나면 과반수가 새 리더를 선출할 때까지 쓰기가 멈춰요.',
    },
    lesson: 'first-election',
    topic: 'etcd',
  },
  {
    name: { en: 'follower', ko: '팔로워' },
    definition: {
      en: 'stores the log entries that the leader sends, and votes in elections.',
      ko: '리더가 보낸 로그 엔트리를 저장하고, 선거에서 투표해요.',
    },
    lesson: 'log-replication',
  },
  {
    name: { en: 'candidate', ko: '후보' },
    definition: {
      en: 'is a member that requests votes to become the leader. Raft elects it once a majority has voted for it.',
      ko: '리더가 되려고 투표를 요청하는 멤버예요. 과반수의 표를 얻으면 리더로 선출돼요.',
    },
    lesson: 'first-election',
    topic: 'etcd',
  },
  {
    name: { en: 'learner', ko: '러너' },
    definition: {
      en: 'is a member that receives the log but neither votes nor counts toward the quorum.',
      ko: '로그는 받지만 투표하지 않고 쿼럼에도 들어가지 않는 멤버예요.',
    },
    lesson: 'replace-member',
    topic: 'etcd',
  },
  {
    name: { en: 'term', ko: '임기' },
    definition: {
      en: 'is a numbered period that begins with an election and has at most one leader. The pictures start at 1; real etcd’s first election is for term 2.',
      ko: '선거로 시작하는, 번호가 붙은 기간이에요. 한 임기의 리더는 많아야 하나예요. 그림에서는 1부터 세지만, 실제 etcd의 첫 선거는 임기 2예요.',
    },
    lesson: 'first-election',
    otherMeanings: /the term [“"]|(?:long|short) term|in terms of/i,
    topic: 'etcd',
  },
  {
    name: { en: 'heartbeat', ko: '하트비트' },
    definition: {
      en: 'is a periodic message that shows that its sender, such as a leader or a kubelet, is alive.',
      ko: '리더나 kubelet이 살아 있음을 알리려고 주기적으로 보내는 메시지예요.',
    },
    lesson: 'first-election',
  },
  {
    name: { en: 'election timeout', ko: '선거 타임아웃' },
    definition: {
      en: 'is how long a follower waits for the leader before it starts an election. It is randomized.',
      ko: '팔로워가 선거를 시작하기 전에 리더의 메시지를 기다리는 시간이에요. 무작위로 정해요.',
    },
    lesson: 'first-election',
  },
  {
    name: { en: 'split vote', ko: '표 분산' },
    definition: {
      en: 'is an election in which no candidate gets a majority.',
      ko: '어느 후보도 과반수를 얻지 못한 선거예요.',
    },
    lesson: 'split-vote',
  },
  {
    name: { en: 'pre-vote', ko: '사전 투표' },
    definition: {
      en: 'lets a member check that it could win before it increases its term.',
      ko: '임기를 올리기 전에 선거에서 이길 수 있는지 먼저 확인하는 단계예요.',
    },
    lesson: 'disturbing-rejoin',
    aliases: ['pre-votes', 'PreVote'],
  },
  {
    name: { en: 'log replication', ko: '로그 복제' },
    definition: {
      en: 'copies the leader’s log entries to the followers, in order.',
      ko: '리더의 로그 엔트리를 순서대로 팔로워에게 복사하는 일이에요.',
    },
    lesson: 'log-replication',
  },
  {
    name: { en: 'majority', ko: '과반수' },
    definition: {
      en: 'is more than half of the members. Any two majorities share a member.',
      ko: '절반을 넘는 수예요. 어떤 두 과반수에도 겹치는 멤버가 있어요.',
    },
    lesson: 'log-replication',
  },
  {
    name: { en: 'quorum', ko: '쿼럼' },
    definition: {
      en: 'is the number of members that must agree: in etcd, a majority. The formula for n members is ⌊n/2⌋ + 1.',
      ko: '결정에 필요한 멤버 수(정족수)예요. etcd에서는 과반수예요. 멤버가 n개일 때 계산 공식은 ⌊n/2⌋ + 1이에요.',
    },
    lesson: 'quorum-loss',
    aliases: ['정족수'],
  },
  {
    name: { en: 'commit', ko: '커밋' },
    definition: {
      en: 'makes a log entry permanent: every later leader will have it. The leader does so once a majority has stored an entry of its own term.',
      ko: '로그 엔트리를 확정하는 일이에요. 이후의 모든 리더가 그 엔트리를 가져요. 현재 임기의 엔트리를 과반수가 저장하면 리더가 커밋해요.',
    },
    lesson: 'log-replication',
    topic: 'etcd',
    aliases: ['committed', 'commits'],
    otherMeanings: /two-phase|2단계 커밋/i,
  },
  {
    name: { en: 'linearizable read', ko: '선형화 가능한 읽기' },
    definition: {
      en: 'reflects every write that completed before it began. It is etcd’s default, and needs a quorum.',
      ko: '읽기 전에 완료된 모든 쓰기를 반영해요. etcd의 기본값이고 쿼럼이 필요해요.',
    },
    lesson: 'quorum-loss',
    aliases: ['linearizable', 'linearizability', 'strict read', '선형화 가능', '엄격한 읽기'],
  },
  {
    name: { en: 'serializable read', ko: '로컬 읽기' },
    definition: {
      en: 'is answered by one member from its own data. It needs no quorum, but may be stale.',
      ko: '멤버 하나가 자기 데이터로 응답해요. 쿼럼이 필요 없지만 오래된 값일 수 있어요.',
    },
    lesson: 'quorum-loss',
    aliases: ['local read'],
  },
  {
    name: { en: 'stale read', ko: '오래된 값' },
    definition: {
      en: 'returns a value that a completed write has already replaced.',
      ko: '이미 완료된 쓰기가 반영되지 않은 값이에요.',
    },
    lesson: 'stale-read',
  },
  {
    name: { en: 'partition', ko: '네트워크 분할' },
    definition: {
      en: 'is a network failure that keeps running machines from reaching each other.',
      ko: '머신은 동작하지만 서로 통신할 수 없는 네트워크 장애예요.',
    },
    lesson: 'minority-leader',
    aliases: ['network partition', 'partitioned', '분할'],
  },
  {
    name: { en: 'split brain', ko: '스플릿 브레인' },
    definition: {
      en: 'means that both sides of a partition accept writes as if each were in charge.',
      ko: '분할된 양쪽이 각자 쓰기를 확정해서 데이터가 어긋나는 상태예요.',
    },
    lesson: 'minority-leader',
  },
  {
    name: { en: 'CAP theorem', ko: 'CAP 정리' },
    definition: {
      en: 'says that during a network partition a system cannot be both consistent and available.',
      ko: '네트워크 분할 중에는 일관성과 가용성을 함께 보장할 수 없다는 정리예요.',
    },
    lesson: 'cap-side-by-side',
  },
  {
    name: { en: 'consistency', ko: '일관성' },
    definition: {
      en: 'in CAP means linearizability: every read reflects all completed writes.',
      ko: 'CAP에서는 모든 읽기가 완료된 쓰기를 반영한다는 뜻이에요.',
    },
    lesson: 'cap-side-by-side',
    topic: 'etcd',
  },
  {
    name: { en: 'availability', ko: '가용성' },
    definition: {
      en: 'in CAP means that every request to a running node gets a response that is not an error.',
      ko: 'CAP에서는 동작 중인 노드가 모든 요청에 오류가 아닌 응답을 준다는 뜻이에요.',
    },
    lesson: 'cap-side-by-side',
    otherMeanings: /availability zone|가용성 영역/i,
    topic: 'etcd',
  },
  {
    name: { en: 'partition tolerance', ko: '분할 허용성' },
    definition: {
      en: 'means that a system keeps its guarantees when the network loses messages between nodes.',
      ko: '노드 사이의 메시지가 유실돼도 시스템이 보장을 지킨다는 뜻이에요.',
    },
    lesson: 'ca-illusion',
  },
  {
    name: { en: 'two-phase commit', ko: '2단계 커밋' },
    definition: {
      en: 'commits a write only after every participant has voted that it is prepared.',
      ko: '모든 참여자가 준비됐다고 답한 뒤에만 쓰기를 커밋하는 프로토콜이에요.',
    },
    lesson: 'ca-illusion',
    aliases: ['2PC'],
  },
  {
    name: { en: 'CP', ko: 'CP' },
    definition: {
      en: 'keeps consistency during a partition, and gives up availability.',
      ko: '네트워크 분할 중에 일관성을 지키고 가용성을 포기해요.',
    },
    lesson: 'cap-side-by-side',
  },
  {
    name: { en: 'AP', ko: 'AP' },
    definition: {
      en: 'keeps availability during a partition, and gives up consistency.',
      ko: '네트워크 분할 중에 가용성을 지키고 일관성을 포기해요.',
    },
    lesson: 'cap-side-by-side',
  },
  {
    name: { en: 'eventual consistency', ko: '최종 일관성' },
    definition: {
      en: 'means that the replicas converge to the same value once writes stop.',
      ko: '쓰기가 멈추면 복제본들이 결국 같은 값이 된다는 보장이에요.',
    },
    lesson: 'cap-side-by-side',
    aliases: ['eventually consistent', '최종적 일관성'],
  },
  {
    name: { en: 'last write wins', ko: '최종 쓰기 우선' },
    definition: {
      en: 'resolves a conflict by keeping the value with the latest timestamp.',
      ko: '충돌하면 타임스탬프가 가장 늦은 값을 남기는 방식이에요.',
    },
    lesson: 'clock-skew',
  },
  {
    name: { en: 'clock skew', ko: '시계 오차' },
    definition: {
      en: 'is the difference between the clocks of two machines.',
      ko: '머신마다 시계가 가리키는 시각의 차이예요.',
    },
    lesson: 'clock-skew',
  },
  {
    name: { en: 'sloppy quorum', ko: '느슨한 쿼럼' },
    definition: {
      en: 'lets other nodes accept a write in place of replicas that cannot be reached.',
      ko: '연결되지 않는 복제본 대신 다른 노드가 쓰기를 받게 하는 방식이에요.',
    },
    lesson: 'sloppy-quorum',
  },
  {
    name: { en: 'hinted handoff', ko: '힌티드 핸드오프' },
    definition: {
      en: 'delivers the writes that a node has kept for a replica, once that replica is reachable again.',
      ko: '다른 노드가 대신 보관한 쓰기를, 복제본이 다시 연결되면 전달하는 방식이에요.',
    },
    lesson: 'sloppy-quorum',
  },
  {
    name: { en: 'asynchronous replication', ko: '비동기 복제' },
    definition: {
      en: 'acknowledges a write before the replicas have it, so a failover can lose it.',
      ko: '복제가 끝나기 전에 쓰기 성공을 응답하는 방식이에요. 장애 조치 때 그 쓰기를 잃을 수 있어요.',
    },
    lesson: 'lost-acks',
  },
  {
    name: { en: 'PACELC', ko: 'PACELC' },
    definition: {
      en: 'extends CAP: in a partition (P), choose availability (A) or consistency (C); else (E), latency (L) or consistency (C).',
      ko: '분할(P) 중에는 가용성(A)과 일관성(C) 사이에서, 평소(E)에는 지연 시간(L)과 일관성(C) 사이에서 선택한다는 CAP의 확장이에요.',
    },
    lesson: 'pacelc-else',
  },
  {
    name: { en: 'latency', ko: '지연 시간' },
    definition: {
      en: 'is the time from a request to its response.',
      ko: '요청을 보내고 응답을 받을 때까지 걸리는 시간이에요.',
    },
    lesson: 'pacelc-else',
  },
  {
    name: { en: 'timeout', ko: '타임아웃' },
    definition: {
      en: 'ends the wait for a response. A request that timed out may still take effect.',
      ko: '정해진 시간이 지나면 대기를 끝내요. 타임아웃된 요청도 반영될 수 있어요.',
    },
    lesson: 'minority-leader',
    aliases: ['time-out', 'timed out', '시간 초과'],
  },
  {
    name: { en: 'failover', ko: '장애 조치' },
    definition: {
      en: 'lets another replica or instance take over from one that has failed.',
      ko: '장애가 난 복제본이나 인스턴스의 역할을 다른 하나가 이어받는 일이에요.',
    },
    lesson: 'bad-tuesday',
    aliases: ['페일오버'],
  },
  {
    name: { en: 'statechart', ko: '상태도' },
    definition: {
      en: 'draws a state machine: the states that something can be in, and the transitions between them.',
      ko: '상태 머신이 가질 수 있는 상태와 그 사이의 전이를 그린 그림이에요.',
    },
    lesson: 'first-election',
    aliases: ['스테이트차트', '상태 차트'],
    otherMeanings: /상태도 /,
  },
];
