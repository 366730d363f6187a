import type { ApiServerState } from '../../types';
import { disruptionBudget } from '../eviction';
import { defaultStorageClass } from './defaultStorageClass';
import { defaultTolerationSeconds } from './defaultTolerationSeconds';
import { namespaceLifecycle } from './namespaceLifecycle';
import { persistentVolumeClaimResize } from './persistentVolumeClaimResize';
import type { Plugin } from './plugin';
import { priority } from './priority';
import { runtimeClass } from './runtimeClass';
import { serviceAccount } from './serviceAccount';
import { storageObjectInUseProtection } from './storageObjectInUseProtection';
import { taintNodesByCondition } from './taintNodesByCondition';

/** In the order in which the server runs them, whatever the order of its flags (pkg/kubeapiserver/options/plugins.go). */
const PLUGINS: readonly Plugin[] = [
  namespaceLifecycle,
  serviceAccount,
  taintNodesByCondition,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageObjectInUseProtection,
  persistentVolumeClaimResize,
  runtimeClass,
];

export type Phase = 'mutate' | 'validate';
type Write = NonNullable<Plugin['handles']>[number];

/** Those that are asked about such a write. */
export function pluginsFor(_state: ApiServerState, phase: Phase, write: Write): readonly Plugin[] {
  return [...PLUGINS, disruptionBudget].filter(
    (plugin) => phase in plugin && (plugin.handles?.includes(write) ?? true),
  );
}
