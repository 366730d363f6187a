/**
 * A slider with discrete values (stops), for a setting whose effect is drawn elsewhere on the page
 * while the user drags.
 */

import './dial.css';
import { greatest } from 'd3-array';
import { type CSSProperties, useEffect, useId, useRef, useState } from 'react';

/** A slider value and its label. Used both for the stops and for the labeled ticks (`marks`). */
export interface DialStop<T> {
  readonly value: T;
  readonly text: string;
}

interface DialProps<T> {
  readonly label: string;
  /** The selectable values, from left to right. They are compared with `===`. */
  readonly stops: readonly DialStop<T>[];
  readonly value: T;
  /** Shown instead of the stop's text, for an actual value between `value` and the next stop. */
  readonly valueText?: string;
  /** Called for each stop that the thumb reaches. */
  readonly onChange?: (value: T) => void;
  /**
   * Called once per gesture, when the user releases the thumb at a different value from where it
   * began. If it returns a promise, the thumb stays at the new value and is styled as pending until
   * that settles.
   */
  readonly onRelease?: (value: T) => unknown;
  /** Whether `onRelease` is also called when a drag pauses, so that the effect shows mid-drag. */
  readonly releasesOnPause?: boolean;
  /**
   * Labeled ticks at the values where the setting's effect changes. Pass an empty list to reserve
   * the space for ticks that are still being computed.
   */
  readonly marks?: readonly DialStop<T>[];
  /** Whether the effect of `value` is still being computed. */
  readonly isPending?: boolean;
  readonly isDisabled?: boolean;
  /** The input's `name`. */
  readonly name?: string;
}

/** Keyboard and screen reader input has no release event, so this much idle time ends a gesture. */
const RELEASE_PAUSE_MS = 300;
/**
 * Keys that move the thumb. Their events must not reach the page's shortcuts, which would seek in
 * the simulation or change the lesson's step.
 */
const THUMB_KEYS = /^(Arrow|Home$|End$)/;

export function Dial<T extends string | number>(props: DialProps<T>) {
  const { label, stops, value, valueText, marks, isPending = false, isDisabled, name } = props;
  const id = useId();
  const { heldValue, grab, move, release } = useHeldValue(props);
  const findIndex = (wanted: T) => stops.findIndex((stop) => stop.value === wanted);
  const toPosition = (index: number) =>
    ({ '--at': index / Math.max(1, stops.length - 1) }) as CSSProperties;
  const index = Math.max(0, findIndex(heldValue ?? value));
  const stopText = stops[index]?.text ?? '';
  const text = heldValue === null ? (valueText ?? stopText) : stopText;
  const isBusy = isPending || heldValue !== null;
  const placedMarks = marks?.filter((mark) => findIndex(mark.value) >= 0);
  const markAtThumb = placedMarks?.find((mark) => mark.value === stops[index]?.value);
  // The widest text sets the width, so that the track keeps its length under the pointer.
  const widestText = greatest(stops, (stop) => stop.text.length)?.text ?? '';
  return (
    <div className="dial" data-dial={name} data-pending={isBusy}>
      <label htmlFor={id}>{label}</label>
      <div className="dial-track" style={toPosition(index)}>
        {placedMarks?.map((mark) => (
          <i key={mark.value} style={toPosition(findIndex(mark.value))} />
        ))}
        <input
          id={id}
          name={name}
          type="range"
          max={stops.length - 1}
          value={index}
          disabled={isDisabled || stops.length < 2}
          aria-valuetext={markAtThumb ? `${text}, ${markAtThumb.text}` : text}
          aria-describedby={placedMarks?.length ? `${id}-marks` : undefined}
          onPointerDown={grab}
          onBlur={release}
          onKeyDown={(event) => THUMB_KEYS.test(event.key) && event.stopPropagation()}
          onChange={({ target }) => {
            const stop = stops[Number(target.value)];
            if (stop !== undefined) move(stop.value);
          }}
        />
      </div>
      <b className="dial-value" aria-hidden="true" data-widest={widestText}>
        <span>{text}</span>
      </b>
      {placedMarks && (
        <div className="dial-marks" id={`${id}-marks`}>
          {placedMarks.map((mark) => (
            <button
              key={mark.value}
              type="button"
              style={toPosition(findIndex(mark.value))}
              disabled={isDisabled}
              aria-label={`${mark.text}: ${stops[findIndex(mark.value)]?.text}`}
              onClick={() => {
                move(mark.value);
                release();
              }}
            >
              {mark.text}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}

/**
 * Tracks a drag or a series of key presses, and calls `onRelease` at its end. `heldValue` is the
 * thumb's position from the first move until `onRelease` has settled, and null otherwise.
 */
function useHeldValue<T>(props: DialProps<T>) {
  const [heldValue, setHeldValue] = useState<T | null>(null);
  const latestProps = useRef(props);
  useEffect(() => {
    latestProps.current = props;
  });
  /** The values at which the current drag or series of keys began, and where it is now. */
  const gesture = useRef<{ readonly from: T; readonly to: T } | null>(null);
  /** Set while a pointer is down. Aborting it removes the window's listeners. */
  const pointerListeners = useRef<AbortController | null>(null);
  const pauseTimer = useRef<ReturnType<typeof setTimeout>>(undefined);
  /** Incremented on each release, to detect a newer release while `onRelease` is being awaited. */
  const releaseCount = useRef(0);
  useEffect(
    () => () => {
      clearTimeout(pauseTimer.current);
      pointerListeners.current?.abort();
    },
    [],
  );

  async function release(): Promise<void> {
    clearTimeout(pauseTimer.current);
    const endedGesture = gesture.current;
    if (endedGesture === null) return;
    gesture.current = null;
    const releaseNumber = ++releaseCount.current;
    const { onRelease, valueText, stops } = latestProps.current;
    // If the actual value lies between two stops, even a release at the starting stop is a change.
    const isBetweenStops = valueText !== undefined && stops.every(({ text }) => text !== valueText);
    try {
      if (endedGesture.to !== endedGesture.from || isBetweenStops)
        await onRelease?.(endedGesture.to);
    } finally {
      const isLatestGesture = gesture.current === null && releaseNumber === releaseCount.current;
      if (isLatestGesture) setHeldValue(null);
    }
  }

  function move(to: T): void {
    props.onChange?.(to);
    if (props.onRelease === undefined) return;
    gesture.current = { from: gesture.current?.from ?? heldValue ?? props.value, to };
    setHeldValue(to);
    clearTimeout(pauseTimer.current);
    if (pointerListeners.current === null || props.releasesOnPause)
      pauseTimer.current = setTimeout(release, RELEASE_PAUSE_MS);
  }

  function grab(): void {
    clearTimeout(pauseTimer.current);
    pointerListeners.current?.abort();
    pointerListeners.current = new AbortController();
    const letGo = ({ type }: Event) => {
      pointerListeners.current?.abort();
      pointerListeners.current = null;
      // The browser fires `pointercancel` when a touch becomes a page scroll. Restore the old
      // value.
      if (type === 'pointercancel' && gesture.current !== null) {
        latestProps.current.onChange?.(gesture.current.from);
        gesture.current = null;
        setHeldValue(null);
      }
      void release();
    };
    for (const type of ['pointerup', 'pointercancel'])
      window.addEventListener(type, letGo, { signal: pointerListeners.current.signal });
  }

  return { heldValue, grab, move, release };
}
