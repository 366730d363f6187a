/**
 * Builds evidence: a command that the user can run to confirm a finding, together with a text that
 * its output contains. Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import type { Evidence } from '../../explain/why/types';
import type { KubeObject } from '../../sim/kube/types';
import { quoteForShell } from '../../sim/text/commandLine';

export const quoteIfNeeded = (word: string): string =>
  /^[\w./:@-]+$/.test(word) ? word : quoteForShell(word);

export function formatObjectName({ kind, metadata }: KubeObject): string {
  return `${kind.toLowerCase()}/${metadata.name}`;
}

export function formatNamespaceFlag(namespace = 'default'): string {
  return namespace === 'default' ? '' : ` -n ${namespace}`;
}

/**
 * Returns a kubectl command about an object as evidence. `shows` is a text that its output
 * contains.
 */
export function showObject(
  verb: 'get' | 'describe' | 'logs' | 'top',
  { kind, metadata }: KubeObject,
  shows: string,
  flags = '',
): Evidence {
  const name = quoteIfNeeded(metadata.name);
  const target = verb === 'logs' ? name : `${kind.toLowerCase()} ${name}`;
  const command = `kubectl ${verb} ${target}${formatNamespaceFlag(metadata.namespace)} ${flags}`;
  return { command: command.trim(), shows };
}

/** Returns the command line to type, wrapped in `ssh` if it must run on a particular machine. */
export function formatEvidence({ command, node }: Evidence): string {
  if (node === undefined) return command;
  return `ssh ${node} ${/[|'"$]/.test(command) ? quoteForShell(command) : command}`;
}
