/** Random edits of a manifest: valid changes, and the mistakes that people make. */

import { API_TYPES } from '../../../src/sim/kube/api/fieldTypes';
import type { Random } from '../random';
import type { Manifest } from './manifests';

export type Path = readonly (string | number)[];

/** Sets a field, or removes it if there is no value. */
export interface Edit {
  readonly path: Path;
  readonly value?: unknown;
}

type Container = Record<string | number, unknown>;

/** A value in a manifest. Its type is written as in fields.json, or is '' if unknown. */
interface Field {
  readonly path: Path;
  readonly value: unknown;
  readonly type: string;
}

/** fields.json holds the fields of each struct, and the values of each enum. */
const TYPES: Readonly<Record<string, Readonly<Record<string, string>> | undefined>> =
  Object.fromEntries(Object.entries(API_TYPES).filter(([, type]) => !Array.isArray(type)) as []);
const ENUMS = new Map(
  Object.entries(API_TYPES).filter(([, type]) => Array.isArray(type)) as [string, string[]][],
);
const STRINGS = ['', 'web', 'other', 'Web_1', 'a b', '-a', 'a.b', 'a/b', '/a', '*', 'x'.repeat(64)];
const INTEGERS = [0, 1, 2, 3, -1, 101, 70_000];
const QUANTITIES = ['0', '1', '250m', '0.5', '1Gi', '1500Mi', '-1', '1GB', 'lots', 2];
const WRONG_TYPES = ['text', '3', 'true', 3, 1.5, true, null, [], ['a'], {}, { a: 'b' }];
/** Words that fields with these names accept. Not every word is valid in every such field. */
const WORDS_BY_FIELD: readonly (readonly [RegExp, string])[] = [
  [/^(restartPolicy|imagePullPolicy)$/, 'Always Never OnFailure IfNotPresent always'],
  [/^type$/, 'ClusterIP NodePort LoadBalancer ExternalName Recreate RollingUpdate OnDelete Opaque'],
  [/^protocol$/, 'TCP UDP SCTP tcp HTTP'],
  [/^operator$/, 'In NotIn Exists DoesNotExist Equal Gt'],
  [/^effect$/, 'NoSchedule PreferNoSchedule NoExecute'],
  [/^accessModes$/, 'ReadWriteOnce ReadOnlyMany ReadWriteMany ReadWriteOncePod'],
  [/Policy$/, 'Retain Delete Local Cluster Allow Replace Never Ignore Fail Default None Parallel'],
  [/^image$/, 'nginx nginx:1.28 redis:latest'],
  [/(IP|IPs|^ip|^addresses)$/, '10.96.0.60 192.0.2.5 None 127.0.0.1 300.1.1.1 fd00::1'],
  [/cidrs?$/i, '10.96.0.0/25 192.0.2.1/24 192.0.2.0 fd00::/64'],
  [/^kind$/, 'Pod Deployment User Group ServiceAccount Role ClusterRole'],
  [/^apiVersion$/, 'v1 apps/v1 apps/v1beta1 v2'],
  [/^schedule$/, '@yearly @often 61'],
];

export function applyEdits<T>(object: T, edits: readonly Edit[]): T {
  const result = structuredClone(object);
  for (const { path, value } of edits) {
    let holder = result as Container;
    for (const [i, key] of path.slice(0, -1).entries()) {
      if (!isContainer(holder[key])) holder[key] = typeof path[i + 1] === 'number' ? [] : {};
      holder = holder[key] as Container;
    }
    const key = path.at(-1) ?? '';
    if (value !== undefined) holder[key] = structuredClone(value);
    else if (Array.isArray(holder)) holder.splice(Number(key), 1);
    else delete holder[key];
  }
  return result;
}

export function getField(object: unknown, path: Path): unknown {
  return path.reduce((value, key) => (isContainer(value) ? value[key] : undefined), object);
}

/** Lists an edit that removes each field, outer fields first. */
export function listRemovals(object: unknown): Edit[] {
  return listFields({ path: [], value: object, type: '' })
    .slice(1)
    .sort((a, b) => a.path.length - b.path.length)
    .map(({ path }) => ({ path }));
}

export function generateEdits(random: Random, manifest: Manifest): Edit[] {
  const count = random.chance(0.8) ? 1 : 2;
  return Array.from({ length: count }, () => generateEdit(random, manifest));
}

/** Sets one field of the status, which the samples do not have. */
export function generateStatusEdit(random: Random, { kind }: Manifest): Edit {
  const type = TYPES[kind]?.status ?? '';
  return addField(random, { path: ['status'], value: {}, type });
}

