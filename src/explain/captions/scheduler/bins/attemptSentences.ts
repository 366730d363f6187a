/**
 * Builds the caption sentences for a scheduling attempt: why nodes were filtered out, why the
 * chosen node scored highest, or why the pod stays Pending.
 */

import {
  findNodeInstance,
  isUninitialized,
  type Status,
} from '../../../../diagnosis/clusterStatus';
import { isWorking } from '../../../../diagnosis/instances';
import { sumBy } from '../../../../sim/base/kernel/lists';
import type { RefusalCause } from '../../../../sim/cluster/inspection/scheduler/nodeVerdict';
import type { AttemptVerdicts } from '../../../../sim/cluster/inspection/scheduler/verdicts';
import type { Snapshot } from '../../../../sim/control-plane/scheduler/types';
import { getPodRequests } from '../../../../sim/kube/api/helpers/podRequests';
import { MILLI_CPU_PER_CPU } from '../../../../sim/kube/api/quantity';
import type { Fact } from '../../../facts/types';
import { formatPodName, shortenPodNames } from '../../../podNames';
import { addClause, type Sentence } from '../../../wording/sentences';
import { buildFactSentence } from '../../factSentence';
import { listAdvantages, listSoftlyAvoided, type TaintEffect } from './causes';
import { buildSentence, DETAILS } from './texts';

/** The reasons for which a node is filtered out, with the easiest for the user to fix first. */
const CAUSES: readonly RefusalCause[] = [
  'cordonTaint',
  'notReadyTaint',
  'cordon',
  'taint',
  'label',
  'cpu',
  'memory',
  'reserved',
  'antiAffinity',
  'zoneSkew',
  'notReady',
  'other',
];
const MAX_CAUSES_TOLD = 3;

export function nameNodes(names: readonly string[]): Sentence | readonly string[] {
  return names.length > 2 ? buildSentence('manyNodes', { count: names.length }) : names;
}

export function namePod(name: string): string {
  return formatPodName(name, shortenPodNames([name]));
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
  if (verdicts.length === 0) return buildSentence('noNodes');
  if (fitting.length === verdicts.length && fitting.length > 1)
    return buildSentence('fitsAll', { pod: podName });
  if (listRefused(attempt, 'cpu').length === verdicts.length)
    return buildSentence('noRoom', { cpus: milliCpu / MILLI_CPU_PER_CPU });
  if (listRefused(attempt, 'memory').length === verdicts.length) return buildSentence('noMemory');
  const sentences = listCauses(attempt)
    .slice(0, MAX_CAUSES_TOLD)
    .map((cause) =>
      buildSentence(`${cause}Refusal`, { nodes: nameNodes(listRefused(attempt, cause)) }),
    );
  if (fitting.length > 0) sentences.push(buildSentence('fitsOn', { nodes: nameNodes(fitting) }));
  return buildSentence('filtered', { verdicts: sentences });
}

export function describeScore(attempt: AttemptVerdicts, snapshot: Snapshot): Sentence {
  const { verdicts, tied, node } = attempt;
  const [best, second] = verdicts
    .flatMap(({ score }) => score ?? [])
    .sort((a, b) => b.total - a.total);
  if (best === undefined || second === undefined) return buildSentence('fitsOn', { nodes: [node] });
  if (tied.length > 1)
    return buildSentence('tie', { nodes: nameNodes(tied.toSorted()), total: best.total, node });
  const scores = { node, best: best.total, second: second.total };
  const advantages = listAdvantages(best, second, snapshot);
  if (advantages[0]?.cause === 'defaults') return buildSentence('winsByDefaults', scores);
  const why = advantages.flatMap(({ cause, plugin }) =>
    cause === 'defaults' ? [] : buildSentence(cause, { plugin }),
  );
  return buildSentence('wins', { ...scores, why });
}

/** `names` may be short already. */
export function describeUnplaced(names: readonly string[]): Sentence {
  const facts = names.map(
    (name): Fact => ({
      kind: 'unschedulable',
      actor: 'scheduler',
      names: [name],
      values: { message: '' },
    }),
  );
  const pods = names.length > 2 ? { count: names.length } : { pods: names.map(namePod) };
  return buildFactSentence(facts, {
    detail: DETAILS.staysPending,
    omitsQuote: true,
    variant: 'named',
    claims: pods,
  });
}

export function describePending(attempt: AttemptVerdicts, status: Status): Sentence {
  return addClause(describeUnplaced([attempt.podName]), describeRemedy(attempt, status));
}

function describeRemedy(attempt: AttemptVerdicts, status: Status): Sentence {
  if (attempt.verdicts.length === 0) return buildSentence('notReadyRemedy');
  if (attempt.isOversized) return buildSentence('oversized');
  // The scheduler may not know yet that a node is lost, but no change there would start the pod.
  const remedies = attempt.remedies.filter(({ node, cause }) => {
    // That taint is for the cloud controller manager to remove.
    if (status.nodes.some((it) => it.metadata.name === node && isUninitialized(it))) return false;
    const instance = findNodeInstance(status, node);
    return cause === 'notReady' || instance === undefined || isWorking(instance);
  });
  const freeing = remedies.find(
    ({ node, cause }) => cause === 'cpu' && willHaveRoom(attempt, node, status),
  );
  if (freeing) return buildSentence('heldByTerminating', { node: freeing.node });
  for (const cause of CAUSES) {
    const node = remedies.find((remedy) => remedy.cause === cause)?.node;
    if (node && cause !== 'reserved') return buildSentence(`${cause}Remedy`, { node });
  }
  return buildSentence('otherRemedy');
}

/** Whether the pod fits once the node's Terminating pods are gone. */
function willHaveRoom(
  { verdicts, milliCpu }: AttemptVerdicts,
  node: string,
  status: Status,
): boolean {
  const { allocatable, used } =
    verdicts.find((item) => item.node === node)?.refusal?.operands[0] ?? {};
  const leaving = status.terminatingPods.filter(({ spec }) => spec.nodeName === node);
  const freed = sumBy(leaving, (pod) => getPodRequests(pod).requests.cpu ?? 0);
  return Number(used) - freed + milliCpu <= Number(allocatable);
}

export function wasScored({ verdicts }: AttemptVerdicts): boolean {
  return verdicts.some(({ score }) => score !== null);
}

/** Says why the pod runs where it does. Null if the search ended at the first node that fit. */
export function describeRunning(
  attempt: AttemptVerdicts,
  snapshot: Snapshot,
  { winners }: TaintEffect,
): Sentence | null {
  const { podName: pod, node, verdicts, tied } = attempt;
  if (!wasScored(attempt) && verdicts.length < snapshot.order.length) return null;
  const scored = tied.length > 1 ? 'runsOnTied' : 'runsOnBest';
  const runs = buildSentence(wasScored(attempt) ? scored : 'runsOnOnly', { pod, node });
  if (winners.length > 0) return buildSentence('keptOff', { runs, nodes: nameNodes(winners) });
  const avoided = listSoftlyAvoided(attempt);
  if (avoided.length > 0)
    return buildSentence('keptOffSoftly', { runs, nodes: nameNodes(avoided) });
  const taints = snapshot.nodes.get(node)?.node?.spec.taints ?? [];
  if (taints.some(({ effect }) => effect !== 'PreferNoSchedule'))
    return buildSentence('tolerates', { runs });
  return taints.length > 0 && !wasScored(attempt)
    ? buildSentence('despiteSoftTaint', { runs })
    : runs;
}
