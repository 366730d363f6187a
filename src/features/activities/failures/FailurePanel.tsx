/** The Failures tab: the table, and below it its settings or the open cell's buttons. */

import type { KeyboardEvent, ReactElement } from 'react';
import { useStore } from 'zustand';
import { type Cell, type Column, getCellKey } from '../../../diagnosis/failures/types';
import { usePageStore } from '../../../hooks/useOrrery';
import { changeView } from '../../../store/store';
import { countDecidingVotes, useBallot, useShowVotes } from '../../tools/activity/poll';
import { ColumnChoice } from './ColumnChoice';
import { isPredictionRight } from './cellView';
import { CellAnswer, CellBallot, CellQuestion, TableControls } from './FailureControls';
import { FailureGrid } from './FailureGrid';
import { listCoveredCells, NO_OPTION, YES_OPTION } from './tableSteps';
import { formatTablePosition } from './useTableActivity';
import type { TablePlay } from './useTablePlay';

interface PanelProps {
  readonly play: TablePlay;
}

export function FailurePanel({ play }: PanelProps): ReactElement {
  const { texts, address, cell, column, progress, predicted, shown, viewCell, goTo } = play;
  const { count } = address;
  const { group } = shown;
  const page = usePageStore();
  const title = useStore(page, ({ run, view }) => run?.input.scenario.title[view.lang]);
  const isLed = useStore(page, ({ view }) => view.isLed);

  function openCell(pressed: Cell): void {
    const isAnswered = play.isInClass && predicted.isShown(pressed);
    if (!isLed) goTo({ count, cell: pressed, isAnswered });
  }
  function toggleColumn(pressed: Column): void {
    if (!isLed)
      goTo({ count, cell: null, group, column: pressed === address.column ? undefined : pressed });
  }
  function onKeyDown(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || cell === null || isLed) return;
    event.stopPropagation();
    closeCell(play);
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only hears the keys of its buttons.
    <div className="failures" data-phase={play.cellPlay.phase ?? 'table'} onKeyDown={onKeyDown}>
      {!isLed && (
        <ColumnChoice
          {...{ texts, shown }}
          onGroup={(chosen) => goTo({ count, cell: null, group: chosen })}
          onPage={(index) => {
            shown.turnTo(index);
            goTo({
              count,
              cell: null,
              group,
              isAnswered: predicted.showsAll && address.isAnswered,
            });
          }}
        />
      )}
      <FailureGrid
        {...{ texts, viewCell }}
        columns={shown.columns}
        predictions={predicted.predictions}
        openCell={cell}
        chosenColumn={column}
        onPress={openCell}
        onPressColumn={toggleColumn}
      />
      <p className="failures-legend" aria-hidden="true">
        {texts.missed}
      </p>
      {group !== 'control-plane' && <p className="failures-note">{texts.app.notes[group]}</p>}
      <p className="failures-caption">
        {title}
        {group === 'control-plane' &&
          ` · ${play.hasMachines ? texts.stopped : texts.instances}: ${count}`}
      </p>
      {progress === null ? (
        <p role="alert">{texts.failed}</p>
      ) : (
        <progress aria-label={texts.progress} value={progress} data-done={progress === 1} />
      )}
      {cell === null || play.cellPlay.phase === null ? (
        !isLed && !play.isWaiting && <TableRow play={play} />
      ) : (
        <CellRow key={getCellKey(cell)} {...{ play, cell }} />
      )}
    </div>
  );
}

function TableRow({ play }: PanelProps): ReactElement {
  const { texts, hasMachines, maxCount, address, column, predicted, goTo } = play;
  const { count } = address;
  const page = usePageStore();
  const isInTalk = useStore(page, ({ view }) => view.talk !== null);
  const { group } = play.shown;
  const hasNext = isInTalk || (column !== undefined && !address.isAnswered);
  return (
    <TableControls
      {...{ texts, hasMachines, count, maxCount }}
      isControlPlane={group === 'control-plane'}
      showsAll={predicted.showsAll}
      onCount={(next) => goTo({ count: next, cell: null, column })}
      onShowAll={(showsAll) => {
        predicted.setShowsAll(showsAll);
        if (play.isInClass || address.isAnswered)
          goTo({ count, cell: null, group, isAnswered: showsAll });
      }}
      onWhoIsDown={() => changeView(page, { failures: `${count}/who-is-down` })}
      onNext={hasNext ? play.goOn : undefined}
    />
  );
}

function CellRow({ play, cell }: PanelProps & { readonly cell: Cell }): ReactElement {
  const { texts, question, cellPlay, predicted } = play;
  const isInTalk = useStore(usePageStore(), ({ view }) => view.talk !== null);
  const ballot = useBallot({ isInTalk: play.isInClass });
  const onShowVotes = useShowVotes();
  const votes = useVoteSplit(play, cell);
  const onBack = () => closeCell(play);
  if (cellPlay.phase === 'asked' && ballot === null)
    return <CellQuestion {...{ texts, question, onBack, onShowVotes }} onAnswer={play.answer} />;
  if (cellPlay.phase === 'asked' && ballot !== null)
    return (
      <CellBallot
        {...{ texts, question }}
        chosen={ballot.chosen}
        onVote={(option) => {
          ballot.vote(option);
          predicted.predict(cell, option === YES_OPTION);
        }}
      />
    );
  const view = play.viewCell(cell);
  const canRestart = cellPlay.phase === 'ended' && cell.column !== 'nothing';
  const hasSteps = isInTalk || play.column !== undefined;
  const untried = cellPlay.showsAnswer ? findUntriedCell(play, cell) : undefined;
  const openUntried = untried && (() => play.goTo({ count: play.address.count, cell: untried }));
  return (
    <CellAnswer
      {...{ texts, view, votes }}
      rowName={play.isInClass || !cellPlay.showsAnswer ? texts.rows[cell.check] : undefined}
      isRight={isPredictionRight(view, predicted.predictions[getCellKey(cell)])}
      {...(ballot === null && {
        onRestart: canRestart ? cellPlay.restart : undefined,
        onNext: hasSteps ? play.goOn : openUntried,
        onBack: hasSteps ? undefined : onBack,
      })}
    />
  );
}

/** Returns the next cell that is still hidden, down the column and then in the following ones. */
function findUntriedCell({ address, shown, viewCell }: TablePlay, open: Cell): Cell | undefined {
  const cells = listCoveredCells({ count: address.count, cell: null }, shown.groupColumns);
  const index = cells.findIndex((cell) => getCellKey(cell) === getCellKey(open));
  const inTurn = [...cells.slice(index + 1), ...cells.slice(0, index + 1)];
  return inTurn.find((cell) => viewCell(cell).state === 'hidden');
}

/** Says how the class has voted on the cell, or is '' without votes. */
function useVoteSplit({ texts, address }: TablePlay, cell: Cell): string {
  return useStore(usePageStore(), ({ votes, run }) => {
    const id = formatTablePosition({ count: address.count, cell }, run?.input.scenario.id ?? '');
    const [yes = 0, no = 0] = countDecidingVotes(votes, id, [YES_OPTION, NO_OPTION]);
    return yes + no === 0 ? '' : texts.voteSplit(yes, no);
  });
}

function closeCell({ address, cell, column, shown, goTo }: TablePlay): void {
  goTo({ count: address.count, cell: null, column, group: shown.group });
  const selector = `[data-cell="${cell && getCellKey(cell)}"]`;
  requestAnimationFrame(() => document.querySelector<HTMLElement>(selector)?.focus());
}
