/** `postStart` and `preStop` hooks, and stopping a container (kuberuntime_container.go). */

import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import type { Container, LifecycleHandler } from '../../kube/api/types';
import { MIN_GRACE_MICROS, SIGKILL_EXIT_CODE } from '../host/containerd';
import { getPodWorker, type KubeletContext, recordKubeletEvent } from '../host/kubeletContext';
import type { CommandCall } from '../host/runtime/contract';
import { resolveContainerPort } from './probeHandlers';
import { changePod, findRunningContainer, startCommand } from './runtime/commands';
import { addProcess, classifyCommand } from './runtime/launch';
import { findProcess, limitEnd, type PodRun, updateProcess } from './runtime/podRun';
import { buildProbeRequest, servePodRequest } from './runtime/podServer';
import { logShutdown } from './runtime/programs';

interface HookBody {
  readonly type: 'POST_START_DONE' | 'PRE_STOP_DONE';
  readonly uid: string;
  readonly container: string;
}
export type HookCall = CommandCall<HookBody>;

function buildHookCall(body: HookBody, succeeded: boolean): HookCall {
  return { ...body, report: { output: [], exitCode: succeeded ? 0 : 1, wantsInput: false } };
}

/** Any response counts as a success, whatever its status. */
function runHttpHook(
  ctx: KubeletContext,
  uid: string,
  container: Container,
  { path = '/', port }: NonNullable<LifecycleHandler['httpGet']>,
): boolean {
  const pod = ctx.state.machine.pods.get(uid);
  if (pod === undefined) return false;
  const request = buildProbeRequest(
    { state: ctx.state, pod },
    resolveContainerPort(container, port),
    path,
    'kube-lifecycle',
  );
  const [state, reply] = servePodRequest(ctx, uid, request);
  ctx.state = state;
  return reply.kind !== 'refused' && reply.kind !== 'timeout';
}

/** Returns whether the container has the hook. If so, the kubelet later gets `POST_START_DONE`. */
export function startPostStartHook(
  ctx: KubeletContext,
  uid: string,
  container: Container,
): boolean {
  const { postStart } = container.lifecycle ?? {};
  if (postStart === undefined) return false;
  const { exec, httpGet, sleep } = postStart;
  const { name } = container;
  const notify: HookBody = { type: 'POST_START_DONE', uid, container: name };
  const request = { uid, container: name, id: `postStart/${name}`, notify, isBatch: true };
  if (exec && startCommand(ctx, { ...request, argv: exec.command ?? [] }) === null) return true;
  const succeeded =
    sleep !== undefined || (httpGet !== undefined && runHttpHook(ctx, uid, container, httpGet));
  setProcessTimer(
    ctx,
    `postStart/${uid}`,
    (sleep?.seconds ?? 0) * SECOND,
    buildHookCall(notify, succeeded),
  );
  return true;
}

/** The Event omits the hook's output, which may contain secrets. */
export function handlePreStopResult(
  ctx: KubeletContext,
  { uid, container, report }: HookCall,
): void {
  const worker = getPodWorker(ctx, uid);
  if (worker !== null && report.exitCode !== 0 && !report.isTimedOut)
    recordKubeletEvent(
      ctx,
      worker.pod,
      'Warning',
      'FailedPreStopHook',
      'PreStopHook failed',
      container,
    );
}

/**
 * Stops a container: preStop hook, then SIGTERM, then SIGKILL when the grace period ends. A container
 * that would exit earlier still does.
 */
export function stopContainer(
  ctx: KubeletContext,
  uid: string,
  spec: Container,
  grace: Micros,
): void {
  const { exec, httpGet } = spec.lifecycle?.preStop ?? {};
  const notify: HookBody = { type: 'PRE_STOP_DONE', uid, container: spec.name };
  const isAnswered = httpGet === undefined || runHttpHook(ctx, uid, spec, httpGet);
  const isStarted = changePod(ctx, uid, (run) => beginStop(run, spec, grace, notify), true);
  if (!isAnswered || (exec && isStarted === false))
    handlePreStopResult(ctx, buildHookCall(notify, false));
}

/** Returns false if the hook's executable does not exist. */
function beginStop(run: PodRun, spec: Container, grace: Micros, notify: HookBody): boolean {
  const { now } = run;
  const container = findRunningContainer(run, spec.name);
  if (container === null) return true;
  const { id: containerId, instance, program } = container;
  const id = `preStop/${containerId}`;
  const { exec, sleep } = spec.lifecycle?.preStop ?? {};
  const command = (instance.stop === undefined && exec?.command) || [];
  const isMissing =
    command.length > 0 && classifyCommand(run, container, command[0] ?? '') === 'missing';
  const argv = isMissing ? [] : command;
  const running = findProcess(run, id);
  const hook = argv.length > 0 || running ? grace : Math.min((sleep?.seconds ?? 0) * SECOND, grace);
  const remaining = Math.max(grace - hook, MIN_GRACE_MICROS);
  limitEnd(run, containerId, { at: now + hook + remaining, exitCode: SIGKILL_EXIT_CODE });
  const killAt = now + grace;
  if (running) updateProcess(run, id, { killAt: Math.min(killAt, running.killAt ?? killAt) });
  else if (argv.length > 0)
    addProcess(run, now, {
      id,
      containerId,
      role: 'preStop',
      argv,
      killAt,
      listeners: [{ id, notify }],
      batchOutput: [],
    });
  else if (!instance.servers.some(({ isMain }) => isMain))
    addProcess(run, now + hook, { id, containerId, role: 'preStop', argv, killAt });
  else if (program.sigtermExitDelay !== null && program.sigtermExitDelay <= remaining) {
    // A server's reaction to SIGTERM is known in advance, so this needs no process.
    if (hook === 0 && instance.stop === undefined) logShutdown(run, container, now);
    const stop = { at: now + hook + program.sigtermExitDelay, exitCode: 0 };
    limitEnd(run, containerId, stop);
  }
  return !isMissing;
}
