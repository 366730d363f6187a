import { type ReactNode, useState } from 'react';
import type { DumpProblem } from '../../explain/pending/dump';
import { useCopy } from '../../ui/useCopy';
import { useWords } from './texts';

/** What the views of the tool share. */

/** Names or boxes beside one fragment. */
export const MARKS_MOST = 24;

/** A long list begins short, and doubles for whoever asks. */
export function useFirst<T>(all: readonly T[], first: number) {
  const [count, setCount] = useState(first);
  return {
    shown: all.slice(0, count),
    rest: all.slice(count),
    grow: () => setCount(Math.max(2 * count, count + 100)),
  };
}

export function MoreButton({
  rest,
  grow,
}: {
  readonly rest: readonly unknown[];
  readonly grow: () => void;
}) {
  const { words } = useWords();
  return (
    rest.length > 0 && (
      <button type="button" className="link wp-more" onClick={grow}>
        {words.more(rest.length)}
      </button>
    )
  );
}

/** Lines of a diff or commands, and a way to take them along. */
export function Copyable({ lines }: { readonly lines: readonly string[] }) {
  const { words } = useWords();
  const [state, copy] = useCopy();
  return (
    <div className="wp-copy">
      <pre className="mono" lang="en">
        {[...lines.entries()].map(([place, line]) => (
          <span key={place} data-sign={line[0]}>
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
        {words.copy[state]}
      </button>
    </div>
  );
}

export function FileButton({
  onFiles,
  children,
}: {
  readonly onFiles: (files: File[]) => void;
  readonly children: ReactNode;
}) {
  return (
    <label className="btn file-button">
      {children}
      <input
        type="file"
        multiple
        onChange={({ currentTarget }) => {
          const files = [...(currentTarget.files ?? [])];
          // The same file may be chosen again after it was changed.
          currentTarget.value = '';
          if (files.length > 0) onFiles(files);
        }}
      />
    </label>
  );
}

export function Problems({ problems }: { readonly problems: readonly DumpProblem[] }) {
  const { words } = useWords();
  const list = useFirst(problems, 200);
  if (problems.length === 0) return null;
  return (
    <details className="wp-problems" open>
      <summary>{words.problems(problems.length)}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys must be able to scroll it */}
      <ul tabIndex={0}>
        {[...list.shown.entries()].map(([place, { file, line, message, text }]) => (
          <li key={place} data-line={line}>
            <b>{`${file} ${words.line(line)}`}</b> <span lang="en">{message}</span>{' '}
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
