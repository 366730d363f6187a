/** Quotes words for a shell, and handles what guides and word processors add to a copied command. */

const PROGRAM = String.raw`(?:sudo|export|k|(?:\S*/)?(?:kubectl|etcd[cu]tl)|[A-Z_]+=\S*)(?:\s|$)`;
/** `$`, or before a known program also `%`, `root@host:~#`, `[root@host ~]#` or `controlplane $`. */
const PROMPT = new RegExp(
  String.raw`^\s*(?:\$[^\S\n]+|(?:[%❯]|(?:\[[^\]\n]{1,80}\]|[\w.-]+[@:][\w.:~/-]*) ?[$#%]|[\w.-]+ ?\$)[^\S\n]+(?=${PROGRAM}))`,
);
const ROOT_PROMPT = new RegExp(String.raw`^[^\S\n]*#[^\S\n]+(?=${PROGRAM})`);

/**
 * Removes the prompt before a command. `# ` is root's prompt only if the text would otherwise be
 * nothing but comments, so a command that is commented out in a script does not run.
 */
export function removePrompt(text: string): string {
  return removeRootPrompts(text).replace(PROMPT, '');
}

/** Applies the rule for `# ` to every line of a text. */
export function removeRootPrompts(text: string): string {
  const lines = text.split('\n');
  const hasCommand = lines.some(
    (line, i) => !/^\s*(?:#|$)/.test(line) && !lines[i - 1]?.trimEnd().endsWith('\\'),
  );
  return hasCommand ? text : lines.map((line) => line.replace(ROOT_PROMPT, '')).join('\n');
}

/** Returns the line that names a command of several lines. A `{` or `(` by itself names nothing. */
export function getFirstLine(command: string): string {
  const lines = command.trim().split('\n');
  const first = lines.find((line) => !/^\s*[{(]?\s*$/.test(line));
  return first?.trimStart() ?? command.trim();
}

const QUOTED_OR_COMMENT = /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<=^|[\s;|&])#[^\n]*|#/gs;

/** Removes comments, and escapes a `#` inside a word, where it starts none (POSIX shell, 2.3). */
export function removeComments(line: string): string {
  return line.replace(QUOTED_OR_COMMENT, (text: string, offset: number) => {
    if (!text.startsWith('#')) return text;
    return /[^\s;|&]/.test(line.charAt(offset - 1)) ? '\\#' : '';
  });
}

export interface TypographyProblem {
  readonly problem: string;
  readonly fix: string;
}

/**
 * Finds an unquoted typographic dash before a flag, or a curly quotation mark. Neither is replaced,
 * because a shell passes both on as ordinary characters.
 */
export function findTypographyProblem(line: string): TypographyProblem | null {
  const unquoted = removeComments(line).replace(QUOTED_OR_COMMENT, '_');
  const [, dash, name = ''] =
    /(?<=^|\s)(-?[\u2010-\u2015\u2212]{1,2}-?)([a-zA-Z][\w-]*|(?=\s))/.exec(unquoted) ?? [];
  if (dash !== undefined)
    return {
      problem: `${dash}${name} has a typographic dash, so it is not read as a flag`,
      fix: `write ${name.length === 1 ? '-' : '--'}${name}`,
    };
  const [quote] = /(?<=^|[\s=])[“”„‘’]/.exec(unquoted) ?? [];
  if (quote === undefined) return null;
  return {
    problem: `${quote} is a curly quotation mark, which a shell takes as part of the text`,
    fix: `write straight ones: ${/[‘’]/.test(quote) ? "'" : '"'}`,
  };
}

/** The remark to show after the output of a line that has run: one line, or none. */
export function getTypographyRemarks(line: string): string[] {
  const found = findTypographyProblem(line);
  return found === null ? [] : [`Orrery: ${found.problem}; ${found.fix}`];
}

export const quoteForShell = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Quotes a word that bash or zsh would split or expand. zsh also expands a leading `=`. */
export function quoteIfSpecial(word: string): string {
  return /^(?!=)[\w./:=,@%+-]+$/.test(word) ? word : quoteForShell(word);
}
