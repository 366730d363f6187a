/** Searches a run's events by their labels and entities. */

import type { EventView } from '../../../sim/kube/contract/contract';

/** Returns the ids of events up to `end` whose label or entities contain all search words. */
export function findEvents(
  events: readonly EventView[],
  search: string,
  end: number,
): readonly number[] | null {
  const words = search.toLowerCase().split(/\s+/).filter(isWord);
  if (words.length === 0) return null;
  const found: number[] = [];
  for (const { id, at, label, entities } of events) {
    if (at > end) break;
    const text = `${label} ${entities.join(' ')}`.toLowerCase();
    if (words.every((word) => text.includes(word))) found.push(id);
  }
  return found;
}

/**
 * Returns the match before (-1) or after (1) the current event, wrapping around. Null if there are
 * none.
 */
export function findNextMatch(
  found: readonly number[],
  currentEvent: number,
  direction: 1 | -1,
): number | null {
  return direction === 1
    ? (found.find((id) => id > currentEvent) ?? found[0] ?? null)
    : (found.findLast((id) => id < currentEvent) ?? found.at(-1) ?? null);
}

function isWord(word: string): boolean {
  return word !== '';
}
