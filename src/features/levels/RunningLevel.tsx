/**
 * The screen of a level, in which the student decides in place of a component. Its main area (the
 * stage) shows each decision, then an animation of the result, then the comparison with the real
 * component. The side pane has the goals and the buttons.
 */

import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { type CommandFinder, findCommand, useKeyboard } from '../../hooks/keymap';
import { useOrreryState } from '../../hooks/useOrrery';
import type { LevelPlay } from '../../scenario/levels/types';
import type { Price } from '../../views/levels/roleView';
import { ContinueButton } from '../activity/ContinueButton';
import { type Ballot, useBallot, useShowVotes } from '../activity/poll';
import { findNextLevel } from '../catalog/levelCourse';
import { LabAnchor } from '../labs/AttemptLink';
import { LabNotices, ReplayNotice } from '../labs/LabNotices';
import { getActivityRules } from '../labs/labActivity';
import type { LabRun } from '../labs/labRun';
import { useLabProgress } from '../labs/useLabProgress';
import type { LabWorkspaceProps } from '../labs/workspaceProps';
import { buildLabLink, findUnusedSeed } from '../saved-work/openLab';
import { Comparison } from './Comparison';
import { DecisionBoard } from './DecisionBoard';
import { Findings } from './Findings';
import { FoundRules } from './FoundRules';
import { LevelPane } from './LevelPane';
import { useLevel } from './levelContext';
import { useLevelTexts } from './levelTexts';
import { MoveList } from './MoveList';
import { Reveal } from './Reveal';
import { StageHeader } from './StageHeader';
import { useLevelActivity } from './useLevelActivity';
import { type Moves, useMoves } from './useMoves';

export interface RunningLevelProps extends LabWorkspaceProps {
  readonly run: LabRun;
  /** Opens the cluster with these moves in the ordinary workspace. */
  readonly onExplore: (moves: readonly string[]) => void;
}

/**
 * Which view the student has selected for the stage. The next move or undo resets the selection.
 */
interface StageChoice {
  /** The simulated result that was on screen when the student selected the view. */
  readonly play: LevelPlay | null;
  /**
   * `own` shows only the student's moves, and `comparison` shows them beside the real component's.
   * Null until the student selects one, in which case a solved level switches to the comparison
   * automatically.
   */
  readonly stage: 'own' | 'comparison' | null;
  /** A what-if that the comparison applies to both sides, to show what a choice costs. */
  readonly experiment: Price['experiment'] | null;
}

/**
 * CSS selector of the rule that the level teaches. In a talk (a sequence of slides, lessons and
 * labs), the Continue button scrolls to the rule before it opens the next part.
 */
const RULE_SELECTOR = '[data-finding="rule"]';

const findUndoKey: CommandFinder<'undo'> = (keystroke, allowsCharacters) =>
  findCommand(keystroke, allowsCharacters) === 'undo' ? 'undo' : null;

