import { useCallback } from 'react';
import type { Frame, LevelPlay } from '../../scenario/levels/types';
import { LevelDrawing } from '../../views/levels/LevelDrawing';
import type { LevelCanvas } from '../../views/levels/roleView';
import { useLevel } from './levelContext';

interface Props {
  readonly play: LevelPlay;
  readonly frame: Frame;
  readonly caption: string;
  readonly isStudents: boolean;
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
