/** Detects and reads guides in the files or text that the user has dropped, chosen or pasted. */

import { lazyImport } from '../../../hooks/lazyModule';
import { type Course, looksLikeGuide, MARKDOWN_PATH } from '../../../scenario/guides/types';
import type { IncomingInput } from '../../../store/view';
import { collectFiles } from '../../session/files/inputs';

const loadReader = lazyImport(() => import('./readOwnCourse'));

/**
 * Matches an unindented shell code fence, or Killercoda's `{{exec}}` marker. A fence inside a YAML
 * string is indented, so it does not match.
 */
const PASTED_GUIDE = /^(```|~~~)(bash|sh|shell|console)\b|`\{\{exec/m;

const README_PATH = /(?:^|\/)README[^/]*$/i;

export interface FoundGuides {
  readonly course: Course;
  /** Whether the input also has YAML, which the user may want to apply as manifests instead. */
  readonly hasManifests: boolean;
}

/** Returns whether the input might contain guides, without reading any file's contents. */
export function mayHoldGuides({ name, text, files = [] }: IncomingInput): boolean {
  if (name === '' && files.length === 0) return PASTED_GUIDE.test(text);
  const isInFolder = (entry: File | FileSystemEntry) =>
    entry instanceof File ? entry.webkitRelativePath !== '' : entry.isDirectory;
  return files.some(isInFolder) || looksLikeGuide([name, ...files.map((file) => file.name)]);
}

/**
 * Returns the guides in the input, or null if it is not a guide. Rejects if the lazily loaded
 * parser cannot be fetched.
 */
export async function findGuides(input: IncomingInput): Promise<FoundGuides | null> {
  if (!mayHoldGuides(input)) return null;
  const { name, text, files = [] } = input;
  const sources = await collectFiles(files[0] ? files : [new File([text], name || 'pasted.md')]);
  const paths = sources.map(({ path }) => path);
  if (!looksLikeGuide(paths)) return null;
  const { readOwnCourse, hasCommands, usesCluster } = await loadReader();
  const course = await readOwnCourse(sources);
  const isPasted = name === '' && files.length === 0;
  const hasManifests = isPasted
    ? /^apiVersion:/m.test(text)
    : paths.some((path) => /\.ya?ml$/i.test(path));
  // Treat manifests with a README that has no commands as manifests, and not as a guide.
  const isOnlyProse = course.problems.length === 0 && !course.guides.some(hasCommands);
  // An app's READMEs may also tell how to build or install it, which a guide cannot do.
  const isAppFolder =
    paths.every((path) => !MARKDOWN_PATH.test(path) || README_PATH.test(path)) &&
    course.guides.length > 0 &&
    !course.guides.some(usesCluster);
  return hasManifests && (isOnlyProse || isAppFolder) ? null : { course, hasManifests };
}
