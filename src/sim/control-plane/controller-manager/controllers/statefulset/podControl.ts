/**
 * Manages a StatefulSet pod's identity and claims (pkg/controller/statefulset,
 * stateful_pod_control.go and stateful_set_utils.go). Operations return an error message, or ''.
 */

import { isSameJson } from '../../../../base/kernel/json';
import { aggregateErrors } from '../../../../base/text/goFormat';
import { buildApiPath } from '../../../../kube/api/api';
import type {
  ControllerRevision,
  KubeObject,
  OwnerReference,
  Pod,
  StatefulSet,
} from '../../../../kube/api/types';
import type { ApiResult } from '../../../../kube/client/apiClient';
import { getCached, RESOURCES } from '../../../../kube/controller-runtime/caches';
import {
  callApi,
  type SyncContext,
  type SyncTask,
} from '../../../../kube/controller-runtime/controller';
import {
  buildUpdateRequest,
  newControllerRef,
} from '../../../../kube/controller-runtime/controllerRef';
import { REVISION_HASH_LABEL } from '../controllerRevisions';

type PodControlContext = Pick<SyncContext, 'caches' | 'recordEvent'>;
const CLAIM_CACHE = 'persistentvolumeclaims';
const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';

export function getParentNameAndOrdinal(name: string) {
  const [, parent = '', ordinal = -1] = /^(.*)-(\d+)$/.exec(name) ?? [];
  return { parent, ordinal: Number(ordinal) < 2 ** 31 ? Number(ordinal) : -1 };
}

export function getOrdinal({ metadata }: Pod): number {
  return getParentNameAndOrdinal(metadata.name).ordinal;
}

export function isInOrdinalRange({ spec }: StatefulSet, pod: Pod): boolean {
  const index = getOrdinal(pod) - (spec.ordinals?.start ?? 0);
  return index >= 0 && index < spec.replicas;
}

export function getStatefulClaimName(template: string, setName: string, ordinal: number): string {
  return `${template}-${setName}-${ordinal}`;
}

/** Builds a pod that has not been created yet. It has no phase. */
export function newStatefulSetPod(
  statefulSet: StatefulSet,
  revision: ControllerRevision,
  ordinal: number,
): Pod {
  const { metadata, spec } = (revision.data as StatefulSet).spec.template; // the revision's data is a StatefulSet patch
  const { namespace, name: parent } = statefulSet.metadata;
  const { serviceName: subdomain } = statefulSet.spec;
  const name = `${parent}-${ordinal}`;
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      name,
      generateName: `${parent}-`,
      namespace,
      labels: { ...metadata?.labels, [REVISION_HASH_LABEL]: revision.metadata.name },
      ownerReferences: [newControllerRef(statefulSet)],
    },
    spec: { ...spec, hostname: name, ...(subdomain && { subdomain }) },
    status: {},
  };
  return withStorage(statefulSet, withIdentity(pod as unknown as Pod)); // the server adds the rest
}

function withIdentity(pod: Pod): Pod {
  const { name, labels } = pod.metadata;
  if (labels?.[POD_NAME_LABEL] === name) return pod;
  const identityLabels = {
    [POD_NAME_LABEL]: name,
    'apps.kubernetes.io/pod-index': String(getOrdinal(pod)),
  };
  return { ...pod, metadata: { ...pod.metadata, labels: { ...labels, ...identityLabels } } };
}

function withStorage(statefulSet: StatefulSet, pod: Pod): Pod {
  const { volumes = [] } = pod.spec;
  const claimVolumes = (statefulSet.spec.volumeClaimTemplates ?? []).map(
    ({ metadata: { name } }) => ({
      name,
      persistentVolumeClaim: {
        claimName: getStatefulClaimName(name, statefulSet.metadata.name, getOrdinal(pod)),
      },
    }),
  );
  const storageMatches = claimVolumes.every(({ name, persistentVolumeClaim: { claimName } }) =>
    volumes.some(
      (volume) =>
        volume.name === name && Object(volume.persistentVolumeClaim).claimName === claimName,
    ),
  );
  const others = volumes.filter(({ name }) => !claimVolumes.some((volume) => volume.name === name));
  return storageMatches
    ? pod
    : { ...pod, spec: { ...pod.spec, volumes: [...claimVolumes, ...others] } };
}

