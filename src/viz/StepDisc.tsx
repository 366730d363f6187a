import { useLayoutEffect, useRef } from 'react';
import { drawMarks } from './drawMarks';
import { createStepMark, type StepItem } from './kit/step';

const SIZE = 32;

/** The kit's step as an inline picture, for lists and sentences. CSS can give it another size. */
export function StepDisc(step: Pick<StepItem, 'number' | 'tone' | 'state'>) {
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    const mark = createStepMark({ id: 'step', ...step }, { x: SIZE / 2, y: SIZE / 2 });
    if (svg.current !== null) drawMarks(svg.current, { marks: [mark] });
  });
  return (
    <svg
      ref={svg}
      className="step-disc"
      aria-hidden="true"
      width={SIZE}
      height={SIZE}
      viewBox={`0 0 ${SIZE} ${SIZE}`}
    />
  );
}
