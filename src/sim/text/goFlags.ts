/** Splits a Go program's arguments into flags and operands, as spf13/pflag or Go's `flag` does. */

export interface FlagDefinition {
  /** The long name. */
  readonly name: string;
  /** Its value when it stands alone. Such a flag takes another only after `=`. */
  readonly implied?: string | undefined;
}

export interface FlagSyntax<Flag> {
  find(name: string, isShorthand: boolean): Flag | undefined;
  /** Go's own package has no shorthands, and stops at the first operand. */
  readonly isGoFlag?: boolean;
}

export type Argument<Flag> =
  | { readonly kind: 'flag'; readonly flag: Flag; readonly value: string }
  /** `rest` follows `--`. */
  | { readonly kind: 'operand' | 'rest'; readonly word: string }
  | {
      readonly kind: 'unknown' | 'incomplete';
      readonly word: string;
      readonly name: string;
      /** The parser's message, without the program's prefix. */
      readonly error: string;
    };

/** Goes on after an error, so that a caller may leave unknown flags to a subcommand. */
export function* readArguments<Flag extends FlagDefinition>(
  words: readonly string[],
  { find, isGoFlag = false }: FlagSyntax<Flag>,
): Generator<Argument<Flag>> {
  const queue = words.toReversed();
  for (let word = queue.pop(); word !== undefined && word !== '--'; word = queue.pop()) {
    if (!/^-./s.test(word)) {
      yield { kind: 'operand', word };
      if (isGoFlag) break;
      continue;
    }
    const isShorthand = !isGoFlag && !word.startsWith('--');
    const [, name = '', equals, tail = ''] =
      (isShorthand ? /^-(.)(=)?(.*)$/s : /^--?([^=]*)(=)?(.*)$/s).exec(word) ?? [];
    const mention = isShorthand ? `'${name}' in ${word}` : `${isGoFlag ? '-' : '--'}${name}`;
    const flag = find(name, isShorthand);
    if (flag === undefined) {
      const problem = isGoFlag
        ? 'flag provided but not defined'
        : `unknown ${isShorthand ? 'shorthand ' : ''}flag`;
      const error = /^--[-=]/.test(word) ? `bad flag syntax: ${word}` : `${problem}: ${mention}`;
      yield { kind: 'unknown', word, name, error };
      continue;
    }
    // `-Aw` is two switches.
    if (flag.implied !== undefined && !equals && tail) queue.push(`-${tail}`);
    const value = equals ? tail : (flag.implied ?? (tail || queue.pop()));
    yield value === undefined
      ? { kind: 'incomplete', word, name, error: `flag needs an argument: ${mention}` }
      : { kind: 'flag', flag, value };
  }
  for (const word of queue.reverse()) yield { kind: 'rest', word };
}
