import { drawFraction } from '../../../kernel/draw';
import type { Micros } from '../../../kernel/types';
import { follow, unfollow } from '../../../kube/client/informer';
import { claimsOf } from '../../../kube/storage';
import type { ConfigMapReference, Container, Pod } from '../../../kube/types';
import { affinityError, awaitDisks, releaseClaims, volumeFor } from './claimedVolumes';
import { type KubeletTurn, say } from './kubeletTurn';

/**
 * What pods need of ConfigMaps and Secrets. The kubelet watches each one that a pod of its own names, and no other
 * (pkg/kubelet/util/manager/watch_based_manager.go).
 */

/** Every pod mounts it, and a controller publishes it in each namespace: it is taken to be there. */
const ROOT_CA = 'kube-root-ca.crt';
/** How long a new watch is waited for, and how often the volume manager looks (reconcilerLoopSleepPeriod). */
const SYNC: Micros = 1_000_000;
const LOOK: Micros = 100_000;
/** pkg/util/goroutinemap/exponentialbackoff. */
const MOUNTS = { first: 500_000, most: 122_000_000 };
/** A pod whose sync has failed waits so long, and up to half as long again (kubelet.go, backOffPeriod). */
const FAILED_SYNC: Micros = 10_000_000;

interface Source {
  readonly configMap?: ConfigMapReference | undefined;
  readonly secret?: (ConfigMapReference & { readonly secretName?: string }) | undefined;
}
interface Volume extends Source {
  readonly name?: string;
  readonly projected?: { readonly sources?: readonly Source[] };
}

function containersOf({ spec }: Pod): Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers];
}

/** A volume that no container mounts is not set up. */
function mountedBy(pod: Pod): Volume[] {
  const mounts = containersOf(pod).flatMap(({ volumeMounts = [], volumeDevices = [] }) => [
    ...volumeMounts,
    ...volumeDevices,
  ]);
  return (pod.spec.volumes ?? []).filter(({ name }) => mounts.some((one) => one.name === name));
}

interface Reference extends ConfigMapReference {
  readonly of: 'configmap' | 'secret';
}

function referencesIn({ configMap, secret }: Source): Reference[] {
  if (secret) return [{ name: secret.secretName ?? '', ...secret, of: 'secret' }];
  return configMap && configMap.name !== ROOT_CA ? [{ ...configMap, of: 'configmap' }] : [];
}

function ofVolume(volume: Volume): Reference[] {
  return (volume.projected?.sources ?? [volume]).flatMap(referencesIn);
}

function ofEnvironment({ envFrom = [], env = [] }: Container): Reference[] {
  return [
    ...envFrom.map(({ configMapRef, secretRef }) => ({
      configMap: configMapRef,
      secret: secretRef,
    })),
    ...env.map(({ valueFrom }) => ({
      configMap: valueFrom?.configMapKeyRef,
      secret: valueFrom?.secretKeyRef,
    })),
  ].flatMap(referencesIn);
}

function namedBy(pod: Pod): Reference[] {
  return [...mountedBy(pod).flatMap(ofVolume), ...containersOf(pod).flatMap(ofEnvironment)];
}

function cacheName({ metadata }: Pod, { of, name }: Reference): string {
  return `${of}/${metadata.namespace}/${name}`;
}

function cacheOf({ state }: KubeletTurn, pod: Pod, reference: Reference) {
  return state.connection.informers[cacheName(pod, reference)];
}

export function watchConfigMaps(turn: KubeletTurn, pod: Pod): void {
  const { namespace = '' } = pod.metadata;
  for (const one of namedBy(pod)) {
    const query = `fieldSelector=metadata.name%3D${encodeURIComponent(one.name ?? '')}`;
    if (cacheOf(turn, pod, one) === undefined)
      follow(turn, cacheName(pod, one), {
        apiVersion: 'v1',
        resource: `${one.of}s`,
        namespace,
        query,
      });
  }
}

