import { SortedMap } from '../../base/kernel/sortedMap';
import type { Component } from '../../base/kernel/types';
import { type PowerChanged, PROVIDER_ID } from '../../control-plane/cloud-controller-manager/types';
import { formatGoDuration } from '../../kube/api/goDuration';
import { isMirrorPod } from '../../kube/api/pods';
import {
  addNote,
  createProcessWith,
  type ProcessHandlers,
  setProcessTimer,
} from '../../kube/api/processLifecycle';
import { toWholeUnits } from '../../kube/api/quantity';
import { formatTimestamp } from '../../kube/api/time';
import type { Pod, PodStatus } from '../../kube/api/types';
import type { WakeUp } from '../../kube/api/wakeUp';
import { closeConnection, resetConnection } from '../../kube/client/apiClient';
import { handleClientEvent, type InformerChange, startInformer } from '../../kube/client/informer';
import { createRecorder, handleRecorderResult } from '../../kube/client/recorder';
import type { StaticPod } from '../../kube/contract/podMessages';
import { bootHost, killContainers, withPodFault } from '../host/containerd';
import type { KubeletContext, KubeletEnvironment } from '../host/kubeletContext';
import {
  getNodeName,
  getPodWorker,
  getRuntimePod,
  recordKubeletEvent,
  setHostState,
  setRuntimePod,
  updatePodWorker,
} from '../host/kubeletContext';
import type {
  AfflictBody,
  FillBody,
  KillContainerBody,
  KubeletState,
  Load,
  PodWorker,
} from '../host/kubeletTypes';
import { handleApiServerCall, sendNetworkRequest } from '../host/podNetwork';
import type { NetworkCall } from '../host/runtime/contract';
import type { NetworkResult } from '../host/serviceTypes';
import type { ChargeBody } from '../host/serving/types';
import { copyKubelet } from '../host/updates';
import { handleReviewResponse, holdStreamMessage } from './accessReviews';
import {
  closeEndedApiRequests,
  handleApiRequestResult,
  handleApiRequestTimer,
  startApiRequests,
} from './apiRequests';
import { handleVolumeResponse, registerCsiDriver, unmountDisks } from './claimedVolumes';
import {
  checkPressureAdmission,
  findOomVictim,
  getAvailableBytes,
  INITIAL_EVICTION_STATE,
  schedulePressureChecks,
  synchronizeEvictions,
} from './evictionManager';
import { closeAllStreams, handleServerEvent, refuseKubeletRequest } from './kubeletServer';
import { type HookCall, handlePreStopResult } from './lifecycleHooks';
import { handleMirrorResponse, isStaticPod, syncMirrorPod } from './mirrorPod';
import { detectNetworkAgent } from './networkAgent';
import { checkPodAdmission, checkStaticPodAdmission, getNodeForAdmission } from './nodeAdmission';
import {
  handleNodeResponse,
  handleNodeTimer,
  INITIAL_NODE_STATUS_STATE,
  scheduleNodeStatusUpdate,
  startNode,
} from './nodeStatus';
import { handlePeerEvent, startPeerRequests } from './peers';
import { handlePodRequest } from './podRequests';
import { receivePod, recoverAllocation } from './podResize';
import { evaluateReadinessGates } from './podStatus';
import {
  refreshVolumes,
  refreshVolumesOnUpdate,
  scheduleVolumeRefreshes,
  watchConfigMaps,
} from './podVolumes';
import {
  createPodWorker,
  getWorkerState,
  handleContainerChange,
  handlePodTimer,
  handlePostStartResult,
  markPodTerminated,
  scheduleRelist,
  shouldTerminate,
  syncPod,
} from './podWorker';
import { runProbe, updateProbes } from './prober';
import { checkPodSupport, getRejectionDelay } from './refusals/unsupportedPods';
import {
  type ContainersChangedBody,
  endSteadyProbes,
  recoverProcesses,
  resumeProcess,
  SERVICES_INFORMER,
  syncProcesses,
  type VolumeDataBody,
} from './runtime/commands';
import { handleScrape } from './scrape';
import { handleCharge } from './serving/changeWork';
import {
  handleStatusResponse,
  reconcileStatus,
  resendStatuses,
  setPodStatus,
} from './statusManager';
import { watchAnnotatedLoad, watchLoads, withLoad } from './usage';
import {
  handleResizeResponse,
  resizeMountedClaims,
  scheduleResizes,
  withResizingClaim,
} from './volumeResize';

