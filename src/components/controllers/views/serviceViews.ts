import type { Micros } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import { type Endpoint, type EndpointSlice, SERVICE_NAME } from '../../../kube/endpoints';
import { sinceStart } from '../../../kube/time';
import type { Deployment, KubeObject, Labels, Namespace, Pod, Service } from '../../../kube/types';
import { KINDS } from '../../apiserver/kinds';
import type { ApiService } from '../../apiserver/kinds/matchRules';
import { podStatusOf } from '../../apiserver/kinds/podColumns';
import { availabilityOf } from '../../apiserver/kinds/webhookKinds';
import { entriesOf, OF_EVERY_CLUSTER } from '../../apiserver/objects';
import { decode } from '../../apiserver/sim/etcd';
import { groupOf } from '../../apiserver/sim/status';
import { PROVIDER, type ProviderState } from '../../cloud/types';
import type { Moment } from '../../contract';
import { membersIn, newestStore } from '../../etcd/members';
import { runIndex } from '../../noted';
import { chooses, choosesPods, isListed, portsOf } from '../sim/endpoints/backing';
import { endpointOf } from '../sim/endpoints/slices';
import { controllerOf } from '../sim/machinery/caches';
import { hasEnded, isReady } from '../sim/machinery/pods';
import { idOf, plainly } from './ownerChain';
import { type Run, runAt } from './workloads';

/** Why a Service has the endpoints that it has, and why a namespace stays: as etcd has it, who knows more than any controller. */

export interface ServiceView {
  readonly id: string;
  readonly name: string;
  readonly namespace: string;
  /** `10.96.0.7:80`. */
  readonly address: string;
  /** `app=web`. */
  readonly selector: readonly string[];
  /** Of many, those that have something to tell come first. */
  readonly rows: readonly Backend[];
  readonly total: number;
  readonly ready: number;
  /** The nearest, one for each label that differs. */
  readonly misses: readonly Miss[];
  readonly cause:
    | 'served'
    | 'external'
    | 'manual'
    | 'lags'
    | 'noLeader'
    | 'switchedOff'
    | 'noPods'
    | 'nearMiss'
    | 'elsewhere'
    | 'noAddress'
    | 'ending'
    | 'notReady'
    | 'noPort';
  /** What its sentence names. */
  readonly detail: string;
  readonly balancer: Balancer | null;
}

/** A pod that is chosen, an endpoint that is listed, or both. */
export interface Backend {
  readonly id: string;
  readonly name: string;
  /** null = no such pod is chosen. */
  readonly pod: { readonly status: string; readonly isReady: boolean } | null;
  readonly endpoint: ReturnType<typeof entryOf> | null;
  /** The controller would list it differently now. */
  readonly lags: boolean;
}

interface Miss {
  readonly id: string;
  readonly name: string;
  readonly wanted: string;
  /** '' = it has no such label. */
  readonly has: string;
}

interface Balancer {
  readonly state:
    | 'there'
    | 'local'
    | 'noCloud'
    | 'foreign'
    | 'refused'
    | 'ordered'
    | 'unheard'
    | 'going';
  /** '' = pending. */
  readonly address: string;
  /** As the provider has them; under `externalTrafficPolicy: Local` those that have a pod to answer. */
  readonly hosts: readonly string[];
  /** Verbatim: the warning that is its newest news. */
  readonly warning: string;
}

/** Rows that are sent, and rows that every drawing has room for. */
const [MOST, FEW] = [24, 3];

export function every<O extends KubeObject>(run: Run, kind: O['kind'], namespace?: string): O[] {
  return run.objects.filter(
    (one): one is O =>
      one.kind === kind && (namespace === undefined || one.metadata.namespace === namespace),
  );
}

