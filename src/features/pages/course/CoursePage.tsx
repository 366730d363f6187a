/** The page at which a student chooses a chapter and a lesson. */

import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import '../home/contents.css';
import './course.css';
import { useEffect, useRef } from 'react';
import { FIRST_HOUR, readHourProgress } from '../../../content/first-hour/firstHour';
import { getWindowSize } from '../../../hooks/pageLayout';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { sumBy } from '../../../sim/base/kernel/lists';
import { COURSE_PAGE } from '../../../store/appLocation';
import type { CatalogEntry } from '../../../store/services/library';
import {
  COURSE_STOPS,
  type CourseStop,
  findLatestStop,
  findStopToResume,
  getStopLink,
  getStopPicture,
  isSideStop,
  recordStopVisit,
} from '../../session/catalog/coursePath';
import { DigestsFailure } from '../../session/catalog/DigestsFailure';
import { describeStop } from '../../session/catalog/describeStop';
import { buildHomeChapters, selectChapters } from '../../session/catalog/homeChapters';
import { COURSE_SLUG } from '../../session/catalog/lessonPath';
import { useCatalog } from '../../session/catalog/useCatalog';
import { Notice } from '../../session/notices/Notice';
import { lookForUpdate } from '../../session/offline/lookForUpdate';
import { useIsStopDone } from '../../session/saved-work/useIsStopDone';
import { Header } from '../../stage/Header';
import { isFirstHourNext } from '../home/isFirstHourNext';
import { StartButton } from '../home/StartButton';
import { useHomeTranslate } from '../home/texts';
import { Chapters, isCore } from './Chapters';
import { ChapterView } from './ChapterView';
import { useCourseTexts } from './courseTexts';
import { FIRST_HOUR_THUMBNAIL, FirstHourCard } from './FirstHourCard';
import { ReviewCard } from './ReviewCard';
import { Thumbnail } from './Thumbnail';

/** The course: its chapters and total time, and the lessons of one chapter or component. */
export default function CoursePage() {
  const { status, entries, retry } = useCatalog();
  return (
    <div className="page home contents course" data-busy={status === 'loading'}>
      <Header />
      <Notice />
      <main id="stage" tabIndex={-1}>
        {status === 'failed' && <DigestsFailure retry={retry} />}
        {status === 'ready' && <Course entries={entries} />}
      </main>
    </div>
  );
}

const MINUTES_PER_HOUR = 60;

/**
 * Returns a ref for the topic's content, which is focused and scrolled into view when another topic
 * is chosen. Without a topic, the page scrolls to its top.
 */
function useScrollToTopic(topic: string) {
  const content = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (topic === '') {
      window.scrollTo(0, 0);
      return;
    }
    // On a phone the lessons are below the chapters, so they may be off screen.
    content.current?.focus({ preventScroll: true });
    const top = content.current?.getBoundingClientRect().top ?? 0;
    const startsInUpperHalf = top >= 0 && top <= getWindowSize().height / 2;
    if (!startsInUpperHalf) content.current?.scrollIntoView();
  }, [topic]);
  return content;
}

/** A level, a lab and a test have no thumbnail, and take that of their chapter's first lesson. */
function findThumbnail(stop: CourseStop, stops: readonly CourseStop[]): string | undefined {
  const lessons = [stop, ...stops].filter(({ kind }) => kind === 'lesson');
  return getStopPicture(stop)?.thumbnail ?? lessons.find((it) => it.chapter === stop.chapter)?.id;
}

