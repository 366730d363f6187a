import * as v from 'valibot';

export const HEAVIEST = 1_000_000;
export const LONGEST_EXPRESSION = 2_000;

export const expression = v.pipe(
  v.string('write a CEL expression, in quotation marks'),
  v.nonEmpty('write a CEL expression'),
  v.maxLength(LONGEST_EXPRESSION),
);
