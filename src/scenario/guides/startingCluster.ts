/** Chooses the starting cluster of a guide whose front matter names none. */

import { type Draft, joinTexts } from './draft';

export const DEFAULT_CLUSTER = 'two-nodes';

interface ClusterRule {
  /** The id of a document in `public/examples`. */
  readonly cluster: string;
  /** Whether a guide with this Markdown and these scripts was written for that cluster. */
  readonly fits: (text: string) => boolean;
}

/** The first rule that fits decides. */
const RULES: readonly ClusterRule[] = [];

export function inferStartingCluster(draft: Draft): string {
  const text = joinTexts(draft);
  return RULES.find(({ fits }) => fits(text))?.cluster ?? DEFAULT_CLUSTER;
}
