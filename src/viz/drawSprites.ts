/**
 * Draws traveling marks as sprites: each is an SVG of its own, which the compositor moves along its
 * whole journey. Moving a mark inside an SVG takes a script, a layout and a repaint in every frame.
 */

import './drawing.css';
import { select } from 'd3-selection';
import type { Coast } from '../store/coastClock';
import { drawMarks } from './drawMarks';
import { isEqual } from './equality';
import type { Journey, Mark } from './marks';
import { setAttr } from './svg';

type TravelingMark = Mark & { readonly journey: Journey };

/** Each sprite's animation, and what it was made from. */
const animations = new WeakMap<Element, { animation: Animation; source: unknown }>();

export function isTraveling(mark: Mark): mark is TravelingMark {
  return mark.journey !== undefined;
}

export function drawSprites(
  container: HTMLElement,
  marks: readonly TravelingMark[],
  scale: number,
  coast: Coast,
): void {
  select(container)
    .selectChildren<HTMLDivElement, TravelingMark>()
    .data(marks, ({ journey }) => journey.id)
    .join((enter) =>
      enter
        .append('div')
        .attr('class', 'sprite')
        .call((sprite) => sprite.append('svg')),
    )
    .each(function move(mark) {
      animateSprite(this, mark, scale, coast);
    })
    .select<SVGSVGElement>('svg')
    .each(function draw(mark) {
      setAttr(this, 'width', mark.width * scale);
      setAttr(this, 'height', mark.height * scale);
      setAttr(this, 'viewBox', `0 0 ${mark.width} ${mark.height}`);
      drawMarks(this, { marks: [{ ...mark, key: 'sprite', x: 0, y: 0 }] });
    });
}

function animateSprite(sprite: Element, mark: TravelingMark, scale: number, coast: Coast): void {
  const { journey, width, height } = mark;
  const source = [journey, scale, coast];
  const previous = animations.get(sprite);
  if (isEqual(previous?.source, source)) return;
  previous?.animation.cancel();
  const toMillis = (micros: number) => micros / coast.speed / 1_000;
  const keyframes = journey.stops.map(({ x, y, share }) => ({
    offset: share,
    transform: `translate(${(x - width / 2) * scale}px, ${(y - height / 2) * scale}px)`,
  }));
  const animation = sprite.animate(keyframes, {
    duration: toMillis(journey.duration),
    fill: 'both',
  });
  animation.startTime = coast.millis + toMillis(journey.startAt - coast.at);
  animations.set(sprite, { animation, source });
}
