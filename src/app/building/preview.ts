import { createRef, useEffect, useMemo, useRef, useState } from 'react';
import type { Lang } from '../../i18n/text';
import type { LinkView } from '../../link/link';
import type { QuestionAnswer } from '../../player/types';
import { createPlayer } from '../../player/workerPlayer';
import { type Finding, finding } from '../../scenario/findings';
import type { Bilingual, Question, Scenario } from '../../scenario/types';
import { AskError, parseGoal } from '../../search/grammar';
import { changeView, createOrreryStore, type State } from '../../store/store';
import { type Orrery, useOrrery, useOrreryState } from '../../ui/orrery';
import { doubtsOfDocument, doubtsOfRun } from '../notices/runDoubts';
import { browserClock } from '../playback/drawingLoop';
import { createSession } from '../playback/session';
import { linkOf } from '../sharing/address';
import { resolve } from '../sharing/resolve';

/** A draft's lesson in a store and a session of its own: the page around it keeps its address and its keys. */

interface Read {
  readonly scenario: Scenario;
  readonly document: object;
}

/** What the whole run has told. */
interface Verdict {
  readonly doubts: readonly Finding[];
  /** For each question its right answer, as the `message` at its place. */
  readonly answers: readonly Finding[];
}

export interface Preview {
  readonly orrery: Orrery;
  /** Plays a document in place of the last, at the same step. null = another one came before its run had ended. */
  show(read: Read): Promise<Verdict | null>;
  /** The step that is being worked on, counted from 0; null = none, and the lesson stays. */
  goTo(step: number | null): void;
  close(): void;
}

function createPreview(page: Orrery): Preview {
  const store = createOrreryStore();
  const session = createSession({ store, createPlayer, clock: browserClock, onLessonStop() {} });
  let shown = 0;
  /** It may be a step that has been typed and is not in the run yet. */
  let wanted: number | null = null;

  function stand(scenario: Scenario, step: number, isReturn: boolean, route = routeNow()): void {
    if (route === null) return;
    const last = scenario.lesson.length - (scenario.closing === null ? 1 : 0);
    const explicit = { lang: false, theme: false, rate: false };
    const place = { page: 'lesson', route, explicit, notice: null } as const;
    store.setState({
      place: { ...place, step: Math.min(step, last), ...(isReturn && { isReturn }) },
      selection: null,
    });
  }
  function routeNow() {
    const { place } = store.getState();
    return place.page === 'lesson' ? place.route : null;
  }
  function stepNow(): number | null {
    const { place } = store.getState();
    return place.page === 'lesson' ? place.step : null;
  }
  // Whoever goes on in the lesson itself wants to stay there.
  store.subscribe(({ place, run }, before) => {
    if (place !== before.place && run === before.run && stepNow() !== wanted) wanted = null;
  });

  async function verdictOf({ run, instant, playback, view }: State): Promise<Verdict> {
    const failure = playback.state === 'broken' ? playback : instant.failure;
    const setting = instant.failure?.excess?.setting?.path.split('.');
    const remedy = setting ? 'make this time longer' : 'let the run be shorter, or do less in it';
    if (failure !== null)
      return { doubts: [finding(setting ?? ['until'], failure.message, remedy)], answers: [] };
    if (run === null) return NO_VERDICT;
    const answers = run.input.scenario.lesson.map(async ({ ask }, step) => {
      const answer = ask && (await session.query('answer', { step }).catch(() => null));
      return ask && answer ? answerAt(step, ask, answer, view.lang) : [];
    });
    return {
      doubts: await doubtsOfRun(run, session.query, view.lang),
      answers: (await Promise.all(answers)).flat(),
    };
  }

  return {
    orrery: { ...page, store, session, box: createRef() },
    async show({ scenario, document }) {
      const ticket = ++shown;
      const route = { kind: 'custom', document } as const;
      const { opening } = await resolve(
        { link: { route, view: {} }, problems: [] },
        '',
        page.library,
      );
      if (ticket !== shown || opening === null) return null;
      const step = stepNow();
      const { playback, instant, run } = store.getState();
      // A player that broke or has grown too large is not trusted again.
      if (playback.state === 'broken' || instant.failure !== null) session.close();
      else if (run?.isComplete && withoutWords(run.input.scenario) === withoutWords(scenario))
        store.setState({ run: { ...run, input: opening.input }, guesses: {} });
      if (store.getState().run?.input !== opening.input)
        await session.open({ ...opening, beside: null, moment: 'start' });
      if (ticket !== shown) return null;
      // An edit shows how its step ends, with the question: nobody wants the film again after each word.
      stand(scenario, wanted ?? step ?? 0, step !== null, route);
      await session.computed();
      const verdict = ticket === shown ? await verdictOf(store.getState()) : null;
      return ticket === shown ? verdict : null;
    },
    goTo(step) {
      const scenario = store.getState().run?.input.scenario;
      if (step !== null && scenario !== undefined && step !== stepNow())
        stand(scenario, step, false);
      wanted = step;
    },
    close() {
      shown += 1;
      session.close();
      store.setState({ place: { page: 'opening' } });
      wanted = null;
    },
  };
}

