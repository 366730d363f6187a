/** Finds the Services that an app's workloads name, and are therefore assumed to call. */

import { groupByKey } from '../../../sim/base/kernel/lists';
import { memoizeByIdentity } from '../../../sim/base/kernel/memoize';
import type { Manifest } from '../../../sim/kube/api/types';
import { getCalledService } from '../../../sim/kube/config/workloadCalls';
import { type AppGraph, type AppService, type AppWorkload, getAppGraph } from './appGraph';
import type { HostMention } from './hostMentions';
import { type IngressRoute, listIngressRoutes } from './ingressRoutes';
import { findMeantService, getNamedService } from './missingServices';
import { listPodHosts } from './podSettings';

export interface AppCall {
  /** The workload, as `namespace/name`. */
  readonly from: string;
  /** The Service, as `namespace/name`. If the app lacks it, it has one of a similar name. */
  readonly to: string;
  readonly port: number;
  /** The workload serves its users even if the call fails. */
  readonly isOptional: boolean;
  /** The variable that has the address, so that a rollout can change it. */
  readonly variable?: string | undefined;
}

/** Programs send traces and metrics in the background, and serve without them. */
const TELEMETRY_KEY = /otel|otlp|jaeger|zipkin|tracing|statsd|collector|sentry|prometheus|grafana/i;

export const findCalls = memoizeByIdentity((manifests: readonly Manifest[]): AppCall[] => {
  const graph = getAppGraph(manifests);
  // A database often shares a ConfigMap with its clients, and calls none of the hosts in it.
  const callers = [...graph.workloads.values()].filter(({ isDataStore }) => !isDataStore);
  const named = callers.flatMap((workload) => findWorkloadCalls(graph, workload));
  return mergeCalls(findPageCalls(graph, listIngressRoutes(manifests)), named);
});

export const getCallKey = ({ from, to }: Pick<AppCall, 'from' | 'to'>): string => `${from} ${to}`;

/** Of two calls between the same ends, the later one stays. */
export function mergeCalls(...lists: (readonly AppCall[])[]): AppCall[] {
  return [...new Map(lists.flat().map((call) => [getCallKey(call), call])).values()];
}

/**
 * Where an Ingress sends `/` to a front end and `/api` to a back end, the browser calls the back end.
 * Its users are not served without it, so that counts as the front end's call.
 */
function findPageCalls({ services }: AppGraph, routes: readonly IngressRoute[]): AppCall[] {
  return [...groupByKey(routes, ({ host }) => host).values()].flatMap((sameHost) => {
    const root = services.get(sameHost.find(({ isRoot }) => isRoot)?.service ?? '');
    const others = sameHost.flatMap((it) => (it.isRoot ? [] : (services.get(it.service) ?? [])));
    return (root?.backends ?? []).flatMap((workload) =>
      others
        .filter((service) => canCall(workload, service))
        .map(({ key, ports: [port = 80] }) => ({
          from: workload.key,
          to: key,
          port,
          isOptional: TELEMETRY_KEY.test(key),
        })),
    );
  });
}

function listMentions(
  { sources }: AppGraph,
  { namespace, name, podSpec }: AppWorkload,
): HostMention[] {
  const mentions = listPodHosts(podSpec, (kind, source) =>
    sources.get(`${kind} ${namespace}/${source}`),
  );
  // The first mention of a Service decides, so those with a port come first.
  return mentions
    .filter(({ host }) => host !== name)
    .toSorted((a, b) => Number(!a.port) - Number(!b.port));
}

function findWorkloadCalls(graph: AppGraph, workload: AppWorkload): AppCall[] {
  const calls = new Map<string, AppCall>();
  for (const mention of listMentions(graph, workload)) {
    const call = toCall(graph, workload, mention);
    if (call && !calls.has(call.to)) calls.set(call.to, call);
  }
  return [...calls.values()];
}

function toCall(graph: AppGraph, workload: AppWorkload, mention: HostMention): AppCall | undefined {
  const { key: from, namespace } = workload;
  const service = resolveService(graph, mention.host, namespace);
  const to = service?.key ?? getNamedService(mention, workload);
  const meant =
    service ??
    (to === '' ? undefined : graph.services.get(findMeantService(graph, to, from) ?? ''));
  const port = meant && canCall(workload, meant) ? choosePort(meant, mention) : undefined;
  if (meant === undefined || port === undefined) return undefined;
  const isOptional = mention.isSpare === true || TELEMETRY_KEY.test(`${mention.key} ${to}`);
  const call = { from, to, port, isOptional };
  const { host, variable } = mention;
  const followsVariable =
    variable !== undefined &&
    getCalledService(host, from) === to &&
    port === (mention.port ?? port);
  // The variable has any other port, and this one stays for an address without.
  return followsVariable
    ? { ...call, port: meant.ports.includes(port) ? port : (meant.ports[0] ?? port), variable }
    : call;
}

/** Lists the Services that workloads name, and that are like none of the app's. They may be elsewhere. */
export function listOutsideServices(manifests: readonly Manifest[]): string[] {
  const graph = getAppGraph(manifests);
  return [...graph.workloads.values()]
    .filter(({ isDataStore }) => !isDataStore)
    .flatMap((workload) =>
      listMentions(graph, workload)
        .map((mention) => getNamedService(mention, workload))
        .filter(
          (to) =>
            to !== '' && !graph.services.has(to) && !findMeantService(graph, to, workload.key),
        ),
    );
}

/** A Service's own pods do not call it, and only one with pods and a TCP port is simulated. */
export function canCall(
  workload: AppWorkload,
  { backends, ports, hasSelector }: AppService,
): boolean {
  return hasSelector && ports.length > 0 && !backends.includes(workload);
}

/** Reads `SERVICE`, `SERVICE.NAMESPACE` and a StatefulSet's `POD.SERVICE`, short or in full. */
function resolveService(
  { services }: AppGraph,
  host: string,
  namespace: string,
): AppService | undefined {
  const labels = host.replace(/\.svc(?:\..*)?$|\.$/, '').split('.');
  const [first, second = namespace, third = namespace] = labels;
  const service = labels.length <= 2 ? services.get(`${second}/${first}`) : undefined;
  const governing =
    labels.length <= 3 && labels.length > 1 ? services.get(`${third}/${second}`) : undefined;
  return service ?? (governing?.isHeadless ? governing : undefined);
}

/** A port that the Service lacks is kept, because that call fails in a real cluster too. */
function choosePort(
  { ports, udpPorts, isHeadless }: AppService,
  { port }: HostMention,
): number | undefined {
  if (port === undefined || port < 1 || port > 65_535) return ports[0];
  if (ports.includes(port)) return port;
  if (udpPorts.includes(port)) return undefined;
  // A headless Service leads to any port of its pods, and manifests need not list them all.
  return isHeadless ? ports[0] : port;
}
