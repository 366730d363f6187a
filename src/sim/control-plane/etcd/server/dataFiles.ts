/**
 * Snapshots and data directories as files of a machine. A store is too large for a text, so a file
 * only names data that a member's entity keeps. Copying or moving the file carries the name along.
 */

import * as v from 'valibot';
import type { FileTree } from '../../../kube/component-base/files';
import { formatPlaceholder } from '../../../kube/component-base/files';
import { isControlPlaneName } from '../../../kube/config/topology';

const sourceSchema = v.object({
  member: v.string(),
  /** The number of the start that wrote the data, or the name of a snapshot. */
  key: v.union([v.number(), v.string()]),
  /** The flags of `snapshot restore`, for a snapshot of a hand-built cluster. */
  restoreFlags: v.optional(v.record(v.string(), v.string())),
  /** What `snapshot restore` was told, for any other snapshot. */
  restore: v.optional(
    v.object({
      members: v.pipe(v.array(v.pipe(v.string(), v.check(isControlPlaneName))), v.nonEmpty()),
      token: v.string(),
      bump: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
    }),
  ),
});
export type DataSource = v.InferOutput<typeof sourceSchema>;

export const DATABASE_FILE = 'member/snap/db';
export const WAL_FILE = 'member/wal/0000000000000000-0000000000000000.wal';

/** etcd allocates a whole segment of its log in advance (wal.SegmentSizeBytes). */
const WAL_BYTES = 64_000_000;
const EMPTY_DATABASE_BYTES = 20_480;

export const formatDataFile = (source: DataSource, bytes: number) =>
  `${formatPlaceholder(bytes)} It stands for the etcd data ${JSON.stringify(source)}\n`;

export function parseDataFile(text: string): DataSource | null {
  try {
    return v.parse(sourceSchema, JSON.parse(/^Orrery [^{]*(.*)/s.exec(text)?.[1] ?? ''));
  } catch {
    return null;
  }
}

export function createDataDirectory(path: string, source: DataSource): FileTree {
  const toFile = (bytes: number) =>
    ({ kind: 'file', text: formatDataFile(source, bytes), mode: 0o600 }) as const;
  return {
    [`${path}/${DATABASE_FILE}`]: toFile(EMPTY_DATABASE_BYTES),
    [`${path}/${WAL_FILE}`]: toFile(WAL_BYTES),
  };
}
