/**
 * Validation of the volume sources of pods and PersistentVolumes (pkg/apis/core/validation,
 * validateVolumeSource and ValidatePersistentVolumeSpec).
 */

import { checkDnsLabel, checkDnsSubdomain, type NameRule } from '../../../kube/api/nameRules';
import type { PersistentVolumeClaim } from '../../../kube/api/storage';
import type { Labels, ObjectMeta, PodSpec } from '../../../kube/api/types';
import { validateClaimSpec } from './claimRules';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  requireFields,
  tooLongError,
  unsupported,
  validateEach,
  validateEntries,
  validateEnum,
  validateRange,
} from './fieldErrors';
import { validateIfSet, validateOptional, validateRequired, validateWith } from './metadataRules';
import { validateTemplateMetadata } from './objectMetaRules';
import {
  checkNoBacksteps,
  checkRelativePath,
  validateDownwardApi,
  validateFileSource,
  validateProjection,
} from './sourceRules';

interface SecretReference {
  readonly name?: string;
  readonly namespace?: string;
}

/** The fields of all sources together. Decoding has left each source with only its own. */
interface Source
  extends Readonly<
    Partial<
      Record<
        | 'path'
        | 'type'
        | 'directory'
        | 'sizeLimit'
        | 'driver'
        | 'iqn'
        | 'initiatorName'
        | 'targetPortal'
        | 'datasetName'
        | 'datasetUUID'
        | 'registry'
        | 'tenant'
        | 'diskURI'
        | 'cachingMode'
        | 'kind'
        | 'volumeName'
        | 'volumeNamespace'
        | 'secretNamespace'
        | 'endpointsNamespace'
        | 'pullPolicy',
        string
      > &
        Record<'partition' | 'lun', number> &
        Record<'chapAuthDiscovery' | 'chapAuthSession', boolean> &
        Record<'targetWWNs' | 'wwids', readonly string[]> &
        Record<'secretRef' | (typeof CSI_SECRET_FIELDS)[number], SecretReference>
    >
  > {
  readonly options?: Labels;
  readonly volumeClaimTemplate?: Pick<PersistentVolumeClaim, 'spec'> & {
    readonly metadata?: ObjectMeta;
  };
}

export type Volumes = ReadonlyMap<string, Readonly<Record<string, unknown>>>;

/** `isPersistent` is true for the source of a PersistentVolume, whose Secrets have a namespace. */
type SourceRule = (source: Source, field: string, isPersistent: boolean) => FieldErrors;

const CSI_SECRET_FIELDS = [
  'controllerPublishSecretRef',
  'controllerExpandSecretRef',
  'nodePublishSecretRef',
  'nodeExpandSecretRef',
] as const;
const HOST_PATH_TYPES =
  ',BlockDevice,CharDevice,Directory,DirectoryOrCreate,File,FileOrCreate,Socket'.split(',');

const requireOnly =
  (names: string): SourceRule =>
  (source, field) =>
    requireFields(source, field, names);

const validateDisk =
  (idField: string): SourceRule =>
  (source, field) => [
    ...requireFields(source, field, idField),
    ...validateRange(`${field}.partition`, source.partition || undefined, 1, 255),
  ];

