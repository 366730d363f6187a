/**
 * In a level, a student can decide in the API server's place whether a user's update replaces the
 * stored object. kernel/takeover.ts explains `decide`.
 */

import { decide, isTakenOver } from '../../../base/kernel/takeover';
import type { ApiRequest } from '../../../kube/api/api';
import type { KubeObject } from '../../../kube/api/types';
import type { InFlightRequest } from '../types';
import { isUserRequest } from './requestInfo';

export type UpdateMove = 'store' | 'conflict';

/** What the student sees before deciding. */
export interface UpdateKnowledge {
  readonly request: ApiRequest;
  readonly sent: KubeObject;
  readonly stored: KubeObject;
}

/**
 * Returns whether the update is rejected with 409 Conflict. It is rejected if its resourceVersion
 * is stale, unless a student decides otherwise.
 */
export function decideConflict(
  { request, user }: InFlightRequest,
  sent: KubeObject,
  stored: KubeObject,
): boolean {
  const { resourceVersion } = stored.metadata;
  const isStale = sent.metadata.resourceVersion !== resourceVersion;
  if (!isTakenOver('update') || !isUserRequest(request)) return isStale;
  const move = decide<UpdateMove>('update', isStale ? 'conflict' : 'store', () => ({
    subject: user?.name ?? '',
    options: ['store', 'conflict'],
    known: { request, sent, stored } satisfies UpdateKnowledge,
    reason: null,
    // A request is checked again if etcd has a newer object than the cache. The identity includes
    // the stored resourceVersion, so that the second check is a new question to the student.
    identity: `update ${request.id} ${resourceVersion}`,
  }));
  return move === 'conflict';
}
