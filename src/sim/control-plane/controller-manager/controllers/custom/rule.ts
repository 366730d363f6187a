/** Compiles and evaluates the CEL expressions of a custom controller's rule. */

import { memoizeByIdentity } from '../../../../base/kernel/memoize';
import { getCelCompiler } from '../../../../kube/api/cel/loadCompiler';
import type { Program } from '../../../../kube/api/cel/programs';
import type { KubeObject } from '../../../../kube/api/types';
import type { ControllerRule } from '../../../../kube/config/customSchema';
import { fillTemplate, RuleError, type TemplatePath } from './template';

/** CEL steps for all expressions of one reconcile. */
const RECONCILE_COST_LIMIT = 100_000;

/** A rule sees only `object`. The other variables belong to admission policies. */
const DECLARATIONS = {
  params: false,
  authorizer: false,
  variables: false,
  oldObject: false,
  request: false,
  namespaceObject: false,
} as const;

interface CompiledRule {
  readonly programs: ReadonlyMap<string, Program>;
  readonly errors: readonly RuleError[];
}

export const compileRule = memoizeByIdentity((rule: ControllerRule): CompiledRule => {
  const programs = new Map<string, Program>();
  const errors: RuleError[] = [];
  const compile = (source: string, path: TemplatePath) => {
    const program = getCelCompiler().compile(source, DECLARATIONS);
    programs.set(source, program);
    if (typeof program === 'string') errors.push(new RuleError(path, program));
    else if (path[0] === 'if' && program.type !== 'bool' && program.type !== 'dyn')
      errors.push(new RuleError(path, NOT_BOOL_MESSAGE));
    return '';
  };
  if (rule.if !== undefined) compile(rule.if, ['if']);
  const result = catchRuleError(() => fillAction(rule, compile));
  if (result instanceof RuleError) errors.push(result);
  return { programs, errors };
});

const NOT_BOOL_MESSAGE = 'must evaluate to bool';

/** Returns whether the rule applies to an object and, if so, the manifest or patch for it. */
export function evaluateRule(
  rule: ControllerRule,
  object: KubeObject,
): { readonly matches: boolean; readonly body?: unknown } | RuleError {
  const { programs, errors } = compileRule(rule);
  if (errors[0] !== undefined) return errors[0];
  const run = getCelCompiler().createJsonEvaluator(object, RECONCILE_COST_LIMIT);
  const evaluate = (source: string, path: TemplatePath) => {
    const { value, error } = run(programs.get(source) as Program); // compileRule saw every source
    if (error !== undefined) throw new RuleError(path, error);
    return value;
  };
  return catchRuleError(() => {
    const matches = rule.if === undefined || evaluate(rule.if, ['if']);
    if (typeof matches !== 'boolean') throw new RuleError(['if'], NOT_BOOL_MESSAGE);
    return matches ? { matches, body: fillAction(rule, evaluate) } : { matches };
  });
}

function fillAction(rule: ControllerRule, evaluate: Parameters<typeof fillTemplate>[2]): unknown {
  const action = rule.create === undefined ? 'patch' : 'create';
  return fillTemplate(rule[action], [action], evaluate);
}

function catchRuleError<T>(run: () => T): T | RuleError {
  try {
    return run();
  } catch (error) {
    if (error instanceof RuleError) return error;
    throw error;
  }
}
