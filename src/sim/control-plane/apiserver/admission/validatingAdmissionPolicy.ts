import { getApiGroup } from '../../../kube/api/api';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import type { KubeObject } from '../../../kube/api/types';
import { getCelLibrary, getPolicyPrograms } from '../cel';
import type { Kind } from '../kinds/kind';
import type { AdmissionPolicy, AdmissionPolicyBinding, MatchResources } from '../kinds/matchRules';
import { policyBindingKind, policyKind } from '../kinds/webhookKinds';
import { listConfiguration } from '../server/configuration';
import { listCachedByPrefix } from '../server/watchCache';
import {
  BUDGET_EXHAUSTED_ERROR,
  buildCelActivation,
  evaluateMatchConditions,
  formatExpressionError,
  listServedKinds,
  matchesRules,
  matchesSelectors,
} from './matching';
import {
  type AdmissionAttributes,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  getRequestNamespace,
} from './plugin';

/**
 * CEL rules that the server evaluates itself. A policy takes effect once it has a binding
 * (apiserver pkg/admission/plugin/policy).
 */
export const validatingAdmissionPolicy: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  validate(attributes) {
    const { ctx, kind } = attributes;
    const bindings = listConfiguration(
      ctx.state.cache,
      policyBindingKind.prefix,
    ) as readonly AdmissionPolicyBinding[];
    // Policies never apply to policies, bindings or reviews, so a bad one can always be removed.
    if (
      bindings.length === 0 ||
      kind === policyKind ||
      kind === policyBindingKind ||
      kind.kind.endsWith('Review')
    )
      return ALLOWED;
    const findings: Findings = { denials: [], warnings: [], annotations: {} };
    for (const policy of listConfiguration(
      ctx.state.cache,
      policyKind.prefix,
    ) as readonly AdmissionPolicy[]) {
      const policyBindings = bindings.filter(
        ({ spec }) => spec.policyName === policy.metadata.name,
      );
      if (policyBindings.length > 0 && matchesResources(attributes, policy.spec.matchConstraints))
        evaluatePolicy(attributes, policy, policyBindings, findings);
    }
    const {
      denials: [first],
      ...extras
    } = findings;
    if (first === undefined) return extras;
    const { message, reason = 'Invalid' } = first;
    const { refused } = forbid(attributes, message);
    const details = { ...refused.details, causes: [{ message }] };
    return {
      ...extras,
      refused: { ...refused, reason, code: STATUS_CODES[reason] ?? 422, details },
    };
  },
};

const STATUS_CODES: Readonly<Record<string, number>> = {
  Forbidden: 403,
  RequestEntityTooLarge: 413,
};
const VALIDATION_FAILURE_ANNOTATION = 'validation.policy.admission.k8s.io/validation_failure';
/** The cost budget per binding and param (RuntimeCELCostBudget). */
const CEL_COST_BUDGET = 10_000_000;
/** MaxEvaluatedMessageExpressionSizeBytes, maxAuditAnnotationValueLength. */
const MAX_CHARS = { message: 5120, annotation: 10_240 };

interface Findings {
  readonly denials: PolicyFailure[];
  readonly warnings: string[];
  readonly annotations: Record<string, string>;
}
interface PolicyFailure {
  readonly message: string;
  readonly reason?: string | undefined;
  /** True for an error rather than a plain `false`, so that the failure policy applies. */
  readonly isError?: true;
  /** Index of the validation. A failure without one denies, whatever the binding's actions. */
  readonly index?: number;
}

function matchesResources(
  attributes: AdmissionAttributes,
  matching: MatchResources | undefined,
): boolean {
  if (matching === undefined) return true;
  const { resourceRules = [], excludeResourceRules } = matching;
  return (
    (resourceRules.length === 0 || matchesRules(attributes, matching, resourceRules)) &&
    !matchesRules(attributes, matching, excludeResourceRules) &&
    matchesSelectors(attributes, matching)
  );
}

