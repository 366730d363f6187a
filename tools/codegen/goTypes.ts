/**
 * Generates the type information that only the real API server has, beyond fields.json:
 * - protobuf.json: the number of every field;
 * - merging.json: how lists merge, which fields are atomic, and which zero values Go writes;
 * - fieldOrder.json: the order in which Go writes each struct's fields;
 * - goStructs.json: the Go names of types and the order of fields, which decoding errors show;
 * - internalTypes.json: the server's internal structs, which validation errors print.
 *
 * npx tsx tools/codegen/goTypes.ts $(which kube-apiserver)
 *
 * The binary (Linux, 64-bit) is only read: Go stores every struct with its tags for reflection.
 * Comment markers are not stored, so kubectl must reach a server of the same release, whose OpenAPI
 * document has them.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { KIND_VERSIONS } from '../../src/sim/control-plane/apiserver/kinds/index.ts';
import { API_TYPES } from '../../src/sim/kube/api/fieldTypes.ts';

/** Request bodies that are needed in addition to the served kinds. */
const EXTRA_TYPES = [
  'v1/Binding',
  'autoscaling/v1/Scale',
  'policy/v1/Eviction',
  'meta/v1/DeleteOptions',
  ...['TokenRequest', 'TokenReview', 'SelfSubjectReview'].map(
    (kind) => `authentication.k8s.io/v1/${kind}`,
  ),
  ...['SubjectAccess', 'LocalSubjectAccess', 'SelfSubjectAccess', 'SelfSubjectRules'].map(
    (kind) => `authorization.k8s.io/v1/${kind}Review`,
  ),
];
/** Structs with custom JSON encodings. */
const SCALAR_STRUCT = /\.(Time|MicroTime|Quantity|IntOrString|FieldsV1|RawExtension|JSON)$/;

// ---- Types in the binary (Go: internal/abi/type.go) ----

const GO_KIND = { bool: 1, uint8: 8, map: 21, pointer: 22, slice: 23, string: 24, struct: 25 };

/** Byte offsets in the header of a 64-bit ELF file. */
const ELF_HEADER = { sectionTable: 40, sectionCount: 60, namesSection: 62 };
/** Byte offsets in the header of a section. It starts with the offset of its name. */
const SECTION_HEADER = { address: 16, fileOffset: 24, size: 32 };
const SECTION_HEADER_BYTES = 64;
/** Byte offsets in `abi.Type`. Those from 48 on depend on the kind of the type. */
const GO_TYPE = {
  flags: 20,
  kind: 23,
  name: 40,
  element: 48,
  mapElement: 56,
  fields: 56,
  fieldCount: 64,
  structPackage: 80,
};
const KIND_MASK = 31;
const NAMED_TYPE_FLAG = 4;
/** An `abi.StructField` has a pointer to its name, a pointer to its type, and its offset. */
const STRUCT_FIELD_BYTES = 24;
/** An `abi.Name` is a byte with these flags, the name, and then the tag if there is one. */
const NAME_FLAGS = { hasTag: 2, isEmbedded: 8 };

const programFile = readFileSync(process.argv[2] ?? '');
const readUint64 = (at: number) => Number(programFile.readBigUInt64LE(at));
const headers = Array.from(
  { length: programFile.readUInt16LE(ELF_HEADER.sectionCount) },
  (_, i) => readUint64(ELF_HEADER.sectionTable) + SECTION_HEADER_BYTES * i,
);
const namesHeader = headers[programFile.readUInt16LE(ELF_HEADER.namesSection)] ?? 0;
const sectionNames = readUint64(namesHeader + SECTION_HEADER.fileOffset);

function findSection(namePattern: RegExp) {
  const header = headers.findLast((candidate) => {
    const at = sectionNames + programFile.readUInt32LE(candidate);
    return namePattern.test(programFile.toString('latin1', at, programFile.indexOf(0, at)));
  });
  if (header === undefined) throw new Error(`the program has no section ${namePattern}`);
  return {
    address: readUint64(header + SECTION_HEADER.address),
    at: readUint64(header + SECTION_HEADER.fileOffset),
    size: readUint64(header + SECTION_HEADER.size),
  };
}

/** The section that holds the types. A type is identified by its offset in the file. */
const base = findSection(/^\.(rodata|data\.rel\.ro)$/);
/** Reads an address in memory, and returns the offset in the file that it stands for. */
const readPointer = (at: number) => readUint64(at) - base.address + base.at;
const readKind = (type: number) => programFile.readUInt8(type + GO_TYPE.kind) & KIND_MASK;
const readElementType = (type: number) =>
  readPointer(type + (readKind(type) === GO_KIND.map ? GO_TYPE.mapElement : GO_TYPE.element));
