/** Plays a film after each new move. Saved moves and Undo lead straight to their board. */

import { useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useOrreryState, usePageStore } from '../../hooks/useOrrery';
import type { LevelPlay } from '../../scenario/levels/types';
import { buildMoveFilm, buildWholeFilm, toStills } from '../../views/levels/film';
import { useLevel } from './levelContext';
import { type Film, useFilm } from './useFilm';

export interface MoveFilm extends Film {
  /** The play whose goals are shown. Until a film has shown its result, it is the one before the move. */
  readonly judgedPlay: LevelPlay | null;
  /** Plays the whole run of a level that is over. */
  replay(): void;
}

interface Take {
  readonly play: LevelPlay | null;
  readonly before: LevelPlay | null;
  readonly kind: 'none' | 'move' | 'replay';
  readonly picks: readonly string[];
}

/** `picks` are those with which the latest move was made. */
export function useMoveFilm(play: LevelPlay | null, picks: readonly string[]): MoveFilm {
  const { view, context } = useLevel();
  const reducedMotion = useOrreryState((state) => state.view.reducedMotion);
  const isLed = useStore(usePageStore(), (state) => state.view.isLed);
  const [take, setTake] = useState<Take>({ play, before: null, kind: 'none', picks });
  if (take.play !== play) {
    const kind = hasNewMove(take.play, play) ? 'move' : 'none';
    setTake({ play, before: take.play, kind, picks });
  }
  const shots = useMemo(() => {
    if (take.play === null || take.kind === 'none') return [];
    const source = { view, context, play: take.play };
    if (take.kind === 'replay') return buildWholeFilm(source);
    const film = buildMoveFilm(source, take.picks);
    if (!reducedMotion) return film;
    // A window that is led has no button to go on with.
    return isLed ? [] : toStills(film);
  }, [view, context, take, reducedMotion, isLed]);
  const film = useFilm(shots, take);
  const showsResult = play?.status === 'waiting' && film.shot === shots.at(-1);
  return {
    ...film,
    judgedPlay: film.shot && !showsResult ? take.before : play,
    replay: () => setTake({ ...take, before: null, kind: 'replay' }),
  };
}

function hasNewMove(before: LevelPlay | null, play: LevelPlay | null): boolean {
  if (before === null || play === null) return false;
  return play.turns.some(({ choice }, i) => choice !== before.turns[i]?.choice);
}
