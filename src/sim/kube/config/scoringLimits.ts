/** Limits on plugin weights and on the CEL scoring expression. */

import * as v from 'valibot';

export const MAX_PLUGIN_WEIGHT = 1_000_000;
export const MAX_EXPRESSION_CHARS = 2_000;

export const expressionSchema = v.pipe(
  v.string('write a CEL expression, in quotation marks'),
  v.nonEmpty('write a CEL expression'),
  v.maxLength(MAX_EXPRESSION_CHARS),
);
