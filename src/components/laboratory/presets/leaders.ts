import type { PrimarySpec, RaftSpec } from '../types';
import { ABADI, MILLISECONDS, type Preset, SECONDS, type Source } from './types';

const ETCD_PROTOCOL: RaftSpec = {
  kind: 'raft',
  heartbeat: 100 * MILLISECONDS,
  election: 1000 * MILLISECONDS,
  preVote: true,
  checkQuorum: true,
  reads: 'linearizable',
  fsync: 1 * MILLISECONDS,
  sessionReads: false,
  commitWait: 0,
};

const ETCD_SOURCES: readonly Source[] = [
  {
    what: 'heartbeat 100 ms, election timeout 1000 ms',
    url: 'https://etcd.io/docs/v3.5/tuning/',
    confirmed: true,
  },
  {
    what: 'strict serializability of KV calls by default; serializable reads as an option',
    url: 'https://etcd.io/docs/v3.5/learning/api_guarantees/',
    confirmed: true,
  },
  {
    what: 'pre-vote and check-quorum on (remembered); a disk sync of 1 ms is our assumption',
    url: 'https://etcd.io/docs/v3.5/op-guide/configuration/',
    confirmed: false,
  },
];

export const ETCD: readonly Preset[] = [
  {
    id: 'etcd-linearizable',
    title: 'etcd, linearizable reads (default)',
    operation: 'writes; reads as they come by default',
    protocol: ETCD_PROTOCOL,
    caveat: {
      en: 'The side without a majority gets errors. Serializable reads are an option and may be stale.',
      ko: '과반수를 잃은 쪽은 오류를 받아요. 직렬화 가능 읽기는 선택 사항이고 옛 값을 돌려줄 수 있어요.',
    },
    note: 'CP',
    paper: null,
    sources: ETCD_SOURCES,
  },
  {
    id: 'etcd-serializable',
    title: 'etcd, serializable reads',
    operation: 'writes; reads with the serializable option',
    protocol: { ...ETCD_PROTOCOL, reads: 'serializable' },
    caveat: {
      en: 'Every member answers reads by itself, also when it is cut off: available, fast and possibly stale.',
      ko: '끊긴 멤버도 읽기에는 혼자 답해요. 늘 빠르게 답하지만 옛 값일 수 있어요.',
    },
    note: 'CP',
    paper: null,
    sources: ETCD_SOURCES,
  },
];

export const ZOOKEEPER: readonly Preset[] = [
  {
    id: 'zookeeper',
    title: 'ZooKeeper, plain reads',
    operation: 'writes; reads without sync',
    protocol: {
      kind: 'raft',
      heartbeat: 1 * SECONDS,
      election: 10 * SECONDS,
      preVote: false,
      checkQuorum: true,
      reads: 'serializable',
      fsync: 1 * MILLISECONDS,
      sessionReads: true,
      commitWait: 0,
    },
    caveat: {
      en: 'Writes are linearizable. Reads are local: one client never goes back in time, but may lag behind others. Zab is modelled as Raft, and a real server without a quorum soon stops serving reads too.',
      ko: '쓰기는 선형화 가능해요. 읽기는 접속한 서버가 답해서, 한 클라이언트의 시간이 거꾸로 가지는 않지만 남보다 뒤처질 수 있어요. Zab을 Raft로 본떴고, 실제 서버는 쿼럼을 잃으면 곧 읽기도 멈춰요.',
    },
    note: null,
    paper: null,
    sources: [
      {
        what: 'sequential consistency, single system image (a client never sees an older view), reads may be old',
        url: 'https://zookeeper.apache.org/doc/r3.10.0/developer/programmers-guide/consistency-guarantees/',
        confirmed: true,
      },
      {
        what: 'tickTime 2000 ms and syncLimit 5, so that a follower gives its leader up after 10 s',
        url: 'https://github.com/apache/zookeeper/blob/master/conf/zoo_sample.cfg',
        confirmed: true,
      },
      {
        what: 'the leader pings twice in a tick (remembered); a disk sync of 1 ms is our assumption',
        url: 'https://zookeeper.apache.org/doc/current/zookeeperInternals.html',
        confirmed: false,
      },
    ],
  },
];

