import './network.css';
import { type FormEvent, useEffect, useRef, useState } from 'react';
import type { Action } from '../../../actions/registry';
import type { LinkView, NetworkView } from '../types';
import {
  ALL,
  commonFields,
  type Edits,
  type Fault,
  fieldsOf,
  type LinkFields,
  NUMBER_COLUMNS,
  readEdits,
  rowId,
} from './changes';
import {
  directionsOf,
  endsOfLink,
  type LinkRow,
  printLatency,
  printMillis,
  printShare,
} from './printLink';
import type { EditorColumn, NetworkTexts } from './texts';

/** The link that is selected: both of its directions, and how to cut and mend each. */
export function LinkDetail({
  network,
  link,
  texts,
  onAct,
  onBack,
}: {
  network: NetworkView;
  /** `e1-e2`. */
  link: string;
  texts: NetworkTexts;
  onAct: (actions: readonly Action[]) => void;
  onBack: () => void;
}) {
  const directions = directionsOf(network, link, texts);
  const [a, b] = endsOfLink(network, link);
  const { detail } = texts;
  const isOpen = directions.every(({ link: { cut } }) => !cut);
  const toggle = ({ from, to, cut }: LinkView) =>
    onAct([{ do: cut ? 'mend' : 'cut', from, to, oneWay: true }]);
  return (
    <section className="net-detail" aria-label={detail.title(a, b)}>
      <SummaryTable
        rows={directions.map(({ row }) => row)}
        texts={texts}
        action={({ id }) => {
          const direction = directions.find(({ row }) => row.id === id)?.link;
          if (direction === undefined) return null;
          const { from, to, cut } = direction;
          return (
            <button
              type="button"
              className="net-small"
              aria-label={cut ? detail.mendWay(from, to) : detail.cutWay(from, to)}
              onClick={() => toggle(direction)}
            >
              {cut ? detail.mend : detail.cut}
            </button>
          );
        }}
      />
      <p className="look">
        {qualityOf(
          directions.map(({ link: one }) => one),
          texts,
          network.isRaw,
        )}
      </p>
      <div className="net-buttons">
        <button
          type="button"
          className="btn primary"
          onClick={() => onAct([{ do: isOpen ? 'cut' : 'mend', from: a, to: b, oneWay: false }])}
        >
          {isOpen ? detail.cutBoth : detail.mendBoth}
        </button>
        <button type="button" className="btn" onClick={onBack}>
          {detail.back}
        </button>
      </div>
    </section>
  );
}

/** What the table has no column for; both values where the directions differ. */
function qualityOf(links: readonly LinkView[], texts: NetworkTexts, isRaw: boolean): string {
  const both = (print: (link: LinkView) => string) => [...new Set(links.map(print))].join(' / ');
  const { jitter, loss, duplicate } = texts.quality;
  return [
    `${jitter} ${both((link) => printMillis(link.jitter))}`,
    `${loss} ${both((link) => printShare(link.loss))}`,
    ...(isRaw ? [`${duplicate} ${both((link) => printShare(link.duplicate))}`] : []),
  ].join(', ');
}

