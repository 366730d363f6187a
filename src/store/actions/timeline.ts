/** Store actions for the timeline's bookmarks and breakpoints. */

import type { BreakHit, BreakSpec } from '../../player/breakpoints';
import type { Store } from '../store';
import {
  dropBookmark,
  isSameBreak,
  renameBookmark,
  type TimelineMarks,
  toggleBookmark,
} from '../timelineMarks';

export function toggleBookmarkAt(store: Store, at: number): void {
  changeMarks(store, (marks) => toggleBookmark(marks, at, ''));
}

export function labelBookmarkAt(store: Store, at: number, label: string): void {
  changeMarks(store, (marks) => renameBookmark(marks, at, label));
}

export function removeBookmarkAt(store: Store, at: number): void {
  changeMarks(store, (marks) => dropBookmark(marks, at));
}

/** Adds or removes a breakpoint. Clears all hits until `showBreakpointHits` stores new ones. */
export function toggleBreakpoint(store: Store, spec: BreakSpec): void {
  changeMarks(store, (marks) => {
    const others = marks.breakpoints.filter((other) => !isSameBreak(other, spec));
    const breakpoints = others.length < marks.breakpoints.length ? others : [...others, spec];
    return { ...marks, breakpoints, breakpointHits: [] };
  });
}

export function showBreakpointHits(store: Store, breakpointHits: readonly BreakHit[]): void {
  changeMarks(store, (marks) => ({ ...marks, breakpointHits }));
}

function changeMarks(store: Store, change: (marks: TimelineMarks) => TimelineMarks): void {
  store.setState(({ marks }) => ({ marks: change(marks) }));
}
