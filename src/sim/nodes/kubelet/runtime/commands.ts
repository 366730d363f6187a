/** The kubelet's way into a pod: every change brings the pod up to date and renews its forecast. */

import type { Body, Micros } from '../../../base/kernel/types';
import { setProcessTimer } from '../../../kube/api/processLifecycle';
import { toRunMicros } from '../../../kube/api/time';
import type { Service } from '../../../kube/api/types';
import { listCached, startInformer } from '../../../kube/client/informer';
import type { FileTree } from '../../../kube/component-base/files';
import type { NetworkReply } from '../../../kube/component-base/networkRequests';
import { findLatestContainer, isRunning } from '../../host/containerd';
import type { KubeletContext } from '../../host/kubeletContext';
import type { RuntimeContainer } from '../../host/kubeletTypes';
import type { CommandRequest, NetworkCall, ToolCall } from '../../host/runtime/contract';
import type { SteadyProbe } from '../../host/runtime/types';
import type { ProgramReply, ShellEvent } from '../../shell/types';
import { formatMissingExecutable } from './containerImage';
import { collectServiceVariables } from './environment';
import { isSharedStore } from './fileSystem';
import { addProcess, classifyCommand, mayReadServices } from './launch';
import {
  closePodRun,
  findContainerById,
  findProcess,
  openPodRun,
  type PodRun,
  toOutput,
  updateContents,
  updateInstance,
  updateProcess,
} from './podRun';
import { logSteadyProbes } from './podServer';
import { catchUp, forecast, queueEvent, removeProcess } from './processes';

/** Says that a pod's files or servers have changed, or the time at which a container ends. */
export interface ContainersChangedBody {
  readonly type: 'CONTAINERS_CHANGED';
  readonly uid: string;
  readonly hasNewEnd: boolean;
}

/** Tells every host what a pod has written to a persistent volume. */
export interface VolumeDataBody {
  readonly type: 'VOLUME_DATA';
  readonly store: string;
  readonly files: FileTree;
}

export const SERVICES_INFORMER = 'services';
/** A process starts without the variables of Services if they cannot be listed within this time. */
const SERVICES_TIMEOUT_MICROS: Micros = 500_000;
const MAX_PROCESSES_PER_POD = 64;
const UNKNOWN_PROGRAM_NOTICE =
  "Orrery: this container's program is not simulated, so it reads and prints nothing";

/**
 * Applies a change to a pod and returns its result, or undefined if the pod has no sandbox. A caller
 * that schedules the pod's next sync by itself passes `isSyncing`.
 */
export function changePod<T>(
  ctx: KubeletContext,
  uid: string,
  change: (run: PodRun) => T,
  isSyncing = false,
): T | undefined {
  const run = openPodRun(ctx, uid);
  if (run === null) return undefined;
  const {
    pod: before,
    contents: { changedAt, processes },
    volumeData,
  } = run;
  logSteadyProbes(run);
  catchUp(run);
  const result = change(run);
  const needsInformer = provideServices(run);
  catchUp(run);
  const dueAt = forecast(run);
  const { outbox } = run.contents;
  if (outbox.length > 0) updateContents(run, { outbox: [] });
  ctx.state = closePodRun(run);
  if (needsInformer && !ctx.state.os?.kubelet?.isStandalone)
    startInformer(ctx, SERVICES_INFORMER, { apiVersion: 'v1', resource: 'services', query: '' });
  const timer = { type: 'PROCESSES', uid };
  if (dueAt !== null) setProcessTimer(ctx, `processes/${uid}`, dueAt - ctx.now, timer);
  else if (processes.length > 0) ctx.effects.push({ kind: 'cancel', key: `processes/${uid}` });
  const call = (body: Body, to = ctx.self) => ctx.effects.push({ kind: 'call', to, body });
  for (const [store, files] of Object.entries(run.volumeData ?? {})) {
    if (!isSharedStore(store) || files === volumeData?.[store]) continue;
    const body: VolumeDataBody = { type: 'VOLUME_DATA', store, files };
    for (const node of ctx.state.reachableNodes) call(body, `kubelet/${node}`);
  }
  const hasNewEnd = run.pod.containers.some(
    ({ end }, i) => end?.at !== before.containers[i]?.end?.at,
  );
  const changed: ContainersChangedBody = { type: 'CONTAINERS_CHANGED', uid, hasNewEnd };
  if (!isSyncing && (hasNewEnd || run.contents.changedAt !== changedAt)) call(changed);
  for (const body of outbox) call(body);
  return result;
}

