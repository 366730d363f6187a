/** Turns what follows `orrery why` into subjects. */

import { KINDS } from '../../sim/apiserver/kinds';
import { getObjectId } from '../../sim/controller-manager/view-models/ownerChain';
import { matchKindName } from '../../sim/kubectl/resourceLookup';
import { readLog } from './changeLog';
import { findCommand } from './commands';
import { listExpected } from './components';
import { groupSymptoms } from './problems';
import type { Scope } from './scope';

/** The entity kind of each component, by its names. */
const COMPONENTS: readonly (readonly [name: RegExp, kind: string])[] = [
  [/^(kube-)?api-?server(?:[-/](.+))?$/, 'apiserver'],
  [/^(kube-)?scheduler(?:[-/](.+))?$/, 'scheduler'],
  [/^(kube-)?controller-manager(?:[-/](.+))?$/, 'controllers'],
  [/^(cloud-controller-manager)(?:[-/](.+))?$/, 'cloud'],
  [/^(kubelet|containerd)(?:[-/](.+))?$/, 'kubelet'],
  [/^(etcd)[-/](.+)$/, 'etcd'],
];
const FIXED_NAMES: ReadonlyMap<string, readonly string[]> = new Map([
  ['etcd', ['etcd']],
  ['network', ['network']],
  ['users', ['users']],
  ['kubectl', ['kubectl/kubectl']],
  ['cloud', ['provider/cloud']],
  ['kube-proxy', ['daemonset/kube-system/kube-proxy']],
  ['coredns', ['deployment/kube-system/coredns', 'service/kube-system/kube-dns']],
]);

/** `namespace` is undefined unless the user has named one. */
export function resolveName(
  scope: Scope,
  name: string,
  namespace: string | undefined,
): readonly string[] {
  if (/^\d+$/.test(name))
    return (
      groupSymptoms(scope)
        [Number(name) - 1]?.symptoms.slice(0, 1)
        .map(({ id }) => id) ?? []
    );
  if (name === 'last') return findLastCommand(scope);
  const fixed = FIXED_NAMES.get(name);
  if (fixed) return fixed;
  for (const [pattern, kind] of COMPONENTS) {
    const match = pattern.exec(name);
    if (match === null) continue;
    const entities =
      kind === 'kubelet' || kind === 'etcd' ? scope.listEntities(kind) : listExpected(scope, kind);
    const chosen = entities.filter((entity) => entity.endsWith(match[2] ?? ''));
    if (chosen.length > 0) return chosen;
  }
  const [type = '', objectName] = name.split('/');
  if (objectName === undefined) {
    if (scope.getKubelet(name)) return [`machine/${name}`];
    return [...scope.world.entities.keys()].filter((entity) => entity.endsWith(`/${name}`));
  }
  if (type === 'machine' || scope.kube === null) return [name];
  const kind = (KINDS.find(matchKindName(type))?.kind ?? type.replace(/\..*/, '')).toLowerCase();
  if (kind === 'node') return [`node/${objectName}`];
  const objects = scope.run.objects.filter(
    (object) =>
      [kind, kind.replace(/s$/, '')].includes(object.kind.toLowerCase()) &&
      object.metadata.name === objectName,
  );
  const inNamespace = objects.filter(({ metadata }) =>
    [undefined, namespace ?? 'default'].includes(metadata.namespace),
  );
  // An object that exists in one namespace only needs no -n.
  const chosen =
    inNamespace.length > 0 || namespace !== undefined ? inNamespace : objects.slice(0, 1);
  if (chosen.length > 0) return chosen.map(getObjectId);
  return [`${kind}/${namespace ?? 'default'}/${objectName}`, `${kind}/${objectName}`];
}

function findLastCommand(scope: Scope): string[] {
  const start = readLog(scope, 'deliveries').findLast(({ at, to }) => {
    const command = /^(kubectl|client)\//.test(to) ? findCommand(scope, at) : undefined;
    return command?.failed && !/^\s*orrery\b/.test(command.line);
  });
  return start ? [`command/${start.id}`] : [];
}
