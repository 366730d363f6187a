import './network.css';
import { type FormEvent, useEffect, useRef, useState } from 'react';
import type { Action } from '../../actions/registry';
import { TableHead } from '../../components/TableHead';
import type { LinkView } from '../../sim/base/network/types';
import type { EditorColumn, NetworkTexts } from '../hosts/networkTexts';
import {
  ALL_LINKS_ROW,
  type FieldError,
  getCommonFields,
  getRowId,
  type LinkEdits,
  type LinkFields,
  NUMBER_COLUMNS,
  parseEdits,
  toLinkFields,
} from './linkEdits';
import { formatLatency } from './linkFormat';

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
  /** Only a raw network can duplicate messages. */
  readonly isRaw: boolean;
  readonly texts: NetworkTexts;
  readonly onAct: (actions: readonly Action[]) => void;
  readonly onClose: () => void;
}

/** A dialog with one row per link direction. Applying turns the edits into actions. */
export function LinkEditor({ links, isRaw, texts, onAct, onClose }: LinkEditorProps) {
  const { editor } = texts;
  const dialog = useRef<HTMLDialogElement>(null);
  const [edits, setEdits] = useState<LinkEdits>({});
  const [validation, setValidation] = useState<readonly FieldError[] | 'unchanged'>([]);
  // `showModal` provides the focus trap, Escape handling and the backdrop; no attribute does that.
  useEffect(() => dialog.current?.showModal(), []);
  const errors = validation === 'unchanged' ? [] : validation;

  function edit(row: string, change: Partial<LinkFields>): void {
    setEdits((before) => ({ ...before, [row]: { ...before[row], ...change } }));
    setValidation([]);
  }

  function apply(event: FormEvent): void {
    event.preventDefault();
    const result = parseEdits(links, edits);
    if ('errors' in result) {
      setValidation(result.errors);
      const [first] = result.errors;
      dialog.current
        ?.querySelector<HTMLInputElement>(`[name="${first?.row} ${first?.column}"]`)
        ?.focus();
    } else if (result.actions.length === 0) setValidation('unchanged');
    else {
      dialog.current?.close();
      onAct(result.actions);
    }
  }

  const rowProps = { isRaw, texts, edits, errors, onEdit: edit };
  return (
    <dialog ref={dialog} className="net-editor" aria-labelledby="net-editor" onClose={onClose}>
      <form noValidate onSubmit={apply}>
        <h2 id="net-editor">{editor.title}</h2>
        <p className="hint-text">{editor.hint}</p>
        <div className="net-editor-rows">
          <table>
            <TableHead
              columns={COLUMNS.filter((column) => isRaw || column !== 'duplicate').map(
                (column) => editor.columns[column],
              )}
            />
            <tbody>
              <EditorRow
                {...rowProps}
                id={ALL_LINKS_ROW}
                name={editor.all}
                fields={getCommonFields(links)}
                link={null}
              />
              {links.map((link) => (
                <EditorRow
                  {...rowProps}
                  key={getRowId(link)}
                  id={getRowId(link)}
                  name={`${link.from} → ${link.to}`}
                  fields={toLinkFields(link)}
                  link={link}
                />
              ))}
            </tbody>
          </table>
        </div>
        <footer>
          <div role="alert" className="net-errors">
            {validation === 'unchanged' && <p>{editor.unchanged}</p>}
            {errors.slice(0, 3).map(({ row, column, kind }) => (
              <p key={`${row} ${column}`}>
                {editor.errors[kind](
                  editor.field(
                    editor.columns[column],
                    row === ALL_LINKS_ROW ? editor.all : row.replace('>', ' → '),
                  ),
                )}
              </p>
            ))}
            {validation !== 'unchanged' &&
              errors.length === 0 &&
              edits[ALL_LINKS_ROW] !== undefined && <p>{editor.allHint}</p>}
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

/** One row of the link editor. Its fields follow the run until they are edited. */
function EditorRow(props: {
  readonly id: string;
  readonly name: string;
  readonly fields: LinkFields;
  /** Null for the "all links" row. */
  readonly link: LinkView | null;
  readonly isRaw: boolean;
  readonly edits: LinkEdits;
  readonly errors: readonly FieldError[];
  readonly texts: NetworkTexts;
  readonly onEdit: (row: string, change: Partial<LinkFields>) => void;
}) {
  const { id, name, fields, link, isRaw, edits, errors, onEdit } = props;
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
            aria-invalid={errors.some((error) => error.row === id && error.column === column)}
            data-edited={edit[column] !== undefined && edit[column] !== fields[column]}
            placeholder={column === 'from' && link !== null ? formatLatency(link.latency) : '…'}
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
