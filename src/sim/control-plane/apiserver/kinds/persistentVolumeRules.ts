/** Validation of PersistentVolumes (pkg/apis/core/validation, ValidatePersistentVolumeSpec). */

import { canonicalJson, isSameJson } from '../../../base/kernel/json';
import { checkDnsSubdomain } from '../../../kube/api/nameRules';
import type { PersistentVolume } from '../../../kube/api/storage';
import { validateAccessModes, validateBasicSize, validatePositiveSize } from './claimRules';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  forbidFields,
  invalidValue,
  NO_ERRORS,
  required,
  requireFields,
  unsupported,
  validateEntries,
  validateEnum,
  validateImmutable,
} from './fieldErrors';
import { formatInternalDiff, getCollection, toInternal } from './goValues';
import { validateOptional, validateRequired } from './metadataRules';
import { validateNodeSelector } from './placementRules';
import { PERSISTENT_SOURCES, validateIscsiNameLength, validateVolumeSource } from './volumeRules';

type VolumeSpec = PersistentVolume['spec'];

/** `name` is null for the inline volume of a VolumeAttachment, which allows fewer fields. */
export function validateVolumeSpec(
  spec: VolumeSpec,
  field: string,
  name: string | null,
): FieldErrors {
  const {
    nodeAffinity,
    persistentVolumeReclaimPolicy: policy,
    volumeAttributesClassName: className,
  } = spec;
  const [source] = PERSISTENT_SOURCES.filter((candidate) => candidate in spec);
  const inline = 'in the context of inline volumes';
  const forbidInline = (names: string) =>
    forbidFields(spec, field, names, `may not be specified ${inline}`);
  const policyField = `${field}.persistentVolumeReclaimPolicy`;
  return [
    ...errorsIf(
      name === null,
      ...forbidInline('claimRef capacity'),
      ...errorsIf(!spec.csi, required(`${field}.csi`, `has to be specified ${inline}`)),
    ),
    ...requireFields(spec, field, 'accessModes'),
    ...validateAccessModes(`${field}.accessModes`, spec.accessModes),
    ...(name === null
      ? [
          ...errorsIf(
            policy && policy !== 'Retain',
            forbiddenField(policyField, `may only be Retain ${inline}`),
          ),
          ...forbidInline('nodeAffinity'),
        ]
      : [
          ...validateCapacity(spec, `${field}.capacity`),
          ...validateEnum(policyField, policy, ['Delete', 'Recycle', 'Retain']),
          ...errorsIf(
            nodeAffinity && !nodeAffinity.required,
            required(`${field}.nodeAffinity.required`, 'must specify required node constraints'),
          ),
          ...validateNodeSelector(nodeAffinity?.required, `${field}.nodeAffinity.required`),
        ]),
    ...validateVolumeSource(spec, field, true, [
      ...errorsIf(
        source === 'local' && (!nodeAffinity || name === null),
        required(`${field}.nodeAffinity`, 'Local volume requires node affinity'),
      ),
      ...(source === 'iscsi'
        ? validateIscsiNameLength(
            spec,
            name ?? '',
            `${field}.iscsi.targetportal`,
            Object(spec).iscsi.targetPortal,
          )
        : NO_ERRORS),
    ]),
    ...errorsIf(
      policy === 'Recycle' && /^\/+$/.test(Object(spec).hostPath?.path),
      forbiddenField(policyField, "may not be 'recycle' for a hostPath mount of '/'"),
    ),
    ...(name === null
      ? [
          ...forbidInline('storageClassName'),
          ...errorsIf(
            (spec.volumeMode ?? 'Filesystem') !== 'Filesystem',
            forbiddenField(
              `${field}.volumeMode`,
              `may not specify volumeMode other than Filesystem ${inline}`,
            ),
          ),
        ]
      : [
          ...validateOptional(
            `${field}.storageClassName`,
            spec.storageClassName,
            checkDnsSubdomain,
          ),
          ...validateEnum(`${field}.volumeMode`, spec.volumeMode, ['Block', 'Filesystem']),
        ]),
    ...errorsIf(
      className !== undefined && name !== null,
      ...validateRequired(
        `${field}.volumeAttributesClassName`,
        className,
        checkDnsSubdomain,
        'an empty string is disallowed',
      ),
      ...errorsIf(
        !spec.csi,
        required(`${field}.csi`, 'has to be specified when using volumeAttributesClassName'),
      ),
    ),
  ];
}

function validateCapacity(spec: VolumeSpec, field: string): FieldErrors {
  const { capacity } = spec;
  return [
    ...errorsIf(!capacity, required(field)),
    ...errorsIf(
      Object.keys(capacity ?? {}).join() !== 'storage',
      unsupported(field, getCollection(spec, 'capacity'), ['storage']),
    ),
    ...validateEntries(capacity, field, (_, size, at) => [
      ...validateBasicSize(at, size),
      ...validatePositiveSize(at, size),
    ]),
  ];
}

function normalizeAffinityLabels({ nodeAffinity }: VolumeSpec): string {
  return canonicalJson(nodeAffinity)
    .replaceAll('failure-domain.beta.', 'topology.')
    .replaceAll('beta.kubernetes.io/instance-type', 'node.kubernetes.io/instance-type')
    .replaceAll('beta.kubernetes.io/', 'kubernetes.io/');
}

export function validateVolumeUpdate(
  { spec }: PersistentVolume,
  { spec: old }: PersistentVolume,
): FieldErrors {
  if (spec === old) return NO_ERRORS;
  const field = 'spec.persistentvolumesource';
  // The Secret for expansion may be added later.
  const canAddSecret = spec.csi && old.csi && !('controllerExpandSecretRef' in old.csi);
  const sources = canAddSecret
    ? { ...spec, csi: { ...spec.csi, controllerExpandSecretRef: undefined } }
    : spec;
  return [
    ...(PERSISTENT_SOURCES.every((name) => isSameJson(Object(sources)[name], Object(old)[name]))
      ? NO_ERRORS
      : [
          forbiddenField(
            field,
            `${field} is immutable after creation\n${formatInternalDiff('PersistentVolumeSource', old, sources)}`,
          ),
        ]),
    ...validateImmutable('volumeMode', spec.volumeMode, old.volumeMode),
    ...errorsIf(
      old.nodeAffinity && normalizeAffinityLabels(spec) !== normalizeAffinityLabels(old),
      invalidValue(
        'nodeAffinity',
        toInternal('VolumeNodeAffinity', spec.nodeAffinity),
        'field is immutable, except for updating from beta label to GA',
      ),
    ),
    ...errorsIf(
      old.volumeAttributesClassName !== undefined && spec.volumeAttributesClassName === undefined,
      forbiddenField(
        'spec.volumeAttributesClassName',
        'update from non-nil value to nil is forbidden',
      ),
    ),
  ];
}
