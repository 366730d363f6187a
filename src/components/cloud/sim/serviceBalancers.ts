import { isSameJson } from '../../../kernel/json';
import { SortedMap } from '../../../kernel/sortedMap';
import { keyOf } from '../../../kube/api';
import type { Node, Service } from '../../../kube/types';
import { truth } from '../../apiserver/flags';
import { allKnown, known } from '../../controllers/sim/machinery/caches';
import { patching } from '../../controllers/sim/machinery/owning';
import {
  ask,
  controller,
  fail,
  type Sync,
  type SyncContext,
} from '../../controllers/sim/machinery/syncing';
import type { Reply } from '../../controllers/types';
import { flag } from '../cloudFlags';
import { askCloud } from './provider';

const CLEANUP = 'service.kubernetes.io/load-balancer-cleanup';
/** The key under which the hosts of all load balancers are looked at; no Service has it. */
const HOSTS = 'nodes';

/** Services as it saw them last, with the nodes that it has named to the provider. */
type Memory = SortedMap<{ readonly service: Service; readonly hosts: readonly Node[] }>;
type Job = SyncContext<Memory>;

/** A Service of type LoadBalancer gets one, and does not go before it (k8s.io/cloud-provider, controllers/service). */
export const serviceController = controller<Memory>({
  name: 'service-lb-controller',
  account: 'service-controller',
  signs: 'service-controller',
  workers: flag('concurrent-service-syncs'),
  retries: Number.POSITIVE_INFINITY,
  limiter: { type: 'itemExponential', base: 5_000_000, max: 300_000_000 },
  memory: SortedMap.of(),
  hears: {
    services({ type, object, before }, desk) {
      // It relies on its finalizer: whoever takes that off by hand leaves a load balancer behind.
      if (type === 'deleted') return;
      if (needsCleanup(object) || (before ? needsUpdate(before, object) : wantsBalancer(object)))
        desk.queue(keyOf(object));
    },
    nodes({ type, object, before }, desk) {
      const isSame =
        type !== 'deleted' &&
        before &&
        isIncluded(before) === isIncluded(object) &&
        identityOf(before) === identityOf(object);
      if (!isSame && desk.memory.size > 0) desk.queue(HOSTS);
    },
  },
  *sync(job) {
    const { key, memory } = job;
    if (key === HOSTS) {
      for (const { service, hosts } of memory.values())
        if (wantsBalancer(service)) yield* updateHosts(job, service, hosts);
      return;
    }
    const service = known(job.caches, 'services', key);
    const last = memory.get(key);
    if (last && last.service.metadata.uid !== service?.metadata.uid)
      yield* clearAfter(job, last.service);
    if (service === null) return;
    job.remember((all) => all.with(key, { service, hosts: last?.hosts ?? [] }));
    yield* wantsBalancer(service) && !needsCleanup(service)
      ? ensure(job, service)
      : release(job, service);
  },
});

/** One that names a class is another controller's. */
function wantsBalancer({ spec }: Service): boolean {
  return spec.type === 'LoadBalancer' && spec.loadBalancerClass === undefined;
}

function isHeld({ metadata }: Service): boolean {
  return metadata.finalizers?.includes(CLEANUP) === true;
}

export function needsCleanup(service: Service): boolean {
  return (
    isHeld(service) &&
    (service.metadata.deletionTimestamp !== undefined || service.spec.type !== 'LoadBalancer')
  );
}

/** Not the selector: a load balancer knows nodes, and no pods. */
const MATTERS = [
  'loadBalancerSourceRanges',
  'ports',
  'sessionAffinity',
  'sessionAffinityConfig',
  'loadBalancerIP',
  'externalIPs',
  'externalTrafficPolicy',
  'healthCheckNodePort',
];

export function needsUpdate(before: Service, after: Service): boolean {
  const essence = (service: Service) => {
    const spec: Readonly<Record<string, unknown>> = service.spec;
    const { annotations = {}, uid } = service.metadata;
    const families = service.spec.ipFamilies?.length ?? 0;
    return (
      wantsBalancer(service) && [
        annotations,
        uid,
        families,
        ...MATTERS.map((name) => spec[name] ?? null),
      ]
    );
  };
  return !isSameJson(essence(before), essence(after));
}

function isIncluded({ metadata: { labels } }: Node): boolean {
  return (
    truth(labels?.['node.kubernetes.io/exclude-from-external-load-balancers'] ?? 'false') === false
  );
}

const identityOf = ({ metadata, spec }: Node) => `${metadata.name} ${spec?.providerID}`;

/** Ready or not, cordoned or not: that is for the balancer's own health checks (KEP-3458). */
function chooseHosts(job: Job, service: Service): Node[] {
  const hosts = allKnown(job.newest, 'nodes').filter(
    (node) =>
      isIncluded(node) &&
      node.metadata.deletionTimestamp === undefined &&
      !node.spec?.taints?.some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler'),
  );
  job.remember((all) => {
    const last = all.get(keyOf(service));
    return last ? all.with(keyOf(service), { ...last, hosts }) : all;
  });
  return hosts;
}

/** cloud.go, DefaultLoadBalancerName. */
function balancerOf(service: Service) {
  return {
    name: `a${service.metadata.uid.replaceAll('-', '')}`.slice(0, 32),
    service: keyOf(service),
  };
}

