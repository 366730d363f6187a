/**
 * Writes the generated parts of the pages in docs/scenario. A part lies between two comments, such
 * as `<!-- fields: etcd -->` and `<!-- /fields -->`. `npm run regenerate` runs this through
 * tests/unit/scenario/format/format.test.ts.
 */

import { FIGURES, type Figure, type FigureName } from '../../../src/scenario/format/figures';
import { FIELD_GROUPS } from '../../../src/scenario/reference/fieldDescriptions';
import type { FieldGroup } from '../../../src/scenario/reference/fieldGroup';
import { FIGURE_DESCRIPTIONS } from '../../../src/scenario/reference/figureDescriptions';
import { findObjects } from '../../../src/scenario/reference/schemaPaths';
import { TIMELINE_FIELDS } from '../../../src/scenario/reference/timelineFields';
import { PATH_DESCRIPTIONS } from '../../../src/scenario/run/pathDescriptions';
import { formatActions } from './actionSections';
import { formatFieldTable, formatSharedFields } from './fieldTables';
import { formatCode, formatLink, formatTable } from './markdown';

const PART_PATTERN = /(<!-- (\w+): [^\n]* -->)\n.*?(<!-- \/\2 -->)/gs;

const PARTS = new Map<string, (page: string) => string>([
  ['<!-- contents: fields.md -->', formatContents],
  ['<!-- actions: all -->', formatActions],
  ...FIELD_GROUPS.map(
    (group) => [`<!-- fields: ${group.title} -->`, () => formatGroup(group)] as const,
  ),
  ...FIGURES.map(
    (figure) => [`<!-- layers: ${figure.name} -->`, () => formatFigure(figure)] as const,
  ),
  ...Object.entries(PATH_DESCRIPTIONS).map(
    ([name, paths]) => [`<!-- paths: ${name} -->`, () => formatPaths(paths)] as const,
  ),
]);

export const REQUIRED_MARKERS: readonly string[] = [...PARTS.keys()];

export function fillPage(page: string): string {
  return page.replace(PART_PATTERN, (_part, start: string, _kind, end: string) => {
    const format = PARTS.get(start);
    if (format === undefined) throw new Error(`nothing is generated for ${start}`);
    return `${start}\n\n${format(page)}\n\n${end}`;
  });
}

function formatContents(page: string): string {
  const headings = [...page.matchAll(/^## (.+)$/gm)].map(([, heading = '']) => heading);
  return headings.map((heading) => `- ${formatLink(heading, '', heading)}`).join('\n');
}

function formatGroup(group: FieldGroup): string {
  const table = formatFieldTable(group);
  // A group that several objects share would list the own fields of the first.
  if (group.paths.length > 1 || TIMELINE_FIELDS.includes(group)) return table;
  const shared = group.paths
    .flatMap(findObjects)
    .map((object) => formatSharedFields(object, [group]));
  return [table, ...shared.filter((text) => text !== '').slice(-1)].join('\n\n');
}

function formatFigure({ name, layers, defaultLayers }: Figure<FigureName>): string {
  const { description, layers: texts } = FIGURE_DESCRIPTIONS[name];
  const defaults = defaultLayers ?? layers.slice(0, 1);
  // Layers with the same description, such as the flags, share a row.
  const rows = [...new Set(layers.map((layer) => texts[layer] ?? ''))].map((text) => [
    formatCode(layers.filter((layer) => texts[layer] === text)),
    text,
  ]);
  const table = formatTable(['Layer', 'Draws'], rows);
  return `${description} By default it shows ${formatCode(defaults)}.\n\n${table}`;
}

function formatPaths(paths: Readonly<Record<string, string>>): string {
  const rows = Object.entries(paths).map(([path, text]) => [formatCode(path.split(' or ')), text]);
  return formatTable(['Path', 'Value'], rows);
}
