/** Draws the Deployment controller's level: the Deployment, its ReplicaSets, and their pods. */

import type { RolloutBoard, RolloutPicture } from '../../../scenario/levels/roles/controller';
import type { RolloutReason } from '../../../sim/control-plane/controller-manager/controllers/deployment/takenOver';
import type { RolloutMove } from '../../../sim/control-plane/controller-manager/moves';
import { type Area, getCenter } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import type { Mark } from '../../../viz/marks';
import { placeStack } from '../../../viz/stack';
import type { PodStyle } from '../../controller-manager/objects/layoutOwnedPods';
import {
  findPodBoxes,
  layoutOwnerLines,
  layoutOwners,
  layoutSheet,
  type Owner,
  type Placed,
} from '../../controller-manager/objects/layoutOwners';
import type { Sheet } from '../../controller-manager/objects/objectRows';
import { objectsTexts } from '../../controller-manager/objects/objectsTexts';
import { getVersionTone } from '../../map/versionTone';
import { createCenteredTag, createHarmTag, createSentMessage, type Scene } from '../scene';
import { controllerLevelTexts } from './controllerTexts';
import {
  arrangeBoard,
  describeReplicaSet,
  layoutMoves,
  layoutUsers,
  layoutYou,
  type Places,
} from './objectsBoard';
import { getPodId, toPodItem } from './podItems';

export type RolloutScene = Scene<RolloutBoard, RolloutPicture>;

const TONE = 'controller-manager';
const DEPLOYMENT_ID = 'deployment/default/shown';
const MOVE_ICONS = { 'grow-new': 'plus', 'shrink-old': 'minus', wait: 'clock' } as const;
/** This controller deletes no pods, so they need no room for a cross. */
const POD_STYLES: readonly PodStyle[] = [{ size: 'large' }, { size: 'medium' }, { size: 'small' }];

export function countRolloutPods({ sets }: RolloutPicture): { ready: number; total: number } {
  const pods = sets.flatMap((set) => set.pods);
  return { ready: pods.filter(({ isReady }) => isReady).length, total: pods.length };
}

export function layoutRolloutScene(scene: RolloutScene): Mark[] {
  const { picture, turn, canvas, lang } = scene;
  const texts = controllerLevelTexts[lang];
  const places = arrangeBoard('deployment', canvas);
  const deployment = { sheet: describeDeployment(scene), box: places.top };
  const above = { placed: [deployment], marks: layoutSheet(deployment, lang) };
  const fullStyles = POD_STYLES.slice(canvas.isNarrow ? 1 : 0);
  const row = layoutOwners(listReplicaSets(scene), places.replicaSets, places.pods, {
    lang,
    bottom: null,
    fullStyles,
  });
  const ready = picture.sets.flatMap(({ pods }) => pods.filter(({ isReady }) => isReady));
  const objects = [...above.marks, ...row.marks, ...row.pods.flatMap(({ marks }) => marks)];
  const you = { label: texts.youSeeCounts, sees: texts.seeCounts };
  const moves = ((turn?.options ?? []) as readonly RolloutMove[]).map((option) => ({
    option,
    icon: MOVE_ICONS[option],
    text: (canvas.isNarrow ? texts.shortRolloutMoves : texts.rolloutMoves)[option],
  }));
  return [
    ...layoutYou({ ...you, controller: 'deployment' }, places, canvas, lang),
    ...layoutOwnerLines(above, row),
    ...layoutUsers(picture.users, findPodBoxes(row.pods, ready.map(getPodId)), places, lang),
    ...objects.filter(({ handle }) => !handle),
    ...layoutNotes(scene, places.notes),
    ...(turn
      ? layoutMoves(turn, moves, places, canvas)
      : layoutLastMove(scene, row.placed, places)),
  ];
}

function describeDeployment({ picture: { name, wanted, sets }, lang }: RolloutScene): Sheet {
  return {
    id: DEPLOYMENT_ID,
    titles: [`Deployment ${name}`, name],
    summaries: objectsTexts[lang].wish(wanted, sets.at(-1)?.image ?? ''),
    owner: '',
    isUnhealthy: false,
    missing: 0,
  };
}

/** The controller knows how many pods are ready but not their names, so a pod shows its image. */
function listReplicaSets({ picture, lang }: RolloutScene): Owner[] {
  const texts = controllerLevelTexts[lang];
  return picture.sets.map((set) => {
    const tone = getVersionTone(picture.name, Math.max(0, set.revision - 1));
    const sheet = describeReplicaSet(set, set.size, set.pods.length, lang);
    const pods = set.pods.map((pod) => {
      const status = pod.isReady ? texts.ready : texts.notReady;
      const label = `${set.image}: ${status}. ${texts.onlyReadyServe}`;
      return { ...toPodItem(pod), tone, workload: set.image, suffix: '', status, label };
    });
    return { sheet: { ...sheet, owner: DEPLOYMENT_ID, podTone: tone }, pods };
  });
}

/** The counts against their limits, and whether a release was overtaken by the next. */
function layoutNotes({ picture, turn, moves, lang, isVeiled }: RolloutScene, bounds: Area): Mark[] {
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
  const marks = lines.map(({ id, text, isBroken }) => {
    const look = isBroken
      ? ({ id: `harm/${id}`, icon: 'warning', tone: 'fail', style: 'strong no' } as const)
      : ({ id, icon: 'check', style: 'strong' } as const);
    return createLabelMark({ ...look, text }, bounds, 14);
  });
  if (!isVeiled && picture.sets.length > 2)
    marks.push(createHarmTag('late', texts.notReplaced(picture.sets[0]?.image ?? ''), bounds));
  return placeStack(bounds, marks, { align: 'start' });
}

/** The request on its way to a ReplicaSet, or a sign that the student waits. */
function layoutLastMove(scene: RolloutScene, sheets: readonly Placed[], places: Places): Mark[] {
  const {
    picture: { sets },
    moves,
    isMoveLeaving,
    isVeiled,
    lang,
  } = scene;
  const choice = moves.at(-1)?.choice;
  if (choice === 'wait') {
    const tag = { id: 'waiting', text: controllerLevelTexts[lang].waiting, icon: 'clock' } as const;
    return isVeiled ? [createCenteredTag(tag, getCenter(places.moves))] : [];
  }
  // The controller shrinks the oldest ReplicaSet that has pods.
  const index = choice === 'grow-new' ? sets.length - 1 : sets.findIndex(({ size }) => size > 0);
  const [set, box] = [sets[index], sheets[index]?.box];
  if (!isMoveLeaving || !set || !box) return [];
  const request = {
    id: 'request',
    text: `replicas: ${set.size + (choice === 'grow-new' ? 1 : -1)}`,
  };
  const at = { x: getCenter(box).x, y: box.y - 8 };
  return [
    createSentMessage({ ...request, kind: 'request', tone: TONE }, getCenter(places.card), at),
  ];
}
