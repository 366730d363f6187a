/** Takes out of one exported object what its cluster wrote into it. */

import { asFields, type Fields, omitKeys } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { getField, toList } from './workloads';

/** Only an API server writes these. `kubectl create --dry-run` writes a null timestamp. */
const SERVER_METADATA = [
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'managedFields',
  'selfLink',
];
const WRITTEN_ANNOTATION = new RegExp(
  `^(?:${[
    'kubectl.kubernetes.io/(?:last-applied-configuration|restartedAt)$',
    'kubernetes.io/(?:limit-ranger|psp)$',
    'deployment.kubernetes.io/',
    'deprecated.daemonset.template.generation$',
    'batch.kubernetes.io/',
    'autoscaling.alpha.kubernetes.io/(?:conditions|current-metrics)$',
    'endpoints.kubernetes.io/',
    'pv.kubernetes.io/',
    'volume.(?:beta.)?kubernetes.io/(?:storage-provisioner|storage-resizer|selected-node)$',
    'cni.projectcalico.org/(?:containerID|podIPs?)$',
    'k8s.v1.cni.cncf.io/network-status$',
    'cloud.google.com/neg-status$',
    'objectset.rio.cattle.io/',
  ].join('|')})`,
);
/** What controllers and admission add to the labels of a pod or its template. */
const WRITTEN_POD_LABEL =
  /^(?:pod-template-(?:hash|generation)|controller-revision-hash|statefulset\.kubernetes\.io\/pod-name|apps\.kubernetes\.io\/pod-index|topology\.kubernetes\.io\/(?:zone|region))$/;
const JOB_LABEL = /^(?:batch\.kubernetes\.io\/)?(?:controller-uid|job-name|job-completion-index)$/;
const TOKEN_VOLUME = /^kube-api-access-\w{5}$|-token-\w{5}$/;
const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const DEFAULT_TOLERATION_SECONDS = 300;

/** Whether an object was read from a cluster, and not written by its author. */
export function isExported(manifest: Manifest): boolean {
  return (
    SERVER_METADATA.some((field) => getField(manifest, 'metadata', field)) ||
    // People who trim an export by hand often overlook the second copy of a Service's address.
    (manifest.kind === 'Service' && toList(getField(manifest, 'spec', 'clusterIPs')).length > 0)
  );
}

/** `hasVolume` says whether the app keeps the PersistentVolume of this name. */
export function removeClusterFields(
  manifest: Manifest,
  hasVolume: (name: unknown) => boolean,
): Manifest {
  const { kind } = manifest;
  const metadata = cleanMetadata(manifest.metadata, (key) =>
    kind === 'Namespace'
      ? key === 'kubernetes.io/metadata.name'
      : (kind === 'Job' || kind === 'Pod') && JOB_LABEL.test(key),
  );
  const rest = omitKeys(manifest, [
    'status',
    'spec',
    ...(kind === 'ServiceAccount' ? ['secrets'] : []),
  ]);
  const hasSpec = manifest.spec !== undefined && kind !== 'Namespace';
  return { ...rest, metadata, ...(hasSpec && { spec: cleanSpec(manifest, hasVolume) }) };
}

