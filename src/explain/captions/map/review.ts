/**
 * Chooses the cluster map's caption when nothing has happened for a moment. If the cluster is
 * waiting for something, such as an eviction timeout, the caption says so and playback speeds up.
 * Otherwise a final summary is shown.
 */

import type { Status } from '../../../diagnosis/clusterStatus';
import {
  getPodId,
  hasUsers,
  judgeUsers,
  listLostNodes,
  listNodesWithDeletedPods,
  listRoutes,
  listStages,
  listUnnoticedLostNodes,
} from '../../../diagnosis/clusterStatus';
import { findCallFault } from '../../../diagnosis/services/calls';
import { listBackendsWithoutReadyPod } from '../../../diagnosis/services/readyPods';
import { findWorkStops } from '../../../diagnosis/work-stops/findWorkStops';
import { SECOND } from '../../../sim/base/kernel/time';
import { USERS_WINDOW_MICROS } from '../../../sim/nodes/kube-proxy/usersStatus';
import { describeEnding } from '../../endings/describeEnding';
import type { EndingLine } from '../../endings/types';
import { nameNodes } from '../../wording/nameNodes';
import { fitsCaption } from '../../wording/stopTexts';
import { SHORT_WAIT_MICROS } from '../captionWriter';
import type { Ending, Wait } from '../story';
import {
  describeStorageOutage,
  findLeaseWait,
  findRenewalWait,
  findRequestWait,
  findRestartWait,
  findStorageWait,
} from './controlPlane';
import { MESSAGE_SECONDS } from './details';
import type { MapCaptionWriter } from './memory';
import { findNodeWait, findReturningNode } from './nodeFailures';
import { tellPodTotals } from './podTotals';
import { describeRefusal } from './refusals';
import { listOpenRequests } from './requests';
import {
  hasDeadRoute,
  isDeletedPodListed,
  isProxyBehind,
  isVerdictBehind,
  lacksCloudPath,
} from './routing';
import { buildSentence } from './texts';
import { findJobWait, findWorkloadWait } from './workloads';
import { describeWorkInProgress, findWorkWait, sortByEnd } from './workWaits';

/** A wait without a timer is given up after this time. TCP retransmits at least every 120 s. */
const MAX_UNTIMED_WAIT_MICROS = 130 * SECOND;
/** How long to wait for effects that nothing predicts, such as those of a moved manifest. */
const SETTLE_MICROS = 3 * SECOND;
/** After a backoff, the kubelet restarts a container only at its next sync of the pod. */
const RESTART_SLACK_MICROS = 20 * SECOND;
const REROUTING_MICROS = 5 * SECOND;
const REROUTING_SPEED = 8;
const MAX_STORY_MICROS = 1200 * SECOND;
const COUNTDOWN_SCREEN_SECONDS = 2.8;
/** The simulated seconds per screen second between steps. */
export const STEP_SPEED = 2.5;

/** An opened component adds `answers` of its own. */
export function conclude(writer: MapCaptionWriter, answers: readonly Ending[] = []): Ending {
  const { status, memory } = writer;
  const isTelling = writer.story.phase === 'telling';
  const stages = listStages(status).filter((stage) => !memory.stagesBeforeAction.includes(stage));
  const inProgress = isTelling || memory.hasLeftWork ? describeWorkInProgress(status) : null;
  writer.remember({ usersAtRest: judgeUsers(status), hasLeftWork: inProgress !== null });
  const outcome = {
    ...memory.changes,
    result: memory.result,
    hasFailedChange: memory.failedRequest !== null,
    hasEvicted: memory.evictedNodes.length > 0,
    refusal: describeRefusal(status, memory),
    inProgress,
  };
  const described = describeEnding(status, outcome, answers, (line) =>
    addUsersStatus(line, status),
  );
  const all: Ending[] = [...described.lines, described.ending];
  const ending = all.find(({ isLast }) => isLast) ?? described.ending;
  const lines = all.slice(0, all.indexOf(ending));
  if (isTelling) {
    tellPodTotals(writer);
    tellDeletedPods(writer);
    for (const { outcomes: _outcomes, ...line } of lines)
      writer.tell({ ...line, kind: 'answer', holdSeconds: 0 });
  }
  return { ...ending, outcomes: [...stages, ...answers.flatMap(({ outcomes = [] }) => outcomes)] };
}

/** Appends whether users are served, if the caption still fits. The picture shows that too. */
export function addUsersStatus(ending: EndingLine, status: Status): EndingLine {
  const users = judgeUsers(status);
  // A real app may need that Service. `reportUnreadyBackends` has the room to say so.
  if (users === 'served' && listBackendsWithoutReadyPod(status).length > 0) return ending;
  const sentence = users && buildSentence(users, { text: ending.sentence });
  return sentence && fitsCaption(sentence) ? { ...ending, sentence } : ending;
}

function tellDeletedPods(writer: MapCaptionWriter): void {
  const nodes = listNodesWithDeletedPods(writer.status);
  const isKnown = nodes.every((node) => writer.memory.nodesWithDeletedPods.includes(node));
  writer.remember({ nodesWithDeletedPods: nodes });
  if (isKnown) return;
  const subjects = nodes.map((node) => `node/${node}`);
  writer.tell({
    kind: 'answer',
    sentence: buildSentence('stillRuns', { node: nameNodes(nodes) }),
    subjects,
    holdSeconds: 0,
  });
}

/**
 * Captions a control plane outage: first that changes cannot be stored, and on a later call that
 * users are still served.
 */
