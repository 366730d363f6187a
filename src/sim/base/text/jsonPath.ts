/**
 * Kubernetes' JSONPath (client-go util/jsonpath). It predates RFC 9535 and differs from it: templates
 * with `range`, `\.` in names, and an error for an out-of-bounds index. Errors are returned as a
 * `TemplateError` with kubectl's message.
 */

import { isJsonObject } from '../kernel/json';
import { memoizeByText } from '../kernel/memoize';
import {
  formatGoJson,
  formatGoValue,
  getGoTypeName,
  getSortedEntries,
  unquoteGoString,
} from './goFormat';
import {
  catchTemplateError,
  chargeSteps,
  checkTemplateLength,
  MAX_TEMPLATE_DEPTH,
  MAX_TEMPLATE_STEPS,
  TemplateError,
  type TemplateRun,
  throwLimitError,
  throwTemplateError,
  VISIT_STEPS,
} from './templateRun';

type PathStep = (values: readonly unknown[], run: TemplateRun) => unknown[];
type PathAction = readonly (PathStep | 'range' | 'end')[];
export type JsonPath = readonly PathAction[];

/** Parses a template such as `{.metadata.name}{" "}`. */
export function parseJsonPath(template: string): JsonPath | TemplateError {
  return catchTemplateError(() => {
    checkTemplateLength(template);
    const actions: PathAction[] = [];
    for (let rest = template; rest !== ''; ) {
      const [text = ''] = rest.split('{', 1);
      if (text !== '') actions.push([() => [text]]);
      if (text === rest) break;
      const [action, remainder] = parseAction(rest.slice(text.length + 1));
      actions.push(action);
      rest = remainder;
    }
    return actions;
  });
}

/** Parses a single field path, whose braces and leading dot are optional. */
export function parseRelaxedJsonPath(input: string): JsonPath | TemplateError {
  const [, braced, bare = braced] = /^\{\.?([^{}]+)\}$|^\.?([^{}]+)$/.exec(input) ?? [];
  if (bare !== undefined) return parseJsonPath(`{.${bare}}`);
  return new TemplateError(
    "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
  );
}

/** Returns the results of each part of the template. With `isStrict`, a missing key is an error. */
export function evaluateJsonPath(
  path: JsonPath,
  value: unknown,
  isStrict = false,
): unknown[][] | TemplateError {
  return catchTemplateError(() => {
    const results = evaluateActions(path, value, { isStrict, stepsLeft: MAX_TEMPLATE_STEPS }, 0);
    checkOutputSize(results, value);
    return results;
  });
}

const parseFieldPath = memoizeByText((path) => parseJsonPath(`{${path}}`));

/** Returns the first match of a path in a CRD, such as `.spec.size`. A faulty path matches nothing. */
export function findByJsonPath(value: unknown, text: string): unknown {
  const path = parseFieldPath(text);
  const results = path instanceof TemplateError ? path : evaluateJsonPath(path, value);
  return results instanceof TemplateError ? undefined : results[0]?.[0];
}

/** Formats one part's results as `-o jsonpath` prints them. */
export function formatJsonPathResults(values: readonly unknown[]): string {
  return values
    .map((item) => (typeof item === 'object' ? formatGoJson(item) : formatGoValue(item)))
    .join(' ');
}

function chargeVisits(run: TemplateRun, values: unknown[]): unknown[] {
  chargeSteps(run, (1 + values.length) * VISIT_STEPS);
  return values;
}

/** Beyond this size, the output may be only a few times as large as the input. */
const FREE_OUTPUT_CHARS = 4_000_000;
const MAX_OUTPUT_GROWTH = 4;

function checkOutputSize(results: readonly unknown[][], input: unknown): void {
  const measure = (value: unknown) => JSON.stringify(value ?? null).length;
  let [size, inputSize] = [0, 0];
  for (const value of results.flat()) {
    size += measure(value);
    if (size <= FREE_OUTPUT_CHARS) continue;
    inputSize ||= measure(input);
    if (size > MAX_OUTPUT_GROWTH * inputSize) throwLimitError();
  }
}

