/**
 * The cluster map's last captions once the cluster has settled: an answer for everything that the
 * user has touched, and whether users are served.
 */

import { CONTROLLER_IDS } from '../../../actions/controllerSwitches';
import type { LocalizedText } from '../../../i18n/text';
import { isReady } from '../../../sim/kube/api/conditions';
import { findHost } from '../../../sim/nodes/host/hostLookup';
import type { Sentence } from '../sentences';
import type { Ending, Line } from '../story';
import { LABELS } from './labels';
import { INITIAL_MEMORY, type MapMemory, type Question } from './memory';
import { listLostNodes, listSilentNodes } from './nodeFailures';
import { ELECTED, isWorking } from './parts';
import { hasRoomFor, listOpenNodes } from './room';
import {
  countReadyPods,
  countReplicas,
  findFailureCause,
  getParts,
  hasPods,
  isAvailable,
  isControllerLeftOut,
  isNodeReady,
  isOnWorkingNode,
  isUninitialized,
  judgeUsers,
  type Status,
} from './status';
import { NAMES, nameNodes, say } from './texts';
import { findCountObstacle } from './workloads';

interface Summary {
  readonly text: Sentence;
  readonly answers: readonly Question[];
  readonly note?: { readonly on: string; readonly text: LocalizedText };
}

/** The cluster's most serious problem, if it has one. */
export function summarize(status: Status, result: MapMemory['result']): Ending {
  return listAnswers(status, { ...INITIAL_MEMORY, result }).ending;
}

/** The most serious answer is the ending, and the others lead up to it. */
export function listAnswers(status: Status, memory: MapMemory): { lines: Line[]; ending: Ending } {
  if (!status.parts.some(({ isOn }) => isOn))
    return { lines: [], ending: { kind: 'rest', sentence: say('allOff'), subjects: [] } };
  const pods = describePods(status, memory);
  const summaries =
    status.outage === null
      ? [
          ...listEmptyNodes(status, memory),
          ...listStalls(status),
          ...listNodeLosses(status, memory),
          ...listMissingComponents(status),
          pods,
        ]
      : listOutages(status, status.outage, memory);
  const questions: Question[] = ['outage', ...memory.questions];
  // Pods that a lost node has left unfinished are part of its answer.
  if (
    questions.includes('node') &&
    isAvailable(status, 'node') &&
    countReadyPods(status) < status.pods.length &&
    listSilentNodes(status).length === 0
  )
    questions.push('pods');
  const asked = questions.map((question) =>
    summaries.find(({ answers }) => answers.includes(question)),
  );
  const [{ text, note } = summaries[0] ?? pods, ...others] = summaries.filter((summary) =>
    asked.includes(summary),
  );
  const users = judgeUsers(status);
  return {
    lines: others
      .reverse()
      .map((other) => ({ kind: 'answer', sentence: other.text, holdSeconds: 0 })),
    ending: {
      kind: 'rest',
      sentence: users === null ? text : say(users, { text }),
      subjects: [],
      ...(note && { details: { note } }),
    },
  };
}

function listOutages(
  status: Status,
  outage: NonNullable<Status['outage']>,
  { result }: MapMemory,
): Summary[] {
  const cause = say(outage);
  const text =
    result === 'changeFailed'
      ? say('failedBecause', { cause: say(findFailureCause(status) ?? outage) })
      : say('frozen', { cause });
  const note = { on: 'apiserver', text: LABELS.cannotStore };
  return [
    { text, answers: ['outage'], ...(isAvailable(status, 'apiserver') && { note }) },
    ...listUnnoticed(status, cause),
  ];
}

function listUnnoticed(status: Status, cause: Sentence): Summary[] {
  const silent = listSilentNodes(status);
  const nodes = listLostNodes(status)
    .map(({ name }) => name)
    .filter((name) => silent.includes(name) || hasPods(status, name));
  if (nodes.length === 0) return [];
  return [
    {
      text: say('unnoticed', { cause, node: nameNodes(nodes) }),
      answers: ['node', 'controller-manager'],
    },
  ];
}

/** Returns "the scheduler is off", or null if the component works or the cluster has none. */
function describeAbsence(status: Status, component: (typeof ELECTED)[number]) {
  const parts = getParts(status, component);
  if (parts.length === 0 || parts.some(isWorking)) return null;
  return say(parts.some(({ isOn }) => isOn) ? 'isCut' : 'isOff', { name: NAMES[component] });
}

/** Lists the work that is left undone because its component is missing. */
function listStalls(status: Status): Summary[] {
  const stalls: Summary[] = [];
  const { wants, has } = countReplicas(status);
  const manager = describeAbsence(status, 'controller-manager');
  const obstacle = manager ?? findCountObstacle(status);
  if (obstacle && wants !== has)
    stalls.push({
      text: say('uncorrected', { cause: obstacle, wants, has }),
      answers: ['pods', 'return', 'controller-manager'],
    });
  const count = status.pods.filter(({ spec }) => !spec.nodeName).length;
  const scheduler = describeAbsence(status, 'scheduler');
  if (scheduler && count > 0 && status.nodes.some(isReady))
    stalls.push({
      text: say('unscheduled', { cause: scheduler, count }),
      answers: ['pods', 'return', 'scheduler'],
    });
  const cloud = describeAbsence(status, 'cloud-controller-manager');
  if (cloud && status.nodes.some(isUninitialized))
    stalls.push({
      text: say('uninitialized', { cause: cloud }),
      answers: ['pods', 'cloud-controller-manager'],
    });
  return manager ? [...stalls, ...listUnnoticed(status, manager)] : stalls;
}

