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
import type { Area } from '../../../viz/geometry';
import { createRoundHandle } from '../../../viz/kit/handle';
import { createHalo, createKitMark } from '../../../viz/kit/kitMark';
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
  const { lang, isActive, job, isIdle, states, flag } = content;
  const texts = objectsTexts[lang];
  const isOut = isLeftOut(controller, flag);
  const name = nameController(controller)[lang];
  const isRoomy = box.width >= MIN_ROOMY_WIDTH;
  const [left, middle] = [isRoomy ? 9 : 5, box.height / 2];
  const hasJob = job !== undefined && isRoomy && box.height >= MIN_HEIGHT_FOR_JOB;
  const spread = hasJob ? 19 : 8;
  const capitalize = (text: string) =>
    text.replace(/^the /, '').replace(/^./, (first) => first.toUpperCase());
  const titles = [name, CONTROLLERS[controller].title[lang]].map(capitalize);
  const card = createKitMark(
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
        ...fitMarkText(titles, [12], box.width - left - (isRoomy ? 32 : 3), {
          x: left,
          y: middle - spread,
          className: 'strong tone',
        }),
        ...fitMarkText(hasJob ? [job] : [], [12], box.width - left - 3, {
          x: left,
          y: middle + 2,
          className: '',
        }),
        ...fitMarkText(states, [12], box.width - left - (isRoomy ? 32 : 22), {
          x: left,
          y: middle + spread,
          className: 'quiet',
        }),
      ],
    },
  );
  const item = {
    id: `leave/${controller}`,
    label: (isOut ? texts.takeIn : texts.leaveOut)(name),
    action: createControllerSwitch(controller, flag),
  };
  const center = {
    x: box.x + box.width - (isRoomy ? 17 : 11),
    y: box.y + middle + (hasJob ? -spread : isRoomy ? 0 : 7.5),
  };
  return [
    card,
    createRoundHandle(isOut ? 'switchOn' : 'switchOff', item, center, isRoomy ? 12 : 9),
  ];
}