/**
 * The kubelet: watches the pods bound to its node and runs them. Its memory is lost when it stops,
 * but its host keeps running unless the host itself lost power.
 */
export function createKubeletProcess(environment: KubeletEnvironment): Component<KubeletState> {
  const baseProcess = createProcessWith(environment, HANDLERS);
  return {
    react(state, event, entities, network) {
      const { type } = event.body;
      if (type === 'PodCall') return [state, handleApiServerCall(state, event)];
      if (type === 'PodRequest' || type === 'CHARGE') {
        const { at: now, to: self } = event;
        const ctx: KubeletContext = {
          now,
          event,
          self,
          state,
          entities,
          network,
          environment,
          effects: [],
        };
        if (type === 'CHARGE') handleCharge(ctx, event.body as ChargeBody);
        else handlePodRequest(ctx);
        return [ctx.state, ctx.effects];
      }
      if (type === 'KubeletRequest' && state.status !== 'running')
        return [state, refuseKubeletRequest(state, event)];
      // A probed pod may call other Services, which a cut in the network prevents.
      if (type === 'PROBE') return baseProcess.react(state, event, entities, network);
      return baseProcess.react(applyExternalChange(state, event.body), event, entities);
    },
  };
}

/** Wraps a kubelet on a cloud host, so that the provider learns of every power change. */
export function withCloudPowerReports(kubelet: Component<KubeletState>): Component<KubeletState> {
  return {
    react(state, event, entities, network) {
      const [next, effects] = kubelet.react(state, event, entities, network);
      const isOn = event.body.type === 'START';
      if (!isOn && (event.body as { readonly signal?: string }).signal !== 'KILL')
        return [next, effects];
      const body: PowerChanged = { type: 'POWER', machine: state.spec.name, isOn };
      // Containers survive their kubelet but not their host.
      const machine = { ...next.machine, offSince: next.machine.offSince ?? event.at };
      return [
        isOn ? next : { ...next, machine },
        [...effects, { kind: 'call', to: PROVIDER_ID, body }],
      ];
    },
  };
}

/** Static pod files, loads and persistent volumes change whether or not the process is running. */
function applyExternalChange(state: KubeletState, body: { readonly type: string }): KubeletState {
  if (body.type === 'WAKE_UP') return withResizingClaim(state, (body as WakeUp).claim ?? '');
  if (body.type === 'LOAD') return withLoad(state, body as Load);
  if (body.type === 'VOLUME_DATA') {
    const { store, files } = body as VolumeDataBody;
    const { machine } = state;
    return {
      ...state,
      machine: { ...machine, volumeData: { ...machine.volumeData, [store]: files } },
    };
  }
  return body.type === 'StaticPod' ? { ...state, staticPod: body as StaticPod } : state;
}

