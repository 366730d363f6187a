/**
 * Says how a story or a command ends, once the cluster has settled: the result of each action, and
 * any work that is blocked.
 */

import { CONTROLLER_IDS } from '../../actions/controllerSwitches';
import {
  countReadyPods,
  countReplicas,
  findFailureCause,
  findStaleQuotaCount,
  getInstances,
  hasAddress,
  hasPods,
  isAvailable,
  isNodeReady,
  isOnWorkingNode,
  judgeUsers,
  listLostNodes,
  listUnnoticedLostNodes,
  type Status,
} from '../../diagnosis/clusterStatus';
import { isControllerDisabled } from '../../diagnosis/components/controllers';
import { parseRefusal } from '../../diagnosis/errorMessages';
import { LEADER_ELECTED_COMPONENTS } from '../../diagnosis/instances';
import { blameComponent, diagnoseNodeLoss } from '../../diagnosis/work-stops/causes';
import { findWorkStops } from '../../diagnosis/work-stops/findWorkStops';
import { listSchedulableNodes } from '../../diagnosis/work-stops/placement';
import { isRollingOut } from '../../diagnosis/work-stops/workloads';
import { listRejectedWorkloads } from '../../diagnosis/workloads/rejectedWorkloads';
import type { LocalizedText } from '../../i18n/text';
import { getObjectKey } from '../../sim/kube/api/api';
import { isReady } from '../../sim/kube/api/conditions';
import { buildCause } from '../wording/causeTexts';
import { COMPONENT_NAMES } from '../wording/describeActor';
import { describeObstacle } from '../wording/describeCauses';
import { LABELS } from '../wording/mapLabels';
import type { Sentence } from '../wording/sentences';
import { shortenQuote } from '../wording/shortenQuote';
import { buildStop } from '../wording/stopTexts';
import type { Changes, Question } from './changes';
import { countReplacedPods } from './changes';
import { describeCallFault } from './describeCallFault';
import { describeStops } from './describeStops';
import { describeWorkStops } from './describeWork';
import { buildSummary } from './texts';
import type { EndingLine } from './types';

const MAX_QUOTE_CHARS = 70;

interface Summary {
  readonly text: Sentence;
  /** The topics that this summary covers. */
  readonly answers: readonly Question[];
  /**
   * Whether the summary only reports the pods' state, so that an opened component's own caption may
   * replace it.
   */
  readonly isReplaceable?: boolean;
  /** A label to show on a component in the picture. */
  readonly note?: { readonly on: string; readonly text: LocalizedText };
}

/** What has come of the actions. A story knows more than `Changes`, because it has watched. */
export interface Outcome extends Changes {
  /** The latest result that the ending must not omit. */
  readonly result?: 'podReplaced' | 'nodeLossRepaired' | 'changeFailed' | null;
  /** A request has failed, and has not taken effect so far. */
  readonly hasFailedChange?: boolean;
  readonly hasEvicted?: boolean;
  /** Why the API server has refused the request. */
  readonly refusal?: EndingLine | null;
  /** Says that work is left which only takes time. */
  readonly inProgress?: Sentence | null;
}

/**
 * Orders the sentences: those about the cluster first, then an opened component's, and last those
 * about blocked work. `addClause` lengthens a sentence for its view, or returns it as it is.
 */
