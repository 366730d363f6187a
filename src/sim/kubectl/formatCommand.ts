/** Formats kubectl operations as command lines. */

import type { KubectlOperation, ObjectSelector } from './types';

/** The file name that errors use for standard input. */
export const STDIN = 'STDIN';

/** Formats an operation as the user would type it. */
export function formatCommandLine(operation: KubectlOperation): string {
  const { token, anonymous, user = anonymous && 'nobody', as, asGroups = [] } = operation.by ?? {};
  const flags = [
    ...Object.entries({ token, user, as }),
    ...asGroups.map((group) => ['as-group', group]),
  ];
  const flagArgs = flags.flatMap(([name, value]) =>
    value === undefined ? [] : `--${name}=${value}`,
  );
  return [formatOperation(operation), ...flagArgs].join(' ');
}

function formatOperation(operation: KubectlOperation): string {
  switch (operation.verb) {
    case 'shell':
      return '';
    case 'apply':
      return `kubectl apply ${formatApplyFlags(operation)}-f ${operation.file === STDIN ? '-' : operation.file}`;
    case 'cordon':
    case 'uncordon':
      return `kubectl ${operation.verb} ${operation.node}`;
    case 'drain': {
      const flags = [
        operation.ignoreDaemonSets && 'ignore-daemonsets',
        operation.deleteEmptyDirData && 'delete-emptydir-data',
        operation.force && 'force',
        operation.timeout > 0 && `timeout=${operation.timeout}s`,
      ];
      return `kubectl drain ${operation.node}${flags.map((flag) => (flag ? ` --${flag}` : '')).join('')}`;
    }
    case 'label':
    case 'taint':
      return `kubectl ${operation.verb} node ${operation.node} ${operation.changes.join(' ')}`;
    case 'save':
      return `kubectl get ${formatObjectArgs(operation.object)} -o yaml > ${operation.file}`;
    case 'edit':
      return `vi ${operation.file}`;
    case 'replace':
      return `kubectl replace -f ${operation.file}`;
    case 'scale':
      return `kubectl scale ${formatObjectArgs(operation.object)} --replicas=${operation.replicas}`;
    case 'setImage':
      return `kubectl set image ${formatObjectArgs(operation.object)} ${operation.container}=${operation.image}`;
    case 'rollBack':
      return `kubectl rollout undo ${formatObjectArgs(operation.object)}${operation.toRevision === 0 ? '' : ` --to-revision=${operation.toRevision}`}`;
    case 'expose': {
      const flags = Object.entries({
        port: operation.port,
        type: operation.type,
        name: operation.service,
      });
      const flagArgs = flags.map(([flag, value]) => (value ? ` --${flag}=${value}` : ''));
      return `kubectl expose ${formatObjectArgs(operation.object)}${flagArgs.join('')}`;
    }
    case 'delete': {
      const { gracePeriod, cascade } = operation;
      const grace = gracePeriod === null ? '' : ` --grace-period=${gracePeriod}`;
      return `kubectl delete ${formatObjectArgs(operation.object)}${grace}${gracePeriod === 0 ? ' --force' : ''}${cascade ? ` --cascade=${cascade}` : ''}`;
    }
  }
}

export function formatApplyFlags({
  serverSide,
  manager,
  force,
}: Pick<Extract<KubectlOperation, { verb: 'apply' }>, 'serverSide' | 'manager' | 'force'>) {
  const flags = [
    serverSide && 'server-side',
    manager && `field-manager=${manager}`,
    force && 'force-conflicts',
  ];
  return flags.map((flag) => (flag ? `--${flag} ` : '')).join('');
}

function formatObjectArgs({ type, name, namespace, selector, first }: ObjectSelector): string {
  const namespaceFlag = namespace === 'default' ? '' : ` -n ${namespace}`;
  if (name !== '') return `${type} ${name}${namespaceFlag}`;
  const selectorFlag = selector === '' ? '' : ` -l ${selector}`;
  return first === null
    ? `${type}${selector === '' ? ' --all' : selectorFlag}${namespaceFlag}`
    : `$(kubectl get ${type}${selectorFlag}${namespaceFlag} -o name | head -${first})${namespaceFlag}`;
}
