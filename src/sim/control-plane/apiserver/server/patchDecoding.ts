/** Applies a request's patch and decodes the result (endpoints/handlers/patch.go). */

import { applyMergePatch, asFields, type Fields, isJsonObject } from '../../../base/kernel/json';
import { formatGoValue } from '../../../base/text/goFormat';
import { applyStrategicMergePatch } from '../../../kube/api/strategicMerge';
import type { KubeObject, Status } from '../../../kube/api/types';
import { eventKind } from '../kinds/eventKind';
import { invalidValue } from '../kinds/fieldErrors';
import { formatGoStructJson, sortKeys } from '../kinds/goValues';
import { findJsonSyntaxError } from '../kinds/jsonSyntax';
import type { Kind } from '../kinds/kind';
import { mapFields } from '../managed-fields/shapes';
import type { InFlightRequest } from '../types';
import { formatUnmarshalError } from './decoding';
import type { ApiServerContext } from './etcdClient';
import { applyJsonPatch, listParents } from './jsonPatch';
import { getContentType, isApply } from './mediaTypes';
import { getTypeMetaError, getWriteOptions } from './requestOptions';
import {
  badRequestStatus,
  internalErrorStatus,
  invalidStatus,
  REJECTED_STATUS,
  serverErrorStatus,
} from './status';
import { toGoEncoding } from './typedWalk';
import {
  type DecodedObject,
  decodeTyped,
  type ExpectedType,
  formatMissingKind,
  getBody,
  getKindError,
} from './writeDecoding';

export function applyRequestPatch(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  expected: ExpectedType,
  before: KubeObject,
): DecodedObject {
  const body = getBody(inFlight);
  const contentType = getContentType(inFlight);
  const { type = expected.kind }: Partial<Kind> = expected;
  const fail = (object: Status): DecodedObject => ({ object, warnings: inFlight.warnings });
  const isJsonPatch = contentType === JSON_PATCH_TYPE;
  // The decoding stage leaves a malformed patch as text, because the object is looked up first.
  const isMalformed = typeof body === 'string' && inFlight.parsed === undefined;
  const shapeError = isMalformed
    ? findJsonSyntaxError(body)
    : (isJsonPatch ? checkOperations : checkIsMap)(body);
  if (contentType === STRATEGIC_PATCH_TYPE) {
    if (shapeError !== '') return fail(badRequestStatus(shapeError));
    const { value, error } = applyStrategicMergePatch(type, before, body ?? {}, AS_SENT);
    if (error !== '') return fail(internalErrorStatus(error));
    const decoded = decodeTyped(ctx, inFlight, expected, value, (_, detail) =>
      invalidPatchStatus(formatGoValue(omitUsedDirectives(body)), detail),
    );
    return sortNewWarnings(decoded, inFlight);
  }
  if (shapeError !== '') return fail(badRequestStatus(`error decoding patch: ${shapeError}`));
  if (!isJsonPatch && body === null) return fail(badRequestStatus('Invalid JSON Patch'));
  const operations = isJsonPatch ? ((body ?? []) as readonly unknown[]).map(asFields) : [];
  const apply = (target: unknown) =>
    isJsonPatch ? applyJsonPatch(target, operations) : applyMergePatch(target, body);
  const value = apply(before);
  if (value === undefined) return fail(REJECTED_STATUS);
  const formatResult = () => {
    const original = toGoEncoding(type, before);
    const unread = collectNodes([original, ...operations.map((operation) => operation.value)]);
    for (const { op, path, from = path } of operations)
      if (op === 'copy' || op === 'test')
        for (const parent of listParents(original, String(from))) unread.delete(parent);
    return formatGoStructJson(sortChangedMaps(apply(original) ?? value, unread));
  };
  const toStatus = (detail: string) => invalidPatchStatus(formatResult(), detail);
  const typeError = getTypeMetaError(value) || getKindError(asFields(value), expected);
  if (typeError !== '') return fail(toStatus(typeError));
  const { apiVersion, kind } = asFields(value);
  if (type === 'CustomResource' && !kind) return fail(toStatus(formatMissingKind(formatResult())));
  if (!apiVersion && before.apiVersion)
    return type === 'CustomResource'
      ? fail(
          serverErrorStatus("Object 'apiVersion' is missing in 'object has no apiVersion field'"),
        )
      : rejectUnversioned(inFlight, asFields(value), toStatus);
  const unknownFieldErrors = operations.flatMap((item, i) =>
    Object.keys(item)
      .filter((name) => !OPERATION_FIELDS.includes(name))
      .map((name) => `unknown field "[${i}].${name}"`),
  );
  const strictErrors = [...(inFlight.parsed?.duplicateFields ?? []), ...unknownFieldErrors];
  return decodeTyped(
    ctx,
    inFlight,
    // The result is decoded as what it says it is, and an Event of either group is converted.
    type === 'EventsEvent' && apiVersion === eventKind.apiVersion ? eventKind : expected,
    value,
    toStatus,
    isJsonPatch ? strictErrors.map((item) => `json patch ${item}`) : strictErrors,
  );
}

