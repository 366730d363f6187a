import type { LeaderlessSpec, RaftSpec } from '../types';
import { ABADI, HOURS, MILLISECONDS, type Preset, SECONDS, type Source } from './types';

const CASSANDRA_PROTOCOL: LeaderlessSpec = {
  kind: 'leaderless',
  n: 3,
  r: 1,
  w: 1,
  sloppy: false,
  hintReplay: 10 * SECONDS,
  hintWindow: 3 * HOURS,
  // At ONE a single replica is asked, so there is nothing to compare and nothing to repair.
  readRepair: 'off',
  antiEntropy: null,
  resolve: 'lww',
  detector: 18_400 * MILLISECONDS,
};

const CASSANDRA_SOURCES: readonly Source[] = [
  {
    what: 'hinted handoff on, window 3 h',
    url: 'https://github.com/apache/cassandra/blob/trunk/conf/cassandra.yaml',
    confirmed: true,
  },
  {
    what: 'hints are sent in rounds of 10 s',
    url: 'https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/hints/HintsService.java',
    confirmed: true,
  },
  {
    what: 'read repair blocks by default and touches only the replicas that were asked',
    url: 'https://cassandra.apache.org/doc/latest/operating/read_repair.html',
    confirmed: true,
  },
  {
    what: 'anti-entropy repair runs only when started; newest timestamp wins (remembered)',
    url: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html',
    confirmed: false,
  },
  {
    what: 'failure detector: derived from phi 8 and one gossip a second, 8 · ln 10 = 18.4 s',
    url: 'https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html',
    confirmed: false,
  },
];

export const CASSANDRA: readonly Preset[] = [
  {
    id: 'cassandra-one',
    title: 'Cassandra, RF 3, ONE',
    operation: 'writes and reads at consistency level ONE',
    protocol: CASSANDRA_PROTOCOL,
    caveat: {
      en: 'Each request chooses its level; current drivers default to LOCAL_ONE. Concurrent writes are settled by wall clocks.',
      ko: '일관성 수준은 요청마다 골라요. 요즘 드라이버의 기본값은 LOCAL_ONE이에요. 동시에 쓴 값은 벽시계로 가려요.',
    },
    note: 'AP',
    paper: 'PA/EL',
    sources: [
      ...CASSANDRA_SOURCES,
      {
        what: 'LOCAL_ONE by default',
        url: 'https://docs.datastax.com/en/developer/cpp-driver/2.9/topics/basics/consistency',
        confirmed: true,
      },
      ABADI,
    ],
  },
  {
    id: 'cassandra-quorum',
    title: 'Cassandra, RF 3, QUORUM',
    operation: 'writes and reads at consistency level QUORUM',
    protocol: { ...CASSANDRA_PROTOCOL, r: 2, w: 2, readRepair: 'blocking' },
    caveat: {
      en: 'The same cluster as with ONE, now refusing a minority. Clocks still decide between concurrent writes, and there is no compare-and-set (lightweight transactions use Paxos).',
      ko: 'ONE과 같은 클러스터지만 이제 소수 쪽 요청을 거절해요. 동시에 쓴 값은 여전히 시계로 가리고, 비교 후 쓰기는 Paxos를 쓰는 경량 트랜잭션의 몫이에요.',
    },
    note: 'AP',
    paper: null,
    sources: CASSANDRA_SOURCES,
  },
];

/** Neither the paper nor Riak gives hints an end; a year is longer than any run. */
const NO_END = 365 * 24 * HOURS;

const RIAK_PROTOCOL: LeaderlessSpec = {
  kind: 'leaderless',
  n: 3,
  r: 2,
  w: 2,
  sloppy: true,
  hintReplay: 60 * SECONDS,
  hintWindow: NO_END,
  readRepair: 'async',
  antiEntropy: 15 * SECONDS,
  resolve: 'versionVector',
  detector: 1 * SECONDS,
};

