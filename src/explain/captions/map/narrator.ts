/**
 * Tells a run across the cluster, for the map: for example, pod deleted, replacement created,
 * scheduled, started.
 */

import {
  countReplicas,
  judgeUsers,
  listLostNodes,
  listStages,
  mayChangeStatus,
  readStatus,
  type Status,
} from '../../../diagnosis/clusterStatus';
import { isWorking } from '../../../diagnosis/instances';
import { hasNote } from '../../../diagnosis/notes';
import { findWorkStops } from '../../../diagnosis/work-stops/findWorkStops';
import { SECOND } from '../../../sim/base/kernel/time';
import type { SimEvent } from '../../../sim/base/kernel/types';
import { addChange, NO_CHANGES, startChanges } from '../../endings/changes';
import { describeEnding } from '../../endings/describeEnding';
import { isEvictionPath } from '../../facts/readers/replies';
import type { Fact } from '../../facts/types';
import { createNarrator, type PerformedAction, type Subject } from '../createNarrator';
import { getOpeningTime } from '../opening';
import type { Ending, Line } from '../story';
import { deferMessage, describePerformed } from './actions';
import { describeHealthyCluster } from './apps';
import { reportFailedCall, reportUnreadyBackends } from './backends';
import { tellComparison, tellComparisonIfWhole } from './comparison';
import { tellConnection } from './controlPlane';
import { MESSAGE_SECONDS } from './details';
import {
  findScriptWait,
  reportChoiceBeforeAction,
  reportChoiceFromStaleCache,
} from './earlierChoices';
import { followFact, tellBurst, tellFact } from './facts';
import { INITIAL_MEMORY, type MapCaptionWriter, type MapMemory } from './memory';
import { rememberRequest, tellLateChange } from './requests';
import { addUsersStatus, conclude, findWait, STEP_SPEED, tellOutage } from './review';
import { readFailedRequest, tellRouting } from './routing';
import { isAppRescale } from './workloads';

const WORKLOAD_KEY = /^\/registry\/(pods|deployments|minions)\//;

export const mapSubject = {
  pace: { holdSeconds: MESSAGE_SECONDS, speed: STEP_SPEED, quietMicros: 0.4 * SECOND },
  initialMemory: INITIAL_MEMORY,
  readStatus,
  getOpeningTime,
  open,
  readAction,
  afterAction: reportChoiceBeforeAction,
  readNote(writer, note) {
    if (note.reason === 'stored' && WORKLOAD_KEY.test(note.data.key)) {
      tellLateChange(writer);
      tellComparisonIfWhole(writer);
    }
    readFailedRequest(writer, note);
  },
  readFact(writer, entry) {
    followFact(writer, entry);
    tellFact(writer, entry);
  },
  tellBurst,
  review(writer) {
    reportChoiceFromStaleCache(writer);
    tellComparison(writer);
    tellConnection(writer);
    tellRouting(writer);
    tellOutage(writer);
    reportFailedCall(writer);
    reportUnreadyBackends(writer);
  },
  findWait: (writer) => findWait(writer) ?? findScriptWait(writer),
  conclude,
  mayOutdate: (event, memory, facts) =>
    mayChangeStatus(event) ||
    mayChangeUsers(event, memory) ||
    facts.some(({ fact }) => isAppRescale(fact) || isAcceptedEviction(fact)),
  // A connection that was cut may stay stalled for long enough to cost a Lease, a drain retries an
  // eviction until the disruption budget allows it, and an autoscaler acts only at its next sync.
  resumesStory: (_: SimEvent, { facts }: Pick<MapCaptionWriter, 'facts'>) =>
    facts.some(
      ({ fact }) => fact.kind === 'leaseLost' || isAppRescale(fact) || isAcceptedEviction(fact),
    ),
} satisfies Subject<MapMemory, Status>;

export const mapNarrator = createNarrator<MapMemory, Status>(mapSubject);

function isAcceptedEviction(fact: Fact): boolean {
  return fact.kind === 'changeStored' && isEvictionPath(fact.values.path);
}

function mayChangeUsers(event: SimEvent, { usersAtRest }: MapMemory): boolean {
  return hasNote(
    event,
    ({ reason, data }) =>
      reason === 'requestEnded' &&
      data.source === 'load' &&
      usersAtRest !== (data.result?.outcome === 'served' ? 'served' : 'allFail'),
  );
}

function isHealthy(status: Status): boolean {
  const stages = listStages(status);
  return (
    status.instances.every(isWorking) &&
    stages.includes('podsReady') &&
    stages.includes('usersServed') &&
    // A pod that keeps restarting is Ready in between, and a Job's failed pods are not counted.
    findWorkStops(status).length === 0
  );
}

function open(writer: MapCaptionWriter): Ending {
  const { status } = writer;
  writer.remember({ usersAtRest: judgeUsers(status) });
  return {
    ...describeEnding(status, NO_CHANGES, [], (line) => addUsersStatus(line, status)).ending,
    ...(isHealthy(status) && { sentence: describeHealthyCluster(status) }),
    kind: 'opening',
  };
}

function readAction(
  writer: MapCaptionWriter,
  { action, before, interrupts }: PerformedAction<Status>,
): Line {
  // An action that interrupts a story also takes over the stages which that story has reached.
  const stagesBeforeAction = listStages(before).filter(
    (stage) => !interrupts || writer.memory.stagesBeforeAction.includes(stage),
  );
  writer.remember({
    stagesBeforeAction,
    request: null,
    refusal: null,
    result: null,
  });
  // Requests that fail on a node which was lost earlier do not follow from this action.
  if (judgeUsers(before) !== 'served')
    for (const { name } of listLostNodes(before)) writer.tryMention(`failed on ${name}`);
  if (!interrupts) forgetStory(writer, before);
  rememberRequest(writer, action, before);
  writer.remember({ changes: addChange(writer.memory.changes, before, writer.status) });
  return deferMessage(writer, describePerformed(action, before, writer.status));
}

/** Keeps only what the story that has ended left unfinished. */
function forgetStory(writer: MapCaptionWriter, before: Status): void {
  const { requests, failedRequest, lostPods, changes } = writer.memory;
  const { wants, has } = countReplicas(before);
  const isFrozen = before.outage !== null;
  writer.remember({
    changes: {
      ...startChanges(before),
      returnedNodes: isFrozen ? changes.returnedNodes : [],
      addedNodes: changes.addedNodes,
    },
    restartsBy: 0,
    changedPods: {},
    toldPodCounts: {},
    failedRequest: isFrozen ? failedRequest : null,
    requests: requests.filter(({ command }) => before.commands[command]?.endedAt === null),
    lostPods: lostPods.filter(({ successor }) => successor || has < wants),
  });
}
