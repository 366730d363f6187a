import { isSameJson } from '../../../../kernel/json';
import type { SortedMap } from '../../../../kernel/sortedMap';
import { keyOf } from '../../../../kube/api';
import type { Change } from '../../../../kube/client/informer';
import type { EndpointPort } from '../../../../kube/endpoints';
import { selects } from '../../../../kube/labelSelectors';
import type { Labels, Pod, Service } from '../../../../kube/types';
import { knownIn } from '../owning';
import { hasEnded, isReady } from '../pods';
import type { Desk, Job } from '../syncing';

/** Which pods stand behind a Service: what both controllers of endpoints share (k8s.io/endpointslice/util). */

/** Whoever has no selector writes the endpoints himself. */
export function choosesPods({ spec }: Service): boolean {
  return spec.type !== 'ExternalName' && Object.keys(spec.selector ?? {}).length > 0;
}

function chooses({ spec }: Service, { metadata }: Pod): boolean {
  return selects({ matchLabels: spec.selector ?? {} }, metadata.labels);
}

export function chosenBy({ caches }: Pick<Desk, 'caches'>, service: Service): Pod[] {
  return knownIn(caches, 'pods', service.metadata.namespace).filter((pod) => chooses(service, pod));
}

export function hearService(
  { type, object }: Change<Service>,
  desk: Pick<Desk, 'caches' | 'queue'>,
): void {
  if (type === 'deleted' || choosesPods(object)) desk.queue(keyOf(object));
}

/** GetServicesToUpdateOnPodChange. */
export function hearPod(
  { type, object, before }: Change<Pod>,
  desk: Pick<Desk, 'caches' | 'queue'>,
): void {
  const shown = (pod: Pod) => [
    pod.metadata.deletionTimestamp,
    isReady(pod),
    hasEnded(pod),
    addressOf(pod),
  ];
  for (const service of knownIn(desk.caches, 'services', object.metadata.namespace)) {
    if (!choosesPods(service)) continue;
    const was = before !== null && chooses(service, before);
    const is = type !== 'deleted' && chooses(service, object);
    if (was !== is || (was && !isSameJson(shown(before), shown(object))))
      desk.queue(keyOf(service));
  }
}

export function addressOf({ status }: Pod): string {
  return status?.podIP ?? status?.podIPs?.[0]?.ip ?? '';
}

/** ShouldPodBeInEndpoints. */
export function isListed(pod: Pod, withTerminating: boolean): boolean {
  if (hasEnded(pod) || addressOf(pod) === '') return false;
  return withTerminating || pod.metadata.deletionTimestamp === undefined;
}

/** What both forms say of a pod beside its address. */
export function whereabouts({ metadata: { namespace = '', name, uid }, spec }: Pod, of: Service) {
  const { hostname, subdomain, nodeName } = spec;
  return {
    ...(hostname !== undefined && subdomain === of.metadata.name && { hostname }),
    ...(nodeName !== undefined && { nodeName }),
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
}

/** Where each port of a Service leads in this pod; a name that the pod does not have leads nowhere (FindPort). */
export function portsOf({ spec }: Pod, service: Service): EndpointPort[] {
  const sidecars = spec.initContainers?.filter(({ restartPolicy }) => restartPolicy === 'Always');
  const open = [...spec.containers, ...(sidecars ?? [])].flatMap(({ ports = [] }) => ports);
  return (service.spec.ports ?? []).flatMap(({ targetPort, nodePort: _, ...told }) => {
    const port =
      typeof targetPort === 'string'
        ? open.find(({ name, protocol }) => name === targetPort && protocol === told.protocol)
            ?.containerPort
        : (targetPort ?? told.port);
    return port === undefined ? [] : [{ ...told, port }];
  });
}

const HEADLESS = 'service.kubernetes.io/headless';

export function labelsFrom({ metadata, spec }: Service): Labels {
  const { [HEADLESS]: _, ...labels } = metadata.labels ?? {};
  return spec.clusterIP === 'None' ? { ...labels, [HEADLESS]: '' } : labels;
}

export interface Triggers {
  /** By Service and by pod: when it had last become ready or not. */
  readonly triggers: SortedMap<Labels>;
}

export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

/** The annotation with the earliest change since the last sync; a pod that has gone leaves none (TriggerTimeTracker). */
export function triggered<M extends Triggers>(
  job: Job<M>,
  service: Service,
  pods: readonly Pod[],
): Labels {
  const before = job.memory.triggers.get(job.key);
  const times = pods.map(({ metadata, status }) => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    return [metadata.uid, ready?.lastTransitionTime ?? ''] as const;
  });
  job.remember((memory) => ({
    ...memory,
    triggers: memory.triggers.with(job.key, Object.fromEntries(times)),
  }));
  const [time] =
    before === undefined
      ? [service.metadata.creationTimestamp]
      : times.flatMap(([uid, at]) => (at > (before[uid] ?? '') ? [at] : [])).sort();
  return time ? { [TRIGGER_TIME]: time } : {};
}
