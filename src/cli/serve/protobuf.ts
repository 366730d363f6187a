import { BinaryReader, WireType } from '@bufbuild/protobuf/wire';

/**
 * Most `kubectl create …` send their objects as protobuf and fall back on nothing. Here stands what those commands can
 * say of the kinds that are served, with the field numbers of k8s.io/api (generated.proto of each group).
 */

export class UnreadableBody extends Error {}

export function isProtobuf(type: string): boolean {
  return type.startsWith('application/vnd.kubernetes.protobuf');
}

/** What a field holds: a value, a map of texts, or another message; `pointer`, `share` = a zero in it is meant. */
type Type = 'string' | 'number' | 'boolean' | 'pointer' | 'map' | 'bytes' | 'intOrString' | 'share';
interface Field {
  readonly name: string;
  readonly type: Type | Message;
  readonly isList?: true;
}
type Message = Readonly<Record<number, Field>>;

const one = (name: string, type: Field['type']): Field => ({ name, type });
const many = (name: string, type: Field['type']): Field => ({ name, type, isList: true });

const METADATA: Message = {
  1: one('name', 'string'),
  2: one('generateName', 'string'),
  3: one('namespace', 'string'),
  11: one('labels', 'map'),
  12: one('annotations', 'map'),
  14: many('finalizers', 'string'),
};
const SELECTOR: Message = {
  1: one('matchLabels', 'map'),
  2: many('matchExpressions', {
    1: one('key', 'string'),
    2: one('operator', 'string'),
    3: many('values', 'string'),
  }),
};
const CONTAINER: Message = {
  1: one('name', 'string'),
  2: one('image', 'string'),
  3: many('command', 'string'),
  4: many('args', 'string'),
  5: one('workingDir', 'string'),
  6: many('ports', {
    1: one('name', 'string'),
    2: one('hostPort', 'number'),
    3: one('containerPort', 'number'),
    4: one('protocol', 'string'),
    5: one('hostIP', 'string'),
  }),
  7: many('env', { 1: one('name', 'string'), 2: one('value', 'string') }),
  14: one('imagePullPolicy', 'string'),
};
const POD: Message = { 2: many('containers', CONTAINER), 3: one('restartPolicy', 'string') };

/** Objects of the kinds that these commands make. */
const OBJECTS: Readonly<Record<string, Message>> = {
  Namespace: { 1: one('metadata', METADATA) },
  ConfigMap: {
    1: one('metadata', METADATA),
    2: one('data', 'map'),
    3: one('binaryData', 'bytes'),
    4: one('immutable', 'boolean'),
  },
  Service: {
    1: one('metadata', METADATA),
    2: one('spec', {
      1: many('ports', {
        1: one('name', 'string'),
        2: one('protocol', 'string'),
        3: one('port', 'number'),
        4: one('targetPort', 'intOrString'),
        5: one('nodePort', 'number'),
      }),
      2: one('selector', 'map'),
      3: one('clusterIP', 'string'),
      4: one('type', 'string'),
      10: one('externalName', 'string'),
    }),
  },
  PodDisruptionBudget: {
    1: one('metadata', METADATA),
    2: one('spec', {
      1: one('minAvailable', 'share'),
      2: one('selector', SELECTOR),
      3: one('maxUnavailable', 'share'),
    }),
  },
  PriorityClass: {
    1: one('metadata', METADATA),
    2: one('value', 'number'),
    3: one('globalDefault', 'boolean'),
    4: one('description', 'string'),
    5: one('preemptionPolicy', 'string'),
  },
  Deployment: {
    1: one('metadata', METADATA),
    2: one('spec', {
      1: one('replicas', 'pointer'),
      2: one('selector', SELECTOR),
      3: one('template', { 1: one('metadata', METADATA), 2: one('spec', POD) }),
      4: one('strategy', { 1: one('type', 'string') }),
      5: one('minReadySeconds', 'number'),
    }),
  },
};

/** `k8s` and a zero byte stand before each object (apimachinery runtime/serializer/protobuf). */
const PREFIX = Buffer.from('k8s\0');
/** The envelope, runtime.Unknown: what it is, and the object itself. */
const ENVELOPE = { typeMeta: 1, raw: 2 } as const;

