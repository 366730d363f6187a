import './bookmarks.css';
import { type KeyboardEvent, useEffect, useRef, useState } from 'react';
import { Checkbox } from '../../../components/Checkbox';
import { Select } from '../../../components/Select';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useRunQuery } from '../../../hooks/useRunQuery';
import type { BreakHit, BreakSpec } from '../../../player/breakpoints';
import {
  labelBookmarkAt,
  removeBookmarkAt,
  toggleBookmarkAt,
} from '../../../store/actions/timeline';
import { getMembers } from '../../../store/selectors';
import { changeView, getQuestionHorizon } from '../../../store/store';
import { isSameBreak } from '../../../store/timelineMarks';
import { formatRunTime } from '../../../worker/lessons/narration';
import { goToEvent } from '../../session/playback/chainNavigation';
import { bookmarkTexts, describeBreakpoint } from './bookmarkTexts';
import { findEvents, findNextMatch } from './eventSearch';

/**
 * The popover for breakpoints, bookmarks and event search. It is not modal, so the run stays
 * usable.
 */
export default function BookmarksPanel() {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const box = useRef<HTMLElement>(null);
  useEffect(() => {
    const previousFocus = document.activeElement;
    box.current?.focus();
    return () => {
      if (previousFocus instanceof HTMLElement || previousFocus instanceof SVGElement)
        previousFocus.focus();
    };
  }, []);
  const labels = bookmarkTexts[lang];
  return (
    <section ref={box} className="marks" role="dialog" aria-label={labels.title} tabIndex={-1}>
      <button
        type="button"
        className="quiet marks-close"
        aria-label={labels.close}
        onClick={() => changeView(store, { marksOpen: false })}
      >
        ✕
      </button>
      <BreakpointList />
      <BookmarkList />
      <EventSearch />
    </section>
  );
}

const BUILT_IN_BREAKPOINTS: readonly BreakSpec[] = [
  { kind: 'leader' },
  { kind: 'commit' },
  { kind: 'failed' },
  { kind: 'invariant' },
];

/** Lists the pause conditions, how often the run meets each, and a button for the next hit. */
function BreakpointList() {
  const { session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const breaks = useOrreryState(({ marks }) => marks.breakpoints);
  const horizon = useOrreryState(getQuestionHorizon);
  const currentEvent = useOrreryState(({ instant }) => instant.eventCount - 1);
  const specs = [...BUILT_IN_BREAKPOINTS, ...breaks.filter(({ kind }) => kind === 'state')];
  const { data: hits } = useRunQuery(
    'breaks',
    { specs },
    { position: ({ run }) => run?.isComplete === true },
  );
  const labels = bookmarkTexts[lang];
  return (
    <div className="marks-conditions">
      <h2 className="label">{labels.pauseWhen}</h2>
      <ul className="plain">
        {specs.map((spec, index) => {
          const name = describeBreakpoint(spec, lang);
          const visibleHits = hits?.filter(
            (hit) => hit.specIndex === index && isRevealed(hit, horizon),
          );
          const next = visibleHits?.find(({ event }) => event > currentEvent);
          return (
            <li key={JSON.stringify(spec)}>
              <Checkbox
                checked={breaks.some((other) => isSameBreak(other, spec))}
                onChange={() => void session.toggleBreakpoint(spec)}
              >
                {name}
              </Checkbox>
              <span className="hint-text">
                {visibleHits !== undefined && labels.hitCount(visibleHits.length, horizon === null)}
              </span>
              <button
                type="button"
                className="quiet"
                aria-label={labels.nextHitLabel(name)}
                disabled={next === undefined}
                onClick={() =>
                  next !== undefined && session.pauseAndSeek({ eventCount: next.event + 1 })
                }
              >
                {labels.next}
              </button>
            </li>
          );
        })}
      </ul>
      <StateBreakpointForm />
    </div>
  );
}

/** Hits after an open question are not counted, because the count could reveal the answer. */
function isRevealed({ at }: BreakHit, horizon: number | null): boolean {
  return horizon === null || at <= horizon;
}

/** Adds a breakpoint for a member entering a statechart state. */
function StateBreakpointForm() {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const names = useOrreryState(({ instant }) =>
    getMembers(instant.objects)
      .map(({ id }) => id)
      .join(' '),
  );
  const [pickedEntity, setPickedEntity] = useState('');
  const [pickedState, setPickedState] = useState('');
  const members = names === '' ? [] : names.split(' ');
  const entity = members.includes(pickedEntity) ? pickedEntity : (members[0] ?? '');
  const request = entity === '' ? null : { entity };
  const chart = useRunQuery('chart', request, { position: null, keepsPrevious: true }).data;
  const states = (chart?.states ?? []).map(({ path }) => path);
  const state = states.includes(pickedState) ? pickedState : (states.at(-1) ?? '');
  const labels = bookmarkTexts[lang];
  if (members.length === 0) return null;
  const add = () => {
    const spec = { kind: 'state', entity, state } as const;
    const isSet = store.getState().marks.breakpoints.some((other) => isSameBreak(other, spec));
    if (state !== '' && !isSet) void session.toggleBreakpoint(spec);
  };
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset's legend cannot be laid out in a row
    <div className="marks-custom" role="group" aria-label={labels.stateBreakpoint}>
      <Select
        className="mono"
        aria-label={labels.entity}
        value={entity}
        options={members}
        onChange={setPickedEntity}
      />
      <span>{labels.becomes}</span>
      <Select
        className="mono"
        aria-label={labels.becomes}
        value={state}
        options={states}
        onChange={setPickedState}
      />
      <button type="button" className="btn" disabled={state === ''} onClick={add}>
        {labels.add}
      </button>
    </div>
  );
}

