import './speaker.css';
import {
  type CSSProperties,
  type MouseEvent,
  type RefObject,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { useStore } from 'zustand';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useSize } from '../../../hooks/useSize';
import { changeView } from '../../../store/store';
import { getFigureBounds } from '../../../viz/figureStage';
import { chooseVariant, renderNarration } from '../../../worker/lessons/narration';
import { Controls } from '../../activities/lesson/Controls';
import { describeSetting } from '../../activities/lesson/experiment/describeSetting';
import { LessonFigure } from '../../activities/lesson/LessonFigure';
import { useLessonPlayback, useNextLesson } from '../../activities/lesson/LessonPage';
import {
  LessonContext,
  useActiveQuestion,
  useLessonContext,
  useLessonPlaybackState,
} from '../../activities/lesson/lessonContext';
import { createLessonPlayback } from '../../activities/lesson/lessonPlayback';
import { lessonTexts } from '../../activities/lesson/lessonTexts';
import { Sentence } from '../../activities/lesson/Sentence';
import { findNextTrial } from '../../activities/lesson/trials';
import { useLessonKeys } from '../../activities/lesson/useLessonKeys';
import { browserClock } from '../../session/playback/drawingLoop';
import { switchToLesson } from '../../session/playback/switchMode';
import { ActivityBar } from '../../tools/activity/ActivityBar';
import { sumMinutes } from '../talk/talkDraft';
import { useClassTexts } from './classTexts';
import type { Room } from './room';
import { buildPageUrl } from './roomUrls';
import { SpeakerCues } from './SpeakerCues';
import { formatMinutesSeconds, Notes, PartNotes, useNow } from './SpeakerNotes';
import { Votes } from './SpeakerVotes';
import { accessTabStorage } from './tabStorage';

/**
 * The speaker view. It mirrors the projector by loading the page again in an iframe of the
 * projector's size. That computes the run a second time, but shows exactly the class's layout.
 */
export default function Speaker({ room }: { readonly room: Room }) {
  const labels = useClassTexts();
  const page = useOrreryState(({ place }) => place.page);
  const frame = useRef<HTMLIFrameElement>(null);
  const talk = useOrreryState(({ view }) => view.talk);
  const showsTable = useOrreryState(({ view }) => view.dock === 'failures');
  const hasSide = showsTable || (talk !== null && (page === 'lab' || page === 'talk'));
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the handler only removes the focus, so that Space never repeats a button
    <div className="speaker" data-shows={page} data-side={hasSide} onMouseDown={preventButtonFocus}>
      <SpeakerHeader room={room} />
      <section className="speaker-projector">
        <h2>{labels.classSees}</h2>
        <ProjectorMirror room={room} frame={frame} />
      </section>
      {page === 'lesson' && <LessonControls room={room} frame={frame} />}
      {page === 'stage' && !showsTable && <ExploreControls />}
      {hasSide && (
        <main className="speaker-side" id="stage">
          {talk !== null && (
            <PartNotes>
              <SpeakerCues talk={talk} />
            </PartNotes>
          )}
          <Votes room={room} frame={frame} />
        </main>
      )}
    </div>
  );
}

