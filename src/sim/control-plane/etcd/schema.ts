import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import type { Version } from '../../kube/api/release';
import type { EtcdSpec } from '../../kube/config/etcdSpec';
import { integer, latency, name, positiveDuration } from '../../kube/config/valueSchemas';
import {
  getDefaultSnapshotCount,
  getKubeadmEtcdVersion,
  hasEtcdChange,
  NEWEST_ETCD_MINOR,
  parseEtcdVersion,
  toEtcdRelease,
} from '../../kube/etcd-api/release';
import { DEFAULT_QUOTA_BYTES } from './kv/dbSize';

/**
 * Scenario schema of the etcd cluster. Defaults that depend on the preset are filled in by
 * `toEtcdSpec`.
 */
const ticks = integer(1, 500);

const members = v.pipe(
  v.union(
    [integer(1, 9), v.pipe(v.array(name), v.minLength(1), v.maxLength(9))],
    'write the number of members (1 to 9), or their names: [e1, e2, e3]',
  ),
  v.transform((value) =>
    typeof value === 'number' ? Array.from({ length: value }, (_, i) => `e${i + 1}`) : value,
  ),
  v.check((names) => new Set(names).size === names.length, 'give every member a unique name'),
);

const VERSION_HELP = 'write etcd 3.4 or a later release, such as 3.6.8';

/** A document's `etcdVersion`. YAML reads an unquoted `3.6` as a number. */
export const etcdVersionSchema = v.pipe(
  v.union([v.string(), v.number()], VERSION_HELP),
  v.check((input) => parseEtcdVersion(String(input)) !== null, VERSION_HELP),
  v.transform((input) => parseEtcdVersion(String(input)) ?? undefined),
);

export const etcd = v.strictObject({
  preset: v.optional(
    v.picklist(
      ['etcd-3.6', 'etcd-3.5.30', 'etcd-3.5', 'etcd-3.4', 'paper'],
      'write etcd-3.6, etcd-3.5.30, etcd-3.5, etcd-3.4 or paper',
    ),
  ),
  members: v.optional(members, 3),
  learners: v.optional(v.pipe(v.array(name), v.maxLength(4)), []),
  heartbeat: v.optional(positiveDuration),
  tick: v.optional(positiveDuration),
  election: v.optional(positiveDuration),
  timeoutTicks: v.optional(
    v.pipe(
      v.strictObject({ min: ticks, max: ticks }),
      v.check(({ min, max }) => min <= max, 'write a min that is not above max'),
    ),
  ),
  fsync: v.optional(latency, '1ms'),
  batch: v.optional(v.boolean('write true or false')),
  preVote: v.optional(v.boolean('write true or false')),
  checkQuorum: v.optional(v.boolean('write true or false')),
  readOnly: v.optional(v.picklist(['safe', 'lease'], 'write safe or lease'), 'safe'),
  initialElectionTickAdvance: v.optional(v.boolean('write true or false')),
  rules: v.optional(
    v.strictObject({
      ownTermCommit: v.optional(v.boolean(), true),
      oneVotePerTerm: v.optional(v.boolean(), true),
      persistBeforeAnswer: v.optional(v.boolean(), true),
    }),
    {},
  ),
  maxSizePerMessage: v.optional(integer(0, 1_073_741_824)),
  snapshotCount: v.optional(integer(1, 10_000_000)),
  quota: v.optional(integer(32 * 1024, 8 * 1024 ** 3), DEFAULT_QUOTA_BYTES),
  snapshotCatchUp: v.optional(integer(0, 10_000_000)),
  strictReconfigCheck: v.optional(v.boolean('write true or false')),
  autoCompaction: v.optional(
    v.variant(
      'mode',
      [
        v.strictObject({
          mode: v.literal('periodic'),
          retention: v.pipe(
            positiveDuration,
            v.check((micros) => micros >= 1_000_000, 'write 1s or more'),
          ),
        }),
        v.strictObject({ mode: v.literal('revision'), retention: integer(1, 1_000_000_000) }),
      ],
      'write periodic or revision',
    ),
  ),
  history: v.optional(
    v.pipe(
      v.array(v.strictObject({ term: integer(1, 1_000_000), entries: integer(1, 100_000) })),
      v.maxLength(100),
    ),
    [],
  ),
  compacted: v.optional(integer(0, 100_000), 0),
});

