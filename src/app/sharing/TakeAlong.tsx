import { useEffect, useRef, useState } from 'react';
import { panelOf } from '../../components/panels';
import { changeView } from '../../store/store';
import type { Lang } from '../../store/view';
import { printNumber } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { save } from '../../ui/save';
import { csvOf, frames, MARKS, rowsOfMarks, rowsOfTable, TABLES } from './sheetRows';
import { pngOf, stillOf } from './stillPicture';
import { texts } from './texts';

/** One line of the list: something on the stage, and the files that it can become, by their endings. */
interface Ware {
  readonly title: string;
  /** Of its files. */
  readonly name: string;
  /** It belongs to the line above. */
  readonly isPart?: true;
  readonly files: Readonly<Record<string, () => Promise<string | Blob>>>;
}

const TYPES: Readonly<Record<string, string>> = {
  svg: 'image/svg+xml',
  png: 'image/png',
  csv: 'text/csv',
  jsonl: 'application/jsonl',
};

/** Pictures and tables of what stands on the stage, and the trace of its run, as files. */
export default function TakeAlong() {
  const { store, session } = useOrrery();
  const { lang, tableView, shareOpen } = useOrreryState(({ view }) => view);
  const id = useOrreryState(({ run }) => run?.input.scenario.id ?? '');
  const words = texts[lang].along;
  const { wares, hasTwins } = useStage(lang);
  const [said, setSaid] = useState('');
  const [isBusy, setBusy] = useState(false);
  const list = useRef<HTMLUListElement>(null);
  // Whoever came from the palette has asked for a kind of file.
  useEffect(() => {
    list.current?.querySelector<HTMLElement>(`[data-file="${shareOpen}"]`)?.focus();
  }, [shareOpen]);

  /** In portions: a worker that is silent for seconds counts as gone. */
  async function trace(): Promise<Blob> {
    const input = store.getState().run?.input;
    const portions: Blob[] = [];
    for (let from = 0; ; ) {
      const { lines, next, events } = await session.query('trace', { from });
      if (store.getState().run?.input !== input) throw new Error(words.changed);
      portions.push(new Blob([lines]));
      if (next >= events) return new Blob(portions);
      setSaid(words.progress(printNumber(next), printNumber(events)));
      from = next;
    }
  }

  async function take(name: string, ending: string, make: Ware['files'][string]): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    setSaid(words.making(name));
    try {
      save(name, await make(), TYPES[ending] ?? '');
      setSaid(texts[lang].saved(name));
    } catch (error) {
      setSaid(`${texts[lang].fileFailed} ${error instanceof Error ? error.message : ''}`);
    }
    setBusy(false);
  }

  const all: Ware[] = [...wares, { title: words.trace, name: 'trace', files: { jsonl: trace } }];
  return (
    <>
      <ul className="share-wares" ref={list} aria-busy={isBusy}>
        {all.map(({ title, name, isPart, files }) => (
          <li key={name} className={isPart && 'part'}>
            <span>{title}</span>
            {Object.entries(files).map(([ending, make]) => (
              <button
                key={ending}
                type="button"
                className="btn"
                data-file={ending}
                aria-label={`${title}: ${ending.toUpperCase()}`}
                onClick={() => void take(`${id}-${name}.${ending}`, ending, make)}
              >
                {ending.toUpperCase()}
              </button>
            ))}
          </li>
        ))}
      </ul>
      {hasTwins && (
        <p className="share-include">
          <label>
            <input
              type="checkbox"
              checked={tableView}
              onChange={() => changeView(store, { tableView: !tableView })}
            />
            {words.twins}
          </label>
        </p>
      )}
      <p className="look" role="status">
        {said}
      </p>
    </>
  );
}

/** Panels and their tables come when their code does, also behind the dialog. */
function useStage(lang: Lang): { readonly wares: readonly Ware[]; readonly hasTwins: boolean } {
  const [, setChanges] = useState(0);
  useEffect(() => {
    const observer = new MutationObserver(() => setChanges((count) => count + 1));
    const stage = document.getElementById('stage');
    if (stage !== null) observer.observe(stage, { childList: true, subtree: true });
    return () => observer.disconnect();
  }, []);
  const parts = [
    ...document.querySelectorAll<HTMLElement>('.panel-space, .lesson-stage > .picture'),
  ];
  return {
    wares: parts.flatMap((part) => waresOf(part, lang)),
    hasTwins: document.querySelector('[data-turns-table]') !== null,
  };
}

function waresOf(part: HTMLElement, lang: Lang): Ware[] {
  const words = texts[lang].along;
  const { panel, foot, side } = part.dataset;
  const record = foot === undefined ? panelOf(panel ?? '') : panelOf(foot)?.foot;
  const isBeside = side === 'other';
  const title = `${record?.title[lang] ?? words.picture}${isBeside ? ` (${words.beside})` : ''}`;
  const name = `${foot ? `${foot}-below` : (panel ?? 'picture')}${isBeside ? '-beside' : ''}`;
  const tables = [...part.querySelectorAll(TABLES)].filter((table) => table.checkVisibility());
  const hasMarks = tables.length === 0 && part.querySelector(MARKS) !== null;
  const files = {
    svg: async () => (await stillOf(part, title)).svg,
    png: async () => pngOf(await stillOf(part, title)),
    ...(hasMarks && { csv: async () => csvOf(rowsOfMarks(part)) }),
  };
  const hasNumbers = part.parentElement?.querySelector(':scope > .numbers') != null;
  return [
    { title, name, files },
    ...tables.map(
      (table, i): Ware => ({
        title: nameOf(table) || words.table(i + 1),
        name: `${name}-${i + 1}`,
        isPart: true,
        files: { csv: async () => csvOf(await rowsOfTable(table)) },
      }),
    ),
    ...(hasNumbers
      ? [{ title: words.numbers, name: 'numbers', isPart: true, files: { csv: numbers } } as const]
      : []),
  ];
}

function nameOf(table: Element): string {
  return table.getAttribute('aria-label') ?? table.querySelector('caption')?.textContent ?? '';
}

/** The lesson alone knows its film's picture and when numbers would give an answer away: it is asked to unfold them. */
async function numbers(): Promise<string> {
  const find = () => document.querySelector('.numbers table');
  const turn = () => document.querySelector<HTMLElement>('.numbers [data-unfold]')?.click();
  const wasOpen = find() !== null;
  if (!wasOpen) turn();
  for (let waited = 0; find() === null && waited < 300; waited += 1) await frames(1);
  const table = find();
  if (table === null) throw new Error();
  const rows = await rowsOfTable(table);
  if (!wasOpen) turn();
  return csvOf(rows);
}
