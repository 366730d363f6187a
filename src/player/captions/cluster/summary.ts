/**
 * The cluster map's final caption once the cluster has settled: its most serious remaining problem,
 * if any, and whether users are served.
 */

import type { LocalizedText } from '../../../i18n/text';
import { isReady } from '../../../sim/kube/conditions';
import type { Sentence } from '../sentences';
import type { Ending } from '../story';
import { LABELS } from './labels';
import type { ClusterMemory } from './memory';
import { listLostNodes } from './nodeFailures';
import { ELECTED, isWorking } from './parts';
import {
  countReadyPods,
  countReplicas,
  getParts,
  isAvailable,
  isUninitialized,
  judgeUsers,
  type Status,
} from './status';
import { NAMES, say } from './texts';

interface Summary {
  readonly text: Sentence;
  readonly note?: { readonly on: string; readonly text: LocalizedText };
}

export function summarize(status: Status, result: ClusterMemory['result']): Ending {
  if (!status.parts.some(({ isOn }) => isOn))
    return { kind: 'rest', sentence: say('allOff'), subjects: [] };
  const { text, note } =
    describeOutage(status, result) ??
    describeStall(status) ??
    describeLostNodes(status, result) ??
    describeMissingComponent(status) ??
    describePods(status, result);
  const users = judgeUsers(status);
  return {
    kind: 'rest',
    sentence: users === null ? text : say(users, { text }),
    subjects: [],
    ...(note && { details: { note } }),
  };
}

function describeOutage(status: Status, result: ClusterMemory['result']): Summary | null {
  if (status.outage === null) return null;
  const cause = say(status.outage);
  const text = say(result === 'changeFailed' ? 'failedBecause' : 'frozen', { cause });
  if (!isAvailable(status, 'apiserver')) return { text };
  return { text, note: { on: 'apiserver', text: LABELS.cannotStore } };
}

/** Returns "the scheduler is off", or null if the component works or the cluster has none. */
function describeAbsence(status: Status, component: (typeof ELECTED)[number]) {
  const parts = getParts(status, component);
  if (parts.length === 0 || parts.some(isWorking)) return null;
  return say(parts.some(({ isOn }) => isOn) ? 'isCut' : 'isOff', { name: NAMES[component] });
}

/** Describes work that is left undone because its component is missing. */
function describeStall(status: Status): Summary | null {
  const { wants, has } = countReplicas(status);
  const manager = describeAbsence(status, 'controller-manager');
  if (manager && wants !== has) return { text: say('uncorrected', { cause: manager, wants, has }) };
  const count = status.pods.filter(({ spec }) => !spec.nodeName).length;
  const scheduler = describeAbsence(status, 'scheduler');
  if (scheduler && count > 0) return { text: say('unscheduled', { cause: scheduler, count }) };
  const cloud = describeAbsence(status, 'cloud-controller-manager');
  if (cloud && status.nodes.some(isUninitialized))
    return { text: say('uninitialized', { cause: cloud }) };
  const [lost] = listLostNodes(status);
  if (manager && lost) return { text: say('unnoticed', { cause: manager, node: lost.name }) };
  return null;
}

function describeLostNodes(status: Status, result: ClusterMemory['result']): Summary | null {
  const lost = listLostNodes(status);
  const [first] = lost;
  if (getParts(status, 'node').length > 0 && !isAvailable(status, 'node'))
    return { text: say(lost.some(({ isOn }) => isOn) ? 'allNodesCut' : 'allNodesOff') };
  if (first === undefined || countReadyPods(status) < status.pods.length) return null;
  const cause =
    lost.length > 1
      ? say('nodesLost', { count: lost.length })
      : say(first.isOn ? 'isCut' : 'isOff', { name: first.name });
  if (status.pods.length === 0) return { text: say('noPodsThere', { cause }) };
  const text = say('readyElsewhere', { cause, count: status.pods.length });
  return withComparison(text, status, result);
}

const CONSEQUENCES = {
  'controller-manager': 'noManager',
  scheduler: 'noScheduler',
  'cloud-controller-manager': 'noCloud',
} as const;

function describeMissingComponent(status: Status): Summary | null {
  for (const component of ELECTED) {
    const cause = describeAbsence(status, component);
    if (cause) return { text: say(CONSEQUENCES[component], { cause }) };
  }
  return null;
}

function describePods(status: Status, result: ClusterMemory['result']): Summary {
  const { pods } = status;
  const count = countReadyPods(status);
  const { wants, has } = countReplicas(status);
  const pending = pods.filter(({ spec }) => !spec.nodeName).length;
  if (result === 'changeFailed') return { text: say('changeFailed') };
  if (pending > 0) return { text: say('pending', { count: pending }) };
  if (!pods.every(isReady) || has < wants)
    return { text: say('partlyReady', { count, total: pods.length + Math.max(0, wants - has) }) };
  const members = getParts(status, 'etcd');
  const running = members.filter(({ isOn }) => isOn).length;
  if (result === null && running < members.length)
    return { text: say('hasQuorum', { count: running, total: members.length }) };
  if (count === 0) return { text: say('noPods') };
  const text = say(result === 'podReplaced' ? 'replaced' : 'ready', { count });
  return withComparison(text, status, result);
}

/** After a pod was replaced, adds a note such as "wants 3, has 3" to the controller manager. */
function withComparison(text: Sentence, status: Status, result: ClusterMemory['result']): Summary {
  const { wants, has } = countReplicas(status);
  if (result === null || result === 'changeFailed' || wants === 0) return { text };
  return { text, note: { on: 'controller-manager', text: LABELS.compare(wants, has) } };
}
