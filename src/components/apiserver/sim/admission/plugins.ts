import type { ApiServerState } from '../../types';
import { disruptionBudget } from '../eviction';
import { alwaysPullImages } from './alwaysPullImages';
import { defaultStorageClass } from './defaultStorageClass';
import { defaultTolerationSeconds } from './defaultTolerationSeconds';
import { limitRanger } from './limitRanger';
import { namespaceLifecycle } from './namespaceLifecycle';
import { persistentVolumeClaimResize } from './persistentVolumeClaimResize';
import type { Plugin } from './plugin';
import { priority } from './priority';
import { resourceQuota } from './resourceQuota';
import { runtimeClass } from './runtimeClass';
import { serviceAccount } from './serviceAccount';
import { storageObjectInUseProtection } from './storageObjectInUseProtection';
import { taintNodesByCondition } from './taintNodesByCondition';
import { validatingAdmissionPolicy } from './validatingAdmissionPolicy';
import { mutatingAdmissionWebhook, validatingAdmissionWebhook } from './webhooks';

/** In the order in which the server runs them, whatever the order of its flags (pkg/kubeapiserver/options/plugins.go). */
const PLUGINS: readonly Plugin[] = [
  namespaceLifecycle,
  limitRanger,
  serviceAccount,
  taintNodesByCondition,
  alwaysPullImages,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageObjectInUseProtection,
  persistentVolumeClaimResize,
  runtimeClass,
  mutatingAdmissionWebhook,
  validatingAdmissionPolicy,
  validatingAdmissionWebhook,
  resourceQuota,
];

export type Phase = 'mutate' | 'validate';
type Write = NonNullable<Plugin['handles']>[number];

const chosen = new WeakMap<ApiServerState['options'], Map<string, readonly Plugin[]>>();

/** Those that the flags leave on, and that are asked about such a write. */
export function pluginsFor(
  { options }: ApiServerState,
  phase: Phase,
  write: Write,
): readonly Plugin[] {
  const known = chosen.get(options) ?? new Map<string, readonly Plugin[]>();
  let plugins = known.get(phase + write);
  if (plugins === undefined) {
    const isOn = ({ name, isOptional }: Plugin) =>
      isOptional
        ? options['enable-admission-plugins'].includes(name)
        : !options['disable-admission-plugins'].includes(name);
    plugins = [...PLUGINS.filter(isOn), disruptionBudget].filter(
      (plugin) => phase in plugin && (plugin.handles?.includes(write) ?? true),
    );
    chosen.set(options, known.set(phase + write, plugins));
  }
  return plugins;
}
