/** In a small window, a lab's text and its terminal take turns in one column. */

import { createContext, useContext, useEffect, useState } from 'react';
import { useOrrery } from '../../hooks/useOrrery';
import { IsSolvedContext } from '../../hooks/viewProps';
import { changeView } from '../../store/store';
import type { DockTab } from '../../store/view';
import { consoleStore } from '../console/consoleStore';

/** The terminal is out of sight while the text is read, so a guide shows the output itself. */
export const IsColumnContext = createContext(false);

interface ColumnTurn {
  /** What has the column's room: the lab's text, or the open tab. */
  readonly turn: 'text' | 'tab';
  showText(): void;
  showTab(): void;
}

export function useColumnTurn(tab: DockTab): ColumnTurn {
  const { store } = useOrrery();
  const isSolved = useContext(IsSolvedContext);
  const [turn, setTurn] = useState<ColumnTurn['turn']>('text');
  useEffect(() => {
    if (isSolved) setTurn('text');
  }, [isSolved]);
  // A line to complete, or one that was rejected, needs the terminal.
  useEffect(() => store.subscribe(({ view }) => view.consoleLine && setTurn('tab')), [store]);
  useEffect(
    () =>
      consoleStore.subscribe(({ rejectedLine }, before) => {
        if (rejectedLine !== null && rejectedLine !== before.rejectedLine) setTurn('tab');
      }),
    [],
  );
  return {
    turn: tab === 'terminal' ? turn : 'tab',
    showText() {
      setTurn('text');
      changeView(store, { dock: 'terminal' });
    },
    showTab: () => setTurn('tab'),
  };
}
