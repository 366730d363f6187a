import type { Micros } from '../../../kernel/types';
import { wake } from '../../../kube/daemon';
import { type EndpointSlice, type PodCall, SERVICE_NAME } from '../../../kube/endpoints';
import type { Service } from '../../../kube/types';
import { goDuration } from '../flags';
import type { ServiceReference } from '../kinds/matchRules';
import { objectsUnder } from './cache';
import { REGISTRY, type ServerTurn } from './etcd';

/**
 * How the server calls pods behind a Service: it looks for their addresses itself, as with --enable-aggregator-routing
 * (apiserver pkg/util/proxy). The call crosses the network, so a pod that counts as ready on a dead node keeps it waiting.
 */

export const SERVICES = `${REGISTRY}services/specs/`;
export const SLICES = `${REGISTRY}endpointslices/`;

export interface Address {
  readonly ip: string;
  readonly port: number;
  readonly node: string;
}

/** All that the cache knows on the way from a reference to those who are ready behind it. */
export function backendOf(turn: ServerTurn, { namespace, name, port }: ServiceReference) {
  const service = turn.state.cache.objects.get(`${SERVICES}${namespace}/${name}`) as
    | Service
    | undefined;
  const served = service?.spec.ports?.find((one) => one.port === port);
  const portName = served && (served.name ?? '');
  const slices = objectsUnder(turn, `${SLICES}${namespace}/`).filter(
    ({ metadata }) => metadata.labels?.[SERVICE_NAME] === name,
  ) as EndpointSlice[];
  const addresses = slices.flatMap(({ ports, endpoints }): Address[] => {
    const target = ports?.find((one) => (one.name ?? '') === portName)?.port;
    return (endpoints ?? []).flatMap(({ addresses: [ip = ''], conditions, nodeName: node = '' }) =>
      target === undefined || conditions?.ready === false ? [] : { ip, port: target, node },
    );
  });
  return { service, portName, slices, addresses };
}

/** No program really runs, so annotations of the Service say what its pods answer. These are Orrery's own. */
export function conductOf(service: Service | undefined) {
  const told = (name: string) => service?.metadata.annotations?.[`orrery/${name}`];
  const delay = goDuration(told('delay') ?? '0');
  const labels = (told('label')?.split(',') ?? []).map((pair) => {
    const [key = '', value = ''] = pair.trim().split('=');
    return [key, value] as const;
  });
  return {
    labels,
    deny: told('deny'),
    warn: told('warn'),
    distrust:
      told('untrusted') === 'true'
        ? 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
        : '',
    /** null = for ever. */
    delay:
      told('silent') === 'true'
        ? null
        : delay instanceof Error
          ? 0
          : Math.max(0, Math.round(delay)),
  };
}

/** There is no name server here. */
export function unknownHost(host: string): string {
  return `dial tcp: lookup ${host}: no such host`;
}

/** A call has ended: the timer that was set for its deadline, or one that its answer has put in that one's place. */
export interface CallOver {
  readonly type: 'WEBHOOK_OVER' | 'PROBE_OVER';
  /** Who waits for it, and for which of its calls. */
  readonly waiter: string;
  readonly index: number;
  /** '' = it was answered. */
  readonly error: string;
}

interface Call extends PodCall {
  readonly over: CallOver;
  readonly until: Micros;
  readonly delay: Micros | null;
  /** The error where nobody listens; '' = others were called too, who may still answer. */
  readonly refusal: string;
  /** The error of the handshake, where somebody listens. */
  readonly distrust?: string;
}

export function callPods(
  turn: ServerTurn,
  addresses: readonly Address[],
  call: Pick<Call, 'name' | 'until' | 'delay' | 'distrust'> & {
    readonly over: Omit<CallOver, 'error'>;
  },
): void {
  const over = { ...call.over, error: 'context deadline exceeded' };
  endCall(turn, call.until - turn.now, over);
  for (const { ip, port, node } of addresses) {
    const refusal =
      addresses.length > 1 ? '' : `dial tcp ${ip}:${port}: connect: connection refused`;
    const body: Call = { ...call, type: 'PodCall', ip, port, over, refusal };
    if (turn.state.nodes.includes(node))
      turn.effects.push({ kind: 'send', to: `kubelet/${node}`, body });
  }
}

export function hearPod(turn: ServerTurn): void {
  const { over, until, delay, isRefused, refusal, distrust = '' } = turn.event.body as Call; // as it was sent
  const after = isRefused ? (refusal === '' ? null : 0) : distrust ? 0 : delay;
  if (after !== null && turn.now + after < until)
    endCall(turn, after, { ...over, error: isRefused ? refusal : distrust });
}

export function endCall(turn: ServerTurn, after: Micros, over: CallOver): void {
  // A new look at an APIService takes the place of the one before.
  const own = over.type === 'PROBE_OVER' ? '' : over.index;
  wake(turn, `call/${over.waiter}/${own}`, after, over);
}
