import { formatYaml, UNFOLDED_STYLE } from '../../../sim/base/text/yamlWriter';

/** Formats an object as YAML without folding long lines. */
export function toYaml(value: object): string {
  return formatYaml(value, UNFOLDED_STYLE).trimEnd();
}