function getPodClaims({ caches }: PodControlContext, { metadata, spec }: StatefulSet, pod: Pod) {
  return (spec.volumeClaimTemplates ?? []).map((template) => {
    const name = getStatefulClaimName(template.metadata.name, metadata.name, getOrdinal(pod));
    return {
      template,
      name,
      claim: getCached(caches, CLAIM_CACHE, `${metadata.namespace}/${name}`),
    };
  });
}

function recordPodEvent(
  ctx: PodControlContext,
  statefulSet: StatefulSet,
  verb: 'Create' | 'Update' | 'Delete',
  pod: Pod,
  error: string,
): string {
  const description = `${verb.toLowerCase()} Pod ${pod.metadata.name} in StatefulSet ${statefulSet.metadata.name}`;
  if (error === '')
    ctx.recordEvent(statefulSet, 'Normal', `Successful${verb}`, `${description} successful`);
  else
    ctx.recordEvent(
      statefulSet,
      'Warning',
      `Failed${verb}`,
      `${description} failed error: ${error}`,
    );
  return error;
}

export function* createClaims(
  ctx: PodControlContext,
  statefulSet: StatefulSet,
  pod: Pod,
): SyncTask<string> {
  const { namespace } = statefulSet.metadata;
  const errors: string[] = [];
  for (const { template, name, claim } of getPodClaims(ctx, statefulSet, pod)) {
    if (claim?.metadata.deletionTimestamp !== undefined)
      errors.push(`pvc ${name} is being deleted`);
    if (claim !== null) continue;
    const labels = { ...template.metadata.labels, ...statefulSet.spec.selector.matchLabels };
    const body = { ...template, metadata: { ...template.metadata, name, namespace, labels } };
    const { code, error } = yield* callApi({
      method: 'POST',
      path: buildApiPath(RESOURCES[CLAIM_CACHE], { namespace }),
      body,
    });
    const podDescription = `Pod ${pod.metadata.name} in StatefulSet ${statefulSet.metadata.name}`;
    if (error === '')
      ctx.recordEvent(
        statefulSet,
        'Normal',
        'SuccessfulCreate',
        `create Claim ${name} ${podDescription} success`,
      );
    else errors.push(`failed to create PVC ${name}: ${error}`);
    if (error !== '' && code !== 409)
      ctx.recordEvent(
        statefulSet,
        'Warning',
        'FailedCreate',
        `create Claim ${name} for ${podDescription} failed error: ${error}`,
      );
  }
  return aggregateErrors(errors);
}

/** No expectations are needed, because the server rejects a second pod with the same name. */
export function* createStatefulPod(
  ctx: PodControlContext,
  statefulSet: StatefulSet,
  pod: Pod,
): SyncTask<string> {
  const claimError = yield* createClaims(ctx, statefulSet, pod);
  if (claimError !== '') return recordPodEvent(ctx, statefulSet, 'Create', pod, claimError);
  const path = buildApiPath(RESOURCES.pods, { namespace: statefulSet.metadata.namespace });
  const { code, error } = yield* callApi({ method: 'POST', path, body: pod });
  if (code === 409) return error;
  const ownerError = yield* updateClaimOwners(ctx, statefulSet, pod);
  return recordPodEvent(
    ctx,
    statefulSet,
    ownerError === '' ? 'Create' : 'Update',
    pod,
    ownerError || error,
  );
}

