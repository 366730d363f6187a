/** Puts the errors of an object's metadata and of its kind in the real server's order. */

import { isSameJson } from '../../../base/kernel/json';
import type { BatchJob } from '../../../kube/api/jobs';
import { checkPathSegment, type NameRule } from '../../../kube/api/nameRules';
import type { KubeEvent, KubeObject, Labels, ObjectMeta } from '../../../kube/api/types';
import { validateEvent } from './eventRules';
import { type FieldErrors, NO_ERRORS } from './fieldErrors';
import { withoutLateLabels } from './jobRules';
import type { Kind } from './kind';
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
 * - `s`, `v`: the rest, as on create and as on update;
 * - `r`, `d`: the two parts of `v`: the errors of the new object, and those of the change.
 */
const UPDATE_PASSES: Labels = Object.fromEntries(
  Object.entries({
    ucv: 'Pod ServiceAccount Endpoints Ingress ControllerRevision',
    udcr: 'ConfigMap Secret IngressClass',
    crud: 'StorageClass CSIStorageCapacity IPAddress Node RuntimeClass APIService CertificateSigningRequest',
    csuv: 'ReplicationController Job Namespace NetworkPolicy DeviceClass ResourceResourceClaim ResourceClaimTemplate',
    csucv: 'PersistentVolumeClaim VolumeAttributesClass',
    cscv: 'PersistentVolume CSINode',
    crcv: 'VolumeAttachment',
    crcrud: 'Role ClusterRole RoleBinding ClusterRoleBinding',
    cv: 'EndpointSlice LimitRange FlowSchema PriorityLevelConfiguration MutatingWebhookConfiguration ValidatingWebhookConfiguration ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding',
    v: 'Event PodDisruptionBudget',
  }).flatMap(([passes, types]) => types.split(' ').map((type) => [type, passes])),
);

/** These API groups have only apimachinery's rules for metadata, which allow any finalizer. */
const GENERIC_METADATA_PATTERN =
  /^(apiextensions|apiregistration|admissionregistration|coordination|node|policy)\b/;

/** Some kinds check no metadata, and an Event checks it after its older rules. */
function joinErrors(
  { type }: Kind,
  object: KubeObject,
  metadataErrors: FieldErrors,
  errors: FieldErrors,
): FieldErrors {
  if (metadataErrors.length === 0 || type === 'Event' || type === 'PodDisruptionBudget')
    return errors;
  const position = type === 'EventsEvent' ? validateEvent(object as KubeEvent).length : 0;
  return errors.toSpliced(position, 0, ...metadataErrors);
}

function getSentMetadata({ type }: Kind, object: KubeObject): ObjectMeta {
  return type === 'Job' ? withoutLateLabels(object as BatchJob) : object.metadata;
}

/** `validate` checks everything but the metadata. `before` is null on create. */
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
  validate: (object: KubeObject, before: KubeObject | null) => FieldErrors,
): FieldErrors {
  const { metadata } = object;
  const errors = validate(object, before);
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
  const validateAsNew = () => [
    ...validateNewMetadata(getSentMetadata(kind, object), nameRule),
    ...finalizerErrors,
  ];
  if (old === undefined) {
    const own = joinErrors(kind, object, validateAsNew(), errors);
    // The generic check runs only if the kind's own has passed (registry/rest/create.go).
    return own.length > 0 ? own : validateNewMetadata(metadata, checkPathSegment);
  }
  const updateErrors = validateMetadataUpdate(metadata, old);
  const genericErrors = [...validateNewMetadata(metadata, checkPathSegment), ...updateErrors];
  const isValid = errors.length === 0 && genericErrors.length === 0;
  const passes: Readonly<Record<string, () => FieldErrors>> = {
    c: validateAsNew,
    u: () => [...updateErrors, ...finalizerErrors],
    s: () => (isValid ? NO_ERRORS : validate(object, null)),
    r: () => (errors.length === 0 ? NO_ERRORS : validate(object, object)),
    d: () => {
      const rest = [...errors];
      for (const own of passes.r?.() ?? NO_ERRORS) {
        const index = rest.findIndex((cause) => isSameJson(cause, own));
        if (index >= 0) rest.splice(index, 1);
      }
      return rest;
    },
    v: () => errors,
  };
  if (kind.type === 'EventsEvent')
    return [...genericErrors, ...joinErrors(kind, object, passes.u?.() ?? NO_ERRORS, errors)];
  const order =
    ((subresource === '' || subresource === 'scale') && UPDATE_PASSES[kind.type]) || 'uv';
  return [...genericErrors, ...[...order].flatMap((pass) => passes[pass]?.() ?? NO_ERRORS)];
}
