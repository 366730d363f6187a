/**
 * The bar under every picture. From left to right: the playback buttons, the track, the speed, the
 * page's tools, Share, a menu, and the page's own ending.
 */

import './bar.css';
import type { ComponentProps, ReactElement, ReactNode } from 'react';
import { Dropdown, MenuButton } from '../../../components/Dropdown';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useTranslate } from '../../../hooks/useTexts';
import { changeView } from '../../../store/store';

export const barTexts = {
  en: { playback: 'Playback', menu: 'Other controls' },
  ko: { playback: '재생', menu: '다른 버튼' },
};

const ICONS = {
  previous: 'M10 3 5 8l5 5',
  play: 'M4.5 3v10L13 8z',
  pause: 'M4 3h2v10H4zM10 3h2v10h-2z',
  replay: 'M2.5 2v4h4M2.8 6A5.6 5.6 0 1 1 2.6 9.5',
  next: 'm6 3 5 5-5 5',
  undo: 'M5 1 1 5l4 4M1 5h9a5 5 0 0 1 0 10H5',
  compare: 'M1 3h6v10H1zM9 3h6v10H9z',
  share: 'M8 10V1M5 4l3-3 3 3M2 8v7h12V8',
  more: 'M2 8h.1M8 8h.1M14 8h.1',
};

/** A narrower bar is short. */
export const MIN_FULL_BAR_WIDTH = 560;

interface BarProps {
  /** A short bar is one row of square buttons, with the speed and Share in its menu. */
  readonly isShort: boolean;
  /** `PlaybackButton`s. */
  readonly buttons: ReactNode;
  /** The marks of a story's sentences, or of an activity's steps. */
  readonly track: ReactNode;
  readonly speed?: ReactNode;
  readonly tools?: ReactNode;
  readonly hasShare?: boolean | undefined;
  /** The menu's first entries. */
  readonly menu?: ReactNode;
  /** The lists below those entries. */
  readonly menuGroups?: ReactNode;
  /** The stage's latest command, or an activity's main button. */
  readonly end?: ReactNode;
}

export function Bar(props: BarProps): ReactElement {
  const { isShort, buttons, track, speed, tools, hasShare, menu, menuGroups, end } = props;
  const texts = barTexts[useOrreryState(({ view }) => view.lang)];
  const share = hasShare && <ShareButton />;
  const hasMenu = Boolean(menu || menuGroups || (isShort && (share || speed)));
  return (
    <div className={isShort ? 'bar-controls is-short' : 'bar-controls'}>
      <div className="story-bar">
        {buttons && (
          <fieldset className="story-buttons" aria-label={texts.playback}>
            {buttons}
          </fieldset>
        )}
        <div className="story-steps" data-frame="progress">
          {track}
        </div>
        {!isShort && speed}
      </div>
      {tools}
      {!isShort && share}
      {hasMenu && (
        <Dropdown className="bar-more" title={texts.menu} label={<Icon name="more" />}>
          <div className="menu-list">
            {menu}
            {isShort && share}
            {isShort && speed}
          </div>
          {menuGroups}
        </Dropdown>
      )}
      {end}
    </div>
  );
}

interface ButtonProps extends ComponentProps<'button'> {
  readonly icon: keyof typeof ICONS;
  readonly text: string;
  /** The tooltip and accessible name, if they should say more than `text`. */
  readonly label?: string | undefined;
}

/** An arrow shows its icon, and the button between the arrows its text where there is room. */
export function PlaybackButton({ icon, text, label = text, ...props }: ButtonProps): ReactElement {
  const isArrow = icon === 'previous' || icon === 'next';
  return (
    <button
      type="button"
      className={`btn is-${icon}${isArrow ? '' : ' is-toggle'}`}
      aria-label={label}
      title={label}
      {...props}
    >
      <Icon name={icon} />
      <span>{text}</span>
    </button>
  );
}

/** A button with a text and an icon. CSS shows the text, or the icon where space is tight. */
export function ToolButton({ icon, text, label = text, ...props }: ButtonProps): ReactElement {
  return (
    <MenuButton className="btn" aria-label={label} title={label} {...props}>
      <span>{text}</span>
      <Icon name={icon} />
    </MenuButton>
  );
}

function ShareButton(): ReactElement {
  const { store } = useOrrery();
  return (
    <ToolButton
      icon="share"
      text={useTranslate()('bar.share')}
      aria-haspopup="dialog"
      onClick={() => changeView(store, { shareOpen: true })}
    />
  );
}

function Icon({ name }: { readonly name: keyof typeof ICONS }): ReactElement {
  return (
    <svg className="line-icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={ICONS[name]} />
    </svg>
  );
}
