import { isFields } from '../../apiserver/sim/patching';
import { entriesOf, goText, goType, unquoted } from './goValues';
import { compared, type Flaw, flaw, MOST_STEPS, orFlaw } from './jsonPath';

/** As much of Go's text/template as people write behind `-o go-template`: fields, pipes, variables, `if`, `with`, `range`. */

interface Scope {
  readonly dot: unknown;
  /** A block's own are in front of those around it. */
  readonly variables: readonly Map<string, unknown>[];
  readonly run: { left: number; readonly isStrict: boolean };
}
type Value = (scope: Scope) => unknown;
type Part = (scope: Scope) => string;

const TOKEN = /"(?:\\.|[^"\\])*"|`[^`]*`|:=|[|(,=]|\)[.\w]*|[^\s|(),=:"`]+|\S/g;
const DEEPEST = 50;

export function parseGoTemplate(
  template: string,
  isStrict: boolean,
): ((value: unknown) => string | Flaw) | Flaw {
  return orFlaw(() => {
    // Texts and actions in turn.
    const pieces = template
      .replace(/\s*\{\{-\s/g, '{{')
      .replace(/\s-\}\}\s*/g, '}}')
      .split(/\{\{(.*?)\}\}/s);
    const [all, end] = partsIn(pieces, 0);
    if (end.length > 0) flaw(`unexpected {{${end[0]}}}`);
    return (dot: unknown) =>
      orFlaw(() =>
        all({ dot, variables: [new Map([['$', dot]])], run: { left: MOST_STEPS, isStrict } }),
      );
  });
}

/** Takes pieces up to an `else` or an `end`, whose words it gives back. */
function partsIn(pieces: string[], depth: number): [Part, string[]] {
  if (depth > DEEPEST) flaw('max expression depth exceeded');
  const parts: Part[] = [];
  const all: Part = (scope) => parts.map((part) => spent(scope, part(scope))).join('');
  for (;;) {
    const [text = '', action] = pieces.splice(0, 2);
    if (text.includes('{{')) flaw('unclosed action');
    parts.push(() => text);
    if (action === undefined) return [all, []];
    if (/^\/\*.*\*\/$/s.test(action)) continue;
    const words: string[] = [...(action.match(TOKEN) ?? [])];
    if (words[0] === 'end' || words[0] === 'else') return [all, words];
    parts.push(
      /^(if|with|range)$/.test(words[0] ?? '') ? blockOf(words, pieces, depth) : actionOf(words),
    );
  }
}

function spent({ run }: Scope, text: string): string {
  run.left -= 1 + text.length / 20;
  return run.left < 0 ? flaw('Orrery does not follow a template so far') : text;
}

function actionOf(words: string[]): Part {
  const [name = '', sign] = words;
  const isSet = name.startsWith('$') && (sign === ':=' || sign === '=');
  const value = whole(words.slice(isSet ? 2 : 0));
  return (scope) => {
    if (!isSet) return goText(value(scope) ?? '<no value>');
    (sign === '=' ? holderOf(scope, name) : scope.variables[0])?.set(name, value(scope));
    return '';
  };
}

function holderOf({ variables }: Scope, name: string) {
  return variables.find((one) => one.has(name)) ?? flaw(`undefined variable "${name}"`);
}

function blockOf([keyword, ...words]: string[], pieces: string[], depth: number): Part {
  const names = words.splice(0, words.indexOf(':=') + 1).filter((word) => word.startsWith('$'));
  const value = whole(words);
  const [body, [closing, ...further]] = partsIn(pieces, depth + 1);
  if (closing === undefined) flaw('unexpected EOF');
  let otherwise: Part = () => '';
  if (closing === 'else' && further.length > 0) otherwise = blockOf(further, pieces, depth + 1);
  else if (closing === 'else') {
    const [part, [end]] = partsIn(pieces, depth + 1);
    otherwise = end === 'end' ? part : flaw('unexpected EOF');
  }
  return (scope) => {
    const within = (dot: unknown, ...values: unknown[]) => {
      const own = new Map(names.map((name, i) => [name, values.at(i - names.length)]));
      return body({ ...scope, dot, variables: [own, ...scope.variables] });
    };
    const found = value(scope);
    if (keyword === 'range' && found != null && typeof found !== 'object')
      flaw(`range can't iterate over ${found}`);
    if (!isTrue(found)) return otherwise(scope);
    if (keyword !== 'range') return within(keyword === 'if' ? scope.dot : found, found);
    const pairs = Array.isArray(found) ? [...found.entries()] : entriesOf(found as object);
    return pairs.map(([key, one]) => within(one, key, one)).join('');
  };
}

function whole(words: string[]): Value {
  const value = pipelineIn(words, 0);
  return words.length > 0 ? flaw('unexpected right paren') : value;
}

/** Each command gets what the one before it has given as its last argument. */
function pipelineIn(words: string[], depth: number, piped?: Value): Value {
  if (depth > DEEPEST) flaw('max expression depth exceeded');
  const call = Object.hasOwn(FUNCTIONS, words[0] ?? '')
    ? FUNCTIONS[words.shift() ?? '']
    : undefined;
  const operands: Value[] = [];
  while (!/^($|[|)])/.test(words[0] ?? '')) operands.push(operandIn(words, depth));
  if (piped !== undefined) operands.push(piped);
  if (call === undefined && operands.length > 1) flaw("can't give argument to non-function");
  const value: Value =
    call === undefined
      ? (operands[0] ?? flaw('missing value for command'))
      : (scope) => {
          const result = call(...operands.map((one) => one(scope)));
          return typeof result === 'string' ? spent(scope, result) : result;
        };
  return words[0] === '|' && words.shift() ? pipelineIn(words, depth + 1, value) : value;
}

