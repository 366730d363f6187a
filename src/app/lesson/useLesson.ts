import { useMemo } from 'react';
import type { Lang } from '../../i18n/text';
import type { Bilingual, LessonStep } from '../../scenario/types';
import { lessonStepAt, nextStop, previousStop } from '../../store/steps';
import { horizonOf, isTold } from '../../store/store';
import { termsBefore, withTerms } from '../../ui/glossary';
import { chooseVariant, type Facts, renderNarration, type Segment } from '../../ui/narration';
import { useOrreryState } from '../../ui/orrery';
import { placeOf } from './segments';

export interface LessonMoment {
  readonly index: number;
  /** As the viewer counts. */
  readonly number: number;
  readonly total: number;
  readonly step: LessonStep;
  readonly text: Bilingual;
  readonly sentences: { readonly en: readonly Segment[]; readonly ko: readonly Segment[] };
  readonly hasNext: boolean;
  readonly hasPrevious: boolean;
}

const noFacts: Facts = {};

/** The lesson as it stands at the cursor; null = this scenario has none, or the viewer goes without. */
export function useLesson(): LessonMoment | null {
  const run = useOrreryState((state) => state.run);
  const free = !useOrreryState(isTold);
  const index = useOrreryState(({ run, instant }) =>
    lessonStepAt(run?.lesson.steps ?? [], instant.at),
  );
  const hasNext = useOrreryState(
    (state) =>
      state.run !== null &&
      nextStop(state.run.lesson.steps, state.instant.at) !== null &&
      // A question that stands here is answered or skipped first.
      horizonOf(state) !== state.instant.at,
  );
  const hasPrevious = useOrreryState(
    ({ run, instant }) => run !== null && previousStop(run.lesson.steps, instant.at) !== null,
  );
  return useMemo(() => {
    const steps = run?.input.scenario.lesson ?? [];
    const step = steps[index];
    if (run === null || step === undefined || free) return null;
    const facts = run.lesson.steps[index]?.facts ?? noFacts;
    const text = chooseVariant(step, facts)?.text ?? { en: '', ko: '' };
    // A word is explained where the lesson first uses it.
    const { topic } = run.input.scenario;
    const sentence = (lang: Lang) =>
      withTerms(
        renderNarration(text[lang], facts, lang),
        lang,
        topic,
        termsBefore(steps, index, lang, topic),
      );
    const sentences = { en: sentence('en'), ko: sentence('ko') };
    return {
      index,
      ...placeOf(run.input.scenario, index),
      step,
      text,
      sentences,
      hasNext,
      hasPrevious,
    };
  }, [run, index, hasNext, hasPrevious, free]);
}
