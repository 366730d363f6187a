/** The home page's way back to the course. It loads only for a student who has begun it. */

import './resumeLink.css';
import type { ReactNode } from 'react';
import { useCatalogEntries } from '../../../hooks/useCatalogEntries';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import {
  findLatestStop,
  findStopToResume,
  getStopLink,
  recordStopVisit,
} from '../../session/catalog/coursePath';
import { describeStop } from '../../session/catalog/describeStop';
import { REVIEW_LINK, useReviewCounts } from '../../session/saved-work/testHistory';
import { useIsStopDone } from '../../session/saved-work/useIsStopDone';
import { isFirstHourNext } from './isFirstHourNext';
import { useHomeTranslate } from './texts';
import { useIsChapterOpening } from './useIsChapterOpening';

interface Props {
  readonly className?: string;
  /** The page's main button, which has a short label, and _Review_ beside it. */
  readonly isMain?: boolean;
  /** Shown if there is nothing to resume. */
  readonly children?: ReactNode;
}

export default function ResumeLink(props: Props): ReactNode {
  const translate = useHomeTranslate();
  const { due } = useReviewCounts();
  // A chapter's opening has its main button in the bar, as its lessons do.
  const isInBar = useIsChapterOpening() && props.isMain;
  return (
    <>
      {props.isMain && due > 0 && (
        <a className="home-review" href={REVIEW_LINK}>
          {translate('home.review')} <b>{due}</b>
        </a>
      )}
      {!isInBar && <NextStopLink {...props} />}
    </>
  );
}

function NextStopLink({ className, isMain, children }: Props): ReactNode {
  const { store } = useOrrery();
  const translate = useHomeTranslate();
  const lang = useOrreryState(({ view }) => view.lang);
  const visits = useOrreryState((state) => state.lessonProgress);
  const lessons = useCatalogEntries();
  const next = findStopToResume(visits, useIsStopDone());
  const latest = findLatestStop(visits);
  const stop = next && latest && describeStop(next, lessons);
  if (!stop || (isMain && isFirstHourNext(visits))) return children;
  return (
    <a
      className={className}
      data-short={translate('home.continue')}
      href={getStopLink(stop, visits)}
      onClick={() => recordStopVisit(store, stop)}
    >
      <span>
        {isMain ? translate('home.continue') : translate('home.next', { title: stop.title[lang] })}
      </span>
      <span aria-hidden="true"> →</span>
    </a>
  );
}
