/**
 * Validation of the sources of environment variables and of files in a volume
 * (pkg/apis/core/validation, ValidateEnv and validateProjectionSources).
 */

import type { ResourceFieldReference } from '../../../kube/api/containerTypes';
import {
  checkDnsSubdomain,
  checkQualifiedName,
  maskTrailingDash,
  type NameRule,
} from '../../../kube/api/nameRules';
import type { ConfigMapReference, Container } from '../../../kube/api/types';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
  validateRequiredEnum,
} from './fieldErrors';
import { checkConfigKey, validateOptional, validateRequired, validateWith } from './metadataRules';

interface FieldRef {
  readonly apiVersion?: string;
  readonly fieldPath: string;
}
export interface FileSource {
  readonly name?: string;
  readonly secretName?: string;
  readonly defaultMode?: number;
  readonly items?: readonly {
    readonly key?: string;
    readonly path: string;
    readonly mode?: number;
    readonly fieldRef?: FieldRef;
    readonly resourceFieldRef?: ResourceFieldReference;
  }[];
  readonly sources?: readonly Projection[];
}
export interface Projection
  extends Readonly<Partial<Record<'secret' | 'configMap' | 'downwardAPI', FileSource>>> {
  readonly serviceAccountToken?: { readonly path: string; readonly expirationSeconds?: number };
}

export const checkNoBacksteps: NameRule = (path) =>
  path.split('/').includes('..') ? ["must not contain '..'"] : [];

export const checkRelativePath: NameRule = (path) => [
  ...(path.startsWith('/') ? ['must be a relative path'] : []),
  ...checkNoBacksteps(path),
];

/** The kubelet reserves the names that start with `..` for its atomic writer. */
const checkFilePath: NameRule = (path) => [
  ...checkRelativePath(path),
  ...(path.startsWith('..') && !path.startsWith('../') ? ["must not start with '..'"] : []),
];

/** Catches `755` written without its leading zero. */
function validateFileMode(field: string, mode = 0): FieldErrors {
  return mode < 0 || mode > 0o777
    ? [invalidValue(field, mode, 'must be a number between 0 and 0777 (octal), both inclusive')]
    : NO_ERRORS;
}

/** Validates a ConfigMap or Secret source. `validatePath` adds a rule for each file. */
export function validateFileSource(
  source: object,
  field: string,
  name: 'name' | 'secretName',
  validatePath = (_path: string) => NO_ERRORS,
): FieldErrors {
  const files: FileSource = source;
  return [
    ...(files[name] ? NO_ERRORS : [required(`${field}.${name}`)]),
    ...validateFileMode(`${field}.defaultMode`, files.defaultMode),
    ...validateEach(files.items, `${field}.items`, ({ key, path, mode }, at) => [
      ...(key ? NO_ERRORS : [required(`${at}.key`)]),
      ...validateRequired(`${at}.path`, path, checkFilePath),
      ...validateFileMode(`${at}.mode`, mode),
      ...validatePath(path),
    ]),
  ];
}

export function validateDownwardApi(source: object, field: string): FieldErrors {
  const { defaultMode, items = [] }: FileSource = source;
  return [
    ...validateFileMode(`${field}.defaultMode`, defaultMode),
    ...items.flatMap((item) => validateDownwardFile(item, field)),
  ];
}

function validateDownwardFile(
  { path, fieldRef, resourceFieldRef, mode }: NonNullable<FileSource['items']>[number],
  field: string,
): FieldErrors {
  const bothDetail = 'fieldRef and resourceFieldRef can not be specified simultaneously';
  return [
    ...validateRequired(`${field}.path`, path, checkFilePath),
    ...(fieldRef
      ? validateFieldRef(fieldRef, field, VOLUME_FIELD_PATHS)
      : validateResourceFieldRef(resourceFieldRef, field, true)),
    ...(fieldRef && resourceFieldRef ? [invalidValue(field, 'resource', bothDetail)] : NO_ERRORS),
    ...(fieldRef || resourceFieldRef
      ? NO_ERRORS
      : [required(field, 'one of fieldRef and resourceFieldRef is required')]),
    ...validateFileMode(`${field}.mode`, mode),
  ];
}

export function validateProjection(projected: object, field: string): FieldErrors {
  const { defaultMode, sources }: FileSource = projected;
  const paths = new Set<string>();
  const validateUniquePath = (path: string, shown = path) => {
    const isTaken = path !== '' && paths.has(path);
    paths.add(path);
    return isTaken ? [invalidValue(field, shown, 'conflicting duplicate paths')] : NO_ERRORS;
  };
  return [
    ...validateFileMode(`${field}.defaultMode`, defaultMode),
    ...validateEach(sources, `${field}.sources`, (source, at) => {
      const { downwardAPI, serviceAccountToken: token } = source;
      return [
        ...(['secret', 'configMap'] as const).flatMap((name) =>
          source[name]
            ? validateFileSource(source[name], `${at}.${name}`, 'name', (path) =>
                validateUniquePath(path, source[name]?.name ?? ''),
              )
            : NO_ERRORS,
        ),
        ...(downwardAPI?.items?.flatMap((item) => [
          ...validateDownwardFile(item, `${at}.downwardAPI`),
          ...validateUniquePath(item.path),
        ]) ?? NO_ERRORS),
        ...validateTokenLifetime(
          `${at}.serviceAccountToken.expirationSeconds`,
          token?.expirationSeconds,
        ),
        ...(token ? validateRequired(`${field}.path`, token.path, checkFilePath) : NO_ERRORS),
        ...(Object.keys(source).length > 1
          ? [forbiddenField(at, 'may not specify more than 1 volume type per source')]
          : NO_ERRORS),
      ];
    }),
  ];
}

