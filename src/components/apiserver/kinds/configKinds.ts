import { isSameJson } from '../../../kernel/json';
import type { ConfigMap, KubeObject, Labels } from '../../../kube/types';
import {
  type Causes,
  FINE,
  forbiddenField,
  invalidValue,
  overlong,
  required,
  unchanged,
  when,
} from './causes';
import { AGE, column, NAME } from './columns';
import { fieldOf, typedKind } from './kind';
import { configKey, judged } from './metadataRules';

/** What pods are given to read, and as whom they speak (pkg/apis/core/validation, ValidateConfigMap, ValidateSecret). */

/** MaxSecretSize, which holds for both. */
const BYTES_MOST = 1024 * 1024;
const UTF8 = new TextEncoder();

export const configMapKind = typedKind<ConfigMap>({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  resource: 'configmaps',
  isNamespaced: true,
  shortNames: ['cm'],
  subresources: [],
  refused: (object, before) => {
    const { data = {}, binaryData = {} } = object;
    const size = UTF8.encode(Object.values(data).join('')).length + bytesIn(binaryData);
    return [
      ...fixedCauses(object, before),
      ...keyCauses('data', data),
      ...Object.keys(data)
        .filter((key) => Object.hasOwn(binaryData, key))
        .map((key) => invalidValue(`data[${key}]`, key, 'duplicate of key present in binaryData')),
      ...keyCauses('binaryData', binaryData),
      ...when(size > BYTES_MOST, overlong('[]', BYTES_MOST)),
    ];
  },
  columns: [
    NAME,
    column<ConfigMap>('Data', ({ data, binaryData }) => sizeOf(data) + sizeOf(binaryData)),
    AGE,
  ],
});

interface Secret extends KubeObject {
  readonly type?: string;
  /** In base64. */
  readonly data?: Labels;
  /** Only ever written: it becomes part of `data`. */
  readonly stringData?: Labels;
}

export const secretKind = typedKind<Secret>({
  apiVersion: 'v1',
  kind: 'Secret',
  resource: 'secrets',
  isNamespaced: true,
  subresources: [],
  defaulted: (given) => {
    const secret = given.type ? given : { ...given, type: 'Opaque' };
    const { stringData, ...rest } = secret;
    if (stringData === undefined) return secret;
    const encoded = Object.entries(stringData).map(([key, text]) => [
      key,
      btoa(Array.from(UTF8.encode(text), (byte) => String.fromCharCode(byte)).join('')),
    ]);
    return { ...rest, data: { ...rest.data, ...Object.fromEntries(encoded) } };
  },
  refused: (secret, before) => [
    ...unchanged('type', secret.type, (before ?? secret).type),
    ...fixedCauses(secret, before),
    ...keyCauses('data', secret.data),
    ...when(bytesIn(secret.data) > BYTES_MOST, overlong('data', BYTES_MOST)),
    ...typeCauses(secret),
  ],
  warned: ({ type, data = {} }) =>
    type !== TLS
      ? []
      : Object.entries({ certificate: data['tls.crt'], key: data['tls.key'] })
          .filter(([, bytes = '']) => !atob(bytes).includes('-----BEGIN '))
          .slice(0, 1)
          .map(([what]) => `tls: failed to find any PEM data in ${what} input`),
  fields: ({ type = '' }) => ({ type }),
  columns: [
    NAME,
    column<Secret>('Type', ({ type = '' }) => type),
    column<Secret>('Data', ({ data }) => sizeOf(data)),
    AGE,
  ],
});

const TLS = 'kubernetes.io/tls';
const ACCOUNT = 'kubernetes.io/service-account.name';

function typeCauses({ type, data = {}, metadata }: Secret): Causes {
  const missing = (...keys: string[]) =>
    keys.flatMap((key) => when(!(key in data), required(`data[${key}]`)));
  switch (type) {
    case 'kubernetes.io/service-account-token':
      return when(!metadata.annotations?.[ACCOUNT], required(`metadata.annotations[${ACCOUNT}]`));
    case 'kubernetes.io/dockercfg':
    case 'kubernetes.io/dockerconfigjson': {
      const key = type.replace(/^.*\//, '.');
      const why = key in data ? jsonError(atob(data[key] ?? '')) : '';
      return why === ''
        ? missing(key)
        : [invalidValue(`data[${key}]`, '<secret contents redacted>', why)];
    }
    case 'kubernetes.io/basic-auth':
      return 'username' in data || 'password' in data ? FINE : missing('username', 'password');
    case 'kubernetes.io/ssh-auth':
      return when(!data['ssh-privatekey'], required('data[ssh-privatekey]'));
    case TLS:
      return missing('tls.crt', 'tls.key');
    default:
      return FINE;
  }
}

/** In Go's words for a wrong beginning; whatever is wrong further in is told as an early end. */
function jsonError(text: string): string {
  const first = /^\s*([^\s{])/.exec(text)?.[1];
  if (first !== undefined) return `invalid character '${first}' looking for beginning of value`;
  try {
    JSON.parse(text);
    return '';
  } catch {
    return 'unexpected end of JSON input';
  }
}

function fixedCauses(object: KubeObject, before: KubeObject | null): Causes {
  if (before === null || fieldOf(before, 'immutable') !== true) return FINE;
  return ['immutable', 'data', 'binaryData']
    .filter((name) => !isSameJson(fieldOf(object, name), fieldOf(before, name)))
    .map((name) => forbiddenField(name, 'field is immutable when `immutable` is set'));
}

function keyCauses(field: string, data: Labels = {}): Causes {
  return Object.keys(data).flatMap((key) => judged(`${field}[${key}]`, key, configKey));
}

function bytesIn(data: Labels = {}): number {
  return Object.values(data).reduce((sum, one) => sum + atob(one).length, 0);
}

function sizeOf(map: object | undefined): number {
  return Object.keys(map ?? {}).length;
}

interface ServiceAccount extends KubeObject {
  readonly secrets?: readonly { readonly name?: string }[];
}

export const serviceAccountKind = typedKind<ServiceAccount>({
  apiVersion: 'v1',
  kind: 'ServiceAccount',
  resource: 'serviceaccounts',
  isNamespaced: true,
  shortNames: ['sa'],
  subresources: ['token'],
  returnsDeleted: true,
  created: withPlainSecrets,
  updated: withPlainSecrets,
  columns: [NAME, column<ServiceAccount>('Secrets', ({ secrets }) => sizeOf(secrets)), AGE],
});

/** Of a reference only the name is kept (serviceaccount/strategy.go, cleanSecretReferences). */
function withPlainSecrets(account: ServiceAccount): ServiceAccount {
  const secrets = account.secrets?.map(({ name }) => (name ? { name } : {}));
  return secrets === undefined ? account : { ...account, secrets };
}
