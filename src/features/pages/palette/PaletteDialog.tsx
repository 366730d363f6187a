import './palette.css';
import {
  CommandEmpty,
  CommandGroup,
  CommandInput,
  CommandItem,
  CommandList,
  CommandRoot,
} from 'cmdk';
import { type KeyboardEvent, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { CloseButton } from '../../../components/CloseButton';
import { Modal } from '../../../components/Modal';
import { useCatalogEntries } from '../../../hooks/useCatalogEntries';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { withoutHomeRun } from '../../../store/homePictures';
import { changeView, select } from '../../../store/store';
import { getSecondLang } from '../../../store/view';
import { withSummaries } from '../../session/catalog/exampleSummaries';
import { COURSE_LABS } from '../../session/catalog/labCourse';
import { COURSE_LEVELS } from '../../session/catalog/levelCourse';
import { GUIDE_ENTRIES } from '../../session/catalog/shippedLabs';
import { useDigests } from '../../session/catalog/useDigests';
import { runCommand } from '../../stage/keyboardCommands';
import { useAnswerSearch } from './answers/useAnswerSearch';
import { buildPaletteEntries, filterPaletteEntries, getExampleQueries } from './paletteEntries';
import type { PaletteContext, PaletteEntry, PaletteGroup } from './paletteEntry';
import { type ExampleQuery, paletteTexts } from './paletteTexts';

const MAX_UNKNOWN_WORDS = 3;

/**
 * The command palette: finds any action, entity or scenario by name. It uses our own dialog,
 * because cmdk's scroll lock injects style elements, which our CSP forbids.
 */
export default function PaletteDialog() {
  const { store, session, address, library } = useOrrery();
  const labels = paletteTexts[useOrreryState(({ view }) => view.lang)];
  const ctx: PaletteContext = {
    store,
    session,
    address,
    library,
    runCommand: (command) => runCommand(command, { store, session }),
    select(selection) {
      select(store, selection);
      changeView(store, { dock: 'inspect' });
    },
    navigate(fragment) {
      window.location.hash = fragment;
    },
  };
  return (
    <Modal
      className="palette"
      label={labels.label}
      onClose={() => changeView(store, { paletteOpen: false })}
    >
      {(close) => (
        <PaletteSearch
          onClose={close}
          onPick={(entry) => {
            // Close first, so that the focus is restored before the entry moves it.
            close();
            entry.run(ctx);
          }}
        />
      )}
    </Modal>
  );
}

interface Props {
  readonly onClose: () => void;
  readonly onPick: (entry: PaletteEntry) => void;
}

/**
 * The search field and its results. cmdk handles keyboard navigation and screen readers; filtering
 * is done here.
 */
function PaletteSearch({ onClose, onPick }: Props) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const labels = paletteTexts[lang];
  const earlyKeys = useOrreryState(({ view }) => view.paletteKeys ?? '');
  const [edited, setQuery] = useState<string | null>(null);
  const query = edited ?? earlyKeys;
  // Snapshot the state on open, so that the list does not change while the user chooses.
  const [state] = useState(() => withoutHomeRun(store.getState()));
  const isExplore = state.place.page === 'stage';
  const catalog = useCatalogEntries();
  const { lessons } = useDigests();
  const entries = useMemo(
    () =>
      buildPaletteEntries(state, withSummaries(catalog), lessons, [
        ...GUIDE_ENTRIES,
        ...COURSE_LABS,
        ...COURSE_LEVELS,
      ]),
    [state, catalog, lessons],
  );
  const addAnswers = useAnswerSearch();
  const { groups, gap } = useMemo(() => {
    const found = filterPaletteEntries(entries, query, state);
    const isQuestion = query.trim().length > 1 && found[0]?.group !== 'typed';
    const results = isQuestion ? addAnswers?.(found, query) : undefined;
    return { groups: groupEntriesByRank(results?.entries ?? found), gap: results?.gap };
  }, [entries, query, state, addAnswers]);
  const firstId = groups[0]?.[1][0]?.id ?? '';
  const examples = useMemo(() => getExampleQueries(entries, state), [entries, state]);
  const list = useRef<HTMLDivElement>(null);
  // Answers can arrive late and change the first entry. One that the user has moved to stays active.
  const [chosenId, setChosenId] = useState<string | null>(null);
  const isChoiceListed = groups.some(([, listed]) => listed.some(({ id }) => id === chosenId));
  const activeId = chosenId !== null && isChoiceListed ? chosenId : firstId;
  useEffect(() => {
    if (addAnswers === null) return;
    list.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' });
  }, [addAnswers]);

  function renderHeading(group: PaletteGroup, listed: readonly PaletteEntry[]): ReactNode {
    if (group !== 'answers' || gap === undefined) return labels.groups[group];
    const quoted = gap.unknownWords.slice(0, MAX_UNKNOWN_WORDS).map((word) => `“${word}”`);
    const lack = quoted.length > 0 ? labels.unknownWords(quoted.join(', ')) : labels.noAnswer;
    // One entry is the picture, which is always offered.
    return <p className="palette-gap">{listed.length > 1 ? `${lack} ${labels.closest}` : lack}</p>;
  }

  function changeQuery(text: string): void {
    setQuery(text);
    setChosenId(null);
    list.current?.scrollTo(0, 0);
  }

  function onKeyDown(event: KeyboardEvent): void {
    const isToggle = event.key.toLowerCase() === 'k' && (event.ctrlKey || event.metaKey);
    if (!isToggle) return;
    event.preventDefault();
    onClose();
  }

  return (
    // Leave Ctrl+J, Ctrl+N and similar keys to the browser.
    <CommandRoot
      label={labels.label}
      shouldFilter={false}
      vimBindings={false}
      loop
      value={activeId}
      onValueChange={(id) => setChosenId(id === firstId ? null : id)}
      onKeyDown={onKeyDown}
    >
      <div className="palette-field">
        <CommandInput
          value={query}
          onValueChange={changeQuery}
          placeholder={isExplore ? labels.placeholder : labels.placeholderHome}
          data-first-focus=""
          lang={lang}
        />
        <CloseButton onClick={onClose} />
      </div>
      <CommandList label={labels.label} ref={list}>
        <CommandEmpty>
          {addAnswers !== null && <NoResults query={query} examples={examples} />}
        </CommandEmpty>
        {groups.map(([group, groupEntries]) => (
          <CommandGroup key={group} heading={renderHeading(group, groupEntries)}>
            {groupEntries.map((entry) => (
              <PaletteItem key={entry.id} entry={entry} onPick={() => onPick(entry)} />
            ))}
          </CommandGroup>
        ))}
      </CommandList>
      <PaletteFooter examples={isExplore ? examples : []} />
    </CommandRoot>
  );
}

