import type { MouseEvent } from 'react';

const ICONS = {
  previous: 'M-6 -6v12M6 -6v12L-2 0z',
  play: 'M-4 -6v12l10 -6z',
  pause: 'M-4.5 -6h2v12h-2zM2.5 -6h2v12h-2z',
  next: 'M-6 -6v12l8 -6zM6 -6v12',
  zoomOut: 'M-5 0h10',
  zoomIn: 'M-5 0h10M0 -5v10',
  fit: 'M-6 -5v10M6 -5v10M-3 0h6',
  close: 'M-4 -4l8 8M4 -4l-8 8',
};

interface Props {
  readonly name: string;
  readonly icon: keyof typeof ICONS;
  readonly isDisabled?: boolean;
  onPress(event: MouseEvent): void;
}

/**
 * A disabled button stays focusable, so keyboard users keep their place. It reports presses too,
 * because a command that is under way may be about to enable it.
 */
export function IconButton({ name, icon, isDisabled = false, onPress }: Props) {
  return (
    <button
      type="button"
      className={`tl-button is-${icon}`}
      aria-label={name}
      title={name}
      aria-disabled={isDisabled}
      onClick={onPress}
    >
      <svg viewBox="-17 -17 34 34" width="34" height="34" aria-hidden="true">
        <path d={ICONS[icon]} />
      </svg>
    </button>
  );
}
