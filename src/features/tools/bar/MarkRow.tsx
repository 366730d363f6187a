/**
 * The marks of a story, or of an activity's steps, in one row, which scrolls to the current one. It is
 * one Tab stop.
 */

import './bar.css';
import { type Key, type KeyboardEvent, type ReactElement, useEffect } from 'react';
import type { ActorTone } from '../../../explain/wording/describeActor';
import { getArrowDirection } from '../../../hooks/arrowNavigation';
import { useSize } from '../../../hooks/useSize';

/** The marks drawn on each side of the current one. A lab can have thousands. */
const MAX_NEIGHBORS = 80;
/** No mark takes more pixels than this in bar.css. */
const MAX_MARK_WIDTH = 48;

type Actor = ActorTone | 'user';

export interface MarksProps<Mark> {
  readonly marks: readonly Mark[];
  readonly current: number;
  readonly label: string;
  getKey(mark: Mark): Key;
  getText(mark: Mark): string;
  onChoose(mark: Mark): void;
}

export function MarkRow<Mark extends { readonly actor: Actor }>(
  props: MarksProps<Mark>,
): ReactElement {
  const { marks, current, label, getKey, getText, onChoose } = props;
  const [row, size] = useSize<HTMLDivElement>();
  const isCrowded = size !== null && marks.length * MAX_MARK_WIDTH > size.width;
  // biome-ignore lint/correctness/useExhaustiveDependencies: each of these moves the current mark
  useEffect(() => revealCurrent(row.current, isCrowded), [row, size, current, marks.length]);
  // After the last mark, that one stays the Tab stop.
  const tabStop = Math.max(0, Math.min(current, marks.length - 1));
  const first = Math.max(0, current - MAX_NEIGHBORS);
  return (
    <div ref={row} className="story-marks" role="radiogroup" aria-label={label}>
      {marks.slice(first, current + MAX_NEIGHBORS).map((mark, offset) => {
        const index = first + offset;
        return (
          // biome-ignore lint/a11y/useSemanticElements: unlike an input, the checked one can be pressed again
          <button
            key={getKey(mark)}
            type="button"
            role="radio"
            aria-checked={index === current}
            aria-posinset={index + 1}
            aria-setsize={marks.length}
            title={getText(mark)}
            tabIndex={index === tabStop ? 0 : -1}
            // A clicked mark does not take the focus, so that Space plays from there.
            onMouseDown={(event) => event.preventDefault()}
            onClick={() => onChoose(mark)}
            onKeyDown={pressNeighbor}
          >
            <MarkShape actor={mark.actor} isAhead={index > current} />
          </button>
        );
      })}
    </div>
  );
}

interface ShapeProps {
  readonly actor: Actor;
  readonly isAhead: boolean;
}

/** A square is the user's action, and a dot a sentence in its component's color. */
export function MarkShape({ actor, isAhead }: ShapeProps): ReactElement {
  const kind = actor === 'user' ? 'is-action tone-ink' : `tone-${actor}`;
  return <i className={`story-shape ${kind}`} data-ahead={isAhead || undefined} />;
}

function pressNeighbor(event: KeyboardEvent<HTMLElement>): void {
  const direction = getArrowDirection(event.key);
  if (direction === undefined || event.altKey) return;
  const { nextElementSibling, previousElementSibling } = event.currentTarget;
  const neighbor = direction.includes(1) ? nextElementSibling : previousElementSibling;
  // After the last mark, the page's own handler looks for a further sentence.
  if (!(neighbor instanceof HTMLElement)) return;
  event.preventDefault();
  neighbor.focus();
  neighbor.click();
}

/** Unlike `scrollIntoView`, this never scrolls the page, or the host of an embedded one. */
function revealCurrent(row: HTMLElement | null, isCrowded: boolean): void {
  const mark = row?.querySelector<HTMLElement>('[tabindex="0"]');
  if (!row || !mark) return;
  if (row.querySelector(':focus') !== null) mark.focus({ preventScroll: true });
  // Measuring lays out the whole page, which would delay a touch's first frame.
  if (isCrowded) row.scrollLeft = mark.offsetLeft - (row.clientWidth - mark.offsetWidth) / 2;
}