function evaluatePolicy(
  attributes: AdmissionAttributes,
  policy: AdmissionPolicy,
  bindings: readonly AdmissionPolicyBinding[],
  findings: Findings,
): void {
  const { paramKind, failurePolicy } = policy.spec;
  const policyLabel = `ValidatingAdmissionPolicy '${policy.metadata.name}'`;
  const kind =
    paramKind &&
    listServedKinds(attributes).find(
      (candidate) =>
        candidate.apiVersion === paramKind.apiVersion && candidate.kind === paramKind.kind,
    );
  if (paramKind !== undefined && kind === undefined) {
    const { apiVersion = '' } = paramKind;
    const missing = `${getApiGroup(apiVersion) === '' ? '/' : ''}${apiVersion}, Kind=${paramKind.kind}`;
    const message = `${policyLabel} denied request: failed to configure policy: failed to find resource referenced by paramKind: '${missing}'`;
    if (failurePolicy === 'Fail') findings.denials.push({ message });
    return;
  }
  for (const { metadata, spec } of bindings) {
    if (!matchesResources(attributes, spec.matchResources)) continue;
    const { validationActions = [], policyName } = spec;
    const bindingLabel = `${policyLabel} with binding '${metadata.name}'`;
    const params = collectParams(attributes, kind, spec.paramRef);
    const failures: PolicyFailure[] =
      typeof params === 'string'
        ? [{ message: `failed to configure binding: ${params}`, isError: true }]
        : params.flatMap((param) => evaluateValidations(attributes, policy, param, findings));
    for (const { message, reason, isError, index } of failures) {
      if (isError && failurePolicy === 'Ignore') continue;
      const actions = index === undefined ? ['Deny'] : validationActions;
      if (actions.includes('Deny'))
        findings.denials.push({ message: `${bindingLabel} denied request: ${message}`, reason });
      if (actions.includes('Warn'))
        findings.warnings.push(`Validation failed for ${bindingLabel}: ${message}`);
      // An audit annotation cannot be overwritten, so the first one stays.
      if (actions.includes('Audit'))
        findings.annotations[VALIDATION_FAILURE_ANNOTATION] ??= JSON.stringify([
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

/**
 * Returns the params, for each of which the policy is evaluated once, or the binding's error
 * (CollectParams).
 */
function collectParams(
  { ctx, namespace: requestNamespace }: AdmissionAttributes,
  kind: Kind | undefined,
  reference: AdmissionPolicyBinding['spec']['paramRef'],
): readonly (KubeObject | null)[] | string {
  if (kind === undefined || reference === undefined) return [null];
  const { name, selector, namespace } = reference;
  if (!kind.isNamespaced && namespace)
    return 'paramRef.namespace must not be provided for a cluster-scoped `paramKind`';
  if (kind.isNamespaced && !namespace && !requestNamespace)
    return 'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources';
  const prefix = kind.isNamespaced
    ? `${kind.prefix}${namespace || requestNamespace}/`
    : kind.prefix;
  const params = name
    ? [ctx.state.cache.objects.get(prefix + name) ?? []].flat()
    : listCachedByPrefix(ctx, prefix).filter(({ metadata }) =>
        selectorMatches(selector, metadata.labels),
      );
  return params.length === 0 && reference.parameterNotFoundAction === 'Deny'
    ? 'no params found for policy binding with `Deny` parameterNotFoundAction'
    : params;
}

function evaluateValidations(
  attributes: AdmissionAttributes,
  policy: AdmissionPolicy,
  param: KubeObject | null,
  findings: Findings,
): PolicyFailure[] {
  const matchResult = evaluateMatchConditions(attributes, policy.spec.matchConditions, param);
  if (matchResult !== true)
    return matchResult === false ? [] : [{ message: matchResult, isError: true, index: 0 }];
  const { ctx, inFlight, kind } = attributes;
  const { named, validations, annotations } = getPolicyPrograms(policy);
  const activation = buildCelActivation(
    attributes,
    param,
    kind.isNamespaced ? getRequestNamespace(ctx, inFlight) : null,
  );
  const { evaluate, isBudgetExhausted } = getCelLibrary().createEvaluator(
    activation,
    named,
    CEL_COST_BUDGET,
  );
  const failures = validations.flatMap(
    ({ program, messageProgram, expression, message, reason }, index): PolicyFailure[] => {
      const { value, error } = evaluate(program);
      if (error !== undefined)
        return [{ message: formatExpressionError(expression, error), isError: true, index }];
      if (value === true) return [];
      const customMessage = String(evaluate(messageProgram).value ?? '').trim();
      const isUsable = customMessage.length <= MAX_CHARS.message && !customMessage.includes('\n');
      const finalMessage =
        (isUsable && customMessage) ||
        message?.trim() ||
        `failed expression: ${expression?.trim()}`;
      return [{ message: finalMessage, reason, index }];
    },
  );
  for (const { key, program, valueExpression } of annotations) {
    const { value, error } = evaluate(program);
    if (error !== undefined)
      failures.push({ message: formatExpressionError(valueExpression, error), isError: true });
    const text = String(value ?? '')
      .trim()
      .slice(0, MAX_CHARS.annotation);
    const name = `${policy.metadata.name}/${key}`;
    const earlier = findings.annotations[name]?.split(', ') ?? [];
    if (text !== '') findings.annotations[name] = [...new Set([...earlier, text])].join(', ');
  }
  return isBudgetExhausted()
    ? [{ message: BUDGET_EXHAUSTED_ERROR, isError: true, index: 0 }]
    : failures;
}
