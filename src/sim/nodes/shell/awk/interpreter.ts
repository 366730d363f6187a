/**
 * Runs the statements and expressions of an awk program. `io.charge` counts the work done, so that
 * an endless program is stopped at the same point on every computer.
 */

import { hasMatch } from '../../../base/text/re2';
import type { FilterIo } from '../commands/filter';
import { formatPrintf } from '../commands/format';
import { CommandError, checkLength, LIMITS, LimitError, UnsimulatedError } from '../limits';
import { compilePattern, listMatches, translateRegexp } from '../patterns';
import { type AwkNode, type AwkProgram, NOTHING, RECORD } from './parse';
import { type AwkValue, applyOperator, isNumeric, isTrue, toNumber, toText } from './values';

/** A variable is used either as a scalar, with `value`, or as an array, with `elements`. */
export interface Variable {
  value: AwkValue;
  readonly elements: Map<string, AwkValue>;
}

/** Something that can be assigned to: a variable, an array's element or a field. */
interface Reference {
  get(): AwkValue;
  set(value: AwkValue): void;
}

/** Thrown by `next` and `exit`, because they also leave the functions that are running. */
export class Jump {
  constructor(
    readonly op: string,
    readonly status: number | undefined,
  ) {}
}

/**
 * The result of a statement: a `break`, `continue` or `return` that the enclosing statements must
 * handle, or undefined if execution continues normally.
 */
type Flow = { readonly op: string; readonly value: AwkValue } | undefined;

const MAX_DEPTH = 600;
/** awk's exit code after any error. */
const EXIT_ERROR = 2;

/** The units of work for one node of the program, and for one element that `split` creates. */
const UNITS = { node: 2, element: 4 };
/** How many characters are one unit of work when they are copied, and when they are searched. */
const CHARS_PER_UNIT = { copied: 16, scanned: 4 };

/** A conversion of printf, such as `%-5s`, or `%%`. The letter `l` is only a length modifier. */
const CONVERSION = /%[^a-km-z%]*./gi;
/** The parts of a conversion that each take an argument: a `*`, and the final letter. */
const ARGUMENT_TYPE = /\*|[^%]$/g;
/** In the replacement of `sub`: `&` is the match, and `\&` and `\\` are literal. */
const REPLACEMENT_SPECIAL = /\\[\\&]|&/g;

export class AwkInterpreter {
  /** `$0` (the whole record) at index 0, followed by the fields `$1`, `$2` and so on. */
  fields: AwkValue[] = [''];
  /** The records that are still to be read, in reverse order. */
  unread: string[] = [];
  readonly globals = new Map<string, Variable>();
  private locals = new Map<string, Variable>();
  private readonly patterns = new Map<string, ReturnType<typeof compilePattern>>();
  private depth = 0;

  constructor(
    private readonly io: FilterIo,
    private readonly functions: AwkProgram['functions'],
  ) {}

  getVariable(name: string): Variable {
    const known = this.locals.get(name) ?? this.globals.get(name);
    const variable = known ?? { value: null, elements: new Map() };
    if (known === undefined) this.globals.set(name, variable);
    return variable;
  }

  getText(name: string): string {
    return toText(this.getVariable(name).value);
  }

  /**
   * Reads the next record into `target`, by default `$0`. Returns false at the end of the input.
   */
  readRecord(target = RECORD): boolean {
    const input = this.unread.pop();
    if (input === undefined) return false;
    for (const counter of [this.getVariable('NR'), this.getVariable('FNR')])
      counter.value = toNumber(counter.value) + 1;
    this.getReference(target).set({ input });
    return true;
  }

  execute(node: AwkNode): Flow {
    return this.withDepthLimit(() => this.runStatement(node));
  }

  evaluate(node: AwkNode): AwkValue {
    const value = this.withDepthLimit(() => this.compute(node));
    const length = typeof value === 'number' ? 0 : toText(value).length;
    checkLength(length);
    this.io.charge(length / CHARS_PER_UNIT.copied);
    return value;
  }

