import { useEffect, useRef, useState } from 'react';
import { panelOf } from '../../components/panels';
import { changeView } from '../../store/store';
import type { Lang } from '../../store/view';
import { printNumber, printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { save } from '../../ui/save';
import { csvOf, frames, MARKS, rowsOfMarks, rowsOfRecords, rowsOfTable, TABLES } from './sheetRows';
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
  const { lang, tab, tableView, shareOpen } = useOrreryState(({ view }) => view);
  const id = useOrreryState(({ run }) => run?.input.scenario.id ?? '');
  const words = texts[lang].along;
  const title = useOrreryState(({ run }) => run?.input.scenario.title[lang] ?? '');
  const at = useOrreryState(({ instant }) => instant.at);
  // A lesson plays a film, and the run stands still elsewhere meanwhile.
  const step = useOrreryState(({ place }) => (place.page === 'lesson' ? place.step + 1 : null));
  const hasNodes =
    useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null) && step === null;
  const moment = step === null ? `${at / 1e6}s` : `step${step}`;
  const heading = step === null ? `${title} · ${printTime(at)}` : title;
  const { wares, hasTwins } = useStage({ lang, hasNodes, heading });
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

  const lists = (hasNodes ? (['pods', 'nodes', 'events'] as const) : []).map((name) => {
    const csv = async () =>
      csvOf(rowsOfRecords((await session.query('schedulingSheets', {}))[name]));
    return { title: words[name], name, files: { csv } };
  });
  async function timeline(): Promise<string> {
    await session.computed();
    const records = (store.getState().run?.timeline.events ?? [])
      .filter(({ visible }) => visible)
      .map(({ at, lane, entities: [object], label }) => ({
        seconds: at / 1e6,
        lane,
        object,
        what: label,
      }));
    return csvOf(rowsOfRecords(records));
  }
  const all: Ware[] = [
    ...wares,
    ...lists,
    { title: words.timeline, name: 'timeline', files: { csv: timeline } },
    { title: words.trace, name: 'trace', files: { jsonl: trace } },
  ];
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
                onClick={() =>
                  void take(
                    `${[id, name, tab, moment].filter(Boolean).join('-')}.${ending}`,
                    ending,
                    make,
                  )
                }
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

interface Staged {
  readonly lang: Lang;
  /** Pods and nodes have tables of their own. */
  readonly hasNodes: boolean;
  /** Which run, and when. */
  readonly heading: string;
}

/** Panels and their tables come when their code does, also behind the dialog. */
function useStage(staged: Staged): { readonly wares: readonly Ware[]; readonly hasTwins: boolean } {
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
    wares: parts.flatMap((part) => waresOf(part, staged)),
    hasTwins: document.querySelector('[data-turns-table]') !== null,
  };
}

function waresOf(part: HTMLElement, { lang, hasNodes, heading }: Staged): Ware[] {
  const words = texts[lang].along;
  const { panel, foot, side } = part.dataset;
  const record = foot === undefined ? panelOf(panel ?? '') : panelOf(foot)?.foot;
  const isBeside = side === 'other';
  const title = `${record?.title[lang] ?? words.picture}${isBeside ? ` (${words.beside})` : ''}`;
  const name = `${foot ? `${foot}-below` : (panel ?? 'picture')}${isBeside ? '-beside' : ''}`;
  const tables = [...part.querySelectorAll(TABLES)].filter((table) => table.checkVisibility());
  const hasNumbers = part.parentElement?.querySelector(':scope > .numbers') != null;
  const hasMarks =
    tables.length === 0 && !hasNodes && !hasNumbers && part.querySelector(MARKS) !== null;
  const isSlide = panel !== undefined && panelOf(panel)?.area === 'main' && !panelOf(panel)?.isLong;
  const still = () => posed(part, isSlide, () => stillOf(part, title, heading));
  const files = {
    svg: async () => (await still()).svg,
    png: async () => pngOf(await still()),
    ...(hasMarks && { csv: async () => csvOf(rowsOfMarks(part)) }),
  };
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

/** A panel is taken without what one presses; one that fills its room is drawn anew as a slide of 1280×720, whatever the window. */
async function posed<T>(part: HTMLElement, isSlide: boolean, take: () => Promise<T>): Promise<T> {
  part.dataset.posed = isSlide ? 'slide' : '';
  try {
    // A panel says the width that it was drawn for.
    const isDrawn = () => !isSlide || Number(part.dataset.width) === part.clientWidth;
    for (let waited = 0; !isDrawn() && waited < 300; waited += 1) await frames(1);
    await frames(2);
    await Promise.allSettled(
      part
        .getAnimations({ subtree: true })
        .flatMap((one) => (one instanceof CSSTransition ? one.finished : [])),
    );
    return await take();
  } finally {
    delete part.dataset.posed;
  }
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
