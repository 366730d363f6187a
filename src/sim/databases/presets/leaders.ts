/** Presets for the leader-based stores etcd, ZooKeeper, MongoDB, Redis and PNUTS. */

import type { PrimarySpec, RaftSpec } from '../../kube/config/consistencySpec';
import { ABADI_SOURCE, MILLISECONDS, type PresetSource, SECONDS, type StorePreset } from './types';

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

const ETCD_SOURCES: readonly PresetSource[] = [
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

export const ETCD_PRESETS: readonly StorePreset[] = [
  {
    id: 'etcd-linearizable',
    title: 'etcd, linearizable reads (default)',
    operation: 'writes; reads as they come by default',
    protocol: ETCD_PROTOCOL,
    note: 'CP',
    paper: null,
    sources: ETCD_SOURCES,
  },
  {
    id: 'etcd-serializable',
    title: 'etcd, serializable reads',
    operation: 'writes; reads with the serializable option',
    protocol: { ...ETCD_PROTOCOL, reads: 'serializable' },
    note: 'CP',
    paper: null,
    sources: ETCD_SOURCES,
  },
];

export const ZOOKEEPER_PRESETS: readonly StorePreset[] = [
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

const MONGODB_ELECTIONS: PresetSource = {
  what: 'heartbeat each 2 s, electionTimeoutMillis 10 s',
  url: 'https://www.mongodb.com/docs/manual/core/replica-set-elections/',
  confirmed: true,
};
const MONGODB_DEFAULTS: PresetSource = {
  what: 'default read concern local; default write concern majority since 5.0, but 1 if there are arbiters and no more data-bearing voters than a majority',
  url: 'https://www.mongodb.com/docs/manual/reference/mongodb-defaults/',
  confirmed: true,
};

export const MONGODB_PRESETS: readonly StorePreset[] = [
  {
    id: 'mongodb-4',
    title: 'MongoDB up to 4.4, defaults',
    operation: 'writes with w 1; reads with read concern local at the primary',
    protocol: { ...MONGODB_PROTOCOL, w: 1 },
    syncsLater: true,
    note: 'CP',
    paper: 'PA/EC',
    sources: [
      MONGODB_ELECTIONS,
      {
        what: 'default write concern 1 before 5.0 (remembered)',
        url: 'https://www.mongodb.com/docs/v4.4/reference/write-concern/',
        confirmed: false,
      },
      {
        what: 'writes of the last 100 ms may not be in the journal yet',
        url: 'https://www.mongodb.com/docs/manual/tutorial/manage-journaling/',
        confirmed: true,
      },
      ABADI_SOURCE,
    ],
  },
  {
    id: 'mongodb-5',
    title: 'MongoDB since 5.0, defaults',
    operation: 'writes with w majority; reads with read concern local at the primary',
    protocol: MONGODB_PROTOCOL,
    note: 'CP',
    paper: null,
    sources: [
      MONGODB_ELECTIONS,
      MONGODB_DEFAULTS,
      {
        what: 'whatever the write concern, a local read can see a write before it is acknowledged',
        url: 'https://www.mongodb.com/docs/manual/core/read-isolation-consistency-recency/',
        confirmed: true,
      },
    ],
  },
  {
    id: 'mongodb-linearizable',
    title: 'MongoDB, w majority, read concern linearizable',
    operation: 'writes with w majority; linearizable reads of one document',
    protocol: { ...MONGODB_PROTOCOL, reads: 'linearizable' },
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
  inMemory: true,
};

const REDIS_SOURCES: readonly PresetSource[] = [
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
  {
    what: 'appendonly no; a snapshot after 3600 s and 1 change, 300 s and 100, or 60 s and 10000',
    url: 'https://github.com/redis/redis/blob/unstable/redis.conf',
    confirmed: true,
  },
];

export const REDIS_PRESETS: readonly StorePreset[] = [
  {
    id: 'redis-sentinel',
    title: 'Redis with Sentinel, defaults',
    operation: 'writes and reads at the master',
    protocol: REDIS_PROTOCOL,
    syncsLater: true,
    note: 'CP',
    paper: null,
    sources: REDIS_SOURCES,
  },
  {
    id: 'redis-sentinel-5s',
    title: 'Redis with Sentinel, down after 5 s',
    operation: 'writes and reads at the master',
    protocol: { ...REDIS_PROTOCOL, downAfter: 5 * SECONDS },
    syncsLater: true,
    note: 'CP',
    paper: null,
    sources: REDIS_SOURCES,
  },
  {
    id: 'redis-sentinel-fenced',
    title: 'Redis with Sentinel, min-replicas-to-write 1',
    operation: 'writes and reads at the master',
    protocol: { ...REDIS_PROTOCOL, downAfter: 5 * SECONDS, minReplicas: 1 },
    syncsLater: true,
    note: 'CP',
    paper: null,
    sources: REDIS_SOURCES,
  },
];

const PNUTS_SOURCES: readonly PresetSource[] = [
  {
    what: 'record-level mastership, asynchronous propagation in order, per-record timeline (Cooper et al., VLDB 2008; read in a review)',
    url: 'https://www.vldb.org/pvldb/vol1/1454167.pdf',
    confirmed: false,
  },
  ABADI_SOURCE,
];

export const PNUTS_PRESETS: readonly StorePreset[] = [
  {
    id: 'pnuts-any',
    title: 'PNUTS, read-any',
    operation: 'writes at the record’s master; reads at the local replica',
    protocol: { kind: 'timeline', reads: 'any', mastership: 'fixed' },
    note: null,
    paper: 'PC/EL',
    sources: PNUTS_SOURCES,
  },
  {
    id: 'pnuts-latest',
    title: 'PNUTS, read-latest',
    operation: 'writes and reads at the record’s master',
    protocol: { kind: 'timeline', reads: 'latest', mastership: 'fixed' },
    note: null,
    paper: null,
    sources: PNUTS_SOURCES,
  },
];
