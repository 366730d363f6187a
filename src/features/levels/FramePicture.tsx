/**
 * Draws the cluster of a level, an exercise in which the student makes a component's decisions. A
 * frame is one snapshot of the simulated result (`play`).
 */

import { useCallback } from 'react';
import type { Frame, LevelPlay } from '../../scenario/levels/types';
import { LevelDrawing } from '../../views/levels/LevelDrawing';
import type { LevelCanvas } from '../../views/levels/roleView';
import { useLevel } from './levelContext';

interface Props {
  readonly play: LevelPlay;
  readonly frame: Frame;
  readonly caption: string;
  /** Whether `play` results from the student's moves, and not from the real component's. */
  readonly isStudents: boolean;
  /** The index of the first move in which the student and the component differ. */
  readonly differingMove: number | null;
}

/** Draws the actual state of the whole cluster at `frame`, not only what the component can see. */
export function FramePicture({ play, frame, caption, isStudents, differingMove }: Props) {
  const { view, context } = useLevel();
  const layout = useCallback(
    (canvas: LevelCanvas) => {
      const turns = play.turns.slice(0, frame.moveCount);
      const { picture } = frame;
      const input = { ...context, picture, turns, isStudents, differingMove, canvas };
      return { marks: view.layoutPicture(input) };
    },
    [view, context, play, frame, isStudents, differingMove],
  );
  return <LevelDrawing caption={caption} layout={layout} />;
}
