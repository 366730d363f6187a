/**
 * Queries the simulation's worker for the metric samples of the open run, and of a compared run.
 */

import { useIsPaused, useOtherBranch } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import type { ChartName } from '../../sim/inspection/chartNames';
import type { ChartsView } from '../../sim/inspection/chartsView';
import type { State } from '../../store/store';
import { chartTexts } from './chartTexts';

const POLL_MS = 300;

/**
 * Whether the "Why?" explanations are available. `diagnosis.problems` is null until the first
 * diagnosis arrives. It is also null while a lab (an exercise) is unsolved, because the problems
 * and their explanations would give the answer away.
 */
export const canAskWhy = ({ diagnosis }: State) => diagnosis.problems !== null;

/** The charts of an outage, and of any unsolved lab, stop at the cursor, as real ones do. */
export function useShowsFuture(): boolean {
  const isLab = useOrrery().labRules !== undefined;
  return useOrreryState(
    (state) => !isLab || (canAskWhy(state) && !state.run?.input.scenario.lab?.outage),
  );
}

/**
 * Returns the chart data up to the time `stop`, or null while it loads. Without `names`, the worker
 * picks the charts, preferring those that vary. `at` is the time at which current values are read.
 */
export function useChartsView(stop: number, names: readonly ChartName[] | undefined, at?: number) {
  const reveals = useOrreryState(canAskWhy);
  const until = useOrreryState(({ run }) => Math.min(stop, run?.computedUntil ?? 0));
  const isGrowing = useOrreryState(({ run }) => !run?.isComplete && !run?.isIdle);
  const hidesFuture = !useShowsFuture();
  const request = {
    until,
    names,
    reveals,
    ...(at !== undefined && { at }),
    ...(hidesFuture && { hidesFuture }),
  };
  const isSettled = useIsPaused() && !isGrowing;
  const intervalMs = isSettled ? 0 : POLL_MS;
  return useRunQuery('charts', request, { position: null, intervalMs }).data ?? null;
}

/**
 * Returns the data and the caption for the dashed lines, or null if there are none. The data is
 * from the branch (an alternative history of the run) that the user compares with. Without such a
 * branch, once an outage lab has revealed its cause (the debrief), the data is from the same run
 * without the action that triggered the outage.
 */
export function useDashedView(
  until: number,
  names: readonly ChartName[],
): { readonly view: ChartsView; readonly caption: string } | null {
  const texts = chartTexts[useOrreryState(({ view }) => view.lang)];
  const branch = useOtherBranch('other');
  const isLab = useOrrery().labRules !== undefined;
  const isOutageExplained = useOrreryState(
    (state) => canAskWhy(state) && Boolean(state.run?.input.scenario.lab?.outage),
  );
  const isDebrief = isLab && isOutageExplained;
  const isComplete = useOrreryState(({ run }) => run?.isComplete === true);
  const debriefSource = isDebrief ? { withoutTrigger: true, reveals: true } : null;
  const source = branch ? { actions: branch.actions } : debriefSource;
  const request = source && isComplete ? { until, names, ...source } : null;
  const { data: view } = useRunQuery('charts', request, { position: null, keepsPrevious: true });
  const caption = branch ? texts.dashedBranch(branch.name) : texts.dashedWithout;
  return source && view ? { view, caption } : null;
}
