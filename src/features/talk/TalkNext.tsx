import { type MouseEvent, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

interface Props {
  /**
   * A CSS selector for the activity's conclusion. If that element extends below the button, the
   * first press scrolls to it instead of continuing.
   */
  readonly point?: string;
  /** False while the activity is unfinished, which makes the button less prominent. */
  readonly isDue?: boolean;
}

/**
 * The Continue button of an exercise that is part of a talk (a sequence of slides, lessons and
 * labs). It renders nothing outside a talk, or in the talk's last part.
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
