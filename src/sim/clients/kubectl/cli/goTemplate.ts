/**
 * The subset of Go's text/template that people use with `-o go-template`: fields, pipes, variables,
 * `if`, `with` and `range`.
 */

import { isJsonObject } from '../../../base/kernel/json';
import {
  formatGoValue,
  getGoTypeName,
  getSortedEntries,
  unquoteGoString,
} from '../../../base/text/goFormat';
import { compareValues } from '../../../base/text/jsonPath';
import {
  catchTemplateError,
  chargeSteps,
  checkTemplateLength,
  MAX_TEMPLATE_DEPTH,
  MAX_TEMPLATE_STEPS,
  type TemplateError,
  type TemplateRun,
  throwTemplateError,
  VISIT_STEPS,
} from '../../../base/text/templateRun';

interface TemplateScope {
  readonly dot: unknown;
  /** Variable scopes, innermost first. */
  readonly variables: readonly Map<string, unknown>[];
  readonly run: TemplateRun;
}
type Expression = (scope: TemplateScope) => unknown;
type Renderer = (scope: TemplateScope) => string;

const TOKEN = /"(?:\\.|[^"\\])*"?|`[^`]*`|:=|[|(,=]|\)[.\w]*|[^\s|(),=:"`]+|\S/g;

export function parseGoTemplate(
  template: string,
  isStrict: boolean,
): ((value: unknown) => string | TemplateError) | TemplateError {
  return catchTemplateError(() => {
    checkTemplateLength(template);
    const [render, end] = parseList(splitActions(template), 0);
    if (end.length > 0) throwTemplateError(`unexpected {{${end[0]}}}`);
    return (dot: unknown) =>
      catchTemplateError(() =>
        render({
          dot,
          variables: [new Map([['$', dot]])],
          run: { stepsLeft: MAX_TEMPLATE_STEPS, isStrict },
        }),
      );
  });
}

/** Splits a template into alternating texts and actions, and applies the trim markers. */
function splitActions(template: string): string[] {
  const text = template.replace(/(?:(?<!\s)\s+)?\{\{-\s/g, '{{').replace(/\s-\}\}\s*/g, '}}');
  const pieces: string[] = [];
  for (let start = 0; ; ) {
    const open = text.indexOf('{{', start);
    const close = open < 0 ? -1 : text.indexOf('}}', open + 2);
    if (close < 0) return [...pieces, text.slice(start)];
    pieces.push(text.slice(start, open), text.slice(open + 2, close));
    start = close + 2;
  }
}

/** Consumes pieces up to an `else` or `end`, and returns that action's tokens with the renderer. */
function parseList(pieces: string[], depth: number): [Renderer, string[]] {
  if (depth > MAX_TEMPLATE_DEPTH) throwTemplateError('max expression depth exceeded');
  const parts: Renderer[] = [];
  const render: Renderer = (scope) => parts.map((part) => chargeText(scope, part(scope))).join('');
  for (;;) {
    const [text = '', action] = pieces.splice(0, 2);
    if (text.includes('{{')) throwTemplateError('unclosed action');
    parts.push(() => text);
    if (action === undefined) return [render, []];
    if (/^\/\*.*\*\/$/s.test(action)) continue;
    const tokens: string[] = [...(action.match(TOKEN) ?? [])];
    if (tokens[0] === 'end' || tokens[0] === 'else') return [render, tokens];
    parts.push(
      /^(if|with|range)$/.test(tokens[0] ?? '')
        ? parseBlock(tokens, pieces, depth)
        : parseAction(tokens),
    );
  }
}

function chargeText({ run }: TemplateScope, text: string): string {
  chargeSteps(run, 1 + text.length / 20);
  return text;
}

/** These functions print their arguments. */
const PRINTING_FUNCTION = /^(print|base64decode)/;

/** Charges for an argument before the call, which could otherwise build a text of any size. */
function chargeArgument({ run }: TemplateScope, value: unknown, name: string): unknown {
  const text =
    typeof value === 'string' || PRINTING_FUNCTION.test(name) ? formatGoValue(value) : '';
  chargeSteps(run, VISIT_STEPS + text.length / 20);
  return value;
}

function parseAction(tokens: string[]): Renderer {
  const [name = '', operator] = tokens;
  const isAssignment = name.startsWith('$') && (operator === ':=' || operator === '=');
  const value = parsePipeline(tokens.slice(isAssignment ? 2 : 0));
  return (scope) => {
    if (!isAssignment) return formatGoValue(value(scope) ?? '<no value>');
    (operator === '=' ? findVariableScope(scope, name) : scope.variables[0])?.set(
      name,
      value(scope),
    );
    return '';
  };
}

function findVariableScope({ variables }: TemplateScope, name: string) {
  return (
    variables.find((frame) => frame.has(name)) ?? throwTemplateError(`undefined variable "${name}"`)
  );
}

function parseBlock([keyword, ...tokens]: string[], pieces: string[], depth: number): Renderer {
  const names = tokens.splice(0, tokens.indexOf(':=') + 1).filter((token) => token.startsWith('$'));
  const value = parsePipeline(tokens);
  const [body, [terminator, ...elseTokens]] = parseList(pieces, depth + 1);
  if (terminator === undefined) throwTemplateError('unexpected EOF');
  let elseBranch: Renderer = () => '';
  if (terminator === 'else' && elseTokens.length > 0)
    elseBranch = parseBlock(elseTokens, pieces, depth + 1);
  else if (terminator === 'else') {
    const [part, [end]] = parseList(pieces, depth + 1);
    elseBranch = end === 'end' ? part : throwTemplateError('unexpected EOF');
  }
  return (scope) => {
    const renderBody = (dot: unknown, ...values: unknown[]) => {
      chargeSteps(scope.run, names.length * VISIT_STEPS);
      const blockVariables = new Map(names.map((name, i) => [name, values.at(i - names.length)]));
      return body({ ...scope, dot, variables: [blockVariables, ...scope.variables] });
    };
    const result = value(scope);
    if (keyword === 'range' && result != null && typeof result !== 'object')
      throwTemplateError(`range can't iterate over ${result}`);
    if (!isTrue(result)) return elseBranch(scope);
    if (keyword !== 'range') return renderBody(keyword === 'if' ? scope.dot : result, result);
    const pairs = Array.isArray(result)
      ? [...result.entries()]
      : getSortedEntries(result as object);
    return pairs.map(([key, item]) => renderBody(item, key, item)).join('');
  };
}

