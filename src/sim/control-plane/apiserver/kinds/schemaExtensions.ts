/**
 * Validates a value by the list types and embedded resources of its schema (apiextensions-apiserver
 * pkg/apiserver/schema/listtype and objectmeta).
 */

import { canonicalJson, isJsonObject } from '../../../base/kernel/json';
import { checkDns1035Label, checkDnsLabel, checkPathSegment } from '../../../kube/api/nameRules';
import type { ObjectMeta } from '../../../kube/api/types';
import { decodeAs } from '../server/decoding';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
} from './fieldErrors';
import { validateOptional } from './metadataRules';
import { validateNewMetadata } from './objectMetaRules';
import { type CrdSchema, walkValues } from './schemaRules';

export function validateListTypes(root: CrdSchema, object: unknown): FieldErrors {
  return [...walkValues(root, object, '')].flatMap(({ schema, value, field }) => {
    const { 'x-kubernetes-list-type': type = 'atomic', 'x-kubernetes-list-map-keys': names } =
      schema;
    if (type === 'atomic' || !Array.isArray(value)) return NO_ERRORS;
    const odd = names ? value.findIndex((item) => item !== null && !isJsonObject(item)) : -1;
    if (odd >= 0)
      return [
        invalidValue(
          `${field}[${odd}]`,
          value[odd],
          'must be an object for an array of list-type map',
        ),
      ];
    const counts = new Map<string, number>();
    return validateEach(value, field, (item, at) => {
      const key = names
        ? Object.fromEntries(names.toSorted().map((name) => [name, item?.[name]]))
        : item;
      const text = canonicalJson(key);
      counts.set(text, (counts.get(text) ?? 0) + 1);
      return errorsIf(counts.get(text) === 2, duplicate(at, key));
    });
  });
}

function checkTypeField(name: string, value: unknown): string {
  if (typeof value !== 'string') return 'must be a string';
  if (value === '') return 'must not be empty';
  if (name === 'apiVersion')
    return /\/.*\//.test(value) ? `unexpected GroupVersion string: ${value}` : '';
  const problems = checkDns1035Label(value.toLowerCase()).join();
  return problems && `may have mixed case, but should otherwise match: ${problems}`;
}

/** Unlike a stored object, an embedded one needs no name. */
export function validateEmbeddedResources(root: CrdSchema, object: unknown, at = ''): FieldErrors {
  const errors: FieldErrors[] = [];
  for (const { schema, value, field } of walkValues(root, object, at)) {
    if (!schema['x-kubernetes-embedded-resource'] || !isJsonObject(value) || field === '') continue;
    const decoded = decodeAs('ObjectMeta', value.metadata ?? {});
    // Everything is decoded before anything is validated.
    if (decoded.error !== '')
      return [invalidValue(`${field}.metadata`, value.metadata, decoded.error)];
    const metadata = (decoded.value ?? {}) as ObjectMeta;
    const causes = [
      ...['apiVersion', 'kind'].flatMap((name) => {
        const problem = checkTypeField(name, value[name]);
        return errorsIf(
          problem,
          name in value ? invalidValue(name, value[name], problem) : required(name),
        );
      }),
      ...validateOptional('metadata.namespace', metadata.namespace, checkDnsLabel),
      ...validateNewMetadata({ ...metadata, name: metadata.name || 'unnamed' }, checkPathSegment),
    ];
    errors.push(causes.map((cause) => ({ ...cause, field: `${field}.${cause.field}` })));
  }
  return errors.flat();
}
