/**
 * Adds a caption for each phase of a scheduling attempt: queue, filter, score or preempt, and bind.
 * An attempt takes about a millisecond, so the captions before binding are all added at its end.
 */

import { formatPodName, shortenPodNames } from '../../../explain/podNames';
import { type AttemptVerdicts, getVerdictsAtEvent } from '../../../sim/scheduler/verdicts';
import { listLostNodes } from '../cluster/nodeFailures';
import type { TypedNote } from '../notes';
import {
  describeFilter,
  describePending,
  describeScore,
  listRefused,
  wasScored,
} from './attemptSentences';
import { getAttemptDetails, type PlacementTeller } from './memory';
import { say } from './texts';

/** Further pods, such as those of a large Deployment, are scheduled without captions. */
const MAX_ATTEMPTS_TOLD = 2;

export function readAttemptEnd(
  teller: PlacementTeller,
  note: TypedNote<'scheduled' | 'unschedulable'>,
): void {
  const { memory, story } = teller;
  const podId = `pod/${note.data.pod}`;
  const isAdded = podId === memory.addedPod;
  const isPreemptor = memory.awaits === 'retry' && podId === memory.attempt?.podId;
  const isBusy = memory.addedPod !== null || memory.awaits !== null;
  const hasTurn = isAdded || isPreemptor || (!isBusy && memory.attemptsTold < MAX_ATTEMPTS_TOLD);
  if (!hasTurn) {
    if (note.reason === 'scheduled') teller.remember({ hasUntoldPods: true });
    return;
  }
  const verdicts = getVerdictsAtEvent(teller.history, teller.event.id);
  if (verdicts === null || isRoutineRetry(teller, verdicts)) return;

  const pod = formatPodName(verdicts.podName, shortenPodNames([verdicts.podName]));
  const attempt = { ...verdicts, podName: pod };
  teller.remember({ attempt, addedPod: null, result: null, attemptsTold: memory.attemptsTold + 1 });
  const details = getAttemptDetails(teller);
  if (isAdded && story.shown.details?.arrivingPod === podId)
    teller.tell({ kind: 'queue', details: { ...details, isAdded } });
  else
    teller.tell({
      kind: 'queue',
      details,
      sentence: say(attempt.isRetry ? 'retried' : 'queued', { pod }),
    });
  teller.tell({ kind: 'filter', details, sentence: describeFilter(attempt) });
  tellChoice(teller, attempt);
}

/** Whether to skip a failed retry. It gets captions only right after an action that might help. */
function isRoutineRetry({ memory, story }: PlacementTeller, attempt: AttemptVerdicts): boolean {
  const hasFailedAgain = attempt.isRetry && attempt.node === '' && attempt.preemption === null;
  return hasFailedAgain && (attempt.isOversized || memory.attemptsTold > 0 || story.isWaiting);
}

function tellChoice(teller: PlacementTeller, attempt: AttemptVerdicts): void {
  const { podName: pod, preemption } = attempt;
  const details = getAttemptDetails(teller);
  if (preemption !== null) {
    const count = preemption.victims.length;
    const victims = count > 1 ? say('manyPods', { count }) : preemption.victims;
    const sentence = say('preempts', { pod, victims, node: preemption.node });
    teller.remember({ awaits: 'retry' });
    teller.tell({ kind: 'preempt', details, sentence, outcomes: ['podPreempted'] });
  } else if (attempt.node === '') {
    const sentence = describePending(attempt);
    teller.remember({ awaits: null, result: sentence });
    teller.tell({
      kind: 'unschedulable',
      details,
      sentence,
      outcomes: listOutcomes('podPending', attempt),
    });
  } else {
    teller.remember({ awaits: 'binding' });
    if (wasScored(attempt))
      teller.tell({ kind: 'score', details, sentence: describeScore(attempt) });
  }
}

/** At this note, etcd already has the pod's node. */
export function readBinding(teller: PlacementTeller, note: TypedNote<'bound'>): void {
  const { attempt, awaits, addedPod: arrivingPod } = teller.memory;
  // The user has added another pod, which takes over the captions. Still record this placement.
  if (arrivingPod !== null)
    teller.tell({
      kind: 'effect',
      details: { arrivingPod },
      outcomes: ['podPlaced'],
      holdSeconds: 0,
    });
  if (awaits !== 'binding' || attempt?.podId !== `pod/${note.data.pod}`) return;
  const { podName: pod, node } = attempt;
  const isLost = listLostNodes(teller.status).some(({ name }) => name === node);
  teller.remember({ awaits: 'start' });
  teller.tell({
    kind: 'bind',
    details: getAttemptDetails(teller),
    sentence: say(isLost ? 'boundBlindly' : 'bound', { pod, node }),
    outcomes: listOutcomes('podPlaced', attempt),
  });
}

/** A taint has kept a pod off only if the pod is not too large for every node anyway. */
function listOutcomes(outcome: string, attempt: AttemptVerdicts): string[] {
  const isKeptOff = listRefused(attempt, 'taint').length > 0 && !attempt.isOversized;
  return isKeptOff ? [outcome, 'taintAvoided'] : [outcome];
}