/** The object that a protobuf body says, as the same client would write it in JSON. */
export function unpackProtobuf(body: Buffer): object {
  if (!body.subarray(0, PREFIX.length).equals(PREFIX))
    throw new UnreadableBody('provided data does not appear to be a protobuf message');
  const reader = new BinaryReader(body.subarray(PREFIX.length));
  let type: { readonly apiVersion?: string; readonly kind?: string } = {};
  let raw: Uint8Array = new Uint8Array();
  while (reader.pos < reader.len) {
    const [field, wire] = reader.tag();
    if (field === ENVELOPE.typeMeta)
      type = readMessage(reader.bytes(), TYPE_META, 'the envelope') as typeof type;
    else if (field === ENVELOPE.raw) raw = reader.bytes();
    else reader.skip(wire, field);
  }
  const known = OBJECTS[type.kind ?? ''];
  // Whatever else is sent belongs to no kind that is served: the API server says so by its path.
  return known === undefined ? type : { ...type, ...readMessage(raw, known, type.kind ?? '') };
}

const TYPE_META: Message = { 1: one('apiVersion', 'string'), 2: one('kind', 'string') };

function readMessage(bytes: Uint8Array, message: Message, path: string): Record<string, unknown> {
  const reader = new BinaryReader(bytes);
  const read: Record<string, unknown> = {};
  while (reader.pos < reader.len) {
    const [number, wire] = reader.tag();
    const field = message[number];
    if (field === undefined) {
      skipEmpty(reader, number, wire, path);
      continue;
    }
    const { name, type, isList } = field;
    const value = readValue(reader, type, `${path}.${name}`);
    if (isList === true) read[name] = [...((read[name] as unknown[] | undefined) ?? []), value];
    else if (type === 'map' || type === 'bytes')
      read[name] = { ...(read[name] ?? {}), ...(value as object) };
    else if (type === 'pointer' || type === 'share' || !isZero(value)) read[name] = value;
  }
  return read;
}

/** Go writes most fields even when nothing stands in them; then they need not be known. */
function skipEmpty(reader: BinaryReader, field: number, wire: WireType, path: string): void {
  const isEmpty =
    wire === WireType.LengthDelimited
      ? isBlank(reader.bytes())
      : wire === WireType.Varint && reader.int64().toString() === '0';
  if (!isEmpty)
    throw new UnreadableBody(
      `field ${field} of ${path} is not known here in protobuf: add "--dry-run=client -o yaml" and send that with "kubectl create -f -"`,
    );
}

/** A message whose own fields are all empty, as far down as there are any. */
function isBlank(bytes: Uint8Array): boolean {
  try {
    const reader = new BinaryReader(bytes);
    while (reader.pos < reader.len) {
      const [, wire] = reader.tag();
      if (wire === WireType.LengthDelimited) {
        if (!isBlank(reader.bytes())) return false;
      } else if (wire !== WireType.Varint || reader.int64().toString() !== '0') return false;
    }
    return true;
  } catch {
    return false;
  }
}

function readValue(reader: BinaryReader, type: Field['type'], path: string): unknown {
  if (typeof type === 'object') return readMessage(reader.bytes(), type, path);
  switch (type) {
    case 'string':
      return reader.string();
    case 'boolean':
      return reader.bool();
    case 'number':
    case 'pointer':
      return Number(reader.int64());
    case 'share':
    case 'intOrString': {
      const {
        type: kind,
        number = 0,
        text = '',
      } = readMessage(reader.bytes(), INT_OR_STRING, path);
      return kind === 1 ? text : number;
    }
    case 'map':
    case 'bytes': {
      const entry = new BinaryReader(reader.bytes());
      let [key, value] = ['', ''];
      while (entry.pos < entry.len) {
        const [field] = entry.tag();
        if (field === 1) key = entry.string();
        else
          value = type === 'map' ? entry.string() : Buffer.from(entry.bytes()).toString('base64');
      }
      return { [key]: value };
    }
  }
}

const INT_OR_STRING: Message = {
  1: one('type', 'number'),
  2: one('number', 'number'),
  3: one('text', 'string'),
};

function isZero(value: unknown): boolean {
  if (typeof value === 'object' && value !== null) return Object.keys(value).length === 0;
  return value === '' || value === 0 || value === false;
}
