import { useLicences } from '../licences/useLicences';
import '../../ui/styles/acting.css';
import { useState } from 'react';
import { FIND } from '../../store/place';
import { changeView } from '../../store/store';
import { otherLang, type Theme } from '../../store/view';
import { part } from '../../ui/later';
import { Menu } from '../../ui/Menu';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useHomeSay } from './texts';

/** In the bar, where it can grow without moving anything; on a phone in the foot. */
export const Readiness = part(() => import('../offline/Readiness'));

export function HomeBar() {
  const say = useHomeSay();
  const { store } = useOrrery();
  return (
    <header className="home-bar">
      <h1>
        <Mark />
        Orrery
      </h1>
      <Readiness isDoor />
      <button
        type="button"
        className="home-find"
        aria-haspopup="dialog"
        onClick={() => changeView(store, { paletteOpen: true })}
      >
        <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
          <circle cx="10" cy="10" r="6.5" />
          <path d="M15 15l6 6" />
        </svg>
        <span>{say('home.search')}</span>
        <kbd>/</kbd>
      </button>
      <BarEnd />
    </header>
  );
}

/** The other language, and what one needs rarely. */
export function BarEnd() {
  const say = useHomeSay();
  const { store } = useOrrery();
  const other = otherLang(useOrreryState(({ view }) => view.lang));
  return (
    <>
      <button
        type="button"
        className="quiet"
        lang={other}
        onClick={() => changeView(store, { lang: other })}
      >
        {say('home.otherLang')}
      </button>
      <More />
    </>
  );
}

const themes: readonly Theme[] = ['light', 'dark', 'projector'];

/** What one needs rarely. */
function More() {
  const say = useHomeSay();
  const { store } = useOrrery();
  const theme = useOrreryState(({ view }) => view.theme);
  const [isOpen, setOpen] = useState(false);
  const lang = useOrreryState(({ view }) => view.lang);
  const label = say('more.label');
  const licences = useLicences();
  const leave = (changes: Parameters<typeof changeView>[1]) => {
    setOpen(false);
    changeView(store, changes);
  };
  return (
    <>
      <Menu label={label} title={label} isOpen={isOpen} onOpen={setOpen}>
        <fieldset className="menu-list">
          <legend className="label">{say('more.theme')}</legend>
          {themes.map((each) => (
            <button
              key={each}
              type="button"
              aria-pressed={each === theme}
              onClick={() => changeView(store, { theme: each })}
            >
              {say(`more.${each}`)}
            </button>
          ))}
        </fieldset>
        <div className="menu-list">
          <button type="button" aria-haspopup="dialog" onClick={() => leave({ keysOpen: true })}>
            {say('more.keys')}
          </button>
          <button
            type="button"
            aria-haspopup="dialog"
            onClick={() => leave({ incoming: { name: '', text: '' } })}
          >
            {say('more.open')}
          </button>
          <button type="button" aria-haspopup="dialog" onClick={() => leave({ findOpen: true })}>
            {FIND.title[lang]}…
          </button>
          <button type="button" aria-haspopup="dialog" onClick={() => leave({ offlineOpen: true })}>
            {say('more.classroom')}
          </button>
          <button
            type="button"
            aria-haspopup="dialog"
            onClick={() => {
              setOpen(false);
              licences.open();
            }}
          >
            {licences.title}
          </button>
        </div>
      </Menu>
      {licences.dialog}
    </>
  );
}

/** The product's mark: one body, its orbit, and what goes round. */
function Mark() {
  return (
    <svg className="home-mark" width="24" height="24" viewBox="0 0 30 30" aria-hidden="true">
      <circle cx="15" cy="15" r="12.5" className="line" />
      <ellipse cx="15" cy="15" rx="12.5" ry="5" transform="rotate(-28 15 15)" className="line" />
      <circle cx="15" cy="15" r="3.4" className="core" />
      <circle cx="25.4" cy="8.6" r="2.6" className="moon" />
    </svg>
  );
}
