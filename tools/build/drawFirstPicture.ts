/** Draws the home page's first picture, which then needs neither the simulation nor the layout code. */

import type { Lang } from '../../src/i18n/text';
import { InProcessPlayer } from '../../src/player/inProcessPlayer';
import type { Size } from '../../src/scenario/panel';
import type { Scenario } from '../../src/scenario/types';
import { applyFrame, EMPTY_INSTANT } from '../../src/store/instant';
import type { FirstPicture } from '../../src/store/services/library';
import { buildMapModel } from '../../src/views/map/buildMapModel';
import { layoutMap } from '../../src/views/map/layoutMap';
import { layoutMotion } from '../../src/views/map/layoutMotion';
import type { MapModel } from '../../src/views/map/mapModel';
import { drawMarks } from '../../src/viz/drawMarks';
import { prepareHandles } from '../../src/viz/prepareHandles';
import { withDom } from './staticDom';

/** The picture's box in common windows. The page stretches the nearest drawing to its own box. */
const SIZES: readonly Size[] = [
  { width: 1025, height: 532 },
  { width: 374, height: 384 },
];
/** A finger's target, as in viz/useHandles.ts. */
const TARGET_PIXELS = 44;

export interface RenderedPicture extends Omit<FirstPicture, 'drawings'> {
  readonly drawings: readonly (Size & { readonly markup: Readonly<Record<Lang, string>> })[];
}

export async function renderFirstPicture(scenario: Scenario): Promise<RenderedPicture> {
  const { seed, tries = [], relatedLesson = '' } = scenario;
  const { frame } = await new InProcessPlayer().computeHeadStart({ scenario, seed, actions: [] });
  const { objects, at } = applyFrame(EMPTY_INSTANT, frame);
  const model = buildMapModel(objects);
  const sentence = scenario.description;
  const drawings = await withDom(() =>
    SIZES.map((size) => ({
      ...size,
      markup: { en: draw(model, at, size, 'en'), ko: draw(model, at, size, 'ko') },
    })),
  );
  return { tries, relatedLesson, sentence, drawings };
}

function draw(model: MapModel, now: number, size: Size, lang: Lang): string {
  const { scale, canvas } = { scale: 1, canvas: size };
  const layout = layoutMap(model, canvas, { lang });
  const marks = prepareHandles(
    [...layout.marks, ...layoutMotion(layout, model, { now, travelMicros: 1 })],
    { allows: () => true, targetSize: TARGET_PIXELS / scale, invitedKey: null, moved: null },
  );
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  drawMarks(svg, { ...layout, marks });
  svg.setAttribute('viewBox', `0 0 ${layout.width} ${layout.height}`);
  svg.setAttribute('preserveAspectRatio', 'none');
  for (const handle of svg.querySelectorAll('[data-handle]')) handle.setAttribute('tabindex', '0');
  return svg.outerHTML.replaceAll(/ data-layer="[^"]*"/g, '').replaceAll(/(\d\.\d\d)\d{3,}/g, '$1');
}
