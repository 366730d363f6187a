/** Tells whether what the user has dropped, chosen or pasted holds guides, and reads them if so. */

import { lazyImport } from '../../hooks/lazyModule';
import { type Course, looksLikeGuide } from '../../scenario/guides/types';
import type { IncomingInput } from '../../store/view';
import { collectFiles } from '../assignments/inputs';

const loadReader = lazyImport(() => import('./readOwnCourse'));

/** Markdown with a block of commands. YAML has its fences indented, inside a string. */
const PASTED_GUIDE = /^(```|~~~)(bash|sh|shell|console)\b|`\{\{exec/m;

export interface FoundGuides {
  readonly course: Course;
  /** The input may be meant as manifests instead. */
  readonly hasManifests: boolean;
}

/** A quick test, which reads nothing. */
export function mayHoldGuides({ name, text, files = [] }: IncomingInput): boolean {
  if (name === '' && files.length === 0) return PASTED_GUIDE.test(text);
  const isInFolder = (entry: File | FileSystemEntry) =>
    entry instanceof File ? entry.webkitRelativePath !== '' : entry.isDirectory;
  return files.some(isInFolder) || looksLikeGuide([name, ...files.map((file) => file.name)]);
}

/** Returns null if the input holds something else. Rejects if the reader cannot be fetched. */
export async function findGuides(input: IncomingInput): Promise<FoundGuides | null> {
  if (!mayHoldGuides(input)) return null;
  const { name, text, files = [] } = input;
  const sources = await collectFiles(files[0] ? files : [new File([text], name || 'pasted.md')]);
  const paths = sources.map(({ path }) => path);
  if (!looksLikeGuide(paths)) return null;
  const { readOwnCourse, hasCommands } = await loadReader();
  const course = await readOwnCourse(sources);
  const isPasted = name === '' && files.length === 0;
  const hasManifests = isPasted
    ? /^apiVersion:/m.test(text)
    : paths.some((path) => /\.ya?ml$/i.test(path));
  // A README without commands only describes the manifests beside it.
  const isOnlyProse = course.problems.length === 0 && !course.guides.some(hasCommands);
  return hasManifests && isOnlyProse ? null : { course, hasManifests };
}
