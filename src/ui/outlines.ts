import './outlines.css';
import { useEffect } from 'react';
import { useOrrery } from './orrery';

const MARKS = ':is(.picture, .panel-space) svg [role="button"][aria-label]';
/** Where more things than these are drawn and all have changed, outlines would single nothing out. */
const FEW = 4;
/** The same where more than these have changed and are most of the picture, as after a long leap. */
const MANY = 8;

/**
 * With less motion nothing draws the eye to what has changed since the still before, so it is outlined, in a lesson
 * and in Explore. `watch` tells of each still before it is drawn, and returns how to stop that.
 */
export function useOutlines(watch: (onStill: () => void) => () => void): void {
  const { store, box } = useOrrery();
  useEffect(() => {
    const within = () => box?.current ?? document.body;
    const marks = () => [...within().querySelectorAll(MARKS)];
    let names = new Set<string | null>();
    let looks = new Set<string>();
    /** A panel that was opened since has no still before. */
    let places = new Set<Element | null>();
    let frame = 0;
    function outline(): void {
      frame = 0;
      for (const old of within().querySelectorAll('[data-changed]'))
        old.removeAttribute('data-changed');
      const all = marks().filter((mark) => places.has(placeOf(mark)));
      // A name may tell more than is drawn, and a look may change for the sake of another thing.
      const changed = all.filter((mark) => !names.has(nameOf(mark)) && !looks.has(lookOf(mark)));
      const isFlood = changed.length > Math.max(MANY, all.length / 2);
      if (!isFlood && (changed.length < all.length || all.length <= FEW))
        for (const mark of changed) bodyOf(mark).setAttribute('data-changed', '');
    }
    function soon(): void {
      frame ||= requestAnimationFrame(outline);
    }
    // Panels are drawn in turns.
    const observer = new MutationObserver(soon);
    const stop = watch(() => {
      if (!store.getState().view.reducedMotion) return observer.disconnect();
      const before = marks();
      names = new Set(before.map(nameOf));
      looks = new Set(before.map(lookOf));
      places = new Set(before.map(placeOf));
      observer.observe(within(), { subtree: true, attributeFilter: ['aria-label'] });
      soon();
    });
    // Other words for the same things are no change.
    const stopAtLanguage = store.subscribe(({ view }, old) => {
      if (view.lang !== old.view.lang) observer.disconnect();
    });
    return () => {
      stop();
      stopAtLanguage();
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [watch, store, box]);
}

/** Its largest box or disc that is seen: its lines and words may reach across the picture. */
function bodyOf(mark: Element): Element {
  const areaOf = (shape: SVGGraphicsElement) => shape.getBBox().width * shape.getBBox().height;
  const shapes = [...mark.querySelectorAll<SVGGraphicsElement>('rect, circle, ellipse')];
  const seen = shapes.filter(
    (shape) => areaOf(shape) > 0 && (shape.matches('rect') || isPainted(shape)),
  );
  return seen.sort((a, b) => areaOf(b) - areaOf(a))[0] ?? mark;
}

function isPainted(shape: Element): boolean {
  const { fill, stroke, opacity, visibility } = getComputedStyle(shape);
  const hasPaint = [fill, stroke].some((paint) => !/^(none|rgba.*, 0\))$/.test(paint));
  return hasPaint && opacity !== '0' && visibility === 'visible';
}

function placeOf(mark: Element): Element | null {
  return mark.closest('.picture, .panel-space');
}

function nameOf(mark: Element): string | null {
  return mark.getAttribute('aria-label');
}

/** What it is, how it is styled and what is written on it; not where it stands. */
function lookOf(mark: Element): string {
  const parts = [mark, ...mark.querySelectorAll(':not(title)')].map((part) => [
    ...['data-entity', 'data-state', 'class'].map((name) => part.getAttribute(name)),
    part.matches('text') ? part.textContent : '',
  ]);
  return parts.join();
}