const HANDLERS: ProcessHandlers<KubeletState, KubeletEnvironment> = {
  resetState: (state) => ({
    ...state,
    connection: resetConnection(state.connection),
    recorder: createRecorder(state.recorder.source),
    node: INITIAL_NODE_STATUS_STATE,
    pressure: INITIAL_EVICTION_STATE,
    workers: SortedMap.of(),
    fetched: {},
    backoffs: SortedMap.of(),
    unsentStatusPods: [],
    statusInFlightPod: '',
    pullsUntil: 0,
    ...(state.streams && { streams: [] }),
    ...(state.heldMessages && { heldMessages: [] }),
  }),
  start: (ctx) => {
    const { machine } = ctx.state;
    recoverHost(ctx);
    ctx.state = { ...ctx.state, startedAt: ctx.now };
    const query = `fieldSelector=metadata.name%3D${getNodeName(ctx.state)}`;
    if (ctx.state.os?.kubelet?.isStandalone) return;
    startInformer(ctx, 'nodes', { apiVersion: 'v1', resource: 'nodes', query });
    startNode(ctx);
    watchLoads(ctx);
    scheduleResizes(ctx);
    for (const uid of machine.pods.keys()) {
      startPeerRequests(ctx, uid);
      startApiRequests(ctx, uid);
    }
  },
  update: copyKubelet,
  handleEvent,
  close: (ctx) => {
    const { signal } = ctx.event.body as { readonly signal?: string };
    for (const uid of ctx.state.machine.pods.keys()) endSteadyProbes(ctx, uid);
    // On SIGTERM the process closes its connections. A host that loses power sends nothing.
    if (signal === 'TERM') {
      closeConnection(ctx);
      closeAllStreams(ctx);
    } else setHostState(ctx, { ...ctx.state.machine, offSince: ctx.now });
  },
};

/** Catches up with what happened without a kubelet, and boots a host that was off. */
export function recoverHost(ctx: KubeletContext): void {
  const { machine } = ctx.state;
  for (const uid of machine.pods.keys()) recoverProcesses(ctx, uid);
  if (machine.offSince !== null) setHostState(ctx, bootHost(ctx.state.machine, ctx.now));
}

function handleEvent(ctx: KubeletContext): void {
  const { body } = ctx.event;
  if (body.type === 'POD') {
    handlePodTimer(ctx, (body as unknown as { uid: string }).uid);
    closeEndedApiRequests(ctx);
  } else if (body.type === 'PROBE' || body.type === 'PROBE_DONE') {
    if (runProbe(ctx, body)) syncPod(ctx, (body as unknown as { uid: string }).uid);
  } else if (body.type === 'LATE_REJECTION') {
    const { uid, status } = body as LateRejectionBody;
    setPodStatus(ctx, uid, status);
  } else if (body.type === 'STATUSES') resendStatuses(ctx);
  else if (body.type === 'LOAD') watchLoads(ctx);
  else if (body.type === 'Scrape') handleScrape(ctx);
  else if (body.type === 'StaticPod' || body.type === 'MIRROR') syncMirrorPod(ctx);
  else if (body.type === 'KILL_CONTAINER') handleKillContainer(ctx, body as KillContainerBody);
  else if (body.type === 'POD_DEADLINE' || body.type === 'POD_RESIZE')
    syncPod(ctx, (body as unknown as { uid: string }).uid);
  else if (body.type === 'AFFLICT') injectPodFault(ctx, body as AfflictBody);
  else if (body.type === 'FILL') fillHostResource(ctx, body as FillBody);
  else if (body.type === 'WAKE_UP') scheduleResizes(ctx);
  else if (body.type === 'RESIZE') resizeMountedClaims(ctx);
  else if (body.type === 'MEMORY_GREW') schedulePressureChecks(ctx);
  else if (body.type === 'PRESSURE') runEvictionManager(ctx);
  else if (body.type === 'OUT_OF_MEMORY') handleOutOfMemory(ctx);
  else if (
    !handleNodeTimer(ctx, body.type) &&
    !handleRuntimeEvent(ctx) &&
    !handlePeerEvent(ctx) &&
    !handleApiRequestTimer(ctx) &&
    !holdStreamMessage(ctx) &&
    !handleServerEvent(ctx)
  )
    handleApiMessage(ctx);
  detectNetworkAgent(ctx);
}

