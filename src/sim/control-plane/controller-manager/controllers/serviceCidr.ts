/**
 * Marks a ServiceCIDR as ready, and delays its deletion (pkg/controller/servicecidrs). Cluster IPs
 * come only from the default range here, so no address keeps another range from being deleted.
 */

import { buildApiPath } from '../../../kube/api/api';
import { isConditionTrue } from '../../../kube/api/conditions';
import { formatTimestamp, parseTime } from '../../../kube/api/time';
import type { Condition, KubeObject } from '../../../kube/api/types';
import {
  callApi,
  defineController,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';

const INFORMER = 'networking/servicecidrs';
const SERVICE_CIDRS = { apiVersion: 'networking.k8s.io/v1', resource: 'servicecidrs' };
const DEFAULT_RANGE = 'kubernetes';
const FINALIZER = 'networking.k8s.io/service-cidr-finalizer';
/** Lets every API server learn of the deletion before the range is gone. */
const DELETION_GRACE_MICROS = 10_000_000;

type ServiceCidr = KubeObject & { readonly status?: { readonly conditions?: Condition[] } };

export const serviceCidrController = defineController<null>({
  name: 'service-cidr-controller',
  account: 'service-cidrs-controller',
  wakesOn: 'serviceCidrs',
  workers: 5,
  retries: 15,
  memory: null,
  eventHandlers: {},
  privateInformers: { [INFORMER]: { ...SERVICE_CIDRS, query: '' } },
  onPrivateChange({ informer, type, object: { metadata } }, ctx) {
    if (informer === INFORMER && type !== 'deleted' && metadata.name !== DEFAULT_RANGE)
      ctx.enqueue(metadata.name);
  },
  *sync(ctx) {
    const { caches, key: name, epoch, now } = ctx;
    const range = caches.informers.get(INFORMER)?.objects.get(name) as ServiceCidr | undefined;
    if (range === undefined) return;
    const { deletionTimestamp, finalizers = [] } = range.metadata;
    const patchMetadata = (metadata: object) =>
      callApi({
        method: 'PATCH',
        path: buildApiPath(SERVICE_CIDRS, { name }),
        headers: { 'content-type': 'application/strategic-merge-patch+json' },
        body: { metadata },
      });
    if (deletionTimestamp !== undefined) {
      const remaining = parseTime(deletionTimestamp) + DELETION_GRACE_MICROS - epoch - now;
      if (remaining > 0) ctx.enqueue(name, remaining);
      else if (finalizers.includes(FINALIZER))
        yield* unwrapResponse(
          yield* patchMetadata({ '$deleteFromPrimitiveList/finalizers': [FINALIZER] }),
        );
      return;
    }
    if (!finalizers.includes(FINALIZER))
      yield* unwrapResponse(yield* patchMetadata({ finalizers: [FINALIZER] }));
    if (isConditionTrue(range.status?.conditions, 'Ready')) return;
    const condition = {
      type: 'Ready',
      status: 'True',
      reason: '',
      message: 'Kubernetes Service CIDR is ready',
      lastTransitionTime: formatTimestamp(epoch, now),
    };
    yield* unwrapResponse(
      yield* callApi({
        method: 'PATCH',
        path: `${buildApiPath(SERVICE_CIDRS, { name, sub: 'status' })}?fieldManager=service-cidr-controller&force=true`,
        headers: { 'content-type': 'application/apply-patch+yaml' },
        body: {
          apiVersion: SERVICE_CIDRS.apiVersion,
          kind: 'ServiceCIDR',
          metadata: { name },
          status: { conditions: [condition] },
        },
      }),
    );
  },
});
