/** The commands that change the run: actions and forks, undo and redo, and switching branches. */

import type { Action } from '../../../actions/registry';
import type { BreakSpec } from '../../../player/breakpoints';
import type { UserAction } from '../../../scenario/format/types';
import { isStoreChoice } from '../../../scenario/run/startActions';
import type { AnyAction } from '../../../sim/kube/contract/dispatch';
import { countFreeActions, getActionObstacle } from '../../../store/actionSelectors';
import { commitBranchEdit, labelBranch } from '../../../store/actions/branches';
import { holdFirstCaption } from '../../../store/actions/captions';
import { showCommandProgress } from '../../../store/actions/commandSteps';
import { recordSkip } from '../../../store/actions/questions';
import { requestRun } from '../../../store/actions/request';
import { showBreakpointHits, toggleBreakpoint } from '../../../store/actions/timeline';
import {
  addActions,
  addActionsAtStart,
  type Branches,
  type Cursor,
  dropBranch,
  getCurrentBranch,
  redoBranchEdit,
  switchToBranch,
  undoBranchEdit,
} from '../../../store/branches';
import { isUntouched, showsCaptions } from '../../../store/captions';
import { isCatchingUp } from '../../../store/commandSteps';
import { findOpenQuestion } from '../../../store/guesses';
import type { Instant } from '../../../store/instant';
import { STORY_EXTENSION_MICROS, withRunEnd } from '../../../store/runExtension';
import { getUserActions, isGuided, type Store } from '../../../store/store';
import { getWhatIf } from '../../../store/whatIf';
import { needsTiming, queryTiming } from './changeTime';
import type { CommandContext } from './commandContext';
import { isRunUsable, pause, play } from './cursorCommands';
import { endScriptInWhatIf } from './endScript';

/** Resolves when the actions are on screen. The next command also waits for their result. */
export async function act(
  context: CommandContext,
  actions: readonly AnyAction[],
  continuesBranch = false,
  isTyped = false,
): Promise<void> {
  const { store, loop, turn, controls, session } = context;
  if (controls?.pendingSteps) await controls.pendingSteps;
  turn.signal.throwIfAborted();
  // Playback that would pause by itself is an animation, not the user's choice.
  const wasPlaying =
    store.getState().request.playing?.until === null && !showsCaptions(store.getState());
  pause(context);
  const { branches, instant, run } = store.getState();
  if (run === null || actions[0] === undefined) return;
  const after = controls?.getActionTime(actions[0]) ?? null;
  const obstacle = getActionObstacle(store.getState());
  if (obstacle === 'broken' || (obstacle === 'end' && after === null)) return;
  // At an event's instant, act just after the event.
  const now = after === null ? instant.at + (isAtEvent(instant) ? 1 : 0) : after + 1;
  // Available actions are always valid actions.
  const first = { at: now, action: actions[0] as Action };
  const isWhatIf = getWhatIf(store.getState()) !== null;
  const isTimed = (isTyped || isWhatIf) && actions.length === 1 && needsTiming(store.getState());
  // The terminal has shown an earlier command's result, which a later one must not pass.
  const timing = isTimed ? await queryTiming(context, first, after === null) : null;
  const at = timing?.at ?? now;
  // A what-if tells what a change leads to, and not each stop of its request.
  const isTouch = isWhatIf && timing?.isWrite === true;
  const userActions = actions
    .map((action): UserAction => ({ at, action: action as Action, ...(isTouch && { isTouch }) }))
    .map((it, i) => (i === 0 ? endScriptInWhatIf(store.getState(), it, now) : it));
  const continues = continuesBranch || isCatchingUp(store.getState());
  const next = addActions(branches, userActions, {
    cursor: after === null ? toCursor(instant) : { at: after },
    seenUntil: continues ? 0 : loop.getSeenUntil() - (now - at),
  });
  if (exceedsActionLimit(store, next)) return;
  skipQuestion(store);
  if (isTouch) return playFromAction(context, next, at);
  await showBranch(context, next, { at }, { present: controls && at });
  if (timing?.earlierChoice)
    showCommandProgress(store, { earlierChoice: { ...timing.earlierChoice, at } });
  if (!isRunUsable(store.getState()) || loop.hasStoppedWaiting()) return;
  // After a fork, pause so that the user can get oriented.
  const playsOn = wasPlaying && next.current === branches.current;
  if (controls !== null) {
    const waitForJump = () => turn.waitUntil(() => turn.isFollowedByJump);
    void session.enqueue((inTurn) => controls.unfold(inTurn, playsOn, waitForJump));
  } else if (playsOn) play(context, null);
}

/** Opens the branch at the action that it has at `at`, and plays that action's captions. */
export async function playFromAction(
  context: CommandContext,
  branches: Branches,
  at: number,
): Promise<void> {
  const { store, loop } = context;
  const endsSoon = store.getState().instant.end.at - at < STORY_EXTENSION_MICROS / 2;
  const until = endsSoon ? Math.ceil((at + STORY_EXTENSION_MICROS) / 1e6) * 1e6 : undefined;
  await showBranch(context, branches, { at }, { until });
  if (loop.hasStoppedWaiting()) return;
  holdFirstCaption(store);
  play(context, null);
}

export async function actAtStart(
  context: CommandContext,
  actions: readonly Action[],
): Promise<void> {
  pause(context);
  const { branches, instant } = context.store.getState();
  const cursor = { at: instant.at };
  const next = addActionsAtStart(branches, actions, cursor);
  if (!exceedsActionLimit(context.store, next)) await showBranch(context, next, cursor);
}

