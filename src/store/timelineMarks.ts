/** The user's bookmarks and breakpoints. */
import type { BreakHit, BreakSpec } from '../player/breakpoints';

export interface Bookmark {
  readonly at: number;
  readonly label: string;
}

export interface TimelineMarks {
  /** Sorted by time. */
  readonly bookmarks: readonly Bookmark[];
  readonly breakpoints: readonly BreakSpec[];
  /** Where this run hits the breakpoints, sorted by time. */
  readonly breakpointHits: readonly BreakHit[];
}

export const NO_MARKS: TimelineMarks = {
  bookmarks: [],
  breakpoints: [],
  breakpointHits: [],
};

/** Adds a bookmark, or removes the one at that time. */
export function toggleBookmark(marks: TimelineMarks, at: number, label: string): TimelineMarks {
  const others = marks.bookmarks.filter((bookmark) => bookmark.at !== at);
  const bookmarks =
    others.length < marks.bookmarks.length
      ? others
      : [...others, { at, label }].sort((a, b) => a.at - b.at);
  return { ...marks, bookmarks };
}

export function renameBookmark(marks: TimelineMarks, at: number, label: string): TimelineMarks {
  const bookmarks = marks.bookmarks.map((bookmark) =>
    bookmark.at === at ? { at, label } : bookmark,
  );
  return { ...marks, bookmarks };
}

export function dropBookmark(marks: TimelineMarks, at: number): TimelineMarks {
  return { ...marks, bookmarks: marks.bookmarks.filter((bookmark) => bookmark.at !== at) };
}

export function isSameBreak(a: BreakSpec, b: BreakSpec): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}

/** Returns the time of the first hit after `at`, or null. */
export function getNextBreakTime({ breakpointHits }: TimelineMarks, at: number): number | null {
  return breakpointHits.find((hit) => hit.at > at)?.at ?? null;
}

export function findBreakHitAt({ breakpointHits }: TimelineMarks, at: number): BreakHit | null {
  return breakpointHits.find((hit) => hit.at === at) ?? null;
}
