/** Simulates the settings of a lesson's sliders in the background, and caches the results. */

import { sum } from 'd3-array';
import { useEffect, useRef, useState } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import type { DialResult } from '../../player/types';
import { type DialSetting, type LessonDial, listDialSweeps } from '../../scenario/dials';

/**
 * Returns a function that looks up the simulated result of a dial's setting.
 *
 * The current setting is computed first, and then those that one control reaches, nearest first.
 * Those are needed to mark where the outcome flips, and are then ready before the slider gets there.
 * Only one run is requested at a time, so a fast drag leaves no queue behind.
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
