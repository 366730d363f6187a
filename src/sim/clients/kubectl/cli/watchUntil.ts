/** Watches a single object until a condition holds. */

import { buildApiPath } from '../../../kube/api/api';
import type { KubeList, KubeObject } from '../../../kube/api/types';
import {
  nextWatchEvents,
  openWatch,
  type Program,
  type Shell,
  sendRequestOrFail,
  sleep,
} from './program';
import type { ResourceTarget } from './resources';

/**
 * Calls `isDone` with the object's current state and after each change, or with null while it does
 * not exist (client-go UntilWithSync). `deadline` is in shell milliseconds, or null for none.
 * Returns false on timeout.
 */
export function* watchUntil(
  shell: Shell,
  { kind, namespace, name }: ResourceTarget,
  deadline: number | null,
  isDone: (object: KubeObject | null) => boolean,
): Program<boolean> {
  const path = `${buildApiPath(kind, { namespace })}?fieldSelector=${encodeURIComponent(`metadata.name=${name}`)}`;
  const getRemainingMicros = () => (deadline === null ? null : (deadline - shell.now()) * 1_000);
  for (;;) {
    const { items, metadata } = yield* sendRequestOrFail<KubeList>(shell, { method: 'GET', path });
    const [first] = items;
    // List items have no apiVersion or kind.
    if (isDone(first ? { ...first, apiVersion: kind.apiVersion, kind: kind.kind } : null))
      return true;
    if ((getRemainingMicros() ?? 1) <= 0) return false;
    const versionParam = `resourceVersion=${metadata.resourceVersion}`;
    yield* openWatch({ method: 'GET', path: `${path}&${versionParam}&watch=true` });
    for (;;) {
      const events = yield* nextWatchEvents(getRemainingMicros());
      if (events === 'silence') return false;
      if (events === 'closed' || events.some(({ type }) => type === 'ERROR')) break;
      for (const { type, object } of events)
        if (type !== 'BOOKMARK' && isDone(type === 'DELETED' ? null : object)) return true;
    }
    yield* sleep(1_000_000);
  }
}
