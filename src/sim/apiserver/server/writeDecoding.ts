/** Turns a write request's body, which is an object or a patch, into a typed object. */

import { canonicalJson, isSameJson } from '../../kernel/json';
import type { KubeObject, ObjectMeta, Status } from '../../kube/types';
import { KIND_VERSIONS } from '../kinds';
import { invalidValue } from '../kinds/fieldErrors';
import type { Kind } from '../kinds/kind';
import { TOKEN_REQUEST } from '../kinds/rbacKinds';
import {
  conversionErrorStatus,
  type ManagedFields,
  serverSideApply,
} from '../managed-fields/fieldManager';
import { asFields } from '../managed-fields/shapes';
import { formatGoValue } from '../managed-fields/structuredMerge';
import type { InFlightRequest, StageResult } from '../types';
import { findStrictErrors, formatStrictErrors, parseBody } from './bodyText';
import { decodeKind, getGoJsonTypeName } from './decoding';
import type { ApiServerContext } from './etcdClient';
import { restoreLaterFields } from './laterFields';
import { getContentType, isApply } from './mediaTypes';
import {
  applyJsonPatch,
  applyMergePatch,
  applyStrategicMergePatch,
  isJsonObject,
} from './patching';
import { getWriteOptions } from './requestOptions';
import { PASSED } from './stageResults';
import {
  badRequestStatus,
  internalErrorStatus,
  invalidStatus,
  REJECTED_STATUS,
  rejectWith,
} from './status';
import { SCALE_KIND } from './subresources';
import { updateRequest } from './updates';

export function isStatus(value: KubeObject | Status | null): value is Status {
  return value?.kind === 'Status' && value.apiVersion === 'v1';
}

/** Decodes the body as an object of the path's API version. */
export function runDecodingStage(ctx: ApiServerContext, incoming: InFlightRequest): StageResult {
  const { info, request } = incoming;
  if (!['create', 'update', 'patch'].includes(info.verb)) return PASSED;
  const expected = getExpectedType(incoming);
  const parsed =
    typeof request.body === 'string'
      ? parseBody(request.body, getContentType(incoming).endsWith('yaml'))
      : null;
  if (typeof parsed === 'string') {
    const summary = request.body === '' && info.verb !== 'patch' ? ' (<empty>)' : '';
    return rejectWith(badRequestStatus(getParseErrorPrefix(incoming, expected) + parsed + summary));
  }
  const inFlight = parsed === null ? incoming : updateRequest(incoming, { parsed });
  if (info.verb === 'patch') return { event: 'PASSED', flight: inFlight };
  const body = getBody(inFlight);
  if (!isJsonObject(body))
    return rejectWith(
      badRequestStatus(`the object provided is unrecognized (must be of type ${expected.kind})`),
    );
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
      info: effectiveInfo,
    }),
  };
}

function getBody({ parsed, request }: InFlightRequest): unknown {
  return parsed === undefined ? request.body : parsed.value;
}

/** Returns the text that precedes the parser's own message. */
function getParseErrorPrefix(inFlight: InFlightRequest, { kind }: ExpectedType): string {
  const type = getContentType(inFlight);
  if (isApply(inFlight)) return 'error decoding YAML: error converting YAML to JSON: ';
  if (inFlight.info.verb === 'patch')
    return type.includes('strategic') ? '' : 'error decoding patch: ';
  const parserPrefix = type.endsWith('yaml') ? '' : "couldn't get version/kind; json parse error: ";
  return `the object provided is unrecognized (must be of type ${kind}): ${parserPrefix}`;
}

type ExpectedType = Pick<Kind, 'apiVersion' | 'kind'>;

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
  const { apiVersion = expected.apiVersion, kind = expected.kind } = body;
  if (apiVersion === expected.apiVersion && kind === expected.kind) return '';
  const version = String(apiVersion).replace(/^.*\//, '');
  const messagePrefix = `${kind} in version "${version}" cannot be handled as a ${expected.kind}`;
  if (
    !KIND_VERSIONS.some(
      (candidate) => candidate.apiVersion === apiVersion && candidate.kind === kind,
    )
  )
    return `${messagePrefix}: no kind "${kind}" is registered for version "${apiVersion}" in scheme "pkg/api/legacyscheme/scheme.go:30"`;
  if (apiVersion !== expected.apiVersion)
    return `the API version in the data (${apiVersion}) does not match the expected API version (${expected.apiVersion})`;
  return `${messagePrefix}: converting (v1.${kind}) to (core.${expected.kind}): unknown conversion`;
}

export interface DecodedObject {
  readonly object: KubeObject | Status;
  readonly warnings: readonly string[];
  /** Set by server-side apply, which computes the managed fields itself. */
  readonly owners?: ManagedFields;
}

/**
 * Decodes the known fields. Unknown fields are rejected, warned about or ignored according to
 * `fieldValidation`.
 */
