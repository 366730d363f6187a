/** Which key encrypts a resource, and which keys can read it (apiserver storage/value). */

export const ENCRYPTED_PREFIX = 'k8s:enc:';

export interface EncryptionKey {
  readonly provider: string;
  readonly name: string;
  /** Eight characters that stand for the secret; '' = no key made this value. */
  readonly digest: string;
}

/** The providers' keys in order, by `resource.group`, `*.group` or `*.*`; null = identity. */
export type EncryptionConfig = Readonly<Record<string, readonly (EncryptionKey | null)[]>>;

interface Resource {
  readonly apiVersion: string;
  readonly resource: string;
}

const IDENTITY = [null];

function listKeys(config: EncryptionConfig | undefined, kind: Resource | null) {
  if (config === undefined || kind === null) return IDENTITY;
  // The Events of both groups are stored as core Events.
  const group = kind.apiVersion.replace(/^events\.k8s\.io\/.*|\/?[^/]*$/, '');
  return config[`${kind.resource}.${group}`] ?? config[`*.${group}`] ?? config['*.*'] ?? IDENTITY;
}

export function getWriteKey(
  config: EncryptionConfig | undefined,
  kind: Resource | null,
): EncryptionKey | null {
  return listKeys(config, kind)[0] ?? null;
}

export function isSameKey(a: EncryptionKey | null, b: EncryptionKey | null): boolean {
  return a?.provider === b?.provider && a?.name === b?.name && a?.digest === b?.digest;
}

const WRONG_SECRET_ERRORS: Readonly<Record<string, string>> = {
  aescbc: 'invalid padding on input',
  aesgcm: 'cipher: message authentication failed',
  secretbox: 'output array was not large enough for encryption',
};

/** Returns why a value that was written with `used` cannot be read, or ''. */
export function getTransformError(
  config: EncryptionConfig | undefined,
  kind: Resource | null,
  used: EncryptionKey | null,
): string {
  const keys = listKeys(config, kind);
  if (keys === IDENTITY) return used ? 'identity transformer tried to read encrypted data' : '';
  if (keys.some((key) => isSameKey(key, used))) return '';
  const candidates = keys.filter((key) => key?.provider === used?.provider);
  if (used === null || candidates.length === 0) return 'no matching prefix found';
  if (candidates.some((key) => key?.name === used.name))
    return WRONG_SECRET_ERRORS[used.provider] as string; // a configured provider is one of these
  return `no matching key was found for the provided ${used.provider === 'secretbox' ? 'Secretbox' : 'AES'} transformer`;
}