  /**
   * Splits `text` into fields. A separator of one character is literal unless `isPattern` is set,
   * except that a single space splits at any run of whitespace.
   */
  split(text: string, separator: string, isPattern = separator.length > 1): string[] {
    this.io.charge(text.length / CHARS_PER_UNIT.scanned);
    if (text === '') return [];
    if (!isPattern)
      return separator === ' ' ? (text.match(/[^ \t\n]+/g) ?? []) : text.split(separator);
    const parts: string[] = [];
    let partStart = 0;
    for (const [from, to] of listMatches(this.compile(separator), text, this.io.charge)) {
      // An empty match separates nothing.
      if (to === from) continue;
      parts.push(text.slice(partStart, from));
      partStart = to;
    }
    return [...parts, text.slice(partStart)];
  }

  private withDepthLimit<T>(action: () => T): T {
    this.io.charge(UNITS.node);
    if (++this.depth > MAX_DEPTH) throw new LimitError('calls that are nested too deeply');
    try {
      return action();
    } finally {
      this.depth -= 1;
    }
  }

  private runStatement(node: AwkNode): Flow {
    const { op, args } = node;
    const [first = NOTHING, second = NOTHING, third = NOTHING] = args;
    switch (op) {
      case 'block':
        for (const statement of args) {
          const flow = this.execute(statement);
          if (flow) return flow;
        }
        break;
      case 'if':
        return this.execute(isTrue(this.evaluate(first)) ? second : third);
      case 'for':
      case 'forIn':
        for (const _ of this.listIterations(node)) {
          const flow = this.execute(args.at(-1) ?? NOTHING);
          if (flow?.op === 'break') break;
          if (flow?.op === 'return') return flow;
        }
        break;
      case 'break':
      case 'continue':
      case 'return':
        return { op, value: this.evaluate(first) };
      case 'next':
      case 'exit':
        throw new Jump(op, args.length === 0 ? undefined : toNumber(this.evaluate(first)));
      case 'delete':
        if (first.op === 'element')
          this.getVariable(first.text).elements.delete(this.join(first.args, 'SUBSEP'));
        else this.getVariable(first.text).elements.clear();
        break;
      case 'print':
      case 'printf':
        this.print(node);
        break;
      default:
        this.evaluate(node);
    }
    return undefined;
  }

  /** Yields each time that a loop's body is to run. */
  private *listIterations({ op, text, args }: AwkNode): Generator<void> {
    if (op === 'forIn') {
      const [variable = NOTHING, array = NOTHING] = args;
      const keys = [...this.getVariable(array.text).elements.keys()];
      this.io.charge(keys.length);
      for (const key of keys) {
        this.getReference(variable).set(key);
        yield;
      }
      return;
    }
    const [start = NOTHING, condition = NOTHING, step = NOTHING] = args;
    if (text === 'do') yield;
    for (this.evaluate(start); isTrue(this.evaluate(condition)); this.evaluate(step)) yield;
  }

  private print({ op, text: redirection, args: [target = NOTHING, ...values] }: AwkNode): void {
    const { io } = this;
    const text =
      op === 'printf'
        ? this.format(values)
        : this.join(values.length === 0 ? [RECORD] : values, 'OFS') + this.getText('ORS');
    const file = redirection ? toText(this.evaluate(target)) : '/dev/stdout';
    if (file === '/dev/stdout') io.out(text);
    else if (file === '/dev/stderr') io.err(text);
    else {
      // `>` truncates the file only on the first write. Later writes append until `close` is
      // called.
      const isOpen = io.memory[`open ${file}`] === 1;
      io.writeFile(file, text, redirection === '>>' || isOpen);
      io.memory[`open ${file}`] = 1;
    }
  }

  private join(nodes: readonly AwkNode[], separator: 'OFS' | 'SUBSEP'): string {
    checkLength(nodes.length * this.getText(separator).length);
    return nodes.map((node) => toText(this.evaluate(node))).join(this.getText(separator));
  }

  private format(nodes: readonly AwkNode[]): string {
    const [first = null, ...values] = nodes.map((node) => this.evaluate(node));
    const format = toText(first);
    const types = [...format.matchAll(CONVERSION)].flatMap(
      ([conversion]) => conversion.match(ARGUMENT_TYPE) ?? [],
    );
    const args = types.map((type, i) => {
      const value = values[i];
      if (value === undefined)
        throw new CommandError(
          `run time error: not enough arguments passed to printf("${format}")`,
          EXIT_ERROR,
        );
      if (type === 'c' && isNumeric(value)) return String.fromCharCode(toNumber(value));
      return type === 's' || type === 'c' ? toText(value) : `${toNumber(value)}`;
    });
    // The parser has already decoded the string's escapes, so backslashes are doubled to keep
    // `formatPrintf` from decoding them again.
    return formatPrintf(format.replaceAll('\\', '\\\\'), args, () => {});
  }

