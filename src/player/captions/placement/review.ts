/**
 * Chooses the pod placement diagram's caption when nothing has happened for a moment: keep waiting
 * for a pod or the scheduler, count down to a timeout, or show the final summary.
 */

import type { LocalizedText } from '../../../i18n/text';
import { SECOND } from '../../../sim/kernel/time';
import { isLeading } from '../../../sim/kube/client/leaderElection';
import { isReady } from '../../../sim/kube/conditions';
import { getSchedulerStates } from '../../../sim/scheduler/review';
import { findLeaseWait, findRestartWait } from '../cluster/controlPlane';
import { findNodeWait, findReturningNode } from '../cluster/nodeFailures';
import { getName } from '../cluster/parts';
import {
  countReadyPods,
  getParts,
  getPodId,
  isAvailable,
  isOnWorkingNode,
  readStatus,
  type Status,
} from '../cluster/status';
import type { WaitLine } from '../cluster/story';
import { summarize } from '../cluster/summary';
import { describeRunning } from './attemptSentences';
import { type Moment, QUIET_MICROS, tell } from './tell';
import { localize } from './texts';
import type { PlacementStory } from './types';

/** A wait without a timer is given up after this time, which outlasts a pod's grace period. */
const MAX_UNTIMED_WAIT_MICROS = 40 * SECOND;
const MAX_STORY_MICROS = 900 * SECOND;
/** A wait that has lasted this long goes on at `FAST_SPEED`. */
const SHORT_WAIT_MICROS = 3 * SECOND;
const FAST_SPEED = 8;
/**
 * Real seconds per countdown. The one to NotReady is longer, so that the user can add a pod and see
 * it bound to the unreachable node.
 */
const COUNTDOWN_SCREEN_SECONDS = { notReady: 7, other: 3 };

/** Returns the updated state, or null after the final summary. */
export function review(before: PlacementStory, moment: Moment): PlacementStory | null {
  const { event, history } = moment;
  const status = readStatus(history, event);
  const story = before.isTouchUnread ? tell(before, moment, { kind: 'effect' }) : before;
  const canChange = status.outage === null && event.at - story.touchedAt < MAX_STORY_MICROS;
  const mayKeepWaiting = canChange && event.at - story.toldAt < MAX_UNTIMED_WAIT_MICROS;
  const recovery = canChange ? (findLeaseWait(status) ?? findRestartWait(status)) : null;
  if (recovery?.countdown) return { ...countDown(story, moment, recovery), result: story.result };
  if (mayKeepWaiting && isSettling(story, status)) return keepWaiting(story, moment);

  const started = describeStart(story, status);
  const settled = { ...story, addedPod: null, awaits: null, result: started ?? story.result };
  const awaited = canChange ? findNodeWait(status) : null;
  if (awaited?.countdown || (awaited && mayKeepWaiting)) {
    if (started) return tell(settled, moment, { kind: 'started', sentence: started });
    if (!awaited.countdown) return keepWaiting(settled, moment);
    return countDown(settled, moment, rewordWait(awaited, status));
  }
  const sentence = describeFinalState(settled, status);
  tell(settled, moment, {
    kind: 'rest',
    ...(sentence && { sentence }),
    holdSeconds: 0,
    speed: 'rest',
  });
  return null;
}

/** Whether a pod starts or stops, a node returns, or the scheduler has work or restarts. */
function isSettling(story: PlacementStory, status: Status): boolean {
  const changing = [...status.pods.filter((pod) => !isReady(pod)), ...status.terminatingPods];
  if (changing.some((pod) => isOnWorkingNode(status, pod))) return true;
  if (findReturningNode(status) !== null) return true;
  const leaders = getSchedulerStates(status.world).filter(
    (state) => state.status === 'running' && isLeading(state) && state.schedulingSince !== null,
  );
  if (leaders.length === 0) return story.restartsScheduler || isAvailable(status, 'scheduler');
  return leaders.some(
    ({ cycle, bindings, queue }) =>
      cycle !== null ||
      bindings.size > 0 ||
      [...queue.pods.values()].some(({ subQueue }) => subQueue !== 'unschedulablePods'),
  );
}

function keepWaiting(story: PlacementStory, moment: Moment): PlacementStory {
  const { at } = moment.event;
  if (at - story.toldAt < SHORT_WAIT_MICROS) return { ...story, reviewAt: at + QUIET_MICROS };
  const kind = 'wait';
  if (story.wait?.kind !== kind) tell(story, moment, { kind, holdSeconds: 0, speed: FAST_SPEED });
  return { ...story, wait: { kind, until: at }, reviewAt: at + SECOND };
}

function areAllOff(status: Status): boolean {
  return getParts(status, 'node').every(({ isOn }) => !isOn);
}

/** Says what the wait for a node means for placement. */
function rewordWait(awaited: WaitLine, status: Status): WaitLine {
  if (areAllOff(status)) return { ...awaited, sentence: localize((texts) => texts.allOff) };
  if (awaited.kind !== 'awaitNotReady') return awaited;
  const node = getName(awaited.subjects[0] ?? '');
  return { ...awaited, sentence: localize((texts) => texts.unnoticed(node)) };
}

function countDown(story: PlacementStory, moment: Moment, awaited: WaitLine): PlacementStory {
  const { kind, countdown, sentence } = awaited;
  const { at } = moment.event;
  const until = Math.max(at, countdown?.until ?? 0);
  const waiting = { wait: { kind, until }, toldAt: until, reviewAt: until + QUIET_MICROS };
  if (countdown === undefined || until - at < SHORT_WAIT_MICROS) {
    tell(story, moment, { kind: 'wait', holdSeconds: 0, speed: FAST_SPEED });
    return { ...story, ...waiting };
  }
  const seconds = COUNTDOWN_SCREEN_SECONDS[kind === 'awaitNotReady' ? 'notReady' : 'other'];
  const speed = Math.max(2, (until - at) / SECOND / seconds);
  const line = { kind, countdown, speed, ...(sentence && { sentence }) };
  return {
    ...tell({ ...story, result: null, attemptsTold: 0, hasUntoldPods: false }, moment, line),
    ...waiting,
  };
}

/** Says what has become of the pod that was bound. */
function describeStart({ attempt, awaits }: PlacementStory, status: Status): LocalizedText | null {
  const pod = status.pods.find((item) => getPodId(item) === attempt?.podId);
  if (awaits !== 'start' || attempt === null || pod === undefined) return null;
  if (isReady(pod)) return localize((texts) => describeRunning(attempt, texts));
  if (isOnWorkingNode(status, pod)) return null;
  return localize((texts) => texts.cannotStart(attempt.podName, attempt.node));
}

function describeFinalState(
  { result, hasUntoldPods, attempt }: PlacementStory,
  status: Status,
): LocalizedText | undefined {
  const nodes = getParts(status, 'node');
  if (status.outage !== null || !isAvailable(status, 'scheduler') || nodes.length === 0)
    return summarize(status, null).sentence;
  if (areAllOff(status)) return localize((texts) => texts.allOff);
  if (result !== null && (!hasUntoldPods || attempt?.node === '')) return result;
  const stuckOn = status.terminatingPods.find((pod) => !isOnWorkingNode(status, pod))?.spec
    .nodeName;
  if (stuckOn) return localize((texts) => texts.stuck(stuckOn));
  const pending = status.pods.filter((pod) => pod.status.phase === 'Pending');
  return localize((texts) => texts.summary(countReadyPods(status), pending.length));
}
