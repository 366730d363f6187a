/** Parses a script with `unbash` and converts the result to the tree of `syntax.ts`. */

import type * as Bash from 'unbash';
import { forEachChild, parse } from 'unbash';
import { bisect } from '../../base/kernel/lists';
import { checkLength, LIMITS, LimitError } from './limits';
import {
  type ArrayAssignment,
  type Assignment,
  createCommand,
  createText,
  type Dialect,
  getLiteral,
  type Node,
  type Redirect,
  type SyntaxProblem,
  type Word,
  type WordPart,
} from './syntax';

interface Source {
  readonly text: string;
  readonly dialect: Dialect;
  readonly depth: number;
  getLine(position: number): number;
}

class ParseFailure extends Error {
  readonly problem: SyntaxProblem;
  constructor(problem: SyntaxProblem) {
    super();
    this.problem = problem;
  }
}

export interface ParsedScript {
  /** As in a real shell, the lines before a syntax error run, and then the error is reported. */
  readonly node: Node;
  readonly problem: SyntaxProblem | null;
  /** The here-documents that lack their last line. */
  readonly openDocuments: readonly Bash.HereDoc[];
  /** The text ends with a backslash that joins it with the next line. */
  readonly isContinued: boolean;
  /** A shell would prompt for another line. */
  readonly isIncomplete: boolean;
}

const NOTHING: Node = { kind: 'list', items: [] };

export function parseScript(text: string, dialect: Dialect): ParsedScript {
  checkLength(text.length);
  const lineEnds = [...text.matchAll(/\n/g)].map(({ index }) => index);
  const getLine = (position: number) =>
    1 + bisect(lineEnds.length, (i) => (lineEnds[i] ?? 0) < position);
  const source: Source = { text, dialect, depth: 0, getLine };
  // The newline sets an error at the end of the text apart from one at its last word.
  const { commands, errors = [] } = parse(text.endsWith('\\') ? text : `${text}\n`);
  const error = errors.find(({ message }) => !DOCUMENT_ERROR.test(message));
  let problem = error === undefined ? null : toProblem(errors, source);
  const items: Node[] = [];
  let itemsOnEarlierLines = 0;
  try {
    for (const [i, statement] of commands.entries()) {
      const previous = commands[i - 1];
      if (previous !== undefined && getLine(previous.end - 1) < getLine(statement.pos))
        itemsOnEarlierLines = i;
      if (error !== undefined && statement.end >= error.pos) break;
      items.push(convert(statement, source));
      const isLastGoodLine =
        error !== undefined && problem?.token && getLine(statement.end - 1) < getLine(error.pos);
      if (isLastGoodLine && i === commands.length - 1) itemsOnEarlierLines = i + 1;
    }
  } catch (failure) {
    if (!(failure instanceof ParseFailure)) throw failure;
    problem ??= failure.problem;
  }
  if (problem !== null)
    items.splice(itemsOnEarlierLines, items.length, { kind: 'syntaxError', problem });
  const openDocuments = text.includes('<<')
    ? commands.flatMap((command) => listOpenDocuments(command))
    : [];
  const isContinued = problem?.expected !== "'" && endsWithContinuation(text);
  const lacksEnd = problem?.token === null && !/redirect|delimiter/.test(error?.message ?? '');
  return {
    node: { kind: 'list', items },
    problem,
    openDocuments,
    isContinued,
    isIncomplete: lacksEnd || isContinued || openDocuments.length > 0,
  };
}

/** A backslash in a comment, or one that is escaped, continues nothing. */
function endsWithContinuation(text: string): boolean {
  if (!/\\\n?$/.test(text)) return false;
  const line = text.replace(/\n$/, '');
  return (
    line.trim() === '\\' ||
    /[;&]\s*\\$/.test(line) ||
    (parse(`${line}\n:`).commands.at(-1)?.pos ?? 0) < line.length
  );
}

const DOCUMENT_ERROR = /here-?doc/i;

function listOpenDocuments(node: Bash.SyntaxNode, depth = 0): Bash.HereDoc[] {
  const found = node.type === 'HereDoc' && node.closing === undefined ? [node] : [];
  if (depth < LIMITS.frames)
    forEachChild(node, (child) => {
      found.push(...listOpenDocuments(child, depth + 1));
    });
  return found;
}

