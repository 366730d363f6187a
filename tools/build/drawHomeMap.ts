/** Draws the home page's map, so that the page needs neither the simulation nor the layout code. */

import { collectPodNames, joinParts } from '../../src/explain/activity/describeActivity';
import { describeStep } from '../../src/explain/command-steps/describeStep';
import type { Lang } from '../../src/i18n/text';
import { listCommandSteps } from '../../src/player/command-steps/commandSteps';
import { History } from '../../src/player/history';
import { MAP_PART_NAMES } from '../../src/scenario/panel';
import type { Scenario } from '../../src/scenario/types';
import { loadComponents } from '../../src/sim/cluster/registry';
import { observeWorld } from '../../src/sim/inspection/observer';
import { buildMatrixView } from '../../src/sim/scheduler/matrixView';
import { reviewAttemptAtEvent } from '../../src/sim/scheduler/review';
import type { HomeMapDrawing } from '../../src/store/services/library';
import { buildMapModel } from '../../src/views/map/buildMapModel';
import { buildSteps, findDecision } from '../../src/views/map/buildSteps';
import { layoutMap } from '../../src/views/map/layoutMap';
import { isTallMap } from '../../src/views/map/mapGeometry';
import { MAP_COMPONENTS, type MapComponent } from '../../src/views/map/mapModel';
import { mapTexts } from '../../src/views/map/mapTexts';
import { drawMarks } from '../../src/viz/drawMarks';
import { area } from '../../src/viz/geometry';
import { createClientMark } from '../../src/viz/kit/component';
import { createNoteMark } from '../../src/viz/kit/note';
import { createStepMark } from '../../src/viz/kit/step';
import { toStaticMarkup, withDom } from './drawFigure';

/** What the page leaves for the map at 1440×900, 1366×768 and 1024×768, on a tablet and a phone. */
const SIZES = [
  { width: 1392, height: 500 },
  { width: 1318, height: 456 },
  { width: 976, height: 450 },
  { width: 650, height: 620 },
  { width: 358, height: 600 },
] as const;

const NOTES = {
  en: { controlPlane: 'Choose a part to see its lessons', nodes: 'run your pods' },
  ko: { controlPlane: '컴포넌트를 고르면 레슨이 나와요', nodes: '파드를 실행해요' },
};

/** A narrower card has no room for the lessons beside its name, and gets an empty footer for them. */
const MIN_WIDE_CARD_WIDTH = 370;

/** On a tall map, kubectl has no room for its command, which gets a row above the map. */
const COMMAND_ROW_HEIGHT = 50;

export interface RenderedDrawing extends Omit<HomeMapDrawing, 'loadMarkup'> {
  readonly markup: Readonly<Record<Lang, string>>;
}

export async function renderHomeMap(scenario: Scenario): Promise<readonly RenderedDrawing[]> {
  const moment = await findSchedulerStep(scenario);
  return withDom(() => SIZES.map((size) => renderDrawing(moment, size)));
}

type Moment = Awaited<ReturnType<typeof findSchedulerStep>>;

/** Plays the scenario's last command up to the scheduler's first decision. */
async function findSchedulerStep(scenario: Scenario) {
  const modules = await loadComponents(scenario.cluster, scenario);
  const history = new History({ scenario, seed: scenario.seed, actions: [] }, modules);
  while (!history.isComplete) history.extend(2_000);
  const command = listCommandSteps(history).at(-1) ?? null;
  const steps = command?.steps ?? [];
  const index = steps.findIndex(({ component }) => component === 'scheduler');
  const progress = { command, index, part: 0 };
  const step = steps[index];
  const review = step && reviewAttemptAtEvent(history, findDecision(progress) ?? 0);
  if (!step || !review) throw new Error("The home page's command must schedule a pod.");
  const world = history.worldAt((step.parts[0] ?? step).eventCount);
  const objects = observeWorld(world, world.at, (id) => history.event(id), history.runContext);
  const podNames = collectPodNames(
    steps.flatMap(({ rows }) => rows),
    [],
  );
  return {
    // The table of contents needs no Services, and no list of workloads.
    model: { ...buildMapModel(objects), services: [], workloads: [] },
    getWords(lang: Lang) {
      const wording = { lang, lanes: [], podNames };
      return {
        steps: buildSteps(progress, wording, buildMatrixView(review)),
        sentence: joinParts(describeStep(step, wording, progress).sentence),
      };
    },
  };
}

function renderDrawing({ model, getWords }: Moment, size: (typeof SIZES)[number]): RenderedDrawing {
  const { width, height, cards, kubectl } = layoutMap(model, size, { lang: 'en' });
  const top = isTallMap(size) ? COMMAND_ROW_HEIGHT : 0;
  const hasFooter = (component: MapComponent) => cards[component].width < MIN_WIDE_CARD_WIDTH;
  const layOut = (lang: Lang) => {
    const { steps, sentence } = getWords(lang);
    const options = { lang, steps, notes: NOTES[lang], freeFooterBelow: MIN_WIDE_CARD_WIDTH };
    const marks = layoutMap(model, size, options).marks.map((mark) => ({
      ...mark,
      y: mark.y + top,
    }));
    const current = steps.find(({ state }) => state === 'current');
    if (top > 0) {
      const client = { id: 'command', name: `kubectl ${model.kubectl.command}` };
      marks.push(createClientMark(client, area(0, 0, width, top - 14)));
    } else if (current)
      marks.push(
        createStepMark({ ...current, id: 'current step' }, { x: 16, y: 18 }),
        createNoteMark(
          { id: 'sentence', paragraphs: [[sentence]] },
          area(0, 40, kubectl.width, kubectl.y - 44),
          14,
        ),
      );
    return { marks };
  };
  const draw = (lang: Lang) => {
    const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    drawMarks(svg, layOut(lang));
    return toStaticMarkup(svg.innerHTML).replaceAll(/ data-layer="[^"]*"/g, '');
  };
  return {
    width,
    height: height + top,
    markup: { en: draw('en'), ko: draw('ko') },
    cards: MAP_COMPONENTS.map((component) => ({
      ...cards[component],
      y: cards[component].y + top,
      component,
      hasFooter: hasFooter(component),
      name: MAP_PART_NAMES[component],
      job: { en: mapTexts.en.jobs[component], ko: mapTexts.ko.jobs[component] },
    })),
  };
}
