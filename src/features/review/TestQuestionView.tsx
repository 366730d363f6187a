/** One question of a self-test, shown by the lesson player. */

import { useEffect, useMemo, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { LocalizedText } from '../../i18n/text';
import { DigestsFailure } from '../home/DigestsFailure';
import type { Chapter } from '../home/lessonPath';
import { LessonFrame } from '../lesson/LessonPage';
import { LessonContext, useLessonContext, useLessonPlaybackState } from '../lesson/lessonContext';
import { lessonTexts } from '../lesson/lessonTexts';
import { Header } from '../workspace/Header';
import { reviewTexts } from './reviewTexts';
import { getSeed, type SelfTest, type TestQuestion, type Verdict } from './selfTest';
import { createTestNavigation } from './testNavigation';
import { useLessonRun } from './useLessonRun';

interface Props {
  readonly chapter: Chapter;
  /** The title of the question's lesson. */
  readonly title: LocalizedText;
  readonly test: SelfTest;
  readonly question: TestQuestion;
  readonly onVerdict: (verdict: Verdict) => void;
}

export function TestQuestionView(props: Props) {
  const { test, question } = props;
  const { store, session } = useOrrery();
  const questionStep = question.step;
  const { playback, hasFailed, retry } = useLessonRun({
    lesson: question.lesson,
    seed: getSeed(test, question),
    questionStep,
  });
  const onVerdict = useRef(props.onVerdict);
  onVerdict.current = props.onVerdict;
  const context = useMemo(
    () =>
      playback && {
        lessonPlayback: playback,
        lessonNavigation: createTestNavigation(
          { store, session },
          playback,
          questionStep,
          (verdict) => onVerdict.current(verdict),
        ),
      },
    [store, session, playback, questionStep],
  );
  useEffect(() => playback?.showStep(questionStep, 'playing'), [playback, questionStep]);
  const bar = <TestBar {...props} />;
  if (context === null)
    return (
      <div className="lesson-page" aria-busy={!hasFailed}>
        {bar}
        <div className="step-text">{hasFailed && <DigestsFailure retry={retry} />}</div>
        <main id="stage" tabIndex={-1} className="lesson-figure" />
        <footer className="control">
          <TestTrack {...props} />
        </footer>
      </div>
    );
  const controls = (
    <footer className="control">
      <TestTrack {...props} />
      <TestButtons {...props} />
    </footer>
  );
  return (
    <LessonContext value={context}>
      <LessonFrame next={null} test={{ bar, controls }} />
    </LessonContext>
  );
}

function TestBar({ chapter, title, question }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = reviewTexts[lang];
  return (
    <Header
      back={{ href: `#/review/${chapter.slug}`, text: labels.summary }}
      share={null}
      title={
        <>
          {question.misses > 0 ? labels.askedAgain : labels.selfTest}{' '}
          <span className="other">{title[lang]}</span>
        </>
      }
    />
  );
}

function TestTrack({ test: { questions }, question }: Props) {
  const labels = reviewTexts[useOrreryState(({ view }) => view.lang)];
  const solved = questions.filter(({ isSolved }) => isSolved).length;
  const getClass = (other: TestQuestion) =>
    other === question ? 'now' : other.isSolved ? 'solved' : other.misses > 0 ? 'missed' : '';
  return (
    <>
      <span className="place">
        {labels.question(questions.indexOf(question) + 1, questions.length)}
      </span>
      <div className="test-track" role="img" aria-label={labels.track(solved, questions.length)}>
        {questions.map((other) => (
          <i key={`${other.lesson} ${other.step}`} className={getClass(other)} />
        ))}
      </div>
    </>
  );
}

function TestButtons({ question }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = { ...lessonTexts[lang], ...reviewTexts[lang] };
  const { lessonNavigation, lessonPlayback } = useLessonContext();
  const step = useLessonPlaybackState((playback) => playback.step);
  const state = useLessonPlaybackState((playback) => playback.state);
  const isAnswered = step > question.step;
  const isOpen = step === question.step && state === 'over';
  return (
    <div className="steps test-steps">
      <button
        type="button"
        className="btn back"
        disabled={step <= 0 || isAnswered}
        onClick={lessonNavigation.back}
      >
        {labels.earlierStep}
      </button>
      <button type="button" className="btn again" onClick={lessonPlayback.replay}>
        <span className="long">{labels.replay}</span>
        <span className="short">{labels.replayShort}</span>
      </button>
      <button
        type="button"
        className={state === 'over' && !isOpen ? 'btn next primary' : 'btn next'}
        disabled={state === 'coming'}
        onClick={lessonNavigation.next}
      >
        {state === 'coming'
          ? labels.computing
          : isOpen
            ? labels.showMe
            : isAnswered
              ? labels.nextQuestion
              : labels.next}
      </button>
    </div>
  );
}
