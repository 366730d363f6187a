/** Recognizes and shows etcdctl command lines without loading their parser. */

import { removePrompt } from '../../../base/text/commandLine';

const PROGRAM_LINE_PATTERN =
  /^(?:(?:sudo|env|-u +\w+|-[EHi]+|--preserve-env|\w+=\S*|\\)\s+)*(?:\S*\/)?etcd[cu]tl\b/;
const VARIABLE_LINE_PATTERN = /^(?:export\s|unset\s|\w+=)/;

/** Whether a line runs etcdctl or etcdutl by name, or sets a variable for them. */
export function isEtcdCommandLine(line: string): boolean {
  return (
    PROGRAM_LINE_PATTERN.test(line) ||
    (VARIABLE_LINE_PATTERN.test(line) && /etcd|:2379/i.test(line))
  );
}

/** Returns the line as a terminal would show it. An action may leave out the leading `etcdctl`. */
export function withProgramName(text: string): string {
  const command = removePrompt(text);
  return PROGRAM_LINE_PATTERN.test(command) ||
    VARIABLE_LINE_PATTERN.test(command) ||
    command.startsWith('#')
    ? command
    : `etcdctl ${command}`;
}

/** Whether a shell line names etcd's tools anywhere but in kubectl's arguments. */
export function runsEtcdctl(line: string): boolean {
  return /etcd[cu]tl/.test(line.replace(/\b(kubectl|k) ('[^']*'|"[^"`(]*"|[^\n;&|`(])*/g, ''));
}

/** kubernetes.io, "Operating etcd clusters for Kubernetes", Restoring an etcd cluster. */
export const RESTART_REMARK =
  'Orrery: restart every API server once etcd runs on the restored data. Without --bump-revision and --mark-compacted their watch caches do not notice the restore, so lists keep showing the state from before it';

/**
 * Commands that request a change. A transaction counts only if the branch that it took has a write.
 */
const WRITE_COMMANDS =
  /^(put|del|compact|defrag|lock|elect (?!--listen)|move-leader|lease (grant|revoke|keep-alive)|member (add|remove|promote)|alarm disarm|snapshot restore|auth (en|dis)able|(user|role) (add|delete|grant|revoke))/;

/** `label` is that of the parsed call, and `text` the output of its success. */
export function hasWritten(label: string, text: string): boolean {
  if (label.startsWith('txn')) return /^(OK|[1-9]\d*)$/m.test(text);
  return WRITE_COMMANDS.test(label) && !(label.startsWith('del') && text.split('\n')[0] === '0');
}
