/** The test of a chapter or of the whole course, or the review of missed questions. */

import './selfTest.css';
import { useEffectEvent, useLayoutEffect } from 'react';
import { ignoreRepeatedClick } from '../../../components/ignoreRepeatedClick';
import { hasAnswerPicture } from '../../../content/questions/answerPictures';
import { useOrreryState } from '../../../hooks/useOrrery';
import { type Card, getCurrentCard } from '../../activities/self-test/round';
import { listStudiedLessons } from '../../activities/self-test/selfTest';
import { REVIEW_SLUG } from '../../session/saved-work/testHistory';
import {
  canResume,
  choose,
  showNextCard,
  startReview,
  startTest,
  useOpenRound,
} from './openRounds';
import { ReviewBar, useChapter } from './ReviewBar';
import { ReviewResult, TestResult } from './RoundResult';
import { reviewTexts } from './reviewTexts';
import { TestQuestionView } from './TestQuestionView';

export default function SelfTestPage() {
  const chapter = useChapter();
  const slug = useOrreryState(({ place }) => (place.page === 'self-test' ? place.chapter : ''));
  const lang = useOrreryState(({ view }) => view.lang);
  const progress = useOrreryState(({ lessonProgress }) => lessonProgress);
  const labels = reviewTexts[lang];
  const open = useOpenRound(slug);
  const start = () => (slug === REVIEW_SLUG ? startReview() : startTest(slug, progress));
  const onArrival = useEffectEvent(start);
  useLayoutEffect(() => {
    if (slug !== '' && !canResume(slug)) onArrival();
  }, [slug]);

  if (open === undefined) return null;
  const { round, review } = open;
  const card = getCurrentCard(round);
  const getClass = (other: Card) =>
    other === card ? 'now' : other.misses > 0 ? 'missed' : other.isSolved ? 'solved' : '';
  const solved = round.filter(({ isSolved }) => isSolved).length;
  const testName = chapter ? `${labels.selfTest}: ${chapter.name[lang]}` : labels.courseTest;
  const isFirst = card === round[0] && card?.misses === 0;
  const cardKind =
    card?.newCase || (card?.question && hasAnswerPicture(card.question)) ? 'run' : 'plain';
  return (
    <div className="page home review-page">
      <ReviewBar />
      <main
        id="stage"
        tabIndex={-1}
        className="self-test"
        data-card={card && cardKind}
        onClickCapture={ignoreRepeatedClick}
      >
        <div className="test-head">
          <p className="test-name">{review ? labels.review : testName}</p>
          {round.length > 0 && (
            <div className="test-track" role="img" aria-label={labels.track(solved, round.length)}>
              {card !== null && (
                <span>
                  {card.misses > 0
                    ? labels.repeatedQuestion
                    : labels.question(round.indexOf(card) + 1, round.length)}
                </span>
              )}
              {round.map((other) => (
                <i key={other.id} className={getClass(other)} />
              ))}
            </div>
          )}
        </div>
        {isFirst && review?.isPractice && <p className="test-note">{labels.practiceNote}</p>}
        {isFirst && chapter && listStudiedLessons(chapter, progress).length === 0 && (
          <p className="test-note">{labels.unstudiedNote}</p>
        )}
        {card !== null ? (
          <TestQuestionView
            key={card.id}
            card={card}
            choice={open.choice}
            onChoose={(choice) => choose(slug, choice)}
            onContinue={() => showNextCard(slug)}
          />
        ) : review ? (
          <ReviewResult round={round} removed={review.removed} onRestart={start} />
        ) : (
          <TestResult round={round} onRestart={start} />
        )}
      </main>
    </div>
  );
}