const SOURCE_RULES: Readonly<Record<string, SourceRule>> = {
  emptyDir: ({ sizeLimit }, field) =>
    sizeLimit?.startsWith('-')
      ? [forbiddenField(`${field}.sizeLimit`, 'SizeLimit field must be a valid resource quantity')]
      : NO_ERRORS,
  hostPath: ({ path, type }, field) => [
    ...validateRequired(`${field}.path`, path, checkNoBacksteps),
    ...(path ? validateEnum(`${field}.type`, type, HOST_PATH_TYPES) : NO_ERRORS),
  ],
  local: ({ path }, field) => validateRequired(`${field}.path`, path, checkNoBacksteps),
  gitRepo: (source, field) => [
    ...requireFields(source, field, 'repository'),
    ...validateOptional(`${field}.directory`, source.directory, checkRelativePath),
  ],
  gcePersistentDisk: validateDisk('pdName'),
  awsElasticBlockStore: validateDisk('volumeID'),
  secret: (source, field) => validateFileSource(source, field, 'secretName'),
  configMap: (source, field) => validateFileSource(source, field, 'name'),
  downwardAPI: validateDownwardApi,
  projected: validateProjection,
  nfs: (source, field) => [
    ...requireFields(source, field, 'server path'),
    ...errorsIf(
      !source.path?.startsWith('/'),
      invalidValue(`${field}.path`, source.path, 'must be an absolute path'),
    ),
  ],
  iscsi: (source, field, isPersistent) => {
    const checkName: NameRule = (name) => {
      if (ISCSI_NAME_PATTERN.test(name)) return [];
      const hint =
        isPersistent || /^(iqn|eui|naa)/.test(name) ? '' : ' starting with iqn, eui, or naa';
      return [`must be valid format${hint}`];
    };
    return [
      ...requireFields(source, field, 'targetPortal'),
      ...validateRequired(`${field}.iqn`, source.iqn, checkName),
      ...validateRange(`${field}.lun`, source.lun, 0, 255),
      ...errorsIf(
        (source.chapAuthDiscovery || source.chapAuthSession) && !source.secretRef,
        required(`${field}.secretRef`),
      ),
      ...errorsIf(isPersistent, ...validateSecretRef(source, field, false)),
      ...validateIfSet(`${field}.initiatorname`, source.initiatorName, checkName),
    ];
  },
  glusterfs: (source, field) => [
    ...requireFields(source, field, 'endpoints path'),
    ...errorsIf(
      source.endpointsNamespace === '',
      invalidValue(
        `${field}.endpointsNamespace`,
        '',
        'if the endpointnamespace is set, it must be a valid namespace name',
      ),
    ),
    ...validateOptional(`${field}.endpointsNamespace`, source.endpointsNamespace, checkDnsLabel),
  ],
  flocker: ({ datasetName: name, datasetUUID: uuid }, field) => [
    ...errorsIf(!name && !uuid, required(field, 'one of datasetName and datasetUUID is required')),
    ...errorsIf(
      name && uuid,
      invalidValue(
        field,
        'resource',
        'datasetName and datasetUUID can not be specified simultaneously',
      ),
    ),
    ...errorsIf(
      name?.includes('/'),
      invalidValue(`${field}.datasetName`, name, "must not contain '/'"),
    ),
  ],
  persistentVolumeClaim: requireOnly('claimName'),
  rbd: requireOnly('monitors image'),
  cinder: (source, field, isPersistent) => [
    ...requireFields(source, field, 'volumeID'),
    ...validateSecretRef(source, field, isPersistent),
  ],
  cephfs: requireOnly('monitors'),
  quobyte: validateQuobyte,
  fc: ({ targetWWNs: names, wwids, lun }, field) => [
    ...errorsIf(
      !names && !wwids,
      required(`${field}.targetWWNs`, 'must specify either targetWWNs or wwids, but not both'),
    ),
    ...errorsIf(
      names && wwids,
      invalidValue(
        `${field}.targetWWNs`,
        names,
        'targetWWNs and wwids can not be specified simultaneously',
      ),
    ),
    ...errorsIf(
      names && lun === undefined,
      required(`${field}.lun`, 'lun is required if targetWWNs is specified'),
    ),
    ...validateRange(`${field}.lun`, names && lun, 0, 255),
  ],
  flexVolume: (source, field) => [
    ...requireFields(source, field, 'driver'),
    ...validateEntries(source.options, `${field}.options`, (key, _, at) =>
      errorsIf(
        /^([^/]*\.)?(kubernetes|k8s)\.io(\/|$)/i.test(key),
        invalidValue(at, key, 'kubernetes.io and k8s.io namespaces are reserved'),
      ),
    ),
  ],
  azureFile: (source, field) => [
    ...requireFields(source, field, 'secretName shareName'),
    ...errorsIf(source.secretNamespace === '', required(`${field}.secretNamespace`)),
  ],
  vsphereVolume: requireOnly('volumePath'),
  photonPersistentDisk: requireOnly('pdID'),
  portworxVolume: requireOnly('volumeID'),
  azureDisk: validateAzureDisk,
  storageos: (source, field, isPersistent) => [
    ...validateRequired(`${field}.volumeName`, source.volumeName, checkDnsLabel),
    ...validateOptional(`${field}.volumeNamespace`, source.volumeNamespace, checkDnsLabel),
    ...validateSecretRef(source, field, isPersistent),
  ],
  scaleIO: requireOnly('gateway system volumeName'),
  csi: validateCsiSource,
  ephemeral: validateEphemeralSource,
  image: (source, field) =>
    validateEnum(`${field}.pullPolicy`, source.pullPolicy, ['Always', 'IfNotPresent', 'Never']),
};

