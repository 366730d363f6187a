import { useEffect, useMemo, useState } from 'react';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { nextLesson } from '../gallery/lessonPath';
import { isFound } from '../playback/lessonSteps';
import { texts } from './lessonTexts';
import { segmentAt, segmentsOf } from './segments';
import { useAsked, useScreen, useWatching } from './watching';

/** Where one is, and the three buttons. They keep their places and sizes through the whole lesson. */
export function Controls() {
  return (
    <footer className="control">
      <Track />
      <Buttons />
    </footer>
  );
}

function Track() {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const scenario = useOrreryState(({ run }) => run?.input.scenario);
  const step = useScreen((screen) => screen.step);
  const { moves } = useWatching();
  const segments = useMemo(
    () => segmentsOf(scenario?.lesson ?? [], scenario?.closing != null),
    [scenario],
  );
  const here = segmentAt(segments, step);
  return (
    <>
      <span className="place">{step >= 0 && words.place(here + 1, segments.length)}</span>
      <nav className="track" aria-label={words.track}>
        {segments.map((segment, i) => (
          <button
            key={segment.step}
            type="button"
            className={i < here ? 'done' : i === here ? 'now' : ''}
            aria-current={i === here ? 'step' : undefined}
            aria-label={words.goTo(i + 1, segment.asks)}
            onClick={() => moves.goTo(segment.step)}
          >
            {i === here ? <Passed /> : <i />}
            {segment.asks && <em aria-hidden="true">?</em>}
          </button>
        ))}
      </nav>
    </>
  );
}

/** How much of the step has been played. */
function Passed() {
  const share = useScreen(({ film, millis, state }) =>
    film === null || state === 'over' ? 1 : Math.min(1, millis / film.paced.total),
  );
  return <i style={{ '--passed': `${100 * share}%` } as React.CSSProperties} />;
}

/** Whether the step that was asked for, or its verdict, has kept the viewer waiting: on a slow machine its run is not there yet. */
function useIsLate(): boolean {
  const shown = useScreen((screen) => screen.step);
  const isUnmarked = useScreen((screen) => screen.unmarked === screen.step);
  const isBehind =
    useOrreryState(({ place }) => place.page === 'lesson' && place.step !== shown) || isUnmarked;
  const [isLate, setLate] = useState(false);
  useEffect(() => {
    if (!isBehind) return;
    const timer = setTimeout(() => setLate(true), 700);
    return () => {
      clearTimeout(timer);
      setLate(false);
    };
  }, [isBehind]);
  return isLate;
}

function Buttons() {
  const isLate = useIsLate();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const { moves, screening } = useWatching();
  const state = useScreen((screen) => screen.state);
  const isFirst = useScreen((screen) => screen.step <= 0);
  const isLast =
    useOrreryState(({ run }) => run?.input.scenario.lesson.length) ===
    useScreen((screen) => screen.step);
  const step = useScreen((screen) => screen.step);
  const isBoxed = useOrrery().box !== undefined;
  const isAtEnd = useOrreryState(
    ({ run }) =>
      run?.input.scenario.closing === null && step === run.input.scenario.lesson.length - 1,
  );
  // Behind a find comes the place where it was asked for.
  const leadsBack = useOrreryState(isFound) && isAtEnd;
  const hasNoNext = (isBoxed && isLast) || (isAtEnd && !leadsBack);
  const asked = useAsked();
  const isGuessed = useOrreryState(
    ({ guesses }) => asked !== null && guesses[asked.index]?.state === 'guessed',
  );
  const isAsking = asked?.state === 'open' && !isGuessed;
  // Behind the end of the path comes the list of lessons.
  const isFinal = useOrreryState(({ run }) => nextLesson(run?.input.scenario.id ?? '') === null);
  const beyond = isFinal ? words.lessons : words.nextLesson;
  const onward =
    isLast && !isBoxed ? beyond : isAsking ? words.showMe : leadsBack ? words.done : words.next;
  return (
    <div className="steps">
      <button type="button" className="btn back" disabled={isFirst} onClick={moves.back}>
        {words.back}
      </button>
      <button type="button" className="btn again" onClick={screening.toggle}>
        {state === 'playing' ? (
          words.pause
        ) : state === 'paused' ? (
          words.goOn
        ) : (
          <>
            <span className="long">{words.again}</span>
            <span className="short">{words.againShort}</span>
          </>
        )}
      </button>
      <button
        type="button"
        className={`btn next ${state === 'over' && !isAsking && !hasNoNext ? 'primary' : ''}`}
        disabled={state === 'coming' || (hasNoNext && state === 'over')}
        onClick={moves.next}
        aria-label={onward}
        aria-busy={isLate}
      >
        {isLate ? words.computing : onward}
      </button>
    </div>
  );
}