/** That Service, else the first that somebody has made; and what else could be given one. */
export function servicesAt(moment: Moment, { id }: { readonly id: string }) {
  const run = runAt(moment);
  const all = every<Service>(run, 'Service');
  const made = all.filter((one) => idOf(one) !== 'service/default/kubernetes');
  const shown =
    all.find((one) => idOf(one) === id) ??
    made.find(({ metadata }) => metadata.namespace !== 'kube-system') ??
    made[0];
  const exposable = (['Deployment', 'ReplicaSet', 'Pod'] as const)
    .flatMap((kind) => every<KubeObject>(run, kind) as (Pod | Deployment)[])
    .filter((one) => controllerOf(one) === null && (one.kind !== 'Pod' || one.metadata.labels))
    .map((one) => ({
      id: idOf(one),
      hasPorts: (one.kind === 'Pod' ? one : one.spec.template).spec.containers.some(
        ({ ports }) => ports?.length,
      ),
    }));
  return { choices: all.map(idOf), exposable, service: shown ? serviceOf(run, shown) : null };
}

function entryOf({ addresses: [address = ''], conditions = {} }: Endpoint) {
  const { ready = true, serving = ready, terminating = false } = conditions;
  return { address, ready, serving, terminating };
}

function serviceOf(run: Run, service: Service): ServiceView {
  const { name, namespace = '' } = service.metadata;
  const { selector = {}, clusterIP = '', externalName, ports = [] } = service.spec;
  const pods = choosesPods(service) ? every<Pod>(run, 'Pod', namespace) : [];
  const chosen = pods.filter((pod) => chooses(service, pod));
  const rows = backendsOf(run, service, chosen);
  const misses = missesOf(selector, pods);
  const [cause, detail = ''] = causeOf(run, service, chosen, rows, misses);
  const urgency = ({ lags, endpoint }: Backend) => (lags ? 2 : endpoint?.ready ? 0 : 1);
  if (rows.length > FEW) rows.sort((a, b) => urgency(b) - urgency(a));
  return {
    id: idOf(service),
    name,
    namespace,
    address:
      externalName ??
      (clusterIP === 'None' ? 'clusterIP: None' : `${clusterIP}:${ports.map(({ port }) => port)}`),
    selector: Object.entries(selector).map((pair) => pair.join('=')),
    rows: rows.slice(0, MOST),
    total: rows.length,
    ready: rows.filter(({ endpoint }) => endpoint?.ready).length,
    misses,
    cause,
    detail,
    balancer: service.spec.type === 'LoadBalancer' ? balancerOf(run, service, chosen) : null,
  };
}

