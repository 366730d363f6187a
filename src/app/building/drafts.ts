import { create } from 'zustand';
import type { RunInput } from '../../scenario/types';
import type { Store } from '../../store/store';
import { isManifests, textsOf } from '../manifests/documents';
import { valueAt, writtenIn } from './draftText';

/**
 * The viewer's drafts. Each has a key of its own in the browser's storage, so that two tabs never write over each
 * other's, and is written with every change. What the browser refuses stays here, and the page says so.
 */

export interface Draft {
  readonly name: string;
  readonly text: string;
}

interface Shelf {
  /** Texts by name. */
  readonly all: ReadonlyMap<string, string>;
  /** A new one is not among them before it is touched. */
  readonly open: Draft;
  /** Counts up when another draft is opened; a new name makes no other draft. */
  readonly turn: number;
  /** Names of those that live in this page only. */
  readonly unsaved: readonly string[];
  /** The one that can be brought back. */
  readonly deleted: Draft | null;
  /** Files that came with the last manifests, and were none. */
  readonly passed: readonly string[];
  /** The text that was run last, and what has become of its run. */
  readonly ran: { readonly text: string; readonly input: RunInput } | null;
}

const KEY = 'orrery.draft/';
const LAST = 'orrery.lastDraft';

export const useDrafts = create<Shelf>(() => ({
  all: new Map(),
  open: { name: '', text: '' },
  turn: 0,
  unsaved: [],
  deleted: null,
  passed: [],
  ran: null,
}));
const { getState, setState } = useDrafts;

/** What this page last saw in the storage, by name. */
const seen = new Map<string, string>();

/** null = storage is denied, or full. */
function guarded<T>(use: () => T): T | null {
  try {
    return use();
  } catch {
    return null;
  }
}

/** Takes up what is stored, also what another tab has changed. */
export function readShelf(): void {
  const { all, open, unsaved } = getState();
  const stored = guarded(() => Object.entries<string>(localStorage)) ?? [];
  const found = new Map([
    ...stored
      .filter(([key]) => key.startsWith(KEY))
      .map(([key, text]) => [key.slice(KEY.length), text] as const),
    ...[...all].filter(([name]) => unsaved.includes(name)),
  ]);
  for (const [name, text] of found) if (!unsaved.includes(name)) seen.set(name, text);
  setState({ all: found, open: { ...open, text: found.get(open.name) ?? open.text } });
}

/** The one that was open last, in this tab or else in any; `blank` for whoever has none. */
export function resume(blank: string): void {
  readShelf();
  const { all, open } = getState();
  const last = guarded(() => sessionStorage.getItem(LAST) ?? localStorage.getItem(LAST));
  const name = [open.name, last, ...all.keys()].find((one) => one !== null && all.has(one));
  if (name == null) begin(blank);
  else openDraft(name);
}

export function openDraft(name: string): void {
  const text = getState().all.get(name);
  if (text === undefined) return;
  setState(({ open, turn }) => ({ open: { name, text }, turn: turn + Number(name !== open.name) }));
  guarded(() => sessionStorage.setItem(LAST, name));
  guarded(() => localStorage.setItem(LAST, name));
}

export function begin(blank: string): void {
  setState(({ turn }) => ({ open: { name: freeName('my-cluster'), text: blank }, turn: turn + 1 }));
}

/** A fork, a file or a link never replaces a draft; one that is here already is opened. */
export function adopt({ name, text }: Draft): void {
  const same = [...getState().all].find(([, one]) => one === text);
  if (same === undefined) keepBeside({ name, text });
  else openDraft(same[0]);
}

/** Under the name that the document gives itself. */
export function adoptText(text: string): void {
  const name = valueAt(writtenIn(text), ['metadata', 'name']);
  adopt({ name: typeof name === 'string' && name !== '' ? name : 'draft', text });
}

export function keepBeside({ name, text }: Draft): void {
  keep({ name: freeName(name), text });
}

export function keep({ name, text }: Draft): void {
  const isSaved =
    guarded(() => {
      const theirs = localStorage.getItem(KEY + name);
      if (theirs !== null && theirs !== text && theirs !== seen.get(name)) setAside(name, theirs);
      localStorage.setItem(KEY + name, text);
      seen.set(name, text);
    }) !== null;
  setState(({ all, unsaved }) => ({
    all: new Map(all).set(name, text),
    unsaved: [...unsaved.filter((one) => one !== name), ...(isSaved ? [] : [name])],
  }));
  openDraft(name);
}

/** What another tab has written while this one slept becomes a draft of its own. Throws where there is no room. */
function setAside(name: string, text: string): void {
  readShelf();
  const aside = freeName(name);
  localStorage.setItem(KEY + aside, text);
  seen.set(name, text);
  readShelf();
}

/** Behind the open draft, as they are written: its run applies them first. */
export async function addManifests(files: readonly (File | FileSystemEntry)[]): Promise<void> {
  const { texts, passed } = await textsOf(files, new AbortController().signal, () => {});
  const { name, text } = getState().open;
  const taken = texts.filter((one) => isManifests(one.text));
  const behind = taken.map(
    (one) => `---\n# ${one.name}\n${one.text.replace(/^---\n/, '').trimEnd()}\n`,
  );
  if (taken.length > 0) keep({ name, text: `${text.trimEnd()}\n${behind.join('')}` });
  setState({
    passed: [...passed, ...texts.flatMap((one) => (taken.includes(one) ? [] : one.name))],
  });
}

/** The stage forgets a run that is left, so this one is followed until then. */
export function followRun(store: Store, text: string): void {
  setState({ ran: null });
  let followed: RunInput | undefined;
  const unsubscribe = store.subscribe(({ run }) => {
    if (run?.input === followed) return;
    if (run === null || (followed && followed.scenario.id !== run.input.scenario.id))
      return unsubscribe();
    followed = run.input;
    setState({ ran: { text, input: followed } });
  });
}

export function rename(wanted: string): void {
  const { open, turn } = getState();
  if (wanted === '' || wanted === open.name) return;
  const name = freeName(wanted);
  keep({ name, text: open.text });
  setState({ turn });
  // Where there is no room for both, the stored one is all that would outlive the page.
  const { unsaved } = getState();
  if (!unsaved.includes(name) || unsaved.includes(open.name)) forget(open.name);
}

export function remove(blank: string): void {
  const { open } = getState();
  forget(open.name);
  setState({ deleted: open });
  resume(blank);
}

export function restore(): void {
  const { deleted } = getState();
  if (deleted !== null) keepBeside(deleted);
  setState({ deleted: null });
}

function forget(name: string): void {
  guarded(() => localStorage.removeItem(KEY + name));
  setState(({ all, unsaved }) => ({
    all: new Map([...all].filter(([one]) => one !== name)),
    unsaved: unsaved.filter((one) => one !== name),
  }));
}

function freeName(wanted: string): string {
  const { all } = getState();
  let name = wanted;
  for (let number = 2; all.has(name); number += 1) name = `${wanted}-${number}`;
  return name;
}

// Also while its run is looked at, when the builder is not on the page.
globalThis.window?.addEventListener('beforeunload', (event) => {
  if (getState().unsaved.length > 0) event.preventDefault();
});
