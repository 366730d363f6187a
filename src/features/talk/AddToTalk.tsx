import { useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { formatRunTime } from '../../player/narration';
import { MAX_TALK_PARTS } from '../../protocols/talk';
import { TALK_PAGE } from '../../store/appLocation';
import { getPresentTime } from '../../store/steps';
import { createMomentPart, useTalkDraft } from './talkDraft';
import { useTalkTexts } from './talkTexts';

/** A menu item that appends the moment on screen to the draft, and then leads to the draft. */
export default function AddToTalk() {
  const { store, session, address } = useOrrery();
  const texts = useTalkTexts();
  const [talk, save] = useTalkDraft();
  const [addedAt, setAddedAt] = useState<number | 'failed' | null>(null);
  const isAdded = useOrreryState(({ instant }) => instant.at === addedAt);
  async function add(): Promise<void> {
    await address.waitUntilOpened();
    await session.waitUntilSettled();
    // A command whose steps are still playing is saved with its result.
    await session.waitForEdits();
    const present = getPresentTime(store.getState());
    if (present > store.getState().instant.at) session.look({ at: present });
    const link = await address.getMomentLink();
    const { run, view, instant } = store.getState();
    const title = `${run?.input.scenario.title[view.lang]}, ${formatRunTime(instant.at)}`;
    save({ ...talk, parts: [...talk.parts, await createMomentPart(link, title)] });
    setAddedAt(instant.at);
  }
  return (
    <button
      type="button"
      aria-live="polite"
      disabled={!isAdded && talk.parts.length >= MAX_TALK_PARTS}
      onClick={() =>
        isAdded ? location.assign(TALK_PAGE.link) : add().catch(() => setAddedAt('failed'))
      }
    >
      {isAdded ? texts.added : addedAt === 'failed' ? texts.addFailed : texts.addToTalk}
    </button>
  );
}