function toProblem(errors: readonly Bash.ParseError[], source: Source): SyntaxProblem {
  // A group that has only just opened is first reported as empty.
  const isOpenGroup =
    /^expected command in/.test(errors[0]?.message ?? '') &&
    / to close /.test(errors[1]?.message ?? '');
  const { message = '', pos = 0 } = errors[Number(isOpenGroup)] ?? {};
  if (/nesting|depth/.test(message)) throw new LimitError('a script that is nested too deeply');
  const { text, getLine } = source;
  const line = getLine(Math.min(pos, text.length));
  if (message.startsWith('unterminated')) {
    const expected = CLOSERS.find(([word]) => message.includes(word))?.[1] ?? ')';
    return { token: null, expected, line: getLine(text.length) };
  }
  const expected = errors
    .map((error) => /^expected '(.+?)'/.exec(error.message)?.[1])
    .find(Boolean);
  // When a keyword is missing, the position is after the token that stands in its place.
  const token = message.startsWith("expected '")
    ? /(?:;;|[;&|()]|[^\s;&|()]+)$/.exec(`${text}\n`.slice(Math.max(0, pos - 80), pos))?.[0]
    : (/^unexpected token '(.+)'/s.exec(message)?.[1] ??
      /^\s*(;;|&&|\|\||[;&|()<>]|[^\s;&|()<>]+)/.exec(text.slice(pos))?.[1]);
  return { token: token ?? null, expected: expected ?? null, line };
}

const CLOSERS = [
  ['double', '"'],
  ['quote', "'"],
  ['backtick', '`'],
  ['parameter', '}'],
] as const;

function descend(source: Source): Source {
  if (source.depth > LIMITS.nesting * 3) throw new LimitError('a script that is nested too deeply');
  return { ...source, depth: source.depth + 1 };
}

function reject(token: string, position: number, source: Source): never {
  throw new ParseFailure({ token, expected: null, line: source.getLine(position) });
}

type BashNode = Bash.Statement | Bash.CompoundList | Bash.PipelineNode | Bash.AndOr;

function convert(node: BashNode, outer: Source): Node {
  const source = descend(outer);
  const child = (inner: BashNode) => convert(inner, source);
  const word = (inner: Bash.Word) => convertWord(inner, source);
  switch (node.type) {
    case 'Statement':
      return node.background
        ? {
            kind: 'background',
            body: child(node.command),
            text: source.text
              .slice(node.pos, node.end)
              .replace(/\s*&$/, '')
              .replace(/\s*\\\n\s*/g, ' '),
          }
        : child(node.command);
    case 'CompoundList':
      return { kind: 'list', items: node.commands.map(child) };
    case 'BraceGroup':
      return child(node.body);
    case 'Subshell':
      return { kind: 'subshell', body: child(node.body) };
    case 'Command':
      return convertCommand(node, source);
    case 'AndOr':
      return { kind: 'andOr', items: node.commands.map(child), operators: [...node.operators] };
    case 'Pipeline': {
      if (node.prefixes.some(({ type }) => type === 'Time'))
        return { kind: 'unsupported', what: 'time' };
      const items = node.commands.map(
        (command, i): Node =>
          node.operators[i] === '|&'
            ? { kind: 'redirected', body: child(command), redirects: [JOIN_STDERR] }
            : child(command),
      );
      const body: Node = items.length > 1 ? { kind: 'pipeline', items } : (items[0] ?? NOTHING);
      return node.prefixes.length % 2 === 1 ? { kind: 'not', body } : body;
    }
    case 'If':
      if (node.elif.length > LIMITS.frames)
        throw new LimitError('a script that is nested too deeply');
      return [node, ...node.elif].reduceRight<Node>(
        (otherwise, branch) => ({
          kind: 'if',
          condition: child(branch.clause),
          body: child(branch.then),
          otherwise,
        }),
        node.else === undefined ? NOTHING : child(node.else),
      );
    case 'While': {
      const test = child(node.clause);
      const condition: Node = node.kind === 'until' ? { kind: 'not', body: test } : test;
      return { kind: 'while', condition, body: child(node.body), update: NOTHING };
    }
    case 'For': {
      const words = node.wordlist?.map(word) ?? [
        [{ kind: 'parameter', name: '@', isQuoted: true }],
      ];
      return { kind: 'for', name: node.name.value, words, body: child(node.body) };
    }
    case 'ArithmeticFor': {
      if (source.dialect !== 'bash') reject('for ((', node.pos, source);
      const header = /\(\((.*)\)\)/s.exec(source.text.slice(node.pos, node.body.pos))?.[1] ?? '';
      const [start = NOTHING, condition = NOTHING, update = NOTHING] = header.split(';').map(
        (text): Node => ({
          kind: 'arithmetic',
          expression: convertTemplate(text.trim() || '1', source),
        }),
      );
      const loop: Node = { kind: 'while', condition, body: child(node.body), update };
      // The first expression may be 0, which is no failure under `set -e`.
      return { kind: 'list', items: [{ kind: 'not', body: start }, loop] };
    }
    case 'ArithmeticCommand':
      return source.dialect === 'bash'
        ? { kind: 'arithmetic', expression: convertTemplate(node.body, source) }
        : {
            kind: 'subshell',
            body: convertScript(parse(node.body), { ...source, text: node.body }),
          };
    case 'Case': {
      if (node.items.some(({ terminator = ';;' }) => terminator !== ';;'))
        return { kind: 'unsupported', what: ';& in case' };
      const items = node.items.map((item) => ({
        patterns: item.pattern.map(word),
        body: child(item.body),
      }));
      return { kind: 'case', word: word(node.word), items };
    }
    case 'Function':
      if (
        source.dialect === 'dash' &&
        /^function\s/.test(source.text.slice(node.pos, node.pos + 9))
      )
        reject('}', node.end, source);
      return { kind: 'function', name: node.name.value, body: child(node.body) };
    case 'Redirected': {
      const redirects = node.redirects.flatMap((redirect) => convertRedirect(redirect, source));
      return { kind: 'redirected', body: child(node.command), redirects };
    }
    case 'TestCommand':
      return source.dialect === 'dash'
        ? createCommand(['[['], source.getLine(node.pos))
        : convertTest(node.expression, source);
    default:
      return { kind: 'unsupported', what: node.type.toLowerCase() };
  }
}

