/** JSON templates whose strings contain CEL expressions, written as `${object.metadata.name}`. */

export type TemplatePath = readonly (string | number)[];
type Evaluate = (expression: string, path: TemplatePath) => unknown;

/** A mistake in a rule, with its path in that rule. */
export class RuleError extends Error {
  constructor(
    readonly path: TemplatePath,
    message: string,
  ) {
    super(message);
  }
}

/**
 * Replaces every expression with its value. A string that is a single expression takes the type of
 * the value, so it can become a number, a list or a map.
 */
export function fillTemplate(template: unknown, path: TemplatePath, evaluate: Evaluate): unknown {
  if (typeof template === 'string') return fillString(template, path, evaluate);
  if (typeof template !== 'object' || template === null) return template;
  if (Array.isArray(template))
    return template.map((item, i) => fillTemplate(item, [...path, i], evaluate));
  return Object.fromEntries(
    Object.entries(template).map(([key, item]) => {
      if (key.includes('${'))
        throw new RuleError([...path, key], 'a key cannot contain an expression');
      return [key, fillTemplate(item, [...path, key], evaluate)];
    }),
  );
}

function fillString(text: string, path: TemplatePath, evaluate: Evaluate): unknown {
  let result = '';
  let position = 0;
  for (let start = text.indexOf('${'); start >= 0; start = text.indexOf('${', position)) {
    result += text.slice(position, start);
    // A doubled dollar sign is an escape. The first one is already in the result.
    if (start > position && text[start - 1] === '$') {
      position = start + 1;
      continue;
    }
    position = findExpressionEnd(text, start + 2, path) + 1;
    const value = evaluate(text.slice(start + 2, position - 1), path);
    if (start === 0 && position === text.length) return value;
    if (typeof value === 'object')
      throw new RuleError(path, 'a list, a map or null cannot be part of a string');
    result += String(value);
  }
  return result + text.slice(position);
}

/** Returns the index of the closing brace, skipping CEL's own maps and strings. */
function findExpressionEnd(text: string, start: number, path: TemplatePath): number {
  let depth = 1;
  let quote = '';
  for (let i = start; i < text.length; i += 1) {
    const char = text[i];
    if (quote !== '') {
      if (char === '\\') i += 1;
      else if (char === quote) quote = '';
    } else if (char === '"' || char === "'") quote = char;
    else if (char === '{') depth += 1;
    else if (char === '}') depth -= 1;
    if (depth === 0) return i;
  }
  throw new RuleError(path, 'the expression has no closing brace');
}
