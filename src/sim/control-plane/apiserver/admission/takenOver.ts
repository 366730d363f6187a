/**
 * In a level, a student can decide in the API server's place whether a user's new object is
 * admitted. kernel/takeover.ts explains `decide`.
 */

import { decide, isTakenOver } from '../../../base/kernel/takeover';
import type { ApiRequest } from '../../../kube/api/api';
import type { KubeObject, Labels, Status } from '../../../kube/api/types';
import type { ApiServerContext } from '../server/etcdClient';
import { isUserRequest } from '../server/requestInfo';
import { forbiddenStatus, rejectWith } from '../server/status';
import { updateRequest } from '../server/updates';
import type { InFlightRequest, RequestInfo, StageResult } from '../types';

export type AdmissionMove = 'admit' | 'deny';

/** What the student sees before deciding. */
export interface AdmissionKnowledge {
  readonly request: ApiRequest;
  readonly info: RequestInfo;
  readonly object: KubeObject;
  readonly namespaceLabels: Labels;
}

/** The facts behind the server's own decision. */
export interface AdmissionReason {
  readonly user: string;
  /** The error of the plugin that rejects the object, or ''. */
  readonly message: string;
}

/** Returns the plugins' result, unless a student decides otherwise. */
export function decideAdmission<Admitted extends { readonly flight: InFlightRequest }>(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  pluginResult: Admitted | StageResult,
): { readonly flight: InFlightRequest } | StageResult {
  if (!isTakenOver('admit')) return pluginResult;
  const { request, info, kind, object, user } = inFlight;
  const isCreation = info.verb === 'create' && kind !== null && object !== null;
  // A `StageResult`, which has an `event`, ends or pauses the request. Any other result means that
  // the plugins admitted the object.
  const verdict = 'event' in pluginResult ? pluginResult : null;
  // The student is asked only about a user's new object, and not while a plugin still waits.
  if (!isCreation || !isUserRequest(request) || verdict?.event === 'WAITS') return pluginResult;
  const rejection = verdict?.event === 'ANSWERED' ? (verdict.reply.body as Status) : null;
  const componentChoice = rejection === null ? 'admit' : 'deny';
  const move = decide<AdmissionMove>('admit', componentChoice, () => {
    const namespace = ctx.state.cache.objects.get(`/registry/namespaces/${info.namespace}`);
    const namespaceLabels = namespace?.metadata.labels ?? {};
    const message = rejection?.message ?? '';
    return {
      subject: `${request.method} ${info.path}`,
      options: ['admit', 'deny'],
      known: { request, info, object, namespaceLabels } satisfies AdmissionKnowledge,
      reason: { user: user?.name ?? '', message } satisfies AdmissionReason,
      identity: `admit ${request.id}`,
    };
  });
  if (move === componentChoice) return pluginResult;
  // The student has overruled the plugins, in one direction or the other.
  if (move === 'admit')
    return { flight: updateRequest(pluginResult.flight ?? inFlight, { refusedBy: '' }) };
  return rejectWith(forbiddenStatus(kind, object.metadata.name, 'admission denied the request'));
}
