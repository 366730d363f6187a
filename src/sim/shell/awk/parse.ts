/** Parses an awk program (POSIX awk, Grammar). */

import { decodeEscapes } from '../commands/format';
import { CommandError, LimitError, UnsimulatedError } from '../limits';

/**
 * `op` is an operator or keyword as written, or one of `number`, `string`, `regex`, `variable`,
 * `element`, `call`, `assign`, `postfix`, `concat`, `group`, `block` and `forIn`.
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
  /** Two patterns are a range. */
  readonly rules: { readonly patterns: readonly AwkNode[]; readonly body: AwkNode }[];
  readonly functions: Map<string, { readonly names: readonly string[]; readonly body: AwkNode }>;
}

const create = (op: string, args: readonly AwkNode[] = [], text = ''): AwkNode => ({
  op,
  args,
  text,
});
const createNumber = (text: string): AwkNode => create('number', [], text);
export const RECORD = create('$', [createNumber('0')]);
export const NOTHING = create('block');

const TOKEN =
  /(?:[ \t\r]|\\\n|#.*)*("(?:\\.|[^"\\\n])*"|(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?|\w+|&&|\|\||\+\+|--|>>|!~|[-+*/%^<>=!]=|[\s\S]|$)/iy;
const REGEX = /\/((?:\\.|\[\^?\]?[^\]\n]*\]|[^/\\\n[])*)\//y;
const LEVELS = ['||', '&&', 'in', '~ !~', '< <= > >= == !=', 'concat', '+ -', '* / %'].map((text) =>
  text.split(' '),
);
const KEYWORD =
  /^(BEGIN|END|function|if|else|while|for|do|break|continue|next|exit|return|delete|in|printf?)$/;
const BUILTIN =
  /^(length|substr|index|split|g?sub|match|sprintf|tolower|toupper|int|sqrt|fflush|close)$/;
const UNSIMULATED =
  /^(system|s?rand|sin|cos|atan2|exp|log|gensub|asorti?|strftime|systime|mktime|strtonum|nextfile|switch|ARG[CV]|IGNORECASE|PROCINFO|FPAT|FIELDWIDTHS|OFMT|CONVFMT|\|)$/;
const MAX_DEPTH = 100;

export class AwkParser {
  private token = '';
  /** Where `token` ends. */
  private at = 0;
  private depth = 0;
  /** In the arguments of `print`, `>` redirects. */
  private isPrinting = false;

  constructor(private readonly source: string) {
    this.take();
  }

  parseProgram(): AwkProgram {
    const program: AwkProgram = { begin: [], end: [], rules: [], functions: new Map() };
    for (this.skip(';', '\n'); !this.is(''); this.skip(';', '\n')) {
      if (this.accept('BEGIN')) program.begin.push(this.parseBlock());
      else if (this.accept('END')) program.end.push(this.parseBlock());
      else if (this.accept('function')) {
        const name = this.take();
        const names = this.parseEnclosed('(', ')').map(({ text }) => text);
        program.functions.set(name, { names, body: this.parseStatement() });
      } else {
        const patterns = this.is('{') ? [] : this.parseList();
        program.rules.push({
          patterns,
          body: this.is('{') ? this.parseBlock() : create('print', [NOTHING]),
        });
      }
    }
    return program;
  }

  private take(): string {
    const { token } = this;
    TOKEN.lastIndex = this.at;
    this.token = TOKEN.exec(this.source)?.[1] ?? '';
    this.at = TOKEN.lastIndex;
    if (UNSIMULATED.test(this.token)) throw new UnsimulatedError(`${this.token} in awk`);
    if ([',', '&&', '||', '?', ':'].includes(token)) this.skip('\n');
    return token;
  }

  private is(...tokens: string[]): boolean {
    return tokens.includes(this.token);
  }

  private accept(token: string): boolean {
    return this.is(token) && this.take() === token;
  }

  private skip(...tokens: string[]): void {
    while (this.is(...tokens)) this.take();
  }

  private expect(token: string): void {
    if (!this.accept(token)) this.fail();
  }

  private fail(): never {
    const line = this.source.slice(0, this.at).split('\n').length;
    throw new CommandError(
      `line ${line}: syntax error at or near ${this.token.trim() || 'end of line'}`,
      2,
    );
  }

  private nest(parse: () => AwkNode): AwkNode {
    if (++this.depth > MAX_DEPTH) throw new LimitError('a script that is nested too deeply');
    const node = parse();
    this.depth -= 1;
    return node;
  }

  private parseBlock(): AwkNode {
    const statements: AwkNode[] = [];
    this.expect('{');
    while (!this.accept('}')) statements.push(this.parseStatement());
    return create('block', statements);
  }

  private parseStatement(): AwkNode {
    this.skip('\n');
    const statement = this.nest(() => this.parseCompound() ?? this.parseSimple());
    this.skip(';', '\n');
    return statement;
  }

