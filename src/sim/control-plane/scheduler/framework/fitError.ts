/** Builds the `FailedScheduling` message (scheduler framework/types.go, FitError). */

import type { MessageFragment, MessageParts, NodeRefusal } from '../types';

export type NodeReasons = Pick<NodeRefusal, 'node' | 'reasons'>;

/**
 * Builds a message such as `0/3 nodes are available: 1 Too many pods, 2 Insufficient cpu.` A node
 * counts once per reason. `rejections` has at most one entry per node, and `defaultReason` applies to
 * the nodes without one.
 */
export function buildFitError(
  half: MessageFragment['of'],
  allNodes: readonly string[],
  rejections: readonly NodeReasons[],
  defaultReason: string,
): MessageParts {
  const rest = rejections.length === allNodes.length ? [] : listOtherNodes(allNodes, rejections);
  const byReason = new Map<string, string[]>(rest.length === 0 ? [] : [[defaultReason, rest]]);
  for (const { node, reasons } of rejections)
    for (const reason of reasons) {
      const nodes = byReason.get(reason);
      if (nodes === undefined) byReason.set(reason, [node]);
      else nodes.push(node);
    }
  const fragments = [...byReason]
    .map(
      ([reason, nodes]): MessageFragment => ({
        of: half,
        text: `${nodes.length} ${reason}`,
        reason,
        nodes,
      }),
    )
    // Sorted as strings, so `10 …` comes before `2 …`.
    .sort((a, b) => (a.text < b.text ? -1 : 1));
  return [
    formatNoNodesPrefix(allNodes),
    ...fragments.flatMap((fragment, i) => (i === 0 ? [fragment] : [', ', fragment])),
    '.',
  ];
}

function listOtherNodes(allNodes: readonly string[], rejections: readonly NodeReasons[]): string[] {
  const rejectedNodes = new Set(rejections.map(({ node }) => node));
  return allNodes.filter((node) => !rejectedNodes.has(node));
}

export function formatNoNodesPrefix(allNodes: readonly string[]): string {
  return `0/${allNodes.length} nodes are available: `;
}

/** Returns the message as the Event has it. */
export function joinMessageParts(parts: MessageParts): string {
  return parts.map((part) => (typeof part === 'string' ? part : part.text)).join('');
}
