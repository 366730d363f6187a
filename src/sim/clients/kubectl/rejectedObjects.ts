/** Maps errors from applying a scenario's manifests back to their positions in the scenario. */

import { canonicalJson } from '../../base/kernel/json';
import type { Manifest } from '../../kube/api/types';
import type { RefusedInput } from '../../kube/contract/contract';
import type { AnyAction } from '../../kube/contract/dispatch';
import { isConnectionError } from './errors';
import { SCENARIO_OBJECTS_FILE } from './kubectl';
import type { CommandError, KubectlState } from './types';

type FieldPath = readonly (string | number)[];

/** Server-side apply answers a mistake in an object's fields with status 500. */
const APPLY_PATCH_ERROR = /failed to (?:create typed patch object|convert new object)/;

/**
 * Lists the scenario's rejected objects, each with the path of the invalid field in the document.
 */
export function findRejectedObjects(
  { commands }: KubectlState,
  timeline: readonly AnyAction[],
): readonly RefusedInput[] {
  return commands.flatMap(({ order, errors }) => {
    if (order.verb !== 'apply' || errors.length === 0) return [];
    const basePath =
      order.file === SCENARIO_OBJECTS_FILE ? ['objects'] : findApplyPath(order.objects, timeline);
    if (basePath === null) return [];
    return errors.filter(isObjectError).flatMap((error) =>
      getFieldErrors(error).map(({ field, message }) => ({
        path: [...basePath, error.task, ...field],
        message,
        fix: getFix(message),
      })),
    );
  });
}

/**
 * Returns the path of the timeline action that applies these objects; null if they are not from the
 * scenario.
 */
function findApplyPath(
  objects: readonly Manifest[],
  timeline: readonly AnyAction[],
): FieldPath | null {
  const text = canonicalJson(objects);
  const index = timeline.findIndex(
    (action) => action.do === 'apply' && canonicalJson(action.objects) === text,
  );
  return index < 0 ? null : ['timeline', index, 'objects'];
}

/** Whether the error is caused by the object rather than by the cluster's current condition. */
export function isObjectError({ status, text }: CommandError): boolean {
  if (status === null) return !isConnectionError(text);
  const { code = 0, message = '' } = status;
  return (code >= 400 && code < 500) || APPLY_PATCH_ERROR.test(message);
}

interface FieldError {
  readonly field: FieldPath;
  readonly message: string;
}

/**
 * Lists every field that an error names, with the server's or kubectl's message. An error without
 * fields applies to the whole object.
 */
export function getFieldErrors({ status, text }: CommandError): readonly FieldError[] {
  const message = status === null ? summarizeClientError(text) : (status.message ?? '');
  const { causes = [] } = status?.details ?? {};
  // Each message is prefixed with the name of the invalid object.
  const prefix = message.slice(0, message.indexOf(' is invalid: ') + ' is invalid: '.length);
  if (causes.length > 0)
    return causes.map((cause) => ({
      field: parseFieldPath(cause.field ?? ''),
      message: `${prefix}${cause.field}: ${cause.message}`,
    }));
  const unknownFields = [...message.matchAll(/unknown field "([^"]+)"/g)];
  // The Go struct name precedes the field's path from the object root.
  const typeErrors = [...message.matchAll(/Go struct field \w+\.(\S+) of type/g)];
  // Server-side apply selects a list's item by its keys, as in `containers[name="web"]`.
  const patchErrors = [...message.matchAll(/\s\.(\S+): (?:field not declared|expected )/g)];
  const paths = [...unknownFields, ...typeErrors, ...patchErrors].map(([, field = '']) =>
    parseFieldPath(field),
  );
  return (paths.length === 0 ? [[]] : paths).map((field) => ({ field, message }));
}

/** Reduces kubectl's own error to one line, without the object or the file location. */
function summarizeClientError(text: string): string {
  const nameless = /: (resource name may not be empty)$/.exec(text);
  if (nameless !== null) return nameless[1] ?? '';
  const [line = ''] = text.split('\n');
  return line;
}

/** Splits `spec.containers[0].image` into keys and indexes. `data[a.b]` names a map key. */
function parseFieldPath(field: string): FieldPath {
  return [...field.matchAll(/\[([^\]]*)\]|[^.[\]]+/g)].map(([segment, bracketed]) =>
    bracketed === undefined ? segment : /^\d+$/.test(bracketed) ? Number(bracketed) : bracketed,
  );
}

function getFix(message: string): string {
  if (/no matches for kind/.test(message))
    return 'remove it, or apply it in the timeline after its CustomResourceDefinition';
  return /unknown field/.test(message)
    ? 'fix the field name, or remove the field'
    : 'fix this object; the other objects are still applied';
}
