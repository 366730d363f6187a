/** Presets for relational databases, CockroachDB, Spanner, HBase and VoltDB. */

import type { Primary2pcSpec, PrimarySpec } from '../../kube/config/consistencySpec';
import { ABADI_SOURCE, MILLISECONDS, type PresetSource, SECONDS, type StorePreset } from './types';

/**
 * No replica is ever promoted, so only `w` and `reads` matter. The durations are PostgreSQL's and
 * MySQL's own.
 */
const ASYNC_REPLICATION: PrimarySpec = {
  kind: 'primary',
  failover: 'none',
  w: 1,
  reads: 'any',
  heartbeat: 10 * SECONDS,
  election: 60 * SECONDS,
  downAfter: 60 * SECONDS,
  minReplicas: 0,
  maxLag: 10 * SECONDS,
  session: null,
  syncCommit: true,
};

export const RELATIONAL_PRESETS: readonly StorePreset[] = [
  {
    id: 'rdbms-single',
    title: 'Relational database, one server',
    operation: 'writes and reads at the one server',
    protocol: { kind: 'single' },
    note: 'CA',
    paper: null,
    sources: [
      {
        what: 'CAP is stated for a replicated atomic object (Gilbert and Lynch, 2002; remembered)',
        url: 'https://dl.acm.org/doi/10.1145/564585.564601',
        confirmed: false,
      },
    ],
  },
  {
    id: 'rdbms-2pc',
    title: 'Relational database, two-phase commit to all replicas',
    operation: 'writes at the primary; local reads',
    protocol: {
      kind: 'primary2pc',
      prepareTimeout: 500 * MILLISECONDS,
      heuristic: false,
      evenSplit: 'halt',
      fencing: false,
    },
    note: 'CA',
    paper: null,
    sources: [
      {
        what: 'a prepared transaction keeps its locks until it is committed or rolled back (remembered)',
        url: 'https://www.postgresql.org/docs/current/sql-prepare-transaction.html',
        confirmed: false,
      },
      {
        what: 'vote timeout 500 ms: our assumption, below the clients’ patience',
        url: 'https://www.postgresql.org/docs/current/sql-prepare-transaction.html',
        confirmed: false,
      },
    ],
  },
  {
    id: 'postgresql-async',
    title: 'PostgreSQL, streaming replication (asynchronous by default)',
    operation: 'writes at the primary; reads at any standby',
    protocol: ASYNC_REPLICATION,
    note: 'CA',
    paper: null,
    sources: [
      {
        what: 'streaming replication is asynchronous by default',
        url: 'https://www.postgresql.org/docs/current/warm-standby.html',
        confirmed: true,
      },
      {
        what: 'standby reports each 10 s, sender gives up after 60 s (remembered)',
        url: 'https://www.postgresql.org/docs/current/runtime-config-replication.html',
        confirmed: false,
      },
      {
        what: 'synchronous_commit on: a commit waits for the local disk',
        url: 'https://www.postgresql.org/docs/current/runtime-config-wal.html',
        confirmed: true,
      },
    ],
  },
  {
    id: 'postgresql-sync',
    title: 'PostgreSQL, synchronous_standby_names with one standby',
    operation: 'writes at the primary; reads at the primary',
    protocol: { ...ASYNC_REPLICATION, w: 2, reads: 'primary' },
    note: 'CA',
    paper: null,
    sources: [
      {
        what: 'commits wait until the named standbys confirm; ANY num_sync (names)',
        url: 'https://www.postgresql.org/docs/current/runtime-config-replication.html',
        confirmed: true,
      },
      {
        what: 'a commit that waits for a standby counts as committed once the primary has restarted',
        url: 'https://www.postgresql.org/docs/current/warm-standby.html',
        confirmed: true,
      },
    ],
  },
  {
    id: 'mysql-async',
    title: 'MySQL, replication with defaults (asynchronous)',
    operation: 'writes and reads at the source',
    protocol: { ...ASYNC_REPLICATION, reads: 'primary' },
    note: 'CA',
    paper: null,
    sources: [
      {
        what: 'rpl_semi_sync_source_enabled off, rpl_semi_sync_source_timeout 10 s, then asynchronous again',
        url: 'https://dev.mysql.com/doc/refman/8.4/en/replication-semisync-interface.html',
        confirmed: true,
      },
      {
        what: 'innodb_flush_log_at_trx_commit 1: a commit waits for the local disk (remembered)',
        url: 'https://dev.mysql.com/doc/refman/8.4/en/innodb-parameters.html',
        confirmed: false,
      },
    ],
  },
];

/**
 * One range (CockroachDB) or one split (Spanner): a single consensus group, without transactions
 * across groups.
 */
