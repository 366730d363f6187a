import type * as Yaml from 'yaml';
import type { ParsedBody } from '../types';

/** Bodies that come as text. Only these can be broken, or say a field twice; then the last one counts. */

let yaml: typeof Yaml | null = null;

/** A parser is large, and hardly a run has such a body: it is fetched before those that do. */
export async function fetchYaml(): Promise<void> {
  yaml ??= await import('yaml');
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

/** As sigs.k8s.io/yaml reads it: `0755` is octal and `yes` is true, but times stay texts. Only the first document. */
function parseYaml(text: string): ParsedBody {
  if (yaml === null) throw new Error('its parser has not been fetched');
  const [document] = yaml.parseAllDocuments(text, {
    version: '1.1',
    prettyErrors: false,
    logLevel: 'error',
    customTags: (tags) =>
      tags.filter((tag) => typeof tag === 'string' || !/timestamp|TIME/.test(tag.tag + tag.format)),
  });
  const doubts = (document?.errors ?? []).map(({ code, message, pos: [at] }) => {
    const line = `line ${text.slice(0, at).split('\n').length}`;
    if (code !== 'DUPLICATE_KEY') throw new Error(`${line}: ${message}`);
    const [, , key] = /^(["']?)(.*?)\1\s*:/.exec(text.slice(at)) ?? [];
    return `${line}: key "${key}" already set in map`;
  });
  return { value: JSON.parse(JSON.stringify(document?.toJS() ?? null)), doubts };
}

/** Doubts in one message: those of YAML stand on lines of their own. */
export function strictText(doubts: readonly string[]): string {
  const lines = doubts.filter((one) => one.startsWith('line '));
  const ofYaml = lines.length > 0 ? [['yaml: unmarshal errors:', ...lines].join('\n  ')] : [];
  return [...ofYaml, ...doubts.slice(lines.length)].join(', ');
}
