/** The Back and Next buttons below a guide's text, which move between its parts (pages). */

import { useOrreryState } from '../../hooks/useOrrery';
import { ContinueButton } from '../activity/ContinueButton';
import type { OpenedLab } from '../saved-work/openLab';
import { useGuideTexts } from './guideTexts';
import { NextGuide } from './NextGuide';

interface Props {
  readonly opened: OpenedLab;
  /** The number of the open part, starting at 1. */
  readonly number: number;
  /** Whether the last part has a button to the next guide or to the list of labs. */
  readonly hasLinks: boolean;
  /** Whether the student still has to run a code block or answer a question in this part. */
  readonly isWaiting: boolean;
  readonly onTurn: (part: number) => void;
}

export function TurnButtons({ opened, number, hasLinks, isWaiting, onTurn }: Props) {
  const texts = useGuideTexts();
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const { parts = [] } = opened.lab;
  const nextPart = parts[number];
  function renderButton(label: string, target: number, isPrimary = false) {
    if (parts.length <= 1) return null;
    const exists = parts[target - 1] !== undefined;
    // Use `aria-disabled`, because a `disabled` button would lose the focus on the first or last
    // part.
    return (
      <button
        type="button"
        className={isPrimary ? 'btn primary' : 'btn'}
        aria-disabled={!exists}
        onClick={() => exists && onTurn(target)}
      >
        {label}
      </button>
    );
  }
  function renderNext() {
    if (nextPart === undefined && isInTalk) return <ContinueButton isDue={!isWaiting} />;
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
