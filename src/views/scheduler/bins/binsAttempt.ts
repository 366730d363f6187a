/** Reads the queue, the verdicts and the scores of the opened scheduler, as far as its phase has come. */

import { describeRefusal } from '../../../explain/refusalTexts';
import type { PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import type { NodeVerdict } from '../../../sim/cluster/inspection/scheduler/nodeVerdict';
import { DEFAULT_SCHEDULER } from '../../../sim/control-plane/scheduler/schedulerConfig';
import { type Queue, type QueueEntry, SLOT_WIDTH } from '../node-columns/layoutQueue';
import { toWaitingBlock } from '../node-columns/podBlock';
import { listScoreLines, type ScoreLines } from '../node-columns/scoreLines';
import { describeVerdict, type ShownAttempt, type Verdict } from '../node-columns/verdictTag';
import { verdictTexts } from '../node-columns/verdictTexts';
import { type BinsInput, hasReached, isWaiting, toBlock } from './binsModel';
import { binsTexts } from './binsTexts';

/** The first slot is for the pod that the sentence is about, even before and after its wait. */
export function readQueue(input: BinsInput): Queue {
  const { cluster, attempt, arrivingPod, isOpened, lang } = input;
  const { isSchedulerDown, scheduler, pods } = cluster;
  const texts = binsTexts[lang];
  const firstId = arrivingPod ?? attempt?.podId;
  const first = pods.find(({ id }) => id === firstId);
  const subject = first ? toEntry(input, first) : arrivingPod && toArrivingEntry(arrivingPod);
  const others = pods.filter(({ id, node }) => node === '' && id !== firstId);
  const entries = [...(subject ? [subject] : []), ...others.map((pod) => toEntry(input, pod))];
  const packs = scheduler?.strategies[DEFAULT_SCHEDULER] === 'MostAllocated';
  const strategy = packs ? [texts.strategies.MostAllocated] : [];
  return {
    id: 'queue',
    entity: scheduler?.id ?? 'queue',
    label: texts.schedulerLabel,
    title: [
      ...(isOpened ? [] : ['kube-scheduler']),
      ...(isSchedulerDown ? [texts.notWorking] : strategy),
    ],
    tone: isSchedulerDown ? 'fail' : 'scheduler',
    entries: entries.map((entry, i) => ({ ...entry, isSubject: i === 0 })),
    minSlotWidth: SLOT_WIDTH.sentence,
  };
}

function toArrivingEntry(id: string): QueueEntry {
  const name = id.replace(/.*\//, '');
  return {
    block: { id, name, milliCpu: 0, state: 'pending', label: name, notes: [] },
    isArriving: true,
  };
}

function toEntry(input: BinsInput, pod: PodView): QueueEntry {
  const { cluster, attempt, phase, lang } = input;
  if (!isWaiting(input, pod))
    return { block: { ...toBlock(pod, lang), notes: [] }, node: pod.node };
  const isInAttempt = pod.id === attempt?.podId && phase !== 'done';
  const queued = cluster.scheduler?.queue.find((item) => item.pod === pod.id);
  const message = isInAttempt ? '' : (queued?.message ?? '');
  return { block: toWaitingBlock(toBlock(pod, lang, message), message, lang) };
}

export function readAttempt(input: BinsInput): ShownAttempt {
  const { attempt } = input;
  const verdicts = hasReached(input, 'filter') ? (attempt?.verdicts ?? []) : [];
  return {
    id: attempt?.podId ?? '',
    rows: [verdicts.map((verdict) => toShownVerdict(input, verdict))],
    hasArrows: true,
  };
}

/** Returns the points to draw, if the user has pressed a score to unfold it. */
export function getUnfoldedScores(input: BinsInput, maxLines: number): ScoreLines | undefined {
  const { attempt, isScoreUnfolded, lang } = input;
  const scores = attempt?.verdicts.flatMap(({ score }) => score ?? []) ?? [];
  if (!isScoreUnfolded || scores.length === 0 || !hasReached(input, 'score')) return undefined;
  const lines = listScoreLines(scores, maxLines);
  return { scores, lines, chosenNode: attempt?.node ?? '', hasSum: true, showsWeights: true, lang };
}

function toShownVerdict(input: BinsInput, verdict: NodeVerdict): Verdict {
  const { attempt, lang } = input;
  const isScored = hasReached(input, 'score');
  const isChosen = isScored && (attempt?.preemption?.node ?? attempt?.node) === verdict.node;
  const victims = isChosen ? attempt?.preemption?.victims : undefined;
  const unfoldSign = isScored && verdict.score ? ' ›' : '';
  return {
    domain: verdict.node,
    label: explainVerdict(input, verdict),
    wordings: victims
      ? verdictTexts[lang].evict(victims.join(', '))
      : describeVerdict(verdict, isScored, lang).map((text) => text + unfoldSign),
    outcome: isChosen ? 'chosen' : verdict.refusal ? 'refused' : 'feasible',
  };
}

function explainVerdict({ lang }: BinsInput, { node, refusal, score }: NodeVerdict): string {
  if (refusal !== null) return `${node}: ${describeRefusal(refusal, lang)} (${refusal.plugin})`;
  const passes = binsTexts[lang].passes(node);
  if (score === null) return passes;
  return `${passes} ${binsTexts[lang].total}: ${score.total}`;
}