function listReturnedNodes(status: Status, { returnedNodes }: MapMemory): string[] {
  return returnedNodes.filter((name) => isNodeReady(status, name));
}

function listEmptyNodes(status: Status, memory: MapMemory): Summary[] {
  const empty = listReturnedNodes(status, memory).filter((name) => !hasPods(status, name));
  const { length } = status.pods;
  if (empty.length === 0 || length === 0 || countReadyPods(status) < length) return [];
  return [{ text: say('staysEmpty', { node: empty }), answers: ['return'] }];
}

function listNodeLosses(status: Status, { result }: MapMemory): Summary[] {
  const { pods } = status;
  const lost = listLostNodes(status);
  const [first] = lost;
  if (getParts(status, 'node').length > 0 && !isAvailable(status, 'node'))
    return [
      {
        text: say(lost.some(({ isOn }) => isOn) ? 'allNodesCut' : 'allNodesOff'),
        answers: ['node'],
      },
    ];
  if (first === undefined || listSilentNodes(status).length > 0) return [];
  const cause =
    lost.length > 1
      ? say('nodesLost', { count: lost.length })
      : say(first.isOn ? 'isCut' : 'isOff', { name: first.name });
  if (!pods.every((pod) => isReady(pod) && isOnWorkingNode(status, pod)))
    return [{ text: say('noPodsThere', { cause }), answers: ['node'] }];
  const text = say(pods.length === 0 ? 'noPodsThere' : 'readyElsewhere', {
    cause,
    count: pods.length,
  });
  return [withComparison({ text, answers: ['node', 'pods', 'return'] }, status, result)];
}

/** Only its kubelet can stop a deleted pod. */
export function listNodesWithDeletedPods(status: Status): string[] {
  const running = status.terminatingPods.filter(({ metadata: { uid = '' }, spec }) => {
    const host = findHost(status.world.entities, spec.nodeName ?? '');
    return host?.machine.pods.get(uid)?.containers.some(({ end }) => !end);
  });
  return listLostNodes(status)
    .filter(({ name, isOn }) => isOn && running.some(({ spec }) => spec.nodeName === name))
    .map(({ name }) => name);
}

const CONSEQUENCES = {
  'controller-manager': 'noManager',
  scheduler: 'noScheduler',
  'cloud-controller-manager': 'noCloud',
} as const;

function listMissingComponents(status: Status): Summary[] {
  return ELECTED.flatMap((component) => {
    const cause = describeAbsence(status, component);
    return cause ? [{ text: say(CONSEQUENCES[component], { cause }), answers: [component] }] : [];
  });
}

function describePods(status: Status, memory: MapMemory): Summary {
  return withComparison(
    { text: countPods(status, memory), answers: ['pods', 'return'] },
    status,
    memory.result,
  );
}

function countPods(status: Status, memory: MapMemory): Sentence {
  const { pods } = status;
  const { result, questions, failedChange, evictedNodes } = memory;
  const count = countReadyPods(status);
  const { wants, has } = countReplicas(status);
  const pending = pods.filter(({ spec }) => !spec.nodeName);
  if (result === 'changeFailed' && failedChange === null) return say('changeFailed');
  const isFull =
    listOpenNodes(status).length > 0 && !pending.some((pod) => hasRoomFor(status, pod));
  if (pending.length > 0) return say(isFull ? 'noRoom' : 'pending', { count: pending.length });
  if (count < pods.length || has < wants)
    return say('partlyReady', { count, total: pods.length + Math.max(0, wants - has) });
  if (failedChange !== null) return say('neverApplied', { count });
  const members = getParts(status, 'etcd');
  const running = members.filter(({ isOn }) => isOn).length;
  if (result === null && running < members.length)
    return say('hasQuorum', { count: running, total: members.length });
  const isOnlyDeletion = questions.join() === 'pods' && !memory.changes.at(-1)?.replicas;
  if (result === 'podReplaced' && isOnlyDeletion) return say('replaced', { count });
  const spared = listReturnedNodes(status, memory).filter((name) => hasPods(status, name));
  if (spared.length > 0 && evictedNodes.length === 0)
    return say('backInTime', { node: spared, count });
  const lacksController = CONTROLLER_IDS.some((id) => isControllerLeftOut(status, id));
  if (lacksController || listMissingComponents(status).length > 0)
    return say('podsReady', { count });
  return say(count === 0 ? 'noPods' : 'ready', { count });
}

/** After a pod was replaced, adds a note such as "wants 3, has 3" to the controller manager. */
function withComparison(summary: Summary, status: Status, result: MapMemory['result']): Summary {
  const { wants, has } = countReplicas(status);
  if (result === null || result === 'changeFailed' || wants === 0) return summary;
  if (!isAvailable(status, 'controller-manager')) return summary;
  return { ...summary, note: { on: 'controller-manager', text: LABELS.compare(wants, has) } };
}
