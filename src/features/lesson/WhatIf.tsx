/** Shows a what-if run in place of a lesson step. */

import './whatIf.css';
import { useCallback, useEffect, useMemo, useState } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import { useSize } from '../../hooks/useSize';
import { formatFactDuration } from '../../player/narration';
import type { Queries } from '../../player/types';
import { describeUserActions } from '../actions/branchTexts';
import { browserClock } from '../playback/drawingLoop';
import { getStepPosition } from '../playback/trackSegments';
import { LessonBar } from './LessonBar';
import { LessonFigure } from './LessonFigure';
import {
  LessonContext,
  type LessonContextValue,
  useLessonContext,
  useLessonPlaybackState,
} from './lessonContext';
import { layoutLesson } from './lessonLayout';
import type { LessonNavigation } from './lessonNavigation';
import { createLessonPlayback } from './lessonPlayback';
import { lessonTexts } from './lessonTexts';
import { useEscapeKey, useLessonKeys } from './useLessonKeys';
import { describeWhatIf, whatIfTexts } from './whatIfTexts';

type WhatIfResult = Queries['whatIf']['response'];
type Side = 'stopped' | 'lesson';

/**
 * Shows what happens if `member` stops now. The lesson's own animation stays paused. The what-if is
 * only queried; it becomes a real branch if the user opens it in Explore.
 */
export default function WhatIf({ member }: { readonly member: string }) {
  const { store, session } = useOrrery();
  const lessonContext = useLessonContext();
  const [originState] = useState(() => lessonContext.lessonPlayback.playbackStore.getState());
  const [question, setQuestion] = useState(() => {
    const { run, guesses } = store.getState();
    const next = (run?.input.scenario.lesson ?? []).findIndex(
      ({ ask }, i) => ask !== null && i >= originState.step && guesses[i]?.state !== 'guessed',
    );
    return next < 0 ? null : next;
  });
  const [side, setSide] = useState<Side>('stopped');
  const { at = 0, eventCount = 0 } = originState.sceneFrame ?? {};
  const request = { at, eventCount, member, question };
  const { data = null, error } = useRunQuery('whatIf', request, { position: null });
  const futures: WhatIfResult | 'failed' | null = error === null ? data : 'failed';

  const continuePastQuestion = useCallback(() => {
    setSide('stopped');
    setQuestion(null);
  }, []);

  const whatIfContext = useMemo((): LessonContextValue => {
    const scene = futures === null || futures === 'failed' ? null : futures[side].scene;
    const playback = createLessonPlayback({
      store,
      fetchScene: async () => scene,
      clock: browserClock,
    });
    // Keep showing the lesson's frame until the what-if is computed.
    playback.playbackStore.setState({ step: originState.step, sceneFrame: originState.sceneFrame });
    function back(): void {
      lessonContext.lessonPlayback.playbackStore.setState({ whatIf: null });
      requestAnimationFrame(() => document.getElementById('stage')?.focus({ preventScroll: true }));
    }
    function explore(): void {
      const { at = 0, eventCount = 0 } = playback.playbackStore.getState().sceneFrame ?? {};
      const labels = whatIfTexts[store.getState().view.lang];
      lessonContext.lessonNavigation.explore();
      void session.enqueue(async (turn) => {
        if (side === 'stopped') {
          await turn.act([{ do: 'crash', target: member, signal: 'KILL' }]);
          const { current } = store.getState().branches;
          if (current !== 'A') turn.renameBranch(current, labels.ifStops(member));
          await turn.waitUntilComputed();
        }
        if (at > (originState.sceneFrame?.at ?? 0)) turn.pauseAndSeek({ at, eventCount });
      });
    }
    const navigation: LessonNavigation = {
      ...lessonContext.lessonNavigation,
      // A clicker has only Next and Back, and neither may lose the presenter's place.
      next() {
        if (playback.playbackStore.getState().state === 'playing') playback.finish();
        else if (futures !== 'failed' && futures?.isCutShort && side === 'stopped')
          continuePastQuestion();
        else back();
      },
      back,
      explore,
    };
    return { lessonPlayback: playback, lessonNavigation: navigation };
  }, [store, session, lessonContext, originState, member, futures, side, continuePastQuestion]);
  useEffect(() => {
    const { lessonPlayback } = whatIfContext;
    // The summary has no animation, so the what-if plays as the last step.
    const last = (store.getState().run?.input.scenario.lesson.length ?? 1) - 1;
    if (futures !== null && futures !== 'failed')
      lessonPlayback.showStep(Math.min(originState.step, last), 'playing');
    return lessonPlayback.close;
  }, [store, whatIfContext, futures, originState]);

  return (
    <LessonContext value={whatIfContext}>
      <LessonBar />
      <StopNarration member={member} futures={futures} side={side} />
      <WhatIfFigure
        futures={futures === 'failed' ? null : futures}
        side={side}
        onPlayOn={continuePastQuestion}
      />
      <WhatIfControls step={originState.step} member={member} side={side} onSide={setSide} />
    </LessonContext>
  );
}

/**
 * As in a step, text is gray until the animation reaches it. Text about the run that is not shown
 * is gray too.
 */
