/**
 * The headings in the lesson figure `requests`: a replicated database's (`lane`) name with its CAP
 * class, and its sites' clocks. A plate is the background of one site's nodes.
 */

import { createLabelMark } from '../../../viz/kit/label';
import { createTagMark, measureTag, type TagItem } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { formatSpan } from '../laneSummary';
import { getStoreTone, type StoreContext } from '../stores/storeMarks';
import { measurePartitionChoice } from './measuredChoices';
import { listLatestReads } from './siteRequests';

const STORE_HEADING_HEIGHT = 20;
const FONT_SIZE = 14;
const CLASSES = { PA: 'AP', PC: 'CP' } as const;

/**
 * Draws the store's name and the option of its latest request. The layer `letters` adds AP or CP,
 * depending on how its reads behaved.
 */
export function layoutStoreHeading(store: StoreContext): Mark[] {
  const { x, y, width } = store.bounds;
  const { lane, lang, show, figureTexts } = store;
  const tone = getStoreTone(lane);
  const option = lane.sent?.at(-1)?.option.replace('CONSISTENCY ', '');
  const text = option ? `${lane.title[lang]}, ${option}` : lane.title[lang];
  const item = { id: `${lane.id} title`, layer: 'names', text, tone, style: 'strong tone' };
  const title = createLabelMark(item, { x, y: y + STORE_HEADING_HEIGHT / 2 }, FONT_SIZE, width);
  const choice = measurePartitionChoice(listLatestReads(lane))?.choice;
  if (!show.has('letters') || (choice !== 'PA' && choice !== 'PC')) return [title];
  const tag: TagItem = {
    id: `${lane.id} letters`,
    layer: 'letters',
    text: figureTexts.letters[CLASSES[choice]],
    tone,
    isSolid: true,
  };
  return [title, createTagMark(tag, { x: x + width - measureTag(tag).width, y })];
}

/** A site whose clock is skewed has a tag above the outer end of its plate. */
export function layoutClockTags({ lane, geometry, bounds, figureTexts }: StoreContext): Mark[] {
  return [0, 1].flatMap((site) => {
    const skew = lane.clocks?.[geometry.nodes.at(site === 0 ? 0 : -1)?.name ?? ''] ?? 0;
    if (skew === 0) return [];
    const tag: TagItem = {
      id: `site/${site} clock`,
      text: figureTexts.clock((skew > 0 ? '+' : '−') + formatSpan(Math.abs(skew))),
      tone: 'stale',
      isSolid: true,
    };
    const x = site === 0 ? bounds.x : bounds.x + bounds.width - measureTag(tag).width;
    return createTagMark(tag, { x, y: bounds.y });
  });
}
