import type { Status, StatusCause } from '../../../kube/types';
import type { Kind } from '../kinds/kind';
import type { Reply, Verdict } from '../types';

/** Refusals in the server's own words (apimachinery pkg/api/errors/errors.go). */

type Details = NonNullable<Status['details']>;

export function failure(code: number, reason: string, message: string, details?: Details): Status {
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

export function refusal(status: Status): Reply {
  return { code: status.code ?? 500, body: status };
}

export function refuse(status: Status): Verdict {
  return { event: 'ANSWERED', reply: refusal(status) };
}

type Named = Pick<Kind, 'apiVersion' | 'resource' | 'kind'>;

/** `deployments.apps`; the core group is not named. */
export function qualified({ apiVersion, resource }: Pick<Kind, 'apiVersion' | 'resource'>): string {
  const group = groupOf(apiVersion);
  return group === '' ? resource : `${resource}.${group}`;
}

export function groupOf(apiVersion: string): string {
  return apiVersion.includes('/') ? apiVersion.slice(0, apiVersion.indexOf('/')) : '';
}

function detailsOf(
  kind: Pick<Named, 'apiVersion'> & Partial<Named>,
  name: string,
  what = kind.resource ?? '',
): Details {
  const group = groupOf(kind.apiVersion);
  return {
    ...(name !== '' && { name }),
    ...(group !== '' && { group }),
    ...(what !== '' && { kind: what }),
  };
}

export function notFound(kind: Named, name: string): Status {
  const message = `${qualified(kind)} "${name}" not found`;
  return failure(404, 'NotFound', message, detailsOf(kind, name));
}

export function alreadyExists(kind: Named, name: string): Status {
  const message = `${qualified(kind)} "${name}" already exists`;
  return failure(409, 'AlreadyExists', message, detailsOf(kind, name));
}

/** `what` = the resource as the server names it here: some conflicts are told of the kind or of a subresource. */
export function conflict(kind: Named, name: string, why: string, what = qualified(kind)): Status {
  const message = `Operation cannot be fulfilled on ${what} "${name}": ${why}`;
  return failure(409, 'Conflict', message, detailsOf(kind, name));
}

/** registry.OptimisticLockErrorMsg. */
export const MODIFIED =
  'the object has been modified; please apply your changes to the latest version and try again';

export function badRequest(message: string): Status {
  return failure(400, 'BadRequest', message);
}

export function forbidden(kind: Named, name: string, why: string): Status {
  const message = `${qualified(kind)} "${name}" is forbidden: ${why}`;
  return failure(403, 'Forbidden', message, detailsOf(kind, name));
}

/** All causes in one message, in their order. */
export function invalid(
  kind: Pick<Named, 'apiVersion' | 'kind'>,
  name: string,
  causes: readonly StatusCause[],
): Status {
  const said = [...new Set(causes.map(({ field, message }) => `${field}: ${message}`))];
  const all = said.length === 1 ? said[0] : `[${said.join(', ')}]`;
  const message = `${kind.kind}${suffix(kind)} "${name}" is invalid: ${all}`;
  return failure(422, 'Invalid', message, { ...detailsOf(kind, name, kind.kind), causes });
}

/** `Deployment.apps`. */
function suffix({ apiVersion }: Pick<Named, 'apiVersion'>): string {
  const group = groupOf(apiVersion);
  return group === '' ? '' : `.${group}`;
}

export function expired(message: string): Status {
  return failure(410, 'Expired', message);
}

/** NewGenericServerResponse for what is not served. */
export const NO_RESOURCE = failure(
  404,
  'NotFound',
  'the server could not find the requested resource',
  {},
);
export const NO_METHOD = failure(
  405,
  'MethodNotAllowed',
  'the server does not allow this method on the requested resource',
  {},
);

/** What a generic answer says of a body that makes no sense (NewGenericServerResponse, 422). */
export const REJECTED = failure(
  422,
  'Invalid',
  'the server rejected our request due to an error in our request',
  {},
);

/** The request has taken too long (NewTimeoutError). */
export function timeout(message: string, details: Details = {}): Status {
  return failure(504, 'Timeout', message, details);
}

/** An error that is no Status of its own: 500 without a reason (responsewriters/status.go). */
export function unknownError(message: string): Status {
  return failure(500, '', message);
}

export const DONE: Status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success' };

/** An object has gone. */
export function success(kind: Named, name: string, uid: string): Status {
  return { ...DONE, details: { ...detailsOf(kind, name), uid } };
}
