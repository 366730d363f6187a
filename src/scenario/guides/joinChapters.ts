/**
 * Joins several Markdown pages, the chapters of a course, into one guide, so that they all run in
 * the same simulated cluster.
 */

import { type Draft, HOME, type MachineFile } from './draft';
import type { Folder } from './folder';
import { listHomeFiles } from './homeFiles';
import { getBaseName, getFolder, isFolderIndex } from './paths';

/**
 * Front matter keys that configure the simulation. Each is taken from the first chapter that sets
 * it.
 */
const RUN_KEYS = ['cluster', 'kubeVersion', 'etcdVersion', 'featureGates', 'seed'];

/** `root` is the opened folder, with a trailing slash, or ''. */
export function joinChapters(chapters: readonly Draft[], root: string, folder: Folder): Draft {
  const [first] = chapters;
  if (first === undefined) throw new Error('a course needs a chapter');
  const hasIntroduction = isFolderIndex(first.path) && chapters.every(isBelow(first));
  const findChapterWith = (key: string) =>
    chapters.find(({ settings }) => key in settings) ?? first;
  const runSettings = RUN_KEYS.map((key) => [key, findChapterWith(key).settings[key]]);
  const objects = chapters.flatMap(({ settings }) => settings.objects ?? []);
  // The first page's summary describes the course only if that page is its introduction.
  const { summary, description, ...firstSettings } = first.settings;
  return {
    path: first.path,
    title: hasIntroduction ? first.title : getBaseName(root.slice(0, -1)) || first.title,
    settings: {
      ...(hasIntroduction && { summary, description }),
      ...firstSettings,
      ...Object.fromEntries(runSettings.filter(([, value]) => value !== undefined)),
      ...(objects.length > 0 && { objects }),
    },
    locate: (key) => findChapterWith(key).locate(key),
    parts: chapters.flatMap(({ title, parts }) =>
      parts.map((part, i) => (i === 0 ? { ...part, chapter: title } : part)),
    ),
    files: listCourseFiles(chapters, root, folder),
    chapters,
    root,
  };
}

function isBelow(index: Draft): (chapter: Draft) => boolean {
  return ({ path }) => path.startsWith(getFolder(index.path));
}

/**
 * Returns the files for the student's home directory, which is a copy of the opened folder. A
 * chapter's commands may assume that they start in the chapter's folder, so the files there that
 * the chapter mentions are also copied directly into the home directory.
 */
function listCourseFiles(chapters: readonly Draft[], root: string, folder: Folder): MachineFile[] {
  const getText = ({ parts }: Draft) =>
    parts
      .flatMap(({ text, setup, checks }) => [
        text,
        setup?.text,
        ...checks.map((check) => check.text),
      ])
      .join('\n');
  const copied = listHomeFiles(root, chapters.map(getText).join('\n'), folder);
  const files = new Map(copied.map((file) => [file.path, file]));
  for (const chapter of chapters) {
    const base = getFolder(chapter.path);
    const text = getText(chapter);
    // If the chapter is in the root folder, its files are already in `copied`.
    const namedFiles = base === root ? [] : listHomeFiles(base, text, folder, { onlyNamed: true });
    for (const file of namedFiles) {
      const name = file.path.slice(`${HOME}/`.length);
      const pathFromRoot = base.slice(root.length) + name;
      const existing = files.get(file.path);
      if (existing === undefined) files.set(file.path, file);
      else if (existing.text !== file.text && !text.includes(base.slice(root.length, -1)))
        folder.warn(
          { file: chapter.path, line: 1 },
          `in the course, ${name} is another folder's file of that name`,
          `write ${pathFromRoot}, or change into its folder first`,
        );
    }
  }
  return [...files.values()];
}
