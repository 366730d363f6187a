import { FIRST_HOUR, readHourProgress } from '../talk/firstHour';
import { useHomeTranslate } from './texts';

/** Starts the first hour, continues it, or opens its ending. */
export function FirstHourLink() {
  const translate = useHomeTranslate();
  const progress = readHourProgress();
  const laterLabel = progress?.isFinished ? 'hour.ending' : 'hour.continue';
  return (
    <a className="home-hour" href={FIRST_HOUR.link}>
      {translate(progress === null ? 'hour.start' : laterLabel)}
      <span aria-hidden="true">→</span>
    </a>
  );
}
