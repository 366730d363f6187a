/**
 * A slide of the introductory talk ("The first hour"): a situation, a multiple-choice question
 * about it, and after the answer what comes next.
 */

import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { CodeText } from '../../components/LabText';
import { QuestionOptions } from '../../components/QuestionOptions';
import { type CommandFinder, findLessonCommand, useKeyboard } from '../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { type ClickHandler, scrollOnward, useLabClicks } from './clicks';
import { SlideCluster } from './SlideCluster';
import { SlideFrame } from './SlideFrame';
import type { Slide } from './story/slides';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';
import { useClassPoll } from './useClassPoll';
import { useTalkAnswer } from './useTalkAnswer';

interface Props {
  readonly id: string;
  readonly slide: Slide;
  /** Whether the page's link ends in `/answer`, which opens the slide with its answer shown. */
  readonly isAnswered: boolean;
}

const findSlideCommand: CommandFinder<'votes' | 'next'> = (keystroke, allowsCharacters) => {
  const command = findLessonCommand(keystroke, allowsCharacters);
  const applies = command === 'votes' || (command === 'next' && keystroke.key === 'ArrowRight');
  return applies ? command : null;
};

export function SlidePage({ id, slide, isAnswered: isLinkAnswered }: Props) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const { lang, talk, letterKeys } = useOrreryState(({ view }) => view);
  const recordAnswer = useTalkAnswer();
  /** Null until the answer is shown. `chosen` is null if it was shown without a choice. */
  const [answer, setAnswer] = useState<{ readonly chosen: number | null } | null>(
    isLinkAnswered ? { chosen: null } : null,
  );
  // In a window that follows the presenter, the answer is shown and hidden by a change of link.
  useEffect(() => {
    setAnswer((given) => (isLinkAnswered ? (given ?? { chosen: null }) : null));
  }, [isLinkAnswered]);
  const isAnswered = answer !== null;
  const { options } = slide;
  const rightIndex = options.findIndex(({ isRight }) => isRight);
  // An empty id closes the class's poll.
  const poll = useMemo(
    () => ({
      id: isAnswered ? '' : `slide/0/${id}`,
      link: `#/talk/slide/${id}${isAnswered ? '/answer' : ''}`,
      question: slide.question[lang],
      options: options.map(({ text }) => text[lang]),
      answer: rightIndex,
      reasons: options.map(({ because }) => toPlainText(because[lang])),
    }),
    [id, slide, options, rightIndex, lang, isAnswered],
  );
  const { ballot, showVotes, findClassChoice } = useClassPoll(orrery.store, poll);
  const chosen = answer?.chosen ?? ballot?.chosen ?? null;

  function choose(index: number): void {
    const option = options[index];
    const rightOption = options[rightIndex];
    if (option === undefined || rightOption === undefined) return;
    // On a phone that follows the class, a choice is a vote, and the presenter shows the answer.
    if (ballot !== null) {
      ballot.vote(index);
      return;
    }
    setAnswer({ chosen: index });
    recordAnswer({
      id: 'question',
      question: slide.question[lang],
      chosen: option.text[lang],
      correct: `${rightOption.text[lang]} — ${toPlainText(rightOption.because[lang])}`,
      isRight: option === rightOption,
    });
  }
  const next = () => (isAnswered ? moveInTalk(orrery, 1) : setAnswer({ chosen: null }));
  useKeyboard(
    findSlideCommand,
    (command) => {
      if (command === 'votes') showVotes?.();
      else if (ballot === null) next();
    },
    letterKeys,
  );

  const resultRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isAnswered) resultRef.current?.scrollIntoView({ block: 'nearest' });
  }, [isAnswered]);
  // A presenter's clicker scrolls to the end of the text, shows the answer, and then moves on.
  const onClick = useCallback<ClickHandler>(
    async (direction) => {
      if (direction < 0) {
        setAnswer(null);
        return isAnswered;
      }
      if (scrollTowardEnd(resultRef.current)) return true;
      if (isAnswered) return false;
      setAnswer({ chosen: findClassChoice() });
      return true;
    },
    [isAnswered, findClassChoice],
  );
  useLabClicks(orrery.store, onClick);

  const buttons = talk !== null && (
    <>
      <button
        type="button"
        className="btn"
        disabled={talk.index === 0}
        onClick={() => moveInTalk(orrery, -1)}
      >
        {texts.back}
      </button>
      <button
        type="button"
        className={isAnswered ? 'btn primary' : 'btn'}
        data-talk-next={isAnswered || undefined}
        disabled={isAnswered && talk.index === talk.parts.length - 1}
        onClick={next}
      >
        {isAnswered ? texts.continue : texts.showAnswer}
      </button>
    </>
  );
  return (
    <SlideFrame id={id} title={slide.title[lang]} className="slide" buttons={buttons}>
      <SlideCluster
        cluster={slide.cluster}
        stressed={isAnswered ? slide.stressedComponent : undefined}
      />
      <div className="slide-story">
        <h2>{slide.title[lang]}</h2>
        {slide.text[lang].split('\n\n').map((paragraph) => (
          <p key={paragraph}>
            <SlideText text={paragraph} />
          </p>
        ))}
      </div>
      <div className="slide-question" data-answered={isAnswered}>
        <QuestionOptions
          className="slide-choices"
          legend={slide.question[lang]}
          options={options.map(({ text }) => ({ label: text[lang] }))}
          chosen={chosen}
          answer={isAnswered ? rightIndex : undefined}
          state={isAnswered ? 'locked' : 'open'}
          hasKeys
          onChoose={choose}
        />
        <div ref={resultRef} className="slide-result" role="status">
          {isAnswered && (
            <>
              {chosen !== null && chosen !== rightIndex && (
                <p data-verdict="wrong">
                  <b>{texts.wrong}</b> <SlideText text={options[chosen]?.because[lang] ?? ''} />
                </p>
              )}
              <p data-verdict="right">
                <b>
                  {chosen === rightIndex ? (
                    texts.right
                  ) : (
                    <>
                      <span aria-hidden="true">✓</span>
                      <span className="sr-only">
                        {texts.answer} {options[rightIndex]?.text[lang]}
                      </span>
                    </>
                  )}
                </b>{' '}
                <SlideText text={options[rightIndex]?.because[lang] ?? ''} />
              </p>
              <p className="slide-next">
                <SlideText text={slide.next[lang]} />
              </p>
            </>
          )}
        </div>
      </div>
    </SlideFrame>
  );
}

const ROUNDING_PIXELS = 1;

/** Scrolls the slide if `lastElement` ends below its edge. Returns whether it has scrolled. */
function scrollTowardEnd(lastElement: Element | null): boolean {
  const pane = lastElement?.closest('main');
  if (!lastElement || !pane) return false;
  const overflow = lastElement.getBoundingClientRect().bottom - pane.getBoundingClientRect().bottom;
  return overflow > ROUNDING_PIXELS && scrollOnward(pane);
}

/** Renders a slide's text. Terms between asterisks, the odd pieces of the split, become `<dfn>`. */
function SlideText({ text }: { readonly text: string }) {
  return text.split('*').map((piece, i) =>
    // biome-ignore lint/suspicious/noArrayIndexKey: the pieces are never reordered
    i % 2 === 1 ? <dfn key={i}>{piece}</dfn> : <CodeText key={i} text={piece} />,
  );
}

function toPlainText(text: string): string {
  return text.replaceAll('*', '');
}
