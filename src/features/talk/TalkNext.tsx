import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

/** The way on from a lab, a level or a guide. There is none outside a talk, or at its end. */
export function TalkNext({ isPrimary = true }: { readonly isPrimary?: boolean }) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const hasNext = useOrreryState(({ view: { talk } }) => talk?.parts[talk.index + 1] !== undefined);
  if (!hasNext) return null;
  return (
    <button
      type="button"
      className={isPrimary ? 'btn primary' : 'quiet'}
      data-talk-next={isPrimary || undefined}
      onClick={() => moveInTalk(orrery, 1)}
    >
      {isPrimary ? texts.continue : texts.skip}
    </button>
  );
}
