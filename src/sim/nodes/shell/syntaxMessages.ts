/** Formats a syntax error with the wording of Bash, dash or BusyBox's ash. */

import type { Dialect, SyntaxProblem } from './syntax';

/** dash and ash quote an operator or a keyword, and name any other token by its kind. */
function nameToken(token: string): string {
  if (token === 'newline') return token;
  if (token.startsWith('<') || token.startsWith('>')) return 'redirection';
  return /^(\W+|if|then|elif|else|fi|for|while|until|do|done|case|esac|in)$/.test(token)
    ? `"${token}"`
    : 'word';
}

/** The message of each shell for a syntax error, without the shell's name. */
export function formatSyntaxProblem({ token, expected }: SyntaxProblem, dialect: Dialect): string {
  const isQuote = token === null && /^["'`]$/.test(expected ?? '');
  if (dialect === 'bash') {
    if (token !== null) return `syntax error near unexpected token \`${token}'`;
    return isQuote
      ? `unexpected EOF while looking for matching \`${expected}'`
      : 'syntax error: unexpected end of file';
  }
  const isDash = dialect === 'dash';
  if (isQuote)
    return isDash
      ? 'Syntax error: Unterminated quoted string'
      : 'syntax error: unterminated quoted string';
  if (token === 'for ((')
    return isDash ? 'Syntax error: Bad for loop variable' : 'syntax error: bad for loop variable';
  const found = token === null ? 'end of file' : nameToken(token);
  const hint = expected === null ? '' : ` (expecting "${expected}")`;
  return isDash
    ? `Syntax error: ${found} unexpected${hint}`
    : `syntax error: unexpected ${found}${hint}`;
}
