/** Applies a request's patch and decodes the result (endpoints/handlers/patch.go). */

import type { KubeObject, Status } from '../../kube/types';
import { invalidValue } from '../kinds/fieldErrors';
import { formatGoJson, formatGoValue, sortKeys } from '../kinds/goValues';
import type { Kind } from '../kinds/kind';
import { asFields } from '../managed-fields/shapes';
import type { InFlightRequest } from '../types';
import { getGoJsonTypeName } from './decoding';
import type { ApiServerContext } from './etcdClient';
import { applyJsonPatch } from './jsonPatch';
import { getContentType } from './mediaTypes';
import { applyMergePatch, applyStrategicMergePatch, isJsonObject } from './patching';
import { getTypeMetaError } from './requestOptions';
import { badRequestStatus, internalErrorStatus, invalidStatus, REJECTED_STATUS } from './status';
import { toGoEncoding } from './typedWalk';
import {
  type DecodedObject,
  decodeTyped,
  type ExpectedType,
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
  const isJsonPatch = contentType === 'application/json-patch+json';
  const shapeError = isJsonPatch ? checkOperations(body) : checkIsMap(body);
  if (contentType === 'application/strategic-merge-patch+json') {
    if (shapeError !== '') return fail(badRequestStatus(shapeError));
    const { value, error } = applyStrategicMergePatch(type, before, body ?? {});
    if (error !== '') return fail(internalErrorStatus(error));
    return decodeTyped(ctx, inFlight, expected, value, (_, detail) =>
      invalidPatchStatus(formatGoValue(body), detail),
    );
  }
  if (shapeError !== '') return fail(badRequestStatus(`error decoding patch: ${shapeError}`));
  if (!isJsonPatch && body === null) return fail(badRequestStatus('Invalid JSON Patch'));
  const operations = isJsonPatch ? ((body ?? []) as readonly unknown[]).map(asFields) : [];
  const apply = (target: unknown) =>
    isJsonPatch ? applyJsonPatch(target, operations) : applyMergePatch(target, body);
  const value = apply(before);
  if (value === undefined) return fail(REJECTED_STATUS);
  const toStatus = (detail: string) => {
    const original = toGoEncoding(type, before);
    const sources = [original, ...operations.map((operation) => operation.value)];
    return invalidPatchStatus(
      formatGoJson(sortChangedMaps(apply(original) ?? value, collectNodes(sources))),
      detail,
    );
  };
  const typeError = getTypeMetaError(value) || getKindError(asFields(value), expected);
  if (typeError !== '') return fail(toStatus(typeError));
  // Without a version, Go decodes into the internal type, which finds no metadata.
  if (!asFields(value).apiVersion && before.apiVersion && type !== 'CustomResource')
    return fail(
      badRequestStatus(
        `the name of the object (${inFlight.info.name} based on URL) was undeterminable: name must be provided`,
      ),
    );
  const unknownFieldErrors = operations.flatMap((item, i) =>
    Object.keys(item)
      .filter((name) => !OPERATION_FIELDS.includes(name))
      .map((name) => `unknown field "[${i}].${name}"`),
  );
  const strictErrors = [...(inFlight.parsed?.doubts ?? []), ...unknownFieldErrors];
  return decodeTyped(
    ctx,
    inFlight,
    expected,
    value,
    toStatus,
    isJsonPatch ? strictErrors.map((item) => `json patch ${item}`) : strictErrors,
  );
}

const OPERATION_FIELDS = ['op', 'path', 'from', 'value'];

function invalidPatchStatus(text: string, detail: string): Status {
  return invalidStatus({ apiVersion: '', kind: '' }, '', [invalidValue('patch', text, detail)]);
}

function formatUnmarshalError(value: unknown, target: string): string {
  return `json: cannot unmarshal ${getGoJsonTypeName(value)} into Go ${target}`;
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

/** The patch library writes the maps that it has changed in key order, and copies the others. */
function sortChangedMaps(value: unknown, unchanged: ReadonlySet<unknown>): unknown {
  if (!(value instanceof Object) || unchanged.has(value)) return value;
  if (Array.isArray(value)) return value.map((item) => sortChangedMaps(item, unchanged));
  return Object.fromEntries(
    Object.entries(sortKeys(value)).map(([key, item]) => [key, sortChangedMaps(item, unchanged)]),
  );
}
