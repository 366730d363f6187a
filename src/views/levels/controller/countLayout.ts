/**
 * Draws the ReplicaSet controller's levels: the API server, the wire to the controller, its cache
 * as a shelf of pods, and the nodes with the shop's users.
 */

import type { CountBoard, CountPicture, ShownPod } from '../../../scenario/levels/roles/controller';
import {
  toCountChange,
  toCountMove,
  toDeleteMove,
} from '../../../sim/control-plane/controller-manager/moves';
import { getColumn, getRow } from '../../../viz/arrange';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark } from '../../../viz/kit/component';
import { createRoundHandle } from '../../../viz/kit/handle';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createNodeMark } from '../../../viz/kit/node';
import { createPodMark, createPodShape, type PodItem } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { asMoveTarget, createMoveHandle, hideNumberKey } from '../moveHandles';
import { createCenteredTag, createHarmTag, createSentMessage, type Scene } from '../scene';
import { layoutLevelUsers, layoutServedUsers, USERS_SIZE } from '../users';
import { controllerLevelTexts } from './controllerTexts';
import { describePodName, toPodItem } from './podItems';

export type CountScene = Scene<CountBoard, CountPicture>;

const TONE = 'controller-manager';
const PADDING = 8;
const SERVER_HEIGHT = 56;
const WIRE_LENGTH = 42;
/** `wantedY` and `shelfTop` are measured from the card's top. */
const CARD = { height: 202, wantedY: 51, shelfTop: 74 };
const SHELF = { columns: 3, usualPlaces: 9, placeHeight: 30, gap: 9, socketRim: 3 };
const NODES = { width: 100, gap: 18, header: 26, minHeight: 52, podPitch: 20, roomyPodPitch: 23 };
const USERS_WIDTH = 116;
const DOT = { size: 'cell', width: 18 } as const;
const MIN_NAMED_POD_PITCH = 56;
const UNSEEN_POD_PITCH = 86;

interface Places {
  readonly server: Area;
  readonly card: Area;
  readonly nodes: Area;
}

export function layoutCountScene(scene: CountScene): Mark[] {
  const places = arrange(scene);
  const texts = controllerLevelTexts[scene.lang];
  const server = { id: 'server', name: 'kube-apiserver', label: texts.serverLabel, isPlain: true };
  const isDown = getCache(scene) === null;
  const you = {
    id: 'you',
    label: texts.youSeeCache,
    name: isDown ? texts.youAreDown : texts.youCount,
  };
  return [
    createComponentMark({ ...server, tone: 'apiserver' }, places.server),
    createComponentMark({ ...you, tone: TONE, state: isDown ? 'down' : 'open' }, places.card),
    ...layoutNodes(scene, places),
    ...layoutWire(scene, places),
    ...layoutShelf(scene, places),
    ...layoutUnseenPods(scene, places),
    ...layoutMoves(scene, places),
  ];
}

/** A decision is made on the cache as it was when the sync began. */
function getCache({ turn, moves, isMoveLeaving, picture }: CountScene): CountPicture['cache'] {
  const decision = isMoveLeaving ? moves.at(-1) : turn;
  return decision?.known ?? picture.cache;
}

function arrange({ canvas: { width, height, isNarrow }, picture }: CountScene): Places {
  const top = SERVER_HEIGHT + WIRE_LENGTH;
  if (isNarrow) {
    const nodesTop = top + CARD.height + PADDING;
    const usersWidth = picture.users === null ? 0 : USERS_SIZE.width + PADDING;
    return {
      server: area(0, 0, width - usersWidth, SERVER_HEIGHT),
      card: area(0, top, width, CARD.height),
      nodes: area(0, nodesTop, width, height - nodesTop),
    };
  }
  const nodesLeft = width - NODES.width - (picture.users === null ? 0 : USERS_WIDTH);
  return {
    server: area(0, 0, nodesLeft - NODES.gap, SERVER_HEIGHT),
    card: area(0, top, nodesLeft - NODES.gap, height - top),
    nodes: area(nodesLeft, 0, NODES.width, height),
  };
}

/** The wire carries the student's last request until newer news comes down. */
function layoutWire(scene: CountScene, { server, card }: Places): Mark[] {
  const texts = controllerLevelTexts[scene.lang];
  const cache = getCache(scene);
  const { x } = getCenter(card);
  const at = { x, y: card.y - WIRE_LENGTH / 2 };
  const route = [
    { x, y: server.height },
    { x, y: card.y },
  ];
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
    const origin = { x, y: server.height / 2 };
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
  return [
    wire,
    createSentMessage({ ...request, kind: 'request', tone: TONE }, getCenter(card), at),
  ];
}

function formatPod(name: string): string {
  const { workload, suffix } = describePodName(name);
  return `${workload} ${suffix}`;
}

