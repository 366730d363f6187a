/**
 * Draws the level in which the student does the API server's resourceVersion check. It shows the
 * people who edit an object, the copy that one of them has sent, and the object in etcd. The
 * student drags the copy to etcd to store it, or back to its sender as a 409 Conflict.
 */

import type {
  AnsweredUpdate,
  ShownVersion,
  UpdateBoard,
  UpdatePicture,
} from '../../../scenario/levels/roles/apiserver';
import { getColumn, getRow } from '../../../viz/arrange';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { createComponentMark } from '../../../viz/kit/component';
import { createPersonMark } from '../../../viz/kit/flow';
import { createLabelMark } from '../../../viz/kit/label';
import {
  createStoredObjectMark,
  measureStoredObjectHeight,
  type StoredObjectItem,
} from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { asMoveTarget, createMoveHandle } from '../moveHandles';
import type { Board, LevelCanvas } from '../roleView';
import { createCenteredTag, createHarmTag, createSentMessage, type Scene } from '../scene';
import { apiServerLevelTexts } from './apiServerTexts';

export type UpdateScene = Scene<UpdateBoard, UpdatePicture>;

const HTTP_CONFLICT = 409;
const PEOPLE = { usualCount: 3, width: 196, height: 120 };
const GAP = 6;

interface Places {
  readonly people: Area;
  readonly you: Area;
  readonly etcd: Area;
}

/** The update that the scene is about. */
interface Delivery {
  readonly user: string;
  readonly sent: ShownVersion;
  readonly answer?: AnsweredUpdate;
}

/** Whether the update was rejected with 409 although it was based on the stored version. */
export function isWronglyRejected({ code, isStale }: AnsweredUpdate): boolean {
  return code === HTTP_CONFLICT && !isStale;
}

export function wasStored({ became: newVersion }: AnsweredUpdate): boolean {
  return newVersion !== '';
}

export function layoutUpdateScene(scene: UpdateScene): Board {
  const { turn, picture, canvas } = scene;
  const texts = apiServerLevelTexts[scene.lang];
  const places = arrange(canvas);
  const delivery = findDelivery(scene);
  const you = { id: 'you', name: texts.you, label: texts.youSeeLabel };
  const etcd = createComponentMark(
    { id: 'etcd', name: 'etcd', label: texts.etcdLabel, tone: 'etcd' },
    places.etcd,
  );
  const marks = [
    createComponentMark({ ...you, tone: 'apiserver', state: 'open' }, places.you),
    turn ? asMoveTarget(etcd, 'store') : etcd,
    ...layoutStored(scene, places, delivery),
    ...Object.keys(picture.copies).flatMap((user) => layoutPerson(scene, places, user, delivery)),
  ];
  if (delivery === null) return { marks };
  const { user, sent, answer } = delivery;
  const item = {
    id: `copy/${user}/${sent.version}`,
    kind: texts.copyOf(user),
    tone: 'ink',
  } as const;
  const sender = placePerson(scene, places, user);
  const read = toLines(picture.copies[user] ?? sent);
  const changes = answer?.changes ?? toLines(sent).filter((line) => !read.includes(line));
  const copy = {
    ...createObjectMark(item, sent, places.you, changes, answer?.undone),
    origin: sender.figure,
  };
  const storeAt = { x: getCenter(places.etcd).x, y: copy.y + copy.height + 24 };
  if (turn === null) {
    const check = answer ? layoutVersionComparison(scene, answer, places, storeAt.y) : [];
    return { marks: [...marks, copy, ...check] };
  }
  const handles = [
    createMoveHandle(turn, { option: 'store', icon: 'check', text: texts.moves.store }, storeAt),
    createMoveHandle(
      turn,
      { option: 'conflict', icon: 'cross', text: texts.sendBack },
      sender.inbox,
    ),
  ];
  return { marks: [...marks, copy, ...handles], draggedKey: copy.key };
}

/** The two versions at the time of the decision, and the new one that storing gave the object. */
function layoutVersionComparison(
  { lang }: UpdateScene,
  update: AnsweredUpdate,
  { you, etcd }: Places,
  y: number,
): Mark[] {
  const { sent, found, became, isStale } = update;
  const text = `${sent.version} ${isStale ? '≠' : '='} ${found}`;
  const style = isStale ? 'middle strong no' : 'middle strong';
  const check = createLabelMark({ id: 'check', text, style }, { x: getCenter(you).x, y }, 18);
  if (!wasStored(update)) return [check];
  const stored = {
    id: 'became',
    text: apiServerLevelTexts[lang].storedAs(found, became),
    style: 'middle strong',
  };
  return [check, createLabelMark(stored, { x: getCenter(etcd).x, y }, 14)];
}

function arrange({ width, height, isNarrow }: LevelCanvas): Places {
  const cards = isNarrow
    ? area(0, PEOPLE.height, width, height - PEOPLE.height)
    : area(PEOPLE.width, 0, width - PEOPLE.width, height);
  const gap = isNarrow ? GAP : 2 * GAP;
  return {
    people: isNarrow ? area(0, 0, width, PEOPLE.height) : area(0, 0, PEOPLE.width, height),
    you: getColumn(cards, 0, 2, gap),
    etcd: getColumn(cards, 1, 2, gap),
  };
}

/** Returns the update that is under way or, once the level is lost, the one that did the harm. */
function findDelivery({ turn, moves, isMoveLeaving, picture }: UpdateScene): Delivery | null {
  const decision = isMoveLeaving ? moves.at(-1) : turn;
  if (decision) return { user: decision.subject, sent: decision.known.sent };
  const harmful = picture.updates.find(
    (update) => update.undone.length > 0 || isWronglyRejected(update),
  );
  const answer = harmful ?? (picture.reader === '' ? picture.updates.at(-1) : undefined);
  return answer ? { user: answer.user, sent: answer.sent, answer } : null;
}

