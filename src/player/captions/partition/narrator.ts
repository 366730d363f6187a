/**
 * Generates the captions of the diagram that compares replicated stores, such as etcd and
 * Cassandra, in a network partition.
 */

import { carriesValue } from '../../../sim/consistency/tellingMessages';
import { hasWorkload } from '../../../sim/consistency/types';
import { toPastMessageView } from '../../../sim/inspection/observer';
import type { SimEvent } from '../../../sim/kernel/types';
import { createNarrator } from '../createNarrator';
import { hasNote, type TypedNote } from '../notes';
import type { Ending, Wait } from '../story';
import { readTouch, tellAnswers, tellCatchUps, tellElections } from './consequences';
import { EMPTY_MEMORY, getDetails, type PartitionMemory, type PartitionTeller } from './memory';
import { findStoreWait, followMessages } from './pace';
import { describeMissedWrite, describeOpening } from './sentences';
import { readStatus, type Status } from './storeStatus';
import { say } from './texts';

/** Background clients cause many events, so the stores' state is then read only this often. */
const WORKLOAD_LOOK_MICROS = 100_000;
/** The names of the clients that send the user's requests start with this. */
const USER_CLIENT_PREFIX = 'u';
/** The events at which a replica can get a write that it has missed. */
const CATCH_UP_EVENTS: ReadonlySet<string> = new Set(['HINT', 'DISK', 'SYNCED']);

export const partitionNarrator = createNarrator<PartitionMemory, Status>({
  pace: { holdSeconds: 1, speed: 1, quietMicros: 0 },
  initialMemory: EMPTY_MEMORY,
  readStatus,
  isSilent: ({ cluster }) => cluster.lab === null,
  getOpeningTime: ({ cluster }) => (cluster.lab?.sites === undefined ? null : 0),
  open: ({ status: { stores, lab, key } }) => ({
    kind: 'opening',
    sentence: describeOpening(stores, lab, key),
  }),
  readTouch,
  readNote,
  readEvent,
  review,
  findWait,
  conclude,
  mayOutdate,
});

function readNote(teller: PartitionTeller, { reason, data }: TypedNote): void {
  const { asked, untold } = teller.memory;
  if (reason !== 'answer' || !data.client.startsWith(USER_CLIENT_PREFIX)) return;
  if (asked.includes(data.sentAt)) teller.remember({ untold: [...untold, data.sentAt] });
}

function readEvent(teller: PartitionTeller): void {
  const { kind, to, body } = teller.event;
  const { hinted, untold } = teller.memory;
  if (kind === 'dropped') rememberLoss(teller);
  if (kind === 'message' && body.type === 'HINT')
    teller.remember({ hinted: [...hinted, to.split('/')[1] ?? ''] });
  if (untold.length > 0) teller.requestReview();
}

function rememberLoss(teller: PartitionTeller): void {
  const { asked, lostMessages } = teller.memory;
  if (asked.length === 0 || teller.history.runContext.cluster.lab?.sites === undefined) return;
  const flight = toPastMessageView(teller.event);
  if (flight?.dropped?.reason !== 'cut') return;
  const isOfRequest = carriesValue(flight) || flight.type === 'ReadIndex';
  const isKnown = lostMessages.some(({ from, to }) => from === flight.from && to === flight.to);
  if (isOfRequest && !isKnown) teller.remember({ lostMessages: [...lostMessages, flight] });
}

function review(teller: PartitionTeller): void {
  tellElections(teller);
  tellCatchUps(teller);
  const untold = [...new Set(teller.memory.untold)];
  const writes = untold.filter((sentAt) => teller.memory.written.includes(sentAt));
  const traveling = writes.length > 0 && followMessages(teller) !== null ? writes : [];
  for (const sentAt of untold) if (!traveling.includes(sentAt)) tellAnswers(teller, sentAt);
  teller.remember({ untold: traveling });
}

function findWait(teller: PartitionTeller): Wait | null {
  const { lab } = teller.status;
  const wait = followMessages(teller) ?? findStoreWait(teller);
  const later = teller.now + WORKLOAD_LOOK_MICROS;
  const isBusy = hasWorkload(lab) && later + WORKLOAD_LOOK_MICROS < (lab.workload.stop ?? Infinity);
  return wait && { ...wait, details: getDetails(teller), reviewAt: isBusy ? later : teller.now };
}

function conclude(teller: PartitionTeller): Ending {
  const { stores, lab, key } = teller.status;
  const { lagging, savedValue, result } = teller.memory;
  const behind = stores.find(({ lane, isDivergent }) => isDivergent && lagging.includes(lane.name));
  const missed = savedValue === null ? null : describeMissedWrite(savedValue, stores, lab);
  // A value that has arrived everywhere is not missing when a later write replaces it.
  if (missed === null) teller.remember({ savedValue: null });
  const sentence = behind
    ? say('divergent', { store: behind.name })
    : (missed ?? result ?? describeOpening(stores, lab, key));
  return { kind: 'rest', sentence, details: getDetails(teller) };
}

function mayOutdate(event: SimEvent, { lagging, savedValue }: PartitionMemory): boolean {
  if (lagging.length === 0 && savedValue === null) return false;
  return (
    event.kind === 'action' ||
    CATCH_UP_EVENTS.has(event.body.type) ||
    hasNote(event, ({ reason }) => reason === 'stored')
  );
}
