/** One question of a self-test, and after a choice its answer. */

import { useEffect, useRef } from 'react';
import { QuestionOptions } from '../../components/QuestionOptions';
import { useOrreryState } from '../../hooks/useOrrery';
import { useDigests } from '../catalog/useDigests';
import { getLabel } from './questions/questionBank';
import { RunLink } from './RunLink';
import { reviewTexts } from './reviewTexts';
import type { TestQuestion } from './selfTest';

interface Props {
  readonly question: TestQuestion;
  /** Null until the user chooses, and '' if they ask for the answer. */
  readonly choice: string | null;
  readonly onChoose: (choice: string) => void;
  readonly onContinue: (choice: string) => void;
}

export function TestQuestionView({ question, choice, onChoose, onContinue }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = reviewTexts[lang];
  const { prompt, listing, options, answer, reason, topic } = question;
  const lesson = useDigests().lessons.find(({ id }) => id === topic.lesson);
  const heading = useRef<HTMLHeadingElement>(null);
  const next = useRef<HTMLButtonElement>(null);
  // The focused button is disabled by a choice, and removed with its question.
  useEffect(() => (choice === null ? heading : next).current?.focus(), [choice]);
  return (
    <>
      <h2 className="test-prompt" ref={heading} tabIndex={-1}>
        {prompt[lang]}
      </h2>
      {listing !== undefined && (
        <pre lang="en" translate="no">
          {listing}
        </pre>
      )}
      <QuestionOptions
        className="test-options"
        options={options.map((option) => ({ label: getLabel(question, option)[lang] }))}
        marker="none"
        onChoose={(i) => onChoose(options[i] ?? '')}
        {...(choice !== null && {
          state: 'closed',
          chosen: options.indexOf(choice),
          answer: options.indexOf(answer),
        })}
      />
      <p role="status">
        {choice !== null && (
          <>
            <b>
              {choice === answer ? labels.correct : labels.answer(getLabel(question, answer)[lang])}
            </b>{' '}
            {reason?.[lang]} {(topic.rule ?? lesson?.takeaway)?.[lang].replaceAll('`', '')}
          </>
        )}
      </p>
      <div className="test-actions">
        {choice === null ? (
          <button type="button" className="btn" onClick={() => onChoose('')}>
            {labels.showAnswer}
          </button>
        ) : (
          <>
            <button
              type="button"
              className="btn primary"
              ref={next}
              onClick={() => onContinue(choice)}
            >
              {labels.nextQuestion}
            </button>
            <RunLink question={question}>{labels.openRun}</RunLink>
            <a className="link" href={`#/s/${topic.lesson}`}>
              {labels.openLesson}
            </a>
          </>
        )}
      </div>
    </>
  );
}
