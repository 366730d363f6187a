import { assert } from '../../../base/kernel/assert';
import { expressionSchema } from '../../../kube/config/scoringLimits';
import type { ExpressionError, ScoreProgram } from '../framework/cel';
import type { PluginFactory } from '../framework/framework';
import { createArgsSchema } from '../framework/pluginArgs';
import type { PluginDefinition } from '../framework/pluginDefinition';
import { EXPRESSION_PLUGIN, getScoreExpression } from '../schedulerConfig';

/** A user-defined score as a CEL expression, in place of a plugin that would be written in Go. */
export const expressionPlugin: PluginFactory<{ readonly expression?: string }> = (
  _release,
  { expression: source = '' } = {},
) => {
  let compileResult: ScoreProgram | ExpressionError | undefined;
  return {
    name: EXPRESSION_PLUGIN,
    preScore: (pod, _feasible, snapshot) => {
      compileResult ??= compileExpression(source);
      const program = compileResult;
      const score = typeof program === 'function' ? program(pod, snapshot) : () => program.message;
      return { score: (_pod, node) => score(node), operands: () => [{ expression: source }] };
    },
  };
};

let library: typeof import('../framework/cel') | undefined;

/** Must finish before a run that has an expression, because a search is synchronous. */
export async function loadCel(): Promise<void> {
  library ??= await import('../framework/cel');
}

export function compileExpression(source: string): ScoreProgram | ExpressionError {
  assert(library !== undefined, 'CEL is fetched before a run that has an expression');
  return library.compileScoreExpression(source);
}

export const expressionDefinition = {
  name: EXPRESSION_PLUGIN,
  isDefault: false,
  points: ['score'],
  create: expressionPlugin,
  args: createArgsSchema(EXPRESSION_PLUGIN, { expression: expressionSchema }),
  validate: (profile, isEnabledAt) =>
    isEnabledAt('score') && getScoreExpression(profile) === undefined
      ? [
          {
            path: ['plugins'],
            message: `${EXPRESSION_PLUGIN} has no expression`,
            fix: 'set args.expression under pluginConfig',
          },
        ]
      : [],
} as const satisfies PluginDefinition;
