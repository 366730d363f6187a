/** The syntax tree that the interpreter runs. It is plain data, unlike the parser's. */

export type WordPart = { readonly isQuoted: boolean } & (
  | { readonly kind: 'text'; readonly text: string }
  | {
      readonly kind: 'parameter';
      readonly name: string;
      /** As written, such as `:-` or `##`. `length` is `${#name}`, and `invalid` is an error. */
      readonly operator?: string;
      readonly operands?: readonly Word[];
      readonly index?: Word | '@' | '*';
      /** `${!name}`, or the keys in `${!name[@]}`. */
      readonly isIndirect?: boolean;
    }
  /** With `isFile` it is `<(...)`, which expands to a path. */
  | { readonly kind: 'command'; readonly body: Node; readonly isFile?: boolean }
  | { readonly kind: 'arithmetic'; readonly expression: Word }
  | { readonly kind: 'unsupported'; readonly what: string }
);

export type Word = readonly WordPart[];

export interface Redirect {
  readonly fd: number;
  /** `<<` stands for here-documents and here-strings, whose text is the target. */
  readonly operator: '>' | '>>' | '<' | '>&' | '<<';
  readonly target: Word;
}

export interface Assignment {
  readonly name: string;
  readonly value: Word;
}

/** `a=(x y)`, `a+=([k]=x)` or `a[k]=x`. */
export interface ArrayAssignment {
  readonly kind: 'array';
  readonly name: string;
  readonly keepsOthers: boolean;
  readonly elements: readonly { readonly index?: Word; readonly value: Word }[];
}

export interface SimpleCommand {
  readonly kind: 'simple';
  readonly line: number;
  readonly assignments: readonly Assignment[];
  readonly words: readonly Word[];
  readonly redirects: readonly Redirect[];
}

export interface CaseItem {
  readonly patterns: readonly Word[];
  readonly body: Node;
}

export interface SyntaxProblem {
  /** The unexpected token, or null at the end of the text. */
  readonly token: string | null;
  /** What the text lacks at its end, such as `fi` or a quotation mark. */
  readonly expected: string | null;
  readonly line: number;
}

export type Node =
  | SimpleCommand
  | ArrayAssignment
  | { readonly kind: 'list' | 'pipeline'; readonly items: readonly Node[] }
  | {
      readonly kind: 'andOr';
      readonly items: readonly Node[];
      readonly operators: readonly ('&&' | '||')[];
    }
  | { readonly kind: 'not' | 'subshell'; readonly body: Node }
  | { readonly kind: 'background'; readonly body: Node; readonly text: string }
  | { readonly kind: 'if'; readonly condition: Node; readonly body: Node; readonly otherwise: Node }
  | { readonly kind: 'while'; readonly condition: Node; readonly body: Node; readonly update: Node }
  | {
      readonly kind: 'for';
      readonly name: string;
      readonly words: readonly Word[];
      readonly body: Node;
    }
  | { readonly kind: 'case'; readonly word: Word; readonly items: readonly CaseItem[] }
  | { readonly kind: 'function'; readonly name: string; readonly body: Node }
  | { readonly kind: 'redirected'; readonly body: Node; readonly redirects: readonly Redirect[] }
  | { readonly kind: 'arithmetic'; readonly expression: Word }
  /** One test of `[[ ]]`. */
  | { readonly kind: 'test'; readonly operator: string; readonly operands: readonly Word[] }
  | { readonly kind: 'unsupported'; readonly what: string }
  | { readonly kind: 'syntaxError'; readonly problem: SyntaxProblem };

/** BusyBox's shell, Debian's `sh`, or Bash. */
export type Dialect = 'ash' | 'dash' | 'bash';

export const createText = (text: string, isQuoted = true): WordPart => ({
  kind: 'text',
  text,
  isQuoted,
});

/** A command with these exact arguments. */
export function createCommand(argv: readonly string[], line = 1): SimpleCommand {
  const words = argv.map((text) => [createText(text)]);
  return { kind: 'simple', line, assignments: [], words, redirects: [] };
}

/** The text of a part without quotes, and otherwise ''. */
export const getLiteral = (part: WordPart | undefined) =>
  part?.kind === 'text' && !part.isQuoted ? part.text : '';
