/**
 * Keeps a recount from erasing what admission has just charged for an object that etcd is still
 * storing.
 *
 * Upstream has no such memory, and seldom needs it: its kubelet removes a stopped pod only at the
 * next relist (pod_workers.go, podWorkerLoop), and on a fast disk a write ends within the 5 ms
 * before a retry. Here a stopped pod goes at once and a write takes 20 ms, so the recount would
 * often fall between a charge and its object.
 *
 * Kubernetes 1.34.3, with a scripted kubelet, lost a charge after 1 of 200 graceful deletions of a
 * pod, 6 of 140 forced ones, and 10 of 60 deletions of a Deployment's ReplicaSet.
 */

import type { Micros } from '../../../base/kernel/types';
import { getObjectKey } from '../../../kube/api/api';
import { addQuantities, compareQuantities } from '../../../kube/api/quantity';
import type { ResourceQuota } from '../../../kube/api/quotas';

/** An increase of one amount in a quota's `status.used`. */
export interface Charge {
  readonly quotaKey: string;
  /** Such as `requests.cpu`. */
  readonly name: string;
  readonly amount: string;
  readonly expiresAt: Micros;
}

/**
 * A charge is remembered for as long as several writes to a healthy etcd take. If etcd or the watch
 * is slower, the charge is lost, as it is upstream.
 */
const CHARGE_LIFETIME_MICROS: Micros = 100_000;

/** Lists the amounts that have risen between two versions of a quota. */
export function listCharges(before: ResourceQuota, after: ResourceQuota, now: Micros): Charge[] {
  return Object.entries(after.status?.used ?? {}).flatMap(([name, used]): Charge[] => {
    const earlier = before.status?.used?.[name];
    if (earlier === undefined || compareQuantities(used, earlier) <= 0) return [];
    const amount = addQuantities(used, `-${earlier}`);
    return [
      { quotaKey: getObjectKey(after), name, amount, expiresAt: now + CHARGE_LIFETIME_MICROS },
    ];
  });
}

export function withoutExpired(charges: readonly Charge[], now: Micros): Charge[] {
  return charges.filter(({ expiresAt }) => expiresAt > now);
}

/**
 * Adds charges to a counted amount. Their objects may have been counted already, so the result never
 * exceeds what the quota has `charged`.
 */
export function addCharges(counted: string, charges: readonly Charge[], charged: string): string {
  if (compareQuantities(counted, charged) >= 0) return counted;
  const sum = charges.reduce((total, { amount }) => addQuantities(total, amount), counted);
  return compareQuantities(sum, charged) < 0 ? sum : charged;
}