function getShelfPlace({ picture }: CountScene, card: Area, index: number): Area {
  const placeCount = Math.max(SHELF.usualPlaces, picture.wanted, picture.pods.length);
  const rowCount = Math.ceil(placeCount / SHELF.columns);
  const pitch = (card.height - CARD.shelfTop + PADDING / 2) / rowCount;
  const y = card.y + CARD.shelfTop + Math.floor(index / SHELF.columns) * pitch;
  const row = area(PADDING, y, card.width - 2 * PADDING, SHELF.placeHeight);
  return getColumn(row, index % SHELF.columns, SHELF.columns, SHELF.gap);
}

function isSurplus({ picture, isVeiled }: CountScene, pod: ShownPod): boolean {
  return !isVeiled && picture.pods.slice(picture.wanted).some(({ name }) => name === pod.name);
}

function outlineInRed(pod: Mark): Mark {
  return { ...pod, body: createPodShape('failing', pod, 1).body };
}

/** Each wanted pod has a socket, so that a missing pod is a hole and a surplus one lies outside. */
function layoutSockets(scene: CountScene, card: Area, wanted: number): Mark[] {
  const rim = SHELF.socketRim;
  return Array.from({ length: wanted }, (_, i) => {
    const { x, y, width, height } = getShelfPlace(scene, card, i);
    const bounds = area(x - rim, y - rim, width + 2 * rim, height + 2 * rim);
    const socket = createKitMark('frame', { id: `socket/${i}` }, TONE, bounds, {
      body: { radius: bounds.height / 2, fill: 'wash', stroke: 'tone', strokeWidth: 2 },
    });
    return { ...socket, origin: { x: card.width / 4, y: card.y + CARD.wantedY } };
  });
}

function layoutShelf(scene: CountScene, { card }: Places): Mark[] {
  const texts = controllerLevelTexts[scene.lang];
  const { picture, isVeiled, canvas } = scene;
  const cache = getCache(scene);
  if (cache === null) return [];
  const y = card.y + CARD.wantedY;
  const wanted = {
    id: `wanted/${cache.wanted}`,
    text: texts.wanted(cache.wanted),
    label: texts.wants(cache.wanted),
    style: 'strong tone',
    tone: TONE,
  } as const;
  const pods = cache.pods.map((pod, i) => {
    const place = getShelfPlace(scene, card, i);
    const fontSize = canvas.isNarrow ? 12 : 14;
    const at = { x: place.x, y: getCenter(place).y - fontSize };
    const mark = createPodMark(toPodItem(pod), at, { width: place.width, fontSize });
    return isSurplus(scene, pod) ? outlineInRed(mark) : mark;
  });
  const surplus = isVeiled ? 0 : picture.pods.length - picture.wanted;
  const gaps = Array.from({ length: Math.max(0, -surplus) }, (_, i) =>
    createBoxMark(
      { id: `gap/${i}`, text: texts.missing, variant: 'empty', tone: 'fail', isRound: true },
      getShelfPlace(scene, card, pods.length + i),
    ),
  );
  const harm = texts.miscount(picture.pods.length, surplus);
  const title = createLabelMark(wanted, { x: 14, y }, 20);
  const before = scene.moves.at(-1)?.known.wanted ?? cache.wanted;
  const change = createLabelMark(
    { id: 'before', text: texts.wantedBefore(before), style: 'quiet' },
    { x: title.x + title.width + PADDING, y },
  );
  return [
    title,
    ...(isVeiled && before !== cache.wanted ? [change] : []),
    ...layoutSockets(scene, card, cache.wanted),
    ...pods,
    ...gaps,
    ...(surplus === 0 ? [] : [createHarmTag('count', harm, { x: card.width - 90, y })]),
  ];
}

/** The controller knows of these pods from the API server's answers, but its cache lacks them. */
function layoutUnseenPods(scene: CountScene, { server, card }: Places): Mark[] {
  const texts = controllerLevelTexts[scene.lang];
  const cache = getCache(scene);
  if (cache === null) return [];
  const unseen = scene.picture.pods.filter(
    (pod) => !cache.pods.some(({ name }) => name === pod.name),
  );
  const pitch = Math.min(UNSEEN_POD_PITCH, (server.width - 2 * PADDING) / unseen.length);
  const marks = unseen.map((pod, i): Mark => {
    const item = {
      ...toPodItem(pod),
      label: texts.unseenLabel,
      ...(scene.isVeiled && { state: 'pending' as const }),
      ...(pitch < UNSEEN_POD_PITCH && { suffix: '' }),
    };
    const at = { x: PADDING + i * pitch, y: 31 };
    const mark = createPodMark(
      item,
      at,
      pitch < MIN_NAMED_POD_PITCH ? DOT : { size: 'small', width: pitch - 3 },
    );
    return { ...(isSurplus(scene, pod) ? outlineInRed(mark) : mark), origin: getCenter(card) };
  });
  if (marks.length === 0)
    return [
      createLabelMark(
        { id: 'server/job', text: texts.serverJob, style: 'quiet' },
        { x: 14, y: 38 },
      ),
    ];
  // Beside the users, a narrow canvas has no room for the note.
  if (server.width < card.width) return marks;
  const note = { id: 'unseen', text: texts.onTheirWay, style: 'strong' };
  const podsEnd = 2 * PADDING + unseen.length * pitch;
  const beside = createLabelMark(note, { x: podsEnd, y: 40 });
  if (beside.x + beside.width < server.width) return [...marks, beside];
  return [...marks, createLabelMark(note, { x: server.width - PADDING - beside.width, y: 16 })];
}

