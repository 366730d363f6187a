/**
 * Draws the Deployment controller's level: a row for each ReplicaSet with its pods, and a lane from
 * each ready pod to the users.
 */

import type { RolloutBoard, RolloutPicture } from '../../../scenario/levels/roles/controller';
import type { RolloutReason } from '../../../sim/control-plane/controller-manager/controllers/deployment/takenOver';
import { getRow } from '../../../viz/arrange';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { createComponentMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createPodMark } from '../../../viz/kit/pod';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import type { Mark, Tone } from '../../../viz/marks';
import { asMoveTarget, createMoveHandle, hideNumberKey } from '../moveHandles';
import { createCenteredTag, createHarmTag, createSentMessage, type Scene } from '../scene';
import { layoutServedUsers, USERS_SIZE } from '../users';
import { controllerLevelTexts } from './controllerTexts';
import { toPodItem } from './podItems';

export type RolloutScene = Scene<RolloutBoard, RolloutPicture>;
type ShownSet = RolloutPicture['sets'][number];

const TONE = 'controller-manager';
const PADDING = 8;
const ROWS_TOP = 38;
const FOOTER_HEIGHT = 50;
const WIDTHS = {
  narrow: { users: 92, pod: 108, podMargin: PADDING },
  // The margin keeps the pods off the sheet's folded corner.
  wide: { users: 170, pod: 150, podMargin: 20 },
};
/** A handle stands beside the sheet's `replicas`, which is all that this controller changes. */
const STEPPER = { x: 156, y: 67, margin: 22 };
const POD_PITCH = { large: 49, medium: 28 };
/** Later releases have their own colors, by image tag. The first has its workload's color. */
const RELEASE_TONES: ReadonlyMap<string, Tone> = new Map([
  ['2', 'w2'],
  ['3', 'w5'],
]);

export function countRolloutPods({ sets }: RolloutPicture): { ready: number; total: number } {
  const pods = sets.flatMap((set) => set.pods);
  return { ready: pods.filter(({ isReady }) => isReady).length, total: pods.length };
}

export function layoutRolloutScene(scene: RolloutScene): Mark[] {
  const { picture, canvas, lang } = scene;
  const texts = controllerLevelTexts[lang];
  const widths = canvas.isNarrow ? WIDTHS.narrow : WIDTHS.wide;
  const card = area(0, 0, canvas.width - (picture.users ? widths.users : 0), canvas.height);
  const rows = area(
    PADDING,
    ROWS_TOP,
    card.width - 2 * PADDING,
    card.height - ROWS_TOP - FOOTER_HEIGHT,
  );
  const laneEnds: Point[] = [];
  const sets = picture.sets.flatMap((set, i) => {
    const row = getRow(rows, i, Math.max(2, picture.sets.length), PADDING);
    const podArea = {
      ...row,
      x: row.x + row.width - widths.pod - widths.podMargin,
      width: widths.pod,
    };
    const head = { ...row, width: podArea.x - row.x };
    const pods = layoutPods(scene, set, podArea).map((pod) => ({
      ...pod,
      origin: getCenter(head),
    }));
    const ready = pods.filter((_, index) => set.pods[index]?.isReady);
    laneEnds.push(...ready.map((pod) => ({ x: pod.x + pod.width, y: getCenter(pod).y })));
    return [...layoutSet(scene, set, row, head), ...pods];
  });
  const you = { id: 'you', name: texts.youRollOut, label: texts.youSeeCounts };
  const service = { x: canvas.width - USERS_SIZE.width / 2, y: getCenter(rows).y };
  return [
    createComponentMark({ ...you, tone: TONE, state: 'open' }, card),
    ...sets,
    ...(picture.users ? layoutServedUsers(picture.users, service, laneEnds, lang) : []),
    ...layoutLimits(scene, card),
    ...layoutClock(scene, card),
  ];
}

