import { draw } from '../../../kernel/draw';
import { pathOf } from '../../../kube/api';
import type { Ask } from '../../../kube/client/apiClient';
import {
  type PersistentVolumeClaim as Claim,
  PROVISIONED_BY,
  SELECTED_NODE,
  type StorageClass,
  sizeAskedBy,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../../kube/storage';
import type { KubeObject } from '../../../kube/types';
import { askCloud } from '../../cloud/sim/provider';
import { allKnown, known, RESOURCES } from '../../controllers/sim/machinery/caches';
import { STRATEGIC, updating } from '../../controllers/sim/machinery/owning';
import { ask, must, type Sync } from '../../controllers/sim/machinery/syncing';
import type { Caches, Reply } from '../../controllers/types';

/** What is the same whoever does it: where a volume is to lie, how it is written down, what the cloud is asked. */

export const ATTACHMENTS = 'storage/volumeattachments';
export const DRIVERS = 'storage/csidrivers';
/** Not among the shared caches, which every cluster fills. */
export const STORAGE_CACHES = {
  [ATTACHMENTS]: { apiVersion: 'storage.k8s.io/v1', resource: 'volumeattachments', query: '' },
  [DRIVERS]: { apiVersion: 'storage.k8s.io/v1', resource: 'csidrivers', query: '' },
};
export const ONLY_ATTACHMENTS = { [ATTACHMENTS]: STORAGE_CACHES[ATTACHMENTS] };

/** --retry-interval-start and --retry-interval-max of both sidecars. */
export const RETRYING = {
  retries: Number.POSITIVE_INFINITY,
  limiter: { type: 'itemExponential', base: 1_000_000, max: 300_000_000 },
} as const;

export function attachmentAt({ informers }: Caches, name: string) {
  return informers[ATTACHMENTS]?.objects.get(name) as VolumeAttachment | undefined;
}

export function attachmentsOf({ informers }: Caches, { metadata }: Volume): VolumeAttachment[] {
  const all = [...(informers[ATTACHMENTS]?.objects.values() ?? [])] as VolumeAttachment[];
  return all.filter(({ spec }) => spec.source.persistentVolumeName === metadata.name);
}

export function isHeld({ metadata }: KubeObject, finalizer: string): boolean {
  return metadata.finalizers?.includes(finalizer) ?? false;
}

export function pathTo({ kind, metadata }: Volume | VolumeAttachment): string {
  return pathOf(
    kind === 'PersistentVolume' ? RESOURCES.persistentvolumes : STORAGE_CACHES[ATTACHMENTS],
    metadata,
  );
}

/** Names come again: the uid keeps a patch from the next object of that name. */
export function amending(object: Volume | VolumeAttachment, metadata: object): Ask {
  const body = { metadata: { uid: object.metadata.uid, ...metadata } };
  return { method: 'PATCH', path: pathTo(object), headers: STRATEGIC, body };
}

export function* letGo(object: Volume | VolumeAttachment, finalizer: string): Sync {
  if (!isHeld(object, finalizer)) return;
  const answer = yield* ask(
    amending(object, { '$deleteFromPrimitiveList/finalizers': [finalizer] }),
  );
  if (answer.code !== 404) yield* must(answer);
}

const GRPC: Readonly<Record<number, string>> = {
  0: 'DeadlineExceeded',
  400: 'InvalidArgument',
  403: 'PermissionDenied',
  404: 'NotFound',
  409: 'FailedPrecondition',
  429: 'ResourceExhausted',
  503: 'Unavailable',
};

/** As a sidecar hears it from its driver; '' = it went well. */
export function rpcError({ code, error }: Pick<Reply, 'code' | 'error'>): string {
  return error && `rpc error: code = ${GRPC[code] ?? 'Internal'} desc = ${error}`;
}

const CALLS = {
  attach: 'ControllerPublishVolume',
  detach: 'ControllerUnpublishVolume',
  delete: 'DeleteVolume',
} as const;

/** Gives the error; '' = it is done. */
export function* handleDisk(
  deed: keyof typeof CALLS,
  { spec }: Volume,
  machine = '',
): Sync<string> {
  const name = spec.csi?.volumeHandle ?? spec.gcePersistentDisk?.pdName;
  // A folder is nothing that the model keeps.
  if (name === undefined) return '';
  const reply = yield* askCloud(CALLS[deed], { name, machine });
  return spec.csi ? rpcError(reply) : reply.error;
}

/** It follows from the claim, so a second try finds the disk of the first. */
export function volumeNameOf({ metadata }: Claim): string {
  return `pvc-${metadata.uid}`;
}

export function selectedNodeOf({ metadata }: Claim): string {
  return metadata.annotations?.[SELECTED_NODE] ?? '';
}

/** Tells the scheduler to choose again (rescheduleProvisioning). */
export function unselecting(claim: Claim): Ask {
  const { [SELECTED_NODE]: _node, ...annotations } = claim.metadata.annotations ?? {};
  return updating('persistentvolumeclaims', {
    ...claim,
    metadata: { ...claim.metadata, annotations },
  });
}

/**
 * The value of the label `key` where a volume is to lie: that of the scheduler's node. Without one no pod is asked,
 * and the claims of a StatefulSet go round the zones by their numbers (ChooseZonesForVolume). undefined = nowhere.
 */
export function siteFor(
  caches: Caches,
  claim: Claim,
  { allowedTopologies = [] }: StorageClass,
  key: string,
): string | undefined {
  const selected = selectedNodeOf(claim);
  if (selected !== '') return known(caches, 'nodes', selected)?.metadata.labels?.[key];
  const allowed = allowedTopologies
    .flatMap(({ matchLabelExpressions = [] }) => matchLabelExpressions)
    .flatMap((one) => (one.key === key ? one.values : []));
  const present = allKnown(caches, 'nodes').flatMap(({ metadata }) => metadata.labels?.[key] ?? []);
  const sites = [...new Set(allowedTopologies.length > 0 ? allowed : present)].sort();
  const { name } = claim.metadata;
  const [, stem = name, ordinal = '0'] = /([^-]*)-(\d{1,9})$/.exec(name) ?? [];
  return sites[(draw(0, stem, 0) + Number(ordinal)) % sites.length];
}

const GI = 2 ** 30;

/** Disks come in whole gibibytes, and are on one machine at a time. */
export function* createDisk(name: string, claim: Claim, zone: string) {
  const shared = claim.spec.accessModes?.find((mode) => mode.endsWith('Many'));
  if (shared) return { code: 400, error: `access mode ${shared} is not supported`, zone, size: '' };
  const size = Math.ceil(sizeAskedBy(claim) / GI);
  const { code, error, body } = yield* askCloud('CreateVolume', { name, zone, bytes: size * GI });
  return { code, error, zone: error === '' ? body.zone : zone, size: `${size}Gi` };
}

export interface Made {
  readonly source: object;
  readonly size: string;
  /** The label of the nodes that reach it. */
  readonly site: readonly [key: string, value: string];
}

/** The volume names its claim from birth, so no other can take it. Gives the error; '' = it is there. */
export function* record(
  claim: Claim,
  of: StorageClass,
  { source, size, site: [key, value] }: Made,
  more: Partial<KubeObject['metadata']>,
): Sync<string> {
  const { namespace, name, uid, resourceVersion } = claim.metadata;
  const matchExpressions = [{ key, operator: 'In', values: [value] }];
  const body = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: {
      name: volumeNameOf(claim),
      ...more,
      annotations: { ...more.annotations, [PROVISIONED_BY]: of.provisioner },
    },
    spec: {
      capacity: { storage: size },
      ...source,
      accessModes: claim.spec.accessModes,
      claimRef: { kind: claim.kind, namespace, name, uid, apiVersion: 'v1', resourceVersion },
      persistentVolumeReclaimPolicy: of.reclaimPolicy,
      storageClassName: of.metadata.name,
      volumeMode: claim.spec.volumeMode,
      nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
    },
  };
  const { code, error } = yield* ask({
    method: 'POST',
    path: pathOf(RESOURCES.persistentvolumes),
    body,
  });
  return code === 409 ? '' : error;
}
