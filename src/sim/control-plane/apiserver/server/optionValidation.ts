/** Validates a request's options (meta/v1/validation, meta/internalversion/validation). */

import { isSameJson } from '../../../base/kernel/json';
import { countUtf8Bytes, quoteGoString, UNPRINTABLE } from '../../../base/text/goFormat';
import { getRequiredFieldValues, parseFieldSelector } from '../../../kube/api/fieldSelectors';
import { parseSelectorOrError } from '../../../kube/api/labelSelectors';
import { checkPathSegment } from '../../../kube/api/nameRules';
import type { KubeObject, Status, StatusCause } from '../../../kube/api/types';
import { isEventKind } from '../kinds/eventKind';
import { forbiddenField, invalidValue, required, unsupported } from '../kinds/fieldErrors';
import type { Kind } from '../kinds/kind';
import type { InFlightRequest, RequestInfo } from '../types';
import { decodeContinueToken } from './continueToken';
import { isApply } from './mediaTypes';
import { checkBodyType, checkOutputType, checkRouteTypes } from './negotiation';
import {
  decodeDeleteOptions,
  getDeleteOptions,
  getGetOptions,
  getListDecodingError,
  getListOptions,
  getResourceVersionError,
  getWriteOptions,
  hasBody,
  type ListOptions,
} from './requestOptions';
import { badRequestStatus, internalErrorStatus, invalidStatus } from './status';
import { getFieldAlias, getSelectableFields } from './watchers';

/**
 * Checks the media types and the options, in the order of each verb's handler (endpoints/handlers).
 * Returns null if they are valid.
 */
export function validateRequest(inFlight: InFlightRequest): Status | null {
  const { info } = inFlight;
  const kind = inFlight.kind as Kind; // routing has set the kind
  const rejection = checkRouteTypes(inFlight) ?? validateName(info);
  if (rejection !== null) return rejection;
  switch (info.verb) {
    case 'get':
      return checkOutputType(inFlight) ?? validateGet(kind, info);
    case 'list':
    case 'watch':
      return (
        validateListOptions(info) ??
        checkOutputType(inFlight) ??
        validateFieldLabels(kind, info) ??
        validateListStart(kind, info)
      );
    case 'deletecollection':
      return (
        checkOutputType(inFlight) ??
        validateListOptions(info) ??
        validateFieldLabels(kind, info) ??
        checkBodyType(inFlight) ??
        validateDelete(inFlight) ??
        validateListStart(kind, info)
      );
    default:
      return checkOutputType(inFlight) ?? checkBodyType(inFlight) ?? validateWriteOptions(inFlight);
  }
}

function validateName({ name }: RequestInfo): Status | null {
  const errors = checkPathSegment(name);
  return errors.length === 0
    ? null
    : badRequestStatus(`Name parameter invalid: ${JSON.stringify(name)}: ${errors.join(';')}`);
}

function validateWriteOptions(inFlight: InFlightRequest): Status | null {
  switch (inFlight.info.verb) {
    case 'create':
      return rejectCauses('CreateOptions', validateWrite(inFlight));
    case 'update':
      return rejectCauses('UpdateOptions', validateWrite(inFlight));
    case 'patch':
      return rejectCauses('PatchOptions', [...validatePatch(inFlight), ...validateWrite(inFlight)]);
    default:
      return validateDelete(inFlight);
  }
}

function rejectCauses(kind: string, causes: readonly StatusCause[]): Status | null {
  return causes.length === 0
    ? null
    : invalidStatus({ apiVersion: 'meta.k8s.io/v1', kind }, '', causes);
}

function validateGet(kind: Kind, info: RequestInfo): Status | null {
  const options = getGetOptions(info);
  return options.export
    ? badRequestStatus('the export parameter, deprecated since v1.14, is no longer supported')
    : validateResourceVersion(kind, options.resourceVersion, info);
}

/**
 * Storage finds this error. It is reported as the client's fault for a list, and for a get that
 * reaches etcd: Events have no watch cache.
 */
function validateResourceVersion(
  kind: Kind,
  version: string,
  { verb }: RequestInfo,
): Status | null {
  const error = getResourceVersionError(version);
  if (error === '') return null;
  const { field, message } = invalidValue('resourceVersion', version, error);
  return (verb === 'get' && !isEventKind(kind)) || verb === 'watch'
    ? internalErrorStatus(`${field}: ${message}`)
    : badRequestStatus(`invalid resource version: ${field}: ${message}`);
}

