import './narration.css';
import { ownDeeds } from '../../store/store';
import { secondLang } from '../../store/view';
import { useSay } from '../../ui/i18n';
import { part } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { backToLesson } from '../playback/depth';
import { NoteMargin } from '../stage/NoteMargin';
import { Hint } from './Hint';
import { Sentences } from './Sentence';
import { trackOf } from './segments';
import { type LessonMoment, useLesson } from './useLesson';

/** What to look at now, in the viewer's language first. */
export function Narration() {
  const say = useSay();
  const lesson = useLesson();
  return (
    <section className="narration" id="narration" tabIndex={-1} aria-label={say('narration.label')}>
      {lesson === null ? (
        <NoLesson />
      ) : (
        <>
          <StepDots index={lesson.number - 1} total={lesson.total} />
          <StepText lesson={lesson} />
          <Asking />
          <StepButtons lesson={lesson} />
          <NoteMargin code={lesson.step.noteRef} />
          <WholeStory />
        </>
      )}
      <Hint />
    </section>
  );
}

/** A run that was searched for opens at its last step: what has led there stands under it. */
export function WholeStory() {
  const lang = useOrreryState(({ view }) => view.lang);
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  if (scenario?.id !== 'found') return null;
  return (
    <div className="sentences whole-story">
      <Lines lang={lang} text={scenario.summary[lang]} />
    </div>
  );
}

/** In an article only the sentence stands above the picture; the rest follows it. */
export function ArticleNarration() {
  const say = useSay();
  const lesson = useLesson();
  return (
    <section className="narration" id="narration" tabIndex={-1} aria-label={say('narration.label')}>
      {lesson === null ? <NoLesson /> : <StepText lesson={lesson} />}
      <Asking />
    </section>
  );
}

// Fetched with the first lesson that asks something.
const Questions = part(() => import('./Questions'));

export function Asking() {
  const asks = useOrreryState(
    ({ run }) => run?.input.scenario.lesson.some(({ ask }) => ask !== null) ?? false,
  );
  return asks ? <Questions /> : null;
}

function StepText({ lesson }: { lesson: LessonMoment }) {
  return (
    <div className="sentences" data-step={lesson.index + 1}>
      <Sentences text={lesson.text} rendered={lesson.sentences} />
    </div>
  );
}

function StepButtons({ lesson }: { lesson: LessonMoment }) {
  const say = useSay();
  const { session } = useOrrery();
  return (
    <div className="step-buttons">
      <button
        type="button"
        className="btn"
        disabled={!lesson.hasPrevious}
        onClick={() => session.previousLessonStep()}
      >
        {say('narration.previous')}
      </button>
      <button
        type="button"
        className="btn primary"
        disabled={!lesson.hasNext}
        onClick={() => session.nextLessonStep()}
      >
        {say('narration.next')}
      </button>
    </div>
  );
}

export const OwnRun = part(() => import('../acting/OwnRun'));

export function useIsOwnRun(): boolean {
  return useOrreryState((state) => ownDeeds(state).length > 0);
}

function NoLesson() {
  const say = useSay();
  const lang = useOrreryState(({ view }) => view.lang);
  const summary = useOrreryState(({ run }) => run?.input.scenario.summary ?? null);
  const free = useOrreryState(
    ({ view, run }) => view.free && run?.input.scenario.lesson.length !== 0,
  );
  const other = useOrreryState(({ view }) => secondLang(view, summary));
  if (useIsOwnRun())
    return (
      <div className="sentences">
        <OwnRun />
      </div>
    );
  return (
    <div className="sentences">
      {summary !== null && <Lines lang={lang} text={summary[lang]} />}
      {summary !== null && other !== null && <Lines lang={other} text={summary[other]} />}
      <p className="look">{say(free ? 'narration.free' : 'narration.none')}</p>
    </div>
  );
}

/** One bar per lesson step; each leads to its stop. */
function StepDots({ index, total }: { index: number; total: number }) {
  const say = useSay();
  const { store, session } = useOrrery();
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  if (scenario === undefined) return null;
  // The end is on the lesson's own page.
  const goTo = (step: number) =>
    step < scenario.lesson.length
      ? session.goToLessonStep(step)
      : void backToLesson(store, session, step);
  return (
    <div className="step-line">
      <ol className="dots">
        {trackOf(scenario).map(({ step }, each) => {
          const label = say('narration.goto', { number: each + 1, total });
          const state = each === index ? 'now' : each < index ? 'done' : 'ahead';
          return (
            <li key={step}>
              <button
                type="button"
                className={state}
                aria-label={label}
                aria-current={state === 'now' ? 'step' : undefined}
                onClick={() => goTo(step)}
              />
            </li>
          );
        })}
      </ol>
      <span>{say('narration.step', { number: index + 1, total })}</span>
    </div>
  );
}

/** A run that was found has a line for each deed. */
function Lines({ lang, text }: { readonly lang: string; readonly text: string }) {
  return (
    <p lang={lang} className={text.includes('\n') ? 'lines' : undefined}>
      {text.split('\n').map((line, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two lines may be the same, and none ever moves
        <span key={i}>{line}</span>
      ))}
    </p>
  );
}
