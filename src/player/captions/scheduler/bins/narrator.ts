/**
 * Generates the captions of the diagram in which the scheduler places pods on nodes. After a user's
 * action, the captions follow one pod at a time from the queue to its node.
 */

import type { Pod } from '../../../../sim/kube/api/types';
import { parseStoredValue } from '../../../writeIndex';
import { createNarrator } from '../../createNarrator';
import { isEvictedByTaint } from '../../map/nodeFailures';
import { mayChangeStatus, readStatus, type Status } from '../../map/status';
import { nameNodes, say as sayOfCluster } from '../../map/texts';
import type { TypedNote } from '../../notes';
import { getOpeningTime } from '../../opening';
import { readArrival, readAttemptEnd, readBinding, readStoredBinding } from './attempts';
import { ask, type BinsMemory, type BinsTeller, EMPTY_MEMORY, toRemovalQuestion } from './memory';
import { conclude, findWait, QUIET_MICROS, tellNotReady } from './review';
import { say } from './texts';
import { readTouch } from './touches';

export const schedulerBinsNarrator = createNarrator<BinsMemory, Status>({
  pace: { holdSeconds: 1.1, speed: 1, quietMicros: QUIET_MICROS },
  initialMemory: EMPTY_MEMORY,
  readStatus,
  // Captions would reveal the fault that the student must find.
  isSilent: ({ lab }) => Boolean(lab),
  getOpeningTime: (scenario) => (scenario.figure === 'placement' ? null : getOpeningTime(scenario)),
  open: () => ({ kind: 'opening', sentence: say('opening') }),
  readTouch,
  readNote,
  readEvent: rememberEvictions,
  review: tellNotReady,
  findWait,
  conclude,
  mayOutdate: mayChangeStatus,
});

function readNote(teller: BinsTeller, note: TypedNote): void {
  if (note.reason === 'scheduled' || note.reason === 'unschedulable') readAttemptEnd(teller, note);
  else if (note.reason === 'bound') readBinding(teller, note);
  else if (note.reason === 'stored') readWrite(teller, note.data.key, note.data.value);
  else if (note.reason === 'printed' && note.data.isError) {
    teller.remember({ addedPod: null });
    ask(teller, { kind: 'failure', name: '' });
  }
}

/** Notices a change to a pod once etcd stores it, since the diagram draws etcd's data. */
function readWrite(teller: BinsTeller, key: string, value: string): void {
  if (!key.startsWith('/registry/pods/')) return;
  const parse = (): Partial<Pod> => parseStoredValue(value);
  if (value.includes('"deletionTimestamp"')) readEviction(teller, parse());
  else if (value.includes('"nodeName"') && !value.includes('"startTime"'))
    readStoredBinding(teller, parse() as Pod);
  else readArrival(teller, key.replace('/registry/pods/', ''));
}

function readEviction(teller: BinsTeller, pod: Partial<Pod>): void {
  const reason = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget')?.reason;
  const { story, memory, now } = teller;
  const nodeName = pod.spec?.nodeName ?? '';
  const isByTaint =
    reason === 'DeletionByTaintManager' &&
    isEvictedByTaint(teller.status, nodeName, pod.metadata?.name ?? '');
  // A pod that stops is written several times, perhaps long after its eviction.
  const isNew =
    isByTaint &&
    readStatus(teller.history, teller.event.id, now).pods.some(
      ({ metadata }) => metadata.uid === pod.metadata?.uid,
    );
  if (isNew && teller.isNews(`tainted ${nodeName}`, 1))
    teller.tell({ kind: 'evict', sentence: sayOfCluster('evictedByTaint', { node: nodeName }) });
  const isOfLostNode =
    !isByTaint && story.isWaiting && story.shown.kind === 'awaitEviction' && now >= memory.dueAt;
  const isOfTouch = memory.questions.some(
    ({ kind, name }) => (kind === 'drain' || kind === 'taint') && name === pod.spec?.nodeName,
  );
  if (pod.metadata && (reason === 'PreemptionByScheduler' || (isOfTouch && !isOfLostNode)))
    ask(teller, toRemovalQuestion(pod as Pod));
  else if (isOfLostNode) {
    const node = nameNodes([...new Set([...memory.evictedNodes, pod.spec?.nodeName ?? ''])].sort());
    teller.remember({ attempt: null, evictedNodes: [] });
    teller.tell({ kind: 'evict', sentence: sayOfCluster('evicted', { node }) });
  }
}

/** Nodes in different zones are given up together, but their pods change one after another. */
function rememberEvictions(teller: BinsTeller): void {
  const { story, memory, event } = teller;
  if (!story.isWaiting || story.shown.kind !== 'awaitEviction') return;
  const nodes = event.notes.flatMap(({ reason, data }) =>
    reason === 'evicted' ? String(data.node) : [],
  );
  if (nodes.length > 0) teller.remember({ evictedNodes: [...memory.evictedNodes, ...nodes] });
}
