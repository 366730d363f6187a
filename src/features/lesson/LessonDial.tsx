/**
 * The sliders after a lesson's summary, called its dial. For each combination of values (a
 * `setting`), the lesson is simulated again, and the figure and a sentence show the result.
 */

import './lessonDial.css';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { Dial } from '../../components/Dial';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { type Facts, renderNarration } from '../../player/narration';
import { ScenePlayback } from '../../player/sceneTiming';
import type { ExperimentResult } from '../../player/types';
import {
  changeControl,
  findOutcomeMarks,
  getStartSetting,
  listSweeps,
} from '../../scenario/experiments/settings';
import type { Experiment as DialSpec } from '../../scenario/types';
import { ActivityFrame } from '../activity/ActivityFrame';
import { browserClock } from '../playback/drawingLoop';
import { AttemptFigure } from './AttemptFigure';
import { LessonBar } from './LessonBar';
import { LessonContext, type LessonContextValue, useLessonContext } from './lessonContext';
import { createLessonPlayback } from './lessonPlayback';
import { lessonTexts } from './lessonTexts';
import { InlineNarration } from './Sentence';
import { summaryTexts } from './summaryTexts';
import { type Caption, useCaptionHeight } from './useCaptionHeight';
import { useDialResults } from './useDialResults';

interface Props {
  readonly dial: DialSpec;
  readonly hasNextLesson: boolean;
}

/** Each setting is simulated through a query, so the lesson's own run and history do not change. */
export default function LessonDial({ dial, hasNextLesson }: Props) {
  const { store, containerRef } = useOrrery();
  const isEmbedded = Boolean(containerRef);
  const lessonContext = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const isPresenting = useOrreryState(({ view }) => view.presenting !== null);
  // For each slider (`dial.controls`), the index of its selected value.
  const [setting, setSetting] = useState(() => getStartSetting(dial));
  const getResult = useDialResults(dial, setting);
  const result = getResult(setting);
  const playback = useResultPlayback(result);
  // For each slider, the settings that can be reached by moving only that slider.
  const sweeps = listSweeps(dial, setting);
  const text = useRef<HTMLDivElement>(null);
  const shrinksLongText = false;
  useCaptionHeight(text, useDialCaptions(dial, result), shrinksLongText);
  const panel = useRef<HTMLFieldSetElement>(null);
  useEffect(() => panel.current?.querySelector('input')?.focus({ preventScroll: true }), []);

  /** Returns to the lesson's summary. */
  function close(): void {
    lessonContext.lessonPlayback.playbackStore.setState({ isDialOpen: false });
    requestAnimationFrame(() => document.getElementById('stage')?.focus({ preventScroll: true }));
  }
  /**
   * Closes the sliders and, unless the lesson is embedded, navigates to whatever follows the
   * lesson.
   */
  function leave(): void {
    close();
    if (!isEmbedded) lessonContext.lessonNavigation.next();
  }
  /**
   * Handles Next and Back. A presenter's clicker has no other keys, so in a presentation they move
   * the first slider. `atEnd` is called if it cannot move further, and always outside a
   * presentation.
   */
  function turnFirstControl(direction: number, atEnd: () => void): void {
    const [firstSweep] = sweeps;
    const [firstIndex = 0] = setting;
    const turned = isPresenting ? firstSweep?.[firstIndex + direction] : undefined;
    if (turned === undefined) atEnd();
    else setSetting(turned);
  }
  const context: LessonContextValue = {
    lessonPlayback: playback,
    lessonNavigation: {
      ...lessonContext.lessonNavigation,
      next: () => turnFirstControl(1, leave),
      back: () => turnFirstControl(-1, close),
    },
  };
  const labels = { ...lessonTexts[lang], ...summaryTexts[lang] };
  const isInTalk = store.getState().view.talk !== null;
  const lastLessonLabel = isInTalk ? labels.next : labels.lessons;
  const nextLabel = hasNextLesson ? labels.continue : lastLessonLabel;
  const hasScene = result !== undefined && 'scene' in result;
  return (
    <LessonContext value={context}>
      {!isEmbedded && <LessonBar />}
      <ActivityFrame
        isNested={isEmbedded}
        sentence={
          <div ref={text} className="step-text dial-text" id="narration" lang={lang}>
            <p>
              <b>
                <InlineNarration
                  segments={renderNarration(dial.question[lang], {}, lang)}
                  lang={lang}
                />
              </b>
              <span role="status" aria-busy={result === undefined}>
                <DialAnswer dial={dial} result={result} />
              </span>
            </p>
          </div>
        }
        choices={
          <fieldset className="dial-controls" lang={lang} ref={panel} aria-label={labels.dialHint}>
            {dial.controls.map(({ name, label, values }, control) => {
              const outcomes = (sweeps[control] ?? [])
                .map(getResult)
                .map((other) => (other && 'outcome' in other ? other.outcome : undefined));
              return (
                <Dial
                  key={name}
                  name={name}
                  label={label[lang]}
                  stops={values.map((value, index) => ({ value: index, text: value.label[lang] }))}
                  value={setting[control] ?? 0}
                  marks={findOutcomeMarks(dial.outcomes, outcomes).map(({ index, text }) => ({
                    value: index,
                    text: text[lang],
                  }))}
                  isPending={result === undefined}
                  onChange={(index) => setSetting(changeControl(dial, setting, control, index))}
                />
              );
            })}
          </fieldset>
        }
        back={{ label: labels.backToSummary, onPress: close }}
        forward={isEmbedded ? null : { label: nextLabel, onPress: leave, isPrimary: true }}
      >
        <AttemptFigure layers={dial.show} isStale={!hasScene} onEscape={close} />
      </ActivityFrame>
    </LessonContext>
  );
}

