import { useOrreryState } from '../../hooks/useOrrery';
import { FIRST_HOUR, getChapterLink, readHourProgress } from '../talk/firstHour';
import { StartButton } from './StartButton';
import { useHomeTranslate } from './texts';

/** The parts of the first hour, each a link, and the button that starts or continues it. */
export function FirstHourCard() {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const progress = readHourProgress();
  const current = progress?.isFinished === false ? progress.chapter : null;
  const getStatus = () => {
    if (progress === null) return translate('hour.new');
    if (current === null) return translate('path.done');
    return translate('hour.part', { number: current + 1, count: FIRST_HOUR.chapters.length });
  };
  const action =
    progress === null ? 'home.start' : current === null ? 'hour.ending' : 'home.continue';
  return (
    <section className="hour-card" aria-labelledby="hour-title">
      <header>
        <h3 id="hour-title">{FIRST_HOUR.title[lang]}</h3>
        <p>{getStatus()}</p>
      </header>
      <ol>
        {FIRST_HOUR.chapters.map(({ title, minutes, tone }, index) => (
          <li key={title.en}>
            <a href={getChapterLink(index)} aria-current={index === current ? 'step' : undefined}>
              <i style={{ background: `var(${tone})` }} aria-hidden="true">
                {index + 1}
              </i>
              <span>{title[lang]}</span>{' '}
              <small>{translate('lesson.minutes', { count: minutes })}</small>
            </a>
          </li>
        ))}
      </ol>
      <StartButton link={FIRST_HOUR.link} label={translate(action)} />
    </section>
  );
}
