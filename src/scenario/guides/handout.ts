/** Reads one Markdown file: its front matter, its parts, and the files beside it. */

import { createLineIndex, readYaml } from '../../sim/text/yamlReader';
import { type Draft, type DraftPart, readPart } from './draft';
import type { Folder } from './folder';
import { listHomeFiles } from './homeFiles';
import { type Heading, MAX_HEADINGS, readOutline } from './outline';
import { getBaseName, getFolder } from './paths';
import { GuideError, MARKDOWN_PATH } from './types';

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
  const getEnd = (nextStart: number) => starts[nextStart]?.from ?? lines.length;
  const introduction = withAnchors(
    readPart(file, title, { from: 0, to: getEnd(0) }, folder),
    titleHeading?.anchors,
  );
  const sections = starts.map(({ text, to, anchors }, i) =>
    withAnchors(readPart(file, text || title, { from: to, to: getEnd(i + 1) }, folder), anchors),
  );
  const parts = dropEmptyIntroduction(introduction, sections);
  const files = listHomeFiles(getFolder(path), markdown, folder);
  return { path, title, settings, locate, parts, files, links: outline.links };
}

function withAnchors(part: DraftPart, added: readonly string[] = []): DraftPart {
  const anchors = [...added, ...(part.anchors ?? [])];
  return anchors.length > 0 ? { ...part, anchors } : part;
}

/** A setup before the first heading needs no part of its own, and joins the first section's. */
function dropEmptyIntroduction(
  introduction: DraftPart,
  sections: readonly DraftPart[],
): DraftPart[] {
  const [first, ...rest] = sections;
  const isEmpty = introduction.text.trim() === '' && introduction.checks.length === 0;
  if (first === undefined || !isEmpty) return [introduction, ...sections];
  const setups = [introduction.setup, first.setup].filter((setup) => setup !== undefined);
  const setup = setups[0] && { ...setups[0], text: setups.map(({ text }) => text).join('\n') };
  return [{ ...withAnchors(first, introduction.anchors), ...(setup && { setup }) }, ...rest];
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
