/**
 * In a level, the student makes the decisions of a component such as kube-scheduler. This view
 * shows the student's result beside the result of the real component's own decisions. A `play` is
 * the simulated result of one side's moves.
 */

import { type ReactNode, useMemo, useRef } from 'react';
import { useRunQuery } from '../../hooks/useRunQuery';
import type { LevelRequest } from '../../scenario/levels/playLevel';
import type { Frame, LevelPlay } from '../../scenario/levels/types';
import type { Price } from '../../views/levels/roleView';
import { FramePicture } from './FramePicture';
import { LevelDials } from './LevelDials';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';
import { StageHeader } from './StageHeader';
import { useDials } from './useDials';
import { compareResults, findFirstDifference } from './verdicts';

/** Passing null as `moves` lets the real component make every decision. */
const COMPONENTS_OWN_MOVES = null;
const STATUS_SIGNS = { solved: '✓', lost: '✕', waiting: '' };

interface Props {
  readonly play: LevelPlay;
  /**
   * An event to simulate after the level on both sides, to show a drawback of the student's
   * solution.
   */
  readonly experiment: Price['experiment'] | null;
  readonly controls: ReactNode;
}

export function Comparison({ play, experiment, controls }: Props) {
  const { realName } = useLevel();
  const texts = useLevelTexts();
  const dials = useDials();
  const moves = useMemo(() => play.turns.map(({ choice }) => choice), [play]);
  // The experiment assumes the level's default settings, so it is skipped once a slider has moved.
  const aftermath = dials.isTurned ? null : experiment;
  const studentsAftermath = useAftermath(moves, aftermath);
  const componentsAftermath = useAftermath(COMPONENTS_OWN_MOVES, aftermath);
  // While the result for a new slider value is computed, show the previous result as outdated.
  const lastDialPlay = useRef(dials.play);
  lastDialPlay.current = dials.play ?? lastDialPlay.current;
  const componentsPlay = componentsAftermath ?? lastDialPlay.current;
  const differingMove = dials.isTurned ? null : findFirstDifference(play);

  // The goals cover only the level itself, so solved or lost is not shown during the experiment.
  const hasResult = !aftermath;

  function getSentence(): string {
    if (dials.play === undefined) return texts.computing;
    if (aftermath && componentsAftermath) return aftermath.result;
    if (dials.isTurned) return texts.verdicts.turned(realName, dials.play.status === 'solved');
    return texts.verdicts[compareResults(play, dials.play)](realName);
  }

  return (
    <>
      <StageHeader sentence={getSentence()} />
      <div className="level-sides">
        <Side
          name={texts.you}
          play={studentsAftermath ?? play}
          isStudents
          {...{ differingMove, hasResult }}
        />
        <Side
          name={realName}
          play={componentsPlay}
          isStudents={false}
          isOutdated={dials.play === undefined}
          {...{ differingMove, hasResult }}
        />
      </div>
      <LevelDials dials={dials} />
      <div className="level-controls">{controls}</div>
    </>
  );
}

/**
 * Returns the result of simulating `moves` and then the experiment (`aftermath`), or undefined
 * while it loads or if there is no experiment. If `moves` is null, the real component decides.
 */
function useAftermath(
  moves: LevelRequest['moves'],
  aftermath: Props['experiment'],
): LevelPlay | undefined {
  const request = aftermath ? { moves, aftermath } : null;
  return useRunQuery('level', request, { position: null, ignoresActions: true }).data;
}

interface SideProps {
  readonly name: string;
  readonly play: LevelPlay | undefined;
  readonly isStudents: boolean;
  readonly isOutdated?: boolean;
  readonly hasResult: boolean;
  /** The index of the first move in which the two sides differ. */
  readonly differingMove: number | null;
}

function Side(props: SideProps) {
  const { name, play, isStudents, isOutdated = false, hasResult, differingMove } = props;
  const { view, context } = useLevel();
  const texts = useLevelTexts();
  // A play has at least one frame.
  const frame = play?.frames.at(-1) as Frame;

  return (
    <section
      className="level-side"
      data-side={isStudents ? 'student' : 'component'}
      aria-label={name}
      aria-busy={isOutdated}
    >
      <header>
        <h2>{name}</h2>
        {play === undefined || isOutdated ? (
          <span>{texts.computing}</span>
        ) : (
          <span data-status={play.status} hidden={!hasResult}>
            <span className="sr-only">{texts.status[play.status]}: </span>
            <span aria-hidden="true">{STATUS_SIGNS[play.status]} </span>
            {play.status === 'waiting' ? texts.soFar : view.summarize(frame.picture, context)}
          </span>
        )}
      </header>
      {play !== undefined && (
        <FramePicture {...{ play, frame, isStudents, differingMove }} caption={name} />
      )}
    </section>
  );
}
