/**
 * Resolves the argument of the terminal command `orrery why` to subjects: the IDs of the objects,
 * processes or findings to explain.
 */

import { listExpected } from '../../diagnosis/components/processes';
import { matchKindName } from '../../sim/clients/kubectl/resourceLookup';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { KINDS } from '../../sim/control-plane/apiserver/kinds';
import { listExistenceChanges, readLog } from './changeLog';
import { findCommand } from './commands';
import { listCustomObjects } from './customObjects';
import { findFailedPrograms } from './failedPrograms';
import { groupSymptoms } from './problems';
import type { Scope } from './scope';

/** The accepted names of each component. An optional suffix, `instance`, selects one replica. */
const COMPONENTS = [
  { kind: 'apiserver', pattern: /^(kube-)?api-?server(?:[-/](?<instance>.+))?$/ },
  { kind: 'scheduler', pattern: /^(kube-)?scheduler(?:[-/](?<instance>.+))?$/ },
  { kind: 'controllers', pattern: /^(kube-)?controller-manager(?:[-/](?<instance>.+))?$/ },
  { kind: 'cloud', pattern: /^cloud-controller-manager(?:[-/](?<instance>.+))?$/ },
  { kind: 'kubelet', pattern: /^(kubelet|containerd)(?:[-/](?<instance>.+))?$/ },
  { kind: 'etcd', pattern: /^etcd[-/](?<instance>.+)$/ },
];
/** Names that mean the same subjects in every cluster. */
const FIXED_NAMES: ReadonlyMap<string, readonly string[]> = new Map([
  ['etcd', ['etcd']],
  ['network', ['network']],
  ['users', ['users']],
  ['kubectl', ['kubectl/kubectl']],
  ['cloud', ['provider/cloud']],
  ['kube-proxy', ['daemonset/kube-system/kube-proxy']],
  ['coredns', ['deployment/kube-system/coredns', 'service/kube-system/kube-dns']],
]);

/**
 * Returns the subjects that `name` refers to. `namespace` is undefined unless the user gave one.
 */
export function resolveName(
  scope: Scope,
  name: string,
  namespace: string | undefined,
): readonly string[] {
  return [...resolveSubjects(scope, name, namespace), ...findFailedPrograms(scope, name)];
}

function resolveSubjects(
  scope: Scope,
  name: string,
  namespace: string | undefined,
): readonly string[] {
  if (/^\d+$/.test(name)) {
    // The number of a problem in the list that `orrery why` prints.
    const problem = groupSymptoms(scope)[Number(name) - 1];
    return problem ? [problem.symptoms[0].id] : [];
  }
  if (name === 'last') return findLastCommand(scope);
  const fixed = FIXED_NAMES.get(name);
  if (fixed) return fixed;
  for (const { pattern, kind } of COMPONENTS) {
    const match = pattern.exec(name);
    if (match === null) continue;
    const entities =
      kind === 'kubelet' || kind === 'etcd' ? scope.listEntities(kind) : listExpected(scope, kind);
    const instances = entities.filter((entity) => entity.endsWith(match.groups?.instance ?? ''));
    if (instances.length > 0) return instances;
  }
  const [type = '', objectName] = name.split('/');
  // A single word is a machine, or the name of any entity, such as the etcd member `e1`.
  if (objectName === undefined) {
    if (scope.getKubelet(name)) return [`machine/${name}`];
    return [...scope.world.entities.keys()].filter((entity) => entity.endsWith(`/${name}`));
  }
  if (type === 'machine' || scope.kube === null) return [name];
  return resolveObject(scope, type, objectName, namespace);
}

/** Returns the kind for any name of a built-in or custom resource, such as `deploy`. */
function resolveKind(scope: Scope, type: string): string {
  const name = type.replace(/\..*/, '');
  const custom = scope
    .listObjects('CustomResourceDefinition')
    .map((definition) => Object(definition).spec.names)
    .find(({ plural, singular, shortNames = [] }) =>
      [plural, singular, ...shortNames].includes(name),
    );
  return KINDS.find(matchKindName(type))?.kind ?? custom?.kind ?? name;
}

/** Resolves `TYPE/NAME` as kubectl spells it, such as `deploy/web`. */
function resolveObject(
  scope: Scope,
  type: string,
  objectName: string,
  namespace: string | undefined,
): string[] {
  const kind = resolveKind(scope, type).toLowerCase();
  if (kind === 'node') return [`node/${objectName}`];
  const vanished = listExistenceChanges(scope, objectName)
    .map(({ object }) => object)
    .reverse();
  const objects = [...scope.run.objects, ...listCustomObjects(scope), ...vanished].filter(
    (object) =>
      [kind, kind.replace(/s$/, '')].includes(object.kind.toLowerCase()) &&
      object.metadata.name === objectName,
  );
  const inNamespace = objects.filter(({ metadata }) =>
    [undefined, namespace ?? 'default'].includes(metadata.namespace),
  );
  // Without -n, if `default` has no such object, the first match in any namespace is used.
  const chosen =
    inNamespace.length > 0 || namespace !== undefined ? inNamespace : objects.slice(0, 1);
  if (chosen.length > 0) return [...new Set(chosen.map(getObjectId))];
  // A missing object may still be the subject of a finding. It is unknown here whether its kind is
  // namespaced, so both forms of its ID are returned.
  return [`${kind}/${namespace ?? 'default'}/${objectName}`, `${kind}/${objectName}`];
}

/** Returns the subject for the latest failed command other than `orrery` itself, or [] if none. */
function findLastCommand(scope: Scope): string[] {
  const start = readLog(scope, 'deliveries').findLast(({ at, to }) => {
    const command = /^(kubectl|client)\//.test(to) ? findCommand(scope, at) : undefined;
    return command?.failed && !/^\s*orrery\b/.test(command.line);
  });
  return start ? [`command/${start.id}`] : [];
}
