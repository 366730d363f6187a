/**
 * Finds which parts of a node (containers, logs, kubelet, manifests) the user has inspected with a
 * command line, judging by the commands that its shell has started.
 */

import type { ShownPart } from '../../clients/kubectl/types';
import { getBaseName } from '../../nodes/shell/files';
import type { StartedCommand } from '../../nodes/shell/types';
import { getNodeName } from '../tool/tool';

export function addShownParts(
  known: readonly ShownPart[],
  started: readonly StartedCommand[],
): readonly ShownPart[] {
  const parts = [...known];
  for (const command of started) {
    const node = getNodeName(command.host);
    for (const part of listParts(command))
      if (!parts.some((other) => other.node === node && other.part === part))
        parts.push({ node, part });
  }
  return parts;
}

function listParts({ argv: [path = '', ...args], cwd }: StartedCommand): ShownPart['part'][] {
  switch (getBaseName(path)) {
    case 'crictl':
      if (args.includes('ps') || args.includes('pods')) return ['containers'];
      return args.includes('logs') ? ['logs'] : [];
    case 'k':
    case 'kubectl':
      return args.includes('logs') ? ['logs'] : [];
    case 'journalctl':
      return ['kubelet', 'logs'];
    case 'service':
    case 'systemctl':
      return args.includes('status') ? ['kubelet', 'logs'] : ['kubelet'];
    // These commands are ignored, because their arguments may name paths that they do not read.
    case 'echo':
    case 'ssh':
      return [];
    default: {
      const paths = [cwd, ...args.map((arg) => (arg.startsWith('/') ? arg : `${cwd}/${arg}`))];
      if (paths.some((name) => name.startsWith('/var/log/'))) return ['logs'];
      return paths.some((name) => name.includes('/manifests')) ? ['manifests'] : [];
    }
  }
}
