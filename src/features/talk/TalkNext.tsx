import { type MouseEvent, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

interface Props {
  /** Selects the activity's point. If that is still below the button, a press first scrolls to it. */
  readonly point?: string;
  /** False while the activity still has something to do. */
  readonly isDue?: boolean;
}

/** The way on from a lab, a level or a guide. There is none outside a talk, or at its end. */
export function TalkNext({ point, isDue = true }: Props) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const hasScrolled = useRef(false);
  const hasNext = useOrreryState(({ view: { talk } }) => talk?.parts[talk.index + 1] !== undefined);
  function onClick({ currentTarget }: MouseEvent): void {
    const element =
      point === undefined || hasScrolled.current ? null : document.querySelector(point);
    const edge = currentTarget.getBoundingClientRect().top;
    hasScrolled.current = true;
    if (element && element.getBoundingClientRect().bottom > edge)
      element.scrollIntoView({ block: 'center' });
    else moveInTalk(orrery, 1);
  }
  if (!hasNext) return null;
  return (
    <button
      type="button"
      className={isDue ? 'btn primary' : 'btn'}
      data-talk-next
      onClick={onClick}
    >
      {texts.continue}
    </button>
  );
}
