/**
 * The handlers of the keyboard shortcuts that work on every page. This file is in the initial
 * bundle.
 */

import type { GlobalCommand } from '../../hooks/keymap';
import { closeWhy } from '../../store/actions/diagnosis';
import { getStagePanel, hasMap, showMainPanel } from '../../store/panelSelectors';
import type { Session } from '../../store/services/session';
import { changeView, type State, type Store, select } from '../../store/store';
import { togglePresenting, type View } from '../../store/view';
import { openSpeakerWindow } from './speakerWindow';

export interface CommandContext {
  readonly store: Store;
  readonly session: Session;
}

export type CommandHandler = (ctx: CommandContext) => void;

export const GLOBAL_HANDLERS: Readonly<Record<GlobalCommand, CommandHandler>> = {
  motion: createViewCommand(({ reducedMotion }) => ({ reducedMotion: !reducedMotion })),
  palette: createViewCommand(({ paletteOpen }) => ({ paletteOpen: !paletteOpen })),
  speaker: ({ store }) => openSpeakerWindow(store),
  // Opens the classroom dialog, except on a student's device that already follows a presenter.
  class: createViewCommand(({ role }) => (role === 'follower' ? {} : { classroom: 'class' })),
  present: createViewCommand(togglePresenting),
  qr({ store, session }) {
    const { place, view } = store.getState();
    // Only a page with a run, or a part of a talk, has a link to show.
    if ('route' in place) session.pause();
    else if (view.talk === null) return;
    changeView(store, { qrOpen: true });
  },
  help: createViewCommand(({ keysOpen }) => ({ keysOpen: !keysOpen })),
  escape: dismissTopmost,
};

export function runHandler(handler: CommandHandler, ctx: CommandContext): void {
  // Any shortcut dismisses the first-visit hint.
  if (ctx.store.getState().view.hint) changeView(ctx.store, { hint: false });
  handler(ctx);
}

export function createViewCommand(
  getChanges: (view: View, ctx: CommandContext) => Partial<View>,
): CommandHandler {
  return (ctx) => changeView(ctx.store, getChanges(ctx.store.getState().view, ctx));
}

/**
 * Handles Escape by closing only the topmost thing: first an open editor or overlay, then a
 * component's detail view or the selection, and finally presentation mode.
 */
function dismissTopmost({ store }: CommandContext): void {
  const { view, selection } = store.getState();
  if (view.marksOpen) changeView(store, { marksOpen: false });
  else if (view.cutting !== null) changeView(store, { cutting: null });
  else if (view.maximized) changeView(store, { maximized: false });
  else if (view.dock === 'why') closeWhy(store);
  else if (canGoBackToMap(store.getState())) {
    showMainPanel(store, 'cluster');
  } else if (selection === null && view.presenting !== null) {
    changeView(store, togglePresenting(view));
  } else {
    select(store, null);
    if (view.dock === 'inspect') changeView(store, { dock: null });
  }
}

/**
 * Whether Escape should close a component's detail view and return to the cluster's map. If
 * something is selected, Escape clears the selection instead. A node's detail view is the
 * exception, because it needs the node to stay selected.
 */
function canGoBackToMap(state: State): boolean {
  const panel = getStagePanel(state);
  return (
    hasMap(state) &&
    panel?.name !== 'cluster' &&
    panel?.name !== 'machines' &&
    panel?.name !== state.run?.input.scenario.lab?.opensOn &&
    (state.selection === null || panel?.inside === 'node')
  );
}
