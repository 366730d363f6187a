/**
 * Adds a caption for each phase of a scheduling attempt: queue, filter, score or preempt, and bind.
 * An attempt takes about a millisecond, so the captions before binding are all added at its end.
 */

import { formatPodName, shortenPodNames } from '../../../explain/podNames';
import type { Note } from '../../../sim/kernel/types';
import { type AttemptVerdicts, getVerdictsAtEvent } from '../../../sim/scheduler/verdicts';
import { listLostNodes } from '../cluster/nodeFailures';
import { readStatus } from '../cluster/status';
import {
  describeFilter,
  describePending,
  describeScore,
  listRefused,
  wasScored,
} from './attemptSentences';
import { type Moment, tell } from './tell';
import { localize } from './texts';
import type { PlacementStory } from './types';

/** Further pods, such as those of a large Deployment, are scheduled without captions. */
const MAX_ATTEMPTS_TOLD = 2;
/** How long to show a phase with a result on each node, which takes extra time to read. */
const VERDICT_SECONDS = 2.8;

/** Reads a `scheduled` or `unschedulable` note. */
export function readAttemptEnd(story: PlacementStory, moment: Moment, note: Note): PlacementStory {
  const podId = `pod/${note.data.pod}`;
  const isAdded = podId === story.addedPod;
  const isPreemptor = story.awaits === 'retry' && podId === story.attempt?.podId;
  const isBusy = story.addedPod !== null || story.awaits !== null;
  const hasTurn = isAdded || isPreemptor || (!isBusy && story.attemptsTold < MAX_ATTEMPTS_TOLD);
  if (!hasTurn) return note.reason === 'scheduled' ? { ...story, hasUntoldPods: true } : story;
  const verdicts = getVerdictsAtEvent(moment.history, moment.event.id);
  if (verdicts === null || isRoutineRetry(story, verdicts)) return story;

  const { isRetry } = verdicts;
  const podName = formatPodName(verdicts.podName, shortenPodNames([verdicts.podName]));
  const attempt = { ...verdicts, podName };
  const sentence = localize((texts) => (isRetry ? texts.retried : texts.queued)(podName));
  const begun = {
    ...story,
    attempt,
    addedPod: null,
    result: null,
    attemptsTold: story.attemptsTold + 1,
  };
  const queued = tell(begun, moment, {
    kind: 'queue',
    ...(isAdded && story.isTouchUnread ? { details: { isAdded } } : { sentence }),
  });
  const filtered = tell(queued, moment, {
    kind: 'filter',
    sentence: localize((texts) => describeFilter(attempt, texts)),
    holdSeconds: VERDICT_SECONDS,
  });
  return tellChoice(filtered, moment, attempt);
}

/** Whether to skip a failed retry. It gets captions only right after an action that might help. */
function isRoutineRetry(story: PlacementStory, attempt: AttemptVerdicts): boolean {
  const hasFailedAgain = attempt.isRetry && attempt.node === '' && attempt.preemption === null;
  return hasFailedAgain && (attempt.isOversized || story.attemptsTold > 0 || story.wait !== null);
}

function tellChoice(
  story: PlacementStory,
  moment: Moment,
  attempt: AttemptVerdicts,
): PlacementStory {
  const { podName, preemption } = attempt;
  if (preemption !== null)
    return tell({ ...story, awaits: 'retry' }, moment, {
      kind: 'preempt',
      sentence: localize((texts) => texts.preempts(podName, preemption.victims, preemption.node)),
      holdSeconds: VERDICT_SECONDS,
      outcomes: ['podPreempted'],
    });
  if (attempt.node === '') {
    const sentence = localize((texts) => describePending(attempt, texts));
    const line = { kind: 'unschedulable', sentence, outcomes: listOutcomes('podPending', attempt) };
    return tell({ ...story, awaits: null, result: sentence }, moment, line);
  }
  if (!wasScored(attempt)) return { ...story, awaits: 'binding' };
  return tell({ ...story, awaits: 'binding' }, moment, {
    kind: 'score',
    sentence: localize((texts) => describeScore(attempt, texts)),
    holdSeconds: VERDICT_SECONDS,
  });
}

/** Reads a `bound` note, at which etcd already has the pod's node. */
export function readBinding(story: PlacementStory, moment: Moment, note: Note): PlacementStory {
  const { attempt, addedPod: arrivingPod } = story;
  // The user has added another pod, which takes over the captions. Still record this placement.
  if (arrivingPod !== null) {
    const details = { arrivingPod };
    moment.add({ kind: 'effect', details, outcomes: ['podPlaced'], holdSeconds: 0, speed: 1 });
  }
  if (story.awaits !== 'binding' || attempt?.podId !== `pod/${note.data.pod}`) return story;
  const { podName, node } = attempt;
  const lostNodes = listLostNodes(readStatus(moment.history, moment.event));
  const isLost = lostNodes.some(({ name }) => name === node);
  return tell({ ...story, awaits: 'start' }, moment, {
    kind: 'bind',
    sentence: localize((texts) => (isLost ? texts.boundBlindly : texts.bound)(podName, node)),
    ...(isLost && { holdSeconds: VERDICT_SECONDS }),
    outcomes: listOutcomes('podPlaced', attempt),
  });
}

/** A taint has kept a pod off only if the pod is not too large for every node anyway. */
function listOutcomes(outcome: string, attempt: AttemptVerdicts): string[] {
  const isKeptOff = listRefused(attempt, 'taint').length > 0 && !attempt.isOversized;
  return isKeptOff ? [outcome, 'taintAvoided'] : [outcome];
}