export function editBranches(
  context: CommandContext,
  edit: (branches: Branches, cursor: Cursor) => Branches,
  at: number,
): Promise<void> {
  const { branches, instant } = context.store.getState();
  return showBranch(context, edit(branches, toCursor(instant)), { at });
}

export function undo(context: CommandContext): Promise<void> {
  const { branches, instant } = context.store.getState();
  return applyChange(context, undoBranchEdit(branches, toCursor(instant)));
}

export function redo(context: CommandContext): Promise<void> {
  const { branches, instant } = context.store.getState();
  return applyChange(context, redoBranchEdit(branches, toCursor(instant)));
}

export async function switchBranch(context: CommandContext, name: string): Promise<void> {
  const { branches, instant } = context.store.getState();
  const cursor = { at: instant.at };
  await applyChange(context, { branches: switchToBranch(branches, name), cursor });
}

export async function returnToOriginalRun(context: CommandContext): Promise<void> {
  pause(context);
  const state = context.store.getState();
  const actions = getUserActions(state).map(({ action }) => action);
  const choices = actions.filter(isStoreChoice);
  const at = getUserActions(state).find(({ action }) => !isStoreChoice(action))?.at ?? 0;
  // An action is recorded a microsecond after an event. One at time zero could have been made
  // from any instant, so the cursor stays.
  const stop = state.run?.lesson.steps.find((step) => step.at === at - 1)?.at ?? at;
  const cursor = { at: at === 0 ? state.instant.at : stop };
  const original = switchToBranch(state.branches, 'A');
  // The chosen stores stay, until nothing else is left to undo.
  const keepsChoices = choices.length > 0 && choices.length < actions.length;
  const branches = keepsChoices ? addActionsAtStart(original, choices, cursor) : original;
  await applyChange(context, { branches, cursor });
  // A picture with tries plays by itself again, as it did when it opened.
  if (isUntouched(context.store.getState()) && !state.view.reducedMotion) play(context, null);
}

export function removeBranch(context: CommandContext, name: string): Promise<void> {
  const { branches, instant } = context.store.getState();
  const next = dropBranch(branches, name, toCursor(instant));
  return applyChange(context, { branches: next, cursor: { at: instant.at } });
}

export function renameBranch({ store }: CommandContext, name: string, label: string): void {
  labelBranch(store, name, label, toCursor(store.getState().instant));
}

/** The checkbox changes at once, and the hits follow. */
export async function setBreakpoint(
  { store, session }: CommandContext,
  spec: BreakSpec,
): Promise<void> {
  toggleBreakpoint(store, spec);
  const specs = store.getState().marks.breakpoints;
  showBreakpointHits(store, await session.query('breaks', { specs, isSet: true }));
}

/**
 * Marks a question at the current instant as skipped, when the user acts or moves on. It can be
 * asked again.
 */
export function skipQuestion(store: Store): void {
  const { run, guesses, instant } = store.getState();
  if (run === null || !isGuided(store.getState())) return;
  const openIndex = findOpenQuestion(
    run.input.scenario.lesson,
    run.lesson.steps,
    guesses,
    instant.at,
  );
  if (openIndex === null || run.lesson.steps[openIndex]?.at !== instant.at) return;
  recordSkip(store, openIndex);
}

async function applyChange(
  context: CommandContext,
  change: { readonly branches: Branches; readonly cursor: Cursor } | null,
): Promise<void> {
  const { run, branches, instant } = context.store.getState();
  if (change === null || run === null) return;
  const { branches: next, cursor } = change;
  const isSame = hasSameCurrentBranch(branches, next);
  // The player learns of a restored branch only when a run is opened.
  const isKnown = next.list.every(
    (branch) => branch.name === next.current || branches.list.includes(branch),
  );
  if (isSame && isKnown) commitBranchEdit(context.store, next);
  else await showBranch(context, next, isSame ? toCursor(instant) : cursor);
}

/** Opens the current branch of `branches`. `until` extends the run. */
export async function showBranch(
  context: CommandContext,
  branches: Branches,
  cursor: Cursor,
  { present = null, until }: { present?: number | null; until?: number | undefined } = {},
): Promise<void> {
  const { store, turn } = context;
  const { run, view, request } = store.getState();
  // A run that has failed to open leaves the one before it in the store.
  if (run === null || request.run !== null) return;
  const { actions } = getCurrentBranch(branches);
  const input = withRunEnd({ ...run.input, actions }, until ?? run.input.until, view.free);
  requestRun(store, { input, branches, change: { kind: 'branch', present } }, cursor);
  await turn.waitUntilSettled();
}

/** A link would lose the actions beyond the limit. `ActionLimitNotice` is on screen by then. */
export function exceedsActionLimit(store: Store, branches: Branches): boolean {
  return countFreeActions(store.getState(), getCurrentBranch(branches).actions.length) < 0;
}

/** Among simultaneous events, only the step identifies the cursor's position. */
export function toCursor(instant: Instant): Cursor {
  return isAtEvent(instant) ? { eventCount: instant.eventCount } : { at: instant.at };
}

export function isAtEvent({ event, at }: Instant): boolean {
  return event?.at === at;
}

function hasSameCurrentBranch(first: Branches, second: Branches): boolean {
  const [a, b] = [getCurrentBranch(first), getCurrentBranch(second)];
  return a.name === b.name && JSON.stringify(a.actions) === JSON.stringify(b.actions);
}
