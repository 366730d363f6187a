/**
 * Tells a run across the cluster, for the map: for example, pod deleted, replacement created,
 * scheduled, started.
 */

import { readStoredObject } from '../../../explain/activity/kubernetesReaders';
import { readEvent } from '../../../explain/activity/readEvent';
import type { ReaderContext } from '../../../explain/activity/types';
import { SortedMap } from '../../../sim/kernel/sortedMap';
import { SECOND } from '../../../sim/kernel/time';
import type { SimEvent } from '../../../sim/kernel/types';
import { createNarrator, type Touch } from '../createNarrator';
import { hasNote } from '../notes';
import { getOpeningTime } from '../opening';
import type { Ending, Line } from '../story';
import { readControlPlaneActivity, readControlPlaneNote } from './controlPlane';
import { MESSAGE_SECONDS } from './details';
import type { ClusterMemory, ClusterTeller } from './memory';
import { listLostNodes, readFailedRequest, readNodeActivity } from './nodeFailures';
import { isWorking } from './parts';
import { readRefusal } from './refusals';
import { conclude, findWait, STEP_SPEED, tellOutage } from './review';
import {
  judgeUsers,
  listStages,
  listStoredValues,
  mayChangeStatus,
  readStatus,
  type Status,
} from './status';
import { summarize } from './summary';
import { say } from './texts';
import { describeTouch } from './touches';
import { readWorkloadActivity, readWorkloadNote } from './workloads';

export const clusterNarrator = createNarrator<ClusterMemory, Status>({
  pace: { holdSeconds: MESSAGE_SECONDS, speed: STEP_SPEED, quietMicros: 0.4 * SECOND },
  initialMemory: {
    touchEvent: 0,
    request: null,
    refusal: null,
    stagesBefore: [],
    usersAtRest: null,
    restartsBy: 0,
    tracked: SortedMap.of(),
    lostPods: [],
    result: null,
  },
  readStatus,
  getOpeningTime,
  open,
  readTouch,
  readNote(teller, note) {
    readRefusal(teller, note);
    readWorkloadNote(teller, note);
    readControlPlaneNote(teller, note);
    readFailedRequest(teller, note);
  },
  readEvent(teller) {
    if (teller.event.notes.length > 0) readEvent(createReaderContext(teller));
  },
  review: tellOutage,
  findWait,
  conclude,
  mayOutdate: (event, memory) => mayChangeStatus(event) || mayChangeUsers(event, memory),
});

function mayChangeUsers(event: SimEvent, { usersAtRest }: ClusterMemory): boolean {
  return hasNote(
    event,
    ({ reason, data }) =>
      reason === 'requestEnded' &&
      data.source === 'load' &&
      usersAtRest !== (data.result?.outcome === 'served' ? 'served' : 'allFail'),
  );
}

function open(teller: ClusterTeller): Ending {
  const { status } = teller;
  const stages = listStages(status);
  const isHealthy =
    status.parts.every(isWorking) && stages.includes('podsReady') && stages.includes('usersServed');
  teller.remember({ usersAtRest: judgeUsers(status) });
  return {
    ...summarize(status, null),
    ...(isHealthy && { sentence: say('opening', { count: status.pods.length }) }),
    kind: 'opening',
  };
}

function readTouch(
  teller: ClusterTeller,
  { action, event, before, interrupts }: Touch<Status>,
): Line {
  const stagesBefore = listStages(before).filter(
    (stage) => !interrupts || teller.memory.stagesBefore.includes(stage),
  );
  teller.remember({ touchEvent: event, stagesBefore, request: null, refusal: null, result: null });
  // Requests that fail on a node which was lost earlier do not follow from this touch.
  for (const { name } of listLostNodes(before)) teller.isNews(`failed on ${name}`);
  if (!interrupts) {
    teller.remember({ restartsBy: 0, tracked: SortedMap.of() });
    // The Activity tab's event readers report only changes, so give them the current endpoints.
    const silent = { ...createReaderContext(teller), report() {} };
    for (const [index, { key, value }] of listStoredValues(
      before.world,
      'endpointslices',
    ).entries())
      readStoredObject({ key, value, type: 'PUT', revision: index + 1 }, silent);
  }
  return describeTouch(teller, action, before.parts);
}

/** Lets the Activity tab's event readers report to the story instead. */
function createReaderContext(teller: ClusterTeller): ReaderContext {
  return {
    event: teller.event,
    isKubernetes: true,
    isUserAction: () => teller.event.id === teller.memory.touchEvent,
    get: (topic) => teller.memory.tracked.get(topic),
    set(topic, value) {
      const { tracked } = teller.memory;
      if (JSON.stringify(tracked.get(topic)) === JSON.stringify(value)) return false;
      teller.remember({ tracked: tracked.with(topic, value) });
      return true;
    },
    report(activity) {
      readWorkloadActivity(teller, activity);
      readNodeActivity(teller, activity);
      readControlPlaneActivity(teller, activity);
    },
  };
}
