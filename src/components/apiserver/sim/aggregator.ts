import { isSameJson } from '../../../kernel/json';
import type { Micros } from '../../../kernel/types';
import { type ApiRequest, pathOf } from '../../../kube/api';
import { METRICS } from '../../../kube/autoscalers';
import { wake } from '../../../kube/daemon';
import { SERVICE_NAME } from '../../../kube/endpoints';
import { timestamp } from '../../../kube/time';
import type { Condition, KubeObject } from '../../../kube/types';
import { VERSIONS } from '../kinds';
import { definitionKind } from '../kinds/definitionKind';
import type { ApiService, ServiceReference } from '../kinds/matchRules';
import { apiServiceKind, availabilityOf, LOCAL } from '../kinds/webhookKinds';
import type { CacheChange, InFlight, Reply, Verdict } from '../types';
import {
  backendOf,
  type CallOver,
  callPods,
  conductOf,
  SERVICES,
  SLICES,
  unknownHost,
} from './backends';
import { objectsUnder } from './cache';
import type { ServerTurn } from './etcd';
import { type Ask, ownRequest } from './loopback';
import { serveMetrics } from './metrics';

/** kube-aggregator: an APIService says who serves a group version, the server itself or pods behind a Service. */

const { prefix: PREFIX } = apiServiceKind;
const MANAGED = 'kube-aggregator.kubernetes.io/automanaged';

/** groupPriorityMinimum and, where it is not 15, versionPriority; as 1.34.3 has them. */
const PRIORITIES: Readonly<Record<string, readonly number[]>> = {
  v1: [18000, 1],
  'apps/v1': [17800],
  'events.k8s.io/v1': [17750],
  'authentication.k8s.io/v1': [17700],
  'authorization.k8s.io/v1': [17600],
  'autoscaling/v2': [17500, 30],
  'autoscaling/v1': [17500],
  'batch/v1': [17400],
  'certificates.k8s.io/v1': [17300],
  'networking.k8s.io/v1': [17200],
  'policy/v1': [17100],
  'rbac.authorization.k8s.io/v1': [17000],
  'storage.k8s.io/v1': [16800],
  'admissionregistration.k8s.io/v1': [16700],
  'apiextensions.k8s.io/v1': [16700],
  'scheduling.k8s.io/v1': [16600],
  'coordination.k8s.io/v1': [16500],
  'node.k8s.io/v1': [16300],
  'discovery.k8s.io/v1': [16200],
  'resource.k8s.io/v1': [16200, 21],
  'flowcontrol.apiserver.k8s.io/v1': [16100, 21],
};

function localOne(apiVersion: string, managed: 'onstart' | 'true') {
  const [version, group = ''] = apiVersion.split('/').reverse();
  const [groupPriorityMinimum, versionPriority = 15] = PRIORITIES[apiVersion] ?? [1000, 100];
  return {
    apiVersion: apiServiceKind.apiVersion,
    kind: apiServiceKind.kind,
    metadata: { name: `${version}.${group}`, labels: { [MANAGED]: managed } },
    spec: { ...(group !== '' && { group }), version, groupPriorityMinimum, versionPriority },
  };
}

/** Those of the built-in groups are seen to at a start, and never again. */
export function builtInApiServices(epoch: Micros) {
  const status = { conditions: [{ ...LOCAL, lastTransitionTime: timestamp(epoch, 0) }] };
  return Object.keys(PRIORITIES)
    .filter((served) => VERSIONS.some(({ apiVersion }) => apiVersion === served))
    .map((served) => ({ ...localOne(served, 'onstart'), status }));
}

function remoteOnes(turn: ServerTurn): ApiService[] {
  return (objectsUnder(turn, PREFIX) as ApiService[]).filter(({ spec }) => spec.service);
}

function named({ state }: ServerTurn, name: string) {
  return state.cache.objects.get(PREFIX + name) as ApiService | undefined;
}

function isAvailable(one: ApiService): boolean {
  return availabilityOf(one)?.status === 'True';
}

