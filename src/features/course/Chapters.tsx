/** The course page's list of chapters. */

import type { ReactElement } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import { sumBy } from '../../sim/base/kernel/lists';
import { COURSE_PAGE } from '../../store/appLocation';
import type { DescribedStop } from '../catalog/describeStop';
import type { HomeChapter } from '../catalog/homeChapters';
import { useHomeTranslate } from '../home/texts';
import { StatusMark } from '../labs/StatusMark';
import { useIsStopDone } from '../saved-work/useIsStopDone';
import { FIRST_HOUR, readHourProgress } from '../talk/firstHour';
import { useCourseTexts } from './courseTexts';

interface Props {
  readonly chapters: readonly HomeChapter[];
  /** The stops that count toward progress. */
  readonly stops: readonly DescribedStop[];
  /** The chapters that the page currently shows. They are marked with `aria-current`. */
  readonly shownChapters: readonly HomeChapter[];
}

/** One row for the first hour and for each chapter, with its duration and the student's progress. */
export function Chapters({ chapters, stops, shownChapters }: Props): ReactElement {
  const [texts, translate] = [useCourseTexts(), useHomeTranslate()];
  const lang = useOrreryState(({ view }) => view.lang);
  const isDone = useIsStopDone();
  const hour = readHourProgress();
  const formatMinutes = (parts: readonly { readonly minutes: number }[]) =>
    translate('lesson.minutes', { count: sumBy(parts, ({ minutes }) => minutes) });
  return (
    <ol>
      <li className="path-stop tone-ink">
        <StatusMark kind={hour === null ? 'empty' : hour.isFinished ? 'done' : 'half'} />
        <a href={FIRST_HOUR.link}>{FIRST_HOUR.title[lang]}</a>
        <small>{formatMinutes(FIRST_HOUR.chapters)}</small>
      </li>
      {chapters.map(({ id, slug, name, component }) => {
        const own = stops.filter(({ chapter }) => chapter === slug);
        const done = own.filter(isDone).length;
        return (
          <li key={id} className={`path-stop tone-${component ?? 'ink'}`}>
            <StatusMark kind={done === 0 ? 'empty' : done < own.length ? 'half' : 'done'} />
            <a
              href={`${COURSE_PAGE.link}/${slug}`}
              aria-current={shownChapters.some((shown) => shown.id === id)}
              aria-describedby={`chapter-${id}`}
            >
              {name[lang]}
            </a>
            <small id={`chapter-${id}`}>
              {done > 0 ? texts.progress(done, own.length) : formatMinutes(own)}
            </small>
          </li>
        );
      })}
    </ol>
  );
}
