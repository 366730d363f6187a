/** Fields of releases after 1.34, which `fields.json` lacks. */

import { hasChange, type Version } from '../../../kube/api/release';
import type { ChangeName } from '../../../kube/api/releaseChanges';
import type { DecodeResult } from './decoding';

const isStringList = (value: unknown) =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');
const isStringMap = (value: unknown) =>
  value instanceof Object && !Array.isArray(value) && isStringList(Object.values(value));

interface LaterField {
  readonly path: RegExp;
  readonly since: ChangeName;
  readonly isValid: (value: unknown) => boolean;
  /** Its gate is off, so an API server knows the field but does not store it. */
  readonly isDropped?: true;
}

const LATER_FIELDS: readonly LaterField[] = [
  { path: /^status\.declaredFeatures$/, since: 'gangAndFeatureFields', isValid: isStringList },
  {
    path: /(^|template\.)spec\.(workloadRef|schedulingGroup)$/,
    since: 'gangAndFeatureFields',
    isValid: isStringMap,
    isDropped: true,
  },
];

/**
 * Takes the fields that `version` knows out of the unknown ones, and puts them back into the
 * object. `version` is null for a dump, whose cluster may have had any gate.
 */
export function restoreLaterFields(
  body: unknown,
  decoded: DecodeResult,
  version: Version | null,
): DecodeResult {
  if (decoded.unknown.length === 0 || decoded.error !== '') return decoded;
  let { value } = decoded;
  const unknown = decoded.unknown.filter((path) => {
    const field = LATER_FIELDS.find((candidate) => candidate.path.test(path));
    if (field === undefined || (version !== null && !hasChange(version, field.since))) return true;
    const keys = path.split('.');
    const content = keys.reduce<unknown>((parent, key) => Object(parent)[key], body);
    if (!field.isValid(content)) return content !== null;
    if (version === null || !field.isDropped) value = withValueAt(value, keys, content);
    return false;
  });
  return { ...decoded, value, unknown };
}

function withValueAt(parent: unknown, [key, ...rest]: readonly string[], value: unknown): unknown {
  if (key === undefined) return value;
  return { ...Object(parent), [key]: withValueAt(Object(parent)[key], rest, value) };
}