/** It stands before the server's own routing (handler_proxy.go, handler_apis.go). The pods that it leads to serve no resources. */
export function aggregating(route: (turn: ServerTurn, flight: InFlight) => Verdict) {
  return (turn: ServerTurn, flight: InFlight): Verdict => {
    const { path, group, version, isResource } = flight.info;
    const one = group === '' ? undefined : named(turn, `${version}.${group}`);
    if (one?.spec.service !== undefined && path.startsWith('/apis/')) {
      const body = {
        kind: 'APIResourceList',
        apiVersion: 'v1',
        groupVersion: `${group}/${version}`,
        resources: [],
      };
      const reply = isResource ? { code: 404, body: '404 page not found\n' } : { code: 200, body };
      return {
        event: 'ANSWERED',
        reply: isAvailable(one) ? reply : { code: 503, body: 'service unavailable\n' },
      };
    }
    const measured = serveMetrics(turn, flight.info);
    if (measured !== null) return { event: 'ANSWERED', reply: measured };
    const verdict = route(turn, flight);
    if (verdict.event !== 'ANSWERED' || !/^\/apis(\/[^/]*)?\/?$/.test(path)) return verdict;
    const own = turn.state.metrics
      ? [
          {
            ...localOne(METRICS, 'onstart'),
            status: { conditions: [LOCAL] },
          } as unknown as ApiService,
        ]
      : [];
    const others = [...own, ...remoteOnes(turn)].filter(
      ({ spec }) => group === '' || spec.group === group,
    );
    const rank = ({ spec }: ApiService) =>
      (spec.groupPriorityMinimum ?? 0) * 1001 + (spec.versionPriority ?? 0);
    return {
      ...verdict,
      reply: others.sort((a, b) => rank(b) - rank(a)).reduce(discovering, verdict.reply),
    };
  };
}

interface Group {
  readonly name?: string;
  readonly metadata?: { readonly name?: string };
  readonly versions?: readonly { readonly version: string }[];
}

/** Any of the three answers about groups, with one more version behind the others. */
function discovering(reply: Reply, one: ApiService): Reply {
  const { group: name = '', version = '' } = one.spec;
  const body: Group & Partial<Record<'items' | 'groups', Group[]>> =
    reply.code === 200 ? (reply.body as object) : {};
  const joined = (group: Group = {}) => {
    const others = group.versions?.filter((other) => other.version !== version) ?? [];
    const freshness = isAvailable(one) ? 'Current' : 'Stale';
    if (body.items) return { metadata: { name }, versions: [...others, { version, freshness }] };
    const versions = [...others, { groupVersion: `${name}/${version}`, version }];
    return { name, versions, preferredVersion: versions[0] };
  };
  const all = body.items ?? body.groups;
  if (all === undefined)
    return { code: 200, body: { kind: 'APIGroup', apiVersion: 'v1', ...joined(body) } };
  const at = all.findIndex((group) => (group.metadata ?? group).name === name);
  const groups = at < 0 ? [...all, joined()] : all.with(at, joined(all[at]));
  return { ...reply, body: { ...body, [body.items ? 'items' : 'groups']: groups } };
}

/** It is time to look at the APIService `waiter`, whose pods have failed `index` times in a row. */
type Check = Omit<CallOver, 'type'> & { readonly type: 'CHECK_API' | CallOver['type'] };

/** controllers/status/remote: its informer's resync, its client's timeout, its first pause after a failure. */
const [RESYNC, PATIENCE, PAUSE] = [30_000_000, 5_000_000, 5_000];

function checkLater(turn: ServerTurn, waiter: string, after = 0, index = 0): void {
  const check: Check = { type: 'CHECK_API', waiter, index, error: '' };
  wake(turn, `available/${waiter}`, after, check);
}

/** The group versions of a CustomResourceDefinition, by the names of their APIServices. */
function definedBy(definition: KubeObject | null): string[] {
  const { spec } = (definition ?? {}) as {
    readonly spec?: {
      readonly group: string;
      readonly versions: readonly { readonly name: string; readonly served: boolean }[];
    };
  };
  return (
    spec?.versions.flatMap(({ name, served }) => (served ? `${name}.${spec.group}` : [])) ?? []
  );
}

/** The cache is filled. */
export function checkAll(turn: ServerTurn): void {
  for (const key of [PREFIX, definitionKind.prefix])
    checkChanged(
      turn,
      objectsUnder(turn, key).map((object) => ({ key, object, before: null })),
    );
}

