/** Builds the static pages and link preview images of the bundled scenarios. */

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseSiteUrl, setPageUrl } from '../../src/cli/siteUrl';
import { toLessonDigest } from '../../src/features/lesson/lessonDigest';
import type { SearchPage } from '../../src/features/palette/answers/passages';
import { toLabPage, toLessonPage } from '../../src/features/palette/answers/scenarioPage';
import type { Scenario } from '../../src/scenario/types';
import type { LessonDigest } from '../../src/store/services/library';
import { COVER_SIZE, renderCover } from './drawFigure';
import labErrors from './labErrors.json' with { type: 'json' };
import { CARD, renderLessonPage } from './lessonArticle';
import { createCardRenderer, type FlattenedSvg } from './lessonCard';
import { getLessonFacts } from './lessonFacts';

export { readShippedGuide } from '../../src/cli/shippedGuides';
export { toCatalogEntry } from '../../src/features/catalog/catalogEntry';
export { computeRevision } from '../../src/scenario/revisions';
export { getHeadStart, parseScenarioCached } from './drawFigure';
export { renderHomeMap } from './drawHomeMap';
export { listEarlierRevisions } from './earlierRevisions';
export { storeStart } from './storeStart';

export async function buildDigest(scenario: Scenario): Promise<LessonDigest> {
  return toLessonDigest(scenario, await getLessonFacts(scenario));
}

export async function buildSearchPage(scenario: Scenario): Promise<SearchPage> {
  return scenario.lab
    ? toLabPage(scenario, labErrors)
    : toLessonPage(scenario, await getLessonFacts(scenario));
}

const STYLE_SHEETS = [
  'src/styles/tokens.css',
  'src/styles/base.css',
  'src/views/figures.css',
  'tools/build/lessonArticle.css',
];

function readStyleSheet(file: string): string {
  return readFileSync(file, 'utf8').replace(/@import '(.+)';/g, (_all, path) =>
    readStyleSheet(join(dirname(file), path)),
  );
}

/** Returns `ORRERY_SITE` with a trailing slash, or '' if it is unset. Throws if it is not a URL. */
export function readSiteUrl(value = ''): string {
  const url = value === '' ? '' : parseSiteUrl(value);
  if (url !== null) return url;
  throw new Error(`ORRERY_SITE=${value}: write a URL such as https://example.org/orrery/`);
}

/**
 * Returns every file under `s/`, keyed by its path in the site. `fonts` lists the style sheets that
 * declare fonts.
 */
export async function buildLessonPages(
  scenarios: readonly Scenario[],
  site: string,
  fonts: readonly string[],
): Promise<ReadonlyMap<string, string | Buffer>> {
  const css = STYLE_SHEETS.map(readStyleSheet).join('\n');
  const { flatten, card } = createCardRenderer(css);
  const sheets = ['s/article.css', ...fonts];
  const files: Promise<readonly [string, string | Buffer]>[] = [];
  const add = (path: string, content: string | Promise<Buffer>) =>
    files.push(Promise.resolve(content).then((resolved) => [`s/${path}`, resolved]));
  add('article.css', css);
  for (const scenario of scenarios) {
    const cover = await renderCover(scenario);
    const flat = flatten(cover.en);
    add(`${scenario.id}/${CARD.file}`, card(scenario.title.en, flat));
    const picture = { en: cropPicture(cover.en, flat), ko: cropPicture(cover.ko, flat) };
    const facts = await getLessonFacts(scenario);
    const page = renderLessonPage({ scenario, facts, picture, sheets });
    add(`${scenario.id}/index.html`, site ? setPageUrl(page, `${site}s/${scenario.id}/`) : page);
  }
  return new Map(await Promise.all(files));
}

/**
 * Crops to the height of the drawing. Korean labels have different widths, so the sides get extra
 * padding.
 */
function cropPicture(markup: string, { box }: FlattenedSvg): string {
  const { width, height } = COVER_SIZE;
  const left = Math.max(0, box.x - 40);
  const croppedWidth = Math.min(width, box.x + box.width + 40) - left;
  return `<svg width="${croppedWidth}" height="${box.height}" viewBox="${left} ${box.y} ${croppedWidth} ${box.height}"><foreignObject width="${width}" height="${Math.max(height, box.y + box.height)}">${markup}</foreignObject></svg>`;
}
