/** `[?x]` and `{?key: x}` leave out an optional without a value. The library cannot parse them. */

import { unwrapOptional } from './celLibraries';
import {
  type ASTNode,
  createCelError,
  type NodeOverride,
  type ParseResult,
  walkNodes,
} from './meteredCel';

/** The items of lists, and the values of maps, that have a question mark. */
export const OPTIONAL_ITEMS = new WeakSet<ASTNode>();
/** Each mark costs one more parse. */
const MAX_MARKS = 100;

/** Blanks out each question mark that the parser stops at, which keeps all positions. */
export function parseWithOptionalItems(
  parse: (text: string) => ParseResult,
  source: string,
): ParseResult {
  const errorsByMark = new Map<number, unknown>();
  let text = source;
  let run: ParseResult | undefined;
  while (run === undefined)
    try {
      run = parse(text);
    } catch (error) {
      const at: number = Object(error).range?.start ?? 0;
      if (!/[[{,]\s*\?$/.test(source.slice(0, at + 1))) throw error;
      if (errorsByMark.set(at, error).size > MAX_MARKS || text[at] !== '?')
        throw createCelError(`Orrery: at most ${MAX_MARKS} optional items are modeled`, {
          start: at,
          end: at,
        });
      text = `${text.slice(0, at)} ${text.slice(at + 1)}`;
    }
  if (errorsByMark.size === 0) return run;
  for (const node of walkNodes(run.ast)) {
    const marked = listEntries(node).filter(([{ start }]) =>
      errorsByMark.delete(source.slice(0, start).search(/\?[\s(]*$/)),
    );
    for (const [, value] of marked) OPTIONAL_ITEMS.add(value);
  }
  // A mark anywhere else, such as before an argument, is a syntax error.
  for (const error of errorsByMark.values()) throw error;
  return run;
}

/** A list's item is its own key. */
type Entry = readonly [key: ASTNode, value: ASTNode];

function listEntries(node: ASTNode): readonly Entry[] {
  if (node.op === 'list') return node.args.map((item) => [item, item]);
  return node.op === 'map' ? node.args : [];
}

export function formatNotOptional(type: string): string {
  return `expected type 'optional_type(${type})' but found '${type}'`;
}

export function overrideLiteral(node: ASTNode): NodeOverride {
  const entries = listEntries(node);
  return {
    check: (checker, scope) => {
      for (const part of new Set(entries.flat())) {
        const { name } = checker.check(part, scope);
        if (OPTIONAL_ITEMS.has(part) && !/^(optional|dyn)/.test(name))
          throw createCelError(formatNotOptional(name), part);
      }
      return checker.getType(node.op);
    },
    evaluate: (evaluator, scope) => {
      const present = entries.flatMap(([key, item]) => {
        const result = evaluator.run(item, scope);
        const values = OPTIONAL_ITEMS.has(item) ? unwrapOptional(result) : [result];
        return values.map((value) => ({ key, value }));
      });
      return node.op === 'list'
        ? present.map(({ value }) => value)
        : new Map(present.map(({ key, value }) => [evaluator.run(key, scope), value]));
    },
  };
}
