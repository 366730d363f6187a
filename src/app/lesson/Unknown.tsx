import { type RefObject, useLayoutEffect, useState } from 'react';
import type { Size } from '../../scenario/panel';
import { rectOf } from '../../ui/size';
import type { Rect } from './hanging';
import { thingAt } from './Options';
import type { Shares } from './room';
import { useAsked } from './watching';

interface Props {
  readonly stage: RefObject<HTMLElement | null>;
  readonly size: Size;
  readonly aside: Shares['aside'];
}

/**
 * On a phone options stand under the picture, too far for lines. A box at the thing that will answer says where to
 * look.
 */
export default function Unknown(props: Props) {
  const asked = useAsked();
  if (asked?.state !== 'open' || !asked.ask.at.includes('/')) return null;
  return <Box key={asked.index} at={asked.ask.at} {...props} />;
}

function Box({ at, stage, size, aside }: Props & { at: string }) {
  const [place, setPlace] = useState<Place | null>(null);
  const { width } = size;
  const height = aside.y;
  useLayoutEffect(() => {
    let frame = 0;
    function look(): void {
      const thing = thingAt(stage.current, at);
      // The figure's code may still be on its way.
      if (thing === null) frame = requestAnimationFrame(look);
      else setPlace(besides(thing, { width, height }, takenOn(stage.current)));
    }
    look();
    return () => cancelAnimationFrame(frame);
  }, [stage, at, width, height]);
  if (place === null) return null;
  const { line, ...box } = place;
  return (
    <svg className="lines unknown" width={width} height={size.height} aria-hidden="true">
      <path d={line} className="may" />
      <rect {...box} rx="4" className="may" />
      <text x={box.x + box.width / 2} y={box.y + box.height / 2 + 7}>
        ?
      </text>
    </svg>
  );
}

/** What would be covered: words, things, and the line that stands for what a client hears. */
function takenOn(stage: HTMLElement | null): readonly Rect[] {
  const ground = stage === null ? undefined : rectOf(stage);
  const marks = stage?.querySelectorAll('.picture svg :is(text, .body, .plate, .bar)') ?? [];
  return [...marks].flatMap((mark) => {
    const { x, y, width, height } = rectOf(mark);
    return width === 0 || ground === undefined
      ? []
      : [{ x: x - ground.x, y: y - ground.y, width, height }];
  });
}

interface Place extends Rect {
  /** SVG path from the thing to the box. */
  readonly line: string;
}

const BOX = { width: 48, height: 32, edge: 4 };
/** Close to it if possible. */
const PLACES = [14, 32].flatMap((away) => [
  { dx: 0, dy: 1, away },
  { dx: 1, dy: 0, away },
  { dx: 0, dy: -1, away },
  { dx: -1, dy: 0, away },
]);

/** Under the thing, else at another side of it; null = everywhere something else would be covered. */
export function besides(thing: Rect, room: Size, taken: readonly Rect[]): Place | null {
  const [x, y] = [thing.x + thing.width / 2, thing.y + thing.height / 2];
  for (const { dx, dy, away } of PLACES) {
    const edge = { x: x + (dx * thing.width) / 2, y: y + (dy * thing.height) / 2 };
    const near = { x: edge.x + dx * away, y: edge.y + dy * away };
    const box = {
      x: near.x + ((dx - 1) * BOX.width) / 2,
      y: near.y + ((dy - 1) * BOX.height) / 2,
      width: BOX.width,
      height: BOX.height,
    };
    const isInside =
      Math.min(box.x, box.y) >= BOX.edge &&
      box.x + box.width <= room.width - BOX.edge &&
      box.y + box.height <= room.height;
    if (isInside && !taken.some((one) => isOver(one, box)))
      return { ...box, line: `M${edge.x} ${edge.y}L${near.x} ${near.y}` };
  }
  return null;
}

function isOver(one: Rect, other: Rect): boolean {
  return (
    one.x < other.x + other.width &&
    other.x < one.x + one.width &&
    one.y < other.y + other.height &&
    other.y < one.y + one.height
  );
}
