/**
 * The ConfigMap, Secret and ServiceAccount kinds (pkg/apis/core/validation, ValidateConfigMap,
 * ValidateSecret).
 */

import { isSameJson } from '../../../base/kernel/json';
import { ACCOUNT_NAME_ANNOTATION } from '../../../kube/api/accountTokens';
import type { ConfigMap, KubeObject, Labels } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN } from './columns';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  tooLongError,
  validateImmutable,
} from './fieldErrors';
import { findJsonSyntaxError } from './jsonSyntax';
import { defineTypedKind, getField } from './kind';
import { checkConfigKey, validateWith } from './metadataRules';

/** MaxSecretSize, which applies to ConfigMaps too. */
const MAX_DATA_BYTES = 1024 * 1024;
const UTF8 = new TextEncoder();

export const configMapKind = defineTypedKind<ConfigMap>({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  resource: 'configmaps',
  isNamespaced: true,
  shortNames: ['cm'],
  subresources: [],
  validate: (object, before) => {
    const { data = {}, binaryData = {} } = object;
    const size = UTF8.encode(Object.values(data).join('')).length + countDecodedBytes(binaryData);
    return [
      ...validateImmutableData(object, before),
      ...validateDataKeys('data', data),
      ...Object.keys(data)
        .filter((key) => Object.hasOwn(binaryData, key))
        .map((key) => invalidValue(`data[${key}]`, key, 'duplicate of key present in binaryData')),
      ...validateDataKeys('binaryData', binaryData),
      ...errorsIf(size > MAX_DATA_BYTES, tooLongError('[]', MAX_DATA_BYTES)),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<ConfigMap>('Data', ({ data, binaryData }) => countKeys(data) + countKeys(binaryData)),
    AGE_COLUMN,
  ],
});

interface Secret extends KubeObject {
  readonly type?: string;
  /** Values are base64-encoded. */
  readonly data?: Labels;
  /** Write-only; merged into `data`. */
  readonly stringData?: Labels;
}

export const secretKind = defineTypedKind<Secret>({
  apiVersion: 'v1',
  kind: 'Secret',
  resource: 'secrets',
  isNamespaced: true,
  subresources: [],
  applyDefaults: (input) => {
    const secret = input.type ? input : { ...input, type: 'Opaque' };
    const { stringData, ...rest } = secret;
    if (stringData === undefined) return secret;
    const encoded = Object.entries(stringData).map(([key, text]) => [
      key,
      btoa(Array.from(UTF8.encode(text), (byte) => String.fromCharCode(byte)).join('')),
    ]);
    return { ...rest, data: { ...rest.data, ...Object.fromEntries(encoded) } };
  },
  validate: (secret, before) => [
    ...validateImmutable('type', secret.type, (before ?? secret).type),
    ...validateImmutableData(secret, before),
    ...validateDataKeys('data', secret.data),
    ...errorsIf(
      countDecodedBytes(secret.data) > MAX_DATA_BYTES,
      tooLongError('data', MAX_DATA_BYTES),
    ),
    ...validateSecretType(secret),
  ],
  getWarnings: ({ type, data = {} }) =>
    type !== TLS_SECRET_TYPE
      ? []
      : Object.entries({ certificate: data['tls.crt'], key: data['tls.key'] })
          .filter(([, bytes = '']) => !atob(bytes).includes('-----BEGIN '))
          .slice(0, 1)
          .map(([inputName]) => `tls: failed to find any PEM data in ${inputName} input`),
  fields: ({ type = '' }) => ({ type }),
  columns: [
    NAME_COLUMN,
    column<Secret>('Type', ({ type = '' }) => type),
    column<Secret>('Data', ({ data }) => countKeys(data)),
    AGE_COLUMN,
  ],
});

const TLS_SECRET_TYPE = 'kubernetes.io/tls';

function validateSecretType({ type, data = {}, metadata }: Secret): FieldErrors {
  const requireKeys = (...keys: string[]) =>
    keys.flatMap((key) => errorsIf(!(key in data), required(`data[${key}]`)));
  switch (type) {
    case 'kubernetes.io/service-account-token':
      return errorsIf(
        !metadata.annotations?.[ACCOUNT_NAME_ANNOTATION],
        required(`metadata.annotations[${ACCOUNT_NAME_ANNOTATION}]`),
      );
    case 'kubernetes.io/dockercfg':
    case 'kubernetes.io/dockerconfigjson': {
      const key = type.replace(/^.*\//, '.');
      const detail = key in data ? checkDockerConfig(atob(data[key] ?? '')) : '';
      return detail === ''
        ? requireKeys(key)
        : [invalidValue(`data[${key}]`, '<secret contents redacted>', detail)];
    }
    case 'kubernetes.io/basic-auth':
      return 'username' in data || 'password' in data
        ? NO_ERRORS
        : requireKeys('username', 'password');
    case 'kubernetes.io/ssh-auth':
      return errorsIf(!data['ssh-privatekey'], required('data[ssh-privatekey]'));
    case TLS_SECRET_TYPE:
      return requireKeys('tls.crt', 'tls.key');
    default:
      return NO_ERRORS;
  }
}

function checkDockerConfig(text: string): string {
  const error = findJsonSyntaxError(text);
  if (error !== '' || /^\s*[{n]/.test(text)) return error;
  const type =
    { '[': 'array', '"': 'string', t: 'bool', f: 'bool' }[text.trim().charAt(0)] ?? 'number';
  return `json: cannot unmarshal ${type} into Go value of type map[string]interface {}`;
}

function validateImmutableData(object: KubeObject, before: KubeObject | null): FieldErrors {
  if (before === null || getField(before, 'immutable') !== true) return NO_ERRORS;
  return ['immutable', 'data', 'binaryData']
    .filter((name) => !isSameJson(getField(object, name), getField(before, name)))
    .map((name) => forbiddenField(name, 'field is immutable when `immutable` is set'));
}

function validateDataKeys(field: string, data: Labels = {}): FieldErrors {
  return Object.keys(data).flatMap((key) => validateWith(`${field}[${key}]`, key, checkConfigKey));
}

function countDecodedBytes(data: Labels = {}): number {
  return Object.values(data).reduce((sum, encoded) => sum + atob(encoded).length, 0);
}

function countKeys(map: object | undefined): number {
  return Object.keys(map ?? {}).length;
}

interface ServiceAccount extends KubeObject {
  readonly secrets?: readonly { readonly name?: string }[];
}

export const serviceAccountKind = defineTypedKind<ServiceAccount>({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  resource: 'serviceaccounts',
  isNamespaced: true,
  shortNames: ['sa'],
  subresources: ['token'],
  returnsDeleted: true,
  prepareForCreate: cleanSecretReferences,
  prepareForUpdate: cleanSecretReferences,
  columns: [
    NAME_COLUMN,
    {
      ...column<ServiceAccount>('Secrets', ({ secrets }) => countKeys(secrets)),
      until: 'noSecretsColumn',
    },
    AGE_COLUMN,
  ],
});

/** Keeps only the name of each secret reference (serviceaccount/strategy.go). */
function cleanSecretReferences(account: ServiceAccount): ServiceAccount {
  const secrets = account.secrets?.map(({ name }) => (name ? { name } : {}));
  return secrets === undefined ? account : { ...account, secrets };
}
