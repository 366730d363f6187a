/** Simulates the settings of a lesson's sliders in the background, and caches the results. */

import { sum } from 'd3-array';
import { useEffect, useRef, useState } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import type { DialResult } from '../../player/types';
import { type DialSetting, type LessonDial, listDialSweeps } from '../../scenario/dials';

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
  dial: LessonDial,
  setting: DialSetting,
): (setting: DialSetting) => DialResult | undefined {
  const { session } = useOrrery();
  const [results, setResults] = useState<ReadonlyMap<string, DialResult>>(new Map());
  const isRunning = useRef(false);
  useEffect(() => {
    const getDistance = (other: DialSetting) =>
      sum(other, (index, control) => Math.abs(index - (setting[control] ?? 0)));
    const next = listDialSweeps(dial, setting)
      .flat()
      .sort((a, b) => getDistance(a) - getDistance(b))
      .find((other) => !results.has(other.join()));
    if (next === undefined || isRunning.current) return;
    isRunning.current = true;
    void session
      .query('dial', { setting: next })
      .catch((error: unknown) => ({ problem: error instanceof Error ? error.message : '' }))
      .then((result) => {
        isRunning.current = false;
        setResults((known) => new Map(known).set(next.join(), result));
      });
  }, [session, dial, setting, results]);
  return (wanted) => results.get(wanted.join());
}
