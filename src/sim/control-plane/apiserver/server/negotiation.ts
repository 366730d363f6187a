/**
 * Rejects media types that the server cannot read or write. Built-in paths are checked twice: by
 * the router (go-restful), which compares types literally, and by their handler
 * (endpoints/handlers/negotiation). Custom resources have only the second check.
 */

import type { Status } from '../../../kube/api/types';
import type { InFlightRequest } from '../types';
import {
  APPLY_PATCH_TYPE,
  getContentType,
  JSON_TYPE,
  negotiateOutput,
  OBJECT_TYPES,
  PROTOBUF_TYPE,
  parseAccept,
  YAML_TYPE,
} from './mediaTypes';
import { hasBody } from './requestOptions';
import { createFailureStatus } from './status';

const STRATEGIC_PATCH_TYPE = 'application/strategic-merge-patch+json';
const PATCH_TYPES = [
  'application/json-patch+json',
  'application/merge-patch+json',
  STRATEGIC_PATCH_TYPE,
  APPLY_PATCH_TYPE,
];
/** Only Go types declare how their lists merge, so custom resources have no strategic merge patch. */
const CUSTOM_PATCH_TYPES = PATCH_TYPES.filter((type) => type !== STRATEGIC_PATCH_TYPE);
const STREAM_TYPES = [`${JSON_TYPE};stream=watch`, `${PROTOBUF_TYPE};stream=watch`];

/** The router's check. Like the others, it returns null if the request passes. */
export function checkRouteTypes(inFlight: InFlightRequest): Status | null {
  const { request, info, kind } = inFlight;
  if (kind?.custom) return null;
  const isList = info.verb === 'list' || info.verb === 'watch';
  return (
    checkPatchRoute(inFlight) ??
    checkRouteAccept(
      request.headers?.accept,
      isList ? [...OBJECT_TYPES, ...STREAM_TYPES] : OBJECT_TYPES,
    )
  );
}

export function checkOutputType({ request, info }: InFlightRequest): Status | null {
  const output = negotiateOutput(request.headers?.accept);
  if (output === null) return notAcceptableStatus();
  return info.verb === 'watch' && output.mediaType === YAML_TYPE
    ? notAcceptableStatus(STREAM_TYPES)
    : null;
}

function checkPatchRoute(inFlight: InFlightRequest): Status | null {
  return inFlight.info.verb !== 'patch' || PATCH_TYPES.includes(getContentType(inFlight).trim())
    ? null
    : createFailureStatus(415, 'UnsupportedMediaType', '415: Unsupported Media Type', {});
}

/** The router's check, which knows no wildcard but the one for all types. */
export function checkRouteAccept(
  accept: string | undefined,
  produced: readonly string[],
): Status | null {
  if (accept === undefined) return null;
  if (parseAccept(accept).some(({ type }) => type === '*/*' || produced.includes(type)))
    return null;
  const message = `406: Not Acceptable\n\nAvailable representations: ${produced.join(', ')}`;
  return createFailureStatus(406, 'NotAcceptable', message, {});
}

export function notAcceptableStatus(types = OBJECT_TYPES): Status {
  const message = `only the following media types are accepted: ${types.join(', ')}`;
  return createFailureStatus(406, 'NotAcceptable', message);
}

export function checkBodyType(inFlight: InFlightRequest): Status | null {
  const { method } = inFlight.request;
  const isBodyRead =
    method === 'DELETE' ? hasBody(inFlight) : ['POST', 'PUT', 'PATCH'].includes(method);
  const patchTypes = inFlight.kind?.custom ? CUSTOM_PATCH_TYPES : PATCH_TYPES;
  const types = method === 'PATCH' ? patchTypes : OBJECT_TYPES;
  if (!isBodyRead || types.includes(getContentType(inFlight))) return null;
  return createFailureStatus(
    415,
    'UnsupportedMediaType',
    `the body of the request was in an unknown format - accepted media types include: ${types.join(', ')}`,
  );
}
