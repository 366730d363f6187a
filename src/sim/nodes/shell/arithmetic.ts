/** Evaluates the text of `$((...))` after its expansion, in 64-bit integers. */

import { getElementName, isAssociative, resolveIndex, type Variables } from './arrays';
import { LIMITS, LimitError, ShellError } from './limits';

const TOKEN = /\w+(?:\[[^[\]]*\])?|<<=?|>>=?|\+\+|--|\*\*|&&|\|\||[-+*/%&|^<>=!]=|\S/g;
const LEVELS = ['||', '&&', '|', '^', '&', '== !=', '< <= > >=', '<< >>', '+ -', '* / %', '**'].map(
  (operators) => operators.split(' '),
);

const OPERATORS: Readonly<Record<string, (a: bigint, b: bigint) => bigint | boolean>> = {
  '||': (a, b) => a !== 0n || b !== 0n,
  '&&': (a, b) => a !== 0n && b !== 0n,
  '|': (a, b) => a | b,
  '^': (a, b) => a ^ b,
  '&': (a, b) => a & b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '<<': (a, b) => a << (b & 63n),
  '>>': (a, b) => a >> (b & 63n),
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '**': (a, b) =>
    [...BigInt.asUintN(64, b).toString(2)].reduce(
      (power, bit) => BigInt.asIntN(64, power * power * (bit === '1' ? a : 1n)),
      1n,
    ),
};

function parseInteger(text: string): bigint | null {
  const [, sign, digits] =
    /^([-+]?)(0x[\da-f]{1,16}|0[0-7]{0,22}|[1-9]\d{0,19})$/i.exec(text) ?? [];
  if (digits === undefined) return null;
  return BigInt.asIntN(64, BigInt(digits.replace(/^0(?=\d)/, '0o')) * (sign === '-' ? -1n : 1n));
}

export function evaluateKey(name: string, subscript: string, variables: Variables): string {
  if (isAssociative(variables, name)) return subscript;
  return resolveIndex(variables, name, evaluateArithmetic(subscript, variables));
}

/** Returns the name under which `a` or `a[i+1]` is stored. */
export function resolveName(text: string, variables: Variables): string {
  const [, name, subscript = ''] = /^(\w+)\[(.*)\]$/s.exec(text) ?? [];
  return name === undefined
    ? text
    : getElementName(name, evaluateKey(name, subscript.replace(/^(["'])(.*)\1$/, '$2'), variables));
}

export function evaluateArithmetic(text: string, variables: Variables): bigint {
  const { dialect } = variables;
  const tokens = (text.replace(/\b10#0*(?=\d)/g, '').match(TOKEN) ?? []).reverse();
  const fail = (isDivision = false): never => {
    const messages = {
      ash: isDivision ? 'divide by zero' : 'arithmetic syntax error',
      dash: `arithmetic expression: ${isDivision ? 'division by zero' : 'expecting primary'}: "${text}"`,
      bash: `${text}: ${isDivision ? 'division by 0' : 'syntax error in expression'}`,
    };
    throw new ShellError(messages[dialect]);
  };
  const accept = (token: string) => tokens.at(-1) === token && tokens.pop() !== undefined;
  const read = (name: string): bigint => {
    const value = variables.get(resolveName(name, variables))?.trim() || '0';
    if (dialect !== 'dash' && /^[a-z_]\w*$/i.test(value))
      return parseInteger(variables.get(value) || '0') ?? fail();
    if (dialect === 'dash' && parseInteger(value) === null)
      throw new ShellError(`Illegal number: ${value}`);
    return parseInteger(value) ?? fail();
  };
  // `isLive` is false in a branch that `&&`, `||` or `?:` skips.
  const apply = (operator: string, a: bigint, b: bigint, isLive: boolean): bigint => {
    if (!isLive) return 0n;
    if (b === 0n && '/%'.includes(operator)) fail(true);
    return BigInt.asIntN(64, BigInt(OPERATORS[operator]?.(a, b) ?? fail()));
  };
  const write = (name: string, value: bigint, isLive: boolean) => {
    if (isLive) variables.set(resolveName(name, variables), `${value}`);
    return value;
  };
  const parseOperand = (isLive: boolean, depth: number): bigint => {
    if (depth > LIMITS.nesting) throw new LimitError('an expression that is nested too deeply');
    const token = tokens.pop() ?? fail();
    if (token === '(') {
      const value = parseList(isLive, depth + 1);
      return accept(')') ? value : fail();
    }
    if (/^(\+\+|--)$/.test(token) && dialect !== 'dash' && /^[a-z_]/i.test(tokens.at(-1) ?? '')) {
      const name = tokens.pop() ?? '';
      return write(name, read(name) + (token === '++' ? 1n : -1n), isLive);
    }
    if (/^([-+!~]|\+\+|--)$/.test(token)) {
      const value = parseOperand(isLive, depth + 1);
      return token === '-'
        ? -value
        : token === '~'
          ? ~value
          : token === '!'
            ? BigInt(value === 0n)
            : value;
    }
    if (!/^[a-z_]/i.test(token)) return parseInteger(token) ?? fail();
    const next = tokens.at(-1) ?? '';
    if (/^([-+*/%&|^]|<<|>>)?=$/.test(next)) {
      tokens.pop();
      const value = parseChoice(isLive, depth + 1);
      return write(
        token,
        next === '=' ? value : apply(next.slice(0, -1), read(token), value, isLive),
        isLive,
      );
    }
    const value = read(token);
    if (dialect !== 'dash' && (accept('++') || accept('--')))
      write(token, value + (next === '++' ? 1n : -1n), isLive);
    return value;
  };
  const parseBinary = (level: number, isLive: boolean, depth: number): bigint => {
    const operators = LEVELS[level];
    if (operators === undefined) return parseOperand(isLive, depth);
    let left = parseBinary(level + 1, isLive, depth);
    while (operators.includes(tokens.at(-1) ?? '')) {
      const operator = tokens.pop() ?? '';
      if (operator === '**' && dialect === 'dash') fail();
      const isSkipped = operator === (left === 0n ? '&&' : '||');
      left = apply(operator, left, parseBinary(level + 1, isLive && !isSkipped, depth), isLive);
    }
    return left;
  };
  const parseChoice = (isLive: boolean, depth: number): bigint => {
    const condition = parseBinary(0, isLive, depth);
    if (!accept('?')) return condition;
    const first = parseChoice(isLive && condition !== 0n, depth + 1);
    const second = accept(':') ? parseChoice(isLive && condition === 0n, depth + 1) : fail();
    return condition === 0n ? second : first;
  };
  const parseList = (isLive: boolean, depth: number): bigint => {
    let value = parseChoice(isLive, depth);
    while (accept(',')) value = parseChoice(isLive, depth);
    return value;
  };
  const value = tokens.length === 0 ? 0n : parseList(true, 0);
  return tokens.length === 0 ? value : fail();
}
