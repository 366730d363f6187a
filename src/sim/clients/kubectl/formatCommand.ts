/** Formats kubectl operations as command lines. */

import { quoteIfSpecial } from '../../base/text/commandLine';
import type { KubectlOperation, ObjectSelector } from './types';

/** The file name that errors use for standard input. */
export const STDIN = 'STDIN';

/** Formats an operation as the user would type it. */
export function formatCommandLine(operation: KubectlOperation): string {
  const { token, anonymous, user = anonymous && 'nobody', as, asGroups = [] } = operation.by ?? {};
  const groups = asGroups.map((group) => `--as-group=${group}`);
  const identity = [...listFlags({ token, user, as }), ...groups].map(quoteIfSpecial);
  return [formatOperation(operation), ...identity].join(' ');
}

function formatOperation(operation: KubectlOperation): string {
  if (operation.verb === 'shell') return '';
  if (operation.verb === 'edit') return `vi ${operation.file}`;
  return ['kubectl', ...listCommandWords(operation, undefined, quoteIfSpecial)].join(' ');
}

/**
 * The command's name, such as `set image`, and then its arguments. `names` are the objects that
 * the selector's `first` has picked. `quote` gets the words that the user is free to choose.
 */
export function listCommandWords(
  operation: KubectlOperation,
  names?: readonly string[],
  quote = (word: string): string => word,
): string[] {
  const objects = 'object' in operation ? listObjectWords(operation.object, quote, names) : [];
  switch (operation.verb) {
    case 'shell':
    case 'edit':
      return [];
    case 'apply':
      return [
        'apply',
        `${formatApplyFlags(operation)}-f`,
        operation.file === STDIN ? '-' : operation.file,
      ];
    case 'cordon':
    case 'uncordon':
      return [operation.verb, operation.node];
    case 'drain': {
      const flags = listFlags({
        'ignore-daemonsets': operation.ignoreDaemonSets,
        'delete-emptydir-data': operation.deleteEmptyDirData,
        force: operation.force,
        timeout: operation.timeout > 0 && `${operation.timeout}s`,
      });
      return ['drain', operation.node, ...flags];
    }
    case 'label':
    case 'taint':
      return [operation.verb, 'node', operation.node, ...operation.changes.map(quote)];
    case 'save':
      return ['get', ...objects, '-o', 'yaml', '>', operation.file];
    case 'replace':
      return ['replace', '-f', operation.file];
    case 'scale':
      return ['scale', ...objects, `--replicas=${operation.replicas}`];
    case 'setImage':
      return ['set image', ...objects, quote(`${operation.container}=${operation.image}`)];
    case 'rollBack':
      return [
        'rollout undo',
        ...objects,
        ...listFlags({ 'to-revision': operation.toRevision || null }),
      ];
    case 'expose': {
      const { port, type, service } = operation;
      return ['expose', ...objects, ...listFlags({ port, type, name: service })];
    }
    case 'delete': {
      const { gracePeriod, cascade } = operation;
      const flags = listFlags({ 'grace-period': gracePeriod, force: gracePeriod === 0, cascade });
      return ['delete', ...objects, ...flags];
    }
  }
}

/** Leaves out the flags that are false, null or undefined. */
function listFlags(flags: Readonly<Record<string, unknown>>): string[] {
  return Object.entries(flags)
    .filter(([, value]) => value != null && value !== false)
    .map(([name, value]) => (value === true ? `--${name}` : `--${name}=${value}`));
}

export function formatApplyFlags({
  serverSide,
  manager,
  force,
}: Pick<Extract<KubectlOperation, { verb: 'apply' }>, 'serverSide' | 'manager' | 'force'>) {
  const flags = { 'server-side': serverSide, 'field-manager': manager, 'force-conflicts': force };
  return listFlags(flags)
    .map((flag) => `${flag} `)
    .join('');
}

function listObjectWords(
  { type, name, namespace, selector, first }: ObjectSelector,
  quote: (word: string) => string,
  names: readonly string[] = name === '' ? [] : [name],
): string[] {
  const scope = namespace === 'default' ? [] : ['-n', namespace];
  const filter = selector === '' ? [] : ['-l', quote(selector)];
  if (names.length > 0) return [type, ...names, ...scope];
  if (first === null) return [type, ...(selector === '' ? ['--all'] : filter), ...scope];
  return [
    `$(kubectl get ${[type, ...filter, ...scope].join(' ')} -o name | head -${first})`,
    ...scope,
  ];
}
