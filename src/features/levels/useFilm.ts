/**
 * Animates the result of a level by stepping through snapshots of the cluster (frames) on a timer.
 * A level is an exercise in which the student makes the decisions of a component, such as the
 * scheduler.
 */

import { useEffect, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Frame } from '../../scenario/levels/types';
import { clamp } from '../../viz/geometry';

/** The target duration of the whole animation. The two limits below, per frame, take precedence. */
const FILM_MS = 6_000;
const MIN_FRAME_MS = 140;
const MAX_FRAME_MS = 900;

export interface Film {
  readonly frame: Frame;
  readonly isOver: boolean;
  /** Plays again from the first frame. */
  replay(): void;
}

/**
 * Plays `frames` from the index `first`, and restarts whenever `frames` changes. If the user
 * prefers reduced motion, it starts at the last frame.
 */
export function useFilm(frames: readonly Frame[], first: number): Film {
  const reducedMotion = useOrreryState(({ view }) => view.reducedMotion);
  const lastIndex = frames.length - 1;
  const start = reducedMotion ? lastIndex : first;
  const [position, setPosition] = useState({ frames, start, index: start });
  if (position.frames !== frames) setPosition({ frames, start, index: start });
  const index = Math.min(position.index, lastIndex);
  const frameMs = clamp(FILM_MS / (lastIndex - position.start), MIN_FRAME_MS, MAX_FRAME_MS);
  useEffect(() => {
    if (position.index >= lastIndex) return;
    const timer = setTimeout(
      () => setPosition({ ...position, index: position.index + 1 }),
      frameMs,
    );
    return () => clearTimeout(timer);
  }, [position, lastIndex, frameMs]);
  return {
    // The cast is safe: a level's result has at least one frame.
    frame: frames[index] as Frame,
    isOver: index === lastIndex,
    replay: () => setPosition({ frames, start: 0, index: 0 }),
  };
}
