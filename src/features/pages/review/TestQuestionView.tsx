/** One question of a test or a review, and after a choice its answer. */

import { useEffect, useRef, useState } from 'react';
import { QuestionOptions } from '../../../components/QuestionOptions';
import { hasAnswerPicture } from '../../../content/questions/answerPictures';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { LocalizedText } from '../../../i18n/text';
import type { Card } from '../../activities/self-test/round';
import { CardAnswer, CardLinks, CardListing, CardText } from './CardParts';
import type { OpenRound } from './openRounds';
import { reviewTexts } from './reviewTexts';

const AnswerPicture = lazyComponent(() => import('./AnswerPicture'));
const NewCasePicture = lazyComponent(() => import('./NewCasePicture'));
const StepPicture = lazyComponent(() => import('./StepPicture'));

/** Fits a phone's column. selfTest.css reserves the room. */
const PICTURE_SIZE = { width: 358, height: 340 };

interface Props {
  readonly card: Card;
  readonly choice: OpenRound['choice'];
  readonly onChoose: (choice: number) => void;
  readonly onContinue: () => void;
}

export function TestQuestionView({ card, choice, onChoose, onContinue }: Props) {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = reviewTexts[lang];
  const { prompt, options, scene, question, newCase } = card;
  const [outcome, setOutcome] = useState<LocalizedText>();
  const [reason = outcome, rule] = card.reasons;
  const answer = options.findIndex(({ isRight }) => isRight);
  const objection = options[choice ?? -1]?.because;
  const start = useRef<HTMLHeadingElement>(null);
  const next = useRef<HTMLButtonElement>(null);
  // The focused button is disabled by a choice, and removed with its question.
  useEffect(() => {
    const target = (choice === null ? start : next).current;
    target?.focus({ preventScroll: true });
    target?.scrollIntoView({ block: 'nearest' });
  }, [choice]);
  return (
    <>
      {scene && (
        <div className="test-scene">
          <div className="test-context" ref={start} tabIndex={-1}>
            {scene.context.map((text) => (
              <p key={text.en}>
                <CardText text={text} />
              </p>
            ))}
          </div>
          <div className="test-picture" inert>
            <StepPicture
              lesson={scene.lesson}
              edition={scene.edition}
              step={scene.index}
              size={PICTURE_SIZE}
            />
          </div>
        </div>
      )}
      <div className="test-question">
        <h2 className="test-prompt" ref={scene ? null : start} tabIndex={-1}>
          <CardText text={prompt} />
        </h2>
        <CardListing card={card} />
        <QuestionOptions
          className="test-options"
          options={options.map(({ label }) => ({ label: <CardText text={label} /> }))}
          marker="none"
          onChoose={onChoose}
          {...(choice !== null && { state: 'closed', chosen: choice, answer })}
        />
      </div>
      {question && hasAnswerPicture(question) && (
        <div className="test-run" data-answered={choice !== null}>
          <AnswerPicture question={question} isAnswered={choice !== null} />
        </div>
      )}
      {newCase && (
        <div className="test-run" inert>
          <NewCasePicture newCase={newCase} isAnswered={choice !== null} onExplained={setOutcome} />
        </div>
      )}
      <p role="status">
        {choice !== null && (
          <>
            {choice === answer ? <b>{labels.correct}</b> : <CardAnswer card={card} />}{' '}
            {objection && <CardText text={objection} />} {reason && <CardText text={reason} />}
          </>
        )}
      </p>
      {choice !== null && rule && <p className="test-note">{rule[lang]}</p>}
      <div className="test-actions">
        {choice === null ? (
          <button key="answer" type="button" className="btn" onClick={() => onChoose(-1)}>
            {labels.showAnswer}
          </button>
        ) : (
          <button key="next" type="button" className="btn primary" ref={next} onClick={onContinue}>
            {labels.nextQuestion}
          </button>
        )}
        <CardLinks card={card} hasRunLink={choice !== null} />
      </div>
    </>
  );
}