function toLines({ data }: ShownVersion): string[] {
  return Object.entries(data).map(([key, value]) => `${key}: ${value}`);
}

/** The lines in `changes` are bold, and the fields whose change was `undone` are red. */
function createObjectMark(
  item: Omit<StoredObjectItem, 'name'>,
  version: ShownVersion,
  card: Area,
  changes: readonly string[],
  undone: readonly string[] = [],
): Mark {
  const lines = toLines(version);
  const name = `resourceVersion ${version.version}`;
  const fontSize =
    card.height >= 300 && card.width >= 190 ? Math.min(18, Math.floor(card.width / 13.5)) : 12;
  const height = measureStoredObjectHeight(lines.length, fontSize);
  const bounds = area(
    card.x + GAP,
    getCenter(card).y - height / 2 - 14,
    card.width - 2 * GAP,
    height,
  );
  const label = `${item.kind}: ${[name, ...lines].join(', ')}`;
  const sheet = createStoredObjectMark({ ...item, name, lines, label }, bounds, fontSize);
  const getField = (line: string) => line.split(':')[0];
  const texts = (sheet.texts ?? []).map((line) => {
    if (undone.map(getField).includes(getField(line.text)))
      return { ...line, className: 'mono strong no' };
    return changes.includes(line.text) ? { ...line, className: 'mono strong' } : line;
  });
  return { ...sheet, texts };
}

/** A copy that the student stores travels to etcd, and takes the place of the whole object. */
function layoutStored(scene: UpdateScene, places: Places, delivery: Delivery | null): Mark[] {
  const { picture, turn } = scene;
  const isArriving = scene.isMoveLeaving && scene.moves.at(-1)?.choice === 'store';
  const stored = isArriving ? delivery?.sent : picture.stored;
  if (!stored) return [];
  const item = { id: `stored/${toLines(stored)}`, kind: picture.name, tone: 'etcd' } as const;
  const changes = picture.updates.flatMap((update) => update.changes);
  const sheet = createObjectMark(item, stored, places.etcd, changes, delivery?.answer?.undone);
  if (isArriving) return [{ ...sheet, origin: getCenter(places.you) }];
  return [turn ? asMoveTarget(sheet, 'store') : sheet];
}

function placePerson(
  { picture, canvas }: UpdateScene,
  { people }: Places,
  user: string,
): { figure: Point; inbox: Point } {
  const users = Object.keys(picture.copies);
  const count = Math.max(PEOPLE.usualCount, users.length);
  const { x, y } = getCenter(
    (canvas.isNarrow ? getColumn : getRow)(people, Math.max(0, users.indexOf(user)), count, 0),
  );
  if (canvas.isNarrow) return { figure: { x, y: 14 }, inbox: { x, y: 78 } };
  return { figure: { x: 52, y: y - 18 }, inbox: { x: 148, y: y - 12 } };
}

/** A person, their stored change, and the message that reaches them. */
function layoutPerson(
  scene: UpdateScene,
  places: Places,
  user: string,
  delivery: Delivery | null,
): Mark[] {
  const { picture, turn } = scene;
  const texts = apiServerLevelTexts[scene.lang];
  const { figure, inbox } = placePerson(scene, places, user);
  const version = picture.copies[user]?.version ?? '';
  const [change] =
    picture.updates.findLast((update) => update.user === user && wasStored(update))?.changes ?? [];
  const isLost = change !== undefined && delivery?.answer?.undone.includes(change) === true;
  const item = { id: `person/${user}`, label: texts.basedOn(user, version) };
  const person = createPersonMark(item, isLost ? 'fail' : 'ink', { x: figure.x - 16, y: figure.y });
  const marks = [
    turn?.subject === user ? asMoveTarget(person, 'conflict') : person,
    createLabelMark({ id: `name/${user}`, text: user, style: 'strong' }, figure, 15),
  ];
  const below = { x: figure.x, y: figure.y + 28 };
  const answer = delivery?.user === user ? delivery.answer : undefined;
  if (answer && isWronglyRejected(answer)) marks.push(createHarmTag(user, texts.upToDate, below));
  else if (change !== undefined) {
    const look = isLost
      ? ({ icon: 'cross', tone: 'fail' } as const)
      : ({ icon: 'check', tone: 'etcd' } as const);
    marks.push(createCenteredTag({ ...look, id: `change/${user}`, text: change }, below));
  }
  if (isLost) return [...marks, createHarmTag(user, texts.lost, inbox)];

  const isSentBack =
    scene.isMoveLeaving && delivery?.user === user && scene.moves.at(-1)?.choice === 'conflict';
  const code = isSentBack ? HTTP_CONFLICT : answer?.code;
  if (code !== undefined) {
    const response =
      code === HTTP_CONFLICT
        ? ({ kind: 'rejected', text: String(code) } as const)
        : ({ kind: 'response', text: texts.results(code) } as const);
    marks.push(
      createSentMessage(
        { ...response, id: `response/${user}`, tone: 'apiserver' },
        getCenter(places.you),
        inbox,
      ),
    );
  } else if (delivery === null && picture.reader === user) {
    const read = {
      id: `read/${user}`,
      text: texts.reads(version),
      kind: 'response',
      tone: 'etcd',
    } as const;
    marks.push(createSentMessage(read, getCenter(places.etcd), inbox));
  }
  return marks;
}
