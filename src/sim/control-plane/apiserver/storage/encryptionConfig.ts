/**
 * Reads the file of --encryption-provider-config (apiserver server/options/encryptionconfig,
 * apis/apiserver/validation).
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { isJsonObject } from '../../../base/kernel/json';
import { toBytes } from '../../../base/text/bytes';
import { formatYamlError, readYaml } from '../../../base/text/yamlReader';
import { getGoJsonTypeName } from '../../../kube/api/fieldTypes';
import { decodeAs } from '../server/decoding';
import type { EncryptionConfig, EncryptionKey } from './transformers';

const CIPHERS = ['aesgcm', 'aescbc', 'secretbox'] as const;
type Cipher = (typeof CIPHERS)[number];
interface KeyList {
  readonly keys?: readonly { readonly name?: string; readonly secret?: string }[];
}
type Provider = Partial<Record<Cipher | 'identity' | 'kms', KeyList>>;
interface Rule {
  readonly resources?: readonly string[];
  readonly providers?: readonly Provider[];
}

const STRUCTS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  EncryptionConfiguration: {
    apiVersion: 'string',
    kind: 'string',
    resources: '[]ResourceConfiguration',
  },
  ResourceConfiguration: { resources: '[]string', providers: '[]ProviderConfiguration' },
  ProviderConfiguration: {
    aesgcm: 'AESConfiguration',
    aescbc: 'AESConfiguration',
    secretbox: 'SecretboxConfiguration',
    identity: 'IdentityConfiguration',
    kms: 'any',
  },
  AESConfiguration: { keys: '[]Key' },
  SecretboxConfiguration: { keys: '[]Key' },
  IdentityConfiguration: {},
  Key: { name: 'string', secret: 'string' },
};

/** A string result is the error with which the server exits. */
export function parseEncryptionConfig(text: string, path: string): EncryptionConfig | string {
  const file = `encryption provider configuration file "${path}"`;
  if (text === '') return `error while parsing file: error while loading file: ${file} is empty`;
  const rules = decodeRules(text);
  if (typeof rules === 'string')
    return `error while parsing file: error decoding ${file}: ${rules}`;
  const errors = [...requireItems(rules, 'resources'), ...rules.flatMap(validateRule)];
  if (errors.length > 0)
    return `error while parsing file: ${errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]}`;
  const config: Record<string, EncryptionConfig[string]> = {};
  for (const { resources = [], providers = [] } of rules) {
    if (providers.some(({ kms }) => kms))
      return 'Orrery: KMS plugins are not simulated; use aescbc, aesgcm or secretbox';
    for (const name of resources) {
      const [resource, group] = splitResource(name);
      const mask = [`*.${group}`, '*.*'].find((wildcard) => wildcard in config);
      if (mask)
        return `error while building transformers: resource "${name}" is masked by earlier rule "${mask}"`;
      const id = `${resource}.${group}`;
      config[id] = [...(config[id] ?? []), ...providers.flatMap(toKeys)];
    }
  }
  return config;
}

function toKeys(entry: Provider): (EncryptionKey | null)[] {
  const provider = CIPHERS.find((cipher) => entry[cipher]);
  if (provider === undefined) return [null];
  return (entry[provider]?.keys ?? []).map(({ name = '', secret = '' }) => ({
    provider,
    name,
    digest: bytesToHex(sha256(toBytes(atob(secret)))).slice(0, 8),
  }));
}

function decodeRules(text: string): readonly Rule[] | string {
  // Go's scanner ends the last line before it reports the end of the stream.
  const lines = text.replace(/\n?$/, '\n');
  const document = readYaml(lines);
  if ('error' in document) return formatYamlError(document.error, lines);
  const { apiVersion, kind } = Object(document.value);
  if (!kind || !apiVersion)
    return `Object '${kind ? 'apiVersion' : 'Kind'}' is missing in '${text}'`;
  const isLegacy = apiVersion === 'v1' && kind === 'EncryptionConfig';
  if (
    !isLegacy &&
    (apiVersion !== 'apiserver.config.k8s.io/v1' || kind !== 'EncryptionConfiguration')
  )
    return `no kind ${JSON.stringify(kind)} is registered for version ${JSON.stringify(apiVersion)} in scheme "pkg/server/options/encryptionconfig/config.go:142"`;
  const unknown: string[] = [];
  let mismatch = '';
  const decode = (value: unknown, type: string, owner: string, path: string): unknown => {
    const fields = STRUCTS[type];
    if (value === null) return fields ? {} : '';
    if (type === 'any' || type === typeof value) return value;
    if (type.startsWith('[]') && Array.isArray(value))
      return value.map((item, i) => decode(item, type.slice(2), owner, `${path}[${i}]`));
    if (fields === undefined || !isJsonObject(value)) {
      mismatch ||= `json: cannot unmarshal ${getGoJsonTypeName(value)} into Go struct field ${owner}${path.replace(/\[\d+\]/g, '')} of type ${type.replace(/[A-Z]/, 'v1.$&')}`;
      return undefined;
    }
    const struct: Record<string, unknown> = {};
    for (const name of Object.keys(value).sort()) {
      if (!Object.hasOwn(fields, name))
        unknown.push(`unknown field "${`${path}.${name}`.slice(1)}"`);
      else if (value[name] !== null)
        struct[name] = decode(value[name], fields[name] ?? '', type, `${path}.${name}`);
    }
    return struct;
  };
  const { resources = [] } = Object(decode(document.value, 'EncryptionConfiguration', '', ''));
  return (
    mismatch || (unknown.length > 0 ? `strict decoding error: ${unknown.join(', ')}` : resources)
  );
}