const MONGODB_PROTOCOL: PrimarySpec = {
  kind: 'primary',
  failover: 'quorumElection',
  w: 'majority',
  reads: 'primary',
  heartbeat: 2 * SECONDS,
  election: 10 * SECONDS,
  downAfter: 10 * SECONDS,
  minReplicas: 0,
  maxLag: 10 * SECONDS,
  session: null,
};

const MONGODB_ELECTIONS: Source = {
  what: 'heartbeat each 2 s, electionTimeoutMillis 10 s',
  url: 'https://www.mongodb.com/docs/manual/core/replica-set-elections/',
  confirmed: true,
};
const MONGODB_DEFAULTS: Source = {
  what: 'default read concern local; default write concern majority since 5.0, but 1 if there are arbiters and no more data-bearing voters than a majority',
  url: 'https://www.mongodb.com/docs/manual/reference/mongodb-defaults/',
  confirmed: true,
};

export const MONGODB: readonly Preset[] = [
  {
    id: 'mongodb-4',
    title: 'MongoDB up to 4.4, defaults',
    operation: 'writes with w 1; reads with read concern local at the primary',
    protocol: { ...MONGODB_PROTOCOL, w: 1 },
    caveat: {
      en: 'A primary that is cut off acknowledges writes until it steps down; they are rolled back later. Called CP, yet neither C nor A in that window.',
      ko: '끊긴 프라이머리는 물러날 때까지 쓰기에 성공이라 답하고, 그 값은 나중에 되돌려져요. CP라고 부르지만 그동안은 C도 A도 아니에요.',
    },
    note: 'CP',
    paper: 'PA/EC',
    sources: [
      MONGODB_ELECTIONS,
      {
        what: 'default write concern 1 before 5.0 (remembered)',
        url: 'https://www.mongodb.com/docs/v4.4/reference/write-concern/',
        confirmed: false,
      },
      ABADI,
    ],
  },
  {
    id: 'mongodb-5',
    title: 'MongoDB since 5.0, defaults',
    operation: 'writes with w majority; reads with read concern local at the primary',
    protocol: MONGODB_PROTOCOL,
    caveat: {
      en: 'Acknowledged writes survive. Reads may still show a write that is rolled back later. With some arbiter layouts the default is w 1 again.',
      ko: '성공한 쓰기는 살아남아요. 하지만 나중에 되돌려질 값을 읽을 수 있어요. 아비터 구성에 따라 기본값이 다시 w 1이 돼요.',
    },
    note: 'CP',
    paper: null,
    sources: [MONGODB_ELECTIONS, MONGODB_DEFAULTS],
  },
  {
    id: 'mongodb-linearizable',
    title: 'MongoDB, w majority, read concern linearizable',
    operation: 'writes with w majority; linearizable reads of one document',
    protocol: { ...MONGODB_PROTOCOL, reads: 'linearizable' },
    caveat: {
      en: 'For single documents, at the primary. A read costs a majority round and, without maxTimeMS, waits for ever when the majority is gone.',
      ko: '문서 하나를 프라이머리에서 읽을 때의 보장이에요. 읽을 때마다 과반수를 확인하고, maxTimeMS가 없으면 과반수를 잃었을 때 끝없이 기다려요.',
    },
    note: 'CP',
    paper: null,
    sources: [
      MONGODB_ELECTIONS,
      MONGODB_DEFAULTS,
      {
        what: 'linearizable read concern: primary only, one document, with majority writes',
        url: 'https://www.mongodb.com/docs/manual/reference/read-concern-linearizable/',
        confirmed: true,
      },
    ],
  },
];

const REDIS_PROTOCOL: PrimarySpec = {
  kind: 'primary',
  failover: 'sentinel',
  w: 1,
  reads: 'primary',
  heartbeat: 1 * SECONDS,
  election: 10 * SECONDS,
  downAfter: 30 * SECONDS,
  minReplicas: 0,
  maxLag: 10 * SECONDS,
  session: null,
};