/** The ReplicaSet's sheet fills `row` and holds its pods. `bounds` is the part left of them. */
function layoutSet(scene: RolloutScene, set: ShownSet, row: Area, bounds: Area): Mark[] {
  const {
    picture: { sets },
    turn,
    canvas,
  } = scene;
  const texts = controllerLevelTexts[scene.lang];
  const isNew = set === sets.at(-1);
  const kinds = canvas.isNarrow ? texts.shortSets : texts.sets;
  const hasRoom = !canvas.isNarrow && sets.length <= 2;
  const sheet = createStoredObjectMark(
    {
      id: `set/${set.name}`,
      label: `${set.name}. ${texts.wants(set.size)}`,
      kind: isNew ? kinds.new : kinds.old,
      name: set.image,
      lines: [`replicas: ${set.size}`],
      ...(isNew && { tone: TONE }),
    },
    row,
    hasRoom ? 16 : 12,
  );
  // The controller shrinks the oldest ReplicaSet that has pods.
  if (!isNew && set !== sets.find(({ size }) => size > 0)) return [sheet];
  const option = isNew ? 'grow-new' : 'shrink-old';
  const { x, y } = getCenter(bounds);
  const at = canvas.isNarrow
    ? { x, y: y + 23 }
    : {
        x: bounds.x + STEPPER.x,
        y: Math.min(bounds.y + STEPPER.y, bounds.y + bounds.height - STEPPER.margin),
      };
  const noteAt = canvas.isNarrow ? at : { x: bounds.x + bounds.width - 52, y };
  if (turn !== null) {
    const text = isNew ? texts.add(1) : texts.removeOne;
    const side = canvas.isNarrow ? 'below' : 'right';
    return [
      asMoveTarget(sheet, option),
      hideNumberKey(
        createMoveHandle(turn, { option, icon: isNew ? 'plus' : 'minus', text, side }, at),
      ),
    ];
  }
  if (scene.isMoveLeaving && scene.moves.at(-1)?.choice === option) {
    const request = { id: 'request', text: `replicas: ${set.size + (isNew ? 1 : -1)}` };
    return [
      sheet,
      createSentMessage({ ...request, kind: 'request', tone: TONE }, { x: noteAt.x, y: 0 }, noteAt),
    ];
  }
  const isOvertaken = !scene.isVeiled && !isNew && sets.length > 2;
  const tagAt = canvas.isNarrow ? { x, y: bounds.y + bounds.height - 2 } : noteAt;
  return isOvertaken ? [sheet, createHarmTag('late', texts.notReplaced, tagAt)] : [sheet];
}

/** The controller knows how many pods are ready, but not their names. */
function layoutPods({ lang }: RolloutScene, set: ShownSet, bounds: Area): Mark[] {
  const texts = controllerLevelTexts[lang];
  const size = set.pods.length * POD_PITCH.large <= bounds.height ? 'large' : 'medium';
  const pitch = Math.min(POD_PITCH[size], bounds.height / set.pods.length);
  const tone = RELEASE_TONES.get(set.image.split(':')[1] ?? '');
  return set.pods.map((pod, i) => {
    const status = pod.isReady ? texts.ready : texts.notReady;
    const label = `${set.image}: ${status}. ${texts.onlyReadyServe}`;
    const item = {
      ...toPodItem(pod),
      ...(tone && { tone }),
      workload: set.image,
      suffix: '',
      status,
      label,
    };
    return createPodMark(
      item,
      { x: bounds.x, y: getCenter(bounds).y + 2 + (i - set.pods.length / 2) * pitch },
      { size, width: bounds.width },
    );
  });
}

function layoutLimits({ picture, turn, moves, lang, canvas }: RolloutScene, card: Area): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { ready, total } = countRolloutPods(picture);
  // The limits are the Deployment's own, and do not give the next step away.
  const limits = (turn ?? moves.at(-1))?.reason as RolloutReason | undefined;
  const lines = [
    { id: 'ready', text: texts.readyOf(ready, picture.wanted), isBroken: ready < picture.wanted },
  ];
  if (limits !== undefined)
    lines.push({
      id: 'total',
      text: texts.totalOf(total, limits.maxPods),
      isBroken: total > limits.maxPods,
    });
  return lines.map(({ id, text, isBroken }, i) => {
    const look = isBroken
      ? ({ id: `harm/${id}`, icon: 'warning', tone: 'fail', style: 'strong no' } as const)
      : ({ id, icon: 'check', style: 'strong' } as const);
    const at = { x: 12, y: card.height - FOOTER_HEIGHT + 15 + 20 * i };
    return createLabelMark({ ...look, text }, at, canvas.isNarrow ? 12 : 14);
  });
}

function layoutClock({ turn, moves, isVeiled, lang }: RolloutScene, card: Area): Mark[] {
  const texts = controllerLevelTexts[lang];
  const y = card.height - FOOTER_HEIGHT / 2;
  if (turn !== null) {
    const handle = {
      option: 'wait',
      icon: 'clock',
      text: texts.rolloutMoves.wait,
      side: 'left',
    } as const;
    return [createMoveHandle(turn, handle, { x: card.width - 28, y })];
  }
  if (!isVeiled || moves.at(-1)?.choice !== 'wait') return [];
  return [
    createCenteredTag(
      { id: 'waiting', text: texts.waiting, icon: 'clock' },
      { x: card.width - 46, y },
    ),
  ];
}
