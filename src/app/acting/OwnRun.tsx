import { tellAction } from '../../components/list';
import { ownDeeds } from '../../store/store';
import { useAnswer, useBranch } from '../../ui/asking';
import { part } from '../../ui/later';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { buttonsOf, endsWithButton, ruleAt, tellDone, texts } from './branchTexts';

const NextLesson = part(async () => ({
  default: (await import('../lesson/Challenge')).NextLesson,
}));

/** In place of the lesson's sentence: what the viewer did, what that keeps from happening, and the way back. */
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
  return (
    <>
      <p data-own-run>{because ?? yours}</p>
      <p>
        {because && yours}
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
