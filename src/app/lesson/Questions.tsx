import './question.css';
import { useState } from 'react';
import type { Lang } from '../../i18n/text';
import type { ChoiceOption } from '../../scenario/types';
import type { Guess } from '../../store/guesses';
import { lessonCommandFor, useKeyboard } from '../../ui/keymap';
import { part } from '../../ui/later';
import { type Facts, renderNarration } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { type Asked, guessAt, skipAt, texts, useQuestions } from './questions';
import { Sentence, Sentences } from './Sentence';

// There is nothing to judge before something was guessed.
const Answered = part(() => import('./Answered'));

/** The questions of the moment, below the sentence that they belong to. */
export default function Questions() {
  const asked = useQuestions();
  const seed = useOrreryState(({ run }) => run?.input.seed);
  return (
    <>
      {asked.map((one) =>
        one.state === 'open' ? (
          <OpenQuestion key={`${seed} ${one.index}`} asked={one} />
        ) : (
          <Answered key={`${seed} ${one.index}`} asked={one} />
        ),
      )}
    </>
  );
}

// Most questions are a choice; the other forms are fetched with the first of their kind.
const EntityField = part(() => import('./EntityField'));
const NumberField = part(() => import('./NumberField'));
const OrderField = part(() => import('./OrderField'));

/** A question that the run waits for. Nothing in it tells the answer: nobody has asked the run yet. */
function OpenQuestion({ asked: { index, ask } }: { asked: Asked }) {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const facts = useOrreryState(({ run }) => run?.lesson.steps[index]?.facts);
  const [isSent, setSent] = useState(false);
  const words = texts[lang];
  const send = (guess: Guess) => {
    if (isSent) return;
    setSent(true);
    guessAt(store, session, index, guess);
  };
  return (
    <section className="question" data-question={index} aria-label={words.predict}>
      <h3>{words.predict}</h3>
      <Sentences text={ask.question} facts={facts ?? {}} />
      {ask.kind === 'choice' && (
        <ChoiceField options={ask.options} facts={facts ?? {}} lang={lang} onGuess={send} />
      )}
      {ask.kind === 'entity' && <EntityField among={ask.among} onGuess={send} />}
      {ask.kind === 'order' && (
        <OrderField options={ask.options} facts={facts ?? {}} lang={lang} onGuess={send} />
      )}
      {ask.kind === 'number' && <NumberField unit={ask.unit} onGuess={send} />}
      <p className="question-foot">
        <span>{words.waits}</span>
        <button
          type="button"
          className="skip-question"
          onClick={() => skipAt(store, session, index)}
        >
          {words.skip}
        </button>
      </p>
    </section>
  );
}

interface Props {
  readonly options: readonly ChoiceOption[];
  readonly facts: Facts;
  readonly lang: Lang;
  onGuess(guess: Guess): void;
}

function ChoiceField({ options, facts, lang, onGuess }: Props) {
  useKeyboard(
    (typed, characters) => {
      const option = options.findIndex(
        (_, i) => lessonCommandFor(typed, characters) === `answer${i + 1}`,
      );
      return option < 0 ? null : option;
    },
    (option) => onGuess({ kind: 'choice', option }),
    useOrreryState(({ view }) => view.letterKeys && !view.isBlack),
    'first',
  );
  return (
    <ol className="choices">
      {options.map(({ text }, option) => (
        <li key={text.en}>
          <button type="button" onClick={() => onGuess({ kind: 'choice', option })}>
            <b aria-hidden="true">{option + 1}</b>
            <Sentence segments={renderNarration(text[lang], facts, lang)} lang={lang} />
          </button>
        </li>
      ))}
    </ol>
  );
}
