/**
 * A presenter's clicker has only Next and Back. The lab or slide on screen gets each press first,
 * then the steps of the running command, and only then does the talk go to another part.
 */

import { useEffect } from 'react';
import type { Orrery } from '../../hooks/useOrrery';
import type { State, Store } from '../../store/store';
import { isAtLongWait } from '../command-steps/stepQueries';
import { getCommandStepPlayer } from '../command-steps/useCommandStepPlayer';

/** 1 is Next, and -1 is Back. */
export type Direction = 1 | -1;

/** If no more than this is hidden below a pane's edge, it is only padding. */
const MAX_PADDING_PIXELS = 16;
/** A press scrolls by this share of a pane's height. */
const SCROLL_SHARE = 0.8;

/** Returns false if the talk should go on to another part. */
export type ClickHandler = (direction: Direction) => Promise<boolean>;

/**
 * The handler of the lab or slide on screen, by the page's store. A lab has a store of its own,
 * which the page cannot reach, so it registers here.
 */
export const labClickHandlers = new WeakMap<Store, ClickHandler>();

/** Keeps a talk at a lab that is still loading. */
export const ignoreClick: ClickHandler = async () => true;

export function useLabClicks(page: Store, handler: ClickHandler | null): void {
  useEffect(() => {
    if (handler === null) return;
    labClickHandlers.set(page, handler);
    return () => {
      // The next lab may have registered already.
      if (labClickHandlers.get(page) === handler) labClickHandlers.delete(page);
    };
  }, [page, handler]);
}

/** Scrolls a pane by most of its height, so that a class reads all of it. False at its end. */
export function scrollOnward(pane: Element | null): boolean {
  if (pane === null) return false;
  const topBefore = pane.scrollTop;
  const hiddenHeight = pane.scrollHeight - pane.clientHeight - topBefore;
  if (hiddenHeight > MAX_PADDING_PIXELS) pane.scrollTop += SCROLL_SHARE * pane.clientHeight;
  return pane.scrollTop > topBefore;
}

/**
 * A press fast-forwards through a command's long wait, but only once, because some commands wait
 * forever. The key is the store's `branches`, which is a new object after each action.
 */
const skippedWaits = new WeakMap<State['branches'], 'computing' | 'done'>();

/**
 * Shows the next step of the command on screen, such as the next component that reacts to it.
 * Returns false if it has none left. With `hasNextCommand`, nothing plays after the last step.
 */
export function playNextCommandStep(orrery: Orrery, hasNextCommand: boolean): boolean {
  const state = orrery.store.getState();
  const { command, index, present } = state.steps;
  const steps = command?.steps ?? [];
  const isPresenter = state.view.role === 'own';
  const isAtLast = index >= steps.length - 1;
  if (skippedWaits.get(state.branches) === 'computing') return true;
  if (isAtLast && hasNextCommand) return false;
  const isAtWait = isAtLast && steps.at(-1)?.kind === 'wait';
  const canSkip = isPresenter && isAtWait && !skippedWaits.has(state.branches);
  if (command !== null && canSkip && isAtLongWait(state, command)) {
    skippedWaits.set(state.branches, 'computing');
    // A crashed run shows its own error.
    const finish = () => void skippedWaits.set(state.branches, 'done');
    const player = getCommandStepPlayer(orrery);
    player.skipping = player.skipLongWait(command).then(finish, finish);
    return true;
  }
  const hasStepsLeft = index < steps.length && state.instant.at < (present ?? state.instant.end.at);
  return hasStepsLeft && orrery.session.playNextCommandStep();
}

/** Returns false at a command's first step. */
export function showPreviousCommandStep(orrery: Orrery): boolean {
  const { view, steps } = orrery.store.getState();
  return view.role === 'own' && steps.index > 0 && getCommandStepPlayer(orrery).stepBack();
}