function evaluateActions(path: JsonPath, value: unknown, run: TemplateRun, nesting: number) {
  if (nesting > MAX_TEMPLATE_DEPTH) throwLimitError();
  const results: unknown[][] = [];
  for (let i = 0; i < path.length; i += 1) {
    const action = path[i] ?? [];
    if (action.includes('end')) throwTemplateError('not in range, nothing to end');
    const values = evaluateAction(action, value, run);
    chargeSteps(run, 0.5 + values.length / 2);
    if (!action.includes('range')) {
      results.push(values);
      continue;
    }
    const from = i + 1;
    for (let depth = 1; depth > 0 && i < path.length; ) {
      i += 1;
      depth += Number(path[i]?.includes('range') ?? 0) - Number(path[i]?.includes('end') ?? 0);
      chargeSteps(run, (1 + (path[i]?.length ?? 0)) * VISIT_STEPS);
    }
    const body = path.slice(from, i);
    for (const item of values)
      for (const result of evaluateActions(body, item, run, nesting + 1)) results.push(result);
  }
  return results;
}

function evaluateAction(action: PathAction, value: unknown, run: TemplateRun): unknown[] {
  let values = [value];
  for (const step of action) {
    values = chargeVisits(run, typeof step === 'string' ? values : step(values, run));
    if (values.length > MAX_TEMPLATE_STEPS / 10) throwLimitError();
  }
  return values;
}

