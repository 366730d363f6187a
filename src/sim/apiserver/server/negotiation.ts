/** Content negotiation and validation of request options (endpoints/handlers/negotiation). */

import type { Status, StatusCause } from '../../kube/types';
import { forbiddenField, invalidValue, required, unsupported } from '../kinds/fieldErrors';
import type { InFlightRequest } from '../types';
import { decodeAs } from './decoding';
import { isJsonObject } from './patching';
import {
  badRequestStatus,
  createFailureStatus,
  internalErrorStatus,
  invalidStatus,
} from './status';

const PATCH_TYPES = [
  'application/json-patch+json',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
];
const APPLY_PATCH_TYPE = 'application/apply-patch+yaml';
const BODY_TYPES = ['application/json', 'application/yaml', 'application/vnd.kubernetes.protobuf'];
const RESPONSE_TYPES = [
  ...BODY_TYPES,
  'application/json;stream=watch',
  'application/vnd.kubernetes.protobuf;stream=watch',
];

/**
 * Returns the body's media type without parameters. The default is JSON, or a merge patch for
 * PATCH.
 */
export function getContentType({
  request,
  info,
}: Pick<InFlightRequest, 'request' | 'info'>): string {
  const header = request.headers?.['content-type'];
  if (header !== undefined) return (header.split(';')[0] ?? '').trim();
  return info.verb === 'patch' ? 'application/merge-patch+json' : 'application/json';
}

export function isApply(inFlight: Pick<InFlightRequest, 'request' | 'info'>): boolean {
  return inFlight.info.verb === 'patch' && getContentType(inFlight) === APPLY_PATCH_TYPE;
}

/** Returns null if both the body's type and an accepted type are supported. */
export function negotiateMediaTypes(inFlight: InFlightRequest): Status | null {
  const { request, info } = inFlight;
  const accept = request.headers?.accept ?? '*/*';
  const acceptedTypes = accept
    .split(',')
    .map((mediaType) => (mediaType.split(';')[0] ?? '').trim());
  if (
    !acceptedTypes.some(
      (mediaType) =>
        mediaType === '*/*' || mediaType === 'application/*' || BODY_TYPES.includes(mediaType),
    )
  )
    return createFailureStatus(
      406,
      'NotAcceptable',
      `406: Not Acceptable\n\nAvailable representations: ${RESPONSE_TYPES.join(', ')}`,
      {},
    );
  const type = getContentType(inFlight);
  if (info.verb === 'patch') {
    // Only Go types declare how their lists merge, so custom resources have no strategic merge
    // patch.
    if (inFlight.kind?.custom && type.includes('strategic'))
      return unsupportedType(
        `the body of the request was in an unknown format - accepted media types include: ${[...PATCH_TYPES.slice(0, 2), APPLY_PATCH_TYPE].join(', ')}`,
      );
    if (type === APPLY_PATCH_TYPE) return null;
    return PATCH_TYPES.includes(type) ? null : unsupportedType('415: Unsupported Media Type');
  }
  const hasBody = info.verb === 'create' || info.verb === 'update';
  return !hasBody || BODY_TYPES.includes(type)
    ? null
    : unsupportedType(
        `the body of the request was in an unknown format - accepted media types include: ${BODY_TYPES.join(', ')}`,
      );
}

function unsupportedType(message: string): Status {
  return createFailureStatus(415, 'UnsupportedMediaType', message, {});
}

const OPTIONS_KIND_BY_VERB: Readonly<Record<string, string>> = {
  create: 'CreateOptions',
  update: 'UpdateOptions',
  patch: 'PatchOptions',
  delete: 'DeleteOptions',
  deletecollection: 'DeleteOptions',
  list: 'ListOptions',
  watch: 'ListOptions',
};

