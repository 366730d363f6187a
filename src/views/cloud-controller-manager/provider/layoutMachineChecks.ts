/**
 * Lays out how cloud-controller-manager learns what became of a machine: the heartbeats that stop,
 * the wait until the Node is `NotReady`, and then its questions to the provider.
 */

import { SECOND } from '../../../sim/base/kernel/time';
import type {
  CloudView,
  MachineTimeline,
} from '../../../sim/cluster/inspection/cloud-controller-manager/queries';
import type { NodeStrip } from '../../../sim/cluster/inspection/controller-manager/heartbeatsView';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import {
  createPointsMark,
  createTimeAxis,
  createTimeScale,
  DURATION_HEIGHT,
  layoutDuration,
  TIME_AXIS_HEIGHT,
} from '../../../viz/kit/lanes';
import { createMessageMark, type MessageItem } from '../../../viz/kit/message';
import type { Mark } from '../../../viz/marks';
import type { SheetInput } from '../../../viz/SheetFigure';
import { placeRow, placeStack, splitStack } from '../../../viz/stack';
import { truncateText } from '../../../viz/text';
import { getBarStyle, layoutInterval, type StripContext } from '../../kubelet/heartbeatsLanes';
import { texts as heartbeatsTexts } from '../../kubelet/heartbeatsTexts';
import { findCall } from '../cloudCalls';
import { cloudTexts } from '../cloudTexts';
import { nodeObjectTexts } from './nodeObjectTexts';

interface ChecksInput extends SheetInput {
  readonly view: CloudView;
}

const TONE = 'cloud-controller-manager';
/** The axis grows by this many seconds at a time, so that its scale rarely changes. */
const AXIS_STEP = 120;
const HEIGHTS = { title: 18, lane: 22, message: 22 };
const GAP = { min: 6, max: 24 };
/** Leaves room for a message's point. */
const MESSAGE_GAP = 12;

/** Two lanes on one time axis, and under them the latest question with its answer. */
export function layoutMachineTimeline(
  input: ChecksInput,
  { heartbeats, checks }: MachineTimeline,
  bounds: Area,
): Mark[] {
  const { instant, show, lang, isNarrow } = input;
  const [node] = heartbeats.zones.flatMap(({ nodes }) => nodes);
  if (node === undefined) return [];
  const [texts, labels] = [nodeObjectTexts[lang], heartbeatsTexts[lang]];
  const [now, from] = [instant.at / SECOND, heartbeats.since];
  const to = from + AXIS_STEP * Math.max(1, Math.ceil((now - from) / AXIS_STEP));
  const right = bounds.x + bounds.width;
  const scale = createTimeScale({ from, to, second: 1 }, bounds.x, right);
  const strip = { view: heartbeats, show, labels, now, width: right, scale, podNames: new Map() };
  const [axis, , beatsTitle, silence, beatsLane, , checksTitle, checksLane, , exchange] =
    splitStack(bounds, [
      TIME_AXIS_HEIGHT * BASE_FONT_SIZE,
      GAP,
      HEIGHTS.title,
      DURATION_HEIGHT * BASE_FONT_SIZE,
      HEIGHTS.lane,
      GAP,
      HEIGHTS.title,
      HEIGHTS.lane,
      GAP.min,
      isNarrow ? 2 * HEIGHTS.message + MESSAGE_GAP : HEIGHTS.message,
    ]);
  const createTitle = (text: string, label: string, row: Area) =>
    createLabelMark({ id: text, text, label, style: 'strong' }, { x: row.x, y: getCenter(row).y });
  const createChecks = (id: string, tone: typeof TONE | 'fail', shown: typeof checks) => {
    const times = shown.map(({ at }) => at / SECOND).filter((time) => time >= from);
    const points = { id, tone, times, label: texts.checksExplanation, until: now };
    return createPointsMark(points, scale, checksLane);
  };
  const failed = checks.filter(({ isFailure }) => isFailure);
  const answered = checks.filter(({ isFailure }) => !isFailure);
  const messages = describeLatestCheck(input, node.name, bounds.width).map((message) =>
    placeMessage(message, exchange, { x: message.kind === 'request' ? 1 : -1, y: 0 }),
  );
  return [
    createTimeAxis({ id: 'axis', label: labels.axis, units: labels.timeUnits }, scale, axis.y),
    createTitle(texts.heartbeats, labels.heartbeatsHint, beatsTitle),
    ...(isSilent(input, node.name) ? layoutSilence(strip, node, silence) : []),
    ...layoutHeartbeats(strip, node, beatsLane),
    createTitle(texts.checks, texts.checksExplanation, checksTitle),
    createChecks('checks', TONE, answered),
    ...(failed.length > 0 ? [createChecks('failed checks', 'fail', failed)] : []),
    ...layoutSkippedCheck(input, node.name, { ...exchange, height: HEIGHTS.message }),
    ...(isNarrow
      ? placeStack(exchange, messages, { gap: MESSAGE_GAP / 2, align: 'center' })
      : placeRow(exchange, messages, { gap: 2 * MESSAGE_GAP })),
  ];
}

