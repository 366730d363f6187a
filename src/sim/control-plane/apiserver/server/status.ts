/**
 * Constructors for Status responses in the API server's wording (apimachinery
 * pkg/api/errors/errors.go).
 */

import { getApiGroup } from '../../../kube/api/api';
import type { Status, StatusCause } from '../../../kube/api/types';
import type { Kind } from '../kinds/kind';
import type { Reply, StageResult } from '../types';

type Details = NonNullable<Status['details']>;

export function createFailureStatus(
  code: number,
  reason: string,
  message: string,
  details?: Details,
): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    ...(reason !== '' && { reason }),
    ...(details !== undefined && { details }),
    code,
  };
}

export function toErrorReply(status: Status): Reply {
  return { code: status.code ?? 500, body: status };
}

export function rejectWith(status: Status): StageResult {
  return { event: 'ANSWERED', reply: toErrorReply(status) };
}

type KindNames = Pick<Kind, 'apiVersion' | 'resource' | 'kind'>;

/** For example `deployments.apps`. The core group is omitted. */
export function formatGroupResource({
  apiVersion,
  resource,
}: Pick<Kind, 'apiVersion' | 'resource'>): string {
  const group = getApiGroup(apiVersion);
  return group === '' ? resource : `${resource}.${group}`;
}

function buildDetails(
  kind: Pick<KindNames, 'apiVersion'> & Partial<KindNames>,
  name: string,
  resourceName = kind.resource ?? '',
): Details {
  const group = getApiGroup(kind.apiVersion);
  return {
    ...(name !== '' && { name }),
    ...(group !== '' && { group }),
    ...(resourceName !== '' && { kind: resourceName }),
  };
}

export function notFoundStatus(kind: KindNames, name: string): Status {
  const message = `${formatGroupResource(kind)} ${JSON.stringify(name)} not found`;
  return createFailureStatus(404, 'NotFound', message, buildDetails(kind, name));
}

export function alreadyExistsStatus(kind: KindNames, name: string): Status {
  const message = `${formatGroupResource(kind)} "${name}" already exists`;
  return createFailureStatus(409, 'AlreadyExists', message, buildDetails(kind, name));
}

/**
 * `resourceName` overrides the name in the message, since some conflicts name the kind or a
 * subresource.
 */
export function conflictStatus(kind: KindNames, name: string, detail: string): Status {
  const message = `Operation cannot be fulfilled on ${formatGroupResource(kind)} "${name}": ${detail}`;
  return createFailureStatus(409, 'Conflict', message, buildDetails(kind, name));
}

/** registry.OptimisticLockErrorMsg. */
export const OBJECT_MODIFIED_MESSAGE =
  'the object has been modified; please apply your changes to the latest version and try again';

export function badRequestStatus(message: string): Status {
  return createFailureStatus(400, 'BadRequest', message);
}

export function forbiddenStatus(kind: KindNames, name: string, detail: string): Status {
  const message = `${formatGroupResource(kind)} "${name}" is forbidden: ${detail}`;
  return createFailureStatus(403, 'Forbidden', message, buildDetails(kind, name));
}

/** Joins all causes into one message, in order. */
export function invalidStatus(
  kind: Pick<KindNames, 'apiVersion' | 'kind'>,
  name: string,
  causes: readonly StatusCause[],
): Status {
  const messages = [...new Set(causes.map(({ field, message }) => `${field}: ${message}`))];
  const joined = messages.length === 1 ? messages[0] : `[${messages.join(', ')}]`;
  const message = `${kind.kind}${getGroupSuffix(kind)} "${name}" is invalid: ${joined}`;
  return createFailureStatus(422, 'Invalid', message, {
    ...buildDetails(kind, name, kind.kind),
    causes,
  });
}

/** Returns the `.apps` of `Deployment.apps`. */
function getGroupSuffix({ apiVersion }: Pick<KindNames, 'apiVersion'>): string {
  const group = getApiGroup(apiVersion);
  return group === '' ? '' : `.${group}`;
}

export function expiredStatus(message: string): Status {
  return createFailureStatus(410, 'Expired', message);
}

/** The response for a path that is not served (NewGenericServerResponse). */
export const NOT_SERVED_STATUS = createFailureStatus(
  404,
  'NotFound',
  'the server could not find the requested resource',
  {},
);
export const METHOD_NOT_ALLOWED_STATUS = createFailureStatus(
  405,
  'MethodNotAllowed',
  'the server does not allow this method on the requested resource',
  {},
);

/** The generic response for an unprocessable body (NewGenericServerResponse, 422). */
export const REJECTED_STATUS = createFailureStatus(
  422,
  'Invalid',
  'the server rejected our request due to an error in our request',
  {},
);

/** Matches NewTimeoutError. */
export function timeoutStatus(message: string, details: Details = {}): Status {
  return createFailureStatus(504, 'Timeout', message, details);
}

/** An error without its own Status becomes a 500 with no reason (responsewriters/status.go). */
export function internalErrorStatus(message: string): Status {
  return createFailureStatus(500, '', message);
}

/** Matches NewInternalError. */
export function serverErrorStatus(message: string): Status {
  return createFailureStatus(500, 'InternalError', `Internal error occurred: ${message}`, {
    causes: [{ message }],
  });
}

export const SUCCESS_STATUS: Status = {
  kind: 'Status',
  apiVersion: 'v1',
  metadata: {},
  status: 'Success',
};

/** The success Status for a deleted object. */
export function deletedStatus(kind: KindNames, name: string, uid: string): Status {
  return { ...SUCCESS_STATUS, details: { ...buildDetails(kind, name), uid } };
}
