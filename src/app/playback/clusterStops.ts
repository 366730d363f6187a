import type { Player } from '../../player/types';
import { stagedPanels } from '../../store/shownPanels';
import { ownDeeds, type State, type Store } from '../../store/store';

/** Where a clicker stops in a run with Kubernetes that no lesson tells. Fetched with the first such press. */

/** The question whose answer gives both the stops of one's own branch and what is said at them. */
export function askWhatFollowed(state: State): { after: number; workload: string } | null {
  const [first] = ownDeeds(state);
  if (first === undefined || state.run?.input.scenario.cluster.kube == null) return null;
  return { after: first.at, workload: drawsWorkload(state) ? state.workload : '' };
}

function drawsWorkload(state: State): boolean {
  return stagedPanels(state).some(({ name }) => name === 'workload');
}

/** `stops` = those of any run. null = the viewer has gone elsewhere meanwhile. */
export async function clusterStops(
  store: Store,
  query: Player['query'],
  stops: readonly number[],
  isForward: boolean,
): Promise<readonly number[] | null> {
  const state = store.getState();
  const ask = askWhatFollowed(state);
  if (ask === null && !drawsWorkload(state)) return stops;
  const [first = 0] = stops;
  for (let asked = state; ; asked = store.getState()) {
    const turns =
      ask === null
        ? await query('workloadTurns', { id: state.workload })
        : (await query('consequences', ask)).map(({ at }) => at);
    const { run, instant, branches } = store.getState();
    if (run?.input.scenario !== state.run?.input.scenario) return null;
    if (branches.current !== state.branches.current) return null;
    const later = turns.filter((at) => at > first && at < instant.end.at);
    const found = [first, ...later, instant.end.at];
    if (ask === null) return later.length > 0 ? found : stops;
    // A press waits for the next consequence to be computed, rather than stop where nothing has happened.
    const next = found.find((at) => at > instant.at) ?? 0;
    const isKnown = asked.run?.isComplete !== false || next <= (asked.run?.computedUntil ?? 0);
    if (isKnown || !isForward || state.playback.state === 'playing') return found;
    await computedFurther(store, asked);
    if (store.getState().instant.at !== state.instant.at) return null;
  }
}

function computedFurther(store: Store, { run }: State): Promise<void> {
  return new Promise((resolve) => {
    if (store.getState().run !== run) return resolve();
    const stop = store.subscribe((state) => {
      if (state.run === run) return;
      stop();
      resolve();
    });
  });
}
