/**
 * The main view of a level (an exercise in which the student makes a component's decisions) while a
 * decision is pending. It draws the state that the component can see, and a button for each option.
 */

import { useCallback, useMemo } from 'react';
import { CodeText } from '../../components/LabText';
import { QuestionOptions } from '../../components/QuestionOptions';
import type { LevelPlay } from '../../scenario/levels/types';
import type { Turn } from '../../sim/kernel/types';
import { LevelDrawing } from '../../views/levels/LevelDrawing';
import { type LevelCanvas, toOption } from '../../views/levels/roleView';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';

/** An arbitrary size for computing `drawnOptions`, which does not depend on the canvas's size. */
const ANY_CANVAS: LevelCanvas = { width: 640, height: 400, isNarrow: false };

interface Props {
  readonly play: LevelPlay;
  readonly turn: Turn;
  readonly chosen: string | null;
  readonly onMove: (option: string) => void;
}

export function DecisionBoard({ play, turn, chosen, onMove }: Props) {
  const { view, context } = useLevel();
  const texts = useLevelTexts();
  const input = useMemo(
    () => ({ ...context, turn, earlier: play.turns, picture: play.frames.at(-1)?.picture }),
    [context, turn, play],
  );
  const layout = useCallback(
    (canvas: LevelCanvas) => view.layoutBoard({ ...input, chosen, canvas }),
    [view, input, chosen],
  );
  // The options that can be clicked in the drawing itself, such as nodes. Their buttons are hidden
  // until they receive keyboard focus.
  const drawnOptions = useMemo(() => {
    const { marks } = view.layoutBoard({ ...input, chosen: null, canvas: ANY_CANVAS });
    return new Set(marks.map(({ target }) => toOption(target?.entity)));
  }, [view, input]);
  const hasOnlyButtons = turn.options.every((option) => !drawnOptions.has(option));
  return (
    <>
      <LevelDrawing caption={texts.board} layout={layout} onMove={onMove} />
      <QuestionOptions
        className={hasOnlyButtons ? 'level-options large' : 'level-options'}
        aria-label={texts.options}
        options={turn.options.map((option) => ({
          label: (
            <span>
              <CodeText text={view.describeOption(turn, option, context)} />
            </span>
          ),
          attributes: {
            className: 'btn',
            'data-move': option,
            'data-drawn': drawnOptions.has(option) || undefined,
            'data-chosen': option === chosen || undefined,
          },
        }))}
        marker={hasOnlyButtons ? 'number' : 'none'}
        hasKeys
        onChoose={(i) => onMove(turn.options[i] ?? '')}
      />
    </>
  );
}
