/** Presets for Cassandra, Dynamo, Riak, DynamoDB and CouchDB. */

import type { LeaderlessSpec, RaftSpec } from '../../kube/config/consistencySpec';
import {
  ABADI_SOURCE,
  HOURS,
  MILLISECONDS,
  type PresetSource,
  SECONDS,
  type StorePreset,
} from './types';

const CASSANDRA_PROTOCOL: LeaderlessSpec = {
  kind: 'leaderless',
  n: 3,
  r: 1,
  w: 1,
  sloppy: false,
  hintReplay: 10 * SECONDS,
  hintWindow: 3 * HOURS,
  // At ONE a single replica is read, so there is nothing to compare or repair.
  readRepair: 'off',
  antiEntropy: null,
  resolve: 'lww',
  detector: 18_400 * MILLISECONDS,
};

const CASSANDRA_SOURCES: readonly PresetSource[] = [
  {
    what: 'hinted handoff on, window 3 h',
    url: 'https://github.com/apache/cassandra/blob/trunk/conf/cassandra.yaml',
    confirmed: true,
  },
  {
    what: 'commitlog_sync periodic: a write is answered before the commit log is synced',
    url: 'https://cwiki.apache.org/confluence/display/CASSANDRA2/ArchitectureCommitLog',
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

export const CASSANDRA_PRESETS: readonly StorePreset[] = [
  {
    id: 'cassandra-one',
    title: 'Cassandra, RF 3, ONE',
    operation: 'writes and reads at consistency level ONE',
    protocol: CASSANDRA_PROTOCOL,
    syncsLater: true,
    note: 'AP',
    paper: 'PA/EL',
    sources: [
      ...CASSANDRA_SOURCES,
      {
        what: 'the DataStax C/C++ driver uses LOCAL_ONE by default',
        url: 'https://docs.datastax.com/en/developer/cpp-driver/2.9/topics/basics/consistency',
        confirmed: true,
      },
      ABADI_SOURCE,
    ],
  },
  {
    id: 'cassandra-quorum',
    title: 'Cassandra, RF 3, QUORUM',
    operation: 'writes and reads at consistency level QUORUM',
    protocol: { ...CASSANDRA_PROTOCOL, r: 2, w: 2, readRepair: 'blocking' },
    syncsLater: true,
    note: 'AP',
    paper: null,
    sources: CASSANDRA_SOURCES,
  },
];

/** Hints never expire in the Dynamo paper or in Riak. A year is longer than any run. */
const UNLIMITED_HINT_WINDOW = 365 * 24 * HOURS;

const RIAK_PROTOCOL: LeaderlessSpec = {
  kind: 'leaderless',
  n: 3,
  r: 2,
  w: 2,
  sloppy: true,
  hintReplay: 60 * SECONDS,
  hintWindow: UNLIMITED_HINT_WINDOW,
  readRepair: 'async',
  antiEntropy: 15 * SECONDS,
  resolve: 'versionVector',
  detector: 1 * SECONDS,
};

const RIAK_SOURCES: readonly PresetSource[] = [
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
    what: 'bitcask.sync.strategy none: a power cut loses what the operating system has not flushed',
    url: 'https://hex.pm/packages/bitcask/2.0.2/files/priv/bitcask.schema',
    confirmed: true,
  },
  {
    what: 'allow_mult false only for the default bucket type, handoff after 60 s of rest, anti-entropy tick 15 s (remembered); failure detection after 1 s is our assumption, a silent cut can take a minute',
    url: 'https://docs.riak.com/riak/kv/latest/configuring/reference/',
    confirmed: false,
  },
];

export const DYNAMO_PRESETS: readonly StorePreset[] = [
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
      ABADI_SOURCE,
    ],
  },
  {
    id: 'riak-siblings',
    title: 'Riak KV, default quorums, allow_mult true',
    operation: 'writes and reads of a bucket that keeps siblings',
    protocol: RIAK_PROTOCOL,
    syncsLater: true,
    note: 'AP',
    paper: 'PA/EL',
    sources: [...RIAK_SOURCES, ABADI_SOURCE],
  },
  {
    id: 'riak-lww',
    title: 'Riak KV, default quorums, allow_mult false',
    operation: 'writes and reads of a bucket without siblings',
    protocol: { ...RIAK_PROTOCOL, resolve: 'lww' },
    syncsLater: true,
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

const DYNAMODB_SOURCES: readonly PresetSource[] = [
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

export const DYNAMODB_PRESETS: readonly StorePreset[] = [
  {
    id: 'dynamodb-default',
    title: 'DynamoDB, one region, default reads',
    operation: 'writes; eventually consistent reads',
    protocol: DYNAMODB_PROTOCOL,
    note: 'AP',
    paper: null,
    sources: DYNAMODB_SOURCES,
  },
  {
    id: 'dynamodb-consistent',
    title: 'DynamoDB, one region, ConsistentRead',
    operation: 'writes; strongly consistent reads',
    protocol: { ...DYNAMODB_PROTOCOL, reads: 'lease' },
    note: 'AP',
    paper: null,
    sources: DYNAMODB_SOURCES,
  },
  {
    id: 'dynamodb-global',
    title: 'DynamoDB global table, eventual consistency',
    operation: 'writes and reads in any region',
    protocol: { kind: 'multiMaster', syncEvery: 1 * SECONDS, merge: 'lww' },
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

export const COUCHDB_PRESETS: readonly StorePreset[] = [
  {
    id: 'couchdb',
    title: 'CouchDB, continuous replication between databases',
    operation: 'writes and reads at the local database',
    protocol: { kind: 'multiMaster', syncEvery: 500 * MILLISECONDS, merge: 'revTree' },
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
