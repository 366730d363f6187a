/** Whether something can be done to the run at the instant on screen. */
import type { State } from './store';

/**
 * Why not: there is nothing after the `end` in which a deed could show; a `broken` run goes nowhere. An open
 * question is no obstacle: whoever acts goes a way of his own and leaves it behind.
 */
export type Obstacle = 'none' | 'end' | 'broken';

/** A laboratory has neither kubectl nor etcdctl. */
export function hasConsole({ run }: State): boolean {
  return run?.input.scenario.cluster.lab === null;
}

/** By itself where lines were typed, and in a Kubernetes cluster with nothing in it and nothing to come. */
export function isConsoleOpen(state: State): boolean {
  if (state.run === null || !hasConsole(state)) return false;
  const { scenario, actions } = state.run.input;
  const isBare = scenario.cluster.kube?.objects.length === 0 && scenario.timeline.length === 0;
  return (
    state.view.consoleOpen ?? (isBare || actions.some(({ action }) => action.do.endsWith('ctl')))
  );
}

export function obstacleToActing(state: State): Obstacle {
  const { run, instant, playback } = state;
  if (run === null || playback.state === 'loading') return 'none';
  if (playback.state === 'broken') return 'broken';
  return instant.at >= instant.end.at ? 'end' : 'none';
}
