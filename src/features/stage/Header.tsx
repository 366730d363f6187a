/** The header of lessons, labs and talks, and the parts that it shares with the header of a run. */

import { getOtherLang } from '../../i18n/text';
import './header.css';
import { type ReactNode, useContext } from 'react';
import { Dropdown, MenuButton, MenuGroup } from '../../components/Dropdown';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { ORRERY_VERSION } from '../../protocols/orreryReleases';
import type { Theme } from '../../protocols/theme';
import { changeView } from '../../store/store';
import { THEMES, togglePresenting, type View } from '../../store/view';
import { HeaderPartsContext } from './headerParts';
import { openSpeakerWindow } from './speakerWindow';
import { useWorkspaceTexts } from './texts';

interface HeaderProps {
  readonly title: ReactNode;
  /** A page between the home page and this one. */
  readonly back?: { readonly href: string; readonly text: string } | undefined;
  /** The page's own entries of the More menu. */
  readonly more?: ReactNode;
  /** Replaces the Share button. */
  readonly share?: ReactNode;
  /** Leaves only the name, the title and one menu, as above an activity's frame and in a talk. */
  readonly isCalm?: boolean | undefined;
  /** Follows the title. */
  readonly children?: ReactNode;
}

export function Header({ title, back, more, share, children, ...props }: HeaderProps) {
  const texts = useWorkspaceTexts();
  const translate = useTranslate();
  const lang = getOtherLang(useOrreryState(({ view }) => view.lang));
  const hasRun = useOrreryState(({ place }) => 'route' in place);
  const talk = useOrreryState(({ view }) => view.talk);
  const { TalkMenu, TalkTitle } = useContext(HeaderPartsContext);
  const langButton = (
    <ViewButton className="quiet" lang={lang} changes={{ lang }}>
      {texts.otherLang}
    </ViewButton>
  );
  const shareButton =
    share === undefined && hasRun ? (
      <ViewButton className="btn" aria-haspopup="dialog" changes={{ shareOpen: true }}>
        {translate('bar.share')}
      </ViewButton>
    ) : (
      share
    );
  const isCalm = props.isCalm === true || talk !== null;
  const menuEntries = (
    <>
      <div className={isCalm ? 'menu-list' : 'menu-list phone-only'}>
        {isCalm && more}
        {shareButton}
        {isCalm && (
          <ViewButton aria-haspopup="dialog" changes={{ paletteOpen: true }}>
            {texts.search}
          </ViewButton>
        )}
        {langButton}
      </div>
      {more && !isCalm && <div className="menu-list">{more}</div>}
      <SettingsGroups hasRun={hasRun} />
    </>
  );
  return (
    <header className={isCalm ? 'header calm' : 'header'}>
      <a className="header-home" href="#/" aria-label={`Orrery: ${translate('bar.home')}`}>
        <svg viewBox="0 0 24 24" aria-hidden="true">
          <circle cx="12" cy="12" r="10" />
          <ellipse cx="12" cy="12" rx="11" ry="4.5" transform="rotate(-30 12 12)" />
          <circle cx="12" cy="12" r="3" />
        </svg>
        <span>Orrery</span>
      </a>
      {back && talk === null && (
        <a className="quiet header-back" href={back.href}>
          {back.text}
        </a>
      )}
      {title && <h1>{talk && TalkTitle ? <TalkTitle>{title}</TalkTitle> : title}</h1>}
      {children}
      {!isCalm && (
        <ViewButton
          className="quiet header-search"
          aria-haspopup="dialog"
          aria-label={texts.search}
          title={translate('bar.find')}
          changes={{ paletteOpen: true }}
        >
          <svg className="line-icon" viewBox="0 0 16 16" aria-hidden="true">
            <circle cx="7" cy="7" r="5" />
            <path d="m11 11 4 4" />
          </svg>
          <span>{texts.search}</span>
          <span aria-hidden="true">/</span>
        </ViewButton>
      )}
      {!isCalm && <div className="wide-only">{langButton}</div>}
      {talk !== null && TalkMenu ? (
        <TalkMenu talk={talk}>{menuEntries}</TalkMenu>
      ) : (
        <Dropdown className="header-more" label={<span>{texts.more}</span>} title={texts.more}>
          {menuEntries}
        </Dropdown>
      )}
      {!isCalm && <div className="wide-only">{shareButton}</div>}
      <ExitButton />
    </header>
  );
}

/** Ends a presentation. */
export function ExitButton() {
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

/** The last column of the More menu. */
export function SettingsGroups({ hasRun }: { readonly hasRun: boolean }) {
  return (
    <div>
      <DisplayGroup />
      {hasRun && <TeachGroup />}
      <p className="hint-text">Orrery {ORRERY_VERSION}</p>
    </div>
  );
}

type ViewButtonProps = Parameters<typeof MenuButton>[0] & { readonly changes: Partial<View> };

/** Changes the view, and closes the menu that it is in. */
export function ViewButton({ changes, ...props }: ViewButtonProps) {
  const { store } = useOrrery();
  return <MenuButton {...props} onClick={() => changeView(store, changes)} />;
}

function DisplayGroup() {
  const { store } = useOrrery();
  const texts = useWorkspaceTexts();
  const translate = useTranslate();
  const view = useOrreryState((state) => state.view);
  return (
    <MenuGroup title={texts.display}>
      {(['bothLanguages', 'reducedMotion'] as const).map((setting) => (
        <label key={setting}>
          {texts[setting]}
          <input
            type="checkbox"
            checked={view[setting]}
            onChange={({ target }) => changeView(store, { [setting]: target.checked })}
          />
        </label>
      ))}
      <label>
        {texts.theme}
        <select
          value={view.theme}
          onChange={({ target }) => changeView(store, { theme: target.value as Theme })}
        >
          {THEMES.map((theme) => (
            <option key={theme} value={theme}>
              {texts.themes[theme]}
            </option>
          ))}
        </select>
      </label>
      <ViewButton changes={{ keysOpen: true }}>{translate('bar.keys')}</ViewButton>
    </MenuGroup>
  );
}

export function TeachGroup() {
  const { store } = useOrrery();
  const texts = useWorkspaceTexts();
  const view = useOrreryState((state) => state.view);
  const { AddToTalk, EditButton } = useContext(HeaderPartsContext);
  const isMoment = useOrreryState(
    ({ place }) => place.page === 'stage' && place.route.kind !== 'live',
  );
  return (
    <MenuGroup title={texts.teach}>
      <ViewButton changes={togglePresenting(view)}>
        {view.presenting === null ? texts.present : texts.stopPresenting}
      </ViewButton>
      {view.role === 'own' && (
        <>
          <MenuButton onClick={() => openSpeakerWindow(store)}>{texts.speaker}</MenuButton>
          <ViewButton changes={{ classroom: 'class' }}>{texts.class}</ViewButton>
        </>
      )}
      <ViewButton changes={{ qrOpen: true }}>{texts.qr}</ViewButton>
      <ViewButton changes={{ shareOpen: 'print' }}>{texts.handout}</ViewButton>
      {isMoment && AddToTalk && <AddToTalk />}
      {EditButton && <EditButton className="quiet" />}
    </MenuGroup>
  );
}