export const RANGE_PRESETS: readonly StorePreset[] = [
  {
    id: 'cockroachdb',
    title: 'CockroachDB, one range',
    operation: 'single-key writes; reads at the leaseholder',
    protocol: {
      kind: 'raft',
      heartbeat: 1 * SECONDS,
      election: 2 * SECONDS,
      preVote: true,
      checkQuorum: true,
      reads: 'lease',
      fsync: 1 * MILLISECONDS,
      sessionReads: false,
      commitWait: 0,
    },
    note: null,
    paper: null,
    sources: [
      {
        what: 'tick 500 ms, heartbeat each 2 ticks, election timeout 4 ticks times 1 to 2, check-quorum with pre-vote, range lease 6 s',
        url: 'https://github.com/cockroachdb/cockroach/blob/master/pkg/base/config.go',
        confirmed: true,
      },
      {
        what: 'since 25.2 the Raft leader is the leaseholder, except during lease transfers',
        url: 'https://github.com/cockroachdb/docs/blob/main/src/current/_includes/v25.2/leader-leases-intro.md',
        confirmed: true,
      },
      {
        what: 'reads at the leaseholder without a quorum round (remembered); a disk sync of 1 ms is our assumption',
        url: 'https://www.cockroachlabs.com/docs/stable/architecture/replication-layer',
        confirmed: false,
      },
    ],
  },
  {
    id: 'spanner',
    title: 'Spanner, one split',
    operation: 'single-key writes with commit wait; strong reads at the leader',
    protocol: {
      kind: 'raft',
      heartbeat: 1 * SECONDS,
      election: 10 * SECONDS,
      preVote: true,
      checkQuorum: true,
      reads: 'lease',
      fsync: 1 * MILLISECONDS,
      sessionReads: false,
      commitWait: 8 * MILLISECONDS,
    },
    note: null,
    paper: null,
    sources: [
      {
        what: 'leader leases of 10 s by default (Corbett et al., OSDI 2012, 4.1.1)',
        url: 'https://research.google/pubs/spanner-googles-globally-distributed-database-2/',
        confirmed: true,
      },
      {
        what: 'clock uncertainty about 4 ms on average, commit wait at least twice that (same paper, read in summaries only)',
        url: 'https://research.google/pubs/spanner-googles-globally-distributed-database-2/',
        confirmed: false,
      },
      {
        what: 'heartbeat and disk sync: not published, our assumption',
        url: 'https://cloud.google.com/spanner/docs/replication',
        confirmed: false,
      },
    ],
  },
];

export const HBASE_PRESETS: readonly StorePreset[] = [
  {
    id: 'hbase',
    title: 'HBase, one region, no read replicas',
    operation: 'single-row writes and reads at the region server',
    protocol: {
      kind: 'primary',
      failover: 'sentinel',
      w: 'majority',
      reads: 'primary',
      heartbeat: 3 * SECONDS,
      election: 10 * SECONDS,
      downAfter: 90 * SECONDS,
      minReplicas: 0,
      maxLag: 10 * SECONDS,
      session: 90 * SECONDS,
    },
    syncsLater: true,
    note: 'CP',
    paper: 'PC/EC',
    sources: [
      {
        what: 'zookeeper.session.timeout 90 s; an ensemble that HBase does not manage caps it, at 40 s by default',
        url: 'https://github.com/apache/hbase/blob/master/hbase-common/src/main/resources/hbase-default.xml',
        confirmed: true,
      },
      {
        what: 'report of a region server each 3 s (remembered); the log as a majority write is our simplification',
        url: 'https://hbase.apache.org/book.html',
        confirmed: false,
      },
      {
        what: 'the log uses hflush, and not hsync, which would wait for the disks',
        url: 'https://issues.apache.org/jira/browse/HBASE-13529',
        confirmed: true,
      },
      ABADI_SOURCE,
    ],
  },
];

const VOLTDB_PROTOCOL: Primary2pcSpec = {
  kind: 'primary2pc',
  prepareTimeout: 90 * SECONDS,
  heuristic: false,
  evenSplit: 'lowest',
  fencing: true,
};

const VOLTDB_SOURCES: readonly PresetSource[] = [
  {
    what: 'a minority stops; of two halves the one with the lowest host id goes on (makePPDDecision)',
    url: 'https://github.com/VoltDB/voltdb/blob/master/src/frontend/org/voltcore/messaging/HostMessenger.java',
    confirmed: true,
  },
  {
    what: 'heartbeat timeout 90 s (DEFAULT_HEARTBEAT_TIMEOUT_SECONDS)',
    url: 'https://github.com/VoltDB/voltdb/blob/master/src/frontend/org/voltcore/common/Constants.java',
    confirmed: true,
  },
  {
    what: 'k-safety and what a network partition does to it',
    url: 'https://docs.voltactivedata.com/UsingVoltDB/KsafeNetPart.php',
    confirmed: true,
  },
  {
    what: 'command logging is asynchronous by default (remembered)',
    url: 'https://docs.voltactivedata.com/UsingVoltDB/',
    confirmed: false,
  },
  {
    what: 'synchronous replication as two-phase commit with local reads: our simplification',
    url: 'https://docs.voltactivedata.com/UsingVoltDB/KsafeNetPart.php',
    confirmed: false,
  },
  ABADI_SOURCE,
];

export const VOLTDB_PRESETS: readonly StorePreset[] = [
  {
    id: 'voltdb',
    title: 'VoltDB, K-safety, partition detection, heartbeat timeout 90 s',
    operation: 'single-partition writes; reads at one replica',
    protocol: VOLTDB_PROTOCOL,
    syncsLater: true,
    note: null,
    paper: 'PC/EC',
    sources: VOLTDB_SOURCES,
  },
  {
    id: 'voltdb-2s',
    title: 'VoltDB, K-safety, partition detection, heartbeat timeout 2 s',
    operation: 'single-partition writes; reads at one replica',
    protocol: { ...VOLTDB_PROTOCOL, prepareTimeout: 2 * SECONDS },
    syncsLater: true,
    note: null,
    paper: 'PC/EC',
    sources: VOLTDB_SOURCES,
  },
];
