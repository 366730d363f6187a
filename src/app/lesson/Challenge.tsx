import './end.css';
import { obstacleToActing } from '../../store/acting';
import { ownDeeds } from '../../store/store';
import { renderNarration } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { texts } from './lessonTexts';
import { Words } from './Sentence';

/** The task of a lesson's end, above Explore. Fetched apart: only who comes from there needs it. */
export default function Challenge() {
  const lang = useOrreryState(({ view }) => view.lang);
  const task = useOrreryState(({ run }) => run?.input.scenario.closing?.challenge);
  const deeds = useOrreryState(({ run }) => run?.input.scenario.closing?.deeds);
  const canAct = useOrreryState(obstacleToActing) === 'none';
  const facts = useOrreryState(({ run }) => run?.lesson.closing) ?? {};
  const { session, store } = useOrrery();
  // A deed shows nothing until time goes on.
  const isHeld = useOrreryState(
    (state) => state.playback.state === 'paused' && ownDeeds(state).length > 0,
  );
  if (task === undefined) return null;
  async function attempt({
    at,
    actions,
    after = 0,
    rests,
  }: NonNullable<typeof deeds>[number]): Promise<void> {
    if (at !== null) {
      session.step({ at });
      await session.settled();
    }
    await session.act(actions);
    // Behind an event a deed is a microsecond later than the cursor was, and its rule waits for the deed's time.
    const shownAt = (store.getState().run?.input.actions.at(-1)?.at ?? 0) + after;
    if (rests) session.playTo(shownAt);
    else session.play();
  }
  return (
    <p className="challenge" role="status" lang={lang}>
      <strong>{texts[lang].tryIt}</strong>{' '}
      <Words segments={renderNarration(task[lang], facts, lang)} lang={lang} />
      {deeds?.map((deed) => (
        <button
          key={deed.label.en}
          type="button"
          className="btn deed"
          disabled={!canAct && deed.at === null}
          onClick={() => void attempt(deed)}
        >
          {deed.label[lang]}
        </button>
      ))}
      <span className={isHeld ? 'go-on' : 'go-on unneeded'}>
        {texts[lang].paused}{' '}
        <button type="button" className="btn primary" onClick={() => session.play()}>
          {texts[lang].goOn}
        </button>
      </span>
    </p>
  );
}
