/** The manager's frame with its controllers, at the left of the objects in a lesson or a level. */

import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import { MAP_PART_NAMES } from '../../../scenario/format/panel';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { createOpenedFrameMark } from '../../../viz/kit/component';
import type { Mark } from '../../../viz/marks';
import { openedTexts } from '../../map/opened/openedTexts';
import { findManager } from './layoutController';

type Objects = PanelProps['instant']['objects'];

export interface ManagerColumn {
  readonly width: number;
  /** From the frame to a controller's card. */
  readonly inset: number;
  /** Where the objects begin. */
  readonly objectsX: number;
}

export const TITLE_HEIGHT = 26;
export const CARD_HEIGHT = 44;

export function getManagerColumn(isNarrow: boolean): ManagerColumn {
  return isNarrow
    ? { width: 116, inset: 4, objectsX: 126 }
    : { width: 196, inset: 9, objectsX: 216 };
}

/** The box of a controller's card whose top is at `y`. */
export function getCardBox({ width, inset }: ManagerColumn, y: number): Area {
  return { x: inset, y, width: width - 2 * inset, height: CARD_HEIGHT };
}

/** The straight way from a controller's card to the objects beside it. */
export function routeToObjects({ objectsX }: ManagerColumn, card: Area): Point[] {
  return [card.x + card.width, objectsX - 2].map((x) => ({ x, y: getCenter(card).y }));
}

export function createManagerFrame(id: string, lang: Lang, box: Area, isDown = false): Mark {
  const name = MAP_PART_NAMES['controller-manager'];
  const shortName = openedTexts[lang].shortNames['controller-manager'];
  return createOpenedFrameMark(
    { id, name, shortName, label: name, tone: 'controller-manager', isDown },
    box,
  );
}

/** The ID that selects the manager of a run. */
export function getManagerId(objects: Objects): string {
  return findManager('replicaSet', objects)?.id ?? 'controllers';
}
