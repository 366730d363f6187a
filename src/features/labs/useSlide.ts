/** While a lab is presented to a class, its task is shown large, as a slide. */

import { useEffect, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { Lab } from '../../scenario/labs/types';
import { isPresented } from '../../store/view';
import type { Slide } from '../workspace/Dock';

/**
 * For an audience, a lab's task is a slide that covers the picture until a command runs. Returns
 * that slide's state, or undefined if the task stays beside the picture.
 */
export function useSlide(lab: Lab): Slide | undefined {
  const { store } = useOrrery();
  const hasAudience = useOrreryState(({ view }) => isPresented(view));
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const [isOpen, setOpen] = useState(true);
  useEffect(
    () =>
      store.subscribe(({ run }, before) => {
        // The actions with which a run opens are not new.
        if (run === null || before.run === null) return;
        const added = run.input.actions.slice(before.run.input.actions.length);
        if (added.some(({ action }) => action.do !== 'openPart')) setOpen(false);
      }),
    [store],
  );
  // A guided lab's list of steps must stay visible, unless a talk's clicker picks them.
  return hasAudience && (!lab.isGuided || isInTalk) ? { isOpen, onChange: setOpen } : undefined;
}
