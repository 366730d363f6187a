/**
 * Records the roles and bindings that a real API server bootstraps, without the fields they all
 * share. Use a server with no controllers, because they would fill in the aggregated roles:
 * `kubectl get clusterroles,clusterrolebindings,roles,rolebindings -A -o json | npx tsx
 * tools/codegen/bootstrapPolicy.ts`
 */

import { readFileSync, writeFileSync } from 'node:fs';
import type { PolicyRule, Role, RoleBinding } from '../../src/sim/kube/api/rbac';

const BOOTSTRAP_LABEL = 'kubernetes.io/bootstrapping';
const { items } = JSON.parse(readFileSync(0, 'utf8')) as { items: (Role & RoleBinding)[] };
const roles: Record<string, object> = {};
const bindings: Record<string, string[]> = {};

for (const { kind, metadata, rules, aggregationRule, roleRef, subjects = [] } of items) {
  const { [BOOTSTRAP_LABEL]: bootstrapLabel, ...labels } = metadata.labels ?? {};
  if (bootstrapLabel === undefined) continue;
  const key = [metadata.name, metadata.namespace].join(' ').trim();
  if (kind.endsWith('Binding'))
    bindings[key] = [
      roleRef.name,
      ...subjects.map((subject) =>
        [subject.kind, subject.name, subject.namespace].join(' ').trim(),
      ),
    ];
  else
    roles[key] = {
      rules: rules?.map(formatRule),
      aggregationRule,
      ...(Object.keys(labels).length > 0 && { labels }),
    };
}

/**
 * Formats a rule as `VERBS GROUPS RESOURCES [NAMES]` or `VERBS PATHS`. The core group is the empty
 * string.
 */
function formatRule({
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

const formatEntries = (table: object) =>
  Object.entries(table)
    .map(([key, value]) => `"${key}":${JSON.stringify(value)}`)
    .join(',\n');
writeFileSync(
  new URL('../../src/sim/control-plane/apiserver/bootstrapPolicy.json', import.meta.url),
  `{"roles":{\n${formatEntries(roles)}\n},"bindings":{\n${formatEntries(bindings)}\n}}\n`,
);