function convertTest(test: Bash.TestExpression, outer: Source): Node {
  const source = descend(outer);
  if (test.type === 'TestGroup') return convertTest(test.expression, source);
  if (test.type === 'TestNot') {
    const body = convertTest(test.operand, source);
    return test.negations.length % 2 === 1 ? { kind: 'not', body } : body;
  }
  if (test.type === 'TestLogical') {
    const items = test.operands.map((operand) => convertTest(operand, source));
    return { kind: 'andOr', items, operators: items.slice(1).map(() => test.operator) };
  }
  const words = test.type === 'TestUnary' ? [test.operand] : [test.left, test.right];
  const operands = words.map((word) => convertWord(word, source));
  return { kind: 'test', operator: test.operator, operands };
}

function convertCommand(command: Bash.Command, source: Source): Node {
  const assignments: Assignment[] = [];
  const arrays: Node[] = [];
  const words = command.name === undefined ? [] : [convertWord(command.name, source)];
  for (const item of [...command.prefix, ...command.suffix]) {
    if (item.type === 'Word') words.push(convertWord(item, source));
    if (item.type !== 'Assignment') continue;
    if (item.value.type === 'ArrayValue' && source.dialect !== 'bash')
      reject('(', item.pos, source);
    const { name } = item;
    const isPrefix = item.pos < (command.name?.pos ?? Infinity);
    if (item.value.type === 'ArrayValue' || item.index !== undefined) {
      if (source.dialect !== 'bash' || (isPrefix && command.name))
        return { kind: 'unsupported', what: 'an array here' };
      arrays.push(convertArray(item, source));
      // `declare -A a=(...)` declares, and then assigns.
      if (!isPrefix) words.push([createText(name)]);
      continue;
    }
    const old: Word = item.append
      ? [{ kind: 'parameter', name, isQuoted: true, operator: '-' }]
      : [];
    const value = [...old, ...convertWord(item.value, source)];
    if (isPrefix) assignments.push({ name, value });
    // The value in `export A=$B` is not split into fields.
    else words.push([createText(`${name}=`), ...value.flatMap(quoteValuePart)]);
  }
  const redirects = command.redirects.flatMap((redirect) => convertRedirect(redirect, source));
  const simple: Node = {
    kind: 'simple',
    line: source.getLine(command.pos),
    assignments,
    words,
    redirects,
  };
  if (arrays.length === 0) return simple;
  return {
    kind: 'list',
    items: words.length + assignments.length > 0 ? [simple, ...arrays] : arrays,
  };
}

function quoteValuePart(part: WordPart, position: number): Word {
  const isHome =
    position === 0 && part.kind === 'text' && !part.isQuoted && /^~(\/|$)/.test(part.text);
  return isHome
    ? [{ kind: 'parameter', name: 'HOME', isQuoted: true }, createText(part.text.slice(1))]
    : [{ ...part, isQuoted: true }];
}

