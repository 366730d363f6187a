/**
 * Keeps the user's apps in the browser's storage. Each has a key of its own, so a new app never
 * replaces another. A run's document holds only the objects, and the files also have the comments.
 */

import { takeAppOfTab } from '../../../../migrations/tabWork';
import { maskFiles } from '../../../../scenario/own-app/keepFiles';
import { MAX_COMPARED_OVERLAYS } from '../../../../scenario/own-app/overlays';
import { listOverlayChoices } from '../../../../scenario/own-app/readApp';
import type { ManifestFile } from '../../../../scenario/read/manifestDocuments';
import { canonicalJson } from '../../../../sim/base/kernel/json';
import { memoizeByIdentity } from '../../../../sim/base/kernel/memoize';
import type { Manifest } from '../../../../sim/kube/api/types';
import { type Stored, storageKey } from '../../../../store/storage/keys';
import {
  hashText,
  listStored,
  readStored,
  replaceStored,
  updateStored,
} from '../../../../store/storage/storage';
import { takeTabItem } from '../../../../store/storage/tabItems';
import { getAppId, listAppKeys } from '../../../session/links/appDocuments';
import { type AppFiles, getApp, keepManifests, listManifests, writeAppFiles } from './appFiles';

/** An app as one tab has seen it. It is stored when it is first run or edited. */
export interface OwnApp extends AppFiles {
  readonly id: string;
  /** The files that have edits which have not run yet. */
  readonly draft?: readonly ManifestFile[] | undefined;
  /** Milliseconds since 1970. Undefined if it is not stored. */
  readonly savedAt?: number | undefined;
}

/** Returns the stored app with these files, or else a new one. */
export function identifyApp(app: AppFiles): OwnApp {
  const content = describeFiles(app);
  for (let attempt = 0; ; attempt += 1) {
    const id = hashText(`${attempt} ${content}`).join('');
    const stored = readStored(storageKey('ownApp', id));
    if (stored === undefined) return { ...app, id };
    if (describeFiles(stored) === content)
      return { ...stored, ...app, id, overlay: stored.overlay ?? app.overlay };
  }
}

function describeFiles({ title, files }: AppFiles): string {
  return JSON.stringify([title, files.map(({ name, text }) => [name, text])]);
}

/** Returns the app from which a run's manifests came. `documentId` is unset in a shared link. */
export function findApp(
  documentId: string | undefined,
  title: string,
  manifests: readonly Manifest[],
): OwnApp {
  const app = documentId === undefined ? undefined : readStoredApp(getAppId(documentId));
  const source = app && findSource(app, describeObjects(manifests));
  if (source) return source;
  const written = writeAppFiles(title, manifests);
  // An earlier release has chosen other objects from the same files.
  const earlier = app && findSource(app, describeObjects(listManifests(getApp(written))));
  return earlier ?? identifyApp(written);
}

/** Leaves out namespaces, which an earlier release has also added for an export's system pods. */
function describeObjects(manifests: readonly Manifest[]): string {
  return canonicalJson(manifests.filter(({ kind }) => kind !== 'Namespace'));
}

/** An earlier run, to which the Back button leads, may be of another overlay. */
function findSource(app: OwnApp, manifestsJson: string): OwnApp | undefined {
  const isSource = (files: OwnApp) =>
    describeObjects(listManifests(getApp(files))) === manifestsJson;
  if (isSource(app)) return app;
  return listOverlayChoices(getApp(app))
    .slice(0, MAX_COMPARED_OVERLAYS)
    .map((overlay) => ({ ...app, overlay }))
    .find(isSource);
}

/** Returns the app with the edits that are stored now, which may be from another tab. */
export function withStoredDraft(app: OwnApp): OwnApp {
  const stored = readStoredApp(app.id);
  return stored === undefined ? app : { ...app, draft: stored.draft, savedAt: stored.savedAt };
}

function readStoredApp(id: string): OwnApp | undefined {
  const stored = readStored(storageKey('ownApp', id));
  return stored && { ...stored, id };
}

/** Newest first. */
export function listApps(): OwnApp[] {
  return [...listStored('ownApp')]
    .map(([id, stored]) => ({ ...stored, id }))
    .sort((a, b) => b.savedAt - a.savedAt);
}

/** Stores the changes to `app`, merged with those of other tabs, and returns it with them. */
export function saveApp(app: OwnApp, changes: Partial<Omit<OwnApp, 'id'>>): OwnApp {
  const next = { ...app, ...changes, savedAt: Date.now() };
  const seen = app.savedAt === undefined ? undefined : toStored(app);
  replaceStored(storageKey('ownApp', app.id), seen, toStored(next));
  return next;
}

/** Deletes the app with its runs. Returns a function that brings them back. */
export function deleteApp({ id }: OwnApp): () => void {
  const entries = listAppKeys(id).map((key) => ({ key, value: readStored(key) }));
  for (const { key } of entries) updateStored(key, () => undefined);
  return () => {
    for (const { key, value } of entries) replaceStored(key, undefined, value);
  };
}

/** Stores the app that an earlier release has left in this tab. */
export function adoptAppOfTab(): void {
  const app = takeAppOfTab(takeTabItem);
  if (app !== undefined) saveApp(identifyApp(keepManifests(app)), { draft: app.draft });
}

const toStoredFiles = memoizeByIdentity((files: readonly ManifestFile[]) =>
  maskFiles(files, files),
);

/** The editor shows a Secret as it is typed, but its values are never stored. */
function toStored(app: OwnApp): Stored<'ownApp'> {
  const { title, files, unread, sources, draft, overlay, added, secretCalls, savedAt = 0 } = app;
  return {
    title,
    files: toStoredFiles(files),
    unread,
    savedAt,
    ...(draft && { draft: maskFiles(draft, files) }),
    ...(sources && { sources }),
    ...(overlay !== undefined && { overlay }),
    ...(added && { added }),
    ...(secretCalls && { secretCalls }),
  };
}
