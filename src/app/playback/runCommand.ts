import { nextRate } from '../../player/pace';
import { branchToCompare } from '../../store/branches';
import { toggleBookmark } from '../../store/marks';
import type { Session } from '../../store/services/session';
import { changeView, type Store, select } from '../../store/store';
import { togglePresenting, type View } from '../../store/view';
import type { Command } from '../../ui/keymap';
import { walkToCause, walkToEffect } from '../inspector/walking';
import { backToLesson } from './depth';
import { isFound, toLessonBefore } from './lessonSteps';

/** What each command does. The keyboard speaks in commands; buttons call the same functions. */

interface Surroundings {
  readonly store: Store;
  readonly session: Session;
  /** Moves the focus into a panel, counted from 1. */
  readonly focusPanel: (number: number) => void;
  /** The inspector has its own column at this width. */
  readonly hasInspectorColumn: () => boolean;
}

export function runCommand(command: Command, page: Surroundings): void {
  // Whoever uses a key has read the line for the first visit.
  if (page.store.getState().view.hint) changeView(page.store, { hint: false });
  doings[command](page);
}

const doings: Readonly<Record<Command, (page: Surroundings) => void>> = {
  playPause: ({ session }) => session.toggle(),
  stepBack: ({ session }) => session.step('previous'),
  stepForward: ({ session }) => session.step('next'),
  rawBack: ({ session }) => session.step('previousRaw'),
  rawForward: ({ session }) => session.step('nextRaw'),
  lessonBack: ({ session }) => session.previousLessonStep(),
  lessonForward: ({ session }) => session.nextLessonStep(),
  start: ({ session }) => session.step('start'),
  end: ({ session }) => session.step('end'),
  slower: changing(({ rate }) => ({ rate: nextRate(rate, -1) })),
  faster: changing(({ rate }) => ({ rate: nextRate(rate, 1) })),
  inspector: changing(({ inspectorOpen }, { store, hasInspectorColumn }) => ({
    // Two branches side by side take its column.
    inspectorOpen: !(inspectorOpen ?? (hasInspectorColumn() && store.getState().beside === null)),
  })),
  table: changing(({ tableView }) => ({ tableView: !tableView })),
  motion: changing(({ reducedMotion }) => ({ reducedMotion: !reducedMotion })),
  compress: changing(({ compress }) => ({ compress: !compress })),
  panel1: ({ focusPanel }) => focusPanel(1),
  panel2: ({ focusPanel }) => focusPanel(2),
  maximize: changing(({ maximized }) => ({ maximized: !maximized })),
  cause: ({ store, session }) => walkToCause(store, session),
  effect: ({ store, session }) => walkToEffect(store, session),
  why: changing(({ whyOpen }) => ({ whyOpen: !whyOpen })),
  undo: ({ session }) => void session.undo(),
  redo: ({ session }) => void session.redo(),
  bookmark: ({ store }) => {
    const { instant, run } = store.getState();
    if (run === null) return;
    store.setState(({ marks }) => ({ marks: toggleBookmark(marks, instant.at, '') }));
  },
  marks: changing(({ marksOpen }) => ({ marksOpen: !marksOpen })),
  split: ({ store, session }) => {
    const { branches, beside } = store.getState();
    const other = branchToCompare(branches);
    // With a single branch the row of branches says how to get another one.
    if (other === undefined)
      changeView(store, { branchesOpen: !store.getState().view.branchesOpen });
    else void session.compareWith(beside === null ? other.name : null);
  },
  cutMode: changing(({ cutting }) =>
    // The panel stays when the cut is made: there it can be healed.
    cutting === null
      ? { cutting: { tool: 'line', group: [] }, networkOpen: true }
      : { cutting: null },
  ),
  propose: changing(() => ({ proposing: true })),
  console: changing(() => ({ consoleOpen: true, consoleLine: '' })),
  palette: changing(({ paletteOpen }) => ({ paletteOpen: !paletteOpen })),
  share: changing(({ shareOpen }) => ({ shareOpen: !shareOpen })),
  depth: ({ store, session }) =>
    isFound(store.getState()) ? toLessonBefore(store) : void backToLesson(store, session),
  black({ store, session }) {
    session.pause();
    changeView(store, { isBlack: true });
  },
  speaker: changing(({ role }) => (role === 'own' ? { classroom: 'speaker' } : {})),
  class: changing(({ role }) => (role === 'follower' ? {} : { classroom: 'class' })),
  present: changing(togglePresenting),
  qr({ store, session }) {
    if (!('route' in store.getState().place)) return;
    session.pause();
    changeView(store, { qrOpen: true });
  },
  help: changing(({ keysOpen }) => ({ keysOpen: !keysOpen })),
  escape: letGo,
};

function changing(
  changes: (view: View, page: Surroundings) => Partial<View>,
): (page: Surroundings) => void {
  return (page) => changeView(page.store, changes(page.store.getState().view, page));
}

/** What lies on top goes first: the sheet, then the selection, then the presentation. */
function letGo({ store, hasInspectorColumn }: Surroundings): void {
  const { view, selection } = store.getState();
  if (view.marksOpen) changeView(store, { marksOpen: false });
  else if (view.cutting !== null) changeView(store, { cutting: null });
  else if (view.maximized) changeView(store, { maximized: false });
  else if (view.inspectorOpen === true && !hasInspectorColumn()) {
    changeView(store, { inspectorOpen: null });
  } else if (selection === null && view.presenting !== null) {
    changeView(store, togglePresenting(view));
  } else {
    select(store, null);
  }
}