const REDIS_SOURCES: readonly Source[] = [
  {
    what: 'down-after-milliseconds 30 s; a failover needs the quorum and a majority of the Sentinels',
    url: 'https://github.com/redis/redis/blob/unstable/sentinel.conf',
    confirmed: true,
  },
  {
    what: 'ping each second, Sentinel election timeout 10 s, failover timeout 3 min',
    url: 'https://github.com/redis/redis/blob/unstable/src/sentinel.c',
    confirmed: true,
  },
  {
    what: 'min-replicas-to-write 0 (off), min-replicas-max-lag 10 s',
    url: 'https://github.com/redis/redis/blob/unstable/redis.conf',
    confirmed: true,
  },
];

export const REDIS: readonly Preset[] = [
  {
    id: 'redis-sentinel',
    title: 'Redis with Sentinel, defaults',
    operation: 'writes and reads at the master',
    protocol: REDIS_PROTOCOL,
    caveat: {
      en: 'The old master serves its side for the whole cut, and all it took is thrown away after the heal. With 30 s nothing is promoted in a shorter cut.',
      ko: '옛 마스터는 끊긴 내내 자기 쪽 요청을 받고, 연결이 돌아오면 그 값은 모두 버려져요. 30초보다 짧게 끊기면 승격도 없어요.',
    },
    note: 'CP',
    paper: null,
    sources: REDIS_SOURCES,
  },
  {
    id: 'redis-sentinel-5s',
    title: 'Redis with Sentinel, down after 5 s',
    operation: 'writes and reads at the master',
    protocol: { ...REDIS_PROTOCOL, downAfter: 5 * SECONDS },
    caveat: {
      en: 'A shorter wait brings the other side back sooner; what the old master loses grows with the cut, as before.',
      ko: '빨리 판정하면 반대쪽이 일찍 살아나요. 옛 마스터가 잃는 값은 여전히 끊긴 시간만큼 늘어나요.',
    },
    note: 'CP',
    paper: null,
    sources: REDIS_SOURCES,
  },
  {
    id: 'redis-sentinel-fenced',
    title: 'Redis with Sentinel, min-replicas-to-write 1',
    operation: 'writes and reads at the master',
    protocol: { ...REDIS_PROTOCOL, downAfter: 5 * SECONDS, minReplicas: 1 },
    caveat: {
      en: 'A master without replicas stops taking writes after min-replicas-max-lag, so the loss is bounded, not zero. It goes on answering reads.',
      ko: '복제본을 잃은 마스터는 min-replicas-max-lag이 지나면 쓰기를 멈춰요. 손실이 줄 뿐 없어지지는 않고, 읽기는 계속 답해요.',
    },
    note: 'CP',
    paper: null,
    sources: REDIS_SOURCES,
  },
];

const PNUTS_SOURCES: readonly Source[] = [
  {
    what: 'record-level mastership, asynchronous propagation in order, per-record timeline (Cooper et al., VLDB 2008; read in a review)',
    url: 'https://www.vldb.org/pvldb/vol1/1454167.pdf',
    confirmed: false,
  },
  ABADI,
];

export const PNUTS: readonly Preset[] = [
  {
    id: 'pnuts-any',
    title: 'PNUTS, read-any',
    operation: 'writes at the record’s master; reads at the local replica',
    protocol: { kind: 'timeline', reads: 'any', mastership: 'fixed' },
    caveat: {
      en: 'A historic system. Reads may be old but follow one line of versions; during a cut only the master’s side can write, so the paper files it as PC/EL although reads are not linearizable.',
      ko: '지금은 쓰이지 않는 시스템이에요. 옛 값을 읽을 수는 있어도 버전은 한 줄로만 나아가요. 끊긴 동안은 마스터 쪽만 쓸 수 있어서, 읽기가 선형화 가능하지 않아도 논문은 PC/EL로 봐요.',
    },
    note: null,
    paper: 'PC/EL',
    sources: PNUTS_SOURCES,
  },
  {
    id: 'pnuts-latest',
    title: 'PNUTS, read-latest',
    operation: 'writes and reads at the record’s master',
    protocol: { kind: 'timeline', reads: 'latest', mastership: 'fixed' },
    caveat: {
      en: 'The same system asked for the newest version: every read travels to the master, and fails where it cannot be reached.',
      ko: '같은 시스템에 최신 버전을 달라고 하면 읽기마다 마스터까지 가야 하고, 닿지 못하면 실패해요.',
    },
    note: null,
    paper: null,
    sources: PNUTS_SOURCES,
  },
];