/** The links summed up, with what was sent over them and what ended on its way. */
export function SummaryTable({
  rows,
  texts,
  action,
}: {
  rows: readonly LinkRow[];
  texts: NetworkTexts;
  /** A last cell for each row. */
  action?: (row: LinkRow) => React.ReactNode;
}) {
  return (
    <table className="net-table">
      <thead>
        <tr>
          {texts.columns.map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
          {action !== undefined && <td />}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.id} data-links={row.id}>
            <th scope="row">{row.name}</th>
            <td>{row.delay}</td>
            <td>{row.sent}</td>
            <td className={row.dropped > 0 ? 'dropped' : undefined}>
              {row.dropped}
              {row.dropped > 0 && ' ✕'}
            </td>
            {action !== undefined && <td className="act">{action(row)}</td>}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

const COLUMNS: readonly EditorColumn[] = [
  'link',
  'from',
  'to',
  'jitter',
  'loss',
  'duplicate',
  'cut',
  'sent',
  'dropped',
];

interface LinkEditorProps {
  readonly links: readonly LinkView[];
  /** Only bare packets come twice. */
  readonly isRaw: boolean;
  readonly texts: NetworkTexts;
  readonly onAct: (actions: readonly Action[]) => void;
  readonly onClose: () => void;
}

/** Every direction of every link in a row of its own. What is written becomes actions when it is applied. */
export function LinkEditor({ links, isRaw, texts, onAct, onClose }: LinkEditorProps) {
  const { editor } = texts;
  const dialog = useRef<HTMLDialogElement>(null);
  const [edits, setEdits] = useState<Edits>({});
  const [told, setTold] = useState<readonly Fault[] | 'unchanged'>([]);
  // `showModal` gives the focus trap, Escape and the backdrop; there is no attribute for it.
  useEffect(() => dialog.current?.showModal(), []);
  const faults = told === 'unchanged' ? [] : told;

  function edit(row: string, change: Partial<LinkFields>): void {
    setEdits((before) => ({ ...before, [row]: { ...before[row], ...change } }));
    setTold([]);
  }

  function apply(event: FormEvent): void {
    event.preventDefault();
    const read = readEdits(links, edits);
    if ('faults' in read) {
      setTold(read.faults);
      const [first] = read.faults;
      dialog.current
        ?.querySelector<HTMLInputElement>(`[name="${first?.row} ${first?.column}"]`)
        ?.focus();
    } else if (read.actions.length === 0) setTold('unchanged');
    else {
      dialog.current?.close();
      onAct(read.actions);
    }
  }

  const rowProps = { isRaw, texts, edits, faults, onEdit: edit };
  return (
    <dialog ref={dialog} className="net-editor" aria-labelledby="net-editor" onClose={onClose}>
      <form noValidate onSubmit={apply}>
        <h2 id="net-editor">{editor.title}</h2>
        <p className="look">{editor.hint}</p>
        <div className="net-editor-rows">
          <table>
            <thead>
              <tr>
                {COLUMNS.filter((column) => isRaw || column !== 'duplicate').map((column) => (
                  <th key={column} scope="col">
                    {editor.columns[column]}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              <EditorRow
                {...rowProps}
                id={ALL}
                name={editor.all}
                fields={commonFields(links)}
                link={null}
              />
              {links.map((link) => (
                <EditorRow
                  {...rowProps}
                  key={rowId(link)}
                  id={rowId(link)}
                  name={`${link.from} → ${link.to}`}
                  fields={fieldsOf(link)}
                  link={link}
                />
              ))}
            </tbody>
          </table>
        </div>
        <footer>
          <div role="alert" className="net-faults">
            {told === 'unchanged' && <p>{editor.unchanged}</p>}
            {faults.slice(0, 3).map(({ row, column, kind }) => (
              <p key={`${row} ${column}`}>
                {editor.fault[kind](
                  editor.field(
                    editor.columns[column],
                    row === ALL ? editor.all : row.replace('>', ' → '),
                  ),
                )}
              </p>
            ))}
            {told !== 'unchanged' && faults.length === 0 && edits[ALL] !== undefined && (
              <p>{editor.allHint}</p>
            )}
          </div>
          <button type="button" className="btn" onClick={() => dialog.current?.close()}>
            {editor.close}
          </button>
          <button type="submit" className="btn primary">
            {editor.apply}
          </button>
        </footer>
      </form>
    </dialog>
  );
}

/** One row of the link editor: fields that follow the run until they are written into. */
function EditorRow(props: {
  readonly id: string;
  readonly name: string;
  readonly fields: LinkFields;
  /** null for the row that stands for every link. */
  readonly link: LinkView | null;
  readonly isRaw: boolean;
  readonly edits: Edits;
  readonly faults: readonly Fault[];
  readonly texts: NetworkTexts;
  readonly onEdit: (row: string, change: Partial<LinkFields>) => void;
}) {
  const { id, name, fields, link, isRaw, edits, faults, onEdit } = props;
  const { editor } = props.texts;
  const edit = edits[id] ?? {};
  const label = (column: keyof LinkFields) => editor.field(editor.columns[column], name);
  return (
    <tr data-row={id}>
      <th scope="row">{name}</th>
      {NUMBER_COLUMNS.filter((column) => isRaw || column !== 'duplicate').map((column) => (
        <td key={column}>
          <input
            type="text"
            inputMode="decimal"
            autoComplete="off"
            name={`${id} ${column}`}
            aria-label={label(column)}
            aria-invalid={faults.some((fault) => fault.row === id && fault.column === column)}
            data-edited={edit[column] !== undefined && edit[column] !== fields[column]}
            placeholder={column === 'from' && link !== null ? printLatency(link.latency) : '…'}
            value={edit[column] ?? fields[column]}
            onChange={({ target }) => onEdit(id, { [column]: target.value })}
          />
        </td>
      ))}
      {link === null ? (
        <td colSpan={3} />
      ) : (
        <>
          <td className="tick">
            <label>
              <input
                type="checkbox"
                name={`${id} cut`}
                aria-label={label('cut')}
                checked={edit.cut ?? link.cut}
                onChange={({ target }) => onEdit(id, { cut: target.checked })}
              />
            </label>
          </td>
          <td className="count">{link.sent}</td>
          <td className={link.dropped > 0 ? 'count dropped' : 'count'}>
            {link.dropped}
            {link.dropped > 0 && ' ✕'}
          </td>
        </>
      )}
    </tr>
  );
}
