import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Scenario } from '../src/scenario/types';
import { PICTURE_ROOMS } from '../src/store/services/library';
import { coverOf } from './drawFigure';
import { CARD, pageOf } from './lessonArticle';
import { createPainter, type Flat } from './lessonCard';
import { factsOf, recorded } from './lessonFacts';

export * from './drawFigure';

const SHEETS = [
  'src/ui/styles/tokens.css',
  'src/ui/styles/base.css',
  'src/components/figures.css',
  'scripts/lessonArticle.css',
];

function sheetOf(file: string): string {
  return readFileSync(file, 'utf8').replace(/@import '(.+)';/g, (_all, path) =>
    sheetOf(join(dirname(file), path)),
  );
}

/** `ORRERY_SITE` with its last slash; '' = it is not set. Throws when it is no address. */
export function siteOf(given = ''): string {
  if (given === '') return '';
  if (!/^https?:\/\/[^?#]+$/.test(given) || !URL.canParse(given))
    throw new Error(`ORRERY_SITE=${given} is no address; write https://example.org/orrery/`);
  return new URL(given).href.replace(/\/?$/, '/');
}

/** Everything below `s/`, by its path in the site. `fonts` = the page's sheets that name typefaces. */
export async function pagesOf(
  scenarios: readonly Scenario[],
  site: string,
  fonts: readonly string[],
): Promise<ReadonlyMap<string, string | Buffer>> {
  const css = SHEETS.map(sheetOf).join('\n');
  const { flatten, card } = createPainter(css);
  const record = recorded();
  const sheets = ['s/article.css', ...fonts];
  const files: Promise<readonly [string, string | Buffer]>[] = [];
  const add = (path: string, content: string | Promise<Buffer>) =>
    files.push(Promise.resolve(content).then((made) => [`s/${path}`, made]));
  add('article.css', css);
  for (const scenario of scenarios) {
    const cover = await coverOf(scenario);
    const flat = flatten(cover.en);
    add(`${scenario.id}/${CARD.file}`, card(scenario.title.en, flat));
    const picture = { en: framed(cover.en, flat), ko: framed(cover.ko, flat) };
    const facts = await factsOf(scenario, record);
    add(`${scenario.id}/index.html`, pageOf({ scenario, facts, picture, site, sheets }));
  }
  return new Map(await Promise.all(files));
}

/** Cut to the height of what is drawn. Korean words have other widths, so they get some room to the sides. */
function framed(markup: string, { box }: Flat): string {
  const { width, height } = PICTURE_ROOMS.wide;
  const left = Math.max(0, box.x - 40);
  const wide = Math.min(width, box.x + box.width + 40) - left;
  return `<svg width="${wide}" height="${box.height}" viewBox="${left} ${box.y} ${wide} ${box.height}"><foreignObject width="${width}" height="${Math.max(height, box.y + box.height)}">${markup}</foreignObject></svg>`;
}
