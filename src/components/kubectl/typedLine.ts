import type { Named, Order } from './types';

/** What errors call what is typed in and no file. */
export const STDIN = 'STDIN';

/** A command as one would type it. */
export function lineOf(order: Order): string {
  const { token, anonymous, user = anonymous && 'nobody', as, asGroups = [] } = order.by ?? {};
  const flags = [
    ...Object.entries({ token, user, as }),
    ...asGroups.map((one) => ['as-group', one]),
  ];
  const given = flags.flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`));
  return [taskOf(order), ...given].join(' ');
}

function taskOf(order: Order): string {
  switch (order.verb) {
    case 'shell':
      return '';
    case 'apply':
      return `kubectl apply ${flagsOf(order)}-f ${order.file === STDIN ? '-' : order.file}`;
    case 'cordon':
    case 'uncordon':
      return `kubectl ${order.verb} ${order.node}`;
    case 'drain': {
      const flags = [
        order.ignoreDaemonSets && 'ignore-daemonsets',
        order.deleteEmptyDirData && 'delete-emptydir-data',
        order.force && 'force',
        order.timeout > 0 && `timeout=${order.timeout}s`,
      ];
      return `kubectl drain ${order.node}${flags.map((flag) => (flag ? ` --${flag}` : '')).join('')}`;
    }
    case 'label':
    case 'taint':
      return `kubectl ${order.verb} node ${order.node} ${order.changes.join(' ')}`;
    case 'save':
      return `kubectl get ${wordsOf(order.object)} -o yaml > ${order.file}`;
    case 'edit':
      return `vi ${order.file}`;
    case 'replace':
      return `kubectl replace -f ${order.file}`;
    case 'scale':
      return `kubectl scale ${wordsOf(order.object)} --replicas=${order.replicas}`;
    case 'setImage':
      return `kubectl set image ${wordsOf(order.object)} ${order.container}=${order.image}`;
    case 'rollBack':
      return `kubectl rollout undo ${wordsOf(order.object)}${order.toRevision === 0 ? '' : ` --to-revision=${order.toRevision}`}`;
    case 'expose': {
      const flags = Object.entries({ port: order.port, type: order.type, name: order.service });
      const given = flags.map(([flag, value]) => (value ? ` --${flag}=${value}` : ''));
      return `kubectl expose ${wordsOf(order.object)}${given.join('')}`;
    }
    case 'delete': {
      const { gracePeriod, cascade } = order;
      const grace = gracePeriod === null ? '' : ` --grace-period=${gracePeriod}`;
      return `kubectl delete ${wordsOf(order.object)}${grace}${gracePeriod === 0 ? ' --force' : ''}${cascade ? ` --cascade=${cascade}` : ''}`;
    }
  }
}

export function flagsOf({
  serverSide,
  manager,
  force,
}: Pick<Extract<Order, { verb: 'apply' }>, 'serverSide' | 'manager' | 'force'>) {
  const flags = [
    serverSide && 'server-side',
    manager && `field-manager=${manager}`,
    force && 'force-conflicts',
  ];
  return flags.map((flag) => (flag ? `--${flag} ` : '')).join('');
}

function wordsOf({ type, name, namespace, selector, first }: Named): string {
  const within = namespace === 'default' ? '' : ` -n ${namespace}`;
  if (name !== '') return `${type} ${name}${within}`;
  const chosen = selector === '' ? '' : ` -l ${selector}`;
  return first === null
    ? `${type}${selector === '' ? ' --all' : chosen}${within}`
    : `$(kubectl get ${type}${chosen}${within} -o name | head -${first})${within}`;
}
