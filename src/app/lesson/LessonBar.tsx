import { Suspense, useState } from 'react';
import { changeView } from '../../store/store';
import { otherLang, type Theme, togglePresenting } from '../../store/view';
import { part } from '../../ui/later';
import { Menu } from '../../ui/Menu';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { EditButton } from '../sharing/EditButton';
import { texts } from './lessonTexts';
import { useWatching } from './watching';

/** Where one is, the other language, and the way deeper. Everything else is under More. */
export function LessonBar() {
  const { store } = useOrrery();
  const { moves } = useWatching();
  const lang = useOrreryState(({ view }) => view.lang);
  const title = useOrreryState(({ run }) => run?.input.scenario.title);
  const words = texts[lang];
  // Whoever has the document's text can change it; a class that came by a link cannot.
  const isAuthor = useOrreryState(
    ({ place, view }) => 'route' in place && place.route.kind === 'custom' && view.source !== '',
  );
  return (
    <>
      <header className="lesson-bar">
        <a href="#/" aria-label={words.lessons}>
          <span aria-hidden="true">◂</span> <span className="long">{words.lessons}</span>
        </a>
        <h1>{title?.[lang]}</h1>
        <button
          type="button"
          className="quiet long"
          lang={otherLang(lang)}
          onClick={() => changeView(store, { lang: otherLang(lang) })}
        >
          {words.otherLang}
        </button>
        <EditButton className="quiet long" />
        <More />
        <button type="button" className="btn" onClick={() => moves.explore()}>
          {words.explore} <kbd className="long">E</kbd>
        </button>
      </header>
      {isAuthor && <Doubts />}
    </>
  );
}

// Fetched when it is opened for the first time.
const Source = part(() => import('./Source'));
const Doubts = part(() => import('../notices/Doubts'));

const THEMES: readonly Theme[] = ['light', 'dark', 'projector'];

function More() {
  const { store } = useOrrery();
  const [isOpen, setOpen] = useState(false);
  const [hasSource, setSource] = useState(false);
  const view = useOrreryState((state) => state.view);
  const words = texts[view.lang];
  return (
    <>
      {hasSource && (
        <Suspense fallback={null}>
          <Source onClose={() => setSource(false)} />
        </Suspense>
      )}
      <Menu label={words.more} title={words.more} isOpen={isOpen} onOpen={setOpen}>
        <button
          type="button"
          className="quiet other-lang"
          lang={otherLang(view.lang)}
          onClick={() => changeView(store, { lang: otherLang(view.lang) })}
        >
          {words.otherLang}
        </button>
        <label>
          <input
            type="checkbox"
            checked={view.bothLanguages}
            onChange={(event) => changeView(store, { bothLanguages: event.currentTarget.checked })}
          />
          {words.both}
        </label>
        <label>
          <input
            type="checkbox"
            checked={view.reducedMotion}
            onChange={(event) => changeView(store, { reducedMotion: event.currentTarget.checked })}
          />
          {words.motion}
        </label>
        <label>
          {words.theme}
          <select
            value={view.theme}
            onChange={(event) => changeView(store, { theme: event.currentTarget.value as Theme })}
          >
            {THEMES.map((theme) => (
              <option key={theme} value={theme}>
                {words.themes[theme]}
              </option>
            ))}
          </select>
        </label>
        <button
          type="button"
          className="quiet"
          onClick={() => changeView(store, { keysOpen: true })}
        >
          {words.keys}
        </button>
        <button
          type="button"
          className="quiet"
          onClick={() => changeView(store, { paletteOpen: true })}
        >
          {words.find}
        </button>
        <button
          type="button"
          className="quiet"
          onClick={() => changeView(store, { shareOpen: true })}
        >
          {words.share}
        </button>
        <button
          type="button"
          className="quiet"
          onClick={() => changeView(store, { shareOpen: 'print' })}
        >
          {words.handout}
        </button>
        {view.role === 'own' &&
          (['speaker', 'class'] as const).map((classroom) => (
            <button
              key={classroom}
              type="button"
              className="quiet"
              onClick={() => changeView(store, { classroom })}
            >
              {words[classroom]}
            </button>
          ))}
        <button type="button" className="quiet" onClick={() => changeView(store, { qrOpen: true })}>
          {words.qr}
        </button>
        <button
          type="button"
          className="quiet"
          onClick={() => {
            setOpen(false);
            changeView(store, togglePresenting(view));
          }}
        >
          {view.presenting === null ? words.present : words.stopPresenting}
        </button>
        <button type="button" className="quiet" onClick={() => setSource(true)}>
          {words.source}
        </button>
        <EditButton className="quiet" />
      </Menu>
    </>
  );
}