/**
 * Returns one caption (the question and an answer) per possible outcome, so that the height of the
 * tallest can be reserved. The values (`facts`) of the first result fill the placeholders in all.
 */
function useDialCaptions(dial: DialSpec, result: ExperimentResult | undefined): readonly Caption[] {
  const lang = useOrreryState(({ view }) => view.lang);
  const [facts, setFacts] = useState<Facts>();
  if (facts === undefined && result !== undefined && 'facts' in result) setFacts(result.facts);
  return useMemo(() => {
    const question = { segments: renderNarration(dial.question[lang], {}, lang), isBold: true };
    return dial.outcomes.map(({ text }) => {
      const answer = { segments: renderNarration(text[lang], facts ?? {}, lang), isBold: false };
      return [{ lang, lines: [question, answer] }];
    });
  }, [dial, facts, lang]);
}

function DialAnswer({
  dial,
  result,
}: Pick<Props, 'dial'> & { result: ExperimentResult | undefined }) {
  const lang = useOrreryState(({ view }) => view.lang);
  if (result === undefined) return lessonTexts[lang].computing;
  if ('problem' in result) return `${summaryTexts[lang].dialFailed} ${result.problem}`;
  const text = dial.outcomes[result.outcome]?.text[lang] ?? '';
  return <InlineNarration segments={renderNarration(text, result.facts, lang)} lang={lang} />;
}

/**
 * Returns a lesson playback that shows the latest result, and plays its messages. It is replaced
 * in the same render as `result`, so that the figure never lags behind the answer's text.
 */
function useResultPlayback(result: ExperimentResult | undefined) {
  const { store } = useOrrery();
  const current = result && 'scene' in result ? result.scene : null;
  const [scene, setScene] = useState(current);
  if (current !== null && current !== scene) setScene(current);
  const resultPlayback = useMemo(() => {
    const playback = createLessonPlayback({
      store,
      fetchScene: async () => scene,
      clock: browserClock,
    });
    const scenePlayback = scene && new ScenePlayback(scene, 0);
    playback.playbackStore.setState({
      step: store.getState().run?.input.scenario.lesson.length ?? 0,
      scenePlayback: scene?.messages.length ? scenePlayback : null,
      sceneFrame: scenePlayback?.getFrame(Number.POSITIVE_INFINITY) ?? null,
      state: 'over',
    });
    return playback;
  }, [store, scene]);
  useLayoutEffect(() => {
    if (!store.getState().view.reducedMotion) resultPlayback.replay();
    return resultPlayback.close;
  }, [store, resultPlayback]);
  return resultPlayback;
}
