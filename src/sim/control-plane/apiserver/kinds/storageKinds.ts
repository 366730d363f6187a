/**
 * The PersistentVolume, PersistentVolumeClaim, StorageClass and CSI kinds
 * (pkg/apis/core/validation, pkg/apis/storage/validation).
 */

import { canonicalJson, isSameJson } from '../../../base/kernel/json';
import { checkDnsSubdomain, checkQualifiedName } from '../../../kube/api/nameRules';
import {
  type PersistentVolumeClaim as Claim,
  type CSIDriver,
  type CSINode,
  findDefaultClassName,
  getStorageClassName,
  isDefaultClass,
  type StorageClass,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../../kube/api/storage';
import type { KubeObject, Labels } from '../../../kube/api/types';
import { normalizeDataSources, validateClaimSpec, validateClaimUpdate } from './claimRules';
import { AGE_COLUMN, column, markDefault, NAME_COLUMN, wideColumn } from './columns';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  requireFields,
  validateEach,
  validateEnum,
  validateImmutable,
  validateNonNegative,
} from './fieldErrors';
import { defineKind, defineTypedKind, hasSpecChanged, preserveStatus, withField } from './kind';
import { validateIfSet, validateWith } from './metadataRules';
import { validateVolumeSpec, validateVolumeUpdate } from './persistentVolumeRules';
import { applyDeepDefaults, applySourceDefaults, fillMissing } from './podDefaults';
import {
  getClaimSizeWarnings,
  getStorageClassWarnings,
  getVolumeSourceWarnings,
} from './podWarnings';
import { validateTokenLifetime } from './sourceRules';
import { validateCsiDriverName } from './volumeRules';

const ACCESS_MODE_ABBREVIATIONS = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};
const STATUS_COLUMN = column<Volume | Claim>('Status', ({ metadata, status }) =>
  metadata.deletionTimestamp === undefined ? (status?.phase ?? '') : 'Terminating',
);
const CLASS_COLUMNS = [
  column<Volume | Claim>('StorageClass', getStorageClassName),
  column<Volume | Claim>(
    'VolumeAttributesClass',
    ({ spec }) => spec.volumeAttributesClassName ?? '<unset>',
  ),
];
const VOLUME_MODE_COLUMN = wideColumn<Volume | Claim>(
  'VolumeMode',
  ({ spec }) => spec.volumeMode ?? '<unset>',
);

function applyPhaseDefault(object: KubeObject): KubeObject {
  return withField(
    object,
    'status',
    fillMissing((object as Claim).status ?? {}, { phase: 'Pending' }),
  );
}

export const volumeKind = defineKind({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  resource: 'persistentvolumes',
  isNamespaced: false,
  shortNames: ['pv'],
  returnsDeleted: true,
  applyDefaults: (object) => {
    const { spec = {} } = object as Partial<Volume>;
    const defaultedSpec = fillMissing(spec, {
      persistentVolumeReclaimPolicy: 'Retain',
      volumeMode: 'Filesystem',
    });
    return withField(object, 'spec', applySourceDefaults(defaultedSpec));
  },
  applyStatusDefaults: applyPhaseDefault,
  prepareForCreate: (object) =>
    withField(object, 'status', {
      phase: 'Pending',
      lastPhaseTransitionTime: object.metadata.creationTimestamp,
    }),
  validate: (object, before) => [
    ...validateVolumeSpec((object as Volume).spec, 'spec', object.metadata.name),
    ...(before === null ? NO_ERRORS : validateVolumeUpdate(object as Volume, before as Volume)),
  ],
  getWarnings: (object) => [
    ...getStorageClassWarnings(object),
    ...((object as Volume).spec.persistentVolumeReclaimPolicy === 'Recycle'
      ? [
          'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
        ]
      : []),
    ...getVolumeSourceWarnings((object as Volume).spec, 'spec').filter(
      (text) => !/^spec\.(flocker|quobyte)/.test(text),
    ),
  ],
  columns: [
    NAME_COLUMN,
    column<Volume>('Capacity', ({ spec }) => spec.capacity?.storage ?? '0'),
    column<Volume>('Access Modes', ({ spec }) => formatAccessModes(spec.accessModes)),
    column<Volume>('Reclaim Policy', ({ spec }) => spec.persistentVolumeReclaimPolicy ?? ''),
    STATUS_COLUMN,
    column<Volume>('Claim', ({ spec: { claimRef } }) =>
      claimRef === undefined ? '' : `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`,
    ),
    ...CLASS_COLUMNS,
    column<Volume>('Reason', ({ status }) => status?.reason ?? ''),
    AGE_COLUMN,
    VOLUME_MODE_COLUMN,
  ],
});

