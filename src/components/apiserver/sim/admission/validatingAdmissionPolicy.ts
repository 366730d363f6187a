import { selects } from '../../../../kube/labelSelectors';
import type { KubeObject } from '../../../../kube/types';
import { cel, programsOf } from '../../cel';
import type { Kind } from '../../kinds/kind';
import type { Matching, Policy, PolicyBinding } from '../../kinds/matchRules';
import { policyBindingKind, policyKind } from '../../kinds/webhookKinds';
import { objectsUnder } from '../cache';
import { groupOf } from '../status';
import { areMet, isRuled, isSelected, resultedIn, SPENT, seenOf, servedKinds } from './matching';
import { ALLOWED, type Attributes, forbid, namespaceOf, type Plugin } from './plugin';

/** Rules in CEL that the server evaluates itself; a policy counts once it is bound (apiserver pkg/admission/plugin/policy). */
export const validatingAdmissionPolicy: Plugin = {
  name: 'ValidatingAdmissionPolicy',
  validate(attributes) {
    const { turn, kind } = attributes;
    const bindings = objectsUnder(turn, policyBindingKind.prefix) as PolicyBinding[];
    // No policy can stand in the way of its own removal, nor of a question about rights.
    if (
      bindings.length === 0 ||
      kind === policyKind ||
      kind === policyBindingKind ||
      kind.kind.endsWith('Review')
    )
      return ALLOWED;
    const found: Findings = { denials: [], warnings: [], annotations: {} };
    for (const policy of objectsUnder(turn, policyKind.prefix) as Policy[]) {
      const own = bindings.filter(({ spec }) => spec.policyName === policy.metadata.name);
      if (own.length > 0 && matches(attributes, policy.spec.matchConstraints))
        judge(attributes, policy, own, found);
    }
    const {
      denials: [first],
      ...remarks
    } = found;
    if (first === undefined) return remarks;
    const { message, reason = 'Invalid' } = first;
    const { refused } = forbid(attributes, message);
    const details = { ...refused.details, causes: [{ message }] };
    return { ...remarks, refused: { ...refused, reason, code: CODES[reason] ?? 422, details } };
  },
};

const CODES: Readonly<Record<string, number>> = { Forbidden: 403, RequestEntityTooLarge: 413 };
const AUDITED = 'validation.policy.admission.k8s.io/validation_failure';
/** Steps for one binding and param (RuntimeCELCostBudget). */
const BUDGET = 10_000_000;
/** MaxEvaluatedMessageExpressionSizeBytes, maxAuditAnnotationValueLength. */
const LONGEST = { message: 5120, annotation: 10_240 };

interface Findings {
  readonly denials: Failure[];
  readonly warnings: string[];
  readonly annotations: Record<string, string>;
}
interface Failure {
  readonly message: string;
  readonly reason?: string | undefined;
  /** No plain `false`: the failure policy has a say. */
  readonly isError?: true;
  /** Of the validation. Without one it denies, whatever the actions of the binding. */
  readonly index?: number;
}

function matches(attributes: Attributes, matching: Matching | undefined): boolean {
  if (matching === undefined) return true;
  const { resourceRules = [], excludeResourceRules } = matching;
  return (
    (resourceRules.length === 0 || isRuled(attributes, matching, resourceRules)) &&
    !isRuled(attributes, matching, excludeResourceRules) &&
    isSelected(attributes, matching)
  );
}

