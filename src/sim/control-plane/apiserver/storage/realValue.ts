/** The bytes that a real etcd holds: what etcdctl prints, and what a server makes of a user's. */

import { canonicalJson, isJsonObject } from '../../../base/kernel/json';
import { fromByteString, fromBytes, toBytes } from '../../../base/text/bytes';
import { formatYamlError, readYaml } from '../../../base/text/yamlReader';
import type { KubeObject } from '../../../kube/api/types';
import { findKindByEtcdKey, KIND_VERSIONS } from '../kinds';
import { findJsonSyntaxError } from '../kinds/jsonSyntax';
import { type Kind, withField } from '../kinds/kind';
import { DISALLOWED_BY_POLICY } from '../kinds/securityRules';
import { decodeAs, decodeKind, formatUnmarshalError } from '../server/decoding';
import { scramble, unscramble } from './ciphertext';
import { belongsUnder, parseModelValue, type StoredValue } from './modelValue';
import { decodeProtobuf, PROTOBUF_PREFIX } from './protobuf';
import { encodeProtobuf } from './protobufWriter';
import { ENCRYPTED_PREFIX } from './transformers';

export function toRealValue(key: string, value: string): string {
  const stored = parseModelValue(key, value);
  if (stored === null) return value;
  const text = serialize(key, stored.object);
  return stored.encryptedWith ? scramble(text, stored.encryptedWith) : text;
}

function serialize(key: string, object: KubeObject): string {
  // Custom resources, CRDs and APIServices have their group in the key, and are JSON.
  const bytes = key.split('/')[2]?.includes('.') ? null : encodeProtobuf(object);
  if (bytes !== null) return fromBytes(bytes);
  const { kind, ...rest } = object;
  return `${findKindByEtcdKey(key) ? JSON.stringify({ kind, ...rest }) : canonicalJson(object)}\n`;
}

/** An object's fields, or Go's error. */
type Decoded = Readonly<Record<string, unknown>> | string;

export function parseRealValue(key: string, value: string): StoredValue {
  const { text, key: encryptedWith } = value.startsWith(ENCRYPTED_PREFIX)
    ? unscramble(value)
    : { text: value, key: null };
  const kind = findKindByEtcdKey(key);
  const decoded = kind ? decodeBuiltIn(kind, text) : decodeCustom(key, text);
  if (typeof decoded === 'string')
    return { object: completeObject(kind, {}), encryptedWith, error: decoded };
  const object = completeObject(kind, replaceInvalidText(decoded));
  const flaw = findFlaw(key, kind, object);
  return { object, encryptedWith, ...(flaw && { flaw }) };
}

/** Go's JSON has U+FFFD for a byte that is not UTF-8. */
function replaceInvalidText<T>(fields: T): T {
  return JSON.parse(
    JSON.stringify(fields).replace(/\\(?:(ud...)|.)/g, (sequence, surrogate) =>
      surrogate ? '\ufffd' : sequence,
    ),
  );
}

function completeObject(kind: Kind | null, fields: Exclude<Decoded, string>): KubeObject {
  const typed = kind ? Object(decodeKind(kind, fields).value) : fields;
  const metadata = { name: '', ...typed.metadata };
  if (kind === null) return { apiVersion: '', kind: '', ...typed, metadata };
  const object = kind.applyDefaults({
    ...typed,
    apiVersion: kind.apiVersion,
    kind: kind.kind,
    metadata,
  });
  const { status } = Object(kind.prepareForCreate(object));
  if (status === undefined) return object;
  const { phase: _phase, qosClass: _qosClass, ...zeros } = status;
  return withField(object, 'status', { ...zeros, ...typed.status });
}

/** Errors, as `KIND FIELD: MESSAGE`, that components ignore or report themselves. */
const HARMLESS_ERRORS = [
  /^\w+ (\S+\.)?metadata\.(labels|annotations)\b/,
  /^Job spec\.selector:/,
  /^CronJob spec\.(schedule|timeZone): Invalid/,
  /^Deployment spec\.selector: .*empty selector/,
];