export function describeEnding(
  status: Status,
  outcome: Outcome,
  componentCaptions: readonly EndingLine[] = [],
  addClause = (line: EndingLine): EndingLine => line,
): { lines: EndingLine[]; ending: EndingLine } {
  if (!status.instances.some(({ isOn }) => isOn))
    return { lines: [], ending: toEnding({ text: buildSummary('allOff') }) };
  const remarks = [
    ...describeNewAddresses(status, outcome.pendingServices),
    ...describeStaleQuota(status, outcome),
  ].map((text) => toEnding({ text }));
  const unfinishedWork = describeUnfinishedWork(status, outcome);
  const failedCall = describeCallFault(status);
  // Blocked pods explain a failed call, and so follow it. An autoscaler's trouble does not.
  if (failedCall && unfinishedWork.length > 0) {
    const isLast = findWorkStops(status).every(({ stage }) => stage === 'other');
    unfinishedWork.splice(isLast ? unfinishedWork.length : 0, 0, failedCall);
  }
  const last = unfinishedWork.pop();
  if (last) {
    const relevant =
      status.outage === null
        ? pickRelevantSummaries(status, outcome, listCompatibleSummaries(status, outcome))
        : [];
    const lines = [
      ...relevant.reverse().map(toEnding),
      ...componentCaptions,
      ...remarks,
      ...unfinishedWork,
    ];
    const captions = [...lines, { ...last, subjects: [] }];
    // If the ending is too long for the clause, an earlier caption takes it.
    const index = captions.findLastIndex((line) => addClause(line) !== line);
    const told = captions.map((line, i) => (i === index ? addClause(line) : line));
    return { lines: told.slice(0, -1), ending: told.at(-1) ?? last };
  }
  const pods = describePods(status, outcome);
  const summaries = [
    ...listEmptyNodes(status, outcome),
    ...listNodeLosses(status, outcome),
    ...listMissingComponents(status),
    pods,
  ];
  const [first = summaries[0] ?? pods, ...others] = pickRelevantSummaries(
    status,
    outcome,
    summaries,
  );
  if (failedCall && !outcome.refusal) {
    const before = [...others.reverse(), first].filter(({ isReplaceable }) => !isReplaceable);
    return {
      lines: [...before.map(toEnding), ...componentCaptions, ...remarks],
      ending: failedCall,
    };
  }
  const mapCaption = outcome.refusal ?? addClause(toEnding(first));
  const isReplaceable =
    first.isReplaceable && !outcome.refusal && (judgeUsers(status) ?? 'served') === 'served';
  const lines = [
    ...others.reverse().map(toEnding),
    ...(isReplaceable && componentCaptions.length > 0 ? [] : [mapCaption]),
    ...componentCaptions,
    ...remarks.map((line) => addClause(line)),
  ];
  return { lines: lines.slice(0, -1), ending: lines.at(-1) ?? mapCaption };
}

function toEnding({ text, note }: Pick<Summary, 'text' | 'note'>): EndingLine {
  return { kind: 'rest', sentence: text, subjects: [], ...(note && { details: { note } }) };
}

/** Quotes the API server if it has rejected the last command that failed. */
export function quoteRefusal({ commands }: Status): Sentence | null {
  const reason = parseRefusal(commands.findLast(({ failed }) => failed)?.output ?? []);
  if (reason === null) return null;
  return buildSummary('changeRefused', { message: shortenQuote(reason, MAX_QUOTE_CHARS) });
}

/** Only the provider's picture draws a LoadBalancer Service without users, so it is always told. */
export function describeNewAddresses(
  { balancers }: Status,
  werePending: readonly string[],
): Sentence[] {
  return balancers
    .filter((service) => werePending.includes(getObjectKey(service)))
    .filter((service) => hasAddress(service) && !service.metadata.deletionTimestamp)
    .map(({ metadata: { name } }) => buildSummary('hasAddress', { name }));
}

/** A recount can overwrite the charge for a pod that is still being stored. */
function describeStaleQuota(status: Status, { questions }: Outcome): Sentence[] {
  const counts = questions.length > 0 ? findStaleQuotaCount(status) : null;
  return counts === null ? [] : [buildSummary('staleQuota', counts)];
}

/** The first summary that answers each of the story's questions, the most serious first. */
function pickRelevantSummaries(
  status: Status,
  outcome: Outcome,
  summaries: readonly Summary[],
): Summary[] {
  const questions = [...outcome.questions];
  // If a node's failure has left pods unready, report on the pods too.
  if (questions.includes('node') && countReadyPods(status) < status.pods.length)
    questions.push('pods');
  const relevant = questions.map((question) =>
    summaries.find(({ answers }) => answers.includes(question)),
  );
  return summaries.filter((summary) => relevant.includes(summary));
}

