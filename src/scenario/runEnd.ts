/** Computes when a run ends. */

import type { Scenario, UserAction } from './types';

/** A console line, or its Ctrl+C. */
function isConsoleAction({ action }: UserAction): boolean {
  return /^(kubectl|interrupt|etcdctl|quit)$/.test(action.do);
}

/**
 * A console user must not hit the end of the run, so after each line and its sleeps the run extends
 * by the scenario's length, at most two minutes. The end thus remains a function of the scenario
 * and its actions.
 */
export function getRunEnd({ until }: Scenario, actions: readonly UserAction[]): number {
  let end = until;
  for (const { at, action } of actions.filter(isConsoleAction)) {
    let slept = 0;
    for (const [, seconds] of ('command' in action ? action.command : '').matchAll(/sleep +(\d+)/g))
      slept += Number(seconds);
    end = Math.max(end, at + Math.min(slept, 3_600) * 1e6 + Math.min(until, 120e6));
  }
  return end;
}
