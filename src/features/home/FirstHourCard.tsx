/** The home page's card for "The first hour", a guided introduction to Kubernetes. */

import { useOrreryState } from '../../hooks/useOrrery';
import { FIRST_HOUR, getChapterLink, readHourProgress } from '../talk/firstHour';
import { StartButton } from './StartButton';
import { useHomeTranslate } from './texts';

/** Renders a link to each chapter, and the button that starts or continues the introduction. */
export function FirstHourCard() {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const progress = readHourProgress();
  const isInProgress = progress !== null && !progress.isFinished;
  const currentChapter = isInProgress ? progress.chapter : null;

  function describeProgress() {
    if (progress === null)
      return { status: translate('hour.new'), action: translate('home.start') };
    if (progress.isFinished)
      return { status: translate('path.done'), action: translate('hour.ending') };
    const position = { number: progress.chapter + 1, count: FIRST_HOUR.chapters.length };
    return { status: translate('hour.part', position), action: translate('home.continue') };
  }
  const { status, action } = describeProgress();
  return (
    <section className="hour-card" aria-labelledby="hour-title">
      <header>
        <h3 id="hour-title">{FIRST_HOUR.title[lang]}</h3>
        <p>{status}</p>
      </header>
      <ol>
        {FIRST_HOUR.chapters.map(({ title, minutes, tone }, index) => (
          <li key={title.en}>
            <a
              href={getChapterLink(index)}
              aria-current={index === currentChapter ? 'step' : undefined}
            >
              <i style={{ background: `var(${tone})` }} aria-hidden="true">
                {index + 1}
              </i>
              <span>{title[lang]}</span>{' '}
              <small>{translate('lesson.minutes', { count: minutes })}</small>
            </a>
          </li>
        ))}
      </ol>
      <StartButton link={FIRST_HOUR.link} label={action} />
    </section>
  );
}