/** A pod's cross deletes that pod, and an empty place fills the shelf up to that place. */
function layoutMoves(scene: CountScene, { card }: Places): Mark[] {
  const { turn } = scene;
  if (turn === null) return [];
  const texts = controllerLevelTexts[scene.lang];
  const { pods } = turn.known;
  const crosses = pods.map(({ name }, i): Mark => {
    const place = getShelfPlace(scene, card, i);
    const center = { x: place.x + place.width - 13, y: getCenter(place).y };
    const item = { id: `delete/${name}`, label: texts.deletePod(formatPod(name)) };
    const data = { move: toCountMove(-1), refined: toDeleteMove(name) };
    return { ...createRoundHandle('delete', item, center, 16), data };
  });
  const creations = turn.options.filter((option) => toCountChange(option) > 0);
  const emptyPlaces = creations.flatMap((option, i) => {
    const count = toCountChange(option);
    const place = getShelfPlace(scene, card, pods.length + i);
    const box = { id: `place/${pods.length + i}`, label: texts.change(count), isRound: true };
    const center = { x: place.x + place.width - place.height / 2, y: getCenter(place).y };
    return [
      asMoveTarget(createBoxMark({ ...box, variant: 'empty' }, place), option),
      createMoveHandle(
        turn,
        { option, icon: 'plus', text: texts.add(count), side: 'left' },
        center,
      ),
    ];
  });
  const clock = createMoveHandle(
    turn,
    { option: toCountMove(0), icon: 'clock', text: texts.change(0), side: 'left' },
    { x: card.width - 48, y: card.y + CARD.wantedY },
  );
  return [...crosses, ...[...emptyPlaces, clock].map(hideNumberKey)];
}

/** Pods that do not fit below each other become a row of dots. */
function placeOnNode(pod: PodItem, node: Area, index: number, count: number): Mark {
  const x = node.x + PADDING;
  const y = node.y + NODES.header;
  if (NODES.header + count * NODES.podPitch > node.height)
    return createPodMark(pod, { x: x + index * NODES.podPitch, y }, DOT);
  const pitch = Math.min(NODES.roomyPodPitch, (node.height - NODES.header) / count);
  return createPodMark(
    pod,
    { x, y: y + index * pitch },
    { size: 'small', width: NODES.width - 2 * PADDING },
  );
}

/** Under the veil, the nodes hold the pods that the cache places on them. */
function layoutNodes(scene: CountScene, { nodes }: Places): Mark[] {
  const { picture, canvas, lang } = scene;
  const texts = controllerLevelTexts[lang];
  const pods = scene.isVeiled ? getCache(scene)?.pods : picture.pods;
  const names = nodes.height < NODES.minHeight ? [] : picture.nodes;
  const laneEnds: Point[] = [];
  const marks = names.flatMap((name, i) => {
    const bounds = (canvas.isNarrow ? getColumn : getRow)(nodes, i, names.length, PADDING);
    const node = createNodeMark({ id: `node/${name}`, name, label: texts.nodeLabel(name) }, bounds);
    if (pods === undefined)
      return [
        node,
        createLabelMark(
          { id: `unknown/${name}`, text: '?', style: 'middle quiet' },
          { x: getCenter(bounds).x, y: getCenter(bounds).y + NODES.header / 2 },
          20,
        ),
      ];
    const onNode = pods.filter((pod) => pod.node === name);
    const podMarks = onNode.map((pod, index) => {
      const item = { ...toPodItem(pod), id: `placed/${pod.name}` };
      const mark = placeOnNode(item, bounds, index, onNode.length);
      if (pod.isReady) laneEnds.push({ x: bounds.x + bounds.width, y: getCenter(mark).y });
      return isSurplus(scene, pod) ? outlineInRed(mark) : mark;
    });
    return [node, ...podMarks];
  });
  if (picture.users === null) return marks;
  const x = canvas.width - USERS_SIZE.width / 2;
  if (canvas.isNarrow) return [...marks, ...layoutLevelUsers(picture.users, { x, y: 0 }, lang)];
  return [
    ...layoutServedUsers(picture.users, { x, y: canvas.height / 2 }, laneEnds, lang),
    ...marks,
  ];
}
