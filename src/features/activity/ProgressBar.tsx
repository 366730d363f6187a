import './frameFooter.css';
import type { ReactElement } from 'react';

interface Props {
  readonly count: number;
  /** Counts from 0. With `count`, every segment is done. */
  readonly current: number;
  /** Says the same in words. On a phone, only screen readers get it. */
  readonly label?: string | undefined;
}

/** A segment for each chapter, step or question. */
export function ProgressBar({ count, current, label }: Props): ReactElement {
  const indexes = Array.from({ length: count }, (_, index) => index);
  return (
    <div className="progress-bar">
      <ol aria-hidden="true">
        {indexes.map((index) => (
          <li key={index} data-state={getSegmentState(index, current)} />
        ))}
      </ol>
      <span>{label}</span>
    </div>
  );
}

function getSegmentState(index: number, current: number): 'done' | 'now' | 'later' {
  if (index === current) return 'now';
  return index < current ? 'done' : 'later';
}
