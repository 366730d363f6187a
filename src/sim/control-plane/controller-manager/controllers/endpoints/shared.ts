/**
 * Logic shared by the Endpoints and EndpointSlice controllers for finding the pods behind a Service
 * (k8s.io/endpointslice/util).
 *
 * Simplified: Only IPv4 is supported. Hints follow `trafficDistribution`, not `topology-mode:
 * Auto`, and subsets are not ordered by hash.
 */

import { assert } from '../../../../base/kernel/assert';
import { isSameJson } from '../../../../base/kernel/json';
import { SortedMap } from '../../../../base/kernel/sortedMap';
import { buildApiPath, getObjectKey } from '../../../../kube/api/api';
import { isReady } from '../../../../kube/api/conditions';
import type { EndpointPort } from '../../../../kube/api/endpoints';
import { selectorMatches } from '../../../../kube/api/labelSelectors';
import { isPodTerminal } from '../../../../kube/api/pods';
import type { KubeObject, Labels, Pod, Service } from '../../../../kube/api/types';
import type { RequestOptions } from '../../../../kube/client/apiClient';
import type { InformerChange } from '../../../../kube/client/informer';
import {
  type CacheName,
  listCachedInNamespace,
  RESOURCES,
} from '../../../../kube/controller-runtime/caches';
import {
  type Controller,
  type ControllerContext,
  defineController,
  type SyncContext,
} from '../../../../kube/controller-runtime/controller';

/** Controller memory. Both maps are keyed by Service. */
export interface EndpointsMemory<W> {
  /** Last transition time of each pod's Ready condition, by pod UID. */
  readonly triggers: SortedMap<Labels>;
  /** Record of the controller's last writes, used to detect a stale cache. */
  readonly written: SortedMap<W>;
}

/** The working data that both controllers' reconciles start with. */
export interface PublisherSync<W> {
  readonly ctx: SyncContext<EndpointsMemory<W>>;
  readonly service: Service | null;
}

/** Defines a controller that publishes the pods that each Service selects, in its own format. */
export function defineEndpointsPublisher<W>({
  eventHandlers,
  ...definition
}: Omit<Controller<EndpointsMemory<W>>, 'retries' | 'memory'>): Controller {
  return defineController<EndpointsMemory<W>>({
    ...definition,
    retries: 15,
    memory: { triggers: SortedMap.of(), written: SortedMap.of() },
    eventHandlers: { services: onServiceChange, pods: onPodChange, ...eventHandlers },
  });
}

export const SERVICE_GUARDS = {
  isServiceGone: ({ service }: Pick<PublisherSync<unknown>, 'service'>) => ({
    answer: service === null,
  }),
  hasSelector: ({ service }: Pick<PublisherSync<unknown>, 'service'>) => ({
    answer: service !== null && hasPodSelector(service),
  }),
};

export function forgetService<W>({ ctx }: PublisherSync<W>): undefined {
  ctx.updateMemory(({ triggers, written }) => ({
    triggers: triggers.without(ctx.key),
    written: written.without(ctx.key),
  }));
}

/** Returns the Service and the pods that it selects. */
export function selectPods<W>({ ctx, service }: PublisherSync<W>): readonly [Service, Pod[]] {
  assert(service !== null, 'pods are selected only for a Service that exists');
  const pods = listCachedInNamespace(ctx.caches, 'pods', service.metadata.namespace);
  return [service, pods.filter((pod) => serviceSelectsPod(service, pod))];
}

export function buildCreateRequest(cache: CacheName, body: KubeObject): RequestOptions {
  const { namespace } = body.metadata;
  return { method: 'POST', path: buildApiPath(RESOURCES[cache], { namespace }), body };
}

/** The endpoints of a Service without a selector are managed by its user. */
export function hasPodSelector({ spec }: Service): boolean {
  return spec.type !== 'ExternalName' && Object.keys(spec.selector ?? {}).length > 0;
}

export function serviceSelectsPod({ spec }: Service, { metadata }: Pod): boolean {
  return selectorMatches({ matchLabels: spec.selector ?? {} }, metadata.labels);
}