function decodeTyped(
  ctx: ApiServerContext,
  { info, warnings, parsed, request }: InFlightRequest,
  expected: ExpectedType,
  body: unknown,
  toStatus = (detail: string) => {
    const { apiVersion, kind } = expected;
    const version = apiVersion.replace(/^.*\//, '');
    return badRequestStatus(
      `${kind} in version "${version}" cannot be handled as a ${kind}: ${detail}`,
    );
  },
  strictErrors = parsed?.doubts ?? [],
): DecodedObject {
  const { apiVersion, kind } = expected;
  // An empty managedFields list clears the owners like a single empty entry, but decoding would
  // drop it.
  const isCleared = isSameJson(asFields(asFields(body).metadata).managedFields, []);
  const normalized = isCleared
    ? applyMergePatch(body, { metadata: { managedFields: [{}] } })
    : body;
  const { value, unknown, error } = restoreLaterFields(
    normalized,
    decodeKind(expected, normalized),
    ctx.state.release,
  );
  if (error !== '') return { object: toStatus(error), warnings };
  const canRescanText = info.verb !== 'patch' && strictErrors[0]?.startsWith('duplicate');
  const fieldErrors = canRescanText
    ? findStrictErrors(String(request.body), unknown)
    : [...strictErrors, ...unknown.map((path) => `unknown field "${path}"`)];
  const { fieldValidation } = getWriteOptions({ request, info });
  if (fieldErrors.length > 0 && fieldValidation === 'Strict')
    return {
      object: toStatus(`strict decoding error: ${formatStrictErrors(fieldErrors)}`),
      warnings,
    };
  const decoded = value as KubeObject; // decoded as the expected type
  const object =
    decoded.metadata === undefined ? { ...decoded, metadata: {} as ObjectMeta } : decoded;
  const isNamed = object.apiVersion === apiVersion && object.kind === kind;
  return {
    object: isNamed ? object : { ...object, apiVersion, kind },
    warnings:
      fieldValidation === 'Ignore' || fieldErrors.length === 0
        ? warnings
        : [...new Set([...warnings, ...fieldErrors])],
  };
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
  if (parsed?.doubts.length && getWriteOptions(inFlight).fieldValidation === 'Strict')
    return fail(
      `error strict decoding YAML: error converting YAML to JSON: ${formatStrictErrors(parsed.doubts)}`,
    );
  const { value, owners } = result;
  const toStatus = (detail: string) => conversionErrorStatus(value, toConverterError(detail));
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

/**
 * A value merged as maps is converted rather than decoded, which words number errors differently
 * (runtime/converter.go).
 */
function toConverterError(detail: string): string {
  const [, digits, type] =
    /^json: cannot unmarshal number (\S+ )?into .* of type (string|int\d+)$/.exec(detail) ?? [];
  return type === undefined ? detail : `cannot convert ${digits ? 'float64' : 'int64'} to ${type}`;
}

/** endpoints/handlers/patch.go. */
export function applyRequestPatch(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  expected: ExpectedType,
  before: KubeObject,
): DecodedObject {
  const body = getBody(inFlight);
  const type = getContentType(inFlight);
  const fail = (object: Status): DecodedObject => ({ object, warnings: inFlight.warnings });
  const invalidPatch = (patchText: string, detail: string) =>
    invalidStatus({ apiVersion: '', kind: '' }, '', [invalidValue('patch', patchText, detail)]);
  const decodePatched = (value: unknown, strictErrors?: readonly string[]) =>
    decodeTyped(
      ctx,
      inFlight,
      expected,
      value,
      (detail) => invalidPatch(canonicalJson(value), detail),
      strictErrors,
    );
  if (type === 'application/json-patch+json') {
    const unmarshalError = (value: unknown, goType: string) =>
      fail(
        badRequestStatus(
          `error decoding patch: json: cannot unmarshal ${getGoJsonTypeName(value)} into Go value of type ${goType}`,
        ),
      );
    if (!Array.isArray(body)) return unmarshalError(body, '[]handlers.jsonPatchOp');
    const nonObject = body.find((item) => !isJsonObject(item));
    if (nonObject !== undefined)
      return nonObject === null
        ? fail(REJECTED_STATUS)
        : unmarshalError(nonObject, 'handlers.jsonPatchOp');
    const { value, error } = applyJsonPatch(before, body);
    if (error !== '') return fail(REJECTED_STATUS);
    const unknownFieldErrors = body.flatMap((item, i) =>
      Object.keys(asFields(item))
        .filter((name) => !['op', 'path', 'from', 'value'].includes(name))
        .map((name) => `unknown field "[${i}].${name}"`),
    );
    const strictErrors = [...(inFlight.parsed?.doubts ?? []), ...unknownFieldErrors].map(
      (item) => `json patch ${item}`,
    );
    return decodePatched(value, strictErrors);
  }
  if (!isJsonObject(body))
    return fail(badRequestStatus('error decoding patch: json: cannot unmarshal'));
  if (type === 'application/merge-patch+json') return decodePatched(applyMergePatch(before, body));
  const { value, error } = applyStrategicMergePatch(expected.kind, before, body);
  if (error !== '') return fail(internalErrorStatus(error));
  return decodeTyped(ctx, inFlight, expected, value, (detail) =>
    invalidPatch(formatGoValue(body), toConverterError(detail)),
  );
}
