import type { MouseEvent } from 'react';
import { useOrrery } from '../../../hooks/useOrrery';
import { OWN_APP } from '../../../scenario/own-app/ownAppName';
import { OWN_APP_PAGE, STORIES_PAGE } from '../../../store/appLocation';
import { HOME_PICTURES, type HomePicture } from '../../../store/homePictures';
import { useHomeTranslate } from './texts';

export type HomeTab = HomePicture | 'stories';

/**
 * The home page's tabs. A tab starts its simulation from the beginning. The browser's Back button
 * restores the previous tab as the user left it.
 */
export function PictureTabs({ current }: { readonly current: HomeTab }) {
  const translate = useHomeTranslate();
  const { address } = useOrrery();
  function open(event: MouseEvent<HTMLAnchorElement>, picture: HomeTab): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    // After a pointer's click, Space and the arrows control the run.
    if (event.detail > 0) event.currentTarget.blur();
    // From a running app, its tab leads back to the choice of another.
    if (picture !== current || picture === OWN_APP) void address.leaveFor(getLink(picture));
  }
  return (
    <nav className="home-tabs" aria-label={translate('home.pictures')}>
      {([...HOME_PICTURES, OWN_APP, 'stories'] as const).map((picture) => (
        <a
          key={picture}
          href={getLink(picture)}
          data-picture={picture}
          aria-current={picture === current ? 'page' : undefined}
          onClick={(event) => open(event, picture)}
        >
          <span>{translate(`tab.${picture}`)}</span>
          <span>{translate(`shortTab.${picture}`)}</span>
        </a>
      ))}
    </nav>
  );
}

function getLink(picture: HomeTab): string {
  if (picture === 'stories') return STORIES_PAGE.link;
  if (picture === OWN_APP) return OWN_APP_PAGE.link;
  return picture === HOME_PICTURES[0] ? '#/' : `#/s/${picture}`;
}
