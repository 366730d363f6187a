/** Recognizes shell commands that change nothing, which Why? never suspects and the charts do not mark. */

import { removeComments } from '../../sim/base/text/commandLine';

const KUBECTL_READ = /^(kubectl|k)( -n \S+)? (get|describe|logs|top|explain|events|auth)\b/;
/** Programs that only wait, or print what they read. */
const READ_ONLY_PROGRAM =
  /^(sleep|ls|cat|tac|less|more|[ef]?grep|head|tail|uniq|wc|cut|tr|rev|fold|nl|column|awk|jq|base64)\b/;
/** `sed` without an option that edits a file in place, such as `-i`, `-Ei` or `--in-place`. */
const READ_ONLY_SED = /^sed\b(?!.*\s(-[a-zA-Z]*i|--in-place))/;
/** `sort` without `-o`, which writes a file. */
const READ_ONLY_SORT = /^sort\b(?!.*\s(-[a-zA-Z]*o|--output))/;
const READ_ONLY_STAGES = [KUBECTL_READ, READ_ONLY_PROGRAM, READ_ONLY_SED, READ_ONLY_SORT];
const QUOTED_TEXT = /'[^']*'|"[^"]*"/g;
/** A redirection, a background job, a list or a command substitution, whose effect is not examined. */
const OTHER_OPERATOR = /[;&>`]|\$\(/;

/** Whether each line, and each stage of a pipeline, is known to only read. */
export function isReadOnlyCommand(command: string): boolean {
  const unquoted = removeComments(command).replace(QUOTED_TEXT, '_').replaceAll('\\\n', ' ');
  if (OTHER_OPERATOR.test(unquoted)) return false;
  return unquoted
    .split(/[|\n]/)
    .map((stage) => stage.trim())
    .every((stage) => stage === '' || READ_ONLY_STAGES.some((pattern) => pattern.test(stage)));
}
