/** Draws the latest call to the cloud provider about one kind of resource, and its response. */

import { SECOND } from '../../sim/base/kernel/time';
import type { FlightView } from '../../sim/base/network/types';
import type {
  CallExchange,
  ResourceBand,
} from '../../sim/cluster/inspection/cloud-controller-manager/queries';
import {
  type CloudCallName,
  getCallResourceType,
} from '../../sim/control-plane/cloud-controller-manager/types';
import type { Area } from '../../viz/geometry';
import { clamp } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import { createArrowMark, createLinkMark } from '../../viz/kit/link';
import { createMessageMark, measureMessage } from '../../viz/kit/message';
import type { Mark } from '../../viz/marks';
import { measureText } from '../../viz/text';
import type { CloudTexts } from './cloudTexts';

export interface CallInput {
  readonly at: number;
  /** In-flight messages that a lesson follows. */
  readonly inFlightMessages: readonly FlightView[];
  readonly show: ReadonlySet<string>;
  readonly labels: CloudTexts;
  /** A narrow line has no room for its arrow. */
  readonly isNarrow: boolean;
}

interface CallState {
  readonly call: CloudCallName;
  /** A node, a Service or a volume. '' if the call lists all resources of a type. */
  readonly subject: string;
  /** The provider's summary of its response, or its error. '' before it has responded. */
  readonly result: string;
  /** How far the request and the response have traveled, each from 0 to 1. */
  readonly requestProgress: number;
  readonly responseProgress: number;
  /** The call was rejected or lost. */
  readonly isFailure: boolean;
  /** Microseconds since the response, or else since the request. */
  readonly age: number;
}

/** The horizontal line on which a call travels. */
interface CallLine {
  readonly id: string;
  readonly track: Area;
  readonly y: number;
  /** The part of the track between `start` and `end` holds the texts. */
  readonly start: number;
  readonly end: number;
  readonly margin: number;
}

const TONE = 'cloud-controller-manager';
const FONT_SIZE = 12;
/** For this long after its response, a call keeps its message shape. Then it becomes plain text. */
const FRESH_MICROS = 4 * SECOND;
/**
 * A call's label includes its subject only if the label fits in this fraction of the track's width.
 */
