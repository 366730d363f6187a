import { assert } from '../../../kernel/assert';
import type { Named, Policy } from '../kinds/matchRules';
import type { Declared, Program } from './programs';

/** The door to CEL, which most runs never fetch. Each expression of an object is compiled once. */

let library: typeof import('./programs') | undefined;

/** Before a run that has an expression: a request cannot wait for it. */
export async function fetchAdmissionCel(): Promise<void> {
  library ??= await import('./programs');
}

export function cel() {
  assert(library !== undefined, 'CEL is fetched before a run that has an expression');
  return library;
}

/** An object without any expression is refused without the library. */
function compiled(source: string | undefined, declared: Declared): Program {
  return source?.trim() ? cel().compile(source, declared) : '';
}

const conditions = new WeakMap<Named, Program>();

export function conditionOf(condition: Named, params: boolean): Program {
  // Only what compiles without params is the same for all who may come to hold it.
  const declared = { types: ['bool'], params, authorizer: true, variables: false } as const;
  if (!params && condition.expression?.includes('params'))
    return compiled(condition.expression, declared);
  const program = conditions.get(condition) ?? compiled(condition.expression, declared);
  conditions.set(condition, program);
  return program;
}

const policies = new WeakMap<Policy['spec'], ReturnType<typeof compilePolicy>>();

export function programsOf({ spec }: Policy) {
  const programs = policies.get(spec) ?? compilePolicy(spec);
  policies.set(spec, programs);
  return programs;
}

function compilePolicy(spec: Policy['spec']) {
  const named = new Map<string, Program>();
  const declared = { params: spec.paramKind !== undefined, authorizer: true, variables: named };
  return {
    named,
    // Each sees those before it.
    variables: (spec.variables ?? []).map((one) => {
      const program = compiled(one.expression, declared);
      named.set(one.name ?? '', program);
      return { ...one, program };
    }),
    validations: (spec.validations ?? []).map((one) => ({
      ...one,
      program: compiled(one.expression, { ...declared, types: ['bool'] }),
      wording: compiled(one.messageExpression, {
        ...declared,
        types: ['string'],
        authorizer: false,
      }),
    })),
    annotations: (spec.auditAnnotations ?? []).map((one) => ({
      ...one,
      program: compiled(one.valueExpression, { ...declared, types: ['string', 'null_type'] }),
    })),
  };
}
