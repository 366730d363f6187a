/** The difference between two versions of an object, as the YAML lines that changed. */

import { type Fields, isJsonObject, isSameJson } from '../../sim/base/kernel/json';
import { formatYaml, UNFOLDED_STYLE } from '../../sim/base/text/yamlWriter';

/** Bookkeeping that changes with every write, or that repeats the object. */
const HIDDEN_FIELDS: ReadonlySet<string> = new Set([
  'managedFields',
  'resourceVersion',
  'kubectl.kubernetes.io/last-applied-configuration',
]);
/** The fields that say most come first, so that a shortened difference still has them. */
const FIRST_FIELDS = [
  'apiVersion',
  'kind',
  'type',
  'name',
  'deletionTimestamp',
  'phase',
  'replicas',
  'containers',
  'image',
];

/** Each line starts with `+`, `-`, or a space for the parents of a change. */
export function diffObjects(before: Fields, after: Fields): string[] {
  return diffFields(tidy(before) as Fields, tidy(after) as Fields, '');
}

function tidy(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(tidy);
  if (!isJsonObject(value)) return value;
  const keys = sortKeys(Object.keys(value)).filter(
    (key) => !HIDDEN_FIELDS.has(key) && value[key] !== null,
  );
  return Object.fromEntries(keys.map((key) => [key, tidy(value[key])]));
}

function sortKeys(keys: readonly string[]): string[] {
  return [...new Set([...FIRST_FIELDS.filter((key) => keys.includes(key)), ...keys])];
}

function toLines(prefix: string, value: unknown): string[] {
  const lines = formatYaml(value, UNFOLDED_STYLE).trimEnd().split('\n');
  return lines.map((line) => prefix + line);
}

function diffFields(before: Fields, after: Fields, indent: string): string[] {
  return sortKeys([...Object.keys(after), ...Object.keys(before)]).flatMap((key) => {
    const [from, to] = [before, after].map((side) =>
      Object.hasOwn(side, key) ? side[key] : undefined,
    );
    if (from !== undefined && to !== undefined && isSameJson(from, to)) return [];
    const nested =
      isJsonObject(from) && isJsonObject(to)
        ? diffFields(from, to, `${indent}  `)
        : diffNamedItems(from, to, indent);
    if (nested !== null) return nested.length === 0 ? [] : [`  ${indent}${key}:`, ...nested];
    return [
      ...(from === undefined ? [] : toLines(`- ${indent}`, { [key]: from })),
      ...(to === undefined ? [] : toLines(`+ ${indent}`, { [key]: to })),
    ];
  });
}

/** Compares conditions by type and containers by name. Returns null for any other value. */
function diffNamedItems(before: unknown, after: unknown, indent: string): string[] | null {
  if (!Array.isArray(before) || !Array.isArray(after)) return null;
  const isKey = (key: string) =>
    [before, after].every((items) => {
      const names = items.map((item) => (isJsonObject(item) ? item[key] : undefined));
      return (
        names.every((name) => typeof name === 'string') && new Set(names).size === names.length
      );
    });
  const key = ['type', 'name'].find(isKey);
  if (key === undefined) return null;
  const findMatch = (items: Fields[], item: Fields) =>
    items.find((other) => other[key] === item[key]);
  const removed = (before as Fields[]).filter((item) => !findMatch(after, item));
  return [
    ...removed.flatMap((item) => toLines(`- ${indent}`, [item])),
    ...(after as Fields[]).flatMap((item) => {
      const previous = findMatch(before, item);
      if (previous === undefined) return toLines(`+ ${indent}`, [item]);
      const lines = diffFields(previous, item, `${indent}  `);
      return lines.length === 0
        ? []
        : [...toLines(`  ${indent}`, [{ [key]: item[key] }]), ...lines];
    }),
  ];
}