export const claimKind = defineKind({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  resource: 'persistentvolumeclaims',
  isNamespaced: true,
  shortNames: ['pvc'],
  returnsDeleted: true,
  applyDefaults: (object) =>
    withField(
      object,
      'spec',
      fillMissing((object as Claim).spec ?? {}, { volumeMode: 'Filesystem' }),
    ),
  applyStatusDefaults: applyPhaseDefault,
  prepareForCreate: (object) =>
    withField(normalizeDataSources(object as Claim), 'status', { phase: 'Pending' }),
  prepareForUpdate: (object, before) =>
    preserveStatus(normalizeDataSources(object as Claim, before as Claim), before),
  getWarnings: (object) => [
    ...getStorageClassWarnings(object),
    ...getClaimSizeWarnings((object as Claim).spec, 'spec'),
  ],
  validate: (object, before) => [
    ...validateClaimSpec((object as Claim).spec, 'spec'),
    ...(before === null ? NO_ERRORS : validateClaimUpdate(object as Claim, before as Claim)),
  ],
  columns: [
    NAME_COLUMN,
    STATUS_COLUMN,
    column<Claim>('Volume', ({ spec }) => spec.volumeName ?? ''),
    column<Claim>('Capacity', ({ spec, status }) =>
      spec.volumeName ? (status?.capacity?.storage ?? '0') : '',
    ),
    column<Claim>('Access Modes', ({ spec, status }) =>
      spec.volumeName ? formatAccessModes(status?.accessModes) : '',
    ),
    ...CLASS_COLUMNS,
    AGE_COLUMN,
    VOLUME_MODE_COLUMN,
  ],
});