const MAX_NAME_SHARE = 0.45;
/** On a narrow canvas, all results line up at this share of the width. */
const NARROW_RESULT_SHARE = 0.53;
/** What follows an error's name, such as `: quota exceeded` or ` (403)`. */
const ERROR_DETAILS = / ?[:(].*/;
const HTTP_OK = 200;
/** On a wide canvas, this much of the arrow shows at each end of the track. */
const WIDE_MARGIN = 20;
/** Between the call's name and its result. */
const RESULT_GAP = { afterMessage: 14, afterLabel: 8 };
/** Between the arrow and the texts that interrupt it. */
const ARROW_GAP = { beforeTexts: 4, afterTexts: 5 };

/** Returns the latest call about any resource of one type. One in flight takes precedence. */
export function findCall(
  { inFlightMessages, at }: CallInput,
  band: ResourceBand,
): CallState | null {
  const inFlight = inFlightMessages
    .flatMap((message) => toInFlightCall(message, at) ?? [])
    .find(({ call }) => getCallResourceType(call) === band.resourceType);
  return inFlight ?? (band.last && toPastCall(band.last, at));
}

/** Returns null for a message that is not between a controller and the provider. */
function toInFlightCall(message: FlightView, now: number): CallState | null {
  const { type, cloudCall, reject, sentAt, dueAt } = message;
  if (cloudCall === undefined) return null;
  const progress = clamp((now - sentAt) / Math.max(1, dueAt - sentAt), 0, 1);
  const isRequest = type === 'CloudCall';
  const responseProgress = isRequest ? 0 : progress;
  return {
    ...cloudCall,
    call: cloudCall.call as CloudCallName,
    requestProgress: isRequest ? progress : 1,
    responseProgress,
    isFailure: reject && responseProgress > 0,
    age: 0,
  };
}

function toPastCall(exchange: CallExchange, now: number): CallState {
  const { call, about: subject, answer: response, isLost } = exchange;
  const isRejected = response !== null && response.code !== HTTP_OK;
  return {
    call,
    subject,
    result: response?.said ?? '',
    requestProgress: 1,
    responseProgress: response ? 1 : 0,
    isFailure: isLost || isRejected,
    age: now - (response?.at ?? exchange.at),
  };
}

/**
 * Returns alternative texts for a call's outcome, longest first, so that one can be chosen to fit.
 */
export function describeCall(state: CallState, labels: CloudTexts): string[] {
  const { call, result, responseProgress, isFailure, age } = state;
  if (responseProgress === 0) {
    const [lost] = labels.lost;
    const [waiting] = labels.waiting(Math.floor(age / SECOND));
    return isFailure ? [lost] : [waiting, '…'];
  }
  const error = labels.errors[result] ?? result;
  if (isFailure) return [error, error.replace(ERROR_DETAILS, '')];
  const meaning = labels.resultDescriptions[`${call} ${result}`];
  if (!meaning) return [result];
  return [result === 'ok' ? meaning : `${result}: ${meaning}`, result];
}

export function layoutCall(input: CallInput, band: ResourceBand, track: Area): Mark[] {
  const state = findCall(input, band);
  if (state === null) return [];
  const margin = input.isNarrow ? 0 : WIDE_MARGIN;
  const line: CallLine = {
    id: `call ${band.resourceType}`,
    track,
    y: track.y + track.height / 2,
    start: track.x + margin,
    end: track.x + track.width - margin,
    margin,
  };
  const marks = layoutExchange(input, state, line);
  return input.isNarrow ? marks : [...layoutArrow(state, line, marks), ...marks];
}

function isDrawnAsMessage({ responseProgress, age }: CallState): boolean {
  return responseProgress < 1 || age < FRESH_MICROS;
}

/** Draws the call's name and its result. The layer `calls` adds how long ago it was answered. */
function layoutExchange(
  input: CallInput,
  state: CallState,
  { id, track, y, start, end, margin }: CallLine,
): Mark[] {
  const { labels, show, isNarrow } = input;
  const { call, subject, requestProgress, responseProgress, age } = state;
  const hasResponse = responseProgress > 0;

  const wordings = describeCall(state, labels);
  const fullName = `${call} ${shortenName(subject)}`.trim();
  const isTooLong = measureText(fullName, FONT_SIZE) > MAX_NAME_SHARE * track.width;
  const name = isTooLong ? call : fullName;
  const showsAge = responseProgress === 1 && show.has('calls');
  const ageText = showsAge ? labels.ago(Math.floor(age / SECOND)) : '';
  const label = `${fullName}: ${wordings[0]}. ${labels.calls[call]} ${ageText}`;

  const isMessage = isDrawnAsMessage(state);
  const message = { id, label, text: name, kind: 'request', tone: TONE } as const;
  const nameWidth = isMessage ? measureMessage(message).width : measureText(name, FONT_SIZE);
  const afterName =
    start + nameWidth + (isMessage ? RESULT_GAP.afterMessage : RESULT_GAP.afterLabel);
  const resultX = Math.max(afterName, isNarrow ? NARROW_RESULT_SHARE * end : 0);
  const resultSpace = end - resultX;
  const style = getResultStyle(state, isMessage);
  const fitting = wordings.find((text) => measureText(text, FONT_SIZE, style) <= resultSpace);
  const resultMark = createLabelMark(
    { id: `answer ${id}`, label, text: fitting ?? wordings.at(-1) ?? '', style },
    { x: resultX, y },
    FONT_SIZE,
    resultSpace,
  );

  // The request slides in from the controller. The response slides back from the provider.
  const offset = hasResponse
    ? (1 - responseProgress) * (resultSpace - resultMark.width)
    : (requestProgress - 1) * margin;
  const position = { x: start + offset + nameWidth / 2, y, direction: { x: 1, y: 0 } };
  const nameMark = isMessage
    ? createMessageMark(message, position)
    : createLabelMark({ id: `past ${id}`, entity: id, label, text: name }, { x: start, y });
  return requestProgress === 1 ? [nameMark, { ...resultMark, x: resultX + offset }] : [nameMark];
}

function getResultStyle({ isFailure, responseProgress }: CallState, isMessage: boolean): string {
  if (isFailure) return 'strong no';
  return isMessage && responseProgress > 0 ? 'strong tone' : 'quiet';
}

/** Draws the arrow, with a gap for `texts`. It is dashed unless the latest call succeeded. */
function layoutArrow(
  state: CallState,
  { id, track, y, start }: CallLine,
  texts: readonly Mark[],
): Mark[] {
  const afterTexts = Math.max(
    start,
    ...texts.map(({ x, width }) => x + width + ARROW_GAP.afterTexts),
  );
  const toRoute = (...xs: number[]) => xs.map((x) => ({ x, y }));
  return [
    createLinkMark({ id: `from ${id}`, route: toRoute(track.x, start - ARROW_GAP.beforeTexts) }),
    createArrowMark({
      id: `to ${id} ${afterTexts}`,
      route: toRoute(afterTexts, track.x + track.width - 1),
      isDashed: state.responseProgress === 0 || state.isFailure,
      tone: isDrawnAsMessage(state) ? TONE : 'muted',
    }),
  ];
}

/** A provisioner names a volume after its claim's UID, of which a few digits are enough. */
function shortenName(name: string): string {
  return name.replace(/^default\//, '').replace(/^(pvc-[\da-f]{4})[-\da-f]{32}$/, '$1…');
}
