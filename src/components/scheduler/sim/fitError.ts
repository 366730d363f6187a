import type { Fragment, NodeRefusal, Wording } from '../types';

/** The text of `FailedScheduling` (scheduler framework/types.go, FitError). */

export type Counted = Pick<NodeRefusal, 'node' | 'reasons'>;

/**
 * `0/3 nodes are available: 1 Too many pods, 2 Insufficient cpu.` A node counts once for each of its reasons;
 * `otherwise` is said of all nodes that `counted` does not have.
 */
export function fitError(
  of: Fragment['of'],
  all: readonly string[],
  counted: readonly Counted[],
  otherwise: string,
): Wording {
  const named = new Set(counted.map(({ node }) => node));
  const rest = all.filter((node) => !named.has(node));
  const byReason = new Map<string, string[]>(rest.length === 0 ? [] : [[otherwise, rest]]);
  for (const { node, reasons } of counted)
    for (const reason of reasons) {
      const nodes = byReason.get(reason) ?? [];
      nodes.push(node);
      byReason.set(reason, nodes);
    }
  const fragments = [...byReason]
    .map(([reason, nodes]): Fragment => ({ of, text: `${nodes.length} ${reason}`, reason, nodes }))
    // Sorted as texts: `10 …` stands before `2 …`.
    .sort((a, b) => (a.text < b.text ? -1 : 1));
  return [noneOf(all), ...fragments.flatMap((one, i) => (i === 0 ? [one] : [', ', one])), '.'];
}

export function noneOf(all: readonly string[]): string {
  return `0/${all.length} nodes are available: `;
}

/** As the event has it. */
export function textOf(wording: Wording): string {
  return wording.map((piece) => (typeof piece === 'string' ? piece : piece.text)).join('');
}
