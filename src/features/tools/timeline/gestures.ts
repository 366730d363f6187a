/** Pointer gestures on the scrubber: dragging the cursor, and clicking a milestone. */

import { type PointerEvent, useRef } from 'react';
import { getPointerPosition } from '../../../hooks/useSize';
import type { Session } from '../../../store/services/session';

export type ScrubPhase = 'start' | 'move' | 'end';

export function scrubRun(session: Session, phase: ScrubPhase, at: number): void {
  if (phase === 'start') session.scrubStart();
  session.seek({ at });
  if (phase === 'end') session.scrubEnd();
}

interface ScrubInput {
  /** Converts an offset from the element's left edge to a time. */
  timeAt(x: number): number;
  /** Returns what a click would pick. Null makes the press scrub immediately. */
  pickAt(x: number, y: number): string | null;
  onPick(target: string): void;
  onScrub(phase: ScrubPhase, at: number): void;
}

interface Gesture {
  readonly pointer: number;
  readonly pressedAt: number;
  readonly picked: string | null;
  isScrubbing: boolean;
  /** The last time scrubbed to, for a canceled gesture, which has no position. */
  at: number;
}

/** A press that moves less than this is still a click. */
const CLICK_TOLERANCE_PX = 4;

/**
 * Drag to scrub, or click a mark to pick it. The gesture is kept in a ref, so it causes no renders.
 */
export function useScrub(input: ScrubInput) {
  const gesture = useRef<Gesture | null>(null);
  const getPosition = (event: PointerEvent<HTMLElement>) =>
    getPointerPosition(event.currentTarget, event);
  const scrub = (active: Gesture, phase: ScrubPhase, x: number) => {
    active.at = input.timeAt(x);
    input.onScrub(phase, active.at);
  };
  const finish = (active: Gesture) => {
    gesture.current = null;
    if (active.isScrubbing) input.onScrub('end', active.at);
  };

  return {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (event.button !== 0 || gesture.current !== null) return;
      const { x, y } = getPosition(event);
      const picked = input.pickAt(x, y);
      const active: Gesture = {
        pointer: event.pointerId,
        pressedAt: x,
        picked,
        isScrubbing: picked === null,
        at: 0,
      };
      gesture.current = active;
      event.currentTarget.setPointerCapture(event.pointerId);
      if (active.isScrubbing) scrub(active, 'start', x);
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const active = gesture.current;
      if (active === null || active.pointer !== event.pointerId) return;
      const { x } = getPosition(event);
      if (active.isScrubbing) scrub(active, 'move', x);
      else if (Math.abs(x - active.pressedAt) > CLICK_TOLERANCE_PX) {
        active.isScrubbing = true;
        scrub(active, 'start', x);
      }
    },
    onPointerUp(event: PointerEvent<HTMLElement>) {
      const active = gesture.current;
      if (active === null || active.pointer !== event.pointerId) return;
      finish(active);
      if (!active.isScrubbing && active.picked !== null) input.onPick(active.picked);
    },
    onPointerCancel(event: PointerEvent<HTMLElement>) {
      const active = gesture.current;
      if (active !== null && active.pointer === event.pointerId) finish(active);
    },
  };
}