function requireItems(items: readonly unknown[], field: string, noun = field): string[] {
  return items.length > 0 ? [] : [`${field}: Required value: at least one ${noun} is required`];
}

function reject(field: string, value: unknown, problem: string | undefined): string[] {
  return problem ? [`${field}: Invalid value: ${JSON.stringify(value)}: ${problem}`] : [];
}

function splitResource(name: string): [resource: string, group: string] {
  const [resource = '', ...group] = name.split('.');
  return [resource, group.join('.')];
}

// biome-ignore format: a table
const NAME_PROBLEMS: readonly (readonly [RegExp, string])[] = [
  [/\p{Lu}/u, 'resource name should not contain capital letters'],
  [/^(apiserveripinfo|service(ip|nodeport)allocations)$/, 'resources which do not have REST API/s cannot be encrypted'],
  [/^\*$/, "use '*.' to encrypt all the resources from core API group or *.* to encrypt all resources"],
  [/^[^.]*\.events\.k8s\.io$/, "'*.events.k8s.io' objects are stored using the 'events' API group in etcd. Use 'events' instead in the config file"],
  [/^[^.]*\.extensions$/, "'extensions' group has been removed and cannot be used for encryption"],
  [/^[^.*]*\.\*$/, 'encrypting the same resource across groups is not supported'],
];

function validateRule({ resources = [], providers = [] }: Rule, index: number): string[] {
  const field = `resources[${index}]`;
  return [
    ...requireItems(resources, `${field}.resources`),
    ...reject(`${field}.resources`, resources, findOverlap(resources)),
    ...resources.flatMap((name, i) =>
      reject(
        `${field}.resources[${i}]`,
        name,
        NAME_PROBLEMS.find(([pattern]) => pattern.test(name))?.[1],
      ),
    ),
    ...requireItems(providers, `${field}.providers`),
    ...providers.flatMap((provider, i) => validateProvider(provider, `${field}.providers[${i}]`)),
  ];
}

function findOverlap(names: readonly string[]): string | undefined {
  if (new Set(names).size < names.length)
    return 'the same resource cannot be specified multiple times';
  const parts = names.map(splitResource);
  const overlaps = parts.some(
    ([resource, group], i) =>
      resource === '*' &&
      parts.some(([, other], j) => i !== j && (group === '*' || group === other)),
  );
  return overlaps
    ? "using overlapping resources such as 'secrets' and '*.' in the same resource list is not allowed as they will be masked"
    : undefined;
}

function validateProvider(provider: Provider, field: string): string[] {
  const toGo = (list?: KeyList) =>
    list
      ? {
          Keys:
            list.keys?.map(({ name = '', secret = '' }) => ({ Name: name, Secret: secret })) ??
            null,
        }
      : null;
  const { aesgcm, aescbc, secretbox, identity = null, kms = null } = provider;
  const printed = {
    AESGCM: toGo(aesgcm),
    AESCBC: toGo(aescbc),
    Secretbox: toGo(secretbox),
    Identity: identity,
    KMS: kms,
  };
  const count = Object.values(provider).filter(Boolean).length;
  const problem =
    count === 0
      ? 'provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity'
      : 'more than one provider specified in a single element, should split into different list elements';
  const cipher = CIPHERS.find((name) => provider[name]);
  return [
    ...(count === 1 ? [] : reject(field, printed, problem)),
    ...(cipher ? validateKeys(provider[cipher] ?? {}, cipher, `${field}.${cipher}.keys`) : []),
  ];
}

function validateKeys({ keys = [] }: KeyList, cipher: Cipher, field: string): string[] {
  return [
    ...requireItems(keys, field, 'keys'),
    ...keys.flatMap((key, i) => [
      ...(['name', 'secret'] as const)
        .filter((name) => !key[name])
        .map(
          (name) =>
            `${field}[${i}].${name}: Required value: ${name} is a mandatory field for a key`,
        ),
      ...reject(`${field}[${i}].secret`, 'REDACTED', key.secret && checkSecret(key.secret, cipher)),
    ]),
  ];
}

function checkSecret(secret: string, cipher: Cipher): string {
  if (decodeAs('bytes', secret).error !== '') return 'secrets must be base64 encoded';
  const sizes = cipher === 'secretbox' ? [32] : [16, 24, 32];
  const { length } = atob(secret);
  return sizes.includes(length)
    ? ''
    : `secret is not of the expected length, got ${length}, expected one of [${sizes.join(' ')}]`;
}