const RIAK_SOURCES: readonly Source[] = [
  {
    what: 'n_val 3, last_write_wins false, default of allow_mult depends on the bucket type',
    url: 'https://docs.riak.com/riak/kv/latest/learn/concepts/buckets/index.html',
    confirmed: true,
  },
  {
    what: 'r and w: a quorum, n/2 + 1, by default',
    url: 'https://docs.riak.com/riak/kv/latest/developing/api/http/set-bucket-props',
    confirmed: true,
  },
  {
    what: 'hinted handoff: other nodes take over and give back',
    url: 'https://docs.riak.com/riak/kv/latest/using/reference/handoff/index.html',
    confirmed: true,
  },
  {
    what: 'allow_mult false only for the default bucket type, handoff after 60 s of rest, anti-entropy tick 15 s (remembered); failure detection after 1 s is our assumption, a silent cut can take a minute',
    url: 'https://docs.riak.com/riak/kv/latest/configuring/reference/',
    confirmed: false,
  },
];

export const DYNAMO: readonly Preset[] = [
  {
    id: 'dynamo-paper',
    title: 'Dynamo (2007 paper), N 3, R 2, W 2',
    operation: 'puts and gets of a shopping cart',
    protocol: {
      ...RIAK_PROTOCOL,
      hintReplay: 1 * SECONDS,
      antiEntropy: 10 * SECONDS,
      detector: 300 * MILLISECONDS,
    },
    caveat: {
      en: 'Not DynamoDB. R + W > N promises nothing here: with a sloppy quorum reads and writes may meet on different nodes.',
      ko: 'DynamoDB와는 다른 시스템이에요. 느슨한 쿼럼에서는 읽기와 쓰기가 서로 다른 노드에 갈 수 있어서 R + W > N이어도 보장이 없어요.',
    },
    note: null,
    paper: 'PA/EL',
    sources: [
      {
        what: '(N, R, W) = (3, 2, 2) in several instances (DeCandia et al., SOSP 2007)',
        url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
        confirmed: true,
      },
      {
        what: 'sloppy quorum, vector clocks, read repair after the answer (same paper, remembered); handoff, Merkle tree period and failure detection are our assumption',
        url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
        confirmed: false,
      },
      ABADI,
    ],
  },
  {
    id: 'riak-siblings',
    title: 'Riak KV, default quorums, allow_mult true',
    operation: 'writes and reads of a bucket that keeps siblings',
    protocol: RIAK_PROTOCOL,
    caveat: {
      en: 'Nothing acknowledged vanishes, but a read can return several values and the application has to merge them.',
      ko: '성공 응답을 받은 값은 사라지지 않아요. 대신 읽을 때 값이 여럿 올 수 있고 애플리케이션이 합쳐야 해요.',
    },
    note: 'AP',
    paper: 'PA/EL',
    sources: [...RIAK_SOURCES, ABADI],
  },
  {
    id: 'riak-lww',
    title: 'Riak KV, default quorums, allow_mult false',
    operation: 'writes and reads of a bucket without siblings',
    protocol: { ...RIAK_PROTOCOL, resolve: 'lww' },
    caveat: {
      en: 'Simpler reads, paid for with acknowledged writes that vanish when two clients write at once. The default bucket type works like this.',
      ko: '읽기는 단순해지지만, 두 클라이언트가 동시에 쓰면 성공 응답을 받은 값도 사라져요. 기본 버킷 타입이 이렇게 동작해요.',
    },
    note: 'AP',
    paper: null,
    sources: RIAK_SOURCES,
  },
];

const DYNAMODB_PROTOCOL: RaftSpec = {
  kind: 'raft',
  heartbeat: 100 * MILLISECONDS,
  election: 1 * SECONDS,
  preVote: true,
  checkQuorum: true,
  reads: 'serializable',
  fsync: 1 * MILLISECONDS,
  sessionReads: false,
  commitWait: 0,
};

