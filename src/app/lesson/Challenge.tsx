import './end.css';
import { useEffect, useRef } from 'react';
import { obstacleToActing } from '../../store/acting';
import { ownDeeds } from '../../store/store';
import { renderNarration } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { ruleAt } from '../acting/branchTexts';
import { AskButton } from './AskButton';
import { useNextLesson } from './LessonPage';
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
  const hasActed = useOrreryState((state) => ownDeeds(state).length > 0);
  // A deed shows nothing until time goes on.
  const isHeld = useOrreryState(
    ({ playback, run, instant }) =>
      hasActed && playback.state === 'paused' && !(run && ruleAt(run.input, instant.at)),
  );
  const bar = useRef<HTMLParagraphElement>(null);
  // Whoever came by the keyboard would find it behind a dozen stops.
  useEffect(() => bar.current?.focus({ preventScroll: true }), []);
  if (task === undefined) return null;
  async function attempt({
    at,
    actions,
    after = 0,
    rests,
  }: NonNullable<typeof deeds>[number]): Promise<void> {
    if (at !== null) {
      // What another button did in the same instant would else be done as well.
      if ((ownDeeds(store.getState())[0]?.at ?? -1) >= at) await session.leaveOwnRun();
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
    <p className="challenge" role="status" lang={lang} ref={bar} tabIndex={-1}>
      <strong>{texts[lang].tryIt}</strong>{' '}
      <Words segments={renderNarration(task[lang], facts, lang)} lang={lang} />
      {deeds?.map((deed, i) => (
        <button
          key={deed.label.en}
          type="button"
          className="btn deed"
          // Behind a deed that goes to its own instant, one without is the next move.
          disabled={deed.at === null && (!canAct || (!hasActed && deeds[i - 1]?.at != null))}
          onClick={() => void attempt(deed)}
        >
          {deed.label[lang]}
        </button>
      ))}
      <AskButton className="btn deed" />
      <span className={isHeld ? 'go-on' : 'go-on unneeded'}>
        {texts[lang].paused}{' '}
        <button type="button" className="btn primary" onClick={() => session.play()}>
          {texts[lang].goOn}
        </button>
      </span>
    </p>
  );
}

/** The way on, once a task has shown its result. */
export function NextLesson() {
  const lang = useOrreryState(({ view }) => view.lang);
  const next = useNextLesson();
  return (
    next !== null && (
      <a className="btn primary" href={`#/s/${next.id}`}>
        {texts[lang].nextLesson}
      </a>
    )
  );
}
