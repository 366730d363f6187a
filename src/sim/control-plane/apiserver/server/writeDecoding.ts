/** Turns a write request's body, which is an object or a patch, into a typed object. */

import { applyMergePatch, asFields, isJsonObject, isSameJson } from '../../../base/kernel/json';
import { getApiGroup } from '../../../kube/api/api';
import { API_TYPES } from '../../../kube/api/fieldTypes';
import type { KubeObject, Labels, ObjectMeta, Status } from '../../../kube/api/types';
import { KIND_VERSIONS } from '../kinds';
import { getField, type Kind, withField } from '../kinds/kind';
import { TOKEN_REQUEST } from '../kinds/rbacKinds';
import {
  conversionErrorStatus,
  type ManagedFields,
  serverSideApply,
} from '../managed-fields/fieldManager';
import type { InFlightRequest, RequestInfo, StageResult } from '../types';
import { findStrictErrors, formatStrictErrors, parseBody } from './bodyText';
import { decodeKind } from './decoding';
import type { ApiServerContext } from './etcdClient';
import { restoreLaterFields } from './laterFields';
import { getContentType, isApply } from './mediaTypes';
import { isUserRequest } from './requestInfo';
import { getTypeMetaError, getWriteOptions } from './requestOptions';
import { PASSED } from './stageResults';
import { badRequestStatus, rejectWith } from './status';
import { SCALE_KIND } from './subresources';
import { withGoZeroValues } from './typedWalk';
import { updateRequest } from './updates';

export function isStatus(value: KubeObject | Status | null): value is Status {
  return value?.kind === 'Status' && value.apiVersion === 'v1';
}

/** Decodes the body as an object of the path's API version. */
export function runDecodingStage(ctx: ApiServerContext, incoming: InFlightRequest): StageResult {
  const { info, request } = incoming;
  if (!['create', 'update', 'patch'].includes(info.verb)) return PASSED;
  const expected = getExpectedType(incoming);
  const rejectUnrecognized = (detail: string) =>
    rejectWith(
      badRequestStatus(
        `the object provided is unrecognized (must be of type ${expected.kind}): ${detail}${summarizeBody(request.body)}`,
      ),
    );
  const isYaml = typeof request.body === 'string' && getContentType(incoming).endsWith('yaml');
  const parsed = typeof request.body === 'string' ? parseBody(request.body, isYaml) : null;
  if (typeof parsed === 'string') {
    if (isApply(incoming))
      return rejectWith(
        badRequestStatus(`error decoding YAML: error converting YAML to JSON: ${parsed}`),
      );
    if (info.verb === 'patch') return PASSED;
    const prefix = isYaml ? '' : "couldn't get version/kind; json parse error: ";
    return rejectUnrecognized(prefix + parsed);
  }
  const inFlight = parsed === null ? incoming : updateRequest(incoming, { parsed });
  if (info.verb === 'patch') return { event: 'PASSED', flight: inFlight };
  const body = getBody(inFlight) ?? {};
  const typeError = getTypeMetaError(body);
  if (!isJsonObject(body) || typeError !== '') return rejectUnrecognized(typeError);
  if ((expected as Kind).custom && !body.kind)
    return rejectUnrecognized(formatMissingKind(toText(request.body)));
  const errorMessage = checkBodyVersion(body, expected);
  if (errorMessage !== '') return rejectWith(badRequestStatus(errorMessage));
  const decoded = decodeTyped(ctx, inFlight, expected, body);
  if (isStatus(decoded.object)) return rejectWith(decoded.object);
  // An eviction is a delete that first checks the pod's disruption budget.
  const effectiveInfo =
    info.subresource === 'eviction' ? ({ ...info, verb: 'delete' } as const) : info;
  return {
    event: 'PASSED',
    flight: updateRequest(inFlight, {
      warnings: decoded.warnings,
      object: decoded.object,
      sent: decoded.object,
      hasGatedFields: decoded.hasGatedFields,
      info: effectiveInfo,
    }),
  };
}

export function getBody({ parsed, request }: InFlightRequest): unknown {
  return parsed === undefined ? request.body : parsed.value;
}

export function formatMissingKind(text: string): string {
  return `Object 'Kind' is missing in '${text}'`;
}

const toText = (body: unknown) => (typeof body === 'string' ? body : JSON.stringify(body));

