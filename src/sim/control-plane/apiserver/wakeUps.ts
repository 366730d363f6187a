/** Sends the wake-ups (see `WakeUp`) that the changes in a server's watch cache call for. */

import type { Component, Effect } from '../../base/kernel/types';
import { TOKEN_SECRET_TYPE } from '../../kube/api/accountTokens';
import { getObjectKey } from '../../kube/api/api';
import {
  getPodClaims,
  isFileSystemResizePending,
  needsExpansion,
  type PersistentVolumeClaim,
} from '../../kube/api/storage';
import type { KubeObject, Pod } from '../../kube/api/types';
import { NODE_TTL_ANNOTATION, type WakeUp } from '../../kube/api/wakeUp';
import type { KubeSpec } from '../../kube/config/spec';
import { listSpareIds } from '../../kube/config/topology';
import { certificateRequestKind } from './kinds/certificateKind';
import { podKind } from './kinds/podKind';
import { claimKind } from './kinds/storageKinds';
import { serviceCidrKind, volumeAttributesClassKind } from './kinds/storedOnlyKinds';
import type { ApiServerState, CacheChange, WatchCache } from './types';

type Change = Omit<CacheChange, 'revision'>;

export function withWakeUps(
  server: Component<ApiServerState>,
  kube: KubeSpec,
): Component<ApiServerState> {
  // The Nodes of simulated kubelets wake nothing, or every run would have events for it.
  const kubeletKeys = new Set(kube.kubelets.map(({ name }) => `${NODE_PREFIX}${name}`));
  const mayWake = (key: string) =>
    WAKING_PREFIXES.some((prefix) => key.startsWith(prefix)) && !kubeletKeys.has(key);
  return {
    react(state, event, entities, network) {
      const result = server.react(state, event, entities, network);
      const [next, effects] = result;
      if (next.cache.objects === state.cache.objects) return result;
      const calls: Effect[] = [];
      for (const change of listChanges(next.cache, state.cache, mayWake))
        calls.push(...getWakeUps(change, next.cache, kube));
      return calls.length === 0 ? result : [next, [...effects, ...calls]];
    },
  };
}

function listUnder(
  { objects }: WatchCache,
  prefix: string,
): readonly (readonly [string, KubeObject])[] {
  return objects.range(prefix, `${prefix.slice(0, -1)}0`);
}

const NODE_PREFIX = '/registry/minions/';
const SECRET_PREFIX = '/registry/secrets/';
/** The kinds whose controllers start with their first object, by key prefix. */
const TOPICS_BY_PREFIX = new Map<string, WakeUp['topic']>([
  [certificateRequestKind.prefix, 'certificates'],
  ['/registry/secrets/kube-system/bootstrap-token-', 'bootstrapTokens'],
  [volumeAttributesClassKind.prefix, 'attributesClasses'],
  ['/registry/validatingadmissionpolicies/', 'policies'],
  [serviceCidrKind.prefix, 'serviceCidrs'],
]);
const WAKING_PREFIXES = [...TOPICS_BY_PREFIX.keys(), claimKind.prefix, NODE_PREFIX, SECRET_PREFIX];

/** In a cache that has just been filled, every object counts as new. */
function listChanges(
  cache: WatchCache,
  before: WatchCache,
  mayWake: (key: string) => boolean,
): Change[] {
  if (!before.isReady)
    return WAKING_PREFIXES.flatMap((prefix) => listUnder(cache, prefix))
      .filter(([key]) => mayWake(key))
      .map(([key, object]) => ({
        key,
        object,
        before: null,
      }));
  const changes: Change[] = [];
  for (let i = cache.window.length - 1; i >= 0; i -= 1) {
    const change = cache.window.at(i);
    if (change === undefined || change.revision <= before.revision) break;
    // Reading the objects of a change decodes them, so other kinds are skipped by their key.
    if (mayWake(change.key)) changes.push(change);
  }
  return changes;
}

function getWakeUps({ key, object, before }: Change, cache: WatchCache, kube: KubeSpec): Effect[] {
  if (object === null) return [];
  const wake = (targets: readonly string[], details: Omit<WakeUp, 'type'>): Effect[] =>
    targets.map((to) => ({ kind: 'call', to, body: { type: 'WAKE_UP', ...details } }));
  const managers = [
    ...kube.controllers.names.map((name) => `controllers/${name}`),
    ...listSpareIds(kube.controlPlane, 'kube-controller-manager'),
  ];
  for (const [prefix, topic] of TOPICS_BY_PREFIX)
    if (key.startsWith(prefix)) return wake(before === null ? managers : [], { topic });
  if (key.startsWith(SECRET_PREFIX))
    return wake(before === null && Object(object).type === TOKEN_SECRET_TYPE ? managers : [], {
      topic: 'tokenSecrets',
    });
  if (key.startsWith(NODE_PREFIX))
    return wake(lacksTtl(object) && !(before && lacksTtl(before)) ? managers : [], {
      topic: 'nodeTtl',
    });
  const [claim, old] = [object as PersistentVolumeClaim, before as PersistentVolumeClaim | null];
  const hasBecome = (test: typeof needsExpansion) => test(claim) && !(old && test(old));
  const sidecars = kube.storage && kube.storage.driver !== 'in-tree' ? ['storage/provisioner'] : [];
  return [
    ...wake(hasBecome(needsExpansion) ? [...managers, ...sidecars] : [], { topic: 'expansion' }),
    ...wake(hasBecome(isFileSystemResizePending) ? findKubelets(claim, cache, kube) : [], {
      topic: 'expansion',
      claim: getObjectKey(claim),
    }),
  ];
}

function lacksTtl({ metadata }: KubeObject): boolean {
  return metadata.annotations?.[NODE_TTL_ANNOTATION] === undefined;
}

/** Returns the kubelets that have started a pod with the claim. */
function findKubelets(claim: PersistentVolumeClaim, cache: WatchCache, kube: KubeSpec): string[] {
  const pods = listUnder(cache, `${podKind.prefix}${claim.metadata.namespace}/`)
    .map(([, pod]) => pod as Pod)
    .filter(
      (pod) =>
        pod.status?.startTime && getPodClaims(pod).some(({ key }) => key === getObjectKey(claim)),
    );
  return kube.kubelets
    .filter(({ name }) => pods.some(({ spec }) => spec.nodeName === name))
    .map(({ name }) => `kubelet/${name}`);
}