/** Describes the blocked work, and any work that is still in progress. */
function describeUnfinishedWork(
  status: Status,
  { knownStops, result, inProgress }: Outcome,
): EndingLine[] {
  const failure = result === 'changeFailed' ? findFailureCause(status) : null;
  const cause = failure && buildCause(failure);
  const stops = describeWorkStops(status).map((stop) =>
    cause && stop.undone.kind === 'write' && stop.undone.outage === failure
      ? { ...stop, reason: buildStop('failedBecause', { cause }) }
      : stop,
  );
  const lines = describeStops(stops, knownStops);
  if (inProgress && status.outage === null) return [toEnding({ text: inProgress }), ...lines];
  const cannotStore = stops[0]?.component === 'etcd' && isAvailable(status, 'apiserver');
  if (!cannotStore && (failure === null || status.outage === null)) return lines;
  const text = failure === null ? LABELS.cannotStore : LABELS.requestFailed;
  return lines.map((line) => ({ ...line, details: { note: { on: 'apiserver', text } } }));
}

/** Lists the summaries that the captions about blocked work neither repeat nor contradict. */
function listCompatibleSummaries(status: Status, outcome: Outcome): Summary[] {
  const stops = findWorkStops(status);
  const blamed = stops.flatMap(({ causes }) => causes.map(({ component }) => component));
  const count = countReadyPods(status);
  const arePodsDone =
    count === status.pods.length &&
    !stops.some(({ stage }) => stage === 'replicaSet' || stage === 'pods');
  // A single request that has left the pods alone raises no question about them.
  const isUntouched =
    outcome.questions.join() === 'pods' &&
    outcome.podsBefore.length === count &&
    countReplacedPods(outcome, status) === 0;
  const pods: Summary = {
    text: buildSummary('podsReady', { count }),
    answers: ['pods', 'return'],
  };
  return [
    ...listEmptyNodes(status, outcome),
    ...listNodeLosses(status, outcome),
    ...listMissingComponents(status).filter(
      ({ answers }) => !blamed.some((component) => answers.includes(component)),
    ),
    ...(arePodsDone && !isUntouched ? [pods] : []),
  ];
}

function listReturnedNodes(status: Status, { returnedNodes }: Outcome): string[] {
  return returnedNodes.filter((name) => isNodeReady(status, name));
}

/** Reports the nodes that have recovered or joined, but stay empty because pods are never moved. */
function listEmptyNodes(status: Status, outcome: Outcome): Summary[] {
  const schedulable = listSchedulableNodes(status).map(({ metadata }) => metadata.name);
  const empty = listReturnedNodes(status, outcome).filter(
    (name) => schedulable.includes(name) && !hasPods(status, name),
  );
  const { length } = status.pods;
  if (empty.length === 0 || length === 0 || countReadyPods(status) < length) return [];
  return [
    {
      text: buildSummary('staysEmpty', { node: empty }),
      answers: ['return'],
      isReplaceable: true,
    },
  ];
}

function listNodeLosses(status: Status, { result }: Outcome): Summary[] {
  const { pods } = status;
  const lost = listLostNodes(status);
  const [first] = lost;
  if (
    first === undefined ||
    !isAvailable(status, 'node') ||
    listUnnoticedLostNodes(status).length > 0
  )
    return [];
  const cause =
    lost.length > 1
      ? buildCause('nodesLost', { count: lost.length })
      : describeObstacle(diagnoseNodeLoss(status, first));
  if (!pods.every((pod) => isReady(pod) && isOnWorkingNode(status, pod)))
    return [{ text: buildSummary('noPodsThere', { cause }), answers: ['node'] }];
  const text = buildSummary(pods.length === 0 ? 'noPodsThere' : 'readyElsewhere', {
    cause,
    count: pods.length,
  });
  return [withReplicaCounts({ text, answers: ['node', 'pods', 'return'] }, status, result)];
}

const SENTENCE_KEYS_WHEN_DOWN = {
  'controller-manager': 'noManager',
  scheduler: 'noScheduler',
  'cloud-controller-manager': 'noCloud',
} as const;

function listMissingComponents(status: Status): Summary[] {
  return LEADER_ELECTED_COMPONENTS.flatMap((component) => {
    const [cause] = blameComponent(status, component).map(({ obstacle }) =>
      describeObstacle(obstacle),
    );
    return cause
      ? [
          {
            text: buildStop(SENTENCE_KEYS_WHEN_DOWN[component], { cause }),
            answers: [component],
          },
        ]
      : [];
  });
}

