/** Computes the fingerprint that a link carries as `h=`, and checks a link against a replay. */

import { formatFingerprint } from '../sim/kernel/traceDigest';
import type { History } from './history';
import {
  CAN_REPRODUCE_STATE_HASH,
  computeStateFingerprint,
  isStateFingerprint,
} from './legacyFingerprint';
import { nextTask } from './nextTask';
import { encodeTraceChecksums } from './traceChecksums';
import type { ProofClaim, ProofResult } from './types';

/** The worker yields after hashing this many events, which takes some tens of milliseconds. */
const EVENTS_PER_TASK = 10_000;

/** Returns the fingerprint of the first `step` events. It depends on the trace alone, not on the state. */
export async function computeFingerprint(history: History, step: number): Promise<string> {
  while (history.digests.length + EVENTS_PER_TASK < step) {
    history.digests.extendTo(history.digests.length + EVENTS_PER_TASK);
    await nextTask();
  }
  return formatFingerprint(history.digests.at(step));
}

/** Compares what a link claims about its moment with the replay after `step` events. */
export async function checkProof(
  history: History,
  step: number,
  claim: ProofClaim,
  canReproduceStateHash: boolean = CAN_REPRODUCE_STATE_HASH,
): Promise<ProofResult> {
  if (!isStateFingerprint(claim.fingerprint)) {
    const found = await computeFingerprint(history, step);
    return { found, ok: found === claim.fingerprint };
  }
  if (canReproduceStateHash) {
    const found = await computeStateFingerprint(history.worldAt(step));
    return { found, ok: found === claim.fingerprint };
  }
  return {
    found: await computeFingerprint(history, step),
    ok: matchesReplay(history, step, claim),
  };
}

/** Checks a link by everything but its fingerprint. A link that holds nothing else passes. */
function matchesReplay(history: History, step: number, claim: ProofClaim): boolean {
  if (claim.step !== undefined && claim.step !== step) return false;
  // The checksums cover the number of events and the time of each.
  if (claim.checksums !== '') return claim.checksums === encodeTraceChecksums(history, step);
  // A link has both `k` and `t` only when `t` is the time of that event.
  return (
    claim.step === undefined || claim.at === undefined || claim.at === history.getTimeAtStep(step)
  );
}
