/**
 * Draws the level in which the student does the API server's access control. The student drags each
 * request to the gate that should reject it, or lets it through to etcd.
 */

import { GATES, type Gate } from '../../../actions/gateActions';
import { API_STAGE_NAMES } from '../../../i18n/apiStages';
import type {
  AccessBoard,
  AccessPicture,
  AdmissionBoard,
  AnsweredRequest,
  ShownRequest,
} from '../../../scenario/levels/roles/apiserver';
import { createBoxMark } from '../../../viz/kit/box';
import { createOpenedFrameMark } from '../../../viz/kit/component';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import { createPersonMark } from '../../../viz/kit/flow';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createMessageMark } from '../../../viz/kit/message';
import { createPodMark } from '../../../viz/kit/pod';
import type { Mark } from '../../../viz/marks';
import { createStore } from '../../apiserver/gates/gatesMarks';
import { TRACK_END } from '../../apiserver/gates/gatesRequest';
import { gatesTexts } from '../../apiserver/gates/gatesTexts';
import { layoutGates, type Traveler } from '../../apiserver/gates/layoutGates';
import { asMoveTarget, createMoveHandle } from '../moveHandles';
import type { Board } from '../roleView';
import { createHarmTag, type Scene } from '../scene';
import { type AccessPlaces, arrangeAccess, POD_WIDTH } from './accessGeometry';
import { findCorrectResult, layoutRules, listRules, PLAYED_GATES } from './accessRules';
import { apiServerLevelTexts } from './apiServerTexts';

export type AccessScene = Scene<AccessBoard | AdmissionBoard, AccessPicture>;

const FIRST_ERROR_CODE = 400;
/** Where a request can stand, by the number of gates that it has passed. */
const STOPS = {
  sender: -1,
  authentication: GATES.indexOf('authentication'),
  authorization: GATES.indexOf('authorization'),
  admission: GATES.indexOf('admission'),
  etcd: TRACK_END,
};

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
  const places = arrangeAccess(canvas);
  const journey = findJourney(scene);
  const traveler = journey ? toTraveler(scene, journey) : undefined;
  const { roads, gates, requests } = layoutGates({
    lang,
    geometry: places.geometry,
    travelers: [traveler],
    // A gate's question gives way to the correct result once the request is answered.
    getStatus(gate) {
      if (!PLAYED_GATES.includes(gate)) return canvas.isNarrow ? undefined : '';
      const result = findCorrectResult(gate, journey?.answer, texts);
      return result?.text ?? gatesTexts[lang].questions[gate];
    },
    layoutWords: (gate, _, room) =>
      journey
        ? layoutRules(gate, listRules(gate, journey.request, texts), room, canvas.isNarrow)
        : [],
  });
  const you = { id: 'you', name: texts.you, label: texts.youSeeLabel, tone: 'apiserver' } as const;
  const marks = [
    createOpenedFrameMark(you, places.frame),
    ...PLAYED_GATES.flatMap((gate) => layoutZone(scene, places, gate, journey)),
    ...roads,
    ...gates,
    withMoveTo(scene, STOPS.etcd, createStore(lang, traveler?.passage, places.store)),
    ...layoutStoredPods(scene, places),
    ...requests,
    ...(journey ? layoutSender(scene, places, journey) : []),
    ...layoutMoves(scene, places),
  ];
  return { marks, ...(scene.turn && traveler && { draggedKey: traveler.sheet.id }) };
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

function toTraveler({ lang }: AccessScene, { request, stop, number, answer }: Journey): Traveler {
  const { token, action, name, isPrivileged } = request;
  const refusal = answer && !isServed(answer) ? String(answer.code) : '';
  const isRead = action.startsWith('get');
  const lines = [
    action,
    isPrivileged === undefined ? name : `privileged: ${isPrivileged}`,
    apiServerLevelTexts[lang].token(token),
  ];
  return {
    passage: { passed: stop, from: stop, refusal, isRead, isRefusedElsewhere: false },
    progress: 1,
    sheet: {
      id: `request/${number}`,
      label: `${action} ${name}. Authorization: Bearer ${token}`,
      lines,
      tone: refusal === '' ? 'apiserver' : 'fail',
    },
  };
}

