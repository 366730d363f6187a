/**
 * Adds the captions for the consequences of a user's action (a touch) on replicated stores:
 * responses to requests, leader elections, and replicas that catch up after a partition.
 */

import type { Action } from '../../../actions/registry';
import { judgeRead } from '../../../sim/consistency/measure/evidence';
import { viewSentRequests } from '../../../sim/consistency/measure/witnesses';
import { carriesValue } from '../../../sim/consistency/tellingMessages';
import { isMeasuredKey } from '../../../sim/consistency/types';
import type { Micros } from '../../../sim/kernel/types';
import type { Touch } from '../createNarrator';
import type { Line } from '../story';
import { EMPTY_MEMORY, getDetails, type PartitionTeller } from './memory';
import {
  describeAnswers,
  describeCatchUp,
  describeCatchUps,
  describeElection,
  describeTouch,
} from './sentences';
import { getValuesByNode, type Status } from './storeStatus';

const REPAIRS = ['heal', 'reconnect', 'restart', 'resume'];
/** The real seconds in which the picture shows a request. A read also comes back in them. */
const REQUEST_SECONDS = { write: 0.8, read: 2 };

export function readTouch(
  teller: PartitionTeller,
  { action, before, interrupts }: Touch<Status>,
): Line {
  const { stores, lab } = teller.status;
  const { hasMovedSite, lostMessages } = teller.memory;
  const sentence = describeTouch(action, stores, lab);
  const isRead = action.do === 'send' && action.value === undefined;
  teller.remember({
    ...(!interrupts && EMPTY_MEMORY),
    hasMovedSite: hasMovedSite || action.do === 'distance',
    // A lost write explains the read that follows it.
    lostMessages: isRead ? lostMessages.filter(carriesValue) : [],
    firstFlights: {},
    valuesAtTouch: getValuesByNode(stores),
    caughtUpAfter: {},
    result: sentence,
    savedValue: null,
  });
  rememberLagging(teller, action);
  if (action.do !== 'send') return { kind: 'touch', sentence, details: getDetails(teller) };
  const { asked, written, untold } = teller.memory;
  const { now } = teller;
  teller.remember({
    asked: [...asked, now],
    written: isRead ? written : [...written, now],
    untold: [...untold, now],
  });
  return {
    kind: 'request',
    sentence,
    details: { ...getDetails(teller), valuesBefore: getValuesByNode(before.stores) },
    holdSeconds: REQUEST_SECONDS[isRead ? 'read' : 'write'],
  };
}

function rememberLagging(teller: PartitionTeller, action: Action): void {
  const { stores, lab, key } = teller.status;
  // The replicas of a key that a workload writes never stay equal.
  const divergent = stores
    .filter(({ isDivergent }) => isDivergent && !isMeasuredKey(lab, key))
    .map(({ lane }) => lane.name);
  if (REPAIRS.includes(action.do)) {
    teller.remember({ repairedAt: teller.now, lagging: divergent, hinted: [], catchUps: [] });
    return;
  }
  // A replica that this touch has cut off or stopped has not caught up.
  const lagging = teller.memory.lagging.filter((name) => divergent.includes(name));
  if (lagging.length < teller.memory.lagging.length) teller.remember({ lagging, catchUps: [] });
}

/** Tells where the request that was sent at `sentAt` now stands in every store. */
export function tellAnswers(teller: PartitionTeller, sentAt: Micros): void {
  const { history, story, memory } = teller;
  const { world, lab, stores } = teller.status;
  const requests = stores.flatMap((store) => {
    const sent = viewSentRequests(world, lab, store.lane, world.at, history.runContext.cuts);
    const request = sent.findLast(({ askedAt, heard }) => (heard?.sentAt ?? askedAt) === sentAt);
    return request === undefined ? [] : [{ store, request, sent }];
  });
  const first = requests[0]?.request;
  if (first === undefined) return;
  const outcomes: string[] = [];
  if (requests.some(({ request }) => request.heard?.missed && request.side !== ''))
    outcomes.push('staleRead');
  if (
    memory.hasMovedSite &&
    requests.some(
      ({ store, request, sent }) => judgeRead(history, store.lane, request, sent) === 'EC',
    )
  )
    outcomes.push('distancePaid');
  const result = describeAnswers(requests, first.node, lab);
  teller.tell({ kind: 'answer', sentence: result, outcomes, details: getDetails(teller) });
  const isSaved = requests.every(({ request }) => request.heard?.outcome === 'ok');
  const isLatest = sentAt === story.touchedAt && requests.length === stores.length;
  teller.remember({ result, savedValue: isSaved && isLatest ? first.written : null });
}

export function tellElections(teller: PartitionTeller): void {
  const { stores } = teller.status;
  for (const store of stores) {
    const wasElecting = teller.memory.electing.includes(store.lane.name);
    if (wasElecting ? store.leader === null : !store.needsElection) continue;
    const result = describeElection(store);
    teller.remember({ result });
    teller.tell({ kind: 'election', sentence: result, details: getDetails(teller) });
  }
  const electing = stores.filter(({ needsElection }) => needsElection).map(({ lane }) => lane.name);
  teller.remember({ electing });
}

export function tellCatchUps(teller: PartitionTeller): void {
  for (const store of teller.status.stores) {
    const { memory, now } = teller;
    const { name } = store.lane;
    if (store.isDivergent || !memory.lagging.includes(name)) continue;
    const lagging = memory.lagging.filter((other) => other !== name);
    const after = now - (memory.repairedAt ?? 0);
    const catchUps = [...memory.catchUps, { store: store.name, after }];
    const caughtUpAfter = { ...memory.caughtUpAfter };
    for (const { id, values } of store.nodes)
      if (values.join() !== memory.valuesAtTouch[id]?.join()) caughtUpAfter[id] = after;
    teller.remember({ lagging, catchUps, caughtUpAfter, result: describeCatchUps(catchUps) });
    teller.tell({
      kind: 'caughtUp',
      sentence: describeCatchUp(store, memory.hinted.includes(name)),
      details: getDetails(teller),
      outcomes: lagging.length === 0 ? ['caughtUp'] : [],
    });
  }
}
