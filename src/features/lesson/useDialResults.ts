/** Simulates the settings of a lesson's sliders in the background, and caches the results. */

import { sum } from 'd3-array';
import { useEffect, useRef, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { ExperimentResult } from '../../player/types';
import { listSweeps } from '../../scenario/experiments/settings';
import type { Experiment, ExperimentSetting } from '../../scenario/types';

const NO_RESULTS: ReadonlyMap<string, ExperimentResult> = new Map();

/**
 * Returns a function that looks up the simulated result of a setting (one value per slider), or
 * gives undefined if it has not been computed yet.
 *
 * The current setting is simulated first, followed by the settings that differ from it in one
 * slider, nearest first. Their results are needed for the ticks that show where the outcome
 * changes, and are then cached before the user drags there. Only one simulation is requested at a
 * time, so a fast drag does not build up a queue.
 */
export function useDialResults(
  dial: Experiment,
  setting: ExperimentSetting,
): (setting: ExperimentSetting) => ExperimentResult | undefined {
  const { session } = useOrrery();
  const runId = useOrreryState((state) => state.runId);
  const [known, setKnown] = useState({ runId, results: NO_RESULTS });
  const results = known.runId === runId ? known.results : NO_RESULTS;
  const isRunning = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a result of an earlier run changes `known`, and frees the worker.
  useEffect(() => {
    const getDistance = (other: ExperimentSetting) =>
      sum(other, (index, control) => Math.abs(index - (setting[control] ?? 0)));
    const next = listSweeps(dial, setting)
      .flat()
      .sort((a, b) => getDistance(a) - getDistance(b))
      .find((other) => !results.has(other.join()));
    if (next === undefined || isRunning.current) return;
    isRunning.current = true;
    void session
      .query('experiment', { setting: next })
      .catch((error: unknown) => ({ problem: error instanceof Error ? error.message : '' }))
      .then((result) => {
        isRunning.current = false;
        setKnown({ runId, results: new Map(results).set(next.join(), result) });
      });
  }, [session, dial, setting, runId, results, known]);
  return (wanted) => results.get(wanted.join());
}
