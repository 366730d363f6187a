import { create } from 'zustand';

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
  /** Names of those that live in this page only. */
  readonly unsaved: readonly string[];
  /** The one that can be brought back. */
  readonly deleted: Draft | null;
}

const KEY = 'orrery.draft/';
const LAST = 'orrery.lastDraft';

export const useDrafts = create<Shelf>(() => ({
  all: new Map(),
  open: { name: '', text: '' },
  unsaved: [],
  deleted: null,
}));
const { getState, setState } = useDrafts;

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
  setState({ open: { name, text } });
  guarded(() => sessionStorage.setItem(LAST, name));
  guarded(() => localStorage.setItem(LAST, name));
}

export function begin(blank: string): void {
  setState({ open: { name: freeName('my-cluster'), text: blank } });
}

/** A fork, a file or a link never replaces a draft; one that is here already is opened. */
export function adopt({ name, text }: Draft): void {
  const same = [...getState().all].find(([, one]) => one === text);
  if (same === undefined) keepBeside({ name, text });
  else openDraft(same[0]);
}

export function keepBeside({ name, text }: Draft): void {
  keep({ name: freeName(name), text });
}

export function keep({ name, text }: Draft): void {
  const isSaved = guarded(() => localStorage.setItem(KEY + name, text)) !== null;
  setState(({ all, unsaved }) => ({
    all: new Map(all).set(name, text),
    unsaved: [...unsaved.filter((one) => one !== name), ...(isSaved ? [] : [name])],
  }));
  openDraft(name);
}

export function rename(wanted: string): void {
  const { open } = getState();
  if (wanted === '' || wanted === open.name) return;
  const name = freeName(wanted);
  keep({ name, text: open.text });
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
