import { SortedMap } from '../../../kernel/sortedMap';
import { EMPTY_BYTES, grown, sizeOf } from '../kv/bytes';
import type { Auth, Store } from '../kv/types';
import { newest } from '../mvcc/keys';
import { EMPTY_MVCC, type Writing } from '../mvcc/txn';
import type { Command } from '../types';

/** A store without users, as every new one is. */
const NO_AUTH: Auth = {
  enabled: false,
  revision: 1,
  users: SortedMap.of(),
  roles: SortedMap.of(),
  tokens: SortedMap.of(),
};

export const EMPTY_STORE: Store = {
  ...EMPTY_MVCC,
  leases: SortedMap.of(),
  alarms: [],
  auth: NO_AUTH,
  bytes: EMPTY_BYTES,
  cluster: { id: '', members: {}, removed: [], isAsFounded: true },
};

/** The store after a transaction, with what it takes in the file. */
export function written(store: Store, writing: Writing): Store {
  const next = writing.done();
  let bytes = 0;
  for (let i = store.changes.length; i < next.changes.length; i += 1) {
    const change = next.changes.at(i);
    if (change !== undefined) bytes += sizeOf(change.kv);
  }
  return bytes === 0 ? store : { ...store, ...next, bytes: grown(store.bytes, bytes) };
}

/** The value under a key, or null. */
export function read(store: Store, key: string): string | null {
  return newest(store, key)?.value ?? null;
}

/** A log entry's data, when it is a command of ours. */
export function asCommand(data: unknown): Command | null {
  // Only this member's own code proposes data; anything that is not null is a command.
  return data === null || data === undefined ? null : (data as Command);
}
