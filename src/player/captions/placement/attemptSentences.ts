/**
 * Builds the caption sentences for a scheduling attempt: why nodes were filtered out, why the
 * chosen node scored highest, or why the pod stays Pending.
 */

import { MILLI_CPU_PER_CPU } from '../../../sim/kube/quantity';
import type { PluginScore } from '../../../sim/scheduler/types';
import type { AttemptVerdicts, RefusalCause } from '../../../sim/scheduler/verdicts';
import type { PlacementSentences } from './texts';

/** The reasons for which a node is filtered out, with the easiest for the user to fix first. */
const CAUSES: readonly RefusalCause[] = [
  'taint',
  'label',
  'cpu',
  'antiAffinity',
  'notReady',
  'other',
];
const MAX_CAUSES_TOLD = 3;

export function listRefused({ verdicts }: AttemptVerdicts, cause: RefusalCause): string[] {
  return verdicts.filter(({ refusal }) => refusal?.cause === cause).map(({ node }) => node);
}

function listCauses(attempt: AttemptVerdicts): RefusalCause[] {
  return CAUSES.filter((cause) => listRefused(attempt, cause).length > 0);
}

export function describeFilter(attempt: AttemptVerdicts, texts: PlacementSentences): string {
  const { verdicts, podName, milliCpu } = attempt;
  const fitting = verdicts.filter(({ refusal }) => refusal === null).map(({ node }) => node);
  if (verdicts.length === 0) return texts.noNodes;
  if (fitting.length === verdicts.length) return texts.fitsAll(podName);
  if (listRefused(attempt, 'cpu').length === verdicts.length)
    return texts.noRoom(milliCpu / MILLI_CPU_PER_CPU);
  const sentences = listCauses(attempt)
    .slice(0, MAX_CAUSES_TOLD)
    .map((cause) => {
      const nodes = listRefused(attempt, cause);
      const [one, several] = texts.refusals[cause];
      return `${texts.nodes(nodes)} ${nodes.length === 1 ? one : several}.`;
    });
  if (fitting.length > 0) sentences.push(texts.fitsOn(texts.nodes(fitting)));
  return sentences.join(' ');
}

/** Names the plugin in which the winner is furthest ahead of the second node. */
export function describeScore(attempt: AttemptVerdicts, texts: PlacementSentences): string {
  const { verdicts, tied, node } = attempt;
  const [best, second] = verdicts
    .flatMap(({ score }) => score ?? [])
    .sort((a, b) => b.total - a.total);
  if (best === undefined || second === undefined) return texts.fitsOn(node);
  if (tied.length > 1) return texts.tie(texts.nodes(tied.toSorted()), best.total, node);
  const getLead = ({ plugin, score, weight }: PluginScore) =>
    weight * (score - (second.plugins.find((other) => other.plugin === plugin)?.score ?? 0));
  const [decisive] = best.plugins.toSorted((a, b) => getLead(b) - getLead(a));
  const plugin = decisive?.plugin ?? '';
  const advantage = texts.advantages[String(decisive?.operands?.[0]?.strategy ?? plugin)];
  return texts.wins(node, advantage ?? texts.otherAdvantage(plugin), best.total, second.total);
}

export function describePending(attempt: AttemptVerdicts, texts: PlacementSentences): string {
  return `${texts.pending(attempt.podName)} ${describeRemedy(attempt, texts)}`;
}

function describeRemedy(
  { verdicts, isOversized, remedies }: AttemptVerdicts,
  texts: PlacementSentences,
): string {
  if (verdicts.length === 0) return texts.remedies.notReady();
  if (isOversized) return texts.oversized;
  const [easiest] = CAUSES.flatMap((cause) => remedies.filter((remedy) => remedy.cause === cause));
  return easiest ? texts.remedies[easiest.cause](easiest.node) : texts.remedies.other();
}

export function wasScored({ verdicts }: AttemptVerdicts): boolean {
  return verdicts.some(({ score }) => score !== null);
}

export function describeRunning(attempt: AttemptVerdicts, texts: PlacementSentences): string {
  const scored = attempt.tied.length > 1 ? texts.runsOnTied : texts.runsOnBest;
  const runs = (wasScored(attempt) ? scored : texts.runsOnOnly)(attempt.podName, attempt.node);
  const tainted = listRefused(attempt, 'taint');
  return tainted.length === 0 ? runs : `${runs} ${texts.keptOff(texts.nodes(tainted))}`;
}
