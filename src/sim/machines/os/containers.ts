/** Follows the containers of static pods and components, whether or not the kubelet runs. */

import { getObjectKey } from '../../kube/api/api';
import { findContainer } from '../../kube/api/pods';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import type { Pod } from '../../kube/api/types';
import { getImageProgram, isEtcdClient, isShell } from '../../nodes/host/componentImages';
import { findLatestContainer, isRunning, SIGKILL_EXIT_CODE } from '../../nodes/host/containerd';
import type { RuntimeContainer, RuntimePod } from '../../nodes/host/kubeletTypes';
import type { WatchedContainer } from '../../nodes/host/machineTypes';
import { DNS_ID_PREFIX } from '../../nodes/host/serviceTypes';
import { isStaticPod } from '../../nodes/kubelet/mirrorPod';
import { isContainerReady } from '../../nodes/kubelet/prober';
import { readContainerLog } from '../../nodes/kubelet/runtime/containerLogs';
import {
  applyOutput,
  findWatchedContainer,
  startComponent,
  startWithoutEntity,
  updateWatch,
} from './componentRuns';
import { callEntity, getSystem, type MachineContext, noteMachine, updateSystem } from './context';
import { findFreeEntity, findRunner, recordStarter } from './entities';
import { prolongServerShutdown } from './serverShutdown';

/** An ordinary pod may bring an etcd or an API server of its own, which is not the machine's. */
function findEntity(ctx: MachineContext, pod: Pod, { image }: RuntimeContainer): string {
  const component = getImageProgram(image);
  if (component === 'kube-proxy' || component === 'coredns')
    return `${component}/${getSystem(ctx).name}`;
  const isServer = component === 'etcd' || component === 'kube-apiserver';
  if (component === '' || (isServer && !isStaticPod(pod) && !pod.spec.hostNetwork)) return '';
  return findFreeEntity(ctx, component, !isStaticPod(pod));
}

function toNoted({ pod, file, entity, container }: WatchedContainer) {
  return { pod, file, entity, container };
}

export function superviseContainers(ctx: MachineContext): void {
  for (const watched of getSystem(ctx).containers) followContainer(ctx, watched);
  if (ctx.state.machine.offSince !== null) return;
  for (const runtime of ctx.state.machine.pods.values())
    for (const container of runtime.containers)
      if (container.startedAt === ctx.now) beginWatch(ctx, runtime, container);
}

function beginWatch(ctx: MachineContext, { uid }: RuntimePod, container: RuntimeContainer): void {
  const { id, name, restarts, instance } = container;
  const { containers, staticPods } = getSystem(ctx);
  const { pod } = instance.snapshot;
  if (containers.some((watched) => watched.id === id)) return;
  const { command = [], args = [] } = findContainer(pod, name) ?? {};
  const [executable] = [...command, ...args];
  const hasEtcdShell = isShell(executable) && getImageProgram(container.image) === 'etcd';
  if (!isStaticPod(pod) && (isEtcdClient(executable) || hasEtcdShell)) return;
  const entity = findEntity(ctx, pod, container);
  if (
    entity === '' &&
    !isStaticPod(pod) &&
    !(pod.spec.hostNetwork && getImageProgram(container.image))
  )
    return;
  const key = getObjectKey(pod);
  const file = staticPods[key]?.file ?? '';
  const watched: WatchedContainer = { id, uid, pod: key, file, entity, container: name };
  updateSystem(ctx, { containers: [...containers, watched] });
  noteMachine(ctx, 'containerStarted', { ...toNoted(watched), restarts });
  recordStarter(ctx, entity, watched);
  if (container.end?.reason !== 'StartError')
    (entity === '' ? startWithoutEntity : startComponent)(ctx, watched);
  followContainer(ctx, getSystem(ctx).containers.at(-1) ?? watched);
}

function signal<B extends { type: string }>(ctx: MachineContext, to: WatchedContainer, body: B) {
  // A pod that was deleted by force may end after its successor has started.
  const runner = findRunner(ctx, to.entity) ?? to;
  const isReplaced = !('id' in runner) || runner.id !== to.id;
  if (to.entity.startsWith(DNS_ID_PREFIX)) callEntity(ctx, to.entity, { ...body, instance: to.id });
  else if (to.entity !== '' && !isReplaced) callEntity(ctx, to.entity, body);
}

function followContainer(ctx: MachineContext, watched: WatchedContainer): void {
  const { id, uid } = watched;
  const container = findWatchedContainer(ctx.state, watched);
  if (!container || !isRunning(container, ctx.now) || ctx.state.machine.offSince !== null) {
    if (!watched.hasEnded) endWatch(ctx, watched, container);
    const latest = findLatestContainer(ctx.state.machine.pods.get(uid) ?? null, watched.container);
    if (latest?.id === id) noteBackOff(ctx, watched);
    else updateSystem(ctx, { containers: getSystem(ctx).containers.filter((it) => it.id !== id) });
    return;
  }
  const { end, instance, program } = container;
  if (end !== null && end.at !== watched.timerAt) {
    updateWatch(ctx, id, { timerAt: end.at });
    setProcessTimer(ctx, `container/${id}`, end.at - ctx.now, { type: 'CONTAINER_END' });
  }
  if (instance.stop && !watched.isStopping) {
    updateWatch(ctx, id, { isStopping: true });
    prolongServerShutdown(ctx, watched);
    signal(ctx, watched, { type: 'STOP', signal: 'TERM' });
  }
  const isHung = program.hangs !== undefined;
  if (isHung !== (watched.isHung ?? false)) {
    updateWatch(ctx, id, { isHung });
    signal(ctx, watched, { type: isHung ? 'PAUSE' : 'RESUME' });
  }
  const worker = ctx.state.workers.get(uid);
  if (!watched.wasReady && end === null && worker && isContainerReady(worker, container)) {
    updateWatch(ctx, id, { wasReady: true });
    noteMachine(ctx, 'containerReady', toNoted(watched));
  }
}

function endWatch(ctx: MachineContext, watched: WatchedContainer, container?: RuntimeContainer) {
  const { id, uid, isStopping, exitLog } = watched;
  const end = container?.end;
  updateWatch(ctx, id, { hasEnded: true });
  signal(ctx, watched, { type: 'STOP', signal: 'KILL' });
  if (isStopping || !end || end.at > ctx.now || end.exitCode === SIGKILL_EXIT_CODE) {
    noteMachine(ctx, 'containerStopped', toNoted(watched));
    return;
  }
  if (exitLog) applyOutput(ctx, watched, { log: exitLog });
  const last = readContainerLog(ctx, uid, id)?.lines.at(-1);
  const lastLine = last?.text.trimEnd() ?? end.message ?? '';
  noteMachine(ctx, 'containerExited', { ...toNoted(watched), exitCode: end.exitCode, lastLine });
}

function noteBackOff(ctx: MachineContext, watched: WatchedContainer): void {
  const { id, uid, container, isBackingOff } = watched;
  const { workers, backoffs } = ctx.state;
  if (isBackingOff || workers.get(uid)?.reasons[container]?.reason !== 'CrashLoopBackOff') return;
  updateWatch(ctx, id, { isBackingOff: true });
  const seconds = (backoffs.get(`${uid}/${container}`)?.wait ?? 0) / 1e6;
  noteMachine(ctx, 'containerBackOff', { ...toNoted(watched), seconds });
}

/** A kubelet that stops cancels every timer of its entity. */
export function forgetContainerTimers(ctx: MachineContext): void {
  for (const { id } of getSystem(ctx).containers) updateWatch(ctx, id, { timerAt: -1 });
}
