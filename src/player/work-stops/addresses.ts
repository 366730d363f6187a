/** Only the cloud's picture draws a LoadBalancer Service without users, so sentences must follow it. */

import { getObjectKey } from '../../sim/kube/api/api';
import { hasAddress, listUsedServices, type Status } from '../captions/map/status';
import type { Sentence } from '../captions/sentences';
import { say } from './texts';

/** The keys of those that have no address. */
export function listPendingServices({ balancers, world }: Status): string[] {
  return balancers
    .filter((service) => !hasAddress(service))
    .map(getObjectKey)
    .filter((key) => !listUsedServices(world).includes(key));
}

export function describeNewAddresses(
  { balancers }: Status,
  werePending: readonly string[],
): Sentence[] {
  return balancers
    .filter((service) => werePending.includes(getObjectKey(service)))
    .filter((service) => hasAddress(service) && !service.metadata.deletionTimestamp)
    .map(({ metadata: { name } }) => say('hasAddress', { name }));
}
