import { isFields } from '../../apiserver/sim/patching';
import { entriesOf, goJson, goText, goType, unquoted } from './goValues';

/**
 * kubectl's JSONPath (client-go util/jsonpath). It is older than RFC 9535 and another language: templates with `range`,
 * `\.` in names, an index out of bounds as an error. What is wrong comes back as a `Flaw`, in its words.
 */

/** Of a template, while it is read or filled in. */
export class Flaw {
  constructor(readonly text: string) {}
}
export function flaw(text: string): never {
  throw new Flaw(text);
}
export function orFlaw<T>(work: () => T): T | Flaw {
  try {
    return work();
  } catch (error) {
    if (error instanceof Flaw) return error;
    throw error;
  }
}

type Step = (values: readonly unknown[], isStrict: boolean) => unknown[];
type Action = readonly (Step | 'range' | 'end')[];
export type JsonPath = readonly Action[];

/** `{.metadata.name}{"\n"}`. */
export function parseJsonPath(template: string): JsonPath | Flaw {
  return orFlaw(() => {
    const actions: Action[] = [];
    for (let rest = template; rest !== ''; ) {
      const [text = ''] = rest.split('{', 1);
      if (text !== '') actions.push([() => [text]]);
      if (text === rest) break;
      const [action, behind] = actionIn(rest.slice(text.length + 1));
      actions.push(action);
      rest = behind;
    }
    return actions;
  });
}

/** Where one field is meant, its braces and its first dot may be left out. */
export function parseField(written: string): JsonPath | Flaw {
  const [, braced, bare = braced] = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(written) ?? [];
  if (bare !== undefined) return parseJsonPath(`{.${bare}}`);
  return new Flaw(
    "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
  );
}

/** What each part of the template finds. `isStrict`: a missing key is an error. */
export function findAll(path: JsonPath, value: unknown, isStrict = false): unknown[][] | Flaw {
  return orFlaw(() => results(path, value, isStrict, { left: MOST_STEPS }));
}

/** As `-o jsonpath` prints what one part has found. */
export function foundText(values: readonly unknown[]): string {
  return values.map((one) => (typeof one === 'object' ? goJson(one) : goText(one))).join(' ');
}

/** Loops within loops must not hold up the simulation. */
export const MOST_STEPS = 1_000_000;

function results(path: JsonPath, value: unknown, isStrict: boolean, steps: { left: number }) {
  const found: unknown[][] = [];
  for (let i = 0; i < path.length; i += 1) {
    const action = path[i] ?? [];
    if (action.includes('end')) flaw('not in range, nothing to end');
    const values = walked(action, value, isStrict);
    steps.left -= 1 + values.length;
    if (steps.left < 0) flaw('Orrery does not follow a template so far');
    if (!action.includes('range')) {
      found.push(values);
      continue;
    }
    const from = i + 1;
    for (let depth = 1; depth > 0 && i < path.length; ) {
      i += 1;
      depth += Number(path[i]?.includes('range') ?? 0) - Number(path[i]?.includes('end') ?? 0);
    }
    for (const one of values)
      for (const each of results(path.slice(from, i), one, isStrict, steps)) found.push(each);
  }
  return found;
}

function walked(action: Action, value: unknown, isStrict: boolean): unknown[] {
  let values = [value];
  for (const step of action) {
    if (typeof step !== 'string') values = step(values, isStrict);
    if (values.length > MOST_STEPS / 10) flaw('Orrery does not follow a template so far');
  }
  return values;
}

