import { stringify } from 'yaml';

/** Formats an object as YAML without folding long lines. */
export function toYaml(value: object): string {
  return stringify(value, { lineWidth: 0 }).trimEnd();
}
