/** The header of every page. */

import './header.css';
import { type ComponentProps, type ReactNode, useContext } from 'react';
import { Dropdown, MenuButton } from '../../components/Dropdown';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { getOtherLang } from '../../i18n/text';
import { ORRERY_VERSION } from '../../protocols/orreryReleases';
import { getHomePicture } from '../../store/homePictures';
import { changeView } from '../../store/store';
import type { View } from '../../store/view';
import { useLicenses } from '../session/licenses/useLicenses';
import { MenuPlaces, PlaceLinks } from '../session/places/PlaceLinks';
import { HeaderPartsContext } from './headerParts';
import { SiteEntries } from './SiteEntries';
import { useWorkspaceTexts } from './texts';

const OfflineStatus = lazyComponent(() => import('../session/offline/OfflineStatus'));

interface HeaderProps {
  /** The page's heading. Without one, the name is. Null if the heading is below the header. */
  readonly title?: ReactNode;
  /** A page between the home page and this one. Its link takes the room of the other places. */
  readonly back?: { readonly href: string; readonly text: string } | undefined;
  /** The page's own entries of the More menu. */
  readonly more?: ReactNode;
  /**
   * The `SettingsGroups` of a run or an activity, which replace the site's entries in the menu.
   * Only such a page can be a part of a talk.
   */
  readonly settings?: ReactNode;
  /** A lab's own Share button. */
  readonly share?: ReactNode;
  /** Moves all but the name, the title and the page's place into the menu, as above an activity's frame. */
  readonly isCalm?: boolean | undefined;
  /** Follows the title. */
  readonly children?: ReactNode;
}

export function Header({ title, back, more, settings, share, children, ...props }: HeaderProps) {
  const texts = useWorkspaceTexts();
  const translate = useTranslate();
  const licenses = useLicenses();
  const { TalkMenu, TalkTitle } = useContext(HeaderPartsContext);
  const lang = getOtherLang(useOrreryState(({ view }) => view.lang));
  const talk = useOrreryState(({ view }) => (settings ? view.talk : null));
  const isHome = useOrreryState(
    (state) => state.place.page === 'stories' || getHomePicture(state) !== undefined,
  );
  const hasTitle = title !== undefined;
  const isCalm = props.isCalm === true || talk !== null;
  const Name = hasTitle ? 'div' : 'h1';
  const langButton = (
    <ViewButton className="quiet" lang={lang} changes={{ lang }}>
      {texts.otherLang}
    </ViewButton>
  );
  const menuEntries = (
    <>
      <div className={isCalm ? 'menu-list' : 'menu-list phone-only'}>
        {isCalm && more}
        {share}
        {isCalm && (
          <ViewButton aria-haspopup="dialog" changes={{ paletteOpen: true }}>
            {texts.search}
          </ViewButton>
        )}
        {langButton}
      </div>
      {talk === null && <MenuPlaces />}
      {more && !isCalm && <div className="menu-list">{more}</div>}
      <div>
        {settings ?? <SiteEntries licenses={licenses} />}
        <p className="hint-text">Orrery {ORRERY_VERSION}</p>
      </div>
    </>
  );
  return (
    <header className={`header${hasTitle ? ' with-title' : ''}${isCalm ? ' calm' : ''}`}>
      <Name className="header-home">
        <a href="#/">
          <Logo />
          <span>Orrery</span>
        </a>
      </Name>
      {back && talk === null && (
        <a className="quiet header-back" href={back.href}>
          {back.text}
        </a>
      )}
      {title && <h1>{talk && TalkTitle ? <TalkTitle>{title}</TalkTitle> : title}</h1>}
      {children}
      {!isHome && !hasTitle && <OfflineStatus opensDialog />}
      {talk === null && <PlaceLinks isBrief={isCalm || back !== undefined} />}
      {!isCalm && (
        <>
          <ViewButton
            className="quiet header-search"
            aria-haspopup="dialog"
            aria-keyshortcuts="/"
            title={translate('bar.find')}
            changes={{ paletteOpen: true }}
          >
            <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true">
              <circle cx="10" cy="10" r="6.5" />
              <path d="M15 15l6 6" />
            </svg>
            <span>{texts.search}</span>
          </ViewButton>
          {langButton}
        </>
      )}
      {talk !== null && TalkMenu ? (
        <TalkMenu talk={talk}>{menuEntries}</TalkMenu>
      ) : (
        <Dropdown className="header-more" label={<span>{texts.more}</span>} title={texts.more}>
          {menuEntries}
        </Dropdown>
      )}
      {!isCalm && share && <div className="wide-only">{share}</div>}
      <ExitButton />
      {licenses.dialog}
    </header>
  );
}

/** Ends a presentation. */
function ExitButton() {
  const texts = useWorkspaceTexts();
  const presenting = useOrreryState(({ view }) => view.presenting);
  if (presenting === null) return null;
  return (
    <ViewButton
      className="quiet header-exit"
      title={texts.stopPresenting}
      changes={{ presenting: null, theme: presenting }}
    >
      {texts.exit}
    </ViewButton>
  );
}

/** A body, its orbit and a moon. */
function Logo() {
  return (
    <svg className="header-logo" width="24" height="24" viewBox="0 0 30 30" aria-hidden="true">
      <circle cx="15" cy="15" r="12.5" className="line" />
      <ellipse cx="15" cy="15" rx="12.5" ry="5" transform="rotate(-28 15 15)" className="line" />
      <circle cx="15" cy="15" r="3.4" className="core" />
      <circle cx="25.4" cy="8.6" r="2.6" />
    </svg>
  );
}

type ViewButtonProps = ComponentProps<'button'> & { readonly changes: Partial<View> };

/** Changes the view, and closes the menu that it is in. */
export function ViewButton({ changes, ...props }: ViewButtonProps) {
  const { store } = useOrrery();
  return <MenuButton {...props} onClick={() => changeView(store, changes)} />;
}
