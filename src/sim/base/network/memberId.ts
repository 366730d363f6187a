import type { EntityId } from '../kernel/types';

export const MEMBER_ID_PREFIX = 'etcd/';

/** Every message needs its peer's ID, and a string that is built again must be hashed again. */
const idsByName = new Map<string, EntityId>();

export function toMemberId(name: string): EntityId {
  let id = idsByName.get(name);
  if (id === undefined) {
    id = `${MEMBER_ID_PREFIX}${name}`;
    idsByName.set(name, id);
  }
  return id;
}

export function isMemberId(id: EntityId): boolean {
  return id.startsWith(MEMBER_ID_PREFIX);
}
