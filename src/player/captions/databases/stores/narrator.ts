/**
 * Generates the captions of the diagram that compares replicated stores, such as etcd and
 * Cassandra, in a network partition.
 */

import type { SimEvent } from '../../../../sim/base/kernel/types';
import { toPastMessageView } from '../../../../sim/cluster/assembly/observer';
import { hasWorkload } from '../../../../sim/databases/settings';
import { carriesValue } from '../../../../sim/databases/tellingMessages';
import { createNarrator } from '../../createNarrator';
import type { TypedNote } from '../../notes';
import type { Wait } from '../../story';
import { mayChangeFate } from '../../writeFate';
import { tellAnswers } from './answers';
import { readTouch, tellCatchUps, tellElections, tellStepDowns } from './consequences';
import { conclude } from './ending';
import { updateFates } from './fates';
import { EMPTY_MEMORY, getDetails, type StoresMemory, type StoresTeller } from './memory';
import { findStoreWait, followMessages } from './pace';
import { tellForgotten } from './powerCuts';
import { readRollback } from './reconciliation';
import { describeOpening } from './sentences';
import { getLaneName, readStatus, type Status } from './storeStatus';

/** Background clients cause many events, so the stores' state is then read only this often. */
const WORKLOAD_LOOK_MICROS = 100_000;
/** The names of the clients that send the user's requests start with this. */
const USER_CLIENT_PREFIX = 'u';
/** The events at which a replica can get a write that it has missed. */
const CATCH_UP_EVENTS: ReadonlySet<string> = new Set([
  'PUT',
  'REPAIR',
  'HINT',
  'DISK',
  'SYNCED',
  'Append',
  'Difference',
]);

export const databaseStoresNarrator = createNarrator<StoresMemory, Status>({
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
  resumesStory: ({ notes }) => notes.some(({ reason }) => reason === 'rolledBack'),
});

function readNote(teller: StoresTeller, { reason, data }: TypedNote): void {
  const { requests, untold, unconfirmed } = teller.memory;
  if (reason !== 'answer' || !data.client.startsWith(USER_CLIENT_PREFIX)) return;
  const request = requests.find(({ sentAt }) => sentAt === data.sentAt);
  if (request === undefined) return;
  teller.remember({ untold: [...untold, data.sentAt] });
  const { key, value, offStores, commitIndexes } = request;
  if (value === null || data.outcome === 'ok') return;
  const lane = getLaneName(teller.event.to);
  const wasRefused = data.outcome === 'fail' || offStores.includes(lane);
  const write = { lane, key, value, wasRefused, afterIndex: commitIndexes[lane] ?? 0 };
  teller.remember({ unconfirmed: [...unconfirmed, { ...write, verdict: 'open', isOld: false }] });
}

function readEvent(teller: StoresTeller): void {
  const { kind, to, body } = teller.event;
  const { hinted, untold } = teller.memory;
  if (kind === 'dropped') rememberLoss(teller);
  readRollback(teller);
  if (kind === 'message' && body.type === 'HINT')
    teller.remember({ hinted: [...hinted, getLaneName(to)] });
  if (untold.length > 0) teller.requestReview();
}

function rememberLoss(teller: StoresTeller): void {
  const { requests, lostMessages } = teller.memory;
  if (requests.length === 0 || teller.history.runContext.cluster.lab?.sites === undefined) return;
  const flight = toPastMessageView(teller.event);
  if (flight?.dropped?.reason !== 'cut') return;
  const isOfRequest = carriesValue(flight) || flight.type === 'ReadIndex';
  const isKnown = lostMessages.some(({ from, to }) => from === flight.from && to === flight.to);
  if (isOfRequest && !isKnown) teller.remember({ lostMessages: [...lostMessages, flight] });
}

function review(teller: StoresTeller): void {
  tellForgotten(teller);
  tellStepDowns(teller);
  tellElections(teller);
  tellCatchUps(teller);
  tellAnswers(teller);
  updateFates(teller);
}

function findWait(teller: StoresTeller): Wait | null {
  const { lab } = teller.status;
  const wait = followMessages(teller) ?? findStoreWait(teller);
  const later = teller.now + WORKLOAD_LOOK_MICROS;
  const isBusy = hasWorkload(lab) && later + WORKLOAD_LOOK_MICROS < (lab.workload.stop ?? Infinity);
  return wait && { ...wait, details: getDetails(teller), reviewAt: isBusy ? later : teller.now };
}

function mayOutdate(event: SimEvent, { mayChange }: StoresMemory): boolean {
  return (
    event.kind === 'action' ||
    (mayChange && (CATCH_UP_EVENTS.has(event.body.type) || mayChangeFate(event)))
  );
}