export const storageClassKind = defineKind({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  resource: 'storageclasses',
  isNamespaced: false,
  shortNames: ['sc'],
  subresources: [],
  returnsDeleted: true,
  applyDefaults: (object) =>
    fillMissing(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  validate: (object, before) => [
    ...validateStorageClass(object as StorageClass),
    ...(before === null
      ? NO_ERRORS
      : validateStorageClassUpdate(object as StorageClass, before as StorageClass)),
  ],
  columns: [
    {
      ...column('Name', (storageClass) => markDefault(storageClass, isDefaultClass(storageClass))),
      until: 'oneDefaultStorageClassMark',
    },
    {
      ...column('Name', (storageClass, _, rows) =>
        markDefault(storageClass, storageClass.metadata.name === findDefaultClassName(rows)),
      ),
      since: 'oneDefaultStorageClassMark',
    },
    column<StorageClass>('Provisioner', ({ provisioner }) => provisioner),
    column<StorageClass>('ReclaimPolicy', ({ reclaimPolicy = '' }) => reclaimPolicy),
    column<StorageClass>(
      'VolumeBindingMode',
      (storageClass) => storageClass.volumeBindingMode ?? '',
    ),
    column<StorageClass>(
      'AllowVolumeExpansion',
      (storageClass) => storageClass.allowVolumeExpansion ?? false,
    ),
    AGE_COLUMN,
  ],
});

const COMMON_CSI_FIELDS = {
  apiVersion: 'storage.k8s.io/v1',
  isNamespaced: false,
  returnsDeleted: true,
  isUnconditional: false,
};

export const csiNodeKind = defineKind({
  ...COMMON_CSI_FIELDS,
  kind: 'CSINode',
  resource: 'csinodes',
  subresources: [],
  // Go writes both lists as null when they are empty.
  applyDefaults: (object) => {
    const drivers = (object as CSINode).spec?.drivers?.map((driver) =>
      fillMissing(driver, { topologyKeys: null }),
    );
    return withField(object, 'spec', { drivers: drivers?.length ? drivers : null });
  },
  validate: (object, before) => validateCsiNodeDrivers(object as CSINode, before as CSINode | null),
  columns: [
    NAME_COLUMN,
    { ...column<CSINode>('Drivers', ({ spec }) => spec.drivers?.length ?? 0), type: 'integer' },
    AGE_COLUMN,
  ],
});

function booleanColumn<O extends CSIDriver | VolumeAttachment>(
  name: string,
  getValue: (object: O) => unknown,
) {
  return { ...column<O>(name, (object) => getValue(object) === true), type: 'boolean' } as const;
}

export const csiDriverKind = defineTypedKind<CSIDriver>({
  ...COMMON_CSI_FIELDS,
  kind: 'CSIDriver',
  resource: 'csidrivers',
  subresources: [],
  applyDefaults: (object) => ({
    ...object,
    spec: fillMissing(object.spec ?? {}, {
      attachRequired: true,
      podInfoOnMount: false,
      volumeLifecycleModes: ['Persistent'],
      storageCapacity: false,
      fsGroupPolicy: 'ReadWriteOnceWithFSType',
      requiresRepublish: false,
      seLinuxMount: false,
    }),
  }),
  // A CSIDriver is created without a generation, but spec changes still increment it.
  prepareForUpdate: (object, before) =>
    hasSpecChanged(object, before)
      ? {
          ...object,
          metadata: { ...object.metadata, generation: (before.metadata.generation ?? 0) + 1 },
        }
      : object,
  validate: ({ spec }, before) => {
    const { tokenRequests = [], volumeLifecycleModes: modes = [] } = spec;
    const old = before?.spec ?? spec;
    return [
      ...validateEnum('spec.fsGroupPolicy', spec.fsGroupPolicy, [
        'File',
        'None',
        'ReadWriteOnceWithFSType',
      ]),
      ...tokenRequests.flatMap(({ audience, expirationSeconds }, i) =>
        tokenRequests.findIndex((other) => other.audience === audience) < i
          ? [duplicate(`spec.tokenRequests[${i}].audience`, audience)]
          : validateTokenLifetime(`spec.tokenRequests[${i}].expirationSeconds`, expirationSeconds),
      ),
      ...modes.flatMap((mode) =>
        validateEnum('spec.volumeLifecycleModes', mode, ['Persistent', 'Ephemeral']),
      ),
      // Upstream misspells this field name.
      ...validateImmutable('spec.attachedRequired', spec.attachRequired, old.attachRequired),
      ...validateImmutable('spec.volumeLifecycleModes', modes, old.volumeLifecycleModes),
    ];
  },
  columns: [
    NAME_COLUMN,
    booleanColumn<CSIDriver>('AttachRequired', ({ spec }) => spec.attachRequired),
    booleanColumn<CSIDriver>('PodInfoOnMount', ({ spec }) => spec.podInfoOnMount),
    booleanColumn<CSIDriver>('StorageCapacity', ({ spec }) => spec.storageCapacity),
    column<CSIDriver>(
      'TokenRequests',
      ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience).join() ?? '<unset>',
    ),
    booleanColumn<CSIDriver>('RequiresRepublish', ({ spec }) => spec.requiresRepublish),
    column<CSIDriver>('Modes', ({ spec }) => spec.volumeLifecycleModes?.join() ?? '<none>'),
    AGE_COLUMN,
  ],
});

