/**
 * The user's drafts. Each has its own localStorage key, so tabs never overwrite each other's
 * drafts, and is saved on every change. A draft that cannot be stored stays in memory, and the page
 * warns about it.
 */

import { create } from 'zustand';
import type { RunInput } from '../../scenario/types';
import { cleanAndKeepNamespaces } from '../../sim/text/hereDocuments';
import { clearUnstored, markUnstored, storeItem } from '../../store/browserStorage';
import type { Store } from '../../store/store';
import { isManifestText, readManifestFiles } from '../manifests/documents';
import { getValueAtPath, parseDraft } from './draftText';

export interface Draft {
  readonly name: string;
  readonly text: string;
}

interface DraftsState {
  /** Texts by name. */
  readonly textsByName: ReadonlyMap<string, string>;
  /** A new draft is added to `all` only on its first edit. */
  readonly currentDraft: Draft;
  /** Increments when another draft is opened. Renaming does not change it. */
  readonly draftKey: number;
  /** Names of the drafts that exist only in memory. */
  readonly unsavedNames: readonly string[];
  /** The last deleted draft, which can be restored. */
  readonly lastDeleted: Draft | null;
  /** Files from the last manifest import that were not manifests. */
  readonly skippedFiles: readonly string[];
  /** The text that was run last, and the run's latest input. */
  readonly lastRun: { readonly text: string; readonly input: RunInput } | null;
}

const DRAFT_KEY_PREFIX = 'orrery.draft/';
const LAST_DRAFT_KEY = 'orrery.lastDraft';

export const useDrafts = create<DraftsState>(() => ({
  textsByName: new Map(),
  currentDraft: { name: '', text: '' },
  draftKey: 0,
  unsavedNames: [],
  lastDeleted: null,
  skippedFiles: [],
  lastRun: null,
}));
const { getState, setState } = useDrafts;

/** The text that this tab last saw in storage, by draft name. */
const lastSeenTexts = new Map<string, string>();

/** Returns null if storage is denied or full. */
function tryStorage<T>(access: () => T): T | null {
  try {
    return access();
  } catch {
    return null;
  }
}

/** Loads the stored drafts, including changes made by other tabs. */
export function reloadDrafts(): void {
  const { textsByName, currentDraft, unsavedNames } = getState();
  const stored = tryStorage(() => Object.entries<string>(localStorage)) ?? [];
  const drafts = new Map([
    ...stored
      .filter(([key]) => key.startsWith(DRAFT_KEY_PREFIX))
      .map(([key, text]) => [key.slice(DRAFT_KEY_PREFIX.length), text] as const),
    ...[...textsByName].filter(([name]) => unsavedNames.includes(name)),
  ]);
  for (const [name, text] of drafts)
    if (!unsavedNames.includes(name)) lastSeenTexts.set(name, text);
  setState({
    textsByName: drafts,
    currentDraft: { ...currentDraft, text: drafts.get(currentDraft.name) ?? currentDraft.text },
  });
}

/** Opens the draft last used in this tab, else in any tab, else a new one with the text `blank`. */
export function resumeLastDraft(blank: string): void {
  reloadDrafts();
  const { textsByName, currentDraft } = getState();
  const last = tryStorage(
    () => sessionStorage.getItem(LAST_DRAFT_KEY) ?? localStorage.getItem(LAST_DRAFT_KEY),
  );
  const name = [currentDraft.name, last, ...textsByName.keys()].find(
    (candidate) => candidate !== null && textsByName.has(candidate),
  );
  if (name == null) createBlankDraft(blank);
  else openDraft(name);
}

export function openDraft(name: string): void {
  const text = getState().textsByName.get(name);
  if (text === undefined) return;
  setState(({ currentDraft, draftKey }) => ({
    currentDraft: { name, text },
    draftKey: draftKey + Number(name !== currentDraft.name),
  }));
  storeItem(() => sessionStorage, LAST_DRAFT_KEY, name, 'setting');
  storeItem(() => localStorage, LAST_DRAFT_KEY, name, 'setting');
}

export function createBlankDraft(blank: string): void {
  setState(({ draftKey }) => ({
    currentDraft: { name: findFreeName('my-cluster'), text: blank },
    draftKey: draftKey + 1,
  }));
}

/**
 * A fork, file or link never overwrites a draft. If an identical draft exists, that one is opened.
 */
export function importDraft({ name, text }: Draft): void {
  const identicalDraft = [...getState().textsByName].find(
    ([, existingText]) => existingText === text,
  );
  if (identicalDraft === undefined) saveDraftCopy({ name, text });
  else openDraft(identicalDraft[0]);
}

