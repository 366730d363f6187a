/** Validation of PersistentVolumeClaims and of their templates (pkg/apis/core/validation). */

import { isSameJson } from '../../../base/kernel/json';
import { checkDnsLabel, checkDnsSubdomain } from '../../../kube/api/nameRules';
import { compareQuantities, toWholeUnits } from '../../../kube/api/quantity';
import type { PersistentVolumeClaim } from '../../../kube/api/storage';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  requireFields,
  validateEnum,
  validateImmutable,
} from './fieldErrors';
import { formatInternalDiff } from './goValues';
import { validateOptional } from './metadataRules';
import { validateLabelSelector } from './placementRules';

interface DataSource {
  readonly apiGroup?: string | null;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}
type ClaimSpec = PersistentVolumeClaim['spec'] &
  Partial<Record<'dataSource' | 'dataSourceRef', DataSource>>;

const ACCESS_MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

export function validateAccessModes(field: string, modes: readonly string[] = []): FieldErrors {
  const others = modes.filter((mode) => mode !== 'ReadWriteOncePod' && ACCESS_MODES.includes(mode));
  return [
    ...modes.flatMap((mode) => validateEnum(field, mode, ACCESS_MODES)),
    ...errorsIf(
      modes.includes('ReadWriteOncePod') && others.length > 0,
      forbiddenField(field, 'may not use ReadWriteOncePod with other access modes'),
    ),
  ];
}

export function validatePositiveSize(field: string, size: string): FieldErrors {
  return errorsIf(
    compareQuantities(size, '0') <= 0,
    invalidValue(field, size, 'must be greater than zero'),
  );
}

/** Matches validateBasicResource. */
export function validateBasicSize(field: string, size: string): FieldErrors {
  return errorsIf(
    size.startsWith('-'),
    invalidValue(field, toWholeUnits(size), 'must be a valid resource quantity'),
  );
}

export function validateClaimSpec(spec: ClaimSpec, field: string): FieldErrors {
  const { dataSource, dataSourceRef } = spec;
  const [sizeField, size] = [`${field}.resources[storage]`, spec.resources?.requests?.storage];
  const conflict = dataSourceRef?.namespace
    ? 'may not be specified when dataSourceRef.namespace is specified'
    : 'must match dataSourceRef';
  return [
    ...errorsIf(
      !spec.accessModes,
      required(`${field}.accessModes`, 'at least 1 access mode is required'),
    ),
    ...validateLabelSelector(spec.selector, `${field}.selector`),
    ...validateAccessModes(`${field}.accessModes`, spec.accessModes),
    ...(size === undefined ? [required(sizeField)] : validatePositiveSize(sizeField, size)),
    ...validateOptional(`${field}.storageClassName`, spec.storageClassName, checkDnsSubdomain),
    ...validateEnum(`${field}.volumeMode`, spec.volumeMode, ['Block', 'Filesystem']),
    ...validateDataSource(dataSource, `${field}.dataSource`),
    ...validateDataSource(dataSourceRef, `${field}.dataSourceRef`),
    ...errorsIf(
      dataSource &&
        dataSourceRef &&
        !isSameJson(dataSource, {
          ...dataSourceRef,
          namespace: dataSourceRef.namespace || undefined,
        }),
      invalidValue(field, {}, conflict),
    ),
    ...validateOptional(
      `${field}.volumeAttributesClassName`,
      spec.volumeAttributesClassName,
      checkDnsSubdomain,
    ),
  ];
}

function validateDataSource(source: DataSource | undefined, field: string): FieldErrors {
  if (source === undefined) return NO_ERRORS;
  const { apiGroup, kind } = source;
  return [
    ...requireFields(source, field, 'name kind'),
    ...errorsIf(
      !apiGroup && kind !== 'PersistentVolumeClaim',
      invalidValue(
        field,
        kind,
        "must be 'PersistentVolumeClaim' when referencing the default apiGroup",
      ),
    ),
    ...validateOptional(`${field}.apiGroup`, apiGroup ?? '', checkDnsSubdomain),
    ...validateOptional(`${field}.namespace`, source.namespace, checkDnsLabel),
  ];
}

/**
 * Fills each of `dataSource` and `dataSourceRef` from the other. A lone `dataSource` that is neither
 * a claim nor a snapshot is dropped, and so is a source in another namespace
 * (pkg/api/persistentvolumeclaim/util.go).
 */
export function normalizeDataSources(
  claim: PersistentVolumeClaim,
  before?: PersistentVolumeClaim,
): PersistentVolumeClaim {
  const { dataSource, dataSourceRef, ...rest }: ClaimSpec = claim.spec;
  if (!dataSource && !dataSourceRef) return claim;
  const isInUse = before !== undefined && 'dataSourceRef' in before.spec;
  const reference = dataSourceRef?.namespace && !isInUse ? undefined : dataSourceRef;
  const isKnown = /^(\/PersistentVolumeClaim|snapshot\.storage\.k8s\.io\/VolumeSnapshot)$/.test(
    `${dataSource?.apiGroup ?? ''}/${dataSource?.kind}`,
  );
  const { namespace, ...local } = reference ?? {};
  const source =
    (reference || isKnown || isInUse ? dataSource : undefined) ??
    (reference && !namespace ? local : undefined);
  const spec = {
    ...rest,
    ...(source && { dataSource: source }),
    ...((reference ?? source) && { dataSourceRef: reference ?? source }),
  };
  return { ...claim, spec };
}

/** A claim's volume and class can be set once. A bound claim can also change its size. */
export function validateClaimUpdate(
  claim: PersistentVolumeClaim,
  before: PersistentVolumeClaim,
): FieldErrors {
  const [{ spec }, { spec: old, status }] = [claim, before];
  const [annotated, oldAnnotated] = [claim, before].map(
    ({ metadata }) => metadata.annotations?.[CLASS_ANNOTATION],
  );
  const isClassSet =
    old.storageClassName === undefined &&
    spec.storageClassName === (oldAnnotated ?? spec.storageClassName);
  const isMigrated =
    isClassSet &&
    oldAnnotated !== undefined &&
    annotated === undefined &&
    spec.storageClassName !== undefined;
  const allowed = {
    ...old,
    ...(!old.volumeName && { volumeName: spec.volumeName }),
    ...(isClassSet && { storageClassName: spec.storageClassName }),
  };
  const { resources } = spec;
  const requested = {
    ...spec,
    ...(status?.phase === 'Bound' && {
      resources: resources?.requests
        ? {
            ...resources,
            requests: { ...resources.requests, storage: old.resources?.requests?.storage },
          }
        : resources,
      volumeAttributesClassName: old.volumeAttributesClassName,
    }),
  };
  const size = toWholeUnits(resources?.requests?.storage);
  return [
    ...(isMigrated
      ? NO_ERRORS
      : validateImmutable(
          `metadata.annotations.${CLASS_ANNOTATION}`,
          annotated ?? '',
          oldAnnotated ?? '',
        )),
    ...(isSameJson(requested, allowed)
      ? NO_ERRORS
      : [
          forbiddenField(
            'spec',
            `spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n${formatInternalDiff('PersistentVolumeClaimSpec', allowed, requested)}`,
          ),
        ]),
    ...errorsIf(
      size < toWholeUnits(old.resources?.requests?.storage) &&
        size <= toWholeUnits(status?.capacity?.storage),
      forbiddenField(
        'spec.resources.requests.storage',
        'field can not be less than status.capacity',
      ),
    ),
    ...validateImmutable('volumeMode', spec.volumeMode, old.volumeMode),
  ];
}
