import { useCallback, useEffect } from 'react';
import { type CommandFinder, useKeyboard } from '../../hooks/keymap';
import { type Orrery, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getUserActions, type State } from '../../store/store';
import { accessTabStorage } from '../classroom/tabStorage';
import { switchToLesson } from '../playback/switchMode';
import { moveInTalk } from './talkNavigation';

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
  const hasSteps = index < (command?.steps.length ?? 0) && state.instant.at < (present ?? 0);
  if (direction > 0 && hasSteps && session.playNextStep()) return;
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
  return null;
}
