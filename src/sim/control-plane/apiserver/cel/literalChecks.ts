/** The checks of a rule's constants, which follow type checking (cel-go cel/validator.go, ext/formatting.go). */

import { type ASTNode, getCalledFunctionName } from '../../../kube/api/cel/meteredCel';
import { parseGoDurationNanos } from '../../../kube/api/goDuration';
import { findFormatCheck } from '../../../kube/api/schemaFormats';
import { compilePattern } from '../kinds/schemaValidation';
import { formatType, type StaticType } from './schemaTypes';
import { isAssignable, listOperands, type NodeTypes, TypeCheckError } from './typeChecker';

function getText(node: ASTNode | undefined): string | undefined {
  return node?.op === 'value' && typeof node.args === 'string' ? node.args : undefined;
}

export function checkLiterals(
  node: ASTNode,
  types: NodeTypes,
  mayMixTypes = false,
): TypeCheckError[] {
  const [name, operands] = [getCalledFunctionName(node), listOperands(node)];
  const errors = operands.flatMap((operand) =>
    checkLiterals(operand, types, mayMixTypes || name === 'format'),
  );
  const [first = node, second] = operands;
  const text = getText(first);
  if (node.op === 'list' && !mayMixTypes) errors.push(...checkSameType(operands, types));
  if (node.op === 'map' && !mayMixTypes)
    for (const side of [0, 1])
      errors.push(
        ...checkSameType(
          operands.filter((_, i) => i % 2 === side),
          types,
        ),
      );
  if (text === undefined) return errors;
  if (
    (name === 'duration' && parseGoDurationNanos(text) instanceof Error) ||
    (name === 'timestamp' && !findFormatCheck('date-time')?.(text))
  )
    errors.push(new TypeCheckError(`invalid ${name} argument`, first));
  return name === 'format' && second?.op === 'list'
    ? [...errors, ...checkFormatCall(node, text, second.args, types)]
    : errors;
}

function checkSameType([first, ...rest]: readonly ASTNode[], types: NodeTypes): TypeCheckError[] {
  const expected = first && types.get(first);
  const isDeclaredMix = (a?: StaticType, b?: StaticType) =>
    (a?.isDeclaredDyn || b?.isDeclaredDyn) && a?.kind !== b?.kind;
  const odd = rest.find(
    (node) => !isAssignable(expected, types.get(node)) || isDeclaredMix(expected, types.get(node)),
  );
  const actual = odd && types.get(odd);
  return expected && actual
    ? [
        new TypeCheckError(
          `expected type '${formatType(expected)}' but found '${formatType(actual)}'`,
          odd,
        ),
      ]
    : [];
}

const CLAUSES: readonly (readonly [verbs: string, kinds: RegExp, problem: string])[] = [
  [
    's',
    /^(?!object|optional)/,
    'string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps',
  ],
  ['d', /int/, 'decimal clause can only be used on integers'],
  ['f', /double|string/, 'fixed-point clause can only be used on doubles'],
  ['e', /double|string/, 'scientific clause can only be used on doubles'],
  ['b', /int|bool/, 'only integers and bools can be formatted as binary'],
  ['xX', /int|string|bytes/, 'only integers, byte buffers, and strings can be formatted as hex'],
  ['o', /int/, 'octal clause can only be used on integers'],
];

function checkFormatCall(
  call: ASTNode,
  text: string,
  values: readonly ASTNode[],
  types: NodeTypes,
): TypeCheckError[] {
  const verbs = [...text.matchAll(/%%|%(?:\.\d+)?(.?)/g)].flatMap(([, verb]) => verb ?? []);
  const fail = (message: string, node = call) => [new TypeCheckError(message, node)];
  for (const [i, verb] of verbs.entries()) {
    const value = values[i];
    if (value === undefined) return fail(`index ${i} out of range`);
    if (verb === '') return fail('unexpected end of string');
    const [, kinds, problem] = CLAUSES.find(([names]) => names.includes(verb)) ?? [];
    if (!kinds)
      return fail(`could not parse formatting clause: unrecognized formatting clause "${verb}"`);
    const { kind = 'dyn', name = kind } = types.get(value) ?? {};
    if (kind !== 'dyn' && !kinds.test(kind))
      return fail(`error during formatting: ${problem}, was given ${name}`, value);
  }
  return values.length > verbs.length
    ? fail(
        `too many arguments supplied to string.format (expected ${verbs.length}, got ${values.length})`,
      )
    : [];
}

/** Constant patterns are compiled with the program. Returns the first syntax error. */
export function findPatternError(nodes: Iterable<ASTNode>): string | undefined {
  return [...nodes]
    .filter((node) => /^(find|findAll|matches_)$/.test(getCalledFunctionName(node)))
    .map((node) => compilePattern({ pattern: getText(listOperands(node)[1]) ?? '' }))
    .find((result) => typeof result === 'string');
}
