/**
 * Draws the card, titled "You: …", of the component that the student plays in a level (a game).
 * Every role's board has one, which holds some or all of the component's inputs to a decision.
 */

import type { Lang } from '../../i18n/text';
import type { Area } from '../../viz/geometry';
import { createComponentMark } from '../../viz/kit/component';
import { createLabelMark } from '../../viz/kit/label';
import type { Mark, Tone } from '../../viz/marks';
import { measureText } from '../../viz/text';

/** The content of the card starts this far below its top. */
export const YOU_CARD_HEADER = 30;

const CLOCK_WAITS = { en: 'The clock waits for you', ko: '고를 때까지 시간이 멈춰요' };
const CLOCK_RIGHT_MARGIN = 14;
/** The card's title. `margins` is the sum of the space to its left and to its right. */
const TITLE = { fontSize: 15, margins: 24 };

interface YouCard {
  /** The card's title, such as `You: kube-scheduler`. */
  readonly title: string;
  /** The explanation that is shown when the card is clicked. */
  readonly label: string;
  readonly tone: Tone;
  readonly lang: Lang;
}

export function layoutYouCard({ title, label, tone, lang }: YouCard, bounds: Area): Mark[] {
  const card = createComponentMark({ id: 'you', label, name: title, tone, state: 'open' }, bounds);
  const clock = createLabelMark(
    { id: 'you/clock', text: CLOCK_WAITS[lang], style: 'right inverse' },
    { x: bounds.x + bounds.width - CLOCK_RIGHT_MARGIN, y: bounds.y + YOU_CARD_HEADER / 2 },
  );
  // The note about the clock is left out if it would run into the title.
  const titleEnd = bounds.x + TITLE.margins + measureText(title, TITLE.fontSize, 'strong');
  return clock.x > titleEnd ? [card, clock] : [card];
}