/** Other words make no other run, and that of a whole cluster takes seconds. */
function withoutWords({ title, summary, question, lesson, closing, ...rest }: Scenario): string {
  const told = JSON.stringify([lesson, closing], (key, value) =>
    key === 'en' || key === 'ko' ? '' : value,
  );
  return told + JSON.stringify(rest);
}

function answerAt(step: number, ask: Question, answer: QuestionAnswer, lang: Lang): Finding {
  const path = ['lesson', step, 'ask'];
  const textOf = (option: number) => ('options' in ask && ask.options[option]?.text[lang]) || '';
  switch (answer.kind) {
    case 'choice':
      return finding([...path, 'options', answer.option], textOf(answer.option), '');
    case 'order':
      return finding(path, answer.order.map(textOf).join(' → '), '');
    case 'entity':
      return finding(path, answer.entity, '');
    case 'number':
      return finding(path, `${answer.value} ${answer.unit}`, '');
  }
}

const NO_VERDICT: Verdict = { doubts: [], answers: [] };
/** Milliseconds without a change before the run is computed anew. */
const QUIET = 350;
/** One for a page, however often the builder is opened: its worker is kept. */
const previews = new WeakMap<Orrery, Preview>();

/**
 * Keeps the lesson of a draft running. `turn` names the draft, `read` is its last good version. `onExplore` hears the
 * instant at which somebody wants to look closer, for which there is no room in a box.
 */
export function usePreview(turn: number, read: Read | null, onExplore: (view: LinkView) => void) {
  const page = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const hasLesson = (read?.scenario.lesson.length ?? 0) > 0;
  if (hasLesson && !previews.has(page)) previews.set(page, createPreview(page));
  const preview = (hasLesson && previews.get(page)) || null;
  // A comment or a blank line makes no other run.
  const said = useMemo(() => JSON.stringify(read?.document), [read]);
  const [told, setTold] = useState({ said: '', verdict: NO_VERDICT });
  const latest = useRef({ read, onExplore });
  latest.current = { read, onExplore };

  // biome-ignore lint/correctness/useExhaustiveDependencies: another draft begins at its first step
  useEffect(() => {
    if (preview === null) return;
    const { store, session } = preview.orrery;
    const follow = ({ view }: State) => {
      const { lang, theme, reducedMotion, bothLanguages, letterKeys } = view;
      changeView(store, { lang, theme, reducedMotion, bothLanguages, letterKeys });
    };
    follow(page.store.getState());
    const ends = [
      page.store.subscribe(follow),
      store.subscribe(async ({ place, view }, before) => {
        if (view.lang !== page.store.getState().view.lang)
          changeView(page.store, { lang: view.lang });
        if (place.page !== 'stage' || before.place.page === 'stage') return;
        await session.settled();
        const link = await linkOf(store.getState());
        // With a broken text the page stays, and so does its lesson.
        store.setState({ place: before.place });
        latest.current.onExplore(link.view);
      }),
      preview.close,
    ];
    return () => {
      for (const end of ends) end();
    };
  }, [preview, page, turn]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: `said` stands for the document, and the verdict is in `lang`
  useEffect(() => {
    if (preview === null) return;
    async function show(): Promise<void> {
      const { read: now } = latest.current;
      const verdict = now && (await preview?.show(now));
      if (verdict) setTold({ said, verdict });
    }
    const isFirst = preview.orrery.store.getState().run === null;
    const timer = setTimeout(() => void show(), isFirst ? 0 : QUIET);
    return () => clearTimeout(timer);
  }, [preview, said, turn, lang]);

  const isTrying = preview !== null && told.said !== said;
  const isTold = preview !== null && !isTrying;
  const doubts = useMemo(() => {
    const all = isTold ? told.verdict.doubts : read ? doubtsOfDocument(read.scenario, lang) : [];
    // What a run assumes is no fault of its document.
    return [...all.filter((one) => !('isAssumed' in one)), ...doubtsOfSearch(read?.scenario, lang)];
  }, [isTold, told, read, lang]);
  return { preview, doubts, answers: (isTold ? told.verdict : NO_VERDICT).answers, isTrying };
}

/** The reader of documents takes any sentence: only the search knows what can be asked. */
function doubtsOfSearch(scenario: Scenario | undefined, lang: keyof Bilingual): Finding[] {
  const goal = scenario?.closing?.find?.goal;
  try {
    if (goal !== undefined) parseGoal(goal);
    return [];
  } catch (error) {
    if (!(error instanceof AskError)) throw error;
    const { problem, remedy } = error.refusal;
    return [finding(['closing', 'find', 'goal'], problem[lang], remedy[lang])];
  }
}
