/** The cloud's three controllers. Each points at what it looks after at the provider. */

import { isLeftOut } from '../../../actions/controllerSwitches';
import { getColumn } from '../../../viz/arrange';
import { type Area, clamp, getCenter, type Point } from '../../../viz/geometry';
import { createArrowMark } from '../../../viz/kit/link';
import type { Mark } from '../../../viz/marks';
import { stackNear } from '../../../viz/stack';
import { findManager, layoutController } from '../../controller-manager/objects/layoutController';
import type { ProviderInput } from './providerInput';
import { providerTexts } from './providerTexts';

/** In the order in which their resources stand in the provider's area. */
const CONTROLLERS = ['service', 'cloudNode', 'route'] as const;

export type CloudController = (typeof CONTROLLERS)[number];

/** Where each controller's arrow ends. Null if its resources are not drawn. */
export type ControllerTargets = Readonly<Record<CloudController, Point | null>>;

interface ControllersInput extends Pick<ProviderInput, 'objects' | 'lang'> {
  readonly isActive: (controller: CloudController) => boolean;
}

const MAX_CARD_HEIGHT = 92;
const GAP = { min: 4, max: 14 };
/** An arrow leaves its card at least this far from a corner. */
const CORNER = 8;
/** From a card to where its arrow bends, between the manager's frame and the provider's. */
const BEND = 16;

/** Beside the provider, each card is level with its resources. */
export function layoutControllerColumn(
  input: ControllersInput,
  column: Area,
  targets: ControllerTargets,
): Mark[] {
  const gap = clamp(column.height / 24, GAP.min, GAP.max);
  const pitch = (column.height + gap) / CONTROLLERS.length;
  const centers = CONTROLLERS.map((id, i) => targets[id]?.y ?? column.y + (i + 0.5) * pitch);
  const cards = stackNear(column, centers, Math.min(MAX_CARD_HEIGHT, pitch - gap), gap);
  return CONTROLLERS.flatMap((controller, i) => {
    const [card = column, target] = [cards[i], targets[controller]];
    if (target === null) return layoutCard(input, controller, card, []);
    const x = card.x + card.width;
    const y = clamp(target.y, card.y + CORNER, card.y + card.height - CORNER);
    const bends = y === target.y ? [] : [y, target.y].map((end) => ({ x: x + BEND, y: end }));
    return layoutCard(input, controller, card, [{ x, y }, ...bends, target]);
  });
}

/** Above the provider, the cards point down at its edge, if that is given. */
export function layoutControllerRow(input: ControllersInput, row: Area, edge?: number): Mark[] {
  return CONTROLLERS.flatMap((controller, i) => {
    const card = getColumn(row, i, CONTROLLERS.length, GAP.min);
    const { x } = getCenter(card);
    const route = edge === undefined ? [] : [card.y + card.height, edge].map((y) => ({ x, y }));
    return layoutCard(input, controller, card, route);
  });
}

function layoutCard(
  { objects, lang, ...input }: ControllersInput,
  controller: CloudController,
  box: Area,
  route: readonly Point[],
): Mark[] {
  const isActive = input.isActive(controller);
  const job = providerTexts[lang].jobs[controller];
  const card = layoutController(controller, { objects, lang, isActive, job }, box);
  const manager = findManager(controller, objects);
  if (manager === undefined || route.length === 0) return card;
  const isIdle =
    manager.status === 'stopped' ||
    !manager.isLeading ||
    isLeftOut(controller, manager.line.controllers);
  const arrow = createArrowMark({
    id: `from ${controller}`,
    route,
    tone: isIdle ? 'muted' : 'cloud-controller-manager',
    isDashed: isIdle,
    ...(isActive && !isIdle && { weight: 'strong' }),
  });
  return [arrow, ...card];
}