export function tellOutage(writer: MapCaptionWriter): void {
  const { status, story, memory, event } = writer;
  if (status.outage === null) return;
  const line = describeStorageOutage(status);
  if (line !== null && writer.tryMention(line.kind, 1)) {
    writer.tell(line);
    return;
  }
  const isServed =
    event.at - story.actedAt >= USERS_WINDOW_MICROS &&
    judgeUsers(status) === 'served' &&
    !hasDeadRoute(status);
  const isAboutRequest = memory.result === 'changeFailed' || findRequestWait(status) !== null;
  if (!isServed || isAboutRequest || !writer.tryMention('stillServed', 1)) return;
  writer.tell({
    kind: 'stillServed',
    sentence: buildSentence('stillServed'),
    subjects: listUsersPath(writer),
    outcomes: [status.outage.startsWith('api') ? 'servedWithoutApiServer' : 'servedWithoutEtcd'],
  });
}

function listUsersPath({ status }: MapCaptionWriter): string[] {
  const nodes = status.nodes.map(({ metadata }) => `node/${metadata.name}`);
  return ['users', 'service', ...nodes, ...status.pods.map(getPodId)];
}

/** Returns what to wait for. Short waits come first, so that fast-forwarding does not skip them. */
function findAwaited(writer: MapCaptionWriter): Wait | null {
  const { status, story, memory, event } = writer;
  const waited = event.at - Math.max(story.toldAt, memory.countedAt);
  const users: Wait | null = hasUsers(status)
    ? { kind: 'watchUsers', subjects: [...story.subjects, 'users', 'service'] }
    : null;
  const hasFailure = status.outage !== null || listLostNodes(status).length > 0;
  const isUserImpactUnknown =
    hasFailure &&
    event.at - story.actedAt < USERS_WINDOW_MICROS &&
    !story.topics.has('requestFailed');
  // The requests that were sent to a dropped endpoint end before the long wait for its eviction.
  const reroutedAt = (story.topics.get('endpoints')?.at ?? -Infinity) + REROUTING_MICROS;
  const isReroutingDue =
    memory.isReroutingDue &&
    waited < REROUTING_MICROS &&
    listUnnoticedLostNodes(status).length === 0;
  const rerouting = users && { ...users, kind: 'awaitRerouting' };
  const recoveries = () => [
    findLeaseWait(status),
    findReturningNode(status),
    findWorkloadWait(status, waited),
    findJobWait(writer, waited),
    isReroutingDue ? rerouting : null,
    rerouting && event.at < reroutedAt ? { ...rerouting, reviewAt: reroutedAt } : null,
    ...sortByEnd([findWorkWait(writer), findNodeWait(status)]),
    isProxyBehind(status) ? users : null,
  ];
  // A proxy that was cut off or restarted may use old rules for a while.
  const mayRecover =
    !hasFailure &&
    !isDeletedPodListed(status) &&
    !lacksCloudPath(status) &&
    listRoutes(status).length > 0 &&
    findCallFault(status) === null &&
    judgeUsers(status) !== 'served' &&
    listStages(status).includes('podsReady') &&
    !findWorkStops(status).some(({ stage }) => stage === 'listed' || stage === 'reached');
  const isSettling = memory.refusal === null;
  const candidates = [
    findStorageWait(status),
    findRequestWait(status),
    isUserImpactUnknown ? users : null,
    findRenewalWait(status),
    ...(status.outage === null ? recoveries() : []),
    listOpenRequests(writer).length > 0
      ? { kind: 'awaitWork', subjects: ['you', 'apiserver'] }
      : null,
    waited < MAX_UNTIMED_WAIT_MICROS ? findRestartWait(status) : null,
    (isSettling && waited < USERS_WINDOW_MICROS) || mayRecover || isVerdictBehind(status, waited)
      ? users
      : null,
    (isSettling && waited < SETTLE_MICROS) || event.at < memory.restartsBy
      ? { kind: 'settle', subjects: story.subjects }
      : null,
  ];
  return (
    candidates.find((wait) => wait && (wait.countdown || waited < MAX_UNTIMED_WAIT_MICROS)) ?? null
  );
}

/** A wait of unknown length starts slowly, since most are short. */
function getOpenWaitSpeed(waitedSeconds: number): number {
  if (waitedSeconds < 4) return STEP_SPEED;
  return waitedSeconds < 20 ? 10 : 50;
}

export function findWait(writer: MapCaptionWriter): Wait | null {
  const { now, story } = writer;
  const wait = now - story.actedAt > MAX_STORY_MICROS ? null : findAwaited(writer);
  if (wait === null) return null;
  const { kind, countdown, sentence, details } = wait;
  const waited = now - story.toldAt;
  if (kind === 'awaitRetry' || kind === 'awaitDetach') writer.remember({ countedAt: now });
  if (kind === 'awaitRestart' && countdown)
    writer.remember({ restartsBy: countdown.until + RESTART_SLACK_MICROS });
  const isLong = (countdown ? countdown.until - now : waited) >= SHORT_WAIT_MICROS;
  // A wait that another sentence has interrupted goes on without being explained again.
  const isSaid = isLong && sentence && writer.tryMention(JSON.stringify(sentence.claim), 1);
  return {
    ...wait,
    sentence: isSaid ? sentence : undefined,
    holdSeconds: details?.message ? MESSAGE_SECONDS : 0,
    speed: kind === 'awaitRerouting' ? REROUTING_SPEED : getOpenWaitSpeed(waited / SECOND),
    countdownSeconds: COUNTDOWN_SCREEN_SECONDS,
  };
}