function generateEdit(random: Random, manifest: Manifest): Edit {
  const all = listFields({ path: [], value: manifest, type: manifest.kind });
  const { path, value, type } = random.pick(all.slice(1));
  const changeValue = () => {
    const leaf = random.pick(
      all
        .filter((field) => !isContainer(field.value))
        .slice(2)
        .concat(all[1] ?? []),
    );
    const leafType = leaf.type || (typeof leaf.value === 'number' ? 'int32' : 'string');
    return { path: leaf.path, value: generateValue(random, leafType, leaf.path) };
  };
  const repeatItem = () => {
    const lists = all.filter((field) => Array.isArray(field.value));
    if (lists.length === 0) return changeValue();
    const list = random.pick(lists);
    const items = list.value as unknown[];
    return { path: list.path, value: [...items, items[0]] };
  };
  const structs = all.filter((field) => TYPES[field.type] !== undefined);
  return random.weighted<() => Edit>([
    [8, changeValue],
    [4, () => ({ path })],
    [5, () => (structs.length > 0 ? addField(random, random.pick(structs)) : changeValue())],
    [3, () => generateMetadataEdit(random)],
    [2, () => ({ path, value: random.pick(WRONG_TYPES) })],
    [1, () => ({ path, value: generateValue(random, type, path) })],
    [1, repeatItem],
    [
      1,
      () =>
        typeof path.at(-1) === 'string'
          ? { path: path.with(-1, `${path.at(-1)}z`), value }
          : { path },
    ],
  ])();
}

function generateMetadataEdit(random: Random): Edit {
  const key = random.word('tier tier app example.com/owner bad_key! a/b/c');
  return random.pick<Edit>([
    { path: ['metadata', 'labels', key], value: random.pick(STRINGS) },
    { path: ['metadata', 'labels', 'tier'], value: 'front' },
    { path: ['metadata', 'annotations', key], value: random.pick(STRINGS) },
    { path: ['metadata', 'finalizers'], value: [random.word('example.com/hold hold orphan')] },
    { path: ['metadata', 'namespace'], value: random.word('default team kube-system') },
  ]);
}

function addField(random: Random, { path, type }: Field): Edit {
  const [name, fieldType] = random.pick(Object.entries(TYPES[type] ?? { phase: 'string' }));
  return { path: [...path, name], value: generateValue(random, fieldType, [...path, name]) };
}

function generateValue(random: Random, declared: string, path: Path): unknown {
  const type = declared.replace('!', '');
  const name = String(path.findLast((key) => typeof key === 'string'));
  const itemType = getItemType(type);
  if (type.startsWith('[]'))
    return random.chance(0.1) ? [] : [generateValue(random, itemType, [...path, 0])];
  if (itemType !== '') {
    const key = random.word(itemType === 'Quantity' ? 'cpu memory storage gpu' : 'app tier a_b!');
    return { [key]: generateValue(random, itemType, [...path, key]) };
  }
  const fields = TYPES[type];
  if (fields !== undefined)
    return Object.fromEntries(
      Object.entries(fields)
        .filter(
          ([, inner]) =>
            random.chance(inner.endsWith('!') ? 0.9 : 1.5 / Object.keys(fields).length) &&
            path.length < 12,
        )
        .map(([key, inner]) => [key, generateValue(random, inner, [...path, key])]),
    );
  const values = ENUMS.get(type);
  if (values !== undefined && random.chance(0.8)) return random.pick(values);
  if (type === 'boolean') return random.chance(0.5);
  // Real controllers would create that many pods.
  if (/^(replicas|parallelism|completions)$/.test(name)) return random.pick([0, 1, 2, 3, -1]);
  if (/^(int\d+|number)$/.test(type)) return random.pick(INTEGERS);
  if (type === 'Quantity') return random.pick(QUANTITIES);
  if (type === 'IntOrString') return random.pick([0, 1, 80, -1, '50%', '150%', 'http', '80']);
  if (type === 'Time') return random.word('2025-01-01T00:00:00Z 2025-01-01T00:00:00Z yesterday');
  if (type === 'MicroTime') return random.word('2025-01-01T00:00:00.000000Z 2025-01-01T00:00:00Z');
  if (type === 'bytes') return random.word('YQ== YWJj plain!');
  const words = WORDS_BY_FIELD.find(([pattern]) => pattern.test(name))?.[1];
  return words !== undefined && random.chance(0.8) ? random.word(words) : random.pick(STRINGS);
}

/** Returns the type of a list's or map's items, or '' for any other type. */
function getItemType(type: string): string {
  return /^(?:\[\]|map\[string\])(.*)/.exec(type)?.[1] ?? '';
}

function listFields(field: Field): Field[] {
  const { path, value, type } = field;
  if (!isContainer(value)) return [field];
  const children = Object.entries(value).flatMap(([key, inner]) =>
    listFields({
      path: [...path, Array.isArray(value) ? Number(key) : key],
      value: inner,
      type: (TYPES[type]?.[key] ?? getItemType(type)).replace('!', ''),
    }),
  );
  return [field, ...children];
}

function isContainer(value: unknown): value is Container {
  return typeof value === 'object' && value !== null;
}
