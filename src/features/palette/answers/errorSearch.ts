/** Finds the labs in which an error message appears, whatever names and addresses it has there. */

import type { SearchPage } from './passages';
import { isKorean, listStems } from './words';

/** Tells an error message from other output, and from a question. */
export const ERROR_WORD =
  /refus|fail|error|errimage|forbid|denied|unauthori|unable|cannot|backoff|back-off|exceed|expired|x509|insufficient|untolerated|unbound|unknown|invalid|notready|not found|no such|didn't|timeout|timed out|terminating|nospace|violate|unschedulable/i;

const MAX_LABS = 3;
/** Of the query's words that the message has, or the other way around for a pasted line. */
const MIN_SHARE = 0.7;

export function createErrorSearch(pages: readonly SearchPage[]): (query: string) => SearchPage[] {
  const messages = pages.flatMap((page) =>
    (page.errors ?? []).map((message, rank) => ({
      page,
      rank,
      stems: new Set(listStems(message)),
    })),
  );
  return (query) => {
    if (!ERROR_WORD.test(query)) return [];
    const stems = [...new Set(listStems(query))].filter((stem) => !isKorean(stem));
    const matches = messages.flatMap(({ page, rank, stems: own }) => {
      const count = stems.filter((stem) => own.has(stem)).length;
      const needed = MIN_SHARE * Math.min(stems.length, Math.max(own.size, 6));
      return count >= needed ? { page, rank, count } : [];
    });
    matches.sort((a, b) => b.count - a.count || a.rank - b.rank);
    return [...new Set(matches.map(({ page }) => page))].slice(0, MAX_LABS);
  };
}
