/** Splits a Go program's arguments into flags and operands, as spf13/pflag or Go's `flag` does. */

export interface FlagDefinition {
  /** The long name. */
  readonly name: string;
  /**
   * The flag's value when none is given, such as `true`. If this is set, an explicit value must be
   * written as `--flag=value`.
   */
  readonly implied?: string | undefined;
}

export interface FlagSyntax<Flag> {
  find(name: string, isShorthand: boolean): Flag | undefined;
  /** Parses like Go's `flag` package, which has no shorthands and stops at the first operand. */
  readonly isGoFlag?: boolean;
}

export type Argument<Flag> =
  | { readonly kind: 'flag'; readonly flag: Flag; readonly value: string }
  /** The kind `rest` is for the words after `--`, or after the first operand with `isGoFlag`. */
  | { readonly kind: 'operand' | 'rest'; readonly word: string }
  | {
      readonly kind: 'unknown' | 'incomplete';
      readonly word: string;
      readonly name: string;
      /** The parser's message, without the program's prefix. */
      readonly error: string;
    };

/** A flag as it was typed. */
interface FlagWord {
  readonly name: string;
  readonly isShorthand: boolean;
  readonly hasEquals: boolean;
  /** The text after the `=`, or after a shorthand's letter. */
  readonly tail: string;
  /** The flag as it is written in error messages. */
  readonly mention: string;
}

function splitFlagWord(word: string, isGoFlag: boolean): FlagWord {
  const isShorthand = !isGoFlag && !word.startsWith('--');
  // Both patterns capture the name, an optional `=`, and the rest of the word.
  const pattern = isShorthand ? /^-(.)(=)?(.*)$/s : /^--?([^=]*)(=)?(.*)$/s;
  const [, name = '', equals, tail = ''] = pattern.exec(word) ?? [];
  const dashes = isGoFlag ? '-' : '--';
  const mention = isShorthand ? `'${name}' in ${word}` : dashes + name;
  return { name, isShorthand, hasEquals: equals !== undefined, tail, mention };
}

function describeUnknownFlag(word: string, flagWord: FlagWord, isGoFlag: boolean): string {
  const { isShorthand, mention } = flagWord;
  if (/^--[-=]/.test(word)) return `bad flag syntax: ${word}`;
  if (isGoFlag) return `flag provided but not defined: ${mention}`;
  return isShorthand ? `unknown shorthand flag: ${mention}` : `unknown flag: ${mention}`;
}

/**
 * Yields each flag and operand in `words`. Parsing continues after an error, so that a caller can
 * leave unknown flags to a subcommand.
 */
export function* readArguments<Flag extends FlagDefinition>(
  words: readonly string[],
  { find, isGoFlag = false }: FlagSyntax<Flag>,
): Generator<Argument<Flag>> {
  // Reversed, so that `pop` takes the next word.
  const queue = words.toReversed();
  for (let word = queue.pop(); word !== undefined && word !== '--'; word = queue.pop()) {
    // A lone `-` is an operand.
    if (!/^-./s.test(word)) {
      yield { kind: 'operand', word };
      if (isGoFlag) break;
      continue;
    }
    const flagWord = splitFlagWord(word, isGoFlag);
    const { name, isShorthand, hasEquals, tail, mention } = flagWord;
    const flag = find(name, isShorthand);
    if (flag === undefined) {
      yield { kind: 'unknown', word, name, error: describeUnknownFlag(word, flagWord, isGoFlag) };
      continue;
    }
    let value: string | undefined;
    if (hasEquals) value = tail;
    else if (flag.implied === undefined) value = tail || queue.pop();
    else {
      value = flag.implied;
      // `-Aw` is two switches, so `-w` is read next.
      if (tail !== '') queue.push(`-${tail}`);
    }
    yield value === undefined
      ? { kind: 'incomplete', word, name, error: `flag needs an argument: ${mention}` }
      : { kind: 'flag', flag, value };
  }
  for (const word of queue.reverse()) yield { kind: 'rest', word };
}
