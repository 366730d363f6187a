/** The card of a pressed thing, on the stage and in lessons. It stands beside that thing. */

import './thingCard.css';
import { type ReactElement, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { getLayoutRect } from '../../hooks/useSize';
import { thingTexts } from '../../views/cards/thingTexts';
import { area, areasOverlap, clamp } from '../../viz/geometry';

const MARGIN = 8;

interface Props {
  /** The thing's `data-entity`, inside the card's positioned ancestor. */
  readonly id: string;
  readonly name?: string | undefined;
  /** Otherwise the card is announced, and the keys stay with the picture. */
  readonly takesFocus?: boolean;
  readonly onDetails?: (() => void) | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function ThingCard(props: Props): ReactElement {
  const { id, name, takesFocus = false, onDetails, onClose, children } = props;
  const texts = thingTexts[useOrreryState(({ view }) => view.lang)];
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!takesFocus) return;
    // After a press with the mouse, the arrow keys should step through the story.
    const opener = document.querySelector(':focus-visible');
    const invitedButton = ref.current?.querySelector<HTMLElement>('[data-invited]');
    (invitedButton ?? ref.current)?.focus({ preventScroll: true });
    return () => {
      if (opener instanceof SVGElement && document.activeElement === document.body)
        opener.focus({ preventScroll: true });
    };
  }, [takesFocus]);
  useLayoutEffect(() => (ref.current ? keepBesideThing(ref.current, id) : undefined), [id]);
  return (
    <section
      ref={ref}
      className="thing-card"
      aria-label={name}
      aria-live={takesFocus ? undefined : 'polite'}
      tabIndex={-1}
    >
      <header>
        {name !== undefined && <h2>{name}</h2>}
        {onDetails && (
          <button type="button" className="thing-details" onClick={onDetails}>
            {texts.details}
          </button>
        )}
        <button type="button" aria-label={texts.close} onClick={onClose}>
          ✕
        </button>
      </header>
      {children}
    </section>
  );
}

/** Places the card again whenever it or the picture changes its size. Returns a function that stops. */
function keepBesideThing(card: HTMLElement, id: string): (() => void) | undefined {
  const picture = card.offsetParent;
  if (!picture) return undefined;
  let frame = 0;
  // After a return from Explore, a lesson's card mounts before its figure.
  const drawing = new MutationObserver(place);
  function place(): void {
    if (placeCard(card, id)) drawing.disconnect();
  }
  const sizes = new ResizeObserver(() => {
    place();
    // The picture takes a new size one frame after its box.
    frame = requestAnimationFrame(place);
  });
  drawing.observe(picture, { childList: true, subtree: true });
  for (const element of [card, picture]) sizes.observe(element);
  return () => {
    drawing.disconnect();
    sizes.disconnect();
    cancelAnimationFrame(frame);
  };
}

/**
 * Puts the card on the first side of its thing that has room, and otherwise as far away as it can.
 * Returns false if the thing is not drawn.
 */
function placeCard(card: HTMLElement, id: string): boolean {
  const picture = card.offsetParent;
  const mark = picture?.querySelector(`[data-entity="${CSS.escape(id)}"]`);
  if (!picture || !mark) return false;
  const [frame, box] = [getLayoutRect(picture), getLayoutRect(mark)];
  const { offsetWidth: width, offsetHeight: height } = card;
  const center = { x: box.x + box.width / 2 - frame.x, y: box.y + box.height / 2 - frame.y };
  // A wire's box is mostly empty.
  const size = id.startsWith('link/') ? { width: 40, height: 40 } : box;
  const [dx, dy] = [(size.width + width) / 2 + 2 * MARGIN, (size.height + height) / 2 + MARGIN];
  const thing = area(
    center.x - size.width / 2,
    center.y - size.height / 2,
    size.width,
    size.height,
  );
  const awayY = center.y > frame.height / 2 ? -dy : dy;
  const places = [
    [dx, 0],
    [-dx, 0],
    [0, awayY],
  ].map(([right = 0, down = 0]) =>
    area(
      clamp(center.x + right - width / 2, MARGIN, frame.width - width - MARGIN),
      Math.max(0, clamp(center.y + down - height / 2, 0, frame.height - height)),
      width,
      height,
    ),
  );
  const { x, y } = places.find((place) => !areasOverlap(place, thing)) ?? places[2] ?? thing;
  card.style.translate = `${Math.round(x)}px ${Math.round(y)}px`;
  return true;
}
