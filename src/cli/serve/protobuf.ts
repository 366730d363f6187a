import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';
import table from './protobuf.json' with { type: 'json' };

/**
 * Clients that are written with client-go's typed interface (most `kubectl create …`, `kubectl auth`, helm for its
 * releases) send their objects as protobuf and fall back on nothing. They take JSON for an answer.
 */

export class UnreadableBody extends Error {}

export function isProtobuf(type: string): boolean {
  return type.startsWith('application/vnd.kubernetes.protobuf');
}

/**
 * Fields by their numbers, written by scripts/goTypes.ts: the name in JSON (none = its fields stand beside the others),
 * the type (`[]` a list of, `{}` a map of), and `0` where JSON does not leave a zero out.
 */
type Message = Readonly<Record<number, string>>;
type Fields = Record<string, unknown>;

const MESSAGES: Readonly<Record<string, Message>> = {
  ...table,
  TypeMeta: { 1: 'apiVersion string', 2: 'kind string' },
};

/** `k8s` and a zero byte stand before each object (apimachinery runtime/serializer/protobuf). */
const PREFIX = Buffer.from('k8s\0');
/** runtime.Unknown: what it is, and the object itself. */
const ENVELOPE: Message = { 1: ' TypeMeta', 2: 'raw raw' };

/** The object that a protobuf body says, as the same client would write it in JSON. */
export function unpackProtobuf(body: Buffer): object {
  if (!body.subarray(0, PREFIX.length).equals(PREFIX))
    throw new UnreadableBody('provided data does not appear to be a protobuf message');
  try {
    const { raw = new Uint8Array(), ...type } = readMessage(body.subarray(PREFIX.length), ENVELOPE);
    const version = String(type.apiVersion)
      .replace(/^v1$/, 'core/v1')
      .replace(/(\..*)?\//, '.');
    // Options are sent in the version of what they are about.
    const known = MESSAGES[`${version}.${type.kind}`] ?? MESSAGES[`meta.v1.${type.kind}`];
    // Whatever else is sent belongs to no kind that is served: the API server says so by its path.
    return known === undefined ? type : { ...type, ...readMessage(raw as Uint8Array, known) };
  } catch (error) {
    throw new UnreadableBody(`proto: ${(error as Error).message}`);
  }
}

function readMessage(bytes: Uint8Array, message: Message): Fields {
  const reader = new BinaryReader(bytes);
  const read: Fields = {};
  while (reader.pos < reader.len) {
    const [number, wire] = reader.tag();
    const [name = '', type, zero] = message[number]?.split(' ') ?? [];
    // A field of a newer client: the real server passes over it as well.
    if (type === undefined) reader.skip(wire, number);
    else if (type.startsWith('[]')) {
      read[name] ??= [];
      (read[name] as unknown[]).push(readValue(reader, wire, type.slice(2)));
    } else if (type.startsWith('{}')) {
      const entry = readMessage(reader.bytes(), { 1: 'key string', 2: `value ${type.slice(2)} 0` });
      read[name] = { ...(read[name] ?? {}), [String(entry.key ?? '')]: entry.value ?? '' };
    } else {
      const value = readValue(reader, wire, type);
      if (name === '') Object.assign(read, value);
      else if (value || zero !== undefined) read[name] = value;
    }
  }
  return read;
}

function readValue(reader: BinaryReader, wire: WireType, type: string): unknown {
  const isNumber = type === 'int' || type === 'bool';
  if (wire !== (isNumber ? WireType.Varint : WireType.LengthDelimited))
    throw new Error(`wrong wireType = ${wire}`);
  if (isNumber) return type === 'int' ? Number(reader.int64()) : reader.bool();
  const bytes = reader.bytes();
  switch (type) {
    case 'raw':
      return bytes;
    case 'string':
      return Buffer.from(bytes).toString();
    case 'bytes':
      return Buffer.from(bytes).toString('base64');
    case 'strings':
      return readMessage(bytes, { 1: 'items []string' }).items ?? [];
    case 'Quantity':
      return readMessage(bytes, { 1: 'text string' }).text ?? '0';
    case 'FieldsV1':
    case 'RawExtension':
      return JSON.parse(String(readMessage(bytes, { 1: 'json string' }).json ?? 'null'));
    case 'IntOrString': {
      const read = readMessage(bytes, { 1: 'isText int', 2: 'number int', 3: 'text string' });
      return read.isText === 1 ? (read.text ?? '') : (read.number ?? 0);
    }
    case 'Time':
    case 'MicroTime': {
      if (bytes.length === 0) return null;
      const { seconds = 0, nanos = 0 } = readMessage(bytes, { 1: 'seconds int', 2: 'nanos int' });
      const part = type === 'Time' ? '' : `.${String(nanos).padStart(9, '0').slice(0, 6)}`;
      return `${new Date(Number(seconds) * 1000).toISOString().slice(0, 19)}${part}Z`;
    }
    default:
      return readMessage(bytes, MESSAGES[type] ?? {});
  }
}
