/** A level as the open activity: its waiting decision, its result, and its Next and Back. */

import { usePageStore } from '../../hooks/useOrrery';
import type { Lab } from '../../scenario/labs/types';
import { listMoves } from '../../scenario/levels/moves';
import type { LevelPlay } from '../../scenario/levels/types';
import { randomUint32 } from '../../sim/kernel/random';
import {
  type ActivityRules,
  type Answer,
  formatPosition,
  LEVEL_ANSWER_ID,
  type Question,
} from '../../store/activity';
import { scrollOnward } from '../activity/clickerSteps';
import { findClassChoice } from '../activity/poll';
import { useActivity } from '../activity/useActivity';
import { useLabWork } from '../labs/labActivity';
import { type OpenLevel, useLevel } from './levelContext';
import type { Moves } from './useMoves';
import { findFailedGoals } from './verdicts';

interface LevelControls {
  readonly rules: ActivityRules;
  readonly moves: Moves;
  readonly isComparing: boolean;
  showStage(stage: 'own' | 'comparison'): void;
}

/**
 * Next makes the move that the class has voted for, or else the real component's move. After the
 * last move, Next shows the comparison and scrolls to the level's rule. Back closes the comparison,
 * or undoes a move. Both ignore a press while a move is being computed.
 */
export function useLevelActivity({ rules, moves, isComparing, showStage }: LevelControls): void {
  const page = usePageStore();
  const level = useLevel();
  const { opened } = level;
  const { lab, seed, scenario } = opened;
  const { play, isPending, canUndo } = moves;
  const work = useLabWork(opened);

  function next(): boolean {
    if (play === null || isPending) return true;
    if (isComparing) return scrollOnward(document.querySelector('.level-pane-text'));
    if (play.next === null) showStage('comparison');
    else {
      const votedMove = play.next.options[findClassChoice(page.getState()) ?? -1];
      moves.move(votedMove ?? findReplicaMove(lab, play) ?? play.next.componentChoice);
    }
    return true;
  }

  function back(): boolean {
    if (isPending) return true;
    if (isComparing) showStage('own');
    else if (canUndo) moves.undo();
    return isComparing || canUndo;
  }

  useActivity(
    play && {
      ...work,
      kind: 'level',
      rules,
      position: isPending ? '' : formatPosition(`m${hashMoves(play)}`, seed, scenario.id),
      question: describeDecision(level, play),
      answers: listAnswers(level, play),
      next,
      back,
    },
  );
}

/** The moves so far identify the decision that waits. */
function hashMoves({ turns }: LevelPlay): number {
  return randomUint32(0, turns.map(({ choice }) => choice).join(' '), 0);
}

function describeDecision({ view, context }: OpenLevel, { next }: LevelPlay): Question | null {
  if (next === null) return null;
  return {
    text: view.describeTurn(next, context),
    options: next.options.map((option) => view.describeOption(next, option, context)),
  };
}

/** Returns the result of a level that is over: why it was lost, and the rule that it teaches. */
function listAnswers({ opened, context: { lang } }: OpenLevel, play: LevelPlay): readonly Answer[] {
  if (play.status === 'waiting') return [];
  const { scenario, lab } = opened;
  const { mistake } = findFailedGoals(play);
  const goal = mistake && lab.goals[play.checklist.goals.indexOf(mistake)];
  const whyLost = mistake?.note ?? goal?.because ?? goal?.text;
  return [
    {
      id: LEVEL_ANSWER_ID,
      question: scenario.title[lang],
      chosen: whyLost?.[lang] ?? '',
      correct: lab.cause[lang],
      isRight: play.status === 'solved',
    },
  ];
}

/**
 * In a level about a database replica, the real replica's moves can lose at the first client, which
 * would end the level early. So Next plays the level's solution instead, as long as all earlier
 * moves have followed it too.
 */
function findReplicaMove({ takeover, solution }: Lab, { turns }: LevelPlay): string | undefined {
  if (takeover?.role !== 'replica') return undefined;
  const moves = listMoves(solution);
  return turns.every(({ choice }, i) => choice === moves[i]) ? moves[turns.length] : undefined;
}
