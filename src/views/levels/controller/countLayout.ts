/**
 * Draws the ReplicaSet controller's levels: the ReplicaSet and its pods as the controller's cache
 * has them, under the API server with the pods that the cache lacks.
 */

import type { CountBoard, CountPicture } from '../../../scenario/levels/roles/controller';
import {
  toCountChange,
  toCountMove,
  toDeleteMove,
} from '../../../sim/control-plane/controller-manager/moves';
import { area, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createPodShape, type PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import {
  findPodBoxes,
  layoutOwnerLines,
  layoutOwners,
} from '../../controller-manager/objects/layoutOwners';
import { layoutPods } from '../../map/layoutPods';
import { createCenteredTag, createHarmTag, createSentMessage, type Scene } from '../scene';
import { controllerLevelTexts } from './controllerTexts';
import {
  arrangeBoard,
  describeReplicaSet,
  layoutMoves,
  layoutUsers,
  layoutYou,
  type MoveLook,
  type Places,
} from './objectsBoard';
import { describePodName, getPodId, toPodItem } from './podItems';

export type CountScene = Scene<CountBoard, CountPicture>;

const TONE = 'controller-manager';
const PADDING = 14;
/** The middle of the API server's two lines. */
const SERVER_LINES = { name: 16, pods: 39 };

export function layoutCountScene(scene: CountScene): Mark[] {
  const { picture, canvas, lang, isVeiled } = scene;
  const texts = controllerLevelTexts[lang];
  const places = arrangeBoard('replicaSet', canvas);
  const you = { label: texts.youSeeCache, sees: texts.seeCache, isDown: getCache(scene) === null };
  const server = { id: 'server', name: 'kube-apiserver', label: texts.serverLabel, isPlain: true };
  const objects = layoutReplicaSet(scene, places);
  const crosses = layoutCrosses(scene, objects);
  const marks = [
    ...layoutYou({ ...you, controller: 'replicaSet' }, places, canvas, lang),
    createComponentMark({ ...server, tone: 'apiserver' }, places.top),
    ...objects.filter(({ handle }) => !handle),
    ...layoutWire(scene, places),
    ...layoutUnseenPods(scene, places),
    ...crosses,
    ...layoutCountMoves(scene, places, crosses.length > 0),
  ];
  const surplus = picture.pods.length - picture.wanted;
  if (isVeiled || surplus === 0) return marks;
  const surplusIds = picture.pods.slice(picture.wanted).map(getPodId);
  return [
    ...marks.map((mark) => (surplusIds.includes(mark.key) ? outlineInRed(mark) : mark)),
    createHarmTag('count', texts.miscount(picture.pods.length, surplus), getCenter(places.notes)),
  ];
}

/** A decision is made on the cache as it was when the sync began. */
function getCache({ turn, moves, isMoveLeaving, picture }: CountScene): CountPicture['cache'] {
  const decision = isMoveLeaving ? moves.at(-1) : turn;
  return decision?.known ?? picture.cache;
}

function outlineInRed(pod: Mark): Mark {
  return { ...pod, body: createPodShape('failing', pod, 1).body };
}

/** A controller that is down has no cache, so its objects show only once the level has ended. */
function layoutReplicaSet(scene: CountScene, places: Places): Mark[] {
  const { picture, isVeiled, lang } = scene;
  const shown = getCache(scene) ?? (isVeiled ? null : picture);
  if (shown === null)
    return [
      createBoxMark({ id: 'unknown', variant: 'empty', text: '?' }, places.replicaSets),
      ...layoutUsers(picture.users, [], places, lang),
    ];
  const { wanted, pods } = shown;
  const sheet = describeReplicaSet(shown, wanted, pods.length, lang);
  const before = scene.moves.at(-1)?.known.wanted ?? wanted;
  const summaries =
    isVeiled && before !== wanted
      ? [controllerLevelTexts[lang].changedCounts(wanted, before, pods.length)]
      : sheet.summaries;
  const owner = { sheet: { ...sheet, summaries }, pods: pods.map(toPodItem) };
  const row = layoutOwners([owner], places.replicaSets, places.pods, { lang, bottom: null });
  const served = findPodBoxes(row.pods, pods.filter(({ isReady }) => isReady).map(getPodId));
  return [
    ...layoutOwnerLines({ placed: [], marks: [] }, row),
    ...layoutUsers(picture.users, served, places, lang),
    ...row.marks,
    ...row.pods.flatMap(({ marks }) => marks),
  ];
}

/** The wire carries the student's last request until newer news comes down. */
function layoutWire(scene: CountScene, { top: server, replicaSets, card }: Places): Mark[] {
  const texts = controllerLevelTexts[scene.lang];
  const cache = getCache(scene);
  const { x } = getCenter(replicaSets);
  const route = [server.y + server.height, replicaSets.y].map((y) => ({ x, y }));
  const at = { x, y: (server.y + server.height + replicaSets.y) / 2 };
  const wire = createLinkMark({ id: 'wire', route, state: cache ? 'healthy' : 'unused' });
  if (cache === null) return [wire];
  const news = scene.isMoveLeaving ? null : cache.news;
  if (news?.type === 'restarted')
    return [wire, createCenteredTag({ id: 'silence', text: texts.noMessage }, at)];
  if (news !== null) {
    const text =
      news.type === 'scaled'
        ? texts.wanted(news.wanted)
        : texts.podNews[news.type](formatPod(news.pod));
    const message = { id: `news/${text}`, text, label: texts.eventLabel };
    const origin = { x, y: getCenter(server).y };
    return [wire, createSentMessage({ ...message, kind: 'watch', tone: 'apiserver' }, origin, at)];
  }
  if (scene.turn !== null && scene.picture.pods.length > cache.pods.length)
    return [wire, createCenteredTag({ id: 'lag', text: texts.cacheLags, icon: 'clock' }, at)];
  const move = scene.moves.at(-1);
  if (move === undefined || scene.turn !== null) return [wire];
  const change = toCountChange(move.choice);
  if (change === 0)
    return [wire, createCenteredTag({ id: 'waiting', text: texts.waiting, icon: 'clock' }, at)];
  const request = { id: `request/${scene.moves.length}`, text: texts.change(change) };
  const origin = { x, y: getCenter(card).y };
  return [wire, createSentMessage({ ...request, kind: 'request', tone: TONE }, origin, at)];
}

function formatPod(name: string): string {
  const { workload, suffix } = describePodName(name);
  return `${workload} ${suffix}`;
}

/** The controller knows of these pods from the API server's answers, but its cache lacks them. */
function layoutUnseenPods(scene: CountScene, { top: server, card }: Places): Mark[] {
  const texts = controllerLevelTexts[scene.lang];
  const cache = getCache(scene);
  if (cache === null) return [];
  const unseen = scene.picture.pods
    .filter((pod) => !cache.pods.some(({ name }) => name === pod.name))
    .map(
      (pod): PodItem => ({
        ...toPodItem(pod),
        label: texts.unseenLabel,
        ...(scene.isVeiled && { state: 'pending' }),
      }),
    );
  const start = { x: server.x + PADDING, y: server.y + SERVER_LINES.pods };
  if (unseen.length === 0)
    return [createLabelMark({ id: 'server/job', text: texts.serverJob, style: 'quiet' }, start)];
  const line = area(start.x, start.y - 11, server.width - 2 * PADDING, 16);
  const end = { x: server.x + server.width - PADDING, y: server.y + SERVER_LINES.name };
  return [
    ...layoutPods(unseen, line).map((mark) => ({ ...mark, origin: getCenter(card) })),
    createLabelMark({ id: 'unseen', text: texts.onTheirWay, style: 'right strong' }, end),
  ];
}

/** Turns the delete buttons of the pods among `objects` into moves. */
function layoutCrosses({ turn, lang }: CountScene, objects: readonly Mark[]): Mark[] {
  return (turn?.known.pods ?? []).flatMap(({ name }): Mark | [] => {
    const cross = objects.find(({ key }) => key === `delete/${name}`);
    if (cross?.handle?.kind !== 'button') return [];
    const label = controllerLevelTexts[lang].deletePod(formatPod(name));
    const data = { move: toCountMove(-1), refined: toDeleteMove(name) };
    return { ...cross, handle: { ...cross.handle, label, action: undefined }, data };
  });
}

/** Deleting a pod gets a handle of its own only if the pods are too small for crosses. */
function layoutCountMoves(scene: CountScene, places: Places, hasCrosses: boolean): Mark[] {
  const { turn, canvas, lang } = scene;
  if (turn === null) return [];
  const texts = controllerLevelTexts[lang];
  const looks = turn.options.flatMap((option): MoveLook | [] => {
    const change = toCountChange(option);
    if (change === 0) return { option, icon: 'clock', text: texts.change(0) };
    if (change > 0) return { option, icon: 'plus', text: texts.add(change) };
    return hasCrosses ? [] : { option, icon: 'minus', text: texts.remove(-change) };
  });
  return layoutMoves(turn, looks, places, canvas);
}