function parsePipeline(tokens: string[]): Expression {
  const value = parseCommands(tokens, 0);
  return tokens.length > 0 ? throwTemplateError('unexpected right paren') : value;
}

/** Each command receives the previous command's result as its last argument. */
function parseCommands(tokens: string[], depth: number, piped?: Expression): Expression {
  if (depth > MAX_TEMPLATE_DEPTH) throwTemplateError('max expression depth exceeded');
  const [name = ''] = tokens;
  const call = Object.hasOwn(FUNCTIONS, tokens[0] ?? '')
    ? FUNCTIONS[tokens.shift() ?? '']
    : undefined;
  const operands: Expression[] = [];
  while (!/^($|[|)])/.test(tokens[0] ?? '')) operands.push(parseOperand(tokens, depth));
  if (piped !== undefined) operands.push(piped);
  if (call === undefined && operands.length > 1)
    throwTemplateError("can't give argument to non-function");
  const value: Expression =
    call === undefined
      ? (operands[0] ?? throwTemplateError('missing value for command'))
      : (scope) => {
          const result = call(
            ...operands.map((operand) => chargeArgument(scope, operand(scope), name)),
          );
          return typeof result === 'string' ? chargeText(scope, result) : result;
        };
  return tokens[0] === '|' && tokens.shift() ? parseCommands(tokens, depth + 1, value) : value;
}

function parseOperand(tokens: string[], depth: number): Expression {
  const token = tokens.shift() ?? '';
  if (token === '(') {
    const inner = parseCommands(tokens, depth + 1);
    return parseFieldChain(inner, tokens.shift() ?? throwTemplateError('unclosed left paren'));
  }
  const [name = ''] = token.split('.');
  if (token.startsWith('.')) return parseFieldChain(({ dot }) => dot, token);
  if (token.startsWith('$'))
    return parseFieldChain((scope) => findVariableScope(scope, name).get(name), token);
  if (/^`.*`$/s.test(token)) return () => token.slice(1, -1);
  if (/^(-?(0|[1-9]\d*)(\.\d+)?|true|false)$/.test(token)) return () => JSON.parse(token);
  if (/^\w+$/.test(token))
    throwTemplateError(
      `function "${token}" not defined; Orrery models ${Object.keys(FUNCTIONS).join(', ')}`,
    );
  const text = /^".*"$/s.test(token) ? unquoteGoString(token.slice(1, -1)) : null;
  return text === null
    ? throwTemplateError(`unexpected ${JSON.stringify(token)} in operand`)
    : () => text;
}

