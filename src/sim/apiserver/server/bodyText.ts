/**
 * Parses request bodies that arrive as text. Only these can be malformed or repeat a field, in
 * which case the last value wins.
 */

import type * as Yaml from 'js-yaml';
import type { ParsedBody } from '../types';

let yaml: typeof Yaml | null = null;

/** The parser is large and few runs have YAML bodies, so it is loaded only before those that do. */
export async function loadYamlParser(): Promise<void> {
  yaml ??= await import('js-yaml');
}

/** A string result is the parse error, in this parser's wording rather than Go's. */
export function parseBody(text: string, isYaml: boolean): ParsedBody | string {
  try {
    return isYaml ? parseYaml(text) : { value: JSON.parse(text), doubts: findStrictErrors(text) };
  } catch (error) {
    if (isYaml) return `yaml: ${(error as Error).message}`;
    // JavaScript engines word their errors differently, and a run must be identical in all of them.
    const withoutStrings = text.replace(JSON_STRING_PATTERN, '');
    const [unexpected] =
      /[^\s\d{}[\],:".+-]/.exec(withoutStrings.replace(/true|false|null|\d[eE]/g, '')) ?? [];
    const isTruncated =
      text.trim() === '' ||
      withoutStrings.split(/[{[]/).length > withoutStrings.split(/[}\]]/).length;
    if (unexpected !== undefined) return `invalid character '${unexpected}'`;
    return isTruncated ? 'unexpected end of JSON input' : 'invalid character';
  }
}

const JSON_STRING_PATTERN = /"[^"\\]*(?:\\.[^"\\]*)*"/g;
const JSON_TOKEN_PATTERN = new RegExp(`(${JSON_STRING_PATTERN.source})\\s*(:)?|[{}[\\],]`, 'g');

/**
 * Lists the unknown and duplicate fields of valid JSON in text order (sigs.k8s.io/json).
 * `unknownPaths` holds the paths that the type lacks.
 */
export function findStrictErrors(text: string, unknownPaths: readonly string[] = []): string[] {
  const errors = new Set<string>();
  const stack: { at: string | number; readonly seen: Set<string> }[] = [];
  for (const [token, quoted = '', colon] of text.matchAll(JSON_TOKEN_PATTERN)) {
    const inner = stack.at(-1);
    if (token === '{' || token === '[') stack.push({ at: token === '[' ? 0 : '', seen: new Set() });
    else if (token === '}' || token === ']') stack.pop();
    else if (token === ',' && typeof inner?.at === 'number') inner.at += 1;
    else if (colon !== undefined && inner !== undefined) {
      const name: string = JSON.parse(quoted);
      inner.at = name;
      if (inner.seen.has(name) || unknownPaths.length > 0) {
        const steps = stack.map(({ at }) => (typeof at === 'number' ? `[${at}]` : `.${at}`));
        const path = steps.join('').replace(/^\./, '');
        if (unknownPaths.includes(path)) errors.add(`unknown field "${path}"`);
        else if (inner.seen.has(name)) errors.add(`duplicate field "${path}"`);
      }
      inner.seen.add(name);
    }
  }
  return [...errors];
}

/** sigs.k8s.io/json has the same limit. */
const MAX_STRICT_ERRORS = 100;

function parseYaml(text: string): ParsedBody {
  if (yaml === null) throw new Error('its parser has not been fetched');
  const schema = createYamlSchema(yaml);
  const strictErrors: string[] = [];
  // The parser stops at the first duplicate key, so that key is renamed to find the next.
  for (let rest = text; strictErrors.length < MAX_STRICT_ERRORS; )
    try {
      yaml.loadAll(rest, null, { schema });
      break;
    } catch (error) {
      if (!(error instanceof yaml.YAMLException)) throw error;
      const { line, position } = error.mark;
      if (error.reason !== 'duplicated mapping key')
        throw new Error(`line ${line + 1}: ${error.reason}`);
      const [keyText = '', , key] = /^(["']?)(.*?)\1(?=\s*:)/.exec(rest.slice(position)) ?? [];
      strictErrors.push(`line ${line + 1}: key "${key}" already set in map`);
      rest = `${rest.slice(0, position)}"\\0${strictErrors.length}"${rest.slice(position + keyText.length)}`;
    }
  const [first = null] = yaml.loadAll(text, null, { schema, json: true });
  // Nested aliases can expand a small document exponentially.
  let remainingNodes = 100 * text.length + 1;
  const countNode = (_: string, value: unknown) => {
    if (--remainingNodes < 0) throw new Error('document contains excessive aliasing');
    return value;
  };
  return { value: JSON.parse(JSON.stringify(first, countNode)), doubts: strictErrors };
}

/** Matches sigs.k8s.io/yaml: `0755` is octal and `yes` is true, but timestamps stay strings. */
function createYamlSchema({ CORE_SCHEMA, Type }: typeof Yaml): Yaml.Schema {
  const defineScalar = (name: string, pattern: RegExp, construct: (text: string) => unknown) =>
    new Type(`tag:yaml.org,2002:${name}`, {
      kind: 'scalar',
      resolve: (text) => pattern.test(text),
      construct,
    });
  const parseYamlInt = (text: string) =>
    Number(text.replace(/[-+_]/g, '').replace(/^0(?=[0-7]+$)/, '0o')) * (text[0] === '-' ? -1 : 1);
  return CORE_SCHEMA.extend({
    implicit: [
      defineScalar('bool', /^(y|yes|true|on|n|no|false|off)$/i, (text) => /^(y|t|on)/i.test(text)),
      defineScalar('int', /^[-+]?(\d[\d_]*|0x[\da-fA-F]+|0o[0-7]+|0b[01]+)$/, parseYamlInt),
      defineScalar('merge', /^<<$/, String),
    ],
  });
}

/** Joins strict decoding errors into one message, with YAML errors on separate lines. */
export function formatStrictErrors(strictErrors: readonly string[]): string {
  const lines = strictErrors.filter((message) => message.startsWith('line '));
  const yamlErrors = lines.length > 0 ? [['yaml: unmarshal errors:', ...lines].join('\n  ')] : [];
  return [...yamlErrors, ...strictErrors.slice(lines.length)].join(', ');
}