/** Brings a pod up to date, if it has processes. */
export function syncProcesses(ctx: KubeletContext, uid: string, isSyncing = false): void {
  const { processes = [], outbox = [] } = ctx.state.machine.pods.get(uid)?.contents ?? {};
  if (processes.length + outbox.length > 0) changePod(ctx, uid, () => null, isSyncing);
}

/**
 * Gives waiting processes the Services that existed when their container started. Returns whether
 * the kubelet must begin to watch Services, which it does only once a process needs them.
 */
function provideServices(run: PodRun): boolean {
  const { state, now } = run;
  const informer = state.connection.informers.get(SERVICES_INFORMER);
  const waiting = run.contents.processes.filter(({ awaitsServices }) => awaitsServices);
  for (const { id, containerId, wakeAt } of waiting) {
    const container = findContainerById(run, containerId);
    if (container === undefined) continue;
    const { snapshot, serviceVariables } = container.instance;
    if (!serviceVariables && !informer?.hasSynced) {
      if (wakeAt === now) updateProcess(run, id, { wakeAt: now + SERVICES_TIMEOUT_MICROS });
      continue;
    }
    const services = listCached<Service>(state, SERVICES_INFORMER).filter(
      ({ metadata }) => toRunMicros(state.epoch, metadata.creationTimestamp) <= container.startedAt,
    );
    updateInstance(run, containerId, {
      serviceVariables: serviceVariables ?? collectServiceVariables(snapshot.pod, services),
    });
    updateProcess(run, id, { awaitsServices: false, wakeAt: now });
  }
  return waiting.length > 0 && informer === undefined;
}

export function findRunningContainer(run: PodRun, name: string): RuntimeContainer | null {
  const container = findLatestContainer(run.pod, name);
  return container !== null && isRunning(container, run.now) ? container : null;
}

/** Returns why the command cannot start, in containerd's words, or null. */
export function startCommand(ctx: KubeletContext, request: CommandRequest): string | null {
  const { uid, id, argv, notify, hasStdin = false, hasTty = false, isBatch, timeout } = request;
  const notRunning = 'failed to exec in container: container is in CONTAINER_EXITED state';
  const error = changePod(ctx, uid, (run) => {
    const container = findRunningContainer(run, request.container);
    if (container === null) return notRunning;
    if (run.contents.processes.length >= MAX_PROCESSES_PER_POD)
      return `Orrery: a pod runs at most ${MAX_PROCESSES_PER_POD} commands at once`;
    const [path = ''] = argv;
    if (classifyCommand(run, container, path) === 'missing')
      return `failed to exec in container: failed to start exec "${container.id}": OCI runtime exec failed: exec failed: unable to start container process: ${formatMissingExecutable(path)}`;
    const previous = findProcess(run, id);
    if (previous) removeProcess(run, { ...previous, listeners: [] }, run.now, { exitCode: 0 });
    addProcess(run, run.now, {
      id,
      containerId: container.id,
      role: 'command',
      argv,
      hasStdin,
      hasTty,
      killAt: timeout === undefined ? null : run.now + timeout,
      listeners: [{ id, notify }],
      batchOutput: isBatch ? [] : null,
      awaitsServices: !isBatch || mayReadServices(argv),
    });
    return null;
  });
  return error === undefined ? notRunning : error;
}