function convertArray(item: Bash.Assignment, source: Source): Node {
  const { name, value, append = false } = item;
  if (value.type === 'ArrayValue') {
    const elements = value.elements.map((word) => splitElement(convertWord(word, source)));
    return { kind: 'array', name, keepsOthers: append, elements };
  }
  const index = item.index ? convertWord(item.index, source) : [];
  const old: Word = append
    ? [{ kind: 'parameter', name, index, isQuoted: true, operator: '-' }]
    : [];
  return {
    kind: 'array',
    name,
    keepsOthers: true,
    elements: [{ index, value: [...old, ...convertWord(value, source)] }],
  };
}

/** Splits `[key]=value`. */
function splitElement(word: Word): ArrayAssignment['elements'][number] {
  const parts = word.flatMap((part) =>
    getLiteral(part)
      ? getLiteral(part)
          .split(/([[\]=])/)
          .filter(Boolean)
          .map((text) => createText(text, false))
      : part,
  );
  const end = parts.findIndex(
    (part, i) => getLiteral(part) === ']' && getLiteral(parts[i + 1]) === '=',
  );
  return getLiteral(parts[0]) === '[' && end > 0
    ? { index: parts.slice(1, end), value: parts.slice(end + 2) }
    : { value: word };
}

const JOIN_STDERR: Redirect = { fd: 2, operator: '>&', target: [createText('1')] };

function convertRedirect(redirect: Bash.Redirection, source: Source): Redirect[] {
  const { descriptor, operator } = redirect;
  const fd =
    descriptor?.type === 'FileDescriptor' ? descriptor.value : operator.startsWith('<') ? 0 : 1;
  if (redirect.type === 'HereDoc') {
    const { text } = redirect.body;
    const body = operator === '<<-' ? text.replace(/^\t+/gm, '') : text;
    const target = redirect.delimiter?.quoted ? [createText(body)] : convertTemplate(body, source);
    return [{ fd, operator: '<<', target }];
  }
  if (redirect.target === undefined) reject('newline', redirect.pos, source);
  const target = convertWord(redirect.target, source);
  if (
    operator === '>&' &&
    source.dialect === 'bash' &&
    !descriptor &&
    /^[a-z/.]/i.test(redirect.target.text)
  )
    return [{ fd, operator: '>', target }, JOIN_STDERR];
  switch (redirect.operator) {
    case '<<<':
      if (source.dialect !== 'bash') reject('<<<', redirect.pos, source);
      return [{ fd, operator: '<<', target: [...target, createText('\n')] }];
    case '&>':
    case '&>>':
      return [{ fd, operator: operator === '&>' ? '>' : '>>', target }, JOIN_STDERR];
    case '<&':
      return [{ fd, operator: '>&', target }];
    case '>|':
      return [{ fd, operator: '>', target }];
    case '<>':
      return [{ fd, operator: '<', target }];
    default:
      return [{ fd, operator: redirect.operator, target }];
  }
}

/** Converts text in which only `$`, backticks and backslashes are special. */
function convertTemplate(text: string, outer: Source): Word {
  if (!/[$`\\]/.test(text)) return [createText(text)];
  let end = 'END';
  while (text.includes(end)) end += end;
  // The dot keeps a final backslash from joining the delimiter's line.
  const script = `:<<${end}\n${text}.\n${end}`;
  const command = parse(script).commands[0]?.command;
  const document = command?.type === 'Command' ? command.redirects[0] : undefined;
  const parts = document?.type === 'HereDoc' ? document.body.parts : undefined;
  if (parts === undefined)
    return [createText(text.replace(/\\([$`\\\n])/g, (_, char) => (char === '\n' ? '' : char)))];
  const word = convertParts(parts, true, { ...descend(outer), text: script });
  const last = word.at(-1);
  return last?.kind === 'text' ? word.with(-1, createText(last.text.slice(0, -2))) : word;
}

function convertWord(word: Bash.Word, source: Source, isQuoted = false): Word {
  return word.parts === undefined
    ? convertLiteral(word.text, isQuoted)
    : convertParts(word.parts, isQuoted, source);
}

function convertLiteral(text: string, isQuoted: boolean): WordPart[] {
  return text
    .split(/(\\.)/s)
    .filter((piece) => piece !== '' && piece !== '\\\n')
    .map((piece) =>
      /^\\./s.test(piece) ? createText(piece.slice(1)) : createText(piece, isQuoted),
    );
}

