/** Small header buttons for the language, theme, palette and keyboard help. */

import type { ReactNode } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useTranslate } from '../../hooks/useTexts';
import { changeView } from '../../store/store';
import { getNextTheme, getOtherLang } from '../../store/view';

export function LangButton() {
  const translate = useTranslate();
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <button
      type="button"
      className="quiet"
      aria-label={translate('bar.lang')}
      onClick={() => changeView(store, { lang: getOtherLang(lang) })}
    >
      {lang === 'ko' ? <b>ko</b> : 'ko'}
      <span>&nbsp;·&nbsp;</span>
      {lang === 'en' ? <b>en</b> : 'en'}
    </button>
  );
}

export function ThemeButton() {
  const translate = useTranslate();
  const { store } = useOrrery();
  const theme = useOrreryState(({ view }) => view.theme);
  return (
    <IconButton
      label={translate(`theme.${theme}`)}
      onClick={() => changeView(store, { theme: getNextTheme(theme) })}
    >
      <Icon>
        <circle cx="8" cy="8" r="6.5" fill="none" stroke="currentColor" strokeWidth="1.4" />
        <path d="M8 1.5a6.5 6.5 0 0 1 0 13z" fill="currentColor" />
      </Icon>
    </IconButton>
  );
}

/** Opens the command palette without a keyboard. */
export function PaletteButton() {
  const translate = useTranslate();
  const { store } = useOrrery();
  return (
    <IconButton
      label={translate('bar.find')}
      opensDialog
      onClick={() => changeView(store, { paletteOpen: true })}
    >
      <Icon>
        <circle cx="7" cy="7" r="4.8" fill="none" stroke="currentColor" strokeWidth="1.4" />
        <path d="M10.6 10.6 14.5 14.5" fill="none" stroke="currentColor" strokeWidth="1.4" />
      </Icon>
    </IconButton>
  );
}

export function KeysButton() {
  const translate = useTranslate();
  const { store } = useOrrery();
  return (
    <IconButton
      label={translate('bar.keys')}
      opensDialog
      onClick={() => changeView(store, { keysOpen: true })}
    >
      ?
    </IconButton>
  );
}

interface IconButtonProps {
  readonly label: string;
  readonly opensDialog?: boolean;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

/** An icon button with an accessible label. */
function IconButton({ label, opensDialog = false, onClick, children }: IconButtonProps) {
  return (
    <button
      type="button"
      className="quiet"
      aria-label={label}
      title={label}
      aria-haspopup={opensDialog ? 'dialog' : undefined}
      onClick={onClick}
    >
      {children}
    </button>
  );
}

function Icon({ children }: { children: ReactNode }) {
  return (
    <svg width="16" height="16" viewBox="0 0 16 16" aria-hidden="true">
      {children}
    </svg>
  );
}
