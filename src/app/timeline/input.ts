/** What hands do on the plot: drag and press, rest on a mark, spread two fingers. */
import { type PointerEvent, useEffect, useRef, useState } from 'react';
import { pointIn } from '../../ui/size';
import type { Target } from './targets';

export type ScrubPhase = 'start' | 'move' | 'end';

interface ScrubInput {
  /** Time at a distance from the left edge of the element that listens. */
  timeAt(x: number): number;
  /** Where the playhead stands. */
  playheadX: number;
  /** What a press without movement would pick; null lets the press scrub at once. */
  pickAt(x: number, y: number, reach: number): string | null;
  onPick(target: string): void;
  onScrub(phase: ScrubPhase, at: number): void;
}

interface Gesture {
  readonly pointer: number;
  readonly pressedAt: number;
  /** Distance of the finger from the playhead when it was taken by its handle. */
  readonly grip: number;
  readonly picked: string | null;
  isScrubbing: boolean;
  /** Kept for a gesture that is cancelled and brings no position of its own. */
  at: number;
}

/** A hand that wants to click still moves this far. */
const SLOP = 4;

/** Drag to scrub, press a mark to pick it. The gesture lives in a ref: it redraws nothing. */
export function useScrub(input: ScrubInput) {
  const gesture = useRef<Gesture | null>(null);
  const position = (event: PointerEvent<HTMLElement>) => pointIn(event.currentTarget, event);
  const scrub = (held: Gesture, phase: ScrubPhase, x: number) => {
    held.at = input.timeAt(x - held.grip);
    input.onScrub(phase, held.at);
  };
  const finish = (held: Gesture) => {
    gesture.current = null;
    if (held.isScrubbing) input.onScrub('end', held.at);
  };

  const handlers = {
    onPointerDown(event: PointerEvent<HTMLElement>) {
      if (event.button !== 0 || gesture.current !== null) return;
      const { x, y } = position(event);
      const offset = x - input.playheadX;
      // Half a target, in pixels.
      const reach = event.pointerType === 'touch' ? 22 : 16;
      const isHandle = Math.abs(offset) <= reach && y < 18;
      const picked = isHandle ? null : input.pickAt(x, y, reach);
      const held: Gesture = {
        pointer: event.pointerId,
        pressedAt: x,
        grip: isHandle ? offset : 0,
        picked,
        isScrubbing: picked === null,
        at: 0,
      };
      gesture.current = held;
      event.currentTarget.setPointerCapture(event.pointerId);
      if (held.isScrubbing) scrub(held, 'start', x);
    },
    onPointerMove(event: PointerEvent<HTMLElement>) {
      const held = gesture.current;
      if (held === null || held.pointer !== event.pointerId) return;
      const { x } = position(event);
      if (held.isScrubbing) scrub(held, 'move', x);
      else if (Math.abs(x - held.pressedAt) > SLOP) {
        held.isScrubbing = true;
        scrub(held, 'start', x);
      }
    },
    onPointerUp(event: PointerEvent<HTMLElement>) {
      const held = gesture.current;
      if (held === null || held.pointer !== event.pointerId) return;
      finish(held);
      if (!held.isScrubbing && held.picked !== null) input.onPick(held.picked);
    },
    onPointerCancel(event: PointerEvent<HTMLElement>) {
      const held = gesture.current;
      if (held !== null && held.pointer === event.pointerId) finish(held);
    },
  };
  return {
    handlers,
    /** Lets go where it is: a second finger has come. */
    cancel() {
      if (gesture.current !== null) finish(gesture.current);
    },
  };
}

/** A pointer that only passes by asks for nothing … */
const DELAY_MILLIS = 80;
/** … and on its way to the card it may cross what is between. */
const LEAVE_MILLIS = 160;

/** What is being looked at, by pointer (after a moment) or by focus (at once). */
export function usePreview() {
  const [target, setTarget] = useState<Target | null>(null);
  const wanted = useRef<Target | null>(null);
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  const show = (next: Target | null, delay: number) => {
    if (next === wanted.current) return;
    wanted.current = next;
    clearTimeout(timer.current);
    if (delay === 0) setTarget(next);
    else timer.current = setTimeout(() => setTarget(next), delay);
  };
  const hide = () => show(null, 0);
  const isShown = target !== null;
  // What hover shows goes first when Esc is pressed, before the page lets go of anything.
  useEffect(() => {
    if (!isShown) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      event.preventDefault();
      event.stopPropagation();
      wanted.current = null;
      setTarget(null);
    };
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [isShown]);
  return {
    target,
    hide,
    point: (next: Target | null) => show(next, next === null ? LEAVE_MILLIS : DELAY_MILLIS),
    focus: (next: Target | null) => show(next, 0),
    /** The pointer has reached the card. */
    stay: () => show(target, 0),
  };
}

interface PinchInput {
  onStart(): void;
  /** Fingers have parted by a factor around a place, and moved aside by pixels. */
  onPinch(factor: number, x: number, moved: number): void;
}

/** Two fingers zoom. The handlers say whether the gesture is theirs; one finger never is. */
export function usePinch({ onStart, onPinch }: PinchInput) {
  const fingers = useRef(new Map<number, number>());
  const spread = () => {
    const [one = 0, other = 0] = fingers.current.values();
    return { middle: (one + other) / 2, apart: Math.max(16, Math.abs(one - other)) };
  };
  return {
    down(event: PointerEvent<HTMLElement>): boolean {
      if (event.pointerType !== 'touch') return false;
      fingers.current.set(event.pointerId, pointIn(event.currentTarget, event).x);
      if (fingers.current.size === 2) onStart();
      return fingers.current.size > 1;
    },
    move(event: PointerEvent<HTMLElement>): boolean {
      if (!fingers.current.has(event.pointerId)) return false;
      const before = spread();
      fingers.current.set(event.pointerId, pointIn(event.currentTarget, event).x);
      if (fingers.current.size !== 2) return false;
      const after = spread();
      onPinch(after.apart / before.apart, before.middle, before.middle - after.middle);
      return true;
    },
    up(event: PointerEvent<HTMLElement>): void {
      fingers.current.delete(event.pointerId);
    },
  };
}