/** Parses an action up to its closing brace, and returns it with the remaining text. */
function parseAction(text: string): [PathAction, string] {
  const action: PathAction[number][] = [];
  let rest = text;
  const consume = (pattern: RegExp) => {
    const match = pattern.exec(rest);
    rest = rest.slice(match?.[0].length ?? 0);
    return match === null ? undefined : (match[1] ?? match[0]);
  };
  const readName = () => consume(/^(?:\\.|[^\s.,[\]$@{}])*/) ?? '';
  while (consume(/^\}/) === undefined) {
    if (consume(/^[ @$]/)) continue;
    if (consume(/^\[\?\(/)) {
      const test =
        consume(/^((?:"[^"]*"|'[^']*'|[^)"'])*)\)/) ?? throwTemplateError('unterminated filter');
      if (!consume(/^\]/)) throwTemplateError('unclosed array expect ]');
      action.push(parseFilter(test));
    } else if (consume(/^\.\./)) {
      if (action.at(-1) === descend) throwTemplateError('invalid multiple recursive descent');
      action.push(descend, ...(/^\w/.test(rest) ? [createFieldStep(readName())] : []));
    } else if (consume(/^\./)) action.push(createFieldStep(readName()));
    else if (consume(/^\[/))
      action.push(
        parseBrackets(consume(/^([^\]\n]*)\]/) ?? throwTemplateError('unterminated array')),
      );
    else if (/^["']/.test(rest)) {
      const quoted = consume(/^(?:"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*')/);
      const inner = (quoted ?? throwTemplateError('unterminated quoted string')).slice(1, -1);
      const literal =
        unquoteGoString(inner) ??
        throwTemplateError(`unquote string ${quoted} error invalid syntax`);
      action.push(() => [literal]);
    } else if (/^[-+\d]/.test(rest)) {
      const number = consume(/^.[\d.]*/);
      if (Number.isNaN(Number(number))) throwTemplateError(`cannot parse number ${number}`);
      action.push((values) => values.map(() => Number(number)));
    } else if (/^\w/.test(rest)) action.push(parseIdentifier(readName()));
    else if (/^($|[\r\n])/.test(rest)) throwTemplateError('unclosed action');
    else {
      const code = rest.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
      throwTemplateError(`unrecognized character in action: U+${code} '${rest[0]}'`);
    }
  }
  return [action, rest];
}

function parseIdentifier(word: string): PathAction[number] {
  if (word === 'range' || word === 'end') return word;
  if (word === 'true' || word === 'false') return (values) => values.map(() => word === 'true');
  return () => throwTemplateError(`unrecognized identifier ${word}`);
}

function getChildren(value: unknown): unknown[] {
  if (Array.isArray(value)) return value;
  return isJsonObject(value) ? getSortedEntries(value).map(([, item]) => item) : [];
}

const descend: PathStep = (values, run) =>
  values.flatMap((value) => {
    const children = chargeVisits(run, getChildren(value));
    return children.length === 0 ? [] : [value, ...descend(children, run)];
  });

function createFieldStep(input: string): PathStep {
  if (input === '*') return (values) => values.flatMap(getChildren);
  const name = input.replaceAll('\\', '');
  return (values, run) => {
    const fieldValues = values.flatMap((item) =>
      isJsonObject(item) && Object.hasOwn(item, name) && item[name] !== undefined
        ? [item[name]]
        : [],
    );
    if (run.isStrict && values.length > 0 && fieldValues.length === 0)
      throwTemplateError(`${name} is not found`);
    return fieldValues;
  };
}

/** Parses `*`, `0`, `1:3`, `'name'`, or a comma-separated list of them. */
function parseBrackets(text: string): PathStep {
  if (text.includes(',')) {
    const parts = text.split(',').map((part) => parseBrackets(part.trim()));
    return (values, run) =>
      parts.flatMap((part) => {
        chargeSteps(run, values.length * VISIT_STEPS);
        return chargeVisits(run, part(values, run));
      });
  }
  const key = /^'([^']*)'$/.exec(text)?.[1];
  if (key !== undefined) {
    const [action] = parseAction(`.${key}}`);
    return (values, run) => values.flatMap((item) => evaluateAction(action, item, run));
  }
  const [, first, last, stride] =
    /^(-?\d+)?(?::(-?\d+|))?(?::(-?\d+)?)?$/.exec(text === '*' ? ':' : text) ??
    throwTemplateError(`invalid array index ${text}`);
  return (values) =>
    values.flatMap((list) => {
      if (list === null) return [];
      if (!Array.isArray(list))
        return throwTemplateError(`${getGoTypeName(list)} is not array or slice`);
      const { length } = list;
      const resolveIndex = (index: string) => Number(index) + (Number(index) < 0 ? length : 0);
      const from = resolveIndex(first ?? '0');
      const to = last === undefined ? from + 1 : last === '' ? length : resolveIndex(last);
      if (from === to) return [];
      const badIndex = from < 0 || from >= length ? from : to < 0 || to > length ? to - 1 : null;
      if (badIndex !== null)
        throwTemplateError(`array index out of bounds: index ${badIndex}, length ${length}`);
      if (from > to)
        throwTemplateError(`starting index ${from} is greater than ending index ${to}`);
      if (Number(stride ?? 1) <= 0) throwTemplateError('step must be > 0');
      return list.slice(from, to).filter((_, i) => i % Number(stride ?? 1) === 0);
    });
}

/** Parses a comparison such as `@.type=="Ready"`, or a path that must exist. */
function parseFilter(text: string): PathStep {
  const [, leftText = text, operator, rightText = ''] =
    /^([^!<>=]+)([!<>=]+)(.+)$/.exec(text) ?? [];
  const [[left], [right]] = [parseAction(`${leftText}}`), parseAction(`${rightText}}`)];
  const passes = (item: unknown, run: TemplateRun) => {
    if (operator === undefined) {
      const lenientRun = { ...run, isStrict: false };
      const { length } = evaluateAction(left, item, lenientRun);
      run.stepsLeft = lenientRun.stepsLeft;
      return length > 0;
    }
    const [a, b] = [evaluateAction(left, item, run), evaluateAction(right, item, run)];
    if (a.length === 0 || b.length === 0) return false;
    if (a.length > 1 || b.length > 1) throwTemplateError('can only compare one element at a time');
    return compareValues(operator, a[0], b[0]);
  };
  return (values, run) =>
    values.flatMap((list) =>
      Array.isArray(list)
        ? list.filter((item) => passes(item, run))
        : throwTemplateError(`${formatGoValue(list)} is not array or slice and cannot be filtered`),
    );
}

/** Compares as Go templates do. */
export function compareValues(operator: string, a: unknown, b: unknown): boolean {
  if (typeof a === 'object' || typeof b === 'object')
    throwTemplateError('invalid type for comparison');
  if (typeof a !== typeof b) throwTemplateError('incompatible types for comparison');
  // The casts are safe: the same operators work on two strings.
  const [x, y] = [a as number, b as number];
  const resultsByOperator = {
    '==': x === y,
    '!=': x !== y,
    '<': x < y,
    '<=': x <= y,
    '>': x > y,
    '>=': x >= y,
  };
  return (
    resultsByOperator[operator as keyof typeof resultsByOperator] ??
    throwTemplateError(`unrecognized filter operator ${operator}`)
  );
}
