/** Brings the text that a block or an answer has uncovered into view. */

import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { PartFlow } from './usePartFlow';

/** In pixels, around the new text. */
const MARGIN = 10;

/**
 * Scrolls to new text as it appears. A presented guide's text is covered while commands play, so
 * the returned functions let the clicker show that text later.
 */
export function useNewText(root: RefObject<HTMLElement | null>, flow: PartFlow, part: number) {
  const { shownCount, tried } = flow.progress;
  const { openQuestion } = flow;
  const tryCount = [...tried.values()].flat().length;
  const isAsking = openQuestion !== undefined;
  const previous = useRef({ part, elementCount: 0, wasAsking: false });
  const unread = useRef<Element | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: these values stand for what is shown
  useLayoutEffect(() => {
    const elements = root.current?.querySelectorAll('.guide-text > :not(.skip-question)') ?? [];
    const before = previous.current;
    previous.current = { part, elementCount: elements.length, wasAsking: isAsking };
    unread.current = null;
    // A part that has just opened starts at its top.
    if (before.part !== part || before.elementCount === 0) return;
    // An answer's verdict is inside the question, which was the last element.
    const verdict = elements[before.elementCount - 1]?.querySelector('.guide-verdict');
    unread.current = (before.wasAsking && verdict) || elements[before.elementCount] || null;
    if (unread.current) scrollToText(unread.current);
  }, [root, part, shownCount, tryCount, openQuestion?.line]);
  return {
    hasUnread: () => unread.current !== null,
    showUnread(): void {
      if (unread.current) scrollToText(unread.current);
      unread.current = null;
    },
  };
}

/** Shows as much after `first` as fits, without losing its start. */
export function scrollToText(first: Element): void {
  const pane = first.closest('.workspace-task');
  if (!pane) return;
  const top = first.getBoundingClientRect().top - pane.getBoundingClientRect().top - MARGIN;
  // Rectangles are measured after the page's CSS scaling, and `scrollTop` before it.
  pane.scrollTop += (top * pane.clientHeight) / pane.getBoundingClientRect().height;
}