function validateSecretRef({ secretRef }: Source, field: string, isPersistent: boolean) {
  return secretRef
    ? requireFields(secretRef, `${field}.secretRef`, isPersistent ? 'name namespace' : 'name')
    : NO_ERRORS;
}

const ISCSI_NAME_PATTERN =
  /^iqn\.\d{4}-\d{2}\.[A-Za-z0-9.-]+:[^,;*&$|\s]+$|^eui.[A-Za-z0-9]{16}$|^naa.[A-Za-z0-9]{32}$/;

function validateQuobyte(source: Source, field: string): FieldErrors {
  const { registry, tenant = '' } = source;
  const detail = 'must be a host:port pair or multiple pairs separated by commas';
  const tenantDetail = 'must be a UUID and may not exceed a length of 64 characters';
  const addressErrors = (registry ?? '')
    .split(',')
    .filter((address) => !/^(\[[^\]]*\]|[^:[\]]*):[^:]*$/.test(address))
    .map(() => invalidValue(`${field}.registry`, registry, detail));
  return [
    ...errorsIf(!registry, required(`${field}.registry`, detail)),
    ...errorsIf(
      registry,
      ...(tenant.length > 64 ? [required(`${field}.tenant`, tenantDetail)] : addressErrors),
    ),
    ...requireFields(source, field, 'volume'),
  ];
}

function validateAzureDisk(source: Source, field: string): FieldErrors {
  const { diskURI = '', cachingMode, kind } = source;
  const [prefix, format] =
    kind === 'Managed'
      ? [
          '/subscriptions/',
          '/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}',
        ]
      : [
          'https://',
          'https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd',
        ];
  return [
    ...requireFields(source, field, 'diskName diskURI'),
    ...validateEnum(`${field}.cachingMode`, cachingMode, ['None', 'ReadOnly', 'ReadWrite']),
    ...validateEnum(`${field}.kind`, kind, ['Dedicated', 'Managed', 'Shared']),
    ...errorsIf(!diskURI.startsWith(prefix), unsupported(`${field}.diskURI`, diskURI, [format])),
  ];
}

function validateCsiSource(source: Source, field: string, isPersistent: boolean): FieldErrors {
  const driverErrors = validateCsiDriverName(`${field}.driver`, source.driver);
  const { nodePublishSecretRef: reference } = source;
  if (!isPersistent)
    return [
      ...driverErrors,
      ...errorsIf(reference && !reference.name, required(`${field}.nodePublishSecretRef.name`)),
      ...validateOptional(`${field}.name`, reference?.name, checkDnsSubdomain),
    ];
  return [
    ...driverErrors,
    ...requireFields(source, field, 'volumeHandle'),
    ...CSI_SECRET_FIELDS.flatMap((name) =>
      source[name]
        ? [
            ...validateRequired(`${field}.${name}.name`, source[name].name, checkDnsSubdomain),
            ...validateRequired(
              `${field}.${name}.namespace`,
              source[name].namespace,
              checkDnsLabel,
            ),
          ]
        : NO_ERRORS,
    ),
  ];
}

/** Matches ValidateCSIDriverName. */
export function validateCsiDriverName(field: string, name = ''): FieldErrors {
  return [
    ...errorsIf(name === '', required(field)),
    ...errorsIf(name.length > 63, tooLongError(field, 63)),
    ...validateWith(field, name, () => checkDnsSubdomain(name.toLowerCase())),
  ];
}

function validateEphemeralSource({ volumeClaimTemplate: template }: Source, field: string) {
  const at = `${field}.volumeClaimTemplate`;
  if (template === undefined) return [required(at)];
  return [
    ...validateTemplateMetadata(template.metadata, `${at}.metadata`),
    ...validateClaimSpec(template.spec, `${at}.spec`),
  ];
}

