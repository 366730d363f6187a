import { useCallback, useEffect } from 'react';
import { type CommandFinder, useKeyboard } from '../../hooks/keymap';
import { type Orrery, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getUserActions, type State } from '../../store/store';
import { accessTabStorage } from '../classroom/tabStorage';
import { switchToLesson } from '../playback/switchMode';
import { isAtLongWait } from '../steps/stepQueries';
import { getStepPlayer } from '../steps/useStepPlayer';
import { moveInTalk } from './talkNavigation';

/** One long wait is skipped for each action, since some never stop waiting. */
const skippedWaits = new WeakMap<State['branches'], 'computing' | 'done'>();

/** Whether the presenter has left a lesson step to try something in the workspace. */
function isOnDetour(state: State): boolean {
  const { place, view } = state;
  if (place.page !== 'stage' || place.fromLessonStep === undefined) return false;
  const isPresenter = view.presenting !== null || view.role === 'speaker';
  return (view.whatIf ?? view.talk) !== null || (isPresenter && getUserActions(state).length > 0);
}

async function handleClick(orrery: Orrery, direction: 1 | -1): Promise<void> {
  const { store, session } = orrery;
  const { page } = store.getState().place;
  await session.waitForEdits();
  const state = store.getState();
  if (state.place.page !== page) return;
  const { command, index, present } = state.steps;
  const steps = command?.steps ?? [];
  const player = getStepPlayer(orrery);
  const isOwn = state.view.role === 'own';
  if (direction > 0) {
    if (skippedWaits.get(state.branches) === 'computing') return;
    const isAtWait = index >= steps.length - 1 && steps.at(-1)?.kind === 'wait';
    const canSkip = isOwn && isAtWait && !skippedWaits.has(state.branches);
    if (command !== null && canSkip && isAtLongWait(state, command)) {
      skippedWaits.set(state.branches, 'computing');
      // A crashed run shows its own error.
      const finish = () => void skippedWaits.set(state.branches, 'done');
      player.skipping = player.skipLongWait(command).then(finish, finish);
      return;
    }
    const hasSteps = index < steps.length && state.instant.at < (present ?? state.instant.end.at);
    if (hasSteps && session.playNextStep()) return;
  } else if (isOwn && !isOnDetour(state) && index > 0 && player.step(-1)) return;
  if (isOnDetour(state)) await switchToLesson(store, session);
  else moveInTalk(orrery, direction);
}

/** Outside a lesson, the clicker plays the rest of a command's steps and then goes on with the talk. */
export default function Clicker() {
  const orrery = useOrrery();
  const { store } = orrery;
  const talk = useOrreryState(({ view }) => view.talk);
  useEffect(() => {
    // The speaker view's frame shares its storage, and both get the talk from the projector.
    if (store.getState().view.role !== 'own') return;
    accessTabStorage('talk', talk && JSON.stringify(talk));
    return () => void accessTabStorage('talk', null);
  }, [store, talk]);
  const findDirection = useCallback<CommandFinder<1 | -1>>(
    ({ key, ctrlKey }) => {
      const state = store.getState();
      const isInTalk = state.view.talk !== null && state.place.page !== 'lesson';
      if (ctrlKey || state.view.isBlack || !(isInTalk || isOnDetour(state))) return null;
      return key === 'PageDown' ? 1 : key === 'PageUp' ? -1 : null;
    },
    [store],
  );
  const onClick = useCallback((direction: 1 | -1) => void handleClick(orrery, direction), [orrery]);
  useKeyboard(findDirection, onClick, true, 'first');
  // The clicker loads lazily, and this shows when its keys work.
  useEffect(() => {
    document.documentElement.toggleAttribute('data-clicker', true);
    return () => document.documentElement.removeAttribute('data-clicker');
  }, []);
  return null;
}
