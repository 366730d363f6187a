import './home.css';
import './homeBreakpoints.css';
import { useEffect, useState } from 'react';
import { Menu } from '../../components/Menu';
import { useLayout } from '../../hooks/pageLayout';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { BUILDER_PAGE, NEW_LESSON_PAGE, PENDING_PAGE } from '../../store/appLocation';
import type { CatalogEntry } from '../../store/services/library';
import { changeView } from '../../store/store';
import { Notice } from '../notices/Notice';
import { Chapters } from './Chapters';
import { ChapterView } from './ChapterView';
import { BeginButton, CommandIntro, FirstPicture } from './FirstPicture';
import { HomeBar, OfflineStatus } from './HomeBar';
import { buildHomeChapters, type HomeChapter } from './homeChapters';
import { getLessonToResume } from './lessonPath';
import { NoteView } from './NoteView';
import { useHomeTranslate } from './texts';

/** The home page: the path through all lessons, with one obvious place to start. */
export function Home() {
  const catalog = useCatalog();
  return (
    <div className="page home" data-panel="gallery" data-busy={catalog.state === 'reading'}>
      <HomeBar />
      <Notice />
      {catalog.state === 'ready' ? (
        <LessonPath entries={catalog.entries} />
      ) : (
        <CatalogStatus catalog={catalog} />
      )}
    </div>
  );
}

/**
 * What is shown above the chapters: the featured lesson, a chapter's lessons, or the study note.
 */
type HomeSection = 'beginning' | 'note' | HomeChapter['id'];

function LessonPath({ entries }: { readonly entries: readonly CatalogEntry[] }) {
  const done = useOrreryState((state) => state.lessonProgress);
  const chapters = buildHomeChapters(entries);
  const allLessons = chapters.flatMap(({ lessons }) => lessons);
  const next = getLessonToResume(done, allLessons);
  const currentChapter = chapters.find(({ lessons }) => lessons.some(({ id }) => id === next));
  // A returning user starts with their current chapter open.
  const [shownSection, setShownSection] = useState<HomeSection>(
    allLessons.some(({ id }) => done.some(({ lesson }) => lesson === id)) &&
      currentChapter !== undefined
      ? currentChapter.id
      : 'beginning',
  );
  const chapter = chapters.find(({ id }) => id === shownSection);
  const toggleSection = (section: HomeSection) =>
    setShownSection(section === shownSection ? 'beginning' : section);
  return (
    <>
      <main id="stage" tabIndex={-1} data-shown={chapter === undefined ? shownSection : 'chapter'}>
        {chapter !== undefined ? (
          <ChapterView key={chapter.id} chapter={chapter} />
        ) : shownSection === 'note' ? (
          <NoteView entries={entries.filter(({ isExample }) => !isExample)} chapters={chapters} />
        ) : (
          <FeaturedLesson entries={allLessons} next={next} />
        )}
      </main>
      <Chapters
        chapters={chapters}
        nextLessonId={next}
        selectedChapter={chapter?.id ?? null}
        onShow={toggleSection}
      />
      <QuickLinks
        examples={entries.filter(({ isExample }) => isExample)}
        isNote={shownSection === 'note'}
        onNote={() => toggleSection('note')}
      />
    </>
  );
}

/** The first lesson, or the one to continue, with its preview picture. */
function FeaturedLesson({
  entries,
  next,
}: {
  readonly entries: HomeChapter['lessons'];
  readonly next: string | null;
}) {
  const translate = useHomeTranslate();
  const { lang, theme } = useOrreryState(({ view }) => view);
  const sizeName = useLayout(theme) === 'article' ? 'narrow' : 'wide';
  const isFirstVisit = useOrreryState(({ lessonProgress }) => lessonProgress.length === 0);
  const lesson = entries.find(({ id }) => id === next) ?? entries[0];
  if (lesson === undefined) return null;
  const showsCommandIntro = isFirstVisit && lesson.command !== undefined;
  const question = showsCommandIntro ? translate('home.whatThen') : lesson.question?.[lang];
  return (
    <>
      <div className="home-headline">
        <p>
          <span className="on-desktop">{translate('home.model')}</span>
          <span className="on-phone">{translate('home.modelShort')}</span>
        </p>
        {question !== undefined && (
          <p>
            <b>{question}</b>
          </p>
        )}
      </div>
      {showsCommandIntro ? (
        <CommandIntro lesson={lesson} sizeName={sizeName} />
      ) : (
        <div className="home-hero home-intro">
          <div className="home-cta">
            <h2 className="home-title">{lesson.title[lang]}</h2>
            <BeginButton lesson={lesson} caption={lesson === entries[0] ? 'first' : 'minutes'} />
          </div>
          <FirstPicture lesson={lesson} sizeName={sizeName} />
        </div>
      )}
    </>
  );
}

/** Links to tools, examples and the study note. */
function QuickLinks({
  examples,
  isNote,
  onNote,
}: {
  readonly examples: readonly CatalogEntry[];
  readonly isNote: boolean;
  readonly onNote: () => void;
}) {
  const translate = useHomeTranslate();
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [isOpen, setOpen] = useState(false);
  const hasProgress = useOrreryState(({ lessonProgress }) => lessonProgress.length > 0);
  return (
    <footer className="home-shortcuts">
      <span>{translate('jump.label')}</span>
      {[PENDING_PAGE, BUILDER_PAGE, NEW_LESSON_PAGE].map(({ link, title }) => (
        <a key={link} className="btn" href={link}>
          {title[lang]}
        </a>
      ))}
      <Menu
        label={translate('jump.examples')}
        title={translate('jump.examplesAre')}
        isOpen={isOpen}
        onOpen={setOpen}
      >
        <ul className="home-examples">
          {examples.map(({ id, title, summary }) => (
            <li key={id}>
              <a href={`#/s/${id}`}>
                {title[lang]} <small>{summary[lang]}</small>
              </a>
            </li>
          ))}
        </ul>
      </Menu>
      <button
        type="button"
        className="btn"
        aria-haspopup="dialog"
        onClick={() => changeView(store, { incoming: { name: '', text: '' } })}
      >
        {translate('jump.file')}
      </button>
      <button type="button" className="btn" aria-pressed={isNote} onClick={onNote}>
        {translate('jump.note')}
      </button>
      <OfflineStatus opensDialog />
      {hasProgress && !canStore() && (
        <p className="hint-text" role="status">
          {translate('home.notKept')}
        </p>
      )}
    </footer>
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
      <div className="home-headline">
        <p>{translate('home.model')}</p>
      </div>
      <div className="home-hero">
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

/** Tests whether storage has about as much space as the progress of all lessons needs. */
function canStore(): boolean {
  try {
    localStorage.setItem('orrery.room', ' '.repeat(4_000));
    localStorage.removeItem('orrery.room');
    return true;
  } catch {
    return false;
  }
}
