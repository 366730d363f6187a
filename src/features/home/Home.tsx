import './home.css';
import './homeBreakpoints.css';
import './contents.css';
import './chapters.css';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { CatalogEntry } from '../../store/services/library';
import { Notice } from '../notices/Notice';
import { Chapters } from './Chapters';
import { ContentsMap } from './ContentsMap';
import { HomeBar } from './HomeBar';
import { buildHomeChapters, getProgress, selectChapters, type Topic } from './homeChapters';
import { getLessonToResume } from './lessonPath';
import { Shortcuts } from './Shortcuts';
import { StartButton } from './StartButton';
import { useHomeTranslate } from './texts';

const ChapterView = lazyComponent(() => import('./ChapterView'));
const TermIndex = lazyComponent(() => import('./TermIndex'));

/** The home page: the map as the table of contents, with one obvious place to start. */
export function Home() {
  const catalog = useCatalog();
  return (
    <div
      className="page home contents"
      data-panel="gallery"
      data-busy={catalog.state === 'reading'}
    >
      <HomeBar />
      <Notice />
      {catalog.state === 'ready' ? (
        <Contents entries={catalog.entries} />
      ) : (
        <CatalogStatus catalog={catalog} />
      )}
    </div>
  );
}

/** What covers the map: a topic's lessons, or the index of terms. */
type Section = Topic | 'index';

function Contents({ entries }: { readonly entries: readonly CatalogEntry[] }) {
  const translate = useHomeTranslate();
  const visits = useOrreryState((state) => state.lessonProgress);
  const [section, setSection] = useState<Section | null>(null);
  const toggleSection = (chosen: Section) => setSection(chosen === section ? null : chosen);
  const chapters = buildHomeChapters(entries);
  const shownChapters =
    section === null || section === 'index' ? chapters : selectChapters(chapters, section);
  const shownLessons = shownChapters.flatMap(({ lessons }) => lessons);
  const nextLessonId = getLessonToResume(visits, shownLessons);
  const startLesson = shownLessons.find(({ id }) => id === nextLessonId) ?? shownLessons[0];
  return (
    <>
      <main id="stage" tabIndex={-1}>
        <div className="contents-head">
          <h2>{translate('home.title')}</h2>
          <p>{translate('home.subtitle', { count: getProgress(chapters, visits).count })}</p>
          <a className="btn home-try" href="#/s/playground">
            {translate('home.try')}
          </a>
          {startLesson !== undefined && <StartButton lesson={startLesson} />}
        </div>
        <div className="contents-body">
          <ContentsMap chapters={chapters} isCovered={section !== null} onShow={setSection} />
          {section !== null && (
            <Sheet key={section} onClose={() => setSection(null)}>
              {section === 'index' ? (
                <TermIndex />
              ) : (
                <ChapterView chapters={shownChapters} nextLessonId={nextLessonId} />
              )}
            </Sheet>
          )}
        </div>
      </main>
      <Chapters
        chapters={chapters}
        currentChapters={shownChapters.filter(
          ({ lessons }) =>
            (section !== null && section !== 'index') ||
            lessons.some(({ id }) => id === nextLessonId),
        )}
        openChapter={typeof section === 'number' ? section : null}
        onShow={toggleSection}
      />
      <Shortcuts
        examples={entries.filter(({ isExample }) => isExample)}
        isIndexOpen={section === 'index'}
        onIndex={() => toggleSection('index')}
      />
    </>
  );
}

/** Takes the map's place and the focus. Closing it returns the focus to the button that opened it. */
function Sheet({
  onClose,
  children,
}: {
  readonly onClose: () => void;
  readonly children: ReactNode;
}) {
  const translate = useHomeTranslate();
  const sheet = useRef<HTMLDivElement>(null);
  const [opener] = useState(document.activeElement);
  useEffect(() => {
    sheet.current?.focus({ preventScroll: true });
    sheet.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const close = () => {
    // The map's buttons cannot take the focus until the map is shown again.
    flushSync(onClose);
    if (opener instanceof HTMLElement) opener.focus();
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape is a shortcut for the button inside
    <div
      ref={sheet}
      className="contents-sheet"
      tabIndex={-1}
      onKeyDown={({ key }) => key === 'Escape' && close()}
    >
      <button type="button" className="sheet-close" onClick={close}>
        {translate('home.back')} <kbd>Esc</kbd>
      </button>
      {children}
    </div>
  );
}

type CatalogState =
  | { readonly state: 'reading' }
  | { readonly state: 'ready'; readonly entries: readonly CatalogEntry[] }
  | { readonly state: 'failed'; readonly retry: () => void };

function CatalogStatus({
  catalog,
}: {
  readonly catalog: Exclude<CatalogState, { state: 'ready' }>;
}) {
  const translate = useHomeTranslate();
  return (
    <main id="stage" tabIndex={-1}>
      <div className="contents-head">
        <h2>{translate('home.title')}</h2>
        {catalog.state === 'reading' ? (
          <p className="sr-only">{translate('home.loading')}</p>
        ) : (
          <p role="alert">
            {translate('home.failed')}{' '}
            <button type="button" className="btn" onClick={catalog.retry}>
              {translate('home.retry')}
            </button>
          </p>
        )}
      </div>
    </main>
  );
}

function useCatalog(): CatalogState {
  const { library } = useOrrery();
  const [attempt, setAttempt] = useState(0);
  const [catalog, setCatalog] = useState<CatalogState>({ state: 'reading' });
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new `attempt` triggers a reload.
  useEffect(() => {
    let isCurrent = true;
    const retry = () => {
      setCatalog({ state: 'reading' });
      setAttempt((number) => number + 1);
    };
    library.list().then(
      (entries) => isCurrent && setCatalog({ state: 'ready', entries }),
      () => isCurrent && setCatalog({ state: 'failed', retry }),
    );
    return () => {
      isCurrent = false;
    };
  }, [library, attempt]);
  return catalog;
}
