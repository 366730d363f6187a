import './outlines.css';
import { useEffect } from 'react';
import { useOrrery } from '../../ui/orrery';
import { useWatching } from './watching';

const MARKS = '.picture svg [role="button"][aria-label]';

/** With less motion nothing draws the eye to what has changed since the still before, so it is outlined. */
export function useOutlines(): void {
  const { store, box } = useOrrery();
  const { screen } = useWatching().screening;
  useEffect(() => {
    const within = () => box?.current ?? document;
    const marks = () => [...within().querySelectorAll(MARKS)];
    let frame = 0;
    // The screen tells of a still before it is drawn: what stands there now is the one before.
    const stop = screen.subscribe(({ shot }, old) => {
      if (shot === old.shot || old.shot === null || !store.getState().view.reducedMotion) return;
      const names = new Set(marks().map(nameOf));
      const looks = new Set(marks().map(lookOf));
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(() => {
        for (const old of within().querySelectorAll('[data-changed]'))
          old.removeAttribute('data-changed');
        // A name may tell more than is drawn, and a look may change for the sake of another thing.
        for (const mark of marks())
          if (!names.has(nameOf(mark)) && !looks.has(lookOf(mark)))
            bodyOf(mark).setAttribute('data-changed', '');
      });
    });
    return () => {
      stop();
      cancelAnimationFrame(frame);
    };
  }, [screen, store, box]);
}

/** Its largest box or disc: its lines and words may reach across the picture. */
function bodyOf(mark: Element): Element {
  const areaOf = (shape: SVGGraphicsElement) => shape.getBBox().width * shape.getBBox().height;
  const shapes = [...mark.querySelectorAll<SVGGraphicsElement>('rect, circle, ellipse')];
  return shapes.filter(areaOf).sort((a, b) => areaOf(b) - areaOf(a))[0] ?? mark;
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
