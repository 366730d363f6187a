import './home.css';
import { useEffect, useState } from 'react';
import { BUILDER, NEW_LESSON, PENDING } from '../../store/place';
import type { CatalogueEntry } from '../../store/services/library';
import { changeView } from '../../store/store';
import { Menu } from '../../ui/Menu';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useLayout } from '../../ui/pageLayout';
import { Notice } from '../notices/Notice';
import { Chapters } from './Chapters';
import { ChapterView } from './ChapterView';
import { BeginButton, FirstPicture, TypedBeginning } from './FirstPicture';
import { HomeBar, Readiness } from './HomeBar';
import { lessonToGoOn } from './lessonPath';
import { NoteView } from './NoteView';
import { type ShownChapter, shownChapters } from './shownChapters';
import { useHomeSay } from './texts';

/** Home: the way through all lessons, and one obvious beginning. */
export function Home() {
  const shelf = useCatalogue();
  return (
    <div className="page home" data-panel="gallery" data-busy={shelf.state === 'reading'}>
      <HomeBar />
      <Notice />
      {shelf.state === 'ready' ? <Path entries={shelf.entries} /> : <Waiting shelf={shelf} />}
    </div>
  );
}

/** What stands above the path: the beginning, a chapter's lessons, or the study note. */
type Shown = 'beginning' | 'note' | ShownChapter['id'];

function Path({ entries }: { readonly entries: readonly CatalogueEntry[] }) {
  const done = useOrreryState((state) => state.done);
  const chapters = shownChapters(entries);
  const all = chapters.flatMap(({ lessons }) => lessons);
  const next = lessonToGoOn(done, all);
  const own = chapters.find(({ lessons }) => lessons.some(({ id }) => id === next));
  // Whoever comes back finds the own chapter open.
  const [shown, setShown] = useState<Shown>(
    all.some(({ id }) => done.some(({ lesson }) => lesson === id)) && own !== undefined
      ? own.id
      : 'beginning',
  );
  const chapter = chapters.find(({ id }) => id === shown);
  const show = (which: Shown) => setShown(which === shown ? 'beginning' : which);
  return (
    <>
      <main id="stage" tabIndex={-1} data-shown={chapter === undefined ? shown : 'chapter'}>
        {chapter !== undefined ? (
          <ChapterView key={chapter.id} chapter={chapter} />
        ) : shown === 'note' ? (
          <NoteView entries={entries.filter(({ isExample }) => !isExample)} chapters={chapters} />
        ) : (
          <Beginning entries={all} next={next} />
        )}
      </main>
      <Chapters chapters={chapters} next={next} shown={chapter?.id ?? null} onShow={show} />
      <Jumps
        examples={entries.filter(({ isExample }) => isExample)}
        isNote={shown === 'note'}
        onNote={() => show('note')}
      />
    </>
  );
}

/** The first lesson there is, or the one to go on with, with its own first picture. */
function Beginning({
  entries,
  next,
}: {
  readonly entries: ShownChapter['lessons'];
  readonly next: string | null;
}) {
  const say = useHomeSay();
  const { lang, theme } = useOrreryState(({ view }) => view);
  const room = useLayout(theme) === 'article' ? 'narrow' : 'wide';
  const isNew = useOrreryState(({ done }) => done.length === 0);
  const lesson = entries.find(({ id }) => id === next) ?? entries[0];
  if (lesson === undefined) return null;
  const isTyped = isNew && lesson.command !== undefined;
  const question = isTyped ? say('home.whatThen') : lesson.question?.[lang];
  return (
    <>
      <div className="home-say">
        <p>
          <span className="on-desk">{say('home.model')}</span>
          <span className="on-phone">{say('home.modelShort')}</span>
        </p>
        {question !== undefined && (
          <p>
            <b>{question}</b>
          </p>
        )}
      </div>
      {isTyped ? (
        <TypedBeginning lesson={lesson} room={room} />
      ) : (
        <div className="home-stage home-beginning">
          <div className="home-offer">
            <h2 className="home-title">{lesson.title[lang]}</h2>
            <BeginButton lesson={lesson} words={lesson === entries[0] ? 'first' : 'minutes'} />
          </div>
          <FirstPicture lesson={lesson} room={room} />
        </div>
      )}
    </>
  );
}

/** Other doors; only what leads somewhere. */
function Jumps({
  examples,
  isNote,
  onNote,
}: {
  readonly examples: readonly CatalogueEntry[];
  readonly isNote: boolean;
  readonly onNote: () => void;
}) {
  const say = useHomeSay();
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [isOpen, setOpen] = useState(false);
  const hasProgress = useOrreryState(({ done }) => done.length > 0);
  return (
    <footer className="home-jumps">
      <span>{say('jump.label')}</span>
      {[PENDING, BUILDER, NEW_LESSON].map(({ link, title }) => (
        <a key={link} className="btn" href={link}>
          {title[lang]}
        </a>
      ))}
      <Menu
        label={say('jump.examples')}
        title={say('jump.examplesAre')}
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
        {say('jump.file')}
      </button>
      <button type="button" className="btn" aria-pressed={isNote} onClick={onNote}>
        {say('jump.note')}
      </button>
      <Readiness isDoor />
      {hasProgress && !canStore() && (
        <p className="look" role="status">
          {say('home.notKept')}
        </p>
      )}
    </footer>
  );
}

type ShelfState =
  | { readonly state: 'reading' }
  | { readonly state: 'ready'; readonly entries: readonly CatalogueEntry[] }
  | { readonly state: 'failed'; readonly retry: () => void };

function Waiting({ shelf }: { readonly shelf: Exclude<ShelfState, { state: 'ready' }> }) {
  const say = useHomeSay();
  return (
    <main id="stage" tabIndex={-1}>
      <div className="home-say">
        <p>{say('home.model')}</p>
      </div>
      <div className="home-stage">
        {shelf.state === 'reading' ? (
          <p className="unseen">{say('home.loading')}</p>
        ) : (
          <p role="alert">
            {say('home.failed')}{' '}
            <button type="button" className="btn" onClick={shelf.retry}>
              {say('home.retry')}
            </button>
          </p>
        )}
      </div>
    </main>
  );
}

function useCatalogue(): ShelfState {
  const { library } = useOrrery();
  const [attempt, setAttempt] = useState(0);
  const [shelf, setShelf] = useState<ShelfState>({ state: 'reading' });
  // biome-ignore lint/correctness/useExhaustiveDependencies: `attempt` is the wish to read again.
  useEffect(() => {
    let isCurrent = true;
    const retry = () => {
      setShelf({ state: 'reading' });
      setAttempt((number) => number + 1);
    };
    library.list().then(
      (entries) => isCurrent && setShelf({ state: 'ready', entries }),
      () => isCurrent && setShelf({ state: 'failed', retry }),
    );
    return () => {
      isCurrent = false;
    };
  }, [library, attempt]);
  return shelf;
}

/** Whether there is room for about as much as the progress of all lessons takes. */
function canStore(): boolean {
  try {
    localStorage.setItem('orrery.room', ' '.repeat(4_000));
    localStorage.removeItem('orrery.room');
    return true;
  } catch {
    return false;
  }
}
