import './palette.css';
import {
  CommandEmpty,
  CommandGroup,
  CommandInput,
  CommandItem,
  CommandList,
  CommandRoot,
} from 'cmdk';
import { type KeyboardEvent, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { CatalogueEntry } from '../../store/services/library';
import { changeView, select } from '../../store/store';
import { secondLang } from '../../store/view';
import type { Command } from '../../ui/keymap';
import { Modal } from '../../ui/Modal';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { hasInspectorColumn, layoutOf } from '../../ui/pageLayout';
import { entriesOf, examplesOf, matching } from './entries';
import type { Entry, Group, Hands } from './entry';
import { type Example, texts } from './paletteTexts';

/**
 * Every action, entity and scenario by its name. The dialog is our own, because cmdk's brings a scroll lock
 * that writes style elements, which our policy refuses.
 */
export default function PaletteDialog(props: { readonly onCommand: (command: Command) => void }) {
  const { store, session, address, library } = useOrrery();
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const hands: Hands = {
    store,
    session,
    address,
    library,
    command: props.onCommand,
    pick(selection) {
      select(store, selection);
      // Where the inspector has no column of its own, picking something is asking to see it.
      const layout = layoutOf(window.innerWidth, store.getState().view.theme, window.innerHeight);
      if (!hasInspectorColumn(layout, store.getState())) changeView(store, { inspectorOpen: true });
    },
    follow(fragment) {
      window.location.hash = fragment;
    },
  };
  return (
    <Modal
      className="palette"
      label={words.label}
      onClose={() => changeView(store, { paletteOpen: false })}
    >
      {(close) => (
        <Finder
          onClose={close}
          onPick={(entry) => {
            // The focus is back where it was before the entry moves it.
            close();
            entry.run(hands);
          }}
        />
      )}
    </Modal>
  );
}

interface Props {
  readonly onClose: () => void;
  readonly onPick: (entry: Entry) => void;
}

/** The field and what fits it. cmdk moves the mark and speaks to screen readers; what fits is decided here. */
function Finder({ onClose, onPick }: Props) {
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const words = texts[lang];
  const [query, setQuery] = useState('');
  // The moment at which it was opened: a list that changes under one's fingers cannot be chosen from.
  const [state] = useState(() => store.getState());
  const onStage = state.place.page === 'stage';
  const catalogue = useCatalogue();
  const entries = useMemo(() => entriesOf(state, catalogue), [state, catalogue]);
  const groups = useMemo(() => byGroup(matching(entries, query, state)), [entries, query, state]);
  const examples = useMemo(() => examplesOf(entries, state), [entries, state]);
  const list = useRef<HTMLDivElement>(null);
  const [marked, setMarked] = useState('');
  // Another list begins at its head.
  useLayoutEffect(() => {
    setMarked(groups[0]?.[1][0]?.id ?? '');
    list.current?.scrollTo(0, 0);
  }, [groups]);

  function onKeyDown(event: KeyboardEvent): void {
    const isToggle = event.key.toLowerCase() === 'k' && (event.ctrlKey || event.metaKey);
    if (!isToggle) return;
    event.preventDefault();
    onClose();
  }

  return (
    // Ctrl+J, Ctrl+N and the like belong to the browser.
    <CommandRoot
      label={words.label}
      shouldFilter={false}
      vimBindings={false}
      loop
      value={marked}
      onValueChange={setMarked}
      onKeyDown={onKeyDown}
    >
      <div className="palette-field">
        <CommandInput
          value={query}
          onValueChange={setQuery}
          placeholder={onStage ? words.placeholder : words.placeholderHome}
          data-first-focus=""
          lang={lang}
        />
        <button type="button" className="quiet" aria-label={words.close} onClick={onClose}>
          <span aria-hidden="true">✕</span>
        </button>
      </div>
      <CommandList label={words.label} ref={list}>
        <CommandEmpty>
          <Nothing query={query} examples={examples} />
        </CommandEmpty>
        {groups.map(([group, found]) => (
          <CommandGroup key={group} heading={words.groups[group]}>
            {found.map((entry) => (
              <Line key={entry.id} entry={entry} onPick={() => onPick(entry)} />
            ))}
          </CommandGroup>
        ))}
      </CommandList>
      <Foot examples={onStage ? examples : []} />
    </CommandRoot>
  );
}

function Foot({ examples }: { readonly examples: readonly Example[] }) {
  const words = texts[useOrreryState(({ view }) => view.lang)];
  return (
    <p className="palette-foot">
      <span className="palette-typed">
        {examples.slice(0, 3).map(({ type }) => (
          <code key={type}>{type}</code>
        ))}
      </span>
      <span className="with-keys">
        <kbd>↑</kbd> <kbd>↓</kbd> {words.keys.move}
      </span>
      <span className="with-keys">
        <kbd>Enter</kbd> {words.keys.choose}
      </span>
      <span className="with-keys">
        <kbd>Esc</kbd> {words.keys.close}
      </span>
    </p>
  );
}

/** Instead of a blank: what would be understood. */
function Nothing({
  query,
  examples,
}: {
  readonly query: string;
  readonly examples: readonly Example[];
}) {
  const isLesson = useOrreryState(({ place }) => place.page === 'lesson');
  const words = texts[useOrreryState(({ view }) => view.lang)];
  return (
    <>
      <p>
        {words.none(query)} {isLesson && words.actInExplore}
      </p>
      <p className="label">{words.typed}</p>
      <dl className="palette-examples">
        {examples.map(({ type, does }) => (
          <div key={type}>
            <dt>
              <code>{type}</code>
            </dt>
            <dd>{does}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}

/** Groups in the order of their best entry. */
function byGroup(entries: readonly Entry[]): readonly (readonly [Group, readonly Entry[]])[] {
  const groups = new Map<Group, Entry[]>();
  for (const entry of entries) groups.set(entry.group, [...(groups.get(entry.group) ?? []), entry]);
  return [...groups];
}

/** One entry: its name, what there is to say about it, and the keys that do the same. */
function Line({ entry, onPick }: { readonly entry: Entry; readonly onPick: () => void }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const other = useOrreryState(({ view }) => secondLang(view, entry.title));
  const { id, group, title, detail, caps = [] } = entry;
  // Names of members and clients are the machine's own; words are in the viewer's language.
  const isMono = group === 'entities' && title.en === title.ko;
  return (
    <CommandItem value={id} onSelect={onPick} data-entry={id} data-group={group}>
      <span className={isMono ? 'palette-title mono' : 'palette-title'}>{title[lang]}</span>
      {group === 'scenarios' && other !== null && (
        <span className="palette-other" lang={other}>
          {title[other]}
        </span>
      )}
      {detail !== undefined && <span className="palette-detail">{detail[lang]}</span>}
      {caps.length > 0 && (
        <span className="palette-caps">
          {caps.map((cap) => (
            <kbd key={cap}>{cap}</kbd>
          ))}
        </span>
      )}
    </CommandItem>
  );
}

const none: readonly CatalogueEntry[] = [];

/** The scenarios arrive a moment later than everything else; without them the rest works. */
function useCatalogue(): readonly CatalogueEntry[] {
  const { library } = useOrrery();
  const [catalogue, setCatalogue] = useState(none);
  useEffect(() => {
    let isCurrent = true;
    library.list().then(
      (entries) => isCurrent && setCatalogue(entries),
      () => undefined,
    );
    return () => {
      isCurrent = false;
    };
  }, [library]);
  return catalogue;
}
