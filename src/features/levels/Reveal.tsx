/**
 * Animates what the student's decisions (moves) did to the whole cluster, after the last move of a
 * level. A level is an exercise in which the student makes the decisions of a component, such as
 * the scheduler.
 */

import { type ReactNode, useEffect } from 'react';
import type { LevelPlay } from '../../scenario/levels/types';
import { FramePicture } from './FramePicture';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';
import { StageHeader } from './StageHeader';
import { useFilm } from './useFilm';

/** How long the last frame is shown before `onEnd` is called. */
const END_DELAY_MS = 1_800;

interface Props {
  readonly play: LevelPlay;
  readonly controls: ReactNode;
  /** Called shortly after the animation ends. If null, the last frame stays on screen. */
  readonly onEnd: (() => void) | null;
  readonly onReplay: () => void;
}

export function Reveal({ play, controls, onEnd, onReplay }: Props) {
  const { view, context } = useLevel();
  const texts = useLevelTexts();
  const { frames, turns } = play;
  const lastMoveFrame = frames.findIndex(({ moveCount }) => moveCount >= turns.length);
  // By default the animation starts at the last move, because the student has seen what came
  // before.
  const firstFrame = lastMoveFrame < 0 ? frames.length - 1 : lastMoveFrame;
  const { frame, isOver, replay } = useFilm(frames, view.revealsFromStart ? 0 : firstFrame);
  useEffect(() => {
    if (!isOver || onEnd === null) return;
    const timer = setTimeout(onEnd, END_DELAY_MS);
    return () => clearTimeout(timer);
  }, [isOver, onEnd]);
  return (
    <>
      <StageHeader sentence={view.describePicture(frame.picture, context)} isQuiet={!isOver} />
      <FramePicture {...{ play, frame }} caption={texts.reveal} isStudents differingMove={null} />
      <div className="level-controls" data-film={isOver ? 'over' : 'playing'}>
        {controls}
        <button
          type="button"
          className="btn"
          onClick={() => {
            onReplay();
            replay();
          }}
        >
          {texts.replay}
        </button>
      </div>
    </>
  );
}
