import {
  type PolicyRule,
  RBAC,
  type Role,
  type RoleBinding,
  type Subject,
} from '../../../../kube/rbac';
import type { Attributes, Decision, User, WatchCache } from '../../types';
import { goList } from './authentication';
import { relatedTo, subjectTopic } from './relations';

/** RBAC only adds: one rule of one bound role is enough (plugin/pkg/auth/authorizer/rbac; pkg/registry/rbac/validation). */

export function askRbac(cache: WatchCache, user: User, asked: Attributes): Decision {
  const missing: string[] = [];
  for (const [binding, topic] of bindingsOf(cache, user, asked.namespace)) {
    const role = roleOf(cache, binding);
    if (role === null) missing.push(missingRole(binding));
    else if (role.rules?.some((rule) => allows(rule, asked)))
      return { mode: 'RBAC', isAllowed: true, reason: allowedBy(binding, topic) };
  }
  return {
    mode: 'RBAC',
    isAllowed: false,
    reason: missing.length > 0 ? `RBAC: ${together(missing)}` : '',
  };
}

/** Those of the cluster first, each once, with the topic under which it was found. */
function* bindingsOf(cache: WatchCache, user: User, namespace: string) {
  const seen = new Set<RoleBinding>();
  for (const scope of namespace === '' ? [''] : ['', namespace])
    for (const [i, name] of [user.name, ...user.groups].entries()) {
      const topic = subjectTopic(scope, { kind: i === 0 ? 'User' : 'Group', name });
      for (const binding of relatedTo<RoleBinding>(cache, topic)) {
        if (!seen.has(binding)) yield [binding, topic] as const;
        seen.add(binding);
      }
    }
}

export function roleOf({ objects }: WatchCache, { roleRef, metadata }: RoleBinding): Role | null {
  const place = roleRef.kind === 'Role' ? `roles/${metadata.namespace}` : 'clusterroles';
  return objects.get(`/registry/${place}/${roleRef.name}`) ?? null;
}

function missingRole({ roleRef }: RoleBinding): string {
  return `${roleRef.kind.toLowerCase()}.${RBAC} "${roleRef.name}" not found`;
}

function allowedBy({ kind, metadata, roleRef, subjects }: RoleBinding, topic: string): string {
  const { name, namespace = '' } = metadata;
  const to = subjects?.find((one) => subjectTopic(namespace, one) === topic) as Subject; // it was found by it
  const whom = to.kind === 'ServiceAccount' ? `${to.name}/${to.namespace || namespace}` : to.name;
  return `RBAC: allowed by ${kind} "${name}${namespace && `/${namespace}`}" of ${roleRef.kind} "${roleRef.name}" to ${to.kind} "${whom}"`;
}

/** Several errors as one (apimachinery util/errors, Aggregate). */
export function together(errors: readonly string[]): string {
  const each = [...new Set(errors)];
  return each.length > 1 ? `[${each.join(', ')}]` : (each[0] ?? '');
}

function covers(list: readonly string[] | undefined, wanted: string): boolean {
  return list?.some((one) => one === wanted || one === '*') === true;
}

export function allows(rule: PolicyRule, asked: Attributes): boolean {
  const { resources, resourceNames = [], nonResourceURLs = [] } = rule;
  const { verb, group, resource, subresource, name, path } = asked;
  if (!covers(rule.verbs, verb)) return false;
  if (!asked.isResource)
    return nonResourceURLs.some(
      (one) => one === path || (one.endsWith('*') && path.startsWith(one.replace(/\*+$/, ''))),
    );
  return (
    covers(rule.apiGroups, group) &&
    (subresource === ''
      ? covers(resources, resource)
      : covers(resources, `${resource}/${subresource}`) || covers(resources, `*/${subresource}`)) &&
    (resourceNames.length === 0 || resourceNames.includes(name))
  );
}

/** Everything that somebody is granted in a namespace, and the roles that bindings name in vain. */
export function rulesOf(cache: WatchCache, user: User, namespace: string) {
  const bindings = [...bindingsOf(cache, user, namespace)].map(([binding]) => binding);
  return {
    rules: bindings.flatMap((one) => roleOf(cache, one)?.rules ?? []),
    errors: bindings.filter((one) => roleOf(cache, one) === null).map(missingRole),
  };
}

/** A question about a resource, of which nothing is said yet. */
export const BLANK: Attributes = {
  verb: '',
  isResource: true,
  path: '',
  group: '',
  resource: '',
  subresource: '',
  namespace: '',
  name: '',
};

/** What `wanted` grants beyond `held`, as rules of one verb on one thing (component-helpers auth/rbac/validation, Covers). */
export function uncovered(
  held: readonly PolicyRule[],
  wanted: readonly PolicyRule[],
): PolicyRule[] {
  const lacks = (asked: Partial<Attributes>) =>
    !held.some((rule) => allows(rule, { ...BLANK, ...asked }));
  const found: PolicyRule[] = [];
  for (const {
    verbs,
    apiGroups = [],
    resources = [],
    resourceNames = [],
    nonResourceURLs = [],
  } of wanted)
    for (const verb of verbs ?? []) {
      for (const group of apiGroups)
        for (const whole of resources) {
          const [resource = '', ...sub] = whole.split('/');
          for (const name of resourceNames.length > 0 ? resourceNames : [EVERY_NAME])
            if (lacks({ verb, group, resource, subresource: sub.join('/'), name }))
              found.push({
                verbs: [verb],
                apiGroups: [group],
                resources: [whole],
                ...(name !== EVERY_NAME && { resourceNames: [name] }),
              });
        }
      for (const path of nonResourceURLs)
        if (lacks({ verb, path, isResource: false }))
          found.push({ verbs: [verb], nonResourceURLs: [path] });
    }
  return found;
}

/** No object is called so: only a rule that names none covers it. */
const EVERY_NAME = '/';

/** Nobody grants what he does not hold (ConfirmNoEscalation); '' = he holds it all. */
export function escalationBy(
  cache: WatchCache,
  user: User,
  { namespace, resource }: Attributes,
  wanted: readonly PolicyRule[],
): string {
  const { rules, errors } = rulesOf(cache, user, namespace);
  const lines = new Set<string>();
  const verbsOn = new Map<string, string[]>();
  for (const {
    verbs = [],
    apiGroups = [],
    resources = [],
    resourceNames,
    nonResourceURLs,
  } of uncovered(rules, wanted)) {
    const names = resourceNames === undefined ? '' : `, ResourceNames:${goList(resourceNames)}`;
    const thing = `APIGroups:${goList(apiGroups)}, Resources:${goList(resources)}${names}`;
    if (nonResourceURLs === undefined)
      verbsOn.set(thing, [...(verbsOn.get(thing) ?? []), ...verbs]);
    else lines.add(`{NonResourceURLs:${goList(nonResourceURLs)}, Verbs:${goList(verbs)}}`);
  }
  for (const [thing, verbs] of verbsOn) lines.add(`{${thing}, Verbs:${goList(verbs)}}`);
  if (lines.size === 0) return '';
  // Here a missing role is called by the resource of the request.
  const missing = errors.map((one) => one.replace(/^\w+/, resource));
  const unresolved = errors.length > 0 ? `; resolution errors: [${together(missing)}]` : '';
  return `user ${JSON.stringify(user.name)} (groups=${goList(user.groups)}) is attempting to grant RBAC permissions not currently held:\n${[...lines].sort().join('\n')}${unresolved}`;
}
