/** systemd's part: it starts and stops the kubelet and containerd, and restarts what fails. */

import { setProcessTimer } from '../kube/processLifecycle';
import { formatReleaseVersion } from '../kube/release';
import { scheduleNodeStatusUpdate } from '../kubelet/nodeStatus';
import { resumePodWorkers } from '../kubelet/podWorker';
import { getHostFiles } from './access';
import {
  getSystem,
  logKubelet,
  type MachineContext,
  noteMachine,
  passToKubelet,
  updateSystem,
  writeJournal,
} from './context';
import { configureKubelet } from './kubeletConfig';
import { adoptStaticPods } from './staticPods';
import type { Unit, UnitName, UnitVerb } from './types';
import { loadUnitFiles, readService } from './unitFiles';

/** In the order in which they start. */
export const UNIT_NAMES: readonly UnitName[] = ['containerd', 'kubelet'];

const DESCRIPTIONS: Readonly<Record<UnitName, string>> = {
  kubelet: 'kubelet.service - kubelet: The Kubernetes Node Agent',
  containerd: 'containerd.service - containerd container runtime',
};
/** systemd's EXIT_EXEC. */
const EXEC_FAILURE = 203;

export interface UnitRestartBody {
  readonly type: 'UNIT_RESTART';
  readonly unit: UnitName;
}

function updateUnit(ctx: MachineContext, name: UnitName, change: Partial<Unit>): void {
  const { units } = getSystem(ctx);
  updateSystem(ctx, { units: { ...units, [name]: { ...units[name], ...change } } });
}

function enterState(ctx: MachineContext, unit: UnitName, state: Unit['state'], error = ''): void {
  updateUnit(ctx, unit, { state, since: ctx.now, hasFailed: state === 'inactive' && error !== '' });
  noteMachine(ctx, 'unitChanged', { unit, state, error });
  if (unit !== 'containerd' || ctx.state.status === 'stopped') return;
  scheduleNodeStatusUpdate(ctx);
  if (state === 'active') resumePodWorkers(ctx);
  else
    logKubelet(ctx, 'kubelet.go:2451', 'Skipping pod synchronization', {
      err: 'container runtime is down',
    });
}

export function reloadUnits(ctx: MachineContext): void {
  for (const name of UNIT_NAMES)
    updateUnit(ctx, name, { loaded: loadUnitFiles(getHostFiles(ctx.state), name) });
}

export function controlUnit(ctx: MachineContext, name: UnitName, verb: UnitVerb): void {
  if (verb === 'enable' || verb === 'disable') {
    updateUnit(ctx, name, { isEnabled: verb === 'enable' });
    reloadUnits(ctx);
    return;
  }
  if (verb !== 'start') stopUnit(ctx, name);
  if (verb !== 'stop' && getSystem(ctx).units[name].state !== 'active') startUnit(ctx, name, 0);
}

function stopUnit(ctx: MachineContext, name: UnitName): void {
  const { state } = getSystem(ctx).units[name];
  if (state === 'inactive') return;
  if (state === 'active') {
    if (name === 'kubelet') passToKubelet(ctx, { type: 'STOP', signal: 'TERM' });
    updateUnit(ctx, name, { exitCode: 0 });
    writeJournal(ctx, name, [
      `Stopping ${DESCRIPTIONS[name]}...`,
      `${name}.service: Deactivated successfully.`,
    ]);
  }
  writeJournal(ctx, name, [`Stopped ${DESCRIPTIONS[name]}.`]);
  enterState(ctx, name, 'inactive');
}

/** A machine that loses power logs nothing. */
export function dropUnits(ctx: MachineContext): void {
  for (const name of UNIT_NAMES) updateUnit(ctx, name, { state: 'inactive', since: ctx.now });
}

export function restartFailedUnit(ctx: MachineContext, { unit }: UnitRestartBody): void {
  const { state, restarts } = getSystem(ctx).units[unit];
  if (state !== 'activating') return;
  writeJournal(ctx, unit, [
    `${unit}.service: Scheduled restart job, restart counter is at ${restarts + 1}.`,
  ]);
  startUnit(ctx, unit, restarts + 1);
}

function startUnit(ctx: MachineContext, name: UnitName, restarts: number): void {
  const { units } = getSystem(ctx);
  const service = readService(units[name].loaded, getHostFiles(ctx.state));
  if (service instanceof Error) {
    writeJournal(ctx, name, [`${name}.service: ${service.message}`]);
    enterState(ctx, name, 'inactive', service.message);
    return;
  }
  const { argv, warnings, restartSeconds } = service;
  const pid = Math.max(600, units.kubelet.pid, units.containerd.pid) + 37;
  updateUnit(ctx, name, { pid, argv, restarts, exitCode: null });
  writeJournal(ctx, name, [...warnings, `Started ${DESCRIPTIONS[name]}.`]);
  const failure = execute(ctx, name);
  if (failure === null) {
    enterState(ctx, name, 'active');
    if (name === 'kubelet') runKubelet(ctx);
    return;
  }
  const { exitCode, error } = failure;
  updateUnit(ctx, name, { exitCode });
  writeJournal(ctx, name, [
    `${name}.service: Main process exited, code=exited, status=${exitCode}/${exitCode === EXEC_FAILURE ? 'EXEC' : 'FAILURE'}`,
    `${name}.service: Failed with result 'exit-code'.`,
  ]);
  enterState(ctx, name, restartSeconds === null ? 'inactive' : 'activating', error);
  const body: UnitRestartBody = { type: 'UNIT_RESTART', unit: name };
  if (restartSeconds !== null) setProcessTimer(ctx, `unit/${name}`, restartSeconds * 1e6, body);
}

/** Returns how the unit's process fails, or null if it has started. */
function execute(ctx: MachineContext, name: UnitName) {
  const { pid, argv } = getSystem(ctx).units[name];
  const [path = '', ...args] = argv;
  const link = getHostFiles(ctx.state)[path];
  const target = link?.kind === 'link' ? link.text : path;
  if (![name, `/bin/${name}`, `/usr/bin/${name}`].includes(target ?? '')) {
    const error = `Failed at step EXEC spawning ${path}: No such file or directory`;
    const lines = [`Unable to locate executable '${path}': No such file or directory`, error];
    const logged = lines.map((line) => `${name}.service: ${line}`);
    writeJournal(ctx, name, logged, `(${name})[${pid}]`);
    return { exitCode: EXEC_FAILURE, error };
  }
  const error = name === 'kubelet' ? configureKubelet(ctx, args) : null;
  if (error === null) return null;
  logKubelet(ctx, 'run.go:72', 'command failed', { err: error });
  return { exitCode: 1, error };
}

function runKubelet(ctx: MachineContext): void {
  const kubeletVersion = formatReleaseVersion(ctx.state.release);
  const { staticPodPath: path } = getSystem(ctx);
  logKubelet(ctx, 'server.go:529', 'Kubelet version', { kubeletVersion });
  if (path !== '') logKubelet(ctx, 'kubelet.go:376', 'Adding static pod path', { path });
  logKubelet(ctx, 'server.go:1262', 'Started kubelet');
  passToKubelet(ctx, { type: 'START' });
  adoptStaticPods(ctx);
}
