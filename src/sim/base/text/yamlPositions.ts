/** Records where js-yaml finds each key and item, since it reports values only. */

import type { EventType, State } from 'js-yaml';
import { MERGE_KEY } from './yamlSchema';

export interface YamlPosition {
  /** The offset of a field's key, or of an item or document. */
  readonly offset: number;
  readonly valueOffset: number;
  /** Fields or items in text order. A repeated key is listed each time, and merged keys are not. */
  readonly children: readonly (readonly [string | number, YamlPosition])[];
}

interface ParsedNode {
  readonly from: number;
  to: number;
  result: unknown;
  readonly nodes: ParsedNode[];
}

/** `base` is the offset of `text` in its file. */
export function createPositionRecorder(text: string, base: number) {
  const createNode = (from: number): ParsedNode => ({ from, to: from, result: null, nodes: [] });
  const stream = createNode(0);
  const open = [stream];

  function listener(event: EventType, { position, result }: State): void {
    if (event === 'close') Object.assign(open.pop() ?? stream, { to: position, result });
    else {
      const node = createNode(position);
      open.at(-1)?.nodes.push(node);
      open.push(node);
    }
  }

  function skipBlanks(from: number): number {
    BLANKS.lastIndex = from;
    BLANKS.test(text);
    return BLANKS.lastIndex;
  }

  function toPosition(node: ParsedNode, keyNode = node): YamlPosition {
    const { result, nodes } = node;
    const [first] = nodes;
    // The parser tries each value as a key first, which wraps it in a second node.
    if (first !== undefined && first.result === result) return toPosition(first, keyNode);
    const children: [string | number, YamlPosition][] = [];
    let index = 0;
    for (const [i, child] of nodes.entries())
      if (Array.isArray(result)) {
        // An empty item may have no node.
        while (result[index] === null && child.result !== null) index += 1;
        children.push([index++, toPosition(child)]);
      } else if (text[skipBlanks(child.to)] === ':' && typeof child.result !== 'object')
        children.push([String(child.result), toPosition(nodes[i + 1] ?? child, child)]);
    return {
      offset: base + skipBlanks(keyNode.from),
      valueOffset: base + skipBlanks(result === null ? keyNode.from : node.from),
      children: children.filter(([key]) => !String(key).startsWith(MERGE_KEY)),
    };
  }

  return { listener, getRoot: (index: number) => toPosition(stream.nodes[index] ?? stream) };
}

const BLANKS = /\s*(?:#.*\s*)*/y;

/**
 * Returns the offset of a field such as `items[0].metadata.name`, or of the nearest one around it.
 * Keys may contain periods.
 */
export function findFieldOffset(position: YamlPosition, field: string): number {
  const path = /^[.[]/.test(field) ? field : `.${field}`;
  const [next] = position.children
    .map(([key, child]) => ({ step: typeof key === 'number' ? `[${key}]` : `.${key}`, child }))
    .filter(({ step }) => path.startsWith(step) && /^(?:$|[.[])/.test(path.slice(step.length)))
    .sort((a, b) => b.step.length - a.step.length);
  return next ? findFieldOffset(next.child, path.slice(next.step.length)) : position.offset;
}

/** Lists the keys that repeat within their map, inner ones first as go-yaml reports them. */
export function findRepeatedKeys({ children }: YamlPosition): { key: string; offset: number }[] {
  const seen = new Set<string | number>();
  return children.flatMap(([key, child]) => {
    const repeated = seen.has(key) ? [{ key: String(key), offset: child.offset }] : [];
    seen.add(key);
    return [...findRepeatedKeys(child), ...repeated];
  });
}
