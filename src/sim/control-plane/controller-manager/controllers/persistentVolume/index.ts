/**
 * The persistent volume controller.
 *
 * Simplified: One worker handles claims and volumes, and its periods count from the start of the
 * run. Volumes are not recycled.
 */

import { SortedMap } from '../../../../base/kernel/sortedMap';
import { getObjectKey } from '../../../../kube/api/api';
import type {
  PersistentVolumeClaim as Claim,
  PersistentVolume as Volume,
} from '../../../../kube/api/storage';
import type { KubeObject } from '../../../../kube/api/types';
import type { InformerChange } from '../../../../kube/client/informer';
import { listCached } from '../../../../kube/controller-runtime/caches';
import {
  type Controller,
  type ControllerContext,
  defineController,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import { claimChart, volumeChart } from './chart';
import {
  type BinderContext,
  enqueueAtResync,
  getClaim,
  getClaimRefKey,
  getVolume,
  type VolumePlugin,
  type WrittenObjects,
} from './sync';

/**
 * Binds claims and volumes in four writes, and can resume from stored state after any of them
 * (pkg/controller/volume/persistentvolume). Keys with a namespace are claims.
 */
export const volumeBinder = defineController<WrittenObjects>({
  name: 'persistentvolume-binder-controller',
  account: 'persistent-volume-binder',
  eventSource: 'persistentvolume-controller',
  workers: 1,
  retries: 0,
  memory: SortedMap.of(),
  eventHandlers: { persistentvolumes: onVolumeChange, persistentvolumeclaims: onClaimChange },
  readOnlyCaches: ['storageclasses', 'pods'],
  sync: syncKey,
});

export function createBinderWithPlugin(plugin: VolumePlugin): Controller {
  const readOnlyCaches = [...(volumeBinder.readOnlyCaches ?? []), 'nodes'] as const;
  return {
    ...volumeBinder,
    readOnlyCaches,
    sync: (ctx) => syncKey(ctx as BinderContext, plugin),
  }; // the context's memory is the binder's
}

function onObjectChange(
  { type, object }: InformerChange,
  ctx: ControllerContext<WrittenObjects>,
  counterparts: readonly KubeObject[],
) {
  if (type === 'deleted') ctx.updateMemory((written) => written.without(getObjectKey(object)));
  else ctx.enqueue(getObjectKey(object));
  for (const key of counterparts.map(getObjectKey))
    if (type === 'deleted') ctx.enqueue(key);
    else enqueueAtResync(ctx, key);
}

function onVolumeChange(
  change: InformerChange<Volume>,
  ctx: ControllerContext<WrittenObjects>,
): void {
  const claims = listCached(ctx.caches, 'persistentvolumeclaims');
  onObjectChange(
    change,
    ctx,
    claims.filter(({ spec }) => spec.volumeName === change.object.metadata.name),
  );
}

function onClaimChange(
  change: InformerChange<Claim>,
  ctx: ControllerContext<WrittenObjects>,
): void {
  const volumes = listCached(ctx.caches, 'persistentvolumes');
  onObjectChange(
    change,
    ctx,
    volumes.filter((volume) => getClaimRefKey(volume) === getObjectKey(change.object)),
  );
}

function syncKey(ctx: BinderContext, plugin?: VolumePlugin): SyncTask {
  if (ctx.key.includes('/')) {
    const claim = getClaim(ctx, ctx.key);
    return claimChart.run(ctx, claim && { ctx, plugin, claim, volume: null });
  }
  const volume = getVolume(ctx, ctx.key);
  return volumeChart.run(ctx, volume && { ctx, plugin, volume, claim: null });
}
