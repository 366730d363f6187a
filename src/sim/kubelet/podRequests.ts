/**
 * Serves a network request that has reached a pod's host. This works even while the kubelet is
 * down.
 */

import { getDialWorld } from '../dial/origin';
import { randomFraction } from '../kernel/random';
import { findPayingContainer } from '../kube-proxy/charges';
import { callDependencies } from '../kube-proxy/dependencies';
import type { PodRequest, PodResponse } from '../kube-proxy/types';
import type { KubeletContext } from './kubeletContext';
import { isListening, listReceivers } from './podNetwork';
import { servePodRequest } from './runtime/podServer';
import { changeWork } from './serving/changeWork';
import { advanceWork, getLostShare, getResponseTime, withRequests } from './serving/demand';
import type { RuntimeContainer, RuntimePod } from './types';
import { getAvailableMilliCpu } from './usage';

type Answer = Pick<PodResponse, 'reply' | 'delay' | 'failure' | 'failedCall'>;

export function handlePodRequest(ctx: KubeletContext): void {
  const { state, now, event } = ctx;
  const body = event.body as PodRequest;
  const { request, clientAddress, flow: _flow, ...call } = body;
  const receivers = listReceivers(state, request.host, request.port);
  const listener = receivers.find(({ pod, port }) => isListening(pod, now, port));
  const respond = (answer: Answer) => {
    const response: PodResponse = { ...call, type: 'PodResponse', ...answer };
    ctx.effects.push({ kind: 'send', to: event.from, body: response });
  };
  const hasAddress = receivers.length > 0 || request.host === state.address;
  // Nobody answers, so the client times out.
  if (state.machine.offSince !== null || !hasAddress) return;
  if (listener === undefined) {
    respond({ reply: { kind: 'refused' } });
    return;
  }
  const { pod, port } = listener;
  const incoming = { port, from: clientAddress, ...(request.kind === 'http' && { http: request }) };
  const [stateAfterServing, reply] = servePodRequest(state, pod.uid, incoming, now);
  if (reply.kind === 'timeout') {
    ctx.state = stateAfterServing;
    return;
  }
  // Only HTTP requests cost CPU. Those with `askedAt` come from an image's `asks` setting, and are
  // free, since they only measure the network.
  const isFree = request.kind !== 'http' || call.askedAt !== undefined;
  const container = isFree ? undefined : findPayingContainer(pod, port, now);
  const outcome = container && workOnRequest(ctx, pod, container, body);
  // A request that is lost or fails on the way leaves no success in the access log.
  if (outcome?.reply === undefined) ctx.state = stateAfterServing;
  // Only a single request adds work here. One that represents a steady rate (a flow) is already
  // counted in that rate, and a lost one does no work.
  if (container && outcome?.failure === undefined && body.flow === undefined)
    changeWork(ctx, pod.uid, container.id, (work) => withRequests(container, work, 1));
  respond({ reply, ...outcome });
}

/**
 * Returns the response's delay, and another reply if the container is overloaded or one of its own
 * calls fails. A server skips a request whose client will have given up before it is served.
 */
function workOnRequest(
  ctx: KubeletContext,
  pod: RuntimePod,
  container: RuntimeContainer,
  { request, flow }: PodRequest,
): Partial<Answer> {
  const { state, now, self, event, effects } = ctx;
  let draws = 0;
  const draw = () => randomFraction(state.seed, `${self}/serve/${draws++}`, event.id);
  const work = advanceWork(container, getAvailableMilliCpu(state, container, now), now);
  const delay = getResponseTime(container, work);
  const isTooLate = request.timeout > 0 && delay >= request.timeout;
  if (isTooLate || draw() < getLostShare(container, now)) {
    const failure = { reason: 'overloaded', pod: `${pod.namespace}/${pod.name}` } as const;
    return { reply: { kind: 'timeout' }, failure };
  }
  const caller = { node: state.spec.name, pod, container };
  const failedCall = callDependencies({ world: getDialWorld(ctx), effects, draw }, caller, flow);
  if (failedCall === undefined) return { delay };
  const body = `the call to ${failedCall.host} failed\n`;
  return { reply: { kind: 'response', status: 503, body }, delay, failedCall };
}
