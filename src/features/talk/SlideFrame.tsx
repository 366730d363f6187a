/**
 * The layout around a talk's slides and its last page: the header, the progress bar and the
 * buttons. A talk is a sequence of slides, lessons and labs.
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
  // `isLed` is set if a presenter controls this window. `role` is `own` in an ordinary window, as
  // opposed to the speaker view, a student's phone or an iframe.
  const { talk, lang, isLed, role } = useOrreryState(({ view }) => view);
  const main = useRef<HTMLElement>(null);
  // The button that opened this slide no longer exists, so the slide is focused. The slide's copy
  // in the speaker view is not, because that window has its own keyboard shortcuts.
  useEffect(() => {
    if (role === 'own') main.current?.focus({ preventScroll: true });
  }, [role]);
  // `talk` is null on a student's phone that follows a presenter. The introductory talk, "The first
  // hour", is then assumed.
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
      {/* Screen readers get the same information from the header's menu. */}
      <ol aria-hidden="true">
        {chapters.map(({ start }, i) => (
          <li key={start} data-state={getChapterState(i, current)} />
        ))}
      </ol>
      <span>{chapters[current]?.title?.[lang]}</span>
    </div>
  );
}
