/** Puts the errors of an object's metadata and of its kind in the real server's order. */

import type { KubeObject, Labels } from '../../kube/types';
import { type FieldErrors, NO_ERRORS } from './fieldErrors';
import type { Kind } from './kind';
import { checkPathSegment, type NameRule } from './metadataRules';
import {
  hasSameValidatedFields,
  validateKubeFinalizers,
  validateMetadataUpdate,
  validateNewMetadata,
} from './objectMetaRules';

/**
 * The passes of each kind's ValidateUpdate, which follow the server's generic check of the metadata.
 * Many kinds validate an update as a new object too, so one mistake can give several equal causes.
 * - `c`, `u`: the metadata, as on create and as on update;
 * - `s`, `v`: the rest, as on create and as on update.
 */
const UPDATE_PASSES: Labels = Object.fromEntries(
  Object.entries({
    ucv: 'Pod ConfigMap Secret ServiceAccount Endpoints Ingress IngressClass',
    cuv: 'StorageClass CSIStorageCapacity IPAddress DeviceClass ResourceClaim ResourceClaimTemplate RuntimeClass APIService CertificateSigningRequest',
    csuv: 'ReplicationController ControllerRevision Job Namespace Node NetworkPolicy',
    csucv: 'PersistentVolumeClaim VolumeAttributesClass',
    cscv: 'PersistentVolume CSINode VolumeAttachment',
    cscuv: 'Role ClusterRole RoleBinding ClusterRoleBinding',
    cv: 'EndpointSlice LimitRange FlowSchema PriorityLevelConfiguration MutatingWebhookConfiguration ValidatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding',
    v: 'Event PodDisruptionBudget',
  }).flatMap(([passes, types]) => types.split(' ').map((type) => [type, passes])),
);

/** These API groups have only apimachinery's rules for metadata, which allow any finalizer. */
const GENERIC_METADATA_PATTERN =
  /^(apiextensions|apiregistration|admissionregistration|coordination|node|policy)\b/;

/** `validate` checks everything but the metadata. Its argument is null on create. */
export function validateObject(
  kind: Kind,
  {
    object,
    before,
    subresource,
    nameRule,
  }: {
    readonly object: KubeObject;
    readonly before: KubeObject | null;
    readonly subresource: string;
    readonly nameRule: NameRule;
  },
  validate: (before: KubeObject | null) => FieldErrors,
): FieldErrors {
  const { metadata } = object;
  const errors = validate(before);
  const old = before?.metadata;
  if (errors.length === 0 && old !== undefined && hasSameValidatedFields(metadata, old))
    return NO_ERRORS;
  const finalizerErrors =
    !metadata.finalizers ||
    kind.custom ||
    kind.type === 'Event' ||
    GENERIC_METADATA_PATTERN.test(kind.apiVersion)
      ? NO_ERRORS
      : validateKubeFinalizers(metadata);
  const validateAsNew = () => [...validateNewMetadata(metadata, nameRule), ...finalizerErrors];
  if (old === undefined) return [...validateAsNew(), ...errors];
  const updateErrors = validateMetadataUpdate(metadata, old);
  const genericErrors = [...validateNewMetadata(metadata, checkPathSegment), ...updateErrors];
  const isValid = errors.length === 0 && genericErrors.length === 0;
  const passes: Readonly<Record<string, () => FieldErrors>> = {
    c: validateAsNew,
    u: () => [...updateErrors, ...finalizerErrors],
    s: () => (isValid ? NO_ERRORS : validate(null)),
    v: () => errors,
  };
  const order =
    ((subresource === '' || subresource === 'scale') && UPDATE_PASSES[kind.type]) || 'uv';
  return [...genericErrors, ...[...order].flatMap((pass) => passes[pass]?.() ?? NO_ERRORS)];
}
