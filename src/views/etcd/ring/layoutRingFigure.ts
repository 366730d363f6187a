/**
 * Lays out a lesson's figure of etcd's members in a circle (the ring), and lists the keys, writes
 * and clients for which it has no room.
 */

import { areasOverlap, containsArea } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import type { PartialLayout } from '../../../viz/omissions';
import { listClients } from './clients';
import { listEarlierWrites, listWrittenKeys, MAX_KEYS, showsKeys } from './entries';
import { layoutRing } from './layoutEtcdRing';
import type { RingInput } from './ringContext';

export function layoutRingFigure(input: RingInput, maxKeys = MAX_KEYS): PartialLayout {
  const { show, world } = input;
  const keysByMember = showsKeys(input)
    ? world.members.map((it) => listWrittenKeys(input, it))
    : [];
  const keyRows = Math.min(maxKeys, Math.max(1, ...keysByMember.map(({ length }) => length)));
  const { marks } = layoutRing({ ...input, maxKeys: keyRows });
  if (keyRows > 1 && !entriesFit(marks, input)) return layoutRingFigure(input, keyRows - 1);
  const clients = listClients(input).filter(({ id }) => !marks.some(({ key }) => key === id));
  const keys = new Set(keysByMember.flatMap((memberKeys) => memberKeys.slice(0, -maxKeys)));
  return {
    marks,
    omissions: {
      keys: [...keys],
      writes: listEarlierWrites(input),
      clients: show.has('standalone') ? [] : clients.map(({ name }) => name),
    },
  };
}

/** Whether all log entries are inside the bounds, and overlap no other entry, member or client. */
function entriesFit(marks: readonly Mark[], { bounds, world }: RingInput): boolean {
  const entries = marks.filter(({ key }) => key.includes(' entry '));
  const ids = [...world.members, ...world.clients].map(({ id }) => id);
  const obstacles = [...entries, ...marks.filter(({ key }) => ids.includes(key))];
  return entries.every(
    (entry) =>
      containsArea(bounds, entry) &&
      obstacles.every((other) => entry.key.startsWith(other.key) || !areasOverlap(other, entry)),
  );
}
