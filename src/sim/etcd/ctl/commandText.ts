/** Recognizes and shows etcdctl command lines without loading their parser. */

import { removePrompt } from '../../text/commandLine';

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
