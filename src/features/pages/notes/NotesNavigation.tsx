/**
 * The navigation of the Notes page: the table of contents, and links to the index of terms, to
 * print and to a self-test. In a narrow window it unfolds from a bar above the article.
 */

import { type ReactElement, useLayoutEffect, useRef, useState } from 'react';
import { useKeyboard } from '../../../hooks/keymap';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { CORE_CHAPTERS, COURSE_SLUG, listCoreLessons } from '../../session/catalog/lessonPath';
import { formatLinkSettings } from '../../session/links/linkSettings';
import { REVIEW_LINK, useReviewCounts } from '../../session/saved-work/testHistory';
import { Contents } from './Contents';
import { listSections, type Notes } from './notesDocument';
import { notesTexts } from './notesTexts';
import { getSectionLink, TERMS_SECTION } from './sectionLinks';
import { useCurrentSection } from './useCurrentSection';

export function NotesNavigation(props: {
  readonly notes: Notes;
  readonly lang: Lang;
}): ReactElement {
  const { notes, lang } = props;
  const labels = notesTexts[lang];
  const current = useCurrentSection();
  const query = useOrreryState(({ view }) => formatLinkSettings(window.location.hash, view));
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  useKeyboard(({ key }) => key === 'Escape' || null, close, isOpen, 'first');
  const list = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (isOpen) list.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' });
  }, [isOpen]);
  const { due } = useReviewCounts();
  const title = [...notes.parts, ...listSections(notes)].find(({ id }) => id === current)?.title;
  return (
    <nav className="notes-navigation" aria-label={labels.contents}>
      <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        <b>{labels.contents}</b> <span>{title}</span>
      </button>
      <div ref={list} className="notes-contents" data-open={isOpen} onClickCapture={close}>
        <Contents notes={notes} current={current} query={query} />
        <p>
          <a className="link" href={getSectionLink(TERMS_SECTION) + query}>
            {labels.terms}
          </a>
          <button type="button" className="link" onClick={() => window.print()}>
            {labels.print}
          </button>
          <a className="link" href={`#/self-test/${findTestedChapter(notes, current)}`}>
            {labels.selfTest}
          </a>
          {due > 0 && (
            <a className="link" href={REVIEW_LINK}>
              {labels.review(due)}
            </a>
          )}
        </p>
      </div>
    </nav>
  );
}

/** The chapter of the lesson behind the section that is being read, or else the whole course. */
function findTestedChapter(notes: Notes, current: string): string {
  const section =
    notes.parts.find(({ id }) => id === current)?.sections[0] ??
    listSections(notes).find(({ id }) => id === current);
  const isItsLesson = (id: string) => section?.lesson.href === `#/s/${id}`;
  return (
    CORE_CHAPTERS.find((chapter) => listCoreLessons(chapter).some(isItsLesson))?.slug ?? COURSE_SLUG
  );
}
