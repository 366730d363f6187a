/** The end of the header on the home page, on the lists and above a run. */

import { getOtherLang } from '../../../i18n/text';
import '../../../styles/actions.css';
import { type PropsWithChildren, type ReactNode, useState } from 'react';
import { Menu } from '../../../components/Menu';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { ORRERY_VERSION } from '../../../protocols/orreryReleases';
import { FIND_DIALOG } from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import { THEMES } from '../../../store/view';
import { useLicenses } from '../../session/licenses/useLicenses';
import { usePageMenuTexts } from './texts';

/** The language switch and the More menu, which begins with `children`. `menu` replaces it. */
export function HeaderActions({
  children,
  menu,
}: PropsWithChildren<{ readonly menu?: ReactNode }>) {
  return (
    <>
      <LanguageButton />
      {menu ?? <MoreMenu>{children}</MoreMenu>}
    </>
  );
}

function LanguageButton() {
  const texts = usePageMenuTexts();
  const { store } = useOrrery();
  const nextLang = getOtherLang(useOrreryState(({ view }) => view.lang));
  return (
    <button
      type="button"
      className="quiet"
      lang={nextLang}
      onClick={() => changeView(store, { lang: nextLang })}
    >
      {texts.otherLang}
    </button>
  );
}

/** Rarely needed commands. */
function MoreMenu({ children }: PropsWithChildren) {
  const texts = usePageMenuTexts();
  const { store } = useOrrery();
  const theme = useOrreryState(({ view }) => view.theme);
  const [isOpen, setOpen] = useState(false);
  const lang = useOrreryState(({ view }) => view.lang);
  const label = texts.label;
  const licenses = useLicenses();
  const dialogs: readonly (readonly [title: string, open: () => void])[] = [
    [texts.keys, () => changeView(store, { keysOpen: true })],
    [texts.open, () => changeView(store, { incoming: { name: '', text: '' } })],
    [texts.progress, () => changeView(store, { progressOpen: true })],
    [`${FIND_DIALOG.title[lang]}…`, () => changeView(store, { findOpen: true })],
    [texts.classroom, () => changeView(store, { offlineOpen: true })],
    [licenses.title, licenses.open],
  ];
  return (
    <>
      <Menu label={label} title={label} isOpen={isOpen} onOpen={setOpen}>
        {children && (
          // biome-ignore lint/a11y: it only observes the clicks of its links and buttons
          <div
            className="menu-list"
            onClick={({ target }) =>
              target instanceof Element && target.closest('[data-closes]') && setOpen(false)
            }
          >
            {children}
          </div>
        )}
        <fieldset className="menu-list">
          <legend className="label">{texts.theme}</legend>
          {THEMES.map((option) => (
            <button
              key={option}
              type="button"
              aria-pressed={option === theme}
              onClick={() => changeView(store, { theme: option })}
            >
              {texts[option]}
            </button>
          ))}
        </fieldset>
        <div className="menu-list menu-language">
          <LanguageButton />
        </div>
        <div className="menu-list">
          {dialogs.map(([title, open]) => (
            <button
              key={title}
              type="button"
              aria-haspopup="dialog"
              onClick={() => {
                setOpen(false);
                open();
              }}
            >
              {title}
            </button>
          ))}
        </div>
        <p className="hint-text">Orrery {ORRERY_VERSION}</p>
      </Menu>
      {licenses.dialog}
    </>
  );
}
