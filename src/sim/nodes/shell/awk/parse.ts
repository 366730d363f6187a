/** Parses an awk program (POSIX awk, Grammar). */

import { decodeEscapes } from '../commands/format';
import { CommandError, LimitError, UnsimulatedError } from '../limits';

/**
 * A node of the syntax tree. `op` is an operator or keyword as written, or one of `number`,
 * `string`, `regex`, `variable`, `element`, `call`, `assign`, `postfix`, `concat`, `group`, `block`
 * and `forIn`.
 */
export interface AwkNode {
  readonly op: string;
  /** A literal, a name, or the operator of an assignment or a redirection. */
  readonly text: string;
  readonly args: readonly AwkNode[];
}

export interface AwkProgram {
  readonly begin: AwkNode[];
  readonly end: AwkNode[];
  /** The pattern-action rules. `patterns` has 0 or 1 entries, or 2 for a range of records. */
  readonly rules: { readonly patterns: readonly AwkNode[]; readonly body: AwkNode }[];
  readonly functions: Map<string, { readonly names: readonly string[]; readonly body: AwkNode }>;
}

const createNode = (op: string, args: readonly AwkNode[] = [], text = ''): AwkNode => ({
  op,
  args,
  text,
});
const createNumber = (text: string): AwkNode => createNode('number', [], text);
/** `$0`, the whole record. */
export const RECORD = createNode('$', [createNumber('0')]);
/** An empty block, used as the placeholder for an omitted statement or expression. */
export const NOTHING = createNode('block');

export function containsGetline(nodes: readonly AwkNode[]): boolean {
  // Uses an explicit stack, because a long expression such as `a + b + …` makes a tree deep enough
  // to overflow the call stack.
  const pending = [...nodes];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (node.op === 'getline') return true;
    for (const child of node.args) pending.push(child);
  }
  return false;
}

