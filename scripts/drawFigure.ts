import { setTimeout } from 'node:timers/promises';
import { Window } from 'happy-dom';
import { type ComponentType, createElement } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { PATH } from '../src/app/gallery/lessonPath';
import { entryOf, type Opening, openingOf, posterOf } from '../src/app/gallery/poster';
import { sharesOf } from '../src/app/lesson/room';
import { readCluster } from '../src/components/apiserver/page/clusterMarks';
import { drawCluster } from '../src/components/apiserver/page/drawCluster';
import { layoutOverview } from '../src/components/apiserver/page/overviewLayout';
import { partsOf } from '../src/components/list';
import { observe } from '../src/components/observe';
import type { Lang } from '../src/i18n/text';
import type { HeadStart } from '../src/player/headStart';
import { History } from '../src/player/history';
import { InProcessPlayer } from '../src/player/inProcess';
import { Film, type Shot } from '../src/player/paced';
import type { Figure } from '../src/scenario/figures';
import { figureOf } from '../src/scenario/figures';
import type { Scenario } from '../src/scenario/types';
import { parseScenario } from '../src/scenario/yaml';
import {
  OVERVIEW_ROOMS,
  PICTURE_ROOMS,
  type Picture,
  type PictureRoom,
} from '../src/store/services/library';
import type { FigureProps } from '../src/ui/viewProps';
import { FIGURE_LOADERS } from '../src/views/figureLoaders';

/**
 * The first picture of a lesson, by the very code that draws it when the lesson plays. It needs a document, which
 * exists only while something is drawn: what else builds the page would take itself for a browser.
 */

type Drawn = Extract<Picture, { kind: 'figure' }>['drawn'];

/** A file is imported in four ways, and read and run once. */
function once<K, V>(make: (key: K) => V): (key: K) => V {
  const made = new Map<K, V>();
  return (key) => {
    const value = made.get(key) ?? make(key);
    made.set(key, value);
    return value;
  };
}

export const read = once((text: string) => parseScenario(text));

export const beginningOf = once((scenario: Scenario) =>
  new InProcessPlayer().headStart({ scenario, seed: scenario.seed, actions: [] }),
);

/** Only the lesson that home begins with has one. */
const homeOpeningOf = once(async (scenario: Scenario) =>
  scenario.id === PATH[0]?.lessons[0]
    ? openingOf(scenario, await partsOf(scenario.cluster, scenario))
    : null,
);

export async function listed(scenario: Scenario) {
  return { ...entryOf(scenario), command: (await homeOpeningOf(scenario))?.command };
}

export const pictureOf = once(async (scenario: Scenario): Promise<Picture> => {
  const drawn = await firstPictureOf(scenario, await beginningOf(scenario));
  const opening = await homeOpeningOf(scenario);
  return drawn === null
    ? { kind: 'mini', layout: posterOf(scenario, await partsOf(scenario.cluster, scenario)) }
    : { kind: 'figure', drawn, ...(opening && { overview: await overviewOf(opening) }) };
});

/** Microseconds in which any cluster has come up. */
const COME_UP = 10_000_000;

/** What its own page shows of a scenario. An example has no first step: its cluster is drawn once it has come up. */
export async function coverOf(scenario: Scenario): Promise<Readonly<Record<Lang, string>>> {
  const picture = scenario.figure === null ? null : await pictureOf(scenario);
  if (picture?.kind === 'figure') return { en: picture.drawn.en.wide, ko: picture.drawn.ko.wide };
  const parts = await partsOf(scenario.cluster, scenario);
  const history = new History({ scenario, seed: scenario.seed, actions: [] }, parts);
  const { poster } = scenario;
  const at = Math.min(COME_UP, 'at' in poster ? poster.at : COME_UP);
  while (!history.isComplete && history.computedUntil < at) history.extend(200);
  const world = history.worldAt(history.stepAt(at));
  const seen = observe(world, at, (id) => history.event(id), history.watched);
  // What is on its way would lie across the names.
  const objects = new Map([...seen].filter(([, { kind }]) => kind !== 'flight'));
  const isKube = scenario.cluster.kube != null;
  const figure = figureOf(isKube ? 'cluster' : 'ring');
  if (figure === null) throw new Error('there are figures of a cluster and of a ring');
  const { default: Figure } = await FIGURE_LOADERS[figure.name]();
  const show = isKube
    ? figure.layers.filter((one) => one !== 'place')
    : ['members', 'leader', 'terms'];
  const props = { ...shown({ at, objects, landed: [] }, show), ...placeOf('wide', figure) };
  const draw = (lang: Lang) =>
    markupOf(Figure, { ...props, ever: props.show, lang, titles: {}, variant: 'study' });
  return inTurn(() => ({ en: draw('en'), ko: draw('ko') }));
}