/** For a picture without room for the lanes: the answer about a machine, or else the question. */
export function layoutLatestCheck(input: ChecksInput, name: string, bounds: Area): Mark[] {
  const { y } = getCenter(bounds);
  const row = { ...bounds, y: y - HEIGHTS.message / 2, height: HEIGHTS.message };
  const messages = describeLatestCheck(input, name, bounds.width + MESSAGE_GAP).slice(-1);
  return [
    ...layoutSkippedCheck(input, name, row),
    ...messages.map((message) =>
      placeMessage(message, row, { x: 0, y: message.kind === 'request' ? -1 : 1 }),
    ),
  ];
}

function placeMessage(message: MessageItem, row: Area, direction: Point): Mark {
  return createMessageMark(message, { ...getCenter(row), direction });
}

function isSilent({ view }: ChecksInput, name: string): boolean {
  return view.registrations[name]?.kubelet !== 'running';
}

function isNodeReady({ instant }: ChecksInput, name: string): boolean {
  const node = instant.objects.get(`node/${name}`);
  return node?.kind === 'node' && node.isReady;
}

function layoutSilence({ labels, now, scale }: StripContext, node: NodeStrip, row: Area): Mark[] {
  const lastBeat = node.silentSince ?? node.beats.at(-1);
  if (lastBeat === undefined) return [];
  const text = labels.silentFor(labels.seconds(Math.floor(now - lastBeat)));
  const item = { id: 'clock', text, label: labels.silenceTimerHint(node.name) };
  return layoutDuration(item, scale, [lastBeat, now], row.y);
}

/** The same lane as a node has in the figure `heartbeats`. */
function layoutHeartbeats(strip: StripContext, node: NodeStrip, lane: Area): Mark[] {
  const { labels, now, scale } = strip;
  const beats = { id: 'beats', label: labels.heartbeatsHint, times: node.beats, until: now };
  return [
    createPointsMark({ ...beats, tone: 'kubelet' }, scale, lane),
    ...node.intervals.flatMap((interval) =>
      layoutInterval(strip, lane, node.name, interval, getBarStyle(strip, interval)),
    ),
  ];
}

/** Says why the manager does not ask about a machine whose kubelet has gone silent. */
function layoutSkippedCheck(input: ChecksInput, name: string, box: Area): Mark[] {
  if (!isSilent(input, name) || !isNodeReady(input, name)) return [];
  const text = nodeObjectTexts[input.lang].notAsked;
  const label = cloudTexts[input.lang].calls.InstanceExists;
  const item = { id: `no check of ${name}`, text, label };
  return [createBoxMark({ ...item, variant: 'plain', tone: TONE }, box)];
}

/** The manager's latest question about a machine, followed by the answer once there is one. */
function describeLatestCheck(input: ChecksInput, name: string, maxWidth: number): MessageItem[] {
  const { view, instant, lang } = input;
  const [texts, labels] = [nodeObjectTexts[lang], cloudTexts[lang]];
  const band = view.bands.find(({ resourceType }) => resourceType === 'machines');
  const inFlightMessages = [...instant.objects.values()].filter((item) => item.kind === 'flight');
  const state = band && findCall({ ...input, at: instant.at, inFlightMessages, labels }, band);
  if (state?.subject !== name || state.call === 'InstanceMetadata' || isNodeReady(input, name))
    return [];
  const { call, result, isFailure, responseProgress } = state;
  const label = `${call}: ${labels.calls[call]}`;
  const text = call === 'InstanceExists' ? texts.exists : texts.isOff;
  const question = { id: 'question', label, text, kind: 'request', tone: TONE } as const;
  if (responseProgress === 0) return [question];
  const isMissing = call === 'InstanceExists' && result === 'false';
  const words = labels.resultDescriptions[`${call} ${result}`] ?? labels.errors[result] ?? result;
  const answer = {
    id: 'answer',
    label,
    text: truncateText(words, BASE_FONT_SIZE, maxWidth - 2 * MESSAGE_GAP, 'strong'),
    kind: 'response',
    tone: isFailure || isMissing ? 'fail' : TONE,
  } as const;
  return [question, answer];
}