/** The sources of a pod's volume, in the order in which the server checks them. */
const POD_SOURCES =
  'emptyDir hostPath gitRepo gcePersistentDisk awsElasticBlockStore secret nfs iscsi glusterfs flocker persistentVolumeClaim rbd cinder cephfs quobyte downwardAPI fc flexVolume configMap azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk storageos projected scaleIO csi ephemeral image'.split(
    ' ',
  );
export const PERSISTENT_SOURCES =
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'.split(
    ' ',
  );

/** The names that upstream's errors give some sources. */
const EXTRA_SOURCE_NAMES: Labels = { cephfs: 'cephFS', downwardAPI: 'downwarAPI' };

/** Validates the first source of a volume, adds the caller's `sourceErrors` and forbids other sources. */
export function validateVolumeSource(
  volume: object,
  field: string,
  isPersistent: boolean,
  sourceErrors: FieldErrors,
): FieldErrors {
  const order = isPersistent ? PERSISTENT_SOURCES : POD_SOURCES;
  const [first, ...extra] = Object.keys(volume)
    .filter((name) => order.includes(name))
    .sort((a, b) => order.indexOf(a) - order.indexOf(b));
  if (first === undefined) return [required(field, 'must specify a volume type')];
  const at = `${field}.${first === 'gcePersistentDisk' ? 'persistentDisk' : first}`;
  return [
    ...(SOURCE_RULES[first]?.(Object(volume)[first], at, isPersistent) ?? NO_ERRORS),
    ...sourceErrors,
    ...extra.flatMap((name) =>
      // Upstream forgets to count the sources before this one.
      isPersistent && name === 'flexVolume'
        ? (SOURCE_RULES[name]?.(Object(volume)[name], `${field}.${name}`, true) ?? NO_ERRORS)
        : forbiddenField(
            `${field}.${EXTRA_SOURCE_NAMES[name] ?? name}`,
            'may not specify more than 1 volume type',
          ),
    ),
  ];
}

/** The initiator's interface is named after the volume and the portal. */
export function validateIscsiNameLength(
  volume: object,
  name: string,
  field: string,
  shown: string,
): FieldErrors {
  const { iscsi } = volume as { readonly iscsi?: Source };
  return iscsi?.initiatorName !== undefined && `${name}:${iscsi.targetPortal}`.length > 64
    ? [
        invalidValue(
          field,
          shown,
          'Total length of <volume name>:<iscsi.targetPortal> must be under 64 characters if iscsi.initiatorName is specified.',
        ),
      ]
    : NO_ERRORS;
}

/** Returns the errors and the valid volumes. `podName` is '' for a template. */
export function validatePodVolumes({ volumes }: PodSpec, field: string, podName: string) {
  const valid = new Map<string, Readonly<Record<string, unknown>>>();
  const getClaimName = ({ name }: Readonly<Record<string, unknown>>) => `${podName}-${name}`;
  const errors = validateEach(volumes, field, (volume, at) => {
    const name = String(volume.name ?? '');
    const claimName: unknown = Object(volume.persistentVolumeClaim).claimName;
    const own = [
      ...validateVolumeSource(
        volume,
        at,
        false,
        validateIscsiNameLength(volume, name, `${at}.name`, name),
      ),
      ...(volume.ephemeral && podName && name
        ? checkDnsSubdomain(getClaimName(volume)).map((problem) =>
            invalidValue(`${at}.name`, name, `PVC name "${getClaimName(volume)}": ${problem}`),
          )
        : NO_ERRORS),
      ...validateRequired(`${at}.name`, name, checkDnsLabel),
      ...(valid.has(name) ? [duplicate(`${at}.name`, name)] : NO_ERRORS),
    ];
    if (own.length === 0) valid.set(name, volume);
    return podName &&
      claimName &&
      volumes?.some((other) => other.ephemeral && getClaimName(other) === claimName)
      ? [
          ...own,
          invalidValue(
            `${at}.persistentVolumeClaim.claimName`,
            claimName,
            'must not reference a PVC that gets created for an ephemeral volume',
          ),
        ]
      : own;
  });
  return { errors, valid };
}
