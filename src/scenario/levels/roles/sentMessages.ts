/**
 * Lists the messages that a simulated process has sent, including those that the network dropped.
 */

import type { DroppedBody } from '../../../sim/base/kernel/effects';
import type { EntityId, SimEvent } from '../../../sim/base/kernel/types';

export function listSentMessages(
  sender: EntityId,
  events: readonly Pick<SimEvent, 'kind' | 'from' | 'to' | 'sentAt' | 'body'>[],
): Pick<SimEvent, 'to' | 'sentAt' | 'body'>[] {
  return events.flatMap(({ kind, from, to, sentAt, body }) => {
    if (from !== sender) return [];
    // A message that the network has lost is recorded as an event that wraps it.
    if (kind === 'dropped') return { to, sentAt, body: (body as DroppedBody).message };
    return kind === 'message' ? { to, sentAt, body } : [];
  });
}
