/**
 * Mounts a pod's volumes and resolves the ConfigMaps and Secrets that it needs. The kubelet watches
 * exactly those that its own pods reference (pkg/kubelet/util/manager/watch_based_manager.go).
 *
 * Simplified: Projected volumes have no `..data` links, and their token and CA are read from etcd.
 * Claims are fetched at each mount attempt, and writes to them reach every host at once.
 */

import { randomFraction } from '../../base/kernel/random';
import type { Micros } from '../../base/kernel/types';
import { listContainers } from '../../kube/api/pods';
import { setProcessTimer } from '../../kube/api/processLifecycle';
import {
  getPodClaims,
  type PersistentVolume,
  PROVISIONED_BY_ANNOTATION,
} from '../../kube/api/storage';
import type { ConfigMapReference, Container, Pod } from '../../kube/api/types';
import { ROOT_CA_CONFIG_MAP } from '../../kube/api/wellKnownNames';
import { startInformer, stopInformer } from '../../kube/client/informer';
import type { FileEntry } from '../../kube/component-base/files';
import { getHostFiles } from '../host/access';
import {
  getPodWorker,
  getRuntimePod,
  isFirstBoot,
  type KubeletContext,
  recordKubeletEvent,
  setHostState,
  setRuntimePod,
  updatePodWorker,
} from '../host/kubeletContext';
import { describeExceededDnsLimits } from '../host/resolverConfig';
import type { PodSnapshot, VolumeLocation } from '../host/runtime/types';
import { copyRuntimePod } from '../host/updates';
import { isLocalProvisioner } from '../storage/types';
import {
  checkVolumeNodeAffinity,
  clearFetchedVolumes,
  resizeFetchedClaims,
  resolveClaimVolume,
  waitForAttachedDisks,
} from './claimedVolumes';
import { checkHostPath, findFileType, type HostPathSource } from './hostFiles';
import { readPodAccount } from './runtime/accountVolume';
import { changePod } from './runtime/commands';
import { updateContents } from './runtime/podRun';
import { HOST_STORE } from './runtime/volumeMounts';

/** A pod's periodic sync rewrites its ConfigMap and Secret volumes (--sync-frequency). */
const SYNC_PERIOD_MICROS: Micros = 60_000_000;
/**
 * How long to wait for a new watch to sync. The next constant is the volume manager's loop period
 * (reconcilerLoopSleepPeriod).
 */
const WATCH_SYNC_TIMEOUT_MICROS: Micros = 1_000_000;
const RECONCILE_PERIOD_MICROS: Micros = 100_000;
/** pkg/util/goroutinemap/exponentialbackoff. */
const MOUNT_BACKOFF = { initial: 500_000, max: 122_000_000 };
/** Delay after a failed pod sync, plus up to 50% jitter (kubelet.go, backOffPeriod). */
const FAILED_SYNC_BACKOFF_MICROS: Micros = 10_000_000;

interface ConfigSource {
  readonly configMap?: ConfigMapReference | undefined;
  readonly secret?: (ConfigMapReference & { readonly secretName?: string }) | undefined;
}
interface Volume extends ConfigSource {
  readonly name?: string;
  readonly hostPath?: HostPathSource;
  readonly projected?: { readonly sources?: readonly ConfigSource[] };
}

/** A volume that no container mounts is not set up. */
function getMountedVolumes(pod: Pod): Volume[] {
  const containers = listContainers(pod);
  return (pod.spec.volumes ?? []).filter(({ name }) => {
    const hasName = (mount: { readonly name: string }) => mount.name === name;
    return containers.some(
      ({ volumeMounts, volumeDevices }) =>
        volumeMounts?.some(hasName) || volumeDevices?.some(hasName),
    );
  });
}

interface ConfigReference extends ConfigMapReference {
  readonly kind: 'configmap' | 'secret';
}

function getSourceReferences({ configMap, secret }: ConfigSource): ConfigReference[] {
  if (secret) return [{ name: secret.secretName ?? '', ...secret, kind: 'secret' }];
  return configMap && configMap.name !== ROOT_CA_CONFIG_MAP
    ? [{ ...configMap, kind: 'configmap' }]
    : [];
}

function getVolumeReferences(volume: Volume): ConfigReference[] {
  return (volume.projected?.sources ?? [volume]).flatMap(getSourceReferences);
}

function getEnvReferences({ envFrom = [], env = [] }: Container): ConfigReference[] {
  return [
    ...envFrom.map(({ configMapRef, secretRef }) => ({
      configMap: configMapRef,
      secret: secretRef,
    })),
    ...env.map(({ valueFrom }) => ({
      configMap: valueFrom?.configMapKeyRef,
      secret: valueFrom?.secretKeyRef,
    })),
  ].flatMap(getSourceReferences);
}

