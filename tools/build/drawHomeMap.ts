/** Draws the home page's map, so that the page needs neither the simulation nor the layout code. */

import type { Lang } from '../../src/i18n/text';
import { History } from '../../src/player/history';
import { MAP_PART_NAMES } from '../../src/scenario/panel';
import type { Scenario } from '../../src/scenario/types';
import { observeWorld } from '../../src/sim/observer';
import { loadComponents } from '../../src/sim/registry';
import type { HomeMapDrawing } from '../../src/store/services/library';
import { buildMapModel } from '../../src/views/map/buildMapModel';
import { layoutMap } from '../../src/views/map/layoutMap';
import { MAP_COMPONENTS, type MapComponent, type MapModel } from '../../src/views/map/mapModel';
import { mapTexts } from '../../src/views/map/mapTexts';
import { drawMarks } from '../../src/viz/drawMarks';
import { toStaticMarkup, withDom } from './drawFigure';

/** What the page leaves for the map at 1440×900, 1366×768 and 1024×768, on a tablet and a phone. */
const SIZES = [
  { width: 1392, height: 500 },
  { width: 1318, height: 456 },
  { width: 976, height: 450 },
  { width: 650, height: 620 },
  { width: 358, height: 560 },
] as const;

const NOTES = {
  en: { controlPlane: 'Choose a part to see its lessons', nodes: 'run your pods' },
  ko: { controlPlane: '컴포넌트를 고르면 레슨이 나와요', nodes: '파드를 실행해요' },
};

/** A narrower card has no room for the lessons beside its name, and gets an empty footer for them. */
const MIN_WIDE_CARD_WIDTH = 370;

/** The scenario's command comes this long before the end of its run. */
const LAST_SECOND_MICROS = 1_000_000;

export interface RenderedDrawing extends Omit<HomeMapDrawing, 'loadMarkup'> {
  readonly markup: Readonly<Record<Lang, string>>;
}

export async function renderHomeMap(scenario: Scenario): Promise<readonly RenderedDrawing[]> {
  // A still picture shows no messages, and the table of contents needs no Services.
  const model = { ...(await findBusiestModel(scenario)), messages: [], services: [] };
  return withDom(() => SIZES.map((size) => renderDrawing(model, size)));
}

async function findBusiestModel(scenario: Scenario): Promise<MapModel> {
  const modules = await loadComponents(scenario.cluster, scenario);
  const history = new History({ scenario, seed: scenario.seed, actions: [] }, modules);
  while (!history.isComplete) history.extend(2_000);
  const end = history.lastWorld.at;
  const models: MapModel[] = [];
  for (let step = history.stepAt(end - LAST_SECOND_MICROS); step < history.stepAt(end); step++) {
    const world = history.worldAt(step);
    const objects = observeWorld(world, world.at, (id) => history.event(id), history.runContext);
    models.push(buildMapModel(objects));
  }
  return models.reduce((best, model) => (rateActivity(model) > rateActivity(best) ? model : best));
}

/** Counts the cards that show work in progress. */
function rateActivity({ scheduler, apiserver, etcd, ...model }: MapModel): number {
  return [
    model['controller-manager'].controllers.some(({ keyCount }) => keyCount > 0),
    scheduler.queueLength > 0,
    scheduler.cycle !== null || scheduler.bindings.length > 0,
    scheduler.cycle?.phase === 'Score',
    apiserver.writes[0]?.stage === 'storage',
    etcd.uncommitted !== null,
  ].filter(Boolean).length;
}

function renderDrawing(model: MapModel, size: (typeof SIZES)[number]): RenderedDrawing {
  const { width, height, cards } = layoutMap(model, size, { lang: 'en' });
  const hasFooter = (component: MapComponent) => cards[component].width < MIN_WIDE_CARD_WIDTH;
  const layOut = (lang: Lang) =>
    layoutMap(model, size, {
      lang,
      notes: NOTES[lang],
      // The page writes the number of lessons there.
      freeFooterBelow: MIN_WIDE_CARD_WIDTH,
    });
  const draw = (lang: Lang) => {
    const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    drawMarks(svg, layOut(lang));
    return toStaticMarkup(svg.innerHTML).replaceAll(/ data-layer="[^"]*"/g, '');
  };
  return {
    width,
    height,
    markup: { en: draw('en'), ko: draw('ko') },
    cards: MAP_COMPONENTS.map((component) => ({
      ...cards[component],
      component,
      hasFooter: hasFooter(component),
      name: MAP_PART_NAMES[component],
      job: { en: mapTexts.en.jobs[component], ko: mapTexts.ko.jobs[component] },
    })),
  };
}