const MAX_BOOKMARK_NAME_CHARS = 60;

/** Lists the bookmarks with their editable names. */
function BookmarkList() {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const bookmarks = useOrreryState(({ marks }) => marks.bookmarks);
  const horizon = useOrreryState(getQuestionHorizon);
  const now = useOrreryState(({ instant }) => instant.at);
  const labels = bookmarkTexts[lang];
  const visibleBookmarks = bookmarks.filter(({ at }) => horizon === null || at <= horizon);
  const hiddenCount = bookmarks.length - visibleBookmarks.length;
  const isHere = bookmarks.some(({ at }) => at === now);
  return (
    <div className="marks-bookmarks">
      <h2 className="label">{labels.bookmarks}</h2>
      {bookmarks.length === 0 && <p className="hint-text">{labels.noBookmarks}</p>}
      <ul className="plain">
        {visibleBookmarks.map(({ at, label }) => (
          <li key={at}>
            <button
              type="button"
              className="link mono"
              aria-label={labels.goTo(formatRunTime(at))}
              onClick={() => session.pauseAndSeek({ at })}
            >
              {formatRunTime(at)}
            </button>
            <input
              type="text"
              maxLength={MAX_BOOKMARK_NAME_CHARS}
              aria-label={labels.label(formatRunTime(at))}
              placeholder={labels.labelHint}
              value={label}
              onChange={(event) => labelBookmarkAt(store, at, event.target.value)}
            />
            <button
              type="button"
              className="quiet"
              aria-label={labels.remove(formatRunTime(at))}
              onClick={() => removeBookmarkAt(store, at)}
            >
              ✕
            </button>
          </li>
        ))}
      </ul>
      {hiddenCount > 0 && <p className="hint-text">{labels.hiddenByQuestion(hiddenCount)}</p>}
      {!isHere && (
        <button type="button" className="btn" onClick={() => toggleBookmarkAt(store, now)}>
          {labels.addBookmark}
        </button>
      )}
    </div>
  );
}

const NO_MATCHES: readonly number[] = [];

/** Searches event labels. Going to a match selects it, so that Inspect shows its message. */
function EventSearch() {
  const { store, session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [search, setSearch] = useState('');
  const events = useOrreryState(({ run }) => run?.timeline.events);
  const horizon = useOrreryState(getQuestionHorizon);
  const currentEvent = useOrreryState(({ instant }) => instant.eventCount - 1);
  const labels = bookmarkTexts[lang];
  const found = findEvents(events ?? [], search, horizon ?? Number.POSITIVE_INFINITY);
  const matches = found ?? NO_MATCHES;
  const matchIndex = matches.indexOf(currentEvent);
  const match = matchIndex < 0 ? undefined : events?.find(({ id }) => id === currentEvent);

  const jump = (direction: 1 | -1) => {
    const id = findNextMatch(matches, currentEvent, direction);
    if (id !== null) goToEvent(store, session, id);
  };
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key === 'Enter') jump(event.shiftKey ? -1 : 1);
    else if (event.key === 'Escape' && search !== '') setSearch('');
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div className="marks-search">
      <label className="label" htmlFor="marks-search">
        {labels.search}
      </label>
      <div className="marks-find">
        <input
          id="marks-search"
          className="mono"
          type="text"
          autoComplete="off"
          spellCheck={false}
          placeholder={labels.searchHint}
          value={search}
          onChange={(event) => setSearch(event.target.value)}
          onKeyDown={onKeyDown}
        />
        <button
          type="button"
          className="quiet"
          aria-label={labels.previousMatch}
          disabled={matches.length === 0}
          onClick={() => jump(-1)}
        >
          ◂
        </button>
        <button
          type="button"
          className="quiet"
          aria-label={labels.nextMatch}
          disabled={matches.length === 0}
          onClick={() => jump(1)}
        >
          ▸
        </button>
      </div>
      <p className="hint-text" role="status">
        {found !== null &&
          (matches.length === 0
            ? labels.noMatches
            : matchIndex < 0
              ? labels.count(matches.length)
              : labels.position(matchIndex + 1, matches.length))}{' '}
        {match && <code lang="en">{match.label}</code>}
      </p>
    </div>
  );
}
