/** Checks the cloud provider and its controller manager. */

import { WHY_TEXTS } from '../../explain/why/texts';
import {
  type CloudResourceType,
  PROVIDER_ID,
  type ProviderState,
} from '../../sim/cloud-controller-manager/types';
import { checkLeader } from './clients';
import { createStartSuspect, type Finding } from './finding';
import { findCuts } from './network';
import { suspectSettings } from './processChanges';
import type { Scope } from './scope';

/** Checks what the cluster needs to get a resource of this type from its cloud. */
export function checkCloud(scope: Scope, type: CloudResourceType): Finding | null {
  const manager = type === 'volumes' ? null : checkLeader(scope, 'cloud');
  const cuts = scope.listEntities('cloud').map((entity) => findCuts(scope, entity, PROVIDER_ID));
  const cut = cuts.every((found) => found.length > 0) ? cuts[0]?.[0] : undefined;
  return manager ?? cut ?? checkProvider(scope, type) ?? checkQuota(scope, type);
}

function createFinding(scope: Scope, field: string, text: Finding['text']): Finding | null {
  return scope.once(`provider:${field}`, () => ({
    id: `provider:${field}`,
    subject: PROVIDER_ID,
    text,
    listSuspects() {
      const certain = suspectSettings(scope, PROVIDER_ID, new RegExp(`^${field}$`));
      return { certain: certain.length > 0 ? certain : [createStartSuspect(PROVIDER_ID)] };
    },
  }));
}

export function checkProvider(scope: Scope, type: CloudResourceType): Finding | null {
  const { outage, rights } = scope.getState<ProviderState>(PROVIDER_ID)?.terms ?? {};
  if (outage) return createFinding(scope, 'outage', WHY_TEXTS.cloudOutage());
  const isGranted = (rights?.[type] ?? 'granted') === 'granted';
  return isGranted ? null : createFinding(scope, `rights.${type}`, WHY_TEXTS.cloudDenies(type));
}

function checkQuota(scope: Scope, type: CloudResourceType): Finding | null {
  const provider = scope.getState<ProviderState>(PROVIDER_ID);
  if (provider === undefined || type === 'machines') return null;
  const limit = provider.terms.quota[type] ?? Infinity;
  if (provider[type].length < limit) return null;
  return createFinding(scope, `quota.${type}`, WHY_TEXTS.cloudQuota(type, limit));
}