  private compute(node: AwkNode): AwkValue {
    const { op, text, args } = node;
    const [first = NOTHING, second = NOTHING, third = NOTHING] = args;
    const test = (operand: AwkNode) => isTrue(this.evaluate(operand));
    switch (op) {
      case 'block':
        return null;
      case 'number':
        return Number(text);
      case 'string':
        return text;
      case 'variable':
      case 'element':
      case '$':
        return this.getReference(node).get();
      case 'group':
        return args.length === 1 ? this.evaluate(first) : this.join(args, 'SUBSEP');
      case 'assign':
      case 'postfix': {
        const target = this.getReference(first);
        const operand = this.evaluate(second);
        const old = target.get();
        const value = text === '' ? operand : applyOperator(text, old, operand);
        target.set(value);
        return op === 'postfix' ? toNumber(old) : value;
      }
      case '?':
        return this.evaluate(test(first) ? second : third);
      case '!':
        return Number(!test(first));
      case '&&':
        return Number(test(first) && test(second));
      case '||':
        return Number(test(first) || test(second));
      case 'in':
        return Number(this.getVariable(second.text).elements.has(toText(this.evaluate(first))));
      case 'regex':
        // A regular expression on its own is short for `$0 ~ /pattern/`.
        return this.compute({ op: '~', text, args: [RECORD, node] });
      case '~':
      case '!~': {
        const pattern = this.compile(this.getPatternSource(second));
        const isMatch = hasMatch(pattern, toText(this.evaluate(first)), this.io.charge);
        return Number(op === '~' ? isMatch : !isMatch);
      }
      case 'getline':
        return Number(this.readRecord(first));
      case 'call':
        return this.call(node);
      default:
        return applyOperator(op, this.evaluate(first), this.evaluate(second));
    }
  }

  private getReference({ op, text, args }: AwkNode): Reference {
    if (op === '$') {
      const index = Math.trunc(toNumber(this.evaluate(args[0] ?? NOTHING)));
      if (index < 0)
        throw new CommandError(`run time error: negative field index $${index}`, EXIT_ERROR);
      return { get: () => this.fields[index] ?? '', set: (value) => this.setField(index, value) };
    }
    if (text === 'NF')
      return {
        get: () => this.fields.length - 1,
        set: (value) => this.rebuildRecord(toNumber(value)),
      };
    const variable = this.getVariable(text);
    if (op !== 'element')
      return { get: () => variable.value, set: (value) => Object.assign(variable, { value }) };
    const { elements } = variable;
    const key = this.join(args, 'SUBSEP');
    // In awk, mentioning an element creates it.
    if (!elements.has(key)) elements.set(key, null);
    return { get: () => elements.get(key) ?? null, set: (value) => elements.set(key, value) };
  }

  /** Setting a field rebuilds `$0`, and setting `$0` splits it into fields again. */
  private setField(index: number, value: AwkValue): void {
    if (index > 0) {
      this.fields[index] = value;
      this.rebuildRecord(Math.max(index, this.fields.length - 1));
    } else
      this.fields = [
        value,
        ...this.split(toText(value), this.getText('FS')).map((input) => ({ input })),
      ];
  }

  private rebuildRecord(count: number): void {
    if (count > LIMITS.fields) throw new LimitError(`more than ${LIMITS.fields} fields`);
    const fields = Array.from({ length: count }, (_, i) => this.fields[i + 1] ?? '');
    checkLength(fields.length * this.getText('OFS').length);
    const input = fields.map(toText).join(this.getText('OFS'));
    this.io.charge(fields.length + input.length / CHARS_PER_UNIT.copied);
    this.fields = [{ input }, ...fields];
  }

  private getPatternSource(node: AwkNode): string {
    return node.op === 'regex' ? node.text : toText(this.evaluate(node));
  }

