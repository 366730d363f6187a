/**
 * Writes what only the real server knows of its types, beyond fields.json:
 *
 * - src/cli/serve/protobuf.json: the numbers of all fields;
 * - src/components/apiserver/merging.json: how lists merge, what is owned as a whole, which zeros Go writes.
 *
 *     npx tsx scripts/goTypes.ts $(which kube-apiserver)
 *
 * The program (Linux, 64 bits) is only read: Go keeps every struct with its tags for reflection. Markers in comments are
 * not among them, so kubectl has to reach a server of the same release, whose OpenAPI has those.
 */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { VERSIONS } from '../src/components/apiserver/kinds/index.ts';
import { TYPES } from '../src/components/apiserver/sim/decoding.ts';

/** What is sent beside the objects themselves. */
const OTHERS = [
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
/** Structs with a form of their own in JSON. */
const SCALAR = /\.(Time|MicroTime|Quantity|IntOrString|FieldsV1|RawExtension|JSON)$/;

// ---- The program's types (Go: internal/abi/type.go) ----

const KIND = { bool: 1, uint8: 8, map: 21, pointer: 22, slice: 23, string: 24, struct: 25 };

const file = readFileSync(process.argv[2] ?? '');
const word = (at: number) => Number(file.readBigUInt64LE(at));
const headers = Array.from({ length: file.readUInt16LE(60) }, (_, i) => word(40) + 64 * i);
const sectionNames = word((headers[file.readUInt16LE(62)] ?? 0) + 24);

function section(form: RegExp) {
  const header = headers.findLast((one) => {
    const at = sectionNames + file.readUInt32LE(one);
    return form.test(file.toString('latin1', at, file.indexOf(0, at)));
  });
  if (header === undefined) throw new Error(`the program has no section ${form}`);
  return { address: word(header + 16), at: word(header + 24), size: word(header + 32) };
}

const base = section(/^\.(rodata|data\.rel\.ro)$/);
const follow = (at: number) => word(at) - base.address + base.at;
const kindOf = (type: number) => file.readUInt8(type + 23) & 31;
const inner = (type: number) => follow(type + (kindOf(type) === KIND.map ? 56 : 48));
const isNamed = (type: number) => (file.readUInt8(type + 20) & 4) !== 0;

/** A text behind its length, and where it ends. */
function textAt(at: number): [string, number] {
  const first = file.readUInt8(at);
  const [start, length] =
    first < 128 ? [at + 1, first] : [at + 2, first - 128 + 128 * file.readUInt8(at + 1)];
  return [file.toString('utf8', start, start + length), start + length];
}

/** Of a struct: `core.v1.Pod`. */
function nameOf(type: number): string {
  const [name = '', path = ''] = [40, 80].map(
    (at) => textAt(base.at + file.readInt32LE(type + at) + 1)[0],
  );
  return /^k8s\.io\/(api|.*\/pkg)\//.test(path)
    ? `${path.split('/').slice(-2).join('.')}.${name.split('.').at(-1)}`
    : '';
}

function fieldsOf(struct: number) {
  return Array.from({ length: word(struct + 64) }, (_, i) => {
    const at = follow(struct + 56) + 24 * i;
    const tags = file.readUInt8(follow(at)) & 2 ? textAt(textAt(follow(at) + 1)[1])[0] : '';
    const tag = (key: string) => (new RegExp(`${key}:"(.*?)"`).exec(tags)?.[1] ?? '').split(',');
    return {
      /** '' = its fields are those of the struct around it. */
      name: tag('json')[0] ?? '',
      type: follow(at + 8),
      number: tag('protobuf')[1],
      omitsEmpty: tag('json').includes('omitempty'),
      omitsZero: tag('json').includes('omitzero'),
      patchKey: tag('patchStrategy').includes('merge') ? tag('patchMergeKey')[0] : undefined,
    };
  });
}

const structs = new Map<string, number>();
const links = section(/typelink$/);
for (let at = links.at; at < links.at + links.size; at += 4) {
  const type = base.at + file.readInt32LE(at);
  if (kindOf(type) === KIND.pointer && kindOf(inner(type)) === KIND.struct && isNamed(inner(type)))
    structs.set(nameOf(inner(type)), inner(type));
}

/** By `apps/v1/Deployment`. */
function structOf(path: string): number {
  const found = structs.get(
    path
      .replace(/^v1/, 'core/v1')
      .replace(/\.[^/]*/, '')
      .replaceAll('/', '.'),
  );
  if (found === undefined) throw new Error(`the program has no ${path}`);
  return found;
}

// ---- Numbers ----

const messages: Record<string, Record<string, string>> = {};

/** The type as protobuf.ts reads it; messages in it are added. */
function wireType(type: number): string {
  switch (kindOf(type)) {
    case KIND.pointer:
      return wireType(inner(type));
    case KIND.map: {
      // A list cannot be the value of a map there: it is wrapped.
      return `{}${wireType(inner(type)).replace('[]string', 'strings')}`;
    }
    case KIND.slice:
      return kindOf(inner(type)) === KIND.uint8 ? 'bytes' : `[]${wireType(inner(type))}`;
    case KIND.string:
      return 'string';
    case KIND.bool:
      return 'bool';
    case KIND.struct:
      return SCALAR.exec(nameOf(type))?.[1] ?? addMessage(type);
    default:
      return 'int';
  }
}

function addMessage(struct: number): string {
  const own = nameOf(struct);
  if (own in messages) return own;
  const fields: Record<string, string> = {};
  messages[own] = fields;
  for (const { name, type, number, omitsEmpty } of fieldsOf(struct)) {
    const keepsZero = !omitsEmpty || kindOf(type) === KIND.pointer;
    if (number !== undefined) fields[number] = `${name} ${wireType(type)}${keepsZero ? ' 0' : ''}`;
  }
  return own;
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
for (const version of new Set(VERSIONS.map(({ apiVersion }) => apiVersion))) {
  const path = `/openapi/v3/${version === 'v1' ? 'api' : 'apis'}/${version}`;
  const text = execFileSync('kubectl', ['get', '--raw', path], { maxBuffer: 2 ** 26 }).toString();
  for (const [name, schema] of Object.entries<Schema>(JSON.parse(text).components.schemas))
    schemas.set(name.split('.').slice(-3).join('.'), schema);
}

const merging: Record<string, object> = {};

function jsonFieldsOf(struct: number): ReturnType<typeof fieldsOf> {
  return fieldsOf(struct).flatMap((one) => (one.name === '' ? jsonFieldsOf(one.type) : [one]));
}

function innermost(type: number): number {
  return [KIND.pointer, KIND.slice, KIND.map].includes(kindOf(type))
    ? innermost(inner(type))
    : type;
}

/** `own` = what fields.json calls it; the marks are explained where they are read (sim/patching.ts). */
function addMerging(own: string, struct: number): void {
  const known = TYPES[own] as Readonly<Record<string, string>> | undefined;
  const schema = schemas.get(nameOf(struct));
  if (own in merging || known === undefined || schema?.properties === undefined) return;
  const marks: Record<string, unknown> = {};
  merging[own] = marks;
  const list = (mark: string, name: string) => {
    marks[mark] = [...((marks[mark] as string[] | undefined) ?? []), name];
  };
  const map = (mark: string, name: string, value: unknown) => {
    marks[mark] = { ...(marks[mark] as object | undefined), [name]: value };
  };
  for (const { name, type, omitsEmpty, omitsZero, patchKey } of jsonFieldsOf(struct)) {
    const [field = {}, item] = [schema.properties[name], innermost(type)];
    const isStruct = kindOf(item) === KIND.struct && !SCALAR.test(nameOf(item));
    const within = isStruct ? schemas.get(nameOf(item)) : undefined;
    const listType = field['x-kubernetes-list-type'] ?? (patchKey === undefined ? 'atomic' : 'map');
    const isList = kindOf(type) === KIND.slice;
    const isAtomic =
      (field['x-kubernetes-map-type'] ?? within?.['x-kubernetes-map-type']) === 'atomic';
    if (!omitsZero && (!omitsEmpty || kindOf(type) === KIND.struct)) list('written', name);
    if (kindOf(type) === KIND.pointer && (!isStruct || !omitsEmpty)) list('pointers', name);
    if (isAtomic && (!isList || listType !== 'atomic')) list('atomic', name);
    if (isList && patchKey !== undefined) map('patchKeys', name, patchKey);
    if (isList && listType !== 'atomic') {
      const keys = field['x-kubernetes-list-map-keys'] ?? (patchKey ? [patchKey] : []);
      const defaults = keys
        .toSorted()
        .map((key) => [key, within?.properties?.[key]?.default ?? null]);
      map('keys', name, Object.fromEntries(defaults));
    }
    if (isStruct) addMerging((known[name] ?? '').replace(/^.*\]|!$/g, ''), item);
  }
}

const roots = [
  ...VERSIONS.map(({ apiVersion, kind, type }) => ({ path: `${apiVersion}/${kind}`, type })),
  ...OTHERS.map((path) => ({ path, type: path.replace(/^.*\//, '') })),
];
for (const { path, type } of roots) {
  // The schemas in a definition are unions with codecs of their own, and clients send them as JSON.
  if (!path.startsWith('apiextensions')) addMessage(structOf(path));
  addMerging(type, structOf(path));
}
write('src/cli/serve/protobuf.json', Object.entries(messages));
write(
  'src/components/apiserver/merging.json',
  Object.entries(merging).filter(([, marks]) => Object.keys(marks).length > 0),
);

/** One type a line: a change of release can be read as one. */
function write(target: string, types: readonly [string, object][]): void {
  const lines = types.map(([name, type]) => `  "${name}": ${JSON.stringify(type)}`).sort();
  writeFileSync(target, `{\n${lines.join(',\n')}\n}\n`);
  console.log(`${lines.length} types in ${target}`);
}