/** A real server validates nothing on read. This finds what the simulated components rely on. */
function findFlaw(key: string, kind: Kind | null, object: KubeObject): string | undefined {
  const isAgeUsed = 'status' in object || object.kind === 'Event';
  const missing = (['name', 'uid', 'creationTimestamp'] as const).find(
    (field) => !object.metadata[field] && (isAgeUsed || field !== 'creationTimestamp'),
  );
  if (missing) return `it has no metadata.${missing}`;
  if (!belongsUnder(key, object)) return 'its name or namespace does not match its key';
  if (
    object.metadata.managedFields?.some(
      ({ manager, operation, apiVersion, fieldsV1 }) =>
        !(manager && operation && apiVersion && isJsonObject(fieldsV1)),
    )
  )
    return 'an entry of metadata.managedFields is incomplete';
  const cause = kind
    ?.validate(object, null)
    .find(
      ({ field, message }) =>
        !HARMLESS_ERRORS.some((error) => error.test(`${kind.kind} ${field}: ${message}`)) &&
        !message?.endsWith(DISALLOWED_BY_POLICY),
    );
  return cause && `${cause.field}: ${cause.message}`;
}

/** The storage codec tries protobuf and JSON by their first bytes, then YAML, then base64. */
function decodeBuiltIn(kind: Kind, text: string, isUnwrapped = false): Decoded {
  if (text === PROTOBUF_PREFIX) return 'empty body';
  if (text.startsWith(PROTOBUF_PREFIX)) {
    const fields = readProtobuf(text);
    return fields === null ? 'unexpected EOF' : convert(kind, fields);
  }
  if (/^[ \t\r\n]*\{/.test(text)) {
    const error = findJsonSyntaxError(text);
    return error ? NO_TYPE + error : convert(kind, JSON.parse(text));
  }
  const decoded = decodeYaml(kind, text);
  if (typeof decoded !== 'string' || isUnwrapped) return decoded;
  return decodeAs('bytes', text).error || decodeBuiltIn(kind, fromByteString(atob(text)), true);
}

function readProtobuf(text: string): object | null {
  try {
    return decodeProtobuf(toBytes(text));
  } catch {
    return null;
  }
}

function decodeYaml(kind: Kind, text: string): Decoded {
  if (/\p{Surrogate}/u.test(text)) return 'yaml: invalid leading UTF-8 octet';
  const document = readYaml(text);
  return 'error' in document
    ? formatYamlError(document.error, text)
    : convert(kind, document.value ?? {});
}

const NO_TYPE = "couldn't get version/kind; json parse error: ";
const SCHEME = 'in scheme "pkg/api/legacyscheme/scheme.go:30"';

function convert(kind: Kind, fields: unknown): Decoded {
  if (!isJsonObject(fields))
    return (
      NO_TYPE +
      formatUnmarshalError(
        fields,
        'value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }',
      )
    );
  for (const name of ['apiVersion', 'kind'])
    if (typeof (fields[name] ?? '') !== 'string')
      return NO_TYPE + formatUnmarshalError(fields[name], `struct field .${name} of type string`);
  const { apiVersion } = fields;
  const named = fields.kind || kind.kind;
  const group = kind.apiVersion.replace(/\/?[^/]*$/, '');
  // Without a version it is read as the internal type, whose fields have other names.
  if (!apiVersion)
    return named === kind.kind
      ? {}
      : `no kind "${named}" is registered for the internal version of group "${group}" ${SCHEME}`;
  if (!KIND_VERSIONS.some((known) => known.apiVersion === apiVersion && known.kind === named))
    return `no kind "${named}" is registered for version "${apiVersion}" ${SCHEME}`;
  if (named !== kind.kind)
    return `converting (${String(apiVersion).split('/').at(-1)}.${named}) to (${group.split('.')[0] || 'core'}.${kind.kind}): unknown conversion`;
  return decodeKind(kind, fields).error || fields;
}

function decodeCustom(key: string, text: string): Decoded {
  const syntaxError = findJsonSyntaxError(text);
  if (syntaxError) return syntaxError;
  const fields: unknown = JSON.parse(text) ?? {};
  if (!isJsonObject(fields))
    return formatUnmarshalError(fields, 'value of type map[string]interface {}');
  const { apiVersion, kind } = fields;
  if (!kind || typeof kind !== 'string') return `Object 'Kind' is missing in '${text}'`;
  const [version, group] = [typeof apiVersion === 'string' ? apiVersion : '', key.split('/')[2]];
  if (!version.startsWith(`${group}/`))
    return `${version.includes('/') ? '' : '/'}${version}, Kind=${kind} is unstructured and is not suitable for converting to "${group}/v1"`;
  const { value: metadata, error } = decodeAs('ObjectMeta', fields.metadata ?? {});
  return error || { ...fields, metadata };
}
