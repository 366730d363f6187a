/**
 * What the levels of the ReplicaSet and Deployment controllers add to the opened manager's picture:
 * the student as a controller, the moves, and the users.
 */

import { CONTROLLERS } from '../../../actions/controllerSwitches';
import type { Lang } from '../../../i18n/text';
import type { ReplicaSetName } from '../../../scenario/levels/roles/controller';
import type { UsersState } from '../../../scenario/levels/roles/users';
import type { Turn } from '../../../sim/base/kernel/types';
import { getColumn } from '../../../viz/arrange';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createFlowMark } from '../../../viz/kit/flow';
import type { IconName } from '../../../viz/kit/icons';
import type { Mark } from '../../../viz/marks';
import { splitRow, splitStack } from '../../../viz/stack';
import {
  createControllerArrow,
  createControllerCard,
} from '../../controller-manager/objects/layoutController';
import {
  CARD_HEIGHT,
  createManagerFrame,
  getCardBox,
  getManagerColumn,
  routeToObjects,
  TITLE_HEIGHT,
} from '../../controller-manager/objects/managerColumn';
import type { Sheet } from '../../controller-manager/objects/objectRows';
import { objectsTexts } from '../../controller-manager/objects/objectsTexts';
import { LANE_WIDTH } from '../../map/layoutUsers';
import { USERS_TONES } from '../../map/usersLine';
import { createMoveHandle, hideNumberKey } from '../moveHandles';
import type { LevelCanvas } from '../roleView';
import { layoutLevelUsers, USERS_SIZE } from '../users';
import { controllerLevelTexts } from './controllerTexts';

type Controller = 'replicaSet' | 'deployment';

export interface Places {
  readonly frame: Area;
  readonly card: Area;
  /** The API server, or the Deployment. */
  readonly top: Area;
  readonly replicaSets: Area;
  readonly pods: Area;
  readonly notes: Area;
  readonly users: Area;
  readonly moves: Area;
}

interface You {
  readonly controller: Controller;
  /** What the student can see: in a sentence, and in wordings for the card. */
  readonly label: string;
  readonly sees: readonly string[];
  readonly isDown?: boolean;
}

export interface MoveLook {
  readonly option: string;
  readonly icon: IconName;
  readonly text: string;
}

/** Heights: above the top row, of that row, under it, and of the pods in a wide canvas. */
const ROWS = {
  replicaSet: { above: 0, top: 54, gap: { min: 38, max: 56 }, pods: 24 },
  deployment: { above: TITLE_HEIGHT + 2, top: CARD_HEIGHT, gap: { min: 22, max: 34 }, pods: 46 },
};
const LINE_GAP = { min: 19, max: 40 };
const LANE_GAP = { min: 20, max: 48 };
const PADDING = 6;
const MOVE = { radius: 15, rowHeight: 56, maxPitch: 54 };

/**
 * The controller's card is level with the objects that it reconciles. The moves are under it, or in
 * a narrow canvas under the whole picture.
 */
export function arrangeBoard(controller: Controller, canvas: LevelCanvas): Places {
  const { width, height, isNarrow } = canvas;
  const column = getManagerColumn(isNarrow);
  const rows = ROWS[controller];
  const left = isNarrow ? 0 : column.objectsX;
  const [picture, bottomRow] = splitStack(area(left, 0, width - left, height), [
    {},
    isNarrow ? MOVE.rowHeight : 0,
  ]);
  const [, top, , replicaSets, , pods, , footer] = splitStack(picture, [
    rows.above,
    rows.top,
    rows.gap,
    CARD_HEIGHT,
    LINE_GAP,
    isNarrow ? ROWS.replicaSet.pods : rows.pods,
    LANE_GAP,
    USERS_SIZE.height,
  ]);
  const [notes, users] = splitRow(footer, [{}, USERS_SIZE.width + 2 * PADDING]);
  const ownRow = controller === 'deployment' ? top : replicaSets;
  const besideCard = { ...ownRow, x: column.objectsX, width: width - column.objectsX };
  const card = getCardBox(column, ownRow.y);
  const cardBottom = card.y + card.height + PADDING;
  const frameTop = isNarrow ? card.y - TITLE_HEIGHT - 2 : 0;
  return {
    frame: area(0, frameTop, column.width, (isNarrow ? cardBottom : height) - frameTop),
    card,
    top: ownRow === top ? besideCard : top,
    replicaSets: ownRow === top ? replicaSets : besideCard,
    pods,
    notes,
    users,
    moves: isNarrow ? bottomRow : { ...card, y: cardBottom, height: height - cardBottom - PADDING },
  };
}

export function layoutYou(
  you: You,
  { frame, card }: Places,
  canvas: LevelCanvas,
  lang: Lang,
): Mark[] {
  const { controller, label, isDown = false } = you;
  const texts = controllerLevelTexts[lang];
  const content = {
    titles: isDown ? [texts.youAreDown] : texts.you(CONTROLLERS[controller].title[lang]),
    states: isDown ? [texts.seeNothing] : you.sees,
    isActive: !isDown,
    isIdle: isDown,
  };
  const route = routeToObjects(getManagerColumn(canvas.isNarrow), card);
  return [
    createManagerFrame('manager', lang, frame, isDown),
    createControllerArrow(controller, route, isDown),
    {
      ...createControllerCard(controller, content, card),
      key: 'you',
      target: { entity: 'you', label },
    },
  ];
}

export function describeReplicaSet(
  { name, revision }: ReplicaSetName,
  wants: number,
  has: number,
  lang: Lang,
): Sheet {
  const texts = objectsTexts[lang];
  return {
    id: `replicaset/default/${name}`,
    titles: revision > 0 ? texts.version(revision) : [`ReplicaSet ${name}`, name],
    summaries: texts.counts(wants, has),
    owner: '',
    isUnhealthy: false,
    missing: Math.max(0, wants - has),
  };
}

export function layoutMoves(
  turn: Turn,
  looks: readonly MoveLook[],
  { moves }: Places,
  { isNarrow }: LevelCanvas,
): Mark[] {
  const pitch = Math.min(MOVE.maxPitch, moves.height / looks.length);
  return looks.map((look, i) => {
    const center = isNarrow
      ? { x: getCenter(getColumn(moves, i, looks.length, 0)).x, y: moves.y + MOVE.radius + 3 }
      : { x: moves.x + MOVE.radius + PADDING, y: moves.y + (i + 0.5) * pitch };
    return hideNumberKey(
      createMoveHandle(turn, { ...look, side: isNarrow ? 'below' : 'right' }, center),
    );
  });
}

/** The users, with a lane to each of the `served` pods. */
export function layoutUsers(
  state: UsersState | null,
  served: readonly Area[],
  { pods, users }: Places,
  lang: Lang,
): Mark[] {
  if (state === null) return [];
  const top = { x: getCenter(users).x, y: users.y };
  const y = (pods.y + pods.height + users.y) / 2;
  const routes = served.map((pod) => {
    const { x } = getCenter(pod);
    return [{ x, y: pod.y + pod.height }, { x, y }, { x: top.x, y }, top];
  });
  // A path cannot be animated, so changed lanes get a new ID.
  const id = `lanes ${served.map(({ x }) => Math.round(x))}`;
  return [
    createFlowMark({ id, routes, tone: USERS_TONES[state], width: LANE_WIDTH }),
    ...layoutLevelUsers(state, top, lang),
  ];
}
