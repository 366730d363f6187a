/**
 * The layout around a talk's slides and its last page: the header, the progress and the buttons.
 */

import './slide.css';
import { type ReactNode, useEffect, useRef } from 'react';
import { useOrreryState } from '../../hooks/useOrrery';
import type { RunningTalk } from '../../protocols/talk';
import { LabsBar } from '../labs/LabsBar';
import { FIRST_HOUR } from './firstHour';
import { findChapterIndex, isEnding, listChapters } from './talkChapters';
import { useTalkTexts } from './talkTexts';

interface Props {
  readonly id: string;
  readonly title: string;
  readonly className: string;
  readonly buttons: ReactNode;
  readonly children: ReactNode;
}

export function SlideFrame({ id, title, className, buttons, children }: Props) {
  const texts = useTalkTexts();
  const { talk, lang, isLed, role } = useOrreryState(({ view }) => view);
  // `isLed`: a presenter moves this window. Its `role` is `own` unless it mirrors or follows another.
  const main = useRef<HTMLElement>(null);
  // The button that led here is gone, so the slide takes the focus. Its copy in the speaker view
  // must not, because that window has keys of its own.
  useEffect(() => {
    if (role === 'own') main.current?.focus({ preventScroll: true });
  }, [role]);
  // A phone that follows a class is not sent the talk, so it assumes the first hour.
  const isFirstHour = talk === null || talk.alone?.name.startsWith('first-hour');
  return (
    <div className="page home labs-page is-working slide-page">
      <LabsBar
        title={title}
        heading={isFirstHour ? FIRST_HOUR.title[lang] : talk.title || texts.untitled}
      />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
      <main ref={main} id="stage" tabIndex={0} className={className} data-slide-id={id}>
        {children}
      </main>
      {!isLed && (
        <footer className="slide-footer">
          {talk !== null && <ChapterTrack talk={talk} />}
          {buttons}
        </footer>
      )}
    </div>
  );
}

function getChapterState(index: number, currentIndex: number): 'done' | 'now' | 'later' {
  if (index === currentIndex) return 'now';
  return index < currentIndex ? 'done' : 'later';
}

/** A bar with a segment for each chapter, and the current chapter's title. */
function ChapterTrack({ talk }: { readonly talk: RunningTalk }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const chapters = listChapters(talk);
  const isOver = talk.parts.slice(talk.index).every(isEnding);
  const current = isOver ? chapters.length : findChapterIndex(talk);
  return (
    <div className="slide-track">
      {/* The header's menu tells the same to a screen reader. */}
      <ol aria-hidden="true">
        {chapters.map(({ start }, i) => (
          <li key={start} data-state={getChapterState(i, current)} />
        ))}
      </ol>
      <span>{chapters[current]?.title?.[lang]}</span>
    </div>
  );
}