/** Reports the further output of a container's script. Returns whether the container runs. */
export function attachToContainer(
  ctx: KubeletContext,
  uid: string,
  name: string,
  id: string,
  notify: Body,
): boolean {
  const isAttached = changePod(ctx, uid, (run) => {
    const container = findRunningContainer(run, name);
    if (container === null) return false;
    // A container without a script gets a process that only waits, so that its end is reported.
    if (findProcess(run, container.id) === undefined)
      addProcess(run, run.now, {
        id: container.id,
        containerId: container.id,
        role: 'main',
        argv: [],
        wakeAt: null,
      });
    const { listeners = [], wantsInput = false } = findProcess(run, container.id) ?? {};
    updateProcess(run, container.id, { listeners: [...listeners, { id, notify }] });
    const isUnknown = container.instance.servers.some(
      ({ isMain, program }) => isMain && program === null,
    );
    const output = toOutput('stderr', isUnknown ? [UNKNOWN_PROGRAM_NOTICE] : []);
    const report = { ...notify, report: { output, exitCode: null, wantsInput } };
    if (wantsInput || isUnknown) updateContents(run, { outbox: [...run.contents.outbox, report] });
    return true;
  });
  return isAttached === true;
}

function findListenedProcess({ contents }: PodRun, id: string) {
  return contents.processes.find(({ listeners }) =>
    listeners.some((listener) => listener.id === id),
  );
}

export function sendToCommand(
  ctx: KubeletContext,
  uid: string,
  id: string,
  event: ShellEvent,
): void {
  changePod(ctx, uid, (run) => {
    const process = findListenedProcess(run, id);
    if (process && process.argv.length > 0) queueEvent(run, process.id, event, run.now);
  });
}

/** Kills a command, or detaches from a main process. Nothing more is reported. */
export function closeCommand(ctx: KubeletContext, uid: string, id: string): void {
  changePod(ctx, uid, (run) => {
    const process = findListenedProcess(run, id);
    if (process === undefined) return;
    const listeners = process.listeners.filter((listener) => listener.id !== id);
    if (process.role === 'main') updateProcess(run, process.id, { listeners });
    else removeProcess(run, { ...process, listeners }, run.now, { exitCode: 0 });
  });
}

export function resumeProcess(
  ctx: KubeletContext,
  { uid, processId, request }: Omit<NetworkCall | ToolCall, 'type'>,
  reply: NetworkReply | ProgramReply,
): void {
  changePod(ctx, uid, (run) =>
    queueEvent(run, processId, { kind: 'reply', id: request.id, reply }, run.now),
  );
}

/**
 * Called when the kubelet starts. Its commands died with it, and the replies to open requests were
 * lost. If the host was off, so is everything else.
 */
export function recoverProcesses(ctx: KubeletContext, uid: string): void {
  const run = openPodRun(ctx, uid);
  if (run === null || run.contents.processes.length === 0) return;
  catchUp(run);
  const isOn = ctx.state.machine.offSince === null;
  const processes = run.contents.processes
    .filter(({ role }) => isOn && role !== 'command')
    .map((process) => ({ ...process, listeners: [] }));
  updateContents(run, { processes, outbox: processes.flatMap(({ openCalls }) => openCalls) });
  ctx.state = closePodRun(run);
  syncProcesses(ctx, uid, true);
}

/** Records that an HTTP probe keeps succeeding, or with null that it has failed. */
export function setSteadyProbe(
  ctx: KubeletContext,
  uid: string,
  containerId: string,
  type: string,
  probe: SteadyProbe | null,
): void {
  const run = openPodRun(ctx, uid);
  const container = run && findContainerById(run, containerId);
  // An unknown program logs nothing.
  if (!run || !container?.instance.servers.some(({ program }) => program !== null)) return;
  const { [type]: _before, ...others } = container.instance.steadyProbes ?? {};
  updateInstance(run, containerId, { steadyProbes: probe ? { ...others, [type]: probe } : others });
  ctx.state = closePodRun(run);
}

/** Called when a pod is probed no longer. */
export function endSteadyProbes(ctx: KubeletContext, uid: string): void {
  const run = openPodRun(ctx, uid);
  const probed = run?.pod.containers.filter(({ instance }) => instance.steadyProbes) ?? [];
  if (run === null || probed.length === 0) return;
  logSteadyProbes(run);
  for (const { id } of probed) updateInstance(run, id, { steadyProbes: {} });
  ctx.state = closePodRun(run);
}
