/** While a guide is presented to a class, its text is shown large, as a slide. */

import { useEffect, useState } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { isPresented } from '../../../store/view';
import type { OpenedLab } from '../../session/saved-work/openLab';
import type { TaskOverlay } from '../../stage/Dock';

/**
 * In a presentation, a guide's part is a slide that covers the cluster diagram until a command runs.
 * Returns the slide's state, or undefined if the task is shown beside the diagram as usual.
 */
export function useSlide({ lab, scenario }: OpenedLab): TaskOverlay | undefined {
  const { store } = useOrrery();
  const hasAudience = useOrreryState(({ view }) => isPresented(view));
  const [isOpen, setOpen] = useState(true);
  useEffect(
    () =>
      store.subscribe(({ run }, before) => {
        // Ignore the update that opens a run, because its saved actions are not new commands.
        if (run === null || before.run === null) return;
        const added = run.input.actions.slice(before.run.input.actions.length);
        if (added.some(({ action }) => action.do !== 'openPart')) setOpen(false);
      }),
    [store],
  );
  // A lab's task describes what the diagram shows, so the class needs both at once. The scenario
  // tells whether there is a diagram, so the layout stays when the run arrives.
  const isGuide = lab.parts !== undefined && !lab.isGuided;
  const hasSlide = hasAudience && isGuide && scenario.cluster.kube !== null;
  return hasSlide ? { isOpen, onChange: setOpen } : undefined;
}
