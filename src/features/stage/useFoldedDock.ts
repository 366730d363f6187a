import { useEffect } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getOpenedComponent } from '../../store/panelSelectors';
import { changeView } from '../../store/store';

/**
 * On a phone, an opened component needs the dock's height for legible labels. So the dock folds
 * when one opens, and returns when it closes. Returns whether a component has that claim.
 */
export function useFoldedDock(isPhone: boolean): boolean {
  const { store } = useOrrery();
  const needsHeight = useOrreryState(
    (state) =>
      isPhone &&
      getOpenedComponent(state) !== null &&
      // A lesson's narration is in the dock.
      (state.view.free || state.run?.input.scenario.lesson.length === 0),
  );
  useEffect(() => {
    if (!needsHeight || store.getState().view.maximized) return;
    changeView(store, { maximized: true });
    return () => changeView(store, { maximized: false });
  }, [store, needsHeight]);
  return needsHeight;
}
