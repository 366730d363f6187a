/** Turns an app's files into the objects to apply. */

import { type ManifestFile, parseManifestDocuments } from '../read/manifestDocuments';
import { APP_LIMITS } from './appLimits';
import { type ChosenObjects, chooseObjects, NO_OBJECTS } from './chooseObjects';
import { sortFiles, type ToolSource } from './sortFiles';

export interface App extends ChosenObjects {
  readonly sources: readonly ToolSource[];
  readonly skipped: readonly string[];
}

/** `unread` names the files whose text was not worth reading. */
export function readApp(files: readonly ManifestFile[], unread: readonly string[] = []): App {
  const { manifests, sources, skipped } = sortFiles(files, unread);
  if (manifests.reduce((total, { text }) => total + text.length, 0) > APP_LIMITS.characters)
    return { ...NO_OBJECTS, sources, skipped, exceededLimit: 'characters' };
  const documents = manifests.flatMap((file) => [...parseManifestDocuments(file)]);
  return { ...chooseObjects(documents), sources, skipped };
}