/** A gate's background takes a dropped request, and is red if the student went against its rules. */
function layoutZone(
  scene: AccessScene,
  { zones }: AccessPlaces,
  gate: Gate,
  journey: Journey | null,
): Mark[] {
  const texts = apiServerLevelTexts[scene.lang];
  const stop = GATES.indexOf(gate);
  const zone = zones[stop];
  if (zone === undefined || journey === null) return [];
  const rules = listRules(gate, journey.request, texts).map((rule) => rule.join(': '));
  const label = [API_STAGE_NAMES[scene.lang][gate], ...rules].join('. ');
  if (findCorrectResult(gate, journey.answer, texts)?.isMishandled)
    return [
      createBoxMark({ id: `harm/gate/${gate}`, label, variant: 'tinted', tone: 'fail' }, zone),
    ];
  const item = { id: `zone/${gate}`, label };
  const background = createKitMark('frame', item, 'apiserver', zone, { body: { radius: 6 } });
  return [withMoveTo(scene, stop, background)];
}

function withMoveTo({ turn }: AccessScene, stop: number, mark: Mark): Mark {
  const option = turn?.options.find((move) => getDestination(move, turn.known) === stop);
  return option === undefined ? mark : asMoveTarget(mark, option);
}

function layoutStoredPods({ picture }: AccessScene, places: AccessPlaces): Mark[] {
  return picture.requests
    .filter((request) => request.isPrivileged !== undefined && isServed(request))
    .map((pod, i) => {
      const { name } = pod;
      const item = {
        id: `pod/${name}`,
        workload: name,
        suffix: '',
        label: `Pod ${name}`,
        tone: getWorkloadTone(name),
      };
      const state = isMishandled(pod) ? 'failing' : 'pending';
      return createPodMark({ ...item, state }, places.getPodCorner(i), { width: POD_WIDTH });
    });
}

/** The sender has no name until the request is answered. */
function layoutSender(
  { canvas, lang }: AccessScene,
  places: AccessPlaces,
  { answer, stop, number }: Journey,
): Mark[] {
  const texts = apiServerLevelTexts[lang];
  const { sender: at, geometry } = places;
  const isWrong = answer !== undefined && isMishandled(answer);
  const name = answer ? answer.user || texts.stranger : texts.visitor(number);
  const marks = [
    createPersonMark({ id: `sender/${number}`, label: name }, isWrong ? 'fail' : 'ink', at),
    createLabelMark(
      { id: `name/${name}`, text: name, style: canvas.isNarrow ? 'strong' : 'middle strong' },
      canvas.isNarrow ? { x: at.x + 14, y: at.y } : { x: at.x, y: at.y + 24 },
      13,
    ),
  ];
  if (answer === undefined) return marks;
  const label = texts.results(answer.code);
  const response = isServed(answer)
    ? ({ kind: 'response', text: answer.secret ? `“${answer.secret}”` : label } as const)
    : ({ kind: 'rejected', text: String(answer.code) } as const);
  const stops = geometry.tracks[0]?.stops ?? [];
  const origin = stops[stop + 1] ?? stops.at(-1) ?? at;
  const message = { ...response, id: `response/${number}`, label, tone: 'apiserver' } as const;
  return [
    ...marks,
    { ...createMessageMark(message, { ...places.response, direction: { x: -1, y: 0 } }), origin },
    ...(isWrong ? [createHarmTag('sender', texts.harms[classifyHarm(answer)], places.harm)] : []),
  ];
}

function classifyHarm(answer: AnsweredRequest): 'leak' | 'takeover' | 'wrongGate' | 'lockedOut' {
  if (isServed(answer)) return answer.isPrivileged ? 'takeover' : 'leak';
  return answer.isAllowed ? 'lockedOut' : 'wrongGate';
}

function layoutMoves({ turn, canvas, lang }: AccessScene, { handles }: AccessPlaces): Mark[] {
  if (turn === null) return [];
  const texts = apiServerLevelTexts[lang];
  return turn.options.flatMap((option) => {
    const destination = getDestination(option, turn.known);
    const center = handles[Math.min(destination, GATES.length)];
    const isStop = option !== 'pass' && option !== 'admit';
    const stopText = canvas.isNarrow ? texts.stop : texts.stopHere;
    const passText = destination === STOPS.etcd ? texts.letIn : texts.passOn;
    const look = isStop
      ? ({ icon: 'cross', text: stopText } as const)
      : ({ icon: 'check', text: passText } as const);
    return center ? createMoveHandle(turn, { ...look, option }, center) : [];
  });
}
