import type { ReactElement } from 'react';
import { useAsync } from '../../../hooks/useAsync';
import { useOrreryState } from '../../../hooks/useOrrery';
import { ReviewLinks } from '../../activities/lesson/ReviewLinks';
import { loadLevelPictures } from '../../activities/levels/levelPictures';
import { isSideStop } from '../../session/catalog/coursePath';
import { type DescribedStop, OPTIONAL_MARK } from '../../session/catalog/describeStop';
import type { HomeChapter } from '../../session/catalog/homeChapters';
import { COURSE_LABS } from '../../session/catalog/labCourse';
import { useDigests } from '../../session/catalog/useDigests';
import { useIsStopDone } from '../../session/saved-work/useIsStopDone';
import { useCourseTexts } from './courseTexts';
import { StopCard } from './StopCard';

interface Props {
  readonly chapters: readonly HomeChapter[];
  /** The stops to show, of all these chapters. */
  readonly stops: readonly DescribedStop[];
  readonly nextId: string | undefined;
}

/** Shows the path through one chapter, or the lessons of the chapters about one component. */
export function ChapterView({ chapters, stops, nextId }: Props): ReactElement[] {
  const lang = useOrreryState(({ view }) => view.lang);
  const texts = useCourseTexts();
  const isDone = useIsStopDone();
  const { lessons: digests } = useDigests();
  const { data: levelPictures } = useAsync(() => loadLevelPictures(lang), [lang]);
  const findDigest = (stop: DescribedStop) => digests.find(({ id }) => id === stop.id);
  function findPuzzle(stop: DescribedStop) {
    const digest = findDigest(stop);
    return digest?.puzzle ?? digest?.question;
  }
  const renderCards = (shown: readonly DescribedStop[]) => (
    <ol className="stops">
      {shown.map((stop) => (
        <StopCard
          key={stop.id}
          stop={stop}
          isDone={isDone(stop)}
          isNext={stop.id === nextId}
          levelPicture={levelPictures?.[stop.id]}
          question={findPuzzle(stop)?.[lang]}
          hasPuzzle={digests.length > 0 ? Boolean(findDigest(stop)?.puzzle) : undefined}
        />
      ))}
    </ol>
  );
  return chapters.map(({ id, slug, name, topics, component }) => {
    const own = stops.filter(({ chapter }) => chapter === slug);
    const labs = own.some(({ kind }) => kind === 'lab') ? COURSE_LABS : [];
    const otherLabs = labs
      .filter((lab) => lab.chapter === slug && !own.some((stop) => stop.id === lab.id))
      .map((lab) => ({ ...lab, kind: 'lab' as const, chapter: slug }));
    const optional = [...own.filter(isSideStop), ...otherLabs];
    const doneCount = optional.filter(isDone).length;
    return (
      <section key={id} className={`tone-${component ?? 'ink'}`}>
        <header className="sheet-head">
          <h3 className="sheet-title">
            {name[lang]}{' '}
            <small>
              {topics[lang]}
              {own.every(({ isOptional }) => isOptional) && ` · ${OPTIONAL_MARK[lang]}`}
            </small>
          </h3>
          <ReviewLinks slug={slug} />
        </header>
        {renderCards(own.filter((stop) => !isSideStop(stop)))}
        {optional.length > 0 && (
          <div className="stops-optional">
            <h4>
              {texts.goDeeper(optional.length)}
              {doneCount > 0 && texts.doneCount(doneCount)}
            </h4>
            {renderCards(optional)}
          </div>
        )}
      </section>
    );
  });
}