/**
 * Defaults that the schema leaves open, by preset. etcd presets: --heartbeat-interval 100 ms,
 * --election-timeout 1000 ms (server/embed/config.go). The `paper` preset uses the values of the
 * reference workload W.
 */
const ETCD_DEFAULTS = {
  tick: 100_000,
  heartbeatTicks: 1,
  electionTicks: 10,
  preVote: true,
  checkQuorum: true,
  initialElectionTickAdvance: true,
} as const;
const ETCD_PRESETS = {
  'etcd-3.6': ETCD_DEFAULTS,
  'etcd-3.5.30': ETCD_DEFAULTS,
  'etcd-3.5': ETCD_DEFAULTS,
  'etcd-3.4': { ...ETCD_DEFAULTS, preVote: false },
  paper: {
    tick: 10_000,
    heartbeatTicks: 5,
    electionTicks: 10,
    preVote: false,
    checkQuorum: false,
    initialElectionTickAdvance: false,
  },
} as const;

/** etcd: the entries kept behind a snapshot (server/etcdserver/server.go). */
const SNAPSHOT_CATCH_UP = 5_000;

/** etcd: maxSizePerMsg, 1 MiB (server/etcdserver/raft.go). */
const MAX_SIZE_PER_MESSAGE = 1024 * 1024;

type RawEtcd = InferOutput<typeof etcd>;

/** The releases that a document names. */
interface DocumentVersions {
  readonly etcdVersion?: Version | undefined;
  readonly kubeVersion?: Version;
}

/** `etcdVersion` comes first, then the preset, then the etcd that kubeadm installs. */
function selectVersion({ preset }: RawEtcd, { etcdVersion, kubeVersion }: DocumentVersions) {
  if (etcdVersion !== undefined) return etcdVersion;
  if (preset !== undefined) return preset === 'etcd-3.6' ? parseEtcdVersion('3.6') : null;
  return (kubeVersion && getKubeadmEtcdVersion(kubeVersion)) ?? null;
}

export function toEtcdSpec(raw: RawEtcd, versions: DocumentVersions = {}): EtcdSpec {
  const version = selectVersion(raw, versions);
  const release = version === null ? '3.5' : toEtcdRelease(version);
  const presetName =
    raw.preset ?? (hasEtcdChange(release, 'etcdPreVote') ? 'etcd-3.5' : 'etcd-3.4');
  const isUnknown = (versions.etcdVersion?.minor ?? 0) > NEWEST_ETCD_MINOR;
  const preset = ETCD_PRESETS[presetName];
  const heartbeat = raw.heartbeat ?? preset.tick * preset.heartbeatTicks;
  // etcd ticks once per heartbeat interval; the `paper` preset ticks more often.
  const tick =
    raw.tick ?? (raw.heartbeat === undefined ? preset.tick : heartbeat / preset.heartbeatTicks);
  const electionTicks =
    raw.election === undefined ? preset.electionTicks : Math.round(raw.election / tick);
  const snapshotCount = raw.snapshotCount ?? getDefaultSnapshotCount(release);
  return {
    preset: presetName,
    ...(version !== null && { release }),
    ...(isUnknown && { unknownRelease: `3.${version?.minor}.${version?.patch}` as const }),
    members: raw.members,
    learners: raw.learners,
    tick,
    heartbeatTicks: Math.max(1, Math.round(heartbeat / tick)),
    electionTicks,
    timeoutTicks: raw.timeoutTicks ?? { min: electionTicks, max: 2 * electionTicks - 1 },
    fsync: raw.fsync,
    ...(raw.batch !== undefined && { batch: raw.batch }),
    preVote: raw.preVote ?? preset.preVote,
    checkQuorum: raw.checkQuorum ?? preset.checkQuorum,
    readOnly: raw.readOnly,
    initialElectionTickAdvance: raw.initialElectionTickAdvance ?? preset.initialElectionTickAdvance,
    rules: raw.rules,
    maxSizePerMessage: raw.maxSizePerMessage ?? MAX_SIZE_PER_MESSAGE,
    snapshotCount,
    quota: raw.quota,
    strictReconfigCheck: raw.strictReconfigCheck ?? raw.preset !== 'paper',
    autoCompaction: raw.autoCompaction ?? null,
    snapshotCatchUp: raw.snapshotCatchUp ?? Math.min(SNAPSHOT_CATCH_UP, snapshotCount),
    history: raw.history,
    compacted: raw.compacted,
  };
}