/** The converter of a strategic patch sorts its unknown fields. */
function sortNewWarnings(decoded: DecodedObject, { warnings }: InFlightRequest): DecodedObject {
  if (decoded.warnings.length < warnings.length + 2) return decoded;
  return { ...decoded, warnings: [...warnings, ...decoded.warnings.slice(warnings.length).sort()] };
}

/** Go removes these directives from the patch while it merges, and with them each ordered list. */
function omitUsedDirectives(patch: unknown): unknown {
  if (!isJsonObject(patch)) return patch;
  const { $patch, ...rest } = patch;
  if ($patch === 'replace') return rest;
  const isUsed = (name: string) =>
    /^\$(retainKeys$|setElementOrder\/)/.test(name) || `$setElementOrder/${name}` in patch;
  return mapFields(
    Object.keys(patch).filter((name) => !isUsed(name)),
    (name) => omitUsedDirectives(patch[name]),
  );
}

/** Without a version, Go decodes into the internal type, which has none of the fields. */
function rejectUnversioned(
  inFlight: InFlightRequest,
  { apiVersion: _version, kind: _kind, ...fields }: Fields,
  toStatus: (detail: string) => Status,
): DecodedObject {
  const { info, warnings } = inFlight;
  const { fieldValidation } = getWriteOptions(inFlight);
  const errors = Object.keys(sortKeys(fields)).map((name) => `unknown field "${name}"`);
  if (fieldValidation === 'Strict')
    return { object: toStatus(`strict decoding error: ${errors.join(', ')}`), warnings };
  return {
    object: badRequestStatus(
      `the name of the object (${info.name} based on URL) was undeterminable: name must be provided`,
    ),
    warnings: fieldValidation === 'Ignore' ? warnings : [...warnings, ...errors],
  };
}

/** Returns the object that a write asked for, before it was decoded. */
export function getUndecodedObject(inFlight: InFlightRequest): unknown {
  const { info, existing, kind } = inFlight;
  const body = getBody(inFlight);
  if (info.verb !== 'patch' || isApply(inFlight)) return body;
  const live = existing && (kind?.shown?.(existing) ?? existing);
  if (getContentType(inFlight) === STRATEGIC_PATCH_TYPE)
    return applyStrategicMergePatch((kind as Kind).type, live, body ?? {}, AS_SENT).value;
  return getContentType(inFlight) === JSON_PATCH_TYPE
    ? applyJsonPatch(live, ((body ?? []) as readonly unknown[]).map(asFields))
    : applyMergePatch(live, body);
}

const AS_SENT = { keepsEmptyLists: true };
const STRATEGIC_PATCH_TYPE = 'application/strategic-merge-patch+json';
const JSON_PATCH_TYPE = 'application/json-patch+json';
const OPERATION_FIELDS = ['op', 'path', 'from', 'value'];

function invalidPatchStatus(text: string, detail: string): Status {
  return invalidStatus({ apiVersion: '', kind: '' }, '', [invalidValue('patch', text, detail)]);
}

function checkIsMap(body: unknown): string {
  return isJsonObject(body ?? {})
    ? ''
    : formatUnmarshalError(body, 'value of type map[string]interface {}');
}

function checkOperations(body: unknown): string {
  if (!Array.isArray(body))
    return body === null ? '' : formatUnmarshalError(body, 'value of type []handlers.jsonPatchOp');
  for (const item of body) {
    if (!isJsonObject(item ?? {}))
      return formatUnmarshalError(item, 'value of type handlers.jsonPatchOp');
    for (const name of OPERATION_FIELDS.slice(0, -1))
      if (typeof (item?.[name] ?? '') !== 'string')
        return formatUnmarshalError(item[name], `struct field jsonPatchOp.${name} of type string`);
  }
  return '';
}

function collectNodes(value: unknown, nodes = new Set<unknown>()): Set<unknown> {
  if (value instanceof Object)
    for (const item of Object.values(value)) collectNodes(item, nodes.add(item));
  return nodes;
}

/** The patch library writes the maps that it has read or changed in key order, and copies the others. */
function sortChangedMaps(value: unknown, unchanged: ReadonlySet<unknown>): unknown {
  if (!(value instanceof Object) || unchanged.has(value)) return value;
  if (Array.isArray(value)) return value.map((item) => sortChangedMaps(item, unchanged));
  return Object.fromEntries(
    Object.entries(sortKeys(value)).map(([key, item]) => [key, sortChangedMaps(item, unchanged)]),
  );
}