/** Handles the timers and reports of the container runtime. Returns whether the event was one. */
function handleRuntimeEvent(ctx: KubeletContext): boolean {
  const { body } = ctx.event;
  const { uid = '' } = body as { readonly uid?: string };
  if (body.type === 'PROCESSES') syncProcesses(ctx, uid);
  else if (body.type === 'CONTAINERS_CHANGED')
    handleContainerChange(ctx, uid, (body as ContainersChangedBody).hasNewEnd);
  else if (body.type === 'POST_START_DONE') handlePostStartResult(ctx, body as HookCall);
  else if (body.type === 'PRE_STOP_DONE') handlePreStopResult(ctx, body as HookCall);
  else if (body.type === 'REFRESH_VOLUMES') refreshVolumes(ctx, uid);
  else if (body.type === 'NETWORK_CALL') {
    const pod = getRuntimePod(ctx, uid)?.contents?.snapshot.pod;
    const { request } = body as NetworkCall;
    if (pod) sendNetworkRequest(ctx, pod, request, body);
  } else if (body.type === 'NetworkResult') {
    const { token, reply } = body as NetworkResult<NetworkCall>;
    resumeProcess(ctx, token, reply);
  } else return body.type === 'VOLUME_DATA';
  return true;
}

function handleApiMessage(ctx: KubeletContext): void {
  const hadPodsSynced = hasSynced(ctx, 'pods');
  const hadServicesSynced = hasSynced(ctx, SERVICES_INFORMER);
  const received = handleClientEvent(ctx);
  if (received === null) return;
  for (const response of received.results)
    if (
      !handleStatusResponse(ctx, response) &&
      !handleNodeResponse(ctx, response) &&
      !handleApiRequestResult(ctx, response) &&
      !handleVolumeResponse(ctx, response) &&
      !handleResizeResponse(ctx, response) &&
      !handleReviewResponse(ctx, response) &&
      !handleMirrorResponse(ctx, response)
    )
      handleRecorderResult(ctx, response);
  if (received.changes.length > 0) handleChanges(ctx, received.changes);
  if (!hadServicesSynced && hasSynced(ctx, SERVICES_INFORMER))
    for (const uid of ctx.state.machine.pods.keys()) syncProcesses(ctx, uid);
  if (ctx.state.storage) reconcileDisks(ctx, received.changes);
  if (!hadPodsSynced || received.changes.length > 0) syncMirrorPod(ctx);
  if (!hadPodsSynced && hasSynced(ctx, 'pods')) {
    removeOrphans(ctx);
    schedulePressureChecks(ctx);
  }
  // A kubelet accepts no pods until it has fetched its Node.
  if (hasSynced(ctx, 'nodes') && ctx.state.connection.informers.get('pods') === undefined) {
    const query = `fieldSelector=spec.nodeName%3D${getNodeName(ctx.state)}`;
    startInformer(ctx, 'pods', { apiVersion: 'v1', resource: 'pods', query });
  }
}