const isNamed = (type: number) =>
  (programFile.readUInt8(type + GO_TYPE.flags) & NAMED_TYPE_FLAG) !== 0;

/** Reads a length-prefixed string; returns it and the offset of its end. */
function readString(at: number): [string, number] {
  // The length is a varint of one or two bytes.
  const first = programFile.readUInt8(at);
  const [start, length] =
    first < 128 ? [at + 1, first] : [at + 2, first - 128 + 128 * programFile.readUInt8(at + 1)];
  return [programFile.toString('utf8', start, start + length), start + length];
}

/** Returns a qualified name such as `core.v1.Pod`. */
function readStructName(type: number): string {
  const [name = '', path = ''] = [GO_TYPE.name, GO_TYPE.structPackage].map(
    (at) => readString(base.at + programFile.readInt32LE(type + at) + 1)[0],
  );
  return /^k8s\.io\/(api|.*\/pkg)\//.test(path)
    ? `${path.split('/').slice(-2).join('.')}.${name.split('.').at(-1)}`
    : '';
}

function readFields(struct: number) {
  return Array.from({ length: readUint64(struct + GO_TYPE.fieldCount) }, (_, i) => {
    const at = readPointer(struct + GO_TYPE.fields) + STRUCT_FIELD_BYTES * i;
    const nameFlags = programFile.readUInt8(readPointer(at));
    const [goName, nameEnd] = readString(readPointer(at) + 1);
    const tags = nameFlags & NAME_FLAGS.hasTag ? readString(nameEnd)[0] : '';
    const readTag = (key: string) =>
      (new RegExp(`${key}:"(.*?)"`).exec(tags)?.[1] ?? '').split(',');
    return {
      /** Empty for an embedded struct, whose fields are inlined. */
      name: readTag('json')[0] ?? '',
      goName,
      isEmbedded: (nameFlags & NAME_FLAGS.isEmbedded) !== 0,
      type: readPointer(at + 8),
      number: readTag('protobuf')[1],
      omitsEmpty: readTag('json').includes('omitempty'),
      omitsZero: readTag('json').includes('omitzero'),
      patchKey: readTag('patchStrategy').includes('merge')
        ? readTag('patchMergeKey')[0]
        : undefined,
    };
  });
}

const structs = new Map<string, number>();
// This section lists pointer types but no named ones, so a struct is found through its pointer.
const links = findSection(/typelink$/);
for (let at = links.at; at < links.at + links.size; at += 4) {
  const type = base.at + programFile.readInt32LE(at);
  if (
    readKind(type) === GO_KIND.pointer &&
    readKind(readElementType(type)) === GO_KIND.struct &&
    isNamed(readElementType(type))
  )
    structs.set(readStructName(readElementType(type)), readElementType(type));
}

/** `path` has the form `apps/v1/Deployment`. */
function findStruct(path: string): number {
  const struct = structs.get(
    path
      .replace(/^v1/, 'core/v1')
      .replace(/\.[^/]*/, '')
      .replaceAll('/', '.'),
  );
  if (struct === undefined) throw new Error(`the program has no ${path}`);
  return struct;
}

// ---- Protobuf field numbers ----

const messages: Record<string, Record<string, string>> = {};

/**
 * Returns the type in the notation of the protobuf codec, and registers any messages that it
 * contains.
 */
function toWireType(type: number): string {
  switch (readKind(type)) {
    case GO_KIND.pointer:
      return toWireType(readElementType(type));
    case GO_KIND.map: {
      // Protobuf map values cannot be lists, so a list is wrapped in a message.
      return `{}${toWireType(readElementType(type)).replace('[]string', 'strings')}`;
    }
    case GO_KIND.slice:
      return readKind(readElementType(type)) === GO_KIND.uint8
        ? 'bytes'
        : `[]${toWireType(readElementType(type))}`;
    case GO_KIND.string:
      return 'string';
    case GO_KIND.bool:
      return 'bool';
    case GO_KIND.struct:
      return SCALAR_STRUCT.exec(readStructName(type))?.[1] ?? addMessage(type);
    default:
      return 'int';
  }
}

