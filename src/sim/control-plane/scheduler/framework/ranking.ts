/** Turns the plugins' scores into totals, and into a ranking when someone reads an attempt. */

import type { NodeScore, SchedulingAttempt, ScoreColumn } from '../types';

/** An attempt is explained by its best nodes. A `SchedulingReview` has all. */
const MAX_EXPLAINED_NODES = 25;

export function sumScores(columns: readonly ScoreColumn[], nodeCount: number): readonly number[] {
  const totals = new Array<number>(nodeCount).fill(0);
  for (const { scores, weight } of columns)
    for (let i = 0; i < nodeCount; i += 1) totals[i] = (totals[i] ?? 0) + (scores[i] ?? 0) * weight;
  return totals;
}

/** Returns the scores best first, with ties in node order. */
export function rankNodes(
  feasible: readonly string[],
  columns: SchedulingAttempt['columns'],
  limit = MAX_EXPLAINED_NODES,
): readonly NodeScore[] {
  if (columns === null) return [];
  return sumScores(columns, feasible.length)
    .map((total, i) => ({ total, i }))
    .sort((a, b) => b.total - a.total)
    .slice(0, limit)
    .map(({ total, i }) => ({
      node: feasible[i] ?? '',
      plugins: columns.map(({ plugin, weight, raw, scores, operands }) => ({
        plugin,
        weight,
        raw: raw[i] ?? 0,
        score: scores[i] ?? 0,
        ...(operands && { operands: operands[i] ?? [] }),
      })),
      total,
    }));
}
