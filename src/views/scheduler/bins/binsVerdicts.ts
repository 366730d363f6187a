/** Lays out what the scheduler found for each node of the scheduling picture (BinsPicture.tsx). */

import { describeRefusal } from '../../../explain/refusalTexts';
import type { NodeVerdict } from '../../../sim/cluster/inspection/scheduler/nodeVerdict';
import { type Area, getCenter, type Point } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { listScoreLines, type ScoreLines } from '../node-columns/scoreLines';
import { createVerdictArrow, createVerdictTag, describeVerdict } from '../node-columns/verdictTag';
import { verdictTexts } from '../node-columns/verdictTexts';
import { type BinsInput, hasReached } from './binsModel';
import { binsTexts } from './binsTexts';

/** The arrow starts at `from`, under the pod, and the verdict stands in `box`. */
export function layoutVerdict(input: BinsInput, node: string, from: Point, box: Area): Mark[] {
  const { attempt } = input;
  const verdict = hasReached(input, 'filter')
    ? attempt?.verdicts.find((item) => item.node === node)
    : undefined;
  const chosen = attempt?.preemption?.node ?? attempt?.node;
  const isChosen = chosen === node && hasReached(input, 'score');
  const end = { x: getCenter(box).x, y: verdict ? box.y - 1 : box.y + box.height };
  const id = `${isChosen ? 'choice' : 'line'}/${node}`;
  const arrow = createVerdictArrow({ id, isChosen }, from, box, end);
  if (verdict === undefined) return [arrow];
  const tag = createVerdictTag(
    {
      id: `verdict/${node}`,
      label: explainVerdict(input, verdict),
      wordings: listWordings(input, verdict, isChosen),
      outcome: isChosen ? 'chosen' : verdict.refusal ? 'refused' : 'feasible',
    },
    box,
  );
  return [arrow, tag];
}

/** Returns the points to draw, if the user has pressed a score to unfold it. */
export function getUnfoldedScores(input: BinsInput, maxLines: number): ScoreLines | undefined {
  const { attempt, isScoreUnfolded, lang } = input;
  const scores = attempt?.verdicts.flatMap(({ score }) => score ?? []) ?? [];
  if (!isScoreUnfolded || scores.length === 0 || !hasReached(input, 'score')) return undefined;
  const lines = listScoreLines(scores, maxLines);
  return { scores, lines, chosenNode: attempt?.node ?? '', hasSum: true, showsWeights: true, lang };
}

function listWordings(input: BinsInput, verdict: NodeVerdict, isChosen: boolean): string[] {
  const victims = input.attempt?.preemption?.victims;
  if (isChosen && victims) return verdictTexts[input.lang].evict(victims.join(', '));
  const showsScore = verdict.score !== null && hasReached(input, 'score');
  const wordings = describeVerdict(verdict, showsScore, input.lang);
  return showsScore ? wordings.map((text) => `${text} ›`) : wordings;
}

function explainVerdict({ lang }: BinsInput, { node, refusal, score }: NodeVerdict): string {
  if (refusal !== null) return `${node}: ${describeRefusal(refusal, lang)} (${refusal.plugin})`;
  const passes = binsTexts[lang].passes(node);
  if (score === null) return passes;
  return `${passes} ${binsTexts[lang].total}: ${score.total}`;
}
