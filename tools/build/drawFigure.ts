/**
 * Renders a lesson's first picture with the same code that draws it during playback. The DOM
 * globals exist only while rendering, because other build code would otherwise assume that it runs
 * in a browser.
 */

import { setTimeout } from 'node:timers/promises';
import { Window } from 'happy-dom';
import { type ComponentType, createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { LESSON_PATH } from '../../src/features/home/lessonPath';
import {
  findLessonOpening,
  type LessonOpening,
  layoutPoster,
  toCatalogEntry,
} from '../../src/features/home/poster';
import { layoutLessonAreas } from '../../src/features/lesson/lessonLayout';
import type { FigureProps } from '../../src/hooks/viewProps';
import type { Lang } from '../../src/i18n/text';
import type { HeadStart } from '../../src/player/headStart';
import { History } from '../../src/player/history';
import { InProcessPlayer } from '../../src/player/inProcessPlayer';
import { type SceneFrame, ScenePlayback } from '../../src/player/sceneTiming';
import type { Figure } from '../../src/scenario/figures';
import { findFigure } from '../../src/scenario/figures';
import type { Scenario } from '../../src/scenario/types';
import { parseScenario } from '../../src/scenario/yaml';
import { observeWorld } from '../../src/sim/observer';
import { loadComponents } from '../../src/sim/registry';
import {
  OVERVIEW_SIZES,
  PICTURE_SIZES,
  type PictureSizeName,
  type PreviewPicture,
} from '../../src/store/services/library';
import { collectClusterViews } from '../../src/views/apiserver/clusterMarks';
import { drawCluster } from '../../src/views/apiserver/drawCluster';
import { layoutOverview } from '../../src/views/apiserver/overviewLayout';
import { FIGURE_LOADERS } from '../../src/views/figureLoaders';

type FigureMarkup = Extract<PreviewPicture, { kind: 'figure' }>['drawn'];

/** Each scenario file is imported in four ways but should be parsed and run only once. */
function memoize<K, V>(compute: (key: K) => V): (key: K) => V {
  const cache = new Map<K, V>();
  return (key) => {
    const value = cache.get(key) ?? compute(key);
    cache.set(key, value);
    return value;
  };
}

export const parseScenarioCached = memoize((text: string) => parseScenario(text));

export const getHeadStart = memoize((scenario: Scenario) =>
  new InProcessPlayer().computeHeadStart({ scenario, seed: scenario.seed, actions: [] }),
);

/** Only the first lesson on the home page has an opening. */
const getHomeOpening = memoize(async (scenario: Scenario) =>
  scenario.id === LESSON_PATH[0]?.lessons[0]
    ? findLessonOpening(scenario, await loadComponents(scenario.cluster, scenario))
    : null,
);

export async function getCatalogEntry(scenario: Scenario) {
  return { ...toCatalogEntry(scenario), command: (await getHomeOpening(scenario))?.command };
}

export const renderPreviewPicture = memoize(async (scenario: Scenario): Promise<PreviewPicture> => {
  const drawn = await renderFirstFigure(scenario, await getHeadStart(scenario));
  const opening = await getHomeOpening(scenario);
  return drawn === null
    ? {
        kind: 'mini',
        layout: layoutPoster(scenario, await loadComponents(scenario.cluster, scenario)),
      }
    : { kind: 'figure', drawn, ...(opening && { overview: await renderOverview(opening) }) };
});

/** Simulated time by which any cluster has started up. */
const CLUSTER_READY_MICROS = 10_000_000;

/**
 * Renders the picture on a scenario's static page. An example has no first step, so its cluster is
 * drawn after startup.
 */
export async function renderCover(scenario: Scenario): Promise<Readonly<Record<Lang, string>>> {
  const picture = scenario.figure === null ? null : await renderPreviewPicture(scenario);
  if (picture?.kind === 'figure') return { en: picture.drawn.en.wide, ko: picture.drawn.ko.wide };
  const modules = await loadComponents(scenario.cluster, scenario);
  const history = new History({ scenario, seed: scenario.seed, actions: [] }, modules);
  const { poster } = scenario;
  const at = Math.min(CLUSTER_READY_MICROS, 'at' in poster ? poster.at : CLUSTER_READY_MICROS);
  while (!history.isComplete && history.computedUntil < at) history.extend(200);
  const world = history.worldAt(history.stepAt(at));
  const observed = observeWorld(world, at, (id) => history.event(id), history.runContext);
  // In-flight messages would overlap the labels.
  const objects = new Map([...observed].filter(([, { kind }]) => kind !== 'flight'));
  const isKube = scenario.cluster.kube != null;
  const figure = findFigure(isKube ? 'cluster' : 'ring');
  if (figure === null) throw new Error('there are figures of a cluster and of a ring');
  const { default: Figure } = await FIGURE_LOADERS[figure.name]();
  const show = isKube
    ? figure.layers.filter((layer) => layer !== 'place')
    : ['members', 'leader', 'terms'];
  const props = {
    ...createStaticProps({ at, objects, arrivedMessages: [] }, show),
    ...getFigureBounds('wide', figure),
  };
  const draw = (lang: Lang) =>
    renderMarkup(Figure, { ...props, allLayers: props.show, lang, titles: {}, variant: 'study' });
  return withDom(() => ({ en: draw('en'), ko: draw('ko') }));
}

/** Returns null if the lesson has no figure or its first step never occurs in its run. */
async function renderFirstFigure(
  scenario: Scenario,
  { scenes: [scene = null] }: HeadStart,
): Promise<FigureMarkup | null> {
  const figure = findFigure(scenario.figure ?? '');
  const show = scenario.lesson[0]?.scene?.show;
  if (figure === null || show === undefined) return null;
  const { default: Figure } = await FIGURE_LOADERS[figure.name]();
  if (scene === null) return null;
  const frame = new ScenePlayback(scene, 0).getFrame(Number.POSITIVE_INFINITY);
  const allLayers = new Set(scenario.lesson.flatMap((step) => step.scene?.show ?? []));
  const draw = async (lang: Lang): Promise<FigureMarkup[Lang]> => {
    const props = {
      ...createStaticProps(frame, show),
      allLayers,
      lang,
      titles: scenario.titles,
    };
    return withDom(() => ({
      wide: renderMarkup(Figure, {
        ...props,
        ...getFigureBounds('wide', figure),
        variant: 'study',
      }),
      narrow: renderMarkup(Figure, {
        ...props,
        ...getFigureBounds('narrow', figure),
        variant: 'article',
      }),
    }));
  };
  return { en: await draw('en'), ko: await draw('ko') };
}

/**
 * Renders the cluster that the home page's command is typed into, as the inner markup of an SVG.
 */
function renderOverview({ objects, command }: LessonOpening): Promise<FigureMarkup> {
  const draw = (lang: Lang, sizeName: PictureSizeName) => {
    const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    drawCluster(
      svg,
      layoutOverview(collectClusterViews(objects), OVERVIEW_SIZES[sizeName], lang, command),
    );
    for (const element of svg.querySelectorAll('title, path[d=""]')) element.remove();
    return toStaticMarkup(svg.innerHTML);
  };
  const drawBothSizes = (lang: Lang) => ({
    wide: draw(lang, 'wide'),
    narrow: draw(lang, 'narrow'),
  });
  return withDom(() => ({ en: drawBothSizes('en'), ko: drawBothSizes('ko') }));
}

/**
 * The narrow figure has the same bounds as in the lesson. The wide one uses the full area, because
 * the home page's picture is smaller than a desktop lesson's.
 */
function getFigureBounds(
  name: PictureSizeName,
  { choicesPlacement }: Figure,
): Pick<FigureProps, 'size' | 'bounds'> {
  const size = PICTURE_SIZES[name];
  return {
    size,
    bounds:
      name === 'wide' ? { x: 0, y: 0, ...size } : layoutLessonAreas(size, choicesPlacement).bounds,
  };
}

function createStaticProps(
  { at, objects, arrivedMessages }: Pick<SceneFrame, 'at' | 'objects' | 'arrivedMessages'>,
  show: readonly string[],
) {
  return {
    instant: { at, objects },
    show: new Set(show),
    arrivedMessages,
    questionAnchor: '',
    reducedMotion: false,
    selection: null,
    onSelect: () => undefined,
  };
}

function renderMarkup(Figure: ComponentType<FigureProps>, props: FigureProps): string {
  const container = document.createElement('div');
  const failures: unknown[] = [];
  const root = createRoot(container, { onUncaughtError: (error) => failures.push(error) });
  flushSync(() => root.render(createElement(Figure, props)));
  // A figure that cannot be drawn fails the build instead of leaving a hole in the page.
  if (failures.length > 0) throw failures[0];
  // Drop hidden and empty elements to keep the markup small.
  for (const element of container.querySelectorAll('[visibility="hidden"], path[d=""], text'))
    if (element.textContent === '') element.remove();
  const markup = container.innerHTML;
  flushSync(() => root.unmount());
  return toStaticMarkup(markup);
}

/**
 * Strips interactive attributes, and moves inline styles to `data-style` because the page's CSP
 * ignores them.
 */
function toStaticMarkup(markup: string): string {
  return markup
    .replaceAll(/ (?:role|tabindex|aria-[\w-]+|data-entity)="[^"]*"/g, '')
    .replaceAll(' style="', ' data-style="')
    .replaceAll(/(\d\.\d)\d+/g, '$1');
}

const DOM_GLOBALS = [
  'window',
  'document',
  'navigator',
  'Node',
  'Element',
  'Text',
  'HTMLElement',
  'SVGElement',
];
let renderQueue: Promise<unknown> = Promise.resolve();

/**
 * Runs `draw` with DOM globals installed, one call at a time. React cleans up a moment later and
 * still needs `window` then.
 */
function withDom<T>(draw: () => T): Promise<T> {
  const result = renderQueue.then(async () => {
    const window = new Window() as unknown as Record<string, unknown>;
    const originalDescriptors = DOM_GLOBALS.map((name) =>
      Object.getOwnPropertyDescriptor(globalThis, name),
    );
    for (const name of DOM_GLOBALS)
      Object.defineProperty(globalThis, name, { value: window[name], configurable: true });
    try {
      return draw();
    } finally {
      await setTimeout(10);
      DOM_GLOBALS.forEach((name, i) => {
        Reflect.deleteProperty(globalThis, name);
        if (originalDescriptors[i] !== undefined)
          Object.defineProperty(globalThis, name, originalDescriptors[i]);
      });
    }
  });
  renderQueue = result.catch(() => undefined);
  return result;
}
