/**
 * For a lesson step that asks the student to act in the picture (a "gesture"): tracks which of the
 * requested buttons (handles) have been pressed, and goes to the next step after the last.
 */

import { type RefObject, useMemo, useState } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import { isPresented } from '../../../store/view';
import type { GestureControls } from '../../../viz/gestureContext';
import { revealHandles } from '../../../viz/revealHandles';
import { nudge, useGestureWait } from '../../tools/activity/gestureWait';
import { useAwaitedGesture } from './awaitedGesture';
import { markGesture } from './gestureMarks';
import { useLessonContext } from './lessonContext';

const AWAITED_HANDLES = '[data-gesture]:not([aria-disabled])';

interface AwaitedControls {
  readonly controls: GestureControls | null;
  /** The figure has no handle for the gesture, so the forward button performs it. */
  readonly hasButton: boolean;
  /**
   * The student has pressed a handle that the step does not ask for. Its action would leave the
   * lesson, so it runs only after a second press, except in a presentation.
   */
  readonly needsConfirmation: boolean;
}

export function useGestureControls(figureRef: RefObject<HTMLElement | null>): AwaitedControls {
  const { lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const isPresenting = useOrreryState(({ view }) => isPresented(view));
  const gesture = useAwaitedGesture();
  const initialState = {
    gesture,
    pressed: [] as readonly string[],
    unconfirmedKey: null as string | null,
    hasHandles: !!gesture?.things.length,
  };
  const [state, setState] = useState(initialState);
  if (state.gesture !== gesture) setState(initialState);
  const { pressed, unconfirmedKey, hasHandles } = state;
  const isThing = (entity: string) => gesture?.things.includes(entity) === true;
  useGestureWait(figureRef, hasHandles ? { handles: AWAITED_HANDLES, isThing } : null);

  const controls = useMemo((): GestureControls | null => {
    if (gesture === undefined) return null;
    return {
      mark: (canvas) => markGesture(canvas, gesture, pressed, lang),
      onDrawn(isDrawn) {
        setState((old) => (old.hasHandles === isDrawn ? old : { ...old, hasHandles: isDrawn }));
        // Scroll the requested handles into view, unless another handle is waiting for its
        // confirming second use and could scroll out of sight.
        if (unconfirmedKey === null)
          revealHandles(figureRef.current?.closest('[data-frame="picture"]'), AWAITED_HANDLES);
      },
      press(entityId) {
        const all = [...pressed, entityId];
        if (!gesture.things.every((id) => all.includes(id)))
          return setState((old) => ({ ...old, pressed: all, unconfirmedKey: null }));
        // Move focus to Next: the handle returns to its normal action, and a second Enter would
        // trigger it.
        if (document.activeElement?.matches(AWAITED_HANDLES))
          document.querySelector<HTMLElement>('[data-frame=forward]')?.focus();
        lessonNavigation.next();
      },
      confirmOtherAction(key) {
        if (key === unconfirmedKey || isPresenting) return true;
        setState((old) => ({ ...old, unconfirmedKey: key }));
        const frame = figureRef.current?.closest('.activity-frame');
        for (const control of frame?.querySelectorAll(AWAITED_HANDLES) ?? []) nudge(control);
        return false;
      },
    };
  }, [gesture, pressed, unconfirmedKey, isPresenting, lang, lessonNavigation, figureRef]);
  return {
    controls,
    hasButton: gesture !== undefined && !hasHandles,
    needsConfirmation: unconfirmedKey !== null,
  };
}