/** A step that goes wrong is told on the Service, and ends the sync. */
function* step<R extends Reply>(job: Job, service: Service, what: string, part: Sync<R>): Sync<R> {
  const reply = yield* part;
  if (reply.error === '') return reply;
  const error = `failed to ${what}: ${reply.error}`;
  job.report(service, 'Warning', 'SyncLoadBalancerFailed', `Error syncing load balancer: ${error}`);
  return yield* fail(error);
}

/** Finalizers too go through `status`: its role allows nothing else. */
function patch(service: Service, change: object) {
  return ask(patching('services', service, change, 'status'));
}

function warnOfNoHosts(job: Job, service: Service): void {
  job.report(
    service,
    'Warning',
    'UnAvailableLoadBalancer',
    'There are no available nodes for LoadBalancer',
  );
}

function* ensure(job: Job, service: Service): Sync {
  job.report(service, 'Normal', 'EnsuringLoadBalancer', 'Ensuring load balancer');
  if (!isHeld(service))
    yield* step(
      job,
      service,
      'add load balancer cleanup finalizer',
      patch(service, { metadata: { finalizers: [CLEANUP] } }),
    );
  const hosts = chooseHosts(job, service).map(keyOf);
  if (hosts.length === 0) warnOfNoHosts(job, service);
  const ports = (service.spec.ports ?? []).map(({ port, nodePort = 0 }) => ({ port, nodePort }));
  const wanted = { ...balancerOf(service), ip: service.spec.loadBalancerIP ?? '', ports, hosts };
  const { ip } = (yield* step(
    job,
    service,
    'ensure load balancer',
    askCloud('EnsureLoadBalancer', wanted),
  )).body;
  job.note('balancerEnsured', { service: job.key, ip });
  job.report(service, 'Normal', 'EnsuredLoadBalancer', 'Ensured load balancer');
  yield* publish(job, service, ip);
}

function* release(job: Job, service: Service): Sync {
  const balancer = balancerOf(service);
  const exists = yield* step(
    job,
    service,
    'check if load balancer exists before cleanup',
    askCloud('GetLoadBalancer', balancer),
  );
  if (exists.body) {
    job.report(service, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
    yield* step(
      job,
      service,
      'delete load balancer',
      askCloud('EnsureLoadBalancerDeleted', balancer),
    );
    job.note('balancerDeleted', { service: job.key });
  }
  const metadata = { '$deleteFromPrimitiveList/finalizers': [CLEANUP] };
  if (isHeld(service))
    yield* step(
      job,
      service,
      'remove load balancer cleanup finalizer',
      patch(service, { metadata }),
    );
  job.report(service, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
  yield* publish(job, service, '');
  job.remember((all) => all.without(job.key));
}

/** `ip` '' = it has none. */
function* publish(job: Job, service: Service, ip: string): Sync {
  const { ingress = [] } = service.status?.loadBalancer ?? {};
  if (ingress.map((one) => one.hostname ?? one.ip).join() === ip) return;
  function* write(): Sync<Reply> {
    const answer = yield* patch(service, {
      status: { loadBalancer: { ingress: ip ? [{ ip }] : null } },
    });
    // It may have gone with its finalizer.
    return answer.code === 404 ? { ...answer, error: '' } : answer;
  }
  yield* step(job, service, 'update load balancer status', write());
}

/** A Service has gone unseen, or another has taken its name. */
function* clearAfter(job: Job, gone: Service): Sync {
  if (wantsBalancer(gone)) {
    job.report(gone, 'Normal', 'DeletingLoadBalancer', 'Deleting load balancer');
    const { error } = yield* askCloud('EnsureLoadBalancerDeleted', balancerOf(gone));
    if (error !== '') {
      job.report(
        gone,
        'Warning',
        'DeleteLoadBalancerFailed',
        `Error deleting load balancer: ${error}`,
      );
      yield* fail(error);
    }
    job.note('balancerDeleted', { service: job.key });
    job.report(gone, 'Normal', 'DeletedLoadBalancer', 'Deleted load balancer');
  }
  job.remember((all) => all.without(job.key));
}

/** maxNodeNamesToLog. */
const MOST_NAMED = 20;

/** What fails here is left to a whole sync of the Service. */
function* updateHosts(job: Job, service: Service, before: readonly Node[]): Sync {
  const nodes = chooseHosts(job, service);
  if (isSameJson(nodes.map(identityOf), before.map(identityOf))) return;
  const hosts = nodes.map(keyOf);
  const { error } = yield* askCloud('UpdateLoadBalancer', { ...balancerOf(service), hosts });
  if (error === '') {
    if (hosts.length === 0) warnOfNoHosts(job, service);
    else
      job.report(service, 'Normal', 'UpdatedLoadBalancer', 'Updated load balancer with new hosts');
    return;
  }
  const exists = yield* askCloud('GetLoadBalancer', balancerOf(service));
  if (exists.error === '' && !exists.body) return;
  const more = hosts.length > MOST_NAMED ? ` <${hosts.length - MOST_NAMED} more>` : '';
  const message = `Error updating load balancer with new hosts [${hosts.slice(0, MOST_NAMED).join(' ')}${more}] [node names limited, total number of nodes: ${hosts.length}], error: ${error}`;
  job.report(service, 'Warning', 'UpdateLoadBalancerFailed', message);
  job.queue(keyOf(service));
}
