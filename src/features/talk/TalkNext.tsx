import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

/** The way on from a lab, a level or a guide. There is none outside a talk, or at its end. */
export function TalkNext() {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const hasNext = useOrreryState(({ view: { talk } }) => talk?.parts[talk.index + 1] !== undefined);
  if (!hasNext) return null;
  return (
    <button
      type="button"
      className="btn primary"
      data-talk-next
      onClick={() => moveInTalk(orrery, 1)}
    >
      {texts.continue}
    </button>
  );
}
