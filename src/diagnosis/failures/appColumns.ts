/**
 * Names the failure table's columns that depend on the cluster: its workloads, nodes and zones. A
 * name, such as `deployment_web`, `statefulset_db_prod` or `zone_a`, is also part of an address.
 */

const WORKLOAD_KINDS = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Pod',
] as const;

export type WorkloadKind = (typeof WORKLOAD_KINDS)[number];

export type AppColumn = `${Lowercase<WorkloadKind> | 'node' | 'zone'}_${string}`;

export type ColumnSubject =
  | { readonly kind: WorkloadKind; readonly name: string; readonly namespace: string }
  | { readonly kind: 'node' | 'zone'; readonly name: string };

export function formatAppColumn(subject: ColumnSubject): AppColumn {
  const isNamespaced = 'namespace' in subject && subject.namespace !== 'default';
  const parts = [subject.kind.toLowerCase(), subject.name, isNamespaced && subject.namespace];
  return parts.filter(Boolean).join('_') as AppColumn;
}

export function isAppColumn(text: string): text is AppColumn {
  const [, prefix] = /^([a-z]+)_[\w.-]+$/.exec(text) ?? [];
  return prefix === 'node' || prefix === 'zone' || findWorkloadKind(prefix) !== undefined;
}

export function readAppColumn(column: AppColumn): ColumnSubject {
  const [prefix, ...parts] = column.split('_');
  const kind = findWorkloadKind(prefix);
  // A zone is a label's value, and so the only name that can have an underscore.
  if (kind === undefined)
    return { kind: prefix === 'node' ? 'node' : 'zone', name: parts.join('_') };
  const [name = '', namespace = 'default'] = parts;
  return { kind, name, namespace };
}

function findWorkloadKind(prefix: string | undefined): WorkloadKind | undefined {
  return WORKLOAD_KINDS.find((kind) => kind.toLowerCase() === prefix);
}
