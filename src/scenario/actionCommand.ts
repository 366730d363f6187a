/**
 * Converts a simulation action into the equivalent shell command, such as `etcdctl put x 1`, to
 * show the user what a click would be on a real cluster.
 */

import { type Action, getActionDefinition } from '../actions/registry';
import { findEtcdLane } from '../sim/consistency/types';
import { formatApplyFlags } from '../sim/kubectl/formatCommand';
import { quoteForShell } from '../sim/text/commandLine';
import type { Scenario } from './types';

/** Returns null for an action that no command performs, such as a power cut. */
export function getActionCommand(
  action: Action,
  { cluster }: Pick<Scenario, 'cluster'>,
): string | null {
  switch (action.do) {
    case 'kubectl':
      return action.command;
    case 'apply': {
      const { name = 'objects' } = (action.objects.at(-1)?.metadata ?? {}) as { name?: string };
      return `kubectl apply ${formatApplyFlags(action)}-f ${joinWords(`${name}.yaml`)}`;
    }
    case 'put':
      return joinWords('etcdctl', 'put', action.key, action.value);
    case 'get':
      if (action.consistency === 'leader-local') return null;
      return formatEtcdRead(action.key, action.consistency === 'serializable');
    case 'send': {
      if (action.line !== undefined) return action.line;
      const lane = cluster.lab && findEtcdLane(cluster.lab);
      if (!lane || action.option !== '' || (action.lane ?? lane.name) !== lane.name) return null;
      if (action.value !== undefined) return joinWords('etcdctl', 'put', action.key, action.value);
      return formatEtcdRead(action.key, lane.preset === 'etcd-serializable');
    }
    case 'editFile':
      if (action.moveTo === undefined) return null;
      return formatOnNode(action.node, joinWords('mv', action.path, action.moveTo));
    case 'systemctl': {
      const unit = action.verb === 'daemon-reload' ? [] : [action.unit];
      return formatOnNode(action.node, joinWords('systemctl', action.verb, ...unit));
    }
    default: {
      // The timeline labels the other actions of kubectl and etcdctl with their command lines.
      const label = getActionDefinition(action).label(action);
      return /^(kubectl|etcdctl) /.test(label) ? label : null;
    }
  }
}

function formatEtcdRead(key: string, isSerializable: boolean): string {
  return joinWords('etcdctl', 'get', key, ...(isSerializable ? ['--consistency=s'] : []));
}

/** An action on the whole control plane needs the command on each of its nodes. */
function formatOnNode(node: string, command: string): string {
  return node === 'control-plane' ? `sudo ${command}` : `ssh ${node} sudo ${command}`;
}

function joinWords(...words: readonly string[]): string {
  return words.map((word) => (/^[\w./:=-]+$/.test(word) ? word : quoteForShell(word))).join(' ');
}