function PaletteFooter({ examples }: { readonly examples: readonly ExampleQuery[] }) {
  const labels = paletteTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <p className="palette-foot">
      <span className="palette-typed">
        {examples.slice(0, 3).map(({ query }) => (
          <code key={query}>{query}</code>
        ))}
      </span>
      <span className="with-keys">
        <kbd>↑</kbd> <kbd>↓</kbd> {labels.keys.move}
      </span>
      <span className="with-keys">
        <kbd>Enter</kbd> {labels.keys.choose}
      </span>
      <span className="with-keys">
        <kbd>Esc</kbd> {labels.keys.close}
      </span>
    </p>
  );
}

/** Shows example queries when nothing matches. */
function NoResults({
  query,
  examples,
}: {
  readonly query: string;
  readonly examples: readonly ExampleQuery[];
}) {
  const isLesson = useOrreryState(({ place }) => place.page === 'lesson');
  const labels = paletteTexts[useOrreryState(({ view }) => view.lang)];
  return (
    <>
      <p>
        {labels.noMatches(query)} {isLesson && labels.actInExplore}
      </p>
      <p className="label">{labels.examplesHeading}</p>
      <dl className="palette-examples">
        {examples.map(({ query, description }) => (
          <div key={query}>
            <dt>
              <code>{query}</code>
            </dt>
            <dd>{description}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

/** Groups are ordered by their best entry. */
function groupEntriesByRank(
  entries: readonly PaletteEntry[],
): readonly (readonly [PaletteGroup, readonly PaletteEntry[]])[] {
  const groups = new Map<PaletteGroup, PaletteEntry[]>();
  for (const entry of entries) groups.set(entry.group, [...(groups.get(entry.group) ?? []), entry]);
  return [...groups];
}

/** One entry: its title, detail and keyboard shortcuts. */
function PaletteItem({
  entry,
  onPick,
}: {
  readonly entry: PaletteEntry;
  readonly onPick: () => void;
}) {
  const lang = useOrreryState(({ view }) => view.lang);
  const otherLang = useOrreryState(({ view }) => getSecondLang(view, entry.title));
  const { id, group, title, detail, shortcutKeys = [] } = entry;
  // Entity names are untranslated identifiers, so they use a monospace font.
  const isMono = group === 'entities' && title.en === title.ko;
  return (
    <CommandItem value={id} onSelect={onPick} data-entry={id} data-group={group}>
      <span className={isMono ? 'palette-title mono' : 'palette-title'}>{title[lang]}</span>
      {group === 'scenarios' && otherLang !== null && (
        <span className="palette-other" lang={otherLang}>
          {title[otherLang]}
        </span>
      )}
      {detail !== undefined && <span className="palette-detail">{detail[lang]}</span>}
      {shortcutKeys.length > 0 && (
        <span className="palette-keys">
          {shortcutKeys.map((cap) => (
            <kbd key={cap}>{cap}</kbd>
          ))}
        </span>
      )}
    </CommandItem>
  );
}
