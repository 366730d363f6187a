import { memo, type ReactNode } from 'react';
import type { Typed } from '../../player/types';
import { changeView, type State, select } from '../../store/store';
import { printTime } from '../../ui/narration';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { useCopy } from '../../ui/useCopy';
import { goTo } from '../inspector/walking';
import { texts } from './consoleTexts';

/** One command of the transcript. Each answer of the player brings all of them anew; one that has not changed is not drawn again. */
export const Said = memo(
  function Said({ typed }: { typed: Typed }) {
    const { store, session } = useOrrery();
    const words = texts[useOrreryState(({ view }) => view.lang)];
    const [copying, copy] = useCopy();
    const { event, since, who, member, line, stdin, said, hasChanged } = typed;
    const time = printTime(since);
    const names = member === '' ? namesIn(store.getState()) : new Map<string, string[]>();
    const pick = (id: string) => {
      select(store, { kind: 'entity', id });
      changeView(store, { inspectorOpen: true });
    };
    return (
      <div className="dock-entry" data-command={line} data-running={typed.isRunning || undefined}>
        <div className="dock-line">
          <code lang="en">{line}</code>
          <span className="dock-margin">
            {typed.isRunning && <b>{words.isRunning}</b>}
            {said.length > 0 && (
              <button
                type="button"
                className={`dock-copy ${copying}`}
                title={words.copyLabel}
                onClick={() => copy(said.map(({ text }) => text).join(''))}
              >
                {{ idle: words.copy, copied: words.copied, failed: words.notCopied }[copying]}
              </button>
            )}
            {member !== '' && <span lang="en">{who === '' ? member : `${who} → ${member}`}</span>}
            <button
              type="button"
              title={`${hasChanged ? words.changed : words.looked}. ${words.goTo(time)}`}
              data-changed={hasChanged}
              onClick={() => goTo(store, session, event)}
            >
              <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
                <path d="M7 2 12.5 12h-11z" />
              </svg>
              <time>{time}</time>
            </button>
          </span>
        </div>
        {stdin !== '' && (
          <details>
            <summary>{words.input(stdin.trimEnd().split('\n').length)}</summary>
            <pre lang="en">{stdin}</pre>
          </details>
        )}
        <pre lang="en" data-output="">
          {said.map(({ text, isError }, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: what was printed only grows at its end
            <span key={i} className={!isError ? undefined : toneOf(text)}>
              {isError ? text : linked(text, line, names, pick)}
            </span>
          ))}
          {typed.isInterrupted && '^C'}
        </pre>
      </div>
    );
  },
  (one, other) => JSON.stringify(one.typed) === JSON.stringify(other.typed),
);

/** Not all that stands on standard error is a failure. */
function toneOf(text: string): string {
  return /^(Warning: |No resources found)/.test(text) ? 'dock-warning' : 'dock-error';
}

const known = new WeakMap<object, Map<string, string[]>>();

/** Ids of the Kubernetes objects on the stage, by their names. */
function namesIn({ instant: { objects } }: State): Map<string, string[]> {
  const names = known.get(objects) ?? new Map<string, string[]>();
  if (known.has(objects)) return names;
  known.set(objects, names);
  for (const [id, { kind }] of objects) {
    if (!['pod', 'workload', 'node', 'listed'].includes(kind)) continue;
    const name = id.slice(id.lastIndexOf('/') + 1);
    names.set(name, [...(names.get(name) ?? []), id]);
  }
  return names;
}

/** Names in a table or behind their kind (`deployment.apps/web`) can be pressed; the palette finds them for the keyboard. */
function linked(
  text: string,
  line: string,
  names: ReadonlyMap<string, readonly string[]>,
  pick: (id: string) => void,
): ReactNode {
  const parts: ReactNode[] = [];
  let from = 0;
  const namespace = / (?:-n|--namespace)[ =](\S+)/.exec(line)?.[1] ?? 'default';
  for (const match of text.matchAll(
    /(?<!\S)(?:([a-z]+)[a-z0-9.]*\/)?([a-z0-9][a-z0-9.-]*)(?!\S)/g,
  )) {
    const [word, kind, name = ''] = match;
    const isFirst = match.index === 0 || text[match.index - 1] === '\n';
    const fitting = (names.get(name) ?? []).filter((id) => {
      const [its = '', within, more] = id.split('/');
      if (more !== undefined && within !== namespace && !/ -A\b|--all-namespaces/.test(line))
        return false;
      if (kind !== undefined) return its === kind;
      // `web` may be a Deployment, a Service or a label: only the command tells.
      return its === 'node' || its === 'pod' || (isFirst && line.includes(` ${its.slice(0, 5)}`));
    });
    const [id] = fitting;
    if (id === undefined || fitting.length > 1) continue;
    parts.push(
      text.slice(from, match.index),
      // biome-ignore lint/a11y: a stop of Tab for each name would bury the field
      <span key={match.index} data-names={id} onClick={() => pick(id)}>
        {word}
      </span>,
    );
    from = match.index + word.length;
  }
  return [...parts, text.slice(from)];
}