export function RunningLevel(props: RunningLevelProps) {
  const { run, replayed = null, hasTitle = true } = props;
  const rules = getActivityRules(props);
  const { savesWork, hasLinks, hasHints } = rules;
  const { opened, view, context, realName } = useLevel();
  const { lab } = opened;
  const texts = useLevelTexts();
  const [ballot, showVotes] = [useBallot(rules), useShowVotes()];
  const ownMoves = useMoves(lab, run);
  const moves = ballot === null ? ownMoves : withVoting(ownMoves, ballot);
  const { play } = moves;
  const { work, record, isAssigned } = useLabProgress(opened, savesWork);
  const [lastChoice, setLastChoice] = useState<StageChoice | null>(null);
  const stageChoice =
    lastChoice?.play === play ? lastChoice : { play, stage: null, experiment: null };
  const showStage = (stage: StageChoice['stage']) =>
    setLastChoice({ play, stage, experiment: null });
  const showComparison = useCallback(
    () => setLastChoice({ play, stage: 'comparison', experiment: null }),
    [play],
  );
  const isSolved = play?.status === 'solved';
  // biome-ignore lint/correctness/useExhaustiveDependencies: only solving triggers the effect
  useEffect(() => {
    if (isSolved && !work.isSolved) record({ isSolved: true });
  }, [isSolved]);
  useKeyboard(
    findUndoKey,
    () => moves.canUndo && moves.undo(),
    useOrreryState(({ view }) => view.letterKeys),
  );

  const stage = useRef<HTMLDivElement>(null);
  // A move or an undo can remove the focused element. The stage then receives the focus.
  useEffect(() => {
    const hasMoved = play !== null && (play.turns.length > 0 || lastChoice !== null);
    if (hasMoved && document.activeElement === document.body)
      stage.current?.focus({ preventScroll: true });
  }, [play, lastChoice]);

  // Giving up shows the real component's moves, which would spoil homework, an exam or a vote.
  const mayGiveUp = !isAssigned && rules.hasSolution && ballot === null;
  const isComparing = stageChoice.stage === 'comparison';
  useLevelActivity({ rules, moves, isComparing, showStage });
  // A student is going through a talk, such as the first hour, without a presenter.
  const isInSoloTalk = useOrreryState(({ view }) => view.talk?.alone !== undefined);
  const nextLevel = findNextLevel(opened.scenario.id);
  // A preview is inside the editor's page, which has its own `main`.
  const Main = rules.isNested ? 'div' : 'main';

  function giveUp(): void {
    if (!work.isSolved) record({ hasGivenUp: true });
    showComparison();
  }

  const isFinished = play !== null && play.status !== 'waiting';
  const canSwitchStage = isFinished && (isSolved || isComparing);
  const canExplore = isFinished && (isSolved || mayGiveUp) && !isInSoloTalk;
  const controls = play !== null && (
    <>
      {canSwitchStage && (
        <fieldset className="level-switch" aria-label={texts.views}>
          <button type="button" aria-pressed={!isComparing} onClick={() => showStage('own')}>
            {texts.reveal}
          </button>
          <button type="button" aria-pressed={isComparing} onClick={showComparison}>
            {texts.sideBySide}
          </button>
        </fieldset>
      )}
      {canExplore && (
        <button
          type="button"
          className="btn"
          onClick={() => props.onExplore(play.turns.map(({ choice }) => choice))}
        >
          {texts.explore}
        </button>
      )}
    </>
  );

  function renderStage() {
    if (play === null) return <StageHeader sentence={texts.computing} />;
    if (isComparing)
      return <Comparison {...{ play, controls }} experiment={stageChoice.experiment} />;
    if (play.next === null)
      return (
        <Reveal
          {...{ play, controls }}
          onEnd={isSolved && stageChoice.stage === null ? showComparison : null}
          onReplay={() => showStage('own')}
        />
      );
    return (
      <>
        <StageHeader sentence={view.describeTurn(play.next, context)} />
        <DecisionBoard play={play} turn={play.next} chosen={moves.chosen} onMove={moves.move} />
      </>
    );
  }

  const isLost = play?.status === 'lost';
  // In a talk, the comparison is followed by the talk's next part, so Undo is not highlighted and
  // no hint is offered.
  const isLeavingForTalk = rules.isInTalk && isComparing;
  const undoButton = (
    <button
      key="undo"
      type="button"
      className={isLost && !isLeavingForTalk ? 'btn primary' : 'btn'}
      aria-disabled={!moves.canUndo}
      onClick={moves.canUndo ? moves.undo : undefined}
    >
      {texts.undo}
    </button>
  );
  const startOverButton = (
    <button type="button" className="btn" onClick={moves.startOver}>
      {texts.tryAgain}
    </button>
  );

  function renderSolvedButtons() {
    const offersNewSeed = hasLinks && replayed === null;
    return (
      <>
        {undoButton}
        {offersNewSeed ? (
          <LabAnchor
            className="btn"
            link={buildLabLink({ source: opened.source, seed: findUnusedSeed(opened) })}
          >
            {texts.tryAgain}
          </LabAnchor>
        ) : (
          startOverButton
        )}
        {hasLinks && (
          <a className="btn primary" href={nextLevel ? `#/lab/${nextLevel.id}` : '#/labs'}>
            {nextLevel ? texts.nextLevel : texts.allLevels}
          </a>
        )}
        <ContinueButton point={RULE_SELECTOR} />
      </>
    );
  }

  function renderUnsolvedButtons() {
    // After a single move, Undo has the same effect as starting over, so only Undo is offered.
    const canStartOver = isLost && play.turns.length > 1 && !rules.isInTalk;
    const hasHintLeft = hasHints && work.hints < lab.hints.length && !isLeavingForTalk;
    return (
      <>
        {undoButton}
        {canStartOver && startOverButton}
        {hasHintLeft && (
          <button type="button" className="btn" onClick={() => record({ hints: work.hints + 1 })}>
            {texts.hint}
          </button>
        )}
        {showVotes !== null && (
          <button type="button" className="btn" onClick={showVotes}>
            {texts.showVotes}
          </button>
        )}
        {mayGiveUp && (
          <button
            type="button"
            className="btn"
            onClick={isComparing ? () => showStage('own') : giveUp}
          >
            {isComparing ? texts.backToMove : texts.letTry(realName)}
          </button>
        )}
        {isComparing && <ContinueButton point={RULE_SELECTOR} />}
      </>
    );
  }
  const buttons = isSolved ? renderSolvedButtons() : renderUnsolvedButtons();

  return (
    <div
      className="labs-workspace"
      data-lab={opened.scenario.id}
      data-seed={opened.seed}
      data-busy={moves.isPending}
    >
      {replayed !== null && hasLinks && <ReplayNotice opened={opened} />}
      <LabNotices opened={opened} replayed={replayed} />
      {moves.unusedCount > 0 && <p role="status">{texts.unusedMoves(moves.unusedCount)}</p>}
      <Main
        className={`level tone-${view.getTone(opened.scenario)}`}
        data-status={play?.status}
        data-moves={play?.turns.length}
      >
        <div
          ref={stage}
          className="level-stage"
          tabIndex={-1}
          {...(Main === 'main' && { id: 'stage' })}
        >
          {renderStage()}
        </div>
        <LevelPane {...{ play, hasTitle, buttons }} hintCount={hasHints ? work.hints : 0}>
          {play !== null && (isSolved || isComparing) ? (
            <Findings
              {...{ play, hasLinks }}
              experiment={stageChoice.experiment}
              onExperiment={(experiment) =>
                setLastChoice({ play, stage: 'comparison', experiment })
              }
            />
          ) : (
            <>
              <MoveList turns={play?.turns ?? []} />
              {savesWork && hasLinks && <FoundRules />}
            </>
          )}
          {props.renderExtra && <EmbedderExtra moves={moves} render={props.renderExtra} />}
        </LevelPane>
      </Main>
    </div>
  );
}

/** On a phone that follows the class, a move is a vote, and nothing can be undone. */
function withVoting(moves: Moves, { chosen, vote }: Ballot): Moves {
  const options = moves.play?.next?.options ?? [];
  return {
    ...moves,
    chosen: options[chosen ?? -1] ?? null,
    canUndo: false,
    move: (option) => vote(options.indexOf(option)),
  };
}

interface ExtraProps {
  readonly moves: Moves;
  readonly render: NonNullable<LabWorkspaceProps['renderExtra']>;
}

/**
 * Calls the embedding page's `renderExtra` with the level's result, converted to the checklist
 * state that ordinary labs pass to it.
 */
function EmbedderExtra({ moves: { play, isPending }, render }: ExtraProps) {
  const actions = useOrreryState(({ run }) => run?.input.actions);
  const state = useMemo(() => {
    const checklist = play?.checklist ?? null;
    const judgment = play?.status === 'waiting' ? null : checklist;
    return {
      checklist,
      judgment,
      actions: actions ?? [],
      isJudging: isPending,
      // A level is judged automatically after every move, so `judge` has nothing to do.
      lastFailure: null,
      judge() {},
    };
  }, [play, isPending, actions]);
  return render(state);
}