function addMessage(struct: number): string {
  const messageName = readStructName(struct);
  if (messageName in messages) return messageName;
  const fields: Record<string, string> = {};
  messages[messageName] = fields;
  for (const { name, type, number, omitsEmpty } of readFields(struct)) {
    // `*` marks a pointer, and `0` a field whose zero value appears in JSON.
    const zeroMark = omitsEmpty ? '' : ' 0';
    const mark = readKind(type) === GO_KIND.pointer ? ' *' : zeroMark;
    if (number !== undefined) fields[number] = `${name} ${toWireType(type)}${mark}`;
  }
  return messageName;
}

// ---- Merging ----

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly default?: unknown;
  readonly 'x-kubernetes-list-type'?: string;
  readonly 'x-kubernetes-list-map-keys'?: readonly string[];
  readonly 'x-kubernetes-map-type'?: string;
}

const schemas = new Map<string, Schema>();
for (const version of new Set(KIND_VERSIONS.map(({ apiVersion }) => apiVersion))) {
  const path = `/openapi/v3/${version === 'v1' ? 'api' : 'apis'}/${version}`;
  const text = execFileSync('kubectl', ['get', '--raw', path], { maxBuffer: 2 ** 26 }).toString();
  for (const [name, schema] of Object.entries<Schema>(JSON.parse(text).components.schemas))
    schemas.set(name.split('.').slice(-3).join('.'), schema);
}

const merging: Record<string, object> = {};
const fieldOrder: Record<string, string> = {};
const goStructs: Record<string, string> = {};

/** Returns a type as Go prints it, such as `v1.Protocol`. */
function readTypeName(type: number): string {
  return readString(base.at + programFile.readInt32LE(type + GO_TYPE.name) + 1)[0].replace(
    /^\*/,
    '',
  );
}

/** Lists the struct's name and its fields. A field of a named string type is followed by `=type`. */
function formatGoStruct(struct: number): string {
  const fields = readJsonFields(struct).map(({ name, type }) => {
    const item = unwrapType(type);
    const isNamedString = readKind(item) === GO_KIND.string && readTypeName(item) !== 'string';
    const isNamedMap = readKind(type) === GO_KIND.map && isNamed(type);
    return isNamedMap || isNamedString ? `${name}=${readTypeName(isNamedMap ? type : item)}` : name;
  });
  return [readTypeName(struct), ...fields].join(' ');
}

function readJsonFields(struct: number): ReturnType<typeof readFields> {
  return readFields(struct).flatMap((field) =>
    field.name === '' ? readJsonFields(field.type) : [field],
  );
}

/** Returns the type inside any pointers, slices and maps. */
function unwrapType(type: number): number {
  return [GO_KIND.pointer, GO_KIND.slice, GO_KIND.map].includes(readKind(type))
    ? unwrapType(readElementType(type))
    : type;
}

/**
 * `typeName` is the name used in fields.json. The API server's patching code, which reads the
 * marks, explains them.
 */
function addMergeRules(typeName: string, struct: number): void {
  const knownFields = API_TYPES[typeName] as Readonly<Record<string, string>> | undefined;
  const schema = schemas.get(readStructName(struct));
  if (typeName in merging || knownFields === undefined || schema?.properties === undefined) return;
  const marks: Record<string, unknown> = {};
  merging[typeName] = marks;
  fieldOrder[typeName] = readJsonFields(struct)
    .map(({ name }) => name)
    .join(' ');
  goStructs[typeName] = formatGoStruct(struct);
  const appendMark = (mark: string, name: string) => {
    marks[mark] = [...((marks[mark] as string[] | undefined) ?? []), name];
  };
  const setMark = (mark: string, name: string, value: unknown) => {
    marks[mark] = { ...(marks[mark] as object | undefined), [name]: value };
  };
  for (const { name, type, omitsEmpty, omitsZero, patchKey } of readJsonFields(struct)) {
    const field: Schema = schema.properties[name] ?? {};
    const item = unwrapType(type);
    const isStruct = readKind(item) === GO_KIND.struct && !SCALAR_STRUCT.test(readStructName(item));
    const itemSchema = isStruct ? schemas.get(readStructName(item)) : undefined;
    const listType = field['x-kubernetes-list-type'] ?? (patchKey === undefined ? 'atomic' : 'map');
    const isList = readKind(type) === GO_KIND.slice;
    const isAtomic =
      (field['x-kubernetes-map-type'] ?? itemSchema?.['x-kubernetes-map-type']) === 'atomic';
    if (!omitsZero && (!omitsEmpty || readKind(type) === GO_KIND.struct))
      appendMark('written', name);
    if (readKind(type) === GO_KIND.pointer && (!isStruct || !omitsEmpty))
      appendMark('pointers', name);
    if (isAtomic && (!isList || listType !== 'atomic')) appendMark('atomic', name);
    if (isList && patchKey !== undefined) setMark('patchKeys', name, patchKey);
    if (isList && listType !== 'atomic') {
      const keys = field['x-kubernetes-list-map-keys'] ?? (patchKey ? [patchKey] : []);
      const defaults = keys
        .toSorted()
        .map((key) => [key, itemSchema?.properties?.[key]?.default ?? null]);
      setMark('keys', name, Object.fromEntries(defaults));
    }
    if (isStruct) addMergeRules((knownFields[name] ?? '').replace(/^.*\]|!$/g, ''), item);
  }
}