export function validateTokenLifetime(field: string, seconds = 600): FieldErrors {
  if (seconds < 600)
    return [invalidValue(field, seconds, 'may not specify a duration less than 10 minutes')];
  return seconds > 2 ** 32
    ? [invalidValue(field, seconds, 'may not specify a duration larger than 2^32 seconds')]
    : NO_ERRORS;
}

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
  if (reference === undefined) return NO_ERRORS;
  const { apiVersion = 'v1', fieldPath: path } = reference;
  if (apiVersion === 'v1' && supported.includes(path)) return NO_ERRORS;
  const at = `${field}.fieldRef.fieldPath`;
  const reject = (detail: string) =>
    validateRequired(at, path, () => [`error converting fieldPath: ${detail}`]);
  if (apiVersion !== 'v1') return reject(`unsupported pod version: ${apiVersion}`);
  const [, map, key = ''] = /^(.+?)\['(.*)'\]$/.exec(path) ?? [];
  if (map === 'metadata.labels' || map === 'metadata.annotations')
    return validateWith(`${field}.fieldRef`, key, () =>
      checkQualifiedName(map === 'metadata.labels' ? key : key.toLowerCase()),
    );
  if (map !== undefined) return reject(`field label does not support subscript: ${path}`);
  const current = path === 'spec.host' ? 'spec.nodeName' : path;
  return POD_FIELD_PATHS.includes(current)
    ? validateEnum(at, current, supported)
    : reject(`field label not supported: ${path}`);
}

const RESOURCE_FIELD_PATHS = ['limits', 'requests'].flatMap((prefix) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${prefix}.${name}`),
);
const BYTE_DIVISORS = '1 1k 1M 1G 1T 1P 1E 1Ki 1Mi 1Gi 1Ti 1Pi 1Ei'.split(' ');

function validateResourceFieldRef(
  reference: ResourceFieldReference | undefined,
  parentField: string,
  isVolume = false,
): FieldErrors {
  if (reference === undefined) return NO_ERRORS;
  const { containerName, resource, divisor = '0' } = reference;
  const field = `${parentField}.resourceFieldRef`;
  const [, name = ''] =
    /^(?:limits|requests)\.(cpu$|memory$|ephemeral-storage$|hugepages(?=-))/.exec(resource) ?? [];
  const divisors = name === 'cpu' ? ['1m', '1'] : BYTE_DIVISORS;
  const noun = name === 'ephemeral-storage' ? 'local ephemeral storage' : name;
  return [
    ...(isVolume && !containerName
      ? [required(`${field}.containerName`)]
      : errorsIf(
          !name,
          ...validateRequiredEnum(`${field}.resource`, resource, RESOURCE_FIELD_PATHS),
        )),
    ...errorsIf(
      name && divisor !== '0' && !divisors.includes(divisor),
      invalidValue(
        `${field}.divisor`,
        resource,
        `only divisor's values ${divisors.join(name === 'cpu' ? ' and ' : ', ')} are supported with the ${noun} resource`,
      ),
    ),
  ];
}

/** Since 1.32, any printable ASCII character except `=`. */
const checkEnvName: NameRule = (name) =>
  /^[ -<>-~]+$/.test(name)
    ? []
    : [
        "a valid environment variable name must consist only of printable ASCII characters other than '='",
      ];

/** Validates `env` and `envFrom` of the container at `field`. */
export function validateEnv(container: Container, field: string): FieldErrors {
  return [
    ...validateEach(container.env, `${field}.env`, (envVar, at) => [
      ...validateRequired(`${at}.name`, envVar.name, checkEnvName),
      ...validateEnvValueFrom(envVar, `${at}.valueFrom`),
    ]),
    ...validateEnvFrom(container, `${field}.envFrom`),
  ];
}

const MULTIPLE_FIELDS_ERROR = 'may not have more than one field specified at a time';

function validateEnvValueFrom(
  { value, valueFrom }: NonNullable<Container['env']>[number],
  field: string,
): FieldErrors {
  if (valueFrom === undefined) return NO_ERRORS;
  const sourceCount = Object.keys(valueFrom).length;
  return [
    ...validateFieldRef(valueFrom.fieldRef, field, ENV_FIELD_PATHS),
    ...validateResourceFieldRef(valueFrom.resourceFieldRef, field),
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

function validateEnvFrom({ envFrom }: Container, field: string): FieldErrors {
  return validateEach(envFrom, field, (source, at) => {
    const refFields = (['configMapRef', 'secretRef'] as const).filter((name) => source[name]);
    return [
      ...validateOptional(`${at}.prefix`, source.prefix, checkEnvName),
      ...refFields.flatMap((name) =>
        validateRequired(`${at}.${name}.name`, source[name]?.name, (text) =>
          checkDnsSubdomain(maskTrailingDash(text)),
        ),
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
