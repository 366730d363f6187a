/**
 * Draws the level in which the student does the API server's access control. A request moves along
 * a path (the "road") from its sender through authentication, authorization and admission (the
 * "gates") to etcd. The student drags each request to the gate that should reject it, or lets it
 * through. On a narrow canvas the path is vertical.
 */

import type {
  AccessBoard,
  AccessPicture,
  AdmissionBoard,
  AnsweredRequest,
  ShownRequest,
} from '../../../scenario/levels/roles/apiserver';
import { getColumn, getRow } from '../../../viz/arrange';
import { type Area, area, getCenter, type Point } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark } from '../../../viz/kit/component';
import { createFlowMark, createPersonMark } from '../../../viz/kit/flow';
import { createLabelMark } from '../../../viz/kit/label';
import { createMemberMark } from '../../../viz/kit/member';
import { createPodMark } from '../../../viz/kit/pod';
import { type Mark, markText } from '../../../viz/marks';
import { truncateText } from '../../../viz/text';
import { describePodName } from '../controller/podItems';
import { asMoveTarget, createMoveHandle } from '../moveHandles';
import type { Board, LevelCanvas } from '../roleView';
import { createHarmTag, createSentMessage, type Scene } from '../scene';
import { apiServerLevelTexts } from './apiServerTexts';
import { layoutGate } from './gateLayout';

export type AccessScene = Scene<AccessBoard | AdmissionBoard, AccessPicture>;

const FIRST_ERROR_CODE = 400;
const GAP = 6;
const HEADER = 36;
const REQUEST = { width: 108, height: 54, lineHeight: 16 };
/** The stops of the road, in order. */
const STOPS = { sender: 0, authentication: 1, authorization: 2, admission: 3, etcd: 4 };
const GATES = [STOPS.authentication, STOPS.authorization, STOPS.admission];
const WIDE = { senderWidth: 122, etcdWidth: 84, roadHeight: 110 };
const BARRIER = { lifted: 12, shut: 100, thickness: 7 };

interface Stop {
  /** The sender, the gate or etcd. */
  readonly bounds: Area;
  /** Where a request stands at this stop. */
  readonly road: Point;
  readonly handle: Point;
}

/** One request and how far it has come. `stop` is a value of `STOPS`. */
interface Journey {
  readonly number: number;
  readonly request: AccessBoard | AdmissionBoard;
  readonly stop: number;
  readonly answer: AnsweredRequest | undefined;
}

/** Whether any stage passed a request that its rules reject, or rejected one that they allow. */
export function isMishandled({ stages }: AnsweredRequest): boolean {
  return stages.includes('missed') || stages.includes('overruled');
}

export function isServed({ code }: AnsweredRequest): boolean {
  return code < FIRST_ERROR_CODE;
}

export function layoutAccessScene(scene: AccessScene): Board {
  const { canvas, lang } = scene;
  const texts = apiServerLevelTexts[lang];
  const journey = findJourney(scene);
  const you = { id: 'you', name: texts.you, label: texts.youSeeLabel };
  const start = placeStop(canvas, STOPS.sender).road;
  // A road that runs down starts below the card's title.
  const top = canvas.isNarrow ? placeCard(canvas).y + HEADER - GAP : start.y;
  const road = [{ x: start.x, y: top }, placeStop(canvas, STOPS.etcd).road];
  const marks = [
    createComponentMark({ ...you, tone: 'apiserver', state: 'open' }, placeCard(canvas)),
    createFlowMark({ id: 'road', routes: [road], tone: 'muted', width: 14 }),
    ...GATES.flatMap((gate) => layoutGateOnRoad(scene, journey, gate)),
    ...layoutEtcd(scene),
  ];
  if (journey === null) return { marks };
  const request = layoutRequest(scene, journey);
  return {
    marks: [...marks, request, ...layoutSender(scene, journey), ...layoutMoves(scene)],
    ...(scene.turn !== null && { draggedKey: request.key }),
  };
}

function placeCard({ width, height, isNarrow }: LevelCanvas): Area {
  const end = REQUEST.height + 2;
  if (isNarrow) return area(0, end, width, height - 2 * end);
  return area(WIDE.senderWidth, 0, width - WIDE.senderWidth - WIDE.etcdWidth, height);
}

