import type { Scenario, UserAction } from './types';

/** A line of the console, or its Ctrl+C. */
function isTyped({ action }: UserAction): boolean {
  return /^(kubectl|interrupt|etcdctl|quit)$/.test(action.do);
}

/**
 * When a run ends. Whoever works at the console must not meet the end: behind each line, and what it sleeps, the run lasts as
 * long again as its document, two minutes at the most. So it stays a function of document and deeds.
 */
export function endOf({ until }: Scenario, actions: readonly UserAction[]): number {
  let end = until;
  for (const { at, action } of actions.filter(isTyped)) {
    let slept = 0;
    for (const [, seconds] of ('command' in action ? action.command : '').matchAll(/sleep +(\d+)/g))
      slept += Number(seconds);
    end = Math.max(end, at + Math.min(slept, 3_600) * 1e6 + Math.min(until, 120e6));
  }
  return end;
}
