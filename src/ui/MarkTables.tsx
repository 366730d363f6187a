import './markTables.css';
import { type CSSProperties, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { changeView } from '../store/store';
import { useOrrery, useOrreryState } from './orrery';
import { TableHead } from './TableHead';

/** Milliseconds between two readings while the stage changes: nobody reads a table faster. */
const PAUSE = 350;
const MARKS = 'svg [role="button"][aria-label]';

/** What the drawings in one place tell a screen reader. */
interface Twin {
  readonly place: HTMLElement;
  readonly caption: string;
  readonly names: readonly string[];
  /** It keeps clear of a question's options and of the words of the end. */
  readonly room: CSSProperties;
}

/**
 * `T` for every drawing that has no table of its own, in Explore and in a lesson. The rows are read off the marks,
 * so they cannot differ from the drawing, and a new panel or figure needs nothing for it.
 */
export function MarkTables() {
  return useOrreryState(({ view }) => view.tableView) ? <Tables /> : null;
}

function Tables() {
  const { store, box } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const [twins, setTwins] = useState<readonly Twin[]>([]);
  useEffect(() => {
    const page = box?.current ?? document.body;
    let timer: ReturnType<typeof setTimeout> | undefined;
    function read(): void {
      timer = undefined;
      const now = twinsIn(page);
      setTwins((before) => (areSame(before, now) ? before : now));
    }
    read();
    const observer = new MutationObserver(() => {
      timer ??= setTimeout(read, PAUSE);
    });
    observer.observe(page, {
      childList: true,
      subtree: true,
      attributeFilter: ['aria-label', 'width'],
    });
    return () => {
      observer.disconnect();
      clearTimeout(timer);
    };
  }, [box]);
  useEffect(() => {
    for (const { place } of twins) place.dataset.twinned = '';
    return () => {
      for (const { place } of twins) delete place.dataset.twinned;
    };
  }, [twins]);
  return twins.map(({ place, caption, names, room }) =>
    createPortal(
      <div className="marks-twin" style={room}>
        <button
          type="button"
          className="quiet"
          data-turns-table
          onClick={() => changeView(store, { tableView: false })}
        >
          {words.drawing}
        </button>
        <table>
          <caption>{caption}</caption>
          <TableHead columns={words.columns} />
          <tbody>
            {names.map((name, i) => {
              const [, thing = name, rest] = /^(.+?)[,:.] (.+)/s.exec(name) ?? [];
              return (
                // biome-ignore lint/suspicious/noArrayIndexKey: a row keeps the focus while its words change
                <tr key={i}>
                  <th scope="row">
                    <button type="button" onClick={() => press(place, i)}>
                      {thing}
                    </button>
                  </th>
                  <td>{rest}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>,
      place,
      `${place.dataset.panel} ${place.dataset.side}`,
    ),
  );
}

const nameOf = (one: Element) => one.getAttribute('aria-label') ?? '';

/** One thing may be drawn as several marks. */
function marksIn(place: Element): ReadonlyMap<string, Element> {
  return new Map([...place.querySelectorAll(MARKS)].map((mark) => [nameOf(mark), mark]));
}

function press(place: Element, row: number): void {
  [...marksIn(place).values()][row]?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
}

function twinsIn(page: Element): readonly Twin[] {
  // What is answered by pointing at the picture needs the picture.
  if (page.querySelector('.candidates button') !== null) return [];
  const places = page.querySelectorAll<HTMLElement>('.panel-space[data-panel], .picture');
  return [...places].flatMap((place) => {
    const { panel } = place.dataset;
    const own = `:is([data-panel="${panel}"], [data-foot="${panel}"]) :is(table, [role="grid"], [role="table"]):not(.marks-twin *)`;
    const names = [...marksIn(place).keys()];
    if (names.length === 0 || page.querySelector(own) !== null) return [];
    const caption = [...place.querySelectorAll('svg[aria-label]')].map(nameOf).join(' · ');
    return { place, caption, names, room: roomIn(place) };
  });
}

function roomIn(place: HTMLElement): CSSProperties {
  const other = place.parentElement?.querySelector<HTMLElement>('.options, .end');
  if (other == null || place.matches('.small')) return {};
  const { offsetLeft, offsetTop } = other;
  return offsetLeft > place.clientWidth / 3 ? { width: offsetLeft } : { height: offsetTop - 8 };
}

function areSame(before: readonly Twin[], now: readonly Twin[]): boolean {
  const told = (twins: readonly Twin[]) =>
    JSON.stringify(twins.map(({ caption, names, room }) => [caption, names, room]));
  return told(before) === told(now) && now.every(({ place }, i) => place === before[i]?.place);
}

export const texts = {
  en: { drawing: 'show the drawing', columns: ['Thing', 'How it stands'] },
  ko: { drawing: '그림으로 보기', columns: ['대상', '상태'] },
} as const;
