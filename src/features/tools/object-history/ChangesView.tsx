/** Lists the objects and files that differ between two moments of a run, each with its diff. */

import './history.css';
import { useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { DiffLines } from '../../../components/DiffLines';
import { Select } from '../../../components/Select';
import type { Change, Changes } from '../../../explain/object-changes/types';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import { changeView, getQuestionHorizon } from '../../../store/store';
import { formatTime } from '../../../viz/axis';
import { type HistoryTexts, historyTexts } from './historyTexts';

const MINUTE_MICROS = 60_000_000;
const MAX_COMMAND_CHARS = 60;
/**
 * A diff starts collapsed if it has more lines, or the list has more changes, than these limits.
 */
const MAX_OPEN_LINES = 24;
const MAX_OPEN_CHANGES = 12;

export default function ChangesView() {
  const { labRules } = useOrrery();
  const texts = historyTexts[useOrreryState(({ view }) => view.lang)];
  const now = useOrreryState(({ instant }) => instant.at);
  const [chosenRange, setChosenRange] = useState<{ readonly from?: number; readonly to?: number }>(
    {},
  );
  // Routine changes (Leases, Events, heartbeats and logs) happen all the time, so they start hidden.
  const [hasRoutine, setHasRoutine] = useState(false);
  const request = { ...chosenRange, hasRoutine };
  // Keep the previous result while loading, so that the selects keep their options and the focus.
  const { data: result, isStale } = useRunQuery('changes', request, { keepsPrevious: true });
  const moments = useMoments(result);
  if (result === undefined)
    return (
      <p className="history-wait" role="status" aria-busy="true">
        {texts.loading}
      </p>
    );

  const { changes, omittedCount } = result;
  // While a new choice loads, the selects already show it.
  const range = { from: result.from, to: result.to, ...(isStale && chosenRange) };
  const renderMomentSelect = (side: 'from' | 'to') => (
    <label>
      {texts[side]}
      <Select
        value={range[side]}
        options={moments.map(([at, name]) => [at, `${formatTime(at)} · ${name}`])}
        onChange={(at) => setChosenRange({ ...range, [side]: at })}
      />
    </label>
  );
  return (
    <>
      <div className="changes-moments">
        {renderMomentSelect('from')}
        {renderMomentSelect('to')}
      </div>
      <div className="manifest-toolbar">
        <Checkbox checked={hasRoutine} onChange={setHasRoutine}>
          {texts.routine(result.routineCount)}
        </Checkbox>
      </div>
      <div key={`${result.from} ${result.to}`} className="changes" aria-busy={isStale}>
        {changes.map((change) => (
          <ChangeItem
            key={`${change.id} ${change.place} ${change.name}`}
            change={change}
            texts={texts}
            isOpen={changes.length <= MAX_OPEN_CHANGES && change.diff.length <= MAX_OPEN_LINES}
            isCurrent={result.to === now && change.id !== '' && change.change !== 'removed'}
          />
        ))}
      </div>
      <footer>
        <p role="status">
          {texts.count(changes.length + omittedCount)}
          {omittedCount > 0 && ` · ${texts.omitted(omittedCount)}`}
        </p>
        {labRules === undefined && <span className="hint-text">{texts.otherMoments}</span>}
      </footer>
    </>
  );
}

/**
 * Returns the times that can be compared, sorted, each with a label. If several entries of `names`
 * have the same time, the last entry's label is used.
 */
function useMoments(changes: Changes | undefined): (readonly [at: number, name: string])[] {
  const lang = useOrreryState(({ view }) => view.lang);
  const now = useOrreryState(({ instant }) => instant.at);
  const bookmarks = useOrreryState(({ marks }) => marks.bookmarks);
  // During a lesson's question, times after `horizon` are omitted, as they could reveal the answer.
  const horizon = useOrreryState(getQuestionHorizon) ?? Number.POSITIVE_INFINITY;
  const texts = historyTexts[lang];
  if (changes === undefined) return [];
  const { start, from, to, actions } = changes;
  const shorten = (text: string) =>
    text.length > MAX_COMMAND_CHARS ? `${text.slice(0, MAX_COMMAND_CHARS)}…` : text;
  const names = new Map<number, string>([
    [from, texts.from],
    [to, texts.to],
    [now - MINUTE_MICROS, texts.minuteAgo],
    [start, texts.start],
    ...actions.map(({ at, values }) => {
      const description = String(values.command ?? values[lang]);
      return [at, texts.before(shorten(description))] as const;
    }),
    ...bookmarks.map(({ at, label }) => [at, label || texts.bookmark] as const),
    [now, texts.now],
  ]);
  return [...names]
    .filter(([at]) => at >= start && at <= Math.max(now, horizon))
    .sort(([a], [b]) => a - b);
}

interface ItemProps {
  readonly change: Change;
  readonly texts: HistoryTexts;
  readonly isOpen: boolean;
  /** The comparison ends at the current time and the object exists, so its YAML can be opened. */
  readonly isCurrent: boolean;
}

function ChangeItem({ change, texts, isOpen, isCurrent }: ItemProps) {
  const { store } = useOrrery();
  const { id, kind, name, place, diff } = change;
  // A file on the user's simulated workstation has neither an `id` nor a `place`.
  const location = place || (id === '' ? texts.workstation : '');
  const countLines = (sign: string) => diff.filter((line) => line.startsWith(sign)).length;
  return (
    <details open={isOpen} data-change={change.change}>
      <summary>
        <b>{texts.changes[change.change]}</b>
        <span>
          {kind || texts.file} <code>{name}</code> <small>{location}</small>
        </span>
        <small>
          +{countLines('+')} −{countLines('-')}
        </small>
      </summary>
      <pre lang="en">
        <DiffLines lines={diff} />
      </pre>
      {isCurrent && (
        <button
          type="button"
          className="link"
          onClick={() => changeView(store, { manifests: { kind: 'export', id } })}
        >
          {texts.whoSet}
        </button>
      )}
    </details>
  );
}
