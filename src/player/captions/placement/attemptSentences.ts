/**
 * Builds the caption sentences for a scheduling attempt: why nodes were filtered out, why the
 * chosen node scored highest, or why the pod stays Pending.
 */

import { MILLI_CPU_PER_CPU } from '../../../sim/kube/quantity';
import type { PluginScore } from '../../../sim/scheduler/types';
import type { AttemptVerdicts, RefusalCause } from '../../../sim/scheduler/verdicts';
import type { Sentence } from '../sentences';
import { say } from './texts';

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
const ADVANTAGES = [
  'LeastAllocated',
  'MostAllocated',
  'NodeAffinity',
  'ImageLocality',
  'NodeResourcesBalancedAllocation',
  'PodTopologySpread',
  'InterPodAffinity',
  'TaintToleration',
] as const;

function nameNodes(names: readonly string[]): Sentence | readonly string[] {
  return names.length > 2 ? say('manyNodes', { count: names.length }) : names;
}

export function listRefused({ verdicts }: AttemptVerdicts, cause: RefusalCause): string[] {
  return verdicts.filter(({ refusal }) => refusal?.cause === cause).map(({ node }) => node);
}

function listCauses(attempt: AttemptVerdicts): RefusalCause[] {
  return CAUSES.filter((cause) => listRefused(attempt, cause).length > 0);
}

export function describeFilter(attempt: AttemptVerdicts): Sentence {
  const { verdicts, podName, milliCpu } = attempt;
  const fitting = verdicts.filter(({ refusal }) => refusal === null).map(({ node }) => node);
  if (verdicts.length === 0) return say('noNodes');
  if (fitting.length === verdicts.length) return say('fitsAll', { pod: podName });
  if (listRefused(attempt, 'cpu').length === verdicts.length)
    return say('noRoom', { cpus: milliCpu / MILLI_CPU_PER_CPU });
  const sentences = listCauses(attempt)
    .slice(0, MAX_CAUSES_TOLD)
    .map((cause) => say(`${cause}Refusal`, { nodes: nameNodes(listRefused(attempt, cause)) }));
  if (fitting.length > 0) sentences.push(say('fitsOn', { nodes: nameNodes(fitting) }));
  return say('filtered', { verdicts: sentences });
}

/** Names the plugin in which the winner is furthest ahead of the second node. */
export function describeScore(attempt: AttemptVerdicts): Sentence {
  const { verdicts, tied, node } = attempt;
  const [best, second] = verdicts
    .flatMap(({ score }) => score ?? [])
    .sort((a, b) => b.total - a.total);
  if (best === undefined || second === undefined) return say('fitsOn', { nodes: [node] });
  if (tied.length > 1)
    return say('tie', { nodes: nameNodes(tied.toSorted()), total: best.total, node });
  const getLead = ({ plugin, score, weight }: PluginScore) =>
    weight * (score - (second.plugins.find((other) => other.plugin === plugin)?.score ?? 0));
  const [decisive] = best.plugins.toSorted((a, b) => getLead(b) - getLead(a));
  const plugin = decisive?.plugin ?? '';
  const advantage = ADVANTAGES.find(
    (name) => name === (decisive?.operands?.[0]?.strategy ?? plugin),
  );
  const why = say(advantage ?? 'otherAdvantage', { plugin });
  return say('wins', { node, why, best: best.total, second: second.total });
}

export function describePending(attempt: AttemptVerdicts): Sentence {
  return say('pending', { pod: attempt.podName, remedy: describeRemedy(attempt) });
}

function describeRemedy({ verdicts, isOversized, remedies }: AttemptVerdicts): Sentence {
  if (verdicts.length === 0) return say('notReadyRemedy');
  if (isOversized) return say('oversized');
  const [easiest] = CAUSES.flatMap((cause) => remedies.filter((remedy) => remedy.cause === cause));
  return easiest ? say(`${easiest.cause}Remedy`, { node: easiest.node }) : say('otherRemedy');
}

export function wasScored({ verdicts }: AttemptVerdicts): boolean {
  return verdicts.some(({ score }) => score !== null);
}

export function describeRunning(attempt: AttemptVerdicts): Sentence {
  const scored = attempt.tied.length > 1 ? 'runsOnTied' : 'runsOnBest';
  const runs = say(wasScored(attempt) ? scored : 'runsOnOnly', {
    pod: attempt.podName,
    node: attempt.node,
  });
  const tainted = listRefused(attempt, 'taint');
  return tainted.length === 0 ? runs : say('keptOff', { runs, nodes: nameNodes(tainted) });
}
