/** Finds the guides among some files, and reads each into a scenario document. */

import { sha256Hex } from '../../sim/kernel/sha256';
import { buildDocument, type Clusters } from './document';
import type { Draft } from './draft';
import { Folder } from './folder';
import { readHandout } from './handout';
import { parseJson, readKillercoda } from './killercoda';
import { warnOfCheck } from './mistakes';
import { getBaseName, getFolder, joinInside } from './paths';
import {
  type Course,
  type Guide,
  GuideError,
  type GuideFile,
  type GuideProblem,
  MARKDOWN_PATH,
} from './types';

const MAX_GUIDES = 500;
const KOREAN_SUFFIX = /[._-]ko(?:-kr)?(?=\.\w+$)/i;
const NOT_A_GUIDE = /(^|\/)(license|changelog|contributing|code.of.conduct|security\.md$)[^/]*$/i;
const FOLDER_INDEX = /^(readme|index|instructions)\.\w+$/i;

type Files = ReadonlyMap<string, Uint8Array | null>;

export function readGuides(list: readonly GuideFile[], clusters: Clusters): Course {
  const files: Files = new Map(list.map(({ path, bytes }) => [path, bytes]));
  const [top = ''] = list[0]?.path.split('/') ?? [];
  const root = list.every(({ path }) => path.startsWith(`${top}/`)) ? `${top}/` : '';
  const guides: Guide[] = [];
  const problems: GuideProblem[] = [];
  const paths = sortByStructure(listGuidePaths(files), files);
  const refuse = (message: string, fix: string) =>
    problems.push({ file: top, line: 1, message, fix });
  if (paths.length === 0)
    refuse(
      'there is no guide',
      "open a Markdown file, or a folder with one or with Killercoda's index.json",
    );
  if (paths.length > MAX_GUIDES)
    refuse(`there are more than ${MAX_GUIDES} guides`, 'open a smaller folder');
  for (const path of problems.length > 0 ? [] : paths)
    try {
      const id = createId(path, root, guides);
      guides.push(readGuide(id, path, files, clusters));
    } catch (error) {
      if (!(error instanceof GuideError)) throw error;
      problems.push(error.problem);
    }
  return { title: root.slice(0, -1), guides, problems };
}

function readGuide(id: string, path: string, files: Files, clusters: Clusters): Guide {
  const folder = new Folder(files);
  const draft = (MARKDOWN_PATH.test(path) ? readHandout : readKillercoda)(path, folder);
  for (const check of draft.parts.flatMap(({ checks }) => checks)) warnOfCheck(check, folder);
  const twinPath = [...files.keys()].find(
    (other) => other !== path && other.replace(KOREAN_SUFFIX, '') === path,
  );
  let korean = twinPath && MARKDOWN_PATH.test(path) ? readHandout(twinPath, folder) : undefined;
  const getShape = ({ parts }: Draft) => parts.map(({ checks }) => checks.length).join();
  if (korean && getShape(korean) !== getShape(draft)) {
    const message = `the translation is not used, because its parts or checks differ from ${path}`;
    folder.warn({ file: korean.path, line: 1 }, message, 'give both the same headings and checks');
    korean = undefined;
  }
  const differing = korean?.parts.find(
    (part, i) => part.questionKey !== draft.parts[i]?.questionKey,
  );
  if (differing) {
    const message = `the translation is not used, because this part's questions differ from ${path}`;
    folder.warn(differing.source, message, 'give both the same options, in the same order');
    korean = undefined;
  }
  const document = buildDocument(id, draft, korean, folder, clusters);
  const title = { en: draft.title, ko: (korean ?? draft).title };
  return { id, path, title, document, warnings: folder.warnings };
}

/** The Markdown files of a Killercoda scenario are its steps, and a translation is no second guide. */
function listGuidePaths(files: Files): string[] {
  const paths = [...files.keys()];
  const folder = new Folder(files);
  const indexes = paths.filter(
    (path) =>
      getBaseName(path).toLowerCase() === 'index.json' &&
      /"(details|backend)"|^\s*$/.test(folder.readIfText(path) ?? ''),
  );
  const markdown = paths.filter(
    (path) =>
      MARKDOWN_PATH.test(path) &&
      !indexes.some((index) => path.startsWith(getFolder(index))) &&
      !(KOREAN_SUFFIX.test(path) && files.has(path.replace(KOREAN_SUFFIX, ''))),
  );
  const isAboutFolder = (path: string) =>
    NOT_A_GUIDE.test(path) ||
    (FOLDER_INDEX.test(getBaseName(path)) && indexes.some((it) => it.startsWith(getFolder(path))));
  const guides = [...indexes, ...markdown.filter((path) => !isAboutFolder(path))];
  if (guides.length > 0) return guides;
  return markdown.length > 0
    ? markdown
    : paths.filter((path) => getBaseName(path) === 'index.json');
}

/** Orders by each folder's `structure.json`, and otherwise by name, with 2 before 10. */
function sortByStructure(paths: readonly string[], files: Files): string[] {
  const ranks = new Map<string, number>();
  for (const path of files.keys())
    if (getBaseName(path) === 'structure.json')
      for (const [i, name] of listStructureItems(path, new Folder(files)).entries())
        ranks.set(joinInside(getFolder(path), name) ?? '', i);
  const getKey = (path: string) =>
    path.split('/').map((name, i, names) => {
      const rank = ranks.get(names.slice(0, i + 1).join('/'));
      if (FOLDER_INDEX.test(name)) return '0';
      const padded = name.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(9, '0'));
      return rank === undefined ? `2${padded}` : `1${String(rank).padStart(9, '0')}`;
    });
  const keys = new Map(paths.map((path) => [path, getKey(path).join('\0')]));
  return paths.toSorted((a, b) => ((keys.get(a) ?? '') < (keys.get(b) ?? '') ? -1 : 1));
}

/** A broken file only loses the order. */
function listStructureItems(path: string, folder: Folder): string[] {
  try {
    const { items } = Object(parseJson(path, folder.read(path)));
    return Array.isArray(items) ? items.map((item) => String(Object(item).path)) : [];
  } catch (error) {
    if (error instanceof GuideError) return [];
    throw error;
  }
}

/** Saved work and hand-ins name a guide by its id, so it depends only on the path if it can. */
function createId(path: string, root: string, earlier: readonly Guide[]): string {
  const inner = FOLDER_INDEX.test(path.slice(root.length)) ? path : path.slice(root.length);
  const isIndex = FOLDER_INDEX.test(getBaseName(inner)) && inner.includes('/');
  const name = isIndex ? getFolder(inner).slice(0, -1) : inner.replace(/\.\w+$/, '');
  const slug = name
    .toLowerCase()
    .replace(/[^a-z\d]+/g, '-')
    .slice(-45)
    .replace(/^-|-$/g, '');
  const id = /^[a-z]/.test(slug) ? slug : `guide-${slug}`.replace(/-$/, '');
  const isLossy = /[^\0-\x7f]/.test(name) || earlier.some((guide) => guide.id === id);
  return isLossy ? `${id}-${sha256Hex(inner).slice(0, 6)}` : id;
}