function Course({ entries }: { readonly entries: readonly CatalogEntry[] }) {
  const { store } = useOrrery();
  const texts = useCourseTexts();
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const visits = useOrreryState((state) => state.lessonProgress);
  // The last segment of the address names a chapter or a component.
  const topic = useOrreryState(({ place }) => (place.page === 'course' ? place.topic : ''));
  const chapters = buildHomeChapters(entries);
  const chosenChapters = selectChapters(chapters, topic);
  const isChosen = chosenChapters.length > 0;
  const isUnknown = topic !== '' && !isChosen;
  useEffect(() => {
    if (isUnknown) void lookForUpdate();
  }, [isUnknown]);
  const isDone = useIsStopDone();
  const stops = COURSE_STOPS.flatMap((stop) =>
    chapters.some(({ slug }) => slug === stop.chapter) ? (describeStop(stop, entries) ?? []) : [],
  );
  // A component's address lists only its lessons.
  const isOfTopic = ({ id, chapter }: CourseStop) =>
    chapter === topic || chosenChapters.some(({ lessons }) => lessons.some((it) => it.id === id));
  const offered = isChosen ? stops.filter(isOfTopic) : stops;
  // From a finished chapter, the button leads on through the course.
  const resumed =
    findStopToResume(visits, isDone, offered) ?? findStopToResume(visits, isDone, stops);
  const next = stops.find(({ id }) => id === resumed?.id) ?? offered[0];
  const hasBegun = resumed !== undefined && findLatestStop(visits, offered) !== undefined;
  // If the URL selects no chapter, show the one in which the student is.
  const shownChapters = isChosen
    ? chosenChapters
    : chapters.filter(({ slug }) => slug === next?.chapter);
  const core = stops.filter(({ isOptional }) => !isOptional);
  const lessons = core.filter(({ kind }) => kind === 'lesson');
  const done = lessons.filter(isDone).length;
  const minutes = sumBy([...FIRST_HOUR.chapters, ...core], (part) => part.minutes);
  const optionalCount = chapters.filter((chapter) => !isCore(chapter)).length;
  const content = useScrollToTopic(topic);
  const isHourNext = !isChosen && isFirstHourNext(visits);
  const start = isHourNext
    ? {
        link: FIRST_HOUR.link,
        label: translate(readHourProgress() ? 'home.continue' : 'home.start'),
        caption: FIRST_HOUR.title[lang],
      }
    : next && {
        link: getStopLink(next, visits),
        label: translate(hasBegun ? 'home.continue' : 'home.start'),
        caption: next.title[lang],
        onOpen: () => recordStopVisit(store, next),
      };
  const thumbnail = isHourNext ? FIRST_HOUR_THUMBNAIL : next && findThumbnail(next, stops);
  return (
    <>
      <div className="contents-head">
        <h2>{COURSE_PAGE.title[lang]}</h2>
        <p>
          {texts.size(new Set(core.map(({ chapter }) => chapter)).size, lessons.length)}
          {done > 0 && texts.doneCount(done)} ·{' '}
          <b>
            {texts.totalTime(Math.floor(minutes / MINUTES_PER_HOUR), minutes % MINUTES_PER_HOUR)}
          </b>
          {optionalCount > 0 && texts.plusOptional(optionalCount)}
        </p>
        {thumbnail && (
          <div className="stop-thumbnail course-cover" aria-hidden="true">
            <Thumbnail key={thumbnail} id={thumbnail} />
          </div>
        )}
        {start && <StartButton {...start} />}
      </div>
      <ReviewCard />
      <div className="course-body">
        <nav className="home-path" aria-label={texts.chapters}>
          <Chapters
            chapters={chapters}
            stops={stops.filter((stop) => !isSideStop(stop))}
            shownChapters={isHourNext ? [] : shownChapters}
            isHourShown={isHourNext}
          />
          <p className="course-lists">
            <a className="link" href={`#/self-test/${COURSE_SLUG}`}>
              {texts.test}
            </a>
          </p>
        </nav>
        <div ref={content} className="contents-sheet" tabIndex={-1}>
          {isHourNext && <FirstHourCard />}
          <ChapterView
            chapters={shownChapters}
            stops={offered}
            nextId={isHourNext ? undefined : resumed?.id}
          />
        </div>
      </div>
    </>
  );
}