/** null = the lesson has no figure, or its first step does not come in its run. */
async function firstPictureOf(
  scenario: Scenario,
  { scenes: [scene = null] }: HeadStart,
): Promise<Drawn | null> {
  const figure = figureOf(scenario.figure ?? '');
  const show = scenario.lesson[0]?.scene?.show;
  if (figure === null || show === undefined) return null;
  const { default: Figure } = await FIGURE_LOADERS[figure.name]();
  if (scene === null) return null;
  const shot = new Film(scene, 0).shot(Number.POSITIVE_INFINITY);
  const ever = new Set(scenario.lesson.flatMap((step) => step.scene?.show ?? []));
  const draw = async (lang: Lang): Promise<Drawn[Lang]> => {
    const props = { ...shown(shot, show), ever, lang, titles: scenario.titles };
    return inTurn(() => ({
      wide: markupOf(Figure, { ...props, ...placeOf('wide', figure), variant: 'study' }),
      narrow: markupOf(Figure, { ...props, ...placeOf('narrow', figure), variant: 'article' }),
    }));
  };
  return { en: await draw('en'), ko: await draw('ko') };
}

/** The cluster that home's command is typed into, as what stands inside an SVG. */
function overviewOf({ objects, command }: Opening): Promise<Drawn> {
  const draw = (lang: Lang, room: PictureRoom) => {
    const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
    drawCluster(svg, layoutOverview(readCluster(objects), OVERVIEW_ROOMS[room], lang, command));
    for (const one of svg.querySelectorAll('title, path[d=""]')) one.remove();
    return forLooking(svg.innerHTML);
  };
  const both = (lang: Lang) => ({ wide: draw(lang, 'wide'), narrow: draw(lang, 'narrow') });
  return inTurn(() => ({ en: both('en'), ko: both('ko') }));
}

/** On a phone it stands as in the lesson. A desk's stage is larger than home's: there the things have all of the room. */
function placeOf(name: PictureRoom, { asks }: Figure): Pick<FigureProps, 'size' | 'room'> {
  const size = PICTURE_ROOMS[name];
  return { size, room: name === 'wide' ? { x: 0, y: 0, ...size } : sharesOf(size, asks).room };
}

function shown(
  { at, objects, landed }: Pick<Shot, 'at' | 'objects' | 'landed'>,
  show: readonly string[],
) {
  return {
    instant: { at, objects },
    show: new Set(show),
    landed,
    asked: '',
    still: false,
    selection: null,
    onSelect: () => undefined,
  };
}

function markupOf(Figure: ComponentType<FigureProps>, props: FigureProps): string {
  const place = document.createElement('div');
  const failures: unknown[] = [];
  const root = createRoot(place, { onUncaughtError: (error) => failures.push(error) });
  flushSync(() => root.render(createElement(Figure, props)));
  // A figure that cannot be drawn fails the build instead of leaving a hole in the page.
  if (failures.length > 0) throw failures[0];
  // What is not there takes no room.
  for (const one of place.querySelectorAll('[visibility="hidden"], path[d=""], text'))
    if (one.textContent === '') one.remove();
  const markup = place.innerHTML;
  flushSync(() => root.unmount());
  return forLooking(markup);
}

/** Nothing in it can be pressed, and the page's policy ignores styles that are written into a document. */
function forLooking(markup: string): string {
  return markup
    .replaceAll(/ (?:role|tabindex|aria-[\w-]+|data-entity)="[^"]*"/g, '')
    .replaceAll(' style="', ' data-style="')
    .replaceAll(/(\d\.\d)\d+/g, '$1');
}

const NEEDED = [
  'window',
  'document',
  'navigator',
  'Node',
  'Element',
  'Text',
  'HTMLElement',
  'SVGElement',
];
let before: Promise<unknown> = Promise.resolve();

/** Draws with a document, one at a time; React tidies up a moment later and looks for its window then. */
function inTurn<T>(draw: () => T): Promise<T> {
  const turn = before.then(async () => {
    const window = new Window() as unknown as Record<string, unknown>;
    const own = NEEDED.map((name) => Object.getOwnPropertyDescriptor(globalThis, name));
    for (const name of NEEDED)
      Object.defineProperty(globalThis, name, { value: window[name], configurable: true });
    try {
      return draw();
    } finally {
      await setTimeout(10);
      NEEDED.forEach((name, i) => {
        Reflect.deleteProperty(globalThis, name);
        if (own[i] !== undefined) Object.defineProperty(globalThis, name, own[i]);
      });
    }
  });
  before = turn.catch(() => undefined);
  return turn;
}
