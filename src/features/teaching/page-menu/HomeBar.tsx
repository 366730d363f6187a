/** The header of the home page, and of every list, tool and run. */

import './homeBar.css';
import './titledBar.css';
import type { ReactNode } from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getHomePicture } from '../../../store/homePictures';
import { changeView } from '../../../store/store';
import { MenuPlaces, PlaceLinks } from '../../session/places/PlaceLinks';
import { HeaderActions } from './HeaderActions';
import { usePageMenuTexts } from './texts';

const OfflineStatus = lazyComponent(() => import('../../session/offline/OfflineStatus'));

interface Props {
  /** The title of a run or tool. It replaces the name as the page's heading. */
  readonly title?: ReactNode;
  /** Follows the name and the title. */
  readonly children?: ReactNode;
  /** The page's own entries of the More menu. */
  readonly more?: ReactNode;
  /** Replaces the More menu, and should begin with `MenuPlaces`. */
  readonly menu?: ReactNode;
}

export function HomeBar({ title, children, more, menu }: Props) {
  const texts = usePageMenuTexts();
  const { store } = useOrrery();
  const isHome = useOrreryState(
    (state) => state.place.page === 'stories' || getHomePicture(state) !== undefined,
  );
  const hasTitle = title !== undefined;
  const Name = hasTitle ? 'div' : 'h1';
  return (
    <header className={hasTitle ? 'home-bar with-title' : 'home-bar'}>
      <Name className="home-name">
        <a href="#/">
          <Logo />
          <span>Orrery</span>
        </a>
      </Name>
      {title && <h1>{title}</h1>}
      {children}
      {!isHome && !hasTitle && <OfflineStatus opensDialog />}
      <PlaceLinks />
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
        <span>{texts.search}</span>
      </button>
      <HeaderActions menu={menu}>
        <MenuPlaces />
        {more}
      </HeaderActions>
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