/** Validates the query parameters (meta/v1/validation, meta/internalversion/validation). */
export function validateRequestOptions(inFlight: InFlightRequest): Status | null {
  const { verb, query } = inFlight.info;
  const kind = OPTIONS_KIND_BY_VERB[verb];
  if (kind === undefined) return null;
  const { body } = inFlight.request;
  for (const name of kind === 'DeleteOptions'
    ? ['gracePeriodSeconds']
    : kind === 'ListOptions'
      ? ['limit', 'timeoutSeconds']
      : [])
    if (!/^[-+]?\d+$/.test(query[name] ?? '0'))
      return badRequestStatus(
        `strconv.ParseInt: parsing ${JSON.stringify(query[name])}: invalid syntax`,
      );
  const decodeError =
    kind === 'DeleteOptions' && isJsonObject(body) ? decodeAs(kind, body).error : '';
  if (decodeError !== '') return internalErrorStatus(decodeError);
  const causes = ['create', 'update', 'patch'].includes(verb) ? validateFieldManager(inFlight) : [];
  const bodyDryRun = kind === 'DeleteOptions' && isJsonObject(body) ? body.dryRun : undefined;
  const dryRun = Array.isArray(bodyDryRun) ? bodyDryRun : [query.dryRun ?? 'All'];
  if (kind !== 'ListOptions' && dryRun.some((item) => item !== 'All'))
    causes.push(unsupported('dryRun', dryRun, ['All']));
  const validation = query.fieldValidation ?? '';
  if (!['', 'Ignore', 'Warn', 'Strict'].includes(validation))
    causes.push(unsupported('fieldValidation', validation, ['', 'Ignore', 'Strict', 'Warn']));
  if (verb === 'watch') causes.push(...validateWatchOptions(query));
  if (verb === 'list') causes.push(...validateListOptions(query));
  return causes.length === 0
    ? null
    : invalidStatus({ apiVersion: 'meta.k8s.io/v1', kind }, '', causes);
}

function validateFieldManager(inFlight: InFlightRequest): StatusCause[] {
  const { fieldManager: name = '', force } = inFlight.info.query;
  const causes: StatusCause[] = [];
  if (isApply(inFlight)) {
    if (name === '') causes.push(required('fieldManager', 'is required for apply patch'));
  } else if (force !== undefined && inFlight.info.verb === 'patch')
    causes.push(forbiddenField('force', 'may not be specified for non-apply patch'));
  if (name === '') return causes;
  if (name.length > 128)
    causes.push({
      reason: 'FieldValueTooLong',
      message: 'Too long: may not be more than 128 bytes',
      field: 'fieldManager',
    });
  for (const { 0: char, index } of name.matchAll(/\p{C}/gu)) {
    const code = char.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
    causes.push(
      invalidValue('fieldManager', name, `invalid character U+${code} (at position ${index})`),
    );
  }
  return causes;
}

type Query = InFlightRequest['info']['query'];
const MATCH_PARAM = 'resourceVersionMatch';
const NOT_OLDER_THAN = 'NotOlderThan';

function validateWatchOptions({
  resourceVersionMatch: match = '',
  sendInitialEvents,
}: Query): StatusCause[] {
  const causes: StatusCause[] = [];
  if (sendInitialEvents !== undefined && match !== NOT_OLDER_THAN)
    causes.push(
      forbiddenField(
        MATCH_PARAM,
        `sendInitialEvents requires setting ${MATCH_PARAM} to ${NOT_OLDER_THAN}`,
      ),
    );
  if (match !== '' && sendInitialEvents === undefined)
    causes.push(
      forbiddenField(
        MATCH_PARAM,
        `${MATCH_PARAM} is forbidden for watch unless sendInitialEvents is provided`,
      ),
    );
  if (match !== '' && match !== NOT_OLDER_THAN)
    causes.push(unsupported(MATCH_PARAM, match, [NOT_OLDER_THAN]));
  return causes;
}

function validateListOptions(query: Query): StatusCause[] {
  const { resourceVersionMatch: match = '', resourceVersion = '', sendInitialEvents } = query;
  const causes: StatusCause[] = [];
  if (match !== '' && resourceVersion === '')
    causes.push(
      forbiddenField(MATCH_PARAM, `${MATCH_PARAM} is forbidden unless resourceVersion is provided`),
    );
  if (match !== '' && query.continue !== undefined)
    causes.push(
      forbiddenField(MATCH_PARAM, `${MATCH_PARAM} is forbidden when continue is provided`),
    );
  if (match !== '' && match !== 'Exact' && match !== NOT_OLDER_THAN)
    causes.push(unsupported(MATCH_PARAM, match, ['Exact', NOT_OLDER_THAN, '']));
  if (match === 'Exact' && resourceVersion === '0')
    causes.push(
      forbiddenField(MATCH_PARAM, `${MATCH_PARAM} "exact" is forbidden for resourceVersion "0"`),
    );
  if (sendInitialEvents !== undefined)
    causes.push(forbiddenField('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  return causes;
}