function validateListOptions(info: RequestInfo): Status | null {
  const decodingError = getListDecodingError(info);
  if (decodingError !== '') return badRequestStatus(decodingError);
  const options = getListOptions(info);
  const labels = parseSelectorOrError(options.labelSelector);
  if (typeof labels === 'string') return badRequestStatus(labels);
  const fields = parseFieldSelector(options.fieldSelector);
  if (typeof fields === 'string') return badRequestStatus(fields);
  const causes =
    info.verb === 'watch' || options.watch
      ? validateWatchMatch(options)
      : validateListMatch(options);
  return rejectCauses('ListOptions', causes);
}

function validateFieldLabels(kind: Kind, info: RequestInfo): Status | null {
  const { fieldSelector } = getListOptions(info);
  const fields = parseFieldSelector(fieldSelector);
  if (typeof fields === 'string') return badRequestStatus(fields);
  const unknownField = fields.find(({ key }) => !isFieldLabel(kind, key));
  if (unknownField !== undefined)
    return badRequestStatus(formatFieldSelectorError(kind, unknownField.key));
  return info.name !== '' && getRequiredFieldValues(fieldSelector, 'metadata.name')[0] !== info.name
    ? badRequestStatus("fieldSelector metadata.name doesn't match requested name")
    : null;
}

/** Validates the continue token and the resource version (storage/interfaces.go, ValidateListOptions). */
function validateListStart(kind: Kind, info: RequestInfo): Status | null {
  const { resourceVersion, continueToken } = getListOptions(info);
  if (info.verb === 'watch' || continueToken === '')
    return validateResourceVersion(kind, resourceVersion, info);
  const token = decodeContinueToken(continueToken);
  if (typeof token === 'string')
    return badRequestStatus(`invalid continue token: continue key is not valid: ${token}`);
  return ['', '0'].includes(resourceVersion)
    ? null
    : badRequestStatus('specifying resource version is not allowed when using continue');
}

/** Only the default conversion of field labels takes a namespace for a cluster-scoped kind. */
function isFieldLabel(kind: Kind, key: string): boolean {
  if (key === 'metadata.namespace') return kind.isNamespaced || !hasOwnFieldLabels(kind);
  return (
    Object.hasOwn(getSelectableFields(kind, EMPTY_OBJECT), key) ||
    getFieldAlias(kind, key) !== undefined
  );
}

function hasOwnFieldLabels(kind: Kind): boolean {
  return kind.custom !== null || Object.keys(kind.fields(EMPTY_OBJECT)).length > 0;
}

/** Any object yields the names of its kind's selectable fields. */
const EMPTY_OBJECT = { metadata: { name: '' }, spec: {}, status: {} } as unknown as KubeObject;

/**
 * Kinds with their own selectable fields use a shorter message (pkg/apis/core/v1/conversion.go).
 */
function formatFieldSelectorError(kind: Kind, field: string): string {
  if (kind.type === 'Job') return `field label ${quoteGoString(field)} not supported for Job`;
  if (kind.type === 'ResourceSlice')
    return `field label not supported for ${kind.apiVersion}, Kind=ResourceSlice: ${field}`;
  return hasOwnFieldLabels(kind)
    ? `field label not supported: ${field}`
    : `${quoteGoString(field)} is not a known field selector: only "metadata.name", "metadata.namespace"`;
}

const MATCH_PARAM = 'resourceVersionMatch';
const NOT_OLDER_THAN = 'NotOlderThan';

function forbidMatch(condition: string): StatusCause {
  return forbiddenField(MATCH_PARAM, `${MATCH_PARAM} ${condition}`);
}

function validateWatchMatch(options: ListOptions): StatusCause[] {
  const { resourceVersionMatch: match, sendInitialEvents, resourceVersion } = options;
  const causes: StatusCause[] = [];
  if (sendInitialEvents !== undefined && match !== NOT_OLDER_THAN)
    causes.push(
      forbiddenField(
        MATCH_PARAM,
        `sendInitialEvents requires setting ${MATCH_PARAM} to ${NOT_OLDER_THAN}`,
      ),
    );
  if (match !== '' && sendInitialEvents === undefined)
    causes.push(forbidMatch('is forbidden for watch unless sendInitialEvents is provided'));
  if (match !== '' && match !== NOT_OLDER_THAN)
    causes.push(unsupported(MATCH_PARAM, match, [NOT_OLDER_THAN]));
  // A watch without a revision gets a match by default (SetListOptionsDefaults).
  const isDefaulted = sendInitialEvents === undefined && ['', '0'].includes(resourceVersion);
  if ((match !== '' || isDefaulted) && options.continueToken !== '')
    causes.push(forbidMatch('is forbidden when continue is provided'));
  return causes;
}

