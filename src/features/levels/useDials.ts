/**
 * Holds the values of a level's sliders (dials), and simulates how the real component does with
 * each combination of them.
 */

import { useEffect, useMemo, useState } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import { type DialValues, withDialValues } from '../../scenario/levels/dialValues';
import type { LevelDial } from '../../scenario/levels/level';
import type { LevelPlay } from '../../scenario/levels/types';
import { useLevel } from './levelContext';

export interface Dials {
  readonly values: DialValues;
  readonly isTurned: boolean;
  /** The component's play with `values`; undefined while it is computed. */
  readonly play: LevelPlay | undefined;
  turn(variable: string, value: string | number): void;
  /** Whether the component solves the level with each of a dial's values, as far as is known. */
  listResults(dial: LevelDial): readonly (boolean | undefined)[];
}

export function useDials(): Dials {
  const { session } = useOrrery();
  const { opened, level } = useLevel();
  const initial = useMemo(
    (): DialValues => Object.fromEntries(level.dials.map((dial) => [dial.variable, dial.value])),
    [level],
  );
  const [values, setValues] = useState(initial);
  // By the JSON of a setting. Null if the setting makes no valid scenario.
  const [plays, setPlays] = useState<ReadonlyMap<string, LevelPlay | null>>(new Map());
  const listSettings = ({ variable, values: stops }: LevelDial) =>
    stops.map((value): DialValues => ({ ...values, [variable]: value }));

  // The setting on screen comes first. The others follow one by one, for the marks on the dials.
  const missingKey = [values, ...level.dials.flatMap(listSettings)]
    .map((setting) => JSON.stringify(setting))
    .find((key) => !plays.has(key));
  useEffect(() => {
    if (missingKey === undefined) return;
    const storePlay = (play: LevelPlay | null) =>
      setPlays((known) => new Map(known).set(missingKey, play));
    const isInitial = missingKey === JSON.stringify(initial);
    const scenario = isInitial
      ? opened.scenario
      : withDialValues(opened.document, opened.seed, JSON.parse(missingKey));
    if (scenario === null) storePlay(null);
    // A crashed run shows its own error.
    else session.query('level', { moves: null, scenario }).then(storePlay, () => undefined);
  }, [session, opened, initial, missingKey]);

  const getPlay = (setting: DialValues) => plays.get(JSON.stringify(setting)) ?? undefined;
  return {
    values,
    isTurned: JSON.stringify(values) !== JSON.stringify(initial),
    play: getPlay(values),
    turn: (variable, value) => setValues({ ...values, [variable]: value }),
    listResults: (dial) => listSettings(dial).map((setting) => getPlay(setting)?.checklist.passed),
  };
}
