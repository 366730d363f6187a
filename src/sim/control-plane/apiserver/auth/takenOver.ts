/**
 * In a level, a student can decide in the API server's place whether a user's request gets 401,
 * gets 403 or passes. The student's one answer, called a move, covers both authentication and
 * authorization. kernel/takeover.ts explains `decide`.
 */

import { decide, isTakenOver } from '../../../base/kernel/takeover';
import type { ApiRequest } from '../../../kube/api/api';
import type { PolicyRule, RoleBinding } from '../../../kube/api/rbac';
import type { Labels } from '../../../kube/api/types';
import type { ApiServerContext } from '../server/etcdClient';
import { isUserRequest } from '../server/requestInfo';
import { updateRequest } from '../server/updates';
import { listCachedByPrefix } from '../server/watchCache';
import type { InFlightRequest, RequestInfo, StageResult, UserInfo } from '../types';
import { ANONYMOUS_USER, identify, UNAUTHORIZED_REPLY } from './authentication';
import {
  denyRequest,
  getAuthorizerAttributes,
  getDecisionReason,
  isGranted,
  runAuthorizers,
} from './authorization';
import { getBoundRole } from './rbacAuthorizer';

export type AccessMove = 'pass' | 'unauthorized' | 'forbidden';

/** What the student sees before deciding. */
export interface AccessKnowledge {
  readonly request: ApiRequest;
  readonly info: RequestInfo;
  readonly tokens: readonly (UserInfo & { readonly token: string })[];
  /** The RoleBindings of the request's namespace. */
  readonly bindings: readonly {
    readonly binding: RoleBinding;
    readonly rules: readonly PolicyRule[];
  }[];
  readonly namespaceLabels: Labels;
}

/** The facts behind the server's own decision. */
export interface AccessReason {
  /** '' if authentication fails. */
  readonly user: string;
  /** The authenticator's error or the authorizer's reason, verbatim. It may be ''. */
  readonly message: string;
}

/**
 * Returns the authentication stage's result: `serverResult`, unless the student decides otherwise.
 */
export function decideAuthentication(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  serverResult: StageResult,
): StageResult {
  const move = findDifferingMove(ctx, inFlight);
  if (move === null) return serverResult;
  if (move === 'unauthorized') return { event: 'ANSWERED', reply: UNAUTHORIZED_REPLY };
  // A caller whom the student lets in without valid credentials goes on as anonymous.
  const flight = serverResult.flight ?? inFlight;
  const user = flight.user ?? ANONYMOUS_USER;
  return { event: 'PASSED', flight: updateRequest(flight, { user }) };
}

/**
 * Returns the authorization stage's result: `serverResult`, unless the student decides otherwise.
 */
export function decideAuthorization(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  serverResult: StageResult,
): StageResult {
  const move = findDifferingMove(ctx, inFlight);
  if (move === null) return serverResult;
  // `decisions` is cleared, because the student made this decision and no authorizer did.
  const flight = updateRequest(inFlight, { decisions: [] });
  if (move === 'pass') return { event: 'PASSED', flight };
  return denyRequest(flight, flight.user ?? ANONYMOUS_USER, getAuthorizerAttributes(flight));
}

function getServerMove(user: UserInfo | null, isAllowed: boolean): AccessMove {
  if (user === null) return 'unauthorized';
  return isAllowed ? 'pass' : 'forbidden';
}

/** Returns the student's move, or null if there is none or the server would do the same. */
function findDifferingMove(ctx: ApiServerContext, inFlight: InFlightRequest): AccessMove | null {
  const { request, info } = inFlight;
  if (!isTakenOver('access') || !isUserRequest(request)) return null;
  const { user, error } = identify(ctx, request);
  const decisions = user ? runAuthorizers(ctx, user, getAuthorizerAttributes(inFlight)) : [];
  const componentChoice = getServerMove(user, isGranted(decisions));
  const move = decide<AccessMove>('access', componentChoice, () => {
    const { cache, options } = ctx.state;
    const prefix = `/registry/rolebindings/${info.namespace}/`;
    const bindings = (listCachedByPrefix(ctx, prefix) as RoleBinding[]).map((binding) => ({
      binding,
      rules: getBoundRole(cache, binding)?.rules ?? [],
    }));
    const namespace = cache.objects.get(`/registry/namespaces/${info.namespace}`);
    const namespaceLabels = namespace?.metadata.labels ?? {};
    const message = error || getDecisionReason(decisions);
    return {
      subject: `${request.method} ${info.path}`,
      options: ['pass', 'unauthorized', 'forbidden'],
      known: {
        request,
        info,
        tokens: options.tokens,
        bindings,
        namespaceLabels,
      } satisfies AccessKnowledge,
      reason: { user: user?.name ?? '', message } satisfies AccessReason,
      identity: `access ${request.id}`,
    };
  });
  return move === componentChoice ? null : move;
}
