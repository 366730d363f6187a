import { type SVGProps, useLayoutEffect, useRef } from 'react';
import { drawMarks } from './drawMarks';
import type { Mark } from './marks';

/** One mark as a picture in a line of HTML. Its position is its margin, which holds its outline. */
export function InlineMark({ mark, ...props }: SVGProps<SVGSVGElement> & { readonly mark: Mark }) {
  const svg = useRef<SVGSVGElement>(null);
  useLayoutEffect(() => {
    if (svg.current !== null) drawMarks(svg.current, { marks: [mark] });
  });
  const [width, height] = [mark.width + 2 * mark.x, mark.height + 2 * mark.y];
  return (
    <svg
      ref={svg}
      aria-hidden={props.role === undefined}
      width={width}
      height={height}
      {...props}
    />
  );
}
