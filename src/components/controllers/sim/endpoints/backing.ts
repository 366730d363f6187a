import { isSameJson } from '../../../../kernel/json';
import { SortedMap } from '../../../../kernel/sortedMap';
import { keyOf, pathOf } from '../../../../kube/api';
import type { Ask } from '../../../../kube/client/apiClient';
import type { Change } from '../../../../kube/client/informer';
import type { EndpointPort } from '../../../../kube/endpoints';
import { selects } from '../../../../kube/labelSelectors';
import type { KubeObject, Labels, Pod, Service } from '../../../../kube/types';
import { type Cache, known, knownIn, RESOURCES } from '../machinery/caches';
import { hasEnded, isReady } from '../machinery/pods';
import {
  type Controller,
  controller,
  type Desk,
  type Sync,
  type SyncContext,
} from '../machinery/syncing';

/** Which pods stand behind a Service: what both controllers of endpoints share (k8s.io/endpointslice/util). */

/** Both by Service. */
export interface Records<W> {
  /** By pod: when it had last become ready or not. */
  readonly triggers: SortedMap<Labels>;
  /** By what it tells that a cache has not heard of its last writes. */
  readonly written: SortedMap<W>;
}

interface Publisher<W> extends Omit<Controller<Records<W>>, 'retries' | 'memory' | 'sync'> {
  publish(job: SyncContext<Records<W>>, service: Service, pods: readonly Pod[]): Sync;
  /** When the Service has gone; absent = that is left to the garbage collector. */
  withdraw?(key: string): Sync;
}

/** A controller that writes down, in its own form, which pods each Service chooses. */
export function publisher<W>({ publish, withdraw, hears, ...own }: Publisher<W>): Controller {
  return controller<Records<W>>({
    ...own,
    retries: 15,
    memory: { triggers: SortedMap.of(), written: SortedMap.of() },
    hears: { services: hearService, pods: hearPod, ...hears },
    *sync(job) {
      const { key, caches } = job;
      const service = known(caches, 'services', key);
      if (service === null) {
        if (withdraw) yield* withdraw(key);
        job.remember(({ triggers, written }) => ({
          triggers: triggers.without(key),
          written: written.without(key),
        }));
      } else if (choosesPods(service)) yield* publish(job, service, chosenBy(job, service));
    },
  });
}

export function creating(cache: Cache, body: KubeObject): Ask {
  const { namespace } = body.metadata;
  return { method: 'POST', path: pathOf(RESOURCES[cache], { namespace }), body };
}

/** Whoever has no selector writes the endpoints himself. */
export function choosesPods({ spec }: Service): boolean {
  return spec.type !== 'ExternalName' && Object.keys(spec.selector ?? {}).length > 0;
}

export function chooses({ spec }: Service, { metadata }: Pod): boolean {
  return selects({ matchLabels: spec.selector ?? {} }, metadata.labels);
}

function chosenBy({ caches }: Pick<Desk, 'caches'>, service: Service): Pod[] {
  return knownIn(caches, 'pods', service.metadata.namespace).filter((pod) => chooses(service, pod));
}

function hearService(
  { type, object }: Change<Service>,
  desk: Pick<Desk, 'caches' | 'queue'>,
): void {
  if (type === 'deleted' || choosesPods(object)) desk.queue(keyOf(object));
}

/** GetServicesToUpdateOnPodChange. */
function hearPod(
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

export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

/** The annotation with the earliest change since the last sync; a pod that has gone leaves none (TriggerTimeTracker). */
export function triggered<W>(
  job: SyncContext<Records<W>>,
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
