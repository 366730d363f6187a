/** Shows drawings as tables, built from their marks' accessible labels. */

import './markTables.css';
import { type CSSProperties, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useOrrery, useOrreryState } from '../hooks/useOrrery';
import { changeView } from '../store/store';
import { TableHead } from './TableHead';

/** Time between refreshes while the drawing changes; a table cannot be read any faster. */
const REFRESH_INTERVAL_MS = 350;
const MARK_SELECTOR = 'svg [role="button"][aria-label]';

/** The accessible labels of the drawings in one container. */
interface MarkTable {
  readonly container: HTMLElement;
  readonly caption: string;
  readonly markLabels: readonly string[];
  /** Keeps the table clear of a question's options and the summary text. */
  readonly bounds: CSSProperties;
}

/**
 * Implements `T` for every drawing without its own table, in Explore and in lessons. Rows are read
 * from the marks, so they always match the drawing, and new panels and figures need no extra code.
 */
export function MarkTables() {
  return useOrreryState(({ view }) => view.tableView) ? <Tables /> : null;
}

function Tables() {
  const { store, containerRef } = useOrrery();
  const labels = markTableTexts[useOrreryState(({ view }) => view.lang)];
  const [tables, setTables] = useState<readonly MarkTable[]>([]);
  useEffect(() => {
    const page = containerRef?.current ?? document.body;
    let timer: ReturnType<typeof setTimeout> | undefined;
    function refresh(): void {
      timer = undefined;
      const current = readMarkTables(page);
      setTables((before) => (areSameTables(before, current) ? before : current));
    }
    refresh();
    const observer = new MutationObserver(() => {
      timer ??= setTimeout(refresh, REFRESH_INTERVAL_MS);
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
  }, [containerRef]);
  useEffect(() => {
    for (const { container } of tables) container.dataset.twinned = '';
    return () => {
      for (const { container } of tables) delete container.dataset.twinned;
    };
  }, [tables]);
  return tables.map(({ container, caption, markLabels, bounds }) =>
    createPortal(
      <div className="mark-tables" style={bounds}>
        <button
          type="button"
          className="quiet"
          data-turns-table
          onClick={() => changeView(store, { tableView: false })}
        >
          {labels.drawing}
        </button>
        <table>
          <caption>{caption}</caption>
          <TableHead columns={labels.columns} />
          <tbody>
            {markLabels.map((name, i) => {
              const [, subject = name, rest] = /^(.+?)[,:.] (.+)/s.exec(name) ?? [];
              return (
                // biome-ignore lint/suspicious/noArrayIndexKey: a row must keep the focus while its text changes
                <tr key={i}>
                  <th scope="row">
                    <button type="button" onClick={() => clickMark(container, i)}>
                      {subject}
                    </button>
                  </th>
                  <td>{rest}</td>
                </tr>
              );
            })}
          </tbody>
        </table>
      </div>,
      container,
      `${container.dataset.panel} ${container.dataset.side}`,
    ),
  );
}

const getLabel = (element: Element) => element.getAttribute('aria-label') ?? '';

/** One entity may be drawn as several marks. */
function getMarksByLabel(container: Element): ReadonlyMap<string, Element> {
  return new Map(
    [...container.querySelectorAll(MARK_SELECTOR)].map((mark) => [getLabel(mark), mark]),
  );
}

function clickMark(container: Element, row: number): void {
  [...getMarksByLabel(container).values()][row]?.dispatchEvent(
    new MouseEvent('click', { bubbles: true }),
  );
}

function readMarkTables(page: Element): readonly MarkTable[] {
  // Show no table while a click-the-figure question is open.
  if (page.querySelector('.candidates button') !== null) return [];
  const containers = page.querySelectorAll<HTMLElement>('.panel-space[data-panel], .picture');
  return [...containers].flatMap((container) => {
    // The map's open card has a panel of its own, which gets the table.
    if (container.querySelector('.panel-space') !== null) return [];
    const { panel } = container.dataset;
    const ownTableSelector = `[data-panel="${panel}"] :is(table, [role="grid"], [role="table"]):not(.mark-tables *)`;
    const names = [...getMarksByLabel(container).keys()];
    if (names.length === 0 || page.querySelector(ownTableSelector) !== null) return [];
    const caption = [...container.querySelectorAll('svg[aria-label]')].map(getLabel).join(' · ');
    return { container, caption, markLabels: names, bounds: getTableBounds(container) };
  });
}

function getTableBounds(container: HTMLElement): CSSProperties {
  const overlay = container.parentElement?.querySelector<HTMLElement>('.options, .lesson-side');
  if (overlay == null) return {};
  const { offsetLeft, offsetTop } = overlay;
  return offsetLeft > container.clientWidth / 3 ? { width: offsetLeft } : { height: offsetTop - 8 };
}

function areSameTables(before: readonly MarkTable[], current: readonly MarkTable[]): boolean {
  const serialize = (tables: readonly MarkTable[]) =>
    JSON.stringify(tables.map(({ caption, markLabels, bounds }) => [caption, markLabels, bounds]));
  return (
    serialize(before) === serialize(current) &&
    current.every(({ container }, i) => container === before[i]?.container)
  );
}

export const markTableTexts = {
  en: { drawing: 'show the picture', columns: ['Item', 'Status'] },
  ko: { drawing: '그림으로 보기', columns: ['대상', '상태'] },
} as const;
