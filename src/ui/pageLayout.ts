import { useSyncExternalStore } from 'react';
import type { Variant } from '../scenario/panel';
import { type Staged, stagedPanels } from '../store/shownPanels';
import type { Theme } from '../store/view';

/** Which of the five pages the window gets (experience.md §2). */

/** Three columns; two, with the inspector as a sheet; one and a strip; an article; a classroom wall. */
export type Layout = 'wide' | 'medium' | 'narrow' | 'article' | 'projector';

/** Less height than this is read downwards; `stage.css` then puts the stage first. */
const LOW = 520;

export function layoutOf(width: number, theme: Theme, height = LOW): Layout {
  if (width < 640) return 'article';
  // A frame in a course page: in rows, nothing of the stage would be left between text and timeline.
  if (height < LOW && width < 1280 && theme !== 'projector') return 'article';
  if (theme === 'projector') return 'projector';
  if (width >= 1280) return 'wide';
  return width >= 960 ? 'medium' : 'narrow';
}

/** The largest windows in which a page is laid out as it is. No media query of that page lies above them. */
const LARGEST = { wall: [1366, 768], lesson: [1440, 900], desk: [1920, 1080] } as const;

/**
 * The browser's own zoom, where it can be told: Chromium and Safari measure the window's outside without it. Borders
 * and a docked panel take away from one side only, or little. Otherwise, and in a frame, 1.
 */
export function browserZoom(): number {
  const zoom = Math.min(outerWidth / innerWidth, outerHeight / innerHeight);
  return top === window && zoom > 1.2 ? zoom : 1;
}

/**
 * By how much everything is enlarged in a window of this size, in CSS pixels; never less than 1. What the browser's
 * zoom (`own`) has enlarged, up to twice, is not taken back.
 */
export function zoomOf(width: number, height: number, theme: Theme, page: string, own = 1): number {
  const isWall = theme === 'projector' && (page === 'lesson' || page === 'stage');
  const [wide, high] = LARGEST[isWall ? 'wall' : page === 'lesson' ? 'lesson' : 'desk'];
  return Math.max(1, Math.min(own, 2) * Math.min(width / wide, height / high));
}

export function variantOf(layout: Layout): Variant {
  return layout === 'article' || layout === 'projector' ? layout : 'study';
}

/** What the narrowest window with three columns leaves to the panels between the narration and the inspector. */
const BETWEEN = 1280 - 2 * 320 - 48;

/** The inspector has a column of its own where the panels do not need its width; there it lies over the stage. */
export function hasInspectorColumn(layout: Layout, state: Staged): boolean {
  if (layout !== 'wide') return false;
  const columns = stagedPanels(state).filter(({ area }) => area === 'main');
  const needed = columns.reduce((sum, { half, least }) => {
    const { width } = typeof least === 'function' ? half : least;
    return sum + width + ACROSS;
  }, -ACROSS);
  return needed <= BETWEEN;
}

export function useLayout(theme: Theme): Layout {
  return useSyncExternalStore(onResize, () =>
    layoutOf(window.innerWidth, theme, window.innerHeight),
  );
}

export function onResize(notify: () => void): () => void {
  window.addEventListener('resize', notify);
  return () => window.removeEventListener('resize', notify);
}

export const ACROSS = 28;
