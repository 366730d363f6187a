/** Chooses the starting cluster of a guide whose front matter names none. */

import { type Draft, joinTexts } from './draft';

export const DEFAULT_CLUSTER = 'two-nodes';

interface ClusterRule {
  /** The id of a document in `public/examples`. */
  readonly cluster: string;
  /** Whether a guide with this Markdown and these scripts was written for that cluster. */
  readonly fits: (text: string) => boolean;
}

export const BARE_CLUSTER = 'bare-machines';

/** `server` is an everyday word, so it counts only as a machine to log in to. */
const BARE_MACHINE_NAMES = [
  /\bjumpbox\b/,
  /@server(?![\w-])|\bssh server(?![\w-])/,
  /(?<![\w-])node-0\b/,
  /(?<![\w-])node-1\b/,
];

/** A ready-made cluster may have nodes called node-0 and node-1, so a third name is needed. */
const usesBareMachines = (text: string): boolean =>
  /\b(ssh|scp) /.test(text) && BARE_MACHINE_NAMES.filter((name) => name.test(text)).length >= 3;

/** The first rule that fits decides. */
const RULES: readonly ClusterRule[] = [{ cluster: BARE_CLUSTER, fits: usesBareMachines }];

export function inferStartingCluster(draft: Draft): string {
  const text = joinTexts(draft);
  return RULES.find(({ fits }) => fits(text))?.cluster ?? DEFAULT_CLUSTER;
}