function StopNarration(props: {
  readonly member: string;
  readonly futures: WhatIfResult | 'failed' | null;
  readonly side: Side;
}) {
  const { member, futures, side } = props;
  const lang = useOrreryState(({ view }) => view.lang);
  const isOver = useLessonPlaybackState(({ state }) => state === 'over');
  const labels = whatIfTexts[lang];
  const result = futures === 'failed' ? null : futures;
  const narration = result && describeWhatIf(result, lang);
  const statusText = futures === null ? lessonTexts[lang].computing : labels.failed;
  return (
    <div className="step-text what-if" id="narration" lang={lang} aria-live="polite">
      <p>
        <b className={side === 'stopped' ? '' : 'later'}>{labels.stops(member)}</b>{' '}
        <span className={side === 'stopped' && (isOver || futures === 'failed') ? '' : 'later'}>
          {narration?.stopped ?? statusText}
        </span>{' '}
        <span className={isOver ? 'otherwise' : 'otherwise later'}>{narration?.lesson}</span>
      </p>
    </div>
  );
}

function WhatIfFigure(props: {
  readonly futures: WhatIfResult | null;
  readonly side: Side;
  readonly onPlayOn: () => void;
}) {
  const { futures, side, onPlayOn } = props;
  const { lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const isProjector = useOrreryState(({ view }) => view.theme === 'projector');
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const [stage, size] = useSize<HTMLElement>();
  // A what-if has nothing for a side panel, so it takes the layout of a presented lesson.
  const areas = useMemo(
    () =>
      size && scenario ? layoutLesson(size, scenario, { isProjector, isPresenting: true }) : null,
    [size, scenario, isProjector],
  );
  const finalLayers = useOrreryState(({ run }) => run?.input.scenario.lesson.at(-1)?.scene?.show);
  // Draw the layers that the narration mentions, even if the step has not introduced them.
  const extraLayers = useMemo(() => {
    const outcomes = futures === null ? [] : [futures.stopped, futures.lesson];
    const hasPods = futures?.isCutShort === false && outcomes.some(({ pods }) => pods.all > 0);
    const hasClients = outcomes.some(({ requests }) => requests.length > 0);
    return ['leader', ...(hasClients ? ['clients'] : []), ...((hasPods && finalLayers) || [])];
  }, [futures, finalLayers]);
  const labels = whatIfTexts[lang];
  const { scene, actions = [] } = futures?.[side] ?? {};
  const span = (scene?.points.at(-1)?.at ?? 0) - (scene?.points[0]?.at ?? 0);
  useLessonKeys();
  useEffect(() => stage.current?.focus({ preventScroll: true }), [stage]);
  useEscapeKey(lessonNavigation.back);
  return (
    <main
      ref={stage}
      className="lesson-figure"
      id="stage"
      tabIndex={-1}
      aria-label={lessonTexts[lang].picture}
    >
      {size !== null && areas !== null && (
        <>
          <LessonFigure size={areas.size} bounds={areas.bounds} whatIfLayers={extraLayers} />
          {futures !== null && (
            <div
              className={`what-if-note ${areas.choicesPlacement}`}
              lang={lang}
              style={{
                left: areas.aside.x,
                top: areas.aside.y,
                width: areas.aside.width,
                height: areas.aside.height,
              }}
            >
              <p>
                {labels.shownDuration(formatFactDuration(span))}{' '}
                {actions.length > 0 &&
                  labels.lessonActions(describeUserActions(actions, lang, undefined))}
              </p>
              {futures.isCutShort && (
                <p>
                  {labels.stopsAtQuestion}{' '}
                  <button
                    type="button"
                    className="link"
                    onClick={() => {
                      onPlayOn();
                      stage.current?.focus({ preventScroll: true });
                    }}
                  >
                    {labels.continueAnyway}
                  </button>
                </p>
              )}
            </div>
          )}
        </>
      )}
    </main>
  );
}

function WhatIfControls(props: {
  /** The lesson step to return to. */
  readonly step: number;
  readonly member: string;
  readonly side: Side;
  readonly onSide: (side: Side) => void;
}) {
  const { step, member, side, onSide } = props;
  const { lessonNavigation, lessonPlayback } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const stepNumber = useOrreryState(({ run }) =>
    run ? getStepPosition(run.input.scenario, step).number : 1,
  );
  const labels = whatIfTexts[lang];
  const names = { stopped: labels.ifStops(member), lesson: labels.asInLesson };
  return (
    <footer className="control what-if">
      <fieldset aria-label={labels.runSwitchLabel}>
        {(['stopped', 'lesson'] as const).map((sideName) => (
          <button
            key={sideName}
            type="button"
            aria-pressed={sideName === side}
            onClick={() => (sideName === side ? lessonPlayback.replay() : onSide(sideName))}
          >
            {names[sideName]}
          </button>
        ))}
      </fieldset>
      <div className="steps">
        <button type="button" className="btn" onClick={() => lessonNavigation.explore()}>
          {lessonTexts[lang].exploreHere}
        </button>
        <button type="button" className="btn primary" onClick={lessonNavigation.back}>
          {labels.back(stepNumber)}
        </button>
      </div>
    </footer>
  );
}
