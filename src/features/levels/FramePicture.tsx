/** The picture of a level's cluster. A frame is one snapshot of the simulated result (`play`). */

import { useCallback } from 'react';
import type { Frame, LevelPlay } from '../../scenario/levels/types';
import { LevelDrawing } from '../../views/levels/LevelDrawing';
import type { LevelCanvas } from '../../views/levels/roleView';
import { useLevel } from './levelContext';

interface Props {
  readonly play: LevelPlay;
  readonly frame: Frame;
  readonly caption: string;
  /** False for the real component's play. */
  readonly isStudents: boolean;
  /** The index of the first move in which the student and the component differ. */
  readonly differingMove: number | null;
}

/** Draws the whole cluster, as it really is, at one moment of a level's play. */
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
