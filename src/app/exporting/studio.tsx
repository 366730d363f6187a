import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { Lang } from '../../i18n/text';
import type { Still } from './stillPicture';

/** Where things are drawn that are only to become files. The viewer's page does not move for it. */

/** Something that takes time. */
export interface Job {
  /** Aborted when it is cancelled, has failed or is done: whatever was set up for it goes then. */
  readonly signal: AbortSignal;
  /** So many of so many are done. */
  tell(done: number, all: number): void;
}

/** A film before it is encoded. */
export interface Reel {
  /** Whole seconds; that of a run which ends sooner has fewer. */
  readonly seconds: number;
  /** `rate` stills for each second, as large as a `SLIDE`. */
  frames(rate: number, job: Job): AsyncIterable<Still>;
}

/** CSS pixels. */
export const SLIDE = { width: 1280, height: 720 } as const;
/** Frames a second; a GIF's greatest length, and its size as a share of a slide's. */
export const WEBM = { rate: 24 } as const;
export const GIF = { rate: 12, seconds: 10, scale: 0.75 } as const;

/**
 * Returns how to draw: at once, and the result is the outermost element. That throws what the drawing throws, and the
 * reason of the `signal` once it is aborted. `isPaper` = ink on white, whatever the viewer's theme.
 */
export function openStudio(signal: AbortSignal, lang: Lang, isPaper = false) {
  signal.throwIfAborted();
  const place = document.createElement('div');
  Object.assign(place, { className: isPaper ? 'studio paper' : 'studio', inert: true, lang });
  if (isPaper) place.dataset.theme = 'projector';
  document.body.append(place);
  const failures: unknown[] = [];
  const root = createRoot(place, { onUncaughtError: (error) => failures.push(error) });
  // The dialog may be closing just now, and React takes down one tree at a time.
  signal.addEventListener('abort', () =>
    queueMicrotask(() => {
      root.unmount();
      place.remove();
    }),
  );
  return (what: ReactNode): HTMLElement => {
    signal.throwIfAborted();
    flushSync(() => root.render(what));
    if (failures.length > 0) throw failures[0];
    return place.firstElementChild as HTMLElement;
  };
}