/** Imports the text under the name in its metadata. */
export function importDraftText(text: string): void {
  const name = getValueAtPath(parseDraft(text), ['metadata', 'name']);
  importDraft({ name: typeof name === 'string' && name !== '' ? name : 'draft', text });
}

export function saveDraftCopy({ name, text }: Draft): void {
  saveDraft({ name: findFreeName(name), text });
}

export function saveDraft({ name, text }: Draft): void {
  const key = DRAFT_KEY_PREFIX + name;
  const storedText = tryStorage(() => localStorage.getItem(key));
  const hasConflict =
    storedText !== null && storedText !== text && storedText !== lastSeenTexts.get(name);
  const mayOverwrite = !hasConflict || saveConflictCopy(name, storedText);
  const isSaved = mayOverwrite && storeItem(() => localStorage, key, text, 'work');
  if (isSaved) lastSeenTexts.set(name, text);
  else markUnstored(key, 'work');
  setState(({ textsByName, unsavedNames }) => ({
    textsByName: new Map(textsByName).set(name, text),
    unsavedNames: [
      ...unsavedNames.filter((otherName) => otherName !== name),
      ...(isSaved ? [] : [name]),
    ],
  }));
  openDraft(name);
}

/** Saves what another tab wrote in the meantime as a separate draft. Returns false if it cannot. */
function saveConflictCopy(name: string, text: string): boolean {
  reloadDrafts();
  const copyKey = DRAFT_KEY_PREFIX + findFreeName(name);
  const isSaved = storeItem(() => localStorage, copyKey, text, 'work');
  // Without its copy, the other tab's text stays where it is, and is not at risk.
  clearUnstored(copyKey);
  if (!isSaved) return false;
  lastSeenTexts.set(name, text);
  reloadDrafts();
  return true;
}

/** Appends manifest files, with their comments, to the open draft. Its run applies them first. */
export async function addManifests(files: readonly (File | FileSystemEntry)[]): Promise<void> {
  const { texts, skipped } = await readManifestFiles(files, new AbortController().signal, () => {});
  const { name, text } = getState().currentDraft;
  const manifests = texts.filter((file) => isManifestText(file.text));
  const appended = manifests.map(
    (file) =>
      `---\n# ${file.name}\n${cleanAndKeepNamespaces(file.text)
        .replace(/^\n*(?:---\n)?/, '')
        .trimEnd()}\n`,
  );
  if (manifests.length > 0) saveDraft({ name, text: `${text.trimEnd()}\n${appended.join('')}` });
  setState({
    skippedFiles: [
      ...skipped,
      ...texts.flatMap((file) => (manifests.includes(file) ? [] : file.name)),
    ],
  });
}

/**
 * Records the run's input until the user leaves it, because the store forgets a run at that point.
 */
export function trackDraftRun(store: Store, text: string): void {
  setState({ lastRun: null });
  let lastInput: RunInput | undefined;
  const unsubscribe = store.subscribe(({ run }) => {
    if (run?.input === lastInput) return;
    if (run === null || (lastInput && lastInput.scenario.id !== run.input.scenario.id))
      return unsubscribe();
    lastInput = run.input;
    setState({ lastRun: { text, input: lastInput } });
  });
}

export function renameDraft(requestedName: string): void {
  const { currentDraft, draftKey } = getState();
  if (requestedName === '' || requestedName === currentDraft.name) return;
  const name = findFreeName(requestedName);
  saveDraft({ name, text: currentDraft.text });
  setState({ draftKey });
  // If storage has no space for both names, keep the stored copy: it is the only one that would
  // survive the page.
  const { unsavedNames } = getState();
  if (!unsavedNames.includes(name) || unsavedNames.includes(currentDraft.name))
    removeFromStorage(currentDraft.name);
}

export function deleteOpenDraft(blank: string): void {
  const { currentDraft } = getState();
  removeFromStorage(currentDraft.name);
  setState({ lastDeleted: currentDraft });
  resumeLastDraft(blank);
}

export function restoreDeletedDraft(): void {
  const { lastDeleted } = getState();
  if (lastDeleted !== null) saveDraftCopy(lastDeleted);
  setState({ lastDeleted: null });
}

function removeFromStorage(name: string): void {
  tryStorage(() => localStorage.removeItem(DRAFT_KEY_PREFIX + name));
  clearUnstored(DRAFT_KEY_PREFIX + name);
  setState(({ textsByName, unsavedNames }) => ({
    textsByName: new Map([...textsByName].filter(([otherName]) => otherName !== name)),
    unsavedNames: unsavedNames.filter((otherName) => otherName !== name),
  }));
}

function findFreeName(requestedName: string): string {
  const { textsByName } = getState();
  let name = requestedName;
  for (let suffix = 2; textsByName.has(name); suffix += 1) name = `${requestedName}-${suffix}`;
  return name;
}
