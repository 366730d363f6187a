/** The buttons below a guide's text that lead back and on. */

import { useOrreryState } from '../../hooks/useOrrery';
import type { OpenedLab } from '../labs/openLab';
import { TalkNext } from '../talk/TalkNext';
import { useGuideTexts } from './guideTexts';
import { NextGuide } from './NextGuide';

interface Props {
  readonly opened: OpenedLab;
  /** Of the open part, from 1. */
  readonly number: number;
  /** Whether the last part leads on to other pages. */
  readonly hasLinks: boolean;
  /** The part still waits for a block or an answer. */
  readonly isWaiting: boolean;
  readonly onTurn: (part: number) => void;
}

export function TurnButtons({ opened, number, hasLinks, isWaiting, onTurn }: Props) {
  const texts = useGuideTexts();
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const { parts = [] } = opened.lab;
  const nextPart = parts[number];
  function renderButton(label: string, target: number, isDue = false) {
    if (parts.length <= 1) return null;
    const exists = parts[target - 1] !== undefined;
    // At either end the button keeps the focus, which a disabled one would lose.
    return (
      <button
        type="button"
        className={isDue ? 'btn primary' : 'btn'}
        aria-disabled={!exists}
        onClick={() => exists && onTurn(target)}
      >
        {label}
      </button>
    );
  }
  function renderNext() {
    if (nextPart === undefined && isInTalk) return <TalkNext isDue={!isWaiting} />;
    if (nextPart === undefined && hasLinks) return <NextGuide id={opened.scenario.id} />;
    const label = nextPart?.chapter ? texts.nextChapter : texts.next;
    return renderButton(label, number + 1, isInTalk && !isWaiting);
  }
  return (
    <>
      {renderButton(texts.back, number - 1)}
      {renderNext()}
    </>
  );
}
