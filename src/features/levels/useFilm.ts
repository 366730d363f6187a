/** Plays the frames of a run at a pace that can be followed. */

import { useEffect, useState } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import type { Frame } from '../../scenario/levels/types';

/** A film takes about this long, unless that would be too slow or too fast for one frame. */
const FILM_MS = 6_000;
const MIN_FRAME_MS = 140;
const MAX_FRAME_MS = 900;

export interface Film {
  readonly frame: Frame;
  readonly isOver: boolean;
  /** Plays again from the first frame. */
  replay(): void;
}

/** Other frames start the film again, at `first`. With reduced motion it shows its end. */
export function useFilm(frames: readonly Frame[], first: number): Film {
  const isReduced = useOrreryState(({ view }) => view.reducedMotion);
  const last = frames.length - 1;
  const start = isReduced ? last : first;
  const [position, setPosition] = useState({ frames, start, index: start });
  if (position.frames !== frames) setPosition({ frames, start, index: start });
  const index = Math.min(position.index, last);
  const frameMs = Math.max(MIN_FRAME_MS, Math.min(MAX_FRAME_MS, FILM_MS / (last - position.start)));
  useEffect(() => {
    if (position.index >= last) return;
    const timer = setTimeout(
      () => setPosition({ ...position, index: position.index + 1 }),
      frameMs,
    );
    return () => clearTimeout(timer);
  }, [position, last, frameMs]);
  return {
    // A play has at least one frame.
    frame: frames[index] as Frame,
    isOver: index === last,
    replay: () => setPosition({ frames, start: 0, index: 0 }),
  };
}