export function* deleteStatefulPod(
  ctx: PodControlContext,
  statefulSet: StatefulSet,
  pod: Pod,
): SyncTask<ApiResult> {
  const response = yield* callApi({
    method: 'DELETE',
    path: buildApiPath(RESOURCES.pods, pod.metadata),
  });
  recordPodEvent(ctx, statefulSet, 'Delete', pod, response.error);
  return response;
}

/**
 * Restores the pod's identity labels and its claims' owners. The server rejects a change of volumes
 * every time.
 */
export function* updateStatefulPod(
  ctx: PodControlContext,
  statefulSet: StatefulSet,
  pod: Pod,
): SyncTask<string> {
  const updated = withStorage(statefulSet, withIdentity(pod));
  if (updated === pod && getClaimsWithFixedOwners(ctx, statefulSet, pod).length === 0) return '';
  const error =
    (updated.spec === pod.spec ? '' : yield* createClaims(ctx, statefulSet, pod)) ||
    (yield* updateClaimOwners(ctx, statefulSet, pod)) ||
    (yield* callApi(buildUpdateRequest('pods', updated))).error;
  return recordPodEvent(ctx, statefulSet, 'Update', pod, error);
}

function refersTo(reference: OwnerReference, { kind, metadata }: KubeObject): boolean {
  return reference.kind === kind && reference.name === metadata.name;
}

function hasStaleOwnerRef(claim: KubeObject | null, owner: KubeObject): boolean {
  return (claim?.metadata.ownerReferences ?? []).some(
    (reference) => refersTo(reference, owner) && reference.uid !== owner.metadata.uid,
  );
}

/** Whether a claim is about to be deleted along with the previous pod of this ordinal. */
export function hasStaleClaim(ctx: PodControlContext, statefulSet: StatefulSet, pod: Pod): boolean {
  return (
    statefulSet.spec.persistentVolumeClaimRetentionPolicy.whenScaled === 'Delete' &&
    getPodClaims(ctx, statefulSet, pod).some(({ claim }) => hasStaleOwnerRef(claim, pod))
  );
}

/**
 * Returns the claims whose owner references need correcting, already corrected. The controller
 * never deletes claims; it sets the owner and leaves that to the garbage collector.
 */
function getClaimsWithFixedOwners(
  ctx: PodControlContext,
  statefulSet: StatefulSet,
  pod: Pod,
): KubeObject[] {
  const { whenScaled, whenDeleted } = statefulSet.spec.persistentVolumeClaimRetentionPolicy;
  const owner =
    whenScaled === 'Delete' && !isInOrdinalRange(statefulSet, pod)
      ? pod
      : whenDeleted === 'Delete'
        ? statefulSet
        : null;
  return getPodClaims(ctx, statefulSet, pod).flatMap(({ claim }) => {
    if (claim === null || hasStaleOwnerRef(claim, statefulSet) || hasStaleOwnerRef(claim, pod))
      return [];
    const { ownerReferences: references = [] } = claim.metadata;
    const others = references.filter(
      (reference) => !refersTo(reference, statefulSet) && !refersTo(reference, pod),
    );
    const desiredRefs =
      owner === null || others.some((reference) => reference.controller)
        ? []
        : [newControllerRef(owner)];
    if (
      isSameJson(
        references.filter((reference) => !others.includes(reference)),
        desiredRefs,
      )
    )
      return [];
    return {
      ...claim,
      metadata: { ...claim.metadata, ownerReferences: [...others, ...desiredRefs] },
    };
  });
}

export function* updateClaimOwners(
  ctx: PodControlContext,
  statefulSet: StatefulSet,
  pod: Pod,
): SyncTask<string> {
  for (const claim of getClaimsWithFixedOwners(ctx, statefulSet, pod)) {
    const { error } = yield* callApi(buildUpdateRequest(CLAIM_CACHE, claim));
    if (error !== '')
      return `could not update claim ${claim.metadata.name} for delete policy ownerRefs: ${error}`;
  }
  return '';
}
