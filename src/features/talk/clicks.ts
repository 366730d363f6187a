/**
 * Handles a presenter's clicker, which has only Next and Back, during a talk (a sequence of slides,
 * lessons and labs). A press goes first to the lab or slide on screen, and then steps through the
 * effects of the current command. If neither uses the press, the talk moves to another part.
 */

import { useEffect } from 'react';
import type { Orrery } from '../../hooks/useOrrery';
import type { State, Store } from '../../store/store';
import { isAtLongWait } from '../command-steps/stepQueries';
import { getCommandStepPlayer } from '../command-steps/useCommandStepPlayer';

/** 1 is Next, and -1 is Back. */
export type Direction = 1 | -1;

/** A pane with at most this much left to scroll is treated as at its end: the rest is padding. */
const MAX_PADDING_PIXELS = 16;
/** A press scrolls by this fraction of a pane's height. */
const SCROLL_SHARE = 0.8;

/** Handles a press. Resolves to false if it did not use the press, so that the talk moves on. */
export type ClickHandler = (direction: Direction) => Promise<boolean>;

/**
 * The handler of the lab or slide on screen, keyed by the page's store. A lab has a separate store
 * that the page cannot access, so the lab registers its handler here.
 */
export const labClickHandlers = new WeakMap<Store, ClickHandler>();

/** Swallows every press, so that the talk does not skip a lab that is still loading. */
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

/**
 * Scrolls a pane down by most of its height, so that the audience can read all of it. Returns false
 * if it was already at its end.
 */
export function scrollOnward(pane: Element | null): boolean {
  if (pane === null) return false;
  const topBefore = pane.scrollTop;
  const hiddenHeight = pane.scrollHeight - pane.clientHeight - topBefore;
  if (hiddenHeight > MAX_PADDING_PIXELS) pane.scrollTop += SCROLL_SHARE * pane.clientHeight;
  return pane.scrollTop > topBefore;
}

/**
 * Records the commands whose long wait has been fast-forwarded by a press. Each command is
 * fast-forwarded only once, because some wait forever. The key is the store's `branches`, which is
 * a new object after each action.
 */
const skippedWaits = new WeakMap<State['branches'], 'computing' | 'done'>();

/**
 * Shows the next step of the command on screen, such as the next component that reacts to it.
 * Returns false if the command has no steps left. If `hasNextCommand` is set, playback stops at the
 * last step instead of continuing past it.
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
    // `finish` also runs on failure. A crashed simulation is reported elsewhere.
    const finish = () => void skippedWaits.set(state.branches, 'done');
    const player = getCommandStepPlayer(orrery);
    player.skipping = player.skipLongWait(command).then(finish, finish);
    return true;
  }
  const hasStepsLeft = index < steps.length && state.instant.at < (present ?? state.instant.end.at);
  return hasStepsLeft && orrery.session.playNextCommandStep();
}

/** Shows the previous step of the command on screen. Returns false at its first step. */
export function showPreviousCommandStep(orrery: Orrery): boolean {
  const { view, steps } = orrery.store.getState();
  return view.role === 'own' && steps.index > 0 && getCommandStepPlayer(orrery).stepBack();
}
