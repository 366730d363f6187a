/** Builds the real commands that show a finding. */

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

/** A kubectl command about an object. `shows` is a text that its output contains. */
export function showObject(
  verb: 'get' | 'describe' | 'logs',
  { kind, metadata }: KubeObject,
  shows: string,
  flags = '',
): Evidence {
  const name = quoteIfNeeded(metadata.name);
  const target = verb === 'logs' ? name : `${kind.toLowerCase()} ${name}`;
  const command = `kubectl ${verb} ${target}${formatNamespaceFlag(metadata.namespace)} ${flags}`;
  return { command: command.trim(), shows };
}

/** Returns the line to type on any machine. */
export function formatEvidence({ command, node }: Evidence): string {
  if (node === undefined) return command;
  return `ssh ${node} ${/[|'"$]/.test(command) ? quoteForShell(command) : command}`;
}
