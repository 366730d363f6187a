/** Draws the home page's map, so that the page needs neither the simulation nor the layout code. */

import type { Lang } from '../../src/i18n/text';
import { History } from '../../src/player/history';
import { MAP_PART_NAMES } from '../../src/scenario/panel';
import type { Scenario } from '../../src/scenario/types';
import { loadComponents } from '../../src/sim/cluster/registry';
import { observeWorld } from '../../src/sim/inspection/observer';
import type { HomeMapDrawing } from '../../src/store/services/library';
import { buildMapModel } from '../../src/views/map/buildMapModel';
import { layoutMap } from '../../src/views/map/layoutMap';
import { MAP_COMPONENTS, type MapModel } from '../../src/views/map/mapModel';
import { mapTexts } from '../../src/views/map/mapTexts';
import { drawMarks } from '../../src/viz/drawMarks';
import { toStaticMarkup, withDom } from './staticDom';

/** What the page leaves for the map at 1440×900, 1366×768 and 1024×768, and on a phone. */
const SIZES = [
  { width: 972, height: 540 },
  { width: 898, height: 470 },
  { width: 640, height: 452 },
  { width: 358, height: 600 },
] as const;

const NOTES = {
  en: { controlPlane: 'Choose a part to see its lessons', nodes: 'run your pods' },
  ko: { controlPlane: '컴포넌트를 고르면 레슨이 나와요', nodes: '파드를 실행해요' },
};

/** A narrower card has no room for the lessons beside its name, and gets an empty footer for them. */
const MIN_WIDE_CARD_WIDTH = 370;

export interface RenderedDrawing extends Omit<HomeMapDrawing, 'loadMarkup'> {
  readonly markup: Readonly<Record<Lang, string>>;
}

export async function renderHomeMap(scenario: Scenario): Promise<readonly RenderedDrawing[]> {
  const model = await playToEnd(scenario);
  return withDom(() => SIZES.map((size) => renderDrawing(model, size)));
}

async function playToEnd(scenario: Scenario): Promise<MapModel> {
  const modules = await loadComponents(scenario.cluster, scenario);
  const history = new History({ scenario, seed: scenario.seed, actions: [] }, modules);
  while (!history.isComplete) history.extend(2_000);
  const world = history.worldAt(history.getEventCountAt(scenario.until));
  const objects = observeWorld(world, world.at, (id) => history.event(id), history.runContext);
  // The table of contents needs no list of workloads.
  return { ...buildMapModel(objects), workloads: [] };
}

function renderDrawing(model: MapModel, size: (typeof SIZES)[number]): RenderedDrawing {
  const { width, height, cards } = layoutMap(model, size, { lang: 'en' });
  const draw = (lang: Lang) => {
    const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    const options = { lang, notes: NOTES[lang], freeFooterBelow: MIN_WIDE_CARD_WIDTH };
    drawMarks(svg, layoutMap(model, size, options));
    return toStaticMarkup(svg.innerHTML).replaceAll(/ data-layer="[^"]*"/g, '');
  };
  return {
    width,
    height,
    markup: { en: draw('en'), ko: draw('ko') },
    cards: MAP_COMPONENTS.map((component) => ({
      ...cards[component],
      component,
      hasFooter: cards[component].width < MIN_WIDE_CARD_WIDTH,
      name: MAP_PART_NAMES[component],
      job: { en: mapTexts.en.jobs[component], ko: mapTexts.ko.jobs[component] },
    })),
  };
}