function judge(
  attributes: Attributes,
  policy: Policy,
  bindings: readonly PolicyBinding[],
  found: Findings,
): void {
  const { paramKind: wanted, failurePolicy } = policy.spec;
  const named = `ValidatingAdmissionPolicy '${policy.metadata.name}'`;
  const kind =
    wanted &&
    servedKinds(attributes).find(
      (one) => one.apiVersion === wanted.apiVersion && one.kind === wanted.kind,
    );
  if (wanted !== undefined && kind === undefined) {
    const { apiVersion = '' } = wanted;
    const missing = `${groupOf(apiVersion) === '' ? '/' : ''}${apiVersion}, Kind=${wanted.kind}`;
    const message = `${named} denied request: failed to configure policy: failed to find resource referenced by paramKind: '${missing}'`;
    if (failurePolicy === 'Fail') found.denials.push({ message });
    return;
  }
  for (const { metadata, spec } of bindings) {
    if (!matches(attributes, spec.matchResources)) continue;
    const { validationActions = [], policyName } = spec;
    const who = `${named} with binding '${metadata.name}'`;
    const params = paramsOf(attributes, kind, spec.paramRef);
    const failures: Failure[] =
      typeof params === 'string'
        ? [{ message: `failed to configure binding: ${params}`, isError: true }]
        : params.flatMap((param) => failuresOf(attributes, policy, param, found));
    for (const { message, reason, isError, index } of failures) {
      if (isError && failurePolicy === 'Ignore') continue;
      const actions = index === undefined ? ['Deny'] : validationActions;
      if (actions.includes('Deny'))
        found.denials.push({ message: `${who} denied request: ${message}`, reason });
      if (actions.includes('Warn')) found.warnings.push(`Validation failed for ${who}: ${message}`);
      // An annotation cannot be written over, so the first one stays.
      if (actions.includes('Audit'))
        found.annotations[AUDITED] ??= JSON.stringify([
          {
            message,
            policy: policyName,
            binding: metadata.name,
            expressionIndex: index,
            validationActions,
          },
        ]);
    }
  }
}

/** The policy is evaluated once for each; a text = what is wrong with the binding (CollectParams). */
function paramsOf(
  { turn, namespace: own }: Attributes,
  kind: Kind | undefined,
  reference: PolicyBinding['spec']['paramRef'],
): readonly (KubeObject | null)[] | string {
  if (kind === undefined || reference === undefined) return [null];
  const { name, selector, namespace } = reference;
  if (!kind.isNamespaced && namespace)
    return 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`';
  if (kind.isNamespaced && !namespace && !own)
    return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources';
  const prefix = kind.isNamespaced ? `${kind.prefix}${namespace || own}/` : kind.prefix;
  const params = name
    ? [turn.state.cache.objects.get(prefix + name) ?? []].flat()
    : objectsUnder(turn, prefix).filter(({ metadata }) => selects(selector, metadata.labels));
  return params.length === 0 && reference.parameterNotFoundAction === 'Deny'
    ? 'no params found for policy binding with `Deny` parameterNotFoundAction'
    : params;
}

function failuresOf(
  attributes: Attributes,
  policy: Policy,
  param: KubeObject | null,
  found: Findings,
): Failure[] {
  const met = areMet(attributes, policy.spec.matchConditions, param);
  if (met !== true) return met === false ? [] : [{ message: met, isError: true, index: 0 }];
  const { turn, flight, kind } = attributes;
  const { named, validations, annotations } = programsOf(policy);
  const seen = seenOf(attributes, param, kind.isNamespaced ? namespaceOf(turn, flight) : null);
  const { evaluate, isSpent } = cel().evaluatorFor(seen, named, BUDGET);
  const failures = validations.flatMap(
    ({ program, wording, expression, message, reason }, index): Failure[] => {
      const { value, error } = evaluate(program);
      if (error !== undefined)
        return [{ message: resultedIn(expression, error), isError: true, index }];
      if (value === true) return [];
      const worded = String(evaluate(wording).value ?? '').trim();
      const isFit = worded.length <= LONGEST.message && !worded.includes('\n');
      const told =
        (isFit && worded) || message?.trim() || `failed expression: ${expression?.trim()}`;
      return [{ message: told, reason, index }];
    },
  );
  for (const { key, program, valueExpression } of annotations) {
    const { value, error } = evaluate(program);
    if (error !== undefined)
      failures.push({ message: resultedIn(valueExpression, error), isError: true });
    const text = String(value ?? '')
      .trim()
      .slice(0, LONGEST.annotation);
    const name = `${policy.metadata.name}/${key}`;
    const earlier = found.annotations[name]?.split(', ') ?? [];
    if (text !== '') found.annotations[name] = [...new Set([...earlier, text])].join(', ');
  }
  return isSpent() ? [{ message: SPENT, isError: true, index: 0 }] : failures;
}