/** Errors end with the start of the body (endpoints/handlers/rest.go, summarizeData). */
function summarizeBody(body: unknown): string {
  const text = toText(body);
  if (!text) return ' (<empty>)';
  const start = text.slice(0, 30);
  const hex = Array.from(start, (char) => char.charCodeAt(0).toString(16).padStart(2, '0')).join(
    '',
  );
  return ` (${text.startsWith('{') ? start : hex}${text === start ? '' : ' ...'})`;
}

export type ExpectedType = Pick<Kind, 'apiVersion' | 'kind'>;

/** Some subresources have their own types. */
function getExpectedType({ info, kind }: InFlightRequest): ExpectedType {
  if (info.subresource === 'scale') return SCALE_KIND;
  if (info.subresource === 'token') return TOKEN_REQUEST;
  if (info.subresource === 'binding') return { apiVersion: 'v1', kind: 'Binding' };
  if (info.subresource === 'eviction') return { apiVersion: 'policy/v1', kind: 'Eviction' };
  return kind as Kind; // routing has set the kind
}

/** Returns the error if the body's apiVersion or kind does not match the path, otherwise ''. */
function checkBodyVersion(body: Readonly<Record<string, unknown>>, expected: ExpectedType): string {
  // A custom resource has no Go type to take a missing version from.
  const fallback = (expected as Kind).custom ? '' : expected.apiVersion;
  if (fallback === '' && body.apiVersion === null)
    return `${body.kind} in version "" cannot be handled as a ${expected.kind}: .apiVersion accessor error: <nil> is of the type <nil>, expected string`;
  const [apiVersion, kind] = [String(body.apiVersion || fallback), body.kind || expected.kind];
  const error = getKindError(body, expected);
  if (error !== '')
    return `${kind} in version "${apiVersion.replace(/^.*\//, '')}" cannot be handled as a ${expected.kind}: ${error}`;
  return apiVersion === expected.apiVersion
    ? ''
    : `the API version in the data (${apiVersion.replace(/^\//, '')}) does not match the expected API version (${expected.apiVersion})`;
}

/** Returns the decoder's error for a body of an unknown or another kind, otherwise ''. */
export function getKindError(
  body: Readonly<Record<string, unknown>>,
  expected: ExpectedType,
): string {
  const [apiVersion, kind] = [
    String(body.apiVersion || expected.apiVersion),
    body.kind || expected.kind,
  ];
  if ((apiVersion === expected.apiVersion && kind === expected.kind) || (expected as Kind).custom)
    return '';
  const group = getApiGroup(expected.apiVersion).replace(/\..*/, '') || 'core';
  const isKnown =
    KIND_VERSIONS.some((other) => other.apiVersion === apiVersion && other.kind === kind) ||
    BETA_KIND_PATTERN.test(`${apiVersion}/${kind}`);
  if (
    !isKnown ||
    (group in SCHEME_FILES && getApiGroup(apiVersion) !== getApiGroup(expected.apiVersion))
  )
    return `no kind "${kind}" is registered for version "${apiVersion.replace(/^\//, '')}" in scheme "${SCHEME_FILES[group] ?? 'pkg/api/legacyscheme/scheme.go:30'}"`;
  // The Events of both groups have the same internal type, and so do all Scales.
  const isSameGroup = getApiGroup(apiVersion) === getApiGroup(expected.apiVersion);
  return kind === expected.kind && (isSameGroup || kind === 'Event' || kind === 'Scale')
    ? ''
    : `converting (${apiVersion.replace(/^.*\//, '')}.${kind}) to (${group}.${expected.kind}): unknown conversion`;
}

/** Versions that are no longer served, but that the server can still decode. */
const BETA_KIND_PATTERN =
  /^(apps\/v1beta1\/(Deployment|StatefulSet|ControllerRevision|Scale)|apps\/v1beta2\/(Deployment|\w+Set|ControllerRevision)|batch\/v1beta1\/CronJob|policy\/v1beta1\/(PodDisruptionBudget|Eviction))$/;
/** The groups that have a scheme of their own. */
const SCHEME_FILES: Labels = {
  apiextensions: 'pkg/apiserver/apiserver.go:55',
  apiregistration: 'pkg/apiserver/scheme/scheme.go:28',
};

export interface DecodedObject {
  readonly object: KubeObject | Status;
  readonly warnings: readonly string[];
  /** Set by server-side apply, which computes the managed fields itself. */
  readonly owners?: ManagedFields;
  readonly hasGatedFields?: true | undefined;
}

/**
 * Decodes the known fields. Unknown fields are rejected, warned about or ignored according to
 * `fieldValidation`.
 */
