import { useCallback, useEffect, useState } from 'react';
import type { EventShape, EventView } from '../../components/contract';
import { metAt } from '../../store/marks';
import { isPlaying } from '../../store/playback';
import { lessonStepAt } from '../../store/steps';
import { isTold, type State } from '../../store/store';
import { type Say, useSay } from '../../ui/i18n';
import { MarkTables } from '../../ui/MarkTables';
import { printTime } from '../../ui/narration';
import { useOrrery } from '../../ui/orrery';
import { useOutlines } from '../../ui/outlines';
import { placeOf } from '../lesson/segments';

const quietMillis = 2000;

/** The one polite live region: at most a sentence every two seconds, about what matters. */
export default function Announcer() {
  const say = useSay();
  const { store } = useOrrery();
  const [said, setSaid] = useState('');
  useOutlines(
    useCallback(
      (onStill) =>
        store.subscribe(({ instant, run }, old) => {
          const hasMoved = instant.at !== old.instant.at || instant.step !== old.instant.step;
          if (hasMoved && run?.input === old.run?.input) onStill();
        }),
      [store],
    ),
  );
  useEffect(() => {
    let heard = store.getState();
    let spokenAt = Number.NEGATIVE_INFINITY;
    let timer: ReturnType<typeof setTimeout> | undefined;

    function speak(): void {
      timer = undefined;
      const now = store.getState();
      const next = sentence(heard, now, say);
      heard = now;
      if (next === null) return;
      spokenAt = performance.now();
      setSaid(next);
    }

    function onChange(now: State): void {
      // What came and went between two sentences counts too: another run, and a run that played for a moment.
      if (now.run?.input !== heard.run?.input) heard = { ...now, view: heard.view };
      if (isPlaying(now.playback)) heard = { ...heard, playback: now.playback };
      if (timer !== undefined) return;
      // The first word waits a moment too: a seek and its frame are one change.
      const wait = Math.max(80, spokenAt + quietMillis - performance.now());
      timer = setTimeout(speak, wait);
    }

    const unsubscribe = store.subscribe(onChange);
    return () => {
      unsubscribe();
      clearTimeout(timer);
    };
  }, [store, say]);
  return (
    <div className="unseen" aria-live="polite" data-announcer>
      {said}
      {/* It stands in the panels; here it is fetched after the first picture. */}
      <MarkTables />
    </div>
  );
}

/** Heartbeats and acknowledgements go by in silence. */
const significant: ReadonlySet<EventShape> = new Set([
  'role',
  'commit',
  'user',
  'error',
  'decision',
]);

/** What has happened since one was last told, or null when nothing was worth hearing. */
export function sentence(before: State, after: State, say: Say): string | null {
  const said = [viewChange(before, after, say), movement(before, after, say)];
  return said.filter((one) => one !== null).join(' ') || null;
}

function viewChange({ view: old }: State, { view, place }: State, say: Say): string | null {
  if (place.page !== 'stage') return null;
  if (old.reducedMotion !== view.reducedMotion)
    return say(view.reducedMotion ? 'say.motionOn' : 'say.motionOff');
  if (old.compress !== view.compress)
    return say(view.compress ? 'say.compressOn' : 'say.compressOff');
  if (old.rate !== view.rate)
    return view.rate === 'events' ? say('say.rateEvents') : say('say.rate', { rate: view.rate });
  return null;
}

function movement(before: State, after: State, say: Say): string | null {
  const { run, instant } = after;
  if (run === null || before.run?.input !== run.input) return null;
  const step = stepChange(before, after, say);
  const passed = eventsBetween(run.timeline.events, before.instant.step, instant.step);
  if (isPlaying(after.playback)) return summary(passed, say);
  const isAtEnd = after.playback.state === 'atEnd';
  if (isPlaying(before.playback)) {
    const time = printTime(instant.at);
    const met = metAt(after.marks, instant.at);
    const paused = isAtEnd
      ? say('say.end')
      : met === null
        ? say('say.paused', { time })
        : say('say.met', { time, label: met.label });
    return step === null ? paused : `${step} ${paused}`;
  }
  if (before.instant.step === instant.step && before.instant.at === instant.at) return null;
  const label = instant.event?.label ?? '';
  const where = say('say.event', { time: printTime(instant.at), label });
  if (isAtEnd) return `${where} ${say('say.end')}`;
  return step === null ? where : `${step} ${where}`;
}

function stepChange(before: State, after: State, say: Say): string | null {
  if (after.run === null || !isTold(after)) return null;
  const { steps } = after.run.lesson;
  const index = lessonStepAt(steps, after.instant.at);
  if (index < 0 || index === lessonStepAt(steps, before.instant.at)) return null;
  return say('say.step', placeOf(after.run.input.scenario, index));
}

function summary(passed: readonly EventView[], say: Say): string | null {
  const last = passed.findLast((event) => significant.has(event.shape));
  if (last === undefined) return null;
  const count = passed.filter((event) => event.visible).length;
  return say('say.events', { count, label: last.label });
}

/** Events with id ≥ from and < to; none when time went back. */
function eventsBetween(
  events: readonly EventView[],
  from: number,
  to: number,
): readonly EventView[] {
  return events.slice(firstFrom(events, from), firstFrom(events, to));
}

function firstFrom(events: readonly EventView[], id: number): number {
  let low = 0;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((events[middle]?.id ?? Infinity) < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
