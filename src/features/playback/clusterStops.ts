/** Finds where Next and Back stop in a Kubernetes run without narration. Loaded on first use. */

import type { Player } from '../../player/types';
import { getStagePanel } from '../../store/panelSelectors';
import { getUserActions, type State, type Store } from '../../store/store';

/** Builds the query that returns both the stops in a user's branch and their narration. */
export function getConsequencesQuery(state: State): { after: number; workload: string } | null {
  const [first] = getUserActions(state);
  if (first === undefined || state.run?.input.scenario.cluster.kube == null) return null;
  return { after: first.at, workload: showsWorkloadPanel(state) ? state.workload : '' };
}

function showsWorkloadPanel(state: State): boolean {
  return getStagePanel(state)?.name === 'workload';
}

/** `stops` are the generic stops. Resolves to null if the user navigated elsewhere meanwhile. */
export async function findClusterStops(
  store: Store,
  query: Player['query'],
  stops: readonly number[],
  isForward: boolean,
): Promise<readonly number[] | null> {
  const state = store.getState();
  const request = getConsequencesQuery(state);
  if (request === null && !showsWorkloadPanel(state)) return stops;
  const [first = 0] = stops;
  for (let queriedState = state; ; queriedState = store.getState()) {
    const changeTimes =
      request === null
        ? await query('workloadChangeTimes', { id: state.workload })
        : (await query('consequences', request)).map(({ at }) => at);
    const { run, instant, branches } = store.getState();
    if (run?.input.scenario !== state.run?.input.scenario) return null;
    if (branches.current !== state.branches.current) return null;
    const later = changeTimes.filter((at) => at > first && at < instant.end.at);
    const allStops = [first, ...later, instant.end.at];
    if (request === null) return later.length > 0 ? allStops : stops;
    // Wait for the next consequence to be computed, rather than stop where nothing has happened.
    const next = allStops.find((at) => at > instant.at) ?? 0;
    const isKnown =
      queriedState.run?.isComplete !== false || next <= (queriedState.run?.computedUntil ?? 0);
    if (isKnown || !isForward || state.playback.state === 'playing') return allStops;
    await waitForMoreComputed(store, queriedState);
    if (store.getState().instant.at !== state.instant.at) return null;
  }
}

function waitForMoreComputed(store: Store, { run }: State): Promise<void> {
  return new Promise((resolve) => {
    if (store.getState().run !== run) return resolve();
    const unsubscribe = store.subscribe((state) => {
      if (state.run === run) return;
      unsubscribe();
      resolve();
    });
  });
}