export const attachmentKind = defineTypedKind<VolumeAttachment>({
  ...COMMON_CSI_FIELDS,
  kind: 'VolumeAttachment',
  resource: 'volumeattachments',
  prepareForCreate: (object) => withField(object, 'status', { attached: false }),
  applyDefaults: (object) =>
    applyDeepDefaults(object, { spec: { source: { inlineVolumeSpec: applySourceDefaults } } }),
  validate: ({ spec }, before) => {
    const { persistentVolumeName: name, inlineVolumeSpec: inline } = spec.source;
    const field = 'spec.source.persistentVolumeName';
    const sourceMessage = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
    return [
      ...requireFields(spec, 'spec', 'attacher'),
      ...errorsIf(
        (name === undefined) === (inline === undefined),
        (inline ? forbiddenField : required)('spec.source', sourceMessage),
      ),
      ...errorsIf(
        name === '' && !inline,
        required(field, 'must specify non empty persistentVolumeName'),
      ),
      ...(inline && name === undefined
        ? validateVolumeSpec(inline, 'spec.source.inlineVolumeSpec', null)
        : NO_ERRORS),
      ...validateWith('spec.nodeName', spec.nodeName, checkDnsSubdomain),
      ...(before
        ? validateImmutable('spec', spec, before.spec, 'storage.VolumeAttachmentSpec')
        : [
            ...validateCsiDriverName('spec.attacher', spec.attacher),
            ...validateIfSet(field, name, checkDnsSubdomain),
          ]),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<VolumeAttachment>('Attacher', ({ spec }) => spec.attacher),
    column<VolumeAttachment>('PV', ({ spec }) => spec.source.persistentVolumeName ?? ''),
    column<VolumeAttachment>('Node', ({ spec }) => spec.nodeName),
    booleanColumn<VolumeAttachment>('Attached', ({ status }) => status?.attached),
    AGE_COLUMN,
  ],
});

export function formatAccessModes(modes: readonly string[] = []): string {
  return Object.entries(ACCESS_MODE_ABBREVIATIONS)
    .flatMap(([mode, short]) => (modes.includes(mode) ? [short] : []))
    .join(',');
}

function validateStorageClass(storageClass: StorageClass): FieldErrors {
  const { provisioner, allowedTopologies = [] } = storageClass;
  return [
    ...(provisioner === ''
      ? [required('provisioner')]
      : validateWith('provisioner', provisioner.toLowerCase(), checkQualifiedName)),
    ...validateParameters(storageClass.parameters),
    ...validateEnum('reclaimPolicy', storageClass.reclaimPolicy || undefined, ['Delete', 'Retain']),
    ...validateEnum('volumeBindingMode', storageClass.volumeBindingMode, [
      'Immediate',
      'WaitForFirstConsumer',
    ]),
    ...validateEach(
      allowedTopologies,
      'allowedTopologies',
      ({ matchLabelExpressions: terms }, termField, i) => [
        ...validateEach(terms, `${termField}.matchLabelExpressions`, ({ key, values }, at, j) => [
          ...errorsIf(values.length === 0, required(`${at}.values`)),
          ...validateEach(values, `${at}.values`, (value, at, k) =>
            errorsIf(values.indexOf(value) < k, duplicate(at, value)),
          ),
          ...validateWith(`${at}.key`, key, checkQualifiedName),
          ...errorsIf(
            terms?.findIndex((other) => other.key === key) !== j,
            duplicate(`${at}.key`, key),
          ),
        ]),
        // Upstream compares with a list that starts with one empty entry for each term.
        ...[...allowedTopologies.map(() => ({})), ...allowedTopologies.slice(0, i)]
          .filter(
            (other) =>
              getTopologyKey(Object(other).matchLabelExpressions) === getTopologyKey(terms),
          )
          .map(() => duplicate(`${termField}.matchLabelExpressions`, '')),
      ],
    ),
  ];
}

function getTopologyKey(
  terms: readonly { readonly key: string; readonly values: readonly string[] }[] = [],
) {
  return canonicalJson(
    Object.fromEntries(terms.map(({ key, values }) => [key, [...new Set(values)].sort()])),
  );
}

export function validateParameters(parameters: Labels = {}): FieldErrors {
  return errorsIf('' in parameters, invalidValue('parameters', '', 'field can not be empty.'));
}

function validateStorageClassUpdate(storageClass: StorageClass, before: StorageClass): FieldErrors {
  return [
    ...(['parameters', 'provisioner', 'reclaimPolicy'] as const).flatMap((field) =>
      errorsIf(
        !isSameJson(storageClass[field] ?? {}, before[field] ?? {}),
        forbiddenField(field, `updates to ${field} are forbidden.`),
      ),
    ),
    ...validateImmutable(
      'volumeBindingMode',
      storageClass.volumeBindingMode,
      before.volumeBindingMode,
    ),
  ];
}

function validateCsiNodeDrivers({ spec }: CSINode, before: CSINode | null): FieldErrors {
  return (spec.drivers ?? []).flatMap((driver, i, all) => {
    const { name, nodeID, allocatable } = driver;
    const at = `spec.drivers[${i}]`;
    const old = before?.spec.drivers?.find((other) => other.name === name);
    return [
      ...validateCsiDriverName(`${at}.name`, name),
      ...errorsIf(nodeID === '', required(`${at}.nodeID`)),
      ...errorsIf(
        nodeID.length > 256,
        invalidValue(`${at}.nodeID`, nodeID, 'must be 256 characters or less'),
      ),
      ...validateNonNegative(`${at}.allocatable.count`, allocatable?.count),
      ...errorsIf(all.findIndex((other) => other.name === name) < i, duplicate(`${at}.name`, name)),
      ...(driver.topologyKeys ?? []).flatMap((key, j, keys) => [
        ...errorsIf(key === '', required(at)),
        ...errorsIf(keys.indexOf(key) < j, duplicate(at, key)),
        ...validateWith(at, key, checkQualifiedName),
      ]),
      ...validateImmutable('spec.drivers', driver, old ?? driver, 'storage.CSINodeDriver'),
    ];
  });
}
