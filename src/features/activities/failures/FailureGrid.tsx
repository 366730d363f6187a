/** The failure table's rows and columns. */

import { type KeyboardEvent, type ReactElement, useState } from 'react';
import { isAppColumn, readAppColumn } from '../../../diagnosis/failures/appColumns';
import {
  type Cell,
  CHECKS,
  type Check,
  COLUMNS,
  type Column,
  getCellKey,
} from '../../../diagnosis/failures/types';
import { type CellView, isPredictionRight } from './cellView';
import { askColumnQuestion, type FailureTexts, getColumnName, nameOutage } from './texts';

interface GridProps {
  readonly texts: FailureTexts;
  /** The default is the control plane's. */
  readonly columns?: readonly Column[];
  readonly viewCell: (cell: Cell) => CellView;
  readonly predictions?: Readonly<Record<string, boolean>>;
  readonly openCell?: Cell | null;
  readonly chosenColumn?: Column | undefined;
  readonly onPress: (cell: Cell) => void;
  /** Without it, the headings are no buttons. */
  readonly onPressColumn?: (column: Column) => void;
}

/** The cells are one stop for the Tab key, and the arrows move among them. */
interface CellsProps extends GridProps {
  readonly tabStop: string;
  readonly onFocus: (cell: Cell) => void;
}

export function FailureGrid(props: GridProps): ReactElement {
  const { texts, columns = COLUMNS } = props;
  const [focused, setFocused] = useState<Cell | null>(null);
  const cells = CHECKS.flatMap((check) => columns.map((column) => ({ column, check })));
  const tabStop = [focused, props.openCell, ...cells].find(
    (cell) => cell && columns.includes(cell.column) && props.viewCell(cell).state !== 'void',
  );
  const focus = { tabStop: tabStop ? getCellKey(tabStop) : '', onFocus: setFocused };
  return (
    <table className="failures-grid" aria-label={texts.title}>
      <thead>
        <tr>
          <td>{texts.title}</td>
          {columns.map((column) => (
            <Heading key={column} {...props} column={column} />
          ))}
        </tr>
      </thead>
      <tbody>
        {CHECKS.map((check) => (
          <tr key={check}>
            <th scope="row">{texts.rows[check]}</th>
            <Cells {...props} {...focus} check={check} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Heading(props: GridProps & { readonly column: Column }): ReactElement {
  const { column, texts, onPressColumn } = props;
  const name = getColumnName(column, texts);
  const names = <ColumnNames {...{ column, texts }} />;
  return (
    <th
      scope="col"
      data-column={column}
      aria-label={name}
      title={isAppColumn(column) ? name : undefined}
    >
      {onPressColumn && column !== 'nothing' ? (
        <button
          type="button"
          aria-label={askColumnQuestion(column, texts)}
          aria-current={column === props.chosenColumn}
          onClick={() => onPressColumn(column)}
        >
          {names}
        </button>
      ) : (
        names
      )}
    </th>
  );
}

function ColumnNames({
  column,
  texts,
}: {
  readonly column: Column;
  readonly texts: FailureTexts;
}): ReactElement {
  if (isAppColumn(column)) {
    const subject = readAppColumn(column);
    const namespace = 'namespace' in subject ? subject.namespace : 'default';
    return (
      <>
        {namespace !== 'default' && <span className="failures-namespace">{namespace}</span>}
        <span className="failures-subject">
          {subject.kind === 'zone' ? texts.app.name(column) : subject.name}
        </span>
      </>
    );
  }
  const [name, shortName] = texts.columns[column];
  return (
    <>
      <span className="failures-name">{name}</span>
      <span className="failures-short-name">{shortName}</span>
    </>
  );
}

/** If the rest of a row cannot tell anything, one reason takes its place. */
function Cells({ check, ...props }: CellsProps & { readonly check: Check }): ReactElement {
  const { columns = COLUMNS } = props;
  const views = columns.map((column) => props.viewCell({ column, check }));
  const last = views.findLastIndex(({ state }) => state !== 'void');
  const hasOneReason = last < 0 || columns[last] === 'nothing';
  const drawn = hasOneReason ? columns.slice(0, last + 1) : columns;
  return (
    <>
      {drawn.map((column) => (
        <td key={column} data-chosen={column === props.chosenColumn || undefined}>
          <CellButton {...props} cell={{ column, check }} />
        </td>
      ))}
      {drawn.length < columns.length && (
        <td className="failures-reason" colSpan={columns.length - drawn.length}>
          {views[drawn.length]?.description}
        </td>
      )}
    </>
  );
}

const ARROWS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/** An arrow goes to the next cell in its direction that can be opened. */
function moveFocus(
  event: KeyboardEvent<HTMLElement>,
  { column, check }: Cell,
  columns: readonly Column[],
): void {
  const arrow = ARROWS[event.key];
  if (arrow === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  const table = event.currentTarget.closest('table');
  for (let distance = 1; distance < CHECKS.length; distance += 1) {
    const nextCheck = CHECKS[CHECKS.indexOf(check) + distance * arrow[0]];
    const nextColumn = columns[columns.indexOf(column) + distance * arrow[1]];
    if (!nextCheck || !nextColumn) return;
    const key = getCellKey({ check: nextCheck, column: nextColumn });
    const button = table?.querySelector<HTMLElement>(`[data-cell="${key}"]:enabled`);
    if (button) return void button.focus();
  }
}

function CellButton(props: CellsProps & { readonly cell: Cell }): ReactElement {
  const { cell, texts, openCell = null, columns = COLUMNS } = props;
  const key = getCellKey(cell);
  const view = props.viewCell(cell);
  const isMissed = isPredictionRight(view, props.predictions?.[key]) === false;
  const name = texts.cell(texts.rows[cell.check], nameOutage(cell.column, texts));
  return (
    <button
      type="button"
      data-cell={key}
      data-state={view.state}
      data-missed={isMissed || undefined}
      aria-current={openCell !== null && getCellKey(openCell) === key}
      aria-label={`${name}: ${view.description}${isMissed ? `. ${texts.missed}` : ''}`}
      title={view.state === 'void' ? view.description : undefined}
      tabIndex={key === props.tabStop ? 0 : -1}
      onFocus={() => props.onFocus(cell)}
      disabled={view.state === 'void'}
      onKeyDown={(event) => moveFocus(event, cell, columns)}
      onClick={() => props.onPress(cell)}
    >
      {view.sign}
    </button>
  );
}
