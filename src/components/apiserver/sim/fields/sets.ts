import { canonicalJson } from '../../../../kernel/json';
import type { FieldSet, ManagedFieldsEntry } from '../../../../kube/types';

/**
 * Sets of paths into an object, kept in the very form in which `managedFields` shows them (structured-merge-diff,
 * fieldpath). A step is `f:NAME`, `k:{KEYS}` or `v:VALUE`; a path belongs to the set where nothing follows it, or `.`
 * does. Whatever an operation does not change comes back as the same object.
 */

/** undefined = the empty set. */
export type Paths = FieldSet | undefined;
type Steps = Record<string, FieldSet>;

/** This path, and nothing below it. */
export const LEAF: FieldSet = {};

export function isEmpty(value: object): boolean {
  for (const _ in value) return false;
  return true;
}

export function isMember(set: Paths): boolean {
  return set !== undefined && (set['.'] !== undefined || isEmpty(set));
}

/** Takes `below` over. */
export function nodeOf(isIn: boolean, below: Steps | undefined): Paths {
  if (below === undefined) return isIn ? LEAF : undefined;
  if (isIn) below['.'] = LEAF;
  return below;
}

/** For building a node step by step. */
export function withStep(below: Steps | undefined, step: string, set: Paths): Steps | undefined {
  if (set === undefined) return below;
  const steps = below ?? {};
  steps[step] = set;
  return steps;
}

/** Of fields such as `spec.replicas`. */
export function setOf(...paths: readonly string[]): Paths {
  return paths
    .map((path) => path.split('.').reduceRight((set, name) => ({ [`f:${name}`]: set }), LEAF))
    .reduce<Paths>(union, undefined);
}

export function union(a: Paths, b: Paths): Paths {
  if (a === undefined || b === undefined || a === b) return a ?? b;
  return combined(a, b, isMember(a) || isMember(b), union);
}

export function difference(a: Paths, b: Paths): Paths {
  if (a === undefined || b === undefined) return a;
  return a === b ? undefined : combined(a, b, isMember(a) && !isMember(b), difference);
}

export function intersection(a: Paths, b: Paths): Paths {
  return difference(a, difference(a, b));
}

/** Without the paths of `b` and all that lies below them. */
export function outside(a: Paths, b: Paths): Paths {
  if (a === undefined || b === undefined) return a;
  return isMember(b) ? undefined : combined(a, b, isMember(a), outside);
}

function combined(a: FieldSet, b: FieldSet, isIn: boolean, each: typeof union): Paths {
  let changed: Record<string, Paths> | undefined;
  for (const step in b) {
    if (step === '.') continue;
    const next = each(a[step], b[step]);
    if (next === a[step]) continue;
    changed ??= { ...a };
    changed[step] = next;
  }
  if (changed === undefined && isIn === isMember(a)) return a;
  const all = changed ?? a;
  let below: Steps | undefined;
  for (const step in all) if (step !== '.') below = withStep(below, step, all[step]);
  return nodeOf(isIn, below);
}

/** As messages name them, the shorter ones first: `.spec.containers[name="web"].image`. */
export function pathsIn(set: Paths, prefix = ''): string[] {
  const steps = Object.keys(set ?? LEAF)
    .filter((step) => step !== '.')
    .sort(byStep);
  return [
    ...steps.filter((step) => isMember(set?.[step])).map((step) => prefix + stepText(step)),
    ...steps.flatMap((step) => pathsIn(set?.[step], prefix + stepText(step))),
  ];
}

/** Port 80 comes before port 443. */
function byStep(a: string, b: string): number {
  const padded = (step: string) => step.replace(/(?<=":|^v:)\d+/g, (n) => n.padStart(20, '0'));
  return padded(a) < padded(b) ? -1 : 1;
}

export function stepText(step: string): string {
  const rest = step.slice(2);
  if (step.startsWith('f:')) return `.${rest}`;
  if (step.startsWith('v:')) return `[=${rest}]`;
  const keys = Object.entries(JSON.parse(rest));
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join()}]`;
}

/** A set as a client has written it. Throws where it is none; steps of an unknown sort are passed over. */
export function readSet(given: unknown): Paths {
  if (typeof given !== 'object' || given === null || Array.isArray(given))
    throw new TypeError('no set of fields');
  let below: Steps | undefined;
  for (const [step, inner] of Object.entries(given)) {
    if (step.startsWith('f:')) below = withStep(below, step, readSet(inner));
    else if (/^(k:\s*\{|v:)/.test(step)) {
      const canonical = step.slice(0, 2) + canonicalJson(JSON.parse(step.slice(2)));
      below = withStep(below, canonical, readSet(inner));
    } else if (step !== '.' && step[1] !== ':') throw new TypeError('no step of a path');
  }
  return nodeOf('.' in given || below === undefined, below);
}

// Thousands of pods have the same few sets. Each is kept once, with the short text that stands for it in etcd:
// `spec(containers(k:{'name':'web'}(. image name)))`. Both maps only save work.

const texts = new WeakMap<FieldSet, string>();
const sets = new Map<string, FieldSet>();
const SETS_MOST = 4096;

/** The one that everybody has who has these paths; its steps are in order. */
export function shared(set: FieldSet): FieldSet {
  return unpack(pack(set));
}

function pack(set: FieldSet): string {
  const known = texts.get(set);
  if (known !== undefined) return known;
  let text = '';
  for (const step of Object.keys(set).sort()) {
    const below = set[step] ?? LEAF;
    text += `${text === '' ? '' : ' '}${wordOf(step)}${isEmpty(below) ? '' : `(${pack(below)})`}`;
  }
  return text;
}

function wordOf(step: string): string {
  if (/^f:\w[\w./-]*$/.test(step)) return step.slice(2);
  return escaped(step).replaceAll('"', "'");
}

function escaped(text: string): string {
  return text.replace(/[ ()%']/g, (letter) => `%${letter.charCodeAt(0).toString(16)}`);
}

function unpack(text: string): FieldSet {
  const known = sets.get(text);
  if (known !== undefined) return known;
  const set: Steps = {};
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
  if (sets.size >= SETS_MOST) sets.clear();
  sets.set(text, set);
  texts.set(set, text);
  return set;
}

/** An entry as it lies in etcd: one line. */
export function packEntry(entry: ManagedFieldsEntry): string {
  const { manager, operation, apiVersion, time = '', fieldsV1, subresource = '' } = entry;
  return `${escaped(manager)} ${operation} ${escaped(apiVersion)} ${escaped(subresource)} ${time} ${pack(fieldsV1)}`;
}

export function unpackEntry(line: string): ManagedFieldsEntry {
  const head = line.split(' ', 5);
  const [manager = '', how, apiVersion = '', subresource = '', time] = head.map(decodeURIComponent);
  const operation = how === 'Apply' ? how : 'Update';
  const set = unpack(line.slice(head.join(' ').length + 1));
  return entryOf({ manager, operation, apiVersion, subresource }, time, set);
}

/** Who owns, by which way of writing. */
export type Owner = Omit<ManagedFieldsEntry, 'time' | 'fieldsType' | 'fieldsV1'>;

export function entryOf(owner: Owner, time: string | undefined, set: FieldSet): ManagedFieldsEntry {
  const { manager, operation, apiVersion, subresource } = owner;
  const entry: { -readonly [F in keyof ManagedFieldsEntry]: ManagedFieldsEntry[F] } = {
    manager,
    operation,
    apiVersion,
    fieldsType: 'FieldsV1',
    fieldsV1: shared(set),
  };
  if (time) entry.time = time;
  if (subresource) entry.subresource = subresource;
  return entry;
}