function handleChanges(ctx: KubeletContext, changes: readonly InformerChange[]): void {
  const podChanges = changes.filter(({ informer }) => informer === 'pods') as InformerChange<Pod>[];
  if (changes.some(({ informer }) => informer === 'nodes')) scheduleNodeStatusUpdate(ctx);
  if (podChanges.length > 1) podChanges.sort(compareByCreationTime);
  for (const change of podChanges) onPodChange(ctx, change);
  if (changes.some(({ informer }) => /^(configmap|secret)\//.test(informer)))
    scheduleVolumeRefreshes(ctx);
}

function reconcileDisks(ctx: KubeletContext, changes: readonly InformerChange[]): void {
  for (const change of changes) registerCsiDriver(ctx, change);
  if (!hasSynced(ctx, 'pods')) return;
  const hasOtherChanges = changes.some(({ informer }) => informer !== 'pods');
  for (const [uid, { awaitedUntil }] of Object.entries(ctx.state.disks ?? {}))
    if (!ctx.state.workers.has(uid)) unmountDisks(ctx, uid);
    else if (hasOtherChanges && awaitedUntil !== null) syncPod(ctx, uid);
}

function hasSynced({ state }: KubeletContext, informer: string): boolean {
  return state.connection.informers.get(informer)?.hasSynced === true;
}

/** After a restart, older pods are admitted first. */
function compareByCreationTime(
  { object: a }: InformerChange<Pod>,
  { object: b }: InformerChange<Pod>,
): number {
  const [x, y] = [a.metadata.creationTimestamp, b.metadata.creationTimestamp];
  return x < y ? -1 : x > y ? 1 : 0;
}

function onPodChange(ctx: KubeletContext, { type, object, before }: InformerChange<Pod>): void {
  const { uid } = object.metadata;
  if (
    before !== null &&
    !isMirrorPod(before) &&
    (type === 'deleted' || before.metadata.uid !== uid)
  )
    markPodRemoved(ctx, before.metadata.uid);
  if (type === 'deleted' || isMirrorPod(object)) return;
  watchAnnotatedLoad(ctx, object);
  const worker = getPodWorker(ctx, uid);
  if (worker === null) {
    admitPod(ctx, object);
    return;
  }
  updatePodWorker(ctx, uid, receivePod(worker, object));
  refreshVolumesOnUpdate(ctx, worker.pod, object);
  if (needsSync(worker.pod, object)) syncPod(ctx, uid);
  reconcileStatus(ctx, worker.pod, object);
}

/**
 * The kubelet writes the status itself, so the only status change that needs a sync is to the
 * readiness gates.
 */
function needsSync(before: Pod, pod: Pod): boolean {
  return (
    before.metadata.generation !== pod.metadata.generation ||
    before.metadata.deletionTimestamp !== pod.metadata.deletionTimestamp ||
    (pod.spec.readinessGates !== undefined &&
      evaluateReadinessGates(before).message !== evaluateReadinessGates(pod).message)
  );
}

export function markPodRemoved(ctx: KubeletContext, uid: string): void {
  updatePodWorker(ctx, uid, { isGone: true });
  syncPod(ctx, uid);
}

export function admitPod(ctx: KubeletContext, received: Pod): void {
  const { pod, resize } = recoverAllocation(received);
  const { metadata, status } = pod;
  const { uid } = metadata;
  const others = [...ctx.state.workers.values()].filter(isWorkerActive).map(getAllocatedPod);
  const worker = createPodWorker(pod, ctx.now);
  ctx.state = copyKubelet(ctx.state, { workers: ctx.state.workers.with(uid, worker) });
  if (resize) updatePodWorker(ctx, uid, { resize });
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') {
    markPodTerminated(ctx, uid);
    return;
  }
  const rejection = isStaticPod(pod)
    ? (checkPodSupport(ctx.state, pod) ?? checkStaticPodAdmission(ctx, pod))
    : metadata.deletionTimestamp === undefined
      ? (checkPressureAdmission(ctx.state.pressure, pod) ??
        checkPodSupport(ctx.state, pod) ??
        checkPodAdmission(
          resize ? { ...pod, status: {} } : pod,
          others,
          getNodeForAdmission(ctx),
          ctx.state.release,
        ))
      : null;
  if (rejection === null) {
    watchConfigMaps(ctx, pod);
    syncPod(ctx, uid);
    return;
  }
  const { reason, message } = rejection;
  recordKubeletEvent(ctx, pod, 'Warning', reason, message);
  // After a restart with other settings, the kubelet may reject a pod that is running.
  const runtime = getRuntimePod(ctx, uid);
  if (runtime !== null && checkPodSupport(ctx.state, pod) !== null)
    setRuntimePod(ctx, killContainers(runtime, ctx.now, null));
  markPodTerminated(ctx, uid);
  const startTime = formatTimestamp(ctx.state.epoch, ctx.now);
  const rejectionStatus = { reason, message: `Pod was rejected: ${message}`, startTime };
  reportRejection(ctx, pod, { ...status, phase: 'Failed', ...rejectionStatus });
}

interface LateRejectionBody {
  readonly type: 'LATE_REJECTION';
  readonly uid: string;
  readonly status: PodStatus;
}

function reportRejection(ctx: KubeletContext, pod: Pod, status: PodStatus): void {
  const { uid } = pod.metadata;
  const delay = getRejectionDelay(ctx.state, pod);
  if (delay === 0) {
    setPodStatus(ctx, uid, status);
    return;
  }
  const notice = `Orrery: this pod stays Pending for ${formatGoDuration(delay)}, to slow down its endless replacement; a real one fails at once`;
  recordKubeletEvent(ctx, pod, 'Warning', 'Orrery', notice);
  const body: LateRejectionBody = { type: 'LATE_REJECTION', uid, status };
  setProcessTimer(ctx, `rejection/${uid}`, delay, body);
}

/** Without its status, a resized pod counts with what is allocated to it. */
function getAllocatedPod({ pod, resize }: PodWorker): Pod {
  return resize ? { ...pod, status: {} } : pod;
}

function isWorkerActive(worker: PodWorker): boolean {
  return getWorkerState(worker) !== 'terminated';
}

/** Removes the containers of pods that were deleted while the kubelet was down. */
function removeOrphans(ctx: KubeletContext): void {
  const { machine, workers } = ctx.state;
  for (const { uid, namespace, name } of machine.pods.values()) {
    if (workers.has(uid)) continue;
    addNote(ctx, 'orphan', { pod: `${namespace}/${name}` });
    const { machine: current } = ctx.state;
    setHostState(ctx, { ...current, pods: current.pods.without(uid) });
  }
}

/** Simulates a container's process being killed on the host. */
function handleKillContainer(ctx: KubeletContext, { pod, container }: KillContainerBody): void {
  for (const runtime of ctx.state.machine.pods.values()) {
    if (`${runtime.namespace}/${runtime.name}` !== pod) continue;
    setRuntimePod(ctx, killContainers(runtime, ctx.now, container ?? null));
    scheduleRelist(ctx, runtime.uid);
  }
}

function injectPodFault(ctx: KubeletContext, { pod, namespace, to }: AfflictBody): void {
  const [key = '', value] = pod.split('=');
  for (const worker of ctx.state.workers.values()) {
    const { uid, name, labels, namespace: podNamespace } = worker.pod.metadata;
    const isTarget = value === undefined ? name === pod : labels?.[key] === value;
    if (!isTarget || podNamespace !== namespace || shouldTerminate(worker)) continue;
    const runtime = getRuntimePod(ctx, uid) ?? {
      uid,
      name,
      namespace,
      sandbox: null,
      containers: [],
    };
    setRuntimePod(ctx, withPodFault(runtime, to, ctx.now));
    updateProbes(ctx, uid);
    scheduleRelist(ctx, uid);
  }
  schedulePressureChecks(ctx);
}

function fillHostResource(ctx: KubeletContext, { what, leaves }: FillBody): void {
  const { machine } = ctx.state;
  const resource = what === 'disk' ? 'ephemeral-storage' : what;
  const free = getAvailableBytes(ctx, resource) + (machine.taken?.[resource] ?? 0);
  const bytes = leaves === 'all' ? 0 : Math.max(0, free - toWholeUnits(leaves));
  setHostState(ctx, { ...machine, taken: { ...machine.taken, [resource]: bytes } });
  schedulePressureChecks(ctx);
}

function runEvictionManager(ctx: KubeletContext): void {
  for (const [{ metadata }, failure] of synchronizeEvictions(ctx)) {
    updatePodWorker(ctx, metadata.uid, { podFailureReason: failure });
    syncPod(ctx, metadata.uid);
  }
  schedulePressureChecks(ctx);
}

/** The kernel's OOM killer acts before the eviction manager: a container dies and its pod stays. */
function handleOutOfMemory(ctx: KubeletContext): void {
  const victim = findOomVictim(ctx);
  const runtime = victim && getRuntimePod(ctx, victim.uid);
  if (victim && runtime) {
    setRuntimePod(ctx, killContainers(runtime, ctx.now, victim.name, 'OOMKilled'));
    scheduleRelist(ctx, victim.uid);
  }
  // There is no victim to choose until the kubelet knows its pods.
  if (victim || getAvailableBytes(ctx, 'memory') >= 0) schedulePressureChecks(ctx);
}
