/** One controller in an opened manager: its name, its queue, and the button that leaves it out. */

import {
  CONTROLLERS,
  type ControllerId,
  createControllerSwitch,
  isLeftOut,
  nameController,
} from '../../../actions/controllerSwitches';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import { sumBy } from '../../../sim/base/kernel/lists';
import type { ControllersView } from '../../../sim/kube/controller-runtime/types';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { createRoundHandle } from '../../../viz/kit/handle';
import { createHalo, createKitMark } from '../../../viz/kit/kitMark';
import { createArrowMark } from '../../../viz/kit/link';
import { fitMarkText, type Mark } from '../../../viz/marks';
import { objectsTexts } from './objectsTexts';

type ManagerView = Omit<ControllersView, 'kind'>;

interface ControllerInput {
  readonly objects: PanelProps['instant']['objects'];
  readonly lang: Lang;
  readonly isActive: boolean;
  /** What it does, for a card that has room for a third line. */
  readonly job?: string | undefined;
}

const MIN_HEIGHT_FOR_JOB = 68;
/** A narrower card has its button beside the second line. */
const MIN_ROOMY_WIDTH = 160;
/** From a card's middle to its first and last line. */
const LINE_SPREAD = { usual: 8, withJob: 19 };

/** The leading instance of a controller's manager, or else any. */
export function findManager(
  controller: ControllerId,
  objects: PanelProps['instant']['objects'],
): ManagerView | undefined {
  const kind = CONTROLLERS[controller].manager === 'controller-manager' ? 'controllers' : 'cloud';
  const all = [...objects.values()].filter((view) => view.kind === kind) as ManagerView[];
  return all.find(({ isLeading }) => isLeading) ?? all[0];
}

export function isControllerRunning(
  controller: ControllerId,
  objects: PanelProps['instant']['objects'],
): boolean {
  const manager = findManager(controller, objects);
  if (manager === undefined || manager.status === 'stopped') return false;
  return manager.isLeading && !isLeftOut(controller, manager.line.controllers);
}

export function isControllerLeftOut(
  controller: ControllerId,
  objects: PanelProps['instant']['objects'],
): boolean {
  return isLeftOut(controller, findManager(controller, objects)?.line.controllers);
}

function describeState(controller: ControllerId, manager: ManagerView, lang: Lang): string[] {
  const texts = objectsTexts[lang];
  if (isLeftOut(controller, manager.line.controllers)) return texts.leftOut;
  if (manager.status === 'stopped') return texts.processOff;
  if (!manager.isLeading) return texts.notLeading;
  const names: readonly string[] = CONTROLLERS[controller].names;
  const queues = manager.controllers.filter(({ name }) => names.includes(name));
  // Other controllers also put off keys that have not failed.
  if (controller === 'service' && queues.some(({ delayed }) => delayed.length > 0))
    return texts.retries;
  return texts.queue(
    sumBy(
      queues,
      ({ waiting, workers }) =>
        waiting.length + workers.filter(({ stage }) => stage !== 'idle').length,
    ),
  );
}

export function layoutController(
  controller: ControllerId,
  { objects, lang, isActive, job }: ControllerInput,
  box: Area,
): Mark[] {
  const manager = findManager(controller, objects);
  if (manager === undefined) return [];
  const isIdle = manager.status === 'stopped' || !manager.isLeading;
  const states = describeState(controller, manager, lang);
  const flag = manager.line.controllers;
  return layoutCachedCard(controller, { lang, isActive, job, isIdle, states, flag }, box);
}

interface CardContent extends Omit<ControllerInput, 'objects'> {
  readonly isIdle: boolean;
  readonly states: readonly string[];
  /** The manager's `--controllers`. */
  readonly flag: ManagerView['line']['controllers'];
}

const layoutCachedCard = memoizeByValue(layoutCard);

function layoutCard(controller: ControllerId, content: CardContent, box: Area): Mark[] {
  const { lang, job, flag } = content;
  const texts = objectsTexts[lang];
  const isOut = isLeftOut(controller, flag);
  const name = nameController(controller)[lang];
  const isRoomy = box.width >= MIN_ROOMY_WIDTH;
  const hasJob = job !== undefined && isRoomy && box.height >= MIN_HEIGHT_FOR_JOB;
  const titles = listControllerTitles(controller, lang);
  const card = { ...content, titles, job: hasJob ? job : undefined, isOut, hasButton: true };
  const item = {
    id: `leave/${controller}`,
    label: (isOut ? texts.takeIn : texts.leaveOut)(name),
    action: createControllerSwitch(controller, flag),
  };
  const center = {
    x: box.x + box.width - (isRoomy ? 17 : 11),
    y: getCenter(box).y + (hasJob ? -LINE_SPREAD.withJob : isRoomy ? 0 : 7.5),
  };
  return [
    createControllerCard(controller, card, box),
    createRoundHandle(isOut ? 'switchOn' : 'switchOff', item, center, isRoomy ? 12 : 9),
  ];
}

/** From the longest wording to the shortest. */
export function listControllerTitles(controller: ControllerId, lang: Lang): string[] {
  return [nameController(controller)[lang], CONTROLLERS[controller].title[lang]].map((text) =>
    text.replace(/^the /, '').replace(/^./, (first) => first.toUpperCase()),
  );
}

interface ControllerCard {
  /** Each from the longest wording to the shortest. */
  readonly titles: readonly string[];
  readonly states: readonly string[];
  readonly job?: string | undefined;
  readonly isActive: boolean;
  /** Its process is off, or waits for the Lease. */
  readonly isIdle: boolean;
  /** `--controllers` leaves it out. */
  readonly isOut?: boolean;
  /** Keeps the text clear of the power button. */
  readonly hasButton?: boolean;
}

export function createControllerCard(
  controller: ControllerId,
  card: ControllerCard,
  box: Area,
): Mark {
  const { titles, states, job, isActive, isIdle, isOut, hasButton } = card;
  const isRoomy = box.width >= MIN_ROOMY_WIDTH;
  const [left, middle] = [isRoomy ? 9 : 5, box.height / 2];
  const spread = LINE_SPREAD[job === undefined ? 'usual' : 'withJob'];
  const width = box.width - left - 3;
  const widthBesideButton = hasButton ? box.width - left - (isRoomy ? 32 : 22) : width;
  return createKitMark(
    'component',
    { id: `controller/${controller}`, label: `${titles[0]}: ${states[0]}` },
    isOut ? 'fail' : CONTROLLERS[controller].manager,
    box,
    {
      body: {
        radius: 6,
        fill: isIdle ? 'panel' : 'card',
        stroke: 'tone',
        strokeWidth: 1.2,
        ...((isOut || isIdle) && { dash: '5 4' }),
      },
      parts: isActive ? createHalo(box, 6) : [],
      texts: [
        ...fitMarkText(titles, [12], isRoomy ? widthBesideButton : width, {
          x: left,
          y: middle - spread,
          className: 'strong tone',
        }),
        ...fitMarkText(job === undefined ? [] : [job], [12], width, {
          x: left,
          y: middle + 2,
          className: '',
        }),
        ...fitMarkText(states, [12], widthBesideButton, {
          x: left,
          y: middle + spread,
          className: 'quiet',
        }),
      ],
    },
  );
}

export function createControllerArrow(
  controller: ControllerId,
  route: readonly Point[],
  isOut: boolean,
): Mark {
  return createArrowMark({
    id: `from ${controller}`,
    route,
    isDashed: isOut,
    tone: isOut ? 'muted' : 'controller-manager',
    cornerRadius: 4,
  });
}
