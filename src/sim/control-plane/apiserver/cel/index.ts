/**
 * Entry point to CEL, which is loaded lazily because most runs do not need it. Each expression of
 * an object is compiled once.
 *
 * Simplified:
 * - CEL cost is counted in this project's own steps, against the real limits.
 * - CEL reports every undeclared variable but only the first other error, and words rare errors
 *   differently. A policy's lists may mix types. Time zones and `getDayOfYear` are rejected.
 */

import { assert } from '../../../base/kernel/assert';
import { type CelCompiler, loadCelCompiler } from '../../../kube/api/cel/loadCompiler';
import type { CelDeclarations, Program } from '../../../kube/api/cel/programs';
import type { AdmissionPolicy, NamedExpression } from '../kinds/matchRules';

let library:
  | (CelCompiler & typeof import('./validationRules') & typeof import('./ruleDefinitions'))
  | undefined;

/** Must be awaited before a run that uses CEL, because a request cannot wait for the import. */
export async function loadAdmissionCel(): Promise<void> {
  if (library !== undefined) return;
  const [programs, rules, definitions] = await Promise.all([
    loadCelCompiler(),
    import('./validationRules'),
    import('./ruleDefinitions'),
  ]);
  library = { ...programs, ...rules, ...definitions };
}

export function getCelLibrary() {
  assert(library !== undefined, 'CEL is fetched before a run that has an expression');
  return library;
}

/** An empty expression is rejected without loading the library. */
function compileExpression(source: string | undefined, declarations: CelDeclarations): Program {
  return source?.trim() ? getCelLibrary().compile(source, declarations) : '';
}

const conditionCache = new WeakMap<NamedExpression, Program>();

export function compileMatchCondition(condition: NamedExpression, params: boolean): Program {
  // Only a program that compiles without params can be cached for every holder of the condition.
  const declarations = { types: ['bool'], params, authorizer: true, variables: false } as const;
  if (!params && condition.expression?.includes('params'))
    return compileExpression(condition.expression, declarations);
  const program =
    conditionCache.get(condition) ?? compileExpression(condition.expression, declarations);
  conditionCache.set(condition, program);
  return program;
}

const policyCache = new WeakMap<AdmissionPolicy['spec'], ReturnType<typeof compilePolicy>>();

export function getPolicyPrograms({ spec }: AdmissionPolicy) {
  const programs = policyCache.get(spec) ?? compilePolicy(spec);
  policyCache.set(spec, programs);
  return programs;
}

function compilePolicy(spec: AdmissionPolicy['spec']) {
  const named = new Map<string, Program>();
  const declarations = { params: spec.paramKind !== undefined, authorizer: true, variables: named };
  return {
    named,
    // Each variable can use the earlier ones.
    variables: (spec.variables ?? []).map((entry) => {
      const program = compileExpression(entry.expression, declarations);
      named.set(entry.name ?? '', program);
      return { ...entry, program };
    }),
    validations: (spec.validations ?? []).map((entry) => ({
      ...entry,
      program: compileExpression(entry.expression, { ...declarations, types: ['bool'] }),
      messageProgram: compileExpression(entry.messageExpression, {
        ...declarations,
        types: ['string'],
        authorizer: false,
      }),
    })),
    annotations: (spec.auditAnnotations ?? []).map((entry) => ({
      ...entry,
      program: compileExpression(entry.valueExpression, {
        ...declarations,
        types: ['string', 'null_type'],
      }),
    })),
  };
}
