import { FIRST_HOUR, readHourProgress } from '../../../content/first-hour/firstHour';
import { useHomeTranslate } from './texts';

/**
 * The home page's link to the introductory talk, "the first hour". Depending on the saved progress,
 * its label offers to start, to continue, or to see the ending.
 */
export function FirstHourLink() {
  const translate = useHomeTranslate();
  const progress = readHourProgress();
  const laterLabel = progress?.isFinished ? 'hour.ending' : 'hour.continue';
  return (
    <a className="home-hour" href={FIRST_HOUR.link} data-short={translate('hour.short')}>
      <span>{translate(progress === null ? 'hour.start' : laterLabel)}</span>
      <span aria-hidden="true">→</span>
    </a>
  );
}
