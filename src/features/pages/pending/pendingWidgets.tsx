/** Components and hooks shared by the Pending tool's views. */

import { useState } from 'react';
import type { DumpProblem } from '../../../explain/pending/dump';
import { useCopy } from '../../../hooks/useCopy';
import { usePendingTexts } from './texts';

/** The maximum number of node names or boxes next to one fragment. */
export const MAX_NODE_MARKS = 24;

/** Shows the start of a long list, and at least doubles it on request. */
export function useExpandableList<T>(items: readonly T[], initialCount: number) {
  const [count, setCount] = useState(initialCount);
  return {
    shown: items.slice(0, count),
    rest: items.slice(count),
    showMore: () => setCount(Math.max(2 * count, count + 100)),
  };
}

export function MoreButton({
  rest,
  showMore,
}: {
  readonly rest: readonly unknown[];
  readonly showMore: () => void;
}) {
  const { labels } = usePendingTexts();
  return (
    rest.length > 0 && (
      <button type="button" className="link wp-more" onClick={showMore}>
        {labels.more(rest.length)}
      </button>
    )
  );
}

/** Diff lines or commands with a Copy button. */
export function CopyableLines({ lines }: { readonly lines: readonly string[] }) {
  const { labels } = usePendingTexts();
  const [copyStatus, copy] = useCopy();
  return (
    <div className="wp-copy">
      <pre className="mono" lang="en">
        {[...lines.entries()].map(([index, line]) => (
          <span key={index} data-sign={line[0]}>
            {line}
          </span>
        ))}
      </pre>
      <button
        type="button"
        className="btn"
        aria-live="polite"
        onClick={() => copy(lines.join('\n'))}
      >
        {labels.copy[copyStatus]}
      </button>
    </div>
  );
}

export function Problems({ problems }: { readonly problems: readonly DumpProblem[] }) {
  const { labels } = usePendingTexts();
  const list = useExpandableList(problems, 200);
  if (problems.length === 0) return null;
  return (
    <details className="wp-problems" open>
      <summary>{labels.problems(problems.length)}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys must be able to scroll it */}
      <ul tabIndex={0}>
        {[...list.shown.entries()].map(([index, { file, line, message, text }]) => (
          <li key={index} data-line={line}>
            <b>{`${file} ${labels.line(line)}`}</b> <span lang="en">{message}</span>{' '}
            <code>{text}</code>
          </li>
        ))}
      </ul>
      <MoreButton {...list} />
    </details>
  );
}

export function Notes({ notes }: { readonly notes: readonly string[] }) {
  return notes.map((note) => <p key={note}>{note}</p>);
}
