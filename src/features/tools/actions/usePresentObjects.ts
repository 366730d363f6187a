import { useMemo } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import { getPresentTime } from '../../../store/commandSteps';
import { ViewObjects } from '../../../store/viewObjects';

const NO_OBJECTS = ViewObjects.of();

/**
 * Returns the objects at the time of the next action, which is after the steps that are still
 * playing. The cursor's objects stand in until the player has answered. A caller that does not
 * need them gets none, and is not rendered in every frame.
 */
export function usePresentObjects(isNeeded = true): ViewObjects {
  const shown = useOrreryState(({ instant }) => (isNeeded ? instant.objects : NO_OBJECTS));
  const actions = useOrreryState(({ run }) => run?.input.actions);
  const at = useOrreryState((state) =>
    isNeeded && getPresentTime(state) > state.instant.at ? state.steps.present : null,
  );
  const request = at === null || actions === undefined ? null : { actions, at };
  const view = useRunQuery('view', request, { position: null }).data;
  return useMemo(() => view && ViewObjects.of(view.objects), [view]) ?? shown;
}