// ---- Internal types ----

/** The structs that errors print, besides those that they contain. */
const INTERNAL_ROOTS = {
  core: 'PodTemplateSpec PersistentVolumeSource PersistentVolumeSpec NodeConfigSource',
  batch: 'PodFailurePolicy SuccessPolicy UncountedTerminatedPods',
  storage: 'VolumeAttachmentSpec CSINodeDriver',
  resource: 'ResourceClaimTemplateSpec AllocationResult',
};
const internalTypes: Record<string, string> = {};

/** Returns the name of the struct in internalTypes.json, whose notation goValues.ts explains. */
function addInternalType(struct: number): string {
  const name = readStructName(struct).replace(/^(apis\.core|meta\.v1|apis)\./, '');
  if (!(name in internalTypes)) {
    // The placeholder ends the recursion of a struct that contains itself.
    internalTypes[name] = '';
    internalTypes[name] = formatInternalFields(struct).join(' ');
  }
  return name;
}

function formatInternalFields(struct: number): string[] {
  return readFields(struct).flatMap(({ name, goName, isEmbedded, type, omitsEmpty }) => {
    if (isEmbedded && name === '') return formatInternalFields(type);
    const kind = readKind(type);
    const item = unwrapType(type);
    const scalar = readKind(item) === GO_KIND.struct && SCALAR_STRUCT.exec(readStructName(item));
    const label = `${name || goName}${omitsEmpty ? '?' : ''}`;
    if (readKind(item) === GO_KIND.struct && !scalar)
      return `${label}${item === type ? ':' : '*'}${addInternalType(item)}`;
    if (item !== type || (scalar && !/Quantity|IntOrString/.test(scalar[0]))) return label;
    if (scalar && scalar[1] === 'Quantity') return `${label}=q`;
    if (kind === GO_KIND.string) return `${label}=s`;
    return `${label}=${kind === GO_KIND.bool ? 'b' : 'i'}`;
  });
}

for (const [group, names] of Object.entries(INTERNAL_ROOTS))
  for (const name of names.split(' ')) addInternalType(findStruct(`apis/${group}/${name}`));
writeTypes('src/sim/control-plane/apiserver/internalTypes.json', Object.entries(internalTypes));

const roots = [
  ...KIND_VERSIONS.map(({ apiVersion, kind, type }) => ({ path: `${apiVersion}/${kind}`, type })),
  ...EXTRA_TYPES.map((path) => ({ path, type: path.replace(/^.*\//, '') })),
];
for (const { path, type } of roots) {
  // CRD schemas are unions with custom codecs, and clients send them as JSON.
  if (!path.startsWith('apiextensions')) addMessage(findStruct(path));
  addMergeRules(type, findStruct(path));
}
writeTypes('src/sim/control-plane/apiserver/goStructs.json', Object.entries(goStructs));
writeTypes('src/sim/control-plane/apiserver/storage/protobuf.json', Object.entries(messages));
writeTypes(
  'src/sim/kube/api/merging.json',
  Object.entries(merging).filter(([, marks]) => Object.keys(marks).length > 0),
);
writeTypes('src/sim/clients/kubectl/cli/fieldOrder.json', Object.entries(fieldOrder));

/** One type per line keeps the diff between releases readable. */
function writeTypes(target: string, types: readonly [string, unknown][]): void {
  const lines = types.map(([name, type]) => `  "${name}": ${JSON.stringify(type)}`).sort();
  writeFileSync(target, `{\n${lines.join(',\n')}\n}\n`);
  console.log(`${lines.length} types in ${target}`);
}
