import { useEffect, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { Lab } from '../../scenario/labs/types';
import { isPresented } from '../../store/view';
import type { Slide } from '../workspace/Dock';

/** A presented task is read first, and gives way to the picture when a command runs. */
export function useSlide(lab: Lab): Slide | undefined {
  const { store } = useOrrery();
  const hasAudience = useOrreryState(({ view }) => isPresented(view));
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const [isOpen, setOpen] = useState(true);
  useEffect(
    () =>
      store.subscribe(({ run }, before) => {
        const added = run?.input.actions.slice(before.run?.input.actions.length ?? Infinity) ?? [];
        if (added.some(({ action }) => action.do !== 'openPart')) setOpen(false);
      }),
    [store],
  );
  // The steps to pick from need the room beside the picture, unless a talk's clicker picks them.
  return hasAudience && (!lab.isGuided || isInTalk) ? { isOpen, onChange: setOpen } : undefined;
}
