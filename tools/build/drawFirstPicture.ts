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
import { fitPlainMap } from '../../src/views/map/plainGeometry';
import { drawMarks } from '../../src/viz/drawMarks';
import { prepareHandles } from '../../src/viz/prepareHandles';
import { withDom } from './staticDom';

/** The picture's box in common windows. The page stretches the nearest drawing to its own box. */
const SIZES: readonly Size[] = [
  { width: 1420, height: 681 }, // 1920×945
  { width: 1096, height: 466 }, // 1536×730
  { width: 1025, height: 636 }, // 1440×900
  { width: 1025, height: 536 }, // 1440×800
  { width: 969, height: 396 }, // 1366×640
  { width: 905, height: 456 }, // 1280×720
  { width: 905, height: 341 }, // 1280×585
  { width: 708, height: 524 }, // 1024×768
  { width: 592, height: 230 }, // 844×340
  { width: 504, height: 864 }, // 820×1100
  { width: 396, height: 505 }, // 412×785
  { width: 374, height: 384 }, // 390×664
  { width: 344, height: 360 }, // 360×640
];
/** A finger's target, as in viz/useHandles.ts. */
const TARGET_PIXELS = 44;

export interface RenderedPicture extends Omit<FirstPicture, 'drawings'> {
  readonly drawings: readonly (Size & { readonly markup: Readonly<Record<Lang, string>> })[];
}

export async function renderFirstPicture(scenario: Scenario): Promise<RenderedPicture> {
  const { seed, tries = [], relatedLesson = '' } = scenario;
  const { frame, captions } = await new InProcessPlayer().computeHeadStart({
    scenario,
    seed,
    actions: [],
  });
  const { objects, at } = applyFrame(EMPTY_INSTANT, frame);
  const model = buildMapModel(objects);
  const sentence =
    captions?.captions.findLast((caption) => caption.sentence && caption.at <= at)?.sentence ??
    scenario.description;
  const drawings = await withDom(() =>
    SIZES.map((size) => ({
      ...size,
      markup: { en: draw(model, at, size, 'en'), ko: draw(model, at, size, 'ko') },
    })),
  );
  return { tries, relatedLesson, sentence, drawings };
}

function draw(model: MapModel, now: number, size: Size, lang: Lang): string {
  const { scale, canvas } = fitPlainMap(size, false);
  const layout = layoutMap(model, canvas, { lang, isPlain: true });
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