function parseFieldChain(start: Expression, chain: string): Expression {
  const names = chain.split('.').slice(1).filter(Boolean);
  const badChar = /[^\w.$)]/.exec(chain)?.[0];
  if (badChar !== undefined)
    throwTemplateError(
      `bad character U+${badChar.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')} '${badChar}'`,
    );
  return (scope) =>
    names.reduce((value, name) => {
      chargeSteps(scope.run, VISIT_STEPS);
      if (value != null && !isJsonObject(value))
        throwTemplateError(`can't evaluate field ${name} in type interface {}`);
      const result = getMember(value, name);
      return result === undefined && scope.run.isStrict
        ? throwTemplateError(`map has no entry for key "${name}"`)
        : result;
    }, start(scope));
}

function getMember(value: unknown, key: unknown): unknown {
  const hasKey = typeof value === 'object' && value !== null && Object.hasOwn(value, String(key));
  return hasKey ? (value as Record<string, unknown>)[String(key)] : undefined;
}

function isTrue(value: unknown): boolean {
  return typeof value === 'object' ? Object.keys(value ?? {}).length > 0 : Boolean(value);
}

const isEqual = (a: unknown, b: unknown) =>
  a == null || b == null ? a === b : compareValues('==', a, b);

const FUNCTIONS: Readonly<Record<string, (...values: unknown[]) => unknown>> = {
  and: (...args) => args.find((item, i) => !isTrue(item) || i === args.length - 1),
  or: (...args) => args.find((item, i) => isTrue(item) || i === args.length - 1),
  not: (item) => !isTrue(item),
  eq: (item, ...others) => others.some((other) => isEqual(item, other)),
  ne: (a, b) => !isEqual(a, b),
  lt: (a, b) => compareValues('<', a, b),
  le: (a, b) => compareValues('<=', a, b),
  gt: (a, b) => compareValues('>', a, b),
  ge: (a, b) => compareValues('>=', a, b),
  len: (item) =>
    typeof item === 'string'
      ? new TextEncoder().encode(item).length
      : typeof item === 'object' && item !== null
        ? Object.keys(item).length
        : throwTemplateError(`error calling len: len of type ${getGoTypeName(item)}`),
  index: (start, ...keys) =>
    keys.reduce((value, key) => {
      if (value == null) throwTemplateError('error calling index: index of untyped nil');
      if (Array.isArray(value) && !(typeof key === 'number' && key in value))
        throwTemplateError(`error calling index: index out of range: ${formatGoValue(key)}`);
      return getMember(value, key);
    }, start),
  exists: (start, ...keys) => keys.reduce(getMember, start) !== undefined,
  print: (...args) =>
    args
      .map((item, i) => {
        const needsSpace = i > 0 && typeof item !== 'string' && typeof args[i - 1] !== 'string';
        return `${needsSpace ? ' ' : ''}${formatGoValue(item)}`;
      })
      .join(''),
  println: (...args) => `${args.map(formatGoValue).join(' ')}\n`,
  printf: (format, ...args) =>
    formatGoValue(format).replace(
      /%(-?)([1-9]\d{0,2})?(.?)/gs,
      (_, left, width = 0, verb: string) => {
        if (verb === '%') return verb;
        if (!/[svdqt]/.test(verb))
          throwTemplateError('Orrery models only %s, %v, %d, %q and %t of printf');
        if (args.length === 0) return `%!${verb}(MISSING)`;
        const value = args.shift();
        const type = getGoTypeName(value);
        const expectedType = { s: 'string', q: 'string', d: 'int64', t: 'bool' }[verb] ?? type;
        if (type !== expectedType && (value == null || typeof value !== 'object'))
          return `%!${verb}(${value == null ? type : `${type}=${value}`})`;
        const text = verb === 'q' ? JSON.stringify(formatGoValue(value)) : formatGoValue(value);
        return left ? text.padEnd(Number(width)) : text.padStart(Number(width));
      },
    ),
  base64decode(text) {
    try {
      return new TextDecoder().decode(
        Uint8Array.from(atob(formatGoValue(text)), (c) => c.charCodeAt(0)),
      );
    } catch {
      return throwTemplateError(
        'error calling base64decode: base64 decode failed: illegal base64 data',
      );
    }
  },
};