function describePods(status: Status, outcome: Outcome): Summary {
  const remark = findPodRemark(status, outcome);
  const text = remark ?? describePodCount(status, outcome);
  return withReplicaCounts(
    { text, answers: ['pods', 'return'], isReplaceable: !remark },
    status,
    outcome.result,
  );
}

/** Returns a sentence that matters more than the number of Ready pods, if there is one. */
function findPodRemark(status: Status, outcome: Outcome): Sentence | null {
  const { pods } = status;
  const { result = null, hasFailedChange, hasEvicted } = outcome;
  const count = countReadyPods(status);
  const pending = pods.filter(({ spec }) => !spec.nodeName);
  if (result === 'changeFailed' && !hasFailedChange)
    return quoteRefusal(status) ?? buildSummary('changeFailed');
  if (pending.length > 0) return buildSummary('pending', { count: pending.length });
  if (count < countWantedPods(status)) return null;
  if (hasFailedChange) return buildSummary('neverApplied', { count });
  const members = getInstances(status, 'etcd');
  const running = members.filter(({ isOn }) => isOn).length;
  if (
    result === null &&
    countReplacedPods(outcome, status) === 0 &&
    status.hasQuorum &&
    running < members.length
  )
    return buildSummary('hasQuorum', { count: running, total: members.length });
  const nodesThatKeptPods = listReturnedNodes(status, outcome).filter((name) =>
    hasPods(status, name),
  );
  return nodesThatKeptPods.length > 0 &&
    !hasEvicted &&
    outcome.addedNodes.every((name) => !nodesThatKeptPods.includes(name))
    ? buildSummary('backInTime', { node: nodesThatKeptPods, count })
    : null;
}

function countWantedPods(status: Status): number {
  const { wants, has } = countReplicas(status);
  return status.pods.length + Math.max(0, wants - has);
}

function describePodCount(status: Status, outcome: Outcome): Sentence {
  const [count, total] = [countReadyPods(status), countWantedPods(status)];
  if (count < total) return buildSummary('partlyReady', { count, total });
  if (outcome.wasRollingOut && count > 0 && !isRollingOut(status))
    return buildSummary('rolledOut', { count });
  const replaced = outcome.questions.join() === 'pods' ? countReplacedPods(outcome, status) : 0;
  if (replaced > 0)
    return buildSummary('replaced', { replaced, ready: buildSummary('readyCount', { count }) });
  const lacksController = CONTROLLER_IDS.some((id) => isControllerDisabled(status, id));
  if (lacksController || listMissingComponents(status).length > 0)
    return buildSummary('podsReady', { count });
  const [rejected] = count === 0 ? listRejectedWorkloads(status.world) : [];
  if (rejected)
    return buildSummary('noPodsBecause', {
      cause: describeObstacle({ kind: 'workloadRejected', ...rejected }),
    });
  return describeLostInstances(status) ?? buildSummary(count === 0 ? 'noPods' : 'ready', { count });
}

/** Returns null unless one component, and no other, works without some of its instances. */
function describeLostInstances(status: Status): Sentence | null {
  const stopped = status.instances.filter(({ isOn }) => !isOn);
  const [component, ...others] = new Set(stopped.map((instance) => instance.component));
  if (!component || component === 'node' || component === 'etcd' || others.length > 0) return null;
  const instances = getInstances(status, component);
  if (instances.some(({ isCut }) => isCut)) return null;
  return buildSummary('lacksInstances', {
    name: COMPONENT_NAMES[component],
    count: instances.length - stopped.length,
    total: instances.length,
  });
}

/**
 * After a pod was replaced, adds a note such as "wants 3, has 3" to the controller manager. The note
 * names no workload, so it is left out if there are several.
 */
function withReplicaCounts(summary: Summary, status: Status, result: Outcome['result']): Summary {
  const { wants, has } = countReplicas(status);
  if (!result || result === 'changeFailed' || wants === 0) return summary;
  if (status.deployments.length > 1 || has < status.pods.length) return summary;
  if (!isAvailable(status, 'controller-manager')) return summary;
  return { ...summary, note: { on: 'controller-manager', text: LABELS.compare(wants, has) } };
}
