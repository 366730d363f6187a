/** Reads one Markdown file: its front matter, its parts, and the files beside it. */

import { createLineIndex, readYaml } from '../../sim/text/yamlReader';
import { type Draft, HOME, type MachineFile, readPart } from './draft';
import type { Folder } from './folder';
import { type Heading, MAX_HEADINGS, readOutline } from './outline';
import { getBaseName, getFolder } from './paths';
import { GuideError, MARKDOWN_PATH } from './types';

/** Beyond this, the home folder gets only the files that the guide names. */
const MAX_UNNAMED = { files: 100, chars: 100_000 };

export function readHandout(path: string, folder: Folder): Draft {
  const { lines, settings, locate } = splitFrontMatter(path, folder.read(path));
  const markdown = lines.join('\n');
  if (markdown.trim() === '')
    throw new GuideError({ file: path, line: 1 }, 'the guide is empty', 'write some Markdown');
  const outline = readOutline(markdown);
  const crowded = outline.headings[MAX_HEADINGS];
  if (crowded)
    throw new GuideError(
      { file: path, line: crowded.from + 1 },
      'there are too many headings',
      'split the file',
    );
  const { titleHeading, starts } = choosePartHeadings(outline.headings);
  const fileName = getBaseName(path).replace(MARKDOWN_PATH, '');
  const title =
    (typeof settings.title === 'object' ? '' : String(settings.title ?? '')) ||
    titleHeading?.text ||
    fileName;
  if (titleHeading) lines.fill('', titleHeading.from, titleHeading.to);
  const file = { path, lines, outline };
  const getEnd = (i: number) => starts[i]?.from ?? lines.length;
  const [introduction, ...rest] = [{ text: title, to: 0 }, ...starts].map(({ text, to }, i) =>
    readPart(file, text || title, { from: to, to: getEnd(i) }, folder),
  );
  const [first] = rest;
  // A setup before the first heading needs no page of its own.
  const isEmpty = first && introduction?.text.trim() === '' && introduction.checks.length === 0;
  const setups = [introduction?.setup, first?.setup].filter((setup) => setup !== undefined);
  const setup = setups[0] && { ...setups[0], text: setups.map(({ text }) => text).join('\n') };
  const parts = isEmpty
    ? rest.with(0, { ...first, ...(setup && { setup }) })
    : [introduction, ...rest].filter((part) => part !== undefined);
  return { path, title, settings, locate, parts, files: listHomeFiles(path, markdown, folder) };
}

/** Front matter leaves empty lines behind. A text between two rules is not front matter. */
function splitFrontMatter(file: string, text: string) {
  const lines = text.split('\n');
  const start = lines.findIndex((line) => line.trim() !== '');
  const end = lines.findIndex((line, i) => i > start && /^(---|\.\.\.)\s*$/.test(line));
  const yaml = lines.slice(0, Math.max(0, end)).fill('', start, start + 1);
  const locate = (key: string) => ({
    file,
    line: Math.max(1, 1 + yaml.findIndex((line) => line.startsWith(`${key}:`))),
  });
  const firstRow = yaml.find((line) => !/^\s*(#|$)/.test(line)) ?? '';
  if (lines[start]?.trim() !== '---' || !/^\s*[\w-]+ *:/.test(firstRow))
    return { lines, settings: {} as Draft['settings'], locate };
  const parsed = readYaml(yaml.join('\n'));
  if ('error' in parsed) {
    const { offset, message, hint } = parsed.error;
    const { line } = createLineIndex(yaml.join('\n'))(offset);
    throw new GuideError({ file, line }, `front matter: ${message}`, hint || 'correct the YAML');
  }
  return {
    lines: lines.fill('', 0, end + 1),
    settings: Object(parsed.value) as Draft['settings'],
    locate,
  };
}

/** The first heading is the title if no other is as high. The highest of the rest start parts. */
function choosePartHeadings(headings: readonly Heading[]) {
  const [first, ...rest] = headings;
  const isTitle = first && rest.every(({ level }) => level > first.level);
  const candidates = isTitle ? rest : headings;
  const levels = candidates.map(({ level }) => level).sort();
  // A level that occurs once would put nearly everything into one part.
  const level = levels[1] ?? levels[0] ?? 0;
  return {
    titleHeading: isTitle ? first : undefined,
    starts: candidates.filter((heading) => heading.level <= level),
  };
}

function listHomeFiles(path: string, markdown: string, folder: Folder): MachineFile[] {
  const base = getFolder(path);
  const names = folder.list(base).filter((name) => !MARKDOWN_PATH.test(name));
  const read = (list: readonly string[]) =>
    list.flatMap((name) => {
      const text = folder.readIfText(base + name);
      return text === null ? [] : { path: `${HOME}/${name}`, text };
    });
  const all = names.length > MAX_UNNAMED.files ? null : read(names);
  if (all && all.reduce((sum, { text }) => sum + text.length, 0) <= MAX_UNNAMED.chars) return all;
  return read(names.filter(createNameTest(markdown)));
}

/** Returns whether a text names a file, or one of the folders that it is in. */
function createNameTest(text: string): (path: string) => boolean {
  const words = text.normalize('NFC').match(/[\p{L}\p{N}_.%/-]+/gu) ?? [];
  const named = new Set(words.map((word) => word.replace(/^(\/root\/|\.?\/)|[/.]+$/g, '')));
  return (path) =>
    named.has(getBaseName(path)) ||
    text.includes(path) ||
    path.split('/').some((_, i, names) => named.has(names.slice(0, i + 1).join('/')));
}
