/** Keeps the marks of the open run's story, and moves the cursor between them. */

import { createStore, type StoreApi } from 'zustand';
import type { CommandSteps } from '../../explain/command-steps/types';
import type { Orrery } from '../../hooks/useOrrery';
import { getBranchPointTime } from '../../player/branchPoint';
import { isPlayground } from '../../scenario/runEnd';
import type { RunInput } from '../../scenario/types';
import { hasTries } from '../../store/actionSelectors';
import { holdCaption } from '../../store/actions/captions';
import { logError } from '../../store/logError';
import type { Session } from '../../store/services/session';
import { getUserActions, type State } from '../../store/store';
import { getCommandStepPlayer } from '../command-steps/useCommandStepPlayer';
import { isAtRest } from '../playback/captionPacer';
import { findCurrentMark, listStoryMarks, type StoryMark } from './storyMarks';

interface StoryView {
  readonly marks: readonly StoryMark[];
  readonly current: number;
}

export class Story {
  /** Changes with the sentence, not with each frame. */
  readonly markStore: StoreApi<StoryView> = createStore<StoryView>(() => ({
    marks: [],
    current: -1,
  }));
  /** The steps of typed commands, by the time of their action. The store has only one command's. */
  private readonly commands = new Map<number, CommandSteps>();
  private seen: State | null = null;

  constructor(private readonly services: Pick<Orrery, 'store' | 'session'>) {}

  /** Returns a function that stops following the run. */
  start(): () => void {
    const { store, session } = this.services;
    const unsubscribe = store.subscribe(() => this.followRun());
    session.setStoryStepper((direction, turn) => this.stepAcrossActions(direction, turn));
    this.followRun();
    return () => {
      unsubscribe();
      session.setStoryStepper(null);
    };
  }

  /** Pauses at a mark. */
  show(mark: StoryMark): void {
    void this.services.session.enqueue((turn) => this.goTo(mark, turn, false));
  }

  /** Asks for the missing steps of the latest `count` commands, as after opening a link. */
  async loadCommands(count: number, signal: AbortSignal): Promise<void> {
    const { store, session } = this.services;
    const state = store.getState();
    const reached = getUserActions(state).filter(
      ({ at, isTouch }) => !isTouch && at > 0 && at <= (state.run?.computedUntil ?? 0),
    );
    for (const { at } of reached.slice(-count).reverse()) {
      if (this.commands.has(at)) continue;
      const command = await session.query('steps', { at }).catch(logError);
      if (signal.aborted || store.getState().runId !== state.runId) return;
      if (command?.at !== at || this.commands.has(at)) continue;
      this.commands.set(at, command);
      this.updateView(true);
    }
  }

  private followRun(): void {
    const { seen } = this;
    const state = this.services.store.getState();
    const { run, captions, steps } = state;
    this.seen = state;
    const isNewInput = run?.input !== seen?.run?.input;
    if (isNewInput) {
      const sharedUntil = getSharedTime(seen?.run?.input, run?.input);
      for (const at of this.commands.keys()) if (at >= sharedUntil) this.commands.delete(at);
    }
    const isNewCommand = steps.command !== seen?.steps.command;
    if (isNewCommand && steps.command) this.commands.set(steps.command.at, steps.command);
    this.updateView(isNewInput || isNewCommand || captions.list !== seen?.captions.list);
  }

  private updateView(hasNewMarks: boolean): void {
    const state = this.services.store.getState();
    const shown = this.markStore.getState();
    const marks = hasNewMarks
      ? listStoryMarks(getUserActions(state), state.captions.list, this.commands)
      : shown.marks;
    const current = findCurrentMark(marks, state);
    if (hasNewMarks || current !== shown.current) this.markStore.setState({ marks, current });
  }

  /** Captions and a command's steps each step among themselves. This joins them up. */
  private stepAcrossActions(direction: 1 | -1, turn: Session): boolean {
    const state = this.services.store.getState();
    // A scenario's own events lie between the actions, and are worth stepping through.
    if (!hasTries(state) && !(state.run && isPlayground(state.run.input.scenario))) return false;
    const { marks, current } = this.markStore.getState();
    const from = marks[current];
    // A first step that is the action's own event has no earlier moment for the action's mark.
    const isAtAction =
      from?.kind === 'step' &&
      from.index === 0 &&
      from.step.eventCount <= (state.steps.command?.event ?? 0) + 1;
    const to = marks[current + (direction < 0 && isAtAction ? -2 : direction)];
    if (to === undefined) return false;
    // Before a touch's story rests, the captions ahead may not all be loaded.
    const mayHaveMore = direction > 0 && !isAtRest(state);
    if (from?.action.isTouch && (to.action.isTouch || mayHaveMore)) return false;
    const isAtStep = state.steps.index < (state.steps.command?.steps.length ?? 0);
    const isInCommand = from?.kind === 'step' && to.kind === 'step' && from.action === to.action;
    if (isInCommand && (isAtStep || !hasTries(state))) return false;
    void turn.enqueue((next) => this.goTo(to, next, direction < 0));
    return true;
  }

  private async goTo(mark: StoryMark, turn: Session, isRewind: boolean): Promise<void> {
    const { store } = this.services;
    const { at, isTouch } = mark.action;
    // An undo may have come first.
    if (!getUserActions(store.getState()).some((action) => action.at === at)) return;
    const caption = mark.kind === 'caption' && store.getState().captions.list[mark.index];
    const command = !isTouch && this.commands.get(at);
    if (caption) {
      holdCaption(store, caption, 1);
      turn.pauseAndSeek({ at: caption.at, eventCount: caption.eventCount });
    } else if (command) {
      const index = mark.kind === 'step' ? mark.index : null;
      await getCommandStepPlayer(this.services).showStep(turn, command, index, isRewind);
    } else turn.pauseAndSeek({ at });
  }
}

/** Returns the time before which two runs are the same. */
function getSharedTime(a: RunInput | undefined, b: RunInput | undefined): number {
  if (!a || !b || a.scenario !== b.scenario || a.seed !== b.seed) return 0;
  return getBranchPointTime(a, b) ?? Number.POSITIVE_INFINITY;
}
