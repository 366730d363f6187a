/** The Back and Next buttons below a guide's text, which move between its parts (pages). */

import { useOrreryState, usePageStore } from '../../../hooks/useOrrery';
import { requestActivityExit } from '../../../store/actions/activity';
import type { OpenedLab } from '../../session/saved-work/openLab';
import { ActivityBar } from '../../tools/activity/ActivityBar';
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
  readonly onMoveToPart: (part: number) => void;
}

export function PartButtons({ opened, number, hasLinks, isWaiting, onMoveToPart }: Props) {
  const texts = useGuideTexts();
  const page = usePageStore();
  const talk = useOrreryState(({ view }) => view.talk);
  const { parts = [] } = opened.lab;
  const nextPart = parts[number];
  const nextLabel = nextPart?.chapter ? texts.nextChapter : texts.next;
  if (talk !== null)
    return (
      <ActivityBar
        back={{
          label: texts.back,
          isDisabled: number === 1 && talk.index === 0,
          onPress: () => (number > 1 ? onMoveToPart(number - 1) : requestActivityExit(page, -1)),
        }}
        forward={{
          label: nextLabel,
          isPrimary: !isWaiting,
          isDisabled: !nextPart && talk.index === talk.parts.length - 1,
          onPress: () => (nextPart ? onMoveToPart(number + 1) : requestActivityExit(page, 1)),
          attributes: { 'data-talk-next': !nextPart || undefined },
        }}
      />
    );
  function renderButton(label: string, target: number) {
    if (parts.length <= 1) return null;
    const exists = parts[target - 1] !== undefined;
    // Use `aria-disabled`, because a `disabled` button would lose the focus on the first or last
    // part.
    return (
      <button
        type="button"
        className="btn"
        aria-disabled={!exists}
        onClick={() => exists && onMoveToPart(target)}
      >
        {label}
      </button>
    );
  }
  function renderNext() {
    if (nextPart === undefined && hasLinks) return <NextGuide id={opened.scenario.id} />;
    return renderButton(nextLabel, number + 1);
  }
  return (
    <>
      {renderButton(texts.back, number - 1)}
      {renderNext()}
    </>
  );
}
