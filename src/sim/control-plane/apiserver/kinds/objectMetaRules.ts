/** Validation of an object's metadata (apimachinery api/validation/objectmeta.go). */

import { isSameJson } from '../../../base/kernel/json';
import {
  checkPathSegment,
  checkQualifiedName,
  maskTrailingDash,
  type NameRule,
} from '../../../kube/api/nameRules';
import type { KubeObject, ObjectMeta, OwnerReference } from '../../../kube/api/types';
import {
  type FieldErrors,
  forbiddenField,
  forbidFields,
  invalidValue,
  NO_ERRORS,
  validateEach,
  validateImmutable,
  validateNonNegative,
} from './fieldErrors';
import { toInternal, withEmptyFields } from './goValues';
import {
  validateAnnotations,
  validateLabels,
  validateOptional,
  validateRequired,
  validateWith,
} from './metadataRules';

const VALIDATED_FIELDS = [
  'labels',
  'annotations',
  'ownerReferences',
  'finalizers',
  'generateName',
  'uid',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
] as const;

export function hasSameValidatedFields(metadata: ObjectMeta, old: ObjectMeta): boolean {
  return VALIDATED_FIELDS.every((name) => isSameJson(metadata[name], old[name]));
}

export function validateNewMetadata(metadata: ObjectMeta, rule: NameRule): FieldErrors {
  const { name, generateName, finalizers } = metadata;
  return [
    ...validateOptional('metadata.generateName', generateName, (prefix) =>
      rule === checkPathSegment ? checkPathSegment(`${prefix}a`) : rule(maskTrailingDash(prefix)),
    ),
    ...validateRequired('metadata.name', name, rule, 'name or generateName is required'),
    ...validateNonNegative('metadata.generation', metadata.generation),
    ...validateMutableFields(metadata),
    ...(finalizers ? validateFinalizers(finalizers) : NO_ERRORS),
  ];
}

export function validateMetadataUpdate(metadata: ObjectMeta, old: ObjectMeta): FieldErrors {
  return [
    ...validateNoNewFinalizers(metadata, old),
    ...(['uid', 'deletionTimestamp', 'deletionGracePeriodSeconds'] as const).flatMap((name) =>
      validateImmutable(`metadata.${name}`, metadata[name], old[name]),
    ),
    ...validateMutableFields(metadata),
  ];
}

function validateMutableFields({ labels, annotations, ownerReferences }: ObjectMeta): FieldErrors {
  return [
    ...validateLabels('metadata.labels', labels),
    ...(annotations ? validateAnnotations('metadata.annotations', annotations) : NO_ERRORS),
    ...(ownerReferences ? validateOwnerReferences(ownerReferences) : NO_ERRORS),
  ];
}

/** The metadata of a claim's template may only have labels and annotations. */
export function validateTemplateMetadata(
  metadata: Partial<ObjectMeta> = {},
  field: string,
): FieldErrors {
  return [
    ...validateAnnotations(`${field}.annotations`, metadata.annotations),
    ...validateLabels(`${field}.labels`, metadata.labels),
    ...forbidFields(
      { ...withEmptyFields(metadata), uID: metadata.uid },
      field,
      'name generateName namespace selfLink uID resourceVersion generation creationTimestamp deletionTimestamp deletionGracePeriodSeconds ownerReferences finalizers managedFields',
      'cannot be set',
    ),
  ];
}

function validateNoNewFinalizers({ finalizers = [] }: ObjectMeta, old: ObjectMeta): FieldErrors {
  if (old.deletionTimestamp === undefined) return NO_ERRORS;
  const added = [...new Set(finalizers)]
    .filter((finalizer) => !old.finalizers?.includes(finalizer))
    .sort();
  if (added.length === 0) return NO_ERRORS;
  const finalizerList = added.map((finalizer) => JSON.stringify(finalizer)).join(', ');
  const detail = `no new finalizers can be added if the object is being deleted, found new finalizers []string{${finalizerList}}`;
  return [forbiddenField('metadata.finalizers', detail)];
}

function validateOwnerReferences(owners: readonly OwnerReference[]): FieldErrors {
  const field = 'metadata.ownerReferences';
  const controller = owners.find((owner) => owner.controller);
  return owners.flatMap((owner) => {
    const { apiVersion, kind, name } = owner;
    return [
      ...(/^([^/]*\/)?[^/]+$/.test(apiVersion)
        ? NO_ERRORS
        : [invalidValue(`${field}.apiVersion`, apiVersion, 'version must not be empty')]),
      ...(['kind', 'name', 'uid'] as const)
        .filter((key) => !owner[key])
        .map((key) => invalidValue(`${field}.${key}`, '', 'must not be empty')),
      ...(apiVersion === 'v1' && kind === 'Event'
        ? [
            invalidValue(
              field,
              toInternal('OwnerReference', owner),
              '/v1, Kind=Event is disallowed from being an owner',
            ),
          ]
        : NO_ERRORS),
      ...(owner.controller && owner !== controller
        ? [
            invalidValue(
              field,
              toInternal('OwnerReference', owners),
              `Only one reference can have Controller set to true. Found "true" in references for ${controller?.kind}/${controller?.name} and ${kind}/${name}`,
            ),
          ]
        : NO_ERRORS),
    ];
  });
}

function validateFinalizers(finalizers: readonly string[]): FieldErrors {
  const field = 'metadata.finalizers';
  return [
    ...finalizers.flatMap((finalizer) => validateWith(field, finalizer, checkQualifiedName)),
    ...(finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')
      ? [
          invalidValue(
            field,
            finalizers,
            'finalizer orphan and foregroundDeletion cannot be both set',
          ),
        ]
      : NO_ERRORS),
  ];
}

/** Finalizers that need no domain prefix (pkg/apis/core/helper, standardFinalizers). */
const STANDARD_FINALIZERS = new Set(['kubernetes', 'orphan', 'foregroundDeletion']);

export const checkKubeFinalizer: NameRule = (name) =>
  name.includes('/') || STANDARD_FINALIZERS.has(name)
    ? []
    : ['name is neither a standard finalizer name nor is it fully qualified'];

export function validateKubeFinalizers({ finalizers }: ObjectMeta): FieldErrors {
  return validateEach(finalizers, 'metadata.finalizers', (name, at) =>
    validateWith(at, name, checkKubeFinalizer),
  );
}

/** Unqualified finalizers are errors on built-in kinds, but only warnings on custom resources. */
export function getFinalizerWarnings(
  { metadata }: KubeObject,
  before: KubeObject | null,
): string[] {
  return (metadata.finalizers ?? [])
    .filter(
      (finalizer) =>
        !finalizer.includes('/') &&
        !STANDARD_FINALIZERS.has(finalizer) &&
        !before?.metadata.finalizers?.includes(finalizer),
    )
    .map(
      (finalizer) =>
        `metadata.finalizers: "${finalizer}": prefer a domain-qualified finalizer name ${finalizer.includes('.') ? 'including a path (/) ' : ''}to avoid accidental conflicts with other finalizer writers`,
    );
}