/** Blanks, continued lines and comments. A newline is a token. */
const SKIPPED = /(?:[ \t\r]|\\\n|#.*)*/;
const TOKEN_FORMS = [
  /"(?:\\.|[^"\\\n])*"/, // string
  /(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?/, // number
  /\w+/, // name or keyword
  /&&|\|\||\+\+|--|>>|!~|[-+*/%^<>=!]=/, // operator of two characters
  /[\s\S]|$/, // any other character, or the end of the program
];
const TOKEN = new RegExp(
  `${SKIPPED.source}(${TOKEN_FORMS.map((form) => form.source).join('|')})`,
  'iy',
);
/** `/pattern/`, in which a slash may be escaped or stand in brackets. */
const REGEX = /\/((?:\\.|\[\^?\]?[^\]\n]*\]|[^/\\\n[])*)\//y;
/** A token that begins the next operand of a concatenation, which has no operator. */
const CONCAT_OPERAND_START = /^([\w"$(.]|\+\+|--)/;
/** A name, a number, a field, a closed string or a prefix increment. */
const PRIMARY_START = /^([\w$]|[".].|\+\+|--)/;
const ASSIGNMENT_OPERATOR = /^[-+*/%^]?=$/;

/** The binary operators, from the loosest to the tightest. */
const PRECEDENCE_LEVELS = [
  ['||'],
  ['&&'],
  ['in'],
  ['~', '!~'],
  ['<', '<=', '>', '>=', '==', '!='],
  ['concat'],
  ['+', '-'],
  ['*', '/', '%'],
];
const KEYWORD =
  /^(BEGIN|END|function|if|else|while|for|do|break|continue|next|exit|return|delete|in|printf?)$/;
const BUILTIN =
  /^(length|substr|index|split|g?sub|match|sprintf|tolower|toupper|int|sqrt|fflush|close)$/;
const UNSIMULATED =
  /^(system|s?rand|sin|cos|atan2|exp|log|gensub|asorti?|strftime|systime|mktime|strtonum|nextfile|switch|ARG[CV]|IGNORECASE|PROCINFO|FPAT|FIELDWIDTHS|OFMT|CONVFMT|\|)$/;
const MAX_DEPTH = 100;
const EXIT_SYNTAX_ERROR = 2;

/** A recursive descent parser that looks one token ahead. */
export class AwkParser {
  /** The next token, or '' at the end of the program. */
  private token = '';
  private tokenEnd = 0;
  private depth = 0;
  /** True while parsing the arguments of `print`, where `>` is a redirection, not a comparison. */
  private isPrinting = false;

  constructor(private readonly source: string) {
    this.take();
  }

  parseProgram(): AwkProgram {
    const program: AwkProgram = { begin: [], end: [], rules: [], functions: new Map() };
    for (this.skip(';', '\n'); !this.isAt(''); this.skip(';', '\n')) {
      if (this.accept('BEGIN')) program.begin.push(this.parseBlock());
      else if (this.accept('END')) program.end.push(this.parseBlock());
      else if (this.accept('function')) {
        const name = this.take();
        const names = this.parseEnclosed('(', ')').map(({ text }) => text);
        program.functions.set(name, { names, body: this.parseStatement() });
      } else {
        const patterns = this.isAt('{') ? [] : this.parseList();
        program.rules.push({
          patterns,
          body: this.isAt('{') ? this.parseBlock() : createNode('print', [NOTHING]),
        });
      }
    }
    return program;
  }

  /** Returns the next token, and moves past it. */
  private take(): string {
    const { token } = this;
    TOKEN.lastIndex = this.tokenEnd;
    this.token = TOKEN.exec(this.source)?.[1] ?? '';
    this.tokenEnd = TOKEN.lastIndex;
    if (UNSIMULATED.test(this.token)) throw new UnsimulatedError(`${this.token} in awk`);
    // awk allows a line break after these tokens.
    if ([',', '&&', '||', '?', ':'].includes(token)) this.skip('\n');
    return token;
  }

  private isAt(...tokens: string[]): boolean {
    return tokens.includes(this.token);
  }

  private accept(token: string): boolean {
    return this.isAt(token) && this.take() === token;
  }

  private skip(...tokens: string[]): void {
    while (this.isAt(...tokens)) this.take();
  }

  private expect(token: string): void {
    if (!this.accept(token)) this.fail();
  }

  private fail(): never {
    const line = this.source.slice(0, this.tokenEnd).split('\n').length;
    throw new CommandError(
      `line ${line}: syntax error at or near ${this.token.trim() || 'end of line'}`,
      EXIT_SYNTAX_ERROR,
    );
  }

  private withDepthLimit(parse: () => AwkNode): AwkNode {
    if (++this.depth > MAX_DEPTH) throw new LimitError('a script that is nested too deeply');
    const node = parse();
    this.depth -= 1;
    return node;
  }

  private parseBlock(): AwkNode {
    const statements: AwkNode[] = [];
    this.expect('{');
    while (!this.accept('}')) statements.push(this.parseStatement());
    return createNode('block', statements);
  }

  private parseStatement(): AwkNode {
    this.skip('\n');
    const statement = this.withDepthLimit(() => this.parseCompound() ?? this.parseSimple());
    this.skip(';', '\n');
    return statement;
  }

  /**
   * Parses a block, an `if` or a loop, or returns null for any other statement. Every loop except
   * `for (key in array)` becomes a `for` node with a start, a condition, a step and a body.
   */
  private parseCompound(): AwkNode | null {
    const parseCondition = () => this.parseEnclosed('(', ')')[0] ?? this.fail();
    if (this.isAt('{')) return this.parseBlock();
    if (this.accept('if'))
      return createNode('if', [
        parseCondition(),
        this.parseStatement(),
        this.accept('else') ? this.parseStatement() : NOTHING,
      ]);
    if (this.accept('while'))
      return createNode('for', [NOTHING, parseCondition(), NOTHING, this.parseStatement()]);
    if (this.accept('do')) {
      const body = this.parseStatement();
      this.expect('while');
      return createNode('for', [NOTHING, parseCondition(), NOTHING, body], 'do');
    }
    if (!this.accept('for')) return null;
    this.expect('(');
    const header: AwkNode[] = [];
    // Each of the header's three parts may be left out. A missing condition is true.
    for (const end of [';', ';', ')']) {
      const part = this.isAt(end) ? createNumber('1') : this.parseExpression();
      if (part.op === 'in' && this.accept(')'))
        return createNode('forIn', [...part.args, this.parseStatement()]);
      header.push(part);
      this.expect(end);
    }
    return createNode('for', [...header, this.parseStatement()]);
  }

  private parseSimple(): AwkNode {
    const isAtEnd = () => this.isAt(';', '\n', '}');
    let node = NOTHING;
    if (this.isAt('print', 'printf')) {
      const op = this.take();
      this.isPrinting = true;
      const list = isAtEnd() || this.isAt('>', '>>') ? [] : this.parseList();
      // `print (a, b)` is `print a, b`.
      const values = list.length === 1 && list[0]?.op === 'group' ? list[0].args : list;
      const redirection = this.isAt('>', '>>') ? this.take() : '';
      const file = redirection ? this.parseExpression() : NOTHING;
      node = createNode(op, [file, ...values], redirection);
      this.isPrinting = false;
    } else if (this.isAt('next', 'break', 'continue', 'exit', 'return', 'delete'))
      node = createNode(this.take(), isAtEnd() ? [] : [this.parseExpression()]);
    else if (!isAtEnd()) node = this.parseExpression();
    return isAtEnd() ? node : this.fail();
  }

  private parseList(): AwkNode[] {
    const list = [this.parseExpression()];
    while (this.accept(',')) list.push(this.parseExpression());
    return list;
  }

  private parseEnclosed(opener: string, closer: string): AwkNode[] {
    const { isPrinting } = this;
    this.isPrinting = false;
    this.expect(opener);
    const list = this.isAt(closer) ? [] : this.parseList();
    this.expect(closer);
    this.isPrinting = isPrinting;
    return list;
  }

  private parseExpression(): AwkNode {
    return this.withDepthLimit(() => {
      const condition = this.parseBinary(0);
      if (!this.accept('?')) return condition;
      const first = this.parseExpression();
      this.expect(':');
      return createNode('?', [condition, first, this.parseExpression()]);
    });
  }

  private parseBinary(level: number): AwkNode {
    const operators = PRECEDENCE_LEVELS[level];
    if (operators === undefined) return this.parseUnary();
    let left = this.parseBinary(level + 1);
    if (operators[0] === 'concat')
      while (CONCAT_OPERAND_START.test(this.token) && !KEYWORD.test(this.token))
        left = createNode('concat', [left, this.parseBinary(level + 1)]);
    else
      while (this.isAt(...operators) && !(this.isPrinting && this.isAt('>')))
        left = createNode(this.take(), [left, this.parseBinary(level + 1)]);
    return left;
  }

  private parseUnary(): AwkNode {
    const parseOperand = () => this.withDepthLimit(() => this.parseUnary());
    if (this.accept('!')) return createNode('!', [parseOperand()]);
    // `-a` is read as `0 - a`.
    if (this.isAt('-', '+')) return createNode(this.take(), [createNumber('0'), parseOperand()]);
    let node = this.parsePrimary();
    if (['variable', 'element', '$'].includes(node.op)) {
      if (ASSIGNMENT_OPERATOR.test(this.token)) {
        const operator = this.take().slice(0, -1);
        return createNode('assign', [node, this.parseExpression()], operator);
      }
      if (this.isAt('++', '--'))
        node = createNode('postfix', [node, createNumber('1')], this.take().charAt(0));
    }
    return this.accept('^') ? createNode('^', [node, parseOperand()]) : node;
  }

  private parsePrimary(): AwkNode {
    const { token } = this;
    const parseOperand = () => this.withDepthLimit(() => this.parsePrimary());
    if (this.isAt('(')) return createNode('group', this.parseEnclosed('(', ')'));
    if (this.isAt('/', '/=')) {
      // In place of an operand, a slash begins a regular expression. It was tokenized as a
      // division, so the source is scanned again from the slash.
      REGEX.lastIndex = this.tokenEnd - token.length;
      const [, text] = REGEX.exec(this.source) ?? this.fail();
      this.tokenEnd = REGEX.lastIndex;
      this.take();
      return createNode('regex', [], text);
    }
    if (!PRIMARY_START.test(token) || KEYWORD.test(token)) this.fail();
    const isCall = this.source[this.tokenEnd] === '(' || BUILTIN.test(token);
    this.take();
    if (token === '$') return createNode('$', [parseOperand()]);
    if (token === '++' || token === '--')
      return createNode('assign', [parseOperand(), createNumber('1')], token.charAt(0));
    if (token.startsWith('"')) return createNode('string', [], decodeString(token));
    if (/^[\d.]/.test(token)) return createNumber(token);
    if (token === 'getline') {
      const target = /^[a-z_$]/i.test(this.token) ? parseOperand() : RECORD;
      if (this.isAt('<')) throw new UnsimulatedError('getline from a file in awk');
      return createNode(token, [target]);
    }
    if (isCall)
      return createNode('call', this.isAt('(') ? this.parseEnclosed('(', ')') : [], token);
    return this.isAt('[')
      ? createNode('element', this.parseEnclosed('[', ']'), token)
      : createNode('variable', [], token);
  }
}

/** The value of a string literal. It has the escapes of printf, and also `\"` and `\/`. */
function decodeString(literal: string): string {
  return decodeEscapes(literal.slice(1, -1).replace(/(\\\\)|\\(["/])/g, '$1$2'));
}
