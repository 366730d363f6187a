/** The header's links to the site's places. The one that the page belongs to is marked. */

import './placeLinks.css';
import type { ReactElement } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { LocalizedText } from '../../../i18n/text';
import { getCurrentPlace, PLACES } from './places';

const LABEL: LocalizedText = { en: 'Site sections', ko: '사이트 메뉴' };

/** With `isBrief`, it shows only the page's own place. */
export function PlaceLinks({ isBrief }: { readonly isBrief?: boolean }): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <nav className="place-links" data-brief={isBrief || undefined} aria-label={LABEL[lang]}>
      <Links />
    </nav>
  );
}

/** For the More menu. It shows the links for which the header has no room. */
export function MenuPlaces(): ReactElement {
  return (
    <div className="menu-list menu-places">
      <Links />
    </div>
  );
}

function Links(): ReactElement[] {
  const lang = useOrreryState(({ view }) => view.lang);
  const current = useOrreryState(getCurrentPlace);
  return PLACES.map((place) => (
    <a
      key={place.link}
      className="quiet"
      href={place.link}
      data-closes
      aria-current={place === current ? 'page' : undefined}
    >
      {place.title[lang]}
    </a>
  ));
}
