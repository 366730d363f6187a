/**
 * Calls from the API server to pods behind a Service. The server resolves the addresses itself, as
 * with --enable-aggregator-routing (apiserver pkg/util/proxy). Calls cross the network, so a pod
 * that still counts as ready on a dead node makes the server wait.
 */

import type { Micros } from '../../../base/kernel/types';
import { type EndpointSlice, type PodCall, SERVICE_NAME_LABEL } from '../../../kube/api/endpoints';
import { setProcessTimer } from '../../../kube/api/processLifecycle';
import type { Service } from '../../../kube/api/types';
import { parseGoDuration } from '../../../kube/config/flags';
import type { ServiceReference } from '../kinds/matchRules';
import { mustWithholdRequest } from './dialing';
import { type ApiServerContext, REGISTRY_PREFIX } from './etcdClient';
import { listCachedByPrefix } from './watchCache';

export const SERVICES_PREFIX = `${REGISTRY_PREFIX}services/specs/`;
export const ENDPOINT_SLICES_PREFIX = `${REGISTRY_PREFIX}endpointslices/`;

export interface BackendAddress {
  readonly ip: string;
  readonly port: number;
  readonly node: string;
}

/**
 * Resolves a service reference to its Service, port, EndpointSlices and ready addresses, using the
 * watch cache.
 */
export function resolveBackend(ctx: ApiServerContext, { namespace, name, port }: ServiceReference) {
  const service = ctx.state.cache.objects.get(`${SERVICES_PREFIX}${namespace}/${name}`) as
    | Service
    | undefined;
  const servicePort = service?.spec.ports?.find((candidate) => candidate.port === port);
  const portName = servicePort && (servicePort.name ?? '');
  const slices = listCachedByPrefix(ctx, `${ENDPOINT_SLICES_PREFIX}${namespace}/`).filter(
    ({ metadata }) => metadata.labels?.[SERVICE_NAME_LABEL] === name,
  ) as EndpointSlice[];
  const addresses = slices.flatMap(({ ports, endpoints }): BackendAddress[] => {
    const target = ports?.find((candidate) => (candidate.name ?? '') === portName)?.port;
    return (endpoints ?? []).flatMap(({ addresses: [ip = ''], conditions, nodeName: node = '' }) =>
      target === undefined || conditions?.ready === false ? [] : { ip, port: target, node },
    );
  });
  return { service, portName, slices, addresses };
}

/**
 * No real program runs in the pods, so Orrery-specific annotations on the Service script their
 * responses.
 */
export function getScriptedBehavior(service: Service | undefined) {
  const getAnnotation = (name: string) => service?.metadata.annotations?.[`orrery/${name}`];
  const delay = parseGoDuration(getAnnotation('delay') ?? '0');
  const labels = (getAnnotation('label')?.split(',') ?? []).map((pair) => {
    const [key = '', value = ''] = pair.trim().split('=');
    return [key, value] as const;
  });
  return {
    labels,
    deny: getAnnotation('deny'),
    warn: getAnnotation('warn'),
    distrust:
      getAnnotation('untrusted') === 'true'
        ? 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
        : '',
    /** null = never responds. */
    delay:
      getAnnotation('silent') === 'true'
        ? null
        : delay instanceof Error
          ? 0
          : Math.max(0, Math.round(delay)),
  };
}

/** The API server's name server knows no name that is simulated. */
export function formatUnknownHostError(host: string): string {
  return `dial tcp: lookup ${host}: no such host`;
}

/**
 * The timer that ends a call: first set for the deadline, then replaced when a response arrives.
 */
export interface CallEnded {
  readonly type: 'WEBHOOK_OVER' | 'PROBE_OVER';
  /** The request or APIService that is waiting, and the index of its call. */
  readonly waiter: string;
  readonly index: number;
  /** '' = the call succeeded. */
  readonly error: string;
}

interface BackendCall extends PodCall {
  readonly over: CallEnded;
  readonly until: Micros;
  readonly delay: Micros | null;
  /**
   * The error if the connection is refused; '' = other pods were called too and may still respond.
   */
  readonly refusal: string;
  /** The TLS handshake error, if the pod accepts the connection. */
  readonly distrust?: string;
}

export function callPods(
  ctx: ApiServerContext,
  addresses: readonly BackendAddress[],
  call: Pick<BackendCall, 'name' | 'until' | 'delay' | 'distrust'> & {
    readonly over: Omit<CallEnded, 'error'>;
  },
): void {
  const over = { ...call.over, error: 'context deadline exceeded' };
  scheduleCallEnd(ctx, call.until - ctx.now, over);
  for (const { ip, port, node } of addresses) {
    const refusal =
      addresses.length > 1 ? '' : `dial tcp ${ip}:${port}: connect: connection refused`;
    const body: BackendCall = { ...call, type: 'PodCall', ip, port, over, refusal };
    const connection = ctx.environment.dial(ctx, ip, port);
    const { failure } = connection;
    // The pod's host answers for an address whose pod is gone.
    const isSent = failure?.reason === 'noSuchAddress' || !mustWithholdRequest(ctx, connection);
    if (isSent && ctx.state.nodes.includes(node))
      ctx.effects.push({ kind: 'send', to: `kubelet/${node}`, body });
  }
}

export function onPodReply(ctx: ApiServerContext): void {
  const { over, until, delay, isRefused, refusal, distrust = '' } = ctx.event.body as BackendCall; // the reply echoes the call
  const after = isRefused ? (refusal === '' ? null : 0) : distrust ? 0 : delay;
  if (after !== null && ctx.now + after < until)
    scheduleCallEnd(ctx, after, { ...over, error: isRefused ? refusal : distrust });
}

export function scheduleCallEnd(ctx: ApiServerContext, after: Micros, callEnded: CallEnded): void {
  // A new probe of an APIService replaces the previous one.
  const keySuffix = callEnded.type === 'PROBE_OVER' ? '' : callEnded.index;
  setProcessTimer(ctx, `call/${callEnded.waiter}/${keySuffix}`, after, callEnded);
}