export function checkChanged(
  turn: ServerTurn,
  changes: readonly Omit<CacheChange, 'revision'>[],
): void {
  for (const { key, object, before } of changes) {
    const changed = object ?? before;
    if (changed === null) continue;
    if (key.startsWith(PREFIX)) {
      const { metadata, spec } = changed as ApiService;
      if (metadata.labels?.[MANAGED] !== 'onstart' || before !== null || spec.service)
        checkLater(turn, metadata.name);
    } else if (key.startsWith(definitionKind.prefix))
      for (const name of [object, before].flatMap(definedBy)) checkLater(turn, name);
    else if (key.startsWith(SERVICES) || key.startsWith(SLICES)) {
      const { namespace, name, labels } = changed.metadata;
      const own = key.startsWith(SLICES) ? labels?.[SERVICE_NAME] : name;
      for (const { metadata, spec } of remoteOnes(turn))
        if (spec.service?.namespace === namespace && spec.service?.name === own)
          checkLater(turn, metadata.name);
    }
  }
}

/** One of its timers. Gives what the server has to ask itself; if that fails, the next look makes up for it. */
export function check(turn: ServerTurn): ApiRequest[] {
  const due = turn.event.body as Check;
  const ask = turn.state.cache.isReady
    ? (registering(turn, due.waiter) ?? reporting(turn, due))
    : null;
  if (ask === null) return [];
  checkLater(turn, due.waiter, RESYNC);
  return [ownRequest(turn, `${turn.self}#${due.waiter}@${turn.event.id}`, ask)];
}

/** Each version that is defined has a local one, for so long (controllers/autoregister). */
function registering(turn: ServerTurn, name: string): Ask | null {
  const found = named(turn, name);
  const isDefined = objectsUnder(turn, definitionKind.prefix).flatMap(definedBy).includes(name);
  if (isDefined && found === undefined) {
    const body = localOne(name.replace(/^([^.]*)\.(.*)/, '$2/$1'), 'true');
    return { method: 'POST', path: pathOf(apiServiceKind, {}), body };
  }
  const isLeft = !isDefined && found?.metadata.labels?.[MANAGED] === 'true';
  return isLeft ? { method: 'DELETE', path: pathOf(apiServiceKind, { name }) } : null;
}

function reporting(turn: ServerTurn, due: Check): Ask | null {
  const one = named(turn, due.waiter);
  if (one === undefined) return null;
  const now = one.spec.service === undefined ? LOCAL : probed(turn, one, one.spec.service, due);
  const { lastTransitionTime: since, ...old } = availabilityOf(one) ?? { status: '' };
  if (now === null || isSameJson(now, old)) return null;
  const lastTransitionTime =
    old.status === now.status ? since : timestamp(turn.state.epoch, turn.now);
  const body = { ...one, status: { conditions: [{ ...now, lastTransitionTime }] } };
  return { method: 'PUT', path: pathOf(apiServiceKind, { name: due.waiter, sub: 'status' }), body };
}

/** null = its pods have been called; one answer is enough. */
function probed(
  turn: ServerTurn,
  { spec }: ApiService,
  reference: ServiceReference,
  due: Check,
): Condition | null {
  const { service, portName, slices, addresses } = backendOf(turn, reference);
  const who = `service/${reference.name} in "${reference.namespace}"`;
  const no = (reason: string, message: string) =>
    ({ type: 'Available', status: 'False', reason, message }) as const;
  const failing = (host: string, error: string) => {
    const url = `https://${host}/apis/${spec.group}/${spec.version}`;
    return no(
      'FailedDiscoveryCheck',
      `failing or missing response from ${url}: Get "${url}": ${error}`,
    );
  };
  const [first] = addresses;
  if (service === undefined) return no('ServiceNotFound', `${who} is not present`);
  const { externalName: outside } = service.spec;
  if (outside) return failing(`${outside}:${reference.port}`, unknownHost(outside));
  if (portName === undefined)
    return no('ServicePortError', `${who} is not listening on port ${reference.port}`);
  if (slices.length === 0) return no('EndpointsNotFound', `cannot find endpointslices for ${who}`);
  if (first === undefined)
    return no(
      'MissingEndpoints',
      `endpointslices for ${who} have no addresses with port name "${portName}"`,
    );
  const { type, waiter, index, error } = due;
  if (type === 'CHECK_API') {
    const over = { type: 'PROBE_OVER', waiter, index } as const;
    const { delay } = conductOf(service);
    callPods(turn, addresses.slice(0, 5), {
      name: waiter,
      over,
      until: turn.now + PATIENCE,
      delay,
    });
    return null;
  }
  if (error === '') {
    checkLater(turn, waiter, RESYNC);
    return { type: 'Available', status: 'True', reason: 'Passed', message: 'all checks passed' };
  }
  checkLater(turn, waiter, Math.min(PAUSE * 2 ** index, RESYNC), index + 1);
  return failing(`${first.ip}:${first.port}`, error);
}
