/** Lets a clicker go through the failure table, and the class vote on each cell. */

import { useEffect, useRef } from 'react';
import type { Cell, CellResult, Column } from '../../../diagnosis/failures/types';
import { type Orrery, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { requestActivityExit } from '../../../store/actions/activity';
import { type Direction, formatPosition, type Question, TALK_RULES } from '../../../store/activity';
import type { State } from '../../../store/store';
import { isPresented } from '../../../store/view';
import { buildLink } from '../../session/links/buildLink';
import { findClassChoice } from '../../tools/activity/poll';
import { useActivity } from '../../tools/activity/useActivity';
import {
  findLinkedAddress,
  formatTableAddress,
  getAddressGroup,
  type TableAddress,
} from './tableAddress';
import {
  findAdjacentStep,
  findStepIndex,
  listTableSteps,
  NO_OPTION,
  YES_OPTION,
} from './tableSteps';
import { type FailureTexts, failureTexts } from './texts';
import type { CellPlay } from './useCellPlay';

/**
 * Whether the table is before a class. Its address then says whether a cell is still asked, so that
 * the phones and the presenter's other windows show the same.
 */
export function isBeforeClass({ view }: State): boolean {
  if (view.role === 'follower') return view.isLed;
  return view.role !== 'embed' && (isPresented(view) || view.classroom !== null);
}

interface TableActivity {
  readonly stage: Orrery;
  readonly address: TableAddress;
  /** The columns with an outage in the address's group. */
  readonly groupColumns: readonly Column[];
  readonly isLoading: boolean;
  readonly cellPlay: CellPlay;
  readonly question: string;
  /** The open cell's, once it is computed. Only the speaker view shows it before the vote. */
  readonly result: CellResult | undefined;
  /** Whether the open cell fails, and none above it does. */
  readonly isFirstFailure: boolean;
  /** Whether the open cell has ended by saying that its check has worked. */
  readonly showsSuccess: boolean;
  readonly isVoid: (cell: Cell) => boolean;
  readonly goTo: (address: TableAddress) => void;
  readonly predict: (cell: Cell, works: boolean | undefined) => void;
}

export interface TableMoves {
  /** Goes on from the asked cell, with a prediction. Undefined plays the cell without one. */
  answer(works: boolean | undefined): void;
  /** Goes to the next step, and from the last one to the talk's next part. */
  goOn(): void;
}

export function useTableActivity(table: TableActivity): TableMoves {
  const { stage, address, cellPlay, goTo } = table;
  const { store } = useOrrery();
  const isInClass = useOrreryState(isBeforeClass);
  const texts = failureTexts[useOrreryState(({ view }) => view.lang)];
  const scenarioId = useOrreryState(({ run }) => run?.input.scenario.id ?? '');
  const partLink = useOrreryState(({ view: { talk } }) => talk?.parts[talk.index]?.target ?? '');
  const covered = findLinkedAddress(partLink);
  const asksFirst = isInClass && covered !== null;
  const steps = covered
    ? listTableSteps({ ...covered, count: address.count }, asksFirst)
    : listTableSteps(
        { count: address.count, cell: null, group: getAddressGroup(address) },
        false,
        table.groupColumns,
      );
  const isAnswered = cellPlay.phase === null ? address.isAnswered : cellPlay.phase !== 'asked';
  const index = findStepIndex(steps, { ...address, isAnswered });
  /** Where the presenter has left the steps for another cell. */
  const latestIndex = useRef(0);
  useEffect(() => {
    if (index >= 0) latestIndex.current = index;
  }, [index]);

  function move(direction: Direction): boolean {
    const step =
      index < 0
        ? (findColumnStart(steps, address, direction) ?? steps[latestIndex.current] ?? steps[0])
        : findAdjacentStep(steps, index, direction, table.isVoid);
    if (step !== undefined) goTo(step);
    return step !== undefined;
  }

  function closeQuestion(works: boolean | undefined, playsAtOnce: boolean): void {
    if (address.cell !== null) table.predict(address.cell, works);
    if (playsAtOnce || !asksFirst || index < 0) cellPlay.play();
    else move(1);
  }

  async function next(): Promise<boolean> {
    if (cellPlay.phase === 'asked') {
      // The press was not meant for a question that is still on its way to the screen.
      const { request, view } = stage.store.getState();
      if (request.run !== null || view.outage?.isAsked !== true) return true;
      const choice = findClassChoice(store.getState());
      closeQuestion(choice === null ? undefined : choice === YES_OPTION, false);
      return true;
    }
    const isOneCell = covered === null || covered.cell !== null;
    const hasMore = cellPlay.phase !== null && !table.showsSuccess;
    if (hasMore && (await tellMore(stage, cellPlay, isOneCell))) return true;
    // A column shows the recovery once, and not seven times.
    const recovers = isOneCell ? address.cell?.column !== 'nothing' : table.isFirstFailure;
    if (!recovers || cellPlay.phase !== 'ended') return move(1);
    cellPlay.restart();
    return true;
  }

  useActivity(
    isInClass && !table.isLoading
      ? {
          kind: 'failures',
          id: scenarioId,
          rules: TALK_RULES,
          position: formatTablePosition(address, scenarioId),
          question: cellPlay.phase === 'asked' ? toQuestion(table, texts) : null,
          save: () => buildLink(store.getState()),
          next,
          back: () => move(-1),
        }
      : null,
  );
  return {
    answer: (works) => closeQuestion(works, works === undefined),
    goOn: () => move(1) || requestActivityExit(store, 1),
  };
}

/** A cell's position is also the id of its poll. */
export function formatTablePosition(address: TableAddress, scenarioId: string): string {
  return formatPosition(formatTableAddress(address).replaceAll('/', '.'), 0, scenarioId);
}

function toQuestion({ question, result }: TableActivity, texts: FailureTexts): Question {
  const answer = result && (result.kind === 'works' ? YES_OPTION : NO_OPTION);
  return { text: question, options: [texts.yes, texts.no], answer };
}

/** From a column's heading, the whole table goes on with that column. */
function findColumnStart(
  steps: readonly TableAddress[],
  { column }: TableAddress,
  direction: Direction,
): TableAddress | undefined {
  return column && direction > 0 ? steps.find(({ cell }) => cell?.column === column) : undefined;
}

/**
 * Goes to the next sentence of a single cell, or to the ending of one among many, and then shows the
 * answer. Resolves to false after that.
 */
async function tellMore(
  { session }: Orrery,
  { phase, end }: CellPlay,
  isOneCell: boolean,
): Promise<boolean> {
  const hasMoved = await (isOneCell ? session.stepInStory(1) : session.skipToEnding());
  if (phase === 'playing' && !(hasMoved && isOneCell)) end();
  return hasMoved === true || phase === 'playing';
}
