/**
 * Sets of field paths, stored in the format of `managedFields` (structured-merge-diff, fieldpath).
 * A step is `f:NAME`, `k:{KEYS}` or `v:VALUE`. A path is in the set if it has no children, or has
 * the child `.`. An operation that changes nothing returns the same object.
 */

import { canonicalJson } from '../../../base/kernel/json';
import { memoizeByIdentity, memoizeByText } from '../../../base/kernel/memoize';
import type { FieldSet, ManagedFieldsEntry } from '../../../kube/api/types';

/** undefined = the empty set. */
export type FieldPaths = FieldSet | undefined;

/** The set that contains this path and nothing below it. */
export const LEAF: FieldSet = {};

export function isEmpty(value: object): boolean {
  if (Array.isArray(value)) return value.length === 0;
  for (const _ in value) return false;
  return true;
}

export function isMember(set: FieldPaths): boolean {
  return set !== undefined && (set['.'] !== undefined || isEmpty(set));
}

/**
 * The children of a node under construction. Adding the same children in the same order leads to
 * the same object. Thousands of pods thus share a few sets, and operations can be cached by identity.
 */
export interface Children {
  readonly earlier: Children | undefined;
  readonly step: string;
  readonly child: FieldSet;
  /** The results of adding one more child, by step and child. */
  extensions: Extensions | undefined;
  node: FieldSet | undefined;
}
type Extensions = Map<string, Map<FieldSet, Children>>;

const firstChildren: Extensions = new Map();
let childrenCount = 0;
/** Steps can hold unique values, such as a pod's address, so the sharing starts over at times. */
const MAX_SHARED_CHILDREN = 8192;

export function addChild(
  earlier: Children | undefined,
  step: string,
  child: FieldPaths,
): Children | undefined {
  if (child === undefined) return earlier;
  if (earlier !== undefined) earlier.extensions ??= new Map();
  const extensions = earlier?.extensions ?? firstChildren;
  const byChild = extensions.get(step) ?? new Map<FieldSet, Children>();
  let children = byChild.get(child);
  if (children === undefined) {
    childrenCount += 1;
    if (childrenCount % MAX_SHARED_CHILDREN === 0) firstChildren.clear();
    children = { earlier, step, child, extensions: undefined, node: undefined };
    extensions.set(step, byChild.set(child, children));
  }
  return children;
}

export function createSetNode(includesSelf: boolean, children: Children | undefined): FieldPaths {
  if (children === undefined) return includesSelf ? LEAF : undefined;
  if (includesSelf) return createSetNode(false, addChild(children, '.', LEAF));
  if (children.node === undefined) {
    const inOrder: Children[] = [];
    for (let at: Children | undefined = children; at !== undefined; at = at.earlier)
      inOrder.push(at);
    const node: Record<string, FieldSet> = {};
    for (const { step, child } of inOrder.reverse()) node[step] = child;
    children.node = node;
  }
  return children.node;
}

/** Builds a set from dotted paths such as `spec.replicas`. */
export function fieldSetFromPaths(...paths: readonly string[]): FieldPaths {
  return paths
    .map((path) => path.split('.').reduceRight((set, name) => ({ [`f:${name}`]: set }), LEAF))
    .reduce<FieldPaths>(union, undefined);
}

export function union(a: FieldPaths, b: FieldPaths): FieldPaths {
  if (a === undefined || b === undefined || a === b) return a ?? b;
  return combineForUnion(a)(b) ?? undefined;
}

export function difference(a: FieldPaths, b: FieldPaths): FieldPaths {
  if (a === undefined || b === undefined) return a;
  return a === b ? undefined : (combineForDifference(a)(b) ?? undefined);
}

export function intersection(a: FieldPaths, b: FieldPaths): FieldPaths {
  return difference(a, difference(a, b));
}

/** Removes the paths of `b` and everything below them. */
export function excludeSubtrees(a: FieldPaths, b: FieldPaths): FieldPaths {
  if (a === undefined || b === undefined) return a;
  return combineForExclusion(a)(b) ?? undefined;
}

const combineForUnion = memoizeOperation((a, b) =>
  combineSets(a, b, isMember(a) || isMember(b), union),
);
const combineForDifference = memoizeOperation((a, b) =>
  combineSets(a, b, isMember(a) && !isMember(b), difference),
);
const combineForExclusion = memoizeOperation((a, b) =>
  isMember(b) ? undefined : combineSets(a, b, isMember(a), excludeSubtrees),
);

/** The empty set is cached as null. */
function memoizeOperation(operation: (a: FieldSet, b: FieldSet) => FieldPaths) {
  return memoizeByIdentity((a: FieldSet) =>
    memoizeByIdentity((b: FieldSet) => operation(a, b) ?? null),
  );
}

function combineSets(
  a: FieldSet,
  b: FieldSet,
  includesSelf: boolean,
  operation: typeof union,
): FieldPaths {
  let changed: Record<string, FieldPaths> | undefined;
  for (const step in b) {
    if (step === '.') continue;
    const next = operation(a[step], b[step]);
    if (next === a[step]) continue;
    changed ??= { ...a };
    changed[step] = next;
  }
  if (changed === undefined && includesSelf === isMember(a)) return a;
  const entries = changed ?? a;
  let children: Children | undefined;
  for (const step in entries) if (step !== '.') children = addChild(children, step, entries[step]);
  return createSetNode(includesSelf, children);
}

