/** The function cases about nodes, namespaces, volumes and load balancers. */

import {
  needsCleanup,
  needsUpdate,
} from '../../../../../src/sim/control-plane/cloud-controller-manager/serviceController';
import { updateDeletionConditions } from '../../../../../src/sim/control-plane/controller-manager/controllers/namespace';
import {
  computeZoneState,
  getDesiredNoScheduleTaints,
  getEvictionLimits,
  getEvictionRate,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/nodeLifecycle/sync';
import { findBestMatchForClaim } from '../../../../../src/sim/control-plane/controller-manager/controllers/persistentVolume/sync';
import {
  getMinTolerationSeconds,
  getNoExecuteTaints,
} from '../../../../../src/sim/control-plane/controller-manager/controllers/taintEviction';
import {
  hasAccessModes,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../../../../src/sim/kube/api/storage';
import type { Condition, Node, Service, Taint } from '../../../../../src/sim/kube/api/types';
import { DEFAULT_FLAGS, SOME_TIME } from './inputs';

type Fields = Readonly<Record<string, unknown>>;
type ConditionPairs = readonly (readonly [string, Condition['status']])[];

/** A limit that the case does not set has its flag's default. */
const withDefaultLimits = (input: object) => ({
  ...getEvictionLimits({ flags: DEFAULT_FLAGS }),
  ...input,
});

function buildVolume({
  name,
  labels,
  capacity,
  claimUID,
  class: storageClassName,
  ...spec
}: Fields) {
  const claimRef = claimUID ? { name: 'another', uid: claimUID } : undefined;
  return {
    metadata: { name, labels },
    spec: { ...spec, storageClassName, claimRef, capacity: { storage: capacity } },
    status: { phase: claimUID ? 'Bound' : 'Available' },
  } as unknown as PersistentVolume;
}

function buildClaim({ storage, matchLabels = {}, class: storageClassName, ...spec }: Fields) {
  return {
    metadata: { name: 'claim' },
    spec: {
      selector: { matchLabels },
      ...spec,
      storageClassName,
      resources: { requests: { storage } },
    },
  } as unknown as PersistentVolumeClaim;
}

/** A case lists a Service's metadata and spec fields in one flat object. */
function buildService({
  finalizers,
  annotations,
  uid,
  deleting,
  deletionTimestamp,
  ...spec
}: Fields) {
  const deletion = deleting || deletionTimestamp ? { deletionTimestamp: SOME_TIME } : {};
  return { metadata: { finalizers, annotations, uid, ...deletion }, spec } as unknown as Service;
}

export const CLUSTER_FUNCTIONS = {
  zoneState: ({ ready = 0, notReady = 0, ...limits }: { ready?: number; notReady?: number }) =>
    computeZoneState(ready, notReady, withDefaultLimits(limits)),
  evictionRateQPS: (input: {
    state: ReturnType<typeof computeZoneState>;
    zoneSize?: number;
    allZonesFullyDisrupted?: boolean;
  }) =>
    getEvictionRate(
      input.state,
      input.zoneSize ?? 0,
      input.allZonesFullyDisrupted ?? false,
      withDefaultLimits(input),
    ),
  noScheduleTaintsFromConditions(input: { conditions?: Fields; unschedulable?: boolean }) {
    const conditions = Object.entries(input.conditions ?? {}).map(([type, status]) => ({
      type,
      status,
    }));
    const node = {
      spec: { unschedulable: input.unschedulable },
      status: { conditions },
    } as unknown as Node;
    return getDesiredNoScheduleTaints(node).map((key) => `${key}:NoSchedule`);
  },
  minTolerationSeconds(input: { tolerationSeconds?: readonly (number | null)[] }) {
    const seconds = getMinTolerationSeconds(
      (input.tolerationSeconds ?? []).map((value) =>
        value === null ? {} : { tolerationSeconds: value },
      ),
    );
    return Number.isFinite(seconds) ? seconds : -1;
  },
  noExecuteTaints: ({ taints = [] }: { taints?: readonly Taint[] }) =>
    getNoExecuteTaints({ spec: { taints } }).map(({ key }) => key),

  updateConditions(input: { start?: ConditionPairs; new?: ConditionPairs }) {
    const before = (input.start ?? []).map(([type, status]) => ({ type, status }));
    const failures = Object.fromEntries(
      (input.new ?? []).filter(([, status]) => status === 'True'),
    );
    return updateDeletionConditions(before, failures, '').map(({ type, status }) => [type, status]);
  },

  bestMatch: ({ volumes = [], claim }: { volumes?: readonly Fields[]; claim: Fields }) =>
    findBestMatchForClaim(buildClaim(claim), volumes.map(buildVolume))?.metadata.name ?? null,
  accessModesSatisfied: ({ volume = [], claim = [] }: { volume?: string[]; claim?: string[] }) =>
    hasAccessModes(buildVolume({ accessModes: volume }), buildClaim({ accessModes: claim })),

  needsUpdate: (input: Record<'old' | 'new', Fields>) =>
    needsUpdate(buildService(input.old), buildService(input.new)),
  needsCleanup: (input: Fields) => needsCleanup(buildService(input)),
};
