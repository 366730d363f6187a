import type * as Yaml from 'js-yaml';
import type { ParsedBody } from '../types';

/** Bodies that come as text. Only these can be broken, or say a field twice; then the last one counts. */

let yaml: typeof Yaml | null = null;

/** A parser is large, and hardly a run has such a body: it is fetched before those that do. */
export async function fetchYaml(): Promise<void> {
  yaml ??= await import('js-yaml');
}

/** A text = why it cannot be read, in the words of this parser and not of Go's. */
export function parseBody(text: string, isYaml: boolean): ParsedBody | string {
  try {
    return isYaml ? parseYaml(text) : { value: JSON.parse(text), doubts: doubtsIn(text) };
  } catch (error) {
    if (isYaml) return `yaml: ${(error as Error).message}`;
    // Engines word it differently, and a run is the same in all of them.
    const bare = text.replace(STRINGS, '');
    const [odd] = /[^\s\d{}[\],:".+-]/.exec(bare.replace(/true|false|null|\d[eE]/g, '')) ?? [];
    const isCut = text.trim() === '' || bare.split(/[{[]/).length > bare.split(/[}\]]/).length;
    if (odd !== undefined) return `invalid character '${odd}'`;
    return isCut ? 'unexpected end of JSON input' : 'invalid character';
  }
}

const STRINGS = /"[^"\\]*(?:\\.[^"\\]*)*"/g;
const TOKENS = new RegExp(`(${STRINGS.source})\\s*(:)?|[{}[\\],]`, 'g');

/** Of JSON that is known to be whole, in the order of the text (sigs.k8s.io/json); `unknown` = paths that its type has not. */
export function doubtsIn(text: string, unknown: readonly string[] = []): string[] {
  const found = new Set<string>();
  const open: { at: string | number; readonly seen: Set<string> }[] = [];
  for (const [token, quoted = '', colon] of text.matchAll(TOKENS)) {
    const inner = open.at(-1);
    if (token === '{' || token === '[') open.push({ at: token === '[' ? 0 : '', seen: new Set() });
    else if (token === '}' || token === ']') open.pop();
    else if (token === ',' && typeof inner?.at === 'number') inner.at += 1;
    else if (colon !== undefined && inner !== undefined) {
      const name: string = JSON.parse(quoted);
      inner.at = name;
      if (inner.seen.has(name) || unknown.length > 0) {
        const steps = open.map(({ at }) => (typeof at === 'number' ? `[${at}]` : `.${at}`));
        const path = steps.join('').replace(/^\./, '');
        if (unknown.includes(path)) found.add(`unknown field "${path}"`);
        else if (inner.seen.has(name)) found.add(`duplicate field "${path}"`);
      }
      inner.seen.add(name);
    }
  }
  return [...found];
}

/** sigs.k8s.io/json tells of no more either. */
const DOUBTS_MOST = 100;

function parseYaml(text: string): ParsedBody {
  if (yaml === null) throw new Error('its parser has not been fetched');
  const schema = schemaOf(yaml);
  const doubts: string[] = [];
  // The parser stops at the first key that it has had: under another name, it shows the next.
  for (let rest = text; doubts.length < DOUBTS_MOST; )
    try {
      yaml.loadAll(rest, null, { schema });
      break;
    } catch (error) {
      if (!(error instanceof yaml.YAMLException)) throw error;
      const { line, position } = error.mark;
      if (error.reason !== 'duplicated mapping key')
        throw new Error(`line ${line + 1}: ${error.reason}`);
      const [written = '', , key] = /^(["']?)(.*?)\1(?=\s*:)/.exec(rest.slice(position)) ?? [];
      doubts.push(`line ${line + 1}: key "${key}" already set in map`);
      rest = `${rest.slice(0, position)}"\\0${doubts.length}"${rest.slice(position + written.length)}`;
    }
  const [first = null] = yaml.loadAll(text, null, { schema, json: true });
  // Aliases of aliases make much of little.
  let room = 100 * text.length + 1;
  const counted = (_: string, value: unknown) => {
    if (--room < 0) throw new Error('document contains excessive aliasing');
    return value;
  };
  return { value: JSON.parse(JSON.stringify(first, counted)), doubts };
}

/** As sigs.k8s.io/yaml reads: `0755` is octal and `yes` is true, but times stay texts. */
function schemaOf({ CORE_SCHEMA, Type }: typeof Yaml): Yaml.Schema {
  const scalar = (name: string, form: RegExp, construct: (text: string) => unknown) =>
    new Type(`tag:yaml.org,2002:${name}`, {
      kind: 'scalar',
      resolve: (text) => form.test(text),
      construct,
    });
  const whole = (text: string) =>
    Number(text.replace(/[-+_]/g, '').replace(/^0(?=[0-7]+$)/, '0o')) * (text[0] === '-' ? -1 : 1);
  return CORE_SCHEMA.extend({
    implicit: [
      scalar('bool', /^(y|yes|true|on|n|no|false|off)$/i, (text) => /^(y|t|on)/i.test(text)),
      scalar('int', /^[-+]?(\d[\d_]*|0x[\da-fA-F]+|0o[0-7]+|0b[01]+)$/, whole),
      scalar('merge', /^<<$/, String),
    ],
  });
}

/** Doubts in one message: those of YAML stand on lines of their own. */
export function strictText(doubts: readonly string[]): string {
  const lines = doubts.filter((one) => one.startsWith('line '));
  const ofYaml = lines.length > 0 ? [['yaml: unmarshal errors:', ...lines].join('\n  ')] : [];
  return [...ofYaml, ...doubts.slice(lines.length)].join(', ');
}
