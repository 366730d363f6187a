/** Validates a request's options (meta/v1/validation, meta/internalversion/validation). */

import { getRequiredFieldValues, parseFieldSelector } from '../../kube/fieldSelectors';
import { parseSelectorOrError } from '../../kube/labelSelectors';
import type { KubeObject, Status, StatusCause } from '../../kube/types';
import { forbiddenField, invalidValue, required, unsupported } from '../kinds/fieldErrors';
import type { Kind } from '../kinds/kind';
import { checkPathSegment } from '../kinds/metadataRules';
import type { InFlightRequest, RequestInfo } from '../types';
import { isApply } from './mediaTypes';
import {
  decodeDeleteOptions,
  getGetOptions,
  getListDecodingError,
  getListOptions,
  getResourceVersionError,
  getWriteOptions,
  hasBody,
  type ListOptions,
} from './requestOptions';
import { badRequestStatus, internalErrorStatus, invalidStatus } from './status';
import { getSelectableFields } from './watchers';

/** Returns null if the options are valid. */
export function validateRequestOptions(inFlight: InFlightRequest): Status | null {
  const { info } = inFlight;
  const kind = inFlight.kind as Kind; // routing has set the kind
  const nameErrors = checkPathSegment(info.name);
  if (nameErrors.length > 0)
    return badRequestStatus(
      `Name parameter invalid: ${JSON.stringify(info.name)}: ${nameErrors.join(';')}`,
    );
  switch (info.verb) {
    case 'get':
      return validateGet(info);
    case 'list':
    case 'watch':
      return validateList(kind, info);
    case 'create':
      return rejectCauses('CreateOptions', validateWrite(inFlight));
    case 'update':
      return rejectCauses('UpdateOptions', validateWrite(inFlight));
    case 'patch':
      return rejectCauses('PatchOptions', [...validatePatch(inFlight), ...validateWrite(inFlight)]);
    case 'delete':
      return validateDelete(inFlight);
    case 'deletecollection':
      return validateList(kind, info) ?? validateDelete(inFlight);
  }
}

function rejectCauses(kind: string, causes: readonly StatusCause[]): Status | null {
  return causes.length === 0
    ? null
    : invalidStatus({ apiVersion: 'meta.k8s.io/v1', kind }, '', causes);
}

function validateGet(info: RequestInfo): Status | null {
  const options = getGetOptions(info);
  return options.export
    ? badRequestStatus('the export parameter, deprecated since v1.14, is no longer supported')
    : validateResourceVersion(options.resourceVersion, info);
}

/** Storage finds this error, and only its list function reports it as the client's fault. */
function validateResourceVersion(version: string, { verb }: RequestInfo): Status | null {
  const error = getResourceVersionError(version);
  if (error === '') return null;
  const { field, message } = invalidValue('resourceVersion', version, error);
  return verb === 'get' || verb === 'watch'
    ? internalErrorStatus(`${field}: ${message}`)
    : badRequestStatus(`invalid resource version: ${field}: ${message}`);
}

function validateList(kind: Kind, info: RequestInfo): Status | null {
  const options = getListOptions(info);
  const { resourceVersion, continueToken, fieldSelector } = options;
  const labels = parseSelectorOrError(options.labelSelector);
  if (typeof labels === 'string') return badRequestStatus(labels);
  const fields = parseFieldSelector(fieldSelector);
  if (typeof fields === 'string') return badRequestStatus(fields);
  const decodingError = getListDecodingError(info);
  if (decodingError !== '') return badRequestStatus(decodingError);
  const causes = info.verb === 'watch' ? validateWatchMatch(options) : validateListMatch(options);
  if (causes.length > 0) return rejectCauses('ListOptions', causes);
  const unknownField = fields.find(
    ({ key }) => !Object.hasOwn(getSelectableFields(kind, EMPTY_OBJECT), key),
  );
  if (unknownField !== undefined)
    return badRequestStatus(formatFieldSelectorError(kind, unknownField.key));
  if (info.name !== '' && getRequiredFieldValues(fieldSelector, 'metadata.name')[0] !== info.name)
    return badRequestStatus("fieldSelector metadata.name doesn't match requested name");
  if (info.verb !== 'watch' && continueToken !== '' && !['', '0'].includes(resourceVersion))
    return badRequestStatus('specifying resource version is not allowed when using continue');
  return validateResourceVersion(resourceVersion, info);
}

/** Any object yields the names of its kind's selectable fields. */
const EMPTY_OBJECT = { metadata: { name: '' }, spec: {}, status: {} } as unknown as KubeObject;

/**
 * Kinds with their own selectable fields use a shorter message (pkg/apis/core/v1/conversion.go).
 */
function formatFieldSelectorError(kind: Kind, field: string): string {
  if (kind.type === 'Job') return `field label "${field}" not supported for Job`;
  if (kind.type === 'ResourceSlice')
    return `field label not supported for ${kind.apiVersion}, Kind=ResourceSlice: ${field}`;
  return kind.custom || Object.keys(kind.fields(EMPTY_OBJECT)).length > 0
    ? `field label not supported: ${field}`
    : `"${field}" is not a known field selector: only "metadata.name", "metadata.namespace"`;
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

function validateDryRun(dryRun: readonly string[] = []): StatusCause[] {
  return dryRun.every((item) => item === 'All') ? [] : [unsupported('dryRun', dryRun, ['All'])];
}

const PROPAGATION_POLICIES = ['Foreground', 'Background', 'Orphan'];

function validateDelete(inFlight: InFlightRequest): Status | null {
  const options = decodeDeleteOptions(inFlight);
  if (typeof options === 'string')
    return hasBody(inFlight) ? internalErrorStatus(options) : badRequestStatus(options);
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
