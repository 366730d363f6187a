/** The self-test of a chapter or of the whole course, and then its score. */

import './selfTest.css';
import { useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { useOrreryState } from '../../hooks/useOrrery';
import { COURSE_SLUG } from '../catalog/lessonPath';
import { ReviewLinks } from '../lesson/ReviewLinks';
import { useTestHistory } from '../saved-work/testHistory';
import { ReviewBar, useChapter } from './ReviewBar';
import { RunLink } from './RunLink';
import { reviewTexts } from './reviewTexts';
import {
  createSelfTest,
  getCurrentQuestion,
  listWeakChapters,
  recordChoice,
  type SelfTest,
  type TestQuestion,
  updateMissed,
} from './selfTest';
import { TestQuestionView } from './TestQuestionView';

interface OpenTest {
  readonly test: SelfTest;
  readonly choice: string | null;
}

/** Tests by chapter. They outlast the page, so that the user can look at a run and come back. */
const testStore = createStore<Readonly<Record<string, OpenTest>>>()(() => ({}));

export default function SelfTestPage() {
  const chapter = useChapter();
  const slug = chapter?.slug ?? COURSE_SLUG;
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = reviewTexts[lang];
  const [{ missed, latest }, writeHistory] = useTestHistory();
  const open = useStore(testStore)[slug];
  const show = (test: SelfTest, choice: string | null = null) =>
    testStore.setState({ [slug]: { test, choice } });

  function start(): void {
    const test = createSelfTest(chapter, missed, latest[slug] ?? [], Math.random);
    show(test);
    writeHistory({ missed, latest: { ...latest, [slug]: test.map(({ id }) => id) } });
  }
  useEffect(() => {
    if (testStore.getState()[slug] === undefined) start();
  });

  if (open === undefined) return null;
  const { test } = open;
  const question = getCurrentQuestion(test);
  const getClass = (other: TestQuestion) =>
    other === question ? 'now' : other.misses > 0 ? 'missed' : other.isSolved ? 'solved' : '';
  const solved = test.filter(({ isSolved }) => isSolved).length;
  return (
    <div className="page home review-page">
      <ReviewBar />
      <main id="stage" tabIndex={-1} className="self-test">
        <p className="test-name">
          {chapter ? `${labels.selfTest}: ${chapter.name[lang]}` : labels.courseTest}
        </p>
        <div className="test-track" role="img" aria-label={labels.track(solved, test.length)}>
          {question !== null && (
            <span>
              {question.misses > 0
                ? labels.repeatedQuestion
                : labels.question(test.indexOf(question) + 1, test.length)}
            </span>
          )}
          {test.map((other) => (
            <i key={other.id} className={getClass(other)} />
          ))}
        </div>
        {question === null ? (
          <>
            <Score test={test} isCourse={chapter === null} />
            <div className="test-actions">
              <button type="button" className="btn primary" onClick={start}>
                {labels.restart}
              </button>
              {chapter && (
                <a className="link" href={`#/review/${slug}`}>
                  {labels.summary}
                </a>
              )}
            </div>
          </>
        ) : (
          <TestQuestionView
            key={question.id}
            question={question}
            choice={open.choice}
            onChoose={(choice) => {
              show(test, choice);
              writeHistory({ missed: updateMissed(missed, question, choice), latest });
            }}
            onContinue={(choice) => show(recordChoice(test, choice, Math.random))}
          />
        )}
      </main>
    </div>
  );
}

function Score({ test, isCourse }: { readonly test: SelfTest; readonly isCourse: boolean }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = reviewTexts[lang];
  const heading = useRef<HTMLHeadingElement>(null);
  // The focused button was removed with the last question.
  useEffect(() => heading.current?.focus(), []);
  const missed = test.filter(({ misses }) => misses > 0);
  return (
    <>
      <h2 ref={heading} tabIndex={-1}>
        {labels.score(test.length - missed.length, test.length)}
      </h2>
      {isCourse && missed.length > 0 && (
        <>
          <p>{labels.weakChapters}</p>
          <ul aria-label={labels.weakChapters}>
            {listWeakChapters(test).map(({ chapter, correct, count }) => (
              <li key={chapter.slug} className="test-chapter">
                <b>{chapter.name[lang]}</b> {labels.question(correct, count)}
                <ReviewLinks slug={chapter.slug} />
              </li>
            ))}
          </ul>
        </>
      )}
      <p>{missed.length === 0 ? labels.noneMissed : labels.someMissed}</p>
      <ul>
        {missed.map((question) => (
          <li key={question.id}>
            <p>{question.prompt[lang]}</p>
            <div className="test-actions">
              <RunLink question={question}>{labels.openRun}</RunLink>
              <a className="link" href={`#/s/${question.topic.lesson}`}>
                {labels.openLesson}
              </a>
            </div>
          </li>
        ))}
      </ul>
    </>
  );
}
