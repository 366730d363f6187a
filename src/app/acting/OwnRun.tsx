import { useRef } from 'react';
import { type Action, tellAction, tellActions } from '../../actions/registry';
import { describeConsequence } from '../../explain/consequenceTexts';
import { ownDeeds } from '../../store/store';
import { secondLang } from '../../store/view';
import { useAnswer, useBranch, useIsStill } from '../../ui/asking';
import { part } from '../../ui/later';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { askWhatFollowed } from '../playback/clusterStops';
import { buttonsOf, endsWithButton, ruleAt, tellDone, texts } from './branchTexts';

const NextLesson = part(async () => ({
  default: (await import('../lesson/Challenge')).NextLesson,
}));

/** In place of the lesson's sentence: what the viewer did, what followed, what that keeps from happening, and the way back. */
export default function OwnRun() {
  const { session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const run = useOrreryState((state) => state.run);
  const branches = useOrreryState((state) => state.branches);
  const buttons = useOrreryState(buttonsOf);
  const because = useOrreryState(({ instant, run }) => run && ruleAt(run.input, instant.at))?.[
    lang
  ];
  // A task is meant to replace the lesson's ending; a list of that ending would read as its result.
  const isTask = useOrreryState(endsWithButton);
  const key = `${useBranch()} ${JSON.stringify(run?.input.actions)}`;
  const missed = useAnswer('missed', run?.isComplete === true ? {} : null, key) ?? [];
  const done = ownDeeds({ run, branches }).map(({ action }) => action);
  const words = texts[lang];
  const yours = words.yours(tellDone(done, lang, buttons));
  const followed = useFollowed(key);
  const other = useOrreryState(({ view }) => secondLang(view, followed));
  const said = because ?? followed?.[lang];
  return (
    <>
      <p data-own-run aria-live="polite">
        {said ?? yours}
      </p>
      {!because && other !== null && <p lang={other}>{followed?.[other]}</p>}
      <p>
        {said && `${yours} `}
        {!isTask &&
          missed.length > 0 &&
          words.missed(missed.map((one) => tellAction(one, lang)).join(', '))}{' '}
        <button type="button" className="btn" onClick={() => void session.leaveOwnRun()}>
          {words.back}
        </button>{' '}
        {because && <NextLesson />}
      </p>
    </>
  );
}

/** The newest thing that has followed one's last deed, with its time; null = nothing has, or it is no run with Kubernetes. */
function useFollowed(branch: string): { en: string; ko: string } | null {
  const { store } = useOrrery();
  const asked = useOrreryState((state) => JSON.stringify(askWhatFollowed(state)));
  const isStill = useIsStill();
  // A run that is still being computed is asked again at each pause.
  const known = useOrreryState(({ run, instant }) => run?.isComplete || (isStill && instant.at));
  const about = `${branch} ${asked}`;
  const answer = useAnswer('consequences', askWhatFollowed(store.getState()), `${about} ${known}`);
  // The sentence stands until the next answer is there.
  const kept = useRef({ about, all: answer });
  if (answer !== undefined) kept.current = { about, all: answer };
  const all = kept.current.about === about ? kept.current.all : undefined;
  const newest = useOrreryState((state) => {
    const { at, end } = state.instant;
    const deed = ownDeeds(state).findLast((one) => one.at <= at)?.at ?? at;
    return all?.findLast((one) => Math.min(one.at, end.at) <= at && one.at > deed) ?? null;
  });
  if (newest === null) return null;
  const { since, summaries } = newest;
  const own = ownDeeds(store.getState()).map(({ action }) => JSON.stringify(action));
  // Components know no list of verbs; whatever a run has done is one of them.
  const deeds = (newest.deeds as readonly Action[]).filter(
    (one) => !own.includes(JSON.stringify(one)),
  );
  if (deeds.length === 0 && summaries.length === 0) return null;
  const tell = (lang: 'en' | 'ko') => {
    const done = deeds.length > 0 ? texts[lang].meanwhile(tellActions(deeds, lang)) : '';
    return `${printTime(since)} · ${done} ${describeConsequence(newest, lang)}`.trim();
  };
  return { en: tell('en'), ko: tell('ko') };
}
