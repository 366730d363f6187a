/**
 * Nearly every write in a cluster at rest changes only a Lease's `renewTime`. No built-in rule reads
 * that field, so such a write is admitted like the one before it.
 */

import { isSameJson } from '../../../base/kernel/json';
import type { Draft } from '../../../base/kernel/update';
import { formatTimestamp, isTime } from '../../../kube/api/time';
import type { Lease } from '../../../kube/api/types';
import { leaseKind } from '../kinds/leaseKind';
import {
  mutatingWebhookKind,
  policyBindingKind,
  validatingWebhookKind,
} from '../kinds/webhookKinds';
import { createManagedFieldsEntry } from '../managed-fields/fieldSets';
import type { InFlightRequest, WatchCache } from '../types';
import { listConfiguration } from './configuration';
import type { ApiServerContext } from './etcdClient';
import { getRegistryKey } from './reading';

const MICRO_TIME_PATTERN = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/;

/**
 * If a routed request only renews `last`, moves it to the storage stage as the stages in between
 * would, and returns the new Lease. Otherwise it changes nothing and returns null.
 */
export function prepareRenewal(
  { state, now }: ApiServerContext,
  inFlight: Draft<InFlightRequest>,
  last: Lease,
): Lease | null {
  const { request, info } = inFlight;
  const key = getRegistryKey(leaseKind, info.namespace, info.name);
  const existing = state.cache.objects.get(key) as Lease | undefined;
  const sent = request.body as Lease; // compared with the stored Lease below
  const renewTime = sent?.spec?.renewTime;
  const owner = last.metadata.managedFields?.[0];
  if (
    existing === undefined ||
    owner === undefined ||
    owner.manager !== request.agent ||
    typeof renewTime !== 'string' ||
    renewTime === last.spec.renewTime ||
    !MICRO_TIME_PATTERN.test(renewTime) ||
    !isTime(renewTime) ||
    !isSameExcept('spec', sent, existing) ||
    !isSameExcept('renewTime', sent.spec, last.spec) ||
    !isSameExcept('metadata', existing, last) ||
    !isSameExcept('resourceVersion', existing.metadata, last.metadata)
  )
    return null;
  const { metadata } = existing;
  const entry = createManagedFieldsEntry(owner, formatTimestamp(state.epoch, now), owner.fieldsV1);
  const renewed = { ...sent, metadata: { ...metadata, managedFields: [entry] } };
  inFlight.stage = 'storage';
  inFlight.existing = existing;
  inFlight.sent = sent;
  inFlight.object = renewed;
  inFlight.mutations = [
    { by: 'request', object: sent },
    { by: 'strategy', object: { ...sent, metadata } },
  ];
  return renewed;
}

/** Returns an admitted update's Lease if it has one manager and no webhook or policy can see it. */
export function getRenewableLease(cache: WatchCache, inFlight: InFlightRequest): Lease | null {
  const { kind, info, request } = inFlight;
  if (kind !== leaseKind || info.verb !== 'update' || inFlight.existing === null) return null;
  const lease = inFlight.object as Lease; // an update of this kind stores a Lease
  const [owner, ...others] = lease.metadata.managedFields ?? [];
  const isRenewable =
    owner?.operation === 'Update' &&
    owner.apiVersion === kind.apiVersion &&
    !owner.subresource &&
    owner.fieldsV1['f:spec']?.['f:renewTime'] !== undefined &&
    others.length === 0 &&
    !inFlight.hasGatedFields &&
    info.query.fieldManager === undefined &&
    request.headers?.['user-agent'] === undefined &&
    [mutatingWebhookKind, validatingWebhookKind, policyBindingKind].every(
      ({ prefix }) => listConfiguration(cache, prefix).length === 0,
    );
  return isRenewable ? lease : null;
}

function isSameExcept<T extends object>(ignored: keyof T, a: T, b: T): boolean {
  for (const name in a) if (name !== ignored && !isSameJson(a[name], b[name])) return false;
  for (const name in b) if (a[name] === undefined && b[name] !== undefined) return false;
  return true;
}