  /** All loops but `forIn` become `for`, with a start, a condition, a step and a body. */
  private parseCompound(): AwkNode | null {
    const parseCondition = () => this.parseEnclosed('(', ')')[0] ?? this.fail();
    if (this.is('{')) return this.parseBlock();
    if (this.accept('if'))
      return create('if', [
        parseCondition(),
        this.parseStatement(),
        this.accept('else') ? this.parseStatement() : NOTHING,
      ]);
    if (this.accept('while'))
      return create('for', [NOTHING, parseCondition(), NOTHING, this.parseStatement()]);
    if (this.accept('do')) {
      const body = this.parseStatement();
      this.expect('while');
      return create('for', [NOTHING, parseCondition(), NOTHING, body], 'do');
    }
    if (!this.accept('for')) return null;
    this.expect('(');
    const header: AwkNode[] = [];
    for (const end of ';;)') {
      const part = this.is(end) ? createNumber('1') : this.parseExpression();
      if (part.op === 'in' && this.accept(')'))
        return create('forIn', [...part.args, this.parseStatement()]);
      header.push(part);
      this.expect(end);
    }
    return create('for', [...header, this.parseStatement()]);
  }

  private parseSimple(): AwkNode {
    const isAtEnd = () => this.is(';', '\n', '}');
    let node = NOTHING;
    if (this.is('print', 'printf')) {
      const op = this.take();
      this.isPrinting = true;
      const list = isAtEnd() || this.is('>', '>>') ? [] : this.parseList();
      const values = list.length === 1 && list[0]?.op === 'group' ? list[0].args : list;
      const redirection = this.is('>', '>>') ? this.take() : '';
      node = create(op, [redirection ? this.parseExpression() : NOTHING, ...values], redirection);
      this.isPrinting = false;
    } else if (this.is('next', 'break', 'continue', 'exit', 'return', 'delete'))
      node = create(this.take(), isAtEnd() ? [] : [this.parseExpression()]);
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
    const list = this.is(closer) ? [] : this.parseList();
    this.expect(closer);
    this.isPrinting = isPrinting;
    return list;
  }

  private parseExpression(): AwkNode {
    return this.nest(() => {
      const condition = this.parseBinary(0);
      if (!this.accept('?')) return condition;
      const first = this.parseExpression();
      this.expect(':');
      return create('?', [condition, first, this.parseExpression()]);
    });
  }

  private parseBinary(level: number): AwkNode {
    const operators = LEVELS[level];
    if (operators === undefined) return this.parseUnary();
    let left = this.parseBinary(level + 1);
    if (operators[0] === 'concat')
      while (/^([\w"$(.]|\+\+|--)/.test(this.token) && !KEYWORD.test(this.token))
        left = create('concat', [left, this.parseBinary(level + 1)]);
    else
      while (this.is(...operators) && !(this.isPrinting && this.is('>')))
        left = create(this.take(), [left, this.parseBinary(level + 1)]);
    return left;
  }

  private parseUnary(): AwkNode {
    const parseOperand = () => this.nest(() => this.parseUnary());
    if (this.accept('!')) return create('!', [parseOperand()]);
    if (this.is('-', '+')) return create(this.take(), [createNumber('0'), parseOperand()]);
    let node = this.parsePrimary();
    if (['variable', 'element', '$'].includes(node.op)) {
      if (/^[-+*/%^]?=$/.test(this.token)) {
        const operator = this.take().slice(0, -1);
        return create('assign', [node, this.parseExpression()], operator);
      }
      if (this.is('++', '--'))
        node = create('postfix', [node, createNumber('1')], this.take().charAt(0));
    }
    return this.accept('^') ? create('^', [node, parseOperand()]) : node;
  }

  private parsePrimary(): AwkNode {
    const { token } = this;
    const parseOperand = () => this.nest(() => this.parsePrimary());
    if (this.is('(')) return create('group', this.parseEnclosed('(', ')'));
    if (this.is('/', '/=')) {
      REGEX.lastIndex = this.at - token.length;
      const [, text] = REGEX.exec(this.source) ?? this.fail();
      this.at = REGEX.lastIndex;
      this.take();
      return create('regex', [], text);
    }
    if (!/^([\w$]|[".].|\+\+|--)/.test(token) || KEYWORD.test(token)) this.fail();
    const isCall = this.source[this.at] === '(' || BUILTIN.test(token);
    this.take();
    if (token === '$') return create('$', [parseOperand()]);
    if (token === '++' || token === '--')
      return create('assign', [parseOperand(), createNumber('1')], token.charAt(0));
    if (token.startsWith('"'))
      return create(
        'string',
        [],
        decodeEscapes(token.slice(1, -1).replace(/(\\\\)|\\(["/])/g, '$1$2')),
      );
    if (/^[\d.]/.test(token)) return createNumber(token);
    if (token === 'getline') {
      const target = /^[a-z_$]/i.test(this.token) ? parseOperand() : RECORD;
      if (this.is('<')) throw new UnsimulatedError('getline from a file in awk');
      return create(token, [target]);
    }
    if (isCall) return create('call', this.is('(') ? this.parseEnclosed('(', ')') : [], token);
    return this.is('[')
      ? create('element', this.parseEnclosed('[', ']'), token)
      : create('variable', [], token);
  }
}