export function decodeTyped(
  ctx: ApiServerContext,
  { info, warnings, parsed, request }: InFlightRequest,
  expected: ExpectedType,
  body: unknown,
  toStatus = (detail: string, _converterDetail: string) => {
    const { apiVersion, kind } = expected;
    const version = apiVersion.replace(/^.*\//, '');
    return badRequestStatus(
      `${kind} in version "${version}" cannot be handled as a ${kind}: ${detail}`,
    );
  },
  strictErrors = parsed?.duplicateFields ?? [],
): DecodedObject {
  const { apiVersion, kind } = expected;
  // An empty managedFields list clears the owners like a single empty entry, but decoding would
  // drop it.
  const isCleared = isSameJson(asFields(asFields(body).metadata).managedFields, []);
  const normalized = isCleared
    ? applyMergePatch(body, { metadata: { managedFields: [{}] } })
    : body;
  const {
    value,
    unknown,
    error,
    converterError = error,
    hasGatedFields,
  } = restoreLaterFields(normalized, decodeKind(expected, normalized), ctx.state.release);
  if (error !== '') return { object: toStatus(error, converterError), warnings };
  const canRescanText = info.verb !== 'patch' && strictErrors[0]?.startsWith('duplicate');
  const fieldErrors = canRescanText
    ? findStrictErrors(String(request.body), unknown)
    : [...strictErrors, ...unknown.map((path) => `unknown field "${path}"`)];
  const { fieldValidation } = getWriteOptions({ request, info });
  if (fieldErrors.length > 0 && fieldValidation === 'Strict') {
    const detail = `strict decoding error: ${formatStrictErrors(fieldErrors)}`;
    return { object: toStatus(detail, detail), warnings };
  }
  const { type = kind }: Partial<Kind> = expected;
  const typed = value as KubeObject; // decoded as the expected type
  const decoded = isUserRequest(request) ? completeZeroValues(type, typed, info) : typed;
  const object =
    decoded.metadata === undefined ? { ...decoded, metadata: {} as ObjectMeta } : decoded;
  const isNamed = object.apiVersion === apiVersion && object.kind === kind;
  return {
    hasGatedFields,
    object: isNamed ? object : { ...object, apiVersion, kind },
    warnings:
      fieldValidation === 'Ignore' || fieldErrors.length === 0
        ? warnings
        : [...new Set([...warnings, ...fieldErrors])],
  };
}

/** Defaults complete the specs. This completes the parts that simulated components write too. */
function completeZeroValues(
  type: string,
  object: KubeObject,
  { subresource, verb }: RequestInfo,
): KubeObject {
  if (type === 'Event') return withGoZeroValues(type, object) as KubeObject;
  const statusType = (API_TYPES[type] as Labels).status;
  const writesStatus = subresource === 'status' || (type === 'Node' && verb === 'create');
  return writesStatus && statusType
    ? withField(object, 'status', withGoZeroValues(statusType, getField(object, 'status') ?? {}))
    : object;
}

export function decodeApplyPatch(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  before: KubeObject | null,
  live: KubeObject | null,
): DecodedObject {
  const { warnings, parsed } = inFlight;
  const desired = getBody(inFlight) ?? {};
  const fail = (detail: string): DecodedObject => ({ object: badRequestStatus(detail), warnings });
  if (!isJsonObject(desired))
    return fail(
      `error decoding YAML: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal ${Array.isArray(desired) ? 'array' : typeof desired} into Go value of type map[string]interface {}`,
    );
  const result = serverSideApply(ctx, inFlight, { before, live, wanted: desired });
  if (!('owners' in result)) return { object: result, warnings };
  if (parsed?.duplicateFields.length && getWriteOptions(inFlight).fieldValidation === 'Strict')
    return fail(
      `error strict decoding YAML: error converting YAML to JSON: ${formatStrictErrors(parsed.duplicateFields)}`,
    );
  const { value, owners } = result;
  const toStatus = (_: string, detail: string) => conversionErrorStatus(desired, detail);
  const expected = getExpectedType(inFlight);
  const decoded = decodeTyped(ctx, inFlight, expected, value, toStatus);
  if (expected !== inFlight.kind || !inFlight.kind.custom || isStatus(decoded.object))
    return { ...decoded, owners };
  // Apply does not prune a custom resource, so a null stays and validation rejects it.
  return {
    ...decoded,
    object: { ...(value as KubeObject), metadata: decoded.object.metadata },
    owners,
  };
}