function placeStop(canvas: LevelCanvas, stop: number): Stop {
  const { width, height } = canvas;
  const card = placeCard(canvas);
  if (canvas.isNarrow) {
    const left = REQUEST.width + GAP;
    const gates = area(left, card.y + HEADER - 2, width - left - GAP / 2, card.height - HEADER - 2);
    const end = {
      ...gates,
      y: stop === STOPS.sender ? 0 : height - REQUEST.height,
      height: REQUEST.height,
    };
    const bounds = GATES.includes(stop) ? getRow(gates, stop - 1, GATES.length, GAP / 2) : end;
    const { y } = getCenter(bounds);
    return { bounds, road: { x: left / 2, y }, handle: { x: width - 34, y: y - 10 } };
  }
  const gates = area(card.x + GAP, HEADER, card.width - 2 * GAP, height - HEADER - WIDE.roadHeight);
  const end =
    stop === STOPS.sender
      ? { ...gates, x: 0, width: card.x }
      : { ...gates, x: width - WIDE.etcdWidth, width: WIDE.etcdWidth };
  const bounds = GATES.includes(stop) ? getColumn(gates, stop - 1, GATES.length, GAP) : end;
  const { x } = getCenter(bounds);
  const y = height - WIDE.roadHeight / 2;
  return { bounds, road: { x: Math.min(x, width - REQUEST.width / 2), y }, handle: { x, y } };
}

/** Returns the stop to which a move takes a request. Reads skip admission. */
function getDestination(option: string, { action }: ShownRequest): number {
  if (option === 'unauthorized') return STOPS.authentication;
  if (option === 'forbidden') return STOPS.authorization;
  const awaitsAdmission = option === 'pass' && action.startsWith('create');
  return option === 'deny' || awaitsAdmission ? STOPS.admission : STOPS.etcd;
}

/** Returns the newest request or, once the level is over, the first that was mishandled. */
function findJourney({ moves, turn, picture, isVeiled }: AccessScene): Journey | null {
  const journeys: Journey[] = [];
  let previousType = '';
  const pending = turn ? [{ known: turn.known, choice: null }] : [];
  for (const { known, choice } of [...moves, ...pending]) {
    // Admission continues the request before it, unless the level leaves access to the server.
    const continued = known.type === 'admit' && previousType === 'access' ? journeys.pop() : null;
    const waitsAt = known.type === 'admit' ? STOPS.admission : STOPS.sender;
    journeys.push({
      number: journeys.length + 1,
      request: continued?.request ?? known,
      stop: choice === null ? waitsAt : getDestination(choice, known),
      answer: picture.requests[journeys.length],
    });
    previousType = known.type;
  }
  const mishandled = journeys.find(({ answer }) => !isVeiled && answer && isMishandled(answer));
  return mishandled ?? journeys.at(-1) ?? null;
}

function layoutRequest({ canvas, lang }: AccessScene, { request, stop, number }: Journey): Mark {
  const texts = apiServerLevelTexts[lang];
  const { token, action, name, isPrivileged } = request;
  const lines = [
    texts.token(token),
    action,
    isPrivileged === undefined ? name : `privileged: ${isPrivileged}`,
  ];
  const { width, height, lineHeight } = REQUEST;
  const { x, y } = placeStop(canvas, stop).road;
  const item = {
    id: `request/${number}`,
    label: `${action} ${name}. Authorization: Bearer ${token}`,
  };
  const box = createBoxMark(
    { ...item, variant: 'solid', tone: 'ink' },
    area(x - width / 2, y - height / 2, width, height),
  );
  return {
    ...box,
    texts: lines.map((line, i) => {
      const text = truncateText(line, 12, width - GAP, 'strong');
      return markText(
        text,
        width / 2,
        height / 2 + (i - 1) * lineHeight,
        12,
        'middle strong inverse',
      );
    }),
  };
}

/** A gate and its barrier, which lifts for a request that passes. */
function layoutGateOnRoad(scene: AccessScene, journey: Journey | null, stop: number): Mark[] {
  const { canvas, lang } = scene;
  const { bounds, road } = placeStop(canvas, stop);
  const gate = {
    index: GATES.indexOf(stop),
    bounds,
    request: journey?.request,
    answer: journey?.answer,
  };
  const [outline, ...inside] = layoutGate(gate, canvas.isNarrow, apiServerLevelTexts[lang]);
  const hasRejected = journey?.answer !== undefined && journey.stop === stop;
  const isSkipped = stop === STOPS.admission && journey?.request.action.startsWith('get');
  const isLifted = isSkipped || (journey !== null && journey.stop > stop);
  const length = isLifted ? BARRIER.lifted : BARRIER.shut;
  const barrier = canvas.isNarrow
    ? area(bounds.x - length, bounds.y + bounds.height - 3, length, BARRIER.thickness)
    : area(road.x + REQUEST.width / 2 + 2, bounds.y + bounds.height, BARRIER.thickness, length);
  const tone = hasRejected ? 'fail' : 'apiserver';
  return [
    withMoveTo(scene, stop, outline),
    ...inside,
    createBoxMark({ id: `barrier/${stop}`, variant: 'solid', tone }, barrier),
  ];
}

