/**
 * A slide of the introductory talk ("The first hour"): a situation, a multiple-choice question
 * about it, and after the answer what comes next.
 */

import { useEffect, useRef, useState } from 'react';
import { CodeText } from '../../components/LabText';
import { QuestionOptions } from '../../components/QuestionOptions';
import { type CommandFinder, findLessonCommand, useKeyboard } from '../../hooks/keymap';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { Lang } from '../../i18n/text';
import { type Answer, formatPosition, TALK_RULES } from '../../store/activity';
import { scrollOnward } from '../activity/clickerSteps';
import { findClassChoice, useBallot } from '../activity/poll';
import { useActivity } from '../activity/useActivity';
import { SlideCluster } from './SlideCluster';
import { SlideFrame } from './SlideFrame';
import type { Slide } from './story/slides';
import { moveInTalk } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

interface Props {
  readonly id: string;
  readonly slide: Slide;
  /** Whether the page's link ends in `/answer`, which opens the slide with its answer shown. */
  readonly isAnswered: boolean;
}

const findNextKey: CommandFinder<'next'> = (keystroke, allowsCharacters) =>
  keystroke.key === 'ArrowRight' && findLessonCommand(keystroke, allowsCharacters) === 'next'
    ? 'next'
    : null;

export function SlidePage({ id, slide, isAnswered: isLinkAnswered }: Props) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const { lang, talk, letterKeys } = useOrreryState(({ view }) => view);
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
  const ballot = useBallot(TALK_RULES);
  const chosen = answer?.chosen ?? ballot?.chosen ?? null;
  // On a phone that follows the class, a choice is a vote, and the presenter shows the answer.
  const choose = ballot?.vote ?? ((option: number) => setAnswer({ chosen: option }));
  const next = () => (isAnswered ? moveInTalk(orrery, 1) : setAnswer({ chosen: null }));
  useKeyboard(findNextKey, () => ballot === null && next(), letterKeys);

  const resultRef = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isAnswered) resultRef.current?.scrollIntoView({ block: 'nearest' });
  }, [isAnswered]);
  const question = {
    text: slide.question[lang],
    options: options.map(({ text }) => text[lang]),
    answer: rightIndex,
    reasons: options.map(({ because }) => toPlainText(because[lang])),
  };
  useActivity({
    kind: 'slide',
    id,
    rules: TALK_RULES,
    position: formatPosition('slide', 0, id),
    question: isAnswered ? null : question,
    answers: listAnswers(slide, answer?.chosen ?? null, lang),
    save: async () => ({
      route: { kind: 'talk', payload: `slide/${id}${isAnswered ? '/answer' : ''}` },
      view: {},
    }),
    // Next scrolls to the end of the text, and then shows the answer.
    next() {
      if (scrollTowardEnd(resultRef.current)) return true;
      if (!isAnswered) setAnswer({ chosen: findClassChoice(orrery.store.getState()) });
      return !isAnswered;
    },
    back() {
      setAnswer(null);
      return isAnswered;
    },
  });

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

function listAnswers({ question, options }: Slide, chosen: number | null, lang: Lang): Answer[] {
  const option = options[chosen ?? -1];
  const right = options.find(({ isRight }) => isRight);
  if (option === undefined || right === undefined) return [];
  return [
    {
      id: 'question',
      question: question[lang],
      chosen: option.text[lang],
      correct: `${right.text[lang]} — ${toPlainText(right.because[lang])}`,
      isRight: option === right,
    },
  ];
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
