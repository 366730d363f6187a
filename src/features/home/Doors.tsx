/** The large link cards, called doors, that lead from the home page to the site's sections. */

import type { ReactNode } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { COURSE_PAGE, LABS_PAGE, LEVELS_PAGE, PENDING_PAGE } from '../../store/appLocation';
import { findLessonToOpen, getProgress, type HomeChapter } from '../catalog/homeChapters';
import { getLessonLink } from '../catalog/lessonPath';
import { LEVEL_IDS } from '../catalog/levelIds';
import { getLabStatus } from '../saved-work/labWork';
import { useAllWork } from '../saved-work/savedWork';
import { useHomeTranslate } from './texts';

const MINUTES_PER_HOUR = 60;

/**
 * The home page's four link cards: the course, the levels, the labs and the playground. Each also
 * has a shortcut, or shows the student's progress.
 */
export function Doors({ chapters }: { readonly chapters: readonly HomeChapter[] }) {
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const visits = useOrreryState((state) => state.lessonProgress);
  const allWork = useAllWork();
  const next = findLessonToOpen(chapters, visits);
  const hours = Math.round(getProgress(chapters, visits).minutes / MINUTES_PER_HOUR);
  const solvedLevels = LEVEL_IDS.filter((id) => getLabStatus(allWork, id) === 'solved');
  return (
    <nav className="home-doors" aria-label={translate('door.label')}>
      <Door
        link={COURSE_PAGE.link}
        title={COURSE_PAGE.title[lang]}
        text={next ? translate('door.course', { count: chapters.length, hours }) : ''}
      >
        {next && (
          <a className="home-resume" href={getLessonLink(next.lesson.id, visits)}>
            {translate(`home.${next.reason}`, { title: next.lesson.title[lang] })}
          </a>
        )}
      </Door>
      <Door link={LEVELS_PAGE.link} title={LEVELS_PAGE.title[lang]} text={translate('door.levels')}>
        {translate('door.solved', { done: solvedLevels.length, count: LEVEL_IDS.length })}
      </Door>
      <Door link={LABS_PAGE.link} title={LABS_PAGE.title[lang]} text={translate('door.labs')}>
        <a href="#/lab/random-fault">{translate('door.randomFault')}</a>
      </Door>
      <Door
        link="#/s/playground"
        title={translate('door.playground')}
        text={translate('door.playgroundIs')}
      >
        <a href={PENDING_PAGE.link}>{PENDING_PAGE.title[lang]}</a>
      </Door>
    </nav>
  );
}

interface DoorProps {
  readonly link: string;
  readonly title: string;
  readonly text: string;
  readonly children?: ReactNode;
}

/**
 * A card whose whole area links to `link`. `children` is its last line, and may be a second link.
 */
export function Door({ link, title, text, children }: DoorProps) {
  return (
    <div className="door">
      <a href={link}>
        {title} <span aria-hidden="true">→</span>
      </a>
      <p>{text}</p>
      {children !== undefined && <p className="door-more">{children}</p>}
    </div>
  );
}