/** Up to its closing brace, and what stands behind that. */
function actionIn(text: string): [Action, string] {
  const action: Action[number][] = [];
  let rest = text;
  const take = (form: RegExp) => {
    const found = form.exec(rest);
    rest = rest.slice(found?.[0].length ?? 0);
    return found === null ? undefined : (found[1] ?? found[0]);
  };
  const name = () => take(/^(?:\\.|[^\s.,[\]$@{}])*/) ?? '';
  while (take(/^\}/) === undefined) {
    if (take(/^[ @$]/)) continue;
    if (take(/^\[\?\(/)) {
      const test = take(/^((?:"[^"]*"|'[^']*'|[^)"'])*)\)/) ?? flaw('unterminated filter');
      if (!take(/^\]/)) flaw('unclosed array expect ]');
      action.push(filter(test));
    } else if (take(/^\.\./)) {
      if (action.at(-1) === descend) flaw('invalid multiple recursive descent');
      action.push(descend, ...(/^\w/.test(rest) ? [field(name())] : []));
    } else if (take(/^\./)) action.push(field(name()));
    else if (take(/^\[/))
      action.push(brackets(take(/^([^\]\n]*)\]/) ?? flaw('unterminated array')));
    else if (/^["']/.test(rest)) {
      const quoted = take(/^(?:"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')/);
      const inner = (quoted ?? flaw('unterminated quoted string')).slice(1, -1);
      const said = unquoted(inner) ?? flaw(`unquote string ${quoted} error invalid syntax`);
      action.push(() => [said]);
    } else if (/^[-+\d]/.test(rest)) {
      const number = take(/^.[\d.]*/);
      if (Number.isNaN(Number(number))) flaw(`cannot parse number ${number}`);
      action.push((values) => values.map(() => Number(number)));
    } else if (/^\w/.test(rest)) action.push(identifier(name()));
    else if (/^($|[\r\n])/.test(rest)) flaw('unclosed action');
    else {
      const code = rest.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
      flaw(`unrecognized character in action: U+${code} '${rest[0]}'`);
    }
  }
  return [action, rest];
}

function identifier(word: string): Action[number] {
  if (word === 'range' || word === 'end') return word;
  if (word === 'true' || word === 'false') return (values) => values.map(() => word === 'true');
  return () => flaw(`unrecognized identifier ${word}`);
}

function childrenOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value;
  return isFields(value) ? entriesOf(value).map(([, one]) => one) : [];
}

const descend: Step = (values, isStrict) =>
  values.flatMap((value) => {
    const children = childrenOf(value);
    return children.length === 0 ? [] : [value, ...descend(children, isStrict)];
  });

function field(written: string): Step {
  if (written === '*') return (values) => values.flatMap(childrenOf);
  const name = written.replaceAll('\\', '');
  return (values, isStrict) => {
    const found = values.flatMap((one) =>
      isFields(one) && Object.hasOwn(one, name) && one[name] !== undefined ? [one[name]] : [],
    );
    if (isStrict && values.length > 0 && found.length === 0) flaw(`${name} is not found`);
    return found;
  };
}

/** `*`, `0`, `1:3`, `'name'`, or several of them. */
function brackets(text: string): Step {
  if (text.includes(',')) {
    const parts = text.split(',').map((part) => brackets(part.trim()));
    return (values, isStrict) => parts.flatMap((part) => part(values, isStrict));
  }
  const key = /^'([^']*)'$/.exec(text)?.[1];
  if (key !== undefined) {
    const [action] = actionIn(`.${key}}`);
    return (values, isStrict) => values.flatMap((one) => walked(action, one, isStrict));
  }
  const [, first, last, stride] =
    /^(-?\d+)?(?::(-?\d+|))?(?::(-?\d+)?)?$/.exec(text === '*' ? ':' : text) ??
    flaw(`invalid array index ${text}`);
  return (values) =>
    values.flatMap((list) => {
      if (list === null) return [];
      if (!Array.isArray(list)) return flaw(`${goType(list)} is not array or slice`);
      const { length } = list;
      const placed = (index: string) => Number(index) + (Number(index) < 0 ? length : 0);
      const from = placed(first ?? '0');
      const to = last === undefined ? from + 1 : last === '' ? length : placed(last);
      if (from === to) return [];
      const outside = from < 0 || from >= length ? from : to < 0 || to > length ? to - 1 : null;
      if (outside !== null) flaw(`array index out of bounds: index ${outside}, length ${length}`);
      if (from > to) flaw(`starting index ${from} is greater than ending index ${to}`);
      if (Number(stride ?? 1) <= 0) flaw('step must be > 0');
      return list.slice(from, to).filter((_, i) => i % Number(stride ?? 1) === 0);
    });
}

/** `@.type=="Ready"`, or a path that has to be there. */
function filter(text: string): Step {
  const [, one = text, operator, other = ''] = /^([^!<>=]+)([!<>=]+)(.+)$/.exec(text) ?? [];
  const [[left], [right]] = [actionIn(`${one}}`), actionIn(`${other}}`)];
  const passes = (item: unknown, isStrict: boolean) => {
    if (operator === undefined) return walked(left, item, false).length > 0;
    const [a, b] = [walked(left, item, isStrict), walked(right, item, isStrict)];
    if (a.length === 0 || b.length === 0) return false;
    if (a.length > 1 || b.length > 1) flaw('can only compare one element at a time');
    return compared(operator, a[0], b[0]);
  };
  return (values, isStrict) =>
    values.flatMap((list) =>
      Array.isArray(list)
        ? list.filter((item) => passes(item, isStrict))
        : flaw(`${goText(list)} is not array or slice and cannot be filtered`),
    );
}

/** As Go's templates compare. */
export function compared(operator: string, a: unknown, b: unknown): boolean {
  if (typeof a === 'object' || typeof b === 'object') flaw('invalid type for comparison');
  if (typeof a !== typeof b) flaw('incompatible types for comparison');
  // Two texts compare as two numbers do.
  const [x, y] = [a as number, b as number];
  const all = { '==': x === y, '!=': x !== y, '<': x < y, '<=': x <= y, '>': x > y, '>=': x >= y };
  return all[operator as keyof typeof all] ?? flaw(`unrecognized filter operator ${operator}`);
}
