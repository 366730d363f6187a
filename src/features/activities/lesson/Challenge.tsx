import './summary.css';
import { useEffect, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { isAttempt } from '../../../scenario/run/attempts';
import { getActionObstacle } from '../../../store/actionSelectors';
import { getUserActions } from '../../../store/store';
import { renderNarration } from '../../../worker/lessons/narration';
import { findFinishedButton } from '../../tools/actions/branchTexts';
import { playChallengeButton } from './challengeButton';
import { LessonFindButton } from './LessonFindButton';
import { useNextLesson } from './LessonPage';
import { lessonTexts } from './lessonTexts';
import { InlineNarration } from './Sentence';
import TaskLink from './TaskLink';

/** Shows the challenge from a lesson's summary above Explore. Loaded on demand. */
export default function Challenge() {
  const lang = useOrreryState(({ view }) => view.lang);
  const challenge = useOrreryState(({ run }) => run?.input.scenario.summary?.challenge);
  const buttons = useOrreryState(({ run }) => run?.input.scenario.summary?.actions);
  const task = useOrreryState(({ run }) => run?.input.scenario.summary?.task);
  const canAct = useOrreryState(getActionObstacle) === 'none';
  const facts = useOrreryState(({ run }) => run?.lesson.summary) ?? {};
  const orrery = useOrrery();
  const hasActed = useOrreryState((state) => getUserActions(state).length > 0);
  // An action has no visible effect until time advances.
  const needsResume = useOrreryState(
    ({ playback, run, instant }) =>
      hasActed &&
      playback.state === 'paused' &&
      !(run && findFinishedButton(run.input, instant.at)),
  );
  const bar = useRef<HTMLParagraphElement>(null);
  // Focus the bar, which would otherwise be a dozen Tab stops away.
  useEffect(() => bar.current?.focus({ preventScroll: true }), []);
  if (challenge === undefined && !buttons?.some(isAttempt))
    return (
      task && (
        <p className="challenge" lang={lang} ref={bar} tabIndex={-1}>
          <strong>{lessonTexts[lang].tryIt}</strong> <TaskLink document={task.document} />
          <LessonFindButton className="btn challenge-action" />
        </p>
      )
    );
  return (
    <p className="challenge" role="status" lang={lang} ref={bar} tabIndex={-1}>
      <strong>{lessonTexts[lang].tryIt}</strong>{' '}
      {challenge && (
        <InlineNarration segments={renderNarration(challenge[lang], facts, lang)} lang={lang} />
      )}
      {buttons?.map((button, i) => (
        <button
          key={button.label.en}
          type="button"
          className="btn challenge-action"
          // A button without a time that follows a timed one is a follow-up, so it needs an earlier
          // action.
          disabled={button.at === null && (!canAct || (!hasActed && buttons[i - 1]?.at != null))}
          onClick={() => void playChallengeButton(orrery, button)}
        >
          {button.label[lang]}
        </button>
      ))}
      <LessonFindButton className="btn challenge-action" />
      <span className={needsResume ? 'challenge-resume' : 'challenge-resume invisible'}>
        {lessonTexts[lang].paused}{' '}
        <button type="button" className="btn primary" onClick={() => orrery.session.play()}>
          {lessonTexts[lang].play}
        </button>
      </span>
    </p>
  );
}

/** A link to the next lesson, shown once a challenge has shown its result. */
export function NextLesson() {
  const lang = useOrreryState(({ view }) => view.lang);
  const next = useNextLesson();
  return (
    next !== null && (
      <a className="btn primary" href={`#/s/${next.id}`}>
        {lessonTexts[lang].nextLesson}
      </a>
    )
  );
}
