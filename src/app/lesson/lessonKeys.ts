import { type RefObject, useCallback } from 'react';
import { changeView, type Store } from '../../store/store';
import { otherLang } from '../../store/view';
import { type LessonCommand, lessonCommandFor, useKeyboard } from '../../ui/keymap';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useWatching } from './watching';

/** Without a `stage` there is nothing to answer or to unfold. */
export function useLessonKeys(stage?: RefObject<HTMLElement | null>): void {
  const { store } = useOrrery();
  const { screening, moves } = useWatching();
  const letterKeys = useOrreryState(({ view }) => view.letterKeys);
  const run = useCallback(
    (command: LessonCommand) => {
      switch (command) {
        case 'next':
          return offersSearch(store) ? changeView(store, { findOpen: 'lesson' }) : moves.next();
        case 'back':
          return moves.back();
        case 'again':
          return screening.again();
        case 'toggle':
          return screening.toggle();
        case 'explore':
          return moves.explore();
        case 'language':
          return changeView(store, { lang: otherLang(store.getState().view.lang) });
        case 'black':
          screening.pause();
          return changeView(store, { isBlack: true });
        case 'table':
          return changeView(store, { tableView: !store.getState().view.tableView });
        case 'unfold':
          return press(stage?.current ?? null, '[data-unfold]', 1);
        default:
          return press(stage?.current ?? null, OPTIONS, Number(command.slice('answer'.length)));
      }
    },
    [moves, screening, store, stage],
  );
  useKeyboard(lessonCommandFor, run, letterKeys);
}

/** A clicker has no other key to get to the search at a lesson's end with; once that has been made, it leads on. */
function offersSearch(store: Store): boolean {
  const { place, run, view } = store.getState();
  if (!view.presenting || place.page !== 'lesson' || run === null) return false;
  const { id, lesson, closing } = run.input.scenario;
  return closing?.find !== undefined && place.step >= lesson.length && view.searchedIn !== id;
}

const OPTIONS = '[data-option]:enabled';

function press(stage: HTMLElement | null, what: string, number: number): void {
  const found = stage?.querySelectorAll(what)[number - 1];
  found?.dispatchEvent(new window.MouseEvent('click', { bubbles: true, cancelable: true }));
}
