/** Finds where Next and Back stop in a Kubernetes run without narration. Loaded on first use. */

import { logError } from '../../../store/logError';
import { getStagePanel } from '../../../store/panelSelectors';
import { getUserActions, type State } from '../../../store/store';
import type { CommandContext } from './commandContext';
import { isRunUsable } from './cursorCommands';

/** Builds the query that returns both the stops in a user's branch and their narration. */
export function getFeedStopsQuery(state: State): { after: number; workload: string } | null {
  const [first] = getUserActions(state);
  if (first === undefined || state.run?.input.scenario.cluster.kube == null) return null;
  return { after: first.at, workload: showsWorkloadPanel(state) ? state.workload : '' };
}

function showsWorkloadPanel(state: State): boolean {
  return getStagePanel(state)?.name === 'workload';
}

/** `stops` are the generic stops. */
export async function findClusterStops(
  { store, session: { query }, turn }: CommandContext,
  stops: readonly number[],
  isForward: boolean,
): Promise<readonly number[]> {
  const state = store.getState();
  const request = getFeedStopsQuery(state);
  if (request === null && !showsWorkloadPanel(state)) return stops;
  const [first = 0] = stops;
  for (let queriedState = state; ; queriedState = store.getState()) {
    const changeTimes =
      request === null
        ? await query('workloadChangeTimes', { id: state.workload })
        : (await query('feedStops', request)).map(({ at }) => at);
    const { instant } = store.getState();
    const later = changeTimes.filter((at) => at > first && at < instant.end.at);
    const allStops = [first, ...later, instant.end.at];
    if (request === null) return later.length > 0 ? allStops : stops;
    // Wait for the next consequence to be computed, rather than stop where nothing has happened.
    const next = allStops.find((at) => at > instant.at) ?? 0;
    const isKnown =
      queriedState.run?.isComplete !== false || next <= (queriedState.run?.computedUntil ?? 0);
    if (isKnown || !isForward || state.playback.state === 'playing') return allStops;
    const { run } = queriedState;
    query('compute', {}).catch(logError);
    await turn.waitUntil(() => store.getState().run !== run || !isRunUsable(store.getState()));
    if (!isRunUsable(store.getState())) return allStops;
  }
}
