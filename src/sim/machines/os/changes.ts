/** Applies what tools and actions do to a machine. */

import { SortedMap } from '../../base/kernel/sortedMap';
import type { Micros } from '../../base/kernel/types';
import { type PowerChanged, PROVIDER_ID } from '../../control-plane/cloud-controller-manager/types';
import { parseDataFile, WAL_FILE } from '../../control-plane/etcd/server/dataFiles';
import type { MemberState } from '../../control-plane/etcd/types';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import type { FileChanges } from '../../kube/component-base/files';
import { getSlotMachine } from '../../kube/config/etcdSlots';
import { getHostFiles } from '../../nodes/host/access';
import { isRunning, SIGKILL_EXIT_CODE, withoutSandbox } from '../../nodes/host/containerd';
import { bootKernel, IP_FORWARD_PATH, parseParameterValue } from '../../nodes/host/kernelFiles';
import { getRuntimePod, setHostState, setRuntimePod } from '../../nodes/host/kubeletContext';
import type { RuntimeContainer } from '../../nodes/host/kubeletTypes';
import type { MachineChange } from '../../nodes/host/machineTypes';
import { getMainProcess } from '../../nodes/host/processTable';
import { ROUTES_PATH } from '../../nodes/host/routes';
import { recoverHost } from '../../nodes/kubelet/kubelet';
import { scheduleRelist } from '../../nodes/kubelet/podWorker';
import { changePod } from '../../nodes/kubelet/runtime/commands';
import { limitEnd } from '../../nodes/kubelet/runtime/podRun';
import type { Signal } from '../../nodes/shell/types';
import {
  addNotice,
  callEntity,
  getSystem,
  type MachineContext,
  noteMachine,
  passToKubelet,
  updateSystem,
  writeHostFiles,
} from './context';
import { findDaemon, signalDaemon, startDaemon } from './daemons';
import {
  controlUnit,
  dropUnits,
  followUnitLinks,
  listUnits,
  reloadUnits,
  startUnits,
} from './units';

/** Assumed time from a reboot until systemd starts the units. */
const REBOOT_MICROS: Micros = 15_000_000;

export function applyChange(ctx: MachineContext, change: MachineChange): void {
  if (change.kind === 'files') {
    const paths = Object.keys(change.files);
    if (paths.length === 0) return;
    reportLostData(ctx, change.files);
    writeHostFiles(ctx, dropRefusedWrite(ctx, change.files));
    followUnitLinks(ctx);
    noteMachine(ctx, 'filesChanged', { paths });
  } else if (ctx.state.machine.offSince !== null) return;
  else if (change.kind === 'unit') controlUnit(ctx, change.unit, change.verb);
  else if (change.kind === 'spawn') startDaemon(ctx, change.launch);
  else if (change.kind === 'signal') signalProcess(ctx, change.pid, change.signal);
  else if (change.kind === 'daemonReload') reloadUnits(ctx);
  else if (change.kind === 'packages')
    updateSystem(ctx, { packages: { ...getSystem(ctx).packages, ...change.packages } });
  else if (change.kind === 'image') {
    const { machine } = ctx.state;
    setHostState(ctx, { ...machine, images: machine.images.with(change.image, change.bytes) });
  } else if ('uid' in change) {
    endContainers(ctx, change.uid, () => true, change.kind === 'removePod');
    setHostState(ctx, withoutSandbox(ctx.state.machine, change.uid));
  } else if ('id' in change) {
    const isTarget = ({ id }: RuntimeContainer) => id === change.id;
    for (const { uid, containers } of ctx.state.machine.pods.values())
      if (containers.some(isTarget))
        endContainers(ctx, uid, isTarget, change.kind === 'removeContainer');
  } else {
    powerOff(ctx);
    if (change.kind === 'reboot') setProcessTimer(ctx, 'boot', REBOOT_MICROS, { type: 'START' });
  }
}

/** The shell has already reported success, so a notice stands for its write error. */
function dropRefusedWrite(ctx: MachineContext, changes: FileChanges): FileChanges {
  const { [IP_FORWARD_PATH]: written, ...others } = changes;
  if (!written?.text || parseParameterValue(written.text) !== undefined) return changes;
  addNotice(ctx, `${IP_FORWARD_PATH} keeps its value, because the kernel takes only a number`);
  return others;
}

