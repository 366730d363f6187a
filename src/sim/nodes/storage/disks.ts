/**
 * Helpers shared by the CSI sidecars and the in-tree plugin: choosing a volume's topology,
 * recording it, and calling the cloud.
 */

import { randomUint32 } from '../../base/kernel/random';
import { callCloud } from '../../control-plane/cloud-controller-manager/provider';
import { buildApiPath } from '../../kube/api/api';
import {
  type PersistentVolumeClaim as Claim,
  getRequestedBytes,
  PROVISIONED_BY_ANNOTATION,
  SELECTED_NODE_ANNOTATION,
  type StorageClass,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../kube/api/storage';
import type { KubeObject } from '../../kube/api/types';
import type { RequestOptions } from '../../kube/client/apiClient';
import { getCached, listCached, RESOURCES } from '../../kube/controller-runtime/caches';
import { callApi, type SyncTask, unwrapResponse } from '../../kube/controller-runtime/controller';
import {
  buildUpdateRequest,
  STRATEGIC_PATCH_HEADERS,
} from '../../kube/controller-runtime/controllerRef';
import type { Caches, ExternalResponse } from '../../kube/controller-runtime/types';

export const ATTACHMENTS_INFORMER = 'storage/volumeattachments';
export const CSI_DRIVERS_INFORMER = 'storage/csidrivers';
/** These are not among the shared informers, which every cluster runs. */
export const STORAGE_INFORMERS = {
  [ATTACHMENTS_INFORMER]: {
    apiVersion: 'storage.k8s.io/v1',
    resource: 'volumeattachments',
    query: '',
  },
  [CSI_DRIVERS_INFORMER]: { apiVersion: 'storage.k8s.io/v1', resource: 'csidrivers', query: '' },
};
export const ATTACHMENT_INFORMERS = {
  [ATTACHMENTS_INFORMER]: STORAGE_INFORMERS[ATTACHMENTS_INFORMER],
};

/** The --retry-interval-start and --retry-interval-max of both sidecars. */
export const SIDECAR_RETRY_OPTIONS = {
  retries: Number.POSITIVE_INFINITY,
  limiter: { type: 'itemExponential', base: 1_000_000, max: 300_000_000 },
} as const;

export function getAttachment({ informers }: Caches, name: string) {
  return informers.get(ATTACHMENTS_INFORMER)?.objects.get(name) as VolumeAttachment | undefined;
}

export function listVolumeAttachments(
  { informers }: Caches,
  { metadata }: Volume,
): VolumeAttachment[] {
  const attachments = [
    ...(informers.get(ATTACHMENTS_INFORMER)?.objects.values() ?? []),
  ] as VolumeAttachment[];
  return attachments.filter(({ spec }) => spec.source.persistentVolumeName === metadata.name);
}

export function hasFinalizer({ metadata }: KubeObject, finalizer: string): boolean {
  return metadata.finalizers?.includes(finalizer) ?? false;
}

export function getStorageObjectPath({ kind, metadata }: Volume | VolumeAttachment): string {
  return buildApiPath(
    kind === 'PersistentVolume'
      ? RESOURCES.persistentvolumes
      : STORAGE_INFORMERS[ATTACHMENTS_INFORMER],
    metadata,
  );
}

/**
 * Names are reused, so the UID keeps the patch from applying to a later object of the same name.
 */
export function createMetadataPatch(
  object: Volume | VolumeAttachment,
  metadata: object,
): RequestOptions {
  const body = { metadata: { uid: object.metadata.uid, ...metadata } };
  return {
    method: 'PATCH',
    path: getStorageObjectPath(object),
    headers: STRATEGIC_PATCH_HEADERS,
    body,
  };
}

export function* removeFinalizer(object: Volume | VolumeAttachment, finalizer: string): SyncTask {
  if (!hasFinalizer(object, finalizer)) return;
  const response = yield* callApi(
    createMetadataPatch(object, { '$deleteFromPrimitiveList/finalizers': [finalizer] }),
  );
  if (response.code !== 404) yield* unwrapResponse(response);
}

const GRPC_CODES: Readonly<Record<number, string>> = {
  0: 'DeadlineExceeded',
  400: 'InvalidArgument',
  403: 'PermissionDenied',
  404: 'NotFound',
  409: 'FailedPrecondition',
  429: 'ResourceExhausted',
  503: 'Unavailable',
};

/** Formats an error as a sidecar receives it from its driver; '' = success. */
export function formatRpcError({ code, error }: Pick<ExternalResponse, 'code' | 'error'>): string {
  return error && `rpc error: code = ${GRPC_CODES[code] ?? 'Internal'} desc = ${error}`;
}

const CSI_CALLS = {
  attach: 'ControllerPublishVolume',
  detach: 'ControllerUnpublishVolume',
  delete: 'DeleteVolume',
} as const;

/** Returns the error, or '' on success. */
export function* runDiskOperation(
  operation: keyof typeof CSI_CALLS,
  { spec }: Volume,
  machine = '',
): SyncTask<string> {
  const name = spec.csi?.volumeHandle ?? spec.gcePersistentDisk?.pdName;
  // Local folders are not modeled, so there is nothing to do.
  if (name === undefined) return '';
  const reply = yield* callCloud(CSI_CALLS[operation], { name, machine });
  return spec.csi ? formatRpcError(reply) : reply.error;
}

/** The name derives from the claim, so a retry finds the disk of the first attempt. */
export function getProvisionedVolumeName({ metadata }: Claim): string {
  return `pvc-${metadata.uid}`;
}

export function getSelectedNode({ metadata }: Claim): string {
  return metadata.annotations?.[SELECTED_NODE_ANNOTATION] ?? '';
}

/** Tells the scheduler to choose a node again (rescheduleProvisioning). */
export function createUnselectNodeRequest(claim: Claim): RequestOptions {
  const { [SELECTED_NODE_ANNOTATION]: _node, ...annotations } = claim.metadata.annotations ?? {};
  return buildUpdateRequest('persistentvolumeclaims', {
    ...claim,
    metadata: { ...claim.metadata, annotations },
  });
}

/**
 * Returns the value of the topology label `key` for a new volume, which is that of the scheduler's
 * selected node. Without one, pods are ignored and a StatefulSet's claims rotate through the zones
 * by ordinal (ChooseZonesForVolume). undefined = no value is possible.
 */
export function chooseTopologyValue(
  caches: Caches,
  claim: Claim,
  { allowedTopologies = [] }: StorageClass,
  key: string,
): string | undefined {
  const selected = getSelectedNode(claim);
  if (selected !== '') return getCached(caches, 'nodes', selected)?.metadata.labels?.[key];
  const allowedValues = allowedTopologies
    .flatMap(({ matchLabelExpressions = [] }) => matchLabelExpressions)
    .flatMap((expression) => (expression.key === key ? expression.values : []));
  const nodeValues = listCached(caches, 'nodes').flatMap(
    ({ metadata }) => metadata.labels?.[key] ?? [],
  );
  const values = [...new Set(allowedTopologies.length > 0 ? allowedValues : nodeValues)].sort();
  const { name } = claim.metadata;
  const [, stem = name, ordinal = '0'] = /([^-]*)-(\d{1,9})$/.exec(name) ?? [];
  return values[(randomUint32(0, stem, 0) + Number(ordinal)) % values.length];
}

export const BYTES_PER_GIB = 2 ** 30;

/** Disks come in whole gibibytes and attach to one machine at a time. */
export function* createDisk(name: string, claim: Claim, zone: string) {
  const sharedMode = claim.spec.accessModes?.find((mode) => mode.endsWith('Many'));
  if (sharedMode)
    return { code: 400, error: `access mode ${sharedMode} is not supported`, zone, size: '' };
  const size = Math.ceil(getRequestedBytes(claim) / BYTES_PER_GIB);
  const { code, error, body } = yield* callCloud('CreateVolume', {
    name,
    zone,
    bytes: size * BYTES_PER_GIB,
  });
  return { code, error, zone: error === '' ? body.zone : zone, size: `${size}Gi` };
}

export interface ProvisionedDisk {
  readonly source: object;
  readonly size: string;
  /** The label of the nodes that can access the disk. Absent if all can. */
  readonly topology?: readonly [key: string, value: string];
}

/**
 * The volume references its claim from the start, so no other claim can take it. Returns the error,
 * or '' if the volume exists.
 */
export function* createPersistentVolume(
  claim: Claim,
  storageClass: StorageClass,
  { source, size, topology }: ProvisionedDisk,
  extraMetadata: Partial<KubeObject['metadata']>,
): SyncTask<string> {
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  const matchExpressions = topology && [
    { key: topology[0], operator: 'In', values: [topology[1]] },
  ];
  const body = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: getProvisionedVolumeName(claim),
      ...extraMetadata,
      annotations: {
        ...extraMetadata.annotations,
        [PROVISIONED_BY_ANNOTATION]: storageClass.provisioner,
      },
    },
    spec: {
      capacity: { storage: size },
      ...source,
      accessModes: claim.spec.accessModes,
      claimRef: { kind: claim.kind, namespace, name, uid, apiVersion: 'v1', resourceVersion },
      persistentVolumeReclaimPolicy: storageClass.reclaimPolicy,
      storageClassName: storageClass.metadata.name,
      volumeMode: claim.spec.volumeMode,
      ...(matchExpressions && {
        nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
      }),
    },
  };
  const { code, error } = yield* callApi({
    method: 'POST',
    path: buildApiPath(RESOURCES.persistentvolumes),
    body,
  });
  return code === 409 ? '' : error;
}
