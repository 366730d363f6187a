/** Encodes an object as the generated Go code does: every field that is not a nil pointer. */

import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { fromByteString, toBytes } from '../../../base/text/bytes';
import { parseTime } from '../../../kube/api/time';
import { findSchema, MESSAGES, type MessageSchema, PROTOBUF_PREFIX } from './protobuf';

/** runtime.Unknown. */
const ENVELOPE = { 1: ' TypeMeta', 2: 'raw raw', 3: 'encoding string', 4: 'contentType string' };

/** Returns null for a kind that has no protobuf message. */
export function encodeProtobuf(object: { apiVersion: string; kind: string }): Uint8Array | null {
  const { apiVersion, kind } = object;
  const schema = findSchema(apiVersion, kind);
  if (schema === undefined) return null;
  const envelope = writeMessage({ apiVersion, kind, raw: writeMessage(object, schema) }, ENVELOPE);
  return new BinaryWriter().raw(toBytes(PROTOBUF_PREFIX)).raw(envelope).finish();
}

function writeMessage(fields: unknown, schema: MessageSchema): Uint8Array {
  const writer = new BinaryWriter();
  for (const [number, field] of Object.entries(schema)) {
    const [name = '', type = '', mark] = field.split(' ');
    const value = name === '' ? fields : Object(fields)[name];
    const writeBytes = (bytes: Uint8Array) =>
      writer.tag(Number(number), WireType.LengthDelimited).bytes(bytes);
    const write = (item: unknown, itemType: string) =>
      itemType === 'int' || itemType === 'bool'
        ? writer
            .tag(Number(number), WireType.Varint)
            .int64(BigInt.asIntN(64, BigInt(Number(item ?? 0))))
        : writeBytes(encodeValue(item, itemType));
    if (type.startsWith('[]')) for (const item of value ?? []) write(item, type.slice(2));
    else if (type.startsWith('{}')) {
      const entry = { 1: 'key string', 2: `value ${type.slice(2)}` };
      for (const key of Object.keys(value ?? {}).sort())
        writeBytes(writeMessage({ key, value: value[key] }, entry));
    } else if (value != null || (mark !== '*' && type !== 'bytes')) write(value, type);
  }
  return writer.finish();
}

function encodeValue(value: unknown, type: string): Uint8Array {
  switch (type) {
    case 'raw':
      return value as Uint8Array;
    case 'string':
      return toBytes(String(value ?? ''));
    case 'bytes':
      return toBytes(fromByteString(atob(String(value))));
    case 'strings':
      return writeMessage({ value }, { 1: 'value []string' });
    case 'Quantity':
      return writeMessage({ text: value ?? '0' }, { 1: 'text string' });
    case 'FieldsV1':
    case 'RawExtension':
      return writeMessage({ json: JSON.stringify(value) }, { 1: 'json string *' });
    case 'IntOrString':
      return writeMessage(
        typeof value === 'string' ? { isText: 1, text: value } : { number: value },
        { 1: 'isText int', 2: 'number int', 3: 'text string' },
      );
    case 'Time':
    case 'MicroTime': {
      if (!value) return new Uint8Array();
      const micros = parseTime(String(value));
      const seconds = Math.floor(micros / 1e6);
      const nanos = type === 'Time' ? 0 : (micros - seconds * 1e6) * 1000;
      return writeMessage({ seconds, nanos }, { 1: 'seconds int', 2: 'nanos int' });
    }
    default:
      return writeMessage(value, MESSAGES[type] ?? {});
  }
}