function backendsOf(run: Run, service: Service, chosen: readonly Pod[]): Backend[] {
  const { name, namespace } = service.metadata;
  const rows = new Map<string, Backend>();
  for (const slice of every<EndpointSlice>(run, 'EndpointSlice', namespace)) {
    if (slice.metadata.labels?.[SERVICE_NAME] !== name) continue;
    // Nobody takes out what was written by hand.
    const lags = choosesPods(service) && controllerOf(slice) !== null;
    for (const one of slice.endpoints ?? []) {
      const pod = one.targetRef?.name ?? '';
      const id = pod ? `pod/${namespace}/${pod}` : one.addresses.join();
      rows.set(id, { id, name: pod, pod: null, endpoint: entryOf(one), lags });
    }
  }
  for (const pod of chosen) {
    const id = idOf(pod);
    const endpoint = rows.get(id)?.endpoint ?? null;
    const due = isListed(pod, true) ? entryOf(endpointOf(pod, service, undefined)) : null;
    rows.set(id, {
      id,
      name: pod.metadata.name,
      pod: { status: podStatusOf(pod), isReady: isReady(pod) },
      endpoint,
      lags: JSON.stringify(due) !== JSON.stringify(endpoint),
    });
  }
  return [...rows.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
}

/** Pods that fail one label, and have its key, its value or all the others. */
function missesOf(selector: Labels, pods: readonly Pod[]): Miss[] {
  const terms = Object.entries(selector);
  const found = new Map<string, Miss>();
  for (const pod of pods) {
    const { name, labels = {} } = pod.metadata;
    const [failed, another] = terms.filter(([key, value]) => labels[key] !== value);
    if (failed === undefined || another !== undefined) continue;
    const own = Object.entries(labels);
    const near =
      own.find(([key]) => key === failed[0]) ??
      own.find(([key, value]) => value === failed[1] && !(key in selector));
    const [wanted, has] = [failed.join('='), near?.join('=') ?? ''];
    if (near || terms.length > 1)
      found.set(`${wanted} ${has}`, { id: idOf(pod), name, wanted, has });
  }
  const likeness = ({ wanted, has }: Miss) =>
    [...wanted, ''].findIndex((letter, i) => letter !== has[i]);
  return [...found.values()].sort((a, b) => likeness(b) - likeness(a)).slice(0, 2);
}

function causeOf(
  run: Run,
  service: Service,
  chosen: readonly Pod[],
  rows: readonly Backend[],
  [miss]: readonly Miss[],
): [ServiceView['cause'], detail?: string | undefined] {
  const { type, externalName, ports = [] } = service.spec;
  if (type === 'ExternalName') return ['external', externalName];
  if (!choosesPods(service)) return ['manual'];
  // Slices are written under their Service's key.
  if (rows.some(({ lags }) => lags))
    return [run.workOn({ ...service, kind: 'EndpointSlice' }).absence ?? 'lags'];
  if (chosen.length === 0) {
    const abroad = every<Pod>(run, 'Pod').find((pod) => chooses(service, pod));
    if (abroad) return ['elsewhere', abroad.metadata.namespace];
    return miss ? ['nearMiss', miss.wanted] : ['noPods'];
  }
  const lost = ports.find(
    ({ name }) => !chosen.some((pod) => portsOf(pod, service).some((port) => port.name === name)),
  );
  if (lost) return ['noPort', String(lost.targetPort)];
  if (rows.some(({ endpoint }) => endpoint?.ready)) return ['served'];
  const living = chosen.filter((pod) => !hasEnded(pod) && !pod.metadata.deletionTimestamp);
  if (living.length === 0) return ['ending'];
  return [living.some((pod) => isListed(pod, false)) ? 'notReady' : 'noAddress'];
}

export function balancerOf(run: Run, service: Service, chosen: readonly Pod[]): Balancer {
  const [ingress] = service.status?.loadBalancer?.ingress ?? [];
  const address = ingress?.ip ?? ingress?.hostname ?? '';
  // Each new try says that it begins: the refusal stands until one has succeeded.
  const said = run.eventsOf(service).filter(({ reason = '' }) => reason.includes('LoadBalancer'));
  const result = said.findLast(({ reason = '' }) => !reason.endsWith('ingLoadBalancer'));
  const warning = result?.type === 'Warning' ? `${result.reason}: ${plainly(result)}` : '';
  const provider = run.moment.world.entities.get(PROVIDER)?.state as ProviderState | undefined;
  const made = provider?.loadBalancers.findLast((one) => one.service === keyOf(service));
  const isLocal = service.spec.externalTrafficPolicy === 'Local';
  const hosts = (made?.hosts ?? []).filter(
    (host) => !isLocal || chosen.some((pod) => pod.spec.nodeName === host && isReady(pod)),
  );
  function state(): Balancer['state'] {
    if (service.metadata.deletionTimestamp) return 'going';
    if (address !== '') return isLocal ? 'local' : 'there';
    if ('loadBalancerClass' in service.spec) return 'foreign';
    if (provider === undefined) return 'noCloud';
    return warning ? 'refused' : said.length > 0 ? 'ordered' : 'unheard';
  }
  return { state: state(), address, warning, hosts };
}

export interface NamespaceView {
  readonly kind: 'namespace';
  readonly id: string;
  readonly name: string;
  readonly cause:
    | 'active'
    | 'gone'
    | 'noLeader'
    | 'switchedOff'
    | 'silent'
    | 'held'
    | 'content'
    | 'finalizer'
    | 'due';
  readonly detail: string;
  readonly now: Micros;
  /** null = it has not been, or has gone. */
  readonly deletedAt: Micros | null;
  readonly retryAt: Micros | null;
  readonly hasAccount: boolean;
  /** The first one in it. */
  readonly service: ServiceView | null;
  /** The first few objects with a finalizer, then the pods that are ending. */
  readonly held: readonly {
    readonly id: string;
    readonly type: string;
    readonly name: string;
    readonly finalizers: readonly string[];
  }[];
  /** Groups that can hold something of it, with how many objects they do. */
  readonly apis: readonly { readonly group: string; readonly left: number }[];
  readonly silent: readonly {
    readonly group: string;
    /** Of its APIService, and what that says. */
    readonly name: string;
    readonly message: string;
    readonly service: ServiceView | null;
  }[];
  /** Those that are true, of the controller's last try. */
  readonly conditions: readonly { readonly reason: string; readonly message: string }[];
}

const emptiedIn = runIndex(
  () => [] as { readonly id: number; readonly name: string }[],
  (all, { id, notes }) => {
    for (const { reason, data } of notes)
      if (reason === 'emptied') all.push({ id, name: String(data.namespace) });
  },
);

/** For '' the first that somebody has made, or the last that has gone. */
export function namespaceAt(moment: Moment, { id }: { readonly id: string }): NamespaceView | null {
  const run = runAt(moment);
  const object = every<Namespace>(run, 'Namespace').find((one) =>
    id ? idOf(one) === id : !OF_EVERY_CLUSTER.test(one.metadata.name),
  );
  const name =
    object?.metadata.name ??
    (id ? undefined : emptiedIn(moment.history).findLast((one) => one.id < moment.step)?.name);
  if (name === undefined) return null;
  // Custom objects too: their finalizers are the usual culprits.
  const content = entriesOf(newestStore(membersIn(moment.world)))
    .map(decode)
    .filter(({ metadata }) => metadata.namespace === name);
  const left = new Map(
    KINDS.filter((kind) => kind.isNamespaced).map(({ apiVersion }) => [groupOf(apiVersion), 0]),
  );
  for (const group of content.map(({ apiVersion }) => groupOf(apiVersion)))
    left.set(group, (left.get(group) ?? 0) + 1);
  const finalized = content.filter(({ metadata }) => metadata.finalizers?.length);
  const ending = content.filter(
    ({ kind, metadata }) => kind === 'Pod' && metadata.deletionTimestamp,
  );
  const silent = silentIn(run);
  const work = object && run.workOn(object);
  const since = object?.metadata.deletionTimestamp;
  function causeOfStay(): [NamespaceView['cause'], detail?: readonly string[]] {
    if (!object || !since) return [object ? 'active' : 'gone'];
    const own = [...(object.spec?.finalizers ?? []), ...(object.metadata.finalizers ?? [])];
    if (!own.includes('kubernetes')) return ['finalizer', own];
    if (work?.absence) return [work.absence];
    if (silent.length > 0) return ['silent', silent.map(({ group }) => group)];
    const holding = finalized.flatMap(
      ({ metadata }) => (metadata.deletionTimestamp && metadata.finalizers) || [],
    );
    if (holding.length > 0) return ['held', holding];
    return content.length > 0
      ? ['content', (ending.length > 0 ? ending : content).map(({ kind }) => kind)]
      : ['due'];
  }
  const [cause, detail] = causeOfStay();
  const [service] = every<Service>(run, 'Service', name);
  return {
    kind: 'namespace',
    id: `namespace/${name}`,
    name,
    cause,
    detail: [...new Set(detail)].join(', '),
    now: moment.at,
    deletedAt: since ? sinceStart(run.epoch, since) : null,
    retryAt: work?.retryAt ?? null,
    hasAccount: run.get(`serviceaccount/${name}/default`) !== undefined,
    service: service ? serviceOf(run, service) : null,
    held: [...new Set([...finalized, ...ending])].slice(0, FEW).map((one) => ({
      id: idOf(one),
      type: one.kind,
      name: one.metadata.name,
      finalizers: one.metadata.finalizers ?? [],
    })),
    apis: [...left].map(([group, count]) => ({ group: group || 'core', left: count })),
    silent,
    conditions: (object?.status?.conditions ?? [])
      .filter(({ status }) => status === 'True')
      .map(({ reason = '', message = '' }) => ({ reason, message })),
  };
}

function silentIn(run: Run): NamespaceView['silent'] {
  return every<ApiService>(run, 'APIService').flatMap((api) => {
    const { group = '', service: to } = api.spec;
    const { status, reason, message } = availabilityOf(api) ?? {};
    if (to === undefined || status !== 'False') return [];
    const service = run.get<Service>(`service/${to.namespace}/${to.name}`);
    return {
      group,
      name: api.metadata.name,
      message: `${reason}: ${message}`,
      service: service ? serviceOf(run, service) : null,
    };
  });
}