function getPodReferences(pod: Pod): readonly ConfigReference[] {
  return [
    ...getMountedVolumes(pod).flatMap(getVolumeReferences),
    ...listContainers(pod).flatMap(getEnvReferences),
  ];
}

function getInformerName({ metadata }: Pod, { kind, name }: ConfigReference): string {
  return `${kind}/${metadata.namespace}/${name}`;
}

function getInformer({ state }: KubeletContext, pod: Pod, reference: ConfigReference) {
  return state.connection.informers.get(getInformerName(pod, reference));
}

export function watchConfigMaps(ctx: KubeletContext, pod: Pod): void {
  const { namespace = '' } = pod.metadata;
  for (const reference of getPodReferences(pod)) {
    const query = `fieldSelector=metadata.name%3D${encodeURIComponent(reference.name ?? '')}`;
    if (getInformer(ctx, pod, reference) === undefined)
      startInformer(ctx, getInformerName(pod, reference), {
        apiVersion: 'v1',
        resource: `${reference.kind}s`,
        namespace,
        query,
      });
  }
}

/** Stops the watches that no pod needs. */
export function releaseConfigMaps(ctx: KubeletContext): void {
  const { connection, workers } = ctx.state;
  const isNeeded = (name: string) =>
    [...workers.values()].some(({ pod }) =>
      getPodReferences(pod).some((reference) => getInformerName(pod, reference) === name),
    );
  for (const name of connection.informers.keys())
    if (/^(configmap|secret)\//.test(name) && !isNeeded(name)) stopInformer(ctx, name);
}

/**
 * Returns why a reference cannot be resolved, or '' (kubelet_pods.go, makeEnvironmentVariables;
 * pkg/volume/configmap, secret).
 */
function checkReference(ctx: KubeletContext, pod: Pod, reference: ConfigReference): string {
  const { kind, name, optional, key, items = [] } = reference;
  const cache = getInformer(ctx, pod, reference);
  if (!cache?.hasSynced) return `failed to sync ${kind} cache: timed out waiting for the condition`;
  if (optional) return '';
  const id = `${pod.metadata.namespace}/${name}`;
  const found = cache.objects.get(id) as
    | { readonly data?: object; readonly binaryData?: object }
    | undefined;
  if (found === undefined) return `${kind} "${name}" not found`;
  if (key !== undefined && !Object.hasOwn({ ...found.data }, key))
    return `couldn't find key ${key} in ${kind === 'secret' ? 'Secret' : 'ConfigMap'} ${id}`;
  const missingItem = items.find(
    (item) => !Object.hasOwn({ ...found.data, ...found.binaryData }, item.key),
  );
  if (missingItem === undefined) return '';
  return kind === 'secret'
    ? `references non-existent secret key: ${missingItem.key}`
    : `configmap references non-existent config key: ${missingItem.key}`;
}

/** Returns why a container's environment cannot be built, or undefined if it can. */
export function checkEnvironment(
  ctx: KubeletContext,
  pod: Pod,
  container: Container,
): string | undefined {
  return getEnvReferences(container)
    .map((reference) => checkReference(ctx, pod, reference))
    .find(Boolean);
}

/** Sets up a pod's volumes. Returns the time of the next attempt, or null if they are mounted. */
export function mountVolumes(ctx: KubeletContext, pod: Pod): Micros | null {
  const { now } = ctx;
  const key = `${pod.metadata.uid}:volumes`;
  const backoff = ctx.state.backoffs.get(key);
  if (backoff !== undefined && now < backoff.at + backoff.wait) return backoff.at + backoff.wait;
  const volumes = getMountedVolumes(pod);
  const caches = volumes.flatMap(getVolumeReferences).map((item) => getInformer(ctx, pod, item));
  if (
    caches.some(
      (item) => item?.hasSynced === false && now < item.lastReceivedAt + WATCH_SYNC_TIMEOUT_MICROS,
    )
  )
    return now + RECONCILE_PERIOD_MICROS;
  // In a new cluster kube-proxy starts before CoreDNS, and the order decides the containers' IDs.
  const isFresh = caches.some(
    (item) => item && now < item.lastReceivedAt + RECONCILE_PERIOD_MICROS,
  );
  if (isFresh && isFirstBoot(ctx, pod) && !pod.spec.hostNetwork)
    return now + RECONCILE_PERIOD_MICROS;
  const retry = (wait: Micros, messages: readonly string[]) => {
    for (const message of messages) recordKubeletEvent(ctx, pod, 'Warning', 'FailedMount', message);
    ctx.state = { ...ctx.state, backoffs: ctx.state.backoffs.with(key, { wait, at: now }) };
    clearFetchedVolumes(ctx, pod.metadata.uid);
    return now + wait;
  };
  const claimVolumes = getPodClaims(pod)
    .filter((claimUse) => volumes.some(({ name }) => name === claimUse.volume))
    .map((claimUse) => ({ name: claimUse.volume, ...resolveClaimVolume(ctx, pod, claimUse) }));
  for (const item of claimVolumes)
    if ('requestedAt' in item)
      return (
        now +
        (now < item.requestedAt + WATCH_SYNC_TIMEOUT_MICROS
          ? RECONCILE_PERIOD_MICROS
          : WATCH_SYNC_TIMEOUT_MICROS)
      );
  const unbound = claimVolumes.filter((item) => 'error' in item);
  if (unbound.length > 0) {
    const names = unbound
      .map(({ name }) => name)
      .sort()
      .join(' ');
    const errors = [...new Set(unbound.map(({ error }) => error))].sort().join('; ');
    const jitter = randomFraction(ctx.state.seed, key, Math.floor(now / WATCH_SYNC_TIMEOUT_MICROS));
    return retry(Math.round(FAILED_SYNC_BACKOFF_MICROS * (1 + jitter / 2)), [
      `Unable to attach or mount volumes: unmounted volumes=[${names}], unattached volumes=[], failed to process volumes=[${names}]: ${errors}`,
    ]);
  }
  const attachDeadline = waitForAttachedDisks(
    ctx,
    pod,
    claimVolumes.filter((item) => 'spec' in item),
  );
  if (attachDeadline !== null) return attachDeadline;
  const failures = volumes.flatMap((volume) => {
    const error = getVolumeReferences(volume)
      .map((item) => checkReference(ctx, pod, item))
      .find(Boolean);
    return error ? `MountVolume.SetUp failed for volume "${volume.name}" : ${error}` : [];
  });
  failures.push(
    ...claimVolumes.flatMap((item) => ('spec' in item && checkVolumeOnNode(ctx, item)) || []),
  );
  for (const { name, hostPath } of volumes)
    if (hostPath) failures.push(...mountHostPath(ctx, name, hostPath));
  // The local provisioner has created the directories of its own volumes.
  for (const item of claimVolumes)
    if ('spec' in item && item.spec.hostPath && !isLocallyProvisioned(item))
      failures.push(...mountHostPath(ctx, item.metadata.name, item.spec.hostPath));
  if (failures.length > 0)
    return retry(
      backoff === undefined ? MOUNT_BACKOFF.initial : Math.min(backoff.wait * 2, MOUNT_BACKOFF.max),
      failures,
    );
  resizeFetchedClaims(ctx, pod);
  clearFetchedVolumes(ctx, pod.metadata.uid);
  const locations = claimVolumes.flatMap((item) =>
    'spec' in item ? [[item.name, locateVolume(item)]] : [],
  );
  if (locations.length > 0)
    updatePodWorker(ctx, pod.metadata.uid, { claimLocations: Object.fromEntries(locations) });
  return null;
}

/** A directory of the host stays there. Any other volume's files follow it to other nodes. */
function locateVolume({ metadata, spec }: PersistentVolume): VolumeLocation {
  const path = (spec.hostPath ?? spec.local)?.path;
  return path === undefined ? { store: metadata.uid, path: '' } : { store: HOST_STORE, path };
}

export function takePodSnapshot(ctx: KubeletContext, pod: Pod): PodSnapshot {
  const before = getRuntimePod(ctx, pod.metadata.uid)?.contents?.snapshot;
  const configs = getPodReferences(pod).flatMap((reference) => {
    const key = `${reference.kind}/${reference.name}`;
    const cached = getInformer(ctx, pod, reference)?.objects.get(
      `${pod.metadata.namespace}/${reference.name}`,
    );
    // A volume keeps its files if a source that it requires is deleted.
    const config = cached ?? (reference.optional ? undefined : before?.configs[key]);
    return config === undefined ? [] : [[key, config]];
  });
  const account =
    before?.account ??
    (ctx.entities && pod.spec.volumes && readPodAccount(ctx.entities, pod, ctx.now));
  return { pod, account, configs: Object.fromEntries(configs) };
}

/** Called with each new sandbox. An `emptyDir` keeps its files until the pod is removed. */
export function createPodContents(ctx: KubeletContext, pod: Pod): void {
  const runtime = getRuntimePod(ctx, pod.metadata.uid);
  if (runtime === null) return;
  const contents = {
    emptyDirs: {},
    processes: [],
    outbox: [],
    changedAt: ctx.now,
    ...runtime.contents,
    snapshot: takePodSnapshot(ctx, pod),
    claims: getPodWorker(ctx, runtime.uid)?.claimLocations ?? {},
  };
  const dns = ctx.state.os?.kubelet?.dns;
  for (const message of describeExceededDnsLimits(pod, dns))
    recordKubeletEvent(ctx, pod, 'Warning', 'DNSConfigForming', message);
  const sandbox = runtime.sandbox && dns ? { ...runtime.sandbox, dns } : runtime.sandbox;
  setRuntimePod(ctx, copyRuntimePod(runtime, { contents, sandbox }));
}

export interface RefreshVolumesBody {
  readonly type: 'REFRESH_VOLUMES';
  readonly uid: string;
}

/** Schedules the next periodic sync of the pods whose mounted ConfigMaps or Secrets have changed. */
export function scheduleVolumeRefreshes(ctx: KubeletContext): void {
  for (const { pod } of ctx.state.workers.values()) {
    const { uid } = pod.metadata;
    const { contents, sandbox } = getRuntimePod(ctx, uid) ?? {};
    const references = getMountedVolumes(pod).flatMap(getVolumeReferences);
    if (!contents || !sandbox?.isReady || references.length === 0) continue;
    const { configs } = takePodSnapshot(ctx, pod);
    const serialize = (config?: PodSnapshot['configs'][string]) =>
      JSON.stringify([config?.data, config?.binaryData]);
    const isStale = references.some(
      ({ kind, name }) =>
        serialize(configs[`${kind}/${name}`]) !==
        serialize(contents.snapshot.configs[`${kind}/${name}`]),
    );
    const body: RefreshVolumesBody = { type: 'REFRESH_VOLUMES', uid };
    const delay = SYNC_PERIOD_MICROS - ((ctx.now - sandbox.since) % SYNC_PERIOD_MICROS);
    if (isStale) setProcessTimer(ctx, `volumes/${uid}`, delay, body);
  }
}

/** A change of a pod's labels or annotations causes a sync at once. */
export function refreshVolumesOnUpdate(ctx: KubeletContext, before: Pod, pod: Pod): void {
  const hasProjection = pod.spec.volumes?.some(
    ({ name, configMap, secret, projected, downwardAPI }) =>
      (configMap ?? secret ?? projected ?? downwardAPI) !== undefined &&
      !String(name).startsWith('kube-api-access-'),
  );
  const serialize = ({ metadata }: Pod) => JSON.stringify([metadata.labels, metadata.annotations]);
  if (hasProjection && serialize(before) !== serialize(pod)) refreshVolumes(ctx, pod.metadata.uid);
}

export function refreshVolumes(ctx: KubeletContext, uid: string): void {
  const worker = getPodWorker(ctx, uid);
  if (worker === null) return;
  const snapshot = takePodSnapshot(ctx, worker.pod);
  changePod(ctx, uid, (run) => updateContents(run, { snapshot, changedAt: run.now }));
}

function isLocallyProvisioned({ metadata }: PersistentVolume): boolean {
  return isLocalProvisioner(metadata.annotations?.[PROVISIONED_BY_ANNOTATION]);
}

/** Returns why this node cannot use a persistent volume, or '' (pkg/volume/local). */
function checkVolumeOnNode(ctx: KubeletContext, volume: PersistentVolume): string {
  const affinityError = checkVolumeNodeAffinity(ctx, volume);
  const path = volume.spec.local?.path;
  if (affinityError !== '' || path === undefined) return affinityError;
  // A managed cluster's node has no shell in which a user could create the path.
  if (!ctx.state.os) return '';
  if (volume.spec.volumeMode === 'Block' || findFileType(path, listNodePaths(ctx))) return '';
  return `MountVolume.NewMounter initialization failed for volume "${volume.metadata.name}" : path "${path}" does not exist`;
}

/** The paths that a node has beyond the standard ones. A directory ends with a slash. */
function listNodePaths({ state }: KubeletContext): string[] {
  const files = state.os ? getHostFiles(state) : {};
  const stored = Object.keys(files).map((path) =>
    files[path]?.kind === 'directory' ? `${path}/` : path,
  );
  return [...(state.spec.paths ?? []), ...(state.machine.createdPaths ?? []), ...stored];
}

/** Creates the path if the volume's type asks for that. Returns the failure, if any. */
function mountHostPath(
  ctx: KubeletContext,
  volume: string | undefined,
  source: HostPathSource,
): string[] {
  const { machine, os } = ctx.state;
  const { createdPaths = [] } = machine;
  const { error, created } = checkHostPath(source, listNodePaths(ctx));
  if (created && os) {
    const entry: FileEntry = { kind: created.endsWith('/') ? 'directory' : 'file' };
    const host = { ...getHostFiles(ctx.state), [created.replace(/\/$/, '')]: entry };
    setHostState(ctx, { ...machine, volumeData: { ...machine.volumeData, [HOST_STORE]: host } });
  } else if (created) setHostState(ctx, { ...machine, createdPaths: [...createdPaths, created] });
  return error ? [`MountVolume.SetUp failed for volume "${volume}" : ${error}`] : [];
}