function convertScript(script: Bash.ParsedScript | undefined, outer: Source): Node {
  if (script === undefined) throw new LimitError('a script that is nested too deeply');
  const source = { ...outer, text: script.source ?? outer.text };
  if (script.errors?.length) throw new ParseFailure(toProblem(script.errors, source));
  return { kind: 'list', items: script.commands.map((command) => convert(command, source)) };
}

function convertParts(parts: readonly Bash.WordPart[], isQuoted: boolean, outer: Source): Word {
  const source = descend(outer);
  return parts.flatMap((part): Word => {
    switch (part.type) {
      case 'Literal':
        return isQuoted ? [createText(part.value)] : convertLiteral(part.text, false);
      case 'SingleQuoted':
        return [createText(isQuoted ? part.text : part.value)];
      case 'AnsiCQuoted':
        return [createText(source.dialect === 'dash' ? `$${part.text.slice(2, -1)}` : part.value)];
      case 'DoubleQuoted':
      case 'LocaleString':
        return part.parts.length === 0 ? [createText('')] : convertParts(part.parts, true, source);
      case 'Glob':
      case 'BraceExpansion':
        if (part.parts === undefined) return convertLiteral(part.text, isQuoted);
        return [
          createText(part.text.charAt(0), isQuoted),
          ...convertParts(part.parts, isQuoted, source),
          createText(part.text.slice(-1), isQuoted),
        ];
      case 'SimpleExpansion':
        return [{ kind: 'parameter', name: part.text.slice(1), isQuoted }];
      case 'ParameterExpansion':
        return [convertParameter(part, isQuoted, source)];
      case 'CommandExpansion':
        return [
          {
            kind: 'command',
            body: withFileRead(convertScript(part.script, source), source),
            isQuoted,
          },
        ];
      case 'ProcessSubstitution':
        return part.operator === '<' && source.dialect === 'bash'
          ? [{ kind: 'command', body: convertScript(part.script, source), isQuoted, isFile: true }]
          : [{ kind: 'unsupported', what: part.text.slice(0, 40), isQuoted }];
      case 'ArithmeticExpansion': {
        if (part.text.startsWith('$[') && source.dialect !== 'bash') return [createText(part.text)];
        const text = part.text.startsWith('$[') ? part.text.slice(2, -1) : part.text.slice(3, -2);
        return [{ kind: 'arithmetic', expression: convertTemplate(text, source), isQuoted }];
      }
      default:
        return [{ kind: 'unsupported', what: part.text.slice(0, 40), isQuoted }];
    }
  });
}

/** In Bash, `$(<file)` is `$(cat <file)`. */
function withFileRead(body: Node, { dialect }: Source): Node {
  const [only, more] = body.kind === 'list' && dialect === 'bash' ? body.items : [];
  const isRead =
    !more &&
    only?.kind === 'simple' &&
    only.words.length === 0 &&
    only.redirects[0]?.operator === '<';
  return isRead ? { ...only, words: [[createText('cat')]] } : body;
}

function convertParameter(
  part: Bash.ParameterExpansionPart,
  isQuoted: boolean,
  source: Source,
): WordPart {
  const { parameter: name, operation, prefix, index } = part;
  const create = (operator: string, ...words: (Bash.Word | undefined)[]): WordPart => ({
    kind: 'parameter',
    name,
    isQuoted,
    ...(index && {
      index: index.text === '@' || index.text === '*' ? index.text : convertWord(index, source),
    }),
    ...(prefix === '!' && { isIndirect: true }),
    operator,
    operands: words.flatMap((word) =>
      word === undefined
        ? []
        : [convertWord(word, source, isQuoted && operation?.type === 'Default')],
    ),
  });
  const unsupported: WordPart =
    source.dialect === 'bash'
      ? { kind: 'unsupported', what: part.text.slice(0, 40), isQuoted }
      : create('invalid');
  if (!/^(\w+|[@*#?$!-])$/.test(name)) return create('invalid');
  if (source.dialect === 'bash' ? /^\$\{!\w+[@*]/.test(part.text) : index || prefix === '!')
    return unsupported;
  if (prefix === '#') return create('length');
  if (operation === undefined) return create('');
  if (operation.type === 'Default' || operation.type === 'Remove')
    return create(operation.operator, operation.operand);
  if (source.dialect === 'dash' || operation.type === 'Unknown') return create('invalid');
  if (operation.type === 'Replace')
    return create(operation.operator, operation.pattern, operation.replacement);
  if (operation.type === 'Slice') return create(':', operation.offset, operation.length);
  return operation.type === 'CaseModification' && source.dialect === 'bash'
    ? create(operation.operator)
    : unsupported;
}