function operandIn(words: string[], depth: number): Value {
  const word = words.shift() ?? '';
  if (word === '(') {
    const inner = pipelineIn(words, depth + 1);
    return fieldsOf(inner, words.shift() ?? flaw('unclosed left paren'));
  }
  const [name = ''] = word.split('.');
  if (word.startsWith('.')) return fieldsOf(({ dot }) => dot, word);
  if (word.startsWith('$')) return fieldsOf((scope) => holderOf(scope, name).get(name), word);
  if (/^`.*`$/s.test(word)) return () => word.slice(1, -1);
  if (/^(-?(0|[1-9]\d*)(\.\d+)?|true|false)$/.test(word)) return () => JSON.parse(word);
  if (/^\w+$/.test(word))
    flaw(`function "${word}" not defined; Orrery models ${Object.keys(FUNCTIONS).join(', ')}`);
  const text = /^".*"$/s.test(word) ? unquoted(word.slice(1, -1)) : null;
  return text === null ? flaw(`unexpected ${JSON.stringify(word)} in operand`) : () => text;
}

function fieldsOf(start: Value, chain: string): Value {
  const names = chain.split('.').slice(1).filter(Boolean);
  const bad = /[^\w.$)]/.exec(chain)?.[0];
  if (bad !== undefined)
    flaw(
      `bad character U+${bad.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${bad}'`,
    );
  return (scope) =>
    names.reduce((value, name) => {
      if (value != null && !isFields(value))
        flaw(`can't evaluate field ${name} in type interface {}`);
      const found = member(value, name);
      return found === undefined && scope.run.isStrict
        ? flaw(`map has no entry for key "${name}"`)
        : found;
    }, start(scope));
}

function member(value: unknown, key: unknown): unknown {
  const isThere = typeof value === 'object' && value !== null && Object.hasOwn(value, String(key));
  return isThere ? (value as Record<string, unknown>)[String(key)] : undefined;
}

function isTrue(value: unknown): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);
}

const isEqual = (a: unknown, b: unknown) =>
  a == null || b == null ? a === b : compared('==', a, b);

const FUNCTIONS: Readonly<Record<string, (...values: unknown[]) => unknown>> = {
  and: (...all) => all.find((one, i) => !isTrue(one) || i === all.length - 1),
  or: (...all) => all.find((one, i) => isTrue(one) || i === all.length - 1),
  not: (one) => !isTrue(one),
  eq: (one, ...others) => others.some((other) => isEqual(one, other)),
  ne: (a, b) => !isEqual(a, b),
  lt: (a, b) => compared('<', a, b),
  le: (a, b) => compared('<=', a, b),
  gt: (a, b) => compared('>', a, b),
  ge: (a, b) => compared('>=', a, b),
  len: (one) =>
    typeof one === 'string'
      ? new TextEncoder().encode(one).length
      : typeof one === 'object' && one !== null
        ? Object.keys(one).length
        : flaw(`error calling len: len of type ${goType(one)}`),
  index: (start, ...keys) =>
    keys.reduce((value, key) => {
      if (value == null) flaw('error calling index: index of untyped nil');
      if (Array.isArray(value) && !(typeof key === 'number' && key in value))
        flaw(`error calling index: index out of range: ${goText(key)}`);
      return member(value, key);
    }, start),
  exists: (start, ...keys) => keys.reduce(member, start) !== undefined,
  print: (...all) =>
    all
      .map((one, i) => {
        const isApart = i > 0 && typeof one !== 'string' && typeof all[i - 1] !== 'string';
        return `${isApart ? ' ' : ''}${goText(one)}`;
      })
      .join(''),
  println: (...all) => `${all.map(goText).join(' ')}\n`,
  printf: (format, ...all) =>
    goText(format).replace(/%(-?)([1-9]\d{0,2})?(.?)/gs, (_, left, width = 0, verb: string) => {
      if (verb === '%') return verb;
      if (!/[svdqt]/.test(verb)) flaw('Orrery models only %s, %v, %d, %q and %t of printf');
      if (all.length === 0) return `%!${verb}(MISSING)`;
      const value = all.shift();
      const type = goType(value);
      const fits = { s: 'string', q: 'string', d: 'int64', t: 'bool' }[verb] ?? type;
      if (type !== fits && (value == null || typeof value !== 'object'))
        return `%!${verb}(${value == null ? type : `${type}=${value}`})`;
      const text = verb === 'q' ? JSON.stringify(goText(value)) : goText(value);
      return left ? text.padEnd(Number(width)) : text.padStart(Number(width));
    }),
  base64decode(text) {
    try {
      return new TextDecoder().decode(Uint8Array.from(atob(goText(text)), (c) => c.charCodeAt(0)));
    } catch {
      return flaw('error calling base64decode: base64 decode failed: illegal base64 data');
    }
  },
};
