/**
 * The PersistentVolume, PersistentVolumeClaim, StorageClass and CSI kinds
 * (pkg/apis/core/validation, pkg/apis/storage/validation).
 */

import { isSameJson } from '../../kernel/json';
import { parseQuantityNanos, toWholeUnits } from '../../kube/quantity';
import {
  type PersistentVolumeClaim as Claim,
  type CSIDriver,
  type CSINode,
  getStorageClassName,
  isDefaultClass,
  type StorageClass,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../kube/storage';
import type { Requirement } from '../../kube/types';
import { AGE_COLUMN, column, NAME_COLUMN, wideColumn } from './columns';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  unsupported,
  validateEnum,
  validateImmutable,
  validateNonNegative,
} from './fieldErrors';
import { defineKind, defineTypedKind, hasSpecChanged, withField } from './kind';
import { checkDnsSubdomain, checkQualifiedName, validateWith } from './metadataRules';
import { validateLabelSelector, validateNodeSelector } from './placementRules';
import { applySourceDefaults, fillMissing } from './podDefaults';
import { getStorageClassWarnings, getVolumeSourceWarnings } from './podWarnings';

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
  prepareForCreate: (object) =>
    withField(object, 'status', {
      phase: 'Pending',
      lastPhaseTransitionTime: object.metadata.creationTimestamp,
    }),
  validate: (object, before) => [
    ...validatePersistentVolume(object as Volume),
    ...(before === null ? NO_ERRORS : validateVolumeUpdate(object as Volume, before as Volume)),
  ],
  getWarnings: (object) => [
    ...getStorageClassWarnings(object),
    ...((object as Volume).spec.persistentVolumeReclaimPolicy === 'Recycle'
      ? [
          'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
        ]
      : []),
    ...getVolumeSourceWarnings((object as Volume).spec, 'spec'),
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
  prepareForCreate: (object) => withField(object, 'status', { phase: 'Pending' }),
  getWarnings: getStorageClassWarnings,
  validate: (object, before) => [
    ...validateClaim(object as Claim),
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
    column(
      'Name',
      (storageClass) =>
        `${storageClass.metadata.name}${isDefaultClass(storageClass) ? ' (default)' : ''}`,
    ),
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
    return withField(object, 'spec', { drivers: drivers ?? null });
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
      ...tokenRequests.flatMap(({ audience, expirationSeconds: seconds = 600 }, i) =>
        tokenRequests.findIndex((other) => other.audience === audience) < i
          ? [duplicate(`spec.tokenRequests[${i}].audience`, audience)]
          : errorsIf(
              seconds < 600,
              invalidValue(
                `spec.tokenRequests[${i}].expirationSeconds`,
                seconds,
                'may not specify a duration less than 10 minutes',
              ),
            ),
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
  validate: (object, before) => {
    const goSpec = toGoAttachmentSpec(object);
    const { PersistentVolumeName: name, InlineVolumeSpec: inline } = goSpec.Source;
    const field = 'spec.source.persistentVolumeName';
    const sourceMessage = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
    return [
      ...errorsIf(goSpec.Attacher === '', required('spec.attacher')),
      ...errorsIf(
        (name === null) === (inline === null),
        (inline ? forbiddenField : required)('spec.source', sourceMessage),
      ),
      ...errorsIf(name === '', required(field, 'must specify non empty persistentVolumeName')),
      ...validateWith('spec.nodeName', goSpec.NodeName, checkDnsSubdomain),
      ...validateWith('spec.attacher', goSpec.Attacher, (text) =>
        checkDnsSubdomain(text.toLowerCase()),
      ),
      ...(name === null ? NO_ERRORS : validateWith(field, name, checkDnsSubdomain)),
      ...validateImmutable('spec', goSpec, toGoAttachmentSpec(before ?? object)),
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

function toGoAttachmentSpec({ spec }: Partial<VolumeAttachment>) {
  const { persistentVolumeName = null, inlineVolumeSpec = null } = spec?.source ?? {};
  return {
    Attacher: spec?.attacher ?? '',
    Source: { PersistentVolumeName: persistentVolumeName, InlineVolumeSpec: inlineVolumeSpec },
    NodeName: spec?.nodeName ?? '',
  };
}

export function formatAccessModes(modes: readonly string[] = []): string {
  return Object.entries(ACCESS_MODE_ABBREVIATIONS)
    .flatMap(([mode, short]) => (modes.includes(mode) ? [short] : []))
    .join(',');
}

function validateAccessModes(modes: readonly string[]): FieldErrors {
  const supported = Object.keys(ACCESS_MODE_ABBREVIATIONS).sort();
  const others = modes.filter((mode) => mode !== 'ReadWriteOncePod' && supported.includes(mode));
  return [
    ...modes.flatMap((mode) => validateEnum('spec.accessModes', mode, supported)),
    ...errorsIf(
      modes.includes('ReadWriteOncePod') && others.length > 0,
      forbiddenField('spec.accessModes', 'may not use ReadWriteOncePod with other access modes'),
    ),
  ];
}

function validatePositiveSize(field: string, size: string): FieldErrors {
  return errorsIf(
    (parseQuantityNanos(size) ?? 0n) <= 0n,
    invalidValue(field, size, 'must be greater than zero'),
  );
}

function validateClassAndVolumeMode({
  storageClassName: name,
  volumeMode,
}: (Volume | Claim)['spec']): FieldErrors {
  return [
    ...(name ? validateWith('spec.storageClassName', name, checkDnsSubdomain) : NO_ERRORS),
    ...validateEnum('spec.volumeMode', volumeMode, ['Block', 'Filesystem']),
  ];
}

/** Volume sources, in the order in which the server checks them. */
const VOLUME_SOURCES =
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'.split(
    ' ',
  );
const REQUIRED_SOURCE_FIELDS: Readonly<Record<string, readonly string[]>> = {
  hostPath: ['path'],
  local: ['path'],
  nfs: ['server', 'path'],
  csi: ['driver', 'volumeHandle'],
};

function getVolumeSources({ spec }: Volume) {
  const fields = spec as Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>>;
  return VOLUME_SOURCES.flatMap((name) => {
    const source = fields[name];
    return source === undefined ? [] : [{ name, source }];
  });
}

function validatePersistentVolume(volume: Volume): FieldErrors {
  const { spec } = volume;
  const { accessModes = [], capacity = {}, nodeAffinity } = spec;
  const sizes = Object.entries(capacity);
  const [first, ...extra] = getVolumeSources(volume);
  return [
    ...errorsIf(accessModes.length === 0, required('spec.accessModes')),
    ...validateAccessModes(accessModes),
    ...errorsIf(sizes.length === 0, required('spec.capacity')),
    ...errorsIf(
      capacity.storage === undefined || sizes.length > 1,
      unsupported('spec.capacity', spec.capacity, ['storage']),
    ),
    ...sizes.flatMap(([name, size]) => [
      ...errorsIf(
        size.startsWith('-'),
        invalidValue(
          `spec.capacity[${name}]`,
          toWholeUnits(size),
          'must be a valid resource quantity',
        ),
      ),
      ...validatePositiveSize(`spec.capacity[${name}]`, size),
    ]),
    ...validateEnum('spec.persistentVolumeReclaimPolicy', spec.persistentVolumeReclaimPolicy, [
      'Delete',
      'Recycle',
      'Retain',
    ]),
    ...errorsIf(
      nodeAffinity !== undefined && nodeAffinity.required === undefined,
      required('spec.nodeAffinity.required', 'must specify required node constraints'),
    ),
    ...validateNodeSelector(nodeAffinity?.required, 'spec.nodeAffinity.required'),
    ...(first === undefined
      ? [required('spec', 'must specify a volume type')]
      : (REQUIRED_SOURCE_FIELDS[first.name] ?? []).flatMap((field) =>
          errorsIf(!first.source[field], required(`spec.${first.name}.${field}`)),
        )),
    ...validateSourcePath(first?.name, String(first?.source.path ?? '')),
    ...errorsIf(
      first?.name === 'local' && nodeAffinity === undefined,
      required('spec.nodeAffinity', 'Local volume requires node affinity'),
    ),
    ...extra.map(({ name }) =>
      forbiddenField(`spec.${name}`, 'may not specify more than 1 volume type'),
    ),
    ...validateClassAndVolumeMode(spec),
  ];
}

function validateSourcePath(source: string | undefined, path: string): FieldErrors {
  const pathError = (detail: string) => invalidValue(`spec.${source}.path`, path, detail);
  if (source === 'nfs')
    return errorsIf(!path.startsWith('/'), pathError('must be an absolute path'));
  const isOnNode = source === 'hostPath' || source === 'local';
  return errorsIf(isOnNode && path.split('/').includes('..'), pathError("must not contain '..'"));
}

/** The real server prints its internal struct, with all fields and capitalized names. */
function toGoNodeAffinity({ spec }: Volume) {
  const toGoRequirements = (requirements: readonly Requirement[] | undefined) =>
    requirements?.map(({ key, operator, values = null }) => ({
      Key: key,
      Operator: operator,
      Values: values,
    })) ?? null;
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms.map((term) => ({
    MatchExpressions: toGoRequirements(term.matchExpressions),
    MatchFields: toGoRequirements(term.matchFields),
  }));
  return terms === undefined ? null : { Required: { NodeSelectorTerms: terms } };
}

function normalizeAffinityLabels(volume: Volume): string {
  return JSON.stringify(toGoNodeAffinity(volume))
    .replaceAll('failure-domain.beta.', 'topology.')
    .replaceAll('beta.kubernetes.io/instance-type', 'node.kubernetes.io/instance-type')
    .replaceAll('beta.kubernetes.io/', 'kubernetes.io/');
}

function validateVolumeUpdate(volume: Volume, before: Volume): FieldErrors {
  const sourceField = 'spec.persistentvolumesource';
  const { volumeMode } = volume.spec;
  return [
    ...errorsIf(
      !isSameJson(getVolumeSources(volume), getVolumeSources(before)),
      forbiddenField(sourceField, `${sourceField} is immutable after creation`),
    ),
    ...validateImmutable('volumeMode', volumeMode, before.spec.volumeMode),
    ...errorsIf(
      before.spec.nodeAffinity !== undefined &&
        normalizeAffinityLabels(volume) !== normalizeAffinityLabels(before),
      invalidValue(
        'nodeAffinity',
        toGoNodeAffinity(volume),
        'field is immutable, except for updating from beta label to GA',
      ),
    ),
  ];
}

export function validateClaim({ spec }: Pick<Claim, 'spec'>): FieldErrors {
  const { accessModes = [] } = spec;
  const [field, size] = ['spec.resources[storage]', spec.resources?.requests?.storage];
  return [
    ...errorsIf(
      accessModes.length === 0,
      required('spec.accessModes', 'at least 1 access mode is required'),
    ),
    ...validateLabelSelector(spec.selector, 'spec.selector'),
    ...validateAccessModes(accessModes),
    ...(size === undefined ? [required(field)] : validatePositiveSize(field, size)),
    ...validateClassAndVolumeMode(spec),
  ];
}

/** A claim's volume and class can be set once. A bound claim can also change its size. */
function validateClaimUpdate({ spec }: Claim, { spec: old, status }: Claim): FieldErrors {
  const getImmutablePart = (claimSpec: Claim['spec']) => ({
    ...claimSpec,
    ...(!old.volumeName && { volumeName: '' }),
    ...(old.storageClassName === undefined && { storageClassName: '' }),
    ...(status?.phase === 'Bound' && {
      resources: claimSpec.resources?.limits ?? {},
      volumeAttributesClassName: '',
    }),
  });
  const size = toWholeUnits(spec.resources?.requests?.storage);
  return [
    ...errorsIf(
      !isSameJson(getImmutablePart(spec), getImmutablePart(old)),
      forbiddenField(
        'spec',
        'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims',
      ),
    ),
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

function validateStorageClass(storageClass: StorageClass): FieldErrors {
  const { provisioner, allowedTopologies = [] } = storageClass;
  return [
    ...(provisioner === ''
      ? [required('provisioner')]
      : validateWith('provisioner', provisioner.toLowerCase(), checkQualifiedName)),
    ...validateEnum('reclaimPolicy', storageClass.reclaimPolicy, ['Delete', 'Retain']),
    ...validateEnum('volumeBindingMode', storageClass.volumeBindingMode, [
      'Immediate',
      'WaitForFirstConsumer',
    ]),
    ...allowedTopologies.flatMap(({ matchLabelExpressions = [] }, i) =>
      matchLabelExpressions.flatMap(({ key, values }, j) => {
        const at = `allowedTopologies[${i}].matchLabelExpressions[${j}]`;
        return [
          ...errorsIf(values.length === 0, required(`${at}.values`)),
          ...validateWith(`${at}.key`, key, checkQualifiedName),
        ];
      }),
    ),
  ];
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
      ...errorsIf(name === '', required(`${at}.name`)),
      ...validateWith(`${at}.name`, name, (text) => checkDnsSubdomain(text.toLowerCase())),
      ...errorsIf(nodeID === '', required(`${at}.nodeID`)),
      ...validateNonNegative(`${at}.allocatable.count`, allocatable?.count),
      ...errorsIf(all.findIndex((other) => other.name === name) < i, duplicate(`${at}.name`, name)),
      ...validateImmutable('spec.drivers', toGoDriver(driver), toGoDriver(old ?? driver)),
    ];
  });
}

function toGoDriver({
  name,
  nodeID,
  topologyKeys = null,
  allocatable,
}: NonNullable<CSINode['spec']['drivers']>[number]) {
  const goAllocatable = allocatable ? { Count: allocatable.count ?? null } : null;
  return { Name: name, NodeID: nodeID, TopologyKeys: topologyKeys, Allocatable: goAllocatable };
}