function preventButtonFocus(event: MouseEvent): void {
  if (!(event.target instanceof Element) || event.target.closest('button') === null) return;
  event.preventDefault();
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

function SpeakerHeader({ room }: { readonly room: Room }) {
  const labels = useClassTexts();
  const { store } = useOrrery();
  const projector = useStore(room.state, (state) => state.projector);
  const isGarbled = useStore(room.state, (state) => state.hasUnreadableMessage);
  const title = useOrreryState(({ run, view }) => run?.input.scenario.title[view.lang]);
  const isBlack = useOrreryState(({ view }) => view.isBlack);
  const step = useOrreryState(({ place }) => (place.page === 'lesson' ? place.step : -1));
  const now = useNow();
  const [startedAt, setStartedAt] = useState(() =>
    Number(accessTabStorage('began') ?? accessTabStorage('began', `${Date.now()}`)),
  );
  // biome-ignore lint/correctness/useExhaustiveDependencies: the effect must run when the step changes
  const stepStartedAt = useMemo(() => Date.now(), [step, title]);
  const [typedMinutes, setPlannedMinutes] = useState(accessTabStorage('planned'));
  const talk = useOrreryState(({ view }) => view.talk);
  const plannedMinutes = typedMinutes ?? String(talk ? sumMinutes(talk.parts) : 45);
  const projectorStatus =
    projector === null
      ? labels.projectorClosed
      : isBlack
        ? labels.screenBlackedOut
        : labels.projectorConnected;
  return (
    <header>
      <h1>{title ?? labels.speaker}</h1>
      <p
        role="status"
        data-line={projector === null || isBlack || isGarbled ? 'lost' : 'connected'}
      >
        {isGarbled ? labels.unreadableMessage : projectorStatus}
      </p>
      {projector !== null && (
        <button
          type="button"
          className="link"
          onClick={() => changeView(store, { classroom: 'class' })}
        >
          {projector.line === null
            ? labels.class
            : projector.line === 'connected'
              ? labels.followerCount(projector.tally?.present ?? 0)
              : labels.noConnection}
        </button>
      )}
      <span className="step">{labels.thisStep(formatMinutesSeconds(now - stepStartedAt))}</span>
      <button
        type="button"
        className="clock"
        data-over={Number(plannedMinutes) > 0 && now - startedAt > Number(plannedMinutes) * 60_000}
        title={labels.restart}
        onClick={() => setStartedAt(Number(accessTabStorage('began', `${Date.now()}`)))}
      >
        {formatMinutesSeconds(now - startedAt)} <span className="sr-only">{labels.restart}</span>
      </button>
      <label>
        {labels.of}
        <input
          inputMode="numeric"
          maxLength={3}
          value={plannedMinutes}
          onChange={({ target }) =>
            setPlannedMinutes(accessTabStorage('planned', target.value.replace(/\D/g, '')) ?? '')
          }
          onKeyDown={({ key, currentTarget }) =>
            /^(?:Enter|Page)/.test(key) && currentTarget.blur()
          }
        />
        {labels.minutes}
      </label>
    </header>
  );
}

interface ProjectorFrameProps {
  readonly room: Room;
  readonly frame: RefObject<HTMLIFrameElement | null>;
}

const DEFAULT_PROJECTOR_SIZE = { width: 1_280, height: 720 };

function ProjectorMirror({ room, frame }: ProjectorFrameProps) {
  const labels = useClassTexts();
  const { width, height } =
    useStore(room.state, (state) => state.projector) ?? DEFAULT_PROJECTOR_SIZE;
  const [box, size] = useSize<HTMLDivElement>();
  const [mirrorUrl] = useState(
    () => `${buildPageUrl({ mode: 'mirror', room: room.joinWindows() })}${location.hash}`,
  );
  const scale = Math.min(1, (size?.width ?? 0) / width, (size?.height ?? 0) / height);
  return (
    <div ref={box}>
      <div style={{ width: width * scale, height: height * scale }}>
        <iframe
          ref={frame}
          title={labels.classSees}
          src={mirrorUrl}
          style={{ width, height, scale }}
        />
      </div>
    </div>
  );
}

function LessonControls({ room, frame }: ProjectorFrameProps) {
  const next = useNextLesson();
  const lang = useOrreryState(({ view }) => view.lang);
  // Take the keyboard focus back after Explore, which is operated inside the iframe.
  useEffect(() => {
    frame.current?.blur();
    window.focus();
  }, [frame]);
  return (
    <LessonContext value={useLessonPlayback()}>
      <LessonKeys />
      <NextStepPreview nextLesson={next?.title[lang] ?? null} />
      <main className="speaker-side" id="stage">
        <Notes />
        <Votes room={room} frame={frame} />
      </main>
      <Controls />
    </LessonContext>
  );
}

/** The lesson's shortcuts, except that digits count raised hands here. */
function LessonKeys() {
  useLessonKeys();
  return null;
}

/** The size of a lesson's figure on a desktop. */
const FIGURE_SIZE = { width: 1_200, height: 620 };
const PREVIEW_STYLE = {
  '--figure-width': `${FIGURE_SIZE.width}px`,
  '--figure-height': `${FIGURE_SIZE.height}px`,
} as CSSProperties;

/** Shows the final state of the next step. */
function NextStepPreview({ nextLesson }: { readonly nextLesson: string | null }) {
  const labels = useClassTexts();
  const { store, session } = useOrrery();
  const { lessonNavigation } = useLessonContext();
  const input = useOrreryState(({ run }) => run?.input);
  const lang = useOrreryState(({ view }) => view.lang);
  const lessonLabels = lessonTexts[lang];
  const step = useLessonPlaybackState((state) => state.step) + 1;
  const facts =
    useOrreryState(({ run }) => run?.lesson.steps[step]?.facts ?? run?.lesson.summary) ?? {};
  // Next first goes through an experiment's choices and its rule.
  const nextInExperiment = useOrreryState((state) => {
    const trial = findNextTrial(state);
    const experiment = state.run?.input.scenario.lesson[trial?.step ?? -1]?.experiment;
    if (!trial || !experiment) return undefined;
    if (trial.phase === 'ask') return experiment.newCase?.question[lang];
    return trial.phase === 'rule'
      ? experiment.rule?.[lang]
      : describeSetting(experiment, trial.setting, lang);
  });
  const isQuestionOpen = useActiveQuestion()?.state === 'open';
  // biome-ignore lint/correctness/useExhaustiveDependencies: `input` identifies the run that is queried.
  const previewContext = useMemo(
    () => ({
      lessonNavigation,
      lessonPlayback: createLessonPlayback({
        store,
        fetchScene: (step) => session.query('scene', { lessonStep: step }),
        clock: browserClock,
      }),
    }),
    [lessonNavigation, store, session, input],
  );
  useEffect(() => {
    if (step > 0) previewContext.lessonPlayback.showStep(step, 'ended');
    return previewContext.lessonPlayback.close;
  }, [previewContext, step]);
  if (input === undefined || step === 0) return null;
  if (nextInExperiment !== undefined)
    return (
      <section className="speaker-next">
        <h2>{labels.nextShows(lessonLabels.next)}</h2>
        <Sentence segments={renderNarration(nextInExperiment, {}, lang)} lang={lang} />
      </section>
    );
  const { lesson, summary, figure } = input.scenario;
  const isPastEnd = step >= lesson.length + (summary === null ? 0 : 1);
  const nextStep = lesson[step];
  const texts = (
    nextStep ? [chooseVariant(nextStep, facts)?.text, nextStep.ask?.question] : [summary?.takeaway]
  ).filter((text) => text !== undefined);
  const bounds = getFigureBounds(FIGURE_SIZE, figure);
  return (
    <section className="speaker-next">
      <h2>
        {labels.nextShows(
          isQuestionOpen
            ? lessonLabels.showMe
            : isPastEnd
              ? lessonLabels.nextLesson
              : lessonLabels.next,
        )}
      </h2>
      {isPastEnd ? (
        <p>{summary === null ? labels.lastStep : (nextLesson ?? lessonLabels.lessons)}</p>
      ) : (
        <LessonContext value={previewContext}>
          <div className="small" style={PREVIEW_STYLE} inert>
            <div className="lesson-figure">
              <LessonFigure size={FIGURE_SIZE} bounds={bounds} />
            </div>
          </div>
          <div>
            {texts.map((text) => (
              <Sentence
                key={text.en}
                segments={renderNarration(text[lang], facts, lang)}
                lang={lang}
              />
            ))}
          </div>
        </LessonContext>
      )}
    </section>
  );
}

/** In Explore the presenter works directly in the iframe. */
function ExploreControls() {
  const labels = useClassTexts();
  const { store, session } = useOrrery();
  const lessonLabels = lessonTexts[useOrreryState(({ view }) => view.lang)];
  const hasLesson = useOrreryState(({ run }) => run?.input.scenario.figure != null);
  const toggle = useOrreryState(({ playback }) =>
    playback.state === 'playing' ? 'pause' : 'play',
  );
  return (
    <ActivityBar
      play={{ icon: toggle, label: lessonLabels[toggle], onPress: session.toggle }}
      track={<p className="track-caption">{labels.mirrorHint}</p>}
      aside={
        hasLesson && (
          <button type="button" onClick={() => void switchToLesson(store, session)}>
            {labels.toLesson}
          </button>
        )
      }
      back={{ label: lessonLabels.back, onPress: session.previousLessonStep }}
      forward={{ label: lessonLabels.next, onPress: session.nextLessonStep }}
    />
  );
}
