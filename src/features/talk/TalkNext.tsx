import { type MouseEvent, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

interface Props {
  /**
   * A CSS selector for the activity's conclusion. If that is out of sight, the first press scrolls
   * to it.
   */
  readonly point?: string;
  /** False while the activity is unfinished, which makes the button less prominent. */
  readonly isDue?: boolean;
}

/**
 * The Continue button of a lab, a level or a guide. It is absent outside a talk, and at its end.
 */
export function TalkNext({ point, isDue = true }: Props) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const hasScrolled = useRef(false);
  const hasNext = useOrreryState(({ view: { talk } }) => talk?.parts[talk.index + 1] !== undefined);
  function onClick({ currentTarget }: MouseEvent): void {
    const conclusion =
      point === undefined || hasScrolled.current ? null : document.querySelector(point);
    const buttonTop = currentTarget.getBoundingClientRect().top;
    hasScrolled.current = true;
    if (conclusion && conclusion.getBoundingClientRect().bottom > buttonTop)
      conclusion.scrollIntoView({ block: 'center' });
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
