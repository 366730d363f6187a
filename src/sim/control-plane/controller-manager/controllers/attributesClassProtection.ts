/** Keeps a deleted VolumeAttributesClass while a volume or a claim names it (volume/vacprotection). */

import { buildApiPath } from '../../../kube/api/api';
import {
  PROTECTION_FINALIZERS,
  type ProtectedObject,
  withProtectionFinalizer,
} from '../../../kube/api/storage';
import type { KubeObject } from '../../../kube/api/types';
import type { InformerChange } from '../../../kube/client/informer';
import { listCached } from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';

const RESOURCE = { apiVersion: 'storage.k8s.io/v1', resource: 'volumeattributesclasses' };
const INFORMER = 'protection/volumeattributesclasses';

/** A volume or a claim. */
interface ClassUser extends KubeObject {
  readonly spec: { readonly volumeAttributesClassName?: string };
  readonly status?: {
    readonly currentVolumeAttributesClassName?: string;
    readonly modifyVolumeStatus?: { readonly targetVolumeAttributesClassName?: string };
  };
}

export const attributesClassProtectionController = defineController<null>({
  name: 'volumeattributesclass-protection-controller',
  account: 'volumeattributesclass-protection-controller',
  wakesOn: 'attributesClasses',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  privateInformers: { [INFORMER]: { ...RESOURCE, query: '' } },
  eventHandlers: { persistentvolumes: enqueueClasses, persistentvolumeclaims: enqueueClasses },
  onPrivateChange: ({ informer, type, object }, ctx) => {
    if (informer === INFORMER && type !== 'deleted') ctx.enqueue(object.metadata.name);
  },
  *sync(ctx) {
    const { caches, key: name } = ctx;
    const object = caches.informers.get(INFORMER)?.objects.get(name) as ProtectedObject | undefined;
    if (object === undefined) return;
    const { deletionTimestamp, finalizers = [] } = object.metadata;
    const isDeleted = deletionTimestamp !== undefined;
    if (isDeleted !== finalizers.includes(PROTECTION_FINALIZERS.VolumeAttributesClass)) return;
    const users = [
      ...listCached(caches, 'persistentvolumes'),
      ...listCached(caches, 'persistentvolumeclaims'),
    ];
    if (isDeleted && users.some((user) => listClassNames(user as ClassUser).includes(name))) return;
    const body = withProtectionFinalizer(object, !isDeleted);
    const path = buildApiPath(RESOURCE, { name });
    yield* unwrapResponse(yield* callApi({ method: 'PUT', path, body }));
  },
});

function listClassNames({ spec, status }: ClassUser): string[] {
  return [
    spec.volumeAttributesClassName,
    status?.currentVolumeAttributesClassName,
    status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
  ].flatMap((name) => name || []);
}

/** A change may have released a class that the object named before. */
function enqueueClasses({ object, before }: InformerChange, ctx: ControllerContext<null>): void {
  for (const name of listClassNames((before ?? object) as ClassUser)) ctx.enqueue(name);
}
