/** Sums up alike activities as one row of the feed or of a step. */

import type { ActivityEntry, FeedRow } from './types';

/** Alike activities that follow each other closely, in ascending order. */
export type Burst = [ActivityEntry, ...ActivityEntry[]];

export function getLast(burst: Burst): ActivityEntry {
  return burst.at(-1) ?? burst[0];
}

export function toRow(burst: Burst, key: string): FeedRow {
  const { event, at, activity } = getLast(burst);
  const { kind, actor, controller = '', values, latest, decision = event } = activity;
  return {
    key,
    kind,
    actor,
    controller,
    at,
    event,
    decision,
    values: { ...values, ...latest },
    count: burst.length,
    names: [...new Set(burst.flatMap((entry) => entry.activity.names ?? []))],
    nodes: [...new Set(burst.flatMap((entry) => entry.activity.node || []))],
  };
}
