/** What a press of the clicker does inside a command, and which page takes the press first. */

import { useEffect } from 'react';
import type { Orrery } from '../../hooks/useOrrery';
import type { State, Store } from '../../store/store';
import { isAtLongWait } from '../command-steps/stepQueries';
import { getCommandStepPlayer } from '../command-steps/useCommandStepPlayer';

export type Direction = 1 | -1;

/** So little below the edge of a pane is only its padding. */
const MAX_PADDING_PIXELS = 16;

/** Returns false if the talk should go on to another part. */
export type ClickHandler = (direction: Direction) => Promise<boolean>;

/** By the page's store, the handler of the lab on it, whose run the page cannot see. */
export const labClickHandlers = new WeakMap<Store, ClickHandler>();

/** Keeps a talk at a lab that is still loading. */
export const ignoreClick: ClickHandler = async () => true;

export function useLabClicks(page: Store, handler: ClickHandler | null): void {
  useEffect(() => {
    if (handler === null) return;
    labClickHandlers.set(page, handler);
    return () => void (labClickHandlers.get(page) === handler && labClickHandlers.delete(page));
  }, [page, handler]);
}

/** Scrolls a pane by most of its height, so that a class reads all of it. False at its end. */
export function scrollOnward(pane: Element | null): boolean {
  if (pane === null) return false;
  const before = pane.scrollTop;
  const below = pane.scrollHeight - pane.clientHeight - before;
  if (below > MAX_PADDING_PIXELS) pane.scrollTop += 0.8 * pane.clientHeight;
  return pane.scrollTop > before;
}

/** One long wait is skipped for each action, since some never stop waiting. */
const skippedWaits = new WeakMap<State['branches'], 'computing' | 'done'>();

/**
 * Goes to the next step of the command on screen. Returns false if it has none left. A command that
 * another one follows ends at its last step.
 */
export function playNextCommandStep(orrery: Orrery, hasNextCommand: boolean): boolean {
  const state = orrery.store.getState();
  const { command, index, present } = state.steps;
  const steps = command?.steps ?? [];
  const isOwn = state.view.role === 'own';
  const isAtLast = index >= steps.length - 1;
  if (skippedWaits.get(state.branches) === 'computing') return true;
  if (isAtLast && hasNextCommand) return false;
  const isAtWait = isAtLast && steps.at(-1)?.kind === 'wait';
  const canSkip = isOwn && isAtWait && !skippedWaits.has(state.branches);
  if (command !== null && canSkip && isAtLongWait(state, command)) {
    skippedWaits.set(state.branches, 'computing');
    // A crashed run shows its own error.
    const finish = () => void skippedWaits.set(state.branches, 'done');
    const player = getCommandStepPlayer(orrery);
    player.skipping = player.skipLongWait(command).then(finish, finish);
    return true;
  }
  const hasSteps = index < steps.length && state.instant.at < (present ?? state.instant.end.at);
  return hasSteps && orrery.session.playNextCommandStep();
}

/** Returns false at a command's first step. */
export function showPreviousCommandStep(orrery: Orrery): boolean {
  const { view, steps } = orrery.store.getState();
  return view.role === 'own' && steps.index > 0 && getCommandStepPlayer(orrery).stepBack();
}