/**
 * Lists the paths as error messages print them, shorter ones first:
 * `.spec.containers[name="web"].image`.
 */
export function listPaths(set: FieldPaths, prefix = ''): string[] {
  const steps = Object.keys(set ?? LEAF)
    .filter((step) => step !== '.')
    .sort(compareSteps);
  return [
    ...steps.filter((step) => isMember(set?.[step])).map((step) => prefix + formatStep(step)),
    ...steps.flatMap((step) => listPaths(set?.[step], prefix + formatStep(step))),
  ];
}

/** Compares numbers numerically, so port 80 sorts before port 443. */
function compareSteps(a: string, b: string): number {
  const padNumbers = (step: string) => step.replace(/(?<=":|^v:)\d+/g, (n) => n.padStart(20, '0'));
  return padNumbers(a) < padNumbers(b) ? -1 : 1;
}

export function formatStep(step: string): string {
  const rest = step.slice(2);
  if (step.startsWith('f:')) return `.${rest}`;
  if (step.startsWith('v:')) return `[=${rest}]`;
  const keys = Object.entries(JSON.parse(rest));
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join()}]`;
}

/** Parses a set written by a client. Throws if it is invalid, and skips steps of unknown types. */
export function parseFieldSet(input: unknown): FieldPaths {
  if (typeof input !== 'object' || input === null || Array.isArray(input))
    throw new TypeError('no set of fields');
  let children: Children | undefined;
  for (const [step, inner] of Object.entries(input)) {
    if (step.startsWith('f:')) children = addChild(children, step, parseFieldSet(inner));
    else if (/^(k:\s*\{|v:)/.test(step)) {
      const canonical = step.slice(0, 2) + canonicalJson(JSON.parse(step.slice(2)));
      children = addChild(children, canonical, parseFieldSet(inner));
    } else if (step !== '.' && step[1] !== ':') throw new TypeError('no step of a path');
  }
  return createSetNode('.' in input || children === undefined, children);
}

/** Returns the canonical instance of a set, with sorted steps. */
export const internFieldSet = memoizeByIdentity((set: FieldSet): FieldSet => {
  let children: Children | undefined;
  for (const step of Object.keys(set).sort())
    children = addChild(children, step, internFieldSet(set[step] ?? LEAF));
  return createSetNode(false, children) ?? LEAF;
});

/** Returns a set's text in etcd: `spec(containers(k:{'name':'web'}(. image name)))`. */
const pack = memoizeByIdentity((set: FieldSet): string =>
  Object.keys(set)
    .sort()
    .map((step) => {
      const inner = pack(set[step] ?? LEAF);
      return inner === '' ? packStep(step) : `${packStep(step)}(${inner})`;
    })
    .join(' '),
);

const packStep = memoizeByText((step) =>
  /^f:\w[\w./-]*$/.test(step) ? step.slice(2) : escapeToken(step).replaceAll('"', "'"),
);

const escapeToken = memoizeByText((text) =>
  text.replace(/[ ()%']/g, (char) => `%${char.charCodeAt(0).toString(16)}`),
);

const unpack = memoizeByText((text): FieldSet => {
  const set: Record<string, FieldSet> = {};
  let [depth, step, start] = [0, '', 0];
  for (const { 0: word, index } of text.matchAll(/[()]|[^ ()]+/g)) {
    if (word === '(') {
      if (depth++ === 0) start = index + 1;
    } else if (word === ')') {
      if (--depth === 0) set[step] = unpack(text.slice(start, index));
    } else if (depth === 0) {
      step = /^\.$|:/.test(word) ? decodeURIComponent(word.replaceAll("'", '"')) : `f:${word}`;
      set[step] = LEAF;
    }
  }
  return internFieldSet(set);
});

/** Packs an entry into the single line that is stored in etcd. */
export function packEntry(entry: ManagedFieldsEntry): string {
  const { manager, operation, apiVersion, time = '', fieldsV1, subresource = '' } = entry;
  return `${escapeToken(manager)} ${operation} ${escapeToken(apiVersion)} ${escapeToken(subresource)} ${time} ${pack(fieldsV1)}`;
}

export function unpackEntry(line: string): ManagedFieldsEntry {
  const head = line.split(' ', 5);
  const [manager = '', operationName, apiVersion = '', subresource = '', time] =
    head.map(decodeURIComponent);
  const operation = operationName === 'Apply' ? operationName : 'Update';
  const set = unpack(line.slice(head.join(' ').length + 1));
  return createManagedFieldsEntry({ manager, operation, apiVersion, subresource }, time, set);
}

/** A manager and the operation through which it owns fields. */
export type FieldOwner = Omit<ManagedFieldsEntry, 'time' | 'fieldsType' | 'fieldsV1'>;

export function createManagedFieldsEntry(
  owner: FieldOwner,
  time: string | undefined,
  set: FieldSet,
): ManagedFieldsEntry {
  const { manager, operation, apiVersion, subresource } = owner;
  const entry: { -readonly [F in keyof ManagedFieldsEntry]: ManagedFieldsEntry[F] } = {
    manager,
    operation,
    apiVersion,
    fieldsType: 'FieldsV1',
    fieldsV1: internFieldSet(set),
  };
  if (time) entry.time = time;
  if (subresource) entry.subresource = subresource;
  return entry;
}
