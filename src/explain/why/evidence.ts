/**
 * Builds evidence: a command that the user can run to confirm a finding, together with a text that
 * its output contains. Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { quoteForShell } from '../../sim/base/text/commandLine';
import type { KubeObject } from '../../sim/kube/api/types';
import type { CandidateState } from '../../sim/kube/client/leaderElection';
import type { Scope } from './scope';
import type { Evidence } from './types';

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

/** Shows that the API is down. Each of kubectl's errors for that names the server. */
export const FAILING_KUBECTL: Evidence = { command: 'kubectl get nodes', shows: 'server' };

/** Shows when a kubelet, a scheduler or a controller manager last renewed its Lease. */
export function showHeartbeat(scope: Scope, entity: string): Evidence | undefined {
  if (scope.kube === null) return undefined;
  const election = scope.getState<Partial<CandidateState>>(entity)?.election;
  const key = entity.startsWith('kubelet/')
    ? `kube-node-lease/${entity.slice('kubelet/'.length)}`
    : `kube-system/${election?.name}`;
  const lease = scope.run.get(`lease/${key}`);
  return lease && showObject('get', lease, 'renewTime', '-o yaml');
}
