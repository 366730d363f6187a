/** Answers the query `captions`, while the run is still being computed. */

import type { History } from '../history';
import { nextTask } from '../nextTask';
import { CaptionLog } from './captionLog';
import { loadNarrator } from './narrators';
import type { CaptionBatch, CaptionRequest } from './types';

/** After this long, the page gets what is known so far, and asks again. */
const MAX_ANSWER_MS = 100;
const EVENTS_PER_SLICE = 1_000;
/** At real speed, the ten heartbeats a second of a bare etcd cluster would flash. */
const HEARTBEAT_REST_SPEED = 0.1;

/** `computeUntil` has the run computed in the background. It throws once the run has been left. */
export async function queryCaptions(
  history: History,
  { panel, after, until }: CaptionRequest,
  computeUntil: (at: number) => void,
): Promise<CaptionBatch> {
  const { cluster } = history.input.scenario;
  const narrator = await loadNarrator(panel, cluster);
  const { lookaheadMicros, restSpeed = cluster.kube === null ? HEARTBEAT_REST_SPEED : 1 } =
    narrator;
  const log = history.captionLogs.get(narrator) ?? new CaptionLog(narrator);
  history.captionLogs.set(narrator, log);
  const since = performance.now();
  for (;;) {
    const needed = Math.min(until, history.endAt);
    computeUntil(needed);
    log.read(history, needed, EVENTS_PER_SLICE);
    if (log.readUntil >= needed || performance.now() - since > MAX_ANSWER_MS) break;
    await nextTask();
  }
  const { readUntil } = log;
  return { captions: log.list(history, after), readUntil, lookaheadMicros, restSpeed };
}
