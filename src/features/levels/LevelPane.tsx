/**
 * The side pane of a level, an exercise in which the student makes a component's decisions. It
 * shows the task, the goals, the moves or the explanation, and the buttons.
 */

import type { ReactNode } from 'react';
import { LabText } from '../../components/LabText';
import { useOrreryState } from '../../hooks/useOrrery';
import type { LevelPlay } from '../../scenario/levels/types';
import { listLevelsOfSameRole } from '../catalog/levelCourse';
import { Hints } from '../labs/Hints';
import { useLabTexts } from '../labs/labTexts';
import { LevelGoals } from './LevelGoals';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';

interface Props {
  readonly play: LevelPlay | null;
  readonly hasTitle: boolean;
  readonly hintCount: number;
  readonly buttons: ReactNode;
  readonly children: ReactNode;
}

export function LevelPane({ play, hasTitle, hintCount, buttons, children }: Props) {
  const { opened, context } = useLevel();
  const { scenario, lab } = opened;
  const texts = useLevelTexts();
  const labTexts = useLabTexts();
  const levels = listLevelsOfSameRole(scenario.id);
  const index = levels.findIndex(({ id }) => id === scenario.id);
  // A talk (a presentation) shows its own progress, so the level's position in its series is
  // hidden.
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const status = play?.status ?? 'waiting';
  const Heading = hasTitle ? 'h1' : 'h2';
  return (
    <aside className="level-pane" aria-label={labTexts.task}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <div className="level-pane-text" tabIndex={0}>
        <header>
          <p className="level-position">
            {index >= 0 && !isInTalk && <span>{texts.position(index + 1, levels.length)}</span>}
            <b role="status" data-status={status}>
              {status !== 'waiting' && texts.status[status]}
            </b>
          </p>
          <Heading>{scenario.title[context.lang]}</Heading>
        </header>
        {status !== 'solved' && (
          <div className="level-task">
            <LabText text={lab.task} />
          </div>
        )}
        <LevelGoals play={play} />
        {play?.checklist.failure != null && (
          <p role="alert">
            {labTexts.checkFailed} <code lang="en">{play.checklist.failure}</code>
          </p>
        )}
        {status !== 'solved' && <Hints hints={lab.hints} count={hintCount} />}
        {children}
      </div>
      <footer className="level-buttons">{buttons}</footer>
    </aside>
  );
}
