/** The header of the home page, the course and the instructors' page. */

import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { INSTRUCTORS_PAGE } from '../../store/appLocation';
import { changeView } from '../../store/store';
import { HeaderActions } from '../page-menu/HeaderActions';
import { useHomeTranslate } from './texts';

/**
 * The offline status. It sits in the header, where it can grow without shifting the layout, or in
 * the footer on a phone.
 */
export const OfflineStatus = lazyComponent(() => import('../offline/OfflineStatus'));

export function HomeBar() {
  const translate = useHomeTranslate();
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const page = useOrreryState(({ place }) => place.page);
  const name = (
    <>
      <Logo />
      Orrery
    </>
  );
  return (
    <header className="home-bar">
      <h1>{page === 'gallery' ? name : <a href="#/">{name}</a>}</h1>
      <OfflineStatus opensDialog />
      <button
        type="button"
        className="quiet home-search"
        aria-haspopup="dialog"
        aria-keyshortcuts="/"
        onClick={() => changeView(store, { paletteOpen: true })}
      >
        <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
          <circle cx="10" cy="10" r="6.5" />
          <path d="M15 15l6 6" />
        </svg>
        <span>{translate('home.search')}</span>
      </button>
      <a
        className="quiet"
        href={INSTRUCTORS_PAGE.link}
        aria-current={page === 'instructors' ? 'page' : undefined}
      >
        {INSTRUCTORS_PAGE.title[lang]}
      </a>
      <HeaderActions />
    </header>
  );
}

/** The logo: a body, its orbit and a moon. */
function Logo() {
  return (
    <svg className="home-logo" width="24" height="24" viewBox="0 0 30 30" aria-hidden="true">
      <circle cx="15" cy="15" r="12.5" className="line" />
      <ellipse cx="15" cy="15" rx="12.5" ry="5" transform="rotate(-28 15 15)" className="line" />
      <circle cx="15" cy="15" r="3.4" className="core" />
      <circle cx="25.4" cy="8.6" r="2.6" className="moon" />
    </svg>
  );
}
