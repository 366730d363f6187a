/** Finds the labs in which an error message appears, whatever names and addresses it has there. */

import type { SearchPage } from './passages';
import { isKorean, listStems } from './words';

/** Tells an error message from other output, and from a question. */
export const ERROR_WORD =
  /refus|fail|error|errimage|forbid|denied|unauthori|unable|cannot|backoff|back-off|exceed|expired|x509|insufficient|untolerated|unbound|unknown|invalid|notready|not found|no such|didn't|timeout|timed out|terminating|nospace|violate|unschedulable/i;

const MAX_LABS = 3;
/** The share of the shorter text's words that both the query and a message must have. */
const MIN_SHARE = 0.7;
/** A shorter message counts as this long, so that it does not match every long query. */
const MIN_MESSAGE_WORDS = 6;

/** Returns a search that compares word stems, and gives the best matching labs first. */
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
    // Error messages are English, so the Korean words of a question cannot match.
    const stems = [...new Set(listStems(query))].filter((stem) => !isKorean(stem));
    const matches = messages.flatMap(({ page, rank, stems: messageStems }) => {
      const sharedCount = stems.filter((stem) => messageStems.has(stem)).length;
      const neededCount =
        MIN_SHARE * Math.min(stems.length, Math.max(messageStems.size, MIN_MESSAGE_WORDS));
      return sharedCount >= neededCount ? { page, rank, sharedCount } : [];
    });
    // A lab lists its most typical error first.
    matches.sort((a, b) => b.sharedCount - a.sharedCount || a.rank - b.rank);
    return [...new Set(matches.map(({ page }) => page))].slice(0, MAX_LABS);
  };
}