function validateListMatch(options: ListOptions): StatusCause[] {
  const { resourceVersionMatch: match, resourceVersion } = options;
  const causes: StatusCause[] = [];
  if (match !== '' && resourceVersion === '')
    causes.push(forbidMatch('is forbidden unless resourceVersion is provided'));
  if (match !== '' && options.continueToken !== '')
    causes.push(forbidMatch('is forbidden when continue is provided'));
  if (match !== '' && match !== 'Exact' && match !== NOT_OLDER_THAN)
    causes.push(unsupported(MATCH_PARAM, match, ['Exact', NOT_OLDER_THAN, '']));
  if (match === 'Exact' && resourceVersion === '0')
    causes.push(forbidMatch('"exact" is forbidden for resourceVersion "0"'));
  if (options.sendInitialEvents !== undefined)
    causes.push(forbiddenField('sendInitialEvents', 'sendInitialEvents is forbidden for list'));
  return causes;
}

function validatePatch(inFlight: InFlightRequest): StatusCause[] {
  const { fieldManager, force } = getWriteOptions(inFlight);
  if (isApply(inFlight))
    return fieldManager === '' ? [required('fieldManager', 'is required for apply patch')] : [];
  return force === undefined
    ? []
    : [forbiddenField('force', 'may not be specified for non-apply patch')];
}

function validateWrite(inFlight: InFlightRequest): StatusCause[] {
  const { fieldManager, dryRun, fieldValidation } = getWriteOptions(inFlight);
  const causes = [...validateFieldManager(fieldManager), ...validateDryRun(dryRun)];
  const directives = ['', 'Ignore', 'Strict', 'Warn'];
  if (!directives.includes(fieldValidation))
    causes.push(unsupported('fieldValidation', fieldValidation, directives));
  return causes;
}

function validateFieldManager(name: string): StatusCause[] {
  const causes: StatusCause[] = [];
  if (name === '') return causes;
  if (countUtf8Bytes(name) > 128)
    causes.push({
      reason: 'FieldValueTooLong',
      message: 'Too long: may not be more than 128 bytes',
      field: 'fieldManager',
    });
  for (const { 0: char, index } of name.matchAll(UNPRINTABLE)) {
    const code = char.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
    causes.push(
      invalidValue(
        'fieldManager',
        name,
        `invalid character U+${code} (at position ${countUtf8Bytes(name.slice(0, index))})`,
      ),
    );
  }
  return causes;
}

function validateDryRun(dryRun: readonly string[] = []): StatusCause[] {
  return dryRun.every((item) => item === 'All') ? [] : [unsupported('dryRun', dryRun, ['All'])];
}

const PROPAGATION_POLICIES = ['Foreground', 'Background', 'Orphan'];

function validateDelete(inFlight: InFlightRequest): Status | null {
  const options = decodeDeleteOptions(inFlight);
  if (typeof options === 'string')
    return hasBody(inFlight) ? internalErrorStatus(options) : badRequestStatus(options);
  return validateDeleteOptions(options);
}

/** registry/core/pod/storage/eviction.go. */
export function validateEviction(inFlight: InFlightRequest): Status | null {
  const options = getDeleteOptions(inFlight);
  const name = 'ignoreStoreReadErrorWithClusterBreakingPotential';
  if (Object(options)[name])
    return invalidStatus({ apiVersion: 'policy/v1', kind: 'Eviction' }, inFlight.info.name, [
      invalidValue(
        `deleteOptions.${name}`,
        true,
        'can not be set for pod eviction, try after removing the option',
      ),
    ]);
  const [outer, inner = []] = [getWriteOptions(inFlight).dryRun, options.dryRun];
  return outer.length > 0 && inner.length > 0 && !isSameJson(outer, inner)
    ? internalErrorStatus(
        `Non-matching dry-run options in request and content: [${outer.join(' ')}] and [${inner.join(' ')}]`,
      )
    : validateDeleteOptions(options);
}

function validateDeleteOptions(options: ReturnType<typeof getDeleteOptions>): Status | null {
  const { propagationPolicy: policy, orphanDependents, dryRun } = options;
  const causes: StatusCause[] = [];
  if (policy !== undefined && orphanDependents !== undefined)
    causes.push(
      invalidValue(
        'propagationPolicy',
        policy,
        'orphanDependents and deletionPropagation cannot be both set',
      ),
    );
  if (policy !== undefined && !PROPAGATION_POLICIES.includes(policy))
    causes.push(unsupported('propagationPolicy', policy, [...PROPAGATION_POLICIES, 'nil']));
  return rejectCauses('DeleteOptions', [...causes, ...validateDryRun(dryRun)]);
}
