/**
 * Validation of volume sources and environment variable sources (pkg/apis/core/validation,
 * validateVolumeSource, ValidateEnv).
 */

import type { ConfigMapReference, Container } from '../../kube/types';
import {
  errorsIf,
  type FieldErrors,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import {
  checkConfigKey,
  checkDnsSubdomain,
  type NameRule,
  validateRequired,
  validateWith,
} from './metadataRules';

interface FileSource {
  readonly name?: string;
  readonly secretName?: string;
  readonly defaultMode?: number;
  readonly sources?: readonly VolumeSources[];
  readonly items?: readonly {
    readonly key?: string;
    readonly path: string;
    readonly mode?: number;
    readonly fieldRef?: FieldRef;
    readonly resourceFieldRef?: object;
  }[];
}
interface FieldRef {
  readonly fieldPath: string;
}
export interface VolumeSources
  extends Readonly<
    Partial<Record<'configMap' | 'secret' | 'downwardAPI' | 'projected', FileSource>>
  > {
  readonly nfs?: { readonly server: string; readonly path: string };
  readonly hostPath?: { readonly path: string; readonly type?: string };
}

const HOST_PATH_TYPES = [
  '',
  'BlockDevice',
  'CharDevice',
  'Directory',
  'DirectoryOrCreate',
  'File',
  'FileOrCreate',
  'Socket',
];

export function validateVolumeSource(
  { configMap, secret, downwardAPI, projected, hostPath, nfs }: VolumeSources,
  field: string,
): FieldErrors {
  if (configMap) return validateFileSource(configMap, `${field}.configMap`, 'name');
  if (secret) return validateFileSource(secret, `${field}.secret`, 'secretName');
  if (hostPath)
    return [
      ...validateRequired(`${field}.hostPath.path`, hostPath.path, checkNoBacksteps),
      ...validateEnum(`${field}.hostPath.type`, hostPath.type, HOST_PATH_TYPES),
    ];
  if (nfs)
    return [
      ...errorsIf(!nfs.server, required(`${field}.nfs.server`)),
      ...errorsIf(!nfs.path, required(`${field}.nfs.path`)),
      ...errorsIf(
        nfs.path[0] !== '/',
        invalidValue(`${field}.nfs.path`, nfs.path, 'must be an absolute path'),
      ),
    ];
  if (!downwardAPI)
    return [
      ...validateFileMode(`${field}.projected.defaultMode`, projected?.defaultMode),
      ...validateEach(projected?.sources, `${field}.projected.sources`, (source, at) =>
        source.secret
          ? validateFileSource(source.secret, `${at}.secret`, 'name')
          : validateVolumeSource(source, at),
      ),
    ];
  const at = `${field}.downwardAPI`;
  return [
    ...validateFileMode(`${at}.defaultMode`, downwardAPI.defaultMode),
    ...(downwardAPI.items ?? []).flatMap(({ path, fieldRef, resourceFieldRef, mode }) => [
      ...validateRequired(`${at}.path`, path, checkRelativePath),
      ...validateFieldRef(fieldRef, at, VOLUME_FIELD_PATHS),
      ...errorsIf(
        !fieldRef && !resourceFieldRef,
        required(at, 'one of fieldRef and resourceFieldRef is required'),
      ),
      ...validateFileMode(`${at}.mode`, mode),
    ]),
  ];
}

function validateFileSource(
  files: FileSource,
  field: string,
  name: 'name' | 'secretName',
): FieldErrors {
  return [
    ...errorsIf(!files[name], required(`${field}.${name}`)),
    ...validateFileMode(`${field}.defaultMode`, files.defaultMode),
    ...validateEach(files.items, `${field}.items`, ({ key, path, mode }, at) => [
      ...errorsIf(!key, required(`${at}.key`)),
      ...validateRequired(`${at}.path`, path, checkRelativePath),
      ...validateFileMode(`${at}.mode`, mode),
    ]),
  ];
}

/** Catches `755` written without its leading zero. */
function validateFileMode(field: string, mode = 0): FieldErrors {
  return mode < 0 || mode > 0o777
    ? [invalidValue(field, mode, 'must be a number between 0 and 0777 (octal), both inclusive')]
    : NO_ERRORS;
}

const checkNoBacksteps: NameRule = (path) =>
  path.split('/').includes('..') ? ["must not contain '..'"] : [];
export const checkRelativePath: NameRule = (path) => [
  ...(path.startsWith('/') ? ['must be a relative path'] : []),
  ...checkNoBacksteps(path),
];

const IDENTITY_FIELD_PATHS = ['metadata.name', 'metadata.namespace', 'metadata.uid'];
const VOLUME_FIELD_PATHS = ['metadata.annotations', 'metadata.labels', ...IDENTITY_FIELD_PATHS];
const ENV_FIELD_PATHS = [
  ...IDENTITY_FIELD_PATHS,
  'spec.nodeName',
  'spec.serviceAccountName',
  'status.hostIP',
  'status.hostIPs',
  'status.podIP',
  'status.podIPs',
];
const POD_FIELD_PATHS = [
  ...VOLUME_FIELD_PATHS,
  ...ENV_FIELD_PATHS,
  'spec.restartPolicy',
  'spec.schedulerName',
  'status.phase',
];

function validateFieldRef(
  reference: FieldRef | undefined,
  field: string,
  supported: readonly string[],
): FieldErrors {
  const path = reference?.fieldPath;
  if (path === undefined || /^metadata\.(labels|annotations)\['.+'\]$/.test(path)) return NO_ERRORS;
  const at = `${field}.fieldRef.fieldPath`;
  return POD_FIELD_PATHS.includes(path)
    ? validateEnum(at, path, supported)
    : validateRequired(at, path, () => [
        `error converting fieldPath: field label not supported: ${path}`,
      ]);
}

const RESOURCE_FIELD_PATHS = ['limits', 'requests'].flatMap((prefix) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${prefix}.${name}`),
);
const MULTIPLE_FIELDS_ERROR = 'may not have more than one field specified at a time';

export function validateEnvValueFrom(
  { value, valueFrom }: NonNullable<Container['env']>[number],
  field: string,
): FieldErrors {
  if (valueFrom === undefined) return NO_ERRORS;
  const resource: string | undefined = Object(valueFrom).resourceFieldRef?.resource;
  const sourceCount = Object.keys(valueFrom).length;
  return [
    ...validateFieldRef(valueFrom.fieldRef, field, ENV_FIELD_PATHS),
    ...(resource?.includes('.hugepages-')
      ? NO_ERRORS
      : validateEnum(`${field}.resourceFieldRef.resource`, resource, RESOURCE_FIELD_PATHS)),
    ...validateKeyRef(valueFrom.configMapKeyRef, `${field}.configMapKeyRef`),
    ...validateKeyRef(valueFrom.secretKeyRef, `${field}.secretKeyRef`),
    ...errorsIf(
      sourceCount === 0,
      invalidValue(
        field,
        '',
        'must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef` or `secretKeyRef`',
      ),
    ),
    ...errorsIf(
      sourceCount > (value ? 0 : 1),
      invalidValue(
        field,
        '',
        value ? 'may not be specified when `value` is not empty' : MULTIPLE_FIELDS_ERROR,
      ),
    ),
  ];
}

function validateKeyRef(reference: ConfigMapReference | undefined, field: string): FieldErrors {
  if (reference === undefined) return NO_ERRORS;
  return [
    ...validateWith(`${field}.name`, reference.name ?? '', checkDnsSubdomain),
    ...validateRequired(`${field}.key`, reference.key, checkConfigKey),
  ];
}

export function validateEnvFrom({ envFrom }: Container, field: string): FieldErrors {
  return validateEach(envFrom, field, (source, at) => {
    const refFields = (['configMapRef', 'secretRef'] as const).filter((name) => source[name]);
    return [
      ...refFields.flatMap((name) =>
        validateRequired(`${at}.${name}.name`, source[name]?.name, checkDnsSubdomain),
      ),
      ...errorsIf(
        refFields.length !== 1,
        invalidValue(
          field,
          '',
          refFields.length > 1
            ? MULTIPLE_FIELDS_ERROR
            : 'must specify one of: `configMapRef` or `secretRef`',
        ),
      ),
    ];
  });
}