/** Ends the watches that no pod needs any more. */
export function releaseConfigMaps(turn: KubeletTurn): void {
  const { connection, workers } = turn.state;
  const isNeeded = (name: string) =>
    [...workers.values()].some(({ pod }) =>
      namedBy(pod).some((one) => cacheName(pod, one) === name),
    );
  for (const name in connection.informers)
    if (/^(configmap|secret)\//.test(name) && !isNeeded(name)) unfollow(turn, name);
}

/** Why it cannot be had; '' = it can (kubelet_pods.go, makeEnvironmentVariables; pkg/volume/configmap, secret). */
function errorOf(turn: KubeletTurn, pod: Pod, reference: Reference): string {
  const { of, name, optional, key, items = [] } = reference;
  const cache = cacheOf(turn, pod, reference);
  if (!cache?.hasSynced) return `failed to sync ${of} cache: timed out waiting for the condition`;
  if (optional) return '';
  const id = `${pod.metadata.namespace}/${name}`;
  const found = cache.objects.get(id) as
    | { readonly data?: object; readonly binaryData?: object }
    | undefined;
  if (found === undefined) return `${of} "${name}" not found`;
  if (key !== undefined && !Object.hasOwn({ ...found.data }, key))
    return `couldn't find key ${key} in ${of === 'secret' ? 'Secret' : 'ConfigMap'} ${id}`;
  const lost = items.find(
    (item) => !Object.hasOwn({ ...found.data, ...found.binaryData }, item.key),
  );
  if (lost === undefined) return '';
  return of === 'secret'
    ? `references non-existent secret key: ${lost.key}`
    : `configmap references non-existent config key: ${lost.key}`;
}

/** Why a container's variables cannot be made; undefined = they can. */
export function environmentError(
  turn: KubeletTurn,
  pod: Pod,
  container: Container,
): string | undefined {
  return ofEnvironment(container)
    .map((one) => errorOf(turn, pod, one))
    .find(Boolean);
}

/** Sets up a pod's volumes; returns when to try again, null = they are there. */
export function mountVolumes(turn: KubeletTurn, pod: Pod): Micros | null {
  const { now } = turn;
  const key = `${pod.metadata.uid}:volumes`;
  const before = turn.state.backoffs.get(key);
  if (before !== undefined && now < before.at + before.wait) return before.at + before.wait;
  const volumes = mountedBy(pod);
  const caches = volumes.flatMap(ofVolume).map((one) => cacheOf(turn, pod, one));
  if (caches.some((one) => one?.hasSynced === false && now < one.heardAt + SYNC)) return now + LOOK;
  const retry = (wait: Micros, messages: readonly string[]) => {
    for (const message of messages) say(turn, pod, 'Warning', 'FailedMount', message);
    turn.state = { ...turn.state, backoffs: turn.state.backoffs.with(key, { wait, at: now }) };
    releaseClaims(turn, pod.metadata.uid);
    return now + wait;
  };
  const claimed = claimsOf(pod)
    .filter((use) => volumes.some(({ name }) => name === use.volume))
    .map((use) => ({ name: use.volume, ...volumeFor(turn, pod, use) }));
  for (const one of claimed)
    if ('asked' in one) return now + (now < one.asked + SYNC ? LOOK : SYNC);
  const unbound = claimed.filter((one) => 'error' in one);
  if (unbound.length > 0) {
    const names = unbound
      .map(({ name }) => name)
      .sort()
      .join(' ');
    const errors = [...new Set(unbound.map(({ error }) => error))].sort().join('; ');
    const luck = drawFraction(turn.state.seed, key, Math.floor(now / SYNC));
    return retry(Math.round(FAILED_SYNC * (1 + luck / 2)), [
      `Unable to attach or mount volumes: unmounted volumes=[${names}], unattached volumes=[], failed to process volumes=[${names}]: ${errors}`,
    ]);
  }
  const awaited = awaitDisks(
    turn,
    pod,
    claimed.filter((one) => 'spec' in one),
  );
  if (awaited !== null) return awaited;
  const failures = volumes.flatMap((volume) => {
    const error = ofVolume(volume)
      .map((one) => errorOf(turn, pod, one))
      .find(Boolean);
    return error ? `MountVolume.SetUp failed for volume "${volume.name}" : ${error}` : [];
  });
  failures.push(...claimed.flatMap((one) => ('spec' in one && affinityError(turn, one)) || []));
  if (failures.length > 0)
    return retry(
      before === undefined ? MOUNTS.first : Math.min(before.wait * 2, MOUNTS.most),
      failures,
    );
  releaseClaims(turn, pod.metadata.uid);
  return null;
}