function onServiceChange(
  { type, object }: InformerChange<Service>,
  ctx: Pick<ControllerContext, 'caches' | 'enqueue'>,
): void {
  if (type === 'deleted' || hasPodSelector(object)) ctx.enqueue(getObjectKey(object));
}

/** Enqueues the Services that a pod change affects (GetServicesToUpdateOnPodChange). */
function onPodChange(
  { type, object, before }: InformerChange<Pod>,
  ctx: Pick<ControllerContext, 'caches' | 'enqueue'>,
): void {
  const getEndpointFields = (pod: Pod) => [
    pod.metadata.deletionTimestamp,
    isReady(pod),
    isPodTerminal(pod),
    getPodIp(pod),
  ];
  for (const service of listCachedInNamespace(ctx.caches, 'services', object.metadata.namespace)) {
    if (!hasPodSelector(service)) continue;
    const wasSelected = before !== null && serviceSelectsPod(service, before);
    const isSelected = type !== 'deleted' && serviceSelectsPod(service, object);
    if (
      wasSelected !== isSelected ||
      (wasSelected && !isSameJson(getEndpointFields(before), getEndpointFields(object)))
    )
      ctx.enqueue(getObjectKey(service));
  }
}

export function getPodIp({ status }: Pod): string {
  return status?.podIP ?? status?.podIPs?.[0]?.ip ?? '';
}

/** Whether the pod has an IP and has not terminated (ShouldPodBeInEndpoints). */
export function shouldPodBeInEndpoints(pod: Pod, withTerminating: boolean): boolean {
  if (isPodTerminal(pod) || getPodIp(pod) === '') return false;
  return withTerminating || pod.metadata.deletionTimestamp === undefined;
}

/** Returns the fields other than the address that Endpoints and EndpointSlices record for a pod. */
export function getEndpointLocation(
  { metadata: { namespace = '', name, uid }, spec }: Pod,
  service: Service,
) {
  const { hostname, subdomain, nodeName } = spec;
  return {
    ...(hostname !== undefined && subdomain === service.metadata.name && { hostname }),
    ...(nodeName !== undefined && { nodeName }),
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
}

/**
 * Resolves each Service port for this pod. A named port that the pod lacks is omitted (FindPort).
 */
export function resolveEndpointPorts({ spec }: Pod, service: Service): EndpointPort[] {
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always');
  const containerPorts = [...spec.containers, ...(sidecars ?? [])].flatMap(
    ({ ports = [] }) => ports,
  );
  return (service.spec.ports ?? []).flatMap(({ targetPort, nodePort: _, ...servicePort }) => {
    const port =
      typeof targetPort === 'string'
        ? containerPorts.find(
            ({ name, protocol }) => name === targetPort && protocol === servicePort.protocol,
          )?.containerPort
        : (targetPort ?? servicePort.port);
    return port === undefined ? [] : [{ ...servicePort, port }];
  });
}

const HEADLESS_LABEL = 'service.kubernetes.io/headless';

export function getEndpointsLabels({ metadata, spec }: Service): Labels {
  const { [HEADLESS_LABEL]: _, ...labels } = metadata.labels ?? {};
  return spec.clusterIP === 'None' ? { ...labels, [HEADLESS_LABEL]: '' } : labels;
}

export const TRIGGER_TIME_ANNOTATION = 'endpoints.kubernetes.io/last-change-trigger-time';

/**
 * Returns the annotation with the earliest change since the last sync. A deleted pod yields none
 * (TriggerTimeTracker).
 */
export function computeTriggerTimeAnnotation<W>(
  ctx: SyncContext<EndpointsMemory<W>>,
  service: Service,
  pods: readonly Pod[],
): Labels {
  const before = ctx.memory.triggers.get(ctx.key);
  const times = pods.map(({ metadata, status }) => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    return [metadata.uid, ready?.lastTransitionTime ?? ''] as const;
  });
  ctx.updateMemory((memory) => ({
    ...memory,
    triggers: memory.triggers.with(ctx.key, Object.fromEntries(times)),
  }));
  const [time] =
    before === undefined
      ? [service.metadata.creationTimestamp]
      : times.flatMap(([uid, at]) => (at > (before[uid] ?? '') ? [at] : [])).sort();
  return time ? { [TRIGGER_TIME_ANNOTATION]: time } : {};
}