function cleanSpec(manifest: Manifest, hasVolume: (name: unknown) => boolean): unknown {
  const spec = asFields(manifest.spec);
  const wasBoundByController =
    getField(manifest, 'metadata', 'annotations', 'pv.kubernetes.io/bound-by-controller') !==
    undefined;
  switch (manifest.kind) {
    case 'Service': {
      const rest = omitKeys(spec, [
        'clusterIPs',
        'ipFamilies',
        'ipFamilyPolicy',
        'healthCheckNodePort',
      ]);
      return spec.clusterIP === 'None' ? rest : omitKeys(rest, ['clusterIP']);
    }
    case 'Pod':
      return cleanPodSpec(spec);
    case 'Job':
      if (spec.manualSelector) return spec;
      return {
        ...omitKeys(spec, ['selector']),
        template: {
          ...asFields(spec.template),
          metadata: cleanMetadata(getField(spec, 'template', 'metadata'), (key) =>
            JOB_LABEL.test(key),
          ),
        },
      };
    case 'StatefulSet':
      return withList(spec, 'volumeClaimTemplates', (claims) =>
        claims.map((claim) => omitKeys(claim, ['status'])),
      );
    case 'PersistentVolumeClaim':
      if (hasVolume(spec.volumeName))
        return wasBoundByController ? omitKeys(spec, ['volumeName']) : spec;
      // The empty class asks for an existing volume, and that has stayed in the other cluster.
      return omitKeys(spec, [
        'volumeName',
        ...(spec.storageClassName === '' ? ['storageClassName'] : []),
      ]);
    case 'PersistentVolume':
      return wasBoundByController || spec.claimRef === undefined
        ? omitKeys(spec, ['claimRef'])
        : { ...spec, claimRef: omitKeys(spec.claimRef, ['uid', 'resourceVersion']) };
    default:
      return manifest.spec;
  }
}

function cleanMetadata(metadata: unknown, isWrittenLabel: (key: string) => boolean): Fields {
  const { name, namespace, labels, annotations } = asFields(metadata);
  return {
    ...(name !== undefined && { name }),
    ...(namespace !== undefined && { namespace }),
    ...keepEntries('labels', labels, isWrittenLabel),
    ...keepEntries('annotations', annotations, (key) => WRITTEN_ANNOTATION.test(key)),
  };
}

/** Returns the labels and annotations that the template of an owned pod had. */
export function getTemplateMetadata(metadata: unknown): Fields {
  const isWritten = (key: string) => WRITTEN_POD_LABEL.test(key) || JOB_LABEL.test(key);
  return omitKeys(cleanMetadata(metadata, isWritten), ['name', 'namespace']);
}

/** Removes what the scheduler and the admission plugins have added to a pod. */
export function cleanPodSpec(spec: Fields): Fields {
  const isTokenMount = (mount: unknown) =>
    getField(mount, 'mountPath') === TOKEN_PATH &&
    TOKEN_VOLUME.test(String(getField(mount, 'name')));
  const tokenVolumes = toList(spec.containers)
    .flatMap((container) => toList(getField(container, 'volumeMounts')))
    .filter(isTokenMount)
    .map((mount) => getField(mount, 'name'));
  const cleanContainers = (containers: readonly unknown[]) =>
    containers.map((container) =>
      withList(container, 'volumeMounts', (mounts) => mounts.filter((it) => !isTokenMount(it))),
    );
  let pod = omitKeys(spec, [
    'nodeName',
    'priority',
    'preemptionPolicy',
    'overhead',
    'ephemeralContainers',
  ]);
  pod = withList(pod, 'containers', cleanContainers);
  pod = withList(pod, 'initContainers', cleanContainers);
  pod = withList(pod, 'volumes', (volumes) =>
    volumes.filter((volume) => !tokenVolumes.includes(getField(volume, 'name'))),
  );
  return withList(pod, 'tolerations', (all) => all.filter((it) => !isDefaultToleration(it)));
}

function isDefaultToleration(toleration: unknown): boolean {
  const { key, tolerationSeconds } = asFields(toleration);
  return (
    /^node\.kubernetes\.io\/(?:not-ready|unreachable)$/.test(String(key)) &&
    tolerationSeconds === DEFAULT_TOLERATION_SECONDS
  );
}

/** Changes a list, and removes it if nothing is left in it. */
export function withList(
  parent: unknown,
  field: string,
  change: (items: readonly unknown[]) => readonly unknown[],
): Fields {
  const items = change(toList(getField(parent, field)));
  return items.length > 0 ? { ...asFields(parent), [field]: items } : omitKeys(parent, [field]);
}

function keepEntries(field: string, map: unknown, isWritten: (key: string) => boolean): Fields {
  const kept = Object.entries(asFields(map)).filter(([key]) => !isWritten(key));
  return kept.length > 0 ? { [field]: Object.fromEntries(kept) } : {};
}
