/** The handlers of keyboard commands. Buttons call the same underlying functions. */

import type { Command } from '../../hooks/keymap';
import { getNextRate } from '../../player/playbackRate';
import { getDockTab } from '../../store/actionSelectors';
import { closeWhy, listProblems } from '../../store/actions/diagnosis';
import { toggleBookmarkAt } from '../../store/actions/timeline';
import { getBranchToCompare } from '../../store/branches';
import { getStagePanel, hasMap, showMainPanel } from '../../store/panelSelectors';
import type { Session } from '../../store/services/session';
import type { State } from '../../store/store';
import { changeView, type Store, select } from '../../store/store';
import { togglePresenting, type View } from '../../store/view';
import { openSpeakerWindow } from '../classroom/speakerWindow';
import { stopFollowing } from '../follow/followObject';
import { walkToCause, walkToEffect } from '../inspector/chainNavigation';
import { goToPreviousPage, isFoundRun } from './lessonSteps';
import { switchToLesson } from './switchMode';

interface CommandContext {
  readonly store: Store;
  readonly session: Session;
}

export function runCommand(command: Command, ctx: CommandContext): void {
  // Any shortcut dismisses the first-visit hint.
  if (ctx.store.getState().view.hint) changeView(ctx.store, { hint: false });
  COMMAND_HANDLERS[command](ctx);
}

const COMMAND_HANDLERS: Readonly<Record<Command, (ctx: CommandContext) => void>> = {
  playPause: ({ session }) => session.toggle(),
  stepBack: ({ session }) => session.pauseAndSeek('previous'),
  stepForward: ({ session }) => session.pauseAndSeek('next'),
  rawBack: ({ session }) => session.pauseAndSeek('previousRaw'),
  rawForward: ({ session }) => session.pauseAndSeek('nextRaw'),
  lessonBack: ({ session }) => session.previousLessonStep(),
  lessonForward: ({ session }) => session.nextLessonStep(),
  start: ({ session }) => session.pauseAndSeek('start'),
  end: ({ session }) => session.pauseAndSeek('end'),
  slower: createViewCommand(({ rate }) => ({ rate: getNextRate(rate, -1) })),
  faster: createViewCommand(({ rate }) => ({ rate: getNextRate(rate, 1) })),
  inspector: ({ store }) =>
    changeView(store, {
      dock: getDockTab(store.getState()) === 'inspect' ? 'terminal' : 'inspect',
      maximized: false,
    }),
  table: createViewCommand(({ tableView }) => ({ tableView: !tableView })),
  motion: createViewCommand(({ reducedMotion }) => ({ reducedMotion: !reducedMotion })),
  compress: createViewCommand(({ compress }) => ({ compress: !compress })),
  panel1() {
    const stage = document.getElementById('stage');
    (stage?.querySelector<HTMLElement>('[data-panel] [tabindex="0"]') ?? stage)?.focus();
  },
  maximize: createViewCommand(({ maximized }) => ({ maximized: !maximized })),
  cause: ({ store, session }) => walkToCause(store, session),
  effect: ({ store, session }) => walkToEffect(store, session),
  why({ store }) {
    const { chain, diagnosis, view } = store.getState();
    if (chain === null && diagnosis.problems !== null) listProblems(store);
    else changeView(store, { whyOpen: !view.whyOpen, dock: 'inspect' });
  },
  undo: ({ session }) => void session.undo(),
  redo: ({ session }) => void session.redo(),
  bookmark: ({ store }) => {
    const { instant, run } = store.getState();
    if (run === null) return;
    toggleBookmarkAt(store, instant.at);
  },
  marks: createViewCommand(({ marksOpen }) => ({ marksOpen: !marksOpen })),
  split: ({ store, session }) => {
    const { branches, comparedBranch } = store.getState();
    const other = getBranchToCompare(branches);
    if (other !== undefined) void session.compareWith(comparedBranch === null ? other.name : null);
  },
  cutMode: createViewCommand(({ cutting }) =>
    cutting === null ? { cutting: { group: [] } } : { cutting: null },
  ),
  propose: createViewCommand(() => ({ proposing: true })),
  console: createViewCommand(() => ({ dock: 'terminal', consoleLine: '' })),
  palette: createViewCommand(({ paletteOpen }) => ({ paletteOpen: !paletteOpen })),
  share: createViewCommand(({ shareOpen }) => ({ shareOpen: !shareOpen })),
  depth: ({ store, session }) =>
    isFoundRun(store.getState()) ? goToPreviousPage(store) : void switchToLesson(store, session),
  black({ store, session }) {
    session.pause();
    changeView(store, { isBlack: true });
  },
  speaker: ({ store }) => openSpeakerWindow(store),
  class: createViewCommand(({ role }) => (role === 'follower' ? {} : { classroom: 'class' })),
  present: createViewCommand(togglePresenting),
  qr({ store, session }) {
    if (!('route' in store.getState().place)) return;
    session.pause();
    changeView(store, { qrOpen: true });
  },
  help: createViewCommand(({ keysOpen }) => ({ keysOpen: !keysOpen })),
  escape: dismissTopmost,
};

function createViewCommand(
  getChanges: (view: View, ctx: CommandContext) => Partial<View>,
): (ctx: CommandContext) => void {
  return (ctx) => changeView(ctx.store, getChanges(ctx.store.getState().view, ctx));
}

/** Escape closes the topmost thing first: a sheet, the selection, an open card, presentation mode. */
function dismissTopmost({ store }: CommandContext): void {
  const { view, selection } = store.getState();
  if (view.marksOpen) changeView(store, { marksOpen: false });
  else if (view.cutting !== null) changeView(store, { cutting: null });
  else if (view.maximized) changeView(store, { maximized: false });
  else if (view.dock === 'why') closeWhy(store);
  else if (view.followed !== '') {
    stopFollowing(store);
  } else if (canGoBackToMap(store.getState())) {
    showMainPanel(store, 'cluster');
  } else if (selection === null && view.presenting !== null) {
    changeView(store, togglePresenting(view));
  } else {
    select(store, null);
    if (view.dock === 'inspect') changeView(store, { dock: null });
  }
}

/** An open node is also the selection. */
function canGoBackToMap(state: State): boolean {
  const main = getStagePanel(state);
  return (
    hasMap(state) &&
    main?.name !== 'cluster' &&
    main?.name !== 'machines' &&
    (state.selection === null || main?.inside === 'node')
  );
}
