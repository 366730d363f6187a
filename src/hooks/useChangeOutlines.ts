/** Outlines the marks that changed between frames when motion is reduced. */

import './outlines.css';
import { useEffect } from 'react';
import { useOrrery } from './useOrrery';

/** A listing and a request's stages mark their own changes, and a handle follows its subject. */
const MARK_SELECTOR =
  ':is(.picture, .panel-space) svg [role="button"][aria-label]:not(.kit-row, .kit-listing, [data-outcome], [data-handle])';
/** If more marks than this are drawn and all changed, outlines would highlight nothing. */
const MAX_MARKS_IF_ALL_CHANGED = 4;
/**
 * Likewise if more than this many changed and they are most of the picture, as after a long jump.
 */
const MAX_CHANGED_MARKS = 8;

/**
 * Without motion nothing draws the eye to changes, so they are outlined, in lessons and in Explore.
 * `subscribe` reports each frame before it is drawn, and returns an unsubscribe function.
 */
export function useChangeOutlines(subscribe: (onFrame: () => void) => () => void): void {
  const { store, containerRef } = useOrrery();
  useEffect(() => {
    const getRoot = () => containerRef?.current ?? document.body;
    const queryMarks = () => [...getRoot().querySelectorAll(MARK_SELECTOR)];
    let previousLabels = new Set<string | null>();
    let previousAppearances = new Set<string>();
    /** A newly opened panel has no previous frame to compare with. */
    let previousContainers = new Set<Element | null>();
    let previousStates = new Map<Element, string | null>();
    let frame = 0;
    function outlineChanges(): void {
      frame = 0;
      for (const old of getRoot().querySelectorAll('[data-changed]'))
        old.removeAttribute('data-changed');
      // A chain of causes has outlines of its own.
      if (getRoot().querySelector('[data-entity^="cause/"]')) return;
      const comparable = queryMarks().filter((mark) => previousContainers.has(getContainer(mark)));
      // Both must change: a label can say more than is drawn, and an appearance can change because
      // of another mark.
      const changed = comparable.filter(
        (mark) =>
          !previousLabels.has(getLabel(mark)) && !previousAppearances.has(getAppearanceKey(mark)),
      );
      const isTooMany = changed.length > Math.max(MAX_CHANGED_MARKS, comparable.length / 2);
      const isAll =
        changed.length === comparable.length && changed.length > MAX_MARKS_IF_ALL_CHANGED;
      // If most of the picture has changed, only a new state stands out, such as a new leader.
      for (const mark of isTooMany || isAll ? changed.filter(hasNewState) : changed)
        findBodyShape(mark).setAttribute('data-changed', '');
    }
    function hasNewState(mark: Element): boolean {
      return (
        previousStates.has(mark) && previousStates.get(mark) !== mark.getAttribute('data-state')
      );
    }
    function scheduleOutline(): void {
      frame ||= requestAnimationFrame(outlineChanges);
    }
    // Panels may be redrawn in different frames.
    const observer = new MutationObserver(scheduleOutline);
    const unsubscribe = subscribe(() => {
      if (!store.getState().view.reducedMotion) return observer.disconnect();
      const before = queryMarks();
      previousLabels = new Set(before.map(getLabel));
      previousAppearances = new Set(before.map(getAppearanceKey));
      previousStates = new Map(before.map((mark) => [mark, mark.getAttribute('data-state')]));
      previousContainers = new Set(before.map(getContainer));
      observer.observe(getRoot(), { subtree: true, attributeFilter: ['aria-label'] });
      scheduleOutline();
    });
    // A language switch changes the labels but is not a change.
    const unsubscribeFromLanguage = store.subscribe(({ view }, old) => {
      if (view.lang !== old.view.lang) observer.disconnect();
    });
    return () => {
      unsubscribe();
      unsubscribeFromLanguage();
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [subscribe, store, containerRef]);
}

/** Returns the mark's largest visible box or circle; its lines and text may span the picture. */
function findBodyShape(mark: Element): Element {
  if (mark.matches('.kit-link')) return mark;
  const getArea = (shape: SVGGraphicsElement) => shape.getBBox().width * shape.getBBox().height;
  const shapes = [...mark.querySelectorAll<SVGGraphicsElement>('rect, circle, ellipse')];
  const visible = shapes.filter(
    (shape) => getArea(shape) > 0 && (shape.matches('rect') || isPainted(shape)),
  );
  return visible.sort((a, b) => getArea(b) - getArea(a))[0] ?? mark;
}

function isPainted(shape: Element): boolean {
  const { fill, stroke, opacity, visibility } = getComputedStyle(shape);
  const hasPaint = [fill, stroke].some((paint) => !/^(none|rgba.*, 0\))$/.test(paint));
  return hasPaint && opacity !== '0' && visibility === 'visible';
}

function getContainer(mark: Element): Element | null {
  return mark.closest('.picture, .panel-space');
}

function getLabel(mark: Element): string | null {
  return mark.getAttribute('aria-label');
}

/** Covers the mark's identity, classes and text, but not its position. */
function getAppearanceKey(mark: Element): string {
  const parts = [mark, ...mark.querySelectorAll(':not(title)')].map((part) => [
    ...['data-entity', 'data-state', 'class'].map((name) => part.getAttribute(name)),
    part.matches('text') ? part.textContent : '',
  ]);
  return parts.join();
}