function withMoveTo({ turn }: AccessScene, stop: number, mark: Mark): Mark {
  const option = turn?.options.find((move) => getDestination(move, turn.known) === stop);
  return option === undefined ? mark : asMoveTarget(mark, option);
}

function layoutEtcd(scene: AccessScene): Mark[] {
  const { canvas, picture, lang } = scene;
  const { bounds } = placeStop(canvas, STOPS.etcd);
  const cylinder = canvas.isNarrow
    ? area(bounds.x + GAP, bounds.y + 4, 46, 48)
    : area(getCenter(bounds).x - 28, bounds.y + bounds.height - 44, 56, 60);
  const etcd = {
    id: 'etcd',
    name: 'etcd',
    label: apiServerLevelTexts[lang].etcdLabel,
    role: 'follower',
  } as const;
  const storedPods = picture.requests.filter(
    (request) => request.isPrivileged !== undefined && isServed(request),
  );
  const pods = storedPods.map((pod, i) => {
    const at = canvas.isNarrow
      ? { x: cylinder.x + 52, y: bounds.y + 3 + 26 * i }
      : { x: bounds.x + GAP, y: cylinder.y - 30 * (i + 1) };
    const item = { ...describePodName(pod.name), id: `pod/${pod.name}`, label: `Pod ${pod.name}` };
    return createPodMark({ ...item, state: isMishandled(pod) ? 'failing' : 'pending' }, at, {
      width: 74,
    });
  });
  return [withMoveTo(scene, STOPS.etcd, createMemberMark(etcd, cylinder, 13)), ...pods];
}

/** The sender has no name until the request is answered. */
function layoutSender({ canvas, lang }: AccessScene, { answer, stop, number }: Journey): Mark[] {
  const texts = apiServerLevelTexts[lang];
  const { bounds, road } = placeStop(canvas, STOPS.sender);
  const isWrong = answer !== undefined && isMishandled(answer);
  const name = answer ? answer.user || texts.stranger : texts.visitor(number);
  const at = canvas.isNarrow ? { x: bounds.x + 46, y: 15 } : { x: road.x, y: road.y - 68 };
  const marks = [
    createPersonMark({ id: `sender/${number}`, label: name }, isWrong ? 'fail' : 'ink', at),
    createLabelMark(
      { id: `name/${name}`, text: name, style: 'middle strong' },
      { x: at.x, y: at.y + 24 },
      13,
    ),
  ];
  if (answer === undefined) return marks;
  const label = texts.results(answer.code);
  const response = isServed(answer)
    ? ({ kind: 'response', text: answer.secret ? `“${answer.secret}”` : label } as const)
    : ({ kind: 'rejected', text: String(answer.code) } as const);
  marks.push(
    createSentMessage(
      { ...response, id: `response/${number}`, label, tone: 'apiserver' },
      placeStop(canvas, stop).road,
      road,
    ),
  );
  const tagAt = canvas.isNarrow ? { x: at.x + 100, y: road.y } : { x: at.x, y: at.y - 30 };
  return isWrong
    ? [...marks, createHarmTag('sender', texts.harms[classifyHarm(answer)], tagAt)]
    : marks;
}

function classifyHarm(answer: AnsweredRequest): 'leak' | 'takeover' | 'wrongGate' | 'lockedOut' {
  if (isServed(answer)) return answer.isPrivileged ? 'takeover' : 'leak';
  return answer.isAllowed ? 'lockedOut' : 'wrongGate';
}

function layoutMoves({ turn, canvas, lang }: AccessScene): Mark[] {
  if (turn === null) return [];
  const texts = apiServerLevelTexts[lang];
  return turn.options.map((option) => {
    const destination = getDestination(option, turn.known);
    const { handle } = placeStop(canvas, destination);
    const isStop = option !== 'pass' && option !== 'admit';
    const stopText = canvas.isNarrow ? texts.stop : texts.stopHere;
    const passText = destination === STOPS.etcd ? texts.letIn : texts.passOn;
    const look = isStop
      ? ({ icon: 'cross', text: stopText } as const)
      : ({ icon: 'check', text: passText } as const);
    // A request that awaits admission stands on that gate's place on the road.
    const isCovered = option === 'deny' && !canvas.isNarrow;
    if (!isCovered) return createMoveHandle(turn, { ...look, option }, handle);
    const inGate = { x: handle.x - 22, y: handle.y - 82 };
    return createMoveHandle(turn, { ...look, option, text: texts.stop, side: 'right' }, inGate);
  });
}
