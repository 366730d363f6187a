import { Fragment, type RefObject, useLayoutEffect, useMemo, useRef } from 'react';
import type { Lang } from '../../i18n/text';
import type { Clause, LessonStep, Topic } from '../../scenario/types';
import { secondLang } from '../../store/view';
import { termsBefore, termsIn, withTerms } from '../../ui/glossary';
import { part } from '../../ui/later';
import {
  chooseFrom,
  type Facts,
  plainText,
  renderNarration,
  type Segment,
} from '../../ui/narration';
import { useOrreryState } from '../../ui/orrery';
import { Words } from './Sentence';
import { questionOf } from './segments';
import { useAsked, useFacts, useScreen } from './watching';

// Nothing of it is seen, so the first picture does not wait for it.
const Spoken = part(() => import('./Spoken'));

/**
 * The sentence of the step. Each clause is grey until the run has come to its moment, and nothing moves when it turns
 * to ink. A question stays until the first word of its answer is true: grey can be read as well.
 */
export function Told() {
  const lang = useOrreryState(({ view }) => view.lang);
  const isBoth = useOrreryState(({ view }) => view.bothLanguages);
  const lesson = useOrreryState(({ run }) => run?.input.scenario.lesson);
  const closing = useOrreryState(({ run }) => run?.input.scenario.closing ?? null);
  const lastFacts = useOrreryState(({ run }) => run?.lesson.closing);
  const step = useScreen((screen) => screen.step);
  const told = useScreen(({ shot }) => shot?.told ?? Number.POSITIVE_INFINITY);
  const isOver = useScreen(({ state }) => state === 'over');
  const isAnswering = useAsked()?.state === 'answering' && told === 0;
  const shown = isAnswering ? step - 1 : step;
  const facts = useFacts(shown);
  const clauses = lesson?.[shown]?.scene?.clauses ?? [];
  const topic = useOrreryState(({ run }) => run?.input.scenario.topic) ?? 'etcd';
  const words = useMemo(() => {
    const all = lesson ?? [];
    return {
      en: wordsOf(all, shown, facts, 'en', topic),
      ko: wordsOf(all, shown, facts, 'ko', topic),
    };
  }, [lesson, shown, facts, topic]);
  const ask = questionOf(lesson?.[shown]);
  const isAsking = isAnswering || isOver;
  const box = useRef<HTMLDivElement>(null);
  useWholeClauses(box, `${shown} ${lang} ${isBoth}`);
  const second = secondLang(
    { lang, bothLanguages: isBoth },
    lesson?.[shown]?.say[0]?.text ?? closing?.takeaway,
  );
  const langs = second === null ? [lang] : [lang, second];
  return (
    <div id="narration" aria-live="polite">
      {/* It is heard through `Spoken`. */}
      <div ref={box} className="say" aria-live="off">
        {langs.map((one, i) => (
          // Another sentence is another element: a reader hears it once, whatever turns to ink in it.
          <p
            key={`${shown} ${one}`}
            lang={one}
            className={i > 0 ? 'second' : ''}
            data-step={shown + 1}
          >
            {shown === lesson?.length
              ? plainText(renderNarration(closing?.takeaway[one] ?? '', lastFacts ?? {}, one))
              : clauses.map((clause, index) => (
                  <Fragment key={keyOf(clause)}>
                    <span className={isAnswering || index < told ? '' : 'later'}>
                      <Words segments={words[one][index] ?? []} lang={one} />
                    </span>{' '}
                  </Fragment>
                ))}
            {ask !== null && (
              // Another element once it is asked, so that it is heard then.
              <b key={String(isAsking)} className={isAsking ? 'asks' : 'asks later'}>
                <Words segments={renderNarration(ask.question[one], facts, one)} lang={one} />
              </b>
            )}
          </p>
        ))}
      </div>
      {step >= 0 && <Spoken />}
    </div>
  );
}

/** Pixels; of a longer sentence the letters give way, not the stage. */
const TWO_LINES = 96;

/** A line ends where a clause does, unless that takes more lines. */
function useWholeClauses(box: RefObject<HTMLDivElement | null>, key: string): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: `key` stands for the sentence.
  useLayoutEffect(() => {
    function measure(): void {
      const { current } = box;
      if (current === null) return;
      const heightOf = () =>
        [...current.children].reduce((sum, { clientHeight }) => sum + clientHeight, 0);
      current.classList.remove('whole', 'wordy');
      current.classList.toggle('wordy', (current.firstElementChild?.clientHeight ?? 0) > TWO_LINES);
      const least = heightOf();
      current.classList.add('whole');
      if (heightOf() > least) current.classList.remove('whole');
    }
    measure();
    window.addEventListener('resize', measure);
    return () => window.removeEventListener('resize', measure);
  }, [box, key]);
}

function keyOf({ say }: Clause): string {
  return say.map(({ text }) => text.en).join();
}

/** The clauses of a step; a word that can be explained is marked where the lesson first uses it. */
function wordsOf(
  lesson: readonly LessonStep[],
  step: number,
  facts: Facts,
  lang: Lang,
  topic: Topic,
): readonly (readonly Segment[])[] {
  const known = new Set(termsBefore(lesson, step, lang, topic));
  return (lesson[step]?.scene?.clauses ?? []).map(({ say }) => {
    const text = chooseFrom(say, facts)?.text[lang] ?? '';
    const segments = withTerms(renderNarration(text, facts, lang), lang, topic, known);
    for (const name of termsIn(text, lang, topic)) known.add(name);
    return segments;
  });
}
