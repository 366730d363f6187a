import { selects } from '../../../../kube/labelSelectors';
import type { KubeObject } from '../../../../kube/types';
import { cel, conditionOf } from '../../cel';
import type { Seen } from '../../cel/programs';
import { VERSIONS } from '../../kinds';
import type { Kind } from '../../kinds/kind';
import type { Matching, Named, Rule } from '../../kinds/matchRules';
import { accountUser } from '../access/authentication';
import { decide, isGranted, reasonOf } from '../access/authorization';
import { customKinds } from '../definitions';
import { groupOf } from '../status';
import { type Attributes, namespaceOf } from './plugin';

/** Which requests a webhook or a policy is asked about (apiserver pkg/admission/plugin/webhook/predicates, matchconditions). */

function partsOf(apiVersion: string) {
  return { group: groupOf(apiVersion), version: apiVersion.slice(apiVersion.indexOf('/') + 1) };
}

export function servedKinds({ turn }: Attributes): Kind[] {
  return [...VERSIONS, ...customKinds(turn)];
}

function among(list: readonly string[] | undefined, value: string) {
  return list?.some((one) => one === '*' || one === value);
}

function names({ apiGroups, apiVersions }: Rule, { apiVersion }: Kind) {
  const { group, version } = partsOf(apiVersion);
  return among(apiGroups, group) && among(apiVersions, version);
}

function fits(rule: Rule, { kind, operation, subresource, name }: Attributes) {
  return (
    rule.scope !== (kind.isNamespaced ? 'Cluster' : 'Namespaced') &&
    among(rule.operations, operation) &&
    (!rule.resourceNames?.length || rule.resourceNames.includes(name)) &&
    rule.resources?.some((one) => {
      const [resource = '', sub = ''] = one.split('/');
      return among([resource], kind.resource) && among([sub], subresource);
    })
  );
}

export function isRuled(
  attributes: Attributes,
  { matchPolicy }: Matching,
  rules: readonly Rule[] = [],
) {
  const { kind } = attributes;
  return rules.some((rule) => {
    if (!fits(rule, attributes)) return false;
    if (names(rule, kind)) return true;
    // What lies in the same place of etcd is the same resource.
    return (
      matchPolicy !== 'Exact' &&
      servedKinds(attributes).some((one) => one.prefix === kind.prefix && names(rule, one))
    );
  });
}

export function isSelected(
  attributes: Attributes,
  { namespaceSelector, objectSelector }: Matching,
) {
  const { turn, flight, kind, subresource, object, before } = attributes;
  if (![object, before].some((one) => one && selects(objectSelector, one.metadata?.labels)))
    return false;
  const isOwn = kind.kind === 'Namespace';
  if (!kind.isNamespaced && !isOwn) return true;
  const namespace = (isOwn && subresource === '' && object) || namespaceOf(turn, flight);
  return selects(namespaceSelector, namespace?.metadata.labels);
}

const OPTIONS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' };

/** What CEL sees; texts that are empty are not there. */
export function seenOf(
  attributes: Attributes,
  params: KubeObject | null,
  namespaceObject: KubeObject | null,
): Seen {
  const { turn, kind, operation, subresource, name, user, isDryRun, object, before } = attributes;
  const namespace = kind.kind === 'Namespace' ? name : attributes.namespace;
  const sent = {
    ...partsOf(object?.apiVersion ?? kind.apiVersion),
    kind: object?.kind ?? kind.kind,
  };
  const resource = { ...partsOf(kind.apiVersion), resource: kind.resource };
  const request = {
    kind: sent,
    requestKind: sent,
    resource,
    requestResource: resource,
    subResource: subresource || undefined,
    requestSubResource: subresource || undefined,
    name: name || undefined,
    namespace: namespace || undefined,
    operation,
    userInfo: {
      username: user.name,
      uid: user.uid || undefined,
      groups: user.groups,
      extra: user.extra,
    },
    dryRun: isDryRun,
    options: {
      apiVersion: 'meta.k8s.io/v1',
      kind: OPTIONS[operation],
      dryRun: isDryRun ? ['All'] : undefined,
    },
  };
  return {
    objects: { object, oldObject: before, request, params, namespaceObject },
    resource: { ...resource, subresource, namespace, name },
    authorize: ({ account, ...question }) => {
      const [home = '', own = ''] = account?.split(':') ?? [];
      const asked = { ...UNASKED, ...question, isResource: question.path === undefined };
      const decisions = decide(turn, account === undefined ? user : accountUser(home, own), asked);
      return { isAllowed: isGranted(decisions), reason: reasonOf(decisions) };
    },
  };
}

const UNASKED = {
  verb: '',
  path: '',
  group: '',
  resource: '',
  subresource: '',
  namespace: '',
  name: '',
};

/** RuntimeCELCostBudgetMatchConditions. */
const BUDGET = 2_500_000;
export const SPENT =
  'validation failed due to running out of cost budget, no further validation rules will be run';

export function resultedIn(expression: string | undefined, error: string): string {
  return `expression '${expression}' resulted in error: ${error}`;
}

/** A text = nobody can tell. One condition that is false settles it, whatever has become of the others. */
export function areMet(
  attributes: Attributes,
  conditions: readonly Named[] = [],
  params: KubeObject | null = null,
): boolean | string {
  if (conditions.length === 0) return true;
  const { evaluate, isSpent } = cel().evaluatorFor(
    seenOf(attributes, params, null),
    new Map(),
    BUDGET,
  );
  const errors: string[] = [];
  for (const condition of conditions) {
    const { value, error } = evaluate(conditionOf(condition, true));
    if (isSpent()) return SPENT;
    if (value === false) return false;
    if (error !== undefined) errors.push(resultedIn(condition.expression, error));
  }
  return errors.length > 1 ? `[${errors.join(', ')}]` : (errors[0] ?? true);
}
