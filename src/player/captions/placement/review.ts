/**
 * Chooses the pod placement diagram's caption when nothing has happened for a moment: keep waiting
 * for a pod or the scheduler, count down to a timeout, or show the final summary.
 */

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
  type Status,
} from '../cluster/status';
import { summarize } from '../cluster/summary';
import type { Sentence } from '../sentences';
import type { Ending, Wait } from '../story';
import { SHORT_WAIT_MICROS } from '../teller';
import { describeRunning } from './attemptSentences';
import { getAttemptDetails, type PlacementMemory, type PlacementTeller } from './memory';
import { say } from './texts';

/** A wait without a timer is given up after this time, which outlasts a pod's grace period. */
const MAX_UNTIMED_WAIT_MICROS = 40 * SECOND;
const MAX_STORY_MICROS = 900 * SECOND;
export const QUIET_MICROS = 0.4 * SECOND;
/** The speed of a wait that has turned out not to be short. */
const FAST_SPEED = 8;
/**
 * Real seconds per countdown. The one to NotReady is longer, so that the user can add a pod and see
 * it bound to the unreachable node.
 */
const COUNTDOWN_SCREEN_SECONDS = { notReady: 7, other: 3 };

export function findWait(teller: PlacementTeller): Wait | null {
  const { status, story, now } = teller;
  // An added pod that the scheduler has not taken up must appear anyway.
  if (story.shown.details?.arrivingPod) teller.tell({ kind: 'effect', holdSeconds: 0 });
  const canChange = status.outage === null && now - story.touchedAt < MAX_STORY_MICROS;
  const mayKeepWaiting = canChange && getWaitedTime(teller) < MAX_UNTIMED_WAIT_MICROS;
  const recovery = canChange ? (findLeaseWait(status) ?? findRestartWait(status)) : null;
  if (recovery?.countdown) return countDown(teller, recovery, teller.memory.result);
  if (mayKeepWaiting && isSettling(teller.memory, status)) return keepWaiting(teller);

  const started = describeStart(teller.memory, status);
  teller.remember({ addedPod: null, awaits: null, result: started ?? teller.memory.result });
  const awaited = canChange ? findNodeWait(status) : null;
  if (awaited === null || !(awaited.countdown || mayKeepWaiting)) return null;
  if (started)
    teller.tell({ kind: 'started', sentence: started, details: getAttemptDetails(teller) });
  if (started || !awaited.countdown) return keepWaiting(teller);
  return countDown(teller, rewordWait(awaited, status), null);
}

export function conclude(teller: PlacementTeller): Ending {
  const { status, story, memory } = teller;
  const pod = status.pods.find((item) => getPodId(item) === memory.attempt?.podId);
  const hasPodMoved =
    memory.attempt !== null && (pod && (pod.spec.nodeName ?? '')) !== memory.attempt.node;
  if (story.phase === 'ended' && hasPodMoved) teller.remember({ attempt: null, result: null });
  return {
    kind: 'rest',
    sentence: describeFinalState(teller.memory, status),
    details: getAttemptDetails(teller),
  };
}

/** The time since the latest line, or since the end of a countdown after it. */
function getWaitedTime({ story, memory, now }: PlacementTeller): number {
  return now - Math.max(story.toldAt, story.isWaiting ? memory.dueAt : 0);
}

/** Whether a pod starts or stops, a node returns, or the scheduler has work or restarts. */
function isSettling(memory: PlacementMemory, status: Status): boolean {
  const changing = [...status.pods.filter((pod) => !isReady(pod)), ...status.terminatingPods];
  if (changing.some((pod) => isOnWorkingNode(status, pod))) return true;
  if (findReturningNode(status) !== null) return true;
  const leaders = getSchedulerStates(status.world).filter(
    (state) => state.status === 'running' && isLeading(state) && state.schedulingSince !== null,
  );
  if (leaders.length === 0) return memory.restartsScheduler || isAvailable(status, 'scheduler');
  return leaders.some(
    ({ cycle, bindings, queue }) =>
      cycle !== null ||
      bindings.size > 0 ||
      [...queue.pods.values()].some(({ subQueue }) => subQueue !== 'unschedulablePods'),
  );
}

function keepWaiting(teller: PlacementTeller): Wait {
  const { story, now } = teller;
  if (getWaitedTime(teller) < SHORT_WAIT_MICROS)
    return { ...story.shown, reviewAt: now + QUIET_MICROS };
  return {
    kind: 'wait',
    details: getAttemptDetails(teller),
    speed: FAST_SPEED,
    reviewAt: now + SECOND,
  };
}

function areAllOff(status: Status): boolean {
  return getParts(status, 'node').every(({ isOn }) => !isOn);
}

/** Says what the wait for a node means for placement. */
function rewordWait(awaited: Wait, status: Status): Wait {
  if (areAllOff(status)) return { ...awaited, sentence: say('allOff') };
  if (awaited.kind !== 'awaitNotReady') return awaited;
  const node = getName(awaited.subjects?.[0] ?? '');
  return { ...awaited, sentence: say('unnoticed', { node }) };
}

/** `result` is what remains to be said after a long countdown. */
function countDown(
  teller: PlacementTeller,
  { kind, countdown, sentence }: Wait,
  result: Sentence | null,
): Wait {
  const dueAt = Math.max(teller.now, countdown?.until ?? 0);
  teller.remember({ dueAt });
  if (dueAt - teller.now >= SHORT_WAIT_MICROS)
    teller.remember({ result, attemptsTold: 0, hasUntoldPods: false });
  return {
    kind,
    countdown,
    sentence,
    details: getAttemptDetails(teller),
    speed: FAST_SPEED,
    countdownSeconds: COUNTDOWN_SCREEN_SECONDS[kind === 'awaitNotReady' ? 'notReady' : 'other'],
    reviewAt: dueAt + QUIET_MICROS,
  };
}

/** Says what has become of the pod that was bound. */
function describeStart({ attempt, awaits }: PlacementMemory, status: Status): Sentence | null {
  const pod = status.pods.find((item) => getPodId(item) === attempt?.podId);
  if (awaits !== 'start' || attempt === null || pod === undefined) return null;
  if (isReady(pod)) return describeRunning(attempt);
  if (isOnWorkingNode(status, pod)) return null;
  return say('cannotStart', { pod: attempt.podName, node: attempt.node });
}

function describeFinalState(
  { result, hasUntoldPods, attempt }: PlacementMemory,
  status: Status,
): Sentence {
  const nodes = getParts(status, 'node');
  if (status.outage !== null || !isAvailable(status, 'scheduler') || nodes.length === 0)
    return summarize(status, null).sentence;
  if (areAllOff(status)) return say('allOff');
  if (result !== null && (!hasUntoldPods || attempt?.node === '')) return result;
  const stuckOn = status.terminatingPods.find((pod) => !isOnWorkingNode(status, pod))?.spec
    .nodeName;
  if (stuckOn) return say('stuck', { node: stuckOn });
  const pending = status.pods.filter((pod) => pod.status.phase === 'Pending');
  return say('summary', {
    count: countReadyPods(status),
    pending: say(pending.length === 0 ? 'nonePending' : 'somePending', { count: pending.length }),
  });
}