  private compile(source: string): ReturnType<typeof compilePattern> {
    const [isExtended, isAwk] = [true, true];
    const steps =
      this.patterns.get(source) ??
      compilePattern(translateRegexp(source, isExtended, isAwk), this.io.charge);
    this.patterns.set(source, steps);
    return steps;
  }

  private call(node: AwkNode): AwkValue {
    const definition = this.functions.get(node.text);
    if (definition === undefined) return this.callBuiltin(node);
    const { locals } = this;
    this.locals = new Map(
      definition.names.map((name, i) => {
        const arg = node.args[i] ?? NOTHING;
        // Arrays are passed by reference, and scalars by value.
        const elements = arg.op === 'variable' ? this.getVariable(arg.text).elements : new Map();
        return [name, { value: this.evaluate(arg), elements }];
      }),
    );
    try {
      return this.execute(definition.body)?.value ?? null;
    } finally {
      this.locals = locals;
    }
  }

  private callBuiltin({ text: name, args }: AwkNode): AwkValue {
    const [first = RECORD, second = NOTHING, third] = args;
    const getText = (node: AwkNode) => toText(this.evaluate(node));
    const getInteger = (node: AwkNode) => Math.trunc(toNumber(this.evaluate(node)));
    switch (name) {
      case 'length': {
        const elementCount =
          first.op === 'variable' ? this.getVariable(first.text).elements.size : 0;
        return elementCount > 0 ? elementCount : getText(first).length;
      }
      case 'substr': {
        const text = getText(first);
        const start = Math.max(0, getInteger(second) - 1);
        const end = third === undefined ? text.length : start + Math.max(0, getInteger(third));
        return text.slice(start, end);
      }
      case 'index':
        return getText(first).indexOf(getText(second)) + 1;
      case 'tolower':
        return getText(first).toLowerCase();
      case 'toupper':
        return getText(first).toUpperCase();
      case 'int':
        return getInteger(first);
      case 'sqrt':
        return Math.sqrt(toNumber(this.evaluate(first)));
      case 'sprintf':
        return this.format(args);
      case 'split': {
        const separator = third ? this.getPatternSource(third) : this.getText('FS');
        const isPattern = third?.op === 'regex' || separator.length > 1;
        const parts = this.split(getText(first), separator, isPattern);
        const { elements } = this.getVariable(second.text);
        this.io.charge(parts.length * UNITS.element);
        elements.clear();
        for (const [i, input] of parts.entries()) elements.set(`${i + 1}`, { input });
        return parts.length;
      }
      case 'match': {
        if (third) throw new UnsimulatedError('match with an array in awk');
        const pattern = this.compile(this.getPatternSource(second));
        const [match] = listMatches(pattern, getText(first), this.io.charge);
        const position = match ? match[0] + 1 : 0;
        this.getVariable('RSTART').value = position;
        this.getVariable('RLENGTH').value = match ? match[1] - match[0] : -1;
        return position;
      }
      case 'sub':
      case 'gsub':
        return this.substitute(
          this.getPatternSource(first),
          getText(second),
          this.getReference(third ?? RECORD),
          name === 'gsub',
        );
      case 'close':
        delete this.io.memory[`open ${getText(first)}`];
        return 0;
      case 'fflush':
        return 0;
      default:
        throw new CommandError(`function ${name} never defined`, EXIT_ERROR);
    }
  }

  private substitute(
    source: string,
    replacement: string,
    target: Reference,
    isGlobal: boolean,
  ): number {
    const text = toText(target.get());
    let result = '';
    let copiedUpTo = 0;
    let count = 0;
    for (const [from, to] of listMatches(this.compile(source), text, this.io.charge)) {
      this.io.charge((replacement.length * (1 + to - from)) / CHARS_PER_UNIT.scanned);
      result += text.slice(copiedUpTo, from);
      result += replacement.replace(REPLACEMENT_SPECIAL, (special) =>
        special === '&' ? text.slice(from, to) : special.slice(1),
      );
      checkLength(result.length);
      copiedUpTo = to;
      count += 1;
      if (!isGlobal) break;
    }
    if (count > 0) target.set(result + text.slice(copiedUpTo));
    return count;
  }
}
