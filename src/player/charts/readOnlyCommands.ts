/** Recognizes shell commands that change nothing, which get no marker on the charts. */

const KUBECTL_READ = /^(kubectl|k)( -n \S+)? (get|describe|logs|top|explain|events|auth)\b/;
/** Programs that only wait, or print what they read. */
const READ_ONLY_PROGRAM = /^(sleep|ls|cat|grep|head|tail|sort|uniq|wc|cut|tr|awk|jq|base64)\b/;
const QUOTED_TEXT = /'[^']*'|"[^"]*"/g;
/** A redirection, a background job or a list, whose effect is not examined. */
const OTHER_OPERATOR = /[;&>]/;

/** Whether each line, and each stage of a pipeline, is known to only read. */
export function isReadOnlyCommand(command: string): boolean {
  const unquoted = command.replace(QUOTED_TEXT, '_').replaceAll('\\\n', ' ');
  if (OTHER_OPERATOR.test(unquoted)) return false;
  return unquoted
    .split(/[|\n]/)
    .map((stage) => stage.trim())
    .every((stage) => stage === '' || KUBECTL_READ.test(stage) || READ_ONLY_PROGRAM.test(stage));
}
