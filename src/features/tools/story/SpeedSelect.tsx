import type { ReactElement } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getRateSpeed, PLAYBACK_RATES, type PlaybackRate } from '../../../player/playbackRate';
import { hasTries } from '../../../store/actionSelectors';
import { changeView } from '../../../store/store';
import { getStoryRate } from '../../../store/storyRate';
import { formatRate, timelineTexts } from '../timeline/texts';

/** The choices where only stories play. */
const STORY_RATES = [0.25, 0.5, 1, 2, 5];
/** A lesson shows no clock, so its choices are multiples of its scenario's own rate. */
const LESSON_RATES = [0.5, 1, 2];

/** The speed is a native select, which works with any keyboard, touch screen and screen reader. */
export function SpeedSelect(): ReactElement {
  const { store } = useOrrery();
  const { lang, compress } = useOrreryState(({ view }) => view);
  const isLesson = useOrreryState(({ place }) => place.page === 'lesson');
  const rate = useOrreryState((state) => (isLesson ? getStoryRate(state) : state.view.rate));
  const unit = useOrreryState(({ run }) => (isLesson ? (run?.input.scenario.rate ?? 1) : 1));
  const hasClock = !useOrreryState(hasTries) && !isLesson;
  const choices = isLesson ? LESSON_RATES : hasClock ? PLAYBACK_RATES : STORY_RATES;
  const texts = timelineTexts[lang];
  const rates = [...new Set([...choices, rate])].sort((a, b) => getRateSpeed(a) - getRateSpeed(b));
  const format = (option: PlaybackRate) =>
    option === 'events' ? texts.byEvents : formatRate(option);
  function choose(value: string): void {
    if (value === 'compress') changeView(store, { compress: !compress });
    else changeView(store, { rate: value === 'events' ? value : Number(value) * unit });
  }
  return (
    <span className="story-speed">
      <span aria-hidden="true">{texts.rate}</span>
      <b aria-hidden="true">{format(rate)}</b>
      <select aria-label={texts.rate} value={rate} onChange={({ target }) => choose(target.value)}>
        {rates.map((option) => (
          <option key={option} value={option}>
            {format(option)}
          </option>
        ))}
        {hasClock && (
          <option value="compress">{compress ? texts.keepIdle : texts.compressIdle}</option>
        )}
      </select>
    </span>
  );
}
