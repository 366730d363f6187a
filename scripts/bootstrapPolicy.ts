import { readFileSync, writeFileSync } from 'node:fs';
import type { PolicyRule, Role, RoleBinding } from '../src/kube/rbac';

/**
 * Writes down the roles and bindings that a real API server founds, without what all of them share. Ask one that has
 * no controllers, which would fill the aggregated roles:
 * `kubectl get clusterroles,clusterrolebindings,roles,rolebindings -A -o json | npx tsx scripts/bootstrapPolicy.ts`
 */

const MARK = 'kubernetes.io/bootstrapping';
const { items } = JSON.parse(readFileSync(0, 'utf8')) as { items: (Role & RoleBinding)[] };
const roles: Record<string, object> = {};
const bindings: Record<string, string[]> = {};

for (const { kind, metadata, rules, aggregationRule, roleRef, subjects = [] } of items) {
  const { [MARK]: mark, ...labels } = metadata.labels ?? {};
  if (mark === undefined) continue;
  const key = [metadata.name, metadata.namespace].join(' ').trim();
  if (kind.endsWith('Binding'))
    bindings[key] = [
      roleRef.name,
      ...subjects.map((one) => [one.kind, one.name, one.namespace].join(' ').trim()),
    ];
  else
    roles[key] = {
      rules: rules?.map(lineOf),
      aggregationRule,
      ...(Object.keys(labels).length > 0 && { labels }),
    };
}

/** `VERBS GROUPS RESOURCES [NAMES]` or `VERBS PATHS`; the core group is the empty word. */
function lineOf({
  verbs,
  apiGroups,
  resources,
  resourceNames,
  nonResourceURLs,
}: PolicyRule): string {
  return [verbs, apiGroups, resources, resourceNames, nonResourceURLs]
    .flatMap((list) => list?.join() ?? [])
    .join(' ');
}

const lines = (table: object) =>
  Object.entries(table)
    .map(([key, value]) => `"${key}":${JSON.stringify(value)}`)
    .join(',\n');
writeFileSync(
  new URL('../src/components/apiserver/bootstrapPolicy.json', import.meta.url),
  `{"roles":{\n${lines(roles)}\n},"bindings":{\n${lines(bindings)}\n}}\n`,
);
