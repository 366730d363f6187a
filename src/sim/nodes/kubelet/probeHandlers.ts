/**
 * Carries out one probe (pkg/probe). A result is null for success, or else the failure message.
 *
 * Simplified: Network probes that would time out fail immediately. They follow no redirects, and
 * use TLS only for a machine's components.
 */

import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import type { Container, Probe } from '../../kube/api/types';
import type { ProbeAnswer, ProbeRequest } from '../../kube/component-base/program';
import { isHung } from '../host/containerPrograms';
import type { KubeletContext } from '../host/kubeletContext';
import type { KubeletState, RuntimeContainer, RuntimePod } from '../host/kubeletTypes';
import type { CommandReport } from '../host/runtime/contract';
import { answerRequest } from './podRequests';
import { resolveImage } from './runtime/containerImage';
import { buildProbeRequest } from './runtime/podServer';

export function resolveContainerPort({ ports = [] }: Container, port: number | string = 0): number {
  if (typeof port === 'number') return port;
  return ports.find(({ name }) => name === port)?.containerPort ?? 0;
}

/** Returns the error of a probe that names a port which its container lacks, or null. */
export function checkProbePort(container: Container, { httpGet, tcpSocket }: Probe): string | null {
  const port = (httpGet ?? tcpSocket)?.port;
  const isUnknown = typeof port === 'string' && resolveContainerPort(container, port) === 0;
  return isUnknown ? `strconv.Atoi: parsing "${port}": invalid syntax` : null;
}

/** Network errors use Go's wording. */
export function runNetworkProbe(
  ctx: KubeletContext,
  pod: RuntimePod,
  container: RuntimeContainer,
  spec: Container,
  { httpGet, tcpSocket, grpc, timeoutSeconds = 1 }: Probe,
): string | null {
  const port = resolveContainerPort(spec, (httpGet ?? tcpSocket ?? grpc)?.port);
  const { http, ...connection } = buildProbeRequest({ state: ctx.state, pod }, port, httpGet?.path);
  const ownHost = httpGet?.httpHeaders?.find(({ name }) => name.toLowerCase() === 'host');
  const hostHeader = ownHost ? ownHost.value : http.hostHeader;
  const request = {
    ...connection,
    container: container.name,
    ...(httpGet && { http: { ...http, hostHeader } }),
  };
  const { reply } = answerRequest(ctx, pod, request, {
    timeout: timeoutSeconds * SECOND,
    isFree: false,
    isProbe: true,
  });
  const host = pod.sandbox?.address ?? '';
  if (grpc !== undefined)
    return reply.kind === 'refused' || isHung(container.program, ctx.now - container.startedAt)
      ? `timeout: failed to connect service "${host}:${port}" within ${timeoutSeconds}s: context deadline exceeded`
      : null;
  const path = httpGet === undefined ? '' : http.path || '/';
  const status = reply.kind === 'response' ? reply.status : 200;
  const answer = reply.kind === 'refused' || reply.kind === 'timeout' ? reply.kind : status;
  return formatProbeFailure({ host, port, path, isTls: false }, answer);
}

export function formatProbeFailure(
  { host, port, path, isTls }: ProbeRequest,
  answer: ProbeAnswer,
): string | null {
  const refused = `dial tcp ${host}:${port}: connect: connection refused`;
  if (path === '') {
    if (typeof answer === 'object') return answer.error;
    if (answer === 'timeout') return `dial tcp ${host}:${port}: i/o timeout`;
    return answer === 'refused' ? refused : null;
  }
  if (typeof answer === 'number')
    return answer >= 400 ? `HTTP probe failed with statuscode: ${answer}` : null;
  const get = `Get "${isTls ? 'https' : 'http'}://${host}:${port}${path}"`;
  if (answer === 'timeout')
    return `${get}: context deadline exceeded (Client.Timeout exceeded while awaiting headers)`;
  return `${get}: ${answer === 'refused' ? refused : answer.error}`;
}

/** A pipe or a substitution, as in `tool status | grep OK`. A tool that is not simulated prints nothing. */
const READS_OUTPUT = /[^|]\|[^|]|\$\(|`/;

export function evaluateExecProbe(
  { program, startedAt, instance }: RuntimeContainer,
  { exec, timeoutSeconds = 1 }: Probe,
  { exitCode, output, isTimedOut, isAssumed }: CommandReport,
  now: Micros,
): string | null {
  if (isTimedOut)
    return `command timed out: ${JSON.stringify(exec?.command?.join(' '))} timed out after ${timeoutSeconds}s`;
  const isUnfounded = isAssumed && READS_OUTPUT.test(exec?.command?.join(' ') ?? '');
  if (exitCode !== 0 && !isUnfounded) return output.map(({ text }) => text).join('');
  if (!isAssumed || instance.servers.length === 0) return null;
  // A tool that is not simulated is assumed to ask the container's program whether it is up.
  const age = now - startedAt;
  const isUp = program.respondsAfter !== null && age >= program.respondsAfter;
  return isUp && !isHung(program, age) ? null : '';
}

/** Returns when a probe that succeeded at `probedAt` may next fail, or null for never. */
export function findNextProbeChange(
  { spec }: KubeletState,
  { contents }: RuntimePod,
  { program, startedAt, instance, image }: RuntimeContainer,
  probe: Probe,
  probedAt: Micros,
): Micros | null {
  const isUnpredictable =
    probe.exec !== undefined ||
    instance.servers.length === 0 ||
    (contents !== undefined &&
      (contents.changedAt > probedAt || contents.processes.some(({ wakeAt }) => wakeAt !== null)));
  if (isUnpredictable) return probedAt;
  const { programs } = resolveImage(spec.images, image).record;
  const routeChanges = instance.servers.flatMap(({ program: key, since }) =>
    (key === null ? [] : (programs?.[key]?.routes ?? [])).flatMap(({ after }) =>
      after === undefined ? [] : since + after + 1,
    ),
  );
  const { respondsAfter, hangs } = program;
  const ownChanges = [respondsAfter, hangs].flatMap((age) => (age == null ? [] : startedAt + age));
  const later = [...ownChanges, ...routeChanges].filter((at) => at > probedAt);
  return later.length === 0 ? null : Math.min(...later);
}