const DYNAMODB_SOURCES: readonly Source[] = [
  {
    what: 'eventually consistent reads by default, strongly consistent ones on request',
    url: 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/HowItWorks.ReadConsistency.html',
    confirmed: true,
  },
  {
    what: 'Multi-Paxos group; writes and strong reads at a leader that holds a lease, other reads at any replica (Elhemali et al., USENIX ATC 2022)',
    url: 'https://www.usenix.org/conference/atc22/presentation/elhemali',
    confirmed: true,
  },
  {
    what: 'heartbeat, election and disk sync: not published, our assumption',
    url: 'https://www.usenix.org/conference/atc22/presentation/elhemali',
    confirmed: false,
  },
];

export const DYNAMODB: readonly Preset[] = [
  {
    id: 'dynamodb-default',
    title: 'DynamoDB, one region, default reads',
    operation: 'writes; eventually consistent reads',
    protocol: DYNAMODB_PROTOCOL,
    caveat: {
      en: 'Not Dynamo: a leader orders all writes. Three replicas in the real service; timings are not published.',
      ko: 'Dynamo와 달리 리더가 모든 쓰기의 순서를 정해요. 실제 서비스는 복제본이 셋이고, 시간 값은 공개되지 않았어요.',
    },
    note: 'AP',
    paper: null,
    sources: DYNAMODB_SOURCES,
  },
  {
    id: 'dynamodb-consistent',
    title: 'DynamoDB, one region, ConsistentRead',
    operation: 'writes; strongly consistent reads',
    protocol: { ...DYNAMODB_PROTOCOL, reads: 'lease' },
    caveat: {
      en: 'The same table as with default reads: one flag on one request moves it from stale reads to refused ones.',
      ko: '기본 읽기와 같은 테이블이에요. 요청에 옵션 하나를 붙이면 옛 값 대신 거절이 돌아와요.',
    },
    note: 'AP',
    paper: null,
    sources: DYNAMODB_SOURCES,
  },
  {
    id: 'dynamodb-global',
    title: 'DynamoDB global table, eventual consistency',
    operation: 'writes and reads in any region',
    protocol: { kind: 'multiMaster', syncEvery: 1 * SECONDS, merge: 'lww' },
    caveat: {
      en: 'Of two concurrent writes in two regions one vanishes, although both were acknowledged. Each region counts as one node here.',
      ko: '두 리전에서 동시에 쓰면 둘 다 성공 응답을 받아도 하나는 사라져요. 여기서는 리전 하나를 노드 하나로 봐요.',
    },
    note: 'AP',
    paper: null,
    sources: [
      {
        what: 'any replica takes writes, replication to the other regions in the background',
        url: 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/V2globaltables_HowItWorks.html',
        confirmed: true,
      },
      {
        what: 'last writer wins between concurrent updates, usually replicated within a second',
        url: 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/globaltables_HowItWorks.html',
        confirmed: true,
      },
    ],
  },
];

export const COUCHDB: readonly Preset[] = [
  {
    id: 'couchdb',
    title: 'CouchDB, continuous replication between databases',
    operation: 'writes and reads at the local database',
    protocol: { kind: 'multiMaster', syncEvery: 500 * MILLISECONDS, merge: 'revTree' },
    caveat: {
      en: 'All databases pick the same winner without asking each other; losers stay as conflicts until somebody resolves them. Inside one CouchDB cluster quorums are used instead.',
      ko: '데이터베이스끼리 묻지 않아도 모두 같은 승자를 골라요. 진 값은 누가 정리할 때까지 충돌로 남아요. 한 CouchDB 클러스터 안에서는 대신 쿼럼을 써요.',
    },
    note: 'AP',
    paper: null,
    sources: [
      {
        what: 'winner: longest revision history, then the highest revision id',
        url: 'http://guide.couchdb.org/draft/conflicts.html',
        confirmed: true,
      },
      {
        what: 'conflicting revisions are kept on both sides',
        url: 'https://docs.couchdb.org/en/stable/replication/conflicts.html',
        confirmed: true,
      },
      {
        what: 'a round each 500 ms is our assumption; real replication follows the changes feed',
        url: 'https://docs.couchdb.org/en/stable/replication/intro.html',
        confirmed: false,
      },
    ],
  },
];