/** A real member exits when it next purges its log, within 30 s. Moving the folder is no loss. */
function reportLostData(ctx: MachineContext, changes: FileChanges): void {
  const logs = Object.keys(changes).filter((path) => path.endsWith(WAL_FILE));
  if (logs.some((path) => changes[path] !== null)) return;
  const isInUse = (path: string) => {
    const { member: slot = '', key } =
      parseDataFile(getHostFiles(ctx.state)[path]?.text ?? '') ?? {};
    const member = ctx.entities.get(`etcd/${slot}`)?.state as MemberState | undefined;
    const isRunningHere =
      member?.status === 'running' &&
      !member.leaving &&
      getSlotMachine(slot) === ctx.state.spec.name;
    return isRunningHere && key === member.starts;
  };
  if (logs.some(isInUse))
    addNotice(
      ctx,
      'etcd keeps running without its data directory until it is restarted; a real one exits within 30 s',
    );
}

/** Any signal that ends a container's process ends it at once. */
function signalProcess(ctx: MachineContext, pid: number, signal: Signal): void {
  const isTarget = (container: RuntimeContainer) => getMainProcess(container).pid === pid;
  if (findDaemon(ctx, pid)) signalDaemon(ctx, pid, signal);
  else if (/^(TERM|INT|QUIT|KILL)$/.test(signal))
    for (const { uid, containers } of ctx.state.machine.pods.values())
      if (containers.some(isTarget)) endContainers(ctx, uid, isTarget, false);
}

/** `crictl stop` waits for no grace period by default. */
function endContainers(
  ctx: MachineContext,
  uid: string,
  isTarget: (container: RuntimeContainer) => boolean,
  isRemoved: boolean,
): void {
  changePod(ctx, uid, (run) => {
    for (const container of run.pod.containers.filter(isTarget))
      if (isRunning(container, ctx.now))
        limitEnd(run, container.id, { at: ctx.now, exitCode: SIGKILL_EXIT_CODE });
  });
  const pod = getRuntimePod(ctx, uid);
  if (pod !== null && isRemoved) {
    const removedRestarts = pod.containers.reduce(
      (counts, { name, restarts }) => counts.with(name, Math.max(restarts, counts.get(name) ?? 0)),
      pod.removedRestarts ?? SortedMap.of<number>(),
    );
    const containers = pod.containers.filter((item) => !isTarget(item));
    setRuntimePod(ctx, { ...pod, containers, removedRestarts });
  }
  scheduleRelist(ctx, uid);
}

export function powerOff(ctx: MachineContext): void {
  ctx.effects.push({ kind: 'cancel', key: 'boot' });
  if (ctx.state.machine.offSince !== null) return;
  passToKubelet(ctx, { type: 'STOP', signal: 'KILL' });
  setHostState(ctx, { ...ctx.state.machine, offSince: ctx.now });
  dropUnits(ctx);
  noteMachine(ctx, 'powerChanged', { isOn: false });
}

/** Boots a machine that is off. On one that is on, it starts the units that are stopped. */
export function powerOn(ctx: MachineContext): void {
  const { machine, isInCloud, spec } = ctx.state;
  const wasOff = machine.offSince !== null;
  if (wasOff) {
    recoverHost(ctx);
    writeHostFiles(ctx, { ...bootKernel(getHostFiles(ctx.state)), [ROUTES_PATH]: null });
    updateSystem(ctx, { bootedAt: ctx.now });
    reloadUnits(ctx);
    noteMachine(ctx, 'powerChanged', { isOn: true });
    const body: PowerChanged = { type: 'POWER', machine: spec.name, isOn: true };
    if (isInCloud) callEntity(ctx, PROVIDER_ID, body);
  }
  const isWanted = (name: string) =>
    (!wasOff && (name === 'kubelet' || name === 'containerd')) ||
    getSystem(ctx).units[name]?.isEnabled;
  startUnits(ctx, listUnits(ctx).filter(isWanted));
}
