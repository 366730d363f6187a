/** Runs a component's program in a container: its start, its output and its probes. */

import { type ProcessState, setProcessTimer } from '../kube/processLifecycle';
import { isRunning } from '../kubelet/containerd';
import { getImageTag } from '../kubelet/images/catalog';
import { formatProbeFailure, resolveContainerPort } from '../kubelet/probeHandlers';
import type { ProbeTimerBody } from '../kubelet/prober';
import { changePod } from '../kubelet/runtime/commands';
import { readFiles, writeFiles } from '../kubelet/runtime/fileSystem';
import { expandArguments } from '../kubelet/runtime/launch';
import {
  appendLog,
  getContainerSpec,
  openPodRun,
  settleEnd,
  toOutput,
  updateContents,
  updateInstance,
} from '../kubelet/runtime/podRun';
import { EMPTY_LOG } from '../kubelet/runtime/storedLog';
import { getMounts } from '../kubelet/runtime/volumeMounts';
import type { KubeletState } from '../kubelet/types';
import type { FileEntry, FileTree } from '../shell/types';
import { applyFileChanges } from './access';
import { callEntity, getSystem, type MachineContext, updateSystem } from './context';
import type { ProbeAnswer, ProgramContext, ProgramOutput } from './program';
import { PROGRAMS } from './programs';
import { parseComponentId } from './topology';
import type { WatchedContainer } from './types';

const MAX_APPENDED_CHARS = 200_000;

export function findWatchedContainer({ machine }: KubeletState, { uid, id }: WatchedContainer) {
  return machine.pods.get(uid)?.containers.find((container) => container.id === id);
}

export function updateWatch(ctx: MachineContext, id: string, change: Partial<WatchedContainer>) {
  const { containers } = getSystem(ctx);
  updateSystem(ctx, {
    containers: containers.map((watched) =>
      watched.id === id ? { ...watched, ...change } : watched,
    ),
  });
}

function getProgramContext(ctx: MachineContext, self: string): ProgramContext<ProcessState> {
  const { cluster, entities, now } = ctx;
  const { name, role, address } = getSystem(ctx);
  const state = entities.get(self)?.state as ProcessState;
  return {
    self,
    state,
    machine: { name, role, address },
    cluster,
    entities,
    now,
    epoch: ctx.state.epoch,
  };
}

export function startComponent(ctx: MachineContext, watched: WatchedContainer): void {
  const { id, uid, entity } = watched;
  const component = parseComponentId(entity)?.component;
  const container = findWatchedContainer(ctx.state, watched);
  const run = openPodRun(ctx.state, uid, ctx.now);
  if (!component || !container || !run) return;
  const { command = [], args = [] } = getContainerSpec(container);
  const mounts = getMounts(run, container);
  const start = PROGRAMS[component].start({
    ...getProgramContext(ctx, entity),
    argv: expandArguments(run, container, [
      ...(command.length > 0 ? command : [component]),
      ...args,
    ]),
    tag: getImageTag(container.image),
    files: readFiles(run, container, mounts),
    mounts: mounts.map(({ path, directory, target, isReadOnly }) => ({
      path,
      hostPath: 'store' in target ? directory : null,
      isReadOnly,
    })),
  });
  // The runtime has logged that it does not know the program.
  changePod(ctx, uid, (pod) => updateInstance(pod, id, { log: EMPTY_LOG }), true);
  applyOutput(ctx, watched, start);
  if ('settings' in start) callEntity(ctx, entity, { type: 'START', settings: start.settings });
}

function withOutputFiles(before: FileTree, { files, append }: ProgramOutput, modifiedAt: number) {
  const changes: Record<string, FileEntry | null> = { ...files };
  for (const [path, added] of Object.entries(append ?? {})) {
    const all = (before[path]?.text ?? '') + added;
    const text =
      all.length > MAX_APPENDED_CHARS
        ? all.slice(all.indexOf('\n', all.length - MAX_APPENDED_CHARS / 2) + 1)
        : all;
    changes[path] = { mode: 0o600, ...before[path], kind: 'file', text, modifiedAt };
  }
  return applyFileChanges(before, changes);
}

/** Only the earliest exit counts, and none once the container is being stopped. */
export function applyOutput(ctx: MachineContext, watched: WatchedContainer, output: ProgramOutput) {
  const { id, uid, isStopping } = watched;
  const { now } = ctx;
  const container = findWatchedContainer(ctx.state, watched);
  if (container === undefined) return;
  const at = now + (output.exit?.after ?? 0);
  const exit = !isStopping && isRunning(container, at) ? output.exit : undefined;
  if (exit) updateWatch(ctx, id, { exitLog: exit.log ?? [] });
  changePod(ctx, uid, (run) => {
    appendLog(run, id, now, toOutput('stderr', output.log ?? []));
    if (output.files || output.append) {
      const { changedAt } = run.contents;
      const before = readFiles(run, container);
      const after = withOutputFiles(before, output, ctx.state.epoch + now);
      writeFiles(run, container, { before, after, at: now });
      // A component's own files do not decide its probes.
      updateContents(run, { changedAt });
    }
    if (exit) settleEnd(run, id, { exit: { at, exitCode: exit.code } });
  });
}

/** Makes the kubelet repeat the probes that it has been skipping. */
export function renewProbes(ctx: MachineContext): void {
  for (const { uid, entity, hasEnded } of getSystem(ctx).containers)
    if (entity !== '' && !hasEnded)
      changePod(ctx, uid, (run) => updateContents(run, { changedAt: ctx.now + 1 }));
}

/** The period of etcd's prober (rafthttp/probing_status.go, statusErrorInterval). */
const FAULT_LOG_MICROS = 5_000_000;

export function scheduleFaultLog(ctx: MachineContext): void {
  setProcessTimer(ctx, 'faultLog', FAULT_LOG_MICROS, { type: 'FAULT_LOG' });
}

export function logFaults(ctx: MachineContext): void {
  for (const watched of getSystem(ctx).containers) {
    const component = parseComponentId(watched.entity)?.component;
    if (!component || watched.hasEnded) continue;
    const context = getProgramContext(ctx, watched.entity);
    const log = context.state.status === 'running' && PROGRAMS[component].describeFaults?.(context);
    if (!log || log.length === 0) continue;
    applyOutput(ctx, watched, { log });
    scheduleFaultLog(ctx);
  }
}

/** Adds the result to a network probe of a component. */
export function answerProbe(ctx: MachineContext, body: ProbeTimerBody): ProbeTimerBody {
  const watched = getSystem(ctx).containers.findLast(
    ({ uid, container }) => uid === body.uid && container === body.container,
  );
  const container = watched && findWatchedContainer(ctx.state, watched);
  const component = watched && parseComponentId(watched.entity)?.component;
  if (!watched || !container || !component) return body;
  const spec = getContainerSpec(container);
  const { httpGet, tcpSocket } = spec[`${body.probe}Probe`] ?? {};
  const handler: { port?: number | string; host?: string; scheme?: string } | undefined =
    httpGet ?? tcpSocket;
  if (handler === undefined) return body;
  const request = {
    host: handler.host || ctx.state.address,
    port: resolveContainerPort(spec, handler.port),
    path: httpGet ? (httpGet.path ?? '/') : '',
    isTls: handler.scheme === 'HTTPS',
  };
  const context = getProgramContext(ctx, watched.entity);
  const { status } = context.state;
  const silence: ProbeAnswer = status === 'paused' ? 'timeout' : 'refused';
  const answer = status === 'running' ? PROGRAMS[component].probe(request, context) : silence;
  return { ...body, failure: formatProbeFailure(request, answer) };
}
