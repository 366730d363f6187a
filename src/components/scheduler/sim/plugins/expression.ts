import { assert } from '../../../../kernel/assert';
import { EXPRESSION, expressionOf } from '../../schedulerConfig';
import { expression as expressionSchema } from '../../scoringLimits';
import type { Mistake, Program } from '../cel';
import type { PluginFactory } from '../framework';
import { argsFor } from '../pluginArgs';
import type { PluginDefinition } from '../pluginDefinition';

/** A viewer's own score, as a CEL expression. It stands for a plugin that one would write in Go. */
export const expression: PluginFactory<{ readonly expression?: string }> = (
  _release,
  { expression: source = '' } = {},
) => {
  let made: Program | Mistake | undefined;
  return {
    name: EXPRESSION,
    preScore: (pod, _feasible, snapshot) => {
      made ??= compiled(source);
      const program = made;
      const score = typeof program === 'function' ? program(pod, snapshot) : () => program.message;
      return { score: (_pod, node) => score(node), operands: () => [{ expression: source }] };
    },
  };
};

let library: typeof import('../cel') | undefined;

/** Before a run that has an expression: a search cannot wait for it. */
export async function fetchCel(): Promise<void> {
  library ??= await import('../cel');
}

export function compiled(source: string): Program | Mistake {
  assert(library !== undefined, 'CEL is fetched before a run that has an expression');
  return library.compile(source);
}

export const expressionDefinition = {
  name: EXPRESSION,
  isDefault: false,
  points: ['score'],
  create: expression,
  args: argsFor(EXPRESSION, { expression: expressionSchema }),
  validate: (profile, isEnabledAt) =>
    isEnabledAt('score') && expressionOf(profile) === undefined
      ? [{ path: ['plugins'], message: `${EXPRESSION} has no expression`, remedy: 'give it one' }]
      : [],
} as const satisfies PluginDefinition;
