/**
 * The Notes page (`#/notes`): one long article on the five control-plane components, with figures
 * that the reader can run.
 */

import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import './notes.css';
import './notesPage.css';
import { type ReactElement, useCallback, useDeferredValue, useState } from 'react';
import { lazyComponent, lazyImport } from '../../../hooks/lazyModule';
import { useAsync } from '../../../hooks/useAsync';
import { useLightThemeInPrint } from '../../../hooks/useLightThemeInPrint';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { Lang } from '../../../i18n/text';
import { showLinkNotice } from '../../../store/actions/navigation';
import { isCanceled, logError } from '../../../store/logError';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';
import { Article } from './Article';
import { InitialLoadContext, useIsInitialLoad } from './initialLoad';
import { LiveSection } from './LiveSection';
import { loadNotes } from './loadNotes';
import { MapFigure } from './MapFigure';
import { RunContext } from './MarginCode';
import { NotesNavigation } from './NotesNavigation';
import { listSections, type Notes, type NotesCommands } from './notesDocument';
import { notesTexts } from './notesTexts';
import { TERMS_SECTION } from './sectionLinks';
import { useFigureInUse } from './useFigureInUse';

/** How many sections are rendered at once. The others follow after the first paint. */
const FIRST_SECTION_COUNT = 2;

const TermIndex = lazyComponent(() => import('./TermIndex'));
const loadRunCommands = lazyImport(() => import('./runCommands'));

export default function NotesPage(): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = notesTexts[lang];
  const [attempt, setAttempt] = useState(0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new attempt fetches again.
  const { data, error } = useAsync(
    async () => ({ notes: await loadNotes(lang), lang }),
    [lang, attempt],
    { keepsPrevious: true, showsError: true },
  );
  const isIndex = useOrreryState(
    ({ place }) => place.page === 'notes' && place.section === TERMS_SECTION,
  );
  const run = useRunCommands();
  useLightThemeInPrint();
  return (
    <div className="page home notes-page" data-busy={data === undefined && error === null}>
      <Header />
      <Notice />
      <main id="stage" tabIndex={-1}>
        {error && (
          <p className="notes-problem" role="alert">
            {labels.notFetched}{' '}
            <button type="button" className="btn" onClick={() => setAttempt(attempt + 1)}>
              {labels.retry}
            </button>
          </p>
        )}
        {isIndex ? (
          <TermIndex />
        ) : (
          <RunContext value={run}>{data && <LoadedNotes {...data} />}</RunContext>
        )}
      </main>
    </div>
  );
}

function useRunCommands(): (commands: NotesCommands, section: string) => void {
  const orrery = useOrrery();
  return useCallback(
    (commands, section) =>
      void loadRunCommands()
        .then(
          ({ runCommands }) => runCommands(orrery, commands, section),
          () => showLinkNotice(orrery.store, { kind: 'unfetched' }),
        )
        .catch((error: unknown) => isCanceled(error) || logError(error)),
    [orrery],
  );
}

function LoadedNotes({
  notes,
  lang,
}: {
  readonly notes: Notes;
  readonly lang: Lang;
}): ReactElement {
  const linkedId = useOrreryState(({ place }) => (place.page === 'notes' ? place.section : ''));
  const { inUse, play, invalidSettingSection } = useFigureInUse(notes);
  const isKnown = [...notes.parts, ...listSections(notes)].some(({ id }) => id === linkedId);
  const isInitialLoad = useIsInitialLoad();
  const rendersAll = useDeferredValue(true, false) || linkedId !== '';
  const firstSections = listSections(notes).slice(0, FIRST_SECTION_COUNT);
  return (
    <InitialLoadContext value={isInitialLoad}>
      {linkedId !== '' && !isKnown && (
        <p className="notes-problem" role="alert">
          {notesTexts[lang].noSection(linkedId)}
        </p>
      )}
      {/* A linked section's place depends on the layout of all above it. */}
      <div className="notes" data-defers-layout={isInitialLoad && linkedId === ''}>
        <NotesNavigation notes={notes} lang={lang} />
        <Article
          notes={notes}
          lang={lang}
          Title="h2"
          map={<MapFigure lang={lang} use={inUse?.section === '' ? inUse : null} onPlay={play} />}
          renderSection={(section) =>
            (rendersAll || firstSections.includes(section)) && (
              <LiveSection
                section={section}
                lang={lang}
                use={inUse?.section === section.id ? inUse : null}
                hasInvalidSetting={invalidSettingSection === section.id}
                onPlay={play}
              />
            )
          }
        />
      </div>
    </InitialLoadContext>
  );
}
